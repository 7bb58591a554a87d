//! Ports: open, paused (arriving messages wait) or closed (arriving messages are lost).

use std::collections::VecDeque;

use super::ledger::{AccountId, End, Faults};
use super::slow::PortQueue;
use super::{Amount, Flight, FlightStage, Network, NetworkEvent, Pending, WAITING_MAX};
use crate::base::time::Span;
use crate::message::NodeId;

/// The number of port closings after which the queue is searched for void timers.
const SWEEP_AFTER: u32 = 50_000;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum PortState {
    #[default]
    Open,
    Paused,
    Closed,
}

/// A port. It fills one line of the processor's cache.
#[derive(Clone, Debug, Default)]
#[repr(align(64))]
pub(super) struct Port {
    pub(super) state: PortState,
    /// The incarnation: how often the port was closed. Timers and messages of earlier incarnations are void.
    pub(super) incarnation: u32,
    pub(super) sent: u64,
    pub(super) delivered: u64,
    /// The messages from it and to it on links without an account of their own.
    pub(super) others_sent: Amount,
    pub(super) others_delivered: Amount,
    pub(super) extra: Option<Box<PortFaultState>>,
}

/// The parts of a port that only faults and injected messages need.
#[derive(Clone, Debug, Default)]
pub(super) struct PortFaultState {
    /// The queue of a slow port.
    pub(super) queue: PortQueue,
    /// Messages and timers that arrived while it was paused, in order of arrival: slots in `pending`.
    pub(super) waiting: VecDeque<u32>,
    /// The account of messages that a person injected here.
    pub(super) by_hand: Option<AccountId>,
    /// The number of messages from it that a cut stopped.
    pub(super) cut: u64,
    /// The faults of messages from it and to it on links without an account of their own.
    pub(super) others: [Faults; 2],
}

impl Port {
    pub(super) fn extra(&mut self) -> &mut PortFaultState {
        self.extra.get_or_insert_default()
    }

    /// Returns whether it takes messages and timers for that incarnation, now or after its pause.
    #[inline]
    pub(super) fn accepts(&self, incarnation: u32) -> bool {
        self.state != PortState::Closed && self.incarnation == incarnation
    }

    /// Returns whether it takes them now.
    #[inline]
    pub(super) fn is_open_to(&self, incarnation: u32) -> bool {
        self.state == PortState::Open && self.incarnation == incarnation
    }

    #[inline]
    pub(super) fn is_slow(&self) -> bool {
        self.extra
            .as_ref()
            .is_some_and(|extra| extra.queue.service_time > Span::ZERO)
    }

    fn take_waiting(&mut self) -> VecDeque<u32> {
        let waiting = self.extra.as_mut().map(|extra| &mut extra.waiting);
        waiting.map(std::mem::take).unwrap_or_default()
    }

    /// Returns its memory in bytes.
    pub(super) fn bytes(&self) -> usize {
        let extra = self.extra.as_ref();
        size_of::<Self>()
            + extra.map_or(0, |extra| {
                size_of::<PortFaultState>() + extra.waiting.len() * size_of::<u32>()
            })
    }
}

impl<W: Clone> Network<W> {
    /// Makes room for more ports, and for a timer at each. A small room also gets room for a message from each.
    pub(crate) fn reserve(&mut self, more: usize) {
        self.ports.reserve(more);
        self.pending.reserve(more + more.min(1_024));
    }

    /// Opens a port: for the first time, or again after it was closed.
    pub(crate) fn open(&mut self, id: NodeId) {
        if let Some(port) = self.ports.get_mut(id) {
            port.state = PortState::Open;
        } else {
            self.ports.add(id, Port::default());
            self.links.add_node(id);
        }
    }

    /// Pauses an open port: arriving messages wait.
    pub(crate) fn pause(&mut self, id: NodeId) {
        self.port(id).state = PortState::Paused;
    }

    /// Lets a message wait at a paused port, if there is room.
    #[cold]
    pub(super) fn wait_at(&mut self, id: NodeId, slot: u32, is_served: bool) -> NetworkEvent<W> {
        let waiting = &mut self.extra(id).waiting;
        if !is_served && waiting.len() >= WAITING_MAX {
            return NetworkEvent::Dropped(self.finish(slot, End::Dropped));
        }
        waiting.push_back(slot);
        let flight = self.flight_mut(slot);
        if !is_served {
            flight.stage = FlightStage::Crossed;
        }
        NetworkEvent::Waits(flight.clone())
    }

    /// Opens a paused port again: waiting messages and timers arrive now, in their original order.
    pub(crate) fn resume(&mut self, id: NodeId) {
        let now = self.now;
        let port = self.port(id);
        port.state = PortState::Open;
        for slot in port.take_waiting() {
            self.enqueue(now, slot);
        }
    }

    /// Closes a port. Returns the messages that waited there, counted as dead.
    pub(crate) fn close(&mut self, id: NodeId) -> Vec<Flight> {
        let in_line = self.clear_queue(id);
        let port = self.port(id);
        port.state = PortState::Closed;
        port.incarnation += 1;
        let waiting = port.take_waiting();
        self.has_closed = true;
        self.closed_since_sweep += 1;
        if self.closed_since_sweep >= SWEEP_AFTER {
            self.remove_stale_timers();
        }
        let mut dead = Vec::new();
        for slot in in_line.into_iter().chain(waiting) {
            if let Pending::Flight(flight) = self.take(slot) {
                self.count_end(flight.accounting_info(), End::Dead);
                dead.push(flight);
            }
        }
        dead
    }

    /// Returns the number of messages that wait at a paused port.
    pub(crate) fn waiting(&self, id: NodeId) -> usize {
        let is_flight =
            |slot: &&u32| matches!(self.pending[**slot as usize], Some(Pending::Flight(_)));
        self.ports
            .get(id)
            .and_then(|port| port.extra.as_ref())
            .map_or(0, |extra| extra.waiting.iter().filter(is_flight).count())
    }

    /// Removes timers of earlier incarnations. Without this, killing and restarting a node again and again would fill
    /// the queue.
    #[cold]
    fn remove_stale_timers(&mut self) {
        self.closed_since_sweep = 0;
        let pending = &self.pending;
        let ports = &self.ports;
        let gone = self.queue.remove(|slot| match &pending[slot as usize] {
            Some(Pending::Timer {
                node, incarnation, ..
            }) => ports
                .get(*node)
                .is_none_or(|port| !port.accepts(*incarnation)),
            _ => false,
        });
        for due in gone {
            self.take(due.slot);
        }
    }

    /// Returns the incarnation of a port; 0 if there is none.
    #[inline(always)]
    pub(super) fn incarnation(&self, id: NodeId) -> u32 {
        // Most runs close no port, and skip the search.
        if self.has_closed {
            self.ports.get(id).map_or(0, |port| port.incarnation)
        } else {
            0
        }
    }

    #[inline]
    pub(super) fn port(&mut self, id: NodeId) -> &mut Port {
        self.ports
            .get_mut(id)
            .expect("BUG: a port is used before it is opened")
    }

    pub(super) fn extra(&mut self, id: NodeId) -> &mut PortFaultState {
        self.port(id).extra()
    }
}
