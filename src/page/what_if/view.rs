//! What the view *What if* shows.

use std::rc::Rc;

use super::charts::Chart;
use super::race::RaceCurves;
use super::shown::ShownRoom;

/// What the view shows below its caption.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct WhatIfView {
    /// The subjects of the sentence, each after the heading of its group, and the index of the chosen one.
    pub subjects: Vec<(&'static str, String)>,
    pub subject: usize,
    /// `None` if the subject is the whole question.
    pub values: Option<Values>,
    /// The danger of the number in words, if it has one, and whether that is asked about.
    pub danger: Option<(String, bool)>,
    /// What the page has added to both rooms, and what else differs between them.
    pub remarks: Vec<String>,
    /// The visitor's room and the changed one, once they have run.
    pub rooms: Option<[ShownRoom; 2]>,
    pub can_replay: bool,
    /// Whether there are runs with other seeds, or will be.
    pub has_series: bool,
    /// The danger and the price, once those runs are done.
    pub charts: Option<[Chart; 2]>,
    /// The chart of a lesson's race, which has no question.
    pub race: Option<Rc<RaceCurves>>,
    /// The progress of the work that is left, and whether it goes on.
    pub progress: Option<(String, bool)>,
    /// The commands that were typed last, and why they were refused, if they were.
    pub typed: String,
    pub refusal: Option<String>,
}

/// The values to choose from in the sentence.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Values {
    /// All but the room's own, each after its index in the question.
    pub others: Vec<(usize, String)>,
    pub asked: usize,
    pub own: String,
}
