//! The data that the page hands to dialogs, panels and the screens of experiments.

use std::rc::Rc;

use crate::analysis::snapshot::{FlightRow, LogRow, NodeView, TrafficView};
use crate::analysis::why::Answer;
use crate::base::rng::Seed;
use crate::base::time::SimTime;
use crate::check::safety::{Question, SafetyCheck};
use crate::check::systems::Configuration;
use crate::command::Command;
use crate::experiments::crowd::Crowds;
use crate::experiments::sweep::{Gauge, SweepJob};
use crate::runs::history::CheckpointUsage;
use crate::runs::job::Job;
use crate::runs::timeline::RunRow;

/// The data of the dialog *Share*.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct ShareData {
    /// The link as a full address.
    pub address: String,
    /// The embed code: HTML that shows the run in another page.
    pub frame: String,
    /// Some lines of the scenario have no time yet, so the link leaves them out.
    pub is_open_ended: bool,
    /// The run is compared with another, which the link leaves out.
    pub is_beside_another: bool,
    /// The result of copying, once something was copied.
    pub copied: Option<Result<(), ()>>,
}

/// The data of the inspector's panels and of the menu of runs, computed only while they are open.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct PanelData {
    /// The selected node in full.
    pub detail: Option<Rc<NodeView>>,
    /// The answer to why a node knows something, or does not, if that was asked.
    pub answer: Option<Rc<Answer>>,
    /// The log, latest first.
    pub log: Rc<Vec<Rc<LogRow>>>,
    /// The number of new entries that the paused log does not show yet.
    pub log_held_back: u64,
    /// There are older entries to show.
    pub log_has_more: bool,
    /// The number of old entries that were dropped because the log is bounded.
    pub log_dropped: u64,
    /// The messages in flight.
    pub flights: Rc<Vec<FlightRow>>,
    /// The number of all messages in flight, before the filter and the limit on rows.
    pub flights_total: usize,
    /// The traffic of the run, in messages and bytes.
    pub budget: Option<Rc<TrafficView>>,
    /// The memory that the checkpoints for going back use, and the bytes that the whole page uses.
    pub held: Option<(CheckpointUsage, u64)>,
    /// The runs stored by the browser: key and title.
    pub kept: Rc<Vec<(String, String)>>,
    /// The number of stored runs that need a newer version of Watercooler.
    pub kept_newer: usize,
    /// The browser cannot store runs.
    pub is_storage_refused: bool,
    /// The runs of this session.
    pub runs: Rc<Vec<RunRow>>,
}

/// The status of the runs with other seeds, which give the chart its band.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum SeedRunsStatus {
    /// Not requested.
    #[default]
    None,
    /// Running; this many are done.
    Going(u64),
    /// Stopped after this many; they can continue.
    Stopped(u64),
    /// All done.
    Done,
    /// Not possible, with the reason.
    Refused(String),
}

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
