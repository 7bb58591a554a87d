//! What a script tells its run beside the log, and so without a trace in the fingerprint.

use super::engine::Mistake;
use crate::base::time::SimTime;
use crate::message::NodeId;
use crate::protocol::KnownBook;

/// A warning or a broken invariant, with the node and the time at which it first came up.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Finding {
    pub(crate) node: NodeId,
    pub(crate) at: SimTime,
    pub(crate) mistake: Mistake,
}

/// The findings of one input to a node.
#[derive(Clone, Debug, Default)]
pub(crate) struct Findings {
    pub(crate) warnings: Vec<Mistake>,
    pub(crate) broken: Option<Mistake>,
    /// The value of the request that `on_request` has taken.
    pub(crate) request: Option<u32>,
    /// The work of the invariant, which is no part of the room's budget.
    pub(crate) work: u64,
    /// The origins whose rows have changed in the table that the node shows, and their rows before.
    pub(crate) rows: Vec<(NodeId, Option<KnownBook>)>,
}

impl Findings {
    /// Notes the change of a row.
    pub(crate) fn changed(&mut self, origin: NodeId, before: Option<KnownBook>) {
        if self.rows.iter().all(|(noted, _)| *noted != origin) {
            self.rows.push((origin, before));
        }
    }
}
