//! The bugs that show in one event.

use super::SearchRun;
use crate::network::Flight;
use crate::search::tables::RowChange;
use crate::search::verdict::{Failure, Symptom};
use crate::simulation::invariants::Invariant;
use crate::simulation::journal::{Entry, EventKind};

impl SearchRun {
    /// Returns the earliest failure since the last slice; `state_failure` is one that was seen during the slice.
    pub(super) fn first_failure(&mut self, state_failure: Option<Failure>) -> Option<Failure> {
        let failures = [
            self.process_new_entries(),
            self.earliest_invariant_failure(),
            state_failure,
            self.in_flight_limit_failure(),
            self.busy_timers_failure(),
            self.answer_mistake_or_impossible_answer(),
            self.missed_deadline_failure(),
        ];
        failures
            .into_iter()
            .flatten()
            .min_by_key(|failure| failure.at)
    }

    /// Returns a bug that shows only in the nodes' states, and may be gone after the next event.
    pub(super) fn check_states(&mut self) -> Option<Failure> {
        let symptom = self
            .update_tables_and_find_older_row()
            .or_else(|| self.broken_rust_rule())?;
        Some(symptom.into_failure_at(self.room.now()))
    }

    fn update_tables_and_find_older_row(&mut self) -> Option<Symptom> {
        let mut changes = self.tables.update(&self.room).changes.into_iter();
        changes
            .find(RowChange::is_older_version)
            .map(Symptom::OlderVersion)
    }

    fn broken_rust_rule(&self) -> Option<Symptom> {
        // A rule is about nodes, and the first commands come before there are any.
        if self.room.members().is_empty() {
            return None;
        }
        let rule = self.subject.broken_rule(&self.room)?;
        Some(Symptom::BrokenRustRule(rule.name.clone()))
    }

    /// Returns the earliest breach of a script's invariant, or of the rules of flooding if it claims them.
    fn earliest_invariant_failure(&self) -> Option<Failure> {
        self.room.script()?;
        let finding = self.room.broken_invariant();
        let script_failure =
            finding.map(|finding| Symptom::BrokenScriptInvariant.into_failure_at(finding.at));
        let flooding_failures =
            [Invariant::Ttl, Invariant::Floods]
                .into_iter()
                .filter_map(|rule| {
                    let (at, _) = self.room.invariants().standing(rule).violation.as_ref()?;
                    Some(Symptom::BrokenFloodingRule(rule).into_failure_at(*at))
                });
        script_failure
            .into_iter()
            .chain(flooding_failures)
            .min_by_key(|failure| failure.at)
    }

    /// Returns what the polls of a script's answers have found.
    fn answer_mistake_or_impossible_answer(&self) -> Option<Failure> {
        if let Some(finding) = self.room.answer_mistake() {
            return Some(Symptom::AnswerMistake.into_failure_at(finding.at));
        }
        let (at, wrong_answer) = self.room.first_bug()?;
        Some(Symptom::ImpossibleAnswer(wrong_answer.clone()).into_failure_at(*at))
    }

    fn busy_timers_failure(&self) -> Option<Failure> {
        let node = self.room.protocol_status().busy_node?;
        Some(Symptom::BusyTimers(node).into_failure_at(self.room.now()))
    }

    /// Returns the most messages that one message may cause. Flooding every favourite over every link, with replies, takes 2n³, which is
    /// doubled for a margin. The constant allows for one rumor with the highest TTL, 255.
    pub(super) fn cascade_max(&self) -> u64 {
        300 + 4 * (self.room.members().len() as u64).pow(3)
    }

    /// Finds messages that multiply by way of timers.
    fn in_flight_limit_failure(&self) -> Option<Failure> {
        let network = self.room.network();
        let in_flight_max = 20 * self.cascade_max();
        if network.in_flight() as u64 <= in_flight_max {
            return None;
        }
        // Replies do not count: they come in bursts when a node thaws, and those that multiply are found as a cascade.
        let is_undisturbed_timer_message = |flight: &&Flight| {
            flight.parent == 0 && !flight.waits() && !flight.is_touched && !flight.is_held()
        };
        let timer_message_count = network
            .flights_unsorted()
            .filter(is_undisturbed_timer_message)
            .count() as u64;
        (timer_message_count > in_flight_max)
            .then(|| Symptom::TooManyInFlight(timer_message_count).into_failure_at(self.room.now()))
    }

    /// Reads the new entries of the log, notes their faults and favourites, and returns a mistake or a cascade among them.
    fn process_new_entries(&mut self) -> Option<Failure> {
        let cascade_max = self.cascade_max();
        let mut has_fault = false;
        let journal = self.room.simulation.journal();
        for entry_number in
            std::mem::replace(&mut self.journal_entries_read, journal.length())..journal.length()
        {
            let Some(Entry { at, node, what, .. }) = journal.get(entry_number) else {
                continue;
            };
            match what {
                EventKind::Noted { place: Some(_), .. } => {
                    return Some(Symptom::Mistake { entry_number }.into_failure_at(*at));
                }
                EventKind::Lost(..) | EventKind::Duplicated { .. } => {
                    has_fault = true;
                    self.last_disturbance_at = self.last_disturbance_at.max(*at);
                }
                EventKind::Picked { .. } => self.favourite_picks.push((*at, *node)),
                _ => {}
            }
            if let Some(transit) = what.arrival() {
                let root_number = self.chains.record_arrival(transit.number, transit.parent);
                let caused_count = self.chains.caused_count_of(root_number);
                if caused_count > cascade_max {
                    return Some(
                        Symptom::Cascade {
                            root_number,
                            caused_count,
                        }
                        .into_failure_at(*at),
                    );
                }
            }
        }
        if has_fault {
            self.restart_wait();
        }
        None
    }
}
