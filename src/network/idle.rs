//! Short cuts for events that change nothing but counters; see `simulation/events/idle.rs`. Each function looks at the next event. If that is
//! not plainly of its kind, it changes nothing, and the event takes the usual way.

use super::ledger::End;
use super::{DeliveryOutcome, Due, FIRST_SEQUENCE, Flight, FlightStage, Network, Pending};
use crate::base::time::{SimTime, Span};
use crate::message::NodeId;

impl<W: Clone> Network<W> {
    /// Sets an [aligned timer](Self::ring) again if it fires now and `is_idle`. Returns whether it did.
    #[inline(always)]
    pub(crate) fn ring_again(
        &mut self,
        after: Span,
        is_idle: impl FnOnce(NodeId, &W) -> bool,
    ) -> bool {
        let Some(due) = self.queue.peek().filter(|due| due.at == self.now) else {
            return false;
        };
        let Some(Pending::Timer {
            node,
            incarnation,
            payload,
        }) = &self.pending[due.slot as usize]
        else {
            return false;
        };
        let is_repeated = due.sequence < FIRST_SEQUENCE
            && after <= SimTime::MAX.since(self.now)
            && self
                .ports
                .get(*node)
                .is_some_and(|port| port.is_open_to(*incarnation))
            && is_idle(*node, payload);
        if is_repeated {
            self.queue.pop_peeked();
            self.queue.push(Due {
                at: self.now + after,
                ..due
            });
        }
        is_repeated
    }

    /// Ends a message before `limit` if it is lost, or if it arrives and `is_ignored`. If it did, returns whether the message has arrived.
    #[inline(always)]
    pub(crate) fn end_idly(
        &mut self,
        limit: SimTime,
        is_ignored: impl FnOnce(&Flight) -> bool,
    ) -> Option<bool> {
        let due = self
            .queue
            .peek()
            .filter(|due| (self.now..limit).contains(&due.at))?;
        let Some(Pending::Flight(flight)) = &self.pending[due.slot as usize] else {
            return None;
        };
        let (fate, booking) = (flight.fate, flight.booking());
        if fate == DeliveryOutcome::Lost {
            self.count_end(booking, End::Lost);
        } else {
            let is_plain = fate == DeliveryOutcome::Arrives
                && flight.stage == FlightStage::Moving
                && due.at.since(flight.sent_at) >= self.links.least(flight.from?, flight.to)
                && !self.is_cut_off(flight);
            let port = self.ports.get_mut(flight.to)?;
            if !(is_plain
                && port.is_open_to(flight.incarnation)
                && !port.is_slow()
                && is_ignored(flight))
            {
                return None;
            }
            port.delivered += 1;
            self.count_end(booking, End::Delivered);
        }
        self.vacate(due.slot);
        self.queue.pop_peeked();
        self.now = due.at;
        Some(fate == DeliveryOutcome::Arrives)
    }
}
