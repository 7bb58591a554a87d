//! Flooding, the protocol of the exercise: a node sends its favourite to all peers, and each node that receives a
//! rumor for the first time forwards it to all its peers except the sender.
//!
//! On a fixed set of links a rumor that nothing stops costs exactly 2E - n + 1 messages. Every node but the origin
//! omits the link on which it first received the rumor. Every other link is crossed from both ends.

use std::rc::Rc;

use super::{Context, Onward, PacketKind, Protocol, ProtocolInfo, Report, Verdict};
use crate::message::{Message, NodeId, Packet};

/// The state, which is empty: the node's cache of seen messages is enough.
#[derive(Clone, Debug, Default)]
pub struct State;

impl Protocol for State {
    const ABOUT: ProtocolInfo = ProtocolInfo {
        name: "flooding",
        version: 1,
        is: "Every round each node sends its favourite to all its peers. A node that receives a message for the first time forwards it to all its \
             peers except the sender. It ignores repeats. The TTL limits the number of links that a message may cross. Flooding is quick and \
             hardly ever fails, and it costs more messages than anything else.",
        paper: "the exercise; Gnutella 0.4",
        kinds: &[PacketKind::news("{}", "{}")],
        floods: true,
        not_yet: [
            "had no reason to yet: news travels when it is new, or when {} gossips",
            "had no reason to: news travels when it is new, and {} gossips no more",
        ],
        ..ProtocolInfo::DISSEMINATION
    };

    /// Sends the favourite to all peers under a new message identity.
    fn round(&mut self, io: &mut Context<'_>) {
        let message = Message {
            uuid: io.mint(),
            origin: io.me.id(),
            version: io.me.version(),
            ttl: io.rules().ttl(),
            book: io.me.favourite(),
        };
        let to = io.peers_but(None);
        io.report(Report::Gossiped {
            message,
            to: Rc::clone(&to),
        });
        io.tell(&to, message, 1);
    }

    /// Stores a rumor if it is newer, and forwards it at its first arrival if its TTL allows.
    fn receive(&mut self, from: Option<NodeId>, packet: &Packet, io: &mut Context<'_>) {
        let Some(&message) = packet.rumor() else {
            return;
        };
        let heard = |io: &mut Context<'_>, verdict, onward, learned| {
            io.report(Report::Heard {
                message,
                verdict,
                onward,
                learned,
            });
        };
        if !io.see(message.uuid) {
            return heard(io, Verdict::Duplicate, Onward::Kept, false);
        }
        let verdict = io.take(&message);
        if message.origin == io.me.id() {
            return heard(io, verdict, Onward::Kept, false);
        }
        let learned = io.meet(message.origin);
        if message.ttl <= 1 {
            return heard(io, verdict, Onward::Expired, learned);
        }
        let to = io.peers_but(from);
        if to.is_empty() {
            return heard(io, verdict, Onward::NobodyElse, learned);
        }
        heard(io, verdict, Onward::Forwarded(Rc::clone(&to)), learned);
        let ttl = message.ttl - 1;
        io.tell(&to, Message { ttl, ..message }, io.hops() + 1);
    }
}
