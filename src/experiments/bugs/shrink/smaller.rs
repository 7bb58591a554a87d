//! The cases that are a little smaller than a given one, by kind.

use std::mem::discriminant;

use crate::base::sort;
use crate::base::time::SimTime;
use crate::command::Command;
use crate::experiments::bugs::case::{Act, Case, Fate, Line, Messages, TITLES, Who, id};
use crate::experiments::bugs::subject::Subject;
use crate::message::NodeId;
use crate::scenario::file::SEED;

/// The most lines of a case of which pairs are left out, and of one in which the faults of single links are merged.
const PAIRS_UP_TO: usize = 12;
const MERGES_UP_TO: usize = 30;

fn with(case: &Case, change: impl FnOnce(&mut Case)) -> Case {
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
            cases.push(with(case, |case| drop(case.lines.drain(part))));
        }
        length = if length == 1 { 0 } else { length.div_ceil(2) };
    }
    cases
}

pub(super) fn moved(case: &Case, to: &dyn Fn(Who) -> Option<Who>) -> Case {
    let line = |line: &Line| {
        Some(Line {
            act: line.act.moved(to)?,
            ..*line
        })
    };
    let lines = case.lines.iter().filter_map(line).collect();
    Case {
        lines,
        ..case.clone()
    }
}

pub(super) fn without_node(case: &Case, gone: Who) -> Case {
    let to = |node| (node != gone).then(|| node - Who::from(node > gone));
    with(&moved(case, &to), |case| case.nodes -= 1)
}

/// Returns the case with fewer nodes, simpler links, or without a line that sets up the room.
pub(super) fn simpler_rooms(case: &Case, subject: &Subject) -> Vec<Case> {
    let mut cases = Vec::new();
    for nodes in [2, 3, case.nodes / 2, case.nodes - case.nodes / 4] {
        if (2..case.nodes).contains(&nodes) {
            let fewer = moved(case, &|node| (node < nodes).then_some(node));
            cases.push(Case { nodes, ..fewer });
        }
    }
    if case.nodes > 2 {
        cases.extend(pair_alone(case));
        // In a large room the nodes that no line names are alike.
        let is_named = |node: &Who| without_node(case, *node).lines != case.lines;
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
        cases.extend(sparse.map(|sparse| with(&last, |case| case.settings.push(sparse))));
    }
    let simpler = 0..case.topology;
    cases.extend(simpler.map(|topology| Case {
        topology,
        ..case.clone()
    }));
    if case.seed != SEED {
        cases.push(with(case, |case| case.seed = SEED));
    }
    if case.settings.iter().any(|own| Some(*own) == subject.sparse) {
        cases.push(with(case, |case| {
            case.settings.retain(|own| Some(*own) != subject.sparse);
        }));
    }
    cases
}

/// Returns the two nodes of the first link with faults as a room. Their news is there sooner, so it also has these faults from the start.
fn pair_alone(case: &Case) -> Vec<Case> {
    let link = case.lines.iter().find_map(|line| match line.act {
        Act::Messages(own) => Some(<[Who; 2]>::from(own.link)),
        _ => None,
    });
    let Some(link) = link else { return Vec::new() };
    let pair = Case {
        nodes: 2,
        topology: 0,
        ..moved(case, &|node| {
            link.iter()
                .position(|own| *own == node)
                .map(|place| place as Who)
        })
    };
    let from_the_start = with(&pair, |case| {
        for line in &mut case.lines {
            if let Act::Messages(own) = &mut line.act {
                (own.first, own.count) = (1, own.first + own.count - 1);
            }
        }
    });
    vec![pair, from_the_start]
}

/// Returns the case with the faults of one kind on a link as one line, which also hits the messages between them: for all links at once,
/// for each link, and for each two lines that follow each other on a link.
pub(super) fn merged_faults(case: &Case) -> Vec<Case> {
    let mut groups: Vec<Vec<Messages>> = Vec::new();
    for line in &case.lines {
        let Act::Messages(own) = line.act else {
            continue;
        };
        let is_alike = |group: &&mut Vec<Messages>| {
            (group[0].link, discriminant(&group[0].fate)) == (own.link, discriminant(&own.fate))
        };
        match groups.iter_mut().find(is_alike) {
            Some(group) => group.push(own),
            None => groups.push(vec![own]),
        }
    }
    groups.retain(|group| group.len() > 1);
    groups
        .iter_mut()
        .for_each(|group| sort::sort_by_key(group, |own| own.first));
    let merge = |case: &mut Case, group: &[Messages]| {
        case.lines
            .retain(|line| !matches!(line.act, Act::Messages(own) if group.contains(&own)));
        let both = |one: Messages, other: &Messages| Messages {
            count: one.count.max(other.first + other.count - one.first),
            fate: one.fate.max(other.fate),
            ..one
        };
        let act = Act::Messages(group[1..].iter().fold(group[0], both));
        case.lines.insert(0, Line { at: 0, act });
    };
    let mut cases = Vec::new();
    if groups.len() > 1 {
        cases.push(with(case, |case| {
            groups.iter().for_each(|group| merge(case, group));
        }));
    }
    if case.lines.len() <= MERGES_UP_TO {
        let pairs = groups.iter().flat_map(|group| group.windows(2));
        let parts = groups.iter().map(Vec::as_slice).chain(pairs);
        cases.extend(parts.map(|part| with(case, |case| merge(case, part))));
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
        with(case, |case| {
            for place in pair {
                case.lines.remove(place);
            }
        })
    };
    pairs.map(without).collect()
}

/// Returns the case with two lines that let the favourites change for a while, in place of many single changes.
pub(super) fn with_repick(case: &Case, round: u64) -> Vec<Case> {
    let is_book = |line: &&Line| matches!(line.act, Act::Book(..));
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
        with(case, |case| {
            case.lines.retain(|line| !is_book(&line));
            let repick = |(at, every)| Line {
                at,
                act: Act::Repick(every),
            };
            case.lines
                .extend([(first, every), (first + span, 0)].map(repick));
        })
    };
    spans.map(replaced).collect()
}

/// Returns the case with the last few of the favourites that have changed by themselves, of all nodes or of one, as single lines.
pub(super) fn without_repick(case: &Case, favourites: &[Line]) -> Vec<Case> {
    let is_repick = |line: &Line| matches!(line.act, Act::Repick(_));
    let mut cases = Vec::new();
    let owners = (0..case.nodes).map(Some).chain([None]);
    for owner in owners.filter(|_| case.lines.iter().any(is_repick)) {
        let is_own = |line: &&Line| {
            owner.is_none_or(|node| matches!(line.act, Act::Book(own, _) if own == node))
        };
        for count in 1..=3 {
            cases.push(with(case, |case| {
                case.lines
                    .retain(|line| !is_repick(line) && !matches!(line.act, Act::Book(..)));
                let last = favourites.iter().rev().filter(is_own).take(count);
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
        Who::try_from(node.0.checked_sub(id(0).0)?).ok()?,
    );
    let act = Act::Book(node, at as usize % TITLES.len());
    Some(Line { at, act })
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
            if let Act::Messages(own) = &mut line.act {
                own.first = own.first.div_ceil(by);
                if let Fate::Delayed(delay) = &mut own.fate {
                    *delay = (*delay / by).next_multiple_of(100).clamp(1, *delay);
                }
            }
        };
        with(case, |case| case.lines.iter_mut().for_each(scale))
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
            cases.push(with(case, |case| {
                case.lines[place..].iter_mut().for_each(earlier);
            }));
        }
        let mut change =
            |at, act| cases.push(with(case, |case| case.lines[place] = Line { at, act }));
        smaller(line.at).for_each(|at| change(at, line.act));
        let Act::Messages(own) = line.act else {
            continue;
        };
        let mut change = |messages| change(line.at, Act::Messages(messages));
        for fewer in [own.count - 1, own.count / 2, 1] {
            if (1..own.count).contains(&fewer) {
                let count = own.count - fewer;
                change(Messages { count, ..own });
                change(Messages {
                    count,
                    first: own.first + fewer,
                    ..own
                });
            }
        }
        for first in [1, own.first / 2, own.first - 1] {
            if (1..own.first).contains(&first) {
                change(Messages { first, ..own });
            }
        }
        if let Fate::Delayed(by) = own.fate {
            for by in smaller(by).filter(|by| *by > 0) {
                change(Messages {
                    fate: Fate::Delayed(by),
                    ..own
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
        subject.own.is_some()
            || matches!(
                subject.settings[setting],
                Command::Protocol(_) | Command::Script { .. }
            )
    };
    let settings = case.settings.iter().filter(|setting| !is_needed(**setting));
    let without = |gone: &usize| with(case, |case| case.settings.retain(|own| own != gone));
    settings.map(without).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_faults_of_a_link_are_merged_by_kind() {
        let line = |link, first, count, fate| Line {
            at: 0,
            act: Act::Messages(Messages {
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
