//! The numbers of a run, as printed by the terminal runner and shown on the page.

use serde::Serialize;

use super::{Simulation, Status};
use crate::base::english::counted;
use crate::base::time::SimTime;

/// The numbers of a run, in the order in which they are printed.
///
/// The following always holds: `sent + riders + duplicated = delivered + lost + cut + dead + dropped + in_flight`.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Summary {
    /// A hash over all events, as 16 hexadecimal digits.
    pub fingerprint: String,
    /// The seed of all random draws.
    pub seed: u64,
    /// The simulated time reached, in microseconds.
    pub time_us: u64,
    /// Events so far: arrivals, losses, timers.
    pub events: u64,
    /// The number of nodes, dead ones included.
    pub nodes: usize,
    /// The number of nodes that are not dead; frozen ones included.
    pub up: u32,
    /// The number of frozen nodes.
    pub frozen: usize,
    /// Messages sent by nodes or injected by a person.
    pub sent: u64,
    /// Control messages that nodes sent: requests and replies that carried no news.
    pub control: u64,
    /// Favourites that rode on sent messages. They add bytes and no message, and each is delivered or lost on its own.
    pub riders: u64,
    /// Duplicates made in transit.
    pub duplicated: u64,
    /// Messages delivered to their receivers.
    pub delivered: u64,
    /// Messages lost in transit, at random.
    pub lost: u64,
    /// Messages stopped by a cut.
    pub cut: u64,
    /// Messages that arrived at a node that was killed or never existed.
    pub dead: u64,
    /// Messages dropped at a bound, or by a person.
    pub dropped: u64,
    /// Messages in flight, including those that wait for a frozen node.
    pub in_flight: usize,
    /// Delivered rumors that were news to the node.
    pub new: u64,
    /// Delivered rumors that the node had seen before.
    pub duplicates: u64,
    /// Delivered rumors, not seen before, that were no newer than what the node knew.
    pub stale: u64,
    /// Delivered rumors that falsely named the receiver as their origin.
    pub forged: u64,
    /// Delivered rumors, not seen before, whose TTL had run out.
    pub expired: u64,
    /// The share of pairs (up node, up origin) where the node knows the origin's newest favourite, 0 to 1. If a script names a
    /// question, the share of the nodes that are right.
    pub coverage: f64,
    /// The time at which coverage became complete, in microseconds; null if it is not complete.
    pub converged_at_us: Option<u64>,
    /// Rumors that nodes have started by telling their own favourites.
    pub rumors: u64,
    /// Messages sent per rumor; null if there is none.
    pub sent_per_rumor: Option<f64>,
    /// The median time from a node's first telling of its newest favourite until all up nodes have heard it, in
    /// microseconds, over the favourites that all have heard; null if there is none.
    pub latency_median_us: Option<u64>,
    /// The maximum of the same times.
    pub latency_max_us: Option<u64>,
    /// Violated invariants, one sentence each. Empty unless Watercooler has a bug.
    pub violations: Vec<String>,
}

impl Summary {
    /// Returns what was sent: `43 messages`, or `43 messages with 12 riders`.
    pub(crate) fn sent_in_words(&self) -> String {
        let messages = counted(self.sent, "message");
        match self.riders {
            0 => messages,
            riders => format!("{messages} with {}", counted(riders, "rider")),
        }
    }
}

impl Simulation {
    /// Returns the numbers of the run.
    #[must_use]
    pub fn summary(&self) -> Summary {
        let tally = self.network.tally();
        let usefulness = self.usefulness;
        let frozen = self.members.values().filter(|m| m.status == Status::Frozen);
        let violations = self.invariants.violations();
        let rumors = self.coverage.rumors();
        let latency = self.coverage.latency();
        Summary {
            fingerprint: self.fingerprint.to_string(),
            seed: self.seed.0,
            time_us: self.now().as_micros(),
            events: self.events,
            nodes: self.members.len(),
            up: self.coverage.up(),
            frozen: frozen.count(),
            sent: tally.sent,
            control: self.network.control().messages,
            riders: tally.riders,
            duplicated: tally.duplicated,
            delivered: tally.delivered,
            lost: tally.lost,
            cut: tally.cut,
            dead: tally.dead,
            dropped: tally.dropped,
            in_flight: self.network.in_flight(),
            new: usefulness.new,
            duplicates: usefulness.duplicates,
            stale: usefulness.stale,
            forged: usefulness.forged,
            expired: usefulness.expired,
            coverage: match self.script_question() {
                Some(question) => self.poll(question).share().unwrap_or_default(),
                None => self.coverage.share(),
            },
            converged_at_us: self.agreed_at().map(SimTime::as_micros),
            rumors,
            sent_per_rumor: (rumors > 0).then(|| tally.sent as f64 / rumors as f64),
            latency_median_us: latency.map(|(median, _)| median.as_micros()),
            latency_max_us: latency.map(|(_, most)| most.as_micros()),
            violations: violations
                .map(|(invariant, (at, what))| format!("{} at {at}: {what}", invariant.name()))
                .collect(),
        }
    }
}
