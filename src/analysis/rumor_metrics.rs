//! The cost and the reach of one rumor, in the metrics by which protocols are compared: convergence time, residue, LDH, RMR.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::base::time::{SimTime, Span};
use crate::base::{sort, stats};
use crate::message::{Message, NodeId, Packet};
use crate::simulation::Simulation;
use crate::simulation::journal::{EventKind, Transit};

/// The metrics of a rumor.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct RumorMetrics {
    /// The time until all running nodes had heard it; `None` if some have not.
    pub all_after: Option<Span>,
    /// The times until 50%, 90% and 99% of the nodes that it reached had heard it.
    pub arrivals: [Span; 3],
    /// The residue: the number of running nodes that have not heard it.
    pub missing: u32,
    /// The number of running nodes.
    pub up: u32,
    /// The last delivery hop (LDH): the most links that any first copy crossed.
    pub hops: u32,
    /// The number of messages that carried it. Tables of several rumors count only until everyone has heard it.
    pub messages: u64,
    /// The relative message redundancy (RMR): extra messages per node reached.
    #[serde(with = "bits")]
    pub redundancy: f64,
    /// The number of them that the busiest node sent, relative to the mean per node.
    #[serde(with = "bits")]
    pub busiest: f64,
    /// The number of control messages sent while it spread: requests, answers without news, digests.
    pub control: u64,
}

/// The spread of one favourite, read from the journal step by step.
#[derive(Clone, Debug)]
pub(crate) struct RumorTracker {
    origin: NodeId,
    version: u64,
    /// The uuid of its first message.
    uuid: Option<Uuid>,
    /// Its origin has begun to spread it again, under another uuid.
    is_told_again: bool,
    since: SimTime,
    /// The number of control messages sent before it.
    control: u64,
    /// The number of the next journal entry to read.
    next: u64,
    /// The time until each node heard it.
    heard: BTreeMap<NodeId, Span>,
    /// The number of copies that each node has sent.
    sent: BTreeMap<NodeId, u64>,
    hops: u32,
    last_at: SimTime,
}

impl RumorTracker {
    /// Starts to trace the next favourite of a node, before the node has it.
    #[must_use]
    pub(crate) fn awaited(run: &Simulation, origin: NodeId) -> Self {
        Self {
            origin,
            version: 0,
            uuid: None,
            is_told_again: false,
            since: run.now(),
            control: run.network().control().messages,
            next: run.journal().length(),
            heard: BTreeMap::new(),
            sent: BTreeMap::new(),
            hops: 0,
            last_at: run.now(),
        }
    }

    /// Notes its version, now that the node has it.
    #[must_use]
    pub(crate) fn begun(self, run: &Simulation) -> Self {
        let favourite = run.favourite_of(self.origin);
        Self {
            version: favourite.map_or(0, |(_, version)| version),
            ..self
        }
    }

    /// Reads the new entries of the run's journal.
    pub(crate) fn read(&mut self, run: &Simulation) {
        let journal = run.journal();
        self.next = self.next.max(journal.dropped());
        while let Some(entry) = journal.get(self.next) {
            self.next += 1;
            let transit = match &entry.what {
                EventKind::Gossiped { message, .. } if self.is_this(message) => {
                    let first = *self.uuid.get_or_insert(message.uuid);
                    self.is_told_again |= message.uuid != first;
                    continue;
                }
                EventKind::Heard {
                    transit, message, ..
                } if self.is_this(message) => {
                    if entry.node != self.origin && !self.heard.contains_key(&entry.node) {
                        self.heard.insert(entry.node, entry.at.since(self.since));
                        self.hops = self.hops.max(transit.hops);
                    }
                    transit
                }
                EventKind::Read(transit, said) if self.is_counted(said, run) => transit,
                what if let Some((transit, said)) = what.undelivered()
                    && self.is_counted(said, run) =>
                {
                    transit
                }
                _ => continue,
            };
            self.count(transit, entry.at);
        }
    }

    fn is_this(&self, message: &Message) -> bool {
        (message.origin, message.version) == (self.origin, self.version)
    }

    /// Returns whether a packet that brought no news counts as a copy. Some protocols repeat it in their tables forever.
    fn is_counted(&self, packet: &Packet, run: &Simulation) -> bool {
        let is_spreading = self.heard.len() + 1 < run.coverage().up() as usize;
        let carries_it = packet.rumors().iter().any(|message| self.is_this(message));
        carries_it && (is_spreading || packet.rumor().is_some())
    }

    fn count(&mut self, transit: &Transit, at: SimTime) {
        if let Some(from) = transit.from {
            *self.sent.entry(from).or_default() += 1;
            self.last_at = at;
        }
    }

    /// Returns whether all running nodes know it, and no copy of it is in flight.
    pub(crate) fn has_reached_all(&self, run: &Simulation) -> bool {
        let coverage = run.coverage();
        let carries_it = |flight: &crate::network::Flight| {
            let rumors = flight.packet.rumors();
            rumors.iter().any(|message| self.is_this(message))
        };
        coverage.holders(self.origin) >= coverage.up()
            && !run.network().flights_unsorted().any(carries_it)
    }

    /// Returns the time at which it began.
    pub(crate) fn since(&self) -> SimTime {
        self.since
    }

    /// Returns whether its origin has begun to spread it again, under another uuid. Some protocols do so forever.
    pub(crate) fn is_told_again(&self) -> bool {
        self.is_told_again
    }

    /// Returns the time at which the last copy of it arrived or was lost.
    pub(crate) fn last_at(&self) -> SimTime {
        self.last_at
    }

    /// Returns its metrics at the current instant.
    pub(crate) fn figures(&self, run: &Simulation) -> RumorMetrics {
        let up = run.coverage().up();
        let missing = up.saturating_sub(run.coverage().holders(self.origin));
        let mut lags: Vec<Span> = self.heard.values().copied().collect();
        sort::sort(&mut lags);
        let by = |percent| stats::percentile(&lags, lags.len(), percent).unwrap_or(Span::ZERO);
        let messages: u64 = self.sent.values().sum();
        let most = self.sent.values().copied().max().unwrap_or_default();
        let news = self.heard.len() as u64;
        RumorMetrics {
            all_after: (missing == 0 && up > 0).then(|| by(100)),
            arrivals: [50, 90, 99].map(by),
            missing,
            up,
            hops: self.hops,
            messages,
            redundancy: messages.saturating_sub(news) as f64 / news.max(1) as f64,
            busiest: most as f64 * f64::from(up) / messages.max(1) as f64,
            control: run.network().control().messages - self.control,
        }
    }
}

/// Serialises a float as its bits, because decimal digits in JSON may be parsed to a slightly different number.
pub(crate) mod bits {
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    pub(crate) fn serialize<S: Serializer>(number: &f64, to: S) -> Result<S::Ok, S::Error> {
        number.to_bits().serialize(to)
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<f64, D::Error> {
        u64::deserialize(from).map(f64::from_bits)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::runs::scenario::ScenarioFile;

    #[test]
    fn flooding_a_line_has_the_metrics_computed_by_hand() {
        let file = "set peers 0\nset gossip off\nset topology line\nlatency 100ms\nnew 5\n\
                    protocol infect-and-die fanout 2 over fixed\nbook 8001 \"Dune\"\nrun 5s";
        let mut run = ScenarioFile::parse(file)
            .expect(file)
            .begin(None, &[])
            .expect(file);
        let telling = RumorTracker::awaited(&run.simulation, NodeId(8001));
        run.set_up().expect(file);
        let mut telling = telling.begun(&run.simulation);
        telling.read(&run.simulation);
        assert!(!telling.has_reached_all(&run.simulation));
        run.finish().expect(file);
        telling.read(&run.simulation);
        assert!(telling.has_reached_all(&run.simulation));
        // Each link takes a tenth of a second, and each node tells both neighbours: 4 of the 8 messages are repeats.
        let expected = RumorMetrics {
            all_after: Some(Span::from_millis(400)),
            arrivals: [200, 400, 400].map(Span::from_millis),
            missing: 0,
            up: 5,
            hops: 4,
            messages: 8,
            redundancy: 1.0,
            busiest: 1.25,
            control: 0,
        };
        assert_eq!(telling.figures(&run.simulation), expected);
    }
}
