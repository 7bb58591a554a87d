//! The outputs of a node: packets, timers and reports.

use std::rc::Rc;

use crate::base::time::Span;
use crate::message::{BookId, Liveness, Message, NodeId, Packet, Place};
use crate::protocol::Reason;

/// A timer of a node.
///
/// The number in the first three variants is a token: the node increments it whenever it sets that timer anew, and ignores a
/// timer with an older token.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Timer {
    /// Begins the next round.
    Gossip(u32),
    /// Picks a new favourite.
    Repick(u32),
    /// Starts the protocol that the run has switched to.
    Protocol(u32),
    /// A timer of one of the node's protocols.
    Own(ProtocolTimer),
}

/// A timer that a protocol has set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ProtocolTimer {
    /// The number of the protocol, as in its packet kinds.
    pub protocol: u8,
    /// The purpose, a number that the protocol chooses. [`ProtocolTimer::BROKEN`] is reserved for the network.
    pub what: u8,
    /// The node that it is about.
    pub about: NodeId,
    /// Distinguishes several timers with the same purpose and node.
    pub nth: u32,
    /// The node's start count when the protocol started. It voids the timers of earlier starts.
    pub begun: u32,
}

impl ProtocolTimer {
    /// The purpose of a notice that a packet to that node found it dead or the link cut. A sender with a connection gets this
    /// notice.
    pub(crate) const BROKEN: u8 = u8::MAX;
    /// The purpose of a request to a script, whose value is `nth`. As a timer it waits while the node is frozen.
    pub(crate) const REQUEST: u8 = u8::MAX - 1;
    /// The purpose of a notice that a peer whose connection had closed is running again.
    pub(crate) const REOPENED: u8 = u8::MAX - 2;
}

/// An output of a node, carried out by the simulation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Output {
    /// Sends a packet to another node.
    Send {
        /// The receiver; never the node itself.
        to: NodeId,
        /// The packet.
        packet: Packet,
        /// The number of links that the news will have crossed on arrival.
        hops: u32,
    },
    /// Declares that the packet before it has travelled inside another one. It adds bytes, and no message.
    Rider {
        /// Its receiver.
        to: NodeId,
    },
    /// Sets a timer on the node's own clock: [`Input::Timer`](crate::node::Input::Timer) arrives after that time.
    Wake {
        /// The delay from now.
        after: Span,
        /// The timer.
        timer: Timer,
    },
    /// Sets a timer that is aligned for all nodes. At its instant it fires before any other event, in order of node number. It ignores
    /// the node's clock drift. It makes rounds synchronous.
    Ring {
        /// The delay from now.
        after: Span,
        /// The timer.
        timer: Timer,
    },
    /// Logs how the node handled its input.
    Report(Report),
}

/// A report on how a node handled an input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Report {
    /// It processed a rumor that arrived.
    Heard {
        /// The rumor as it arrived.
        message: Message,
        /// The result for this node.
        verdict: Verdict,
        /// The peers to which the node forwarded it, or the reason why it did not.
        onward: Forwarding,
        /// Whether the rumor's origin became a peer.
        learned: bool,
    },
    /// It read a packet that contained no news.
    Read,
    /// It ignored a packet of a protocol that it does not run, or no longer runs.
    Unread,
    /// It sent its own favourite, for the first time or under a new message identity.
    Gossiped {
        /// The message.
        message: Message,
        /// The receivers, in order of number; empty if it has no peers.
        to: Rc<[NodeId]>,
    },
    /// It stopped spreading a rumor.
    Stopped(Message),
    /// It answered a newcomer that asked for peers.
    Answered {
        /// The newcomer.
        newcomer: NodeId,
        /// The number of peers in the answer.
        peers: u32,
        /// The number of books in the answer, its own included.
        books: u32,
    },
    /// It received new peers from another node.
    Introduced {
        /// The node that sent them.
        by: NodeId,
        /// The new peers, in order of number.
        learned: Rc<[NodeId]>,
    },
    /// It asked an introducer for peers.
    Asked {
        /// The introducer.
        introducer: NodeId,
    },
    /// It has a new favourite.
    Picked {
        /// The book.
        book: BookId,
        /// The new version.
        version: u64,
    },
    /// Its protocol is a script, which printed a text or made a mistake at that place.
    Noted {
        /// The text, or what is wrong.
        text: Rc<str>,
        /// The place of the mistake; `None` for a text.
        place: Option<Place>,
    },
    /// It gained a peer.
    Linked(NodeId),
    /// It lost a peer.
    Unlinked(NodeId),
    /// It changed its belief about whether another node is alive.
    Believes {
        /// The other node.
        about: NodeId,
        /// The new belief.
        is: Liveness,
        /// The reason.
        because: Reason,
    },
}

/// The result of a rumor at the node that received it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Verdict {
    /// It was newer than the node's record of that origin, and replaced it.
    New {
        /// The version in the replaced record, if there was one.
        before: Option<u64>,
    },
    /// It was no newer than the node's record, which stays.
    Stale {
        /// The version in the record.
        known: u64,
    },
    /// The node had already seen this message.
    Duplicate,
    /// It names the node itself as the origin, with a version that the node has not reached. The node moves its own version past it, so
    /// that its true favourite wins everywhere. SWIM calls this a refutation.
    Forged {
        /// The node's new version.
        version: u64,
    },
}

/// The forwarding of a rumor by the node that received it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Forwarding {
    /// It was forwarded to these peers, in order of number.
    Forwarded(Rc<[NodeId]>),
    /// It was not forwarded because its TTL is spent.
    Expired,
    /// It was not forwarded because the node knows nobody but the sender.
    NobodyElse,
    /// It was not forwarded at once: it was no news, it was the node's own, or the protocol forwards news only in its rounds.
    Kept,
}
