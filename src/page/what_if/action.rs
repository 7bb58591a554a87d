//! The actions of the view *What if*.

use crate::runs::history::RunId;

/// An action of the view *What if*.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum WhatIfAction {
    Open,
    /// Opens the view with the question about the number in the rules that has this label.
    AskAbout(&'static str),
    /// Asks the question at an index.
    Ask(usize),
    /// Asks about its variant at an index.
    Choose(usize),
    /// Opens the view with the question about these typed commands.
    Type(String),
    /// Asks under the danger of the number, or else in the room as it is.
    Stage(bool),
    /// Stops the work, or goes on with it.
    Run(bool),
    Replay,
    /// Opens the run with this number in the series.
    OpenRun(u64),
    /// Makes the changed room the visitor's own.
    Keep,
    /// Compares the open run with another.
    Compare(RunId),
}
