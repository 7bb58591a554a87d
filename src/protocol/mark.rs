//! The state that a protocol reports about one node or its news, for the rows of a card and the picture of an exchange.

use super::{NodeState, ProtocolConfig};
use crate::base::time::{SimTime, Span};
use crate::message::NodeId;

/// A node's state with regard to another node, or to that node's news.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Mark {
    /// It still waits for an answer, or for the news.
    Waiting,
    /// It will try so many more times.
    Tries {
        /// The tries that are left; 0 if it has stopped.
        left: u32,
        /// The tries at the beginning.
        of: u32,
    },
    /// It acts when a value reaches a threshold.
    Level {
        /// The value's name.
        name: &'static str,
        /// The value now.
        value: f64,
        /// The threshold.
        threshold: u32,
    },
    /// It still announces the news.
    Announcing,
    /// It keeps the node in reserve for a lost peer.
    Spare,
    /// Its link to the node is so many rounds old.
    Age(u32),
    /// The node's two slots in a counter.
    Slots {
        /// The increments.
        added: u64,
        /// The decrements.
        removed: u64,
    },
    /// The node has objected to a suspicion, and raised its incarnation to this.
    Incarnation(u32),
}

/// What a protocol's reports, such as a [`Mark`], depend on besides its state.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Circumstances<'a> {
    pub(crate) me: &'a NodeState,
    pub(crate) now: SimTime,
    pub(crate) config: &'a ProtocolConfig,
    /// The length of a round.
    pub(crate) round: Span,
}

impl Circumstances<'_> {
    /// Returns the version of an origin's favourite that the node knows; 0 if it knows none.
    pub(super) fn version_of(self, origin: NodeId) -> u64 {
        self.me.row(origin).map_or(0, |row| row.version)
    }
}
