//! What a handler can change, and the order in which the page's parts follow.

use super::Model;

/// A change of the model's state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Change {
    /// The run, the position in it, or the way of looking at it. Every part follows, so this one is never wrong.
    Run,
    /// Only the time between two snapshots.
    Clock,
    /// What the page is doing: playing, seeking or opening.
    Status,
    /// The selected node.
    Selection,
    /// A choice in the cards or in the inspector.
    Panel,
    /// The cell that *Why?* is asked about.
    Cell,
    /// The thing under the pointer, or the open message.
    Pointer,
    /// The form for a new node.
    Form,
    Dialog,
    /// The results of the charts' own runs.
    Charts,
    /// The question of *What if*, or its results.
    WhatIf,
}

/// The refresh of a part, and the changes that it follows besides [`Change::Run`].
type Part = (fn(&mut Model), &'static [Change]);

/// Each part may read those before it.
const PARTS: &[Part] = &[
    (Model::refresh_snapshot, &[]),
    (Model::refresh_strip, &[]),
    (Model::refresh_lesson, &[]),
    // The subject of the room, on which the views and the caption depend.
    (Model::refresh_following, &[]),
    (Model::refresh_rumors, &[]),
    (Model::refresh_matrix, &[]),
    (Model::refresh_followed_book, &[Change::Charts]),
    (Model::refresh_lanes, &[Change::Selection, Change::Charts]),
    (Model::refresh_charts, &[Change::Charts]),
    (Model::refresh_what_if, &[Change::WhatIf]),
    (Model::refresh_caption, &[Change::Status]),
    // The cards of the people whom the caption names.
    (Model::refresh_panel, &[Change::Selection, Change::Panel]),
    (Model::refresh_form, &[Change::Form]),
    (Model::refresh_message, &[]),
    (Model::refresh_answer, &[Change::Cell]),
    (Model::refresh_lit, &[Change::Cell, Change::Pointer]),
    (|model| model.refresh_frame(), &[Change::Clock]),
    (Model::follow_race, &[Change::Clock]),
    (Model::refresh_shared, &[Change::Dialog]),
];

impl Model {
    /// Refreshes the parts that depend on a change. It does so at once, because a handler may go on to read them.
    pub(super) fn changed(&mut self, mut change: Change) {
        // The state within a command is not shown; the command is soon finished.
        if change == Change::Run && self.session.run().is_amid_command() {
            change = Change::Status;
        }

        for (refresh, changes) in PARTS {
            if change == Change::Run || changes.contains(&change) {
                refresh(self);
            }
        }
    }
}
