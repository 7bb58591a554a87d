//! The actions of the time controls.

use crate::base::time::SimTime;

/// An action on the run's time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum TimeAction {
    /// Plays or pauses.
    Toggle,
    /// Plays.
    Play,
    /// Pauses.
    Pause,
    /// Steps one event forward.
    StepEvent,
    /// Steps back by one event or command.
    StepBack,
    /// Steps one round forward.
    StepRound,
    /// Goes back to the beginning of a round.
    RoundBack,
    /// Goes to an instant.
    Seek(SimTime),
    /// Goes to the live edge; from there, to the last planned command.
    SeekLive,
    /// Goes to the next or the previous mark on the strip.
    Mark(Travel),
    /// Undoes the last command.
    Undo,
    /// Redoes it.
    Redo,
    /// Sets a bookmark at this instant, or removes it.
    Bookmark,
    /// Sets the speed, by its index.
    Speed(usize),
    /// Makes playback wait while the user chooses an action in the picture (`true`), or lets it go on.
    Wait(bool),
}

/// A direction in time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Travel {
    /// Forward.
    On,
    /// Backward.
    Back,
}
