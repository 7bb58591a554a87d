//! The built-in lessons: the path for newcomers, and real failures.

use super::Lesson;
use crate::scenario::file::ScenarioFile;
use crate::scenario::loader::LoadedRun;
use crate::scenario::scheduled_run::ScenarioAction;

/// A built-in lesson: its name in addresses, and its file.
#[derive(Clone, Copy, Debug)]
pub struct BuiltIn {
    /// The name in `?lesson=NAME`.
    pub slug: &'static str,
    /// The file.
    pub text: &'static str,
}

impl BuiltIn {
    /// Returns its title.
    #[must_use]
    pub fn title(&self) -> String {
        let first = self.text.lines().next().unwrap_or_default();
        first.trim_start_matches("# ").to_owned()
    }

    /// Returns the systems for which the failure was reported, if it is one.
    #[must_use]
    pub fn whose(&self) -> &'static str {
        let mut lines = self.text.lines();
        let whose = lines.find_map(|line| line.strip_prefix("# reported for: "));
        whose.unwrap_or_default()
    }

    /// Reads it.
    ///
    /// # Panics
    /// Never: a test reads every built-in lesson.
    #[must_use]
    pub fn lesson(&self) -> Lesson {
        Lesson::read(self.text, 0).expect("a test reads every built-in lesson")
    }

    /// Returns its scenario.
    ///
    /// # Panics
    /// Never: a test reads every built-in lesson.
    #[must_use]
    pub fn script(&self) -> ScenarioFile {
        ScenarioFile::parse(self.text).expect("a test reads every built-in lesson")
    }
}

macro_rules! lessons {
    ($folder:literal: $($slug:literal)*) => {
        &[$(BuiltIn { slug: $slug, text: include_str!(concat!("../../../", $folder, "/", $slug, ".txt")) }),*]
    };
}

/// The lessons for newcomers, in order.
pub const LESSONS: &[BuiltIn] =
    lessons!("lessons": "gossip" "memory" "ttl" "loss" "cost" "rumor" "partition" "detector");

/// Real failures of gossip systems, in order. Each is a scenario that fails in the same way, with a command that fixes it.
pub const FAILURES: &[BuiltIn] = lessons!(
    "scenarios/incidents":
    "the-slow-accuser" "the-message-that-never-dies" "one-flipped-bit" "restart-with-amnesia" "the-split-that-never-heals"
    "waiting-for-a-coin" "the-dead-return" "the-blast-amplifier" "deleted-data-returns" "graft-and-prune-for-ever"
    "the-repair-that-prevents-repair" "published-into-a-void" "starved-by-gossip-about-gossip" "island-of-three" "the-year-old-cluster"
);

/// Returns the series that has the lesson of this name, and its index there.
///
/// Not inlined: what refers to the failures brings their texts into the page's first download.
#[inline(never)]
#[must_use]
pub fn named(slug: &str) -> Option<(&'static [BuiltIn], usize)> {
    let place = |series: &'static [BuiltIn]| {
        let at = series.iter().position(|lesson| lesson.slug == slug)?;
        Some((series, at))
    };
    place(LESSONS).or_else(|| place(FAILURES))
}

/// Gives an opened run without a story the title and the story of the real failure that it repeats, if it does: links contain no story.
pub fn recognise(opened: &mut LoadedRun) {
    let run = &opened.beginning.simulation;
    let given = || run.commands().iter().map(|given| &given.command);
    let is_repeated = |script: &ScenarioFile| {
        let at_first = script.steps.iter().map_while(|step| match &step.action {
            ScenarioAction::Do(command) if step.at.is_none() => Some(command),
            _ => None,
        });
        let at_first: Vec<_> = at_first.collect();
        script.seed == Some(run.seed())
            && given().len() >= at_first.len()
            && given()
                .zip(at_first)
                .all(|(given, command)| given == command)
    };
    if !opened.story.is_empty() || opened.scenario.is_some() {
        return;
    }
    let mut scripts = FAILURES.iter().map(BuiltIn::script);
    if let Some(script) = scripts.find(is_repeated) {
        (opened.title, opened.story) = (script.title, script.story);
    }
}

#[cfg(test)]
mod tests;
