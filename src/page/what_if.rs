//! The view *What if*: the visitor's room beside the same room with one change.
//!
//! `premise` decides what is measured, `questions` lists what can be changed, and `pair` makes the two rooms. `inquiry` has them run by
//! `experiments/what_if.rs`. `answer` puts the result into words, and `luck` sets it among the runs with other seeds. In a lesson, `race`
//! shows the two rooms on the lesson's clock instead.

use std::rc::Rc;

use crate::analysis::question::Phrase;
use crate::analysis::snapshot::Snapshot;
use crate::page::picture::animation::Animation;
use crate::page::room::view::RoomView;
use luck::DotChart;
use race::RaceCurves;

pub(crate) mod answer;
pub(crate) mod inquiry;
pub(crate) mod luck;
pub(crate) mod pair;
pub(crate) mod premise;
pub(crate) mod questions;
pub(crate) mod race;
pub(crate) mod shown;
pub(crate) mod sweep;

/// What the view shows below its caption.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct WhatIfView {
    /// The subjects of the sentence, each after the heading of its group, and the index of the chosen one.
    pub subjects: Vec<(&'static str, String)>,
    pub subject: usize,
    /// `None` if the subject is the whole question.
    pub values: Option<Values>,
    /// What the page has added to both rooms, and what else differs between them.
    pub remarks: Vec<String>,
    /// The visitor's room and the changed one, once they have run.
    pub rooms: Option<[ShownRoom; 2]>,
    pub can_replay: bool,
    /// The number of other seeds.
    pub seeds: u64,
    pub chart: Option<DotChart>,
    /// The chart of a lesson's race, which has no question.
    pub race: Option<Rc<RaceCurves>>,
    /// The progress of the work that is left, and whether it goes on.
    pub progress: Option<(String, bool)>,
    pub can_sweep: bool,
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

/// One of the two rooms.
#[derive(Clone, PartialEq)]
pub(crate) struct ShownRoom {
    pub title: String,
    pub snapshot: Rc<Snapshot>,
    pub room: Rc<RoomView>,
    pub animation: Animation,
    pub result: Phrase,
    pub cost: String,
}

#[cfg(test)]
mod tests;
