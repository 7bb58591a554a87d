//! A state of a run, by which the page notices that a command was given.

use crate::runs::history::RunId;
use crate::runs::session::Session;

/// A run with a number of commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Revision {
    run: RunId,
    commands: usize,
}

impl Revision {
    /// Returns the current run with its number of commands so far.
    pub(crate) fn of(session: &Session) -> Self {
        Self {
            run: session.history.current().id,
            commands: session.run().commands().len(),
        }
    }

    /// Returns the current run with the number of all its commands, including those after the current position.
    pub(crate) fn of_whole_run(session: &Session) -> Self {
        let run = session.history.current();
        Self {
            run: run.id,
            commands: run.live().commands().len() + run.left(),
        }
    }
}
