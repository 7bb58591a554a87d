//! The deadline of `--within`: the nodes have to be right in time after the last fault or request.

use super::{Trial, is_delayed};
use crate::base::time::SimTime;
use crate::experiments::bugs::fairness::has_to_agree;
use crate::experiments::bugs::verdict::{Failure, Symptom};

impl Trial {
    /// Returns the instant from which on all nodes have to be right, once the last command is given.
    pub(super) fn deadline(&self) -> Option<SimTime> {
        let time_limit = self
            .subject
            .time_limit
            .filter(|_| self.was_accepted.len() == self.plan.commands.len())?;
        Some(self.last_disturbance_at + time_limit)
    }

    /// Notes that a fault lasts until the messages that it has delayed arrive.
    pub(super) fn note_delays(&mut self) {
        if self.subject.time_limit.is_some() {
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

    pub(super) fn lateness(&self) -> Option<Failure> {
        let now = self.room.now();
        let is_late = now >= self.deadline()?
            && !self.subject.may_disagree
            && self.room.agreed_at().is_none();
        (is_late && has_to_agree(&self.room))
            .then(|| Symptom::Late(now.since(self.last_disturbance_at)).at(now))
    }
}
