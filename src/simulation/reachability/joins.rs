//! The requests to join that have had no answer, and whether one may still come.

use super::Barrier;
use crate::message::NodeId;
use crate::protocol::Membership;
use crate::simulation::{Simulation, Status};

/// A running node's request to join, which its introducer has not answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct PendingJoin {
    pub newcomer: NodeId,
    pub introducer: NodeId,
}

impl Simulation {
    /// Returns the unanswered requests, in the order in which their nodes were created.
    pub(crate) fn pending_joins(&self) -> impl Iterator<Item = PendingJoin> {
        let running = self
            .members
            .iter()
            .filter(|(_, member)| member.status == Status::Up);
        running.filter_map(|(newcomer, member)| {
            let introducer = member.node.awaited_introducer()?;
            Some(PendingJoin {
                newcomer,
                introducer,
            })
        })
    }

    /// Returns whether nodes repeat such requests without a command.
    pub(crate) fn repeats_joins(&self) -> bool {
        self.settings().retries_join() && self.settings().gossip().is_some()
    }

    /// Returns the requests whose repeats can arrive as things are.
    pub(super) fn hopeful_joins(&self) -> impl Iterator<Item = PendingJoin> {
        let repeated = self.repeats_joins().then(|| self.pending_joins());
        repeated.into_iter().flatten().filter(|join| {
            self.status_of(join.introducer) == Some(Status::Up)
                && self.can_cross(join.newcomer, join.introducer)
        })
    }

    /// Returns whether a request or its answer may be in flight.
    pub(crate) fn is_join_in_flight(&self, join: PendingJoin) -> bool {
        let PendingJoin {
            newcomer,
            introducer,
        } = join;
        let ways = [(Some(newcomer), introducer), (Some(introducer), newcomer)];
        self.network.flights_unsorted().any(|flight| {
            flight.packet.kind().protocol >= Membership::FIRST
                && ways.contains(&(flight.from, flight.to))
        })
    }

    /// Returns what stops a request or its answer on the link.
    pub(crate) fn join_barrier(&self, join: PendingJoin) -> Option<Barrier> {
        let PendingJoin {
            newcomer,
            introducer,
        } = join;
        self.barrier(newcomer, introducer)
            .or_else(|| self.barrier(introducer, newcomer))
    }

    /// Returns the status of a node; `None` if it has left the room.
    pub(crate) fn status_of(&self, id: NodeId) -> Option<Status> {
        self.members.get(id).map(|member| member.status)
    }
}
