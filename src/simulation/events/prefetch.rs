//! Fetching what the next messages need, before their turn; `network/prefetch.rs` says why.

use std::hint::black_box;

use crate::base::heap::{CAN_PREFETCH, prefetch};
use crate::message::Packet;
use crate::simulation::Simulation;

/// The number of rows of books from which a run is far too large for the processor's cache. A node counts as four.
const LARGE: u64 = 16_000;

/// The number of events that are [read ahead](Simulation::read_ahead) together.
const BATCH: usize = 32;

impl Simulation {
    /// Returns whether the run is so large that it pays to [look far ahead](Self::look_far_ahead).
    #[inline(always)]
    pub(super) fn should_prefetch(&self) -> bool {
        CAN_PREFETCH && self.is_large()
    }

    /// Returns whether the run is so large that it pays to [read ahead](Self::read_ahead).
    #[inline(always)]
    pub(super) fn should_read_ahead(&self) -> bool {
        !CAN_PREFETCH && self.is_large()
    }

    #[inline(always)]
    fn is_large(&self) -> bool {
        self.coverage.pairs().0 + 4 * self.members.len() as u64 >= LARGE
    }

    /// Takes the place of prefetching in WebAssembly. Once in a [`BATCH`] of events, it reads what the next ones need.
    #[inline(always)]
    pub(super) fn read_ahead(&self) {
        if self.events.is_multiple_of(BATCH as u64) {
            self.read_batch();
        }
    }

    /// Reads the next messages, and then what recognises them as duplicates. The loops are short and separate, so that the processor
    /// waits for many reads at once. `black_box` keeps the compiler from leaving the reads out.
    #[inline(never)]
    fn read_batch(&self) {
        for index in 0..BATCH {
            if let Some(flight) = self.network.upcoming(index + 1) {
                black_box((flight.number, flight.to));
            }
        }
        for index in 0..BATCH {
            if let Some(flight) = self.network.upcoming(index + 1)
                && let Packet::Rumor(_, rumor) = &flight.packet
                && let Some(receiver) = self.members.get(flight.to)
            {
                black_box(receiver.node.seen().first_tags(rumor.uuid));
            }
        }
    }

    /// Fetches the little that pays in a small run: in a flood what recognises a duplicate, otherwise the receiver.
    #[inline(always)]
    pub(super) fn look_ahead(&self, is_flood: bool) -> Option<()> {
        self.network.fetch_event(6)?;
        let flight = self.network.upcoming(3)?;
        let node = &*self.members.get(flight.to)?.node;
        if is_flood {
            return node.seen().prefetch(Some(flight.packet.rumor()?.uuid));
        }
        prefetch(node);
        self.network.fetch_port(flight.to)
    }

    /// Takes one step for each of several messages: from the event to the port and the node, and on to its tables.
    #[inline(never)]
    pub(super) fn look_far_ahead(&self) -> Option<()> {
        self.network.fetch_event(8)?;
        let id = self.network.upcoming(6)?.to;
        self.network.fetch_port(id)?;
        prefetch(self.members.get(id)?);
        prefetch(&*self.members.get(self.network.upcoming(5)?.to)?.node);
        for nth in [3, 2] {
            let flight = self.network.upcoming(nth)?;
            let node = &self.members.get(flight.to)?.node;
            let rumor = flight.packet.rumor();
            let is_second = nth == 2;
            node.books()
                .prefetch(rumor.map_or(id, |rumor| rumor.origin), is_second);
            node.seen()
                .prefetch(rumor.map(|rumor| rumor.uuid).filter(|_| is_second));
        }
        Some(())
    }
}
