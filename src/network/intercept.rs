//! Holding links, and intercepting single messages.
//!
//! A held message is in flight but not in the queue. When it is released, it continues from where it was held. It keeps
//! its sequence number, so holding and releasing within one instant changes nothing.

use super::ledger::End;
use super::queue::QueueEntry;
use super::{
    DeliveryOutcome, Flight, FlightStage, IN_FLIGHT_MAX, Network, NetworkEvent, Pending,
    SendOutcome, ends_early,
};
use crate::base::time::{SimTime, Span};
use crate::message::{NodeId, Packet};

/// A message that is held.
#[derive(Clone, Copy, Debug)]
pub(super) struct HeldMessage {
    /// Its queue entry when it was held.
    due: QueueEntry,
    /// Whether it is held individually, and not because its link is held.
    is_individual: bool,
}

/// A handle to a message in flight, found by its number.
#[derive(Clone, Copy, Debug)]
pub(crate) struct InFlight {
    slot: u32,
}

impl Flight {
    /// Returns its progress, in millionths of the way.
    pub(crate) fn progress_ppm(&self, now: SimTime) -> u32 {
        if self.stage == FlightStage::Held {
            return self.done_ppm;
        }
        if now >= self.arrives_at {
            return 1_000_000;
        }
        let left = u64::from(1_000_000 - self.done_ppm);
        let whole = self.arrives_at.since(self.progress_at).as_micros();
        let passed = now.since(self.progress_at).as_micros();
        // At most a hundred days in microseconds, times a million: below 2^63.
        let more = (passed * left).checked_div(whole).unwrap_or(left);
        self.done_ppm + u32::try_from(more).unwrap_or(1_000_000)
    }

    /// Returns whether it is held.
    pub(crate) fn is_held(&self) -> bool {
        self.stage == FlightStage::Held
    }

    /// Returns when it is delivered, lost or cut.
    pub(super) fn ends_at(&self) -> SimTime {
        self.arrives_at - Span::from_micros(self.ends_early.into())
    }

    /// Saves its progress, because its speed changes now.
    pub(super) fn save_progress(&mut self, now: SimTime) {
        self.done_ppm = self.progress_ppm(now);
        self.progress_at = now;
    }

    /// Postpones its arrival, and its end with it.
    pub(super) fn postpone(&mut self, span: Span) {
        self.arrives_at = self.arrives_at + span;
    }
}

impl<W: Clone> Network<W> {
    #[inline(always)]
    pub(super) fn has_holds(&self) -> bool {
        !self.holds.is_empty() || !self.held_by.is_empty()
    }

    // -- held links --

    /// Returns the links held by a person, in order.
    pub(crate) fn holds(&self) -> &[(NodeId, NodeId)] {
        &self.holds
    }

    /// Returns the links held by scheduled faults, each with the fault's number, unordered.
    pub(crate) fn held_by(&self) -> &[(u32, NodeId, NodeId)] {
        &self.held_by
    }

    /// Returns whether a link is held, for any reason.
    #[inline(always)]
    pub(crate) fn is_holding(&self, from: NodeId, to: NodeId) -> bool {
        // Most runs hold nothing, and skip the search.
        (!self.holds.is_empty() && self.holds.binary_search(&(from, to)).is_ok())
            || self.held_by.iter().any(|(_, a, b)| (*a, *b) == (from, to))
    }

    /// Returns whether a link is held by a person.
    pub(crate) fn is_held_by_hand(&self, from: NodeId, to: NodeId) -> bool {
        self.holds.binary_search(&(from, to)).is_ok()
    }

    /// Holds a link: messages on it stop where they are, and so do those sent later.
    pub(crate) fn hold(&mut self, from: NodeId, to: NodeId) {
        if let Err(at) = self.holds.binary_search(&(from, to)) {
            self.holds.insert(at, (from, to));
        }
        self.hold_in_flight(from, to);
    }

    /// Holds a link for the scheduled fault with that number.
    pub(crate) fn hold_by(&mut self, number: u32, from: NodeId, to: NodeId) {
        self.held_by.push((number, from, to));
        self.hold_in_flight(from, to);
    }

    /// Releases the links held by a scheduled fault, unless they are held for another reason too.
    pub(crate) fn release_by(&mut self, number: u32) {
        let held = std::mem::take(&mut self.held_by);
        let (gone, kept): (Vec<_>, Vec<_>) = held.into_iter().partition(|(n, ..)| *n == number);
        self.held_by = kept;
        for (_, from, to) in gone {
            self.resume_on(from, to);
        }
    }

    /// Removes all cuts, holds and link settings of the given nodes, which must be sorted. Messages held on their links
    /// continue.
    pub(crate) fn forget(&mut self, gone: &[NodeId]) {
        let now = self.now;
        self.links.forget(gone, now);
        let is_of_them = |from: &NodeId, to: &NodeId| {
            gone.binary_search(from).is_ok() || gone.binary_search(to).is_ok()
        };
        self.traps
            .retain(|trap| !is_of_them(&trap.link.0, &trap.link.1));
        let by_hand = self.holds.iter().copied();
        let by_others = self.held_by.iter().map(|&(_, from, to)| (from, to));
        let mut held: Vec<(NodeId, NodeId)> = by_hand.chain(by_others).collect();
        held.retain(|(from, to)| is_of_them(from, to));
        self.holds.retain(|(from, to)| !is_of_them(from, to));
        self.held_by.retain(|(_, from, to)| !is_of_them(from, to));
        for (from, to) in held {
            self.resume_on(from, to);
        }
    }

    /// Holds the messages on a link.
    fn hold_in_flight(&mut self, from: NodeId, to: NodeId) {
        let is_on_link = |flight: &Flight| {
            (flight.from, flight.to) == (Some(from), to) && flight.stage == FlightStage::Moving
        };
        // Sorted by slot, as the binary search needs.
        let slots: Vec<u32> = self.slots(is_on_link).collect();
        let dues = self.queue.remove(|slot| slots.binary_search(&slot).is_ok());
        for due in dues {
            self.hold_entry(due, false);
        }
    }

    /// Releases a link. Messages held individually stay held.
    pub(crate) fn release(&mut self, from: NodeId, to: NodeId) {
        if let Ok(at) = self.holds.binary_search(&(from, to)) {
            self.holds.remove(at);
        }
        self.resume_on(from, to);
    }

    /// Releases the messages on a link, unless it is still held for another reason.
    fn resume_on(&mut self, from: NodeId, to: NodeId) {
        if self.is_holding(from, to) {
            return;
        }
        let is_on_link =
            |flight: &Flight| (flight.from, flight.to) == (Some(from), to) && flight.is_held();
        let slots: Vec<u32> = self.slots(is_on_link).collect();
        for slot in slots {
            if self.held.get(&slot).is_some_and(|held| !held.is_individual) {
                self.release_slot(slot);
            }
        }
        self.restore_order(from, to);
    }

    /// Returns the slots of the messages that `fits` accepts, in order.
    pub(super) fn slots(&self, fits: impl Fn(&Flight) -> bool) -> impl Iterator<Item = u32> {
        let slots = (0_u32..).zip(&self.pending);
        slots.filter_map(move |(slot, pending)| match pending {
            Some(Pending::Flight(flight)) if fits(flight) => Some(slot),
            _ => None,
        })
    }

    pub(super) fn flight_mut(&mut self, slot: u32) -> &mut Flight {
        match &mut self.pending[slot as usize] {
            Some(Pending::Flight(flight)) => flight,
            _ => unreachable!("BUG: there is no flight at {slot}"),
        }
    }

    /// Holds a message that has been taken out of the queue.
    pub(super) fn hold_entry(&mut self, due: QueueEntry, is_individual: bool) {
        let now = self.now;
        let flight = self.flight_mut(due.slot);
        flight.save_progress(now);
        flight.stage = FlightStage::Held;
        self.held
            .insert(due.slot, HeldMessage { due, is_individual });
    }

    /// Releases a held message.
    fn release_slot(&mut self, slot: u32) {
        let Some(HeldMessage { due, .. }) = self.held.remove(&slot) else {
            return;
        };
        let now = self.now;
        let flight = self.flight_mut(slot);
        let span = now.since(flight.progress_at);
        flight.postpone(span);
        flight.progress_at = now;
        flight.stage = FlightStage::Moving;
        let at = due.at + span;
        self.queue.push(QueueEntry { at, ..due });
    }

    // -- single messages --

    /// Returns the message in flight with that number.
    pub(crate) fn find(&self, number: u64) -> Option<(InFlight, &Flight)> {
        let slot = self.slots(|flight| flight.number == number).next()?;
        match &self.pending[slot as usize] {
            Some(Pending::Flight(flight)) => Some((InFlight { slot }, flight)),
            _ => None,
        }
    }

    /// Returns the number of the latest message; 0 if there was none.
    pub(crate) fn last_number(&self) -> u64 {
        self.last_number
    }

    /// Returns whether a message is held individually.
    pub(crate) fn is_held_alone(&self, message: InFlight) -> bool {
        self.held
            .get(&message.slot)
            .is_some_and(|held| held.is_individual)
    }

    /// Removes a message from the queue or releases it from its hold. Returns `None` if it was in neither, because it
    /// waits at a port.
    pub(super) fn unschedule(&mut self, slot: u32) -> Option<QueueEntry> {
        if let Some(HeldMessage { due, .. }) = self.held.remove(&slot) {
            self.flight_mut(slot).stage = FlightStage::Moving;
            return Some(due);
        }
        self.queue.remove(|other| other == slot).pop()
    }

    /// Removes a message from the queue, from those held, or from those that wait at a port.
    fn withdraw(&mut self, slot: u32) {
        if self.unschedule(slot).is_none() {
            let to = self.flight_mut(slot).to;
            self.extra(to).waiting.retain(|&other| other != slot);
        }
        let flight = self.flight_mut(slot);
        if flight.waits() {
            let to = flight.to;
            self.leave_queue(to, slot, self.now);
        }
    }

    /// Drops a message, counts it as dropped, and returns it.
    pub(crate) fn drop_one(&mut self, message: InFlight) -> Flight {
        self.withdraw(message.slot);
        self.finish(message.slot, End::Dropped)
    }

    /// Delivers a message now, whatever its link would have done to it. Returns the resulting event.
    pub(crate) fn deliver(&mut self, message: InFlight) -> NetworkEvent<W> {
        self.withdraw(message.slot);
        let now = self.now;
        let flight = self.flight_mut(message.slot);
        flight.arrives_at = now;
        flight.ends_early = 0;
        flight.fate = DeliveryOutcome::Arrives;
        // A message that already waited at a slow port is delivered without further processing time.
        flight.stage = match flight.stage {
            FlightStage::Crossed | FlightStage::Served => FlightStage::Served,
            FlightStage::Moving | FlightStage::Held => FlightStage::Crossed,
        };
        flight.is_touched = true;
        self.arrive(message.slot, now)
            .expect("BUG: a message arrives, waits or dies, but never just vanishes")
    }

    /// Delays a message that has not arrived.
    pub(crate) fn delay(&mut self, message: InFlight, span: Span) {
        let slot = message.slot;
        if let Some(held) = self.held.get_mut(&slot) {
            held.due.at = held.due.at + span;
            self.flight_mut(slot).postpone(span);
        } else if let Some(due) = self.unschedule(slot) {
            let now = self.now;
            let flight = self.flight_mut(slot);
            flight.save_progress(now);
            flight.postpone(span);
            let at = due.at + span;
            self.queue.push(QueueEntry { at, ..due });
        }
        self.flight_mut(slot).is_touched = true;
    }

    /// Duplicates a message that has not arrived. The duplicate continues beside it and is never lost at random.
    /// Returns side effects that the caller must log.
    pub(crate) fn duplicate(&mut self, message: InFlight) -> Vec<SendOutcome> {
        self.last_number += 1;
        let number = self.last_number;
        let mut copy = self.flight_mut(message.slot).clone();
        let of = std::mem::replace(&mut copy.number, number);
        copy.is_copy = true;
        if copy.fate == DeliveryOutcome::Lost {
            // The time at which the original is lost means nothing for the duplicate, which arrives.
            copy.ends_early = 0;
            copy.fate = DeliveryOutcome::Arrives;
        }
        self.count_duplicate(copy.accounting_info());
        let mut outcomes = vec![SendOutcome::Duplicated {
            copy: copy.clone(),
            of,
        }];
        if self.in_flight() > IN_FLIGHT_MAX {
            self.count_end(copy.accounting_info(), End::Dropped);
            outcomes.push(SendOutcome::Dropped(copy));
            return outcomes;
        }
        let held = self.held.get(&message.slot).copied();
        let at = copy.ends_at();
        let slot = self.put(|| Pending::Flight(copy));
        let due = self.due(at, slot);
        match held {
            Some(HeldMessage { is_individual, .. }) => {
                self.held.insert(slot, HeldMessage { due, is_individual });
            }
            None => self.queue.push(due),
        }
        outcomes
    }

    /// Replaces the content of a message, and returns the old content.
    pub(crate) fn edit(&mut self, message: InFlight, packet: Packet) -> Packet {
        let flight = self.flight_mut(message.slot);
        std::mem::replace(&mut flight.packet, packet)
    }

    /// Redirects a message that has not arrived to another receiver. Its progress and its random outcome stay the same.
    /// Returns the old receiver.
    pub(crate) fn redirect(&mut self, message: InFlight, to: NodeId) -> NodeId {
        let slot = message.slot;
        let incarnation = self.ports.get(to).map_or(0, |port| port.incarnation);
        let flight = self.flight_mut(slot);
        let before = std::mem::replace(&mut flight.to, to);
        flight.incarnation = incarnation;
        flight.is_touched = true;
        let from = flight.from;
        let was_cut = flight.fate == DeliveryOutcome::Cut;
        if was_cut && !from.is_some_and(|from| self.links.is_cut(from, to)) {
            let flight = self.flight_mut(slot);
            flight.fate = DeliveryOutcome::Arrives;
            flight.ends_early = 0;
            let at = flight.arrives_at;
            if let Some(held) = self.held.get_mut(&slot) {
                held.due.at = at;
            } else if let Some(due) = self.unschedule(slot) {
                self.queue.push(QueueEntry { at, ..due });
            }
        }
        let is_holding = from.is_some_and(|from| self.is_holding(from, to));
        match self.held.get(&slot).map(|held| held.is_individual) {
            Some(false) if !is_holding => self.release_slot(slot),
            None if is_holding => self.hold_one(message, false),
            _ => {}
        }
        before
    }

    /// Holds a message that has not arrived: individually, or because its link is held.
    pub(crate) fn hold_one(&mut self, message: InFlight, is_individual: bool) {
        if let Some(held) = self.held.get_mut(&message.slot) {
            held.is_individual = is_individual;
        } else if let Some(due) = self.unschedule(message.slot) {
            self.hold_entry(due, is_individual);
        }
    }

    /// Releases a held message, even if its link is held.
    pub(crate) fn release_one(&mut self, message: InFlight) {
        self.release_slot(message.slot);
        self.flight_mut(message.slot).is_touched = true;
    }

    /// Returns the next message to arrive on the same link after this one, and its number; `None` if none is moving.
    pub(crate) fn next_on_link(&self, message: InFlight) -> Option<(InFlight, u64)> {
        let Some(Pending::Flight(this)) = &self.pending[message.slot as usize] else {
            return None;
        };
        let when = |flight: &Flight| (flight.arrives_at, flight.number);
        let follows = |flight: &Flight| {
            this.from.is_some()
                && (flight.from, flight.to) == (this.from, this.to)
                && flight.stage == FlightStage::Moving
                && when(flight) > when(this)
        };
        let followers = (0_u32..).zip(&self.pending);
        let followers = followers.filter_map(|(slot, pending)| match pending {
            Some(Pending::Flight(flight)) if follows(flight) => Some((when(flight), slot)),
            _ => None,
        });
        let ((_, number), slot) = followers.min()?;
        Some((InFlight { slot }, number))
    }

    /// Swaps the arrival times and sequence numbers of two messages that are moving on one link.
    pub(crate) fn swap(&mut self, a: InFlight, b: InFlight) {
        let now = self.now;
        let Some([first, second]) = self
            .unschedule(a.slot)
            .zip(self.unschedule(b.slot))
            .map(|(a, b)| [a, b])
        else {
            return;
        };
        let times = [a, b].map(|message| self.flight_mut(message.slot).arrives_at);
        for (due, turn, arrives_at) in [(first, second, times[1]), (second, first, times[0])] {
            let flight = self.flight_mut(due.slot);
            flight.save_progress(now);
            flight.arrives_at = arrives_at;
            // A message that will be lost is lost as long before its arrival as planned.
            let at = flight.ends_at().max(now);
            let slot = due.slot;
            flight.ends_early = ends_early(arrives_at, at);
            flight.is_touched = true;
            self.queue.push(QueueEntry {
                at,
                sequence: turn.sequence,
                slot,
            });
        }
    }
}
