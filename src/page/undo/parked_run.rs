//! A run that waits while a lesson or another run has the room.

use crate::message::NodeId;
use crate::page::action::View;
use crate::page::first_minute::path::Path;
use crate::page::subject::Subject;
use crate::page::undo::notes::{Rooms, RunNote};
use crate::runs::session::Session;

pub(crate) struct ParkedRun {
    pub session: Session,
    /// What it takes to open it again without the session.
    pub note: RunNote,
    pub rooms: Rooms,
    pub view: View,
    pub selected: Option<NodeId>,
    pub subject: Subject,
    pub is_greeting: bool,
    pub path: Option<Path>,
}
