//! What a protocol says about the ways that its news can take. A run is called stuck only on these answers.

use crate::message::NodeId;

/// The ways in which a node hands news to others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Routes {
    /// It sends news to its peers unasked, so one direction of a link is enough.
    pub(crate) pushes: bool,
    /// It offers news to its peers, and sends it when they reply.
    pub(crate) offers: bool,
    /// It sends news to the nodes that have it as a peer, when they ask.
    pub(crate) answers: bool,
    /// It does that only once, when such a node says that it has restarted.
    pub(crate) welcomes: bool,
}

impl Routes {
    pub(crate) const NONE: Self = Self {
        pushes: false,
        offers: false,
        answers: false,
        welcomes: false,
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
pub enum Retelling {
    /// It tells it of its own accord.
    By(Routes),
    /// It would tell it, but its latest message had no room for news.
    IfThereIsRoom,
    /// It passes on a further copy.
    IfHeardAgain,
    /// It has finished with it.
    Never,
}

impl Retelling {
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
pub enum Peering {
    /// None, once its messages have arrived.
    Fixed,
    /// Those that a node writes to, or that write to it.
    Contacts,
    /// Any node that some acquaintance knows of.
    Hearsay,
    /// The same, but a node gives up a peer before it talks in a round, and only a reply makes up for that.
    Swapping,
}

/// Returns whether a list of versions has one of this origin, or of any if none is given.
pub(super) fn mentions(versions: &[(NodeId, u64)], origin: Option<NodeId>) -> bool {
    versions
        .iter()
        .any(|(id, _)| origin.is_none_or(|origin| origin == *id))
}
