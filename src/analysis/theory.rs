//! Predictions of how a rumor spreads: exact ones where there is a proof, and a formula that is often quoted.
//!
//! The protocol is flooding with duplicate suppression, so the exact results are those of flooding: shortest paths if every link takes a
//! fixed time, and a pure birth process if every node knows every other and latencies are exponential. This is only for drawing and
//! comparison and decides nothing in a run. Exponentials come from the `libm` crate, which gives the same bits on every target.
//!
//! A curve under wrong conditions would mislead. If a condition fails, the page names it and draws none.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap};

use crate::base::time::Span;
use crate::message::NodeId;

/// Returns the time and the number of links after which each node hears a rumor, if every link takes a fixed time; the origin is at zero.
///
/// This is the weighted shortest path, because a rumor is passed on to all peers at its first receipt. `ways` returns the nodes that a
/// node tells when it first hears it after some time, with the latency of each link; `links_max` is the number of links a copy may cross.
/// That limit applies along the path of first arrival: a node that first hears a rumor over a long path does not pass it on, even if a
/// shorter path delivers it later.
pub(crate) fn flood(
    origin: NodeId,
    links_max: u32,
    mut ways: impl FnMut(NodeId, Span) -> Vec<(NodeId, Span)>,
) -> BTreeMap<NodeId, (Span, u32)> {
    let mut heard = BTreeMap::new();
    let mut due = BinaryHeap::from([Reverse((Span::ZERO, 0_u32, origin))]);
    while let Some(Reverse((after, hops, node))) = due.pop() {
        if heard.contains_key(&node) {
            continue;
        }
        heard.insert(node, (after, hops));
        if hops < links_max {
            let told = ways(node, after);
            due.extend(
                told.into_iter()
                    .map(|(peer, span)| Reverse((after + span, hops + 1, peer))),
            );
        }
    }
    heard
}

/// The most nodes for [`BirthProcess`]: the work grows with the square of their number.
pub(crate) const BIRTH_NODES_MAX: u32 = 400;

/// The pure birth process: `n` nodes that all know each other, one of which begins, and exponentially distributed latencies with the same
/// mean.
///
/// Flooding is then memoryless: with `k` nodes informed there is exactly one copy in flight from each of them to each of the other `n -
/// k`, so the next node hears it at rate `k (n - k) / mean` (\[Bailey1957\], the simple stochastic epidemic).
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct BirthProcess {
    n: u32,
    /// In seconds.
    mean: f64,
}

impl BirthProcess {
    /// Returns the process for `n` nodes, from one to [`BIRTH_NODES_MAX`]; messages take `mean`, above zero.
    pub(crate) fn new(n: u32, mean: Span) -> Option<Self> {
        let is_known = (1..=BIRTH_NODES_MAX).contains(&n) && mean > Span::ZERO;
        is_known.then(|| Self {
            n,
            mean: mean.as_secs_f64(),
        })
    }

    /// Returns the rate at which the next node hears it when `k` have, per second.
    fn rate(self, k: u32) -> f64 {
        f64::from(k) * f64::from(self.n - k) / self.mean
    }

    /// Returns the mean and the standard deviation of the time until all have heard it, in seconds: the sum over the stages.
    pub(crate) fn finish(self) -> (f64, f64) {
        let stages = (1..self.n).map(|k| 1.0 / self.rate(k));
        let (mean, variance) = stages.fold((0.0, 0.0), |(mean, variance), stage| {
            (mean + stage, variance + stage * stage)
        });
        (mean, variance.sqrt())
    }

    /// Returns the mean and the standard deviation of the number of informed nodes, at `count` instants `every` seconds apart, the first
    /// at zero.
    ///
    /// Uses uniformisation (\[Jensen1953\]): the probabilities are averaged over the number of ticks of a clock that is faster than every
    /// stage. All terms are positive, so no precision is lost.
    pub(crate) fn informed(self, every: f64, count: usize) -> Vec<(f64, f64)> {
        let fastest = (1..=self.n).map(|k| self.rate(k)).fold(0.0, f64::max);
        // Keeps the probability of no tick within the range of a float.
        let parts = (fastest * every / 32.0).ceil().max(1.0);
        let ticks = fastest * every / parts;
        let mut chances = vec![0.0; self.n as usize];
        chances[0] = 1.0;
        let mut informed = Vec::with_capacity(count);
        for _ in 0..count {
            let moments = chances.iter().zip(1_u32..);
            let (mean, square) = moments.fold((0.0, 0.0), |(mean, square), (chance, k)| {
                let k = f64::from(k);
                (mean + chance * k, square + chance * k * k)
            });
            informed.push((mean, (square - mean * mean).max(0.0).sqrt()));
            for _ in 0..parts as u32 {
                chances = self.later(&chances, ticks, fastest);
            }
        }
        informed
    }

    /// Returns the probabilities after a mean number of `ticks` of the clock.
    fn later(self, chances: &[f64], ticks: f64, fastest: f64) -> Vec<f64> {
        if fastest == 0.0 {
            return chances.to_vec();
        }
        let mut now = chances.to_vec();
        let mut weight = libm::exp(-ticks);
        let mut left = 1.0 - weight;
        let mut sum: Vec<f64> = now.iter().map(|chance| chance * weight).collect();
        let mut tick = 0.0;
        while left > 1e-12 && tick < ticks + 100.0 {
            tick += 1.0;
            // From the last to the first, because each takes from the one before it.
            for at in (0..now.len()).rev() {
                let goes = |k: usize| self.rate(k as u32 + 1) / fastest;
                let comes = at.checked_sub(1).map_or(0.0, |from| now[from] * goes(from));
                now[at] = now[at] * (1.0 - goes(at)) + comes;
            }
            weight *= ticks / tick;
            left -= weight;
            for (sum, chance) in sum.iter_mut().zip(&now) {
                *sum += chance * weight;
            }
        }
        sum
    }
}

/// Returns the share of the survivors in the largest connected part after a share of all nodes has died at random, for many nodes with
/// `links` random links each (\[Callaway2000\]).
///
/// A link leads nowhere if the node at its end is dead, or if none of that node's other links leads anywhere.
pub(crate) fn survivors(links: f64, dead: f64) -> f64 {
    /// Enough iterations to converge, except exactly at the percolation threshold.
    const TIMES: u32 = 500;
    let mut nowhere = 0.0;
    for _ in 0..TIMES {
        nowhere = dead + (1.0 - dead) * libm::pow(nowhere, (links - 1.0).max(0.0));
    }
    1.0 - libm::pow(nowhere, links)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::rng::Seed;
    use crate::network::topology::Topology;

    fn node(n: u32) -> NodeId {
        NodeId(n)
    }

    fn distances(topology: Topology, n: u32, from: u32, links_max: u32) -> Vec<u32> {
        let links = topology.links(n, Seed(1), 0);
        let heard = flood(node(from), links_max, |at, _| {
            let of = |&(a, b): &(u32, u32)| match at.0 {
                at if at == a => Some(b),
                at if at == b => Some(a),
                _ => None,
            };
            let peers = links.iter().filter_map(of);
            peers
                .map(|peer| (node(peer), Span::from_millis(100)))
                .collect()
        });
        for (after, hops) in heard.values() {
            assert_eq!(after.as_micros(), u64::from(*hops) * 100_000);
        }
        let mut by_hop = Vec::new();
        for (_, hops) in heard.values() {
            let at = *hops as usize;
            by_hop.resize(by_hop.len().max(at + 1), 0);
            by_hop[at] += 1;
        }
        by_hop
    }

    #[test]
    fn a_flood_arrives_by_a_shortest_path() {
        assert_eq!(distances(Topology::Line, 5, 0, 99), [1, 1, 1, 1, 1]);
        assert_eq!(distances(Topology::Ring, 6, 2, 99), [1, 2, 2, 1]);
        assert_eq!(distances(Topology::Complete, 9, 4, 99), [1, 8]);
        // Maelstrom's grid of 25: corner to corner in eight links.
        assert_eq!(
            distances(Topology::Grid, 25, 0, 99),
            [1, 2, 3, 4, 5, 4, 3, 2, 1]
        );
        assert_eq!(distances(Topology::Line, 9, 0, 3), [1, 1, 1, 1]);
    }

    #[test]
    fn a_node_that_hears_it_first_over_a_long_path_does_not_pass_it_on() {
        // 0 -> 1 -> 2 is quick, 0 -> 2 is slow; 3 is linked to 2 alone.
        let heard = flood(node(0), 2, |at, _| match at.0 {
            0 => vec![
                (node(1), Span::from_millis(1)),
                (node(2), Span::from_millis(9)),
            ],
            1 => vec![(node(2), Span::from_millis(1))],
            2 => vec![(node(3), Span::from_millis(1))],
            _ => Vec::new(),
        });
        assert_eq!(heard.get(&node(2)), Some(&(Span::from_millis(2), 2)));
        assert_eq!(heard.get(&node(3)), None);
    }

    fn close(a: f64, b: f64) {
        assert!((a - b).abs() < 1e-6, "{a} is not {b}");
    }

    #[test]
    fn the_time_for_two_nodes_is_exponential() {
        let birth = BirthProcess::new(2, Span::from_secs(1)).expect("two nodes");
        let (mean, sd) = birth.finish();
        close(mean, 1.0);
        close(sd, 1.0);
        for (at, (mean, sd)) in birth.informed(0.5, 5).into_iter().enumerate() {
            let unheard = libm::exp(-0.5 * at as f64);
            close(mean, 2.0 - unheard);
            close(sd, (unheard * (1.0 - unheard)).sqrt());
        }
    }

    #[test]
    fn the_time_for_three_nodes_is_erlang_distributed() {
        // Both stages have rate 2: an Erlang distribution.
        let birth = BirthProcess::new(3, Span::from_secs(1)).expect("three nodes");
        close(birth.finish().0, 1.0);
        for (at, (mean, _)) in birth.informed(0.25, 9).into_iter().enumerate() {
            let x = 2.0 * 0.25 * at as f64;
            let none = libm::exp(-x);
            let one = x * libm::exp(-x);
            close(mean, none + 2.0 * one + 3.0 * (1.0 - none - one));
        }
    }

    #[test]
    fn the_last_node_of_many_hears_it_after_twice_the_harmonic_sum() {
        // The sum over k of n / (k (n - k)) is 2 H(n - 1); with a mean latency of n instead of 1 that is the finishing time.
        let harmonic: f64 = (1..400).map(|k| 1.0 / f64::from(k)).sum();
        let birth = BirthProcess::new(400, Span::from_secs(400)).expect("many nodes");
        close(birth.finish().0, 2.0 * harmonic);
        let informed = birth.informed(1.0, 40);
        let last = informed.last().expect("forty instants").0;
        assert!(last > 399.999 && last <= 400.000_001, "{last}");
        assert!(
            informed.windows(2).all(|w| w[0].0 <= w[1].0 + 1e-9),
            "it falls"
        );
        assert_eq!(BirthProcess::new(401, Span::from_secs(1)), None);
        assert_eq!(BirthProcess::new(5, Span::ZERO), None);
        assert_eq!(
            BirthProcess::new(1, Span::from_secs(1)).map(|one| one.informed(1.0, 2)),
            Some(vec![(1.0, 0.0); 2])
        );
    }

    #[test]
    fn the_largest_part_of_a_random_graph_after_failures_is_known() {
        for (dead, share) in [
            (0.0, 1.0),
            (0.3, 0.9973),
            (0.5, 0.9525),
            (0.6, 0.842),
            (0.7, 0.474),
            (0.8, 0.0),
        ] {
            let found = survivors(5.0, dead);
            assert!((found - share).abs() < 6e-4, "{dead}: {found}");
        }
    }
}
