//! What staged cases have changed in a room, and the way back. Both are read from the run's commands, so they outlast a reload.

use super::{Offer, Situation, Story};
use crate::base::english::{counted, listed};
use crate::command::{Command, Setting};
use crate::page::action::{Action, RoomAction};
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
fn opposites(run: &Simulation) -> Vec<Command> {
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

/// Offers to take all changes back, and to switch some rules on; `None` if there is nothing to do.
pub(super) fn repair(situation: Situation<'_>, rules: &[Rule]) -> Option<Offer> {
    let run = situation.run;
    let mut commands = opposites(run);
    commands.reverse();
    let mut off = Vec::from_iter(rules.iter().copied().filter(|rule| !rule.is_on(run)));
    let label = match (&commands[..], &off[..]) {
        ([], []) => return None,
        ([], [_]) => "Switch the rule on again",
        _ => {
            // These labels promise all rules. The given ones come last, because the caption goes on with the last switch.
            off.splice(0..0, switched_off(situation));
            if commands.iter().all(|it| matches!(it, Command::Set(_))) {
                "Put the rules back"
            } else {
                "Put rules and links back"
            }
        }
    };
    for command in off.into_iter().map(|rule| rule.command(run, true)) {
        commands.retain(|it| *it != command);
        commands.push(command);
    }

    let line = Vec::from_iter(commands.iter().map(Command::to_string)).join("; ");
    Some(Offer {
        label: label.to_owned(),
        action: Action::Room(RoomAction::Try(line)).into(),
    })
}

/// Returns the numbered rules that the visitor has switched off. A room that was set up without rounds stays so.
fn switched_off(situation: Situation<'_>) -> impl Iterator<Item = Rule> {
    let run = situation.run;
    let mut commands = run.commands().iter();
    let last_set = commands
        .rposition(|given| matches!(given.command, Command::Set(Setting::Number(GOSSIP, _))));
    let has_stopped_rounds = last_set.is_some_and(|index| index >= situation.set_up);
    let rules = Rule::NUMBERED.into_iter().filter(|rule| !rule.is_on(run));
    rules.filter(move |rule| *rule != Rule::Rounds || has_stopped_rounds)
}

/// Returns the changes as a list, such as "no rounds and 2 more links"; `None` if there are none.
pub(super) fn in_words(situation: Situation<'_>) -> Option<String> {
    let run = situation.run;
    let mut parts = Vec::new();
    let mut link_count = 0;
    for opposite in opposites(run) {
        match opposite {
            Command::Unlink(..) => link_count += 1,
            Command::Link(a, b) => parts.push(format!(
                "no link between {}",
                situation.names(&[run.meant(&a)?, run.meant(&b)?])
            )),
            Command::Set(Setting::Number(GOSSIP, _)) => parts.push("no rounds".to_owned()),
            Command::Set(Setting::Number(DEDUP, _)) => parts.push("no check of UUIDs".to_owned()),
            _ => parts.extend(
                Rule::Ttl
                    .is_on(run)
                    .then(|| format!("a TTL of {}", run.settings().ttl())),
            ),
        }
    }
    parts.extend((link_count > 0).then(|| counted(link_count, "more link")));
    (!parts.is_empty()).then(|| listed(&parts))
}

/// Adds to a story what earlier cases have left in the room, and the way back.
pub(super) fn remind(situation: Situation<'_>, story: &mut Story) {
    let Some(changes) = in_words(situation) else {
        return;
    };
    format!("{} The room still has {changes}.", story.aside)
        .trim_start()
        .clone_into(&mut story.aside);
    if story.other_offer.is_none() {
        story.other_offer = repair(situation, &[]);
    }
}
