//! Scuttlebutt: reconciliation by version vectors, without gaps in any origin's versions. \[Renesse2008\], section 3.
//!
//! Each node has a few keys and numbers every change. Here the keys are four slots for its last four favourites, used in turn.
//! Two nodes exchange *digests*: the latest version that they know of each origin. Each then sends the changes that the other
//! lacks, the *deltas*. A message has a byte limit, and only the latest changes may be omitted: if a change is missing, so are
//! all later ones of the same origin. So a node has no gaps below its latest version, and a single number describes its knowledge
//! of an origin (section 3.2).
//!
//! If not all changes fit, *scuttle-depth* first sends everything about the origin with the most missing changes.
//! *scuttle-breadth* sends the next change of each origin in turn (section 3.3). Ties between origins are broken at random.
//!
//! Cassandra also has *generations*: a node's versions begin with the second in which it was started. So its updates after a
//! restart are newer even if it has forgotten its version counter. As memory can be corrupted, a generation more than a year
//! later than expected is rejected.
//!
//! # Differences
//!
//! - The paper's flow control, which limits how often a node may update its data, is left out. Here your commands and the room's timers
//!   decide when a node has news.
//! - A node contacts one other node in each round. In chitchat a node contacts three, and first sends the data about nodes that its
//!   partner has never heard of.
//! - The option `budget` limits only the bytes of the changes (deltas) in a message. Digests do not count towards it.

use super::guide::{Fit, Guide, NO_UNIT, Options, Piece, Purpose, TeachingScript, Wiring};
use super::safeguard::{ALL_BOOKS, Safeguard};
use super::{
    Circumstances, Context, DrawKey, NodeState, PacketKind, Protocol, ProtocolConfig, ProtocolInfo,
    ProtocolOption, Reach, Records, Retransmission, Routes,
};
use crate::base::english::counted;
use crate::base::sort;
use crate::base::time::Span;
use crate::message::{Kind, Message, NodeId, Packet};

/// The numbers of the rules in its guide.
mod rule {
    pub(super) const SEND_DIGEST: u8 = 1;
    pub(super) const ANSWER_DIGEST: u8 = 2;
    pub(super) const SEND_DELTAS: u8 = 3;
    pub(super) const APPLY_DELTAS: u8 = 4;
}

names! { kinds: DIGEST, DIGEST_REPLY, DELTAS }
names! { options: ORDER = "depth", BUDGET = "budget", GENERATIONS = "generations" }
names! { words of ORDER: DEPTH = "depth" }
names! { words of GENERATIONS: NONE = "no", KNOWN = "known", CLOCK = "clock" }
names! { draws: TIES }

/// The number of slots: the latest favourites of an origin that each node keeps.
const SLOTS: u64 = 4;
/// The number of versions reserved for each second of the clock, if versions begin with the start time.
const VERSIONS_PER_SECOND: u64 = 1_000;
/// The maximum by which a start time may be later than expected, in seconds. From Cassandra.
const GENERATION_DIFFERENCE_MAX: u64 = 365 * 24 * 3_600;

/// The state of a node.
#[derive(Clone, Debug, Default)]
pub(crate) struct State {
    slots: Records,
    /// The number of times that it has had to choose among changes.
    tie_breaks: u64,
}

const SAFEGUARDS: &[Safeguard] = &[
    Safeguard {
        danger: ALL_BOOKS.among(12),
        ..Safeguard::BUDGET
    },
    Safeguard::ROUND,
];

impl Protocol for State {
    const ABOUT: ProtocolInfo = ProtocolInfo {
        name: "scuttlebutt",
        version: 3,
        is: "Nodes send only what the other lacks. No node ever has a gap, so one number for each origin describes what it knows.",
        paper: "van Renesse et al. 2008, section 3",
        kinds: &[
            PacketKind::question("a digest of {}", "have {}"),
            PacketKind::answer("a digest of {} in return", "I have {}"),
            PacketKind::news("deltas: {}", "{}"),
        ],
        options: &[
            ProtocolOption::new(&["depth", "breadth"])
                .is("Order if not everything fits into a message: all about one node first, or something about each \
                    (paper: scuttle-depth, scuttle-breadth)"),
            ProtocolOption::new(&["budget"]).number(200, 1_000_000, 1_400)
                .is("Byte budget of a message; news that is larger goes alone (chitchat: 65,507; 1,400: as in memberlist)"),
            ProtocolOption::new(&["no", "known", "clock"]).labelled("generations")
                .is("Whether versions begin with the start time of their node. A start time is refused if it is a year \
                    later than the last known one (known: Cassandra before CASSANDRA-10969) or than the receiver's \
                    clock (clock: after it)"),
        ],
        round: Some(Span::from_secs(1)),
        ..ProtocolInfo::DISSEMINATION
    };

    const GUIDE: Guide = Guide {
        purpose: Purpose::Repair,
        script: Some(TeachingScript {
            code: include_str!("../../protocols/scuttlebutt.rhai"),
            faults: Some("loss,duplicate,reorder,partition,freeze,restart"),
        }),
        title: "Scuttlebutt",
        tagline: "Cassandra",
        scenario: "only-what-is-missing",
        goes_on: Some(
            "nodes go on comparing version numbers, because none knows that all have heard.",
        ),
        fit: |_| Fit::new("scuttlebutt over everyone", Wiring::Complete, 2_000, 400),
        rules: &[
            "Each round, send your version numbers to someone.",
            "Got version numbers? Answer with your own.",
            "Send what the other lacks, oldest first, as much as fits.",
            "Keep what is newer than yours.",
        ],
        rules_with_numbers: &[(
            3,
            &[
                Piece::Words("Send what the other lacks, oldest first, up to "),
                Piece::Number("budget", &[200, 300, 500, 1_400], NO_UNIT),
                Piece::Words(" bytes."),
            ],
        )],
        rule_for_options,
        arrows: &["my versions", "my versions", "{}"],
        compares: true,
        safeguards: SAFEGUARDS,
        labels: &["Order", "Message (bytes)", "Generations"],
        never_rests: true,
        ..Guide::DEFAULT
    };

    fn start(&mut self, cx: &mut Context<'_>) {
        let generation_base = cx.me.clock(cx.now) * VERSIONS_PER_SECOND;
        if cx.word(GENERATIONS) != NONE && cx.me.version() < generation_base {
            cx.me.bump_version_past(cx.round_began(), generation_base);
        }
        self.news(cx);
    }

    fn news(&mut self, cx: &mut Context<'_>) {
        self.store(cx.own_rumor());
    }

    fn round(&mut self, cx: &mut Context<'_>) {
        if let Some(partner) = cx.partner() {
            let digest = self.slots.digest().collect();
            cx.sending_rule(rule::SEND_DIGEST, "sends {to} version numbers");
            cx.send(partner, Packet::Versions(DIGEST, digest));
        }
    }

    fn receive(&mut self, from: Option<NodeId>, packet: &Packet, cx: &mut Context<'_>) {
        match (packet, from) {
            (Packet::Versions(kind, theirs), Some(from)) => {
                if *kind == DIGEST {
                    let digest = self.slots.digest().collect();
                    cx.sending_rule(rule::ANSWER_DIGEST, "answers {to} with version numbers");
                    cx.send(from, Packet::Versions(DIGEST_REPLY, digest));
                }
                let deltas = self.deltas(theirs, cx);
                if !deltas.is_empty() {
                    cx.sending_rule(rule::SEND_DELTAS, "sends {to} what is missing");
                    cx.send(from, Packet::Rumors(DELTAS, deltas.into()));
                }
            }
            _ => {
                cx.storing_rule(rule::APPLY_DELTAS, "keeps {book}");
                for message in packet.rumors() {
                    if !self.is_generation_plausible(message, cx) {
                        continue;
                    }
                    // A rumor about this node itself makes it publish a newer version, below.
                    if message.origin != cx.me.id() {
                        let ttl = message.ttl.saturating_sub(1);
                        self.store(Message { ttl, ..*message });
                    }
                    cx.learn(message);
                }
                self.news(cx);
            }
        }
    }

    fn records(&self) -> Option<&Records> {
        Some(&self.slots)
    }

    fn facts(&self, _: &NodeState) -> Vec<(&'static str, String)> {
        vec![(
            "keeps",
            counted(self.slots.iter().count() as u64, "version"),
        )]
    }

    fn heap_bytes(&self) -> usize {
        self.slots.heap_bytes()
    }
}

impl Reach for State {
    fn routes(&self, _: &ProtocolConfig) -> Routes {
        Routes::COMPARE
    }

    fn retransmission(&self, origin: NodeId, at: Circumstances<'_>) -> Retransmission {
        if self.slots.latest(origin) < at.version_of(origin) {
            return Retransmission::IfHeardAgain;
        }
        Retransmission::By(Routes::COMPARE)
    }
}

fn rule_for_options(number: u8, options: Options<'_>) -> Option<&'static str> {
    Some(match number {
        3 if options.word(ORDER) != DEPTH => {
            "Send what the other lacks, a little about each node, as much as fits."
        }
        4 if options.word(GENERATIONS) != NONE => {
            "Keep what is newer than yours, unless it seems over a year ahead."
        }
        _ => return None,
    })
}

impl State {
    /// Returns whether the start time in a message's version is plausible. It may come from corrupted memory.
    fn is_generation_plausible(&self, message: &Message, cx: &Context<'_>) -> bool {
        let known = self.slots.latest(message.origin);
        let expected = match cx.word(GENERATIONS) {
            KNOWN if known > 0 => known / VERSIONS_PER_SECOND,
            CLOCK => cx.me.clock(cx.now),
            _ => return true,
        };
        message.version / VERSIONS_PER_SECOND <= expected + GENERATION_DIFFERENCE_MAX
    }

    /// Stores a favourite in its slot, replacing the older one.
    fn store(&mut self, message: Message) {
        let origin = message.origin;
        let version = message.version;
        if version + SLOTS > self.slots.latest(origin) {
            self.slots.add(message);
            let slot = version % SLOTS;
            self.slots.retain(origin, |kept| {
                kept.version % SLOTS != slot || kept.version >= version
            });
        }
    }

    /// Returns the changes that are missing from another node's digest, for each origin the oldest first, up to the byte limit.
    /// Section 3.3.
    fn deltas(&mut self, theirs: &[(NodeId, u64)], cx: &Context<'_>) -> Vec<Message> {
        let mut theirs = theirs.to_vec();
        sort::sort(&mut theirs);
        let known = |id: NodeId| {
            let index = theirs.binary_search_by_key(&id, |(id, _)| *id);
            index.map_or(0, |at| theirs[at].1)
        };
        let mut lacking: Vec<Vec<Message>> = self
            .slots
            .digest()
            .map(|(id, _)| {
                let newer = self.slots.of(id).iter();
                newer
                    .filter(|record| record.version > known(id))
                    .copied()
                    .collect()
            })
            .filter(|newer: &Vec<Message>| !newer.is_empty())
            .collect();
        let mtu = cx.number(BUDGET);
        let bytes = |message: &Message| cx.wire_bytes(&Packet::Rumor(Kind::RUMOR, *message));
        if lacking.iter().flatten().map(bytes).sum::<u32>() > mtu {
            // In a fixed order the same origins would always be left out.
            self.tie_breaks += 1;
            let key = DrawKey {
                nth: self.tie_breaks,
                ..cx.round_key(TIES)
            };
            lacking = cx.sample(lacking, usize::MAX, key);
        }
        let ordered: Vec<Message> = match cx.word(ORDER) {
            DEPTH => {
                sort::sort_by_key(&mut lacking, |newer| std::cmp::Reverse(newer.len()));
                lacking.into_iter().flatten().collect()
            }
            _ => {
                let nth = |nth: usize| lacking.iter().filter_map(move |newer| newer.get(nth));
                (0..SLOTS as usize).flat_map(nth).copied().collect()
            }
        };
        let mut used = 0;
        // After the first message that does not fit, nothing more is sent, so that no change is omitted before a newer one. The
        // first message is always sent: if it alone exceeds the limit, it would otherwise block all later ones forever.
        let fits = |message: &Message| {
            let is_first = used == 0;
            used += bytes(message);
            is_first || used <= mtu
        };
        ordered.into_iter().take_while(fits).collect()
    }
}
