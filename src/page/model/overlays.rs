//! What lies above a screen: a dialog, a node's menu, or an open message.

use std::mem::take;
use std::rc::Rc;

use super::state::Revision;
use crate::page::action::{Dialog, MenuAt};
use crate::page::feature::Request;
use crate::page::message_panel::view::{MessageView, Opening};
use crate::page::panels::ShareData;

/// The message whose panel is open.
pub(crate) struct OpenMessage {
    pub opening: Opening,
    pub view: Rc<MessageView>,
    /// The state of the run that the view is of.
    pub(super) revision: Revision,
}

/// The open menu or window.
#[derive(Default)]
pub(crate) struct Overlays {
    pub menu: Option<MenuAt>,
    pub message: Option<OpenMessage>,
    pub dialog: Option<Dialog>,
    /// Whether playback resumes when the window that paused it is closed.
    plays_on: bool,
    pub shared: ShareData,
}

impl Overlays {
    /// Returns whether a dialog or a menu takes the keys.
    pub(super) fn cover_page(&self) -> bool {
        self.dialog.is_some() || self.menu.is_some()
    }

    /// Opens a dialog, or closes the open one.
    pub(super) fn update(&mut self, dialog: Option<Dialog>, is_moving: bool) -> Option<Request> {
        self.dialog = dialog;

        // A link to this moment must not go stale while the window is open.
        if matches!(dialog, Some(Dialog::Share(_) | Dialog::Code)) {
            self.plays_on |= is_moving;
            self.shared.copied = None;
            return Some(Request::Pause);
        }
        take(&mut self.plays_on).then_some(Request::Play)
    }

    /// Closes the dialog and the menu, and returns whether playback has waited for that.
    pub(super) fn close(&mut self) -> bool {
        self.dialog = None;
        self.menu = None;
        take(&mut self.plays_on)
    }
}
