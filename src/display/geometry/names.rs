//! The places of names where people sit anywhere in the picture: each is on the side of its disc that has the fewest links.

use super::{Area, LevelName, RIM, Seating, Size, Spot, cross, on_circle};

/// The sides of a disc, in degrees, the best first: below, above, right, left, and the corners.
const SIDES: [f64; 8] = [90.0, -90.0, 0.0, 180.0, 45.0, 135.0, -45.0, -135.0];

impl Seating {
    /// Points each seat outward to the side on which its name is free and meets the fewest `lines`.
    pub(crate) fn turn_names(
        &mut self,
        widths: &[f64],
        high: f64,
        size: Size,
        lines: &[(usize, usize)],
    ) {
        let spots = self.spots();
        let mut names = self.outward_names(widths, high);
        let lines_through = |area: Area| {
            let (right, bottom) = (area.left + area.width, area.top + area.height);
            let falling = (Spot::at(area.left, area.top), Spot::at(right, bottom));
            let rising = (Spot::at(area.left, bottom), Spot::at(right, area.top));
            let lines = lines.iter().map(|&(a, b)| (spots[a], spots[b]));
            lines
                .filter(|line| cross(*line, falling) || cross(*line, rising))
                .count()
        };

        for (at, &wide) in widths.iter().enumerate() {
            names[at] = None;
            let sides = SIDES
                .into_iter()
                .map(|side| (side, self.name_area(at, side, (wide, high))));
            let free = sides.filter(|(_, area)| self.has_room_for(at, *area, &names, size));
            // Close to another disc, it would seem to be the name of that one.
            let best = free.min_by_key(|(_, area)| {
                (self.is_near_other(at, *area, 10.0), lines_through(*area))
            });
            if let Some((side, area)) = best {
                self.seats[at].outward = side;
                names[at] = Some(area);
            }
        }
    }

    /// Returns the positions of names: outward of each seat, or else on any free side. Those of `first` are the last to give way.
    pub(super) fn names_outward(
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
