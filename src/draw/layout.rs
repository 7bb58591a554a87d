//! Layouts of the picture: ring, rows, groups and forces.
//!
//! Pure arithmetic: the same nodes, links and size give the same positions. It decides nothing in a run, so it may use floating point.

pub(crate) use force::Force;

use crate::draw::geometry::{
    Area, Cluster, DISC, HALO, RIM, Seat, Seating, Size, Spot, nearest_gap, on_circle, oval, ring,
};
use crate::network::topology::Topology;

pub(crate) mod figure;
pub(crate) mod force;
pub(crate) mod rings;
mod stress;
pub(crate) mod untangle;

pub(crate) mod walls;

/// A layout of the picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Layout {
    /// On a ring, in order of creation.
    Circle,
    /// In rows, in order of creation.
    Grid,
    /// Nodes that can reach each other together: the sides of a partition, or the parts connected by links that are not cut.
    Groups,
    /// Linked nodes near each other, others apart.
    Force,
}

impl Layout {
    /// All layouts, in menu order.
    pub(crate) const ALL: [Self; 4] = [Self::Circle, Self::Grid, Self::Groups, Self::Force];

    /// Returns its label.
    pub(crate) fn label(self) -> &'static str {
        match self {
            Self::Circle => "Circle",
            Self::Grid => "Grid",
            Self::Groups => "Groups",
            Self::Force => "Force",
        }
    }

    /// Returns the best layout for `n` nodes: a circle while the names fit around it, then forces while the structure stays visible, then
    /// rows, which have room for the most.
    #[must_use]
    pub(crate) fn automatic(n: usize) -> Self {
        if n <= CIRCLE_MAX {
            Self::Circle
        } else if n <= FORCE_MAX {
            Self::Force
        } else {
            Self::Grid
        }
    }
}

/// The most nodes that are seated by their links, and all have their names.
pub(crate) const PLANNED_MAX: usize = 30;
/// The space that a usual pill takes, in CSS pixels at the default text size.
const PILL: Size = (70.0, 32.0);
/// The most nodes whose names fit around a circle.
pub(crate) const CIRCLE_MAX: usize = 90;
/// The most nodes for which the force layout is readable.
const FORCE_MAX: usize = 600;
/// The most nodes whose names are always horizontal, above and below a circle.
pub(crate) const LEVEL_NAMES_MAX: usize = 8;
/// The most nodes whose names are horizontal if there is no room for them along rays.
const LEVEL_NAMES_IF_SMALL_MAX: usize = 24;
/// The spacing from which the names of more are horizontal too, in CSS pixels.
const NAMED_APART: f64 = 42.0;
/// The text size from which names are always horizontal: along rays, large letters would leave no room for the circle.
pub(crate) const LARGE_TEXT: f64 = 1.3;
/// The smallest diameter of a circle, in CSS pixels: if there is less space, the names are left out.
const ACROSS: f64 = 120.0;
/// The margin of a circle without names, in CSS pixels.
const BARE: f64 = 40.0;
/// The most nodes with a margin for names.
const NAMED_MAX: usize = 60;
/// The margin around rows, in CSS pixels.
const EDGE: f64 = 14.0;
/// The largest ratio between the sides of a grid cell.
const STRETCH: f64 = 1.8;
/// The width of a group's frame, at the sides and at the top, where its label is, in CSS pixels.
const FRAME: (f64, f64) = (6.0, 22.0);

/// Returns the positions of `n` nodes on a circle, and whether their names fit. `text` is the text size; 1 is the default.
pub(crate) fn circular(n: usize, size: Size, text: f64) -> Seating {
    let (width, height) = size;
    let outward = if n <= 24 { 112.0 } else { 92.0 };
    let has_names = n <= CIRCLE_MAX && width.min(height) >= 2.0 * outward + ACROSS;
    let level = level(n, size, text);
    let is_level = n <= LEVEL_NAMES_MAX
        || n <= LEVEL_NAMES_IF_SMALL_MAX && level.spacing >= NAMED_APART
        || text >= LARGE_TEXT;
    if is_level || !has_names && n <= LEVEL_NAMES_IF_SMALL_MAX {
        return level;
    }
    let bare = BARE.min(width / 8.0);
    let margin = if has_names { outward } else { bare };
    let mut seating = ring(n, size, (margin, margin));
    seating.has_rays = has_names;
    seating
}

/// Returns positions on a circle that fills the picture, with horizontal names above and below. A smaller picture has smaller discs.
fn level(n: usize, size: Size, text: f64) -> Seating {
    /// The radius of a disc on a ring, relative to the spacing.
    const SHARE: f64 = 0.29;
    let (width, height) = size;
    // The height of a name with its distances to the disc and to the edge.
    let name = 7.0 + 17.0 * text.min(LARGE_TEXT);
    let aside = (width * 0.26).min(54.0);
    // The more letters, the wider the ring.
    let stretch = match n {
        0..=LEVEL_NAMES_MAX => 2.2,
        _ if text >= LARGE_TEXT => 4.0,
        _ => (n as f64 / 5.0).clamp(2.2, 4.0),
    };
    let around = |disc: f64| {
        let margins = (aside, disc * HALO + name);
        let mut ring = oval(n, size, margins, stretch);
        fill(&mut ring.seats, height);
        // In a larger ring a name has to fit between two discs.
        let between = match n {
            0..=LEVEL_NAMES_MAX => DISC.1,
            _ => (ring.spacing - name) / (HALO + RIM),
        };
        let least = (ring.spacing * SHARE).min(9.0);
        ring.spacing = ring.spacing.min(disc.min(between.max(least)) / SHARE);
        ring.has_level_names = true;
        ring
    };
    let largest = (height * 0.085).min(width * 0.11);
    let largest = largest.min((width * height).sqrt() * 0.06).min(DISC.1);
    around(around(largest).disc())
}

/// Returns a small ring drawn out to the sides of the picture, but for the space of a label.
pub(crate) fn widened(mut seating: Seating, (width, _): Size, text: f64) -> Seating {
    const MARGIN_PX: f64 = 130.0;
    let middle = width / 2.0;
    let reach = seating
        .seats
        .iter()
        .map(|seat| (seat.place.x - middle).abs())
        .fold(1.0, f64::max);
    let factor = ((middle - MARGIN_PX * text) / reach).clamp(1.0, 1.6);
    for seat in seating.seats.iter_mut().filter(|_| seating.has_level_names) {
        seat.place.x = middle + (seat.place.x - middle) * factor;
    }
    seating
}

/// Returns a ring with horizontal names. Up to twelve nodes it is so round, and its discs so small, that no chord runs through one.
pub(crate) fn clear_ring(n: usize, size: Size, text: f64, is_wide: bool) -> Seating {
    const CLEAR_MAX: usize = 12;
    const READABLE_DISC: f64 = 14.0;
    let mut ring = level(n, size, text);
    if n > untangle::SMALL_MAX && nearest_gap(&ring.seats) < PILL.0 * text {
        return crowded_ring(n, size, text);
    }
    if is_wide {
        ring = widened(ring, size, text);
    }
    if !(4..=CLEAR_MAX).contains(&n) {
        return ring;
    }

    let chords: Vec<(usize, usize)> = (0..n).map(|node| (node, (node + 2) % n)).collect();
    let clear = |ring: &Seating| untangle::clearance(&ring.spots(), &chords) - 2.0;
    if clear(&ring) < ring.disc() {
        // Equal angles put fewer nodes on the flat parts than equal distances do.
        let half = |length: f64, margin: f64| (length / 2.0 - margin).max(1.0);
        let high = half(size.1, READABLE_DISC * HALO + 24.0 * text);
        let wide = half(size.0, 48.0 * text).min(high * 2.0);
        for (node, seat) in ring.seats.iter_mut().enumerate() {
            let (x, y) = on_circle(node as f64 / n as f64, 1.0);
            seat.place = Spot::at(
                size.0 / 2.0 + x * wide,
                size.1 / 2.0 + y * high.min(wide * 2.0),
            );
        }
        ring.set_disc(
            clear(&ring)
                .clamp(9.0, READABLE_DISC + 2.0)
                .min(ring.disc()),
        );
    } else if is_wide {
        // A click on a link has to miss the halo too.
        ring.set_disc((clear(&ring) / HALO).max(READABLE_DISC).min(ring.disc()));
    }
    ring
}

/// Returns a ring that takes the whole picture. Pills are wide and low, so more people sit along its sides than above and below.
pub(crate) fn crowded_ring(n: usize, size: Size, text: f64) -> Seating {
    let flatness = PILL.0 / PILL.1;
    let margins = (0.6 * PILL.1 * text, PILL.1 * text);
    let mut ring = oval(n, (size.0 / flatness, size.1), margins, 8.0);
    for seat in &mut ring.seats {
        seat.place.x *= flatness;
    }
    ring.has_level_names = true;
    ring.set_disc((ring.spacing * 0.24).min(12.0));
    ring
}

/// Returns the number of columns of `n` nodes, if the topology links them as a grid.
pub(crate) fn grid_columns(topology: Topology, n: usize) -> Option<usize> {
    // The square root, rounded up.
    matches!(
        topology,
        Topology::Grid | Topology::Torus | Topology::Imperfect
    )
    .then(|| n.isqrt() + usize::from(n.isqrt().pow(2) < n))
}

/// Centres the seats of a ring, and stretches them to the margins that an odd number of them leaves unused.
fn fill(seats: &mut [Seat], height: f64) {
    /// The most that a ring gains: three nodes use three quarters of its height.
    const GAIN: f64 = 4.0 / 3.0;
    let heights = || seats.iter().map(|seat| seat.place.y);
    let top = heights().fold(f64::MAX, f64::min);
    let bottom = heights().fold(f64::MIN, f64::max);
    let whole = height - 2.0 * top;
    let scale = (whole / (bottom - top).max(1.0)).clamp(1.0, GAIN);
    for seat in seats {
        seat.place.y = height / 2.0 + (seat.place.y - (top + bottom) / 2.0) * scale;
    }
}

/// Returns the positions of `n` nodes in rows with nearly square cells, or with a given number of `columns`.
pub(crate) fn grid(n: usize, (width, height): Size, columns: Option<usize>) -> Seating {
    let area = Area {
        left: EDGE,
        top: EDGE,
        width: (width - 2.0 * EDGE).max(1.0),
        height: (height - 2.0 * EDGE).max(1.0),
    };
    let members: Vec<usize> = (0..n).collect();
    let mut seats = vec![Seat::default(); n];
    let spacing = rows(&members, area, columns, &mut seats);
    Seating {
        seats,
        spacing,
        ..Seating::default()
    }
}

/// Puts `members` in rows that fill an area; returns the distance between them.
fn rows(members: &[usize], area: Area, columns: Option<usize>, seats: &mut [Seat]) -> f64 {
    let n = members.len().max(1);
    let shape = (n as f64 * area.width / area.height).sqrt();
    let columns = columns.unwrap_or(shape.round() as usize).clamp(1, n);
    let lines = n.div_ceil(columns);
    let (wide, high) = (area.width / columns as f64, area.height / lines as f64);
    let (wide, high) = (wide.min(high * STRETCH), high.min(wide * STRETCH));
    let left = area.left + (area.width - wide * columns as f64) / 2.0;
    let top = area.top + (area.height - high * lines as f64) / 2.0;
    for (at, &member) in members.iter().enumerate() {
        let column = at % columns;
        let line = at / columns;
        seats[member] = Seat {
            place: Spot::at(
                left + (column as f64 + 0.5) * wide,
                top + (line as f64 + 0.5) * high,
            ),
            outward: 90.0,
        };
    }
    wide.min(high)
}

/// Returns the positions of nodes in groups; `group_of` has the group of each node, numbered from 0. Groups without a name get letters.
pub(crate) fn groups(group_of: &[u32], names: &[&str], size: Size) -> Seating {
    let count = group_of.iter().max().map_or(0, |most| *most as usize + 1);
    let mut members: Vec<Vec<usize>> = vec![Vec::new(); count];
    for (place, group) in group_of.iter().enumerate() {
        members[*group as usize].push(place);
    }
    let weights: Vec<f64> = members.iter().map(|m| m.len() as f64 + 0.5).collect();
    let whole = Area::of(size);
    let mut seats = vec![Seat::default(); group_of.len()];
    let mut spacing = f64::MAX;
    let mut clusters = Vec::new();
    for (number, area) in divide(&weights, whole).into_iter().enumerate() {
        let area = area.shrunk(4.0, 4.0);
        let inner = Area {
            top: area.top + FRAME.1,
            height: (area.height - FRAME.1).max(1.0),
            ..area
        };
        let gap = rows(
            &members[number],
            inner.shrunk(FRAME.0, 2.0),
            None,
            &mut seats,
        );
        spacing = spacing.min(gap);
        clusters.push(Cluster {
            label: names.get(number).map_or_else(
                || format!("Group {}", number + 1),
                |name| (*name).to_owned(),
            ),
            count: members[number].len(),
            area,
        });
    }
    Seating {
        seats,
        spacing: if spacing == f64::MAX { 0.0 } else { spacing },
        clusters,
        ..Seating::default()
    }
}

/// Divides an area in proportion to the weights, in their order, by splitting it in two again and again across the longer side.
fn divide(weights: &[f64], area: Area) -> Vec<Area> {
    match weights {
        [] => Vec::new(),
        [_] => vec![area],
        _ => {
            let whole: f64 = weights.iter().sum();
            let mut first = weights[0];
            let mut at = 1;
            // The part in the middle goes to the side that makes the halves more equal.
            while at + 1 < weights.len() && first + weights[at] / 2.0 < whole / 2.0 {
                first += weights[at];
                at += 1;
            }
            let (one, other) = area.split(first / whole);
            let mut parts = divide(&weights[..at], one);
            parts.extend(divide(&weights[at..], other));
            parts
        }
    }
}

/// Returns the connected component of each of `n` nodes, numbered in the order of their first nodes.
pub(crate) fn components(n: usize, links: impl Iterator<Item = (usize, usize)>) -> Vec<u32> {
    let mut above: Vec<usize> = (0..n).collect();
    fn top(above: &mut [usize], mut node: usize) -> usize {
        while above[node] != node {
            above[node] = above[above[node]];
            node = above[node];
        }
        node
    }
    for (a, b) in links {
        let a = top(&mut above, a);
        let b = top(&mut above, b);
        // The smaller number becomes the root, so that components are in the order of their first nodes.
        above[a.max(b)] = a.min(b);
    }
    let mut number = vec![u32::MAX; n];
    let mut next = 0;
    (0..n)
        .map(|node| {
            let first = top(&mut above, node);
            if number[first] == u32::MAX {
                number[first] = next;
                next += 1;
            }
            number[first]
        })
        .collect()
}

/// Returns the result of the force layout, scaled to fill the picture without much distortion.
pub(crate) fn settled(places: &[Spot], (width, height): Size) -> Seating {
    if places.is_empty() {
        return Seating::default();
    }
    // The centre, and the distance from one side to the other.
    let bound = |of: fn(&Spot) -> f64| {
        let least = places.iter().map(of).fold(f64::MAX, f64::min);
        let most = places.iter().map(of).fold(f64::MIN, f64::max);
        ((least + most) / 2.0, (most - least).max(1.0))
    };
    let (middle, wide) = bound(|p| p.x);
    let (centre, high) = bound(|p| p.y);
    // Small rooms have large discs, with names below them.
    let margin = if places.len() <= NAMED_MAX {
        58.0
    } else {
        2.5 * EDGE
    };
    let room = |length: f64| (length - 2.0 * margin).max(1.0);
    let (x, y) = (room(width) / wide, room(height) / high);
    let (x, y) = (x.min(y * STRETCH), y.min(x * STRETCH));
    let seats: Vec<Seat> = places
        .iter()
        .map(|place| Seat {
            place: Spot::at(
                width / 2.0 + (place.x - middle) * x,
                height / 2.0 + (place.y - centre) * y,
            ),
            outward: 90.0,
        })
        .collect();
    Seating {
        spacing: nearest_gap(&seats),
        seats,
        ..Seating::default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn places(seating: &Seating) -> Vec<(f64, f64)> {
        let places = seating.seats.iter().map(|seat| seat.place);
        places
            .map(|place| (place.x.round(), place.y.round()))
            .collect()
    }

    #[test]
    fn rows_fill_the_picture_from_left_to_right() {
        let six = grid(6, (328.0, 228.0), None);
        assert_eq!(
            places(&six),
            [
                (64.0, 64.0),
                (164.0, 64.0),
                (264.0, 64.0),
                (64.0, 164.0),
                (164.0, 164.0),
                (264.0, 164.0)
            ]
        );
        assert_eq!(six.spacing, 100.0);
        assert_eq!(places(&grid(0, (300.0, 200.0), None)), []);
        assert_eq!(places(&grid(1, (300.0, 200.0), None)), [(150.0, 100.0)]);
    }

    #[test]
    fn rows_can_have_a_given_number_of_columns_and_cells_are_never_too_flat() {
        let four = grid(4, (928.0, 128.0), Some(2));
        assert_eq!(
            places(&four),
            [(419.0, 39.0), (509.0, 39.0), (419.0, 89.0), (509.0, 89.0)]
        );
    }

    #[test]
    fn groups_have_space_by_size_and_numbers() {
        let seating = groups(&[0, 1, 1, 0, 1], &[], (400.0, 200.0));
        let areas: Vec<(&str, usize, f64, f64)> = seating
            .clusters
            .iter()
            .map(|c| {
                (
                    &*c.label,
                    c.count,
                    c.area.left.round(),
                    c.area.width.round(),
                )
            })
            .collect();
        assert_eq!(
            areas,
            [("Group 1", 2, 4.0, 159.0), ("Group 2", 3, 171.0, 225.0)]
        );
        for (seat, group) in seating.seats.iter().zip([0, 1, 1, 0, 1]) {
            assert!(
                seating.clusters[group].area.has(seat.place),
                "{seat:?} is not in {group}"
            );
        }
        assert_eq!(
            groups(&[], &[], (400.0, 200.0)),
            Seating {
                spacing: 0.0,
                ..Seating::default()
            }
        );
    }

    #[test]
    fn an_area_is_divided_in_order_and_completely() {
        let whole = Area {
            left: 0.0,
            top: 0.0,
            width: 100.0,
            height: 40.0,
        };
        let parts = divide(&[1.0, 1.0, 2.0], whole);
        let corners: Vec<_> = parts
            .iter()
            .map(|p| (p.left, p.top, p.width, p.height))
            .collect();
        assert_eq!(
            corners,
            [
                (0.0, 0.0, 25.0, 40.0),
                (25.0, 0.0, 25.0, 40.0),
                (50.0, 0.0, 50.0, 40.0)
            ]
        );
    }

    #[test]
    fn groups_with_names_are_labelled_with_them() {
        let seating = groups(&[0, 1, 2], &["Osaka", "Madrid"], (400.0, 200.0));
        let labels: Vec<&str> = seating.clusters.iter().map(|c| &*c.label).collect();
        assert_eq!(labels, ["Osaka", "Madrid", "Group 3"]);
    }

    #[test]
    fn the_automatic_layout_depends_on_the_number_of_nodes() {
        assert_eq!(
            [0, 5, 90, 91, 600, 601].map(Layout::automatic),
            [
                Layout::Circle,
                Layout::Circle,
                Layout::Circle,
                Layout::Force,
                Layout::Force,
                Layout::Grid
            ]
        );
    }

    #[test]
    fn linked_nodes_are_in_one_component() {
        let parts = components(6, [(4, 1), (2, 5), (1, 0)].into_iter());
        assert_eq!(parts, [0, 0, 1, 2, 0, 1]);
        assert!(components(0, std::iter::empty()).is_empty());
    }

    #[test]
    fn a_circle_has_names_if_they_fit() {
        assert!(circular(50, (900.0, 500.0), 1.0).has_rays);
        assert!(!circular(50, (300.0, 300.0), 1.0).has_rays, "it is small");
        assert!(!circular(91, (900.0, 500.0), 1.0).has_rays, "they are many");
        assert!(
            !circular(5, (900.0, 500.0), 1.0).has_rays,
            "they are horizontal"
        );
    }

    #[test]
    fn on_a_low_circle_discs_do_not_touch_and_names_fit() {
        for size in [
            (620.0, 222.0),
            (425.0, 190.0),
            (455.0, 310.0),
            (600.0, 250.0),
        ] {
            for n in [3, 5, 8] {
                let seating = circular(n, size, 1.0);
                let around = seating.disc() * HALO;
                for (at, seat) in seating.seats.iter().enumerate() {
                    let Spot { x, y } = seat.place;
                    let edge = y.min(size.1 - y).min(x).min(size.0 - x);
                    assert!(edge >= around, "{n} in {size:?}: {edge}");
                    for other in &seating.seats[at + 1..] {
                        let apart = crate::draw::geometry::distance(seat.place, other.place);
                        assert!(apart >= 2.0 * around, "{n} in {size:?}: {apart}");
                    }
                }
                assert!(
                    seating.disc() >= 12.0,
                    "{n} in {size:?}: {}",
                    seating.disc()
                );
            }
        }
    }

    #[test]
    fn a_small_room_is_centred_and_fills_the_height() {
        let heights = |n| {
            let all = places(&circular(n, (400.0, 400.0), 1.0)).into_iter();
            all.fold((400.0, 0.0), |(top, bottom), (_, y)| {
                (y.min(top), y.max(bottom))
            })
        };
        assert_eq!([3, 4, 5].map(heights), [(65.0, 335.0); 3]);
        assert_eq!(heights(1), (200.0, 200.0));
    }

    #[test]
    fn twelve_nodes_have_horizontal_names_if_they_are_far_apart() {
        assert!(circular(12, (1240.0, 440.0), 1.0).has_level_names);
        assert!(circular(12, (400.0, 400.0), 1.0).has_level_names);
        // Closer together, horizontal names would touch discs, so they point outward.
        assert!(circular(20, (380.0, 380.0), 1.0).has_rays);
        assert!(!circular(40, (1240.0, 440.0), 1.0).has_level_names);
    }

    #[test]
    fn the_force_layout_fills_the_picture() {
        let corners = [(0.0, 0.0), (2.0, 0.0), (0.0, 1.0), (2.0, 1.0)].map(|(x, y)| Spot { x, y });
        let seating = settled(&corners, (516.0, 316.0));
        assert_eq!(
            places(&seating),
            [(58.0, 58.0), (458.0, 58.0), (58.0, 258.0), (458.0, 258.0)]
        );
        assert_eq!(settled(&[], (516.0, 316.0)), Seating::default());
        assert_eq!(
            places(&settled(&corners[..1], (516.0, 316.0))),
            [(258.0, 158.0)]
        );
    }
}
