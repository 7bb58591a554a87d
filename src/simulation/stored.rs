//! Compact snapshots of a run, kept for going back in time. A snapshot must be restored before it can continue.

use super::Simulation;
use crate::base::time::SimTime;
use crate::network::Packed;
use crate::node::Timer;

/// A compact snapshot. Hundreds of them are kept.
#[derive(Clone, Debug)]
pub(crate) struct CompactRun {
    /// The run without its messages in flight.
    rest: Simulation,
    flights: Packed<Timer>,
}

impl CompactRun {
    /// Returns a snapshot with only the last `entries` journal entries. The restored run keeps up to `later` of them as
    /// it continues.
    #[must_use]
    pub(crate) fn new(simulation: &mut Simulation, entries: u64, later: u64) -> Self {
        let flights = simulation.network.take_flights();
        let mut rest = simulation.clone();
        rest.journal = simulation.journal.last(entries);
        rest.journal.keep_at_most(later);
        let packed = flights.packed();
        simulation.network.put_flights(flights);
        Self {
            rest,
            flights: packed,
        }
    }

    /// Returns the run in the state of the snapshot.
    pub(crate) fn restored(&self) -> Simulation {
        let mut simulation = self.rest.clone();
        simulation.network.put_flights(self.flights.unpacked());
        simulation
    }

    /// Returns the simulated time of the snapshot.
    pub(crate) fn now(&self) -> SimTime {
        self.rest.now()
    }

    /// Returns the number of steps before the snapshot.
    pub(crate) fn steps(&self) -> u64 {
        self.rest.steps()
    }

    /// Returns its memory in bytes. Data shared with `other` is not counted.
    pub(crate) fn heap_bytes_beside(&self, other: Option<&Self>) -> usize {
        self.rest.heap_bytes_beside(other.map(|other| &other.rest)) + self.flights.heap_bytes()
    }

    /// Returns its memory in bytes, without the journal and without sharing.
    pub(crate) fn heap_bytes_of_room(&self) -> usize {
        self.heap_bytes_beside(None) - self.rest.journal().heap_bytes_beside(None)
    }
}
