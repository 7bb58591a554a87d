//! A run that waits while a lesson or another run has the room.

use super::run_notes::{Rooms, RunNote};
use crate::message::NodeId;
use crate::page::action::View;
use crate::page::first_minute::path::Path;
use crate::page::subject::Subject;
use crate::runs::session::Session;

pub(super) struct ParkedRun {
    pub(super) session: Session,
    /// What it takes to open it again without the session.
    pub(super) note: RunNote,
    pub(super) rooms: Rooms,
    pub(super) view: View,
    pub(super) selected: Option<NodeId>,
    pub(super) subject: Subject,
    pub(super) is_greeting: bool,
    pub(super) path: Option<Path>,
}
