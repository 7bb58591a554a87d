//! The limits that the nodes of a room share. A script that exceeds one is stopped at all nodes, until the next `script` command.

use super::engine::STEP_WORK;
use super::language::{HOOKS, ON_REQUEST};
use crate::base::time::{SimTime, Span};
use crate::message::NodeId;

/// The work that each node adds to the room's allowance for a microsecond of simulated time, in the units of a call's work.
const WORK_PER_MICRO_PER_NODE: u64 = 30;
/// The least allowance for a microsecond, which small rooms get.
const WORK_PER_MICRO_MIN: u64 = 400;
/// A room may work ahead by the allowance of this many microseconds.
const BURST_MICROS: u64 = 2_500_000;
/// The most work that it may do ahead: about three seconds of a usual machine.
const BURST_WORK_MAX: u64 = 3_000_000_000;
/// The most timers that a node waits for.
const PENDING_TIMERS_MAX: usize = 5_000;
/// The most bytes of all messages in flight.
const IN_FLIGHT_BYTES_MAX: u64 = 48_000_000;
/// The most bytes of the states of all nodes together. Each node gets an equal share.
const ROOM_STATE_BYTES_MAX: u64 = 160_000_000;
/// The largest share of a node.
const NODE_STATE_BYTES_MAX: u64 = 4_000_000;

/// What the script of a room has used. Each check returns the sentence for the limit that is exceeded.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Budget {
    /// The work so far.
    pub(crate) work_done: u64,
    /// The number of nodes. The run updates it before each input.
    pub(crate) node_count: u64,
    /// The bytes of all messages in flight. The run updates them too.
    pub(crate) bytes_in_flight: u64,
    /// The part of the work that the allowance has covered.
    covered_work: u64,
    /// The time up to which the allowance is included in that.
    covered_until: SimTime,
    /// The work of each of the [`hooks`] since the allowance last covered all work.
    uncovered_work_by_hook: [u64; HOOKS.len() + 1],
    /// The index of the hook that is charged.
    hook_index: usize,
}

/// The status of a script, or of another crate's protocol, in the whole room.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct ProtocolStatus {
    /// Whether the script has exceeded a limit, so that no node calls it any more.
    pub(crate) is_stopped: bool,
    /// Whether its `fn invariant()` has failed, after which that is not called again.
    pub(super) has_broken_invariant: bool,
    /// Whether the script has sent a message at any node.
    pub(crate) has_sent: bool,
    /// Whether IDs were dropped from a node's `this.seen`.
    pub(crate) has_dropped_seen_ids: bool,
    /// The first node whose timers have fired thousands of times without a pause, in a script or in Rust.
    pub(crate) busy_node: Option<NodeId>,
    /// The latest node whose timer was dropped because its timers kept time from passing, and the time of that.
    pub(crate) latest_dropped_timer: Option<(NodeId, SimTime)>,
}

/// Returns the functions whose calls are charged.
fn hooks() -> impl Iterator<Item = &'static str> {
    HOOKS.iter().map(|(hook, _)| *hook).chain([ON_REQUEST])
}

impl Budget {
    /// A node is busy after this many timers without a [pause](Self::TIMER_PAUSE_MIN).
    pub(crate) const TIMER_FIRINGS_UNTIL_BUSY: u32 = 6_000;
    /// The shortest time between two timers that counts as a pause.
    pub(crate) const TIMER_PAUSE_MIN: Span = Span::from_millis(2);
    /// The most timers of a node at one instant. Further ones are dropped, so that time can pass.
    pub(crate) const TIMER_FIRINGS_PER_INSTANT_MAX: u32 = 100_000;

    /// Notes that the next work is that of a hook, with the functions that it calls and the messages that it sends.
    pub(super) fn begin_call(&mut self, hook: &str) {
        self.hook_index = hooks().position(|other| other == hook).unwrap_or_default();
    }

    fn work_per_micro(&self) -> u64 {
        (WORK_PER_MICRO_PER_NODE * self.node_count).max(WORK_PER_MICRO_MIN)
    }

    /// Returns the hook that has worked most, if the room is too far ahead of its allowance.
    pub(super) fn overworked_hook(&self) -> Option<&'static str> {
        if self.work_done - self.covered_work
            <= (self.work_per_micro() * BURST_MICROS).min(BURST_WORK_MAX)
        {
            return None;
        }
        let (hook, _) = hooks()
            .zip(self.uncovered_work_by_hook)
            .max_by_key(|(_, work)| *work)?;
        Some(hook)
    }

    /// Adds work, and fails if the room is too far ahead of its allowance.
    pub(super) fn add_work(&mut self, work: u64, now: SimTime) -> Result<(), String> {
        let work_per_micro = self.work_per_micro();
        let allowance = now
            .since(self.covered_until)
            .as_micros()
            .saturating_mul(work_per_micro);
        self.covered_work = self
            .covered_work
            .saturating_add(allowance)
            .min(self.work_done);
        self.covered_until = now;
        if self.covered_work == self.work_done {
            self.uncovered_work_by_hook.fill(0);
        }
        self.work_done += work;
        self.uncovered_work_by_hook[self.hook_index] += work;

        let Some(hook) = self.overworked_hook() else {
            return Ok(());
        };
        let steps_per_micro = work_per_micro / STEP_WORK;
        Err(format!(
            "the nodes keep working more than {steps_per_micro} million steps per second, above all in {hook}; \
             let it run less often, or go through and send less"
        ))
    }

    /// Adds the bytes of a message to those in flight, and fails if they are too many.
    pub(super) fn add_bytes_in_flight(&mut self, bytes: u64) -> Result<(), String> {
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
    pub(super) fn node_state_bytes_max(&self) -> u64 {
        (ROOM_STATE_BYTES_MAX / self.node_count.max(1)).min(NODE_STATE_BYTES_MAX)
    }

    /// Checks the number of a node's timers.
    pub(super) fn check_timer_count(count: usize) -> Result<(), String> {
        if count <= PENDING_TIMERS_MAX {
            return Ok(());
        }
        Err(format!(
            "this node waits for more than {PENDING_TIMERS_MAX} timers; does on_wake call wake more than once?"
        ))
    }
}
