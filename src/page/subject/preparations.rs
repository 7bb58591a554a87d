//! What staged cases have changed in a room, and the way back. Both are read from the run's commands, so they outlast a reload.

use crate::command::{Command, Setting};
use crate::page::room::switches::Rule;
use crate::settings::{DEDUP, GOSSIP, SWITCHES, TTL};
use crate::simulation::Simulation;

/// Returns the indexes of the commands with which cases have prepared the room. They stand between a switch and a book that is sent.
fn indexes(run: &Simulation) -> Vec<usize> {
    let mut found = Vec::new();
    let mut commands = run
        .commands()
        .iter()
        .map(|given| &given.command)
        .enumerate()
        .peekable();
    while let Some((_, first)) = commands.next() {
        if !matches!(first, Command::Set(Setting::Number(setting, _)) if SWITCHES.contains(setting))
        {
            continue;
        }

        let mut rest = commands.clone();
        let mut take = |fits: fn(&Command) -> bool| {
            rest.next_if(|(_, command)| fits(command))
                .map(|(index, _)| index)
        };
        let mut changes = Vec::from_iter(take(|it| {
            matches!(it, Command::Set(Setting::Number(GOSSIP, 0)))
        }));
        changes.extend(take(|it| ttl_of(it).is_some()));
        changes.extend(std::iter::from_fn(|| {
            take(|it| matches!(it, Command::Link(..) | Command::Unlink(..)))
        }));
        changes.extend(take(|it| {
            matches!(it, Command::Set(Setting::Number(DEDUP, 1)))
        }));
        if take(|it| matches!(it, Command::Book { .. })).is_some()
            && take(|it| matches!(it, Command::Gossip(_))).is_some()
        {
            found.extend(changes);
        }
    }
    found
}

fn ttl_of(command: &Command) -> Option<u64> {
    match command {
        Command::Set(Setting::Number(TTL, ttl)) => Some(*ttl),
        _ => None,
    }
}

/// Returns the commands that take back the changes that are still in effect, in the order of those changes.
pub(crate) fn opposites(run: &Simulation) -> Vec<Command> {
    let commands = run.commands();
    let prepared = indexes(run);
    let opposite = |&index: &usize| {
        let opposite = match &commands[index].command {
            Command::Link(a, b) => Command::Unlink(a.clone(), b.clone()),
            Command::Unlink(a, b) => Command::Link(a.clone(), b.clone()),
            Command::Set(Setting::Number(GOSSIP, _)) => Rule::Rounds.command(run, true),
            Command::Set(Setting::Number(DEDUP, _)) => Rule::Uuid.command(run, true),
            // The way back leads to the visitor's TTL, not to that of an earlier case.
            _ => {
                let earlier = (0..index).rev().find_map(|at| {
                    ttl_of(&commands[at].command).filter(|_| !prepared.contains(&at))
                });
                Command::Set(Setting::Number(TTL, earlier.unwrap_or(TTL.info().usual)))
            }
        };
        let is_replaced =
            commands[index + 1..]
                .iter()
                .any(|later| match (&later.command, &opposite) {
                    (Command::Set(a), Command::Set(b)) => a.name() == b.name(),
                    (command, opposite) => command == opposite,
                });
        // A node may have left, and nodes change links by themselves.
        let is_needed = match &opposite {
            Command::Link(a, b) => !run.can_tell(run.meant(a)?, run.meant(b)?),
            Command::Unlink(a, b) => run.can_tell(run.meant(a)?, run.meant(b)?),
            _ => true,
        };
        (is_needed && !is_replaced && run.why_not(&opposite).is_none()).then_some(opposite)
    };
    prepared.iter().filter_map(opposite).collect()
}
