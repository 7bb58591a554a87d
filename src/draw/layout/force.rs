//! The force layout: links pull and nearby nodes push, until no node moves.
//!
//! It starts from the graph's shape, given by the distances between each node and a few pivots (Brandes and Pich, *Eigensolver methods
//! for progressive multidimensional scaling of large data*, 2007). Then nodes push and links pull, with decreasing steps (Fruchterman and
//! Reingold, *Graph drawing by force-directed placement*, 1991, with their grid: distant nodes do not push). The work is done in slices,
//! so that it delays no frame, and it always ends.

use std::collections::VecDeque;

use crate::base::rng::mix;
use crate::draw::geometry::{Spot, distance};

/// The number of pairs of nodes in a slice: a few milliseconds of work.
pub(crate) const SLICE: usize = 1_000_000;
/// The number of pivots.
const PIVOTS: usize = 24;
/// The number of power iterations that find the directions in which the shape is widest.
const POWERS: usize = 60;
/// The number of rounds of a layout.
const ROUNDS: u32 = 140;
/// The distance at which nodes push, in link lengths.
const REACH: f64 = 2.5;
/// The strength with which links pull.
const PULL: f64 = 1.5;
/// The length above which a link's pull hardly increases.
const TAUT: f64 = 2.5;
/// The increase of the pull above [`TAUT`], relative to the increase below it.
const SLACK: f64 = 0.1;
/// The largest step of a node in the first round, in link lengths.
const WARM: f64 = 0.8;

/// A running force layout.
#[derive(Clone, Debug)]
pub(crate) struct Force {
    places: Vec<Spot>,
    /// The nodes that keep their positions.
    is_pinned: Vec<bool>,
    /// The peers of each node.
    peers: Vec<Vec<u32>>,
    round: u32,
    /// The next node of the current round; the sums for those before it are ready.
    at: usize,
    pushes: Vec<Spot>,
    cells: Cells,
}

impl Force {
    /// Starts a layout of `n` nodes and their links. Nodes with known positions keep them; only the others move.
    #[must_use]
    pub(crate) fn new(
        n: usize,
        links: impl Iterator<Item = (usize, usize)>,
        known: &[Option<Spot>],
    ) -> Self {
        let mut peers: Vec<Vec<u32>> = vec![Vec::new(); n];
        for (a, b) in links {
            peers[a].push(b as u32);
            peers[b].push(a as u32);
        }
        let known = |i: usize| known.get(i).copied().flatten();
        let is_pinned: Vec<bool> = (0..n).map(|i| known(i).is_some()).collect();
        let places = if is_pinned.contains(&true) {
            beside_known(&peers, &known)
        } else {
            shape(&peers)
        };
        let is_settled = is_pinned.iter().all(|pinned| *pinned);
        Self {
            pushes: vec![Spot::default(); n],
            cells: Cells::new(&places),
            places,
            is_pinned,
            peers,
            round: if is_settled { ROUNDS } else { 0 },
            at: 0,
        }
    }

    /// Returns whether the layout is finished.
    pub(crate) fn is_settled(&self) -> bool {
        self.round >= ROUNDS
    }

    /// Works until about `pairs` pairs were compared, or the layout is finished; returns whether it is.
    pub(crate) fn work(&mut self, pairs: usize) -> bool {
        let mut left = pairs;
        while !self.is_settled() && left > 0 {
            let (push, looked_at) = self.push_on(self.at);
            self.pushes[self.at] = push;
            self.at += 1;
            left = left.saturating_sub(looked_at + 1);
            if self.at == self.places.len() {
                self.move_all();
            }
        }
        self.is_settled()
    }

    /// Returns the nodes' positions, in link lengths.
    pub(crate) fn places(&self) -> &[Spot] {
        &self.places
    }

    /// Returns the force on a node, and the number of nodes that were compared for it.
    fn push_on(&self, node: usize) -> (Spot, usize) {
        if self.is_pinned[node] {
            return (Spot::default(), 0);
        }
        let here = self.places[node];
        let mut push = Spot::default();
        let mut looked_at = 0;
        self.cells.around(here, |other| {
            looked_at += 1;
            if other == node {
                return;
            }
            let (dx, dy) = (here.x - self.places[other].x, here.y - self.places[other].y);
            let square = dx * dx + dy * dy;
            if square < REACH * REACH {
                // 1 / distance along the direction away, as if no node were nearer than a hundredth.
                let strength = 1.0 / square.max(1e-4) - 1.0 / (REACH * REACH);
                push.x += dx * strength;
                push.y += dy * strength;
            }
        });
        let degree = self.peers[node].len() as f64;
        for &peer in &self.peers[node] {
            let there = self.places[peer as usize];
            let (dx, dy) = (there.x - here.x, there.y - here.y);
            let length = (dx * dx + dy * dy).sqrt();
            let most = degree.max(self.peers[peer as usize].len() as f64);
            // A node with many links is not torn apart by them, and long links pull hardly more than medium ones; otherwise random graphs
            // would collapse into a knot.
            let taut = length.min(TAUT) + SLACK * (length - TAUT).max(0.0);
            let strength = PULL * taut / length.max(1e-9) / most.sqrt();
            push.x += dx * strength;
            push.y += dy * strength;
            looked_at += 1;
        }
        (push, looked_at)
    }

    /// Ends a round: every node moves in the direction of its force, by a step that shrinks with every round.
    fn move_all(&mut self) {
        let warmth = WARM * f64::from(ROUNDS - self.round) / f64::from(ROUNDS);
        for (place, push) in self.places.iter_mut().zip(&self.pushes) {
            let length = (push.x * push.x + push.y * push.y).sqrt();
            if length > 0.0 {
                let share = warmth.min(length * 0.25) / length;
                place.x += push.x * share;
                place.y += push.y * share;
            }
        }
        self.cells = Cells::new(&self.places);
        self.at = 0;
        self.round += 1;
    }
}

/// Returns a small step, different for each node, so that no two share a position.
fn nudge(node: usize) -> Spot {
    let bits = mix(node as u64 + 1);
    let part = |bits: u64| (bits & 0xffff) as f64 / 65_536.0 - 0.5;
    Spot::at(part(bits), part(bits >> 16))
}

/// Places new nodes at the mean position of the peers that have one.
fn beside_known(peers: &[Vec<u32>], known: &impl Fn(usize) -> Option<Spot>) -> Vec<Spot> {
    let mut places: Vec<Option<Spot>> = (0..peers.len()).map(known).collect();
    for node in 0..peers.len() {
        if places[node].is_some() {
            continue;
        }
        let near = peers[node].iter().filter_map(|&peer| places[peer as usize]);
        let (sum, count) = near.fold((Spot::default(), 0.0), |(sum, count), place| {
            (Spot::at(sum.x + place.x, sum.y + place.y), count + 1.0)
        });
        let beside = nudge(node);
        let count: f64 = count;
        places[node] = Some(Spot::at(
            sum.x / count.max(1.0) + beside.x,
            sum.y / count.max(1.0) + beside.y,
        ));
    }
    places.into_iter().map(Option::unwrap_or_default).collect()
}

/// Returns the number of links from one node to each other; unreachable nodes count as slightly farther than the farthest.
pub(super) fn distances(peers: &[Vec<u32>], from: usize) -> Vec<u32> {
    let mut away = vec![u32::MAX; peers.len()];
    away[from] = 0;
    let mut queue = VecDeque::from([from]);
    let mut farthest = 0;
    while let Some(node) = queue.pop_front() {
        farthest = away[node];
        for &peer in &peers[node] {
            let peer = peer as usize;
            if away[peer] == u32::MAX {
                away[peer] = farthest + 1;
                queue.push_back(peer);
            }
        }
    }
    for one in &mut away {
        *one = (*one).min(farthest + 3);
    }
    away
}

/// Returns the graph's shape in the plane: the two directions in which the distances to the pivots vary most.
fn shape(peers: &[Vec<u32>]) -> Vec<Spot> {
    let n = peers.len();
    if n == 0 {
        return Vec::new();
    }
    let count = PIVOTS.min(n);
    let mut nearest = vec![u32::MAX; n];
    let mut pivot = 0;
    let mut columns: Vec<Vec<f64>> = Vec::with_capacity(count);
    for _ in 0..count {
        let away = distances(peers, pivot);
        for (nearest, away) in nearest.iter_mut().zip(&away) {
            *nearest = (*nearest).min(*away);
        }
        columns.push(away.iter().map(|d| f64::from(*d) * f64::from(*d)).collect());
        // The next pivot is the node farthest from all others; the first if there are several.
        let farthest = nearest.iter().max().copied().unwrap_or(0);
        pivot = nearest.iter().position(|d| *d == farthest).unwrap_or(0);
    }
    centre(&mut columns, n);
    let product: Vec<Vec<f64>> = columns
        .iter()
        .map(|a| {
            columns
                .iter()
                .map(|b| a.iter().zip(b).map(|(a, b)| a * b).sum())
                .collect()
        })
        .collect();
    let first = widest(&product, None);
    let second = widest(&product, Some(&first));
    let along = |direction: &[f64], node: usize| -> f64 {
        direction
            .iter()
            .zip(&columns)
            .map(|(share, column)| share * column[node])
            .sum()
    };
    let mut places: Vec<Spot> = (0..n)
        .map(|node| Spot::at(along(&first, node), along(&second, node)))
        .collect();
    scale(&mut places, peers);
    for (node, place) in places.iter_mut().enumerate() {
        let beside = nudge(node);
        place.x += beside.x * 0.4;
        place.y += beside.y * 0.4;
    }
    places
}

/// Subtracts the means of rows and columns from a matrix, given by columns.
fn centre(columns: &mut [Vec<f64>], n: usize) {
    let count = columns.len() as f64;
    let rows: Vec<f64> = (0..n)
        .map(|row| columns.iter().map(|column| column[row]).sum::<f64>() / count)
        .collect();
    let whole = rows.iter().sum::<f64>() / n as f64;
    for column in columns {
        let mean = column.iter().sum::<f64>() / n as f64;
        for (value, row) in column.iter_mut().zip(&rows) {
            *value = -0.5 * (*value - mean - row + whole);
        }
    }
}

/// Returns the direction that a symmetric matrix stretches most, orthogonal to `besides`.
fn widest(matrix: &[Vec<f64>], besides: Option<&[f64]>) -> Vec<f64> {
    let mut direction: Vec<f64> = (0..matrix.len())
        .map(|i| 1.0 / (i as f64 + if besides.is_some() { 1.5 } else { 1.0 }))
        .collect();
    for _ in 0..POWERS {
        if let Some(besides) = besides {
            let share: f64 = direction.iter().zip(besides).map(|(a, b)| a * b).sum();
            direction
                .iter_mut()
                .zip(besides)
                .for_each(|(a, b)| *a -= share * b);
        }
        let next: Vec<f64> = matrix
            .iter()
            .map(|row| row.iter().zip(&direction).map(|(a, b)| a * b).sum())
            .collect();
        let length = next.iter().map(|x| x * x).sum::<f64>().sqrt();
        if length < 1e-12 {
            break;
        }
        direction = next.into_iter().map(|x| x / length).collect();
    }
    direction
}

/// Scales the positions so that the mean link has length one, or more if the nodes need more room.
fn scale(places: &mut [Spot], peers: &[Vec<u32>]) {
    let mut sum = 0.0;
    let mut count = 0.0;
    for (node, peers) in peers.iter().enumerate() {
        for &peer in peers {
            let a = places[node];
            let b = places[peer as usize];
            sum += distance(a, b);
            count += 1.0;
        }
    }
    let square =
        places.iter().map(|p| p.x * p.x + p.y * p.y).sum::<f64>() / places.len().max(1) as f64;
    let by_links: f64 = if sum > 1e-9 { count / sum } else { 1.0 };
    // Compared with a square grid with one link length between nodes, whose mean squared distance from the centre is a sixth of their
    // number.
    let by_room = (places.len() as f64 / 6.0 / square.max(1e-9)).sqrt();
    let by = by_links.max(by_room);
    for place in places {
        place.x *= by;
        place.y *= by;
    }
}

/// The nodes by squares as wide as the pushing distance, so that only nearby ones are compared.
#[derive(Clone, Debug, Default)]
struct Cells {
    left: f64,
    top: f64,
    columns: usize,
    lines: usize,
    /// The width of a square.
    side: f64,
    /// The index in `nodes` where each square begins, and the end of the last.
    starts: Vec<u32>,
    nodes: Vec<u32>,
}

impl Cells {
    /// The most squares per side: outliers make them larger instead of more numerous.
    const SIDE_MAX: f64 = 128.0;

    fn new(places: &[Spot]) -> Self {
        let bounds = places
            .iter()
            .fold((f64::MAX, f64::MAX, f64::MIN, f64::MIN), |b, p| {
                (b.0.min(p.x), b.1.min(p.y), b.2.max(p.x), b.3.max(p.y))
            });
        if places.is_empty() {
            return Self::default();
        }
        let (left, top, right, bottom) = bounds;
        let side = REACH
            .max((right - left) / Self::SIDE_MAX)
            .max((bottom - top) / Self::SIDE_MAX);
        let mut cells = Self {
            left,
            top,
            columns: ((right - left) / side) as usize + 1,
            lines: ((bottom - top) / side) as usize + 1,
            side,
            ..Self::default()
        };
        let squares: Vec<usize> = places
            .iter()
            .map(|place| {
                let (column, line) = cells.square(*place);
                line * cells.columns + column
            })
            .collect();
        let mut starts = vec![0_u32; cells.columns * cells.lines + 1];
        for square in &squares {
            starts[square + 1] += 1;
        }
        for at in 1..starts.len() {
            starts[at] += starts[at - 1];
        }
        let mut next = starts.clone();
        let mut nodes = vec![0_u32; places.len()];
        for (node, square) in squares.iter().enumerate() {
            nodes[next[*square] as usize] = node as u32;
            next[*square] += 1;
        }
        cells.starts = starts;
        cells.nodes = nodes;
        cells
    }

    fn square(&self, place: Spot) -> (usize, usize) {
        let at =
            |from: f64, to: f64, most: usize| (((to - from) / self.side) as usize).min(most - 1);
        (
            at(self.left, place.x, self.columns),
            at(self.top, place.y, self.lines),
        )
    }

    fn around(&self, place: Spot, mut each: impl FnMut(usize)) {
        let (column, line) = self.square(place);
        for line in line.saturating_sub(1)..=(line + 1).min(self.lines - 1) {
            let first = line * self.columns + column.saturating_sub(1);
            let last = line * self.columns + (column + 1).min(self.columns - 1);
            let from = self.starts[first] as usize;
            let to = self.starts[last + 1] as usize;
            self.nodes[from..to]
                .iter()
                .for_each(|node| each(*node as usize));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn settle(
        n: usize,
        links: &[(usize, usize)],
        known: &[Option<Spot>],
        slice: usize,
    ) -> Vec<Spot> {
        let mut force = Force::new(n, links.iter().copied(), known);
        while !force.work(slice) {}
        force.places().to_vec()
    }

    fn rows(side: usize) -> Vec<(usize, usize)> {
        let right = (0..side * side)
            .filter(|i| i % side + 1 < side)
            .map(|i| (i, i + 1));
        let below = (0..side * (side - 1)).map(|i| (i, i + side));
        right.chain(below).collect()
    }

    #[test]
    fn the_same_graph_gets_the_same_layout_however_the_work_is_sliced() {
        let links = rows(5);
        let once = settle(25, &links, &[], usize::MAX);
        assert_eq!(once, settle(25, &links, &[], 7));
        let rounded = |place: Spot| ((place.x * 10.0).round(), (place.y * 10.0).round());
        assert_eq!(rounded(once[0]), CORNER, "the positions have changed");
    }

    /// The final position of the first corner of a 5 x 5 grid, in tenths of a link length.
    const CORNER: (f64, f64) = (-7.0, 33.0);

    #[test]
    fn linked_nodes_are_nearer_than_others_and_none_are_at_one_place() {
        let links = rows(8);
        let places = settle(64, &links, &[], usize::MAX);
        let mean = |pairs: &[(usize, usize)]| {
            let sum: f64 = pairs
                .iter()
                .map(|(a, b)| distance(places[*a], places[*b]))
                .sum();
            sum / pairs.len() as f64
        };
        let all: Vec<(usize, usize)> = (0..64).flat_map(|a| (0..a).map(move |b| (a, b))).collect();
        assert!(
            mean(&links) * 3.0 < mean(&all),
            "{} {}",
            mean(&links),
            mean(&all)
        );
        let nearest = all
            .iter()
            .map(|(a, b)| distance(places[*a], places[*b]))
            .fold(f64::MAX, f64::min);
        assert!(nearest > 0.3 * mean(&links), "{nearest}");
        // The corners of the grid are the corners of the picture.
        let far = distance(places[0], places[63]);
        assert!(
            all.iter()
                .all(|(a, b)| distance(places[*a], places[*b]) < far * 1.35),
            "it is folded"
        );
    }

    #[test]
    fn a_new_node_is_placed_beside_its_peers_and_moves_no_other() {
        let mut links = rows(4);
        let before = settle(16, &links, &[], usize::MAX);
        let mut known: Vec<Option<Spot>> = before.iter().copied().map(Some).collect();
        links.push((5, 16));
        known.push(None);
        let after = settle(17, &links, &known, usize::MAX);
        assert_eq!(&after[..16], &before[..]);
        let nearest = (0..16).min_by(|a, b| {
            distance(after[*a], after[16]).total_cmp(&distance(after[*b], after[16]))
        });
        assert!(
            distance(after[5], after[16]) < 2.5,
            "{} from its peer",
            distance(after[5], after[16])
        );
        assert!(
            nearest.is_some_and(|n| distance(after[n], after[16]) > 0.2),
            "it covers another node"
        );
    }

    #[test]
    fn small_and_disconnected_graphs_get_a_layout_too() {
        assert_eq!(settle(0, &[], &[], 10), []);
        assert!(
            Force::new(0, std::iter::empty(), &[]).is_settled(),
            "there is nothing to do"
        );
        for (n, links) in [
            (1, vec![]),
            (2, vec![(0, 1)]),
            (3, vec![]),
            (40, vec![(0, 1), (2, 3)]),
        ] {
            let places = settle(n, &links, &[], usize::MAX);
            assert!(
                places.iter().all(|p| p.x.is_finite() && p.y.is_finite()),
                "{n}: {places:?}"
            );
        }
    }

    #[test]
    #[cfg_attr(feature = "quick-tests", ignore)]
    fn two_thousand_nodes_take_a_bounded_number_of_slices() {
        let links: Vec<(usize, usize)> = (0..2_000)
            .flat_map(|i| [(i, (i + 1) % 2_000), (i, (mix(i as u64) % 2_000) as usize)])
            .filter(|(a, b)| a != b)
            .collect();
        let mut force = Force::new(2_000, links.into_iter(), &[]);
        let slices = (1..2_000).find(|_| force.work(SLICE));
        assert!(
            slices.is_some_and(|slices| slices < 250),
            "{slices:?} slices"
        );
    }
}
