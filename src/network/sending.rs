//! Sending: draws the journey of a message and puts it in flight.

use super::ledger::{AccountId, End};
use super::{
    Amount, DeliveryOutcome, Flight, FlightStage, IN_FLIGHT_MAX, MessageFault, Multicast, Network,
    NetworkEvent, Pending, SECOND_COPY, SendOutcome, Transmission, ends_early,
};
use crate::base::time::{SimTime, Span};
use crate::message::{NodeId, Packet};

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

    #[inline(never)]
    fn send_copies(&mut self, message: &Multicast<'_>, receivers: &[NodeId]) {
        let from = message.from;
        let sender = self.count_sent(message, receivers.len() as u64);
        let conditions = self.links.conditions(from, from);
        for &to in receivers {
            let (account, nth) = self.count_on_link(sender, (from, to), message.bytes);
            let journey = self
                .links
                .draw_transmission(&self.draws, conditions, from, to, nth);
            self.last_number += 1;
            let sent = (self.last_number, self.now);
            let receiver = (to, self.incarnation(to), account);
            let slot = self.put(
                #[inline(always)]
                || {
                    Pending::Flight(Flight::new(
                        message,
                        message.packet.clone(),
                        sent,
                        receiver,
                        journey,
                    ))
                },
            );
            self.enqueue(self.now.after(journey.ends), slot);
        }
    }

    /// Sends a message that may be duplicated, wait for the link, be held or be dropped.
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
        for nth in [nth]
            .into_iter()
            .chain(is_duplicated.then_some(nth | SECOND_COPY))
        {
            let journey = self
                .links
                .draw_transmission(&self.draws, conditions, from, to, nth);
            // The duplicate is spared.
            let message_fault = std::mem::take(&mut message_fault);
            self.last_number += 1;
            let mut flight = Flight::new(
                &message,
                message.packet.clone(),
                (self.last_number, self.now),
                (to, self.incarnation(to), account),
                message_fault.of(journey),
            );
            flight.is_touched = message_fault.delay > Span::ZERO;
            flight.is_copy = nth & SECOND_COPY != 0;
            let mut times = (flight.arrives_at, flight.ends_at());
            if !self.schedule_on_link(from, to, flight.bytes, flight.is_copy, &mut times) {
                // A message that never got on the link is not duplicated there.
                self.count_end(flight.accounting_info(), End::Dropped);
                return outcomes.push(SendOutcome::Crowded(flight));
            }
            flight.arrives_at = times.0;
            flight.ends_early = ends_early(times.0, times.1);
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

    /// Schedules the end of a message, unless its link is held.
    fn launch(&mut self, flight: Flight, from: NodeId) {
        let to = flight.to;
        let ends_at = flight.ends_at();
        let slot = self.put(|| Pending::Flight(flight));
        let due = self.due(ends_at, slot);
        if self.is_holding(from, to) {
            self.hold_entry(due, false);
        } else {
            self.queue.push(due);
        }
    }

    /// Injects a packet from a person at a port. It arrives at the current instant.
    ///
    /// Returns the result: it arrives, waits, is dropped, or the port is closed.
    pub fn inject(&mut self, to: NodeId, packet: Packet, bytes: u32) -> NetworkEvent<W> {
        let account = match self
            .ports
            .get(to)
            .and_then(|port| port.extra.as_ref()?.by_hand)
        {
            Some(number) => number,
            None => {
                let number = self.ledger.open();
                self.extra(to).by_hand = Some(number);
                number
            }
        };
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
}

impl Flight {
    #[inline(always)]
    fn new(
        message: &Multicast<'_>,
        packet: Packet,
        (number, now): (u64, SimTime),
        (to, incarnation, account): (NodeId, u32, AccountId),
        Transmission { whole, ends, fate }: Transmission,
    ) -> Self {
        Self {
            incarnation,
            number,
            parent: message.parent,
            from: Some(message.from),
            to,
            packet,
            bytes: message.bytes,
            account,
            hops: message.hops,
            sent_at: now,
            arrives_at: now.after(whole),
            ends_early: ends_early(now.after(whole), now.after(ends)),
            fate,
            stage: FlightStage::Moving,
            is_copy: false,
            is_touched: false,
            done_ppm: 0,
            progress_at: now,
        }
    }
}
