//! Geometry of the page: the cards that fit, and the positions of nodes and messages in the picture.
//!
//! Pure arithmetic. It decides nothing in a run, so it may use floating point.

use crate::base::sort;

pub(crate) use self::cards::Density;
pub(crate) use self::cards::{FULL_CARDS_MAX, WHOLE_TABLES_MAX};
pub(crate) use self::viewport::{Direction, Viewport, ZOOM_MAX};
pub(crate) use seating::{Cluster, DISC, HALO, NAME_BELOW, NAMES_BELOW_MAX, RIM, Seating};

pub(crate) mod cards;

pub(crate) mod seating;
mod viewport;

/// Estimates the width of a bold text, relative to the size of its letters.
pub(crate) fn width_of(text: &str) -> f64 {
    let wide = |letter: char| match letter {
        'i' | 'l' | 'j' | 'I' | ' ' | '.' | ',' | ':' => 0.29,
        't' | 'f' | 'r' => 0.4,
        'm' | 'w' | 'M' | 'W' => 0.9,
        '\u{2000}'.. => 1.0,
        'A'..='Z' => 0.7,
        _ => 0.61,
    };
    text.chars().map(wide).sum()
}

/// A position in a picture, in CSS pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Spot {
    /// The distance from the left edge.
    pub x: f64,
    /// The distance from the top edge.
    pub y: f64,
}

impl Spot {
    /// Returns the position at this distance from the left and from the top.
    #[must_use]
    pub(crate) fn at(x: f64, y: f64) -> Self {
        Self { x, y }
    }

    /// Returns the position at a fraction of the way to another; fractions are limited to 0 to 1.
    #[must_use]
    pub(crate) fn towards(self, there: Self, share: f64) -> Self {
        let share = share.clamp(0.0, 1.0);
        let between = |here: f64, there: f64| here + (there - here) * share;
        Self::at(between(self.x, there.x), between(self.y, there.y))
    }
}

/// A node's position in a picture.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Seat {
    /// The centre of its disc.
    pub place: Spot,
    /// The outward direction there, in degrees: 0 points right, 90 points down.
    pub outward: f64,
}

/// A width and a height, in CSS pixels.
pub(crate) type Size = (f64, f64);

/// A rectangle in a picture, in CSS pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Area {
    /// The left edge.
    pub left: f64,
    /// The top edge.
    pub top: f64,
    /// The width.
    pub width: f64,
    /// The height.
    pub height: f64,
}

impl Area {
    /// Returns the area of a whole picture.
    #[must_use]
    pub(crate) fn of((width, height): Size) -> Self {
        let (left, top) = (0.0, 0.0);
        Self {
            left,
            top,
            width,
            height,
        }
    }

    /// Returns the area of that size around a position.
    pub(crate) fn around(middle: Spot, (width, height): Size) -> Self {
        Self {
            left: middle.x - width / 2.0,
            top: middle.y - height / 2.0,
            width,
            height,
        }
    }

    pub(crate) fn centre(self) -> Spot {
        Spot::at(self.left + self.width / 2.0, self.top + self.height / 2.0)
    }

    /// Returns it with this much less on each side, but never empty.
    #[must_use]
    pub(crate) fn shrunk(self, x: f64, y: f64) -> Self {
        let (x, y) = (x.min(self.width * 0.4), y.min(self.height * 0.4));
        Self {
            left: self.left + x,
            top: self.top + y,
            width: self.width - 2.0 * x,
            height: self.height - 2.0 * y,
        }
    }

    /// Returns its two parts, split across its longer side; `share` is the size of the first.
    pub(crate) fn split(self, share: f64) -> (Self, Self) {
        let mut one = self;
        let mut other = self;
        if self.width >= self.height {
            one.width = self.width * share;
            other.width = self.width - one.width;
            other.left += one.width;
        } else {
            one.height = self.height * share;
            other.height = self.height - one.height;
            other.top += one.height;
        }
        (one, other)
    }

    /// Returns whether it contains a position.
    pub(crate) fn has(self, place: Spot) -> bool {
        (self.left..=self.left + self.width).contains(&place.x)
            && (self.top..=self.top + self.height).contains(&place.y)
    }

    pub(crate) fn overlaps(self, other: Self) -> bool {
        self.left < other.left + other.width
            && other.left < self.left + self.width
            && self.top < other.top + other.height
            && other.top < self.top + self.height
    }
}

/// Returns the distance between neighbours: only a fifth of the nodes have a nearer one. 0 for fewer than two nodes.
pub(crate) fn nearest_gap(seats: &[Seat]) -> f64 {
    let mut places: Vec<Spot> = seats.iter().map(|seat| seat.place).collect();
    sort::sort_by(&mut places, |a, b| a.x.total_cmp(&b.x));
    let mut gaps = vec![f64::MAX; places.len()];
    for (at, here) in places.iter().enumerate() {
        for (after, there) in places.iter().enumerate().skip(at + 1) {
            // Nodes further to the right are farther away than the nearest one found.
            if there.x - here.x > gaps[at].max(gaps[after]) {
                break;
            }
            let gap = distance(*here, *there);
            gaps[at] = gaps[at].min(gap);
            gaps[after] = gaps[after].min(gap);
        }
    }
    sort::sort_by(&mut gaps, f64::total_cmp);
    match gaps.get(gaps.len() / 5) {
        Some(&gap) if gap < f64::MAX => gap,
        _ => 0.0,
    }
}

/// Returns the smallest distance between two nodes; a very large number if there are fewer than two, or too many for the links between
/// them to be visible.
fn closest(seats: &[Seat]) -> f64 {
    /// The most nodes on a ring whose links can be told apart.
    const LOOKED_AT: usize = 100;
    let mut least = f64::MAX;
    if seats.len() > LOOKED_AT {
        return least;
    }
    for (at, here) in seats.iter().enumerate() {
        for there in &seats[at + 1..] {
            least = least.min(distance(here.place, there.place));
        }
    }
    least
}

/// Returns whether two line segments cross.
pub(crate) fn cross((a, b): (Spot, Spot), (c, d): (Spot, Spot)) -> bool {
    let opposite = |p: f64, q: f64| (p > 0.0 && q < 0.0) || (p < 0.0 && q > 0.0);
    opposite(side(a, b, c), side(a, b, d)) && opposite(side(c, d, a), side(c, d, b))
}

/// Returns the side of the infinite line through `a` and `b` that a position is on: positive on one, negative on the other.
pub(crate) fn side(a: Spot, b: Spot, place: Spot) -> f64 {
    (b.x - a.x) * (place.y - a.y) - (b.y - a.y) * (place.x - a.x)
}

/// Returns the distance from a position to a line segment.
pub(crate) fn away_from_line(place: Spot, (from, to): (Spot, Spot)) -> f64 {
    let (dx, dy) = (to.x - from.x, to.y - from.y);
    let square = (dx * dx + dy * dy).max(1e-9);
    let share = ((place.x - from.x) * dx + (place.y - from.y) * dy) / square;
    distance(place, from.towards(to, share))
}

/// The number of steps for measuring the length of a ring.
const STEPS: usize = 720;
/// The largest ratio of a ring's width to its height, or the reverse.
const STRETCH: f64 = 2.2;
/// The horizontal radius that even a low ring may have, in CSS pixels.
const LOW_RX: f64 = 220.0;

/// Returns the positions of `n` nodes on a ring, as far apart as the size and the margins allow.
pub(crate) fn ring(n: usize, size: Size, margins: (f64, f64)) -> Seating {
    oval(n, size, margins, STRETCH)
}

/// Returns the same with another largest ratio between the radii.
pub(crate) fn oval(
    n: usize,
    (width, height): Size,
    (margin_x, margin_y): (f64, f64),
    stretch: f64,
) -> Seating {
    let (rx, ry) = (
        (width / 2.0 - margin_x).max(1.0),
        (height / 2.0 - margin_y).max(1.0),
    );
    // In a low picture the ring may be wider, so that discs side by side do not touch.
    let (rx, ry) = (rx.min((ry * stretch).max(LOW_RX)), ry.min(rx * stretch));
    let at = |steps: f64| {
        let (x, y) = on_circle(steps / STEPS as f64, 1.0);
        Spot::at(x * rx, y * ry)
    };
    // On an ellipse equal angles are not equal distances, so the circumference is measured.
    let mut travelled = vec![0.0];
    for step in 0..STEPS {
        let length = distance(at(step as f64), at(step as f64 + 1.0));
        travelled.push(travelled[step] + length);
    }
    let whole = travelled[STEPS];
    let seats: Vec<Seat> = (0..n)
        .map(|i| {
            let wanted = whole * i as f64 / n as f64;
            let step = travelled.partition_point(|t| *t <= wanted).min(STEPS) - 1;
            let beyond = (wanted - travelled[step]) / (travelled[step + 1] - travelled[step]);
            let Spot { x, y } = at(step as f64 + beyond);
            let outward = (y / (ry * ry)).atan2(x / (rx * rx)).to_degrees();
            let place = Spot::at(width / 2.0 + x, height / 2.0 + y);
            Seat { place, outward }
        })
        .collect();
    Seating {
        // On a low ring, opposite nodes are nearer than neighbours.
        spacing: closest(&seats).min(whole / n.max(6) as f64),
        seats,
        is_ring: true,
        ..Seating::default()
    }
}

/// Formats a length with as many decimals as are visible.
pub(crate) fn px(length: f64) -> String {
    let mut text = String::new();
    put_px(&mut text, length);
    text
}

/// Appends a formatted length to a text. Thousands of messages are drawn as a single path.
pub(crate) fn put_px(text: &mut String, length: f64) {
    let tenths = (length * 10.0).round() as i64;
    if tenths < 0 {
        text.push('-');
    }
    let tenths = tenths.unsigned_abs();
    put_digits(text, tenths / 10);
    text.push('.');
    put_digits(text, tenths % 10);
}

fn put_digits(text: &mut String, number: u64) {
    if number >= 10 {
        put_digits(text, number / 10);
    }
    text.push(char::from(b'0' + (number % 10) as u8));
}

/// Appends a path command with that letter and a position.
pub(crate) fn put_place(path: &mut String, letter: char, (x, y): (f64, f64)) {
    path.push(letter);
    put_px(path, x);
    path.push(' ');
    put_px(path, y);
}

/// Returns the path of a straight line.
pub(crate) fn segment(from: (f64, f64), to: (f64, f64)) -> String {
    let mut path = String::new();
    put_place(&mut path, 'M', from);
    put_place(&mut path, 'L', to);
    path
}

/// Returns the distance between two positions.
pub(crate) fn distance(a: Spot, b: Spot) -> f64 {
    let (dx, dy) = (b.x - a.x, b.y - a.y);
    (dx * dx + dy * dy).sqrt()
}

/// Returns the position on a circle around (0, 0), at a fraction of a turn clockwise from the top.
#[must_use]
#[expect(
    clippy::disallowed_methods,
    reason = "a picture may differ by a bit between machines"
)]
pub(crate) fn on_circle(share: f64, radius: f64) -> (f64, f64) {
    let angle = std::f64::consts::TAU * share;
    (radius * angle.sin(), -radius * angle.cos())
}

/// Returns the part of a line between the two discs around its ends; the whole line if they touch.
pub(crate) fn between_discs(from: Spot, to: Spot, radius: f64) -> (Spot, Spot) {
    let length = distance(from, to);
    if length <= 2.0 * radius {
        return (from, to);
    }
    let share = radius / length;
    (from.towards(to, share), to.towards(from, share))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_ring_starts_at_the_top_and_goes_clockwise() {
        let ring = ring(4, (100.0, 100.0), (10.0, 10.0));
        let rounded = |seat: &Seat| {
            (
                seat.place.x.round(),
                seat.place.y.round(),
                seat.outward.rem_euclid(360.0).round(),
            )
        };
        let seats: Vec<_> = ring.seats.iter().map(rounded).collect();
        assert_eq!(
            seats,
            [
                (50.0, 10.0, 270.0),
                (90.0, 50.0, 0.0),
                (50.0, 90.0, 90.0),
                (10.0, 50.0, 180.0)
            ]
        );
        assert_eq!(super::ring(0, (100.0, 100.0), (10.0, 10.0)).seats, []);
    }

    #[test]
    fn a_ring_fills_the_space_but_is_never_too_flat() {
        let width_of = |width| {
            let ring = ring(40, (width, 300.0), (50.0, 50.0));
            let xs = ring.seats.iter().map(|seat| seat.place.x);
            (xs.clone().fold(0.0, f64::max) - xs.fold(f64::MAX, f64::min)).round()
        };
        assert_eq!([300.0, 400.0, 900.0].map(width_of), [200.0, 300.0, 440.0]);
    }

    #[test]
    fn neighbours_on_a_ring_are_equally_far_and_their_discs_do_not_touch() {
        for size in [(400.0, 400.0), (900.0, 400.0)] {
            for n in [2, 5, 12, 50, 100] {
                let ring = ring(n, size, (60.0, 60.0));
                let pairs = ring.seats.iter().zip(ring.seats.iter().cycle().skip(1));
                let gaps: Vec<f64> = pairs.map(|(a, b)| distance(a.place, b.place)).collect();
                let least = gaps.iter().copied().fold(f64::MAX, f64::min);
                let most = gaps.iter().copied().fold(0.0, f64::max);
                assert!(least > 2.0 * ring.disc(), "{n} nodes touch in {size:?}");
                assert!(
                    n < 12 || most < least * 1.25,
                    "{n} nodes in {size:?}: {least} to {most}"
                );
            }
        }
    }

    fn at(x: f64, y: f64) -> Spot {
        Spot { x, y }
    }

    fn seating(places: &[(f64, f64)], spacing: f64) -> Seating {
        let seat = |(x, y): &(f64, f64)| Seat {
            place: at(*x, *y),
            outward: 90.0,
        };
        Seating {
            seats: places.iter().map(seat).collect(),
            spacing,
            ..Seating::default()
        }
    }

    #[test]
    fn zooming_keeps_the_point_under_the_pointer_and_never_leaves_the_picture() {
        let size = (400.0, 200.0);
        let lens = Viewport::default().zoomed(2.0, at(100.0, 50.0), size);
        assert_eq!((lens.zoom, lens.shift), (2.0, at(-100.0, -50.0)));
        assert_eq!(lens.see(at(100.0, 50.0)), at(100.0, 50.0));
        assert_eq!(lens.moved(30.0, -400.0, size).shift, at(-70.0, -200.0));
        assert_eq!(lens.moved(900.0, 900.0, size).shift, at(0.0, 0.0));
        assert_eq!(lens.zoomed(0.01, at(7.0, 7.0), size), Viewport::default());
        assert_eq!(lens.zoomed(1e9, at(0.0, 0.0), size).zoom, ZOOM_MAX);
        assert_eq!(
            Viewport::default().moved(5.0, 5.0, size),
            Viewport::default(),
            "the whole picture is visible"
        );
    }

    #[test]
    fn a_lens_moves_to_show_a_place_and_no_more_than_it_must() {
        let size = (400.0, 200.0);
        let lens = Viewport::default().zoomed(2.0, at(0.0, 0.0), size);
        assert_eq!(
            lens.showing(at(100.0, 50.0), size),
            lens,
            "it is visible already"
        );
        assert_eq!(lens.showing(at(300.0, 50.0), size).shift, at(-240.0, 0.0));
        assert_eq!(
            lens.showing(at(400.0, 200.0), size).shift,
            at(-400.0, -200.0),
            "a corner"
        );
    }

    #[test]
    fn through_a_lens_places_move_apart_and_discs_stay_readable() {
        let lens = Viewport {
            zoom: 10.0,
            shift: at(-5.0, 0.0),
        };
        let seen = seating(&[(1.0, 2.0)], 20.0).seen_through(lens);
        assert_eq!((seen.seats[0].place, seen.spacing), (at(5.0, 20.0), 200.0));
        let disc = |spacing| (seating(&[], spacing).disc() * 10.0).round();
        assert_eq!(
            [1.0, 10.0, 39.0, 100.0, 900.0].map(disc),
            [25.0, 36.0, 140.0, 240.0, 280.0]
        );
    }

    #[test]
    fn arrow_keys_lead_to_the_nearest_peer_or_else_to_the_nearest_node_in_that_direction() {
        // 3 . 4
        // . 0 . 1 . . 2
        let all = seating(
            &[
                (0.0, 0.0),
                (20.0, 2.0),
                (50.0, 0.0),
                (-10.0, -10.0),
                (10.0, -10.0),
            ],
            10.0,
        );
        let walk = |way, peers: &[usize]| all.neighbour(0, way, peers);
        assert_eq!(walk(Direction::Right, &[2, 3]), Some(2), "it is a peer");
        assert_eq!(walk(Direction::Right, &[2, 1]), Some(1), "it is nearer");
        assert_eq!(
            walk(Direction::Right, &[3]),
            Some(1),
            "no peer is in that direction"
        );
        assert_eq!(walk(Direction::Left, &[]), Some(3));
        assert_eq!(walk(Direction::Up, &[4]), Some(4));
        assert_eq!(walk(Direction::Down, &[1]), Some(1), "no node is below");
        assert_eq!(all.neighbour(2, Direction::Right, &[]), None);
        assert_eq!(
            all.neighbour(9, Direction::Right, &[]),
            None,
            "there is no such node"
        );
    }

    #[test]
    fn the_distance_between_neighbours_ignores_a_few_close_pairs() {
        let row: Vec<(f64, f64)> = (0..10).map(|i| (f64::from(i) * 7.0, 0.0)).collect();
        assert_eq!(nearest_gap(&seating(&row, 0.0).seats), 7.0);
        assert_eq!(
            [
                nearest_gap(&[]),
                nearest_gap(&seating(&[(1.0, 1.0)], 0.0).seats)
            ],
            [0.0, 0.0]
        );
    }

    #[test]
    fn lines_cross_between_their_ends_or_not_at_all() {
        let knife = (at(0.0, 5.0), at(10.0, 5.0));
        assert!(cross(knife, (at(5.0, 0.0), at(5.0, 9.0))));
        assert!(
            !cross(knife, (at(5.0, 0.0), at(5.0, 4.0))),
            "it ends before"
        );
        assert!(
            !cross(knife, (at(11.0, 0.0), at(11.0, 9.0))),
            "it passes by"
        );
        assert!(
            !cross(knife, (at(5.0, 5.0), at(5.0, 9.0))),
            "it only touches"
        );
        assert_eq!(away_from_line(at(5.0, 8.0), knife), 3.0);
        assert_eq!(away_from_line(at(13.0, 9.0), knife), 5.0, "beyond its end");
        assert!(
            side(knife.0, knife.1, at(0.0, 9.0)) > 0.0
                && side(knife.0, knife.1, at(0.0, 1.0)) < 0.0
        );
    }

    #[test]
    fn messages_move_from_edge_to_edge() {
        let a = Spot { x: 0.0, y: 0.0 };
        let b = Spot { x: 1.0, y: 0.0 };
        let (from, to) = between_discs(a, b, 0.1);
        assert_eq!(
            (from, to),
            (Spot { x: 0.1, y: 0.0 }, Spot { x: 0.9, y: 0.0 })
        );
        assert_eq!(between_discs(a, b, 0.6), (a, b));
    }

    #[test]
    fn a_fraction_of_the_way_is_limited_to_its_ends() {
        let a = Spot { x: 0.0, y: 1.0 };
        let b = Spot { x: 1.0, y: 0.0 };
        assert_eq!(a.towards(b, 0.25), Spot { x: 0.25, y: 0.75 });
        assert_eq!(a.towards(b, 2.0), b);
    }
}
