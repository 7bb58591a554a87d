//! The promises that the visits have to test, the places that they have to see, and which of them they have reached.

use std::collections::BTreeSet;
use std::fmt::Debug;

use crate::page::action::{Dialog, Place};
use crate::page::model::Model;
use crate::page::route::Route;

const PROMISES: [&str; 24] = [
    "without faults all learn all, or the caption says why not",
    "all parts have the same subject",
    "those who are counted as informed are",
    "those who are blamed are down or cut off",
    "an offered button is not refused",
    "every change is rendered",
    "no panel outlives its screen",
    "no typed text is lost",
    "no draft is lost",
    "a solved puzzle has a win",
    "a homework's win is stored or guarded",
    "no stored win is lost",
    "a reload keeps the screen",
    "a reload keeps the view",
    "a reload keeps the run",
    "a reload keeps the first minute",
    "a reload keeps the student",
    "a reload keeps the moves of a puzzle",
    "a reload keeps what Undo does",
    "a reload keeps the draft",
    "Back and Forward keep the screen",
    "Back and Forward keep the run",
    "Back and Forward keep the first minute",
    "the back-forward cache keeps everything",
];

const PLACES: [&str; 21] = [
    "Playground",
    "Learn",
    "Write",
    "Check",
    "Experiments",
    "an answer of Check",
    "an experiment",
    "the crowd of the first minute",
    "a lesson",
    "a puzzle",
    "a homework's list",
    "a homework's puzzle",
    "a homework's marks",
    "a part of a plan",
    "the end of a plan",
    "Share",
    "Help",
    "Display",
    "the choice of protocol",
    "a node's menu",
    "a message",
];

/// A promise that was broken.
#[derive(Debug)]
pub(crate) struct Fault {
    pub promise: &'static str,
    pub evidence: String,
}

/// The promises and places that were reached.
#[derive(Default)]
pub(crate) struct Checklist(BTreeSet<&'static str>);

impl Checklist {
    /// Tests a promise.
    pub(super) fn same<T: PartialEq + Debug>(
        &mut self,
        promise: &'static str,
        before: T,
        after: T,
    ) -> Result<(), Fault> {
        self.tick(promise);
        if before == after {
            return Ok(());
        }
        Err(Fault {
            promise,
            evidence: format!("{before:?} became {after:?}"),
        })
    }

    /// Tests a promise about something that may be absent. It is reached only where there is something to keep.
    pub(super) fn kept<T: PartialEq + Debug>(
        &mut self,
        promise: &'static str,
        before: Option<T>,
        after: Option<T>,
    ) -> Result<(), Fault> {
        if before.is_none() && after.is_none() {
            return Ok(());
        }
        self.same(promise, before, after)
    }

    pub(super) fn note_place(&mut self, model: &Model) {
        self.tick(panel_of(model).unwrap_or_else(|| screen_of(model)));
    }

    fn tick(&mut self, item: &'static str) {
        assert!(
            PROMISES.contains(&item) || PLACES.contains(&item),
            "{item:?} is not on the checklist"
        );
        self.0.insert(item);
    }

    pub(crate) fn merge(&mut self, other: Self) {
        self.0.extend(other.0);
    }

    pub(crate) fn unreached(&self) -> Vec<&'static str> {
        let all = PROMISES.into_iter().chain(PLACES);
        all.filter(|item| !self.0.contains(item)).collect()
    }
}

/// Returns the dialog, menu or message that lies above the screen.
pub(super) fn panel_of(model: &Model) -> Option<&'static str> {
    match model.overlays.dialog {
        Some(Dialog::Share(_) | Dialog::Code) => Some("Share"),
        Some(Dialog::Help(_) | Dialog::Commands) => Some("Help"),
        Some(Dialog::Faults) => Some("More faults"),
        Some(Dialog::Display) => Some("Display"),
        Some(Dialog::Protocol) => Some("the choice of protocol"),
        None if model.overlays.menu.is_some() => Some("a node's menu"),
        None => model.features.message_panel.open().map(|_| "a message"),
    }
}

fn screen_of(model: &Model) -> &'static str {
    match model.route {
        Route::Place(Place::Check) if model.features.check.page().job.is_some() => {
            "an answer of Check"
        }
        Route::Place(place) => place.label(),
        Route::Experiment(_) => "an experiment",
        Route::Crowd(_) => "the crowd of the first minute",
        Route::Lesson(_) | Route::File(..) => "a lesson",
        Route::Puzzle(_) => "a puzzle",
        Route::Homework(_, None) => "a homework's list",
        Route::Homework(_, Some(_)) => "a homework's puzzle",
        Route::Marking(_) => "a homework's marks",
        Route::Plan(_) => "a part of a plan",
        Route::PlanEnd(_) => "the end of a plan",
    }
}
