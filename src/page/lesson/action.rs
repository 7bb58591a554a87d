//! The actions of lessons and puzzles.

/// An action on the lessons.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum LessonAction {
    /// Opens a lesson of the same series, by its index; without an open lesson, one for newcomers.
    Open(usize),
    /// Opens a real failure, by its index.
    Failure(usize),
    /// Makes a guess, by its index, and starts.
    Guess(usize),
    /// Goes on: starts, plays to the next caption, skips ahead, or opens the next lesson.
    Next,
    /// Takes the last step back.
    Back,
    /// Tries something after the answer, by its index.
    Try(usize),
    /// Closes the lesson and shows its room with all controls.
    Leave,
    /// Opens a built-in puzzle, by its index.
    Puzzle(usize),
    /// Makes a move in a puzzle, by its index among those that can be made now.
    Move(usize),
    /// Plays a puzzle to its end, without another move.
    Finish,
    /// Begins a puzzle again.
    Again,
    /// Shows the last play of a puzzle again.
    Replay,
    /// Shows the next hint of a puzzle, and after the last one a solution.
    Hint,
    /// Opens the same puzzle in its next room.
    AnotherRoom,
    /// Goes to where playback leads. It does nothing once playback is there.
    SkipAhead,
}
