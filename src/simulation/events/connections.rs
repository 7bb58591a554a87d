//! Notices for the protocols whose nodes have connections: a peer cannot be reached, has crashed, or is running again.

use crate::message::NodeId;
use crate::network::Flight;
use crate::node::{Input, ProtocolTimer, Timer};
use crate::simulation::{Cause, NodeEntry, Simulation, Status};

impl Simulation {
    /// Tells a connected sender that its peer is dead or unreachable. A membership protocol learns it after the latency of the way back.
    pub(super) fn break_connection(&mut self, flight: &Flight) {
        let Some(from) = flight.from.filter(|from| !self.is_gone(*from)) else {
            return;
        };

        if self.choice.about_membership().is_connected {
            let timer = self
                .member(from)
                .node
                .membership_timer(ProtocolTimer::BROKEN, flight.to);
            let back = self.network.links.least(flight.to, from);
            self.network.wake(from, back, Timer::Own(timer));
            if let Some(trail) = &mut self.trail {
                trail.note_notice(from, timer, flight.number);
            }
        }
        if self.choice.about().is_connected && self.is_gone(flight.to) {
            self.notify(from, ProtocolTimer::BROKEN, flight.to);
        }
    }

    /// Gives a notice about a node to the dissemination protocol of all that have it as a peer, if that protocol has connections.
    pub(in crate::simulation) fn notify_peers(&mut self, what: u8, about: NodeId) {
        if !self.choice.about().is_connected {
            return;
        }

        let has_peer = |member: &NodeEntry| {
            self.everybody.is_some() || member.node.peers().binary_search(&about).is_ok()
        };
        let peers = self
            .members
            .iter()
            .filter(|(id, member)| *id != about && has_peer(member));
        for peer in Vec::from_iter(peers.map(|(id, _)| id)) {
            self.notify(peer, what, about);
        }
    }

    /// Tells a node that has thawed which of its peers are running, if its dissemination protocol has connections.
    pub(in crate::simulation) fn notify_thawed(&mut self, id: NodeId) {
        if !self.choice.about().is_connected {
            return;
        }

        let peers = self
            .everybody
            .as_deref()
            .map_or(self.member(id).node.peers(), Vec::as_slice);
        for peer in Vec::from(peers) {
            let what = if self.is_gone(peer) {
                ProtocolTimer::BROKEN
            } else {
                ProtocolTimer::REOPENED
            };
            self.notify(id, what, peer);
        }
    }

    /// Gives a notice to the dissemination protocol of a node, if the node is running.
    fn notify(&mut self, id: NodeId, what: u8, about: NodeId) {
        let member = self.member(id);
        if member.status == Status::Up {
            let timer = member.node.dissemination_timer(what, about);
            self.input(id, Input::Timer(Timer::Own(timer)), Cause::Other);
        }
    }

    /// Returns whether a node is dead, has left or never existed.
    fn is_gone(&self, id: NodeId) -> bool {
        self.members
            .get(id)
            .is_none_or(|member| member.status == Status::Dead)
    }
}
