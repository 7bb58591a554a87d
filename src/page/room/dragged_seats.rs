//! The people whom the user has dragged to other places in the picture. That changes no run.

use std::collections::BTreeMap;

use crate::display::bodies::Bodies;
use crate::display::geometry::{Area, HALO, Size, Spot};
use crate::message::NodeId;

/// The most people in a room in which they can be dragged.
pub(crate) const DRAGGABLE_MAX: usize = 30;
/// The height that a name needs below its disc, in CSS pixels at the default text size.
const NAME_PX: f64 = 22.0;
/// The least distance between two people, in CSS pixels.
const GAP_PX: f64 = 12.0;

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

    /// Moves the dragged ones among `people` from their seats. Each stays in the picture and on its side of any wall, covers nobody, and
    /// has its name where there is room.
    pub(crate) fn apply(
        &self,
        bodies: &mut Bodies,
        people: &[NodeId],
        size: Size,
        text_scale: f64,
    ) {
        let margin = bodies.disc() * HALO;
        for (index, person) in people.iter().enumerate().take(bodies.seats.len()) {
            let Some(share) = self.0.get(person) else {
                continue;
            };
            let side = bodies.side_of(index, size);
            let own = bodies.size(index);

            let dropped = Spot::at(share.x * size.0, share.y * size.1);
            let mut places = around(dropped, own.1).map(|place| bodies.within(index, place, side));
            let is_free = |place: &Spot| {
                let needed = Area::around(*place, own).shrunk(-GAP_PX, -GAP_PX);
                bodies
                    .areas()
                    .enumerate()
                    .all(|(other, area)| other == index || !area.overlaps(needed))
            };
            let Some(place) = places.find(is_free) else {
                continue;
            };

            let seat = &mut bodies.seating.seats[index];
            seat.place = place;
            let has_room_below = seat.place.y + margin + NAME_PX * text_scale <= size.1;
            seat.outward = if has_room_below { 90.0 } else { -90.0 };
        }
    }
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
    use crate::display::geometry::Seating;
    use crate::display::layout::circular;
    use crate::display::layout::walls::apart;

    const SIZE: Size = (400.0, 300.0);
    const PEOPLE: [NodeId; 4] = [NodeId(1), NodeId(2), NodeId(3), NodeId(4)];

    fn dragged(seating: Seating, place: Spot) -> Bodies {
        let mut seating = Bodies::fitted(seating, &["barbara"; 4], SIZE, 1.0);
        let mut seats = DraggedSeats::default();
        seats.put(PEOPLE[0], place, SIZE);
        seats.apply(&mut seating, &PEOPLE, SIZE, 1.0);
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
    fn nobody_is_dropped_on_another() {
        let before = circular(4, SIZE, 1.0);
        let there = before.seats[2].place;
        let areas: Vec<Area> = dragged(before, there).areas().collect();

        assert!(!areas[0].overlaps(areas[2]));
        assert!(
            areas[0]
                .shrunk(-2.0 * GAP_PX, -2.0 * GAP_PX)
                .overlaps(areas[2])
        );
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
