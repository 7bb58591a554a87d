//! What lies above a screen: a dialog, a node's menu, or an open message.

use std::mem::take;
use std::rc::Rc;

use super::state::Revision;
use crate::page::action::{Dialog, MenuAt, Place};
use crate::page::experiment::ExperimentPage;
use crate::page::message::{MessageView, Opening};
use crate::page::panels::ShareData;
use crate::page::route::Route;
use crate::page::screens::Request;
use crate::scenario::link::Extent;

/// The message whose panel is open.
pub(crate) struct OpenMessage {
    pub opening: Opening,
    pub view: Rc<MessageView>,
    /// The state of the run that the view is of.
    pub(super) revision: Revision,
}

/// A dialog above a screen. The screens themselves are [`Route`]s.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Modal {
    Display,
    Share(Extent),
    /// The QR code of the link.
    Code,
    Protocol,
    Faults,
    /// The help, or that on one command.
    Help(Option<&'static str>),
    Commands,
}

/// The open menu or window.
#[derive(Default)]
pub(crate) struct Overlays {
    pub menu: Option<MenuAt>,
    pub message: Option<OpenMessage>,
    pub dialog: Option<Modal>,
    /// Whether playback resumes when the window that paused it is closed.
    plays_on: bool,
    pub shared: ShareData,
}

impl Overlays {
    /// Returns whether a dialog or a menu takes the keys.
    pub(super) fn cover_page(&self) -> bool {
        self.dialog.is_some() || self.menu.is_some()
    }

    /// Opens a dialog, or closes the open one. Some of the released dialogs have become screens.
    pub(super) fn update(&mut self, dialog: Option<Dialog>, is_moving: bool) -> Option<Request> {
        self.dialog = match dialog {
            None => None,
            Some(Dialog::Display) => Some(Modal::Display),
            Some(Dialog::Share(extent)) => Some(Modal::Share(extent)),
            Some(Dialog::Code) => Some(Modal::Code),
            Some(Dialog::Protocol) => Some(Modal::Protocol),
            Some(Dialog::Help(verb)) => Some(Modal::Help(verb)),
            Some(Dialog::Commands) => Some(Modal::Commands),
            Some(Dialog::Safety) => return Some(Request::Go(Place::Check.into())),
            Some(experiment) => {
                return Some(Request::Go(Route::Experiment(ExperimentPage::of(
                    experiment,
                )?)));
            }
        };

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
