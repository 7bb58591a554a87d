//! The state of the pages of the crowd and of a sweep.

use crate::base::rng::Seed;
use crate::base::time::SimTime;
use crate::command::Command;
use crate::experiments::crowd::Crowds;
use crate::experiments::sweep::{Gauge, SweepJob};
use crate::runs::job::Job;

/// The state of the crowd's page.
#[derive(Debug, Default)]
pub(crate) struct CrowdPageState {
    /// The three rooms, with their results so far.
    pub job: Option<Job<Crowds>>,
}

/// The sweep that Experiments offers, and that the form has at first.
pub(crate) const EXAMPLE_SWEEP: &str = "loss 0%..80% by 20%, ttl 1..4, seeds 20";

/// The state of the sweep's page.
#[derive(Debug)]
pub(crate) struct SweepPageState {
    /// The settings to vary, as written after the word `sweep`.
    pub text: String,
    /// The error in the text: a sentence without a full stop.
    pub trouble: Option<String>,
    /// The sweep, with its results so far.
    pub job: Option<Job<SweepJob>>,
    /// The address of a link to the sweep.
    pub address: String,
    /// Whether the sweep is repeated with ever smaller steps until the limit is found.
    pub finds: bool,
    /// The gauge whose results are shown.
    pub outcome: Gauge,
    pub of: SweptRoom,
}

/// The seed and the timed commands of the room that a sweep is over.
pub(crate) type SweptRoom = (Seed, Vec<(SimTime, Command)>);

impl Default for SweepPageState {
    fn default() -> Self {
        Self {
            text: EXAMPLE_SWEEP.to_owned(),
            trouble: None,
            job: None,
            finds: false,
            address: String::new(),
            outcome: Gauge::Share,
            of: (Seed(0), Vec::new()),
        }
    }
}
