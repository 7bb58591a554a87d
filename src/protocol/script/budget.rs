//! The limits that the nodes of a room share. A script that exceeds one is stopped at all nodes, until the next `script` command.

use crate::base::time::{SimTime, Span};
use crate::message::NodeId;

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
    /// The part of the work that time has made up for, and the time at which that was computed.
    repaid: u64,
    repaid_at: SimTime,
    pub(crate) is_stopped: bool,
    pub(super) invariant: InvariantState,
    /// Whether IDs were dropped from a node's `this.seen`.
    pub(crate) has_forgotten: bool,
    /// The first node whose timers have fired thousands of times without a pause, in a script or in Rust.
    pub(crate) busy_node: Option<NodeId>,
    /// The latest node whose timer was dropped because its timers kept time from passing, and the time of that.
    pub(crate) stalled: Option<(NodeId, SimTime)>,
}

/// What the calls of a script's `fn invariant()` have shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum InvariantState {
    #[default]
    Untried,
    Holds,
    /// It has failed, and is not called again.
    Failed,
}

impl Budget {
    /// A node is busy after so many timers without such a pause between them.
    pub(crate) const BUSY_TIMERS: u32 = 6_000;
    pub(crate) const TIMER_PAUSE: Span = Span::from_millis(2);
    /// The most timers of a node at one instant. Further ones are dropped, so that time can pass.
    pub(crate) const INSTANT_TIMERS_MAX: u32 = 100_000;

    /// Adds work.
    pub(super) fn spend(&mut self, work: u64, now: SimTime) -> Result<(), String> {
        let rate = (RATE_PER_NODE * self.nodes).max(RATE_LEAST);
        let more = now.since(self.repaid_at).as_micros().saturating_mul(rate);
        (self.repaid, self.repaid_at) = (self.repaid.saturating_add(more).min(self.work), now);
        self.work += work;
        if self.work - self.repaid <= (rate * BURST_MICROS).min(BURST_MAX) {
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

    /// Returns the most bytes that a node may remember.
    pub(super) fn state_bytes_max(&self) -> u64 {
        (STATES_BYTES_MAX / self.nodes.max(1)).min(STATE_BYTES_MAX)
    }

    /// Checks the number of a node's timers.
    pub(super) fn check_timers(timers: usize) -> Result<(), String> {
        if timers <= TIMERS_MAX {
            return Ok(());
        }
        Err(format!(
            "this node waits for more than {TIMERS_MAX} timers; does on_wake call wake more than once?"
        ))
    }
}
