//! Whether news gets farther than its TTL would take it, because nodes have added peers by themselves.

use crate::command::{Command, Setting};
use crate::message::NodeId;
use crate::protocol::settings::{EXPIRE, FORWARD, TTL};
use crate::simulation::{Simulation, Tellers, Ways};

/// The most nodes of a room that is built a second time, to find its first links.
const NODES_MAX: usize = 64;

/// A node whose books profit from added peers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Shortcut {
    pub origin: NodeId,
    /// The nodes within its TTL over the links that commands have made, itself included.
    pub first_reach: usize,
}

/// Returns all such nodes, in a room whose TTL a command has set. Where nodes have joined, added peers surprise nobody.
pub(super) fn shortcuts(run: &Simulation) -> Vec<Shortcut> {
    let commands = || run.commands().iter().map(|given| &given.command);
    let is_limited = run.choice().about().floods
        && run.choice().learns_peers()
        && ![EXPIRE, FORWARD]
            .into_iter()
            .any(|switch| run.is_switched_off(switch))
        && commands().any(|command| matches!(command, Command::Set(Setting::Number(TTL, _))));
    if !is_limited || run.directory().ever() > NODES_MAX {
        return Vec::new();
    }

    // No time passes in the copy, so no node hears of another.
    let mut built = Simulation::new(run.seed());
    for command in commands() {
        let is_same_room = match command {
            Command::Protocol(config) => config.learns_peers(),
            Command::Join { .. } | Command::Script { .. } => false,
            Command::New { .. }
            | Command::NewMany { .. }
            | Command::Remove(_)
            | Command::Link(..)
            | Command::Unlink(..)
            | Command::Set(_) => built.apply(command).is_ok(),
            _ => true,
        };
        if !is_same_room {
            return Vec::new();
        }
    }
    if built.members().ids() != run.members().ids() || built.pending_joins().next().is_some() {
        return Vec::new();
    }

    let pairs = reaches(&built).into_iter().zip(reaches(run));
    let widened = run
        .members()
        .ids()
        .iter()
        .zip(pairs)
        .filter(|(_, (first, present))| first < present);
    widened
        .map(|(&origin, (first_reach, _))| Shortcut {
            origin,
            first_reach,
        })
        .collect()
}

/// Returns the number of nodes within the TTL of each node.
fn reaches(run: &Simulation) -> Vec<usize> {
    let ways = Ways::to_peers(run);
    let ttl = u32::from(run.settings().ttl());
    let reach = |at| {
        ways.distances(&Tellers::these(run, vec![at]))
            .into_iter()
            .flatten()
            .filter(|hops| *hops <= ttl)
            .count()
    };
    (0..run.members().len()).map(reach).collect()
}
