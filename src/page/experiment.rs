//! The experiments that have a page of their own within a place, and their addresses.

use super::action::Dialog;
use super::place::Place;

/// The page of an experiment.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct ExperimentPage {
    /// Its name in actions.
    pub(crate) dialog: Dialog,
    pub(crate) place: Place,
    /// The option in its address.
    pub(crate) option: &'static str,
    pub(crate) title: &'static str,
}

pub(crate) const CROWD_PAGE: ExperimentPage = ExperimentPage {
    dialog: Dialog::Crowd,
    place: Place::Learn,
    option: "crowd",
    title: "A rumor among 100,000",
};

pub(crate) const SWEEP_PAGE: ExperimentPage = ExperimentPage {
    dialog: Dialog::Sweep,
    place: Place::Experiments,
    option: "experiments=sweep",
    title: "Try many settings",
};

pub(super) const PAGES: [ExperimentPage; 5] = [
    SWEEP_PAGE,
    ExperimentPage {
        dialog: Dialog::Contest,
        place: Place::Experiments,
        option: "experiments=protocols",
        title: "Compare all protocols",
    },
    ExperimentPage {
        dialog: Dialog::Papers,
        place: Place::Experiments,
        option: "experiments=published",
        title: "Published results",
    },
    ExperimentPage {
        dialog: Dialog::Bugs,
        place: Place::Experiments,
        option: "experiments=bugs",
        title: "Find a bug",
    },
    CROWD_PAGE,
];

impl ExperimentPage {
    /// Returns the page that an action names.
    pub(crate) fn of(dialog: Dialog) -> Option<&'static Self> {
        PAGES.iter().find(|page| page.dialog == dialog)
    }

    /// Returns the page that a value of the option `experiments` leads to.
    pub(crate) fn named(value: &str) -> Option<&'static Self> {
        PAGES
            .iter()
            .find(|page| page.option.strip_prefix("experiments=") == Some(value))
    }
}
