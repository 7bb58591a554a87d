//! The actions of the menus of scenarios and runs.

use crate::runs::history::RunId;

/// An action on the list of runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum RunAction {
    /// Opens another run.
    Switch(RunId),
    /// Renames the open run.
    Rename(String),
    /// Deletes a run.
    Delete(RunId),
    /// Opens the run that the browser stores under this key.
    BringBack(String),
    /// Opens the run that the browser has stored.
    OpenKept,
    /// Cancels the opening of a run.
    StopOpening,
    /// Lets long work continue without a limit.
    GoOn,
    /// Opens the file picker.
    AskForFile,
    /// Opens a built-in scenario, by its index. During a lesson it closes the lesson and starts the scenario.
    Scenario(usize),
    /// Starts the scenario again with this seed, as typed.
    Seed(String),
    /// Starts the scenario again with a new random seed.
    FreshSeed,
    /// Begins the room again without what the visitor has done.
    StartAfresh,
}
