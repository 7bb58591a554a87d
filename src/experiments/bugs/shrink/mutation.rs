//! Random cases that may be smaller than a given one. They lead on where every single change hides the bug.

use super::smaller::{renumbered, without_node};
use crate::experiments::bugs::case::{Action, Case, Fate, Line, NodeIndex};
use crate::experiments::bugs::faults::Fault;
use crate::experiments::bugs::generator::{Draft, Draws, drawn};
use crate::experiments::bugs::report::BugKind;
use crate::experiments::bugs::subject::Subject;
use crate::scenario::file::SEED;

/// Returns a random case that may be smaller: a new one, or the best with random changes.
pub(super) fn mutated(
    best: &Case,
    kind: BugKind,
    subject: &Subject,
    faults: &[Fault],
    draws: &mut Draws,
) -> Option<Case> {
    if best.nodes > 2 && draws.one_in(5) {
        let nodes = draws.between(2, u64::from(best.nodes) - 1) as NodeIndex;
        let nodes = draws.pick(&[nodes, best.nodes - 1]);
        return Some(drawn(subject, faults, nodes, draws));
    }
    let mut case = best.clone();
    let last = case.lines.last().map_or(0, |line| line.at);
    case.end = match kind {
        BugKind::Disagreement | BugKind::WrongAnswers | BugKind::Late => {
            last + 4 * subject.round_ms
        }
        _ => case.end + 2 * subject.round_ms,
    };
    let mut is_smaller = false;
    if case.nodes > 2 && draws.one_in(3) {
        case = without_node(&case, draws.between(1, case.nodes.into()) as NodeIndex - 1);
        is_smaller = true;
    }
    if draws.one_in(3) {
        case.topology = draws.topology(subject, case.nodes);
    }
    if case.seed != SEED || draws.one_in(4) {
        case.seed = draws.seed();
    }
    if draws.one_in(3) {
        let [a, b] = [(); 2].map(|()| draws.between(1, case.nodes.into()) as NodeIndex - 1);
        case = swapped(&case, a, b);
    }
    for _ in 0..draws.pick(&[0, 1, 1, 2, 3]) {
        if !case.lines.is_empty() {
            let place = draws.between(1, case.lines.len() as u64) as usize - 1;
            case.lines.remove(place);
        }
    }
    let shift = draws.pick(&[0, 1]) * draws.between(0, 2 * subject.round_ms);
    for line in &mut case.lines {
        delay_line(line, shift, subject.round_ms, draws);
    }
    let added: Vec<u64> = (0..draws.pick(&[0, 1, 1, 2]))
        .map(|_| draws.between(0, faults.len() as u64))
        .collect();
    let mut draft = Draft::of(subject, case, draws);
    for index in added {
        match faults.get(index as usize) {
            Some(fault) => draft.add_one(*fault),
            None => draft.add_news(),
        }
    }
    let case = draft.finish();
    // One that is as long may still lose a line that has no effect, or be simpler.
    let most = best.length() - usize::from(!draws.one_in(3)).min(best.length());
    (is_smaller || case.length() <= most).then_some(case)
}

fn swapped(case: &Case, a: NodeIndex, b: NodeIndex) -> Case {
    let other = |node| {
        if node == a {
            b
        } else if node == b {
            a
        } else {
            node
        }
    };
    renumbered(case, &|node| Some(other(node)))
}

/// Makes a line later, and may change its numbers a little.
fn delay_line(line: &mut Line, shift: u64, round: u64, draws: &mut Draws) {
    let is_changed = draws.one_in(2);
    let mut near =
        |value: u64, reach: u64| (value + draws.between(0, 2 * reach)).saturating_sub(reach);
    let step = if round >= 500 { 50 } else { 1 };
    match &mut line.action {
        Action::Messages(fault) if is_changed => {
            fault.first = near(fault.first, 1 + fault.first / 4).max(1);
            fault.count = near(fault.count, 1 + fault.count / 2).max(1);
            if let Fate::Delayed(by) = &mut fault.fate {
                *by = near(*by, round).next_multiple_of(step).max(step);
            }
        }
        Action::Messages(_) | Action::Lag(..) => {}
        _ if is_changed => line.at = near(line.at + shift, round / 2).next_multiple_of(step),
        _ => line.at = (line.at + shift).next_multiple_of(step),
    }
}
