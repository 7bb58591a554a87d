//! Brings the commands of earlier formats up to date, so that they give the same run: recordings 1, and links `w1` and `w2`.
//!
//! In those formats `retry-join` was off by default, and a `protocol` line without `over` chose the default membership. The
//! protocol that a room was about stood alone in its first command, before the pair that ran.

use super::TimedCommand;
use crate::base::time::SimTime;
use crate::command::{Command, Moment, Nemesis, Setting};
use crate::protocol::Layer;
use crate::protocol::ProtocolConfig;
use crate::protocol::guide::Entry;
use crate::protocol::guide::running;
use crate::protocol::settings::RETRY_JOIN;

const ASK_ONCE: Command = Command::Set(Setting::Number(RETRY_JOIN, 0));

/// Migrates the commands that follow those of a scenario. Returns how many it has put in front of them.
pub(crate) fn migrate(scenario: &[Command], commands: &mut Vec<TimedCommand>) -> usize {
    for given in commands.iter_mut() {
        if let Command::Protocol(choice) = &mut given.command {
            *choice = choice.after(&ProtocolConfig::default());
        }
    }

    let own = commands.iter().map(|given| &given.command);
    let ask_once = joins_by_default(scenario.iter().chain(own)).then_some(ASK_ONCE);
    let chosen = chosen_by(commands).filter(|_| scenario.is_empty());
    let chosen = chosen.map(|entry| Command::Set(Setting::Chosen(Some(entry.about.name))));

    let moment = Moment::START;
    let added = Vec::from_iter(
        ask_once
            .into_iter()
            .chain(chosen)
            .map(|command| TimedCommand { moment, command }),
    );
    let count = added.len();
    commands.splice(0..0, added);
    count
}

/// Returns the protocol that the first two commands say the room is about.
fn chosen_by(commands: &[TimedCommand]) -> Option<Entry> {
    let [first, second, ..] = commands else {
        return None;
    };
    let (Command::Protocol(alone), Command::Protocol(_)) = (&first.command, &second.command) else {
        return None;
    };
    let layer = if alone.about().floods {
        Layer::Membership
    } else {
        Layer::Dissemination
    };
    running(alone, layer).filter(|_| second.moment.at == SimTime::ZERO)
}

/// Returns a note if the commands choose the protocol for news that the nodes already run. That lost its state in the earlier formats,
/// and flooding has none.
pub(crate) fn note_on_kept_state<'a>(
    commands: impl Iterator<Item = &'a Command>,
) -> Option<String> {
    let mut running = ProtocolConfig::default();
    let mut has_nodes = false;
    for command in commands {
        has_nodes |= matches!(command, Command::New { .. } | Command::NewMany { .. });
        let Command::Protocol(choice) = command else {
            continue;
        };
        if has_nodes && choice.has_news_protocol_of(&running) && !choice.about().floods {
            let name = choice.about().name;
            return Some(format!(
                "in this run {name} lost its state when it was chosen again, which has been corrected since; it may go differently now"
            ));
        }
        running = *choice;
    }
    None
}

/// Returns whether a command is the one with which a migration gives `retry-join` its former default.
pub(crate) fn is_former_default(given: &TimedCommand) -> bool {
    given.moment.at == SimTime::ZERO && given.command == ASK_ONCE
}

/// Returns whether a node asks an introducer before any command has set `retry-join`.
pub(crate) fn joins_by_default<'a>(commands: impl Iterator<Item = &'a Command>) -> bool {
    let mut has_nodes = false;
    for command in commands {
        if matches!(command, Command::Set(Setting::Number(RETRY_JOIN, _))) {
            return false;
        }
        if is_join(command, has_nodes) {
            return true;
        }
        has_nodes |= matches!(command, Command::New { .. } | Command::NewMany { .. });
    }
    false
}

/// Returns whether a command lets a node ask an introducer, in a room that may have nodes.
fn is_join(command: &Command, has_nodes: bool) -> bool {
    match command {
        Command::Join { .. } | Command::New { join: Some(_), .. } => true,
        Command::NewMany { .. } => has_nodes,
        Command::Nemesis(Nemesis::Every { command, .. }) => is_join(command, true),
        _ => false,
    }
}

#[cfg(test)]
mod tests;
