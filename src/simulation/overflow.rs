//! The messages that a run has dropped at the simulator's own limits. A real network would not have lost them.

use super::Simulation;
use super::switches::StormCause;
use crate::base::english::{counted, grouped};
use crate::base::time::{SimTime, seconds};
use crate::network::{IN_FLIGHT_MAX, WAITING_MAX};

/// The messages that were dropped at one limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Overflow {
    /// The time of the first drop.
    pub since: SimTime,
    pub dropped: u64,
    /// The room's storm at that time, if it had one. It may be over when the run ends.
    pub storm: Option<StormCause>,
}

/// A limit of the simulator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Limit {
    /// [`IN_FLIGHT_MAX`](crate::network::IN_FLIGHT_MAX).
    InFlight,
    /// [`WAITING_MAX`](crate::network::WAITING_MAX).
    Waiting,
}

/// The overflow at each [`Limit`].
pub(super) type Overflows = [Option<Overflow>; 2];

impl Simulation {
    /// Counts a message that was dropped at a limit.
    #[cold]
    pub(super) fn count_overflow(&mut self, limit: Limit) {
        let mut overflow = self.overflow(limit).unwrap_or_else(|| Overflow {
            since: self.now(),
            dropped: 0,
            storm: self.storm_cause(),
        });
        overflow.dropped += 1;
        self.overflows[limit as usize] = Some(overflow);
    }

    /// Returns whether the run has dropped messages at any limit. Its numbers are then no result of its protocol.
    pub(crate) fn has_overflowed(&self) -> bool {
        self.overflows.iter().any(Option::is_some)
    }

    /// Returns a sentence about the messages that were dropped at a limit; `None` if there are none.
    pub(crate) fn about_overflow(&self, limit: Limit) -> Option<String> {
        let overflow = self.overflow(limit)?;
        let (most, which) = match limit {
            Limit::InFlight => (IN_FLIGHT_MAX, "in flight"),
            Limit::Waiting => (WAITING_MAX, "that wait at one frozen or slow node"),
        };
        Some(format!(
            "at {} the run reached the simulator's limit of {} messages {which}, and has dropped {} there; \
             so its results are not those of the protocol alone",
            seconds(overflow.since),
            grouped(most as u64),
            counted(overflow.dropped, "message")
        ))
    }

    /// Refuses a run that has dropped messages at a limit.
    ///
    /// # Errors
    /// One sentence with the limit, and what to change.
    pub(crate) fn check_no_overflow(&self) -> Result<(), String> {
        let overflow = self
            .about_overflow(Limit::InFlight)
            .or_else(|| self.about_overflow(Limit::Waiting));
        overflow.map_or(Ok(()), |why| {
            Err(format!(
                "{why}; try fewer nodes or messages, or a shorter fault"
            ))
        })
    }

    /// Returns what was dropped at a limit; `None` if the run has never reached it.
    pub(crate) fn overflow(&self, limit: Limit) -> Option<Overflow> {
        self.overflows[limit as usize]
    }
}
