//! An update that spreads through memberlist, as `gossip`, `getBroadcasts` and `pushPull` in its source send it.
//!
//! Only the time at which each node has it is followed, so that the cluster can have its real size. The cluster is quiet: the update fits
//! into every packet.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use serde::{Deserialize, Serialize};

use super::{Draws, RETRANSMISSION, loss, rounded};
use crate::base::sort;

/// The number of nodes above which full states are exchanged less often (pushPullScaleThreshold).
const CROWD: f64 = 32.0;
/// The most copies that a node sends. More of them change no time.
const COPIES_MAX: f64 = 400.0;
/// The most heartbeats that are followed. Gossip hardly misses one node so often.
const RENEWALS_MAX: u32 = 8;
/// The longest wait before TCP repeats a packet. After that the packet counts as lost.
const TCP_WAIT_MAX: f64 = 120.0;

/// The settings that decide how updates spread.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Updates {
    /// The time between two rounds of gossip, or 0 for none, and the nodes that are told in each.
    pub(crate) interval: f64,
    pub(crate) fanout: f64,
    /// The copies that a node sends for each decimal digit of the cluster's size.
    pub(crate) copies: f64,
    /// The time between two probes. Updates also ride on pings and acks.
    pub(crate) probe: f64,
    /// The time between two exchanges of the full state in a small cluster, or 0 for none.
    pub(crate) exchange: f64,
    /// Whether each packet has a TCP connection of its own, so that a loss is a delay.
    pub(crate) is_over_tcp: bool,
    /// The time between two heartbeats, if each gossips its node's entry again.
    pub(crate) renewal: Option<f64>,
}

/// The spread of one update.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Update {
    /// The time until all nodes had it; `None` if some never do.
    pub(crate) all: Option<f64>,
    /// Whether gossip missed a node.
    pub(crate) is_patchy: bool,
}

impl Updates {
    /// The seconds from which an update that has to reach all nodes counts as slow.
    pub(crate) const SLOW: f64 = 15.0;

    /// Returns roughly the time until an update has reached all of that many nodes, without a run.
    pub(crate) fn guess(&self, nodes: u32) -> f64 {
        if self.interval == 0.0 || self.fanout == 0.0 {
            return f64::INFINITY;
        }

        // The rounds of push gossip until all have heard (Pittel 1987).
        let log = libm::log(nodes.into());
        let rounds = log / libm::log(1.0 + self.fanout) + log / self.fanout;
        // A node that gossip misses gets the update with the next exchange of the full state.
        let wait = if self.often_misses(nodes) {
            self.exchange
        } else {
            0.0
        };
        rounds * self.interval + wait
    }

    /// Returns whether a node sends so few copies that gossip often misses a given one among that many.
    pub(crate) fn often_misses(&self, nodes: u32) -> bool {
        libm::exp(-self.copies * f64::from(nodes.ilog10() + 1)) > 0.15
    }

    pub(crate) fn is_slow(&self, nodes: u32) -> bool {
        self.guess(nodes) > Self::SLOW
    }

    /// Returns the time between two exchanges of a node among that many; `None` if there are none.
    pub(crate) fn exchange_among(&self, nodes: u32) -> Option<f64> {
        let factor = 1.0 + libm::log2(f64::from(nodes) / CROWD).ceil().max(0.0);
        (self.exchange > 0.0).then_some(self.exchange * factor)
    }

    pub(super) fn draw(&self, draws: &mut Draws) -> Update {
        let mut times = self.gossip(draws);
        let is_patchy = latest(&times).is_infinite();
        if let Some(period) = self.renewal {
            self.renew(period, &mut times, draws);
        }
        if let Some(period) = self.exchange_among(draws.given.nodes) {
            exchange(period, &mut times, draws);
        }

        let all = Some(latest(&times)).filter(|time| time.is_finite());
        Update {
            all: all.map(rounded),
            is_patchy,
        }
    }

    /// Lets the first node gossip again in every period, until all have the update. Nodes pass each new version on.
    fn renew(&self, period: f64, times: &mut [f64], draws: &mut Draws) {
        // A new version replaces the old one in a node's queue, so versions that overlap count as one.
        let copies = self.copies * f64::from(draws.given.nodes.ilog10() + 1);
        let period = period.max(self.interval * (copies / self.fanout).ceil());
        let phase = draws.unit();
        for nth in 0..RENEWALS_MAX {
            let start = period * (phase + f64::from(nth));
            if start >= latest(times) {
                return;
            }
            for (time, after) in times.iter_mut().zip(self.gossip(draws)) {
                *time = time.min(start + after);
            }
        }
    }

    /// Returns the time at which gossip brings the update of the first node to each node; infinity if it never does.
    fn gossip(&self, draws: &mut Draws) -> Vec<f64> {
        let count = draws.given.nodes as usize;
        let mut times = vec![f64::INFINITY; count];
        times[0] = 0.0;
        // The bits of times that are not negative have the same order.
        let mut arrivals = BinaryHeap::from([Reverse((0, 0))]);
        // The distances to the other nodes. Shuffling a beginning of them picks distinct ones.
        let mut others: Vec<usize> = (1..count).collect();

        while let Some(Reverse((bits, from))) = arrivals.pop() {
            if bits != times[from].to_bits() {
                continue;
            }
            for (sent, copies) in self.sendings(times[from], draws) {
                for nth in 0..copies {
                    others.swap(nth, nth + draws.below(count - 1 - nth));
                    let to = (from + others[nth]) % count;
                    let arrives = sent + self.delay(draws);
                    if arrives < times[to] {
                        times[to] = arrives;
                        arrivals.push(Reverse((arrives.to_bits(), to)));
                    }
                }
            }
        }
        times
    }

    /// Returns the times at which a node sends the update that it got at `heard`, each with the number of copies.
    fn sendings(&self, heard: f64, draws: &mut Draws) -> Vec<(f64, usize)> {
        let nodes = draws.given.nodes;
        let fanout = self.fanout.min(f64::from(nodes - 1)) as usize;
        // The limit is checked after the first copy.
        let mut left =
            (self.copies * f64::from(nodes.ilog10() + 1)).clamp(1.0, COPIES_MAX) as usize;
        // The pings of others come at random times, and each gets an ack.
        let until_ping = |draws: &mut Draws| -self.probe * libm::log(1.0 - draws.unit());

        let gossips = self.interval > 0.0 && fanout > 0;
        let mut gossip = if gossips {
            heard + self.interval * draws.unit()
        } else {
            f64::INFINITY
        };
        let mut ping = heard + self.probe * draws.unit();
        let mut ack = heard + until_ping(draws);
        let mut all = Vec::new();
        while left > 0 {
            let now = gossip.min(ping).min(ack);
            let mut copies = 1;
            if now == gossip {
                gossip += self.interval;
                copies = fanout.min(left);
            } else if now == ping {
                ping += self.probe;
            } else {
                ack += until_ping(draws);
            }
            all.push((now, copies));
            left -= copies;
        }
        all
    }

    /// Draws the time that a packet takes; infinity if it is lost.
    fn delay(&self, draws: &mut Draws) -> f64 {
        let latency = draws.given.latency.as_secs_f64() * (0.5 + draws.unit());
        let loss = loss(draws.given);
        if !self.is_over_tcp {
            return if draws.unit() < loss {
                f64::INFINITY
            } else {
                latency
            };
        }

        // The handshake comes first.
        let mut delay = 3.0 * latency;
        let mut wait = RETRANSMISSION;
        while draws.unit() < loss {
            if wait > TCP_WAIT_MAX {
                return f64::INFINITY;
            }
            delay += wait;
            wait *= 2.0;
        }
        delay
    }
}

fn latest(times: &[f64]) -> f64 {
    times.iter().copied().fold(0.0, f64::max)
}

/// Lets each node exchange its state with a random one in every period, until all have the update. They do not gossip what they get so.
fn exchange(period: f64, times: &mut [f64], draws: &mut Draws) {
    let count = times.len();
    let lasts = 3.0 * draws.given.latency.as_secs_f64();
    // A node begins an exchange only when its last one is over.
    let period = period.max(lasts);
    let mut turns: Vec<(f64, usize)> = (0..count)
        .map(|node| (period * draws.unit(), node))
        .collect();
    sort::sort_by(&mut turns, |one, other| one.0.total_cmp(&other.0));

    let mut start = 0.0;
    while start < latest(times) {
        for &(phase, node) in &turns {
            let now = start + phase;
            let partner = (node + 1 + draws.below(count - 1)) % count;
            let arrives = now + lasts;
            if times[node].min(times[partner]) <= now {
                times[node] = times[node].min(arrives);
                times[partner] = times[partner].min(arrives);
            }
        }
        start += period;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::time::Span;
    use crate::check::models::Conditions;

    const LAN: Updates = Updates {
        interval: 0.2,
        fanout: 3.0,
        copies: 4.0,
        probe: 1.0,
        exchange: 30.0,
        is_over_tcp: false,
        renewal: None,
    };

    fn draws(nodes: u32, loss: u32) -> Draws {
        let given = Conditions {
            nodes,
            latency: Span::from_micros(1_000),
            loss,
            pause: Span::from_secs(2),
            rejoin: None,
        };
        Draws::of(given, 0)
    }

    #[test]
    fn updates_are_slow_without_gossip() {
        assert!(!LAN.is_slow(20));
        assert!(
            Updates {
                interval: 0.0,
                ..LAN
            }
            .is_slow(20)
        );
        assert!(Updates { fanout: 0.0, ..LAN }.is_slow(20));
    }

    #[test]
    fn a_lost_packet_is_gone_unless_tcp_repeats_it() {
        let lost_of_1000 = |is_over_tcp| {
            let updates = Updates { is_over_tcp, ..LAN };
            let mut draws = draws(2, 200_000);
            (0..1_000)
                .filter(|_| updates.delay(&mut draws).is_infinite())
                .count()
        };

        assert!((150..250).contains(&lost_of_1000(false)));
        assert_eq!(lost_of_1000(true), 0);
    }
}
