//! The stage: which view is open.

use crate::page::action::View;
#[derive(Default)]
pub(crate) struct Stage {
    pub view: View,
    /// The last view of the room.
    pub room: View,
    /// On the stage of *Present*, the other controls are in sight too.
    pub shows_more: bool,
}

impl Stage {
    pub(crate) fn show(&mut self, view: View) {
        self.view = view;
        if view.kind() == View::Both {
            self.room = view;
        }
    }

    pub(crate) fn has_picture(&self) -> bool {
        matches!(self.view, View::Both | View::Picture)
    }

    /// Returns whether the view can show the spread of one book.
    pub(crate) fn is_view_of_spread(&self) -> bool {
        matches!(self.view, View::Lanes | View::Tree | View::Curves)
    }
}
