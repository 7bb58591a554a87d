//! A comparison of all protocols in the same room, with the same nodes, commands and faults. Once the room has settled,
//! one node picks a new favourite, and the cost and time of telling everyone are measured. The cost is all that the network carries
//! in the same time, whether it is about that favourite or not.

use serde::{Deserialize, Serialize};

use crate::analysis::news::News;
use crate::analysis::rumor_metrics::{RumorMetrics, RumorTracker};
use crate::analysis::snapshot::bytes;
use crate::base::english::{counted, grouped};
use crate::base::time::{SimTime, Span, elapsed, tenths};
use crate::base::time_slice::WORK_PER_LOOK;
use crate::command::protocols_after;
use crate::command::{Command, NodeRef, Setting, Target};
use crate::experiments::faults::Faults;
use crate::message::NodeId;
use crate::protocol::settings::Settings;
use crate::protocol::{Dissemination, ProtocolConfig, Timer};
use crate::runs::job::JobSpec;
use crate::runs::trial::Timetable;
use crate::runs::trial::Trial;
use crate::simulation::recording::Recording;
use crate::simulation::{NodeEntry, Ran, Simulation, Status};

/// The most rounds to wait for a room to settle, and again for everyone to hear the rumor.
const PATIENCE: u64 = 120;
/// The number of rounds without a message about the rumor after which it is over.
const CALM: u64 = 3;
/// The rounds of the room's own protocol for which the traffic of each protocol is counted at least.
const COUNTED: u64 = 10;
/// The most work per protocol; it takes seconds on a small machine.
const WORK_MAX: u64 = 20_000_000;
/// The number of rumors before the measured one, which let trees and meshes form.
const BEFORE: u32 = 2;

/// The room for visitors who have not made their own. It has enough people and few enough links for protocols to differ.
pub(crate) const EXAMPLE: &str = "\
# Forty people with six links each

seed 40
latency uniform 100ms..200ms
set gossip 1s
set peers 0
set ttl 10
set topology regular 6
new 40
";

/// A protocol and its result.
#[derive(Clone, Debug)]
pub(crate) struct Candidate {
    /// The protocol, its options and its membership protocol.
    pub choice: ProtocolConfig,
    /// Its figures, once it has run.
    pub figures: Option<RumorMetrics>,
    /// Whether it was stopped before everyone had heard, because that took too long or too many messages.
    pub was_stopped: bool,
}

/// All that the network was given to send from the moment of the news on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Cost {
    /// The time for which it was counted: the same for all protocols, unless the rumor spread for longer or the run was stopped.
    pub(crate) over: Span,
    pub(crate) messages: u64,
    pub(crate) bytes: u64,
    /// Those of the messages that carried the measured book, alone or in a table; `None` if they cannot be counted.
    #[serde(default)]
    pub(crate) with_book: Option<u64>,
}

/// The figures of a protocol with their cost. As JSON they can be read as the figures alone.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Measured {
    #[serde(flatten)]
    pub(crate) figures: RumorMetrics,
    pub(crate) cost: Option<Cost>,
}

/// The protocols, in the order in which they run, and the room.
#[derive(Debug)]
pub(crate) struct ProtocolComparison {
    /// The room's recording.
    room: Recording,
    /// The least time for which traffic is counted.
    window: Span,
    entrants: Vec<Candidate>,
    /// The costs of those that have run, if they got as far as the measured rumor.
    costs: Vec<Option<Cost>>,
    /// The lasting faults of the room, once all have run and none has reached everyone.
    pub(crate) faults: Faults,
}

/// The run of one protocol in progress.
#[derive(Debug)]
pub(crate) struct CandidateRun {
    trial: Trial,
    stage: Stage,
    /// The count of the traffic, once the measured rumor has begun.
    meter: Option<Meter>,
}

/// Counts the traffic of a run from some moment on.
#[derive(Debug)]
struct Meter {
    since: SimTime,
    /// The traffic of the run until then.
    before: Cost,
    counted: Cost,
    /// The measured book, once it is picked.
    book: Option<News>,
}

impl Meter {
    fn start(run: &Simulation) -> Self {
        let since = run.now();
        let none = Cost::default();
        let mut meter = Self {
            since,
            before: none,
            counted: none,
            book: None,
        };
        meter.before = meter.reading(run);
        meter
    }

    /// Counts up to now, unless the instant at which the window ends has more events.
    fn count(&mut self, run: &Simulation, ran: Ran, window: Span) {
        if ran == Ran::ToTheEnd || run.now() != self.since + window {
            self.counted = self.reading(run);
        }
    }

    fn reading(&self, run: &Simulation) -> Cost {
        Cost {
            over: run.now().since(self.since),
            messages: run.network().tally().sent - self.before.messages,
            bytes: run.network().tally_of_bytes().sent - self.before.bytes,
            with_book: self.book.and_then(|book| book.messages(run)),
        }
    }
}

/// The stage of a run.
#[derive(Debug)]
enum Stage {
    /// The room's commands are being given.
    Room,
    /// The room settles, until this time at the latest.
    Settling(SimTime),
    /// The measured rumor begins at this time.
    Waiting(SimTime),
    /// A rumor spreads: its number, its progress, and the figures from when everyone had heard, if they have.
    Rumor(u32, Box<RumorTracker>, Option<RumorMetrics>),
    /// The measured rumor is over, with these figures, and its traffic is still being counted.
    Counting(RumorMetrics),
}

impl ProtocolComparison {
    /// Starts a comparison in a recorded room: first the room's own protocol, then all others that gossip favourites.
    #[must_use]
    pub(crate) fn of(room: Recording) -> Self {
        let commands = room.commands.iter().map(|given| &given.command);
        let in_room = protocols_after(ProtocolConfig::default(), commands);
        let (spreads, _) = in_room.numbers();
        let others = (0..).zip(Dissemination::ALL);
        // Without failure detection there are no messages to piggyback on.
        let keeps_watch = in_room.about_membership().keeps_watch;
        let others = others.filter(|(number, about)| {
            *number != spreads && about.tells_favourites && (keeps_watch || !about.rides_along)
        });
        let all = std::iter::once(in_room)
            .chain(others.map(|(number, _)| ProtocolConfig::of(number).over_that_of(&in_room)));
        let entrants = all.map(|choice| Candidate {
            choice,
            figures: None,
            was_stopped: false,
        });
        Self {
            window: Span::from_micros(COUNTED * round_of(&room, in_room).as_micros()),
            entrants: entrants.collect(),
            costs: Vec::new(),
            faults: Faults::default(),
            room,
        }
    }

    /// Returns the protocols, in the order in which they run.
    pub(crate) fn entrants(&self) -> &[Candidate] {
        &self.entrants
    }

    /// Returns the cost of the protocol with that index, if it is known.
    pub(crate) fn cost(&self, index: usize) -> Option<Cost> {
        *self.costs.get(index)?
    }

    /// Says how many messages of the cheapest and the dearest protocol carried the measured book; `None` until all have run.
    pub(crate) fn share_of_book(&self) -> Option<String> {
        let mut finishers = Vec::new();
        for (index, entrant) in self.entrants.iter().enumerate() {
            if entrant.figures?.all_after.is_some() && !entrant.was_stopped {
                finishers.extend(
                    self.cost(index)
                        .map(|cost| (entrant.choice.about().name, cost)),
                );
            }
        }

        let (cheapest, least) = finishers
            .iter()
            .min_by_key(|(_, cost)| (cost.messages, cost.bytes))?;
        let (dearest, most) = finishers
            .iter()
            .max_by_key(|(_, cost)| (cost.messages, cost.bytes))?;
        let share = |cost: &Cost| {
            Some(format!(
                "{} of {}",
                grouped(cost.with_book?),
                grouped(cost.messages)
            ))
        };
        let sentence = format!(
            "Those totals include all other talk. The new book was in {} messages with {cheapest}, and in {} with {dearest}.",
            share(least)?,
            share(most)?
        );
        (least.messages < most.messages).then_some(sentence)
    }

    /// Names the fastest, the cheapest and the dearest protocol, and counts those that leave someone out; `None` until all have run.
    pub(crate) fn conclusion(&self) -> Option<String> {
        let mut finishers = Vec::new();
        let mut incomplete = 0;
        for (index, entrant) in self.entrants.iter().enumerate() {
            let name = entrant.choice.about().name;
            let figures = entrant.figures?;
            match figures.all_after {
                Some(after) if figures.up > 1 => finishers.push(Finisher {
                    name,
                    after,
                    cost: self.cost(index).filter(|_| !entrant.was_stopped),
                }),
                // Of a protocol that was stopped, nothing is known.
                None if figures.missing > 0 && !entrant.was_stopped => incomplete += 1,
                _ => {}
            }
        }
        let Some(ranking) = ranking(&finishers) else {
            let none = "No protocol brought the news to everyone else in this room, so there is nothing to rank.";
            return Some(self.faults.added_to(none));
        };
        Some(match incomplete {
            0 => ranking,
            count => format!("{ranking} {} left someone out.", counted(count, "protocol")),
        })
    }
}

/// Returns the length of a round at the end of a recording, whose last protocol is `in_room`.
fn round_of(room: &Recording, in_room: ProtocolConfig) -> Span {
    let mut settings = Settings::default();
    for given in &room.commands {
        if let Command::Set(Setting::Number(setting, value)) = given.command {
            settings.set(setting, value);
        }
    }
    settings.take_round(in_room.round());
    settings.gossip().unwrap_or(Span::from_secs(1))
}

/// A protocol that brought the rumor to everyone.
struct Finisher {
    name: &'static str,
    after: Span,
    /// `None` if it was not counted to the end.
    cost: Option<Cost>,
}

/// Names the fastest protocol, and those with the fewest and the most messages; `None` if there are no protocols.
fn ranking(finishers: &[Finisher]) -> Option<String> {
    // Times that read the same are a tie.
    let time = |finisher: &Finisher| elapsed(finisher.after);
    let soonest = time(finishers.iter().min_by_key(|it| it.after)?);
    let tied = || finishers.iter().filter(|it| time(it) == soonest);
    let fastest = tied()
        .min_by_key(|it| it.cost.map_or(u64::MAX, |cost| cost.messages))?
        .name;
    let ties = match tied().count() - 1 {
        0 => String::new(),
        count => format!(", as with {}", counted(count as u64, "other")),
    };
    let speed = format!("Everyone heard soonest with {fastest} ({soonest}{ties})");

    let costs = || finishers.iter().filter_map(|it| Some((it.name, it.cost?)));
    let cheapest = costs().min_by_key(|(_, cost)| (cost.messages, cost.bytes));
    let dearest = costs().max_by_key(|(_, cost)| (cost.messages, cost.bytes));
    let written = |cost: Cost| {
        let tie = if costs()
            .filter(|(_, other)| other.messages == cost.messages)
            .count()
            > 1
        {
            "a tie: "
        } else {
            ""
        };
        let over = tenths(SimTime::ZERO + cost.over);
        format!(
            "{tie}{} in {over}, {}",
            grouped(cost.messages),
            bytes(cost.bytes)
        )
    };
    Some(match cheapest.zip(dearest) {
        Some(((cheapest, least), (dearest, most))) if least.messages < most.messages => format!(
            "{speed}. Of those that reached everyone, {cheapest} sent the fewest messages ({}) and {dearest} the most ({}).",
            written(least),
            written(most)
        ),
        _ => format!("{speed}."),
    })
}

impl JobSpec for ProtocolComparison {
    const KIND: &'static str = "contest";
    type Piece = CandidateRun;
    /// The figures, and whether the run was stopped.
    type Outcome = (Measured, bool);

    fn order(&self) -> String {
        self.room.to_json()
    }

    fn ordered(order: &str) -> Result<Self, String> {
        let room = Recording::from_json(order).map_err(|why| why.0)?;
        Ok(Self::of(room))
    }

    fn needs(&self, number: u64) -> bool {
        number < self.entrants.len() as u64
    }

    fn begin(&self, number: u64) -> CandidateRun {
        let mut run = Simulation::new(self.room.seed);
        run.apply(&Command::Protocol(self.entrants[number as usize].choice))
            .expect("BUG: an empty room takes every protocol");
        let mut commands = self.room.commands.clone();
        commands.retain(|given| {
            !matches!(
                given.command,
                Command::Protocol(_) | Command::Message { .. }
            )
        });
        // Under another protocol an instant has other events.
        commands
            .iter_mut()
            .for_each(|given| given.moment.events = None);
        CandidateRun {
            trial: Trial::going_on(run, Timetable::new(self.room.seed, commands)),
            stage: Stage::Room,
            meter: None,
        }
    }

    /// Advances a run by a few events; it ends when the rumor is over or the work exceeds its limit.
    fn go_on(&self, round: &mut CandidateRun) -> Option<(Measured, bool)> {
        let finished = round.advance(self.window);
        if round.trial.run.has_overflowed() {
            let figures = RumorMetrics::default();
            return Some((
                Measured {
                    figures,
                    cost: None,
                },
                true,
            ));
        }
        let mut figures = match (finished, &round.stage) {
            (Some(figures), _) => figures,
            _ if round.trial.run.work() < WORK_MAX => return None,
            (None, Stage::Rumor(BEFORE, telling, _)) => telling.figures(&round.trial.run),
            (None, Stage::Counting(figures)) => *figures,
            (None, _) => RumorMetrics::default(),
        };

        let cost = round.meter.as_ref().map(|meter| meter.counted);
        // Together, the two counts of messages are then the network's.
        figures.control = cost.map_or(0, |cost| cost.messages.saturating_sub(figures.messages));
        Some((Measured { figures, cost }, finished.is_none()))
    }

    fn take(&mut self, (measured, was_stopped): (Measured, bool)) {
        if let Some(entrant) = self.entrants.get_mut(self.costs.len()) {
            entrant.figures = Some(measured.figures);
            entrant.was_stopped = was_stopped;
            self.costs.push(measured.cost);
        }

        let has_failed = |entrant: &Candidate| {
            entrant
                .figures
                .is_some_and(|figures| figures.all_after.is_none())
        };
        if self.entrants.iter().all(has_failed) {
            self.faults = Faults::lasting(
                self.room.seed,
                self.room.commands.iter().map(|given| &given.command),
            );
        }
    }
}

impl CandidateRun {
    /// Advances it a little; returns its figures once the rumor is over and the traffic of the `window` is counted.
    fn advance(&mut self, window: Span) -> Option<RumorMetrics> {
        let rounds = |count: u64| {
            let round = self.trial.run.round().as_micros();
            Span::from_micros(round.saturating_mul(count))
        };
        let [patience, calm] = [PATIENCE, CALM].map(rounds);
        if let Some(next) = self.trial.to_come().first() {
            self.trial.advance(next.moment.at, &mut ());
            return None;
        }
        let run = &mut self.trial.run;
        match &mut self.stage {
            Stage::Room => self.stage = Stage::Settling(run.now() + patience),
            Stage::Settling(until) => {
                pass(run, *until);
                let has_settled = run.coverage().is_complete() || is_silent(run);
                if !run.is_amid_command() && (has_settled || run.now() >= *until) {
                    return self.tell(0);
                }
            }
            Stage::Waiting(until) => {
                pass(run, *until);
                if run.now() >= *until {
                    return self.tell(BEFORE);
                }
            }
            Stage::Rumor(which, telling, heard) => {
                let counting = self
                    .meter
                    .as_ref()
                    .filter(|meter| meter.counted.over < window);
                let until = counting.map(|meter| meter.since + window);
                let ran = pass(run, until.unwrap_or(SimTime::MAX));
                telling.read(run);
                if let Some(meter) = &mut self.meter
                    && (until.is_some() || telling.last_at() > meter.since + meter.counted.over)
                {
                    meter.count(run, ran, window);
                }

                let now = run.now();
                // Where the next round repeats the rumor before its last copy has landed, some copy is always in flight.
                let is_repeated = || telling.is_told_again() && telling.figures(run).missing == 0;
                if heard.is_none() && (telling.has_reached_all(run) || is_repeated()) {
                    *heard = Some(telling.figures(run));
                }
                let figures = match heard {
                    Some(heard) if telling.is_told_again() => *heard,
                    // Messages after everyone has heard are part of the cost.
                    Some(_) if now >= telling.last_at() + calm => telling.figures(run),
                    None if is_silent(run) || now >= telling.since() + patience => {
                        telling.figures(run)
                    }
                    _ => return None,
                };
                match *which {
                    BEFORE => self.stage = Stage::Counting(figures),
                    before if before + 1 == BEFORE => {
                        self.stage = Stage::Waiting(between_turns(run));
                    }
                    before => return self.tell(before + 1),
                }
            }
            Stage::Counting(figures) => {
                let meter = self
                    .meter
                    .as_mut()
                    .expect("BUG: the measured rumor starts the meter");
                if meter.counted.over >= window {
                    return Some(*figures);
                }
                let ran = pass(run, meter.since + window);
                meter.count(run, ran, window);
            }
        }
        None
    }

    /// Starts a rumor; returns empty figures if no node can tell it.
    fn tell(&mut self, which: u32) -> Option<RumorMetrics> {
        let run = &mut self.trial.run;
        let Some((teller, port)) = teller(run) else {
            return Some(RumorMetrics::default());
        };
        let telling = RumorTracker::awaited(run, teller);
        self.meter = (which == BEFORE).then(|| Meter::start(run));
        let picked = run.apply(&Command::Book {
            target: Target::Node(NodeRef::Port(port)),
            title: format!("News {which}"),
        });
        if let Some(meter) = &mut self.meter {
            meter.book = News::newest(run, teller);
        }
        let telling = Box::new(telling.begun(run));
        self.stage = Stage::Rumor(which, telling, None);
        picked.is_err().then(RumorMetrics::default)
    }
}

/// Returns the first running node and its port.
fn teller(run: &Simulation) -> Option<(NodeId, u16)> {
    let mut members = run.members().iter();
    let (id, _) = members.find(|(_, member)| member.status == Status::Up)?;
    Some((id, id.port()?))
}

/// Returns the next time halfway between two turns of the teller. News that comes then has the average wait, in every protocol.
fn between_turns(run: &Simulation) -> SimTime {
    let timers = teller(run)
        .into_iter()
        .flat_map(|(teller, _)| run.timers_of(teller));
    let turns = timers.filter_map(|(at, timer)| match timer {
        Timer::Gossip(token) => Some((*token, at)),
        _ => None,
    });

    // Only the latest token is valid.
    turns.max().map_or(run.now(), |(_, at)| {
        at + Span::from_micros(run.round().as_micros() / 2)
    })
}

/// Lets a twentieth of a round pass, but not beyond `until`.
fn pass(run: &mut Simulation, until: SimTime) -> Ran {
    let pause = run.now() + Span::from_micros(run.round().as_micros() / 20);
    run.run_until(pause.min(until), WORK_PER_LOOK)
}

/// Returns whether no running node has news to tell and nothing is in flight.
fn is_silent(run: &Simulation) -> bool {
    let speaks = |member: &NodeEntry| {
        member.status != Status::Dead && member.node.dissemination().has_news()
    };
    run.network().in_flight() == 0 && !run.members().values().any(speaks)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::rooms::Room;
    use crate::test_support::sessions::{done, done_in_slices, finished};
    use crate::test_support::{cases, logged, played};

    #[test]
    #[cfg_attr(feature = "quick-tests", ignore)]
    fn a_protocol_that_overflows_the_simulator_has_no_figures() {
        let room =
            played("set gossip 10ms\nset topology complete\nnew 6\nfreeze 8001\nrun 5s\nthaw 8001");
        let contest = ProtocolComparison::of(room.recording());
        let mut piece = contest.begin(0);
        let outcome = std::iter::repeat_with(|| contest.go_on(&mut piece))
            .flatten()
            .next();

        let (measured, was_stopped) = outcome.expect("it ends");
        assert!(was_stopped && measured.cost.is_none());
    }

    #[test]
    #[cfg_attr(feature = "quick-tests", ignore)]
    fn every_protocol_with_favourites_runs_and_time_slices_do_not_change_it() {
        let file = "latency 50ms\nset gossip 1s\nnew 12\nrun 5s\nbook 8001 \"Dune\"\nrun 1s";
        let contest = || ProtocolComparison::of(finished(file).recording());
        let figures = |contest: ProtocolComparison| {
            let all = contest.entrants().iter();
            let all = all.map(|entrant| (entrant.choice.about().name, entrant.figures));
            all.collect::<Vec<_>>()
        };
        let all = figures(done(contest()));
        assert_eq!(all, figures(done_in_slices(contest()).0));
        let names: Vec<&str> = all.iter().map(|(name, _)| *name).collect();
        let telling = Dissemination::ALL
            .iter()
            .filter(|about| about.tells_favourites && !about.rides_along);
        assert_eq!(names, telling.map(|about| about.name).collect::<Vec<_>>());
        let of = |name: &str| {
            let found = all.iter().find(|(known, _)| *known == name);
            found.and_then(|(_, figures)| *figures).expect(name)
        };
        let flooding = of("flooding");
        let compared = of("anti-entropy");
        assert!(flooding.all_after < compared.all_after && flooding.all_after.is_some());
        assert!(flooding.redundancy > compared.redundancy);
    }

    #[test]
    #[cfg_attr(feature = "quick-tests", ignore)]
    fn in_the_example_flooding_is_quick_and_dear_and_there_is_a_conclusion() {
        let contest = ProtocolComparison::of(finished(EXAMPLE).recording());
        assert_eq!(contest.conclusion(), None);
        let contest = done(contest);
        let flooding = contest.entrants()[0].figures.expect("it has run");
        assert_eq!(flooding.messages, 201);
        assert!(
            flooding
                .all_after
                .is_some_and(|after| after < Span::from_secs(2))
        );
        let conclusion = contest.conclusion().expect("all have run");
        assert!(
            conclusion.starts_with("Everyone heard soonest with "),
            "{conclusion}"
        );
        // Anti-entropy sends a table and gets an answer in each round, news or not. Plumtree is silent without news.
        let cost = |name: &str| {
            let mut entrants = contest.entrants().iter();
            let index = entrants.position(|it| it.choice.about().name == name);
            contest.cost(index.expect(name)).expect(name)
        };
        let tables = cost("anti-entropy");
        let tree = cost("plumtree");
        assert_eq!([tables.over, tree.over], [Span::from_secs(10); 2]);
        assert!(
            (790..=810).contains(&tables.messages) && tables.bytes > 4_000_000,
            "{tables:?}"
        );
        assert!(tree.messages <= 201, "{tree:?}");
        assert!(
            !conclusion.contains("anti-entropy")
                && conclusion.contains(" and flooding the most (80,")
                && conclusion.ends_with("left someone out."),
            "{conclusion}"
        );
        let named = Dissemination::ALL
            .iter()
            .filter(|it| conclusion.contains(it.name));
        assert!(named.count() <= 3, "{conclusion}");
    }

    #[test]
    #[cfg_attr(feature = "quick-tests", ignore)]
    fn the_cost_of_every_protocol_is_all_that_was_sent_in_the_stated_time() {
        let mut compared = std::collections::BTreeSet::new();
        for seed in 0..cases(9, 60) {
            // The seeds go through the membership protocols.
            let room = Room::of(seed * (Dissemination::ALL.len() as u64 + 1));
            if room.run.members().len() > 8 {
                continue;
            }
            let contest = ProtocolComparison::of(room.run.recording());
            for (number, entrant) in (0..).zip(contest.entrants()) {
                let mut piece = contest.begin(number);
                let outcome = std::iter::repeat_with(|| contest.go_on(&mut piece))
                    .flatten()
                    .next();
                let (Measured { figures, cost }, _) = outcome.expect("it ends");
                let Some((cost, meter)) = cost
                    .zip(piece.meter)
                    .filter(|_| piece.trial.run.journal().dropped() == 0)
                else {
                    continue;
                };

                let what = format!("{}\n{}", entrant.choice, room.lines);
                let end = meter.since + cost.over;
                // The count may begin and end amid an instant.
                let [least, most] = [1, 0]
                    .map(Span::from_micros)
                    .map(|edge| logged(&piece.trial.run, meter.since + edge..=end - edge));
                // The log has riders too.
                let least = least.saturating_sub(piece.trial.run.network().tally().riders);
                assert!(
                    (least..=most).contains(&cost.messages),
                    "{cost:?}, {least} to {most}: {what}"
                );
                assert_eq!(figures.messages + figures.control, cost.messages, "{what}");
                assert!(
                    cost.over >= contest.window && cost.bytes >= 2 * cost.messages,
                    "{cost:?}: {what}"
                );
                compared.insert(entrant.choice.about().name);
            }
        }
        let missing = Dissemination::ALL
            .iter()
            .find(|it| it.tells_favourites && !compared.contains(it.name));
        assert_eq!(missing.map(|it| it.name), None);
    }

    #[test]
    fn a_room_in_which_nobody_can_hear_has_no_ranking() {
        for room in ["new 1", "set gossip 1s\nnew 2\nloss 100%"] {
            let conclusion = done(ProtocolComparison::of(finished(room).recording())).conclusion();
            assert!(
                conclusion.expect(room).contains("nothing to rank."),
                "{room}"
            );
        }
    }

    #[test]
    fn one_rumor_in_a_settled_room_takes_the_expected_messages() {
        let file = "set topology regular 6\nset peers 0\nset gossip 1s\nnew 30";
        let contest = ProtocolComparison::of(finished(file).recording());
        let messages = |name: &str| {
            let mut entrants = contest.entrants().iter();
            let at = entrants.position(|entrant| entrant.choice.about().name == name);
            let mut round = contest.begin(at.expect(name) as u64);
            loop {
                if let Some((Measured { figures, .. }, was_stopped)) = contest.go_on(&mut round) {
                    assert_eq!((figures.missing, was_stopped), (0, false), "{name}");
                    break figures.messages;
                }
            }
        };
        // Flooding a graph takes 2E - n + 1 messages; Plumtree's tree takes n - 1.
        assert_eq!((messages("flooding"), messages("plumtree")), (151, 29));
    }
}
