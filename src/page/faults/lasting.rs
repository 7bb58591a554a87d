//! The faults of the network that last until somebody ends them: each with a short name, and the command that ends it.

use crate::analysis::snapshot::{FAULTS_TOLD_MAX, Fault, Snapshot};
use crate::base::english::capital;
use crate::command::{Command, Scope};
use crate::network::{LinkSelector, LinkSetting};
use crate::page::room::rehearsal::Rehearsal;
use crate::runs::history::History;
use crate::simulation::recording::TimedCommand;

/// A fault as a chip on the picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LastingFault {
    pub label: String,
    pub end: Command,
}

/// Returns the faults of the current run, whose snapshot this is.
pub(crate) fn lasting_faults(history: &History, snapshot: &Snapshot) -> Vec<LastingFault> {
    let of_links = snapshot.faults.iter().enumerate().map(|(index, fault)| {
        // A partition is listed first.
        let is_partition = index == 0 && history.simulation().network().links.cuts.is_partitioned();
        let label = match setting_of_all_links(fault, snapshot) {
            _ if is_partition => "Split".to_owned(),
            Some(setting) => capital(&setting),
            None => fault.what.clone(),
        };
        LastingFault {
            label,
            end: fault.undo.clone(),
        }
    });
    let schedules = snapshot.schedules.iter().map(|schedule| LastingFault {
        label: schedule.plan.to_string(),
        end: Command::end_schedule(schedule.number),
    });
    // Only the first chips are shown. The dialog lists all faults but the latency.
    let latency = chosen_latency(history).into_iter();
    latency.chain(of_links).chain(schedules).collect()
}

/// Returns a plus if a list of so many faults may have been cut short.
pub(crate) fn open_end(fault_count: usize) -> &'static str {
    if fault_count >= FAULTS_TOLD_MAX {
        "+"
    } else {
        ""
    }
}

/// Returns the commands of *Repair everything*. They also bring back the dead and the frozen.
pub(crate) fn repair_commands(history: &History) -> Vec<Command> {
    let mut rehearsal = Rehearsal::of(history.simulation());
    if let Some(latency) = chosen_latency(history) {
        rehearsal.give(latency.end);
    }
    rehearsal.end_faults();
    rehearsal.given
}

/// Returns the setting for all links that a fault consists of, such as `loss 30%`.
fn setting_of_all_links(fault: &Fault, snapshot: &Snapshot) -> Option<String> {
    let Command::Links(removal, Scope::Everywhere) = &fault.undo else {
        return None;
    };
    Some(
        snapshot
            .link_settings
            .on(LinkSelector::Everywhere, removal.verb())
            .to_string(),
    )
}

/// Returns the latency, if the visitor has chosen it. Every room has some latency, so that of a scenario or of a step is no fault.
pub(crate) fn chosen_latency(history: &History) -> Option<LastingFault> {
    let sets_latency = |given: &&TimedCommand| {
        matches!(
            given.command,
            Command::Links(LinkSetting::Latency(_), Scope::Everywhere)
        )
    };
    let alone = history
        .edits()
        .in_force()
        .filter_map(|edit| edit.only_command());
    let mut chosen = Vec::from_iter(alone.filter(sets_latency));
    // A fitted room has the visitor's latency right after its own. Under flooding, only that shows it to be a fitted one.
    let beginning = history.beginning().commands();
    let has_two_in_a_row = beginning
        .windows(2)
        .any(|pair| pair.iter().all(|given| sets_latency(&given)));
    if has_two_in_a_row || history.simulation().chosen_protocol().is_some() {
        chosen.extend(beginning.iter().filter(sets_latency).skip(1));
    }

    // Each choice stands for one command: the room may have an equal one at the same instant.
    let mut is_chosen = |given: &&TimedCommand| {
        let index = chosen.iter().position(|choice| choice == given);
        index.map(|index| chosen.swap_remove(index)).is_some()
    };
    let mut latest_first = history
        .simulation()
        .commands()
        .iter()
        .rev()
        .filter(sets_latency);
    let current = latest_first.next().filter(&mut is_chosen)?;
    let of_room = latest_first.find(|given| !is_chosen(given));
    let usual = Command::Links(LinkSetting::Latency(None), Scope::Everywhere);
    let end = of_room.map_or(usual, |given| given.command.clone());
    (current.command != end).then(|| LastingFault {
        label: capital(&current.command.to_string()),
        end,
    })
}
