use super::*;
use crate::base::time::SimTime;
use crate::command::statements;
use crate::message::{Liveness, NodeId};
use crate::protocol::{Question, kind};
use crate::runs::scheduled_run::ScheduledRun;
use crate::simulation::journal::EventKind;
use crate::simulation::{Goal, Status};
use crate::test_support::{give, played};

const ADA: NodeId = NodeId(8001);
const GRACE: NodeId = NodeId(8002);
const EDSGER: NodeId = NodeId(8003);

/// A scenario that is being played.
#[derive(Clone)]
struct Play {
    room: ScheduledRun,
    /// What has happened counts from this instant on.
    since: SimTime,
}

impl Play {
    fn of(showcase: Showcase) -> Self {
        let mut room = showcase
            .scenario()
            .script()
            .begin(None, &[])
            .expect("a scenario");
        room.set_up().expect("its room");
        Self {
            room,
            since: SimTime::ZERO,
        }
    }

    fn run(&self) -> &Simulation {
        &self.room.simulation
    }

    fn until(mut self, at: SimTime) -> Self {
        self.room
            .run_until(at, u64::MAX, Goal::Nothing)
            .expect("it goes on");
        self
    }

    /// Gives commands, and watches for some seconds.
    fn then(&self, commands: &str, seconds: u64) -> Self {
        let mut play = Self {
            since: self.run().now(),
            ..self.clone()
        };
        statements(commands)
            .filter(|piece| !piece.text.trim().is_empty())
            .for_each(|piece| give(&mut play.room.simulation, piece.text));
        let end = play.since + Span::from_secs(seconds);
        play.until(end)
    }

    fn count(&self, is_counted: impl Fn(&EventKind) -> bool) -> usize {
        self.run()
            .journal()
            .entries()
            .filter(|entry| entry.at >= self.since && is_counted(&entry.what))
            .count()
    }

    /// Returns the number of messages of a kind that were read.
    fn read(&self, brief: &str) -> usize {
        self.count(|what| matches!(what, EventKind::Read(_, packet) if kind(packet.kind()).brief.starts_with(brief)))
    }

    /// Returns the number of times that a node came to think this of another.
    fn thought(&self, node: NodeId, state: Liveness) -> usize {
        self.count(|what| matches!(what, EventKind::Believes { about, is, .. } if (*about, *is) == (node, state)))
    }

    /// Returns the room's question, the number of nodes that are right, and the number that were asked.
    fn right(&self) -> (Question, usize, usize) {
        let poll = self.run().poll(self.run().question());
        (poll.question, poll.right(), poll.replies.len())
    }

    fn knows_all(&self) -> bool {
        self.run().coverage().is_complete()
    }

    /// Returns the number of living nodes that lack the favourite of a node.
    fn lacking(&self, origin: NodeId) -> u32 {
        self.run().coverage().up() - self.run().coverage().holders(origin)
    }

    fn is_silent(&self) -> bool {
        self.then("", 5)
            .count(|what| matches!(what, EventKind::Heard { .. }))
            == 0
    }

    /// Returns the links from living nodes: from, to, and the role for the first.
    fn links(&self) -> Vec<(NodeId, NodeId, Option<&'static str>)> {
        let living = self
            .run()
            .members()
            .iter()
            .filter(|(_, member)| member.status != Status::Dead);
        let links = living.flat_map(|(id, member)| {
            member
                .node
                .peers()
                .iter()
                .map(move |&to| (id, to, member.node.dissemination().role(to)))
        });
        links.collect()
    }

    fn links_to_the_dead(&self) -> usize {
        let is_dead = |to| {
            self.run()
                .members()
                .get(to)
                .is_some_and(|member| member.status == Status::Dead)
        };
        self.links()
            .into_iter()
            .filter(|(_, to, _)| is_dead(*to))
            .count()
    }

    /// Returns whether the guesses agree within 1%, and none is right.
    fn agrees_wrongly(&self) -> bool {
        let poll = self.run().poll(Question::Average);
        poll.right() == 0
            && poll
                .range()
                .is_some_and(|[low, high]| high - low < low / 100.0)
    }
}

/// What the story of a protocol's scenario says: of its first ten seconds, and of half a minute after its task.
fn claims(protocol: &str) -> [fn(&Play) -> bool; 2] {
    match protocol {
        "flooding" => [
            |it| {
                it.knows_all()
                    && (40..=60).contains(
                        &(it.run().summary().duplicates * 100 / it.run().summary().delivered),
                    )
            },
            |it| !it.run().holds_newest(NodeId(8009), ADA) && it.lacking(ADA) == 3,
        ],
        "mail" => [
            |it| it.knows_all() && it.run().summary().sent == 20,
            |it| it.lacking(ADA) == 1 && it.is_silent(),
        ],
        "infect-and-die" => [
            |it| it.lacking(ADA) == 0 && it.run().summary().sent == 4 * 16,
            |it| it.lacking(ADA) > 4 && it.is_silent(),
        ],
        "rumor" => [
            |it| it.knows_all() && it.is_silent(),
            |it| it.lacking(ADA) > 0 && it.is_silent(),
        ],
        "median-counter" => [
            |it| it.knows_all() && it.is_silent(),
            |it| it.lacking(ADA) == 1 && it.then("heal", 30).lacking(ADA) == 1,
        ],
        "plumtree" => [
            |it| {
                it.links()
                    .iter()
                    .filter(|(.., role)| *role == Some("eager"))
                    .count()
                    == 2 * 5
                    && it.read("ihave") > 0
            },
            |it| it.read("graft") > 0 && it.lacking(GRACE) == 0,
        ],
        "gossipsub" => [
            |it| {
                it.lacking(GRACE) == 0
                    && it.read("ihave") > 0
                    && it
                        .links()
                        .iter()
                        .filter(|(.., role)| *role == Some("mesh"))
                        .count()
                        <= 4 * 9
            },
            |it| it.read("iwant") > 0 && it.lacking(NodeId(8005)) == 0,
        ],
        "piggyback" => [
            |it| it.knows_all() && it.read("ping") > 0,
            |it| it.lacking(ADA) == 4,
        ],
        "anti-entropy" => [
            |it| it.knows_all() && it.then("", 2).count(|what| what.arrival().is_some()) >= 5,
            |it| it.knows_all() && it.count(|what| what.undelivered().is_some()) > 20,
        ],
        "scuttlebutt" => [
            |it| {
                it.knows_all()
                    && it.read("have") > 0
                    && it.then("", 10).run().summary().stale == it.run().summary().stale
            },
            |it| {
                it.run().coverage().share() < 0.5 && it.then("", 30).run().coverage().share() < 0.5
            },
        ],
        "crdt" => [
            |it| it.right() == (Question::Value, 5, 5),
            |it| {
                it.right() == (Question::Value, 0, 5)
                    && it.then("heal", 10).right() == (Question::Value, 5, 5)
            },
        ],
        "push-sum" | "averaging" => [
            |it| it.right() == (Question::Average, 5, 5),
            Play::agrees_wrongly,
        ],
        "heartbeat" => [
            |it| it.right() == (Question::Alive, 4, 4) && it.thought(GRACE, Liveness::Dead) == 0,
            |it| it.thought(GRACE, Liveness::Dead) == 3,
        ],
        "phi" => [
            |it| it.right() == (Question::Alive, 4, 4) && it.thought(GRACE, Liveness::Dead) == 0,
            |it| it.thought(GRACE, Liveness::Dead) == 3 && it.right() == (Question::Alive, 4, 4),
        ],
        "swim" => [
            |it| {
                it.read("ping-req") > 0
                    && it.thought(EDSGER, Liveness::Suspect) + it.thought(ADA, Liveness::Suspect)
                        == 0
            },
            |it| {
                it.thought(EDSGER, Liveness::Suspect) == 4
                    && it.thought(EDSGER, Liveness::Dead) == 4
            },
        ],
        "memberlist" => [
            |it| {
                it.thought(EDSGER, Liveness::Suspect) > 0
                    && it.then("", 10).right() == (Question::Books, 5, 5)
            },
            |it| it.thought(GRACE, Liveness::Dead) == 4,
        ],
        "introducer" => [
            |it| it.knows_all() && it.links().len() == 5 * 4,
            |it| it.lacking(GRACE) == 1 && it.lacking(NodeId(8006)) == 4,
        ],
        "fixed" => [
            |it| {
                it.knows_all()
                    && it
                        .links()
                        .iter()
                        .filter(|(from, to, _)| from.0 <= 8004 && to.0 > 8004)
                        .count()
                        == 1
            },
            |it| it.lacking(ADA) == 4,
        ],
        "everyone" => [Play::knows_all, |it| {
            it.then("", 10)
                .count(|what| matches!(what, EventKind::Dead(..)))
                > 0
        }],
        "hyparview" => [
            |it| {
                it.run().islands().count() == 1
                    && it
                        .run()
                        .members()
                        .values()
                        .all(|member| (1..=3).contains(&member.node.peers().len()))
            },
            |it| {
                it.right() == (Question::Books, 6, 6)
                    && it.links_to_the_dead() == 0
                    && it.then("book 8005 Kim", 20).knows_all()
            },
        ],
        "cyclon" => [
            |it| it.knows_all() && it.links() != it.then("", 2).links(),
            |it| it.right() == (Question::Books, 9, 9) && it.links_to_the_dead() == 0,
        ],
        _ => panic!("Say here what the scenario of {protocol} shows."),
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn every_scenario_shows_what_it_says_and_breaks_as_it_says() {
    let mut untrue = Vec::new();
    for entry in entries() {
        let name = entry.about.name;
        let showcase = Showcase::of(&entry);
        let [shows, breaks] = claims(name);
        let (_, task) = showcase.scenario().task().expect(name);
        let play = Play::of(showcase);
        assert!(
            entry.is_in(play.run().choice()),
            "{name} runs in its scenario"
        );
        let play = play.until(SimTime::ZERO + Span::from_secs(10));
        untrue.extend((!shows(&play)).then(|| format!("{name} does not show it")));
        // People break it whenever they like.
        for wait in [11, 18, 40] {
            let later = play.then("", wait);
            untrue.extend(
                (!breaks(&later.then(task, 30)))
                    .then(|| format!("{name} does not break after {wait} s more")),
            );
            untrue.extend(breaks(&later.then("", 30)).then(|| format!("{name} breaks by itself")));
        }
    }
    assert_eq!(untrue, [""; 0]);
}

#[test]
fn every_option_has_a_short_label() {
    for Entry { about, guide, .. } in entries() {
        assert_eq!(guide.labels.len(), about.options.len(), "{}", about.name);
        assert!(
            guide
                .labels
                .iter()
                .chain([&guide.title, &guide.tagline])
                .all(|text| (1..=24).contains(&text.len())),
            "{}",
            about.name
        );
    }
}

#[test]
fn no_protocol_objects_to_its_own_scenario() {
    for entry in entries() {
        let play = Play::of(Showcase::of(&entry));
        assert_eq!(
            Timing::of(play.run()).objection(play.run().choice()),
            None,
            "{}",
            entry.about.name
        );
    }
}

#[test]
fn an_objection_gives_the_reason_and_commands_that_meet_it() {
    let mut sentences = Vec::new();
    for timing in [
        "set gossip off",
        "latency 1s",
        "latency 1s\nset gossip 6s",
        "latency 90ms\nset gossip 100ms",
    ] {
        for entry in entries() {
            let mut run = played(timing);
            let config = entry.applied_to(ProtocolConfig::default());
            let Some(Objection { sentence, commands }) = Timing::of(&run).objection(&config) else {
                continue;
            };
            give(&mut run, &format!("protocol {config}"));
            let commands = crate::command::one_line(&commands);
            statements(&commands).for_each(|piece| give(&mut run, piece.text));
            assert_eq!(
                Timing::of(&run).objection(&config),
                None,
                "{config} after {commands}"
            );
            sentences
                .extend((entry.about.name == "swim").then_some(format!("{sentence} {commands}")));
        }
    }
    assert_eq!(
        sentences,
        [
            "SWIM works in rounds, and your room has none. set gossip 2s",
            "SWIM expects an answer within 1s, but in your room one message takes up to 1s. latency 100ms",
            "SWIM will be slow to watch: a round takes 6s in your room, and 2s in its own scenario. latency 100ms; set gossip 2s",
            "SWIM expects an answer within 100ms, but in your room one message takes up to 90ms. latency 25ms"
        ]
    );
}

#[test]
fn a_scenario_leads_back_to_its_protocol() {
    for showcase in entries().map(|entry| Showcase::of(&entry)) {
        assert_eq!(Showcase::at(showcase.index), Some(showcase));
    }
    assert_eq!(Showcase::at(0), None);

    let released = SCENARIOS
        .iter()
        .position(|scenario| scenario.slug == "spare-friends");
    let showcase = released.and_then(Showcase::at).expect("a released address");
    assert_eq!(showcase.entry().about.name, "hyparview");
}
