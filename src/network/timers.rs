//! Timers: setting them, and firing them at an open port.

use super::{Network, NetworkEvent, Pending, PortState, QueueEntry};
use crate::base::time::{SimTime, Span};
use crate::message::NodeId;

impl<W: Clone> Network<W> {
    /// Sets a timer for a node. It is void if the port closes first; it is not set if it would be due after the end of
    /// time.
    pub(crate) fn wake(&mut self, node: NodeId, after: Span, payload: W) {
        if let Some(slot) = self.put_timer(node, after, payload) {
            self.enqueue(self.now.after(after), slot);
        }
    }

    /// Sets a timer that fires before all other events of its instant; several at one instant fire in order of node
    /// number. Ignores the node's clock drift.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(crate) fn set_aligned_timer(&mut self, node: NodeId, after: Span, payload: W) {
        if let Some(slot) = self.put_timer(node, after, payload) {
            let at = self.now.after(after);
            let sequence = node.0.into();
            self.queue.push(QueueEntry { at, sequence, slot });
        }
    }

    #[inline(always)]
    fn put_timer(&mut self, node: NodeId, after: Span, payload: W) -> Option<u32> {
        // A periodic timer must not fire forever at the last instant.
        if after > SimTime::MAX.since(self.now) {
            return None;
        }
        let incarnation = self.incarnation(node);
        Some(self.put(
            #[inline(always)]
            || Pending::Timer {
                node,
                incarnation,
                payload,
            },
        ))
    }

    /// Fires the timer in a slot. Returns `None` if it is void, or has to wait at a paused port.
    #[inline(always)]
    pub(super) fn fire_timer(&mut self, slot: u32) -> Option<NetworkEvent<W>> {
        let Some(Pending::Timer {
            node,
            incarnation,
            payload,
        }) = &self.pending[slot as usize]
        else {
            unreachable!("BUG: an event happens twice");
        };

        let port = self
            .ports
            .get_mut(*node)
            .filter(|port| port.accepts(*incarnation));
        let fired = match port {
            Some(port) if port.state == PortState::Paused => {
                port.extra().waiting.push_back(slot);
                return None;
            }
            Some(_) => Some((*node, payload.clone())),
            None => None,
        };

        self.vacate(slot);
        fired.map(|(node, payload)| NetworkEvent::Woken(node, payload))
    }

    /// Returns the timers of a node with their times, unordered.
    pub(crate) fn timers(&self, of: NodeId) -> impl Iterator<Item = (SimTime, &W)> {
        let own = self.all_timers().filter(move |(node, ..)| *node == of);
        own.map(|(_, at, payload)| (at, payload))
    }

    /// Returns the timers that are not yet due, with their nodes and times, unordered.
    pub(crate) fn all_timers(&self) -> impl Iterator<Item = (NodeId, SimTime, &W)> {
        self.queue
            .all()
            .filter_map(move |due| match self.pending.get(due.slot as usize)? {
                Some(Pending::Timer {
                    node,
                    incarnation,
                    payload,
                }) if *incarnation == self.incarnation(*node) => Some((*node, due.at, payload)),
                _ => None,
            })
    }
}
