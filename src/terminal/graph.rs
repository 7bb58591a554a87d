//! The figures of a graph: its size, its parts, its distances and its weak points.

use std::collections::VecDeque;

use serde::Serialize;

use super::output::VERSION;
use super::summary::list;
use crate::base::english::{counted, listed};
use crate::base::text::printable;
use crate::runs::graph::{Graph, notes};

/// The figures of a graph.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub(super) struct GraphFigures {
    version: &'static str,
    nodes: usize,
    links: usize,
    /// The number of parts without a link between them.
    parts: usize,
    /// The number of nodes in the largest part.
    largest_part: usize,
    links_per_node_min: usize,
    links_per_node_mean: f64,
    links_per_node_max: usize,
    /// The most links on the shortest way between two nodes.
    distance_max: usize,
    distance_mean: f64,
    /// The nodes with the most links, first.
    most_linked: Vec<String>,
    /// The nodes without which a part falls apart.
    weak_points: Vec<String>,
    /// How the file was read.
    notes: Vec<String>,
}

/// The number of nodes that are listed as the most linked.
const MOST_LINKED: usize = 5;

impl GraphFigures {
    /// Computes the figures.
    pub(super) fn of(graph: &Graph) -> Self {
        let nodes = graph.labels.len();
        let mut peers = vec![Vec::new(); nodes];
        for &(a, b) in &graph.links {
            peers[a].push(b);
            peers[b].push(a);
        }
        let label = |node: usize| printable(&graph.labels[node]).into_owned();
        let degrees: Vec<usize> = peers.iter().map(Vec::len).collect();
        let mut by_degree: Vec<usize> = (0..nodes).collect();
        by_degree.sort_by_key(|&node| std::cmp::Reverse(degrees[node]));
        let (parts, largest_part) = parts(&peers, None);
        let mut longest = 0;
        let mut sum = 0;
        let mut pairs = 0;
        for start in 0..nodes {
            for distance in distances(&peers, start).into_iter().flatten() {
                longest = longest.max(distance);
                sum += distance;
                pairs += usize::from(distance > 0);
            }
        }
        // Without a node on its own there is one part less; without a weak point there are more.
        let is_weak =
            |node: &usize| degrees[*node] > 1 && self::parts(&peers, Some(*node)).0 > parts;
        Self {
            version: VERSION,
            nodes,
            links: graph.links.len(),
            parts,
            largest_part,
            links_per_node_min: degrees.iter().copied().min().unwrap_or_default(),
            links_per_node_mean: 2.0 * graph.links.len() as f64 / nodes.max(1) as f64,
            links_per_node_max: degrees.iter().copied().max().unwrap_or_default(),
            distance_max: longest,
            distance_mean: sum as f64 / pairs.max(1) as f64,
            most_linked: by_degree
                .iter()
                .take(MOST_LINKED)
                .map(|&node| label(node))
                .collect(),
            weak_points: (0..nodes).filter(is_weak).map(label).collect(),
            notes: notes(graph).into_iter().skip(1).collect(),
        }
    }

    /// Returns the figures as a JSON object.
    pub(super) fn json(&self) -> String {
        super::rows::json(self) + "\n"
    }

    /// Returns the figures as text.
    pub(super) fn text(&self) -> String {
        let parts = match self.parts {
            1 => "1: there is a way between all nodes".to_owned(),
            parts => format!(
                "{parts} without a link between them; the largest has {} nodes",
                self.largest_part
            ),
        };
        let weak = match &self.weak_points[..] {
            [] => "none: no single failure splits it".to_owned(),
            [one] => format!("{one}: without it, some others are cut off"),
            all => format!(
                "{}: without each of them, some others are cut off",
                listed(all)
            ),
        };
        let lines = [
            ("nodes", self.nodes.to_string()),
            ("links", self.links.to_string()),
            ("parts", parts),
            (
                "links per node",
                format!(
                    "{} to {}, mean {:.1}",
                    self.links_per_node_min, self.links_per_node_max, self.links_per_node_mean
                ),
            ),
            ("most links", self.most_linked.join(", ")),
            (
                "distance",
                format!(
                    "up to {}, mean {:.1}",
                    counted(self.distance_max as u64, "link"),
                    self.distance_mean
                ),
            ),
            ("weak points", weak),
        ];
        let mut lines = lines.to_vec();
        let notes = self.notes.iter();
        lines.extend(notes.map(|note| ("note", printable(note).into_owned())));
        list(&lines)
    }
}

/// Returns the distance in links from one node to each other that it can reach.
fn distances(peers: &[Vec<usize>], start: usize) -> Vec<Option<usize>> {
    let mut found = vec![None; peers.len()];
    found[start] = Some(0);
    let mut next = VecDeque::from([(start, 0)]);
    while let Some((node, distance)) = next.pop_front() {
        for &peer in &peers[node] {
            if found[peer].is_none() {
                found[peer] = Some(distance + 1);
                next.push_back((peer, distance + 1));
            }
        }
    }
    found
}

/// Returns the number of parts without a link between them, and the size of the largest, if one node is left out.
fn parts(peers: &[Vec<usize>], without: Option<usize>) -> (usize, usize) {
    let mut is_found = vec![false; peers.len()];
    if let Some(node) = without {
        is_found[node] = true;
    }
    let mut parts = 0;
    let mut largest = 0;
    for start in 0..peers.len() {
        if std::mem::replace(&mut is_found[start], true) {
            continue;
        }
        let mut size = 0;
        let mut next = vec![start];
        while let Some(node) = next.pop() {
            size += 1;
            for &peer in &peers[node] {
                if !std::mem::replace(&mut is_found[peer], true) {
                    next.push(peer);
                }
            }
        }
        parts += 1;
        largest = largest.max(size);
    }
    (parts, largest)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_bridge_between_two_triangles_is_weak() {
        // a, b and c know each other, and so do d, e and f; c knows d, and g nobody.
        let graph = Graph {
            labels: "abcdefg".chars().map(String::from).collect(),
            links: vec![(0, 1), (0, 2), (1, 2), (2, 3), (3, 4), (3, 5), (4, 5)],
            notes: Vec::new(),
        };
        let figures = GraphFigures::of(&graph);
        assert_eq!((figures.parts, figures.largest_part), (2, 6));
        assert_eq!(figures.weak_points, ["c", "d"]);
        assert_eq!(figures.most_linked[..2], ["c", "d"]);
        assert_eq!(
            (figures.links_per_node_min, figures.links_per_node_max),
            (0, 3)
        );
        assert_eq!((figures.distance_max, figures.distance_mean), (3, 1.8));
    }
}
