//! The commands that the page adds to one that creates nodes, so that the newcomers get in.

use crate::analysis::joining::is_join_one_way;
use crate::command::{Command, NodeRef};
use crate::message::NodeId;
use crate::page::room::sides::partition;
use crate::protocol::guide::Wiring;
use crate::simulation::{Simulation, Status};

/// Returns the commands that add the same nodes as a command, and also put them on their introducer's side of a split, or link it back to
/// them. `grown` is the room after that command. Returns `None` if the command needs no help.
pub(crate) fn welcome(grown: &Simulation, command: &Command) -> Option<Vec<Command>> {
    let ids = grown.members().ids();
    let count = match command {
        Command::NewMany { count, .. } => *count as usize,
        _ => 1,
    };
    let newcomers = &ids[ids.len() - count..];
    let first = newcomers[0];
    let introducer = grown.members().get(first)?.node.introducer()?;
    let by_name = |id| grown.directory().by_name(id);

    let mut commands = vec![command.clone()];
    let cuts = &grown.network().links.cuts;
    if cuts.group(first) != cuts.group(introducer) {
        let ports: Vec<u16> = ids.iter().map(|id| id.port()).collect::<Option<_>>()?;
        let sides = ids.iter().map(|id| {
            cuts.group(if newcomers.contains(id) {
                introducer
            } else {
                *id
            })
        });
        let split = partition(&ports, &Vec::from_iter(sides)).ok()?;

        // A single node asks only after it has changed sides.
        let new = match command.clone() {
            Command::New {
                name, port, book, ..
            } => Command::New {
                name,
                port,
                book,
                join: None,
            },
            _ if count == 1 => Command::New {
                name: grown.directory().label(first).to_string(),
                port: None,
                book: None,
                join: None,
            },
            many => many,
        };
        let join = Command::Join {
            node: by_name(first),
            introducer: by_name(introducer),
        };
        commands = vec![new, split, join];
    }
    let mut peers = if count == 1 {
        peers_of_newcomer(grown, first)
    } else {
        Vec::new()
    };
    if is_join_one_way(grown.choice()) && !peers.contains(&introducer) {
        peers.push(introducer);
    }
    if !peers.is_empty() {
        let peers = NodeRef::all_of(peers.into_iter().map(by_name));
        commands.push(Command::Link(by_name(first), peers));
    }
    (commands.len() > 1).then_some(commands)
}

/// Returns the nodes that a newcomer has to be linked to, because its protocols would never introduce them.
fn peers_of_newcomer(run: &Simulation, newcomer: NodeId) -> Vec<NodeId> {
    let config = run.choice();
    let chooses_peers = config.knows_everybody()
        || config.learns_peers()
        || config.about_membership().has_partial_views();
    let Some(entry) = run.chosen_protocol().filter(|_| !chooses_peers) else {
        return Vec::new();
    };

    let others =
        run.ids_where(|member| member.status != Status::Dead && member.node.id() != newcomer);
    let wanted = match (entry.guide.fit)(others.len() + 1).wiring {
        Wiring::Cluster => 0,
        Wiring::Ring => 1,
        Wiring::Shortcuts(count) => 1 + count,
        Wiring::Complete => others.len(),
    };
    let step = (others.len() / wanted.max(1)).max(1);
    others
        .into_iter()
        .rev()
        .step_by(step)
        .take(wanted)
        .collect()
}
