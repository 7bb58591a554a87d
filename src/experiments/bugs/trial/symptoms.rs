//! The bugs that show in one event.

use super::Trial;
use crate::experiments::bugs::tables::RowChange;
use crate::experiments::bugs::verdict::{Failure, Symptom};
use crate::invariants::Invariant;
use crate::journal::{Entry, EventKind};
use crate::network::Flight;

impl Trial {
    /// Returns the earliest failure since the last step; `wrong_state` is one that was seen during the step.
    pub(super) fn first_failure(&mut self, wrong_state: Option<Failure>) -> Option<Failure> {
        let failures = [
            self.failure_in_new_entries(),
            self.broken_invariant(),
            wrong_state,
            self.too_many_in_flight(),
            self.busy_timers(),
            self.wrong_answer(),
            self.lateness(),
        ];
        failures
            .into_iter()
            .flatten()
            .min_by_key(|failure| failure.at)
    }

    /// Returns a bug that shows only in the nodes' states, and may be gone after the next event.
    pub(super) fn wrong_state(&mut self) -> Option<Failure> {
        let symptom = self.older_row().or_else(|| self.broken_rule())?;
        Some(symptom.at(self.room.now()))
    }

    fn older_row(&mut self) -> Option<Symptom> {
        let mut changes = self.tables.update(&self.room).changes.into_iter();
        changes
            .find(RowChange::is_regression)
            .map(Symptom::OlderRow)
    }

    fn broken_rule(&self) -> Option<Symptom> {
        if self.room.members().is_empty() {
            return None;
        }
        let broken = self.subject.broken_rule(&self.room)?;
        Some(Symptom::BrokenRule(broken.name.clone()))
    }

    /// Returns the earliest breach of a script's invariant, or of the rules of flooding if it claims them.
    fn broken_invariant(&self) -> Option<Failure> {
        self.room.script()?;
        let finding = self.room.broken_invariant();
        let invariant_failure = finding.map(|finding| Symptom::BrokenInvariant.at(finding.at));
        let claim_failures = [Invariant::Ttl, Invariant::Floods]
            .into_iter()
            .filter_map(|rule| {
                let (at, _) = self.room.invariants().standing(rule).violation.as_ref()?;
                Some(Symptom::BrokenClaim(rule).at(*at))
            });
        invariant_failure
            .into_iter()
            .chain(claim_failures)
            .min_by_key(|failure| failure.at)
    }

    /// Returns what the polls of a script's answers have found.
    fn wrong_answer(&self) -> Option<Failure> {
        if let Some(finding) = self.room.answer_mistake() {
            return Some(Symptom::AnswerMistake.at(finding.at));
        }
        let (at, wrong) = self.room.first_bug()?;
        Some(Symptom::ImpossibleAnswer(wrong.clone()).at(*at))
    }

    fn busy_timers(&self) -> Option<Failure> {
        let node = self.room.budget().busy_node?;
        Some(Symptom::BusyTimers(node).at(self.room.now()))
    }

    /// Returns the most messages that one message may cause. Flooding every favourite over every link, with answers, takes half as many,
    /// and a rumor with the highest TTL can cross 255 links.
    pub(super) fn cascade_max(&self) -> u64 {
        300 + 4 * (self.room.members().len() as u64).pow(3)
    }

    /// Finds messages that multiply by way of timers.
    fn too_many_in_flight(&self) -> Option<Failure> {
        let (network, in_flight_max) = (self.room.network(), 20 * self.cascade_max());
        if network.in_flight() as u64 <= in_flight_max {
            return None;
        }
        // Answers come in bursts when a node thaws, and those that multiply are a cascade.
        let is_moving = |flight: &&Flight| {
            flight.parent == 0 && !flight.waits() && !flight.is_touched && !flight.is_held()
        };
        let moving = network.flights_unsorted().filter(is_moving).count() as u64;
        (moving > in_flight_max).then(|| Symptom::TooManyInFlight(moving).at(self.room.now()))
    }

    /// Reads the new entries of the log, and returns a mistake or a cascade among them.
    fn failure_in_new_entries(&mut self) -> Option<Failure> {
        let (cascade_max, mut has_fault) = (self.cascade_max(), false);
        let journal = self.room.simulation.journal();
        for entry in std::mem::replace(&mut self.entries_read, journal.length())..journal.length() {
            let Some(Entry { at, node, what, .. }) = journal.get(entry) else {
                continue;
            };
            match what {
                EventKind::Noted { place: Some(_), .. } => {
                    return Some(Symptom::Mistake { entry }.at(*at));
                }
                EventKind::Lost(..) | EventKind::Duplicated { .. } => {
                    has_fault = true;
                    self.last_disturbance_at = self.last_disturbance_at.max(*at);
                }
                EventKind::Picked { .. } => self.favourites.push((*at, *node)),
                _ => {}
            }
            if let Some(transit) = what.arrival() {
                let first = self.chains.record_arrival(transit.number, transit.parent);
                let caused = self.chains.descendants_of(first);
                if caused > cascade_max {
                    return Some(Symptom::Cascade { first, caused }.at(*at));
                }
            }
        }
        if has_fault {
            self.restart_wait();
        }
        None
    }
}
