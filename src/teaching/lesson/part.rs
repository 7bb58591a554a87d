//! The parts of a plan, and their names in addresses and files.

use std::sync::Arc;

use super::Lesson;
use super::built_in::{FAILURE_LESSONS, LESSONS, PUZZLES, find_built_in};
use crate::base::text::{nearest, printable};
use crate::protocol::guide::entries;
use crate::runs::showcase::Showcase;

/// A part of a plan.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Part {
    /// A lesson, a puzzle or a real failure, by its slug.
    Lesson(&'static str),
    /// A lesson or a puzzle from a file.
    Own(Arc<Lesson>),
    Protocol(Showcase),
    Crowd,
    Write,
}

impl Part {
    pub(crate) fn named(name: &str) -> Option<Self> {
        if let Some((series, at)) = find_built_in(name) {
            return Some(Self::Lesson(series[at].slug));
        }

        match entries().find(|entry| [entry.about.name, entry.guide.scenario].contains(&name)) {
            Some(entry) => Some(Self::Protocol(Showcase::of(&entry))),
            None => [Self::Crowd, Self::Write]
                .into_iter()
                .find(|part| part.name() == Some(name)),
        }
    }

    /// Returns the parts of a list, without those that are unknown.
    pub(crate) fn listed(list: &str) -> Vec<Self> {
        names(list).filter_map(Self::named).collect()
    }

    /// Returns its name, if it is built in. A protocol that shares its name with a lesson goes by that of its scenario.
    pub(crate) fn name(&self) -> Option<&'static str> {
        Some(match self {
            Self::Lesson(slug) => slug,
            Self::Own(_) => return None,
            Self::Protocol(showcase) => match showcase.entry().about.name {
                name if find_built_in(name).is_some() => showcase.scenario().slug,
                name => name,
            },
            Self::Crowd => "crowd",
            Self::Write => "write",
        })
    }
}

/// Returns the names in a list. Some people put spaces after its commas.
fn names(list: &str) -> impl Iterator<Item = &str> {
    list.split([',', ' ']).filter(|name| !name.is_empty())
}

/// Returns a sentence for each unknown name in a list of parts.
pub(crate) fn mistakes(list: &str) -> Vec<String> {
    let sentence = |name| {
        let lessons = LESSONS
            .iter()
            .chain(PUZZLES)
            .chain(FAILURE_LESSONS)
            .map(|lesson| lesson.slug);
        let known = lessons
            .chain(entries().flat_map(|entry| [entry.about.name, entry.guide.scenario]))
            .chain(
                [Part::Crowd, Part::Write]
                    .into_iter()
                    .filter_map(|part| part.name()),
            );
        let advice = match nearest(name, known) {
            Some(other) => format!("did you mean {other}?"),
            None => "see For teachers in Learn for the names".to_owned(),
        };
        format!(
            "the plan leaves out {}, which is no lesson, puzzle or protocol; {advice}",
            printable(name)
        )
    };
    names(list)
        .filter(|name| Part::named(name).is_none())
        .map(sentence)
        .collect()
}
