//! Places for the names of people who are drawn as dots.

use super::{Placer, moved_into};
use crate::draw::bodies::Bodies;
use crate::draw::geometry::{Area, NAME_BELOW, NAMES_BELOW_MAX, RIM, Size, Spot};

/// Returns the area of each name that has room. The `preferred` people come first, and their names may cover other dots. The others get
/// names only if `names_all`.
pub(crate) fn place(
    dots: &Bodies,
    size_of: impl Fn(usize) -> Size,
    picture: Size,
    preferred: &[usize],
    names_all: bool,
) -> Vec<Option<Area>> {
    let mut areas = vec![None; dots.seats.len()];
    let is_in_sight = |person: &usize| Area::of(picture).has(dots.seats[*person].place);
    let rim = dots.disc() * RIM;
    let disc_of = |person: usize| Area::around(dots.seats[person].place, (2.0 * rim, 2.0 * rim));
    let places_of = |person: usize| {
        let seat = dots.seats[person];
        let (width, height) = size_of(person);
        let across = rim + NAME_BELOW + width / 2.0;
        let outward = if dots.is_ring && seat.outward < 0.0 {
            -1.0
        } else {
            1.0
        };
        let down = (rim + NAME_BELOW + height / 2.0) * outward;

        let places = [(0.0, down), (0.0, -down), (across, 0.0), (-across, 0.0)].map(|(x, y)| {
            let centre = Spot::at(seat.place.x + x, seat.place.y + y);
            moved_into(
                Area::around(centre, (width, height)),
                dots.side_of(person, picture),
            )
        });
        // In a crowd, a name is understood only if all are on the same side.
        let count = if dots.has_level_names || preferred.contains(&person) {
            places.len()
        } else {
            1
        };
        places
            .into_iter()
            .take(count)
            .filter(move |area| !area.overlaps(disc_of(person)))
    };

    let mut placer = Placer::default();
    for person in preferred.iter().copied().filter(is_in_sight) {
        areas[person] = placer.place(places_of(person));
    }
    if !names_all {
        return areas;
    }

    let people = || (0..dots.seats.len()).filter(is_in_sight);
    for person in people() {
        placer.take(disc_of(person));
    }
    let others = people().filter(|person| !preferred.contains(person));
    let named = others.filter_map(|person| Some((person, placer.place(places_of(person))?)));
    for (person, area) in named.take(NAMES_BELOW_MAX) {
        areas[person] = Some(area);
    }
    areas
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::layout::{circular, grid};

    #[test]
    fn names_cover_nothing_and_a_preferred_one_is_always_there() {
        let size = (600.0, 400.0);
        for seating in [grid(60, size, None), circular(40, size, 1.3)] {
            let dots = Bodies::dots(seating);
            let all: Vec<Area> = place(&dots, |_| (60.0, 15.0), size, &[], true)
                .into_iter()
                .flatten()
                .collect();
            assert!(all.len() >= 20, "{}", all.len());
            for (index, name) in all.iter().enumerate() {
                assert!(
                    !dots
                        .areas()
                        .chain(all[..index].iter().copied())
                        .any(|other| other.overlaps(*name))
                );
            }

            for person in 0..dots.seats.len() {
                let only = place(&dots, |_| (60.0, 15.0), size, &[person], false);
                assert!(only[person].is_some() && only.iter().flatten().count() == 1);
            }
        }
    }
}
