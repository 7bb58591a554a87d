//! What a lesson asks of its room, and of its plan.

use crate::page::lesson::open::Cue;
use crate::teaching::lesson::rooms::PuzzleRoom;

pub(crate) enum LessonRequest {
    Follow(Vec<Cue>),
    /// Puts the puzzle's play into the room.
    SetPuzzleUp,
    /// Shows the mistakes of the file that has just been opened.
    ShowProblems(Vec<String>),
    /// Keeps the moves that have won a built-in puzzle.
    KeepWin(PuzzleRoom, String),
}
