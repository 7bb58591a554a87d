//! Shrinking: the search for a smaller case that still fails.
//!
//! It takes lines and nodes away as long as that works. That ends where any single change hides the bug, as by shifting all messages
//! after it, so it also tries smaller cases with random changes, within a budget. Last it makes numbers and times small and round.

use std::collections::BTreeSet;

use super::case::{Action, Case, Fate, Line, MessageFault, NodeIndex, id};
use super::faults::{Fault, Faults};
use super::generator::Draws;
use super::report::BugKind;
use super::subject::Subject;
use super::trial::{Failure, Patience, Plan, Trial, Verdict};
use crate::base::rng::Seed;
use crate::scenario::file::SEED;
use mutation::mutated;
use smaller::{
    as_line, fewer_lines, fewer_settings, merged_faults, simpler_rooms, smaller_numbers,
    with_repick, without_pairs, without_repick,
};

mod mutation;
mod smaller;

/// The effort of a run is its work and this much.
const RUN_EFFORT: u64 = 500;
/// The effort for random changes since the last success: for each line and node that could go, up to so many. And their effort in all.
const MUTATION_EFFORT: u64 = 1_200_000;
const MUTATION_PARTS_MAX: usize = 6;
const MUTATION_EFFORT_MAX: u64 = 10_000_000;
/// After this effort a case only loses lines and nodes.
const EFFORT_MAX: u64 = 15_000_000;
/// How much longer runs wait for agreement after a small case has turned out to be only slow. At the most, they wait until it is certain.
const PATIENCE_FACTOR: u64 = 4;
const PATIENCE_MAX: u64 = 1_000_000;

/// The kinds of smaller cases, in the order in which they are tried. After a success it begins again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Pass {
    Merges,
    Lines,
    Room,
    Pairs,
    Mutations,
    Numbers,
    Settings,
}

const PASSES: [Pass; 7] = [
    Pass::Merges,
    Pass::Lines,
    Pass::Room,
    Pass::Pairs,
    Pass::Mutations,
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
    /// How many times longer than usual a run waits for agreement.
    patience: u64,
    /// The new favourites in the run of the best case.
    favourites: Vec<Line>,
    /// The index of the next pass, and the candidates that are left of the one before it, the next one last.
    pass: usize,
    candidates: Vec<Case>,
    seen: BTreeSet<Case>,
    draws: Draws,
    /// The effort of random changes: since the last success, and in all.
    luck: (u64, u64),
    /// The effort of all runs.
    effort: u64,
    /// The case that is running, and whether this is the final check of the best.
    current: (Case, Trial, bool),
}

/// Returns what makes a case large, the most important first.
fn size(case: &Case) -> (NodeIndex, usize, u64, usize, u64) {
    let (mut length, mut messages, mut numbers) = (case.length(), 0, 0);
    for line in &case.lines {
        numbers += line.at;
        match line.action {
            Action::Messages(fault) => {
                messages += fault.count;
                numbers += fault.first;
                if let Fate::Delayed(by) = fault.fate {
                    numbers += by;
                }
            }
            // Two single favourites are easier to follow.
            Action::Repick(1..) => (length, messages) = (length + 1, messages + 1),
            _ => {}
        }
    }
    (case.nodes, length, messages, case.topology, numbers)
}

impl Shrinker {
    pub(super) fn new(subject: &Subject, faults: Faults, case: Case) -> Self {
        let trial = Trial::new(subject, case.plan(subject), Patience::Short(1));
        Self {
            subject: subject.clone(),
            faults: faults.kinds().collect(),
            original: case.clone(),
            best: None,
            patience: 1,
            favourites: Vec::new(),
            pass: 0,
            candidates: Vec::new(),
            seen: BTreeSet::new(),
            draws: Draws::new(Seed(0), 0),
            luck: (0, 0),
            effort: 0,
            current: (case, trial, false),
        }
    }

    /// Takes a short step. At the end it returns the smallest case, or `None` if the case does not fail again.
    pub(super) fn advance(&mut self) -> Option<Option<(Plan, Failure)>> {
        let (case, trial, is_final) = &mut self.current;
        let verdict = trial.advance()?;
        let pass = self.pass.checked_sub(1).map(|at| PASSES[at]);
        let effort = RUN_EFFORT + trial.room.work();
        self.effort += effort;
        if pass == Some(Pass::Mutations) {
            self.luck = (self.luck.0 + effort, self.luck.1 + effort);
        }
        match verdict {
            Verdict::Failed(failure) if *is_final => {
                let case = trimmed(case, trial, &failure);
                return Some(Some((case.plan(&self.subject), failure)));
            }
            Verdict::Failed(failure) => {
                let case = trimmed(case, trial, &failure);
                let favourites = trial.favourites.iter().filter_map(as_line).collect();
                if self.consider(case, failure.kind, pass) {
                    self.favourites = favourites;
                }
            }
            _ if *is_final && self.patience < PATIENCE_MAX => {
                // The protocol is slow as well as wrong, and the small case shows only that.
                (self.patience, self.best) = (self.patience * PATIENCE_FACTOR, None);
                (self.luck, self.effort) = ((0, 0), self.effort / 2);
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
            Patience::Short(self.patience)
        };
        let trial = Trial::new(&self.subject, case.plan(&self.subject), patience);
        self.current = (case, trial, is_final);
    }

    /// Keeps a case that has failed if it is the smallest so far. Returns whether it is.
    fn consider(&mut self, case: Case, kind: BugKind, pass: Option<Pass>) -> bool {
        if let Some((best, best_kind)) = &self.best {
            // Without a setting of the user's, another kind of bug may be one that the user does not have.
            if size(&case) >= size(best) || pass == Some(Pass::Settings) && kind != *best_kind {
                return false;
            }
            if (case.nodes, case.length()) < (best.nodes, best.length()) {
                self.luck.0 = 0;
            }
        }
        self.best = Some((case, kind));
        self.pass = 0;
        self.candidates.clear();
        true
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
            let is_lucky = self.pass > 0 && PASSES[self.pass - 1] == Pass::Mutations;
            let parts = (best.length() + usize::from(best.nodes)).saturating_sub(4);
            let effort = MUTATION_EFFORT * parts.min(MUTATION_PARTS_MAX) as u64;
            let is_spent = self.effort > EFFORT_MAX;
            if is_lucky && !is_spent && self.luck.0 < effort && self.luck.1 < MUTATION_EFFORT_MAX {
                // A draw that was tried before costs something too, so that this ends.
                self.luck.0 += RUN_EFFORT / 2;
                let lucky = mutated(
                    self.best.as_ref()?,
                    &self.subject,
                    &self.faults,
                    &mut self.draws,
                );
                self.candidates.extend(lucky);
                continue;
            }
            self.candidates = match PASSES.get(self.pass)? {
                Pass::Pairs | Pass::Numbers if is_spent => Vec::new(),
                Pass::Merges => merged_faults(best),
                Pass::Lines => fewer_lines(best),
                Pass::Room => simpler_rooms(best, &self.subject),
                Pass::Pairs => [
                    without_pairs(best),
                    with_repick(best, self.subject.round),
                    without_repick(best, &self.favourites),
                ]
                .concat(),
                Pass::Mutations => Vec::new(),
                Pass::Numbers => smaller_numbers(best, self.subject.round),
                Pass::Settings => fewer_settings(best, &self.subject),
            };
            self.candidates.reverse();
            self.pass += 1;
        }
    }
}

/// Returns a case that has failed without the lines that had no effect, and with the end of its failure.
fn trimmed(case: &Case, trial: &Trial, failure: &Failure) -> Case {
    let before = case.length() + 1 - case.lines.len() - usize::from(case.seed != SEED);
    let times = trial
        .plan
        .commands
        .iter()
        .map(|(at, _)| at.as_micros() / 1_000);
    let given = trial.accepted.iter().zip(times).skip(before);
    let at = failure.at.as_micros().div_ceil(1_000);
    let effective = |(line, (is_accepted, given_at)): (&Line, (&bool, u64))| {
        let mut line = Line {
            at: given_at,
            ..*line
        };
        if let Action::Messages(fault) = &mut line.action {
            let sent = trial
                .room
                .network()
                .sent_on((id(fault.link.0), id(fault.link.1)));
            fault.count = fault.count.min((sent + 1).saturating_sub(fault.first));
        }
        let is_empty = matches!(line.action, Action::Messages(MessageFault { count: 0, .. }));
        (*is_accepted && !is_empty && line.at <= at).then_some(line)
    };
    Case {
        lines: case.lines.iter().zip(given).filter_map(effective).collect(),
        end: at.next_multiple_of(100).max(100),
        ..case.clone()
    }
}
