//! The membership protocol of the exercise: an introducer, and peers learned from messages.
//!
//! A newcomer asks its first peer, the introducer, for its peers (`GET /peers`). The introducer answers with the list and
//! sends it every book it knows (`POST /gossip`, one message each, not to be forwarded). After that a node adds the
//! origins of the messages it receives to its peers, until it reaches the peer limit.

use std::rc::Rc;

use super::guide::{self, Fit, Guide, Wiring};
use super::{
    Context, PEERS_MAX, PacketKind, Peering, Protocol, ProtocolConfig, ProtocolInfo, Reach, Report,
};
use crate::base::rng::{Purpose, Stream};
use crate::message::{Kind, Message, NodeId, Packet};

/// The numbers of the rules in its guide.
mod rule {
    pub(super) const REQUEST_PEERS: u8 = 1;
    pub(super) const ANSWER_JOIN: u8 = 2;
    pub(super) const ADD_PEERS: u8 = 3;
}

names! { kinds: REQUEST, PEERS }

/// The state, which is empty: the node itself stores its introducer.
#[derive(Clone, Debug, Default)]
pub(crate) struct State;

impl Protocol for State {
    const ABOUT: ProtocolInfo = ProtocolInfo {
        name: "introducer",
        version: 1,
        is: "A newcomer needs to know only one node. Later it adds the nodes that it hears of, until it has enough peers.",
        paper: "the exercise",
        kinds: &[
            PacketKind::question("a request for peers", "GET /peers"),
            PacketKind::answer("a list of {}", "{}"),
        ],
        learns_peers: true,
        ..ProtocolInfo::MEMBERSHIP
    };

    const GUIDE: Guide = Guide {
        purpose: guide::Purpose::Connect,
        title: "Introducer",
        tagline: "ask one for more",
        scenario: "the-introducer",
        fit: |_| Fit::new("flooding over introducer", Wiring::Ring, 6_000, 600),
        rules: &[
            "To join, ask one node for its peers.",
            "When asked, answer with your peers and your books.",
            "Take the nodes in the answer as peers, and later those whose news you hear.",
        ],
        arrows: &["your peers?", "meet {}"],
        needs_rounds: false,
        ..Guide::DEFAULT
    };

    fn start(&mut self, cx: &mut Context<'_>) {
        if let Some(introducer) = cx.me.introducer() {
            self.join(introducer, cx);
        }
    }

    /// Adds the introducer to the peers, even at the peer limit, and asks it for its own peers.
    fn join(&mut self, introducer: NodeId, cx: &mut Context<'_>) {
        if introducer == cx.me.id() {
            return;
        }
        make_room_for(introducer, cx);
        cx.me.add_peer(introducer);
        cx.sending_rule(rule::REQUEST_PEERS, "asks {to} for peers");
        cx.report(Report::Asked { introducer });
        cx.send(introducer, Packet::Request(REQUEST, "GET /peers"));
    }

    fn is_idle(&self, _: &ProtocolConfig) -> bool {
        true
    }

    fn receive(&mut self, from: Option<NodeId>, packet: &Packet, cx: &mut Context<'_>) {
        let Some(from) = from else { return };
        match packet {
            Packet::Peers(PEERS, offered) => add_offered(offered, from, cx),
            Packet::Request(REQUEST, _) => answer(from, cx),
            _ => {}
        }
    }
}

impl Reach for State {
    fn join_answer(&self) -> Option<Kind> {
        Some(PEERS)
    }

    fn peering(&self) -> Peering {
        Peering::Fixed
    }

    fn may_trigger_resend(&self, packet: &Packet, _: Option<NodeId>) -> bool {
        packet.kind() == REQUEST
    }
}

/// Answers a newcomer and adds it to the peers, even at the peer limit, so that some node sends it messages.
fn answer(newcomer: NodeId, cx: &mut Context<'_>) {
    cx.sending_rule(rule::ANSWER_JOIN, "answers {to} with peers and books");
    let offered = cx.peers_but(Some(newcomer));
    make_room_for(newcomer, cx);
    cx.me.add_peer(newcomer);

    let my_row = (cx.me.id(), cx.me.row(cx.me.id()));
    let others = cx
        .me
        .books()
        .iter()
        .map(|(origin, row)| (origin, Some(*row)));
    let mut rows: Vec<_> = std::iter::once(my_row).chain(others).collect();
    // A script with a question expects only the messages that it sends itself.
    if cx.env.has_script_question() {
        rows.clear();
    }
    let mut rumors: Vec<(Message, u32)> = Vec::with_capacity(rows.len());
    for (origin, row) in rows {
        let Some(row) = row.filter(|_| origin != newcomer) else {
            continue;
        };
        let message = Message {
            uuid: cx.mint(),
            origin,
            version: row.version,
            ttl: 1,
            book: row.book,
        };
        rumors.push((message, row.hops + 1));
    }

    cx.report(Report::Answered {
        newcomer,
        peers: u32::try_from(offered.len()).unwrap_or(u32::MAX),
        books: u32::try_from(rumors.len()).unwrap_or(u32::MAX),
    });
    cx.send(newcomer, Packet::Peers(PEERS, offered));
    for (message, hops) in rumors {
        cx.tell(&[newcomer], message, hops);
    }
}

/// Removes a random peer if the maximum is reached, as HyParView does.
fn make_room_for(other: NodeId, cx: &mut Context<'_>) {
    let peers = cx.me.peers();
    if peers.len() < PEERS_MAX || peers.binary_search(&other).is_ok() {
        return;
    }
    let bound = u32::try_from(peers.len()).unwrap_or(u32::MAX);
    let index = draws(cx).draw(cx.me.peers_drawn).below(bound);
    cx.me.peers_drawn += 1;
    let forgotten = cx.me.peers()[index as usize];
    cx.me.remove_peer(forgotten);
}

fn draws(cx: &Context<'_>) -> Stream {
    Stream::new(cx.env.seed, Purpose::Peers, u64::from(cx.me.id().0))
}

/// Adds the offered nodes to the peers, or a random selection if there is not enough room.
fn add_offered(offered: &[NodeId], by: NodeId, cx: &mut Context<'_>) {
    let me = &*cx.me;
    let unknown = |peer: &NodeId| *peer != me.id() && me.peers().binary_search(peer).is_err();
    let unknown_peers: Vec<NodeId> = offered.iter().copied().filter(unknown).collect();
    let room = cx.room().saturating_sub(me.peers().len());
    let mut learned = if unknown_peers.len() > room {
        let first = me.peers_drawn;
        let shuffled = draws(cx).shuffled(first, unknown_peers);
        cx.me.peers_drawn += shuffled.len() as u64;
        shuffled
    } else {
        unknown_peers
    };
    learned.truncate(room);
    learned.retain(|&peer| cx.me.add_peer(peer));
    // The new peers in order of number, like all peers.
    let peers = cx.me.peers().iter().copied();
    let learned: Rc<[NodeId]> = peers.filter(|peer| learned.contains(peer)).collect();
    cx.rule(rule::ADD_PEERS, "makes them peers");
    cx.report(Report::Introduced { by, learned });
}

/// Its packets, for the tests of other modules.
#[cfg(test)]
pub(crate) mod packets {
    use super::{Kind, PEERS, Packet};

    pub(crate) const LIST: Kind = PEERS;
    pub(crate) const REQUEST: Packet = Packet::Request(super::REQUEST, "GET /peers");
}
