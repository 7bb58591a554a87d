//! Plumtree: a broadcast tree that builds and repairs itself. \[Leitao2007\], algorithms 1 and 2.
//!
//! At first every peer is *eager*: the node sends it the news itself. A node that receives the same news twice answers with a
//! *prune*. From then on the two are *lazy* peers: they only announce to each other which news they have, with an *ihave*. The
//! remaining eager links form a tree, and news crosses each of them once. A node that receives an announcement but not the news
//! requests it with a *graft*, which also repairs the tree.
//!
//! If the news crossed many more links than an earlier ihave, the lazy link is better and replaces the eager one (section 3.8). The
//! paper uses a difference of 7 with many senders, and 3 with one.
//!
//! All origins share one tree. When many nodes have news at the same time, copies of different news break a cycle at different
//! links, and the tree is cut and repaired again and again. This is inherent in the protocol:
//! `tests/comparisons/src/iroh.rs` compares the two implementations. Over the same links both need about as many messages for
//! the first news, for later news, and when all nodes have news at once.
//!
//! # Differences
//!
//! - In the paper, a node never forgets a message. Here a node keeps the ids of all messages, but only the last 8 favourites of each
//!   origin, to limit its memory. iroh-gossip keeps payloads for 30 s and ids for 90 s. So iroh-gossip takes an old message for news if
//!   it comes from a node that was frozen for minutes.
//! - A node delays its announcements, so that one IHAVE message can cover several pieces of news. The delay is half of the option
//!   `wait`, so 250 ms by default; in iroh-gossip it is 5 ms. The paper permits such a delay, but its experiments use none.
//! - By default, a node waits 500 ms for announced news before it requests that news (the option `wait`), because the links in a room
//!   are slow. iroh-gossip waits 80 ms, and the paper gives no number.
//! - A node does not send news to a peer that has already announced the same news. That saves one copy of the news, and the prune that
//!   the peer would send back.

use std::rc::Rc;

use super::guide::{Fit, Guide, NO_RULE, NO_UNIT, Piece, Purpose, TeachingScript, Wiring};
use super::reach::mentions;
use super::records::Received;
use super::records::only_origin;
use super::safeguard::{BOOK, Condition, Number, Price, Quantity, Safeguard};
use super::{
    Circumstances, Context, Layer, Mark, NodeState, PacketKind, Protocol, ProtocolConfig,
    ProtocolInfo, ProtocolOption, Reach, Records, Report, Retransmission, Routes, Verdict,
};
use crate::base::english::counted;
use crate::base::sort;
use crate::base::time::Span;
use crate::message::{Kind, Message, NodeId, Packet};

/// The numbers of the rules in its guide.
mod rule {
    pub(super) const EAGER_PUSH: u8 = 1;
    pub(super) const PRUNE_DUPLICATE: u8 = 2;
    pub(super) const LAZY_PUSH: u8 = 3;
    pub(super) const AWAIT_MISSING: u8 = 4;
    pub(super) const GRAFT_MISSING: u8 = 5;
}

names! { kinds: _, IHAVE, GRAFT, PRUNE }
names! { options: WAIT = "wait", THRESHOLD = "threshold" }
// The timers are for announced news that has not arrived, and for delayed announcements.
names! { timers: MISSING, ANNOUNCE }

/// The number of latest favourites of each origin that a node can still send to a peer on request.
const CACHED_VERSIONS: u64 = 8;

/// The state of a node.
#[derive(Clone, Debug, Default)]
pub(crate) struct State {
    /// The peers to which it only announces news. All others are eager.
    lazy: Vec<NodeId>,
    /// The news that it can still send on request.
    payloads: Records,
    /// All news that it has ever received.
    received: Received,
    missing: Vec<Missing>,
    /// The pending announcements: the lazy peer, the news, and the number of links that the news would have crossed on that path.
    /// A timer runs unless it is empty.
    lazy_queue: Vec<(NodeId, (NodeId, u64), u32)>,
    is_unsent: bool,
}

/// News that was announced but has not arrived. A timer runs for it.
#[derive(Clone, Debug)]
struct Missing {
    message_id: (NodeId, u64),
    /// The peers that have it and have not been asked yet, in the order of their ihaves, each with the number of links on that
    /// path.
    announced: Vec<(NodeId, u32)>,
}

const BROKEN_TREE: Condition = Condition::new(
    "when a node of the tree dies",
    "run 12 rounds; book 8001 First; run 10 rounds; kill 8002; run 1 rounds; book 8001 Gossip",
);

const SAFEGUARDS: &[Safeguard] = &[Safeguard {
    number: Number::InRules("wait"),
    subject: "the wait in ms",
    named: ["a wait of {} ms"; 3],
    reason: "The book may still be on its way along the tree. Asking too early brings it twice.",
    compared: [200, 3_000],
    danger: Condition {
        words: "when a new book spreads",
        ..BOOK
    },
    harm: Quantity::Copies,
    price: Price::Under(BROKEN_TREE.among(12), Quantity::Time),
}];

impl Protocol for State {
    const ABOUT: ProtocolInfo = ProtocolInfo {
        name: "plumtree",
        version: 2,
        is: "Nodes flood, and drop the links that bring duplicates. A tree is left, which they repair after failures.",
        paper: "Leitão, Pereira, Rodrigues 2007, algorithms 1 and 2",
        kinds: &[
            PacketKind::news("{}", "{}"),
            PacketKind::question("an announcement of {}", "ihave"),
            PacketKind::answer("a graft for {}", "graft"),
            PacketKind::answer("a prune", "prune"),
        ],
        options: &[
            ProtocolOption::new(&["wait"]).number(1, 600_000, 500)
                .is("Milliseconds a node waits for announced news before it requests it. It waits half as long for the answer, and \
                    delays its own announcements by that half"),
            ProtocolOption::new(&["threshold"]).number(1, 255, 7)
                .is("Optimisation threshold: hops that a lazy link, outside the tree, must save to become a tree link (paper: 7, \
                    with one sender 3)"),
        ],
        not_yet: ["has not: it has only announced the news"; 2],
        chooses_links: true,
        ..ProtocolInfo::DISSEMINATION
    };

    const GUIDE: Guide = Guide {
        purpose: Purpose::Spread,
        script: Some(TeachingScript {
            code: include_str!("../../protocols/plumtree.rhai"),
            faults: Some("duplicate,reorder,freeze"),
        }),
        title: "Plumtree",
        tagline: "a tree that heals",
        scenario: "a-tree-from-a-flood",
        fit: |_| Fit {
            remark: Some("Crossing books prune too much; the next mends the tree."),
            ..Fit::new(
                "plumtree wait 3000 over fixed",
                Wiring::Shortcuts(1),
                2_000,
                600,
            )
        },
        rules: &[
            "Send new books along your tree links: at first, all links.",
            "Got a book twice? Prune that link from the tree.",
            "On the other links, only announce what you have.",
            "Announced, but not here? Wait for it a while.",
            "Still missing? Ask for it, and graft that link to the tree.",
        ],
        rules_with_numbers: &[(
            4,
            &[
                Piece::Words("Announced, but not here? Wait "),
                Piece::Number("wait", &[200, 500, 1_000, 3_000, 6_000], NO_UNIT),
                Piece::Words(" ms for it."),
            ],
        )],
        arrows: &["{}", "I have {}", "graft: send me {}", "prune: I had it"],
        safeguards: SAFEGUARDS,
        first_book: Some("Plumtree first gets another book, which mends its tree."),
        labels: &["Wait (ms)", "Threshold"],
        needs_rounds: false,
        patience: Some(|config, _| {
            Span::from_millis(config.option(Layer::Dissemination, WAIT).1.into())
        }),
        marks_rows: true,
        ..Guide::DEFAULT
    };

    fn start(&mut self, cx: &mut Context<'_>) {
        self.is_unsent = cx.rules().gossip().is_some();
    }

    /// Sends the first favourite, which waits for the first round so that nodes that start at the same moment can receive it.
    fn round(&mut self, cx: &mut Context<'_>) {
        if self.is_unsent {
            self.news(cx);
        }
    }

    /// Forgets the state of a lost peer. If the peer comes back, it is eager like any new one.
    fn linked(&mut self, peer: NodeId, is_peer: bool, _: &mut Context<'_>) {
        if !is_peer {
            self.lazy.retain(|lazy| *lazy != peer);
            for missing in &mut self.missing {
                missing.announced.retain(|(by, _)| *by != peer);
            }
            self.lazy_queue.retain(|(to, ..)| *to != peer);
        }
    }

    /// Broadcasts the new favourite. Algorithm 1.
    fn news(&mut self, cx: &mut Context<'_>) {
        self.is_unsent = false;
        let message = cx.own_rumor();
        self.cache_message(message);
        cx.sending_rule(rule::EAGER_PUSH, "sends {book} to {to}");
        let to = self.push(message, &[], 1, cx);
        cx.report(Report::Gossiped { message, to });
    }

    fn receive(&mut self, from: Option<NodeId>, packet: &Packet, cx: &mut Context<'_>) {
        match (packet, from) {
            (Packet::Rumor(_, message), _) => self.gossip(message, from, cx),
            (Packet::Versions(IHAVE, about), Some(from)) => {
                for message_id in about.iter().copied() {
                    self.receive_ihave(message_id, from, cx);
                }
            }
            (Packet::Versions(GRAFT, about), Some(from)) => {
                // The link becomes eager, even if the graft requests no news.
                self.lazy.retain(|peer| *peer != from);
                for message_id in about.iter().copied() {
                    self.answer_graft(message_id, from, cx);
                }
            }
            (Packet::Request(PRUNE, _), Some(from)) => self.make_lazy(from, cx),
            _ => {}
        }
    }

    /// Requests announced news that has not arrived. The link to the peer that announced it joins the tree. Algorithm 2.
    fn wake(&mut self, what: u8, origin: NodeId, nth: u32, cx: &mut Context<'_>) {
        if what == ANNOUNCE {
            return self.dispatch_ihaves(cx);
        }
        let is_due = |missing: &Missing| {
            (missing.message_id.0, missing.message_id.1 as u32) == (origin, nth)
        };
        let Some(index) = self.missing.iter().position(is_due) else {
            return;
        };
        let missing = &mut self.missing[index];
        if missing.announced.is_empty() {
            self.missing.remove(index);
            return;
        }
        let (by, _) = missing.announced.remove(0);
        cx.sending_rule(
            rule::GRAFT_MISSING,
            "asks {to} for {book}, and grafts the link",
        );
        cx.send(by, Packet::Versions(GRAFT, [missing.message_id].into()));
        self.lazy.retain(|peer| *peer != by);
        // If the answer does not arrive either, the next peer that has the news is asked. In the paper this timeout is shorter
        // than the first one, about a round trip.
        cx.wake(wait(cx, 2), MISSING, origin, nth);
        cx.awaits(origin, wait(cx, 2));
    }

    fn has_news(&self) -> bool {
        self.is_unsent || !self.missing.is_empty() || !self.lazy_queue.is_empty()
    }

    fn role(&self, peer: NodeId) -> Option<&'static str> {
        Some(if self.lazy.contains(&peer) {
            "lazy"
        } else {
            "eager"
        })
    }

    fn mark(&self, about: NodeId, _: Circumstances<'_>) -> Option<Mark> {
        let is_missing = self
            .missing
            .iter()
            .any(|missing| missing.message_id.0 == about);
        is_missing.then_some(Mark::Waiting)
    }

    fn facts(&self, me: &NodeState) -> Vec<(&'static str, String)> {
        let lazy = me.peers().iter().filter(|peer| self.lazy.contains(peer));
        let lazy = lazy.count() as u64;
        vec![
            (
                "sends books to",
                counted(me.peers().len() as u64 - lazy, "peer"),
            ),
            ("announces them to", counted(lazy, "peer")),
        ]
    }

    fn subject(packet: &Packet) -> Option<NodeId> {
        only_origin(packet)
    }

    fn heap_bytes(&self) -> usize {
        let announced = self.missing.iter().map(|missing| &*missing.announced);
        size_of_val(&*self.lazy)
            + size_of_val(&*self.missing)
            + announced.map(size_of_val).sum::<usize>()
            + size_of_val(&*self.lazy_queue)
            + self.payloads.heap_bytes()
            + self.received.heap_bytes()
    }
}

impl Reach for State {
    fn routes(&self, _: &ProtocolConfig) -> Routes {
        Routes::PUSH
    }

    fn retransmission(&self, origin: NodeId, at: Circumstances<'_>) -> Retransmission {
        if self.is_unsent && origin == at.me.id() {
            Retransmission::By(Routes::PUSH)
        } else if self.received.has(origin, at.version_of(origin)) {
            Retransmission::only_if(
                self.lazy_queue
                    .iter()
                    .any(|(_, message_id, _)| message_id.0 == origin),
                Routes::OFFER,
            )
        } else {
            Retransmission::IfHeardAgain
        }
    }

    fn may_trigger_resend(&self, packet: &Packet, origin: Option<NodeId>) -> bool {
        matches!(packet, Packet::Versions(IHAVE | GRAFT, about) if mentions(about, origin))
    }

    fn is_fetching(&self, origin: Option<NodeId>) -> bool {
        self.missing
            .iter()
            .any(|missing| mentions(&[missing.message_id], origin))
    }
}

/// Returns the `wait` option divided by `part`.
fn wait(cx: &Context<'_>, part: u64) -> Span {
    Span::from_micros(u64::from(cx.number(WAIT)) * 1_000 / part)
}

impl State {
    /// Stores a message for later requests, and returns whether the node has received it for the first time.
    fn cache_message(&mut self, message: Message) -> bool {
        let is_new = self.received.add(message.origin, message.version);
        if is_new {
            self.payloads.add(message);
            let latest = self.payloads.latest(message.origin);
            self.payloads.retain(message.origin, |kept| {
                kept.version + CACHED_VERSIONS > latest
            });
        }
        is_new
    }

    /// Sends news to the eager peers and schedules announcements to the lazy ones, except to the peers in `holders`. Returns the
    /// receivers.
    fn push(
        &mut self,
        message: Message,
        holders: &[NodeId],
        hops: u32,
        cx: &mut Context<'_>,
    ) -> Rc<[NodeId]> {
        let peers = cx.peers_but(None);
        let lacking = peers.iter().copied().filter(|peer| !holders.contains(peer));
        let (lazy, eager): (Vec<_>, Vec<_>) = lacking.partition(|peer| self.lazy.contains(peer));
        cx.tell(&eager, message, hops);
        if self.lazy_queue.is_empty() && !lazy.is_empty() {
            cx.wake(wait(cx, 2), ANNOUNCE, cx.me.id(), 0);
        }
        let message_id = (message.origin, message.version);
        self.lazy_queue
            .extend(lazy.into_iter().map(|peer| (peer, message_id, hops)));
        eager.into()
    }

    /// Sends the pending announcements to the lazy peers.
    fn dispatch_ihaves(&mut self, cx: &mut Context<'_>) {
        cx.sending_rule(rule::LAZY_PUSH, "announces {book} to {to}");
        let mut all = std::mem::take(&mut self.lazy_queue);
        sort::sort_by_key(&mut all, |(to, ..)| *to);
        for news in all.chunk_by(|one, other| one.0 == other.0) {
            // An ihave has a single number of links. It is the maximum of its news, so that no link seems better than it is.
            let hops = news.iter().map(|(.., hops)| *hops).max().unwrap_or(1);
            let message_id = news.iter().map(|(_, message_id, _)| *message_id).collect();
            cx.send_after(hops, news[0].0, Packet::Versions(IHAVE, message_id));
        }
    }

    fn make_lazy(&mut self, peer: NodeId, cx: &Context<'_>) {
        if cx.can_reach(peer) && !self.lazy.contains(&peer) {
            self.lazy.push(peer);
        }
    }

    fn gossip(&mut self, message: &Message, from: Option<NodeId>, cx: &mut Context<'_>) {
        if let Verdict::Forged { .. } = cx.learn(message) {
            // The node's new version is news again.
            return self.news(cx);
        }
        let ttl = message.ttl.saturating_sub(1);
        let onward = Message { ttl, ..*message };
        if message.origin == cx.me.id() || !self.cache_message(onward) {
            if let Some(from) = from {
                cx.sending_rule(
                    rule::PRUNE_DUPLICATE,
                    "has {book} already, and prunes the link to {to}",
                );
                self.make_lazy(from, cx);
                cx.send(from, Packet::Request(PRUNE, "PRUNE"));
            }
            return;
        }
        let message_id = (message.origin, message.version);
        let index = self
            .missing
            .iter()
            .position(|missing| missing.message_id == message_id);
        let announced = index.map_or_else(Vec::new, |index| self.missing.remove(index).announced);
        let hops = cx.hops();
        if ttl > 0 {
            let mut holders: Vec<NodeId> = announced.iter().map(|(by, _)| *by).collect();
            holders.extend(from);
            cx.sending_rule(rule::EAGER_PUSH, "passes {book} on to {to}");
            self.push(onward, &holders, hops + 1, cx);
        }
        if let Some(from) = from {
            self.lazy.retain(|peer| *peer != from);
            self.optimize(&announced, hops, from, cx);
        }
    }

    /// Replaces the link over which news arrived by a lazy one with a much shorter path. Section 3.8.
    fn optimize(
        &mut self,
        announced: &[(NodeId, u32)],
        hops: u32,
        from: NodeId,
        cx: &mut Context<'_>,
    ) {
        let threshold = cx.number(THRESHOLD);
        let best = announced.iter().min_by_key(|(_, hops)| *hops);
        if let Some(&(best, _)) = best.filter(|(_, best)| best + threshold <= hops) {
            cx.rule(NO_RULE, "moves to a shorter path");
            self.lazy.retain(|peer| *peer != best);
            cx.send(best, Packet::Versions(GRAFT, [].into()));
            self.make_lazy(from, cx);
            cx.send(from, Packet::Request(PRUNE, "PRUNE"));
        }
    }

    fn receive_ihave(&mut self, message_id: (NodeId, u64), by: NodeId, cx: &mut Context<'_>) {
        if message_id.0 == cx.me.id() || self.received.has(message_id.0, message_id.1) {
            return;
        }
        let announced = (by, cx.hops());
        match self
            .missing
            .iter_mut()
            .find(|missing| missing.message_id == message_id)
        {
            Some(missing) => missing.announced.push(announced),
            None => {
                self.missing.push(Missing {
                    message_id,
                    announced: vec![announced],
                });
                let patience = wait(cx, 1);
                cx.rule(rule::AWAIT_MISSING, "lacks {book}, and waits")
                    .awaits(message_id.0, patience);
                cx.wake(patience, MISSING, message_id.0, message_id.1 as u32);
            }
        }
    }

    fn answer_graft(&self, message_id: (NodeId, u64), from: NodeId, cx: &mut Context<'_>) {
        if let Some(message) = self.payloads.get(message_id.0, message_id.1).copied() {
            let hops = u32::from(u8::MAX - message.ttl) + 1;
            cx.sending_rule(
                rule::GRAFT_MISSING,
                "sends {book} over the new link to {to}",
            );
            cx.tell(&[from], message, hops);
        }
    }
}
