//! The shapes of the people in a picture: pills (rounded labels with their names) wherever those fit, and otherwise dots.
//!
//! This module fits the pills to the positions of the nodes. The text beside a person comes from `page/picture/notes.rs`, and
//! `draw/labels/notes.rs` finds a place for that text.

use std::ops::Deref;

use super::geometry::{Area, RIM, Seating, Size, Spot, away_from_line, cross, distance, width_of};
use crate::draw::layout::{LARGE_TEXT, PLANNED_MAX};
use crate::draw::people::name_in_picture;

/// The height of a pill, and the space beside its name, relative to the size of its letters.
const HEIGHT_EM: f64 = 1.9;
const PADDING_EM: f64 = 1.3;
/// The smallest and the largest letters, in CSS pixels at the default text size.
const FONT_PX: (f64, f64) = (11.0, 20.0);
/// The space around a pill, which the outline of a selected one takes, in CSS pixels.
pub(crate) const OUTLINE_PX: f64 = 4.5;

/// The sizes of the pills of a room, in CSS pixels.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Pills {
    pub font: f64,
    /// The size of the letters beside them.
    pub note_font: f64,
    sizes: Vec<Size>,
}

impl Pills {
    fn new(names: &[&str], font: f64, usual_font: f64) -> Self {
        let size = |name: &&str| {
            let width = width_of(&name_in_picture(name)) + PADDING_EM;
            (width.max(HEIGHT_EM) * font, HEIGHT_EM * font)
        };

        Self {
            font,
            note_font: (0.85 * font).max(usual_font.min(font)),
            sizes: names.iter().map(size).collect(),
        }
    }
}

/// A seating, with the shapes of its people.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Bodies {
    pub seating: Seating,
    /// `None` if they are dots.
    pub pills: Option<Pills>,
}

impl Deref for Bodies {
    type Target = Seating;

    fn deref(&self) -> &Seating {
        &self.seating
    }
}

impl Bodies {
    pub(crate) fn dots(seating: Seating) -> Self {
        Self {
            seating,
            pills: None,
        }
    }

    /// Returns the largest pills that fit if people step aside a little, or else dots. `text` is the text size; 1 is the default.
    pub(crate) fn fitted(seating: Seating, names: &[&str], size: Size, text: f64) -> Self {
        if names.len() > PLANNED_MAX || names.is_empty() {
            return Self::dots(seating);
        }

        let usual = text * if text >= LARGE_TEXT { 14.0 } else { 12.5 };
        let spacing = (size.0 * size.1 / names.len().max(5) as f64).sqrt();
        let largest = (spacing * 0.088).clamp(usual, FONT_PX.1 * text);
        let smallest = FONT_PX.0 * text;

        // The letters, and relative to them: the space beside a pill, the space for notes below it, and the longest step.
        let attempts = [
            (largest, (2.0, 1.5), 0.4),
            (largest.midpoint(usual), (1.5, 1.5), 0.4),
            (usual, (0.6, 0.6), 0.4),
            (smallest, (0.4, 0.6), 0.4),
            (usual, (1.0, 1.7), 2.5),
            (smallest, (0.6, 1.7), 4.0),
            (smallest, (0.4, 0.3), 6.0),
        ];
        for (font, (beside, below), step) in attempts {
            let mut bodies = Self {
                seating: seating.clone(),
                pills: Some(Pills::new(names, font, usual)),
            };
            let are_apart = bodies.step_apart((beside * font, below * font), size);

            let mut seats = seating.seats.iter().zip(&bodies.seats);
            if are_apart && seats.all(|(old, new)| distance(old.place, new.place) <= step * font) {
                return bodies;
            }
        }
        Self::dots(seating)
    }

    /// Pushes people apart until they have a gap, each on their side of any wall. Returns whether all have it.
    fn step_apart(&mut self, gap: Size, size: Size) -> bool {
        const TURNS_MAX: usize = 120;
        let count = self.seats.len();
        let sides: Vec<Area> = (0..count)
            .map(|person| self.side_of(person, size))
            .collect();
        let mut steps = vec![Spot::default(); count];

        for _ in 0..TURNS_MAX {
            for (person, step) in steps.iter().enumerate() {
                let place = self.seats[person].place;
                self.seating.seats[person].place = self.within(
                    person,
                    Spot::at(place.x + step.x, place.y + step.y),
                    sides[person],
                );
            }

            // All step at once, so a ring stays symmetric.
            steps.fill(Spot::default());
            let mut are_apart = true;
            for (a, b) in (0..count).flat_map(|b| (0..b).map(move |a| (a, b))) {
                if let Some(push) = self.push(a, b, gap) {
                    are_apart = false;
                    steps[a] = Spot::at(steps[a].x - push.x, steps[a].y - push.y);
                    steps[b] = Spot::at(steps[b].x + push.x, steps[b].y + push.y);
                }
            }
            if are_apart {
                return true;
            }
        }
        false
    }

    /// Returns the step that `b` takes away from `a`; `None` if they have their gap.
    fn push(&self, a: usize, b: usize, gap: Size) -> Option<Spot> {
        let here = self.seats[a].place;
        let there = self.seats[b].place;
        let (x, y) = (there.x - here.x, there.y - here.y);
        let across = self.size(a).0.midpoint(self.size(b).0) + gap.0 - x.abs();
        let down = self.size(a).1 + gap.1 - y.abs();

        if across.min(down) < 0.5 {
            None
        } else if across < down {
            Some(Spot::at((across / 2.0).copysign(x), 0.0))
        } else {
            Some(Spot::at(0.0, (down / 2.0).copysign(y)))
        }
    }

    /// Returns the part of the picture that a person stays in: their side of any wall, below its label.
    pub(crate) fn side_of(&self, person: usize, size: Size) -> Area {
        let mut sides = self.clusters.iter().map(|cluster| cluster.area);
        let Some(side) = sides.find(|side| side.has(self.seats[person].place)) else {
            return Area::of(size);
        };

        let label = 8.0
            + self
                .pills
                .as_ref()
                .map_or(0.0, |pills| 1.4 * pills.note_font);
        Area {
            top: side.top + label,
            height: side.height - label,
            ..side.shrunk(3.0, 0.0)
        }
    }

    /// Returns the nearest place at which all of a person is inside an area.
    pub(crate) fn within(&self, person: usize, place: Spot, area: Area) -> Spot {
        let (width, height) = self.size(person);
        let clamp = |value: f64, start: f64, length: f64, own: f64| {
            let margin = own / 2.0 + OUTLINE_PX + 1.0;
            value.min(start + length - margin).max(start + margin)
        };
        Spot::at(
            clamp(place.x, area.left, area.width, width),
            clamp(place.y, area.top, area.height, height),
        )
    }

    pub(crate) fn size(&self, person: usize) -> Size {
        match self
            .pills
            .as_ref()
            .and_then(|pills| pills.sizes.get(person))
        {
            Some(size) => *size,
            None => (2.0 * self.disc(), 2.0 * self.disc()),
        }
    }

    /// Returns the rectangle around each person.
    pub(crate) fn areas(&self) -> impl Iterator<Item = Area> {
        self.seats
            .iter()
            .enumerate()
            .map(|(person, seat)| Area::around(seat.place, self.size(person)))
    }

    /// Returns the line between the centres of a person's round ends, and their radius.
    pub(crate) fn axis(&self, person: usize) -> Option<((Spot, Spot), f64)> {
        let Spot { x, y } = self.seats.get(person)?.place;
        let (width, height) = self.size(person);
        let half = (width - height) / 2.0;
        Some(((Spot::at(x - half, y), Spot::at(x + half, y)), height / 2.0))
    }

    /// Returns the nearest person whose edge is within `reach` of a position.
    pub(crate) fn person_at(&self, position: Spot, reach: f64) -> Option<usize> {
        let near = (0..self.seats.len()).filter_map(|person| {
            let (axis, radius) = self.axis(person)?;
            let gap = away_from_line(position, axis) - radius;
            (gap <= reach).then_some((gap, person))
        });
        near.min_by(|(a, _), (b, _)| a.total_cmp(b))
            .map(|(_, person)| person)
    }

    /// Returns whether a line comes nearer to anybody than a margin.
    pub(crate) fn touches(&self, line: (Spot, Spot), margin: f64) -> bool {
        (0..self.seats.len()).any(|person| self.is_near(person, line, margin))
    }

    /// Returns whether a line comes nearer to a person than a margin.
    pub(crate) fn is_near(&self, person: usize, line: (Spot, Spot), margin: f64) -> bool {
        self.axis(person).is_some_and(|((left, right), radius)| {
            cross((left, right), line)
                || away_from_line(left, line).min(away_from_line(right, line)) < radius + margin
        })
    }

    /// Returns the part of the line from one person to another that is outside both; the whole line if they touch.
    pub(crate) fn between(&self, a: usize, b: usize) -> Option<(Spot, Spot)> {
        let from = self.seats.get(a)?.place;
        let to = self.seats.get(b)?.place;
        let length = distance(from, to);
        let (x, y) = (
            (to.x - from.x).abs() / length,
            (to.y - from.y).abs() / length,
        );

        let [start, end] = [a, b].map(|person| {
            if self.pills.is_none() {
                return self.disc() * RIM;
            }
            let (width, height) = self.size(person);
            let half = (width - height) / 2.0;
            let radius = height / 2.0 + OUTLINE_PX;
            if radius * x <= half * y {
                radius / y
            } else {
                // It leaves through a round end.
                half * x + (radius * radius - half * half * y * y).sqrt()
            }
        });
        if start + end < length {
            Some((
                from.towards(to, start / length),
                to.towards(from, end / length),
            ))
        } else {
            Some((from, to))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::names::PEOPLE;
    use crate::draw::layout::{circular, walls};

    fn ring(count: usize, size: Size) -> Bodies {
        Bodies::fitted(circular(count, size, 1.0), &PEOPLE[..count], size, 1.0)
    }

    #[test]
    fn crowds_and_tiny_pictures_have_dots() {
        assert!(ring(30, (1200.0, 800.0)).pills.is_some());
        assert!(ring(31, (1200.0, 800.0)).pills.is_none());
        assert!(ring(20, (140.0, 100.0)).pills.is_none());
    }

    #[test]
    fn pills_stay_apart_and_on_their_side_of_a_wall() {
        for (count, size) in
            (2..=12).flat_map(|count| [(count, (370.0, 280.0)), (count, (700.0, 400.0))])
        {
            let sides: Vec<u32> = (0..count as u32).map(|person| person % 2).collect();
            let bodies =
                Bodies::fitted(walls::apart(&sides, size, 1.0), &PEOPLE[..count], size, 1.0);
            assert!(bodies.pills.is_some(), "{count} in {size:?}");

            let areas: Vec<Area> = bodies.areas().collect();
            for (person, area) in areas.iter().enumerate() {
                assert!(!areas[..person].iter().any(|other| other.overlaps(*area)));
                assert!(!bodies.clusters[1 - person % 2].area.overlaps(*area));
            }
        }
    }

    #[test]
    fn lines_end_just_outside_a_pill_in_every_direction() {
        let bodies = ring(12, (700.0, 500.0));
        for other in 1..12 {
            let (from, to) = bodies.between(0, other).expect("both have seats");
            for (end, person) in [(from, 0), (to, other)] {
                assert_eq!(bodies.person_at(end, OUTLINE_PX + 0.01), Some(person));
                assert_eq!(bodies.person_at(end, OUTLINE_PX - 0.01), None);
            }
        }
    }
}
