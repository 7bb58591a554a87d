//! The median counter: rumors that stop by themselves, at a cost per node that hardly grows with the room. \[Karp2000\], section
//! 3.
//!
//! Each round a node calls a random other node, and both send each other the rumors that they still spread. For each rumor a node
//! is in one of four states:
//!
//! - A: it has not received the rumor. From a sender in state B it moves to B-1, from a sender in state C to C.
//! - B-m: it spreads the rumor with its counter at m. The counter rises by one after a round in which more of its contacts were
//!   at m or above than below; state A counts as below. At the maximum counter, or after contact with a node in state C, it moves
//!   to C.
//! - C: it spreads the rumor for a few more rounds.
//! - D: it no longer spreads the rumor.
//!
//! A node in state B whose contacts are all in state D would never stop. So every node stops after a maximum number of rounds,
//! O(log n) in the paper.
//!
//! # Differences
//!
//! - The limits on the counter and on the rounds are options, because a node does not know the size of the room. The Rust crate
//!   safe_gossip computes these limits from a node's number of peers.
//! - A node counts a partner that lacks the rumor only if the partner says so in a message, and that message can be lost. It does not
//!   count a partner that has stopped spreading the rumor. safe_gossip counts both kinds of partner as having a lower counter.

use super::guide::{Fit, Guide, NO_RULE, NO_UNIT, Piece, Purpose, Wiring};
use super::safeguard::{Condition, Number, Price, Quantity, Safeguard};
use super::{
    Circumstances, Context, Layer, Mark, NodeState, PacketKind, Protocol, ProtocolInfo,
    ProtocolOption, Reach, Report, Retransmission, Routes, Verdict,
};
use crate::base::english::counted;
use crate::base::time::SimTime;
use crate::message::{Kind, Message, NodeId, Packet};

/// The numbers of the rules in its guide.
mod rule {
    pub(super) const PUSH_PULL: u8 = 1;
    pub(super) const ENTER_STATE_B: u8 = 2;
    pub(super) const INCREMENT_COUNTER: u8 = 3;
    pub(super) const STOP_SPREADING: u8 = 4;
    pub(super) const JUMP_TO_STATE_C: u8 = 5;
}

names! { kinds: CALL, FEEDBACK_NEW }
names! { options: COUNTER = "counter", STATE_C_ROUNDS = "cooling", ROUNDS = "rounds" }

/// A rumor that the node spreads, in state B or C.
#[derive(Clone, Debug)]
struct Spreading {
    /// The rumor as it is sent, except for the counter.
    message: Message,
    since: SimTime,
    /// m in state B-m; the maximum in state C.
    counter: u32,
    /// The number of rounds in state C, and the number of rounds in which the rumor was sent.
    rounds_in_c: u32,
    sent: u32,
    /// The contacts since the last round: the number at its counter or above, the number below it, and whether one was in state
    /// C.
    ahead: u32,
    behind: u32,
    met_c: bool,
}

/// The rumors that a node spreads, in order of origin.
#[derive(Clone, Debug, Default)]
pub(crate) struct State {
    spreading: Vec<Spreading>,
}

const CUT_OFF: Condition = Condition::new(
    "when a node is cut off for 6 rounds",
    "run 12 rounds; book 8001 Gossip; isolate 8003; run 6 rounds; heal",
);

const SAFEGUARDS: &[Safeguard] = &[
    Safeguard {
        number: Number::InRules("cooling"),
        subject: "the cooling",
        named: ["no cooling rounds", "{} cooling round", "{} cooling rounds"],
        reason: "The last rounds reach those who have been missed so far.",
        compared: [1, 4],
        danger: CUT_OFF,
        harm: Quantity::Shortfall,
        price: Price::Of(Quantity::Copies),
    },
    Safeguard {
        number: Number::InRules("counter"),
        subject: "the largest count",
        named: ["a largest count of {}"; 3],
        reason: "The count tells a node that most others have heard.",
        compared: [2, 6],
        danger: CUT_OFF,
        harm: Quantity::Shortfall,
        price: Price::Of(Quantity::Copies),
    },
    Safeguard::ROUND_OF_RUMORS,
];

impl Protocol for State {
    const ABOUT: ProtocolInfo = ProtocolInfo {
        name: "median-counter",
        version: 1,
        is: "Rumors stop by themselves. Almost all nodes hear them, and the cost per node hardly grows with the room.",
        paper: "Karp, Schindelhauer, Shenker, Vöcking 2000, section 3",
        kinds: &[
            PacketKind::question("a call", "what is new?"),
            PacketKind::answer("an answer that it was news", "that was new"),
        ],
        options: &[
            ProtocolOption::new(&["counter"])
                .number(2, 100, 3)
                .is("Largest counter (ctr_max); Karp 2000: O(log log n)"),
            ProtocolOption::new(&["cooling"])
                .number(1, 100, 2)
                .is("Rounds for which a node still tells a rumor after that (state C)"),
            ProtocolOption::new(&["rounds"]).number(1, 1_000, 20).is(
                "Rounds after which a node stops, whatever the counter says; Karp 2000: O(log n)",
            ),
        ],
        ..ProtocolInfo::DISSEMINATION
    };

    const GUIDE: Guide = Guide {
        purpose: Purpose::Spread,
        title: "Median counter",
        tagline: "knows when to stop",
        scenario: "knowing-when-to-stop",
        fit: |_| Fit::new("median-counter over everyone", Wiring::Complete, 1_500, 300),
        rules: &[
            "Each round, call someone. Both tell their rumors.",
            "News to you? Tell it too, with a counter of 1.",
            "Most partners have reached your count? Add one.",
            "At the limit, tell it a few more rounds, then stop.",
            "Told by someone who is at the limit? Jump there too (state C).",
        ],
        rules_with_numbers: &[(
            4,
            &[
                Piece::Words("At a count of "),
                Piece::Number("counter", &[2, 3, 4, 6], NO_UNIT),
                Piece::Words(", tell it for "),
                Piece::Number("cooling", &[1, 2, 3, 4, 6], [" more round", " more rounds"]),
                Piece::Words(", then stop."),
            ],
        )],
        arrows: &["what is new?", "that is new"],
        safeguards: SAFEGUARDS,
        labels: &["Largest counter", "Cooling rounds", "Most rounds"],
        marks_rows: true,
        ..Guide::DEFAULT
    };

    /// Without periodic gossip the first favourite is not sent. Only a newly picked one is.
    fn start(&mut self, cx: &mut Context<'_>) {
        if cx.rules().gossip().is_some() {
            self.news(cx);
        }
    }

    fn news(&mut self, cx: &mut Context<'_>) {
        let me = cx.me.id();
        cx.rule(NO_RULE, "has news").concerns(me);
        self.spread(cx.own_rumor(), 1, cx);
    }

    fn round(&mut self, cx: &mut Context<'_>) {
        self.update_counters(cx);
        if let Some(partner) = cx.partner() {
            self.tell(partner, cx);
            cx.sending_rule(rule::PUSH_PULL, "calls {to}")
                .send(partner, Packet::Request(CALL, "GET /rumors"));
        }
    }

    fn receive(&mut self, from: Option<NodeId>, packet: &Packet, cx: &mut Context<'_>) {
        match (packet, from) {
            (Packet::Rumor(_, message), _) => self.receive_rumor(message, from, cx),
            (Packet::Request(CALL, _), Some(from)) => self.tell(from, cx),
            // The receiver was in state A.
            (Packet::Versions(FEEDBACK_NEW, about), _) => {
                for rumor in &mut self.spreading {
                    let is_same_rumor =
                        about.contains(&(rumor.message.origin, rumor.message.version));
                    rumor.behind += u32::from(is_same_rumor);
                }
            }
            _ => {}
        }
    }

    fn has_news(&self) -> bool {
        !self.spreading.is_empty()
    }

    fn mark(&self, about: NodeId, now: Circumstances<'_>) -> Option<Mark> {
        let [(_, threshold), (_, of)] =
            [COUNTER, STATE_C_ROUNDS].map(|option| now.config.option(Layer::Dissemination, option));
        Some(
            match self
                .spreading
                .iter()
                .find(|rumor| rumor.message.origin == about)
            {
                Some(rumor) if rumor.counter < threshold => Mark::Level {
                    name: "counter",
                    value: rumor.counter.into(),
                    threshold,
                },
                Some(rumor) => Mark::Tries {
                    left: of.min(of + 1 - rumor.rounds_in_c),
                    of,
                },
                None => Mark::Tries { left: 0, of },
            },
        )
    }

    fn facts(&self, _: &NodeState) -> Vec<(&'static str, String)> {
        let count = match self.spreading.len() {
            0 => "nothing".to_owned(),
            count => counted(count as u64, "rumor"),
        };
        let lowest = self.spreading.iter().map(|rumor| rumor.counter).min();
        let counter = lowest.map(|counter| ("lowest counter", counter.to_string()));
        [("still tells", count)]
            .into_iter()
            .chain(counter)
            .collect()
    }

    fn heap_bytes(&self) -> usize {
        size_of_val(&*self.spreading)
    }
}

impl Reach for State {
    fn retransmission(&self, origin: NodeId, _: Circumstances<'_>) -> Retransmission {
        Retransmission::only_if(
            self.spreading
                .iter()
                .any(|rumor| rumor.message.origin == origin),
            Routes::ALL,
        )
    }
}

impl State {
    fn spread(&mut self, message: Message, counter: u32, cx: &Context<'_>) {
        let rumor = Spreading {
            message,
            since: cx.now,
            counter,
            rounds_in_c: 0,
            sent: 0,
            ahead: 0,
            behind: 0,
            met_c: false,
        };
        let origin = |rumor: &Spreading| rumor.message.origin;
        match self.spreading.binary_search_by_key(&message.origin, origin) {
            Ok(at) => self.spreading[at] = rumor,
            Err(at) => self.spreading.insert(at, rumor),
        }
    }

    fn receive_rumor(&mut self, message: &Message, from: Option<NodeId>, cx: &mut Context<'_>) {
        let counter_max = cx.number(COUNTER);
        let had = cx.had(message.origin).map(|row| row.version);
        // The message's TTL field contains the counter. A person's message has no counter.
        let theirs = match from {
            Some(_) => u32::from(message.ttl).min(counter_max),
            None => 1,
        };
        match cx.learn(message) {
            Verdict::New { .. } => {
                let initial_counter = if theirs == counter_max {
                    cx.rule(
                        rule::JUMP_TO_STATE_C,
                        "hears of {book}, and jumps to the limit",
                    );
                    counter_max
                } else {
                    cx.rule(rule::ENTER_STATE_B, "hears of {book}, and starts to count");
                    1
                };
                self.spread(*message, initial_counter, cx);
            }
            // The node's new version is news again.
            Verdict::Forged { .. } => self.news(cx),
            Verdict::Stale { .. } | Verdict::Duplicate => {
                let is_same_rumor = |rumor: &&mut Spreading| {
                    (rumor.message.origin, rumor.message.version)
                        == (message.origin, message.version)
                };
                if let Some(rumor) = self.spreading.iter_mut().find(is_same_rumor) {
                    let was_in_a = cx.round_began().is_some_and(|began| rumor.since >= began);
                    // In the round in which the rumor first arrives, the only other thing that counts is whether a sender was
                    // in state C.
                    if !was_in_a {
                        if theirs >= rumor.counter {
                            rumor.ahead += 1;
                        } else {
                            rumor.behind += 1;
                        }
                    }
                    rumor.met_c |= theirs == counter_max;
                }
            }
        }
        let was_in_a = had.is_none_or(|had| had < message.version);
        if let Some(from) = from.filter(|_| was_in_a) {
            let about = [(message.origin, message.version)];
            cx.send(from, Packet::Versions(FEEDBACK_NEW, about.into()));
        }
    }

    /// Sends all rumors that it spreads. In synchronous rounds those that arrived in the current round wait for the next.
    fn tell(&self, to: NodeId, cx: &mut Context<'_>) {
        let began = cx.round_began();
        for rumor in &self.spreading {
            if began.is_some_and(|began| rumor.since >= began) {
                continue;
            }
            let origin = rumor.message.origin;
            cx.sending_rule(rule::PUSH_PULL, "tells {to} about {book}")
                .continues(origin);
            let message = Message {
                ttl: u8::try_from(rumor.counter).unwrap_or(u8::MAX),
                ..rumor.message
            };
            let hops = cx.me.row(origin).map_or(0, |row| row.hops);
            cx.tell(&[to], message, hops + 1);
        }
    }

    /// Updates the state of each rumor according to the contacts since the last round.
    fn update_counters(&mut self, cx: &mut Context<'_>) {
        let [counter_max, cooling, rounds_max] =
            [COUNTER, STATE_C_ROUNDS, ROUNDS].map(|option| cx.number(option));
        self.spreading.retain_mut(|rumor| {
            let ahead = rumor.ahead;
            let behind = rumor.behind;
            let met_c = rumor.met_c;
            rumor.ahead = 0;
            rumor.behind = 0;
            rumor.met_c = false;
            if met_c && rumor.counter < counter_max {
                cx.rule(rule::JUMP_TO_STATE_C, "jumps to the limit")
                    .continues(rumor.message.origin);
                rumor.counter = counter_max;
            } else if rumor.counter < counter_max && ahead > behind {
                cx.rule(rule::INCREMENT_COUNTER, "counts one up")
                    .continues(rumor.message.origin);
                rumor.counter += 1;
            }
            // It is sent in `cooling` more rounds, this one included.
            rumor.rounds_in_c += u32::from(rumor.counter == counter_max);
            rumor.sent += 1;
            let stays = rumor.rounds_in_c <= cooling && rumor.sent <= rounds_max;
            if !stays {
                cx.rule(rule::STOP_SPREADING, "stops telling it")
                    .continues(rumor.message.origin);
                cx.report(Report::Stopped(rumor.message));
            }
            stays
        });
    }
}
