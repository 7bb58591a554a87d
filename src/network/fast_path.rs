//! The short cut for plain events; see `simulation/events/fast_path.rs`. Each function looks at the next event. If that
//! is not plainly of its kind, it changes nothing, and the event takes the usual way.

use super::ledger::End;
use super::{
    DeliveryOutcome, FIRST_SEQUENCE, Flight, FlightStage, Network, Pending, Port, QueueEntry,
};
use crate::base::time::{SimTime, Span};
use crate::message::NodeId;
use crate::message::node_map::NodeMap;

/// The ways in which an event ends on the short cut.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FastOutcome {
    /// A message was lost in transit.
    Lost,
    /// A message has arrived, and its receiver need not hear of it.
    Ignored,
    /// A message has arrived or a timer has fired. The caller must [collect](Network::collect) it next.
    Delivered,
}

/// A message or a timer that was delivered. It has the form of a slot, because each change of form would copy it once more.
pub(crate) struct Delivery<W>(Option<Pending<W>>);

/// The content of a [`Delivery`].
pub(crate) enum Delivered<'a, W> {
    Message(&'a Flight),
    Timer(NodeId, &'a W),
}

impl<W> Delivery<W> {
    /// Returns the message or the timer that was delivered.
    #[inline(always)]
    pub(crate) fn open(&self) -> Delivered<'_, W> {
        match self.0.as_ref().expect("BUG: nothing was delivered") {
            Pending::Flight(flight) => Delivered::Message(flight),
            Pending::Timer { node, payload, .. } => Delivered::Timer(*node, payload),
        }
    }
}

impl<W: Clone> Network<W> {
    /// Postpones up to `most` [aligned timers](Self::set_aligned_timer) by `after`, for as long as they are due now and `pass_if_idle`
    /// accepts them. Returns their number. The caller makes sure that their ports are not paused.
    #[inline(always)]
    pub(crate) fn repeat_aligned_timers(
        &mut self,
        after: Span,
        most: u64,
        mut pass_if_idle: impl FnMut(NodeId, &W) -> bool,
    ) -> u64 {
        // No timer is set for after the end of time.
        if after > SimTime::MAX.since(self.now) {
            return 0;
        }

        let pending = self.pending.as_slice();
        let ports = &self.ports;
        let has_closed = self.has_closed;
        let due_again = self.now + after;
        let postponed = self.queue.postpone(self.now, due_again, most, |due| {
            let timer = valid_aligned_timer(due, pending, ports, has_closed);
            timer.is_some_and(|(node, payload)| pass_if_idle(node, payload))
        });
        postponed as u64
    }

    /// Ends the next event, if it is due before `limit` and its port takes it at once. Returns `None` if the event has to take the
    /// usual way.
    ///
    /// - `ends_lost` lets it also end a message that is lost.
    /// - `is_whole` tells that no link is cut, which saves the search for a cut.
    /// - `is_ignored` tells whether a message that has arrived can be discarded unread.
    #[inline(always)]
    pub(crate) fn try_fast_delivery(
        &mut self,
        limit: SimTime,
        ends_lost: bool,
        is_whole: bool,
        is_ignored: impl FnOnce(&Flight) -> bool,
    ) -> Option<FastOutcome> {
        let due = self.queue.peek(limit).filter(|due| due.at < limit)?;
        let at = due.at;
        let slot_number = due.slot;

        let slot = &mut self.pending[slot_number as usize];
        let outcome = match slot.as_ref()? {
            Pending::Flight(flight) if flight.fate == DeliveryOutcome::Arrives => {
                let from = flight.from?;
                let port = self.ports.get_mut(flight.to)?;
                let is_plain = takes_at_once(port, flight)
                    && (is_whole || !self.links.is_cut(from, flight.to));
                if !is_plain {
                    return None;
                }

                port.delivered += 1;
                let accounting_info = flight.accounting_info();
                let outcome = if is_ignored(flight) {
                    Pending::clear(slot);
                    FastOutcome::Ignored
                } else {
                    FastOutcome::Delivered
                };
                self.count_end(accounting_info, End::Delivered);
                outcome
            }
            Pending::Flight(flight) if flight.fate == DeliveryOutcome::Lost && ends_lost => {
                let accounting_info = flight.accounting_info();
                Pending::clear(slot);
                self.count_end(accounting_info, End::Lost);
                FastOutcome::Lost
            }
            Pending::Timer {
                node, incarnation, ..
            } if self.ports.get(*node)?.is_open_to(*incarnation) => FastOutcome::Delivered,
            _ => return None,
        };

        // A delivered event stays in its slot. `collect` finds it there, as the slot that was freed last.
        self.free.push(slot_number);
        self.queue.pop_peeked();
        self.now = at;
        Some(outcome)
    }

    /// Takes the event that has just been [delivered](FastOutcome::Delivered). Nothing may be scheduled in between, because that would
    /// reuse the event's slot.
    #[inline(always)]
    pub(crate) fn collect(&mut self) -> Delivery<W> {
        let slot = self.free.last().expect("BUG: nothing was delivered");
        Delivery(self.pending[*slot as usize].take())
    }
}

/// Returns whether a message comes straight from its link, and its port hands it to the node without a wait.
#[inline(always)]
fn takes_at_once(port: &Port, flight: &Flight) -> bool {
    flight.stage == FlightStage::Moving && port.is_open_to(flight.incarnation) && !port.is_slow()
}

/// Returns the node and the payload of a queue entry, if it is an aligned timer that is not void. `has_closed` tells whether any port
/// was ever closed.
#[inline(always)]
fn valid_aligned_timer<'a, W>(
    due: &QueueEntry,
    pending: &'a [Option<Pending<W>>],
    ports: &NodeMap<Port>,
    has_closed: bool,
) -> Option<(NodeId, &'a W)> {
    let Some(Pending::Timer {
        node,
        incarnation,
        payload,
    }) = &pending[due.slot as usize]
    else {
        return None;
    };

    // An aligned timer has its node's number in the place of a sequence number.
    let is_aligned = due.sequence < FIRST_SEQUENCE;
    if !is_aligned {
        return None;
    }
    // Only closing a port makes a timer void, so most runs skip the search for the port.
    if has_closed && !ports.get(*node)?.is_open_to(*incarnation) {
        return None;
    }
    Some((*node, payload))
}
