//! Shrinking: the search for a smaller case that still fails.
//!
//! It takes lines and nodes away as long as that works. That ends where any single change hides the bug, as by shifting all messages
//! after it, so it also tries smaller cases with random changes, within a budget. Last it makes numbers and times small and round.

use std::collections::BTreeSet;
use std::mem::discriminant;

use super::case::{Act, Case, Fate, Line, Messages, Who, id};
use super::faults::{Fault, Faults};
use super::generator::{Dice, Draft, drawn};
use super::report::BugKind;
use super::subject::Subject;
use super::trial::{Failure, Patience, Plan, Trial, Verdict};
use crate::base::rng::Seed;
use crate::command::Command;
use crate::scenario::file::SEED;

/// The effort of a run is its messages and this much.
const RUN_EFFORT: u64 = 100;
/// The effort for random changes since the last success: for each line and node that could go, up to so many. And the effort in all.
const LUCK_EFFORT: u64 = 20_000;
const LUCK_PARTS_MAX: usize = 6;
const LUCK_EFFORT_MAX: u64 = 400_000;
/// The most lines of a case of which pairs are tried.
const PAIRS_UP_TO: usize = 12;

/// The kinds of smaller cases, in the order in which they are tried. After a success it begins again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Pass {
    Lines,
    Room,
    Pairs,
    Luck,
    Numbers,
    Settings,
}

const PASSES: [Pass; 6] = [
    Pass::Lines,
    Pass::Room,
    Pass::Pairs,
    Pass::Luck,
    Pass::Numbers,
    Pass::Settings,
];

/// A shrinking in progress.
#[derive(Debug)]
pub(super) struct Shrinker {
    subject: Subject,
    faults: Vec<Fault>,
    original: Case,
    /// The smallest case that has failed, and its kind of bug.
    best: Option<(Case, BugKind)>,
    patience: Patience,
    /// The index of the next pass, and the candidates that are left of the one before it, the next one last.
    pass: usize,
    candidates: Vec<Case>,
    seen: BTreeSet<Case>,
    dice: Dice,
    /// The effort of random changes: since the last success, and in all.
    luck: (u64, u64),
    /// Whether the best case takes a script to its limits. Such runs are slow, so it only loses lines and nodes.
    is_costly: bool,
    /// The case that is running, and whether this is the final check of the best.
    current: (Case, Trial, bool),
}

/// Returns what makes a case large, the most important first.
fn size(case: &Case) -> (Who, usize, u64, usize, u64) {
    let (mut messages, mut numbers) = (0, 0);
    for line in &case.lines {
        numbers += line.at;
        match line.act {
            Act::Messages(own) => {
                messages += own.count;
                numbers += own.first;
                if let Fate::Delayed(by) = own.fate {
                    numbers += by;
                }
            }
            // Single favourites are easier to follow.
            Act::Repick(_) => messages += 1,
            _ => {}
        }
    }
    (case.nodes, case.length(), messages, case.topology, numbers)
}

impl Shrinker {
    pub(super) fn new(subject: &Subject, faults: Faults, case: Case) -> Self {
        let trial = Trial::new(subject, case.plan(subject), Patience::Short);
        Self {
            subject: subject.clone(),
            faults: faults.kinds().collect(),
            original: case.clone(),
            best: None,
            patience: Patience::Short,
            pass: 0,
            candidates: Vec::new(),
            seen: BTreeSet::new(),
            dice: Dice::new(Seed(0), 0),
            luck: (0, 0),
            is_costly: false,
            current: (case, trial, false),
        }
    }

    /// Takes a short step. At the end it returns the smallest case, or `None` if the case does not fail again.
    pub(super) fn go_on(&mut self) -> Option<Option<(Plan, Failure)>> {
        let (case, trial, is_final) = &mut self.current;
        let verdict = trial.go_on()?;
        let pass = self.pass.checked_sub(1).map(|at| PASSES[at]);
        if pass == Some(Pass::Luck) {
            let effort = RUN_EFFORT + trial.sent();
            self.luck = (self.luck.0 + effort, self.luck.1 + effort);
        }
        match verdict {
            Verdict::Failed(failure) if *is_final => {
                let case = trimmed(case, trial, &failure);
                return Some(Some((case.plan(&self.subject), failure)));
            }
            Verdict::Failed(failure) => {
                let case = trimmed(case, trial, &failure);
                let is_costly = trial.is_limit(&failure);
                self.consider(case, failure.kind, is_costly, pass);
            }
            _ if *is_final && self.patience == Patience::Short => {
                // The protocol is slow as well as wrong, and the small case shows only that.
                (self.patience, self.best) = (Patience::Full, None);
                self.seen.clear();
                self.start(self.original.clone(), false);
                return None;
            }
            _ if *is_final => return Some(None),
            _ => {}
        }
        let Some((best, _)) = self.best.clone() else {
            return Some(None);
        };
        match self.next(&best) {
            Some(case) => self.start(case, false),
            None => self.start(best, true),
        }
        None
    }

    fn start(&mut self, case: Case, is_final: bool) {
        let patience = if is_final {
            Patience::Full
        } else {
            self.patience
        };
        let trial = Trial::new(&self.subject, case.plan(&self.subject), patience);
        self.current = (case, trial, is_final);
    }

    /// Keeps a case that has failed if it is the smallest so far.
    fn consider(&mut self, case: Case, kind: BugKind, is_costly: bool, pass: Option<Pass>) {
        if let Some((best, own)) = &self.best {
            // Without a setting of the user's, another kind of bug may be one that the user does not have.
            if size(&case) >= size(best) || pass == Some(Pass::Settings) && kind != *own {
                return;
            }
            if (case.nodes, case.length()) < (best.nodes, best.length()) {
                self.luck.0 = 0;
            }
        }
        (self.best, self.is_costly) = (Some((case, kind)), is_costly);
        self.pass = 0;
        self.candidates.clear();
    }

    /// Returns the next case to try.
    fn next(&mut self, best: &Case) -> Option<Case> {
        loop {
            if let Some(mut case) = self.candidates.pop() {
                case.sort();
                if self.seen.insert(case.clone()) {
                    return Some(case);
                }
                continue;
            }
            let is_lucky = self.pass > 0 && PASSES[self.pass - 1] == Pass::Luck;
            let parts = (best.length() + usize::from(best.nodes)).saturating_sub(4);
            let effort = LUCK_EFFORT * parts.min(LUCK_PARTS_MAX) as u64;
            if is_lucky && !self.is_costly && self.luck.0 < effort && self.luck.1 < LUCK_EFFORT_MAX
            {
                // A draw that was tried before costs something too, so that this ends.
                self.luck.0 += RUN_EFFORT / 2;
                let lucky = self.by_luck(best);
                self.candidates.extend(lucky);
                continue;
            }
            self.candidates = match PASSES.get(self.pass)? {
                Pass::Pairs | Pass::Numbers if self.is_costly => Vec::new(),
                Pass::Lines => fewer_lines(best),
                Pass::Room => simpler_rooms(best, &self.subject),
                Pass::Pairs => {
                    [without_pairs(best), with_repick(best, self.subject.round)].concat()
                }
                Pass::Luck => Vec::new(),
                Pass::Numbers => smaller_numbers(best, self.subject.round),
                Pass::Settings => fewer_settings(best, &self.subject),
            };
            self.candidates.reverse();
            self.pass += 1;
        }
    }

    /// Returns a random case that may be smaller: a new one, or the best with random changes.
    fn by_luck(&mut self, best: &Case) -> Option<Case> {
        let (subject, dice) = (&self.subject, &mut self.dice);
        if best.nodes > 2 && dice.one_in(5) {
            let nodes = dice.between(2, u64::from(best.nodes) - 1) as Who;
            let nodes = dice.pick(&[nodes, best.nodes - 1]);
            return Some(drawn(subject, &self.faults, nodes, dice));
        }
        let mut case = best.clone();
        let last = case.lines.last().map_or(0, |line| line.at);
        case.end = match self.best {
            Some((_, BugKind::Disagreement)) => last + 4 * subject.round,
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
            .map(|_| dice.between(0, self.faults.len() as u64))
            .collect();
        let mut draft = Draft::of(subject, case, dice);
        for index in added {
            match self.faults.get(index as usize) {
                Some(fault) => draft.add_one(*fault),
                None => draft.add_favourite(),
            }
        }
        let case = draft.finish();
        // One that is as long may still lose a line that has no effect, or be simpler.
        let most = best.length() - usize::from(!dice.one_in(3)).min(best.length());
        (is_smaller || case.length() <= most).then_some(case)
    }
}

/// Returns a case that has failed without the lines that had no effect, and with the end of its failure.
fn trimmed(case: &Case, trial: &Trial, failure: &Failure) -> Case {
    let before = case.length() + 1 - case.lines.len() - usize::from(case.seed != SEED);
    let accepted = trial.accepted.iter().skip(before);
    let at = failure.at.as_micros().div_ceil(1_000);
    let effective = |(line, is_accepted): (&Line, &bool)| {
        let mut line = *line;
        if let Act::Messages(own) = &mut line.act {
            let sent = trial
                .room
                .network()
                .sent_on((id(own.link.0), id(own.link.1)));
            own.count = own.count.min((sent + 1).saturating_sub(own.first));
        }
        let is_empty = matches!(line.act, Act::Messages(Messages { count: 0, .. }));
        (*is_accepted && !is_empty && line.at <= at).then_some(line)
    };
    Case {
        lines: case
            .lines
            .iter()
            .zip(accepted)
            .filter_map(effective)
            .collect(),
        end: at.next_multiple_of(100).max(100),
        ..case.clone()
    }
}

fn with(case: &Case, change: impl FnOnce(&mut Case)) -> Case {
    let mut case = case.clone();
    change(&mut case);
    case
}

/// Returns the case without all its lines, without each half, each quarter and so on. Of a long case the finer ones are left for later.
fn fewer_lines(case: &Case) -> Vec<Case> {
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

fn moved(case: &Case, to: &dyn Fn(Who) -> Option<Who>) -> Case {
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

fn without_node(case: &Case, gone: Who) -> Case {
    let to = |node| (node != gone).then(|| node - Who::from(node > gone));
    with(&moved(case, &to), |case| case.nodes -= 1)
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

/// Returns the case with fewer nodes, simpler links, or without a line that sets up the room.
fn simpler_rooms(case: &Case, subject: &Subject) -> Vec<Case> {
    let mut cases = Vec::new();
    for nodes in [2, 3, case.nodes / 2, case.nodes - case.nodes / 4] {
        if (2..case.nodes).contains(&nodes) {
            let fewer = moved(case, &|node| (node < nodes).then_some(node));
            cases.push(Case { nodes, ..fewer });
        }
    }
    if case.nodes > 2 {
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

/// Returns the case without two of its lines, or with two faults of a link as one.
fn without_pairs(case: &Case) -> Vec<Case> {
    let (mut cases, all) = (Vec::new(), case.lines.len());
    for (first, second) in
        (0..all).flat_map(|first| (first + 1..all).map(move |second| (first, second)))
    {
        let without = || {
            with(case, |case| {
                case.lines.remove(second);
            })
        };
        if let (Act::Messages(one), Act::Messages(other)) =
            (case.lines[first].act, case.lines[second].act)
            && (one.link, discriminant(&one.fate)) == (other.link, discriminant(&other.fate))
        {
            let start = one.first.min(other.first);
            let both = Messages {
                first: start,
                count: (one.first + one.count).max(other.first + other.count) - start,
                fate: one.fate.max(other.fate),
                ..one
            };
            cases.push(with(&without(), |case| {
                case.lines[first].act = Act::Messages(both);
            }));
        }
        if all <= PAIRS_UP_TO {
            cases.push(with(&without(), |case| {
                case.lines.remove(first);
            }));
        }
    }
    cases
}

/// Returns the case with two lines that let the favourites change for a while, in place of many single changes.
fn with_repick(case: &Case, round: u64) -> Vec<Case> {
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

/// Returns the case with something earlier, shorter or rounder.
fn smaller_numbers(case: &Case, round: u64) -> Vec<Case> {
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

/// Returns the case without one of the user's settings. Its protocol stays.
fn fewer_settings(case: &Case, subject: &Subject) -> Vec<Case> {
    let is_needed = |setting: usize| {
        matches!(
            subject.settings[setting],
            Command::Protocol(_) | Command::Script { .. }
        )
    };
    let settings = case.settings.iter().filter(|setting| !is_needed(**setting));
    let without = |gone: &usize| with(case, |case| case.settings.retain(|own| own != gone));
    settings.map(without).collect()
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
