//! Brings the commands of earlier formats up to date, so that they give the same run: recordings 1, and links `w1` and `w2`.
//!
//! In those formats `retry-join` was off by default, and a `protocol` line without `over` chose the default membership.

use super::TimedCommand;
use crate::base::time::SimTime;
use crate::command::{Command, Moment, Nemesis, Setting};
use crate::protocol::ProtocolConfig;
use crate::settings::RETRY_JOIN;

const ASK_ONCE: Command = Command::Set(Setting::Number(RETRY_JOIN, 0));

/// Migrates the commands that follow those of a scenario. Returns whether it has put one more in front of them.
pub(crate) fn migrate(scenario: &[Command], commands: &mut Vec<TimedCommand>) -> bool {
    for given in commands.iter_mut() {
        if let Command::Protocol(choice) = &mut given.command {
            *choice = choice.after(&ProtocolConfig::default());
        }
    }

    let own = commands.iter().map(|given| &given.command);
    let is_needed = joins_by_default(scenario.iter().chain(own));
    if is_needed {
        let ask_once = TimedCommand {
            moment: Moment::START,
            command: ASK_ONCE,
        };
        commands.insert(0, ask_once);
    }
    is_needed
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

/// Returns whether a command is the one that a migration adds.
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
