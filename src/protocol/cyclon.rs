//! Cyclon: each node's view changes all the time and resembles a random sample of the room. \[Voulgaris2005\], algorithm 2,
//! enhanced shuffling.
//!
//! A node's view contains a few others, each with an *age*: the number of rounds since the entry was created. Once a round the
//! node removes the oldest entry from its view, and offers that node some of the others and a new entry for itself. The partner
//! answers with entries of its own. Each of the two stores the received entries in free places first, and then in place of those
//! it sent. So links are exchanged and never lost. Dead nodes disappear from all views because they do not answer.
//!
//! A view of 20 and a shuffle of 8 are from the paper. Links are directed: a node does not know which views it is in.
//!
//! # Differences
//!
//! - In the paper, random walks announce a newcomer, so that it appears in as many views as any other node. Here the newcomer's first
//!   shuffles have the same effect. That is slower, but needs no extra kind of message.
//! - A node starts with all the peers that the topology gives it, even if that is more than the option `view` allows. Such a node then
//!   drops one peer in each round until its view fits.
//! - In each shuffle, a node removes its partner from its view, as in the paper. In a very small room, the partner's answer may name no
//!   other node. The node then has no peer until another node offers it one.
//! - An entry travels in the format of a failure detector's opinion, with the word `alive` before its age. That adds 6 bytes to each entry.

use super::guide::{Effects, Fit, Guide, Piece, Purpose, Wiring};
use super::members::begin_with_peers;
use super::safeguard::{CALM, HALF_CRASH, Number, Price, Quantity, Safeguard};
use super::{
    Circumstances, Context, DrawKey, Mark, NodeState, PEERS_MAX, PacketKind, Peering, Protocol,
    ProtocolInfo, ProtocolOption, Reach, Report,
};
use crate::base::english::counted;
use crate::message::{Kind, NodeId, Packet, ViewEntry};

/// The numbers of the rules in its guide.
mod rule {
    pub(super) const START_SHUFFLE: u8 = 1;
    pub(super) const ANSWER_SHUFFLE: u8 = 2;
    pub(super) const MERGE_VIEW: u8 = 3;
}

names! { kinds: SHUFFLE_REQUEST, SHUFFLE_REPLY }
names! { options: VIEW = "view", SHUFFLE = "shuffle" }
names! { draws: OFFERED, RETURNED }

/// The state of a node.
#[derive(Clone, Debug, Default)]
pub(crate) struct State {
    /// The known nodes, each with its age in rounds.
    view: Vec<(NodeId, u32)>,
    /// The nodes that it offered in this round.
    sent: Vec<NodeId>,
    shuffles: u64,
}

const SAFEGUARDS: &[Safeguard] = &[
    Safeguard {
        number: Number::InRules("view"),
        subject: "the view",
        named: ["a view of {}"; 3],
        reason: "With more links, some are left when many nodes die.",
        compared: [2, 5],
        danger: HALF_CRASH.among(12),
        harm: Quantity::Shortfall,
        price: Price::Under(CALM.among(12), Quantity::Entries),
    },
    Safeguard::ROUND_OF_OVERLAY,
];

impl Protocol for State {
    const ABOUT: ProtocolInfo = ProtocolInfo {
        name: "cyclon",
        version: 2,
        is: "Nodes keep swapping their peers. Dead ones are forgotten, and the room stays connected.",
        paper: "Voulgaris, Gavidia, van Steen 2005, algorithm 2",
        kinds: &[
            PacketKind::question("an offer of {}", "swap {}").of_set(),
            PacketKind::answer("{} in return", "{}").of_set(),
        ],
        options: &[
            ProtocolOption::new(&["view"])
                .number(1, PEERS_MAX as u32, 20)
                .is("View size: nodes it knows (paper: 20)"),
            ProtocolOption::new(&["shuffle"])
                .number(1, PEERS_MAX as u32, 8)
                .is("Shuffle length: nodes it offers in a swap (paper: 8)"),
        ],
        in_order: &[("shuffle", "view")],
        writes_to_strangers: true,
        ..ProtocolInfo::MEMBERSHIP
    };

    const GUIDE: Guide = Guide {
        purpose: Purpose::Connect,
        title: "Cyclon",
        tagline: "keep swapping",
        scenario: "swapping-peers",
        goes_on: Some("nodes go on swapping peers, so that links to the dead disappear."),
        fit: |count| {
            // With a view of 2, one peer is dropped and the other offered, so nothing is left to chance, and a book can stall for good.
            let view = match count {
                0..=6 => 3,
                7..=16 => 4,
                _ => 5,
            };
            Fit::new(
                format!("anti-entropy over cyclon view {view} shuffle 2"),
                Wiring::Ring,
                2_000,
                300,
            )
        },
        rules: &[
            "Each round, drop your oldest link. Offer that node yourself and a few peers.",
            "Got an offer? Answer with a few of your own peers.",
            "Link to the nodes that you got, in place of those you gave.",
        ],
        rules_with_numbers: &[(
            3,
            &[
                Piece::Words("Link to the nodes that you got, in place of those you gave. Keep "),
                Piece::Number("view", &[2, 3, 5, 8, 20], [" link", " links"]),
                Piece::Words(" at most."),
            ],
        )],
        unit: |_| "age",
        arrows: &["take {}", "take {}"],
        safeguards: SAFEGUARDS,
        labels: &["View size", "Shuffle length"],
        effects: Some(Effects {
            restart: None,
            crash: "Links to a dead node grow old, and are dropped one by one.",
            pause: "A frozen node answers no offer, so the others drop their links to it.",
            split: "Links across the wall are dropped one by one, and not replaced.",
            heal: "Only links that have outlasted the split can join the sides again.",
            loss: "Each offer that is lost costs its sender a link.",
        }),
        marks_rows: true,
        ..Guide::DEFAULT
    };

    fn start(&mut self, cx: &mut Context<'_>) {
        begin_with_peers(self, cx);
    }

    fn join(&mut self, introducer: NodeId, cx: &mut Context<'_>) {
        cx.link(introducer);
        self.linked(introducer, true, cx);
        cx.report(Report::Asked { introducer });
    }

    fn linked(&mut self, peer: NodeId, is_peer: bool, _: &mut Context<'_>) {
        self.view.retain(|(other, _)| *other != peer);
        if is_peer {
            self.view.push((peer, 0));
        }
    }

    /// Algorithm 2, steps 1 to 5.
    fn round(&mut self, cx: &mut Context<'_>) {
        if self.shuffles == 0 && self.view.is_empty() {
            self.start(cx);
        }
        for (_, age) in &mut self.view {
            *age += 1;
        }
        // The first of the oldest entries.
        let oldest = self.view.iter().map(|(_, age)| *age).max();
        let Some(index) = self.view.iter().position(|(_, age)| Some(*age) == oldest) else {
            return;
        };
        let (partner, _) = self.view.remove(index);
        let count = cx.number(SHUFFLE).saturating_sub(1) as usize;
        let mut offered = self.random_subset(count, OFFERED, cx);
        self.sent = offered.iter().map(|(id, _)| *id).collect();
        offered.push((cx.me.id(), 0));
        cx.sending_rule(
            rule::START_SHUFFLE,
            "drops the link to {to}, and offers a swap",
        );
        cx.send(partner, shuffle_packet(SHUFFLE_REQUEST, &offered));
        cx.me.remove_peer(partner);
    }

    fn receive(&mut self, from: Option<NodeId>, packet: &Packet, cx: &mut Context<'_>) {
        let (Some(from), Some((kind, _, got))) = (from, packet.as_view()) else {
            return;
        };
        let mut sent = std::mem::take(&mut self.sent);
        if kind == SHUFFLE_REQUEST {
            let returned = self.random_subset(cx.number(SHUFFLE) as usize, RETURNED, cx);
            cx.sending_rule(rule::ANSWER_SHUFFLE, "answers {to} with other peers");
            cx.send(from, shuffle_packet(SHUFFLE_REPLY, &returned));
            // Its own offer is still unanswered.
            self.sent = sent;
            sent = returned.iter().map(|(id, _)| *id).collect();
        }
        cx.rule(rule::MERGE_VIEW, "makes new links");
        self.merge(got, sent, cx);
    }

    fn mark(&self, about: NodeId, _: Circumstances<'_>) -> Option<Mark> {
        let (_, age) = self.view.iter().find(|(peer, _)| *peer == about)?;
        Some(Mark::Age(*age))
    }

    fn facts(&self, _: &NodeState) -> Vec<(&'static str, String)> {
        let oldest = self.view.iter().map(|(_, age)| *age).max();
        let phrase = |age: u32| ("its oldest link is", counted(age.into(), "round") + " old");
        oldest.map(phrase).into_iter().collect()
    }

    fn heap_bytes(&self) -> usize {
        size_of_val(&*self.view) + size_of_val(&*self.sent)
    }
}

impl Reach for State {
    fn join_answer(&self) -> Option<Kind> {
        Some(SHUFFLE_REPLY)
    }

    /// Puts the introducer back into the view. An entry that is still there has to keep its age, or its turn would never come.
    fn repeat_join(&mut self, introducer: NodeId, cx: &mut Context<'_>) {
        if !self.view.iter().any(|(id, _)| *id == introducer) {
            self.join(introducer, cx);
        }
    }

    fn peering(&self) -> Peering {
        Peering::Swapping
    }

    fn contacts(&self, at: Circumstances<'_>) -> Vec<NodeId> {
        Vec::from_iter(at.me.introducer().filter(|_| self.shuffles == 0))
    }
}

fn shuffle_packet(kind: Kind, entries: &[(NodeId, u32)]) -> Packet {
    Packet::of_view(
        kind,
        0,
        entries.iter().map(|&(peer, age)| ViewEntry { peer, age }),
    )
}

impl State {
    /// Returns `count` random entries of the view, picked uniformly.
    fn random_subset(&mut self, count: usize, what: u8, cx: &Context<'_>) -> Vec<(NodeId, u32)> {
        self.shuffles += 1;
        let nth = self.shuffles;
        cx.sample(
            self.view.clone(),
            count,
            DrawKey {
                nth,
                ..cx.round_key(what)
            },
        )
    }

    /// Stores the received entries of unknown nodes, first in free places, then in place of those it sent. Step 7.
    fn merge(
        &mut self,
        got: impl Iterator<Item = ViewEntry>,
        mut sent: Vec<NodeId>,
        cx: &mut Context<'_>,
    ) {
        let view_size = cx.number(VIEW) as usize;
        for entry in got {
            let knows = self.view.iter().any(|(id, _)| *id == entry.peer);
            if knows || entry.peer == cx.me.id() {
                continue;
            }
            if self.view.len() >= view_size {
                // An entry that was sent may have been replaced in another exchange since.
                let mut sent = std::iter::from_fn(|| sent.pop());
                let index = |id| self.view.iter().position(|(other, _)| *other == id);
                let Some(index) = sent.find_map(index) else {
                    continue;
                };
                let (evicted, _) = self.view.remove(index);
                cx.me.remove_peer(evicted);
            }
            self.view.push((entry.peer, entry.age));
            cx.me.add_peer(entry.peer);
        }
    }
}
