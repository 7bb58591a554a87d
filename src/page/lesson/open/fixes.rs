//! The fixes of the open lesson: the order in which they run, and what the page shows of each.

use super::Stop;
use crate::teaching::lesson::Lesson;
use crate::teaching::lesson::fixes::FIX_LETTERS;

/// A fix in the list beside the picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FixView {
    pub letter: char,
    pub label: String,
    /// The picture shows its run.
    pub is_shown: bool,
    /// Whether it works; `None` until it has run.
    pub works: Option<bool>,
}

/// The indexes of a lesson's fixes: first those that have run, then the others. Empty in a lesson without fixes.
#[derive(Clone, Debug, Default)]
pub(super) struct FixOrder(Vec<usize>);

impl FixOrder {
    /// Returns the order of the file.
    pub(super) fn of(lesson: &Lesson) -> Self {
        let count = if lesson.has_fixes() {
            lesson.tries.len()
        } else {
            0
        };
        Self((0..count.min(FIX_LETTERS.len())).collect())
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the stops at their results.
    pub(super) fn places(&self) -> impl Iterator<Item = Stop> {
        self.0.iter().copied().map(Stop::Tried)
    }

    /// Returns the fixes that have run at a place, or while playback leads to it.
    fn finished(&self, place: Stop, is_playing: bool) -> &[usize] {
        match self.places().position(|other| other == place) {
            Some(at) => &self.0[..at + usize::from(!is_playing)],
            None if matches!(place, Stop::Answer | Stop::Story) => &self.0,
            None => &[],
        }
    }

    /// Makes a fix the next to run, also if it has run before.
    pub(super) fn run_next(&mut self, fix: usize, place: Stop, is_playing: bool) {
        if !self.0.contains(&fix) {
            return;
        }

        let before = self
            .finished(place, is_playing)
            .iter()
            .filter(|other| **other != fix)
            .count();
        self.0.retain(|other| *other != fix);
        self.0.insert(before, fix);
    }

    /// Returns the list at a place, in the order of the file; it is empty before the choice and during the story.
    pub(super) fn views(&self, lesson: &Lesson, place: Stop, is_playing: bool) -> Vec<FixView> {
        let shown = match place {
            Stop::Choice => None,
            Stop::Tried(fix) => Some(fix),
            Stop::Answer => Some(lesson.right),
            _ => return Vec::new(),
        };

        let finished = self.finished(place, is_playing);
        let view = |(fix, label): (usize, &String)| FixView {
            letter: letter(fix),
            label: label.clone(),
            is_shown: shown == Some(fix),
            works: finished.contains(&fix).then_some(fix == lesson.right),
        };
        (0..self.0.len()).zip(&lesson.guesses).map(view).collect()
    }
}

/// Returns the name of a fix.
pub(crate) fn letter(fix: usize) -> char {
    FIX_LETTERS.get(fix).copied().unwrap_or('?')
}

/// Returns the sentence about the result of a fix.
pub(super) fn outcome(lesson: &Lesson, fix: usize) -> String {
    let verb = if fix == lesson.right {
        "works"
    } else {
        "fails"
    };
    format!("Fix {} {verb}.", letter(fix))
}

/// Returns the sentence above the answer.
pub(super) fn verdict(lesson: &Lesson, chosen: Option<usize>) -> String {
    let right = letter(lesson.right);
    match chosen.map(letter) {
        None => format!("It was fix {right}."),
        Some(chosen) if chosen == right => format!("You chose right: fix {right}."),
        Some(chosen) => format!("You chose fix {chosen}. It was fix {right}."),
    }
}
