//! Rings around the origin of news: each node sits as many rings out as it is links away, near the node that links it inward.

use std::f64::consts::TAU;

use crate::draw::geometry::{Seat, Seating, Size, Spot, on_circle};

/// The most rings of a room that is long and thin. A long line or a large grid is clearer in its usual layout.
const RINGS_MAX: usize = 16;
/// The largest ratio between the radii of a ring.
const STRETCH: f64 = 1.7;
/// The extra width of the gap between two rings, relative to the distance between the lanes of one.
const GAP: f64 = 0.4;

/// The most nodes that all have their names.
const NAMED_MAX: usize = 24;
/// The part of each ring that two bent branches take.
const BENT_SHARE: f64 = 0.8;

/// The nodes by their distance in links from an origin. Nodes are given by index.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Rings {
    /// The nodes of each ring, clockwise, each with the direction that it prefers, as a part of a turn. The first ring is the origin.
    rings: Vec<Vec<(usize, f64)>>,
    /// No link leads to the nodes of the last ring.
    pub has_unlinked: bool,
}

/// The rings in a picture.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct RingSeating {
    pub seating: Seating,
    /// The horizontal and vertical radius of the line between each ring and the next, in CSS pixels.
    pub borders: Vec<Size>,
}

/// The space that a ring takes.
#[derive(Clone, Copy)]
struct Band {
    /// The radius of its innermost lane, in the distances between lanes.
    inner: f64,
    /// A crowded ring has several lanes.
    lanes: usize,
}

impl Rings {
    /// Arranges `count` nodes around an origin.
    pub(crate) fn around(origin: usize, count: usize, links: &[(usize, usize, bool)]) -> Self {
        Self::along(
            origin,
            count,
            links.iter().flat_map(|&(a, b, _)| [(a, b), (b, a)]),
        )
    }

    /// The same for links that lead only from their first node to their second.
    pub(crate) fn along(
        origin: usize,
        count: usize,
        ways: impl Iterator<Item = (usize, usize)>,
    ) -> Self {
        let mut neighbours = vec![Vec::new(); count];
        for (from, to) in ways {
            neighbours[from].push(to);
        }
        // A breadth-first search. Its order is clockwise within each ring.
        let mut parents = vec![None; count];
        parents[origin] = Some(origin);
        let mut order = vec![origin];
        let mut depths = vec![0; count];
        let mut next = 0;
        while let Some(&node) = order.get(next) {
            for &other in &neighbours[node] {
                if parents[other].is_none() {
                    parents[other] = Some(node);
                    depths[other] = depths[node] + 1;
                    order.push(other);
                }
            }
            next += 1;
        }
        let turns = turns(&order, &parents);
        let mut rings = vec![Vec::new(); depths[order[order.len() - 1]] + 1];
        for node in order {
            rings[depths[node]].push((node, turns[node]));
        }
        let unlinked: Vec<usize> = (0..count).filter(|node| parents[*node].is_none()).collect();
        let has_unlinked = !unlinked.is_empty();
        if has_unlinked {
            let evenly = |(nth, node): (usize, &usize)| (*node, nth as f64 / unlinked.len() as f64);
            rings.push(unlinked.iter().enumerate().map(evenly).collect());
        }
        Self {
            rings,
            has_unlinked,
        }
    }

    /// Returns whether the rings are few, or so well filled that no other layout would be clearer.
    pub(crate) fn are_readable(&self) -> bool {
        let steps = self.rings.len() - 1;
        let nodes = self.rings.iter().map(Vec::len).sum();
        steps <= RINGS_MAX || steps * steps <= nodes
    }

    /// Returns the number of rings around the origin.
    pub(crate) fn depth(&self) -> usize {
        self.rings.len() - 1
    }

    /// Returns the positions with each ring as a row below the origin, in no particular unit. The links of a tree do not cross there.
    pub(crate) fn unrolled(&self) -> Vec<Spot> {
        let mut spots = vec![Spot::default(); self.rings.iter().map(Vec::len).sum()];
        for (depth, ring) in self.rings.iter().enumerate() {
            for &(node, turn) in ring {
                spots[node] = Spot::at(turn, depth as f64);
            }
        }
        spots
    }

    /// Returns a node of the outermost ring.
    pub(crate) fn farthest(&self) -> Option<usize> {
        Some(self.rings.last()?.last()?.0)
    }

    /// Returns the seats in a picture, as far apart as its size allows. `text` is the text size; 1 is the default.
    pub(crate) fn seated(&self, (width, height): Size, text: f64) -> RingSeating {
        let count: usize = self.rings.iter().map(Vec::len).sum();
        // Room for half a name at the sides, and for a disc and its name below.
        let margin = if count <= NAMED_MAX { 38.0 } else { 22.0 } * text;
        let half = |length: f64| (length / 2.0 - margin).max(1.0);
        let (wide, high) = (
            half(width).min(half(height) * STRETCH),
            half(height).min(half(width) * STRETCH),
        );
        let radius = wide.min(high);
        let mut spacing = (radius / (self.rings.len() - 1).max(1) as f64).min(80.0);
        let (bands, lane) = loop {
            match self.bands(radius, spacing) {
                Some(fitting) => break fitting,
                None => spacing *= 0.94,
            }
        };
        let centre = Spot::at(width / 2.0, height / 2.0);
        let mut seats = vec![
            Seat {
                place: centre,
                outward: 90.0
            };
            count
        ];
        // The first branch lies along the wide axis, where there is room for names.
        let first_turn = self
            .rings
            .iter()
            .flatten()
            .nth(1)
            .map_or(0.0, |(_, turn)| *turn);
        // Two branches of a small room form a V: in one line, a link between them would run through the origin.
        let is_bent = count <= NAMED_MAX && self.rings.get(1).is_some_and(|ring| ring.len() == 2);
        let share = if is_bent { BENT_SHARE } else { 1.0 };
        let direction = |turn: f64| 0.5 + (turn - first_turn - 0.25) * share;
        for (ring, band) in self.rings[1..].iter().zip(&bands) {
            // Several lanes are filled evenly.
            let least_turn = if band.lanes > 1 {
                1.0
            } else {
                spacing / (TAU * band.inner * lane)
            };
            for (nth, (&(node, _), turn)) in ring
                .iter()
                .zip(spread(
                    ring,
                    ring.len().next_multiple_of(band.lanes),
                    least_turn,
                ))
                .enumerate()
            {
                let (x, y) = on_circle(
                    direction(turn),
                    (band.inner + (nth % band.lanes) as f64) * lane / radius,
                );
                seats[node].place = Spot::at(centre.x + x * wide, centre.y + y * high);
            }
        }
        let border =
            |band: &Band| (band.inner + band.lanes as f64 - (1.0 - GAP) / 2.0) * lane / radius;
        let in_pixels = |share: f64| (share * wide, share * high);
        RingSeating {
            // From a spacing of 40 on, discs shrink to make room for names.
            seating: Seating {
                seats,
                spacing: if spacing < 56.0 {
                    spacing.min(34.0)
                } else {
                    spacing
                },
                ..Seating::default()
            },
            borders: bands.iter().map(border).map(in_pixels).collect(),
        }
    }

    /// Returns the bands of all rings but the origin, and the distance between lanes; `None` if nodes so far apart do not fit.
    fn bands(&self, radius: f64, spacing: f64) -> Option<(Vec<Band>, f64)> {
        let mut lanes = vec![1; self.rings.len() - 1];
        loop {
            let mut outer = 0.0;
            let band = |&lanes: &usize| {
                let inner = outer + 1.0 + GAP;
                outer = inner + (lanes - 1) as f64;
                Band { inner, lanes }
            };
            let bands: Vec<Band> = lanes.iter().map(band).collect();
            let lane = radius / outer.max(1.0);
            // Without lanes, the closest nodes are a whole gap apart.
            let has_lanes = lanes.iter().any(|lanes| *lanes > 1);
            if lane * if has_lanes { 1.0 } else { 1.0 + GAP } < spacing {
                return None;
            }
            let is_crowded = |(band, ring): (&Band, &Vec<_>)| {
                ring.len().div_ceil(band.lanes) as f64 * spacing > TAU * band.inner * lane
            };
            match bands.iter().zip(&self.rings[1..]).position(is_crowded) {
                Some(crowded) => lanes[crowded] += 1,
                None => return Some((bands, lane)),
            }
        }
    }
}

/// Returns the direction of each node: the middle of a sector that grows with the number of nodes behind it.
fn turns(order: &[usize], parents: &[Option<usize>]) -> Vec<f64> {
    let parent = |node: usize| parents[node].filter(|parent| *parent != node);
    let mut leaves = vec![0_u32; parents.len()];
    for &node in order.iter().rev() {
        leaves[node] = leaves[node].max(1);
        if let Some(parent) = parent(node) {
            leaves[parent] += leaves[node];
        }
    }
    // The beginning of the part of each sector that is not given away yet.
    let mut free = vec![0_u32; parents.len()];
    let mut turns = vec![0.0; parents.len()];
    for &node in order {
        if let Some(parent) = parent(node) {
            free[node] = free[parent];
            free[parent] += leaves[node];
        }
        turns[node] =
            (f64::from(free[node]) + f64::from(leaves[node]) / 2.0) / f64::from(leaves[order[0]]);
    }
    turns
}

/// Moves the directions of a ring towards those of even `slots`, just far enough that neighbours are `least_turn` apart.
fn spread(ring: &[(usize, f64)], slots: usize, least_turn: f64) -> impl Iterator<Item = f64> {
    let step = 1.0 / slots as f64;
    let turns = || ring.iter().map(|(_, turn)| *turn);
    let following = turns()
        .skip(1)
        .chain(turns().take(1).map(|turn| turn + 1.0));
    let closest = turns()
        .zip(following)
        .map(|(turn, next)| next - turn)
        .fold(step, f64::min);
    let evenness = ((least_turn - closest) / (step - closest).max(1e-9)).clamp(0.0, 1.0);
    let first = turns().sum::<f64>() * step - (1.0 - step) / 2.0;
    turns()
        .enumerate()
        .map(move |(nth, turn)| turn + evenness * (first + nth as f64 * step - turn))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::geometry::{Area, distance};

    /// Links each node to two earlier ones, scattered.
    fn links(count: usize) -> Vec<(usize, usize, bool)> {
        let two = |node: usize| {
            [7_919, 104_729]
                .map(|prime| ((node * node + prime) * 31 % 1_000_003 % node, node, true))
        };
        (1..count).flat_map(two).collect()
    }

    #[test]
    fn a_node_sits_as_many_rings_out_as_it_is_links_away() {
        let links = [
            (0, 1, true),
            (1, 2, true),
            (2, 3, true),
            (3, 0, false),
            (2, 4, true),
        ];
        let rings = Rings::around(1, 6, &links);
        let seats = rings.seated((400.0, 400.0), 1.0).seating.seats;
        let away = seats
            .iter()
            .map(|seat| distance(seat.place, Spot::at(200.0, 200.0)).round());
        assert_eq!(
            away.collect::<Vec<_>>(),
            [54.0, 0.0, 54.0, 108.0, 108.0, 162.0]
        );
        assert_eq!((rings.has_unlinked, rings.farthest()), (true, Some(5)));
    }

    #[test]
    fn two_branches_form_a_flat_v() {
        let line = Vec::from_iter((1..11).map(|node| (node - 1, node, true)));
        let seating = Rings::around(5, 11, &line)
            .seated((540.0, 340.0), 1.0)
            .seating;
        assert!(
            seating
                .seats
                .iter()
                .all(|seat| (170.0..220.0).contains(&seat.place.y))
        );
    }

    #[test]
    fn discs_are_inside_the_picture_and_do_not_touch() {
        for size in [(366.0, 240.0), (660.0, 390.0), (1_000.0, 760.0)] {
            for count in [1, 2, 5, 13, 24, 60, 200] {
                let seating = Rings::around(0, count, &links(count))
                    .seated(size, 1.0)
                    .seating;
                for (at, seat) in seating.seats.iter().enumerate() {
                    assert!(
                        Area::of(size)
                            .shrunk(seating.disc(), seating.disc())
                            .has(seat.place)
                    );
                    let gaps = seating.seats[..at]
                        .iter()
                        .map(|other| distance(seat.place, other.place));
                    assert!(
                        gaps.fold(f64::MAX, f64::min) >= 2.0 * seating.disc(),
                        "{count} in {size:?}"
                    );
                }
            }
        }
    }

    #[test]
    fn five_thousand_nodes_fit_and_a_long_line_has_no_rings() {
        let size = (660.0, 390.0);
        let seating = Rings::around(0, 5_000, &links(5_000))
            .seated(size, 1.0)
            .seating;
        assert!(
            seating.spacing > 3.0
                && seating
                    .seats
                    .iter()
                    .all(|seat| Area::of(size).has(seat.place)),
            "{}",
            seating.spacing
        );
        let line = |count: usize| {
            Rings::around(
                0,
                count,
                &Vec::from_iter((1..count).map(|node| (node - 1, node, true))),
            )
        };
        assert_eq!(
            [17, 18].map(|count| line(count).are_readable()),
            [true, false]
        );
        // Thirty arms of twenty nodes.
        let arms =
            Vec::from_iter((1..=600_usize).map(|node| (node.saturating_sub(30), node, true)));
        assert!(Rings::around(0, 601, &arms).are_readable());
    }
}
