//! The moment of a lesson that its tile in Learn shows.

use super::figure::{Figure, Subject};
use crate::base::time::SimTime;
use crate::display::layout::figure::Plan;
use crate::display::snapshot::Snapshotter;
use crate::teaching::lesson::Lesson;
use crate::teaching::lesson::directions::Directions;
use crate::teaching::lesson::rehearsal::{Rehearsal, WORK_MAX};

/// Plays a lesson up to three quarters of the way to its first caption: something has happened, but the answer is not in sight.
pub(super) fn opening(lesson: &Lesson) -> Option<Rehearsal> {
    let mut work = WORK_MAX;
    let mut rehearsal = Rehearsal::begin(lesson, &mut work).ok()?;
    let moment = SimTime::from_micros(lesson.steps.first()?.at.as_micros() / 4 * 3);
    rehearsal.play_to(moment, &mut work).ok()?;
    Some(rehearsal)
}

/// Returns the picture of a lesson's [`opening`]; `None` if the lesson cannot be played.
pub(crate) fn thumbnail(lesson: &Lesson) -> Option<Figure> {
    let rehearsal = opening(lesson)?;
    let subject = Subject {
        lesson,
        show: &Directions::of(lesson).question,
        caption: "",
        run: rehearsal.run(),
        snapshot: &Snapshotter::default().snapshot(rehearsal.run(), 0),
        dots: &[],
    };
    Some(Figure::of(&subject, &Plan::Ring))
}
