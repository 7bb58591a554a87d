//! Places for the words beside people: away from the links, and clear of people and each other.

use super::{Placer, moved_into};
use crate::base::sort;
use crate::draw::bodies::{Bodies, OUTLINE_PX};
use crate::draw::geometry::{Area, Size, Spot, cross, distance, width_of};
use crate::draw::layout::untangle::Pair;
use crate::draw::people::shortened;

/// The height of a line, relative to the size of its letters.
pub(crate) const LINE_EM: f64 = 1.2;
/// The sides of a pill, as steps to the right and down. At half a step a note begins above or below the pill's middle.
const SIDES: [(f64, f64); 8] = [
    (0.0, 1.0),
    (0.0, -1.0),
    (1.0, 0.0),
    (-1.0, 0.0),
    (0.5, 1.0),
    (-0.5, 1.0),
    (0.5, -1.0),
    (-0.5, -1.0),
];
/// The lengths to which a title is cut, one after the other, until it fits.
const TITLE_LETTERS: [usize; 3] = [32, 18, 12];
/// The most people who all have titles beside them, and the lengths of a title among more.
pub(crate) const TITLED_MAX: usize = 8;
const TITLE_LETTERS_AMONG_MANY: [usize; 3] = [24, 18, 12];

/// What a line beside a person says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Meaning {
    Plain,
    /// The title of the followed book.
    Heard,
    /// Another title that is right.
    OtherTitle,
    /// A title that is old or false.
    WrongTitle,
    Right,
    Warning,
    Death,
}

/// A line beside a person.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct NoteLine {
    pub text: String,
    pub meaning: Meaning,
}

impl NoteLine {
    pub(crate) fn is_title(&self) -> bool {
        matches!(
            self.meaning,
            Meaning::Heard | Meaning::OtherTitle | Meaning::WrongTitle
        )
    }
}

/// The lines beside a person, in their place.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Note {
    pub area: Area,
    pub lines: Vec<NoteLine>,
}

/// The sides of each pill, the best first. They do not depend on the words, so a note seldom changes its side.
#[derive(Clone, Debug, Default)]
pub(crate) struct NoteSides(Vec<[(f64, f64); SIDES.len()]>);

impl NoteSides {
    pub(crate) fn of(bodies: &Bodies, links: &[Pair], size: Size) -> Self {
        let Some(pills) = &bodies.pills else {
            return Self::default();
        };
        let spots = bodies.spots();
        let font = pills.note_font;

        let cost = |person: usize, side: (f64, f64)| {
            let area = area_beside(bodies, person, side, (4.5 * font, LINE_EM * font), size);
            let (right, bottom) = (area.left + area.width, area.top + area.height);
            let falling = (Spot::at(area.left, area.top), Spot::at(right, bottom));
            let rising = (Spot::at(area.left, bottom), Spot::at(right, area.top));
            let lines = links.iter().map(|&(a, b)| (spots[a], spots[b]));
            let crossed = lines
                .filter(|line| cross(*line, falling) || cross(*line, rising))
                .count();

            // Close to somebody else, it would seem to be theirs.
            let around = area.shrunk(-0.5 * font, -0.7 * font);
            let is_near_other = bodies
                .areas()
                .enumerate()
                .any(|(other, body)| other != person && body.overlaps(around));
            let middle = bodies.side_of(person, size).centre();
            let is_inward = distance(area.centre(), middle) < distance(spots[person], middle);

            12 * usize::from(is_near_other)
                + 3 * crossed.min(3)
                + 2 * usize::from(side.0 != 0.0)
                + usize::from(is_inward)
        };
        let sides = (0..spots.len()).map(|person| {
            let mut sides = SIDES.map(|side| (cost(person, side), side));
            sort::sort_by_key(&mut sides, |(cost, _)| *cost);
            sides.map(|(_, side)| side)
        });
        Self(sides.collect())
    }

    /// Places each person's lines. Where space is short, titles are cut, and then the last lines are left out.
    pub(crate) fn place(
        &self,
        bodies: &Bodies,
        lines: &[Vec<NoteLine>],
        size: Size,
    ) -> Vec<Option<Note>> {
        let Some(pills) = &bodies.pills else {
            return Vec::new();
        };
        let people: Vec<Area> = bodies.areas().collect();
        let mut notes: Vec<Option<Note>> = vec![None; self.0.len()];

        let mut placer = Placer::avoiding(bodies.areas());
        let free_note = |placer: &mut Placer, person: usize, count: usize, letters: usize| {
            let lines = cut_to(&lines[person][..count], letters);
            let width = lines
                .iter()
                .map(|line| width_of(&line.text))
                .fold(0.0, f64::max)
                + 0.3;
            let needed = (
                width * pills.note_font,
                count as f64 * LINE_EM * pills.note_font,
            );

            let areas = self.0[person]
                .iter()
                .map(|side| area_beside(bodies, person, *side, needed, size));
            let area = placer.place(areas.filter(|area| {
                // A long note that is as near to somebody else would seem to be theirs.
                let around = area.shrunk(0.0, -(0.7 * pills.note_font).max(2.0 * OUTLINE_PX));
                let is_ambiguous = letters > TITLE_LETTERS[2]
                    && people
                        .iter()
                        .enumerate()
                        .any(|(other, body)| other != person && body.overlaps(around));
                !is_ambiguous && area.width <= bodies.side_of(person, size).width
            }))?;
            Some(Note { area, lines })
        };

        // Everyone gets a short note before anyone gets a long one.
        let noted = || {
            (0..self.0.len()).filter(|person| {
                !lines[*person].is_empty() && Area::of(size).has(bodies.seats[*person].place)
            })
        };
        for person in noted() {
            notes[person] = free_note(&mut placer, person, 1, TITLE_LETTERS[2]);
        }
        let title_lengths = if self.0.len() > TITLED_MAX {
            &TITLE_LETTERS_AMONG_MANY
        } else {
            &TITLE_LETTERS
        };
        for person in noted() {
            if let Some(short) = &notes[person] {
                placer.release(short.area);
            }
            let mut lengths = (1..=lines[person].len())
                .rev()
                .flat_map(|count| title_lengths.map(|letters| (count, letters)));
            notes[person] =
                lengths.find_map(|(count, letters)| free_note(&mut placer, person, count, letters));
        }
        notes
    }
}

fn cut_to(lines: &[NoteLine], letters: usize) -> Vec<NoteLine> {
    let mut lines = lines.to_vec();
    for line in lines.iter_mut().filter(|line| line.is_title()) {
        line.text = shortened(&line.text, letters);
    }
    lines
}

/// Returns the area of a note on one side of a person, moved into their part of the picture.
fn area_beside(
    bodies: &Bodies,
    person: usize,
    (right, down): (f64, f64),
    (width, height): Size,
    size: Size,
) -> Area {
    let place = bodies.seats[person].place;
    let own = bodies.size(person);
    let side = bodies.side_of(person, size);
    let across = if down == 0.0 {
        own.0.midpoint(width) + OUTLINE_PX
    } else {
        width
    };
    let centre = Spot::at(
        place.x + right * across,
        place.y + down * (own.1.midpoint(height) + OUTLINE_PX + 0.5),
    );

    moved_into(Area::around(centre, (width, height)), side)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::names::PEOPLE;
    use crate::draw::layout::circular;

    const SIZE: Size = (400.0, 400.0);

    fn ring_with(count: usize, title: &str) -> (Bodies, Vec<Note>) {
        let bodies = Bodies::fitted(circular(count, SIZE, 1.0), &PEOPLE[..count], SIZE, 1.0);
        let links: Vec<Pair> = (0..count)
            .map(|person| (person, (person + 1) % count))
            .collect();
        let line = NoteLine {
            text: title.to_owned(),
            meaning: Meaning::Heard,
        };
        let notes =
            NoteSides::of(&bodies, &links, SIZE).place(&bodies, &vec![vec![line]; count], SIZE);
        (bodies, notes.into_iter().flatten().collect())
    }

    #[test]
    fn up_to_twelve_all_have_a_note_that_covers_nothing() {
        for count in 1..=12 {
            let (bodies, notes) = ring_with(count, "The Old Man and the Sea");
            assert_eq!(notes.len(), count);
            assert!(count > 4 || notes.iter().all(|note| note.lines[0].text.ends_with("Sea")));

            let areas: Vec<Area> = bodies
                .areas()
                .chain(notes.iter().map(|note| note.area))
                .collect();
            for (index, area) in areas.iter().enumerate() {
                assert!(area.left >= 0.0 && area.left + area.width <= SIZE.0 + 0.01);
                assert!(
                    !areas[..index].iter().any(|other| other.overlaps(*area)),
                    "{count}"
                );
            }
        }
    }

    #[test]
    fn a_note_is_on_the_side_without_links() {
        let (bodies, notes) = ring_with(4, "Dune");
        assert!(notes[0].area.top < bodies.seats[0].place.y);
        assert!(notes[2].area.top > bodies.seats[2].place.y);
    }
}
