//! What lies above a screen: a dialog, or a node's menu.

use std::mem::take;

use crate::page::action::{Dialog, MenuAt};
use crate::page::feature::{Changed, Request};
use crate::page::feedback::echo::Echo;
use crate::page::share::ShareData;

/// The open menu or window.
#[derive(Default)]
pub(crate) struct Overlays {
    pub menu: Option<MenuAt>,
    pub dialog: Option<Dialog>,
    /// Whether playback resumes when the window that paused it is closed.
    plays_on: bool,
    pub shared: ShareData,
}

impl Overlays {
    /// Opens a dialog, or closes the open one. Returns what else has to be done.
    pub(super) fn update(&mut self, dialog: Option<Dialog>, is_moving: bool) -> Vec<Request> {
        self.dialog = dialog;
        let mut requests = Vec::new();
        // That dialog shows refusals, and an earlier one is not about its forms.
        if dialog == Some(Dialog::Faults) {
            requests.push(Request::Echo(Echo::Idle));
        }

        // A link to this moment must not go stale while the window is open.
        if matches!(dialog, Some(Dialog::Share(_) | Dialog::Code)) {
            self.plays_on |= is_moving;
            self.shared.copied = None;
            requests.push(Request::Pause);
        } else if take(&mut self.plays_on) {
            requests.push(Request::Play);
        }
        requests.push(Request::Refresh(Changed::Dialog));
        requests
    }

    /// Closes the dialog and the menu, and returns whether playback has waited for that.
    pub(super) fn close(&mut self) -> bool {
        self.dialog = None;
        self.menu = None;
        take(&mut self.plays_on)
    }
}
