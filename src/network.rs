//! The virtual network: the clock, the links, and everything in flight.
//!
//! A [`Network`] carries [packets](crate::message::Packet) between ports, and fires timers. It does not know what a node is. A port is
//! open, paused (arriving messages wait) or closed (arriving messages are lost). The [simulation](crate::simulation) pauses the port of
//! a frozen node, and closes that of a killed one. A restart opens it for a new *incarnation*; the timers of the old one are *void*.
//!
//! # The way of one message
//!
//! 1. [`Network::send`] draws the message's latency, and whether it will be lost. It is now a [`Flight`], which stays in a numbered
//!    *slot* while the queue has its time of arrival.
//! 2. [`Network::next`] takes the earliest event from the queue, and moves the clock to it. Events of one instant keep the order in
//!    which they were scheduled.
//! 3. The message is lost, stopped by a cut, finds its port closed, has to wait there, or is delivered: see `arrive` below.
//! 4. The caller gets that as a [`NetworkEvent`], and gives a delivered packet to its [node](crate::node).
//!
//! That caller is `simulation/events.rs`. It sends to many receivers at once, and takes `fast_path` where that has the same effect.
//!
//! No message vanishes. At every instant `sent + riders + duplicated = delivered + lost + cut + dead + dropped + in flight`, which
//! [`Network::is_conserved`] checks.
//!
//! # Modules
//!
//! | subject | modules |
//! |---|---|
//! | messages and timers | `flight`, `sending`, `timers` |
//! | what a link does to a message | `link`, with `latency`, `loss`, `cuts`, `bandwidth` and `shaping` |
//! | latencies between real places | `cities`, `regions` |
//! | the receiving end | `port`, `slow` |
//! | faults of single messages | `intercept` for those in flight, `traps` for those not yet sent |
//! | counting traffic | `accounting`, `ledger` |
//! | speed and memory, without effect on a run | `queue`, `slots`, `fast_path`, `prefetch`, `account_index`, `packed` |

use std::collections::BTreeMap;

use crate::base::rng::Seed;
use crate::base::time::SimTime;
use crate::message::NodeId;
use crate::message::node_map::NodeMap;

use flight::{FlightStage, ends_early};
use intercept::HeldMessage;
use ledger::{End, Ledger};
use loss::LinkDraws;
use port::{Port, PortState};
use queue::{Queue, QueueEntry};
use shaping::LinkStates;
use slots::{FIRST_SEQUENCE, Pending};

pub(crate) use crate::base::ratio::Ratio;
pub use accounting::Tally;
pub use bandwidth::{Bandwidth, Order};
pub(crate) use bandwidth::{QUEUE_MAX, QUEUE_USUAL};
pub use cities::City;
pub(crate) use cities::{CITIES, CITIES_SOURCE};
pub(crate) use cuts::Cuts;
#[cfg(any(test, feature = "internal"))]
pub(crate) use flight::OutgoingMessage;
pub(crate) use flight::{Flight, NetworkEvent, SendOutcome};
pub(crate) use intercept::InFlight;
pub(crate) use latency::LATENCY_MAX;
pub use latency::{Latency, Quantiles};
pub(crate) use ledger::{ACCOUNTS_MAX, Account, Amount};
pub use link::LinkSetting;
pub(crate) use link::{DeliveryOutcome, LinkSelector, Links, Transmission};
pub use loss::Loss;
pub(crate) use loss::SECOND_COPY;
pub(crate) use packed::Packed;
pub(crate) use rate::Rate;

pub(crate) use fast_path::{Delivered, FastOutcome};
pub(crate) use flight::Multicast;
pub(crate) use traps::{MessageFault, TRAPS_MAX, Trap};

mod account_index;
pub(crate) mod accounting;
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
mod rate;
mod regions;
mod sending;
mod shaping;
mod slots;
mod slow;
mod timers;
pub(crate) mod topology;
mod traps;

/// The network between the nodes. `W` is the payload of a timer, which the network hands back unread.
#[derive(Clone, Debug)]
pub struct Network<W> {
    /// The simulated time. Nothing happens between events, so it jumps from one to the next.
    now: SimTime,
    /// When each pending event is due, with its slot.
    queue: Queue,
    /// The messages in flight and the timers, by slot.
    pending: Vec<Option<Pending<W>>>,
    /// The empty slots.
    free: Vec<u32>,
    /// The number of the next event to be scheduled, which orders the events of one instant.
    sequence: u64,

    /// The settings of the links, and the cuts.
    pub(crate) links: Links,
    /// The state of links with a bandwidth or an order.
    link_states: LinkStates,
    /// The random draws for latency and loss.
    draws: LinkDraws,

    /// The port of each node that has ever started.
    ports: NodeMap<Port>,
    /// Whether a port was ever closed.
    has_closed: bool,
    /// How often a port was closed since the last search for void timers.
    closed_since_sweep: u32,

    /// Links held by the user, in order.
    holds: Vec<(NodeId, NodeId)>,
    /// Links held by scheduled faults, each with the fault's number, unordered.
    held_by: Vec<(u32, NodeId, NodeId)>,
    /// The held messages, by slot.
    held: BTreeMap<u32, HeldMessage>,
    /// The faults that wait for messages.
    traps: Vec<Trap>,

    /// The number of the latest message.
    last_number: u64,
    /// What became of all messages so far.
    ledger: Ledger,
    recent: rate::RecentTraffic,
}

/// The most messages in flight; a message sent beyond that is dropped at once, and counted.
pub(crate) const IN_FLIGHT_MAX: usize = 250_000;
/// The most messages and timers that wait at one paused port; a message that arrives beyond that is dropped, and
/// counted.
pub(crate) const WAITING_MAX: usize = 10_000;

impl<W: Clone> Network<W> {
    /// Returns an empty network at time zero.
    #[must_use]
    pub(crate) fn new(seed: Seed) -> Self {
        Self {
            now: SimTime::ZERO,
            queue: Queue::default(),
            pending: Vec::new(),
            free: Vec::new(),
            sequence: FIRST_SEQUENCE,
            links: Links::default(),
            link_states: LinkStates::default(),
            draws: LinkDraws::new(seed),
            ports: NodeMap::default(),
            has_closed: false,
            closed_since_sweep: 0,
            holds: Vec::new(),
            held_by: Vec::new(),
            held: BTreeMap::new(),
            traps: Vec::new(),
            last_number: 0,
            ledger: Ledger::default(),
            recent: rate::RecentTraffic::default(),
        }
    }

    /// Puts a message in flight. Returns side effects that the caller must log, such as a duplicate; usually there are none.
    #[cfg(any(test, feature = "internal"))]
    pub(crate) fn send(&mut self, message: OutgoingMessage) -> Vec<SendOutcome> {
        let receiver = message.to;
        let message = message.without_receiver();

        let mut outcomes = Vec::new();
        if !self.try_fast_send(&message, &[receiver]) {
            self.send_with_effects(message, receiver, &mut outcomes);
        }
        outcomes
    }

    /// Advances to the next event at `deadline` or before, and returns it. If there is none, returns `None` and changes
    /// nothing, except that void timers are removed. Calls `before` with each instant before any event due at it takes
    /// effect.
    #[inline(always)]
    pub(crate) fn next(
        &mut self,
        deadline: SimTime,
        mut before: impl FnMut(&Self, SimTime),
    ) -> Option<NetworkEvent<W>> {
        let mut waiting_timers = Vec::new();

        while let Some(due) = self.queue.pop_until(deadline) {
            assert!(due.at >= self.now, "BUG: time runs backwards");
            before(self, due.at);

            if let Some(event) = self.arrive(due.slot, due.at) {
                self.now = due.at;
                return Some(event);
            }

            // `arrive` has put a timer of a paused port into that port's waiting line.
            if let Some(Pending::Timer { node, .. }) = &self.pending[due.slot as usize] {
                waiting_timers.push((*node, due));
            }
        }

        // No event followed, so the clock has not reached these timers. They go back from their waiting lines into the queue.
        for (node, due) in waiting_timers.into_iter().rev() {
            self.extra(node).waiting.pop_back();
            self.queue.push(due);
        }
        None
    }

    /// Decides what becomes of a message or a timer that is due. Returns `None` for a timer that is void or waits.
    #[inline(always)]
    fn arrive(&mut self, slot: u32, at: SimTime) -> Option<NetworkEvent<W>> {
        let Some(Pending::Flight(flight)) = &self.pending[slot as usize] else {
            return self.fire_timer(slot);
        };

        // First it has to cross its link.
        if flight.fate == DeliveryOutcome::Lost {
            return Some(NetworkEvent::Lost(self.finish(slot, End::Lost)));
        }
        if flight.fate == DeliveryOutcome::Cut || self.is_cut_off(flight) {
            return Some(self.finish_cut(slot));
        }

        // Then the incarnation that it was sent to has to be there.
        let receiver = flight.to;
        let port = self.ports.get_mut(receiver);
        let Some(port) = port.filter(|port| port.accepts(flight.incarnation)) else {
            return Some(NetworkEvent::Dead(self.finish(slot, End::Dead)));
        };

        // A message that waits is due again when its port is resumed, or when a slow port has served it.
        let is_served = flight.stage == FlightStage::Served;
        if port.state == PortState::Paused {
            return Some(self.wait_at(receiver, slot, is_served));
        }
        if port.is_slow() && !is_served {
            return Some(self.join_queue(receiver, slot, at));
        }

        port.delivered += 1;
        if is_served {
            self.leave_queue(receiver, slot, at);
        }
        Some(NetworkEvent::Arrived(self.finish(slot, End::Delivered)))
    }

    /// Returns whether a cut that was made since a message was sent stops it. One that waits at its port has crossed already.
    fn is_cut_off(&self, flight: &Flight) -> bool {
        if self.links.is_whole() || flight.waits() {
            return false;
        }

        flight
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
        let accounting_info = self.flight_mut(slot).accounting_info();
        self.count_end(accounting_info, end);

        match self.take(slot) {
            Pending::Flight(flight) => flight,
            Pending::Timer { .. } => unreachable!("BUG: a timer is no message"),
        }
    }

    /// Returns the current simulated time.
    pub(crate) fn now(&self) -> SimTime {
        self.now
    }

    /// Returns the time of the next event, if there is one.
    pub(crate) fn next_at(&self) -> Option<SimTime> {
        self.queue.next_at()
    }

    /// Returns whether any event happens up to and including `instant`. Searches the whole queue.
    pub(crate) fn has_until(&self, instant: SimTime) -> bool {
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

    /// Advances the clock to `instant`, skipping void and waiting timers. No other event may be due up to then.
    pub(crate) fn advance_past(&mut self, instant: SimTime) {
        while let Some(due) = self.queue.pop_until(instant) {
            let event = self.arrive(due.slot, due.at);
            assert!(event.is_none(), "BUG: an event is due before {instant}");
        }
        self.now = self.now.max(instant);
    }

    /// Advances the clock to `instant`. No event may be due before.
    pub(crate) fn advance_to(&mut self, instant: SimTime) {
        assert!(
            self.next_at().is_none_or(|at| at >= instant),
            "BUG: an event is due before {instant}"
        );
        self.now = self.now.max(instant);
    }
}

#[cfg(test)]
mod tests;
