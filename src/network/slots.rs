//! The storage of pending events. Each has a slot, which is reused, and the queue holds only the slot's number.

use super::{Flight, Network, QueueEntry};
use crate::base::time::SimTime;
use crate::message::NodeId;

/// The first sequence number of events that are ordered by when they were scheduled. Smaller ones are node numbers:
/// [aligned timers](Network::set_aligned_timer) fire before anything else at their instant.
pub(super) const FIRST_SEQUENCE: u64 = 1 << 32;

/// An event that has not happened yet. It begins at a line of the processor's cache.
#[derive(Clone, Debug)]
#[repr(align(64))]
pub(super) enum Pending<W> {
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
    pub(super) fn clear(slot: &mut Option<Self>) {
        match slot {
            Some(Self::Flight(flight)) if flight.packet.rumor().is_some() => {
                std::mem::forget(slot.take());
            }
            _ => *slot = None,
        }
    }
}

impl<W: Clone> Network<W> {
    /// Returns the messages in flight, unordered.
    pub(crate) fn flights_unsorted(&self) -> impl Iterator<Item = &Flight> {
        self.pending
            .iter()
            .flatten()
            .filter_map(|pending| match pending {
                Pending::Flight(flight) => Some(flight),
                Pending::Timer { .. } => None,
            })
    }

    /// Stores an event and returns its slot. The event is made when the slot is known, so that it is not copied.
    #[inline(always)]
    pub(super) fn put(&mut self, pending: impl FnOnce() -> Pending<W>) -> u32 {
        let slot = self.free.pop().unwrap_or_else(|| self.add_slot());
        let entry = &mut self.pending[slot as usize];
        // The slot is empty. Dropping its contents would have to wait for them to come from memory.
        std::mem::forget(entry.replace(pending()));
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
    pub(super) fn vacate(&mut self, slot: u32) {
        Pending::clear(&mut self.pending[slot as usize]);
        self.free.push(slot);
    }

    #[inline(always)]
    pub(super) fn take(&mut self, slot: u32) -> Pending<W> {
        self.free.push(slot);
        self.pending[slot as usize]
            .take()
            .expect("BUG: an event happens twice")
    }

    #[inline(always)]
    pub(super) fn enqueue(&mut self, at: SimTime, slot: u32) {
        let due = self.due(at, slot);
        self.queue.push(due);
    }

    /// Schedules the event in a slot after all others of its instant.
    pub(super) fn due(&mut self, at: SimTime, slot: u32) -> QueueEntry {
        let sequence = self.sequence;
        self.sequence += 1;
        QueueEntry { at, sequence, slot }
    }
}
