//! The comparison of all protocols as it was released: the outcomes of its pieces have no cost.

use crate::analysis::rumor_metrics::RumorMetrics;
use crate::experiments::job::JobSpec;
use crate::experiments::protocol_comparison::{
    Candidate, CandidateRun, Measured, ProtocolComparison,
};
use crate::recording::Recording;

/// The protocols, in the order in which they run, and the room.
#[derive(Debug)]
pub struct Contest(pub(super) ProtocolComparison);

impl Contest {
    /// Starts a comparison in a recorded room: first the room's own protocol, then all others that gossip favourites.
    #[must_use]
    pub fn of(room: Recording) -> Self {
        Self(ProtocolComparison::of(room))
    }

    /// Returns the protocols, in the order in which they run.
    #[must_use]
    pub fn entrants(&self) -> &[Candidate] {
        self.0.entrants()
    }
}

impl JobSpec for Contest {
    const KIND: &'static str = ProtocolComparison::KIND;
    type Piece = CandidateRun;
    type Outcome = (RumorMetrics, bool);

    fn order(&self) -> String {
        self.0.order()
    }

    fn ordered(order: &str) -> Result<Self, String> {
        ProtocolComparison::ordered(order).map(Self)
    }

    fn needs(&self, number: u64) -> bool {
        self.0.needs(number)
    }

    fn begin(&self, number: u64) -> CandidateRun {
        self.0.begin(number)
    }

    fn go_on(&self, piece: &mut CandidateRun) -> Option<Self::Outcome> {
        let (measured, was_stopped) = self.0.go_on(piece)?;
        Some((measured.figures, was_stopped))
    }

    fn take(&mut self, (figures, was_stopped): Self::Outcome) {
        self.0.take((
            Measured {
                figures,
                cost: None,
            },
            was_stopped,
        ));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::experiments::job::{AnyJob as _, Job, JobRunner as _};
    use crate::test_support::played;

    #[test]
    fn it_takes_the_outcomes_of_todays_workers() {
        let mut job = Job::of(Contest::of(played("new 3").recording()));
        let outcome = job.work.0.make(0);
        job.bring(0, &outcome).expect(&outcome);
        assert_eq!(job.work.entrants()[0].figures.map(|it| it.up), Some(3));
    }
}
