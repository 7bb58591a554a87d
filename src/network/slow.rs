//! Slow ports, which process arriving messages one after another.
//!
//! Messages at a slow port queue in order of arrival. They count as in flight, but have crossed their links. While the
//! port is paused, only the message being processed is finished; it is delivered when the port is resumed, and then the
//! next one begins. Closing the port loses the whole queue. When a port stops being slow, it receives the whole queue
//! at once.

use std::collections::VecDeque;

use super::ledger::End;
use super::{Flight, FlightStage, Network, NetworkEvent, Pending, PortState, WAITING_MAX};
use crate::base::time::{SimTime, Span};
use crate::message::NodeId;

/// The queue of a port.
#[derive(Clone, Debug, Default)]
pub(super) struct PortQueue {
    /// The time to process one message; at zero nothing queues.
    pub(super) service_time: Span,
    /// The queued messages, the one being processed first: slots in `pending`.
    slots: VecDeque<u32>,
}

impl<W: Clone> Network<W> {
    /// Returns the number of messages queued at a slow port, including the one being processed.
    pub(crate) fn in_line(&self, id: NodeId) -> usize {
        let extra = self.ports.get(id).and_then(|port| port.extra.as_ref());
        extra.map_or(0, |extra| extra.queue.slots.len())
    }

    /// Sets the time that a port takes to process a message; zero makes it fast. The message being processed keeps its old time. Queueing
    /// theory calls it the service time.
    pub(crate) fn set_pace(&mut self, id: NodeId, service_time: Span) {
        let now = self.now;
        let port = self.port(id);
        port.extra().queue.service_time = service_time;
        if service_time > Span::ZERO {
            return;
        }
        let is_open = port.state == PortState::Open;
        let slots = std::mem::take(&mut port.extra().queue.slots);
        let Some(&head) = slots.front() else {
            return;
        };
        self.unschedule(head);
        for &slot in &slots {
            self.flight_mut(slot).stage = FlightStage::Served;
        }
        if is_open {
            for slot in slots {
                self.enqueue(now, slot);
            }
        } else {
            // The queue arrived before everything that waits at the paused port.
            let port = self.port(id);
            port.extra().waiting.retain(|&slot| slot != head);
            let after = std::mem::replace(&mut port.extra().waiting, slots);
            port.extra().waiting.extend(after);
        }
    }

    /// Adds a message to the queue of a slow port.
    #[cold]
    #[inline(never)]
    pub(super) fn join_queue(&mut self, id: NodeId, slot: u32, at: SimTime) -> NetworkEvent<W> {
        let queue = &mut self.extra(id).queue;
        if queue.slots.len() >= WAITING_MAX {
            return NetworkEvent::Dropped(self.finish(slot, End::Dropped));
        }
        queue.slots.push_back(slot);
        let is_first = queue.slots.len() == 1;
        let flight = self.flight_mut(slot);
        flight.stage = FlightStage::Crossed;
        let flight = flight.clone();
        if is_first {
            self.process_next(id, at);
        }
        NetworkEvent::StandsInLine(flight)
    }

    /// Starts to process the first message in the queue.
    fn process_next(&mut self, id: NodeId, now: SimTime) {
        let queue = &self.extra(id).queue;
        let service_time = queue.service_time;
        if let Some(&slot) = queue.slots.front() {
            self.flight_mut(slot).stage = FlightStage::Served;
            self.enqueue(now + service_time, slot);
        }
    }

    /// Removes a message from the queue, if it is there. If it was being processed, the next one begins.
    pub(super) fn leave_queue(&mut self, id: NodeId, slot: u32, at: SimTime) {
        let Some(queue) = self.ports.get_mut(id).map(|port| &mut port.extra().queue) else {
            return;
        };
        let was_first = queue.slots.front() == Some(&slot);
        queue.slots.retain(|&other| other != slot);
        if was_first {
            self.process_next(id, at);
        }
    }

    /// Removes and returns the queue of a port that closes, in order.
    pub(super) fn clear_queue(&mut self, id: NodeId) -> VecDeque<u32> {
        if self.in_line(id) == 0 {
            return VecDeque::new();
        }
        let slots = std::mem::take(&mut self.extra(id).queue.slots);
        if let Some(&head) = slots.front() {
            self.unschedule(head);
            self.extra(id).waiting.retain(|&slot| slot != head);
        }
        slots
    }

    /// Returns the messages queued at a port, in order, the one being processed first.
    pub(crate) fn line(&self, id: NodeId) -> impl Iterator<Item = &Flight> {
        let slots = self
            .ports
            .get(id)
            .and_then(|port| port.extra.as_ref())
            .into_iter();
        let slots = slots.flat_map(|extra| extra.queue.slots.iter());
        slots.filter_map(|&slot| match &self.pending[slot as usize] {
            Some(Pending::Flight(flight)) => Some(flight),
            _ => None,
        })
    }
}
