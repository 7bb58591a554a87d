//! What the user has selected or points at, and what is highlighted for that.

use std::rc::Rc;

use crate::analysis::highlight::{Highlights, Pointed};
use crate::analysis::snapshot::Snapshot;
use crate::analysis::why::beliefs::why_alive;
use crate::analysis::why::{Answer, why};
use crate::base::time::{SimTime, tenths};
use crate::message::NodeId;
use crate::simulation::Simulation;

#[derive(Default)]
pub(crate) struct Selection {
    pub node: Option<NodeId>,
    /// The matrix cell that the user asked about.
    pub cell: Option<(NodeId, NodeId)>,
    /// The answer to that question.
    pub answer: Option<Rc<Answer>>,
    /// The thing under the pointer.
    pub pointed: Option<Pointed>,
    /// The highlighted things.
    pub lit: Rc<Highlights>,

    /// The part of the run.
    pub range: Option<(SimTime, SimTime)>,
}

impl Selection {
    /// Drops what belongs to a run that has been replaced by this one.
    pub(crate) fn forget_run(&mut self, run: &Simulation) {
        self.range = None;
        self.cell = None;
        self.pointed = None;
        self.node = self.node.filter(|id| run.members().get(*id).is_some());
    }

    /// Selects a part of the run, or all of it. Returns that in words.
    pub(crate) fn set_range(&mut self, range: Option<(SimTime, SimTime)>) -> String {
        // It may have been drawn from right to left.
        self.range = range.map(|(from, until)| (from.min(until), from.max(until)));
        match self.range {
            None => "All of the run.".to_owned(),
            Some((from, until)) => format!("Only from {} to {}.", tenths(from), tenths(until)),
        }
    }

    /// Returns the node that is `by` cards away, unless that is past an end. Without a selection, it is the first.
    pub(crate) fn neighbour(&self, snapshot: &Snapshot, by: i32) -> Option<NodeId> {
        let selected_index = snapshot
            .nodes
            .iter()
            .position(|node| Some(node.id) == self.node);
        let next_index = match selected_index {
            None => 0,
            Some(index) => index.checked_add_signed(by as isize)?,
        };
        Some(snapshot.nodes.get(next_index)?.id)
    }

    /// Answers the question about the cell: why a node thinks that another is alive, or else why it knows its favourite.
    pub(crate) fn explain_cell(&mut self, run: &Simulation, is_about_life: bool) {
        let explain = if is_about_life { why_alive } else { why };
        let answer = self
            .cell
            .and_then(|(node, origin)| explain(run, node, origin));
        self.answer = answer.map(Rc::new);
    }

    /// Returns the highlights of the open message or the thing under the pointer, or else those of the answer.
    pub(crate) fn highlights(&self, run: &Simulation, open_message: Option<u64>) -> Highlights {
        match (
            open_message.map(Pointed::Message).or(self.pointed),
            &self.answer,
        ) {
            (Some(pointed), _) => Highlights::of(run, pointed),
            (None, Some(answer)) => Highlights::of_chain(answer.node, answer.origin, &answer.chain),
            (None, None) => Highlights::default(),
        }
    }
}

/// Returns the nodes that the latest entry of the journal is about: those that its command names, or else its own. Returns none if time
/// has passed since that entry.
pub(crate) fn nodes_of_present_entry(run: &Simulation) -> Vec<NodeId> {
    let Some((_, entry)) = run.journal().latest_first().next() else {
        return Vec::new();
    };
    if entry.at != run.now() {
        return Vec::new();
    }

    match entry.what.line() {
        Some(line) => line.nodes.clone(),
        None => vec![entry.node],
    }
}
