//! Sending: draws the journey of a message and puts it in flight.

use super::ledger::{End, Number};
use super::{
    DeliveryOutcome, Flight, FlightStage, IN_FLIGHT_MAX, Network, NetworkEvent, OutgoingMessage,
    Pending, SECOND_COPY, SendOutcome, Transmission, ends_early,
};
use crate::message::{NodeId, Packet};

impl<W: Clone> Network<W> {
    /// Sends a message. Returns side effects that the caller must log.
    #[inline(always)]
    pub fn send(&mut self, message: OutgoingMessage) -> Vec<SendOutcome> {
        let (from, to) = (message.from, message.to);
        let (account, nth) = self.count_sent(from, to, message.bytes);
        if !message.packet.brings_news() {
            self.ledger.note_control(message.bytes);
        }
        let is_duplicated = self.links.is_duplicated(self.draws.seed, from, to, nth);
        if is_duplicated || self.links.is_shaped() || self.in_flight() > IN_FLIGHT_MAX {
            return self.send_with_effects(&message, account, nth, is_duplicated);
        }
        let flight = self.new_flight(message, account, nth);
        self.launch(flight, from);
        Vec::new()
    }

    /// Sends message number `nth` of a link, which may be duplicated, wait for the link, or be dropped.
    #[inline(never)]
    fn send_with_effects(
        &mut self,
        message: &OutgoingMessage,
        account: Number,
        nth: u64,
        is_duplicated: bool,
    ) -> Vec<SendOutcome> {
        let mut outcomes = Vec::new();
        for nth in [nth]
            .into_iter()
            .chain(is_duplicated.then_some(nth | SECOND_COPY))
        {
            let mut flight = self.new_flight(message.clone(), account, nth);
            let link = (message.from, message.to);
            let mut times = (flight.arrives_at, flight.ends_at());
            if !self.schedule_on_link(link, flight.bytes, flight.is_copy, &mut times) {
                // A message that never got on the link is not duplicated there.
                self.count_end(&flight, End::Dropped);
                return vec![SendOutcome::Crowded(flight)];
            }
            (flight.arrives_at, flight.ends_early) = (times.0, ends_early(times.0, times.1));
            if flight.is_copy {
                self.count_duplicate(&flight);
                // The original was the last message numbered.
                outcomes.push(SendOutcome::Duplicated {
                    copy: flight.clone(),
                    of: flight.number - 1,
                });
            }
            // The count already includes this message.
            if self.in_flight() > IN_FLIGHT_MAX {
                self.count_end(&flight, End::Dropped);
                outcomes.push(SendOutcome::Dropped(flight));
            } else {
                self.launch(flight, message.from);
            }
        }
        outcomes
    }

    /// Numbers message `nth` of a link, and draws its latency and its outcome.
    #[inline(always)]
    fn new_flight(&mut self, message: OutgoingMessage, account: Number, nth: u64) -> Flight {
        let (now, from, to) = (self.now, message.from, message.to);
        let Transmission { whole, ends, fate } =
            self.links.draw_passage(&self.draws, from, to, nth);
        self.last_number += 1;
        Flight {
            incarnation: self.incarnation(to),
            number: self.last_number,
            parent: message.parent,
            from: Some(from),
            to,
            packet: message.packet,
            bytes: message.bytes,
            account,
            hops: message.hops,
            sent_at: now,
            arrives_at: now + whole,
            ends_early: ends_early(now + whole, now + ends),
            fate,
            stage: FlightStage::Moving,
            is_copy: nth & SECOND_COPY != 0,
            is_touched: false,
            done_ppm: 0,
            mark: now,
        }
    }

    /// Schedules the end of a message, unless its link is held.
    #[inline(always)]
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
        self.ledger.count_sent(bytes);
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
