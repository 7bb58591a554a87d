//! What a lesson asks of its room.

use super::open::Cue;

pub(crate) enum LessonRequest {
    Follow(Vec<Cue>),
    /// Puts the puzzle's play into the room.
    SetPuzzleUp,
}
