//! The figures of a whole run, as commit 556c16f had them. Today's [`RumorMetrics`] are those of one rumor.
#![expect(deprecated, reason = "this file defines what is deprecated")]

use serde::{Deserialize, Serialize};

use crate::analysis::rumor_metrics::{RumorMetrics, bits};
use crate::base::time::{SimTime, Span};
use crate::base::{sort, stats};
use crate::network::Amount;
use crate::simulation::{Simulation, Status};

/// The most rows of books tables that are read. In a large room, the favourites of the first nodes stand for all.
const ROWS_MAX: usize = 200_000;

/// The figures of a whole run.
#[deprecated(note = "use `Simulation::summary` for a run, or `Telling::figures` for one rumor")]
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RunFigures {
    /// The time since which all nodes agree; `None` if they do not.
    pub agreed_at: Option<SimTime>,
    /// The times until 50%, 90% and 99% of the nodes that a favourite reached had heard it.
    pub arrivals: [Span; 3],
    /// The share of the other nodes' favourites that nodes do not know, from 0 to 1.
    #[serde(with = "bits")]
    pub residue: f64,
    /// The last delivery hop (LDH): the most links that any favourite crossed.
    pub hops: u32,
    /// The relative message redundancy (RMR): rumors that told nothing new, for each that did.
    #[serde(with = "bits")]
    pub redundancy: f64,
    /// The number of messages that the busiest node sent, relative to the mean per node.
    #[serde(with = "bits")]
    pub busiest: f64,
    /// The messages with news.
    pub payload: Amount,
    /// The messages without news.
    pub control: Amount,
}

#[doc(hidden)]
impl RumorMetrics {
    /// Returns the figures of a whole run.
    #[deprecated(note = "use `Simulation::summary` for a run, or `Telling::figures` for one rumor")]
    #[must_use]
    pub fn of(run: &Simulation) -> RunFigures {
        let up = run.members().iter();
        let up = up.filter(|(_, member)| member.status != Status::Dead);
        let up: Vec<_> = up.map(|(id, member)| (id, &*member.node)).collect();
        let mut lags = Vec::new();
        let mut hops = 0;
        for &(origin, node) in up.iter().take(ROWS_MAX / up.len().max(1)) {
            let others = up.iter().filter(|(id, _)| *id != origin);
            let rows = others.filter_map(|(_, other)| other.books().get(origin));
            for row in rows.filter(|row| row.is(node.version(), node.favourite())) {
                lags.push(row.heard_at.since(node.picked_at().min(row.heard_at)));
                hops = hops.max(row.hops);
            }
        }
        sort::sort(&mut lags);
        let by = |percent| stats::percentile(&lags, lags.len(), percent).unwrap_or(Span::ZERO);
        let ratio = |part: u64, whole: u64| part as f64 / whole.max(1) as f64;
        let network = run.network();
        let usefulness = run.usefulness();
        let coverage = run.coverage();
        let sent = || up.iter().map(|(id, _)| network.port_tally(*id).sent);
        let (known, pairs) = coverage.pairs();
        let control = network.control();
        RunFigures {
            agreed_at: coverage.converged_at(),
            arrivals: [50, 90, 99].map(by),
            residue: ratio(pairs - known, pairs - u64::from(coverage.up())),
            hops,
            redundancy: ratio(usefulness.stale + usefulness.duplicates, usefulness.new),
            busiest: ratio(sent().max().unwrap_or(0) * up.len() as u64, sent().sum()),
            payload: Amount {
                messages: network.tally().sent + network.tally().riders - control.messages,
                bytes: network.tally_of_bytes().sent - control.bytes,
            },
            control,
        }
    }
}
