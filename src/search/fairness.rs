//! The conditions under which the nodes of a room can be expected to agree.

use std::collections::VecDeque;

use crate::command::{Command, NodeRef, Target};
use crate::message::NodeId;
use crate::simulation::{Simulation, Status};

/// The most links between two nodes that have to agree: the exercise's TTL.
pub(super) const HOPS_MAX: u8 = 8;

/// Returns the nodes that are not dead.
pub(super) fn living_nodes(simulation: &Simulation) -> Vec<NodeId> {
    let members = simulation.members().iter();
    let living = members.filter(|(_, member)| member.status != Status::Dead);
    living.map(|(id, _)| id).collect()
}

/// Returns whether there is something to agree on, the faults are over, and short chains of peers connect all living nodes.
pub(super) fn is_agreement_expected(simulation: &Simulation) -> bool {
    let nodes = living_nodes(simulation);
    let reaches_all = |from: &NodeId| {
        let mut unreached: Vec<NodeId> = nodes.iter().copied().filter(|id| id != from).collect();
        let mut frontier = VecDeque::from([(*from, 0)]);
        while let Some((node, hops)) = frontier.pop_front().filter(|(_, hops)| *hops < HOPS_MAX) {
            let peers = unreached.extract_if(.., |peer| simulation.can_tell(node, *peer));
            frontier.extend(peers.map(|peer| (peer, hops + 1)));
        }
        unreached.is_empty()
    };
    // A node on its own still has to notice that the others are gone.
    let nodes_min = 2 - usize::from(simulation.script_question().is_some());
    are_faults_over(simulation) && nodes.len() >= nodes_min && nodes.iter().all(reaches_all)
}

/// Returns whether each living node is a peer of each other.
pub(super) fn is_full_mesh(simulation: &Simulation) -> bool {
    let nodes = living_nodes(simulation);
    let can_tell_all = |from: &NodeId| {
        nodes
            .iter()
            .all(|to| from == to || simulation.can_tell(*from, *to))
    };
    nodes.iter().all(can_tell_all)
}

/// Returns whether a command is fair to a membership protocol whose nodes join through the first: that node crashes only when all
/// answers are right, and nobody joins after that.
pub(super) fn is_fair_to_introducer(simulation: &Simulation, command: &Command) -> bool {
    let Some((introducer, introducer_entry)) = simulation.members().iter().next() else {
        return true;
    };
    match command {
        Command::Kill(Target::Node(NodeRef::Port(port))) if introducer.port() == Some(*port) => {
            simulation.agreed_at().is_some()
        }
        Command::New { .. } => introducer_entry.status != Status::Dead,
        _ => true,
    }
}

fn are_faults_over(simulation: &Simulation) -> bool {
    let network = simulation.network();
    let mut members = simulation.members().values();
    network.links.is_whole()
        && network.holds().is_empty()
        && simulation.schedules().all().is_empty()
        && simulation.settings().repick().is_none()
        && members.all(|member| member.status != Status::Frozen)
}
