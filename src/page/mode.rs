//! Page options in the address: embedding and projector mode.

use super::experiments::pages::ExperimentPage;
use super::lesson::plan::LessonPlan;
use crate::page::action::{Place, Theme, View};
use crate::page::experiments::pages::CROWD_PAGE;
use crate::runs::link::query_value;
use crate::runs::scenario::SCENARIOS;
use crate::teaching::lesson::part::mistakes;
use crate::teaching::lesson::{LESSONS, find_built_in};

/// The controls of an embedded page.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Controls {
    /// None.
    None,
    /// The time controls.
    #[default]
    Time,
    /// The time controls and the command bar.
    All,
}

/// The options that the address sets.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Mode {
    /// The page is embedded in another one: no header, no inspector.
    pub is_embedded: bool,
    /// The view to open; `None` opens the default one.
    pub view: Option<View>,
    /// The controls, if the page is embedded.
    pub controls: Controls,
    /// Projector mode is on.
    pub is_presenting: bool,
    /// The colour theme; `None` for the one that the user has chosen.
    pub theme: Option<Theme>,
    /// The run plays from the start.
    pub is_playing: bool,
    /// The name of the lesson to open.
    pub lesson: Option<&'static str>,
    /// The panel for writing a protocol is open.
    pub is_writing: bool,
    /// The experiment to open.
    pub experiment: Option<&'static ExperimentPage>,
    /// The address sets any of these or a place, or asks for the paused room: `?explore`.
    pub is_set: bool,
}

impl Mode {
    /// Returns whether a screen offers the inspector. Only the playground does, unless it is embedded.
    pub(crate) fn has_inspector(self, place: Place) -> bool {
        !self.is_embedded && place == Place::Playground
    }

    /// Parses the query part of an address, and returns a sentence for each value that is wrong. Unknown names are ignored: other tools
    /// add theirs.
    pub(crate) fn parse(query: &str) -> (Self, Vec<String>) {
        let mut mode = Self::default();
        let mut notes = Vec::new();
        let is_homework = query_value(query, "homework").is_some();
        for pair in query.trim_start_matches('?').split('&') {
            let (name, value) = pair.split_once('=').unwrap_or((pair, "1"));
            let mut wrong = |values: &str| {
                notes.push(format!(
                    "{name}={value} in the address should be {name}={values}"
                ));
            };
            mode.is_set |= matches!(
                name,
                "embed"
                    | "present"
                    | "view"
                    | "controls"
                    | "lesson"
                    | "homework"
                    | "explore"
                    | "scenario"
                    | "autoplay"
                    | "write"
                    | "check"
                    | "crowd"
                    | "learn"
                    | "experiments"
            );
            match (name, value) {
                ("lesson", _) if is_homework => {}
                ("lesson", _)
                    if let Some(list) = query_value(pair, name)
                        && LessonPlan::of(&list, 0).is_some() =>
                {
                    notes.extend(mistakes(&list));
                }
                ("lesson", slug) => {
                    mode.lesson = find_built_in(slug).map(|(series, at)| series[at].slug);
                    if mode.lesson.is_none() {
                        let slugs: Vec<&str> = LESSONS.iter().map(|lesson| lesson.slug).collect();
                        wrong(&format!("one of {}", slugs.join(", ")));
                    }
                }
                ("scenario", _) if scenario_named(value).is_none() => {
                    wrong("the name of a built-in scenario, like a-flood");
                }
                ("write", _) => mode.is_writing = true,
                ("check", _) => mode.experiment = None,
                ("crowd", _) => mode.experiment = Some(&CROWD_PAGE),
                ("experiments", name) => mode.experiment = ExperimentPage::named(name),
                ("embed", "1") => mode.is_embedded = true,
                ("embed", "0") => mode.is_embedded = false,
                ("embed", _) => wrong("1"),
                ("present", "1") => mode.is_presenting = true,
                ("present", "0") => mode.is_presenting = false,
                ("present", _) => wrong("1"),
                ("view", "both") => mode.view = Some(View::Both),
                ("view", "cards") => mode.view = Some(View::Cards),
                ("view", "picture") => mode.view = Some(View::Picture),
                ("view", "matrix") => mode.view = Some(View::Matrix),
                ("view", "lanes") => mode.view = Some(View::Lanes),
                ("view", "curves") => mode.view = Some(View::Curves),
                ("view", "tree") => mode.view = Some(View::Tree),
                ("view", "compare") => mode.view = Some(View::Compare),
                ("view", _) => {
                    wrong("both, cards, picture, matrix, lanes, curves, tree or compare");
                }
                ("controls", "none") => mode.controls = Controls::None,
                ("controls", "time") => mode.controls = Controls::Time,
                ("controls", "all") => mode.controls = Controls::All,
                ("controls", _) => wrong("none, time or all"),
                ("theme", "dark") => mode.theme = Some(Theme::Dark),
                ("theme", "light") => mode.theme = Some(Theme::Light),
                ("theme", _) => wrong("dark or light"),
                ("autoplay", "1") => mode.is_playing = true,
                ("autoplay", "0") => mode.is_playing = false,
                ("autoplay", _) => wrong("1"),
                _ => {}
            }
        }
        (mode, notes)
    }

    /// Returns whether the page has time controls.
    pub(crate) fn has_transport(&self) -> bool {
        !self.is_embedded || self.controls != Controls::None
    }

    /// Returns whether the page has a command bar.
    pub(crate) fn has_command_bar(&self) -> bool {
        !self.is_embedded || self.controls == Controls::All
    }
}

/// Returns the index of the built-in scenario with this name in addresses.
pub(super) fn scenario_named(slug: &str) -> Option<usize> {
    SCENARIOS.iter().position(|scenario| scenario.slug == slug)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_address_names_a_scenario() {
        let (mode, notes) = Mode::parse("?scenario=fifty-people");
        assert!(mode.is_set && notes.is_empty());
        assert_eq!(Mode::parse("?scenario=fifty").1.len(), 1);
    }

    #[test]
    fn the_address_sets_the_page_options() {
        assert_eq!(Mode::parse(""), (Mode::default(), Vec::new()));
        let (mode, notes) = Mode::parse("?embed=1&view=picture&controls=none&utm_source=x");
        let asked = Mode {
            is_embedded: true,
            view: Some(View::Picture),
            controls: Controls::None,
            is_set: true,
            ..Mode::default()
        };
        assert_eq!((mode, notes), (asked, Vec::new()));
        assert!(!mode.has_transport() && !mode.has_command_bar(), "{mode:?}");
        let (mode, notes) = Mode::parse("?embed&theme=dark&autoplay=1&host=https://example.org");
        assert_eq!((mode.theme, mode.is_playing), (Some(Theme::Dark), true));
        assert!(notes.is_empty(), "{notes:?}");
        let (mode, _) = Mode::parse("?embed&present");
        assert!(mode.is_embedded && mode.is_presenting, "{mode:?}");
        assert!(mode.has_transport() && !mode.has_command_bar(), "{mode:?}");
    }

    #[test]
    fn the_address_opens_a_lesson() {
        assert_eq!(Mode::parse("?lesson=ttl").0.lesson, Some("ttl"));
        assert_eq!(
            Mode::parse("?lesson=one-flipped-bit").0.lesson,
            Some("one-flipped-bit")
        );
        let (mode, notes) = Mode::parse("?lesson=42");
        assert_eq!(mode.lesson, None);
        assert!(notes[0].starts_with("lesson=42 in the address should be lesson=one of gossip, "));
        assert!(Mode::parse("?explore").0.is_set && !Mode::parse("?utm_source=x").0.is_set);
    }

    #[test]
    fn wrong_values_are_reported() {
        let (mode, notes) = Mode::parse("?view=cinema&embed=yes");
        let unset = Mode {
            is_set: true,
            ..Mode::default()
        };
        assert_eq!(mode, unset);
        assert_eq!(
            notes,
            [
                "view=cinema in the address should be view=both, cards, picture, matrix, lanes, curves, tree or compare",
                "embed=yes in the address should be embed=1"
            ]
        );
    }
}
