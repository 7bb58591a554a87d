//! Finds the instants at which the caption comes to a result, by playing a copy of the run ahead.

use std::ops::RangeInclusive;

use super::ending::Ending;
use super::facts::{Facts, PageFacts};
use super::headlines;
use crate::analysis::snapshot::Snapshotter;
use crate::base::time::SimTime;
use crate::runs::history::History;
use crate::simulation::Simulation;

const LOOKS_PER_ROUND: u64 = 10;
/// The most looks of a search, the most nodes in all of them together, and its most [work](Simulation::work). It runs between two frames.
const LOOKS_MAX: usize = 600;
const NODES_MAX: usize = 40_000;
const WORK_MAX: u64 = 400_000;

/// An instant at which the caption has a result.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Sighting {
    pub at: SimTime,
    /// The look before it found another result, or none.
    pub is_new: bool,
}

/// Returns the instants within a period at which the caption has a result. It checks ten times a round, within the limits above.
///
/// Those checks fall on multiples of their interval, so a result has the same instant wherever the period begins.
pub(crate) fn within<'a>(
    history: &'a History,
    period: RangeInclusive<SimTime>,
    present: &'a Facts<'a>,
) -> impl Iterator<Item = Sighting> + 'a {
    let (from, until) = period.into_inner();
    let mut scout = history.scout(from, WORK_MAX);
    let mut next = from;
    let mut nodes_left = NODES_MAX;
    let mut before = None;

    let looks = std::iter::from_fn(move || {
        let at = Some(next).filter(|at| *at <= until)?;
        let run = scout.advance(at)?;
        nodes_left = nodes_left.checked_sub(run.members().len())?;

        let stride = (run.round().as_micros() / LOOKS_PER_ROUND).max(1);
        next = SimTime::from_micros((at.as_micros() / stride + 1) * stride);

        let ending = ending_in(run, present);
        let is_new = std::mem::replace(&mut before, ending) != ending && at > from;
        Some(ending.map(|_| Sighting { at, is_new }))
    });
    looks.take(LOOKS_MAX).flatten()
}

/// Returns the kind of result that the caption would tell after a jump from the `present` to another state of the run.
fn ending_in(run: &Simulation, present: &Facts<'_>) -> Option<Ending> {
    // No rule reads the rows of the tables.
    let snapshot = Snapshotter::default().snapshot(run);
    let subject = present.subject.after_jump(run, &snapshot);
    let page = PageFacts {
        // An event at which a paused run stands is no result.
        is_playing: true,
        showcase: present.page.showcase,
        ..PageFacts::default()
    };
    headlines::room_ending(&Facts::gather(
        present.actions.in_state(run),
        &snapshot,
        &subject,
        page,
    ))
}
