//! How much a run records and checks.

/// The bookkeeping of a run. Each mode does less than the one before it; the events are the same in all.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum RunMode {
    /// The whole log, the fingerprint and the invariants.
    Full,
    /// Only failures and opinions are logged, which leaves memory for a node on every port.
    WithoutLog,
    /// One run of a series, without a fingerprint. Its measures and invariants are read.
    MeasuredAndChecked,
    /// One run of a series, of which only the measures are read.
    Measured,
}

impl RunMode {
    /// Returns whether the run may have a [crowd](crate::command::CROWD_MAX) of nodes.
    pub(super) fn allows_crowd(self) -> bool {
        self >= Self::WithoutLog
    }

    /// Returns whether the run keeps no fingerprint.
    pub(super) fn is_only_measured(self) -> bool {
        self >= Self::MeasuredAndChecked
    }

    /// Returns whether the invariants are checked for each message.
    pub(super) fn is_checked(self) -> bool {
        self < Self::Measured
    }
}
