//! The cases that are a little smaller than a given one, by kind.

use std::mem::discriminant;

use crate::base::sort;
use crate::base::time::SimTime;
use crate::command::Command;
use crate::experiments::bugs::case::{
    Action, Case, Fate, Line, MessageFault, NodeIndex, TITLES, id,
};
use crate::experiments::bugs::subject::Subject;
use crate::message::NodeId;
use crate::scenario::file::SEED;

/// The most lines of a case of which pairs are left out, and of one in which the faults of single links are merged.
const PAIRS_UP_TO: usize = 12;
const MERGES_UP_TO: usize = 30;

fn changed(case: &Case, change: impl FnOnce(&mut Case)) -> Case {
    let mut case = case.clone();
    change(&mut case);
    case
}

/// Returns the case without all its lines, without each half, each quarter and so on. Of a long case the finer ones are left for later.
pub(super) fn fewer_lines(case: &Case) -> Vec<Case> {
    const CASES_MAX: usize = 300;
    let (mut cases, all) = (Vec::new(), case.lines.len());
    let mut length = all;
    while length > 0 && cases.len() < CASES_MAX {
        for from in (0..all).step_by(length).rev() {
            let part = from..all.min(from + length);
            cases.push(changed(case, |case| drop(case.lines.drain(part))));
        }
        length = if length == 1 { 0 } else { length.div_ceil(2) };
    }
    cases
}

pub(super) fn renumbered(case: &Case, to: &dyn Fn(NodeIndex) -> Option<NodeIndex>) -> Case {
    let line = |line: &Line| {
        Some(Line {
            action: line.action.renumbered(to)?,
            ..*line
        })
    };
    let lines = case.lines.iter().filter_map(line).collect();
    Case {
        lines,
        ..case.clone()
    }
}

pub(super) fn without_node(case: &Case, gone: NodeIndex) -> Case {
    let to = |node| (node != gone).then(|| node - NodeIndex::from(node > gone));
    changed(&renumbered(case, &to), |case| case.nodes -= 1)
}

/// Returns the case with fewer nodes, simpler links, or without a line that sets up the room.
pub(super) fn simpler_rooms(case: &Case, subject: &Subject) -> Vec<Case> {
    let mut cases = Vec::new();
    for nodes in [2, 3, case.nodes / 2, case.nodes - case.nodes / 4] {
        if (2..case.nodes).contains(&nodes) {
            let fewer = renumbered(case, &|node| (node < nodes).then_some(node));
            cases.push(Case { nodes, ..fewer });
        }
    }
    if case.nodes > 2 {
        cases.extend(pair_alone(case));
        // In a large room the nodes that no line names are alike.
        let is_named = |node: &NodeIndex| without_node(case, *node).lines != case.lines;
        let nodes = (0..case.nodes)
            .rev()
            .filter(|node| *node == case.nodes - 1 || is_named(node));
        cases.extend(nodes.map(|node| without_node(case, node)));
        let last = without_node(case, case.nodes - 1);
        cases.extend((0..3).map(|topology| Case {
            topology,
            ..last.clone()
        }));
        // Fewer nodes may need the setting that this room does without.
        let sparse = subject
            .sparse
            .filter(|sparse| !case.settings.contains(sparse));
        cases.extend(sparse.map(|sparse| changed(&last, |case| case.settings.push(sparse))));
    }
    // A node that joins may do as one of the first.
    if let Some(index) = case
        .lines
        .iter()
        .position(|line| matches!(line.action, Action::Join(_)))
    {
        cases.push(changed(case, |case| {
            case.lines.remove(index);
            case.nodes += 1;
        }));
    }
    let simpler = 0..case.topology;
    cases.extend(simpler.map(|topology| Case {
        topology,
        ..case.clone()
    }));
    if case.seed != SEED {
        cases.push(changed(case, |case| case.seed = SEED));
    }
    if case
        .settings
        .iter()
        .any(|setting| Some(*setting) == subject.sparse)
    {
        cases.push(changed(case, |case| {
            case.settings
                .retain(|setting| Some(*setting) != subject.sparse);
        }));
    }
    cases
}

/// Returns the two nodes of the first link with faults as a room. Their news is there sooner, so it also has these faults from the start.
fn pair_alone(case: &Case) -> Vec<Case> {
    let link = case.lines.iter().find_map(|line| match line.action {
        Action::Messages(fault) => Some(<[NodeIndex; 2]>::from(fault.link)),
        _ => None,
    });
    let Some(link) = link else { return Vec::new() };
    let pair = Case {
        nodes: 2,
        topology: 0,
        ..renumbered(case, &|node| {
            link.iter()
                .position(|end| *end == node)
                .map(|place| place as NodeIndex)
        })
    };
    let from_the_start = changed(&pair, |case| {
        for line in &mut case.lines {
            if let Action::Messages(fault) = &mut line.action {
                (fault.first, fault.count) = (1, fault.first + fault.count - 1);
            }
        }
    });
    vec![pair, from_the_start]
}

/// Returns the case with the faults of one kind on a link as one line, which also hits the messages between them: for all links at once,
/// for each link, and for each two lines that follow each other on a link.
pub(super) fn merged_faults(case: &Case) -> Vec<Case> {
    let mut groups: Vec<Vec<MessageFault>> = Vec::new();
    for line in &case.lines {
        let Action::Messages(fault) = line.action else {
            continue;
        };
        let is_alike = |group: &&mut Vec<MessageFault>| {
            (group[0].link, discriminant(&group[0].fate)) == (fault.link, discriminant(&fault.fate))
        };
        match groups.iter_mut().find(is_alike) {
            Some(group) => group.push(fault),
            None => groups.push(vec![fault]),
        }
    }
    groups.retain(|group| group.len() > 1);
    groups
        .iter_mut()
        .for_each(|group| sort::sort_by_key(group, |fault| fault.first));
    let merge = |case: &mut Case, group: &[MessageFault]| {
        case.lines.retain(
            |line| !matches!(line.action, Action::Messages(fault) if group.contains(&fault)),
        );
        let both = |one: MessageFault, other: &MessageFault| MessageFault {
            count: one.count.max(other.first + other.count - one.first),
            fate: one.fate.max(other.fate),
            ..one
        };
        let action = Action::Messages(group[1..].iter().fold(group[0], both));
        case.lines.insert(0, Line { at: 0, action });
    };
    let mut cases = Vec::new();
    if groups.len() > 1 {
        cases.push(changed(case, |case| {
            groups.iter().for_each(|group| merge(case, group));
        }));
    }
    if case.lines.len() <= MERGES_UP_TO {
        let pairs = groups.iter().flat_map(|group| group.windows(2));
        let parts = groups.iter().map(Vec::as_slice).chain(pairs);
        cases.extend(parts.map(|part| changed(case, |case| merge(case, part))));
    }
    cases
}

/// Returns the case without two of its lines.
pub(super) fn without_pairs(case: &Case) -> Vec<Case> {
    let all = if case.lines.len() <= PAIRS_UP_TO {
        case.lines.len()
    } else {
        0
    };
    let pairs = (0..all).flat_map(|first| (first + 1..all).map(move |second| [second, first]));
    let without = |pair: [usize; 2]| {
        changed(case, |case| {
            for place in pair {
                case.lines.remove(place);
            }
        })
    };
    pairs.map(without).collect()
}

/// Returns the case with two lines that let the favourites change for a while, in place of many single changes.
pub(super) fn with_repick(case: &Case, round: u64) -> Vec<Case> {
    let is_book = |line: &&Line| matches!(line.action, Action::Book(..));
    let books: Vec<u64> = case
        .lines
        .iter()
        .filter(is_book)
        .map(|line| line.at)
        .collect();
    let [first, _, .., last] = books[..] else {
        return Vec::new();
    };
    let many = books.len() as u64;
    let periods = [(last - first) / many, round / 10, round / 2, round];
    let periods = periods.map(|every| every.next_multiple_of(100).max(100));
    let spans = periods
        .into_iter()
        .flat_map(|every| (0..4).map(move |more| (every, (many + more) * every)));
    let replaced = |(every, span)| {
        changed(case, |case| {
            case.lines.retain(|line| !is_book(&line));
            let repick = |(at, every)| Line {
                at,
                action: Action::Repick(every),
            };
            case.lines
                .extend([(first, every), (first + span, 0)].map(repick));
        })
    };
    spans.map(replaced).collect()
}

/// Returns the case with the last few of the favourites that have changed by themselves, of all nodes or of one, as single lines.
pub(super) fn without_repick(case: &Case, favourites: &[Line]) -> Vec<Case> {
    let is_repick = |line: &Line| matches!(line.action, Action::Repick(_));
    let mut cases = Vec::new();
    let owners = (0..case.nodes).map(Some).chain([None]);
    for owner in owners.filter(|_| case.lines.iter().any(is_repick)) {
        let is_of_owner = |line: &&Line| {
            owner
                .is_none_or(|node| matches!(line.action, Action::Book(reader, _) if reader == node))
        };
        for count in 1..=3 {
            cases.push(changed(case, |case| {
                case.lines
                    .retain(|line| !is_repick(line) && !matches!(line.action, Action::Book(..)));
                let last = favourites.iter().rev().filter(is_of_owner).take(count);
                case.lines.extend(last);
            }));
        }
    }
    cases
}

/// Returns the line that gives a node a new favourite at about that time.
pub(super) fn as_line(&(at, node): &(SimTime, NodeId)) -> Option<Line> {
    let (at, node) = (
        at.as_micros() / 1_000,
        NodeIndex::try_from(node.0.checked_sub(id(0).0)?).ok()?,
    );
    let action = Action::Book(node, at as usize % TITLES.len());
    Some(Line { at, action })
}

/// Returns the case with something earlier, shorter or rounder.
pub(super) fn smaller_numbers(case: &Case, round: u64) -> Vec<Case> {
    let smaller = |time: u64| {
        let rounded = [
            time / 2 / 1_000 * 1_000,
            time / 1_000 * 1_000,
            time / 500 * 500,
            time / 100 * 100,
        ];
        let earlier = [8 * round, round, 1_000].map(|by| time.saturating_sub(by));
        let all = [0].into_iter().chain(rounded).chain(earlier);
        all.filter(move |other| *other < time)
    };
    // Times and the numbers of messages depend on each other, so they shrink together first.
    let scaled = |by: u64| {
        let scale = |line: &mut Line| {
            line.at = (line.at / by).next_multiple_of(100).min(line.at);
            if let Action::Messages(fault) = &mut line.action {
                fault.first = fault.first.div_ceil(by);
                if let Fate::Delayed(delay) = &mut fault.fate {
                    *delay = (*delay / by).next_multiple_of(100).clamp(1, *delay);
                }
            }
        };
        changed(case, |case| case.lines.iter_mut().for_each(scale))
    };
    let mut cases = [8, 3, 2].map(scaled).to_vec();
    for (place, line) in case.lines.iter().enumerate() {
        let before = place.checked_sub(1).map_or(0, |place| case.lines[place].at);
        // Whole rounds keep the timers in step with the commands.
        let gap = (line.at - before) / round;
        for rounds in [gap, gap / 2, 1]
            .into_iter()
            .filter(|rounds| (1..=gap).contains(rounds))
        {
            let earlier = |line: &mut Line| line.at -= rounds * round;
            cases.push(changed(case, |case| {
                case.lines[place..].iter_mut().for_each(earlier);
            }));
        }
        let mut change = |at, action| {
            cases.push(changed(case, |case| {
                case.lines[place] = Line { at, action };
            }));
        };
        smaller(line.at).for_each(|at| change(at, line.action));
        let Action::Messages(fault) = line.action else {
            continue;
        };
        let mut change = |messages| change(line.at, Action::Messages(messages));
        for fewer in [fault.count - 1, fault.count / 2, 1] {
            if (1..fault.count).contains(&fewer) {
                let count = fault.count - fewer;
                change(MessageFault { count, ..fault });
                change(MessageFault {
                    count,
                    first: fault.first + fewer,
                    ..fault
                });
            }
        }
        for first in [1, fault.first / 2, fault.first - 1] {
            if (1..fault.first).contains(&first) {
                change(MessageFault { first, ..fault });
            }
        }
        if let Fate::Delayed(by) = fault.fate {
            for by in smaller(by).filter(|by| *by > 0) {
                change(MessageFault {
                    fate: Fate::Delayed(by),
                    ..fault
                });
            }
        }
    }
    cases
}

/// Returns the case without one of the user's settings. Its protocol stays, and so do the settings of a protocol in Rust, with which
/// its test runs every scenario.
pub(super) fn fewer_settings(case: &Case, subject: &Subject) -> Vec<Case> {
    let is_needed = |setting: usize| {
        subject.rust_protocol.is_some()
            || matches!(
                subject.settings[setting],
                Command::Protocol(_) | Command::Script { .. }
            )
    };
    let settings = case.settings.iter().filter(|setting| !is_needed(**setting));
    let without =
        |gone: &usize| changed(case, |case| case.settings.retain(|setting| setting != gone));
    settings.map(without).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_faults_of_a_link_are_merged_by_kind() {
        let line = |link, first, count, fate| Line {
            at: 0,
            action: Action::Messages(MessageFault {
                link,
                first,
                count,
                fate,
            }),
        };
        let case = Case {
            seed: SEED,
            settings: Vec::new(),
            topology: 0,
            nodes: 2,
            lines: vec![
                line((0, 1), 9, 2, Fate::Lost),
                line((1, 0), 1, 8, Fate::Delayed(50)),
                line((0, 1), 5, 1, Fate::Duplicated),
                line((0, 1), 2, 3, Fate::Lost),
                line((1, 0), 3, 1, Fate::Delayed(70)),
            ],
            end: 0,
        };
        let merged = [
            line((1, 0), 1, 8, Fate::Delayed(70)),
            line((0, 1), 2, 9, Fate::Lost),
            line((0, 1), 5, 1, Fate::Duplicated),
        ];
        assert_eq!(merged_faults(&case)[0].lines, merged);
    }
}
