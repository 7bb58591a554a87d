//! The limits that the nodes of a room share. A script that exceeds one is stopped at all nodes, until the next `script` command.

use crate::base::time::SimTime;

/// The work that a room can keep up for each microsecond of simulated time, in the units of a call's work: for each node, and at least.
const RATE_PER_NODE: u64 = 30;
const RATE_LEAST: u64 = 400;
/// The work that it can do ahead of time: that of so many microseconds, and at most about three seconds of a usual machine.
const BURST_MICROS: u64 = 2_500_000;
const BURST_MAX: u64 = 3_000_000_000;
/// The most timers that a node waits for.
const TIMERS_MAX: usize = 5_000;
/// The most bytes of all messages in flight.
const IN_FLIGHT_BYTES_MAX: u64 = 48_000_000;
/// The most bytes that the nodes of a room remember, in equal shares, and the largest share.
const STATES_BYTES_MAX: u64 = 160_000_000;
const STATE_BYTES_MAX: u64 = 4_000_000;

/// What the script of a room has used. Each check returns the sentence for the limit that is exceeded.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Budget {
    /// The work so far.
    pub(crate) work: u64,
    /// The number of nodes and the bytes in flight. The run updates them before each input.
    pub(crate) nodes: u64,
    pub(crate) bytes_in_flight: u64,
    /// The part of the work that time has made up for, and that time.
    repaid: (u64, SimTime),
    pub(super) is_stopped: bool,
    /// Whether the script's invariant was broken, after which it is not called again.
    pub(super) is_broken: bool,
    /// Whether IDs were dropped from a node's `this.seen`.
    pub(crate) has_forgotten: bool,
}

impl Budget {
    /// Adds work.
    pub(super) fn spend(&mut self, work: u64, now: SimTime) -> Result<(), String> {
        let rate = (RATE_PER_NODE * self.nodes).max(RATE_LEAST);
        let (repaid, at) = self.repaid;
        let more = now.since(at).as_micros().saturating_mul(rate);
        self.repaid = (repaid.saturating_add(more).min(self.work), now);
        self.work += work;
        if self.work - self.repaid.0 <= (rate * BURST_MICROS).min(BURST_MAX) {
            return Ok(());
        }
        let steps = rate / super::engine::STEP_WORK;
        Err(format!(
            "the nodes keep working more than {steps} million steps per second; do messages or timers multiply, or does a loop never end?"
        ))
    }

    /// Adds the bytes of a message.
    pub(super) fn send(&mut self, bytes: u64) -> Result<(), String> {
        self.bytes_in_flight += bytes;
        if self.bytes_in_flight <= IN_FLIGHT_BYTES_MAX {
            return Ok(());
        }
        Err(format!(
            "more than {} MB of messages are in flight; send fewer or smaller ones",
            IN_FLIGHT_BYTES_MAX / 1_000_000
        ))
    }

    /// Checks the size of a node's state.
    pub(super) fn remember(&self, bytes: u64) -> Result<(), String> {
        let most = (STATES_BYTES_MAX / self.nodes.max(1)).min(STATE_BYTES_MAX);
        if bytes <= most {
            return Ok(());
        }
        Err(format!(
            "this node remembers more than {} kB; forget old things",
            most / 1_000
        ))
    }

    /// Checks the number of a node's timers.
    pub(super) fn wait_for(timers: usize) -> Result<(), String> {
        if timers <= TIMERS_MAX {
            return Ok(());
        }
        Err(format!(
            "this node waits for more than {TIMERS_MAX} timers; does on_wake call wake more than once?"
        ))
    }
}
