//! The cases of a room. A case shows the harm that follows if a rule of flooding is off; `case.rs` finds one.
//!
//! This file keeps the case that the visitor has staged, and its *preparations*: the links and settings that it has changed, so that the
//! visitor can take them back.

use std::cell::RefCell;

use super::case::Case;
use crate::analysis::snapshot::Snapshot;
use crate::base::time::SimTime;
use crate::command::{Command, Setting};
use crate::page::room::rehearsal::Rehearsal;
use crate::page::rules::switches::Rule;
use crate::page::subject::prospect::{Dated, refreshed};
use crate::protocol::settings::{DEDUP, GOSSIP, TTL};
use crate::simulation::Simulation;

/// A room without a case is searched again after so many rounds, but no sooner than after this time.
const SEARCH_ROUNDS: u64 = 5;
const SEARCH_MICROS_MIN: u64 = 10_000_000;

/// Whether the last command is a switch whose case can be staged.
#[derive(Clone, Debug)]
pub(crate) enum Staging {
    Now(Rule),
    /// These commands end the room's faults, and flip the switch again.
    AfterRepair(Vec<Command>),
    Impossible,
}

#[derive(Debug, Default)]
pub(crate) struct Cases {
    pub(super) staged: Option<Case>,
    /// The commands with which cases have prepared the room, each with its index in the run. *Undo* may have taken some back.
    pub(super) preparations: Vec<(usize, Command)>,
    staging: RefCell<Option<Dated<Staging>>>,
}

impl Cases {
    /// Finds the case for the last switch, and keeps it as the staged one. The caller gives its commands.
    pub(crate) fn stage(&mut self, run: &Simulation, snapshot: &Snapshot) -> Option<&Case> {
        self.forget_search();
        let case = Case::find(run, snapshot, rule_of_case(run)?)?;
        self.preparations
            .retain(|(index, _)| *index < run.commands().len());
        self.preparations.extend(case.preparations());
        Some(self.staged.insert(case))
    }

    /// Returns the staged case, if its commands are the run's latest.
    pub(crate) fn running_in(&self, run: &Simulation) -> Option<&Case> {
        self.staged.as_ref().filter(|case| case.is_running_in(run))
    }

    /// Returns whether the case of the last switch can be staged. The answer is kept for some rounds, because the search is costly.
    pub(crate) fn staging(&self, run: &Simulation, snapshot: &Snapshot) -> Staging {
        let (Some(rule), Some(switch)) = (rule_of_case(run), run.commands().last()) else {
            return Staging::Impossible;
        };
        let age = run.now().since(switch.moment.at);
        let period =
            age.as_micros() / (SEARCH_ROUNDS * run.round().as_micros()).max(SEARCH_MICROS_MIN);

        refreshed(&self.staging, run, period, |run| {
            match Case::find(run, snapshot, rule) {
                Some(_) => Staging::Now(rule),
                None => repair_for(run, rule, &switch.command)
                    .map_or(Staging::Impossible, Staging::AfterRepair),
            }
        })
    }

    pub(super) fn forget_search(&mut self) {
        *self.staging.get_mut() = None;
    }

    /// Returns the time at which playback should stop, because the next round would wipe the result off the cards.
    pub(crate) fn pause_at(&self, run: &Simulation) -> Option<SimTime> {
        let case = self.running_in(run)?;
        (case.rule == Rule::Version && Rule::Rounds.is_on(run)).then_some(case.result_at)
    }

    /// Returns the indexes of the preparations that a run has.
    pub(super) fn prepared_in(&self, run: &Simulation) -> Vec<usize> {
        let is_in_run = |(index, command): &&(usize, Command)| {
            run.commands()
                .get(*index)
                .is_some_and(|given| given.command == *command)
        };
        Vec::from_iter(
            self.preparations
                .iter()
                .filter(is_in_run)
                .map(|(index, _)| *index),
        )
    }

    /// Returns the commands that take back the preparations that are still in effect.
    pub(crate) fn undoing_commands(&self, run: &Simulation) -> Vec<Command> {
        let prepared = self.prepared_in(run);
        let needed = |&index: &usize| {
            Some(undoing_command(run, index, &prepared))
                .filter(|opposite| is_needed(run, index, opposite))
        };
        prepared.iter().filter_map(needed).collect()
    }
}

/// Returns the rule whose case belongs to the last switch. If both the UUID and the TTL are off, that is the storm of the TTL.
fn rule_of_case(run: &Simulation) -> Option<Rule> {
    let rule = Rule::last_switched(run)?;
    let lacks_both = rule == Rule::Uuid && !rule.is_on(run) && !Rule::Ttl.is_on(run);
    Some(if lacks_both { Rule::Ttl } else { rule })
}

/// Returns the commands that end all faults and repeat a switch, if the rule has a case afterwards.
fn repair_for(run: &Simulation, rule: Rule, switch: &Command) -> Option<Vec<Command>> {
    let mut rehearsal = Rehearsal::of(run);
    rehearsal.end_faults();
    rehearsal.given.first()?;

    // The caption offers the case only while the switch is the last command.
    rehearsal.give(switch.clone());
    Case::find(&rehearsal.run, &rehearsal.snapshot(), rule)?;
    Some(rehearsal.given)
}

/// Returns the command that takes back the preparation at an index of the run. `prepared` has the indexes of all preparations.
fn undoing_command(run: &Simulation, index: usize, prepared: &[usize]) -> Command {
    match &run.commands()[index].command {
        Command::Link(a, b) => Command::Unlink(a.clone(), b.clone()),
        Command::Unlink(a, b) => Command::Link(a.clone(), b.clone()),
        Command::Set(Setting::Number(GOSSIP, _)) => Rule::Rounds.command(run, true),
        Command::Set(Setting::Number(DEDUP, _)) => Rule::Uuid.command(run, true),
        // Any other preparation sets the TTL. It is undone with the visitor's last TTL, not with that of an earlier case.
        _ => {
            let mut earlier = (0..index).rev().filter(|at| !prepared.contains(at));
            let ttl = earlier.find_map(|at| match run.commands()[at].command {
                Command::Set(Setting::Number(TTL, ttl)) => Some(ttl),
                _ => None,
            });
            Command::Set(Setting::Number(TTL, ttl.unwrap_or(TTL.info().usual)))
        }
    }
}

/// Returns whether `opposite`, which takes back the preparation at an index, would still change something.
fn is_needed(run: &Simulation, index: usize, opposite: &Command) -> bool {
    let is_replaced =
        run.commands()[index + 1..]
            .iter()
            .any(|later| match (&later.command, opposite) {
                (Command::Set(a), Command::Set(b)) => a.name() == b.name(),
                (command, opposite) => command == opposite,
            });
    // A node may have left, and nodes change links by themselves.
    let are_linked = |a, b| Some(run.can_tell(run.meant(a)?, run.meant(b)?));
    let has_effect = match opposite {
        Command::Link(a, b) => are_linked(a, b) == Some(false),
        Command::Unlink(a, b) => are_linked(a, b) == Some(true),
        _ => true,
    };
    has_effect && !is_replaced && run.why_not(opposite).is_none()
}
