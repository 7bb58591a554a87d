//! Counts by node, as a ranking or as a distribution.

use std::rc::Rc;

use super::BARS_MAX;
use crate::base::axis::round_step;
use crate::base::{csv, sort};
use crate::message::NodeId;
use crate::simulation::Simulation;

/// The most bars of a distribution.
const BINS_MAX: u64 = 12;

/// A count for a node, in two parts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct NodeCount {
    /// The node.
    pub id: NodeId,
    /// Its name.
    pub name: Rc<str>,
    /// The two parts, such as messages sent and received; the second is 0 if there is only one.
    pub parts: [u64; 2],
}

impl NodeCount {
    /// Returns the sum of both parts.
    pub(crate) fn all(&self) -> u64 {
        self.parts[0] + self.parts[1]
    }
}

/// A bar of a distribution: the number of nodes in a range of counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Bin {
    /// The smallest count.
    pub from: u64,
    /// The largest count, included.
    pub to: u64,
    /// The number of nodes.
    pub nodes: u64,
}

/// A count for each node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Ranking {
    /// The nodes, the largest count first.
    pub nodes: Vec<NodeCount>,
}

impl Ranking {
    /// Returns the counts of nodes in descending order.
    pub(super) fn new(run: &Simulation, counts: impl Iterator<Item = (NodeId, [u64; 2])>) -> Self {
        let directory = run.directory();
        let named = |(id, parts)| NodeCount {
            id,
            name: directory.label(id),
            parts,
        };
        let mut nodes: Vec<NodeCount> = counts.map(named).collect();
        sort::sort_by_key(&mut nodes, |node| (std::cmp::Reverse(node.all()), node.id));
        Self { nodes }
    }

    /// Returns the largest total, the mean and the standard deviation.
    pub(crate) fn numbers(&self) -> (u64, f64, f64) {
        let all = || self.nodes.iter().map(NodeCount::all);
        let count = self.nodes.len().max(1) as f64;
        let mean = all().sum::<u64>() as f64 / count;
        let squares: f64 = all().map(|one| (one as f64 - mean).powi(2)).sum();
        (all().max().unwrap_or(0), mean, (squares / count).sqrt())
    }

    /// Returns the distribution: a bar for each number if they are small, otherwise at most twelve equal ranges, from zero to the largest
    /// total.
    pub(crate) fn bins(&self) -> Vec<Bin> {
        let (most, ..) = self.numbers();
        let wide = if most < BARS_MAX {
            1
        } else {
            round_step(most / BINS_MAX + 1)
        };
        let mut bins: Vec<Bin> = (0..=most / wide)
            .map(|i| Bin {
                from: i * wide,
                to: (i + 1) * wide - 1,
                nodes: 0,
            })
            .collect();
        for node in &self.nodes {
            bins[(node.all() / wide) as usize].nodes += 1;
        }
        bins
    }

    /// Returns the counts as comma-separated values, with a header line; `parts` names the columns.
    pub(crate) fn csv(&self, parts: &[&str]) -> String {
        let rows = self.nodes.iter().map(|node| {
            let port = node.id.port().unwrap_or_default();
            let mut cells = vec![node.name.to_string(), port.to_string()];
            cells.extend(node.parts.iter().take(parts.len()).map(ToString::to_string));
            cells
        });
        csv::table(&[&["node", "port"], parts].concat(), rows)
    }
}
