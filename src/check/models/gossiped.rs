//! Heartbeats that travel by gossip. Only the heartbeat of one node is followed.
//!
//! A node learns the mean gap between the updates of that heartbeat, and once a round declares the other dead if the silence is a
//! multiple of it. Times within this file are in rounds.

use serde::{Deserialize, Serialize};

use super::{Draws, Silence, loss, rounded, tcp_delay};
use crate::base::sort;

/// The rounds in which a heartbeat reaches all of 5,000 nodes.
const SPREAD: usize = 14;
/// The weight of the initial interval in a smoothed mean.
const PRIOR: f64 = 5.0;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Gossiped {
    /// The length of a round in seconds.
    pub(crate) round: f64,
    /// The silence that counts as a failure, in mean gaps.
    pub(crate) gaps: f64,
    /// The longest gap that is learnt, in seconds.
    pub(crate) longest: f64,
    /// With it, a node is eager: it calls three peers a round over UDP, and its heartbeat grows with every message. Without it, a node
    /// calls one over TCP.
    pub(crate) smoothing: Option<Smoothing>,
}

/// The way in which a mean gap is learnt.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Smoothing {
    /// The number of gaps that are remembered.
    pub(crate) window: f64,
    /// The interval in seconds that is assumed at first.
    pub(crate) initial: f64,
}

/// A cluster, in the order in which its nodes begin their rounds.
struct Cluster<'a> {
    draws: &'a mut Draws,
    is_eager: bool,
    nodes: Vec<Node>,
    victim: usize,
    silent_from: f64,
    /// The gaps between updates, of all nodes.
    gaps: Vec<f64>,
}

struct Node {
    /// The time of its round, within a round.
    phase: f64,
    /// The victim's heartbeat, as far as it knows, and the time at which that came.
    beat: u32,
    updated: f64,
    /// The time of its first message that waits for the victim.
    called: Option<f64>,
}

impl Gossiped {
    pub(super) fn draw(&self, draws: &mut Draws) -> Silence {
        let given = draws.given;
        let count = draws.given.nodes as usize;
        let mut phases: Vec<f64> = (0..count).map(|_| draws.unit()).collect();
        sort::sort_by(&mut phases, f64::total_cmp);
        let node = |phase| Node {
            phase,
            beat: 0,
            updated: 0.0,
            called: None,
        };
        let learnt = SPREAD + (1_000 / count).max(10);
        let silent_from = learnt as f64 + draws.unit();
        let mut cluster = Cluster {
            is_eager: self.smoothing.is_some(),
            nodes: phases.into_iter().map(node).collect(),
            victim: draws.below(count),
            draws,
            silent_from,
            gaps: Vec::new(),
        };
        (0..SPREAD).for_each(|round| cluster.round(round));
        cluster.gaps.clear();
        (SPREAD..learnt).for_each(|round| cluster.round(round));
        let patience = self.gaps * self.mean(&cluster.gaps);
        // On average, a node looks half a round after the deadline.
        let too_long = cluster.gaps.iter().filter(|gap| **gap > patience + 0.5);
        let calls = cluster.calls() as f64;
        let seen = &mut cluster.draws.seen;
        seen.false_deaths += too_long.count() as u32;
        seen.expected = rounded(seen.expected + longer_than(patience + 0.5, &mut cluster.gaps));
        seen.exposure = rounded(seen.exposure + (learnt - SPREAD) as f64 * self.round);
        seen.messages = Some(rounded(3.0 * calls / self.round));

        let woken = learnt + SPREAD;
        (learnt..woken).for_each(|round| cluster.round(round));
        let victim = cluster.victim;
        let others = || (0..count).filter(|at| *at != victim);
        // Nodes call a seed in addition, so it has more news of everyone, learns shorter gaps, and is the first to convict.
        let seed = usize::from(victim == 0);
        let more = f64::from(u8::from(cluster.is_eager)) * (1.0 - calls / (count - 1) as f64);
        let of_seed = patience * 2.0 * calls / (2.0 * calls + more);
        let conviction = |(at, node): (usize, &Node)| {
            let patience = if at == seed { of_seed } else { patience };
            let look = (node.updated + patience - node.phase).ceil() + node.phase;
            (look - silent_from).max(0.0)
        };
        let convictions: Vec<f64> = cluster.nodes.iter().enumerate().map(conviction).collect();
        let times = || others().map(|at| convictions[at]);
        let first = times().fold(f64::MAX, f64::min);

        // After a pause, a new heartbeat has to reach each node before its conviction.
        let delays = cluster.wake(woken, silent_from + first);
        let limit = others().map(|at| convictions[at] - delays[at]);
        let over_udp = cluster.is_eager.then(|| 2.0 * given.latency.as_secs_f64());
        let delay = over_udp.unwrap_or(tcp_delay(given));
        Silence {
            limit: limit.fold(f64::MAX, f64::min) * self.round - delay,
            suspected: None,
            first: first * self.round,
            all: Some(times().fold(0.0, f64::max) * self.round),
        }
    }

    /// Returns the mean gap that a node has learnt once its window is full.
    fn mean(&self, gaps: &[f64]) -> f64 {
        let longest = self.longest / self.round;
        let learnt = || gaps.iter().filter(|gap| **gap <= longest);
        let mean = match learnt().count() {
            0 => longest,
            count => learnt().sum::<f64>() / count as f64,
        };
        let smoothed = |it: Smoothing| {
            (mean * it.window + PRIOR * it.initial / self.round) / (it.window + PRIOR)
        };
        self.smoothing.map_or(mean, smoothed)
    }
}

/// Returns the number of gaps above a limit that the longest fiftieth of them lets expect, if their tail is exponential.
fn longer_than(limit: f64, gaps: &mut [f64]) -> f64 {
    sort::sort_by(gaps, f64::total_cmp);
    let tail = &gaps[gaps.len() * 49 / 50..];
    let start = tail.first().unwrap_or(&limit);
    let count = tail.len() as f64;
    let excess = tail.iter().map(|gap| gap - start).sum::<f64>() / count;
    count * libm::exp((start - limit) / excess.max(1e-9)).min(1.0)
}

impl Cluster<'_> {
    /// Returns the number of peers that a node calls in a round.
    fn calls(&self) -> usize {
        (if self.is_eager { 3 } else { 1 }).min(self.nodes.len() - 1)
    }

    fn round(&mut self, round: usize) {
        for at in 0..self.nodes.len() {
            let now = round as f64 + self.nodes[at].phase;
            if at == self.victim {
                if now >= self.silent_from {
                    continue;
                }
                self.nodes[at].beat = self.nodes[at].beat.saturating_add(1);
            }
            // All calls are sent before the first answer comes.
            let beat = self.nodes[at].beat;
            let mut called = [at; 4];
            for nth in 0..self.calls() {
                while called[..=nth].contains(&called[nth + 1]) {
                    called[nth + 1] = self.draws.below(self.nodes.len());
                }
                self.call(at, called[nth + 1], beat, now);
            }
        }
    }

    fn call(&mut self, from: usize, to: usize, beat: u32, now: f64) {
        if self.is_lost() {
            return;
        }
        if to == self.victim && now >= self.silent_from {
            self.nodes[from].called.get_or_insert(now);
            return;
        }
        self.receive(to, beat, now);
        if !self.is_lost() {
            self.receive(from, self.nodes[to].beat, now);
        }
    }

    /// Draws whether a message is of no use for this round. Over TCP it comes later, when others have usually brought the same news.
    fn is_lost(&mut self) -> bool {
        self.draws.given.loss > 0 && self.draws.unit() < loss(self.draws.given)
    }

    fn receive(&mut self, at: usize, beat: u32, now: f64) {
        let node = &mut self.nodes[at];
        if at == self.victim {
            node.beat = node.beat.saturating_add(self.is_eager.into());
        } else if beat > node.beat {
            self.gaps.push(now - node.updated);
            node.beat = beat;
            node.updated = now;
        }
    }

    /// Wakes the victim at the beginning of a round; returns the time until each node has a new heartbeat. It answers at once the
    /// calls from before `until`.
    fn wake(&mut self, round: usize, until: f64) -> Vec<f64> {
        let now = round as f64;
        self.silent_from = f64::MAX;
        // No heartbeat is newer than this one, so a node's last update is its first news of the victim.
        self.nodes[self.victim].beat = u32::MAX;
        for at in 0..self.nodes.len() {
            if self.nodes[at].called.is_some_and(|called| called < until) {
                self.receive(at, u32::MAX, now);
            }
        }
        let rounds = 3 * SPREAD;
        let mut delays = vec![None; self.nodes.len()];
        for next in round..round + rounds {
            for (delay, node) in delays.iter_mut().zip(&self.nodes) {
                *delay = delay.or((node.beat == u32::MAX).then_some(node.updated - now));
            }
            if delays.iter().all(Option::is_some) {
                break;
            }
            self.round(next);
        }
        let delays = delays.into_iter();
        delays.map(|delay| delay.unwrap_or(rounds as f64)).collect()
    }
}
