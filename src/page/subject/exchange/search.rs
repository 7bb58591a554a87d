//! Finds an exchange: replays the run from its beginning to its end, as far as a bounded amount of work goes.

use crate::analysis::exchange::{Exchange, Target};
use crate::base::time::{SimTime, Span};
use crate::runs::history::History;
use crate::simulation::Simulation;

/// How far the replays reach back that look for the beginning, in turn. In a busy room only the shortest get to the target.
const LOOK_BACKS: [Span; 4] = [
    Span::from_millis(300),
    Span::from_secs(1),
    Span::from_secs(3),
    LOOK_BACK,
];
/// How far a replay reaches before and after what is asked for.
const LOOK_BACK: Span = Span::from_secs(10);
const LOOK_AHEAD: Span = Span::from_secs(40);
/// The most slices of work on the way to the target, and for all of an exchange that a person has chosen.
const LOOK_BACK_SLICES: u64 = 4;
const EXCHANGE_SLICES: u64 = 8;

/// Returns the exchange for a target in the current run.
pub(crate) fn find(history: &History, target: &Target) -> Option<Exchange> {
    let at = target.at();
    let until = target.at() + LOOK_AHEAD;
    if matches!(target, Target::Promise { .. }) {
        let mut beginnings = [earlier(at, LOOK_BACK), at].into_iter();
        return beginnings.find_map(|from| Exchange::find(&history.retrace(from, until), target));
    }

    let has_ended = |replay: &Simulation| {
        target
            .act(replay)
            .is_some_and(|act| replay.has_exchange_ended(act))
    };
    let replay = history.retrace_in_slices(
        beginning(history, target)..=until,
        EXCHANGE_SLICES,
        &has_ended,
    );
    Exchange::find(&replay, target)
}

/// Returns the instant of the earliest cause of a target that is within reach.
fn beginning(history: &History, target: &Target) -> SimTime {
    let mut beginning = target.at();
    for span in LOOK_BACKS {
        let from = earlier(target.at(), span);
        let replay = history.retrace_in_slices(from..=target.at(), LOOK_BACK_SLICES, &|_| false);
        let Some((trail, act)) = replay.trail().zip(target.act(&replay)) else {
            break;
        };

        let root = &trail.acts[trail.root(act)];
        beginning = root.at;
        if !root.is_reaction || from == SimTime::ZERO {
            break;
        }
    }
    beginning
}

fn earlier(at: SimTime, by: Span) -> SimTime {
    SimTime::from_micros(at.as_micros().saturating_sub(by.as_micros()))
}
