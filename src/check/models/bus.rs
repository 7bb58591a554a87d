//! A cluster bus, as `clusterCron` and `clusterProcessGossipSection` in `cluster_legacy.c` run it.
//!
//! A node's clock for another one starts at its first unanswered ping. After the timeout it flags the other as PFAIL, and says so in
//! all its pings and pongs. A node that has flagged it and has heard the same from a majority of the primaries declares
//! FAIL, and tells all.
//!
//! A killed node closes its connections, so it gets none of the random pings and its clock starts later than that of a paused one.

use serde::{Deserialize, Serialize};

use super::{Conditions, Draws, SafetyOutcome, Silence, rounded, tcp_delay};

/// The largest cluster in which a node falls silent.
pub(super) const NODES_MAX: u32 = 100;
/// The largest cluster whose traffic is counted, and the most entries of gossip that may be delivered for that.
const AT_REST_MAX: u32 = 1_000;
const ENTRIES_MAX: u64 = 200_000_000;
/// The runs of `clusterCron` between two looks at a cluster at rest.
const CRONS_PER_LOOK: usize = 50;
/// The longest time between two pings that is simulated. Gossip brings a newer pong before that.
const PING_MAX: f64 = 60.0;
/// The runs of `clusterCron` in a second.
const TICKS: u32 = 10;
/// The bytes of a ping or pong, and of each node that it gossips about.
const BYTES: (usize, usize) = (2_256, 104);

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Bus {
    /// `cluster-node-timeout`.
    pub(crate) timeout: f64,
    /// The age of the last pong at which a node is pinged.
    pub(crate) ping: f64,
}

/// A cluster, of which one node falls silent. The primaries come first.
#[derive(Debug)]
struct Cluster {
    nodes: Vec<Node>,
    primaries: usize,
    victim: usize,
    is_silent: bool,
    is_killed: bool,
    now: f64,
    messages: u64,
    has_failed: bool,
}

#[derive(Clone, Debug)]
struct Node {
    /// The time of the last pong of each node, its own or one that it has heard of.
    pongs: Vec<f64>,
    /// The earliest time at which one of them can be too old.
    due: f64,
    /// The tick within a second at which it pings a random node.
    phase: u32,
    /// The time of its unanswered ping to the victim.
    waits_since: Option<f64>,
    has_flagged: bool,
    /// The primaries that have reported the victim to it.
    reporters: Vec<usize>,
}

/// A cluster of the real size in which nothing fails. It settles for some time, and its messages are counted for as long again.
#[derive(Debug)]
pub(super) struct AtRest {
    cluster: Cluster,
    draws: Draws,
    ping: f64,
    /// The runs of `clusterCron` so far, of all nodes.
    crons: usize,
    /// The messages until it had settled.
    before: u64,
}

impl AtRest {
    /// Advances it a little. Once it is done, the outcome has its traffic, unless that was too much work.
    pub(super) fn advance(&mut self, outcome: &mut SafetyOutcome) -> Option<()> {
        let count = self.cluster.nodes.len();
        let seconds = (2.0 * self.ping).max(4.0).ceil();
        let settled = seconds as usize * TICKS as usize * count;

        for _ in 0..CRONS_PER_LOOK {
            if self.crons == settled {
                self.before = self.cluster.messages;
            } else if self.crons == 2 * settled {
                let rate = (self.cluster.messages - self.before) as f64 / seconds / count as f64;
                let bytes = (BYTES.0 + BYTES.1 * self.cluster.gossiped()) as f64;
                outcome.messages = Some(rounded(rate));
                outcome.bytes = Some((rate * bytes).round());
                return Some(());
            }
            let tick = (self.crons / count) as u32;
            self.cluster.now = f64::from(tick) / f64::from(TICKS);
            self.cluster.cron(
                self.crons % count,
                tick,
                self.ping,
                f64::MAX,
                &mut self.draws,
            );
            self.crons += 1;
        }
        (self.cluster.messages * self.cluster.gossiped() as u64 > ENTRIES_MAX).then_some(())
    }
}

impl Bus {
    /// Returns the number of primaries. From six nodes on, half of the nodes are replicas.
    pub(crate) fn primaries_among(nodes: usize) -> usize {
        if nodes < 6 { nodes } else { nodes.div_ceil(2) }
    }

    /// Returns the cluster whose traffic is counted; `None` if it is too large.
    pub(super) fn at_rest(&self, given: Conditions) -> Option<AtRest> {
        let ping = self.ping.min(PING_MAX);
        let mut draws = Draws::of(given, 0);
        (given.nodes <= AT_REST_MAX).then(|| AtRest {
            cluster: Cluster::new(given.nodes as usize, ping, &mut draws),
            draws,
            ping,
            crons: 0,
            before: 0,
        })
    }

    /// Returns the times of a crash, with the limit of a pause.
    pub(super) fn draw(&self, draws: &mut Draws) -> Option<Silence> {
        let limit = self.silence(false, draws)?.limit;
        let crash = self.silence(true, draws)?;
        Some(Silence { limit, ..crash })
    }

    fn silence(&self, is_killed: bool, draws: &mut Draws) -> Option<Silence> {
        let given = draws.given;
        let count = given.nodes.min(NODES_MAX) as usize;
        // Nothing changes while all wait for a long timeout, so that time is skipped.
        let ping = self.ping.min(PING_MAX);
        let timeout = self.timeout.min(4.0 * ping + 1.0);
        let skipped = self.timeout - timeout;
        let mut cluster = Cluster::new(count, ping, draws);
        let silent_at = (2.0 + draws.unit()) * ping.max(1.0);
        cluster.victim = draws.below(count);
        cluster.is_killed = is_killed;
        let mut flagged = None;
        for tick in 0.. {
            cluster.now = f64::from(tick) / f64::from(TICKS);
            let silent_for = cluster.now - silent_at;
            cluster.is_silent = silent_for > 0.0;
            for node in 0..count {
                cluster.cron(node, tick, ping, timeout, draws);
            }
            if cluster.nodes.iter().any(|node| node.has_flagged) {
                flagged = flagged.or(Some(silent_for + skipped));
            }
            if cluster.has_failed {
                let after = silent_for + skipped;
                let latency = given.latency.as_secs_f64();
                return Some(Silence {
                    limit: after - tcp_delay(given),
                    suspected: flagged,
                    first: after + latency,
                    all: Some(after + 2.0 * latency),
                });
            }
            if silent_for > timeout + 8.0 * ping + 10.0 {
                break;
            }
        }
        None
    }
}

impl Cluster {
    /// Returns a cluster in which no node is silent yet.
    fn new(count: usize, ping: f64, draws: &mut Draws) -> Self {
        let node = |_| Node {
            pongs: (0..count).map(|_| -ping * draws.unit()).collect(),
            due: 0.0,
            phase: draws.below(TICKS as usize) as u32,
            waits_since: None,
            has_flagged: false,
            reporters: Vec::new(),
        };
        Self {
            nodes: (0..count).map(node).collect(),
            primaries: Bus::primaries_among(count),
            victim: 0,
            is_silent: false,
            is_killed: false,
            now: 0.0,
            messages: 0,
            has_failed: false,
        }
    }

    /// Returns the number of nodes that a message gossips about.
    fn gossiped(&self) -> usize {
        (self.nodes.len() / 10).max(3).min(self.nodes.len() - 2)
    }

    fn can_ping(&self, from: usize, to: usize) -> bool {
        to != from && (to != self.victim || self.nodes[from].waits_since.is_none())
    }

    fn cron(&mut self, at: usize, tick: u32, ping: f64, timeout: f64, draws: &mut Draws) {
        if self.is_silent && at == self.victim {
            return;
        }
        let count = self.nodes.len();
        let now = self.now;
        if tick % TICKS == self.nodes[at].phase {
            let five = [(); 5].map(|()| draws.below(count));
            let pongs = &self.nodes[at].pongs;
            let is_closed = |to| self.is_killed && self.is_silent && to == self.victim;
            let is_open = |to: &usize| self.can_ping(at, *to) && !is_closed(*to);
            let open = five.into_iter().filter(is_open);
            if let Some(to) = open.min_by(|one, other| pongs[*one].total_cmp(&pongs[*other])) {
                self.ping(at, to, draws);
            }
        }
        if now > self.nodes[at].due {
            let mut oldest = now;
            for to in 0..count {
                match self.nodes[at].pongs[to] {
                    _ if !self.can_ping(at, to) => {}
                    pong if now - pong > ping => self.ping(at, to, draws),
                    pong => oldest = oldest.min(pong),
                }
            }
            self.nodes[at].due = oldest + ping;
        }
        let node = &mut self.nodes[at];
        node.has_flagged = node.waits_since.is_some_and(|since| now - since > timeout);
    }

    fn ping(&mut self, from: usize, to: usize, draws: &mut Draws) {
        if self.is_silent && to == self.victim {
            self.nodes[from].waits_since = Some(self.now);
            return;
        }
        self.gossip(from, to, draws);
        self.nodes[from].pongs[to] = self.now;
        self.gossip(to, from, draws);
    }

    /// Delivers what a ping or pong says about other nodes.
    fn gossip(&mut self, from: usize, to: usize, draws: &mut Draws) {
        self.messages += 1;
        let count = self.nodes.len();
        let start = draws.below(count);
        let others = (start..count).chain(0..start).filter(|it| *it != from);
        for about in others.take(self.gossiped()) {
            // Messages have whole seconds.
            let pong = self.nodes[from].pongs[about].floor();
            let is_flagged = self.nodes[from].has_flagged;
            let node = &mut self.nodes[to];
            let is_doubted = is_flagged || node.waits_since.is_some() || !node.reporters.is_empty();
            if about != self.victim || !is_doubted {
                node.pongs[about] = node.pongs[about].max(pong);
            }
        }
        if self.nodes[from].has_flagged && from < self.primaries {
            let node = &mut self.nodes[to];
            if !node.reporters.contains(&from) {
                node.reporters.push(from);
            }
            let votes = node.reporters.len() + usize::from(to < self.primaries);
            self.has_failed |= node.has_flagged && votes > self.primaries / 2;
        }
    }
}
