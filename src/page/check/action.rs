//! The actions of *Check*.

use crate::check::safety::{Fault, Question};

/// An action on the check of settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum SafetyAction {
    /// Checks a configuration.
    Begin(Question),
    /// Continues (`true`) or stops.
    Run(bool),
    /// Opens a run of that kind with a value, by its index.
    Open(usize, Fault),
    /// Checks a configuration, with the time in which a crash has to be noticed.
    Ask(Question, Option<crate::base::time::Span>),
}
