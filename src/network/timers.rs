//! Timers. They share the event queue with the messages in flight, but have smaller slots of their own.

use super::queue::Due;
use super::{Network, NetworkEvent, PortState};
use crate::base::time::{SimTime, Span};
use crate::message::NodeId;

/// The flag that marks a slot as that of a timer, in the queue and at a paused port.
const TIMER: u32 = 1 << 31;

/// A timer that is set.
#[derive(Clone, Debug)]
pub(super) struct PendingTimer<W> {
    pub(super) node: NodeId,
    pub(super) incarnation: u32,
    pub(super) payload: W,
}

/// Returns the slot among the timers; `None` if the event is a message.
#[inline(always)]
pub(super) fn timer_slot(slot: u32) -> Option<u32> {
    (slot & TIMER != 0).then_some(slot & !TIMER)
}

impl<W: Clone> Network<W> {
    /// Sets a timer for a node. It is void if the port closes first; it is not set if it would be due after the end of
    /// time.
    #[inline]
    pub fn wake(&mut self, node: NodeId, after: Span, payload: W) {
        if let Some(slot) = self.put_timer(node, after, payload) {
            self.enqueue(self.now + after, slot);
        }
    }

    /// Sets a timer that fires before all other events of its instant; several at one instant fire in order of node
    /// number. Ignores the node's clock drift.
    #[inline]
    pub fn ring(&mut self, node: NodeId, after: Span, payload: W) {
        if let Some(slot) = self.put_timer(node, after, payload) {
            let (at, sequence) = (self.now + after, node.0.into());
            self.queue.push(Due { at, sequence, slot });
        }
    }

    #[inline(always)]
    fn put_timer(&mut self, node: NodeId, after: Span, payload: W) -> Option<u32> {
        // A periodic timer must not fire forever at the last instant.
        if after > SimTime::MAX.since(self.now) {
            return None;
        }
        let timer = PendingTimer {
            node,
            incarnation: self.incarnation(node),
            payload,
        };
        Some(self.timers.put(timer) | TIMER)
    }

    /// Processes a timer that is due; `None` if it is void or waits.
    #[inline(always)]
    pub(super) fn fire(&mut self, slot: u32) -> Option<NetworkEvent<W>> {
        let state = self.state_for(slot);
        if state == PortState::Paused {
            let node = self.timers[slot].node;
            self.extra(node).waiting.push_back(slot | TIMER);
            return None;
        }
        let PendingTimer { node, payload, .. } = self.timers.take(slot);
        (state == PortState::Open).then_some(NetworkEvent::Woken(node, payload))
    }

    /// Returns the state of a timer's port. For a void timer it is closed.
    #[inline(always)]
    pub(super) fn state_for(&self, slot: u32) -> PortState {
        let timer = &self.timers[slot];
        match self.ports.get(timer.node) {
            Some(port) if port.incarnation == timer.incarnation => port.state,
            _ => PortState::Closed,
        }
    }

    /// Puts skipped timers back into the queue, unless they were void.
    #[cold]
    pub(super) fn requeue(&mut self, skipped: &[Due]) {
        for due in skipped.iter().rev() {
            let timer =
                timer_slot(due.slot).and_then(|slot| self.timers.values[slot as usize].as_ref());
            if let Some(node) = timer.map(|timer| timer.node) {
                self.extra(node).waiting.pop_back();
                self.queue.push(*due);
            }
        }
    }

    /// Removes timers of earlier incarnations. Without this, killing and restarting a node again and again would fill
    /// the queue.
    #[cold]
    pub(super) fn remove_void_timers(&mut self) {
        let mut queue = std::mem::take(&mut self.queue);
        let is_void = |slot| self.state_for(slot) == PortState::Closed;
        let gone = queue.remove(|slot| timer_slot(slot).is_some_and(is_void));
        self.queue = queue;
        for due in gone {
            self.timers.take(due.slot & !TIMER);
        }
    }
}
