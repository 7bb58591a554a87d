//! The conditions under which the nodes of a room can be expected to agree.

use std::collections::VecDeque;

use crate::command::{Command, NodeRef, Target};
use crate::message::NodeId;
use crate::simulation::{Simulation, Status};

/// The most links between two nodes that have to agree: the exercise's TTL.
pub(super) const HOPS_MAX: u8 = 8;

/// Returns the nodes that are not dead.
pub(super) fn living_nodes(run: &Simulation) -> Vec<NodeId> {
    let members = run.members().iter();
    let living = members.filter(|(_, member)| member.status != Status::Dead);
    living.map(|(id, _)| id).collect()
}

/// Returns whether the faults are over, and a short chain of peers leads from each running node to each other.
pub(super) fn has_to_agree(run: &Simulation) -> bool {
    let nodes = living_nodes(run);
    let reaches_all = |from: &NodeId| {
        let mut unreached: Vec<NodeId> = nodes.iter().copied().filter(|id| id != from).collect();
        let mut frontier = VecDeque::from([(*from, 0)]);
        while let Some((node, hops)) = frontier.pop_front().filter(|(_, hops)| *hops < HOPS_MAX) {
            let peers = unreached.extract_if(.., |peer| run.can_tell(node, *peer));
            frontier.extend(peers.map(|peer| (peer, hops + 1)));
        }
        unreached.is_empty()
    };
    // A node on its own still has to notice that the others are gone.
    let has_something_to_agree_on = nodes.len() > 1 || run.script_question().is_some();
    are_faults_over(run) && has_something_to_agree_on && nodes.iter().all(reaches_all)
}

/// Returns whether each running node is a peer of each other.
pub(super) fn all_know_all(run: &Simulation) -> bool {
    let nodes = living_nodes(run);
    let knows_all = |from: &NodeId| {
        nodes
            .iter()
            .all(|to| from == to || run.can_tell(*from, *to))
    };
    nodes.iter().all(knows_all)
}

/// Returns whether a command is fair to a membership protocol whose nodes join through the first: that node crashes only when all
/// know each other, and nobody joins after that.
pub(super) fn spares_introducer(run: &Simulation, command: &Command) -> bool {
    let Some((introducer, member)) = run.members().iter().next() else {
        return true;
    };
    match command {
        Command::Kill(Target::Node(NodeRef::Port(port))) if introducer.port() == Some(*port) => {
            run.agreed_at().is_some()
        }
        Command::New { .. } => member.status != Status::Dead,
        _ => true,
    }
}

fn are_faults_over(run: &Simulation) -> bool {
    let network = run.network();
    let mut members = run.members().values();
    network.links.is_whole()
        && network.holds().is_empty()
        && run.schedules().all().is_empty()
        && run.settings().repick().is_none()
        && members.all(|member| member.status != Status::Frozen)
}
