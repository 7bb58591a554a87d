//! The actions of the experiments.

use crate::experiments::crowd::CrowdConditions;
use crate::experiments::sweep::Gauge;

/// An action on the published results.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PapersAction {
    /// Starts this table, by its index.
    Choose(usize),
    /// Continues (`true`) or stops.
    Run(bool),
    /// Opens one run of this row.
    Open(usize),
}

/// An action on the comparison of all protocols.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ContestAction {
    /// Continues (`true`) or stops.
    Run(bool),
    /// Compares the open run with the run under this protocol, by its index.
    Open(usize),
    /// Starts again, in the room without its lasting faults.
    WithoutFaults,
}

/// An action on a sweep.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum SweepAction {
    /// Starts a sweep, written as after the word `sweep`.
    Begin(String),
    /// Narrows the search for the threshold.
    Find,
    /// Continues (`true`) or stops.
    Run(bool),
    /// Shows this result.
    Show(Gauge),
    /// Opens one run of a point, by its number.
    Open(u64),
    /// Starts again, in the room without its lasting faults.
    WithoutFaults,
}

/// An action in the window of the crowds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CrowdAction {
    /// Simulates the three rooms.
    Begin(CrowdConditions),
    /// Opens one of them, by its index.
    Open(usize),
}
