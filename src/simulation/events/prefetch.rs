//! Fetching what the next messages need, before their turn; `network/prefetch.rs` says why.

use crate::base::heap::{CAN_PREFETCH, prefetch};
use crate::simulation::Simulation;

/// The number of rows of books from which a run is far too large for the processor's cache. A node counts as four.
const LARGE: u64 = 16_000;

impl Simulation {
    /// Returns whether the run is so large that it pays to [look far ahead](Self::look_far_ahead).
    #[inline(always)]
    pub(super) fn should_prefetch(&self) -> bool {
        CAN_PREFETCH && self.coverage.pairs().0 + 4 * self.members.len() as u64 >= LARGE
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
