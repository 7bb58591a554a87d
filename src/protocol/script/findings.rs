//! What a script reports to its run outside the log, so that it has no effect on the fingerprint.

use super::mistake::Diagnostic;
use crate::base::time::SimTime;
use crate::message::NodeId;
use crate::protocol::KnownBook;

/// A warning or a broken invariant, with the node and the time at which it first came up.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Finding {
    pub(crate) node: NodeId,
    pub(crate) at: SimTime,
    pub(crate) mistake: Diagnostic,
}

/// Everything that a script reports outside the log during one event at a node.
#[derive(Clone, Debug, Default)]
pub(crate) struct EventReport {
    pub(crate) warnings: Vec<Diagnostic>,
    /// The last error that it has logged, as it is shown.
    pub(crate) latest_error: Option<Diagnostic>,
    /// Why the script's invariant does not hold.
    pub(crate) invariant_violation: Option<Diagnostic>,
    /// The value of the request that `on_request` has taken.
    pub(crate) request_value: Option<u32>,
    /// The work of the invariant, which is no part of the room's budget.
    pub(crate) invariant_work: u64,
    /// The origins whose rows have changed in the believed table, and their rows before.
    pub(crate) previous_rows: Vec<(NodeId, Option<KnownBook>)>,
}

impl EventReport {
    /// Notes that the row of `origin` has changed. Only its first `previous` value in an event is kept.
    pub(crate) fn note_row_change(&mut self, origin: NodeId, previous: Option<KnownBook>) {
        if self
            .previous_rows
            .iter()
            .all(|(changed_origin, _)| *changed_origin != origin)
        {
            self.previous_rows.push((origin, previous));
        }
    }
}
