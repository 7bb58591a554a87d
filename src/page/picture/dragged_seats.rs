//! The people whom the user has dragged to other places in the picture. That changes no run.

use std::collections::BTreeMap;

use crate::draw::bodies::Bodies;
use crate::draw::geometry::{Area, HALO, Size, Spot};
use crate::draw::layout::untangle::Pair;
use crate::message::NodeId;

/// The most people in a room in which they can be dragged.
pub(crate) const DRAGGABLE_MAX: usize = 30;
/// The height that a name needs below its disc, in CSS pixels at the default text size.
const NAME_PX: f64 = 22.0;
/// The least distance between two people, in CSS pixels.
const GAP_PX: f64 = 6.0;

/// The places of the dragged people, as shares of the picture's width and height.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct DraggedSeats(BTreeMap<NodeId, Spot>);

impl DraggedSeats {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn put(&mut self, person: NodeId, place: Spot, (width, height): Size) {
        self.0
            .insert(person, Spot::at(place.x / width, place.y / height));
    }

    /// Moves the dragged ones among `people` from their seats. Each stays in the picture and on its side of any wall, covers none of the
    /// others who were dragged, and has its name where there is room.
    pub(crate) fn apply(
        &self,
        bodies: &mut Bodies,
        people: &[NodeId],
        size: Size,
        text_scale: f64,
    ) {
        let margin = bodies.disc() * HALO;
        let mut placed = Vec::new();
        for (index, person) in people.iter().enumerate().take(bodies.seats.len()) {
            let Some(share) = self.0.get(person) else {
                continue;
            };
            let dropped = Spot::at(share.x * size.0, share.y * size.1);
            let Some(place) = free_places(bodies, index, dropped, &placed, size).next() else {
                continue;
            };
            placed.push(index);

            let seat = &mut bodies.seating.seats[index];
            seat.place = place;
            let has_room_below = seat.place.y + margin + NAME_PX * text_scale <= size.1;
            seat.outward = if has_room_below { 90.0 } else { -90.0 };
        }
    }

    /// Keeps the others where they are `shown`, for the time of a drag.
    pub(crate) fn hold_others(&self, bodies: &mut Bodies, people: &[NodeId], shown: &[Spot]) {
        for ((seat, person), spot) in bodies.seating.seats.iter_mut().zip(people).zip(shown) {
            if !self.0.contains_key(person) {
                seat.place = *spot;
            }
        }
    }

    /// Lets the others step aside if they cover a dragged person, or have a link through one.
    pub(crate) fn make_way(
        &self,
        bodies: &mut Bodies,
        people: &[NodeId],
        links: &[Pair],
        size: Size,
    ) {
        let everyone = Vec::from_iter(0..people.len().min(bodies.seats.len()));
        let (dragged, others): (Vec<usize>, Vec<usize>) = everyone
            .iter()
            .partition(|index| self.0.contains_key(&people[**index]));

        for person in others {
            let own_links = links.iter().filter(|&&(a, b)| a == person || b == person);
            let peers = Vec::from_iter(own_links.map(|(a, b)| a + b - person));
            let has_link_through = |from: Spot, some: &[usize]| {
                peers.iter().any(|&peer| {
                    let mut third_people =
                        some.iter().filter(|third| ![person, peer].contains(third));
                    third_people
                        .any(|third| bodies.is_near(*third, (from, bodies.seats[peer].place), 0.0))
                })
            };

            let seat = bodies.seats[person].place;
            let is_covering = covers(bodies, person, seat, &dragged);
            if !is_covering && !has_link_through(seat, &dragged) {
                continue;
            }

            let places = Vec::from_iter(free_places(bodies, person, seat, &everyone, size));
            let clear = places
                .iter()
                .find(|place| !has_link_through(**place, &everyone));
            if let Some(place) = clear.or(places.first().filter(|_| is_covering)) {
                bodies.seating.seats[person].place = *place;
            }
        }
    }
}

/// Returns whether a person at a place would be too close to one of some others.
fn covers(bodies: &Bodies, person: usize, place: Spot, others: &[usize]) -> bool {
    let needed = Area::around(place, bodies.size(person)).shrunk(-GAP_PX, -GAP_PX);
    let area = |other: usize| Area::around(bodies.seats[other].place, bodies.size(other));
    others
        .iter()
        .any(|&other| other != person && area(other).overlaps(needed))
}

/// Returns the places on a person's side of any wall that cover none of some others, the nearest to `wanted` first.
fn free_places(
    bodies: &Bodies,
    person: usize,
    wanted: Spot,
    others: &[usize],
    size: Size,
) -> impl Iterator<Item = Spot> {
    let side = bodies.side_of(person, size);
    around(wanted, bodies.size(person).1)
        .map(move |place| bodies.within(person, place, side))
        .filter(move |place| !covers(bodies, person, *place, others))
}

/// Returns a place, and then places on ever wider circles around it, up to four times a distance away.
fn around(middle: Spot, distance: f64) -> impl Iterator<Item = Spot> {
    const DIRECTIONS: u32 = 16;

    (0..=32 * DIRECTIONS).map(move |step| {
        let radius = distance * f64::from(step.div_ceil(DIRECTIONS)) / 8.0;
        let (sine, cosine) =
            (std::f64::consts::TAU * f64::from(step) / f64::from(DIRECTIONS)).sin_cos();
        Spot::at(middle.x + radius * cosine, middle.y + radius * sine)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::geometry::{Seating, distance};
    use crate::draw::layout::circular;
    use crate::draw::layout::walls::apart;

    const SIZE: Size = (400.0, 300.0);
    const PEOPLE: [NodeId; 4] = [NodeId(1), NodeId(2), NodeId(3), NodeId(4)];

    fn dragged(seating: Seating, place: Spot) -> Bodies {
        let mut seating = Bodies::fitted(seating, &["barbara"; 4], SIZE, 1.0);
        let mut seats = DraggedSeats::default();
        seats.put(PEOPLE[0], place, SIZE);
        seats.apply(&mut seating, &PEOPLE, SIZE, 1.0);
        seats.make_way(&mut seating, &PEOPLE, &[(1, 2)], SIZE);
        seating
    }

    #[test]
    fn only_the_dragged_person_moves() {
        let before = circular(4, SIZE, 1.0);
        let after = dragged(before.clone(), Spot::at(200.0, 150.0));

        assert_eq!(after.seats[0].place, Spot::at(200.0, 150.0));
        assert_eq!(after.seats[1..], before.seats[1..]);
    }

    #[test]
    fn no_name_is_dragged_out_of_the_picture() {
        for (x, y) in [(-50.0, -50.0), (450.0, 0.0), (0.0, 350.0), (400.0, 300.0)] {
            let seating = dragged(circular(4, SIZE, 1.0), Spot::at(x, y));
            let pill = seating.areas().next().expect("four people");
            let corners = [
                Spot::at(pill.left, pill.top),
                Spot::at(pill.left + pill.width, pill.top + pill.height),
            ];
            assert!(
                corners.iter().all(|corner| Area::of(SIZE).has(*corner)),
                "{corners:?}"
            );
        }
    }

    #[test]
    fn a_dragged_person_stays_and_the_others_make_way() {
        let before = circular(4, SIZE, 1.0);
        for share in [0.0, 0.5] {
            let there = before.seats[2].place.towards(before.seats[1].place, share);
            let after = dragged(before.clone(), there);

            assert!(distance(after.seats[0].place, there) < 1.0);
            assert!(!covers(&after, 0, there, &[1, 2, 3]));
            assert!(!after.is_near(0, (after.seats[1].place, after.seats[2].place), 0.0));
        }
    }

    #[test]
    fn nobody_is_dragged_through_a_wall() {
        let before = apart(&[0, 0, 1, 1], SIZE, 1.0);
        let after = dragged(before.clone(), before.seats[3].place);
        assert!(
            before.clusters[0].area.has(after.seats[0].place),
            "{after:?}"
        );
    }
}
