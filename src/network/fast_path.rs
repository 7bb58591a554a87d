//! The short cut for plain events; see `simulation/events/fast_path.rs`. Each function looks at the next event. If that
//! is not plainly of its kind, it changes nothing, and the event takes the usual way.

use super::ledger::End;
use super::{DeliveryOutcome, FIRST_SEQUENCE, Flight, FlightStage, Network, Pending, QueueEntry};
use crate::base::time::{SimTime, Span};
use crate::message::NodeId;

/// The ways in which an event ends on the short cut.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FastOutcome {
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
    /// Returns its content.
    #[inline(always)]
    pub(crate) fn open(&self) -> Delivered<'_, W> {
        match self.0.as_ref().expect("BUG: nothing was delivered") {
            Pending::Flight(flight) => Delivered::Message(flight),
            Pending::Timer { node, payload, .. } => Delivered::Timer(*node, payload),
        }
    }
}

impl<W: Clone> Network<W> {
    /// Sets up to `most` [aligned timers](Self::ring) again, for as long as they fire now and `are_idle`. Returns their
    /// number. The caller makes sure that their ports are not paused.
    #[inline(always)]
    pub(crate) fn repeat_aligned_timers(
        &mut self,
        after: Span,
        most: u64,
        mut are_idle: impl FnMut(NodeId, &W) -> bool,
    ) -> u64 {
        if after > SimTime::MAX.since(self.now) {
            return 0;
        }
        let pending = self.pending.as_slice();
        let ports = &self.ports;
        let has_closed = self.has_closed;
        let fits = |due: &QueueEntry| match &pending[due.slot as usize] {
            Some(Pending::Timer {
                node,
                incarnation,
                payload,
            }) if due.sequence < FIRST_SEQUENCE => {
                (!has_closed
                    || ports
                        .get(*node)
                        .is_some_and(|port| port.is_open_to(*incarnation)))
                    && are_idle(*node, payload)
            }
            _ => false,
        };
        self.queue.postpone(self.now, self.now + after, most, fits) as u64
    }

    /// Ends an event before `limit` if its port takes it at once, or if it is a lost message and `ends_lost`.
    /// `is_whole` tells whether no link is cut.
    #[inline(always)]
    pub(crate) fn try_fast_delivery(
        &mut self,
        limit: SimTime,
        (ends_lost, is_whole): (bool, bool),
        is_ignored: impl FnOnce(&Flight) -> bool,
    ) -> Option<FastOutcome> {
        let &QueueEntry {
            at, slot: number, ..
        } = self.queue.peek(limit).filter(|due| due.at < limit)?;
        let slot = &mut self.pending[number as usize];
        let plain = match slot.as_ref()? {
            Pending::Flight(flight) if flight.fate == DeliveryOutcome::Arrives => {
                let from = flight.from?;
                let port = self.ports.get_mut(flight.to)?;
                let is_plain = flight.stage == FlightStage::Moving
                    && port.is_open_to(flight.incarnation)
                    && !port.is_slow()
                    && (is_whole || !self.links.is_cut(from, flight.to));
                if !is_plain {
                    return None;
                }
                port.delivered += 1;
                let accounting_info = flight.accounting_info();
                let plain = if is_ignored(flight) {
                    Pending::clear(slot);
                    FastOutcome::Ignored
                } else {
                    FastOutcome::Delivered
                };
                self.count_end(accounting_info, End::Delivered);
                plain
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
        self.free.push(number);
        self.queue.pop_peeked();
        self.now = at;
        Some(plain)
    }

    /// Takes the event that has just been [delivered](FastOutcome::Delivered).
    #[inline(always)]
    pub(crate) fn collect(&mut self) -> Delivery<W> {
        let slot = self.free.last().expect("BUG: nothing was delivered");
        Delivery(self.pending[*slot as usize].take())
    }
}
