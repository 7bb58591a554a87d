//! The experiments that have a page of their own within a place, and their addresses.

use crate::page::place::Place;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Experiment {
    Sweep,
    Contest,
    Papers,
    Bugs,
    Crowd,
}

/// The page of an experiment.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct ExperimentPage {
    pub(crate) experiment: Experiment,
    pub(crate) place: Place,
    /// The option in its address.
    pub(crate) option: &'static str,
    pub(crate) title: &'static str,
}

pub(crate) const CROWD_PAGE: ExperimentPage = ExperimentPage {
    experiment: Experiment::Crowd,
    place: Place::Learn,
    option: "crowd",
    title: "A rumor among 100,000",
};

pub(crate) const SWEEP_PAGE: ExperimentPage = ExperimentPage {
    experiment: Experiment::Sweep,
    place: Place::Experiments,
    option: "experiments=sweep",
    title: "Try many settings",
};

pub(crate) const PAGES: [ExperimentPage; 5] = [
    SWEEP_PAGE,
    ExperimentPage {
        experiment: Experiment::Contest,
        place: Place::Experiments,
        option: "experiments=protocols",
        title: "Compare all protocols",
    },
    ExperimentPage {
        experiment: Experiment::Papers,
        place: Place::Experiments,
        option: "experiments=published",
        title: "Published results",
    },
    ExperimentPage {
        experiment: Experiment::Bugs,
        place: Place::Experiments,
        option: "experiments=bugs",
        title: "Find a bug",
    },
    CROWD_PAGE,
];

impl Experiment {
    pub(crate) fn page(self) -> &'static ExperimentPage {
        let page = PAGES.iter().find(|page| page.experiment == self);
        page.expect("BUG: an experiment has no page")
    }
}

impl ExperimentPage {
    /// Returns the page that a value of the option `experiments` leads to.
    pub(crate) fn named(value: &str) -> Option<&'static Self> {
        PAGES
            .iter()
            .find(|page| page.option.strip_prefix("experiments=") == Some(value))
    }
}
