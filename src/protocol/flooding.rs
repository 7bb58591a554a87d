//! Flooding, the protocol of the exercise: a node sends its favourite to all peers, and each node that receives a
//! rumor for the first time forwards it to all its peers except the sender.
//!
//! On a fixed set of links a rumor that nothing stops costs exactly 2E - n + 1 messages. Every node but the origin
//! omits the link on which it first received the rumor. Every other link is crossed from both ends.
//!
//! The settings `forward`, `dedup`, `expire` and `versions` each switch one rule off, to show why it is there.

use std::rc::Rc;

use super::guide::{Fit, Guide, Purpose, TeachingScript, Wiring};
use super::safeguard::{Condition, Number, Price, Quantity, Safeguard};
use super::{
    Circumstances, Context, Forwarding, PacketKind, Protocol, ProtocolConfig, ProtocolInfo, Reach,
    Report, Retransmission, Routes, Verdict,
};
use crate::message::{Message, NodeId, Packet};
use crate::protocol::settings::{DEDUP, EXPIRE, FORWARD, GOSSIP, VERSIONS};

/// The numbers of the rules in its guide.
mod rule {
    pub(super) const BROADCAST: u8 = 1;
    pub(super) const FORWARD: u8 = 2;
    pub(super) const DROP_DUPLICATE: u8 = 3;
    pub(super) const EXPIRE_TTL: u8 = 4;
    pub(super) const KEEP_NEWER: u8 = 5;
}

/// The state, which is empty: the node's cache of seen messages is enough.
#[derive(Clone, Debug, Default)]
pub(crate) struct State;

/// A switch has the words of its rule.
const SWITCH: Safeguard = Safeguard {
    subject: "",
    named: [""; 3],
    compared: [0, 1],
    ..Safeguard::ROUND
};

const SAFEGUARDS: &[Safeguard] = &[
    Safeguard {
        number: Number::Ttl,
        subject: "the TTL",
        named: ["TTL {}"; 3],
        reason: "Spare hops let a book go round a dead node.",
        compared: [2, 6],
        danger: Condition::new(
            "when a node crashes and nobody adds peers",
            "set peers 0; run 2 rounds; kill 8002; book 8001 Gossip",
        ),
        harm: Quantity::Shortfall,
        price: Price::Of(Quantity::Messages),
    },
    Safeguard::ROUND,
    Safeguard {
        number: Number::Switch(GOSSIP),
        reason: "Rounds repeat a book for those who have missed it.",
        danger: Condition::new(
            "when a node is cut off for a moment",
            "isolate 8003; book 8001 Gossip; gossip 8001; run 10s; heal",
        ),
        harm: Quantity::Shortfall,
        price: Price::Of(Quantity::Messages),
        ..SWITCH
    },
    Safeguard {
        number: Number::Switch(FORWARD),
        reason: "Otherwise only the owner's peers hear a book.",
        danger: Condition::new("when nobody adds peers", "set peers 0; book 8001 Gossip"),
        harm: Quantity::Shortfall,
        price: Price::Of(Quantity::Messages),
        ..SWITCH
    },
    Safeguard {
        number: Number::Switch(DEDUP),
        reason: "Without it, the copies of a book multiply in every loop.",
        danger: Condition::new(
            "when a book is told once, with TTL 4",
            "set ttl 4; set gossip off; book 8001 Gossip; gossip 8001",
        )
        .among(12),
        harm: Quantity::Copies,
        price: Price::Unseen(
            "A node has to remember the UUIDs that it has seen. That takes no messages.",
        ),
        ..SWITCH
    },
    Safeguard {
        number: Number::Switch(EXPIRE),
        reason: "The TTL is the second brake, for when the check of UUIDs fails.",
        danger: Condition::new(
            "when nobody checks UUIDs, with TTL 3",
            "set ttl 3; set dedup off; set gossip off; book 8001 Gossip; gossip 8001",
        )
        .among(12),
        harm: Quantity::Storm,
        price: Price::Unseen(
            "A TTL that is too low leaves distant nodes out. Ask about the TTL to see that.",
        ),
        ..SWITCH
    },
    Safeguard {
        number: Number::Switch(VERSIONS),
        reason: "Only its version says that a late book is the older one.",
        danger: Condition::new(
            "when a book overtakes an older one",
            "run 3 rounds; set gossip off; run 10s; latency 9s; book 8001 Old; gossip 8001; latency 1s; book 8001 New; gossip 8001",
        ),
        harm: Quantity::Shortfall,
        price: Price::Unseen(
            "A version takes a few bytes in each message, and no further messages.",
        ),
        ..SWITCH
    },
];

impl Protocol for State {
    const ABOUT: ProtocolInfo = ProtocolInfo {
        name: "flooding",
        version: 1,
        is: "Everyone passes everything on. That is quick and hardly ever fails, and it costs more messages than anything else.",
        paper: "the exercise; Gnutella 0.4",
        kinds: &[PacketKind::news("{}", "{}")],
        floods: true,
        not_yet: [
            "had no reason to yet: news travels when it is new, or when {} gossips",
            "had no reason to: news travels when it is new, and {} gossips no more",
        ],
        ..ProtocolInfo::DISSEMINATION
    };

    const GUIDE: Guide = Guide {
        purpose: Purpose::Spread,
        script: Some(TeachingScript {
            code: super::script::EXAMPLES[0].1,
            faults: None,
        }),
        title: "Flooding",
        tagline: "tell all, pass it on",
        scenario: "a-flood",
        fit: |count| {
            Fit::new(
                "flooding",
                if count <= 6 {
                    Wiring::Ring
                } else {
                    Wiring::Shortcuts(1)
                },
                6_000,
                1_100,
            )
        },
        rules: &[
            "Each round, tell your peers your book.",
            "Pass on what you hear.",
            "Ignore a message seen before.",
            "Stop a message after some hops.",
            "Keep the newer book.",
        ],
        arrows: &["{}"],
        never_rests: true,
        safeguards: SAFEGUARDS,
        ..Guide::DEFAULT
    };

    /// Sends the favourite to all peers under a new message identity.
    fn round(&mut self, cx: &mut Context<'_>) {
        let message = Message {
            uuid: cx.mint(),
            origin: cx.me.id(),
            version: cx.me.version(),
            ttl: cx.rules().ttl(),
            book: cx.me.favourite(),
        };

        cx.sending_rule(rule::BROADCAST, "sends {book} to {to}");
        let to = cx.peers_but(None);
        cx.report(Report::Gossiped {
            message,
            to: Rc::clone(&to),
        });
        // The last argument is the hop count: on arrival the rumor will have crossed one link.
        cx.tell(&to, message, 1);
    }

    /// Ignores a message whose UUID the node has seen. Otherwise it stores the book if that is newer, and forwards the message if its TTL
    /// allows. The message's origin may become a peer. A message about the node itself is never forwarded.
    fn receive(&mut self, from: Option<NodeId>, packet: &Packet, cx: &mut Context<'_>) {
        let Some(&message) = packet.rumor() else {
            return;
        };

        let is_first_arrival = cx.see(message.uuid);
        if !is_first_arrival && cx.rules().is_on(DEDUP) {
            cx.rule(rule::DROP_DUPLICATE, "ignores a duplicate");
            report_heard(cx, message, Verdict::Duplicate, Forwarding::Kept, false);
            return;
        }

        // The verdict does not decide about forwarding: a rumor with an old version is passed on too.
        let mut verdict = cx.take(&message);
        if message.origin == cx.me.id() {
            report_heard(cx, message, verdict, Forwarding::Kept, false);
            return;
        }

        if let Verdict::Stale { known } = verdict {
            if !cx.rules().is_on(VERSIONS) {
                verdict = cx.overwrite(&message, known);
            } else if known > message.version {
                cx.rule(rule::KEEP_NEWER, "keeps the newer book");
            }
        }

        let is_new_peer = cx.meet(message.origin);
        if !cx.rules().is_on(FORWARD) {
            report_heard(cx, message, verdict, Forwarding::Kept, is_new_peer);
            return;
        }

        // A handwritten message may come with a TTL of 0, with which nothing is sent.
        let ttl = if cx.rules().is_on(EXPIRE) || has_circled_too_long(cx) {
            message.ttl.saturating_sub(1)
        } else {
            message.ttl.max(1)
        };
        if ttl == 0 {
            cx.rule(rule::EXPIRE_TTL, "stops it: the TTL is used up");
            report_heard(cx, message, verdict, Forwarding::Expired, is_new_peer);
            return;
        }

        let to = cx.peers_but(from);
        if to.is_empty() {
            report_heard(cx, message, verdict, Forwarding::NobodyElse, is_new_peer);
            return;
        }

        cx.sending_rule(rule::FORWARD, "passes {book} on to {to}");
        let onward = Forwarding::Forwarded(Rc::clone(&to));
        report_heard(cx, message, verdict, onward, is_new_peer);
        cx.tell(&to, Message { ttl, ..message }, cx.hops() + 1);
    }
}

/// Returns whether a message's TTL counts although `expire` is off. Otherwise a loop without latency would keep time from passing.
#[cold]
fn has_circled_too_long(cx: &Context<'_>) -> bool {
    const SPARE_HOPS: usize = 255;
    cx.hops() as usize > cx.env.directory.present() + SPARE_HOPS
}

/// Reports how the node handled a rumor, for the log. `is_new_peer` tells whether the rumor's origin has become a peer.
#[inline(always)]
fn report_heard(
    cx: &mut Context<'_>,
    message: Message,
    verdict: Verdict,
    onward: Forwarding,
    is_new_peer: bool,
) {
    cx.report(Report::Heard {
        message,
        verdict,
        onward,
        learned: is_new_peer,
    });
}

impl Reach for State {
    fn routes(&self, _: &ProtocolConfig) -> Routes {
        Routes::PUSH
    }

    fn retransmission(&self, origin: NodeId, at: Circumstances<'_>) -> Retransmission {
        if origin == at.me.id() {
            Retransmission::By(Routes::PUSH)
        } else {
            Retransmission::IfHeardAgain
        }
    }
}
