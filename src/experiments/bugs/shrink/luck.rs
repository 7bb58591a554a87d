//! Random cases that may be smaller than a given one. They lead on where every single change hides the bug.

use super::smaller::{moved, without_node};
use crate::experiments::bugs::case::{Act, Case, Fate, Line, Who};
use crate::experiments::bugs::faults::Fault;
use crate::experiments::bugs::generator::{Dice, Draft, drawn};
use crate::experiments::bugs::report::BugKind;
use crate::experiments::bugs::subject::Subject;
use crate::scenario::file::SEED;

/// Returns a random case that may be smaller: a new one, or the best with random changes.
pub(super) fn by_luck(
    (best, kind): &(Case, BugKind),
    subject: &Subject,
    faults: &[Fault],
    dice: &mut Dice,
) -> Option<Case> {
    if best.nodes > 2 && dice.one_in(5) {
        let nodes = dice.between(2, u64::from(best.nodes) - 1) as Who;
        let nodes = dice.pick(&[nodes, best.nodes - 1]);
        return Some(drawn(subject, faults, nodes, dice));
    }
    let mut case = best.clone();
    let last = case.lines.last().map_or(0, |line| line.at);
    case.end = match kind {
        BugKind::Disagreement => last + 4 * subject.round,
        _ => case.end + 2 * subject.round,
    };
    let mut is_smaller = false;
    if case.nodes > 2 && dice.one_in(3) {
        case = without_node(&case, dice.between(1, case.nodes.into()) as Who - 1);
        is_smaller = true;
    }
    if dice.one_in(3) {
        case.topology = dice.topology(case.nodes);
    }
    if case.seed != SEED || dice.one_in(4) {
        case.seed = dice.seed();
    }
    if dice.one_in(3) {
        let [a, b] = [(); 2].map(|()| dice.between(1, case.nodes.into()) as Who - 1);
        case = swapped(&case, a, b);
    }
    for _ in 0..dice.pick(&[0, 1, 1, 2, 3]) {
        if !case.lines.is_empty() {
            let place = dice.between(1, case.lines.len() as u64) as usize - 1;
            case.lines.remove(place);
        }
    }
    let shift = dice.pick(&[0, 1]) * dice.between(0, 2 * subject.round);
    for line in &mut case.lines {
        shake(line, shift, subject.round, dice);
    }
    let added: Vec<u64> = (0..dice.pick(&[0, 1, 1, 2]))
        .map(|_| dice.between(0, faults.len() as u64))
        .collect();
    let mut draft = Draft::of(subject, case, dice);
    for index in added {
        match faults.get(index as usize) {
            Some(fault) => draft.add_one(*fault),
            None => draft.add_favourite(),
        }
    }
    let case = draft.finish();
    // One that is as long may still lose a line that has no effect, or be simpler.
    let most = best.length() - usize::from(!dice.one_in(3)).min(best.length());
    (is_smaller || case.length() <= most).then_some(case)
}

fn swapped(case: &Case, a: Who, b: Who) -> Case {
    let other = |node| {
        if node == a {
            b
        } else if node == b {
            a
        } else {
            node
        }
    };
    moved(case, &|node| Some(other(node)))
}

/// Makes a line later, and may change its numbers a little.
fn shake(line: &mut Line, shift: u64, round: u64, dice: &mut Dice) {
    let is_changed = dice.one_in(2);
    let mut near =
        |value: u64, reach: u64| (value + dice.between(0, 2 * reach)).saturating_sub(reach);
    let step = if round >= 500 { 50 } else { 1 };
    match &mut line.act {
        Act::Messages(own) if is_changed => {
            own.first = near(own.first, 1 + own.first / 4).max(1);
            own.count = near(own.count, 1 + own.count / 2).max(1);
            if let Fate::Delayed(by) = &mut own.fate {
                *by = near(*by, round).next_multiple_of(step).max(step);
            }
        }
        Act::Messages(_) => {}
        _ if is_changed => line.at = near(line.at + shift, round / 2).next_multiple_of(step),
        _ => line.at = (line.at + shift).next_multiple_of(step),
    }
}
