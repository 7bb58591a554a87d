//! A crowd arranged by the news: its origin in the middle, a ring for each round, and those who never heard at the rim.
//!
//! Each node has a sector of the disc, and shares it among those it told. That puts every node near its teller.

use std::f64::consts::{PI, TAU};

use crate::base::sort;
use crate::draw::raster::Colour;

/// The width and height of the picture, in pixels.
pub(crate) const SIDE: usize = 1_000;
/// The radius of the disc.
const RADIUS: f64 = 490.0;
/// The part of the radius that all rings share equally. The rest goes to those with many nodes.
const EQUAL_PART: f64 = 0.6;
/// The part of a ring's width that its nodes fill; the rest is the gap to the next.
const FILLED: f64 = 0.72;
/// The smallest and the largest radius of a node.
const DOT: (f64, f64) = (0.75, 26.0);
/// Multiples of this number, and of its square, spread evenly between 0 and 1 (the R2 sequence of Martin Roberts, 2018).
const SPREAD: f64 = 0.754_877_666_246_692_7;

/// A node in the picture.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Dot {
    pub(crate) x: f64,
    pub(crate) y: f64,
    pub(crate) radius: f64,
    /// Its ring: the round in which it heard, or one more than the last if it never did.
    pub(crate) ring: usize,
    /// Its direction from the middle, as a part of a whole turn.
    turn: f64,
}

/// The places of all nodes.
#[derive(Debug, PartialEq)]
pub(crate) struct Rings {
    pub(crate) dots: Vec<Dot>,
    /// The distance of the middle of each ring from the middle of the picture. The last is the rim.
    pub(crate) radii: Vec<f64>,
}

impl Rings {
    /// Arranges nodes by the round in which they heard, and by their tellers. Those with a round above `last` never heard.
    pub(crate) fn new(rounds: &[u8], from: &[u32], last: usize) -> Self {
        let ring_of = |node: usize| usize::from(rounds[node]).min(last + 1);
        let mut counts = vec![0_usize; last + 2];
        for node in 0..rounds.len() {
            counts[ring_of(node)] += 1;
        }
        // The origin has the inner half of a ring, and an empty rim none.
        let rings = (last + usize::from(counts[last + 1] > 0)) as f64 + 0.5;
        let mut within = 0;
        let mut inner = 0.0;
        let bands: Vec<(f64, f64)> = (0..=last + 1)
            .map(|ring| {
                within += counts[ring];
                let share = within as f64 / rounds.len().max(1) as f64;
                let equal = ((ring as f64 + 0.5) / rings).min(1.0);
                let outer = RADIUS * (EQUAL_PART * equal + (1.0 - EQUAL_PART) * share.sqrt());
                (std::mem::replace(&mut inner, outer), outer)
            })
            .collect();
        let turns = turns(rounds, from, last);
        let dot = |node: usize| {
            let ring = ring_of(node);
            let turn = turns[node];
            let (inner, outer) = bands[ring];
            let count = counts[ring] as f64;
            let middle = f64::midpoint(inner, outer);
            let width = (outer - inner) * FILLED;
            let room = (TAU * middle * width / count).sqrt();
            let radius = (0.36 * room).min(width / 2.0).clamp(DOT.0, DOT.1);
            // Nodes stand in single file while the ring has room for that.
            let is_crowded = count * radius * 3.0 > TAU * middle;
            let aside = if is_crowded {
                (node as f64 * SPREAD * SPREAD).fract() - 0.5
            } else {
                0.0
            };
            let distance = if ring == 0 {
                0.0
            } else {
                middle + aside * (width - 2.0 * radius).max(0.0)
            };
            let (sin, cos) = libm::sincos(turn * TAU - PI / 2.0);
            let centre = SIDE as f64 / 2.0;
            Dot {
                x: centre + distance * cos,
                y: centre + distance * sin,
                radius,
                ring,
                turn,
            }
        };
        Self {
            dots: (0..rounds.len()).map(dot).collect(),
            radii: bands
                .iter()
                .map(|(inner, outer)| f64::midpoint(*inner, *outer))
                .collect(),
        }
    }

    /// Returns the node that is nearest to a point; `None` far from all.
    pub(crate) fn at(&self, (x, y): (f64, f64)) -> Option<usize> {
        let away = |dot: &Dot| (dot.x - x) * (dot.x - x) + (dot.y - y) * (dot.y - y);
        let all = self.dots.iter().map(away).enumerate();
        let (node, away) = all.min_by(|(_, one), (_, other)| one.total_cmp(other))?;
        (away.sqrt() < 2.0 * DOT.1).then_some(node)
    }

    /// Returns the next node in the same ring, clockwise or not.
    pub(crate) fn beside(&self, node: usize, is_clockwise: bool) -> usize {
        let centre = self.dots[node];
        let sign = if is_clockwise { 1.0 } else { -1.0 };
        let others = self.dots.iter().enumerate();
        let others = others.filter(|(other, dot)| *other != node && dot.ring == centre.ring);
        let others =
            others.map(|(other, dot)| (other, (sign * (dot.turn - centre.turn) + 1.0).fract()));
        let next = others.min_by(|(_, one), (_, other)| one.total_cmp(other));
        next.map_or(node, |(other, _)| other)
    }

    /// Returns the picture, four bytes for each pixel.
    pub(crate) fn picture(&self, colour: impl Fn(usize) -> Colour) -> Vec<u8> {
        let mut pixels = vec![0; SIDE * SIDE * 4];
        for (node, dot) in self.dots.iter().enumerate() {
            let [red, green, blue] = colour(node);
            let around =
                |at: f64| (at - dot.radius) as usize..((at + dot.radius) as usize + 1).min(SIDE);
            for (row, column) in
                around(dot.y).flat_map(|row| around(dot.x).map(move |column| (row, column)))
            {
                let (x, y) = (column as f64 + 0.5 - dot.x, row as f64 + 0.5 - dot.y);
                // A pixel on the edge is partly covered.
                let cover = ((dot.radius + 0.5 - (x * x + y * y).sqrt()) * 255.0) as u8;
                let pixel = &mut pixels[(row * SIDE + column) * 4..][..4];
                if cover > 0 {
                    pixel.copy_from_slice(&[red, green, blue, pixel[3].saturating_add(cover)]);
                }
            }
        }
        pixels
    }
}

/// Returns the direction of each node: the middle of a sector that grows with the number of those who heard through it.
fn turns(rounds: &[u8], from: &[u32], last: usize) -> Vec<f64> {
    let mut order: Vec<usize> = (0..rounds.len()).collect();
    sort::sort_by_key(&mut order, |node| rounds[*node]);
    let (heard, never) =
        order.split_at(order.partition_point(|node| usize::from(rounds[*node]) <= last));
    let teller = |node: usize| Some(from[node] as usize).filter(|teller| *teller != node);
    let mut leaves = vec![0_u32; rounds.len()];
    for &node in heard.iter().rev() {
        leaves[node] = leaves[node].max(1);
        if let Some(teller) = teller(node) {
            leaves[teller] += leaves[node];
        }
    }
    let all = f64::from(heard.first().map_or(1, |origin| leaves[*origin]));
    // Where the part of each node's sector begins that it has not given away yet.
    let mut free = vec![0_u32; rounds.len()];
    let mut turns = vec![0.0; rounds.len()];
    for &node in heard {
        if let Some(teller) = teller(node) {
            free[node] = free[teller];
            free[teller] += leaves[node];
        }
        turns[node] = (f64::from(free[node]) + f64::from(leaves[node]) / 2.0) / all;
    }
    for &node in never {
        turns[node] = (node as f64 * SPREAD).fract();
    }
    turns
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Node 0 tells 1 and 2, who tell two more each; 7 never hears.
    fn rings() -> Rings {
        Rings::new(&[0, 1, 1, 2, 2, 2, 2, 255], &[0, 0, 0, 1, 2, 1, 2, 7], 2)
    }

    fn between(one: Dot, other: Dot) -> f64 {
        libm::hypot(one.x - other.x, one.y - other.y)
    }

    #[test]
    fn the_origin_is_in_the_middle_and_later_rounds_are_further_out() {
        let dots = rings().dots;
        assert_eq!((dots[0].x, dots[0].y), (500.0, 500.0));
        let out = [1, 3, 7].map(|node| between(dots[0], dots[node]));
        assert!(
            0.0 < out[0] && out[0] < out[1] && out[1] < out[2],
            "{out:?}"
        );
        assert!(out[2] + dots[7].radius < 500.0, "{out:?}");
    }

    #[test]
    fn a_node_is_nearer_to_its_teller_than_to_others_of_that_round() {
        let dots = rings().dots;
        for (node, teller, other) in [(3, 1, 2), (5, 1, 2), (4, 2, 1), (6, 2, 1)] {
            assert!(
                between(dots[node], dots[teller]) < between(dots[node], dots[other]),
                "{node}"
            );
        }
    }

    #[test]
    fn every_node_is_drawn_and_found_at_its_place() {
        let rings = rings();
        let pixels = rings.picture(|node| [node as u8, 0, 0]);
        for (node, dot) in rings.dots.iter().enumerate() {
            assert_eq!(rings.at((dot.x, dot.y)), Some(node));
            assert_eq!(
                pixels[(dot.y as usize * SIDE + dot.x as usize) * 4..][..4],
                [node as u8, 0, 0, 255]
            );
        }
        assert_eq!(rings.at((0.0, 0.0)), None);
    }

    #[test]
    fn the_neighbours_of_a_node_are_in_its_ring() {
        let rings = rings();
        assert_eq!(
            [3, 5, 4, 6].map(|node| rings.beside(node, true)),
            [5, 4, 6, 3]
        );
        assert_eq!((rings.beside(3, false), rings.beside(0, true)), (6, 0));
    }
}
