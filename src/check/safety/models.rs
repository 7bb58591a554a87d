//! The models of failure detectors: each tells what happens to a node that falls silent. Times are in seconds.

use serde::{Deserialize, Serialize};

use super::{Conditions, Fault};
use crate::base::rng::{Purpose, Seed, Stream};

pub(super) use bus::Bus;
pub(super) use deadline::Deadline;
pub(super) use gossiped::Gossiped;
pub(super) use room::{Probes, Room, RoomRun};

mod bus;
mod deadline;
mod gossiped;
mod room;

/// The most silences in a run.
const SILENCES_MAX: usize = 32;
/// The wait before TCP repeats a lost packet for the first time; it doubles after that. Linux has this minimum.
const RETRANSMISSION: f64 = 0.2;

/// The way in which a system finds failures, with its settings.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) enum Model {
    Room(Room),
    Bus(Bus),
    Gossiped(Gossiped),
    Deadline(Deadline),
}

/// The times from the moment at which a node falls silent.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Silence {
    /// The longest pause after which it would not have been declared dead.
    pub(super) limit: f64,
    /// The first suspicion, if the system has such a stage.
    pub(super) suspected: Option<f64>,
    /// The first node declares it dead.
    pub(super) first: f64,
    /// All nodes have, if they did.
    pub(super) all: Option<f64>,
}

/// The result of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SafetyOutcome {
    /// The silences that were noticed.
    pub(super) silences: [Option<Silence>; SILENCES_MAX],
    /// The number of those that were not.
    pub(super) unnoticed: u32,
    /// The number of pauses, or of outages.
    pub(super) tried: u32,
    /// The number of those after which the node was declared dead, or a message was missing.
    pub(super) harmed: u32,
    /// The number of other pauses after which a few nodes missed the objection.
    pub(super) missed: u32,
    /// The time until a split had healed, a node that was cut off gave up, or all had a message.
    pub(super) after: Option<f64>,
    /// The number of times that a node was declared dead for no reason.
    pub(super) false_deaths: u32,
    /// The time in which that could happen, added up over the nodes.
    pub(super) exposure: f64,
    /// The messages of a node in a second.
    pub(super) messages: Option<f64>,
    /// The bytes of a node in a second.
    pub(super) bytes: Option<f64>,
    /// The repeats for each useful message.
    pub(super) repeats: Option<f64>,
    /// Whether the run was stopped because it needed too much work.
    pub(super) is_unfinished: bool,
}

impl SafetyOutcome {
    /// Adds a silence; returns whether there is room for another.
    fn add(&mut self, silence: Option<Silence>) -> bool {
        let count = self.silences.iter().flatten().count();
        self.silences[count] = silence.map(|silence| Silence {
            limit: rounded(silence.limit.max(0.0)),
            suspected: silence.suspected.map(rounded),
            first: rounded(silence.first),
            all: silence.all.map(rounded),
        });
        self.unnoticed += u32::from(silence.is_none());
        count + 1 + (self.unnoticed as usize) < SILENCES_MAX
    }
}

/// Rounds to a millionth, so that a number comes back from a worker's JSON with the same bits.
pub(super) fn rounded(number: f64) -> f64 {
    (number * 1e6).round() / 1e6
}

/// A run in progress.
#[derive(Debug)]
pub(super) enum Run {
    Room(Box<RoomRun>),
    /// Silences that are drawn one after the other.
    Drawn(Dice, Box<SafetyOutcome>),
}

impl Model {
    /// Returns what happens in each of its runs.
    pub(super) fn runs(&self, given: Conditions) -> Vec<Fault> {
        match self {
            Self::Room(room) => room.runs(given),
            Self::Bus(_) | Self::Gossiped(_) if given.nodes > 50 => vec![Fault::Crash; 2],
            Self::Bus(_) | Self::Gossiped(_) => vec![Fault::Crash; 4],
            Self::Deadline(_) => vec![Fault::Crash; 8],
        }
    }

    /// Starts the run with that number.
    pub(super) fn begin(&self, given: Conditions, fault: Fault, nth: u64) -> Run {
        match self {
            Self::Room(room) => Run::Room(Box::new(room.begin(given, fault, nth))),
            _ => Run::Drawn(Dice::of(nth), Box::default()),
        }
    }

    /// Advances a run a little; returns its outcome once it is done.
    pub(super) fn go_on(&self, given: Conditions, run: &mut Run) -> Option<SafetyOutcome> {
        match run {
            Run::Room(run) => run.go_on(),
            Run::Drawn(dice, outcome) => {
                let silence = self.draw(given, dice, outcome);
                (!outcome.add(silence)).then_some(**outcome)
            }
        }
    }

    /// Draws a silence, and adds what else was seen to the outcome.
    fn draw(
        &self,
        given: Conditions,
        dice: &mut Dice,
        seen: &mut SafetyOutcome,
    ) -> Option<Silence> {
        match self {
            Self::Room(_) => None,
            Self::Bus(bus) => bus.draw(given, dice, seen),
            Self::Gossiped(gossiped) => Some(gossiped.draw(given, dice, seen)),
            Self::Deadline(deadline) => {
                seen.messages = deadline.messages.map(rounded);
                Some(deadline.draw(given, dice))
            }
        }
    }

    /// Returns the longest pause that is always survived, if the rules of the system give it.
    pub(super) fn floor(&self, given: Conditions) -> Option<f64> {
        match self {
            Self::Bus(bus) => Some(bus.timeout - tcp_delay(given)),
            Self::Deadline(deadline) => Some(deadline.floor(given)),
            Self::Room(_) | Self::Gossiped(_) => None,
        }
    }

    /// Guesses the longest pause that is survived, and the time in which most crashes are noticed. It only chooses the values to try.
    pub(super) fn guess(&self, given: Conditions) -> (f64, f64) {
        match self {
            Self::Room(room) => room.guess(given.nodes),
            Self::Bus(bus) => (bus.timeout - tcp_delay(given), bus.timeout * 1.6 + 0.3),
            Self::Gossiped(_) | Self::Deadline(_) => {
                let nodes = match self {
                    Self::Gossiped(_) => given.nodes.min(64),
                    _ => given.nodes,
                };
                let given = Conditions { nodes, ..given };
                let (mut dice, mut seen) = (Dice::of(0), SafetyOutcome::default());
                let drawn = (0..6).filter_map(|_| self.draw(given, &mut dice, &mut seen));
                let (limit, first) = drawn.fold((f64::MAX, 0.0), |(limit, first), one| {
                    (one.limit.min(limit), one.first.max(first))
                });
                (self.floor(given).unwrap_or(limit), first)
            }
        }
    }

    /// Returns a sentence about the figures that come from a smaller cluster, if any do.
    pub(super) fn extrapolated(&self, nodes: u32) -> Option<String> {
        match self {
            Self::Room(room) => room.extrapolated(nodes),
            Self::Bus(_) => (nodes > bus::NODES_MAX).then(|| {
                format!(
                    "The times are extrapolated from {} nodes; they hardly change above that.",
                    bus::NODES_MAX
                )
            }),
            Self::Gossiped(_) | Self::Deadline(_) => None,
        }
    }
}

/// Returns the time that a request and its answer need over TCP, in 99 of 100 cases: a lost packet is a delay.
fn tcp_delay(given: Conditions) -> f64 {
    let (loss, mut chance, mut wait, mut delay) = (loss(given), loss(given), RETRANSMISSION, 0.0);
    while chance >= 0.01 && delay < 900.0 {
        delay += wait;
        wait *= 2.0;
        chance *= loss;
    }
    // The timers of these systems are no finer than a hundredth of a second.
    delay + (200.0 * given.latency.as_secs_f64()).floor() / 100.0
}

/// Returns the chance that a packet is lost.
fn loss(given: Conditions) -> f64 {
    f64::from(given.loss) / 1e6
}

/// The random draws of a run, one after the other.
#[derive(Debug)]
pub(super) struct Dice {
    stream: Stream,
    drawn: u64,
}

impl Dice {
    fn of(run: u64) -> Self {
        let stream = Stream::new(Seed(1), Purpose::Choice, run);
        Self { stream, drawn: 0 }
    }

    /// Returns a number from 0 to below 1.
    fn unit(&mut self) -> f64 {
        self.drawn += 1;
        (self.stream.draw(self.drawn).bits() >> 11) as f64 / (1_u64 << 53) as f64
    }

    fn below(&mut self, bound: usize) -> usize {
        (self.unit() * bound as f64) as usize
    }
}
