//! The seats of nodes in a picture, and the places of their names.

use std::collections::BTreeMap;

use super::viewport::{Direction, Viewport};
use super::{Area, Seat, Size, Spot, distance};
use crate::base::sort;

/// A group of nodes.
#[derive(Clone, Debug, PartialEq)]
pub struct Cluster {
    /// Its label.
    pub label: String,
    /// Its number of nodes.
    pub count: usize,
    /// Its rectangle.
    pub area: Area,
}

/// The positions of all nodes in a picture.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Seating {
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
pub const DISC: (f64, f64) = (2.5, 28.0);
/// The smallest distance between nodes that leaves room for their names, unless they are on a ring.
const NAMED_FROM: f64 = 40.0;

impl Seating {
    /// Returns the radius of the discs: small enough that neighbours and their rings do not touch, and that the links show.
    #[must_use]
    pub fn disc(&self) -> f64 {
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
    pub fn seen_through(&self, lens: Viewport) -> Self {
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

    /// Returns the nearest node, if it is within `reach` of a position.
    #[must_use]
    pub fn nearest(&self, to: Spot, reach: f64) -> Option<usize> {
        let near = self.seats.iter().enumerate().filter_map(|(at, seat)| {
            let away = distance(seat.place, to);
            (away <= reach).then_some((away, at))
        });
        near.min_by(|(a, _), (b, _)| a.total_cmp(b))
            .map(|(_, at)| at)
    }

    /// Returns the node that an arrow key leads to: the nearest of its `peers` in that direction, otherwise the nearest node.
    #[must_use]
    pub fn neighbour(&self, from: usize, way: Direction, peers: &[usize]) -> Option<usize> {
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

    /// Returns which names fit below their discs without covering another name or disc. The nodes in `first` come first, the others in
    /// their own order. Each name has its own width; all have the same height.
    #[must_use]
    pub fn names_below(
        &self,
        widths: &[f64],
        high: f64,
        (width, height): Size,
        first: &[usize],
    ) -> Vec<bool> {
        let mut has_name = vec![false; self.seats.len()];
        if self.spacing < NAMED_FROM * 0.5 {
            return has_name;
        }
        let disc = self.disc() * RIM;
        let whole = Area::of((width, height));
        let mut taken = self.taken_by_discs(whole);
        let mut count = 0;
        for at in self.order(first) {
            let (Some(seat), Some(&wide)) = (self.seats.get(at), widths.get(at)) else {
                continue;
            };
            let name = Area {
                left: seat.place.x - wide / 2.0,
                top: seat.place.y + disc + NAME_BELOW,
                width: wide,
                height: high,
            };
            let is_inside = whole.has(seat.place)
                && name.left >= 0.0
                && name.left + wide <= width
                && name.top + high <= height;
            if is_inside && count < NAMES_BELOW_MAX && taken.is_free(name) {
                taken.take(name);
                has_name[at] = true;
                count += 1;
            }
        }
        has_name
    }

    /// Returns the positions of horizontal names on a ring, above and below the discs. A name that would cover another one or a wall, or
    /// seem to belong to another disc, moves aside or to another side of its disc, and is hidden if nothing helps; discs are covered only
    /// if necessary. Each name has its own width; all have the same height. The names of `first` are placed before the others.
    #[must_use]
    pub fn names_level(
        &self,
        widths: &[f64],
        high: f64,
        (width, height): Size,
        first: &[usize],
    ) -> Vec<Option<LevelName>> {
        /// The number of positions that are tried to the side of the usual one.
        const STEPS: u8 = 4;
        if self.has_level_names && !self.is_ring {
            return self.names_outward(widths, high, (width, height), first);
        }
        let mut places = vec![None; self.seats.len()];
        let whole = Area::of((width, height));
        let discs = self.taken_by_discs(whole);
        let mut names = TakenAreas::default();
        let beyond = self.disc() * HALO;
        // Names at the sides can move aside, those in the middle cannot.
        let mut order: Vec<usize> = self.order(first).collect();
        let from_middle = |at: &usize| (self.seats[*at].place.x - width / 2.0).abs() as u32;
        sort::sort_by_key(&mut order[first.len()..], from_middle);
        for at in order {
            let (Some(seat), Some(&wide)) = (self.seats.get(at), widths.get(at)) else {
                continue;
            };
            let Spot { x, y } = seat.place;
            // A name stays on its side of a wall.
            let mut sides = self.clusters.iter().map(|cluster| cluster.area);
            let side = sides.find(|side| side.has(seat.place)).unwrap_or(whole);
            let left = side.left + wide / 2.0;
            let right = side.left + side.width - wide / 2.0;
            let inside = |x: f64| x.clamp(left, right.max(left));
            let way = match x - (side.left + side.width / 2.0) {
                away if away.abs() < 1.0 => 0.0,
                away => away.signum(),
            };
            let above = -beyond - 6.0;
            let below = beyond + 16.0;
            let (outer, inner) = if seat.outward < 0.0 {
                (above, below)
            } else {
                (below, above)
            };
            // It moves aside only as far as it still touches its disc's column.
            let line = |down: f64| {
                let aside = move |step| way * wide / 2.0 * f64::from(step) / f64::from(STEPS);
                (0..=STEPS).map(move |step| (inside(x + aside(step)), down))
            };
            let beside = [way, -way].map(|way| (x + way * (beyond + wide / 2.0), high * 0.25));
            let beside = beside.into_iter().filter(|it| it.0 == inside(it.0));
            let tries = line(outer).chain(beside).chain(line(inner));
            let tries = tries.filter_map(|(middle, down)| {
                let area = Area {
                    left: middle - wide / 2.0,
                    top: y + down - high * 0.75,
                    width: wide,
                    height: high,
                };
                let is_seen = down == outer || area.top >= 0.0 && area.top + high <= height;
                let is_usual = down == outer && middle == x && discs.is_free(area);
                let (x, y) = (middle - x, down);
                is_seen.then_some((LevelName { x, y, is_usual }, area))
            });
            let free: Vec<(LevelName, Area)> =
                tries.filter(|(_, area)| names.is_free(*area)).collect();
            let is_clear = |area: Area| {
                let away = |it: Spot| {
                    let x = it.x.clamp(area.left, area.left + area.width);
                    distance(it, Spot::at(x, area.top + area.height / 2.0))
                };
                let is_nearer = |other: &Seat| away(other.place) + 1.0 < away(seat.place);
                discs.is_free(area) && !self.seats.iter().any(is_nearer)
            };
            let clear = free.iter().find(|(_, area)| is_clear(*area));
            let off_discs = || free.iter().find(|(_, area)| discs.is_free(*area));
            // Covering the ring of a disc is better than hiding one of few names.
            let is_needed = self.seats.len() <= NAMED_ALWAYS_MAX || first.contains(&at);
            let any = || off_discs().or(free.first()).filter(|_| is_needed);
            // Straight above or below its disc, a name is understood even if another disc is nearer.
            let usual = || free.iter().find(|(name, _)| name.is_usual);
            if let Some((name, area)) = clear.or_else(usual).or_else(any) {
                names.take(*area);
                places[at] = Some(*name);
            }
        }
        places
    }

    fn taken_by_discs(&self, whole: Area) -> TakenAreas {
        let disc = self.disc() * RIM;
        let mut taken = TakenAreas::default();
        for seat in self.seats.iter().filter(|seat| whole.has(seat.place)) {
            taken.take(Area {
                left: seat.place.x - disc,
                top: seat.place.y - disc,
                width: 2.0 * disc,
                height: 2.0 * disc,
            });
        }
        taken
    }

    pub(super) fn order(&self, first: &[usize]) -> impl Iterator<Item = usize> {
        let others = (0..self.seats.len()).filter(|at| !first.contains(at));
        first.iter().copied().chain(others)
    }
}

/// The position of a horizontal name on a ring.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LevelName {
    /// The horizontal distance from the disc's centre to the text's centre, in CSS pixels.
    pub x: f64,
    /// The vertical distance from the disc's centre down to the text's baseline, in CSS pixels; negative above it.
    pub y: f64,
    /// It is where the name would be if it were alone.
    pub is_usual: bool,
}

/// The outer radius of the ring around a disc, relative to the disc.
pub const RIM: f64 = 1.34;
/// The outer radius of the halo of a disc that is selected or on a side of a partition, relative to the disc. Names are outside it.
pub const HALO: f64 = 1.7;
/// The distance from a disc's ring down to its name, in CSS pixels.
pub const NAME_BELOW: f64 = 3.0;
/// The most nodes on a ring whose names may cover discs.
const NAMED_ALWAYS_MAX: usize = 8;
/// The most names below discs in a picture.
pub const NAMES_BELOW_MAX: usize = 200;

/// The occupied areas of a picture, by squares, so that only those nearby are compared.
#[derive(Debug, Default)]
struct TakenAreas {
    squares: BTreeMap<(i64, i64), Vec<Area>>,
}

impl TakenAreas {
    const SIDE: f64 = 64.0;

    fn squares_of(area: Area) -> impl Iterator<Item = (i64, i64)> {
        let at = |length: f64| (length / Self::SIDE).floor() as i64;
        let lines = at(area.top)..=at(area.top + area.height);
        let columns = at(area.left)..=at(area.left + area.width);
        lines.flat_map(move |line| columns.clone().map(move |column| (column, line)))
    }

    fn take(&mut self, area: Area) {
        for square in Self::squares_of(area) {
            self.squares.entry(square).or_default().push(area);
        }
    }

    fn is_free(&self, area: Area) -> bool {
        let near = Self::squares_of(area).filter_map(|square| self.squares.get(&square));
        !near.flatten().any(|other| other.overlaps(area))
    }
}
