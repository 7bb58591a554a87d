//! The seats of nodes in a picture.

use super::viewport::{Direction, Viewport};
use super::{Area, Seat, Spot};

/// A group of nodes.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Cluster {
    /// Its label.
    pub label: String,
    /// Its number of nodes.
    pub count: usize,
    /// Its rectangle.
    pub area: Area,
}

/// The positions of all nodes in a picture.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Seating {
    /// The positions, in the order of the nodes.
    pub seats: Vec<Seat>,
    /// The approximate distance between neighbours, in CSS pixels.
    pub spacing: f64,
    /// The nodes are on a ring, each with its outward direction.
    pub is_ring: bool,
    /// There is room for names along the outward directions.
    pub has_rays: bool,
    /// Names are horizontal, above and below the discs, as in small rooms.
    pub has_level_names: bool,
    /// The groups, if the layout has them.
    pub clusters: Vec<Cluster>,
}

/// The smallest and the largest radius of a disc.
pub(crate) const DISC: (f64, f64) = (2.5, 28.0);
/// The smallest distance between nodes that leaves room for their names, unless they are on a ring.
pub(crate) const NAMED_FROM: f64 = 40.0;

impl Seating {
    /// Returns the radius of the discs: small enough that neighbours and their rings do not touch, and that the links show.
    pub(crate) fn disc(&self) -> f64 {
        (self.spacing * self.disc_share()).clamp(DISC.0, DISC.1)
    }

    /// Returns the radius of the discs, relative to the spacing.
    fn disc_share(&self) -> f64 {
        if self.is_ring || self.has_level_names {
            0.29
        } else if self.spacing < NAMED_FROM {
            0.36
        } else {
            0.24
        }
    }

    /// Gives the discs this radius. The names have to be horizontal.
    pub(crate) fn set_disc(&mut self, radius: f64) {
        self.spacing = radius / self.disc_share();
    }

    /// Returns the seats stretched by so many CSS pixels, with the same margins above and below.
    pub(crate) fn heightened(&self, by: f64) -> Self {
        let heights = || self.seats.iter().map(|seat| seat.place.y);
        let top = heights().fold(f64::MAX, f64::min);
        let bottom = heights().fold(f64::MIN, f64::max);
        let mut seating = self.clone();
        for seat in &mut seating.seats {
            seat.place.y += by * (seat.place.y - top) / (bottom - top).max(1.0);
        }
        seating
    }

    /// Returns the centres of the discs.
    pub(crate) fn spots(&self) -> Vec<Spot> {
        self.seats.iter().map(|seat| seat.place).collect()
    }

    /// Returns the positions as seen through a lens: they move apart, but discs grow only until they are readable.
    #[must_use]
    pub(crate) fn seen_through(&self, lens: Viewport) -> Self {
        let seats = self.seats.iter().map(|seat| Seat {
            place: lens.see(seat.place),
            ..*seat
        });
        let clusters = self.clusters.iter().map(|cluster| Cluster {
            area: lens.see_area(cluster.area),
            ..cluster.clone()
        });
        Self {
            seats: seats.collect(),
            clusters: clusters.collect(),
            spacing: self.spacing * lens.zoom,
            ..*self
        }
    }

    /// Returns the node that an arrow key leads to: the nearest of its `peers` in that direction, otherwise the nearest node.
    pub(crate) fn neighbour(&self, from: usize, way: Direction, peers: &[usize]) -> Option<usize> {
        let here = self.seats.get(from)?.place;
        let toward = |other: usize, steepest: f64| {
            let there = self.seats.get(other)?.place;
            let (along, aside) = way.turned(there.x - here.x, there.y - here.y);
            let is_that_way = other != from && along > 0.5 && aside.abs() <= along * steepest;
            // A node straight ahead is preferred to one that is as near but to the side.
            is_that_way.then_some((along + 2.0 * aside.abs(), other))
        };
        let best = |others: &mut dyn Iterator<Item = usize>, steepest: f64| {
            let found = others.filter_map(|other| toward(other, steepest));
            found
                .min_by(|(a, _), (b, _)| a.total_cmp(b))
                .map(|(_, other)| other)
        };
        best(&mut peers.iter().copied(), 1.5)
            .or_else(|| best(&mut (0..self.seats.len()), 1.5))
            .or_else(|| best(&mut (0..self.seats.len()), f64::MAX))
    }
}

/// The outer radius of the ring around a disc, relative to the disc.
pub(crate) const RIM: f64 = 1.34;
/// The outer radius of the halo of a disc that is selected or on a side of a partition, relative to the disc. Names are outside it.
pub(crate) const HALO: f64 = 1.7;
/// The distance from a disc's ring down to its name, in CSS pixels.
pub(crate) const NAME_BELOW: f64 = 3.0;
/// The most names below discs in a picture.
pub(crate) const NAMES_BELOW_MAX: usize = 200;
