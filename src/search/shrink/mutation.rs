//! Random cases that may be smaller than a given one. They help where every single change hides the bug.

use super::smaller::{renumbered, without_node};
use crate::runs::scenario::SEED;
use crate::search::case::{Case, CaseAction, Interception, NodeIndex, TimedAction};
use crate::search::faults::FaultKind;
use crate::search::generator::{CaseBuilder, Draws, random_case};
use crate::search::report::BugKind;
use crate::search::subject::SearchSetup;

/// Returns a random case that may be smaller: a new one, or the best with random changes. `None` if it has become too long.
pub(super) fn random_candidate(
    best: &Case,
    bug_kind: BugKind,
    subject: &SearchSetup,
    fault_kinds: &[FaultKind],
    draws: &mut Draws,
) -> Option<Case> {
    if best.node_count > 2 && draws.one_in(5) {
        let node_count = draws.between(2, u64::from(best.node_count) - 1) as NodeIndex;
        let node_count = draws.pick(&[node_count, best.node_count - 1]);
        return Some(random_case(subject, fault_kinds, node_count, draws));
    }
    let mut case = best.clone();
    let last_at_ms = case.actions.last().map_or(0, |timed| timed.at_ms);
    // A bug that shows by waiting needs no more time than its last action. Any other may come a little later after a change.
    case.earliest_end_ms = match bug_kind {
        BugKind::Disagreement | BugKind::WrongAnswers | BugKind::Late => {
            last_at_ms + 4 * subject.round_ms
        }
        _ => case.earliest_end_ms + 2 * subject.round_ms,
    };
    let mut has_fewer_nodes = false;
    if case.node_count > 2 && draws.one_in(3) {
        case = without_node(
            &case,
            draws.between(1, case.node_count.into()) as NodeIndex - 1,
        );
        has_fewer_nodes = true;
    }
    if draws.one_in(3) {
        case.topology_index = draws.topology_index(subject, case.node_count);
    }
    if case.seed != SEED || draws.one_in(4) {
        case.seed = draws.room_seed();
    }
    if draws.one_in(3) {
        let [a, b] = [(); 2].map(|()| draws.between(1, case.node_count.into()) as NodeIndex - 1);
        case = with_nodes_swapped(&case, a, b);
    }
    for _ in 0..draws.pick(&[0, 1, 1, 2, 3]) {
        if !case.actions.is_empty() {
            let index = draws.between(1, case.actions.len() as u64) as usize - 1;
            case.actions.remove(index);
        }
    }
    let shift_ms = draws.pick(&[0, 1]) * draws.between(0, 2 * subject.round_ms);
    for timed in &mut case.actions {
        shift_and_jitter(timed, shift_ms, subject.round_ms, draws);
    }
    // An index beyond the fault kinds stands for a new favourite or a request.
    let added_kind_indices: Vec<u64> = (0..draws.pick(&[0, 1, 1, 2]))
        .map(|_| draws.between(0, fault_kinds.len() as u64))
        .collect();
    let mut builder = CaseBuilder::new(subject, case, draws);
    for index in added_kind_indices {
        match fault_kinds.get(index as usize) {
            Some(fault_kind) => builder.add_one_fault(*fault_kind),
            None => builder.add_input(),
        }
    }
    let case = builder.finish();
    // It has to be a line shorter, except one time in three: one that is as long may still lose an action that has no
    // effect, or be simpler.
    let line_count_max = best.removable_line_count()
        - usize::from(!draws.one_in(3)).min(best.removable_line_count());
    (has_fewer_nodes || case.removable_line_count() <= line_count_max).then_some(case)
}

fn with_nodes_swapped(case: &Case, a: NodeIndex, b: NodeIndex) -> Case {
    let counterpart = |node| {
        if node == a {
            b
        } else if node == b {
            a
        } else {
            node
        }
    };
    renumbered(case, &|node| Some(counterpart(node)))
}

/// Makes an action later, and may change its numbers a little.
fn shift_and_jitter(timed: &mut TimedAction, shift_ms: u64, round_ms: u64, draws: &mut Draws) {
    let is_jittered = draws.one_in(2);
    let mut jittered =
        |value: u64, spread: u64| (value + draws.between(0, 2 * spread)).saturating_sub(spread);
    let granularity_ms = if round_ms >= 500 { 50 } else { 1 };
    match &mut timed.action {
        CaseAction::Intercept(fault) if is_jittered => {
            fault.first_ordinal = jittered(fault.first_ordinal, 1 + fault.first_ordinal / 4).max(1);
            fault.count = jittered(fault.count, 1 + fault.count / 2).max(1);
            if let Interception::Delayed(delay_ms) = &mut fault.interception {
                *delay_ms = jittered(*delay_ms, round_ms)
                    .next_multiple_of(granularity_ms)
                    .max(granularity_ms);
            }
        }
        CaseAction::Intercept(_) | CaseAction::SlowLink(..) => {}
        _ if is_jittered => {
            timed.at_ms =
                jittered(timed.at_ms + shift_ms, round_ms / 2).next_multiple_of(granularity_ms);
        }
        _ => timed.at_ms = (timed.at_ms + shift_ms).next_multiple_of(granularity_ms),
    }
}
