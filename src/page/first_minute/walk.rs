//! The stages of a step on the path. The root grants the requests of one before the next begins.

use super::action::PathAction;
use crate::command::Command;

pub(crate) enum Walk {
    /// The room has the size for the step.
    Begin {
        action: PathAction,
        has_shrunk: bool,
    },
    /// The step's commands were given to a run that had so many `before`.
    End {
        commands: Vec<Command>,
        before: usize,
        has_shrunk: bool,
    },
}
