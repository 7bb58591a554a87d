//! The question of *Check*, and the work on it.

use crate::check::safety::{Question, SafetyCheck};
use crate::check::systems::Configuration;
use crate::runs::job::Job;

/// The state of *Check*.
#[derive(Debug, Default)]
pub(crate) struct CheckPageState {
    /// The question.
    pub question: Question,
    /// The URL of a link to the question.
    pub address: String,
    /// The configuration that was read from the question's text.
    pub read: Option<Configuration>,
    /// The error: a sentence without a full stop.
    pub trouble: Option<String>,
    /// The check, with its results so far.
    pub job: Option<Job<SafetyCheck>>,
}
