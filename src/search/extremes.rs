//! Rooms of two or three nodes that take one thing to an extreme, which random cases seldom do.

use super::case::CaseAction::{Heal, Loss, NewFavourite, Partition, Request};
use super::case::{Case, TITLES, TimedAction};
use super::subject::SearchSetup;
use crate::base::ratio::Ratio;
use crate::base::time::Span;

const LOSS_ROUNDS: u64 = 600;

/// A fault that lasts long, or inputs that are easy to confuse.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Extreme {
    Loss(Ratio),
    Cut(Span),
    SmallValues,
}

impl Extreme {
    pub(super) fn cases(self, subject: &SearchSetup) -> Vec<Case> {
        let input = |at_ms, node, value: u64| match subject.question {
            Some(_) => (at_ms, Request(node, value as u32)),
            None => (at_ms, NewFavourite(node, value as usize % TITLES.len())),
        };
        let at_start = |node, value| input(subject.round_ms, node, value);
        // It begins once the nodes have met. Two of them take turns to get an input, one in each eighth of it.
        let outage = |begin, length_ms: u64, end, input_count| {
            let at = |eighths: u64| 5 * subject.round_ms + length_ms * eighths / 8;
            let inputs = (0..input_count).map(|index| input(at(index), index as u8 % 2, index + 1));
            [vec![(at(0), begin)], inputs.collect(), vec![(at(8), end)]].concat()
        };
        let cut = |length_us: u64, inputs| outage(Partition(1), length_us / 1_000, Heal, inputs);
        let loss_ms = LOSS_ROUNDS * subject.round_ms;

        let rooms = match self {
            Self::Loss(share) => vec![(3, outage(Loss(share), loss_ms, Loss(Ratio::NONE), 8))],
            // A retry may fall just after the end of one cut by luck, and each input may reset a backoff.
            Self::Cut(span) => vec![
                (2, cut(span.as_micros(), 8)),
                (3, cut(span.as_micros() / 4, 8)),
                (2, cut(span.as_micros(), 1)),
            ],
            // Equal values, equally many, and equal totals.
            Self::SmallValues => vec![
                (3, vec![at_start(0, 1), at_start(1, 1), at_start(2, 1)]),
                (2, vec![at_start(0, 1), at_start(0, 1), at_start(1, 2)]),
                (2, vec![at_start(0, 1), at_start(0, 2), at_start(1, 3)]),
            ],
        };
        let timed = |(at_ms, action)| TimedAction { at_ms, action };
        let case = |(node_count, actions): (_, Vec<_>)| Case {
            seed: crate::runs::scenario::SEED,
            setup_command_indices: (0..subject.setup_commands.len()).collect(),
            topology_index: 0,
            node_count,
            actions: actions.into_iter().map(timed).collect(),
            earliest_end_ms: 0,
        };
        rooms.into_iter().map(case).collect()
    }
}
