//! The virtual network: the clock, the event queue, the links, and everything in flight.
//!
//! Carries [`Packet`](crate::message::Packet)s between ports and fires timers. The network does not know what a node
//! is. A port is open, paused
//! (arriving messages wait) or closed (arriving messages are lost), and the payload of a timer, `W`, is opaque. Events
//! at one instant happen in the order in which they were scheduled.
//!
//! At every instant `sent + duplicated = delivered + lost + cut + dead + dropped + in flight`, which
//! [`Network::is_conserved`] checks.

use std::collections::BTreeMap;

use crate::base::rng::Seed;
use crate::base::time::{SimTime, Span};
use crate::message::NodeId;
use crate::node_map::NodeMap;

pub use crate::base::ratio::Ratio;
pub use bandwidth::{BANDWIDTH_MAX, Bandwidth, Order, QUEUE_MAX, QUEUE_USUAL};
pub use cities::{CITIES, CITIES_SOURCE, City};
pub use cuts::Cuts;
pub use intercept::InFlight;
pub use latency::{LATENCY_MAX, Latency, QUANTILES_MAX, Quantiles};
pub use ledger::{ACCOUNTS_MAX, Account, Amount};
pub use link::{DeliveryOutcome, LinkSelector, LinkSetting, Links, Transmission};
pub use loss::{BURST_MAX, Loss, SECOND_COPY};
pub use packed::{Flights, Packed};
pub use regions::Region;

pub(crate) use fast_path::{Delivered, FastOutcome};
pub(crate) use flight::Multicast;
pub use flight::{Flight, NetworkEvent, OutgoingMessage, SendOutcome};
use flight::{FlightStage, ends_early};
use intercept::HeldMessage;
use ledger::{End, Ledger};
use loss::LinkDraws;
use port::{Port, PortState};
use queue::{Due, Queue};
use shaping::LinkStates;
pub(crate) use traps::{Mishap, TRAPS_MAX, Trap};

pub use crate::compat::renamed::network::*;

mod account_index;
mod accounting;
mod bandwidth;
mod cities;
mod cuts;
mod fast_path;
mod flight;
mod intercept;
mod latency;
mod ledger;
mod link;
mod loss;
mod packed;
mod port;
mod prefetch;
mod queue;
mod regions;
mod sending;
mod shaping;
mod slow;
mod traps;

/// The most messages in flight; a message sent beyond that is dropped at once, and counted.
pub const IN_FLIGHT_MAX: usize = 250_000;
/// The most messages and timers that wait at one paused port; a message that arrives beyond that is dropped, and
/// counted.
pub const WAITING_MAX: usize = 10_000;
/// The first sequence number of events that are ordered by when they were scheduled. Smaller ones are node numbers:
/// [aligned timers](Network::set_aligned_timer) fire before anything else at their instant.
const FIRST_SEQUENCE: u64 = 1 << 32;

/// Message counts of one port.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PortTally {
    /// Messages sent from it.
    pub sent: u64,
    /// Messages delivered to it.
    pub delivered: u64,
    /// Messages sent from it that a cut stopped.
    pub cut: u64,
}

/// The outcomes of all messages so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// Sent by nodes or injected by a person.
    pub sent: u64,
    /// Duplicates made in transit.
    pub duplicated: u64,
    /// Delivered to the receiver.
    pub delivered: u64,
    /// Lost in transit, at random.
    pub lost: u64,
    /// Stopped by a cut, an isolation or a partition.
    pub cut: u64,
    /// Arrived at a node that was killed or never existed.
    pub dead: u64,
    /// Dropped at a bound, such as [`IN_FLIGHT_MAX`] or [`WAITING_MAX`], or by a person.
    pub dropped: u64,
}

impl Tally {
    /// Returns whether every message is accounted for, given the number in flight.
    #[must_use]
    pub fn is_balanced(self, in_flight: u64) -> bool {
        let (made, ended) = (self.sent + self.duplicated, self.ended());
        made == ended + in_flight
    }

    /// Returns the number of messages that are no longer in flight.
    #[must_use]
    pub fn ended(self) -> u64 {
        self.delivered + self.lost + self.cut + self.dead + self.dropped
    }
}

#[derive(Clone, Debug)]
#[repr(align(64))]
enum Pending<W> {
    Flight(Flight),
    Timer {
        node: NodeId,
        incarnation: u32,
        payload: W,
    },
}

impl<W> Pending<W> {
    /// Empties a slot. A rumor owns no memory, which saves the call that would find out.
    #[inline(always)]
    fn clear(slot: &mut Option<Self>) {
        match slot {
            Some(Self::Flight(flight)) if flight.packet.rumor().is_some() => {
                std::mem::forget(slot.take());
            }
            _ => *slot = None,
        }
    }
}

/// The network between the nodes.
#[derive(Clone, Debug)]
pub struct Network<W> {
    draws: LinkDraws,
    now: SimTime,
    /// The settings of the links, and the cuts.
    pub links: Links,
    ports: NodeMap<Port>,
    queue: Queue,
    /// Whether a port was ever closed.
    has_closed: bool,
    /// How often a port was closed since the last search for void timers.
    closed_since_sweep: u32,
    sequence: u64,
    pending: Vec<Option<Pending<W>>>,
    free: Vec<u32>,
    last_number: u64,
    ledger: Ledger,
    /// The state of links with a bandwidth or an order.
    link_states: LinkStates,
    /// Links held by a person, in order.
    holds: Vec<(NodeId, NodeId)>,
    /// Links held by scheduled faults, each with the fault's number, unordered.
    held_by: Vec<(u32, NodeId, NodeId)>,
    /// The faults that wait for messages.
    traps: Vec<Trap>,
    /// The held messages, by slot in `pending`.
    held: BTreeMap<u32, HeldMessage>,
}

impl<W: Clone> Network<W> {
    /// Returns an empty network at time zero.
    #[must_use]
    pub fn new(seed: Seed) -> Self {
        Self {
            draws: LinkDraws::new(seed),
            now: SimTime::ZERO,
            links: Links::default(),
            ports: NodeMap::default(),
            queue: Queue::default(),
            has_closed: false,
            closed_since_sweep: 0,
            sequence: FIRST_SEQUENCE,
            pending: Vec::new(),
            free: Vec::new(),
            last_number: 0,
            ledger: Ledger::default(),
            link_states: LinkStates::default(),
            holds: Vec::new(),
            held_by: Vec::new(),
            traps: Vec::new(),
            held: BTreeMap::new(),
        }
    }

    /// Returns the current simulated time.
    #[must_use]
    pub fn now(&self) -> SimTime {
        self.now
    }

    /// Returns the memory in bytes of a snapshot whose messages in flight were [taken out](Self::take_flights). Data shared
    /// with `other` is not counted.
    #[must_use]
    pub fn heap_bytes_beside(&self, other: Option<&Self>) -> usize {
        let ports = self.ports.values().map(Port::bytes);
        self.ledger
            .heap_bytes_beside(other.map(|other| &other.ledger))
            + self
                .link_states
                .heap_bytes_beside(other.map(|other| &other.link_states))
            + self.held.len() * size_of::<(u32, HeldMessage)>()
            + ports.sum::<usize>()
    }

    /// Returns the messages in flight, unordered.
    pub fn flights_unsorted(&self) -> impl Iterator<Item = &Flight> {
        self.pending
            .iter()
            .flatten()
            .filter_map(|pending| match pending {
                Pending::Flight(flight) => Some(flight),
                Pending::Timer { .. } => None,
            })
    }

    /// Returns the timers of a node with their times, unordered.
    #[cfg_attr(not(all(target_arch = "wasm32", feature = "ui")), allow(dead_code))]
    pub(crate) fn timers(&self, of: NodeId) -> impl Iterator<Item = (SimTime, &W)> {
        self.queue
            .all()
            .filter_map(move |due| match self.pending.get(due.slot as usize)? {
                Some(Pending::Timer {
                    node,
                    incarnation,
                    payload,
                }) if (*node, *incarnation) == (of, self.incarnation(of)) => {
                    Some((due.at, payload))
                }
                _ => None,
            })
    }

    /// Sets a timer for a node. It is void if the port closes first; it is not set if it would be due after the end of
    /// time.
    pub fn wake(&mut self, node: NodeId, after: Span, payload: W) {
        if let Some(slot) = self.put_timer(node, after, payload) {
            self.enqueue(self.now.after(after), slot);
        }
    }

    /// Sets a timer that fires before all other events of its instant; several at one instant fire in order of node
    /// number. Ignores the node's clock drift.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub fn set_aligned_timer(&mut self, node: NodeId, after: Span, payload: W) {
        if let Some(slot) = self.put_timer(node, after, payload) {
            let (at, sequence) = (self.now.after(after), node.0.into());
            self.queue.push(Due { at, sequence, slot });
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

    /// Returns the time of the next event, if there is one.
    #[must_use]
    pub fn next_at(&self) -> Option<SimTime> {
        self.queue.next_at()
    }

    /// Returns whether any event happens up to and including `instant`. Searches the whole queue.
    #[must_use]
    pub fn has_until(&self, instant: SimTime) -> bool {
        self.queue
            .until(instant)
            .any(|due| match &self.pending[due.slot as usize] {
                Some(Pending::Flight(_)) => true,
                // Void timers, and those at a paused port, have no effect.
                Some(Pending::Timer {
                    node, incarnation, ..
                }) => self
                    .ports
                    .get(*node)
                    .is_some_and(|port| port.is_open_to(*incarnation)),
                None => false,
            })
    }

    /// Advances to the next event at `deadline` or before, and returns it. If there is none, returns `None` and changes
    /// nothing, except that void timers are removed. Calls `before` with each instant before any event due at it takes
    /// effect.
    #[inline(always)]
    pub fn next(
        &mut self,
        deadline: SimTime,
        mut before: impl FnMut(&Self, SimTime),
    ) -> Option<NetworkEvent<W>> {
        let mut skipped = None;
        while let Some(due) = self.queue.pop_until(deadline) {
            assert!(due.at >= self.now, "BUG: time runs backwards");
            before(self, due.at);
            if let Some(event) = self.arrive_inline(due.slot, due.at) {
                // Void and waiting timers do not advance the clock.
                self.now = due.at;
                return Some(event);
            }
            if let Some(Pending::Timer { node, .. }) = &self.pending[due.slot as usize] {
                skipped.get_or_insert_with(Vec::new).push((*node, due));
            }
        }
        // The clock has not reached these timers: their port may be resumed before they are due.
        for (node, due) in skipped?.into_iter().rev() {
            self.extra(node).waiting.pop_back();
            self.queue.push(due);
        }
        None
    }

    /// Advances the clock to `instant`, skipping void and waiting timers. No other event may be due up to then.
    pub fn advance_past(&mut self, instant: SimTime) {
        while let Some(due) = self.queue.pop_until(instant) {
            assert!(
                self.arrive(due.slot, due.at).is_none(),
                "BUG: an event is due before {instant}"
            );
        }
        self.now = self.now.max(instant);
    }

    /// Advances the clock to `instant`. No event may be due before.
    pub fn advance_to(&mut self, instant: SimTime) {
        assert!(
            self.next_at().is_none_or(|at| at >= instant),
            "BUG: an event is due before {instant}"
        );
        self.now = self.now.max(instant);
    }

    /// Processes an event that is due; `None` for a timer that is void or waits.
    #[inline(never)]
    fn arrive(&mut self, slot: u32, at: SimTime) -> Option<NetworkEvent<W>> {
        self.arrive_inline(slot, at)
    }

    /// The same, for the one busy caller.
    #[inline(always)]
    fn arrive_inline(&mut self, slot: u32, at: SimTime) -> Option<NetworkEvent<W>> {
        let flight = match self.pending[slot as usize]
            .as_ref()
            .expect("BUG: an event happens twice")
        {
            Pending::Flight(flight) => flight,
            Pending::Timer {
                node,
                incarnation,
                payload,
            } => {
                let port = self
                    .ports
                    .get_mut(*node)
                    .filter(|port| port.takes(*incarnation));
                let event = match port {
                    Some(port) if port.state == PortState::Paused => {
                        port.extra().waiting.push_back(slot);
                        return None;
                    }
                    Some(_) => Some((*node, payload.clone())),
                    None => None,
                };
                self.vacate(slot);
                return event.map(|(node, payload)| NetworkEvent::Woken(node, payload));
            }
        };
        if flight.fate == DeliveryOutcome::Lost {
            return Some(NetworkEvent::Lost(self.finish(slot, End::Lost)));
        }
        if flight.fate == DeliveryOutcome::Cut || self.is_cut_off(flight) {
            return Some(self.finish_cut(slot));
        }
        let (id, is_served) = (flight.to, flight.stage == FlightStage::Served);
        let Some(port) = self
            .ports
            .get_mut(id)
            .filter(|port| port.takes(flight.incarnation))
        else {
            return Some(NetworkEvent::Dead(self.finish(slot, End::Dead)));
        };
        if port.state == PortState::Paused {
            return Some(self.wait_at(id, slot, is_served));
        }
        if port.is_slow() && !is_served {
            return Some(self.join_queue(id, slot, at));
        }
        port.delivered += 1;
        if is_served {
            self.leave_queue(id, slot, at);
        }
        Some(NetworkEvent::Arrived(self.finish(slot, End::Delivered)))
    }

    /// Lets a message wait at a paused port, if there is room.
    #[cold]
    fn wait_at(&mut self, id: NodeId, slot: u32, is_served: bool) -> NetworkEvent<W> {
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

    #[inline(always)]
    fn has_holds(&self) -> bool {
        !self.holds.is_empty() || !self.held_by.is_empty()
    }

    /// Returns whether a message that would arrive is stopped by a cut made since it was sent.
    fn is_cut_off(&self, flight: &Flight) -> bool {
        // Most runs cut nothing, and skip the search.
        !self.links.is_whole()
            && !flight.waits()
            && flight
                .from
                .is_some_and(|from| self.links.is_cut(from, flight.to))
    }

    /// Ends a message that a cut stopped.
    fn finish_cut(&mut self, slot: u32) -> NetworkEvent<W> {
        let flight = self.finish(slot, End::Cut);
        if let Some(port) = flight.from.and_then(|from| self.ports.get_mut(from)) {
            port.extra().cut += 1;
        }
        NetworkEvent::Cut(flight)
    }

    /// Removes a message from flight and counts its end.
    #[inline(always)]
    fn finish(&mut self, slot: u32, end: End) -> Flight {
        let booking = self.flight_mut(slot).booking();
        self.count_end(booking, end);
        match self.take(slot) {
            Pending::Flight(flight) => flight,
            Pending::Timer { .. } => unreachable!("BUG: a timer is no message"),
        }
    }

    /// Stores an event and returns its slot. The event is made when the slot is known, so that it is not copied.
    #[inline(always)]
    fn put(&mut self, pending: impl FnOnce() -> Pending<W>) -> u32 {
        let slot = self.free.pop().unwrap_or_else(|| self.add_slot());
        let place = &mut self.pending[slot as usize];
        // The slot is empty. Dropping its contents would have to wait for them to come from memory.
        std::mem::forget(place.replace(pending()));
        slot
    }

    #[cold]
    #[inline(never)]
    fn add_slot(&mut self) -> u32 {
        self.pending.push(None);
        u32::try_from(self.pending.len() - 1)
            .expect("flights and timers are bounded far below this")
    }

    #[inline(always)]
    fn vacate(&mut self, slot: u32) {
        Pending::clear(&mut self.pending[slot as usize]);
        self.free.push(slot);
    }

    #[inline(always)]
    fn take(&mut self, slot: u32) -> Pending<W> {
        self.free.push(slot);
        self.pending[slot as usize]
            .take()
            .expect("BUG: an event happens twice")
    }

    #[inline(always)]
    fn enqueue(&mut self, at: SimTime, slot: u32) {
        let due = self.due(at, slot);
        self.queue.push(due);
    }

    /// Schedules the event in a slot after all others of its instant.
    fn due(&mut self, at: SimTime, slot: u32) -> Due {
        let sequence = self.sequence;
        self.sequence += 1;
        Due { at, sequence, slot }
    }
}

#[cfg(test)]
mod tests;
