//! Gossiped heartbeats: each node increments a counter, and nodes exchange the counters they know. \[Renesse1998\].
//!
//! A node keeps a list of members, each with its latest known *heartbeat* and the time of its last increase. Once a round it
//! increments its own heartbeat and sends the whole list to a random member, which keeps the greater of each two heartbeats
//! (section 2). A member whose heartbeat has not increased for `fail` rounds is considered dead, and is no longer in the lists
//! that the node sends. It is forgotten only after `cleanup` rounds. A node that forgot it sooner would take it for a new member
//! when the next list with it arrives, and the dead member would return again and again (section 3).
//!
//! The paper computes `fail` from the accepted probability of mistakes. The default of 20 rounds is an estimate that suffices for
//! some hundred nodes. `cleanup` is twice as long, as in the paper.
//!
//! With `heard`, a member that was considered dead is alive again once any node reports a greater heartbeat. With `met` only its
//! own message counts, so another node has to contact it first. In Cassandra a node does so with a *chance* that is the number of
//! dead members divided by one more than the number of living ones. Two nodes that have lost each other then wait long in a large
//! room.
//!
//! # Differences
//!
//! - The paper uses broadcasts to recover from a partition, and adapts its gossip to subnets. Both are left out, because the simulated
//!   network has no broadcasts and no subnets. Instead, the options `dead chance` and `dead always` make a node contact members that it
//!   thinks are dead.
//! - Cassandra's heartbeats have a generation number that rises at each restart, but these heartbeats do not. A restarted node counts
//!   from 1 again. So the others think that it is dead until its counter has passed the old value, or until they have forgotten the
//!   node.

use super::guide::{Effects, Fit, Guide, Options, Piece, Purpose, ROUNDS, TeachingScript, Wiring};
use super::members::begin_with_peers;
use super::probing::alive;
use super::safeguard::{CRASH, Condition, Number, Price, Quantity, Safeguard};
use super::{
    Circumstances, Context, Layer, Mark, MemberView, NodeState, PacketKind, Protocol,
    ProtocolConfig, ProtocolInfo, ProtocolOption, Reach, Reason, Report,
};
use crate::base::time::{SimTime, Span};
use crate::message::{Kind, Liveness, NodeId, Opinion, Packet};

/// The numbers of the rules in its guide.
mod rule {
    pub(super) const GOSSIP_COUNTERS: u8 = 1;
    pub(super) const MERGE_COUNTERS: u8 = 2;
    pub(super) const DECLARE_DEAD: u8 = 3;
    pub(super) const CLEAN_UP_DEAD: u8 = 4;
}

names! { kinds: LIST }
names! { options: FAIL = "fail", CLEANUP = "cleanup", REVIVAL = "return", GOSSIP_TO_DEAD = "dead" }
names! { words of REVIVAL: DIRECT_CONTACT = "met" }
names! { words of GOSSIP_TO_DEAD: NEVER = "never", ALWAYS = "always" }
names! { draws: CHANCE, DEAD_TARGET }

/// The state of a node.
#[derive(Clone, Debug, Default)]
pub(crate) struct State {
    members: MemberView,
    /// Its own heartbeat.
    beat: u32,
}

const SAFEGUARDS: &[Safeguard] = &[
    Safeguard {
        number: Number::InRules("fail"),
        subject: "the timeout in rounds",
        named: [
            "a timeout of {} rounds",
            "a timeout of {} round",
            "a timeout of {} rounds",
        ],
        reason: "A count travels by gossip, so even that of a living node stands still for a while.",
        compared: [3, 14],
        danger: Condition::new("in a calm room", "run 30 rounds"),
        harm: Quantity::FalseVerdict,
        price: Price::Under(CRASH, Quantity::Time),
    },
    Safeguard {
        number: Number::InRules("cleanup"),
        subject: "the rounds until cleanup",
        named: [
            "a cleanup after {} rounds",
            "a cleanup after {} round",
            "a cleanup after {} rounds",
        ],
        reason: "A node that is forgotten too early comes back from the others' lists.",
        compared: [10, 1_000],
        danger: CRASH,
        harm: Quantity::Comeback,
        price: Price::Unseen(
            "A dead node only stays longer in every list. That takes memory, but no messages.",
        ),
    },
    Safeguard::ROUND_OF_DETECTOR,
];

impl Protocol for State {
    const ABOUT: ProtocolInfo = ProtocolInfo {
        name: "heartbeat",
        version: 1,
        is: "Nodes gossip counters, and notice when one stands still.",
        paper: "van Renesse et al. 1998",
        kinds: &[PacketKind::question("the heartbeats of {}", "heartbeats of {}")],
        options: &[
            ProtocolOption::new(&["fail"]).number(1, 10_000, 20).also(&["T_fail"])
                .is("Rounds without a new heartbeat after which a node counts as dead (T_fail in the paper)"),
            ProtocolOption::new(&["cleanup"]).number(1, 10_000, 40).also(&["T_cleanup"])
                .is("Rounds without a new heartbeat after which a dead node is forgotten, \
                    counted from the same time as fail (T_cleanup in the paper)"),
            ProtocolOption::new(&["heard", "met"]).labelled("return")
                .is("Whether a dead node is alive again when any node reports a newer heartbeat (heard), or only after \
                    its own message (met)"),
            ProtocolOption::new(&["never", "chance", "always"]).labelled("dead")
                .is("Whether a node also contacts a dead node each round (Cassandra: by chance)"),
        ],
        in_order: &[("fail", "cleanup")],
        keeps_watch: true,
        writes_to_strangers: true,
        ..ProtocolInfo::MEMBERSHIP
    };

    const GUIDE: Guide = Guide {
        purpose: Purpose::Detect,
        script: Some(TeachingScript {
            code: include_str!("../../protocols/heartbeat.rhai"),
            faults: Some("loss,duplicate,reorder,crash"),
        }),
        title: "Heartbeats",
        tagline: "count and compare",
        scenario: "counting-heartbeats",
        goes_on: Some("nodes go on sending their counts of heartbeats, to notice a failure."),
        fit: |count| {
            // A count needs about 2 log n rounds to get round. Each further round makes a false verdict about three times as rare.
            let fail = 8 + 2 * count.max(8).next_power_of_two().ilog2();
            Fit::new(
                format!("mail over heartbeat fail {fail} cleanup 1000"),
                Wiring::Complete,
                1_000,
                200,
            )
        },
        rules: &[
            "Each round, count your own heartbeat up. Send all counts to someone.",
            "Of two counts for the same node, keep the higher.",
            "A count stands still for too long? That node is dead.",
            "Much later, forget the dead node.",
        ],
        rules_with_numbers: &[
            (
                3,
                &[
                    Piece::Words("A count stands still for "),
                    Piece::Number("fail", &[2, 3, 6, 9, 14, 20], ROUNDS),
                    Piece::Words("? That node is dead."),
                ],
            ),
            (
                4,
                &[
                    Piece::Words("Forget a node after "),
                    Piece::Number("cleanup", &[10, 20, 40, 100, 1_000], ROUNDS),
                    Piece::Words(" of silence."),
                ],
            ),
        ],
        rule_for_options,
        unit: |_| "count",
        arrows: &["my counts"],
        compares: true,
        safeguards: SAFEGUARDS,
        labels: &[
            "Dead after",
            "Forgotten after",
            "Alive again when",
            "Contact the dead",
        ],
        effects: Some(Effects {
            restart: Some("A restarted node counts from 1 again, so its heartbeats look old."),
            crash: "Nobody is told. The dead node's count just stops rising.",
            pause: "A frozen node's count stands still, just like a dead one's.",
            split: "The other side's counts stand still, as if those nodes had died.",
            heal: "Counts can cross again, if a node still writes to the other side.",
            loss: "Counts spread more slowly, and a long delay looks like a crash.",
        }),
        ..Guide::DEFAULT
    };

    fn start(&mut self, cx: &mut Context<'_>) {
        begin_with_peers(self, cx);
    }

    fn join(&mut self, introducer: NodeId, cx: &mut Context<'_>) {
        self.linked(introducer, true, cx);
        cx.report(Report::Asked { introducer });
        self.send_list(introducer, cx);
    }

    /// Treats a removed peer as dead until its heartbeat increases.
    fn linked(&mut self, peer: NodeId, is_peer: bool, cx: &mut Context<'_>) {
        let number = self.members.get(peer).map_or(0, |known| known.said.number);
        let is = if is_peer {
            Liveness::Alive
        } else {
            Liveness::Dead
        };
        self.set(peer, is, number, Reason::Given, cx);
    }

    /// Checks the heartbeats of all members, and sends the list to one of them. Section 2.
    fn round(&mut self, cx: &mut Context<'_>) {
        if self.beat == 0 {
            self.start(cx);
        }
        self.beat += 1;
        let [fail, cleanup] = [FAIL, CLEANUP].map(|which| cx.number(which));
        let now = cx.now;
        let fail = cx.rounds(fail);
        let cleanup = cx.rounds(cleanup);
        let all: Vec<_> = self.members.iter().copied().collect();
        for known in all {
            let Opinion { about, number, .. } = known.said;
            let silent = now.since(known.since);
            match known.said.is {
                // Peers that a person has added or removed are not forgotten.
                Liveness::Dead if silent > cleanup && known.because != Reason::Given => {
                    cx.rule(rule::CLEAN_UP_DEAD, "forgets {about}")
                        .continues(about);
                    self.members.forget(about);
                }
                Liveness::Alive if silent > fail => {
                    cx.rule(rule::DECLARE_DEAD, "declares {about} dead")
                        .continues(about);
                    self.set(about, Liveness::Dead, number, Reason::Silence, cx);
                }
                _ => {}
            }
        }
        if let Some(partner) = cx.partner() {
            self.send_list(partner, cx);
        }
        self.send_list_to_dead(cx);
    }

    /// Keeps the greater of each two heartbeats.
    fn receive(&mut self, from: Option<NodeId>, packet: &Packet, cx: &mut Context<'_>) {
        let (Some(from), Packet::Opinions(.., said)) = (from, packet) else {
            return;
        };
        let needs_direct_contact = cx.word(REVIVAL) == DIRECT_CONTACT;
        cx.rule(rule::MERGE_COUNTERS, "keeps the higher counts");
        let me = cx.me.id();
        for said in said.iter().filter(|said| said.about != me) {
            let known = self.members.get(said.about).map(|known| known.said);
            let is_newer = known.is_none_or(|known| said.number > known.number);
            let was_dead = known.is_some_and(|known| known.is == Liveness::Dead);
            let (is, because) = if said.about == from {
                (Liveness::Alive, Reason::Word)
            } else if was_dead && needs_direct_contact {
                (Liveness::Dead, Reason::Told(from))
            } else {
                (Liveness::Alive, Reason::Told(from))
            };
            if is_newer {
                cx.concerns(said.about);
                self.set(said.about, is, said.number, because, cx);
            }
        }
    }

    fn clock_ahead(&mut self, by: Span, _: &mut Context<'_>) {
        self.members.clock_ahead(by);
    }

    fn members(&self) -> Option<&MemberView> {
        Some(&self.members)
    }

    fn heartbeat(&self) -> Option<u32> {
        Some(self.beat)
    }

    fn evidence(&self, about: NodeId, _: SimTime, _: &ProtocolConfig, _: Span) -> Option<String> {
        Some(format!("#{}", self.members.get(about)?.said.number))
    }

    fn mark(&self, about: NodeId, at: Circumstances<'_>) -> Option<Mark> {
        let silence = at.now.since(self.members.get(about)?.since);
        Some(Mark::Level {
            name: "silent rounds",
            value: silence.as_micros().checked_div(at.round.as_micros())? as f64,
            threshold: at.config.option(Layer::Membership, FAIL).1,
        })
    }

    fn facts(&self, _: &NodeState) -> Vec<(&'static str, String)> {
        self.members.facts()
    }

    fn heap_bytes(&self) -> usize {
        self.members.heap_bytes()
    }
}

impl Reach for State {
    fn contacts(&self, at: Circumstances<'_>) -> Vec<NodeId> {
        let (calls_dead, _) = at.config.option(Layer::Membership, GOSSIP_TO_DEAD);
        let mut contacts = Vec::from_iter(at.me.introducer().filter(|_| self.beat == 0));
        if calls_dead != NEVER {
            contacts.extend(self.members.all(Liveness::Dead));
        }
        contacts
    }
}

fn rule_for_options(number: u8, options: Options<'_>) -> Option<&'static str> {
    Some(match number {
        3 if options.word(REVIVAL) == DIRECT_CONTACT => {
            "A count stands still for too long? That node is dead until it calls you."
        }
        5 if options.word(GOSSIP_TO_DEAD) == ALWAYS => {
            "Each round, also send the counts to a node that seems dead."
        }
        5 if options.word(GOSSIP_TO_DEAD) != NEVER => {
            "Now and then, also send the counts to a node that seems dead."
        }
        _ => return None,
    })
}

impl State {
    fn set(&mut self, about: NodeId, is: Liveness, number: u32, why: Reason, cx: &mut Context<'_>) {
        let by = cx.me.id();
        let said = Opinion {
            about,
            is,
            number,
            by,
        };
        // The `cleanup` time counts from the last increase of the heartbeat, not from the node's decision.
        let since = self.members.get(about).map(|known| known.since);
        cx.believe(&mut self.members, said, why);
        if let (Reason::Silence, Some(since)) = (why, since) {
            self.members.backdate(about, since);
        }
    }

    /// Sends its list without the dead members.
    fn send_list(&self, to: NodeId, cx: &mut Context<'_>) {
        let my_beat = alive(cx.me.id(), self.beat);
        let others = self.members.iter().map(|known| known.said);
        let others = others.filter(|said| said.is == Liveness::Alive);
        let all = std::iter::once(my_beat).chain(others).collect();
        cx.sending_rule(rule::GOSSIP_COUNTERS, "sends {to} all counts")
            .send(to, Packet::Opinions(LIST, 0, all));
    }

    /// Sends the list to a random dead member, always or by chance. Cassandra's Gossiper counts the living members without the
    /// node itself, and adds one.
    fn send_list_to_dead(&self, cx: &mut Context<'_>) {
        let policy = cx.word(GOSSIP_TO_DEAD);
        let dead = self.members.all(Liveness::Dead);
        let count = |many: usize| u32::try_from(many).unwrap_or(u32::MAX);
        if policy == NEVER || dead.is_empty() {
            return;
        }
        let living = count(self.members.count(Liveness::Alive));
        if policy == ALWAYS || cx.draw(cx.round_key(CHANCE), living + 1) < count(dead.len()) {
            let one = dead[cx.draw(cx.round_key(DEAD_TARGET), count(dead.len())) as usize];
            self.send_list(one, cx);
        }
    }
}
