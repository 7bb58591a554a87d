//! The deadline of `--within`: the nodes have to be right in time after the last fault or request.

use super::{SearchRun, is_delayed};
use crate::base::time::SimTime;
use crate::search::fairness::is_agreement_expected;
use crate::search::report::BugKind;
use crate::search::verdict::{Failure, Symptom, Verdict};
use crate::simulation::question::POLL_PERIOD;

/// A run that watches whether the answers stay right does so for this many rounds, divided by the square of the number of its nodes.
const WATCHED_PAIR_ROUNDS: u64 = 800;

/// Whether a run goes on after a missed deadline, to tell nodes that are slow from those that never agree.
#[derive(Debug)]
pub(super) enum Overtime {
    Forbidden,
    Allowed,
    Begun(Failure),
}

impl SearchRun {
    pub(in crate::search) fn allow_overtime(&mut self) {
        self.overtime = Overtime::Allowed;
    }

    /// Holds the verdict on a missed deadline back. It stands in the end, unless the nodes never agree.
    pub(super) fn verdict_after_overtime(&mut self, verdict: Verdict) -> Option<Verdict> {
        match (&self.overtime, verdict) {
            (Overtime::Allowed, Verdict::Failed(late)) if late.kind() == BugKind::Late => {
                self.overtime = Overtime::Begun(late);
                self.subject.agreement_time_limit = None;
                None
            }
            (_, Verdict::Failed(it)) if it.kind().is_standstill() => Some(Verdict::Failed(it)),
            (Overtime::Begun(late), _) => Some(Verdict::Failed(late.clone())),
            (_, verdict) => Some(verdict),
        }
    }

    /// Lets the run end once the nodes agree, without watching whether that lasts.
    pub(in crate::search) fn skip_watch(&mut self) {
        self.subject.must_agreement_last = false;
    }

    /// Returns whether the answers have been watched for long enough after the deadline, if they have to be.
    pub(super) fn has_watched_agreement(&self) -> bool {
        let pair_count = (self.room.members().len() as u64).pow(2).max(4);
        let watch = self.span_of_rounds(WATCHED_PAIR_ROUNDS / pair_count);
        let is_watched = self.subject.must_agreement_last && self.subject.question.is_some();
        let end = self.agreement_deadline().filter(|_| is_watched);
        end.is_none_or(|deadline| self.room.now() >= deadline + watch)
    }

    /// Returns the instant from which on all nodes have to be right, once the last command is given.
    pub(super) fn agreement_deadline(&self) -> Option<SimTime> {
        let time_limit = self
            .subject
            .agreement_time_limit
            .filter(|_| self.command_acceptances.len() == self.plan.commands.len())?;
        Some(self.last_disturbance_at + time_limit)
    }

    /// Notes that a fault lasts until the messages that it has delayed arrive.
    pub(super) fn extend_disturbance_by_delays(&mut self) {
        if self.subject.agreement_time_limit.is_some() {
            let delayed = self
                .room
                .network()
                .flights_unsorted()
                .filter(|flight| is_delayed(flight));
            self.last_disturbance_at = delayed.fold(self.last_disturbance_at, |latest, flight| {
                latest.max(flight.arrives_at)
            });
        }
    }

    /// Returns the failure of a room that does not agree at its deadline, although it could.
    pub(super) fn missed_deadline_failure(&self) -> Option<Failure> {
        let deadline = self.agreement_deadline()?;
        if self.room.now() < deadline || self.subject.may_disagree {
            return None;
        }
        let at = match self.room.agreed_at() {
            None => self.room.now(),
            // They were wrong at the poll before.
            Some(since) if self.subject.must_agreement_last && since > deadline + POLL_PERIOD => {
                SimTime::from_micros(since.as_micros() - POLL_PERIOD.as_micros())
            }
            Some(_) => return None,
        };
        is_agreement_expected(&self.room)
            .then(|| Symptom::Late(at.since(self.last_disturbance_at)).into_failure_at(at))
    }
}
