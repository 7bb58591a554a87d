//! What is left to say once a move in time has arrived.

use crate::base::time::SimTime;
pub(crate) enum Landing {
    /// A step forward, from a log of this length.
    Step(u64),
    /// A step back, with the sentence about the event that it has undone.
    StepBack(Option<String>),
    /// A mark at this instant, with the sentence about it.
    Mark(SimTime, String),
}
