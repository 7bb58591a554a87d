//! Sending: draws the journey of a message and puts it in flight.

use super::ledger::{AccountId, End};
use super::{
    Amount, DeliveryOutcome, Flight, FlightStage, IN_FLIGHT_MAX, MessageFault, Multicast, Network,
    NetworkEvent, Pending, SECOND_COPY, SendOutcome, Transmission, ends_early,
};
use crate::base::time::{SimTime, Span};
use crate::message::{NodeId, Packet};

/// The receiving end of one copy of a message.
#[derive(Clone, Copy)]
struct Destination {
    /// The receiver.
    to: NodeId,
    /// The receiver's incarnation at the time of sending.
    incarnation: u32,
    /// The ledger account that counts the messages to this receiver.
    account: AccountId,
}

impl<W: Clone> Network<W> {
    /// Sends a message to each receiver if nothing can happen to it but latency, loss and cuts. Returns whether it did.
    #[inline(always)]
    pub(crate) fn try_fast_send(&mut self, message: &Multicast<'_>, receivers: &[NodeId]) -> bool {
        let is_plain = self.links.is_plain()
            && !self.has_holds()
            && self.traps.is_empty()
            && self.in_flight() + receivers.len() <= IN_FLIGHT_MAX;
        if is_plain {
            self.send_copies(message, receivers);
        }
        is_plain
    }

    /// Puts one copy of a message in flight for each receiver. Only for the cases that [`try_fast_send`](Self::try_fast_send) accepts.
    #[inline(never)]
    fn send_copies(&mut self, message: &Multicast<'_>, receivers: &[NodeId]) {
        let from = message.from;
        let sender = self.count_sent(message, receivers.len() as u64);
        // All links are alike here, so the conditions of any link do for all receivers.
        let conditions = self.links.conditions(from, from);

        for &to in receivers {
            let (account, nth) = self.count_on_link(sender, (from, to), message.bytes);
            let journey = self
                .links
                .draw_transmission(&self.draws, conditions, from, to, nth);

            self.last_number += 1;
            let number = self.last_number;
            let now = self.now;
            let destination = self.destination(to, account);
            // The closure builds the flight in its slot, which saves a copy.
            let slot = self.put(
                #[inline(always)]
                || Pending::Flight(Flight::new(message, number, now, destination, journey)),
            );
            self.enqueue(self.now.after(journey.ends), slot);
        }
    }

    /// Sends a message that may be duplicated, wait for the link, be held or be dropped. Adds each duplicate and each drop to
    /// `outcomes`, for the caller to log.
    #[inline(never)]
    pub(crate) fn send_with_effects(
        &mut self,
        message: Multicast<'_>,
        to: NodeId,
        outcomes: &mut Vec<SendOutcome>,
    ) {
        let from = message.from;
        let sender = self.count_sent(&message, 1);
        let (account, nth) = self.count_on_link(sender, (from, to), message.bytes);
        let conditions = self.links.conditions(from, to);
        let mut message_fault = if self.traps.is_empty() {
            MessageFault::default()
        } else {
            self.trigger_traps((from, to), nth + 1)
        };
        let is_duplicated =
            message_fault.is_duplicated || self.links.is_duplicated(self.draws.seed, from, to, nth);
        let nth_of_duplicate = is_duplicated.then_some(nth | SECOND_COPY);

        // First the original, then its duplicate if it has one. Each has its own random draws.
        for nth in std::iter::once(nth).chain(nth_of_duplicate) {
            let journey = self
                .links
                .draw_transmission(&self.draws, conditions, from, to, nth);
            // Only the original suffers the fault, because `take` leaves none for the duplicate.
            let fault = std::mem::take(&mut message_fault);

            self.last_number += 1;
            let destination = self.destination(to, account);
            let mut flight = Flight::new(
                &message,
                self.last_number,
                self.now,
                destination,
                fault.of(journey),
            );
            flight.is_touched = fault.delay > Span::ZERO;
            flight.is_copy = nth & SECOND_COPY != 0;

            if !self.try_queue_on_link(&mut flight, from) {
                // A message that never got on the link is not duplicated there.
                self.count_end(flight.accounting_info(), End::Dropped);
                outcomes.push(SendOutcome::Crowded(flight));
                return;
            }
            if flight.is_copy {
                self.count_duplicate(flight.accounting_info());
                // The original was the last message numbered.
                outcomes.push(SendOutcome::Duplicated {
                    copy: flight.clone(),
                    of: flight.number - 1,
                });
            }

            // The count already includes this message.
            if self.in_flight() > IN_FLIGHT_MAX {
                self.count_end(flight.accounting_info(), End::Dropped);
                outcomes.push(SendOutcome::Dropped(flight));
            } else {
                self.launch(flight, from);
            }
        }
    }

    /// Returns the destination of a message that is sent to `to` now.
    #[inline(always)]
    fn destination(&self, to: NodeId, account: AccountId) -> Destination {
        Destination {
            to,
            incarnation: self.incarnation(to),
            account,
        }
    }

    /// Postpones a message for as long as the bandwidth and the order of its link require. Returns `false`, and leaves the message as
    /// it is, if the link's queue is full.
    #[inline(always)]
    fn try_queue_on_link(&mut self, flight: &mut Flight, from: NodeId) -> bool {
        let mut times = (flight.arrives_at, flight.ends_at());
        if !self.schedule_on_link(from, flight.to, flight.bytes, flight.is_copy, &mut times) {
            return false;
        }

        let (arrives_at, ends_at) = times;
        flight.arrives_at = arrives_at;
        flight.ends_early = ends_early(arrives_at, ends_at);
        true
    }

    /// Stores a message, and schedules its arrival or loss. If its link is held, the message is held instead.
    fn launch(&mut self, flight: Flight, from: NodeId) {
        let to = flight.to;
        let ends_at = flight.ends_at();
        let slot = self.put(|| Pending::Flight(flight));
        let due = self.due(ends_at, slot);
        if self.is_holding(from, to) {
            // `false`: the whole link is held, not this message individually.
            self.hold_entry(due, false);
        } else {
            self.queue.push(due);
        }
    }

    /// Injects a packet from a person at a port. It arrives at the current instant.
    ///
    /// Returns the result: it arrives, waits, is dropped, or the port is closed.
    pub(crate) fn inject(&mut self, to: NodeId, packet: Packet, bytes: u32) -> NetworkEvent<W> {
        let account = self.account_for_injections(to);
        self.ledger.count_sent(Amount::of(1, bytes));
        self.ledger.entry(account).sent.add(bytes);

        self.last_number += 1;
        let flight = Flight {
            number: self.last_number,
            parent: 0,
            from: None,
            to,
            packet,
            bytes,
            account,
            hops: 0,
            sent_at: self.now,
            arrives_at: self.now,
            ends_early: 0,
            fate: DeliveryOutcome::Arrives,
            stage: FlightStage::Moving,
            is_copy: false,
            is_touched: false,
            done_ppm: 0,
            progress_at: self.now,
            incarnation: self.incarnation(to),
        };
        let slot = self.put(|| Pending::Flight(flight));
        self.arrive(slot, self.now)
            .expect("BUG: a message arrives, waits or dies, but never just vanishes")
    }

    /// Returns the ledger account for the packets that a person injects at a port. Opens it on first use.
    fn account_for_injections(&mut self, to: NodeId) -> AccountId {
        let opened = self
            .ports
            .get(to)
            .and_then(|port| port.extra.as_ref()?.by_hand);
        if let Some(account) = opened {
            return account;
        }

        let account = self.ledger.open();
        self.extra(to).by_hand = Some(account);
        account
    }
}

impl Flight {
    /// Returns the copy of a message that gets this number, leaves `now`, and makes this journey.
    #[inline(always)]
    fn new(
        message: &Multicast<'_>,
        number: u64,
        now: SimTime,
        destination: Destination,
        journey: Transmission,
    ) -> Self {
        let packet = message.packet.clone();
        let arrives_at = now.after(journey.whole);
        let ends_at = now.after(journey.ends);

        Self {
            incarnation: destination.incarnation,
            number,
            parent: message.parent,
            from: Some(message.from),
            to: destination.to,
            packet,
            bytes: message.bytes,
            account: destination.account,
            hops: message.hops,
            sent_at: now,
            arrives_at,
            ends_early: ends_early(arrives_at, ends_at),
            fate: journey.fate,
            stage: FlightStage::Moving,
            is_copy: false,
            is_touched: false,
            done_ppm: 0,
            progress_at: now,
        }
    }
}
