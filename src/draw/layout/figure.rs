//! The layout of a lesson's picture, in which people carry their names and links go around them.

use super::divide;
use super::untangle::USUAL_SIZE;
use crate::draw::geometry::{Area, Cluster, Seat, Seating, Size, Spot, distance, oval, width_of};

/// An arrangement of people, who are given by index.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) enum Plan {
    /// On a ring.
    #[default]
    Ring,
    /// On a ring around one of them.
    Around(usize),
    /// In columns from left to right, each with a heading.
    Columns(Vec<(String, Vec<usize>)>),
    /// On a ring for each group, with the group of each person.
    Groups(Vec<u32>),
    /// In rows of an even length, so that each two stay together.
    Rows,
    /// In the seats of a picture of the [usual size](USUAL_SIZE), stretched to this one.
    Seats(Vec<Spot>),
}

/// The widths of texts, relative to the size of their letters.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Widths {
    /// The name of each person, and whether it has to be shown.
    pub names: Vec<(f64, bool)>,
    /// The widest of the notes that all people have; 0 if they have none.
    pub note: f64,
}

/// The positions and sizes of people, in CSS pixels.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Placing {
    /// The positions, and the groups with the walls between them.
    pub seating: Seating,
    /// The width and height of each person.
    pub sizes: Vec<Size>,
    /// The size of letters.
    pub font: f64,
    /// There is room for all names, and not only for those that have to be shown.
    pub has_names: bool,
    /// There is room for a note below each person.
    pub has_notes: bool,
    /// The headings of columns.
    pub headings: Vec<(Spot, String)>,
}

/// The smallest and the largest letters at the default text size.
const FONTS: (f64, f64) = (12.0, 24.0);
/// The height of a name's box, relative to the letters of a name.
const BOX: f64 = 2.0;
/// That height in a crowd, where the letters would otherwise become too small.
const FLAT_BOX: f64 = 1.5;
/// The height of a tag, such as a person's book, relative to the letters of a name.
pub(crate) const TAG_HEIGHT_EM: f64 = 1.7;
/// The size of a tag's letters, relative to those of a name.
pub(crate) const TAG_FONT_EM: f64 = 0.9;
/// The free edge of a picture.
const EDGE: f64 = 6.0;
/// The most people whose links go around others.
const BENT_MAX: usize = 30;

/// Places people as large as they fit: in flat boxes with their names, or else in small discs without names.
/// `text` is the text size; 1 is the default.
pub(crate) fn place(plan: &Plan, widths: &Widths, size: Size, text: f64) -> Placing {
    let count = widths.names.len();
    let widest = widths.names.iter().map(|name| name.0).fold(1.5, f64::max);
    let largest = (size.0.min(size.1) / 28.0).clamp(FONTS.0 + 1.0, FONTS.1) * text;
    let fonts = || {
        let all = std::iter::successors(Some(largest.floor()), |font| Some(font - 1.0));
        all.take_while(move |font| *font >= FONTS.0)
    };
    // The space that links and messages need between two people, relative to the letters.
    let gap = match plan {
        Plan::Columns(_) => (3.0, 0.4),
        _ => (0.7, 0.4),
    };
    let boxes = |note| {
        let all = fonts().flat_map(move |font| [BOX, FLAT_BOX].map(|high| (font, high, note)));
        all.filter(|&(font, high, _)| high == BOX || font <= (FONTS.0 * text).ceil())
    };
    let width_for = |name: f64| (name + 1.2).max(BOX);
    for (font, high, note) in boxes(widths.note).chain(boxes(0.0)) {
        let below = if note > 0.0 { TAG_HEIGHT_EM + 0.3 } else { 0.0 };
        let wide = width_for(widest).max(note * TAG_FONT_EM + 1.0);
        let cell = (wide + gap.0, high + below + gap.1);
        let cell = (cell.0 * font, cell.1 * font);
        let mut placing = arrange(plan, count, size, cell, font);
        if has_room(&placing.seating.seats, cell) {
            for seat in &mut placing.seating.seats {
                seat.place.y -= below * font / 2.0;
            }
            let names = widths.names.iter();
            placing.sizes = names
                .map(|name| (width_for(name.0) * font, high * font))
                .collect();
            placing.has_names = true;
            placing.has_notes = note > 0.0;
            return placing;
        }
    }
    let font = (largest * 0.85).max(FONTS.0).floor();
    let shown = widths.names.iter().filter(|name| name.1);
    let shown = shown.map(|name| name.0 + 1.2).fold(BOX, f64::max);
    let cell = ((shown + 0.5) * font, (BOX + 0.5) * font);
    // A group's area is too narrow to give everyone the space of the longest name.
    let cell = if matches!(plan, Plan::Groups(_)) {
        (cell.1.midpoint(cell.0 / 2.0), cell.1)
    } else {
        cell
    };
    let mut placing = arrange(plan, count, size, cell, font);
    let across = (nearest(&placing.seating.seats) * 0.72).clamp(5.0, 2.4 * font);
    let size_of = |&(name, is_shown): &(f64, bool)| {
        if is_shown {
            ((name + 1.2).max(BOX) * font, BOX * font)
        } else {
            (across, across)
        }
    };
    placing.sizes = widths.names.iter().map(size_of).collect();
    placing
}

fn pairs(seats: &[Seat]) -> impl Iterator<Item = (Spot, Spot)> {
    let all = seats.iter().enumerate();
    all.flat_map(|(at, one)| seats[at + 1..].iter().map(|other| (one.place, other.place)))
}

fn nearest(seats: &[Seat]) -> f64 {
    let distances = pairs(seats).map(|(a, b)| distance(a, b));
    distances.fold(f64::MAX, f64::min)
}

/// Returns whether each person has a cell of their own.
fn has_room(seats: &[Seat], cell: Size) -> bool {
    pairs(seats).all(|(a, b)| (a.x - b.x).abs() >= cell.0 || (a.y - b.y).abs() >= cell.1)
}

/// Returns the positions of people who each need a cell, whether or not the cells overlap.
fn arrange(plan: &Plan, count: usize, size: Size, cell: Size, font: f64) -> Placing {
    let whole = Area::of(size).shrunk(EDGE, EDGE);
    let mut spots = vec![Spot::default(); count];
    let mut headings = Vec::new();
    let mut clusters = Vec::new();
    let everyone = || (0..count).collect::<Vec<usize>>();
    match plan {
        Plan::Ring => ring(&everyone(), whole, cell, &mut spots),
        Plan::Seats(seats) => {
            spots = seats
                .iter()
                .map(|seat| {
                    Spot::at(
                        seat.x * size.0 / USUAL_SIZE.0,
                        seat.y * size.1 / USUAL_SIZE.1,
                    )
                })
                .collect();
        }
        Plan::Around(centre) => {
            let mut others = everyone();
            others.retain(|at| at != centre);
            ring(&others, whole, cell, &mut spots);
            spots[*centre] = middle(whole);
        }
        Plan::Columns(columns) => {
            let top = whole.top + 1.8 * font;
            let height = whole.height - 1.8 * font;
            let wide = (whole.width / columns.len() as f64).min(22.0 * font);
            for (column, (heading, members)) in columns.iter().enumerate() {
                let x = spread(middle(whole).x, wide, column, columns.len());
                // In a narrow column, a number stands without its noun.
                let is_narrow = (width_of(heading) + 0.8) * font > wide;
                let number = heading
                    .split(' ')
                    .next()
                    .filter(|it| is_narrow && it.parse::<u32>().is_ok());
                let heading = number.unwrap_or(heading).to_owned();
                headings.push((Spot::at(x, whole.top + 0.6 * font), heading));
                let high = (height / members.len() as f64).min(height / 3.0);
                for (line, member) in members.iter().enumerate() {
                    let y = spread(top + height / 2.0, high, line, members.len());
                    spots[*member] = Spot::at(x, y);
                }
            }
        }
        Plan::Groups(group_of) => {
            let most = group_of.iter().max().copied().unwrap_or_default();
            let members = |group| (0..count).filter(|at| group_of[*at] == group).collect();
            let mut groups: Vec<Vec<usize>> = (0..=most).map(members).collect();
            groups.retain(|members| !members.is_empty());
            let weights: Vec<f64> = groups.iter().map(|all| all.len() as f64 + 3.0).collect();
            for (members, area) in groups.iter().zip(divide(&weights, Area::of(size))) {
                let wall = (area.width.min(area.height) * 0.06).max(EDGE + 0.5 * font);
                ring(members, area.shrunk(wall, wall), cell, &mut spots);
                let label = String::new();
                let count = members.len();
                clusters.push(Cluster { label, count, area });
            }
        }
        Plan::Rows => {
            let shape = whole.width / cell.0 / (whole.height / cell.1);
            let across = 2 * ((count as f64 * shape).sqrt() / 2.0).round().max(1.0) as usize;
            let lines = count.div_ceil(across).max(1);
            let (wide, high) = (whole.width / across as f64, whole.height / lines as f64);
            for (at, spot) in spots.iter_mut().enumerate() {
                let x = spread(middle(whole).x, wide, at % across, across);
                *spot = Spot::at(x, spread(middle(whole).y, high, at / across, lines));
            }
        }
    }
    let seat = |place| Seat {
        place,
        outward: 90.0,
    };
    Placing {
        seating: Seating {
            seats: spots.into_iter().map(seat).collect(),
            is_ring: true,
            clusters,
            ..Seating::default()
        },
        font,
        headings,
        ..Placing::default()
    }
}

fn middle(area: Area) -> Spot {
    Spot::at(area.left + area.width / 2.0, area.top + area.height / 2.0)
}

/// Returns the position of one of `count` things that are a step apart around a centre.
fn spread(centre: f64, step: f64, at: usize, count: usize) -> f64 {
    centre + step * (at as f64 - (count as f64 - 1.0) / 2.0)
}

/// Puts people on a ring in an area. They are equally many cells apart, so flat cells stand closer at the sides.
fn ring(members: &[usize], area: Area, cell: Size, spots: &mut [Spot]) {
    /// The length of a cell while the ring is measured.
    const UNIT: f64 = 1_000.0;
    let centre = middle(area);
    if let [only] = members {
        spots[*only] = centre;
        return;
    }
    let stretch = (members.len() as f64 / 7.0).clamp(1.3, 2.4);
    let across = (area.width - cell.0).max(1.0);
    let down = (area.height - cell.1).max(1.0);
    let across = across.min(area.height * stretch);
    let down = down.min(area.width * stretch);
    let scale = (cell.0 / UNIT, cell.1 / UNIT);
    let size = (across / scale.0, down / scale.1);
    let seats = oval(members.len(), size, (0.0, 0.0), UNIT).seats;
    for (member, Seat { place, .. }) in members.iter().zip(seats) {
        let (x, y) = (place.x - size.0 / 2.0, place.y - size.1 / 2.0);
        spots[*member] = Spot::at(centre.x + x * scale.0, centre.y + y * scale.1);
    }
}

/// The way from one person to another: a quadratic curve.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Way {
    pub from: Spot,
    pub via: Spot,
    pub to: Spot,
}

impl Way {
    /// Returns a way whose control point is a fraction of its length to the right of the straight line.
    pub(crate) fn bent(from: Spot, to: Spot, bend: f64) -> Self {
        let middle = from.towards(to, 0.5);
        let via = Spot::at(
            middle.x - (to.y - from.y) * bend,
            middle.y + (to.x - from.x) * bend,
        );
        Self { from, via, to }
    }

    /// Returns the position at a fraction of the way.
    pub(crate) fn at(self, share: f64) -> Spot {
        let first = self.from.towards(self.via, share);
        first.towards(self.via.towards(self.to, share), share)
    }
}

impl Placing {
    pub(crate) fn spot(&self, at: usize) -> Spot {
        self.seating.seats[at].place
    }

    /// Returns whether a box of this size around a position touches a person.
    pub(crate) fn touches(&self, person: usize, spot: Spot, size: Size) -> bool {
        let centre = self.spot(person);
        let person_size = self.sizes[person];
        // The distance between the straight parts of two boxes with round ends.
        let straight = (person_size.0 - person_size.1 + size.0 - size.1) / 2.0;
        let x = ((centre.x - spot.x).abs() - straight).max(0.0);
        distance(Spot::default(), Spot::at(x, centre.y - spot.y)) < (person_size.1 + size.1) / 2.0
    }

    /// Returns the straight way between two people.
    pub(crate) fn straight(&self, a: usize, b: usize) -> Way {
        Way::bent(self.spot(a), self.spot(b), 0.0)
    }

    /// Returns the least bent way between two people that passes behind the fewest others, within a picture of this size.
    pub(crate) fn way(&self, a: usize, b: usize, size: Size) -> Way {
        const BENDS: [f64; 8] = [0.0, 0.08, 0.16, 0.25, 0.35, 0.5, 0.7, 0.95];
        let straight = self.straight(a, b);
        let Way { from, to, .. } = straight;
        if self.sizes.len() > BENT_MAX || self.seating.wall_between(from, to).is_some() {
            return straight;
        }
        let mut best = (usize::MAX, straight);
        for bend in BENDS.into_iter().flat_map(|bend| [bend, -bend]) {
            let way = Way::bent(from, to, bend);
            let hidden = self.hidden(way, (a, b));
            if hidden < best.0 && Area::of(size).has(way.at(0.5)) {
                best = (hidden, way);
            }
            if best.0 == 0 {
                break;
            }
        }
        best.1
    }

    /// Returns the number of people behind whom a way passes, apart from its ends.
    fn hidden(&self, way: Way, ends: (usize, usize)) -> usize {
        const STEPS: u8 = 32;
        let spots = (1..STEPS).map(|step| way.at(f64::from(step) / f64::from(STEPS)));
        let spots: Vec<Spot> = spots.collect();
        let others = (0..self.sizes.len()).filter(|at| *at != ends.0 && *at != ends.1);
        let hides = |at: &usize| spots.iter().any(|it| self.touches(*at, *it, (6.0, 6.0)));
        others.filter(hides).count()
    }

    /// Returns the fractions of a way at which a message leaves its sender, and reaches its receiver or a wall.
    pub(crate) fn open_part(&self, way: Way, (a, b): (usize, usize)) -> (f64, f64) {
        let length = distance(way.from, way.to).max(1.0);
        let inside = |at: usize, end: Spot| {
            let (wide, high) = self.sizes[at];
            let level = (way.via.x - end.x).abs() / distance(way.via, end).max(1.0);
            ((high + (wide - high) * level * level + self.font) / 2.0 / length).min(0.5)
        };
        (inside(a, way.from), 1.0 - inside(b, way.to))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SIZES: [Size; 3] = [(366.0, 400.0), (1_120.0, 400.0), (1_800.0, 640.0)];

    fn names(count: usize, name: &str) -> Widths {
        Widths {
            names: (0..count).map(|at| (width_of(name), at == 0)).collect(),
            note: 0.0,
        }
    }

    fn columns() -> Plan {
        let ranges = [0..1, 1..5, 5..13, 13..19, 19..20];
        Plan::Columns(ranges.map(|all| (String::new(), all.collect())).into())
    }

    #[test]
    fn people_stay_in_the_picture_and_never_touch() {
        let halves = Plan::Groups((0..20).map(|at| at % 2).collect());
        for plan in [Plan::Ring, Plan::Around(0), columns(), halves, Plan::Rows] {
            for size in SIZES {
                for name in ["mo", "seymour"] {
                    let placing = place(&plan, &names(20, name), size, 1.0);
                    for (at, person_size) in placing.sizes.iter().enumerate() {
                        let spot = placing.spot(at);
                        let inner = Area::of(size).shrunk(person_size.0 / 2.0, person_size.1 / 2.0);
                        assert!(inner.has(spot), "{plan:?} {size:?} {name}");
                        let touched =
                            (0..at).find(|other| placing.touches(*other, spot, *person_size));
                        assert_eq!(touched, None, "{plan:?} {size:?} {name}");
                    }
                }
            }
        }
    }

    #[test]
    fn a_ring_fills_a_phone_and_letters_grow_on_a_projector() {
        let [phone, _, projector] =
            SIZES.map(|size| place(&Plan::Ring, &names(12, "susan"), size, 1.0));
        assert!(phone.has_names && phone.spot(3).x - phone.spot(9).x > 280.0);
        assert!(projector.font >= 20.0, "{}", projector.font);
    }

    #[test]
    fn a_crowd_on_a_projector_gets_flatter_boxes_before_smaller_letters() {
        let placing = place(&Plan::Ring, &names(24, "theodore"), (870.0, 440.0), 1.3);
        assert!(
            placing.has_names && placing.font >= 15.0,
            "{}",
            placing.font
        );
    }

    #[test]
    fn a_link_goes_around_the_people_between_its_ends() {
        let placing = place(&columns(), &names(20, "susan"), SIZES[1], 1.0);
        assert_eq!(placing.hidden(placing.straight(5, 8), (5, 8)), 2);
        assert_eq!(placing.hidden(placing.way(5, 8, SIZES[1]), (5, 8)), 0);
        assert_eq!(placing.way(0, 2, SIZES[1]), placing.straight(0, 2));
    }
}
