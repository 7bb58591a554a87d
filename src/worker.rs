//! The worker's side of long jobs, as text: an order comes in, the outcome of each piece goes out.

use crate::check::safety::SafetyCheck;
use crate::experiments::crowd::Crowds;
use crate::experiments::papers::Papers;
use crate::experiments::protocol_comparison::ProtocolComparison;
use crate::experiments::seeds::BandJob;
use crate::experiments::sweep::SweepJob;
use crate::experiments::what_if::SeedSeries;
use crate::runs::job::{JobRunner, JobSpec};
use crate::runs::room::Room;
use crate::runs::scenario::{SEED, ScenarioFile};
use crate::search::Search;

/// Commands for a run of their own, whose numbers are the only piece: for programs in JavaScript (package/run.mjs).
struct RunJob(String);

impl JobRunner for RunJob {
    /// Returns the numbers of the run as JSON, or an object with the `error`.
    fn make(&self, _: u64) -> String {
        let seed = ScenarioFile::parse(&self.0)
            .ok()
            .and_then(|script| script.seed);
        let mut room = Room::new(seed.unwrap_or(SEED).0);
        let answer = match room.tell(&self.0) {
            Ok(()) => serde_json::to_string(&room.summary()),
            Err(e) => {
                serde_json::to_string(&e.to_string()).map(|why| format!("{{\"error\":{why}}}"))
            }
        };
        answer.expect("BUG: an answer is numbers and texts")
    }
}

/// Prepares the job that an order text describes.
///
/// # Errors
/// One sentence if the text is invalid.
pub(crate) fn job_runner(order: &str) -> Result<Box<dyn JobRunner>, String> {
    fn of<W: JobSpec + 'static>(order: &str) -> Result<Box<dyn JobRunner>, String> {
        Ok(Box::new(W::ordered(order)?))
    }
    let (kind, order) = order.split_once('\n').unwrap_or((order, ""));
    match kind {
        ProtocolComparison::KIND => of::<ProtocolComparison>(order),
        BandJob::KIND => of::<BandJob>(order),
        SeedSeries::KIND => of::<SeedSeries>(order),
        Papers::KIND => of::<Papers>(order),
        SweepJob::KIND => of::<SweepJob>(order),
        SafetyCheck::KIND => of::<SafetyCheck>(order),
        Crowds::KIND => of::<Crowds>(order),
        Search::KIND => of::<Search>(order),
        "run" => Ok(Box::new(RunJob(order.to_owned()))),
        _ => Err(format!("unknown kind of job: {kind}")),
    }
}

#[cfg(test)]
mod tests;
