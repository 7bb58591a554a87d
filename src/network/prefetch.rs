//! Reading ahead of the simulation.
//!
//! In a large run nearly everything that a message needs has to be fetched from memory, and each of these reads waits for
//! the one before: the message, its receiver, the receiver's books. The processor can wait for many reads at once, if
//! they do not depend on each other. The functions in this file therefore fetch what later messages need, one step for each
//! of several messages. They change nothing. WebAssembly cannot prefetch, and uses only `upcoming`, to read messages early.

use super::{Flight, Network, Pending};
use crate::base::heap::prefetch;
use crate::message::NodeId;

impl<W: Clone> Network<W> {
    /// Fetches the `nth` next event.
    #[inline(always)]
    pub(crate) fn fetch_event(&self, nth: usize) -> Option<()> {
        self.pending
            .get(self.queue.upcoming(nth)? as usize)
            .map(prefetch)
    }

    /// Fetches a port, and the first links from it.
    #[inline(always)]
    pub(crate) fn fetch_port(&self, id: NodeId) -> Option<()> {
        prefetch(self.ports.get(id)?);
        self.ledger.index().fetch_first(self.ports.place(id)?);
        Some(())
    }

    /// Returns the `nth` next event, counted from 1, if that is a message and known without a search.
    #[inline(always)]
    pub(crate) fn upcoming(&self, nth: usize) -> Option<&Flight> {
        match self.pending[self.queue.upcoming(nth)? as usize].as_ref()? {
            Pending::Flight(flight) => Some(flight),
            Pending::Timer { .. } => None,
        }
    }

    /// Fetches what sending a message needs.
    #[inline(always)]
    pub(crate) fn prefetch_for_send(&self, from: NodeId, receivers: &[NodeId]) {
        let sender = self.ports.place(from).unwrap_or_default();
        self.ledger.index().fetch_further(sender, from, receivers);
    }
}
