//! The models of failure detectors: each tells what happens to a node that falls silent. `updates` tells how fast news spreads.
//! Times are in seconds.

use serde::{Deserialize, Serialize};

use crate::base::rng::{Purpose, Seed, Stream};
use crate::base::time::Span;

use bus::AtRest;
pub(crate) use bus::Bus;
pub(crate) use deadline::Deadline;
pub(crate) use gossiped::{Gossiped, Smoothing};
pub(crate) use room::{Probes, Room, RoomRun, Sizes};
pub(crate) use updates::{Update, Updates};

mod bus;
mod deadline;
mod gossiped;
mod room;
mod updates;

/// The most silences in a run.
const SILENCES_MAX: usize = 32;
/// The updates that spread in each run of a system that has any.
const UPDATES: usize = 8;
/// The wait before TCP repeats a lost packet for the first time; it doubles after that. Linux has this minimum.
const RETRANSMISSION: f64 = 0.2;

/// What the answer depends on beside the settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Conditions {
    /// The number of nodes.
    pub nodes: u32,
    /// The mean time that a message takes.
    pub latency: Span,
    /// The share of messages that are lost, in parts per million.
    pub loss: u32,
    /// The longest pause of a node, such as a garbage collection.
    pub pause: Span,
    /// How often the program joins its seed nodes again, if that is stated. It counts only for a library that leaves this to its caller.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rejoin: Option<Rejoin>,
}

/// The time between two calls with which a program joins its seed nodes again; zero if it never does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub(crate) struct Rejoin(pub(crate) Span);

impl Rejoin {
    pub(crate) const NEVER: Self = Self(Span::ZERO);

    /// Reads `30s` or `never`.
    pub(crate) fn parse(text: &str) -> Result<Self, String> {
        if text.eq_ignore_ascii_case("never") {
            return Ok(Self::NEVER);
        }
        // Zero could mean "never" or "without a pause".
        let period = Span::parse(text).ok().filter(|it| *it > Span::ZERO);
        let why = || "write a time above 0, like 30s, or never".to_owned();
        period.map(Self).ok_or_else(why)
    }

    pub(crate) fn from_millis(millis: f64) -> Self {
        Self(Span::from_micros((millis * 1e3).round() as u64))
    }

    pub(crate) fn millis(self) -> f64 {
        self.0.as_micros() as f64 / 1e3
    }
}

impl std::fmt::Display for Rejoin {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        if *self == Self::NEVER {
            f.write_str("never")
        } else {
            write!(f, "{}", self.0)
        }
    }
}

impl Conditions {
    /// The bounds of the number of nodes.
    pub(crate) const NODES: std::ops::RangeInclusive<u32> = 2..=5_000;
    /// The number of nodes in a question that does not give one. Its figures are those of the default.
    pub(crate) const ANY_SIZE: u32 = 0;

    /// Returns them with the default for a size that is not given.
    pub(crate) fn sized(self) -> Self {
        let given = Some(self.nodes).filter(|nodes| *nodes != Self::ANY_SIZE);
        let nodes = given.unwrap_or(Self::default().nodes);
        Self { nodes, ..self }
    }

    /// Refuses circumstances that cannot be simulated, in one sentence.
    pub(crate) fn check(&self) -> Result<(), String> {
        let nodes = self.nodes;
        let (least, most) = Self::NODES.into_inner();
        let latency = Span::from_secs(10);
        let pause = Span::from_secs(3_600);
        Err(if !Self::NODES.contains(&nodes) {
            format!("the number of nodes is {nodes}; it can be {least} to {most}")
        } else if self.latency > latency || self.pause > pause {
            format!("a message can take up to {latency}, and a node can pause for up to {pause}")
        } else if self.loss >= 1_000_000 {
            "no setting helps if all messages are lost; choose a loss below 100%".to_owned()
        } else {
            return Ok(());
        })
    }
}

impl Default for Conditions {
    /// Twenty nodes in a data centre, none of which pauses for longer than two seconds.
    fn default() -> Self {
        Self {
            nodes: 20,
            latency: Span::from_millis(1),
            loss: 0,
            pause: Span::from_secs(2),
            rejoin: None,
        }
    }
}

/// What happens in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Fault {
    /// A node crashes.
    Crash,
    /// A node pauses, and goes on.
    Pause,
    /// A node loses its connection to all others.
    CutOff,
    /// The nodes are split into two halves for some time.
    Split,
    /// A tenth of the nodes crash, and all others have news at once.
    Outage,
    /// Nothing happens for hours, except that messages are lost.
    Calm,
}

/// The way in which a system finds failures, with its settings.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) enum Model {
    Room(Room),
    Bus(Bus),
    Gossiped(Gossiped),
    Deadline(Deadline),
}

/// The times from the moment at which a node falls silent.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Silence {
    /// The longest pause after which it would not have been declared dead.
    pub(crate) limit: f64,
    /// The first suspicion, if the system has such a stage.
    pub(crate) suspected: Option<f64>,
    /// The first node declares it dead.
    pub(crate) first: f64,
    /// All nodes have, if they did.
    pub(crate) all: Option<f64>,
}

/// The result of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct SafetyOutcome {
    /// The silences that were noticed.
    pub(crate) silences: [Option<Silence>; SILENCES_MAX],
    /// The number of those that were not.
    pub(crate) unnoticed: u32,
    /// The number of pauses, or of outages.
    pub(crate) tried: u32,
    /// The number of those after which the node was declared dead, or a message was missing.
    pub(crate) harmed: u32,
    /// The number of other pauses after which a few nodes missed the objection.
    pub(crate) missed: u32,
    /// The time until a split had healed, a node that was cut off gave up, or all had a message.
    pub(crate) after: Option<f64>,
    /// The number of times that a node was declared dead for no reason.
    pub(crate) false_deaths: u32,
    /// The number of those that the tail of the gaps between heartbeats lets expect.
    pub(crate) expected: f64,
    /// The time in which that could happen, added up over the nodes.
    pub(crate) exposure: f64,
    /// The messages of a node in a second.
    pub(crate) messages: Option<f64>,
    /// The bytes of a node in a second.
    pub(crate) bytes: Option<f64>,
    /// The repeats for each useful message.
    pub(crate) repeats: Option<f64>,
    /// The updates that were spread beside the fault, in a quiet cluster.
    pub(crate) updates: [Option<Update>; UPDATES],
    /// Whether the run was stopped because it needed too much work.
    pub(crate) is_unfinished: bool,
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
pub(crate) fn rounded(number: f64) -> f64 {
    (number * 1e6).round() / 1e6
}

/// A run: its fault first, and then the figures that have nothing to do with it.
#[derive(Debug)]
pub(crate) struct Run {
    fault: FaultRun,
    /// The outcome so far, once the fault is over.
    outcome: Option<SafetyOutcome>,
    at_rest: Option<AtRest>,
    updates: Option<(Updates, Draws)>,
}

impl Run {
    /// Advances it a little; returns its outcome once it is done.
    pub(crate) fn advance(&mut self) -> Option<SafetyOutcome> {
        let Some(outcome) = &mut self.outcome else {
            self.outcome = self.fault.advance();
            return None;
        };

        if let Some(at_rest) = &mut self.at_rest {
            at_rest.advance(outcome)?;
            self.at_rest = None;
        }
        let next = outcome.updates.iter_mut().find(|it| it.is_none());
        if let Some(((updates, draws), next)) = self.updates.as_mut().zip(next) {
            *next = Some(updates.draw(draws));
            return None;
        }
        self.outcome
    }
}

#[derive(Debug)]
enum FaultRun {
    Room(Box<RoomRun>),
    /// Silences that are drawn one after the other.
    Drawn(Model, Box<Draws>),
}

impl FaultRun {
    fn advance(&mut self) -> Option<SafetyOutcome> {
        match self {
            Self::Room(run) => run.advance(),
            Self::Drawn(model, draws) => {
                let silence = model.draw(draws);
                (!draws.seen.add(silence)).then_some(draws.seen)
            }
        }
    }
}

/// The times that a model probably has. They only choose the values to try.
#[derive(Clone, Copy)]
pub(crate) struct Guess {
    /// The longest pause that is survived.
    pub(crate) survives: f64,
    /// The time in which most crashes are noticed.
    pub(crate) notices: f64,
}

impl Model {
    /// Returns what happens in each of its runs.
    pub(crate) fn runs(&self, given: Conditions) -> Vec<Fault> {
        match self {
            Self::Room(room) => room.runs(given),
            Self::Bus(_) | Self::Gossiped(_) if given.nodes > 50 => vec![Fault::Crash; 2],
            Self::Bus(_) | Self::Gossiped(_) => vec![Fault::Crash; 4],
            Self::Deadline(_) => vec![Fault::Crash; 8],
        }
    }

    /// Returns its room, or one of plain heartbeats with the same patience if the playground does not have its protocol.
    pub(crate) fn stand_in(&self, given: Conditions) -> Room {
        if let Self::Room(room) = self {
            return room.clone();
        }
        let millis = (self.guess(given).survives.clamp(0.0, 99_999.0) * 1e3).round() + 1e3;
        let protocol = format!("mail over phi deadline pause-ms {millis}");
        Room::new(&protocol, 1e3, None)
    }

    pub(crate) fn begin(
        &self,
        given: Conditions,
        fault: Fault,
        updates: Option<Updates>,
        nth: u64,
    ) -> Run {
        Run {
            fault: match self {
                Self::Room(room) => FaultRun::Room(Box::new(room.begin(given, fault, nth))),
                _ => FaultRun::Drawn(self.clone(), Box::new(Draws::of(given, nth))),
            },
            outcome: None,
            at_rest: match self {
                Self::Bus(bus) if nth == 0 => bus.at_rest(given),
                _ => None,
            },
            updates: updates.map(|updates| (updates, Draws::of(given, nth))),
        }
    }

    /// Draws a silence, and adds what else was seen to the outcome.
    fn draw(&self, draws: &mut Draws) -> Option<Silence> {
        match self {
            Self::Room(_) => None,
            Self::Bus(bus) => bus.draw(draws),
            Self::Gossiped(gossiped) => Some(gossiped.draw(draws)),
            Self::Deadline(deadline) => Some(deadline.draw(draws)),
        }
    }

    /// Returns the longest pause that is always survived, if the rules of the system give it.
    pub(crate) fn floor(&self, given: Conditions) -> Option<f64> {
        match self {
            Self::Bus(bus) => Some(bus.timeout - tcp_delay(given)),
            Self::Deadline(deadline) => Some(deadline.floor(given)),
            Self::Room(_) | Self::Gossiped(_) => None,
        }
    }

    pub(crate) fn guess(&self, mut given: Conditions) -> Guess {
        let guess = |survives, notices| Guess { survives, notices };
        match self {
            Self::Room(room) => return room.guess(given.nodes),
            Self::Bus(it) => return guess(it.timeout - tcp_delay(given), it.timeout * 1.6 + 0.3),
            Self::Gossiped(_) => given.nodes = given.nodes.min(64),
            Self::Deadline(_) => {}
        }
        let mut draws = Draws::of(given, 0);
        let drawn = [(); 6].map(|()| self.draw(&mut draws).unwrap_or_default());
        let limit = drawn.iter().map(|one| one.limit).fold(f64::MAX, f64::min);
        let first = drawn.iter().map(|one| one.first).fold(0.0, f64::max);
        guess(self.floor(given).unwrap_or(limit), first)
    }

    /// Returns a sentence about the figures that come from a smaller cluster, if any do.
    pub(crate) fn extrapolated(&self, nodes: u32) -> Option<String> {
        let of_bus = || format!("Times are extrapolated from {} nodes.", bus::NODES_MAX);
        match self {
            Self::Room(room) => room.extrapolated(nodes),
            Self::Bus(_) => (nodes > bus::NODES_MAX).then(of_bus),
            Self::Gossiped(_) | Self::Deadline(_) => None,
        }
    }
}

/// Returns the time that a request and its answer need over TCP, in 99 of 100 cases: a lost packet is a delay.
fn tcp_delay(given: Conditions) -> f64 {
    let loss = loss(given);
    let mut chance = loss;
    let mut wait = RETRANSMISSION;
    let mut delay = 0.0;
    while chance >= 0.01 && delay < 900.0 {
        delay += wait;
        wait *= 2.0;
        chance *= loss;
    }
    // The timers of these systems are no finer than a hundredth of a second.
    delay + (200.0 * given.latency.as_secs_f64()).floor() / 100.0
}

fn loss(given: Conditions) -> f64 {
    f64::from(given.loss) / 1e6
}

/// A run of a model that draws its silences: its circumstances, its random draws, and what it has seen.
#[derive(Debug)]
pub(crate) struct Draws {
    given: Conditions,
    stream: Stream,
    drawn: u64,
    seen: SafetyOutcome,
}

impl Draws {
    fn of(given: Conditions, run: u64) -> Self {
        Self {
            given,
            stream: Stream::new(Seed(1), Purpose::Choice, run),
            drawn: 0,
            seen: SafetyOutcome::default(),
        }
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
