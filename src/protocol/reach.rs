//! What a protocol says about the ways that its news can take. A run is called stuck only on these answers.
//!
//! A membership protocol also offers its own packets as such a way here. That stays out of the public trait.

use super::{Circumstances, Context, Protocol, ProtocolConfig};
use crate::message::{Kind, NodeId, Packet};

/// The questions that each built-in protocol answers. The default answers rule no way out.
pub(crate) trait Reach: Protocol {
    /// Dissemination: returns every way in which a node may hand news to others.
    fn routes(&self, _: &ProtocolConfig) -> Routes {
        Routes::ALL
    }

    /// Dissemination: returns what a call does, if each node calls one random other a round and hands over news at once, until all have it.
    fn random_calls(&self, _: &ProtocolConfig) -> Option<GossipDirection> {
        None
    }

    /// Dissemination: returns whether a packet with news also asks for the receiver's.
    fn is_push_pull(&self, _: &Packet, _: &ProtocolConfig) -> bool {
        false
    }

    /// Dissemination: returns whether nodes pass on the news of others.
    fn forwards(&self) -> bool {
        true
    }

    /// Dissemination: returns what the node will still do with the favourite of `origin` that it knows.
    fn retransmission(&self, _origin: NodeId, at: Circumstances<'_>) -> Retransmission {
        Retransmission::only_if(self.has_news(), self.routes(at.config))
    }

    /// Dissemination: returns whether the node will request an announced favourite of this origin, or of any if none is given.
    fn is_fetching(&self, _origin: Option<NodeId>) -> bool {
        false
    }

    /// Dissemination: returns whether the node has deleted its favourite, and has forgotten that since.
    fn has_forgotten_own_deletion(&self, _: Circumstances<'_>) -> bool {
        false
    }

    /// Returns whether a packet may draw such a favourite from a node that no longer tells it of its own accord.
    fn may_trigger_resend(&self, _: &Packet, _origin: Option<NodeId>) -> bool {
        false
    }

    /// Membership: returns, once, the nodes to which piggybacked news may go now without a packet to ride on.
    fn take_gossip_targets(&mut self) -> Vec<NodeId> {
        Vec::new()
    }

    /// Membership: handles piggybacked news that is still waiting after an input.
    fn on_pending_broadcasts(&mut self, _: &mut Context<'_>) {}

    /// Membership: returns the kind of packet with which an introducer answers a newcomer; `None` if a newcomer waits for no answer.
    fn join_answer(&self) -> Option<Kind> {
        None
    }

    /// Membership: repeats a request to join that has had no answer.
    fn repeat_join(&mut self, introducer: NodeId, cx: &mut Context<'_>) {
        self.join(introducer, cx);
    }

    /// Membership: returns whether the node is meant to know all members, but will name none to others until a member changes.
    fn has_stopped_introducing(&self) -> bool {
        false
    }

    /// Membership: returns which nodes may become peers without a command.
    fn peering(&self) -> Peering {
        Peering::Transitive
    }

    /// Membership: returns the nodes besides its peers that the node may still write to.
    fn contacts(&self, _: Circumstances<'_>) -> Vec<NodeId> {
        Vec::new()
    }
}

/// The direction in which news goes when a node calls another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum GossipDirection {
    Push,
    Pull,
    PushPull,
}

/// The ways in which a node hands news to others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Routes {
    /// It sends news to its peers unasked, so one direction of a link is enough.
    pub(crate) pushes: bool,
    /// It offers news to its peers, and sends it when they reply.
    pub(crate) offers: bool,
    /// It sends news to the nodes that have it as a peer, when they ask.
    pub(crate) answers: bool,
    /// It does that only once, when such a node says that it has restarted.
    pub(crate) resends_after_restart: bool,
}

impl Routes {
    pub(crate) const NONE: Self = Self {
        pushes: false,
        offers: false,
        answers: false,
        resends_after_restart: false,
    };
    pub(crate) const PUSH: Self = Self {
        pushes: true,
        ..Self::NONE
    };
    pub(crate) const OFFER: Self = Self {
        offers: true,
        ..Self::NONE
    };
    pub(crate) const COMPARE: Self = Self {
        answers: true,
        ..Self::OFFER
    };
    pub(crate) const ALL: Self = Self {
        pushes: true,
        ..Self::COMPARE
    };
}

/// What a node will still do with a favourite that it knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Retransmission {
    /// It tells it of its own accord.
    By(Routes),
    /// It would tell it, but its latest message had no room for news.
    IfThereIsRoom,
    /// It passes on a further copy.
    IfHeardAgain,
    /// It has finished with it.
    Never,
}

impl Retransmission {
    /// Returns that of a node that has finished unless it `still_tells`.
    pub(super) fn only_if(still_tells: bool, routes: Routes) -> Self {
        if still_tells {
            Self::By(routes)
        } else {
            Self::Never
        }
    }
}

/// The nodes that a membership protocol may make peers without a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Peering {
    /// None, once its messages have arrived.
    Fixed,
    /// Those that a node writes to, or that write to it.
    Contacts,
    /// Any node that some acquaintance knows of.
    Transitive,
    /// The same, but a node gives up a peer before it talks in a round, and only a reply makes up for that.
    Swapping,
}

/// Returns whether a list of versions has one of this origin, or of any if none is given.
pub(super) fn mentions(versions: &[(NodeId, u64)], origin: Option<NodeId>) -> bool {
    versions
        .iter()
        .any(|(id, _)| origin.is_none_or(|origin| origin == *id))
}
