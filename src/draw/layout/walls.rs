//! The layout of a partition: a ring for each side, or rows for a crowd, with walls between them.

use super::stress::turned_like;
use super::{CIRCLE_MAX, circular, divide, grid};
use crate::draw::geometry::{Area, Cluster, Seat, Seating, Size, Spot};

/// The most sides that get rings of their own.
pub(crate) const SIDES_MAX: usize = 6;

/// Returns the positions of the nodes of a split room; `side_of` has the side of each node, numbered from 0.
pub(crate) fn apart(side_of: &[u32], size: Size, text: f64) -> Seating {
    if side_of.len() > CIRCLE_MAX {
        // Rows leave room for the wall and for the name of their side.
        return divided(side_of, size, (2.0, 12.0), &|members, size| {
            grid(members.len(), size, None)
        });
    }
    divided(side_of, size, (0.0, 0.0), &|members, size| {
        circular(members.len(), size, text)
    })
}

/// Gives each side its area, and seats its members within the margins.
pub(crate) fn divided(
    side_of: &[u32],
    size: Size,
    margins: Size,
    seated: &dyn Fn(&[usize], Size) -> Seating,
) -> Seating {
    let count = side_of.iter().max().map_or(0, |most| most + 1);
    let members = |side| {
        (0..side_of.len())
            .filter(|at| side_of[*at] == side)
            .collect()
    };
    let mut sides: Vec<(u32, Vec<usize>)> = (0..count).map(|side| (side, members(side))).collect();
    sides.retain(|(_, members)| !members.is_empty());
    let largest = sides.iter().map(|(_, members)| members.len()).max();
    let largest = largest.unwrap_or_default();
    // A node that is alone needs room for its name too.
    let weight =
        |(_, members): &(u32, Vec<usize>)| (members.len() as f64).max(largest as f64 / 6.0).sqrt();
    let weights: Vec<f64> = sides.iter().map(weight).collect();
    let mut whole = Seating {
        seats: vec![Seat::default(); side_of.len()],
        spacing: f64::MAX,
        is_ring: true,
        ..Seating::default()
    };
    // Sides stand next to each other unless the picture is much higher than wide.
    const UPRIGHT: f64 = 1.25;
    for ((side, members), area) in sides
        .iter()
        .zip(divide(&weights, Area::of((size.0, size.1 / UPRIGHT))))
    {
        let area = Area {
            top: area.top * UPRIGHT,
            height: area.height * UPRIGHT,
            ..area
        };
        let inner = area.shrunk(margins.0, margins.1);
        let ring = seated(members, (inner.width, inner.height));
        for (&member, seat) in members.iter().zip(&ring.seats) {
            let place = Spot::at(inner.left + seat.place.x, inner.top + seat.place.y);
            whole.seats[member] = Seat { place, ..*seat };
        }
        whole.spacing = whole.spacing.min(ring.spacing);
        if members.len() == largest {
            whole.has_rays = ring.has_rays;
            whole.has_level_names = ring.has_level_names;
        }
        whole.clusters.push(Cluster {
            label: format!("Side {}", side + 1),
            count: members.len(),
            area,
        });
    }
    whole
}

/// Returns the positions of a whole room, turned so that people are nearest to the sides that they have in `split`.
pub(crate) fn turned_towards_sides(whole: &[Spot], split: &Seating) -> Vec<Spot> {
    let middle_of_side = |seat: &Seat| {
        let area = split
            .clusters
            .iter()
            .find(|side| side.area.has(seat.place))?
            .area;
        Some(Spot::at(
            area.left + area.width / 2.0,
            area.top + area.height / 2.0,
        ))
    };
    turned_like(
        whole,
        &Vec::from_iter(split.seats.iter().map(middle_of_side)),
    )
}

impl Seating {
    /// Returns whether its groups are rings with walls between them.
    pub(crate) fn has_walls(&self) -> bool {
        self.is_ring && !self.clusters.is_empty()
    }

    /// Returns the walls, each from one end to the other.
    pub(crate) fn walls(&self) -> Vec<(Spot, Spot)> {
        let Some(first) = self.clusters.first().filter(|_| self.has_walls()) else {
            return Vec::new();
        };
        let mut walls = Vec::new();
        for Cluster { area, .. } in &self.clusters {
            let corner = Spot::at(area.left, area.top);
            if area.left > first.area.left {
                walls.push((corner, Spot::at(area.left, area.top + area.height)));
            }
            if area.top > first.area.top {
                walls.push((corner, Spot::at(area.left + area.width, area.top)));
            }
        }
        walls
    }

    /// Returns the fraction of the way between two positions at which it meets a wall, if it does.
    pub(crate) fn wall_between(&self, from: Spot, to: Spot) -> Option<f64> {
        let mut areas = self.clusters.iter().map(|cluster| cluster.area);
        let area = areas.find(|area| self.has_walls() && area.has(from))?;
        let leaves = |from: f64, to: f64, start: f64, length: f64| {
            let edge = to.clamp(start, start + length);
            (edge != to).then(|| (edge - from) / (to - from))
        };
        let across = leaves(from.x, to.x, area.left, area.width);
        let down = leaves(from.y, to.y, area.top, area.height);
        across.into_iter().chain(down).reduce(f64::min)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::geometry::{RIM, away_from_line};

    #[test]
    fn a_wall_separates_the_sides_and_touches_no_node() {
        let many: Vec<u32> = (0..50).map(|at| u32::from(at == 7)).collect();
        for sides in [&[0, 1, 0, 1, 1][..], &[0, 2, 2], &[0, 1, 2, 3, 3], &many] {
            for size in [(400.0, 400.0), (366.0, 220.0), (600.0, 800.0)] {
                let seating = apart(sides, size, 1.0);
                for (one, side) in seating.seats.iter().zip(sides) {
                    for wall in seating.walls() {
                        let away = away_from_line(one.place, wall);
                        assert!(away > seating.disc() * RIM, "{sides:?} in {size:?}");
                    }
                    for (other, other_side) in seating.seats.iter().zip(sides) {
                        let wall = seating.wall_between(one.place, other.place);
                        assert_eq!(wall.is_some(), side != other_side, "{sides:?} in {size:?}");
                    }
                }
            }
        }
    }

    #[test]
    fn a_crowd_stands_in_rows_on_both_sides_of_the_wall() {
        let sides: Vec<u32> = (0..2_000).map(|at| at % 2).collect();
        let seating = apart(&sides, (660.0, 390.0), 1.0);
        assert!(seating.spacing > 9.0, "{}", seating.spacing);
        for (seat, side) in seating.seats.iter().zip(sides) {
            assert_eq!(seat.place.x > 330.0, side == 1);
        }
    }

    #[test]
    fn a_way_meets_the_wall_where_it_stands() {
        let seating = apart(&[0, 1], (400.0, 300.0), 1.0);
        let ends = seating
            .walls()
            .into_iter()
            .map(|(a, b)| (a.x, a.y, b.x, b.y));
        assert_eq!(ends.collect::<Vec<_>>(), [(200.0, 0.0, 200.0, 300.0)]);
        let wall = seating.wall_between(Spot::at(150.0, 9.0), Spot::at(350.0, 99.0));
        assert_eq!(wall, Some(0.25));
        assert_eq!(circular(2, (400.0, 300.0), 1.0).walls(), []);
    }
}
