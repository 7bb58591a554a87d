//! What a script tells the run beside the log: warnings, its broken invariant, and changes of what its nodes believe.

use super::Simulation;
use crate::command::Command;
use crate::message::{BookId, NodeId};
use crate::protocol::script::{CLOCK_CAVEAT, EventReport, Finding, ProtocolStatus};
use crate::simulation::invariants::Invariant;

/// The most warnings that are kept. Later ones come up when these are mended.
const WARNINGS_MAX: usize = 20;

impl Simulation {
    /// Lets later scripts note which of their statements run.
    pub(crate) fn note_reach_of_scripts(&mut self) {
        self.notes_reach = true;
    }

    /// Returns what a command does not do to the script that the nodes run, although one would expect it.
    pub(crate) fn script_caveat(&self, command: &Command) -> Option<&'static str> {
        let runs_script = self.script.is_some() && self.choice.about().is_custom;
        (runs_script && matches!(command, Command::Clock { .. })).then_some(CLOCK_CAVEAT)
    }

    /// Returns the first warning at each place of the latest script, in the order in which they came up.
    pub(crate) fn script_warnings(&self) -> &[Finding] {
        &self.script_warnings
    }

    /// Returns the first time that the latest script's `fn invariant()` did not hold.
    pub(crate) fn broken_invariant(&self) -> Option<&Finding> {
        self.broken_invariant.as_deref()
    }

    /// Returns the status of the script, or of the protocol of another crate.
    pub(crate) fn protocol_status(&self) -> &ProtocolStatus {
        &self.protocol_status
    }

    /// Returns whether the nodes' protocol promises that the TTL falls by one and that no message is passed on twice.
    pub(super) fn claims_flooding(&self) -> bool {
        let script = self.script.as_ref();
        !self.choice.about().is_custom || script.is_none_or(|script| script.claims_flooding())
    }

    /// Notes that a script has broken a rule of flooding that it does not claim.
    #[cold]
    pub(super) fn excuse_script(&mut self, rule: Invariant, what: impl FnOnce() -> String) {
        let because = || {
            format!(
                "{}, and the script does not say const FLOODS = true",
                what()
            )
        };
        self.invariants.excuse(rule, self.network.now(), because);
    }

    /// Takes over what the script has reported during an input to a node.
    pub(super) fn take_event_report(&mut self, node: NodeId, event_report: EventReport) {
        let at = self.now();
        let finding = |mistake| Finding { node, at, mistake };
        for warning in event_report.warnings {
            let known = &mut self.script_warnings;
            let is_new = known
                .iter()
                .all(|earlier| earlier.mistake.place != warning.place);
            if is_new && known.len() < WARNINGS_MAX {
                known.push(finding(warning));
            }
        }
        if let (Some(broken), None) = (event_report.invariant_violation, &self.broken_invariant) {
            self.broken_invariant = Some(Box::new(finding(broken)));
        }
        if let Some(error) = event_report.latest_error {
            self.latest_mistake = Some(error.into());
        }
        if let Some(value) = event_report.request_value {
            self.count_request(node, value);
        }
        for (origin, before) in event_report.previous_rows {
            let source = self.members.get(origin).filter(|_| !self.is_recounting);
            let Some((book, version)) =
                source.map(|member| (member.node.favourite(), member.node.version()))
            else {
                continue;
            };
            let held = before.is_some_and(|row| row.is(version, book));
            match (held, self.holds_newest(node, origin)) {
                (false, true) if book != BookId::GONE => {
                    self.coverage.learned(origin, at);
                    self.book_costs.note_hearing(origin, version);
                }
                (held, holds) if held != holds => self.recount(origin),
                _ => {}
            }
        }
    }
}
