//! The cases that are a little smaller than a given one, by kind.

use std::mem::discriminant;

use crate::base::sort;
use crate::base::time::SimTime;
use crate::command::Command;
use crate::message::NodeId;
use crate::runs::scenario::SEED;
use crate::search::case::{
    Case, CaseAction, Interception, MessageFault, NodeIndex, TITLES, TimedAction, node_id,
};
use crate::search::subject::SearchSetup;

/// In a longer case there are too many pairs of actions to leave out.
const ACTIONS_MAX_FOR_PAIRS: usize = 12;
/// In a longer case the faults of all links are merged at once, and not link by link.
const ACTIONS_MAX_FOR_LINK_MERGES: usize = 30;

/// Returns a copy of a case with a change.
fn edited(case: &Case, change: impl FnOnce(&mut Case)) -> Case {
    let mut case = case.clone();
    change(&mut case);
    case
}

/// Returns cases without all its actions, without each half, each quarter and so on. Of a long case the finer ones are left for later.
pub(super) fn fewer_actions(case: &Case) -> Vec<Case> {
    const CASES_MAX: usize = 300;
    let mut cases = Vec::new();
    let action_count = case.actions.len();
    let mut chunk_length = action_count;
    while chunk_length > 0 && cases.len() < CASES_MAX {
        for from in (0..action_count).step_by(chunk_length).rev() {
            let chunk = from..action_count.min(from + chunk_length);
            cases.push(edited(case, |case| drop(case.actions.drain(chunk))));
        }
        chunk_length = if chunk_length == 1 {
            0
        } else {
            chunk_length.div_ceil(2)
        };
    }
    cases
}

/// Returns the case with other indices for its nodes, and without the actions about nodes that get none.
pub(super) fn renumbered(case: &Case, new_index: &dyn Fn(NodeIndex) -> Option<NodeIndex>) -> Case {
    let renumber = |timed: &TimedAction| {
        Some(TimedAction {
            action: timed.action.renumbered(new_index)?,
            ..*timed
        })
    };
    let actions = case.actions.iter().filter_map(renumber).collect();
    Case {
        actions,
        ..case.clone()
    }
}

pub(super) fn without_node(case: &Case, removed: NodeIndex) -> Case {
    let new_index = |node| (node != removed).then(|| node - NodeIndex::from(node > removed));
    edited(&renumbered(case, &new_index), |case| case.node_count -= 1)
}

/// Returns cases with fewer nodes, simpler links, a joining node as one of the first, or without a line that sets up the room.
pub(super) fn simpler_rooms(case: &Case, subject: &SearchSetup) -> Vec<Case> {
    let mut cases = Vec::new();
    for node_count in [
        2,
        3,
        case.node_count / 2,
        case.node_count - case.node_count / 4,
    ] {
        if (2..case.node_count).contains(&node_count) {
            let smaller_room = renumbered(case, &|node| (node < node_count).then_some(node));
            cases.push(Case {
                node_count,
                ..smaller_room
            });
        }
    }
    if case.node_count > 2 {
        cases.extend(rooms_of_faulty_link(case));
        // In a large room the nodes that no action names are alike.
        let is_in_an_action = |node: &NodeIndex| without_node(case, *node).actions != case.actions;
        let removable = (0..case.node_count)
            .rev()
            .filter(|node| *node == case.node_count - 1 || is_in_an_action(node));
        cases.extend(removable.map(|node| without_node(case, node)));
        let without_last = without_node(case, case.node_count - 1);
        // The three simplest topologies.
        cases.extend((0..3).map(|topology_index| Case {
            topology_index,
            ..without_last.clone()
        }));
        // Fewer nodes may need the setting that this room does without.
        let peer_limit_index = subject
            .peer_limit_command_index
            .filter(|index| !case.setup_command_indices.contains(index));
        cases.extend(
            peer_limit_index
                .map(|index| edited(&without_last, |case| case.setup_command_indices.push(index))),
        );
    }
    // A node that joins may as well be one of the first.
    if let Some(index) = case
        .actions
        .iter()
        .position(|timed| matches!(timed.action, CaseAction::Join(_)))
    {
        cases.push(edited(case, |case| {
            case.actions.remove(index);
            case.node_count += 1;
        }));
    }
    let simpler_topologies = 0..case.topology_index;
    cases.extend(simpler_topologies.map(|topology_index| Case {
        topology_index,
        ..case.clone()
    }));
    if case.seed != SEED {
        cases.push(edited(case, |case| case.seed = SEED));
    }
    if case
        .setup_command_indices
        .iter()
        .any(|setup_index| Some(*setup_index) == subject.peer_limit_command_index)
    {
        cases.push(edited(case, |case| {
            case.setup_command_indices
                .retain(|setup_index| Some(*setup_index) != subject.peer_limit_command_index);
        }));
    }
    cases
}

/// Returns the two nodes of the first link with faults as a room, twice. In such a room news crosses that link in earlier messages, so
/// in the second case each fault also hits all messages before its own.
fn rooms_of_faulty_link(case: &Case) -> Vec<Case> {
    let link = case.actions.iter().find_map(|timed| match timed.action {
        CaseAction::Intercept(fault) => Some(<[NodeIndex; 2]>::from(fault.link)),
        _ => None,
    });
    let Some(link) = link else { return Vec::new() };
    let pair = Case {
        node_count: 2,
        topology_index: 0,
        ..renumbered(case, &|node| {
            link.iter()
                .position(|end| *end == node)
                .map(|index| index as NodeIndex)
        })
    };
    let with_widened_faults = edited(&pair, |case| {
        for timed in &mut case.actions {
            if let CaseAction::Intercept(fault) = &mut timed.action {
                fault.count = fault.first_ordinal + fault.count - 1;
                fault.first_ordinal = 1;
            }
        }
    });
    vec![pair, with_widened_faults]
}

/// Returns cases with the faults of one kind on a link as one action, which also hits the messages between them: for all links at once,
/// for each link, and for each two actions that follow each other on a link.
pub(super) fn with_merged_faults(case: &Case) -> Vec<Case> {
    let mut groups: Vec<Vec<MessageFault>> = Vec::new();
    for timed in &case.actions {
        let CaseAction::Intercept(fault) = timed.action else {
            continue;
        };
        let is_same_link_and_kind = |group: &&mut Vec<MessageFault>| {
            (group[0].link, discriminant(&group[0].interception))
                == (fault.link, discriminant(&fault.interception))
        };
        match groups.iter_mut().find(is_same_link_and_kind) {
            Some(group) => group.push(fault),
            None => groups.push(vec![fault]),
        }
    }
    groups.retain(|group| group.len() > 1);
    groups
        .iter_mut()
        .for_each(|group| sort::sort_by_key(group, |fault| fault.first_ordinal));
    let merge = |case: &mut Case, group: &[MessageFault]| {
        case.actions.retain(
            |timed| !matches!(timed.action, CaseAction::Intercept(fault) if group.contains(&fault)),
        );
        let covering_both = |one: MessageFault, other: &MessageFault| MessageFault {
            count: one
                .count
                .max(other.first_ordinal + other.count - one.first_ordinal),
            interception: one.interception.max(other.interception),
            ..one
        };
        let action = CaseAction::Intercept(group[1..].iter().fold(group[0], covering_both));
        case.actions.insert(0, TimedAction { at_ms: 0, action });
    };
    let mut cases = Vec::new();
    if groups.len() > 1 {
        cases.push(edited(case, |case| {
            groups.iter().for_each(|group| merge(case, group));
        }));
    }
    if case.actions.len() <= ACTIONS_MAX_FOR_LINK_MERGES {
        let pairs = groups.iter().flat_map(|group| group.windows(2));
        let parts = groups.iter().map(Vec::as_slice).chain(pairs);
        cases.extend(parts.map(|part| edited(case, |case| merge(case, part))));
    }
    cases
}

/// Returns cases without two of its actions.
pub(super) fn without_two_actions(case: &Case) -> Vec<Case> {
    let action_count = case.actions.len();
    if action_count > ACTIONS_MAX_FOR_PAIRS {
        return Vec::new();
    }
    // The later action goes first, so that the other keeps its index.
    let pairs = (0..action_count)
        .flat_map(|first| (first + 1..action_count).map(move |second| [second, first]));
    let without = |pair: [usize; 2]| {
        edited(case, |case| {
            for index in pair {
                case.actions.remove(index);
            }
        })
    };
    pairs.map(without).collect()
}

/// Returns cases with two actions that let the favourites change for a while, in place of many single changes.
pub(super) fn with_repick(case: &Case, round_ms: u64) -> Vec<Case> {
    let is_new_favourite =
        |timed: &&TimedAction| matches!(timed.action, CaseAction::NewFavourite(..));
    let favourite_times_ms: Vec<u64> = case
        .actions
        .iter()
        .filter(is_new_favourite)
        .map(|timed| timed.at_ms)
        .collect();
    let [first_ms, _, .., last_ms] = favourite_times_ms[..] else {
        return Vec::new();
    };
    let favourite_count = favourite_times_ms.len() as u64;
    let periods = [
        (last_ms - first_ms) / favourite_count,
        round_ms / 10,
        round_ms / 2,
        round_ms,
    ];
    let periods = periods.map(|period_ms| period_ms.next_multiple_of(100).max(100));
    let periods_and_spans = periods.into_iter().flat_map(|period_ms| {
        (0..4).map(move |extra| (period_ms, (favourite_count + extra) * period_ms))
    });
    let with_period_and_span = |(period_ms, span_ms)| {
        edited(case, |case| {
            case.actions.retain(|timed| !is_new_favourite(&timed));
            let repick = |(at_ms, period_ms)| TimedAction {
                at_ms,
                action: CaseAction::Repick(period_ms),
            };
            case.actions
                .extend([(first_ms, period_ms), (first_ms + span_ms, 0)].map(repick));
        })
    };
    periods_and_spans.map(with_period_and_span).collect()
}

/// Returns cases with the last few of the favourites that have changed by themselves, of all nodes or of one, as single actions.
pub(super) fn with_repick_as_favourites(
    case: &Case,
    favourite_actions: &[TimedAction],
) -> Vec<Case> {
    let is_repick = |timed: &TimedAction| matches!(timed.action, CaseAction::Repick(_));
    let mut cases = Vec::new();
    let origins = (0..case.node_count).map(Some).chain([None]);
    for origin in origins.filter(|_| case.actions.iter().any(is_repick)) {
        let is_of_origin = |timed: &&TimedAction| {
            origin.is_none_or(
                |node| matches!(timed.action, CaseAction::NewFavourite(action_node, _) if action_node == node),
            )
        };
        for count in 1..=3 {
            cases.push(edited(case, |case| {
                case.actions.retain(|timed| {
                    !is_repick(timed) && !matches!(timed.action, CaseAction::NewFavourite(..))
                });
                let last_favourites = favourite_actions
                    .iter()
                    .rev()
                    .filter(is_of_origin)
                    .take(count);
                case.actions.extend(last_favourites);
            }));
        }
    }
    cases
}

/// Returns the action that gives a node a new favourite at about that time.
pub(super) fn favourite_action(&(at, node): &(SimTime, NodeId)) -> Option<TimedAction> {
    let at_ms = at.as_micros() / 1_000;
    let node = NodeIndex::try_from(node.0.checked_sub(node_id(0).0)?).ok()?;
    let action = CaseAction::NewFavourite(node, at_ms as usize % TITLES.len());
    Some(TimedAction { at_ms, action })
}

/// Returns cases with something earlier, shorter or rounder.
pub(super) fn smaller_numbers(case: &Case, round_ms: u64) -> Vec<Case> {
    // Times and the ordinals of messages depend on each other, so they shrink together first.
    let mut cases = [8, 3, 2].map(|divisor| scaled_down(case, divisor)).to_vec();
    for (index, &timed) in case.actions.iter().enumerate() {
        cases.extend(with_shorter_pause(case, index, round_ms));
        let mut variants: Vec<TimedAction> = smaller_times(timed.at_ms, round_ms)
            .map(|at_ms| TimedAction { at_ms, ..timed })
            .collect();
        if let CaseAction::Intercept(fault) = timed.action {
            let actions = smaller_faults(fault, round_ms)
                .into_iter()
                .map(CaseAction::Intercept);
            variants.extend(actions.map(|action| TimedAction { action, ..timed }));
        }
        cases.extend(
            variants
                .into_iter()
                .map(|variant| edited(case, |case| case.actions[index] = variant)),
        );
    }
    cases
}

/// Returns the case with all times, delays and first ordinals divided.
fn scaled_down(case: &Case, divisor: u64) -> Case {
    let scale = |timed: &mut TimedAction| {
        timed.at_ms = (timed.at_ms / divisor)
            .next_multiple_of(100)
            .min(timed.at_ms);
        if let CaseAction::Intercept(fault) = &mut timed.action {
            fault.first_ordinal = fault.first_ordinal.div_ceil(divisor);
            if let Interception::Delayed(delay_ms) = &mut fault.interception {
                *delay_ms = (*delay_ms / divisor)
                    .next_multiple_of(100)
                    .clamp(1, *delay_ms);
            }
        }
    };
    edited(case, |case| case.actions.iter_mut().for_each(scale))
}

/// Returns cases with an action and all after it earlier by whole rounds, which keep the timers in step with the commands.
fn with_shorter_pause(case: &Case, index: usize, round_ms: u64) -> impl Iterator<Item = Case> {
    let previous_ms = index
        .checked_sub(1)
        .map_or(0, |previous| case.actions[previous].at_ms);
    let pause_rounds = (case.actions[index].at_ms - previous_ms) / round_ms;
    let shifts = [pause_rounds, pause_rounds / 2, 1]
        .into_iter()
        .filter(move |rounds| (1..=pause_rounds).contains(rounds));
    shifts.map(move |rounds| {
        edited(case, |case| {
            case.actions[index..]
                .iter_mut()
                .for_each(|timed| timed.at_ms -= rounds * round_ms);
        })
    })
}

/// Returns times that are shorter or rounder than one.
fn smaller_times(time_ms: u64, round_ms: u64) -> impl Iterator<Item = u64> {
    let rounded = [
        time_ms / 2 / 1_000 * 1_000,
        time_ms / 1_000 * 1_000,
        time_ms / 500 * 500,
        time_ms / 100 * 100,
    ];
    let shortened =
        [8 * round_ms, round_ms, 1_000].map(|shift_ms| time_ms.saturating_sub(shift_ms));
    [0].into_iter()
        .chain(rounded)
        .chain(shortened)
        .filter(move |smaller_ms| *smaller_ms < time_ms)
}

/// Returns faults that hit fewer or earlier messages than one, or delay them less.
fn smaller_faults(fault: MessageFault, round_ms: u64) -> Vec<MessageFault> {
    let mut faults = Vec::new();
    for spared_count in [fault.count - 1, fault.count / 2, 1] {
        if (1..fault.count).contains(&spared_count) {
            let count = fault.count - spared_count;
            faults.extend(
                [fault.first_ordinal, fault.first_ordinal + spared_count].map(|first_ordinal| {
                    MessageFault {
                        first_ordinal,
                        count,
                        ..fault
                    }
                }),
            );
        }
    }
    for first_ordinal in [1, fault.first_ordinal / 2, fault.first_ordinal - 1] {
        if (1..fault.first_ordinal).contains(&first_ordinal) {
            faults.push(MessageFault {
                first_ordinal,
                ..fault
            });
        }
    }
    if let Interception::Delayed(delay_ms) = fault.interception {
        let delays = smaller_times(delay_ms, round_ms).filter(|delay_ms| *delay_ms > 0);
        faults.extend(delays.map(|delay_ms| MessageFault {
            interception: Interception::Delayed(delay_ms),
            ..fault
        }));
    }
    faults
}

/// Returns cases without one of the user's settings. Its protocol stays, and so do the settings of a protocol in Rust, with which
/// its test runs every scenario, and those of a script with a question, whose timeouts are made for the length of its rounds.
pub(super) fn fewer_settings(case: &Case, subject: &SearchSetup) -> Vec<Case> {
    let is_needed = |setup_index: usize| {
        subject.new_rust_simulation.is_some()
            || subject.question.is_some()
            || matches!(
                subject.setup_commands[setup_index],
                Command::Protocol(_) | Command::Script { .. }
            )
    };
    let removable_indices = case
        .setup_command_indices
        .iter()
        .filter(|setup_index| !is_needed(**setup_index));
    let without = |removed: &usize| {
        edited(case, |case| {
            case.setup_command_indices
                .retain(|setup_index| setup_index != removed);
        })
    };
    removable_indices.map(without).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_faults_of_a_link_are_merged_by_kind() {
        let timed = |link, first_ordinal, count, interception| TimedAction {
            at_ms: 0,
            action: CaseAction::Intercept(MessageFault {
                link,
                first_ordinal,
                count,
                interception,
            }),
        };
        let case = Case {
            seed: SEED,
            setup_command_indices: Vec::new(),
            topology_index: 0,
            node_count: 2,
            actions: vec![
                timed((0, 1), 9, 2, Interception::Lost),
                timed((1, 0), 1, 8, Interception::Delayed(50)),
                timed((0, 1), 5, 1, Interception::Duplicated),
                timed((0, 1), 2, 3, Interception::Lost),
                timed((1, 0), 3, 1, Interception::Delayed(70)),
            ],
            earliest_end_ms: 0,
        };
        let merged = [
            timed((1, 0), 1, 8, Interception::Delayed(70)),
            timed((0, 1), 2, 9, Interception::Lost),
            timed((0, 1), 5, 1, Interception::Duplicated),
        ];
        assert_eq!(with_merged_faults(&case)[0].actions, merged);
    }
}
