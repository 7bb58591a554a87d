//! Inputs on which a node would do nothing; see `simulation/events/fast_path.rs`.

use super::{Node, Timer};
use crate::message::{Kind, Packet};
use crate::protocol::ProtocolConfig;

impl Node {
    /// Returns whether a timer begins a round in which it would do nothing but set the timer for the next.
    #[inline(always)]
    pub(crate) fn is_idle(&self, timer: Timer, choice: &ProtocolConfig) -> bool {
        timer == Timer::Gossip(self.gossip_token)
            && !self.is_joining
            && !self.state.has_lost()
            && self.membership.protocol.is_idle(choice)
            && self.dissemination.protocol.is_idle(choice)
    }

    /// Handles the timer of an [idle](Self::is_idle) round. The caller sets it again.
    pub(crate) fn pass_idle_round(&mut self) {
        self.state.begin_round();
    }

    /// Returns whether a packet is a plain rumor that it is known to have seen.
    #[inline(always)]
    pub(crate) fn has_seen(&self, packet: &Packet) -> bool {
        matches!(packet, Packet::Rumor(Kind::RUMOR, rumor) if self.seen().has(rumor.uuid))
    }
}
