//! The deadline of `--within`: the nodes have to be right in time after the last fault or request.

use super::{Trial, is_delayed};
use crate::base::time::SimTime;
use crate::experiments::bugs::fairness::is_agreement_expected;
use crate::experiments::bugs::verdict::{Failure, Symptom};

impl Trial {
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
        let now = self.room.now();
        let is_late = now >= self.agreement_deadline()?
            && !self.subject.may_disagree
            && self.room.agreed_at().is_none();
        (is_late && is_agreement_expected(&self.room))
            .then(|| Symptom::Late(now.since(self.last_disturbance_at)).into_failure_at(now))
    }
}
