//! Finds the instants at which a room's story comes to a result, by playing a copy of the run ahead.

use std::ops::RangeInclusive;

use super::{Situation, story};
use crate::analysis::diagnosis::Cause;
use crate::base::time::SimTime;
use crate::display::news::Audience;
use crate::display::question::QuestionView;
use crate::display::snapshot::Snapshotter;
use crate::history::runs::History;
use crate::message::Liveness;
use crate::page::room::following::{Choice, Cue, Follower};
use crate::page::room::membership::Standing;
use crate::scenario::showcase::Showcase;
use crate::simulation::Simulation;

const LOOKS_PER_ROUND: u64 = 10;
/// The most looks of a search, the most nodes in all of them together, and its most [work](Simulation::work). It runs between two frames.
const LOOKS_MAX: usize = 600;
const NODES_MAX: usize = 40_000;
const WORK_MAX: u64 = 400_000;

/// How a story has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Ending {
    Settled,
    /// Somebody is left out.
    Stuck,
}

/// An instant at which the story has a result.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Sighting {
    pub at: SimTime,
    /// The look before it found another result, or none.
    pub is_new: bool,
}

/// Returns the results within a period, as far as the bounds allow. Apart from the first, the looks fall on the same instants wherever the
/// period begins.
pub(super) fn within<'a>(
    history: &'a History,
    period: RangeInclusive<SimTime>,
    situation: Situation<'a>,
    choice: Choice,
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

        let ending = ending(run, situation, choice);
        let is_new = std::mem::replace(&mut before, ending) != ending && at > from;
        Some(ending.map(|_| Sighting { at, is_new }))
    });
    looks.take(LOOKS_MAX).flatten()
}

/// Returns the ending that the caption would tell after a jump to this state of the run.
fn ending(run: &Simulation, situation: Situation<'_>, choice: Choice) -> Option<Ending> {
    let mut follower = Follower::default();
    follower.choice = choice;

    if let Some(view) = QuestionView::of_subject(run, situation.is_about_book) {
        return match view.doubt {
            Some(doubt) => {
                (doubt.count(Liveness::Dead) == doubt.witnesses.len()).then_some(Ending::Stuck)
            }
            None if view.is_settled => Some(Ending::Settled),
            None => follower.prospects.blockage(run).map(|_| Ending::Stuck),
        };
    }
    if situation.showcase.is_some_and(Showcase::is_about_members) {
        return Standing::of(run).is_settled.then_some(Ending::Settled);
    }

    let snapshot = &Snapshotter::default().snapshot(run, 0);
    follower.update(run, snapshot, Cue::Time);
    let situation = Situation {
        run,
        snapshot,
        prospects: Some(&follower.prospects),
        ..situation
    };
    let story = story(situation, follower.followed().map(|it| &it.audience));

    story.outcome?;

    let audience = story.topic.and_then(|news| Audience::of(run, news));
    match audience.and_then(|audience| situation.stop(&audience)) {
        // A protocol that tries again has only had bad luck.
        Some(stop) if matches!(stop.cause(), Cause::Lost(_)) && !stop.diagnosis.has_stopped() => {
            None
        }
        Some(_) => Some(Ending::Stuck),
        None => Some(Ending::Settled),
    }
}
