//! A stored run on its way back into the room.

use crate::page::undo::notes::StoredAt;
use crate::runs::storage::SavedRun;

/// A stored run that is being restored.
pub(crate) struct Returning {
    pub kept: SavedRun,
    /// Its place, if this tab has stored it.
    pub stored_at: Option<StoredAt>,
    /// The message for when it is open.
    pub what: &'static str,
}
