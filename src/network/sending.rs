//! Sending: draws the journey of a message and puts it in flight.

use super::ledger::{End, Number};
use super::{
    Amount, DeliveryOutcome, Flight, FlightStage, IN_FLIGHT_MAX, Mailing, Network, NetworkEvent,
    OutgoingMessage, Pending, SECOND_COPY, SendOutcome, Transmission, ends_early,
};
use crate::message::{NodeId, Packet};

impl<W: Clone> Network<W> {
    /// Sends a message. Returns side effects that the caller must log.
    pub fn send(&mut self, message: OutgoingMessage) -> Vec<SendOutcome> {
        let OutgoingMessage {
            parent,
            from,
            to,
            ref packet,
            bytes,
            hops,
        } = message;
        let message = Mailing {
            parent,
            from,
            packet,
            bytes,
            hops,
        };
        self.send_to_all(message, [to].into_iter())
    }

    /// Sends a message to each receiver, like [`send`](Self::send).
    #[inline(always)]
    pub(crate) fn send_to_all(
        &mut self,
        message: Mailing<'_>,
        receivers: impl ExactSizeIterator<Item = NodeId>,
    ) -> Vec<SendOutcome> {
        let mut outcomes = Vec::new();
        let is_held = !self.holds.is_empty() || !self.held_by.is_empty();
        if !self.links.is_plain() || is_held || self.in_flight() + receivers.len() > IN_FLIGHT_MAX {
            receivers.for_each(|to| self.send_with_effects(message, to, &mut outcomes));
            return outcomes;
        }
        self.count_sent(message, receivers.len() as u64);
        for to in receivers {
            let (account, nth) = self.count_on_link(message.from, to, message.bytes);
            let way = self.links.draw_passage(&self.draws, message.from, to, nth);
            let flight = self.new_flight(message, to, account, way);
            let slot = self.put(Pending::Flight(flight));
            self.enqueue(self.now + way.ends, slot);
        }
        outcomes
    }

    /// Sends a message that may be duplicated, wait for the link, be held or be dropped.
    #[inline(never)]
    fn send_with_effects(
        &mut self,
        message: Mailing<'_>,
        to: NodeId,
        outcomes: &mut Vec<SendOutcome>,
    ) {
        let from = message.from;
        self.count_sent(message, 1);
        let (account, nth) = self.count_on_link(from, to, message.bytes);
        let is_duplicated = self.links.is_duplicated(self.draws.seed, from, to, nth);
        for nth in [nth]
            .into_iter()
            .chain(is_duplicated.then_some(nth | SECOND_COPY))
        {
            let way = self.links.draw_passage(&self.draws, from, to, nth);
            let mut flight = self.new_flight(message, to, account, way);
            flight.is_copy = nth & SECOND_COPY != 0;
            let mut times = (flight.arrives_at, flight.ends_at());
            if !self.schedule_on_link((from, to), flight.bytes, flight.is_copy, &mut times) {
                // A message that never got on the link is not duplicated there.
                self.count_end(flight.booking(), End::Dropped);
                return outcomes.push(SendOutcome::Crowded(flight));
            }
            (flight.arrives_at, flight.ends_early) = (times.0, ends_early(times.0, times.1));
            if flight.is_copy {
                self.count_duplicate(flight.booking());
                // The original was the last message numbered.
                outcomes.push(SendOutcome::Duplicated {
                    copy: flight.clone(),
                    of: flight.number - 1,
                });
            }
            // The count already includes this message.
            if self.in_flight() > IN_FLIGHT_MAX {
                self.count_end(flight.booking(), End::Dropped);
                outcomes.push(SendOutcome::Dropped(flight));
            } else {
                self.launch(flight, from);
            }
        }
    }

    /// Numbers a message.
    #[inline(always)]
    fn new_flight(
        &mut self,
        message: Mailing<'_>,
        to: NodeId,
        account: Number,
        way: Transmission,
    ) -> Flight {
        let (now, from, Transmission { whole, ends, fate }) = (self.now, message.from, way);
        self.last_number += 1;
        Flight {
            incarnation: self.incarnation(to),
            number: self.last_number,
            parent: message.parent,
            from: Some(from),
            to,
            packet: message.packet.clone(),
            bytes: message.bytes,
            account,
            hops: message.hops,
            sent_at: now,
            arrives_at: now + whole,
            ends_early: match fate {
                DeliveryOutcome::Arrives => 0,
                _ => ends_early(now + whole, now + ends),
            },
            fate,
            stage: FlightStage::Moving,
            is_copy: false,
            is_touched: false,
            done_ppm: 0,
            mark: now,
        }
    }

    /// Schedules the end of a message, unless its link is held.
    fn launch(&mut self, flight: Flight, from: NodeId) {
        let (to, ends_at) = (flight.to, flight.ends_at());
        let slot = self.put(Pending::Flight(flight));
        let due = self.due(ends_at, slot);
        match self.is_holding(from, to) {
            true => self.hold_entry(due, false),
            false => self.queue.push(due),
        }
    }

    /// Injects a packet from a person at a port. It arrives at the current instant.
    ///
    /// Returns the result: it arrives, waits, is dropped, or the port is closed.
    pub fn hand(&mut self, to: NodeId, packet: Packet, bytes: u32) -> NetworkEvent<W> {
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
            mark: self.now,
            incarnation: self.incarnation(to),
        };
        let slot = self.put(Pending::Flight(flight));
        self.arrive(slot, self.now)
            .expect("BUG: a message arrives, waits or dies, but never just vanishes")
    }
}
