//! The case that the visitor has staged, and whether the last switch of a rule has one.

use std::cell::RefCell;

use super::case::Case;
use crate::base::time::SimTime;
use crate::display::snapshot::Snapshot;
use crate::page::room::prospect::{Dated, refreshed};
use crate::page::room::switches::Rule;
use crate::simulation::Simulation;

/// A room without a case is searched again after so many rounds, but no sooner than after this time.
const SEARCH_ROUNDS: u64 = 5;
const SEARCH_MICROS_MIN: u64 = 10_000_000;

#[derive(Debug, Default)]
pub(crate) struct Cases {
    staged: Option<Case>,
    is_possible: RefCell<Option<Dated<bool>>>,
}

impl Cases {
    /// Finds the case for the last switch, and keeps it as the staged one. The caller gives its commands.
    pub(crate) fn stage(&mut self, run: &Simulation, snapshot: &Snapshot) -> Option<&Case> {
        self.forget_search();
        let case = Case::find(run, snapshot, rule_of_case(run)?)?;
        Some(self.staged.insert(case))
    }

    /// Returns the staged case, while the run has had its commands and no later ones.
    pub(crate) fn running_in(&self, run: &Simulation) -> Option<&Case> {
        self.staged.as_ref().filter(|case| case.is_running_in(run))
    }

    /// Returns the rule whose case can be staged now; `None` if the last command is no switch, or the room would not show the harm.
    pub(crate) fn stageable(&self, run: &Simulation, snapshot: &Snapshot) -> Option<Rule> {
        let rule = rule_of_case(run)?;
        let age = run.now().since(run.commands().last()?.moment.at);
        let period =
            age.as_micros() / (SEARCH_ROUNDS * run.round().as_micros()).max(SEARCH_MICROS_MIN);
        let is_possible = refreshed(&self.is_possible, run, period, |run| {
            Case::find(run, snapshot, rule).is_some()
        });
        is_possible.then_some(rule)
    }

    pub(super) fn forget_search(&mut self) {
        *self.is_possible.get_mut() = None;
    }

    /// Returns the time at which playback should stop, because the next round would wipe the result off the cards.
    pub(crate) fn pause_at(&self, run: &Simulation) -> Option<SimTime> {
        let case = self.running_in(run)?;
        (case.rule == Rule::Version && Rule::Rounds.is_on(run)).then_some(case.result_at)
    }
}

/// Returns the rule whose case belongs to the last switch. Without the UUID and the TTL, either leads to the storm.
fn rule_of_case(run: &Simulation) -> Option<Rule> {
    let rule = Rule::last_switched(run)?;
    let lacks_both = rule == Rule::Uuid && !rule.is_on(run) && !Rule::Ttl.is_on(run);
    Some(if lacks_both { Rule::Ttl } else { rule })
}
