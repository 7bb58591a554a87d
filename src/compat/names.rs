//! The released methods that place the names of a seating. The page uses `display/labels/`.

use crate::base::sort;
use crate::display::geometry::{
    Area, HALO, LevelName, NAME_BELOW, NAMED_FROM, NAMES_BELOW_MAX, RIM, Seat, Seating, Size, Spot,
    distance, on_circle,
};
use crate::display::labels::Placer;

/// The most nodes on a ring whose names may cover discs.
const NAMED_ALWAYS_MAX: usize = 8;
/// The sides of a disc, in degrees, the best first: below, above, right, left, and the corners.
const SIDES: [f64; 8] = [90.0, -90.0, 0.0, 180.0, 45.0, 135.0, -45.0, -135.0];

impl Seating {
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
        let mut names = Placer::default();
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

    fn taken_by_discs(&self, whole: Area) -> Placer {
        let disc = self.disc() * RIM;
        let mut taken = Placer::default();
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

    fn order(&self, first: &[usize]) -> impl Iterator<Item = usize> {
        let others = (0..self.seats.len()).filter(|at| !first.contains(at));
        first.iter().copied().chain(others)
    }

    /// Returns the positions of names: outward of each seat, or else on any free side. Those of `first` are the last to give way.
    fn names_outward(
        &self,
        widths: &[f64],
        high: f64,
        size: Size,
        first: &[usize],
    ) -> Vec<Option<LevelName>> {
        let mut names = self.outward_names(widths, high);
        let order: Vec<usize> = self.order(first).filter(|at| *at < names.len()).collect();
        for &at in order.iter().rev() {
            let outward = names[at].take();
            let others = SIDES
                .into_iter()
                .map(|side| self.name_area(at, side, (widths[at], high)));
            let free = outward
                .into_iter()
                .chain(others)
                .find(|area| self.has_room_for(at, *area, &names, size));
            names[at] = free.or(outward.filter(|_| first.first() == Some(&at)));
        }

        let positions = names.into_iter().zip(&self.seats).map(|(area, seat)| {
            area.map(|area| LevelName {
                x: area.left + area.width / 2.0 - seat.place.x,
                y: area.top + high * 0.75 - seat.place.y,
                is_usual: true,
            })
        });
        positions.collect()
    }

    fn outward_names(&self, widths: &[f64], high: f64) -> Vec<Option<Area>> {
        let seats = self.seats.iter().zip(widths).enumerate();
        seats
            .map(|(at, (seat, wide))| Some(self.name_area(at, seat.outward, (*wide, high))))
            .collect()
    }

    /// Returns the area of a name on one side of a disc.
    fn name_area(&self, at: usize, side: f64, (wide, high): Size) -> Area {
        let (x, y) = on_circle((side + 90.0) / 360.0, 1.0);
        let place = self.seats[at].place;
        let rim = self.disc() * RIM + 3.0;
        let middle = Spot::at(
            place.x + x * rim + x.round() * wide / 2.0,
            place.y + y * rim + y.round() * high / 2.0,
        );
        Area::around(middle, (wide, high))
    }

    /// Returns whether a name is in the picture, on its side of any wall, and clear of other names and discs.
    fn has_room_for(&self, at: usize, name: Area, names: &[Option<Area>], size: Size) -> bool {
        let mut sides = self.clusters.iter().map(|cluster| cluster.area);
        let side = sides
            .find(|side| side.has(self.seats[at].place))
            .unwrap_or(Area::of(size));
        side.has(Spot::at(name.left, name.top))
            && side.has(Spot::at(name.left + name.width, name.top + name.height))
            && !self.is_near_other(at, name, 0.0)
            && !names.iter().flatten().any(|other| other.overlaps(name))
    }

    fn is_near_other(&self, at: usize, name: Area, gap: f64) -> bool {
        let across = 2.0 * (self.disc() * RIM + gap);
        let mut seats = self.seats.iter().enumerate();
        seats.any(|(other, seat)| {
            other != at && Area::around(seat.place, (across, across)).overlaps(name)
        })
    }
}
