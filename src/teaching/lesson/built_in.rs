//! The built-in lessons: the introductory series, the puzzles, and the real failures.

use crate::base::comment::values;
use std::ops::Range;

use super::{Lesson, lines_with_keys};
use crate::runs::loader::LoadedRun;
use crate::runs::scenario::ScenarioFile;
use crate::runs::scheduled_run::ScenarioAction;
use crate::simulation::Simulation;

/// A built-in lesson: its name in addresses, and its file.
#[derive(Clone, Copy, Debug)]
pub(crate) struct BuiltInLesson {
    /// The name in `?lesson=NAME`.
    pub slug: &'static str,
    /// The text of its file.
    pub text: &'static str,
}

impl BuiltInLesson {
    /// Returns its title.
    pub(crate) fn title(&self) -> String {
        let first_line = self.text.lines().next().unwrap_or_default();
        first_line.trim_start_matches("# ").to_owned()
    }

    /// Returns the systems for which the failure was reported, and the year; empty if the lesson is no real failure.
    pub(crate) fn reported_for(&self) -> &'static str {
        values(self.text, "reported for").next().unwrap_or_default()
    }

    /// Returns its question.
    pub(crate) fn question(&self) -> &'static str {
        lines_with_keys(self.text, &["question"])
            .next()
            .map_or("", |(_, question)| question)
    }

    /// Returns the terms that its answer introduces, with commas between them.
    pub(crate) fn new_terms(&self) -> String {
        super::new_terms(self.text)
    }

    /// Parses its lesson.
    ///
    /// # Panics
    /// Not for [`LESSONS`] and [`FAILURE_LESSONS`]: a test reads them all.
    pub(crate) fn lesson(&self) -> Lesson {
        Lesson::read(self.text, 0).expect("a test reads every built-in lesson")
    }

    /// Parses its scenario.
    ///
    /// # Panics
    /// Not for [`LESSONS`] and [`FAILURE_LESSONS`]: a test reads them all.
    pub(crate) fn scenario(&self) -> ScenarioFile {
        ScenarioFile::parse(self.text).expect("a test reads every built-in lesson")
    }
}

macro_rules! lessons {
    ($folder:literal: $($slug:literal)*) => {
        &[$(BuiltInLesson { slug: $slug, text: include_str!(concat!("../../../", $folder, "/", $slug, ".txt")) }),*]
    };
}

/// The lessons for newcomers, in order.
pub(crate) const LESSONS: &[BuiltInLesson] = lessons!(
    "lessons": "gossip" "memory" "ttl" "loss" "cost" "rumor" "partition" "detector" "race"
);

/// Real failures of gossip systems, in order. Each is a scenario that fails in the same way, with a command that fixes it.
pub(crate) const FAILURE_LESSONS: &[BuiltInLesson] = lessons!(
    "scenarios/incidents":
    "the-slow-accuser" "the-message-that-never-dies" "one-flipped-bit" "restart-with-amnesia" "the-split-that-never-heals"
    "waiting-for-a-coin" "the-dead-return" "the-blast-amplifier" "deleted-data-returns" "graft-and-prune-for-ever"
    "the-repair-that-prevents-repair" "published-into-a-void" "starved-by-gossip-about-gossip" "island-of-three" "the-year-old-cluster"
);

/// The titles of the chapters of [`PUZZLES`], which are all equally long.
const CHAPTERS: [&str; 4] = ["Links", "Time", "Memory", "Suspicion"];

/// The puzzles, a chapter in each line, from easy to hard.
pub(crate) const PUZZLES: &[BuiltInLesson] = lessons!(
    "lessons/puzzles":
    "bridge" "spare" "narrow" "shortcut" "tree" "detour"
    "overtake" "average" "young" "window" "late" "scenic"
    "amnesia" "zombie" "ghost" "echo" "reboot" "twins"
    "silence" "patience" "suspect" "hearsay" "exile" "queue"
);

/// Returns the title of each chapter, and the indexes of its puzzles.
pub(crate) fn chapters() -> impl Iterator<Item = (&'static str, Range<usize>)> {
    let length = PUZZLES.len() / CHAPTERS.len();
    (0..)
        .step_by(length)
        .zip(CHAPTERS)
        .map(move |(first, title)| (title, first..first + length))
}

/// Returns the index and the title of the built-in lesson that a line of a lesson names, if it is in this series.
pub(crate) fn named_in_line(
    lesson: &Lesson,
    key: &str,
    series: &[BuiltInLesson],
) -> Option<(usize, String)> {
    let keys = [key];
    let (_, slug) = lines_with_keys(&lesson.text, &keys).last()?;
    let index = series.iter().position(|other| other.slug == slug)?;
    Some((index, series[index].title()))
}

/// Finds the built-in lesson with that slug. Returns its series ([`LESSONS`], [`FAILURE_LESSONS`] or the puzzles) and its index there.
pub(crate) fn find_built_in(slug: &str) -> Option<(&'static [BuiltInLesson], usize)> {
    let find_in = |series: &'static [BuiltInLesson]| {
        let index = series.iter().position(|lesson| lesson.slug == slug)?;
        Some((series, index))
    };
    find_in(LESSONS)
        .or_else(|| find_in(FAILURE_LESSONS))
        .or_else(|| find_in(PUZZLES))
}

/// Gives a run from a link the title and the story of the real failure that it repeats, if it does: links contain no story.
pub(crate) fn restore_failure_story(loaded_run: &mut LoadedRun) {
    if !loaded_run.story.is_empty() || loaded_run.scenario.is_some() {
        return;
    }
    let mut failures = FAILURE_LESSONS.iter().map(BuiltInLesson::scenario);
    if let Some(failure) =
        failures.find(|failure| begins_like(&loaded_run.beginning.simulation, failure))
    {
        loaded_run.title = failure.title;
        loaded_run.story = failure.story;
    }
}

/// Returns whether a run has the seed of a scenario, and begins with the commands that the scenario gives before time passes.
fn begins_like(run: &Simulation, scenario: &ScenarioFile) -> bool {
    let mut setup = scenario.steps.iter().map_while(|step| match &step.action {
        ScenarioAction::Do(command) if step.at.is_none() => Some(command),
        _ => None,
    });
    let mut commands = run.commands().iter().map(|timed| &timed.command);
    scenario.seed == Some(run.seed()) && setup.all(|command| commands.next() == Some(command))
}

#[cfg(test)]
mod race_tests;
#[cfg(test)]
mod tests;
