//! Shrinking: the search for a smaller case that still fails.
//!
//! It takes lines and nodes away as long as that works. That ends where any single change hides the bug, as by shifting all messages
//! after it, so it also tries smaller cases with random changes, within a budget. Last it makes numbers and times small and round.

use std::collections::BTreeSet;

use super::case::{Action, Case, Fate, Line, MessageFault, NodeIndex, id, join_count};
use super::faults::{Fault, Faults};
use super::generator::Draws;
use super::plan::Plan;
use super::report::BugKind;
use super::subject::Subject;
use super::trial::{Patience, Trial};
use super::verdict::{Failure, Verdict};
use crate::base::rng::Seed;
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
    best: Option<Best>,
    /// How many times longer than usual a run waits for agreement.
    patience: u64,
    /// The index of the next pass, and the candidates that are left of the one before it, the next one last.
    next_pass: usize,
    candidates: Vec<Case>,
    seen: BTreeSet<Case>,
    draws: Draws,
    effort: Effort,
    current: Attempt,
}

/// The smallest case that has failed.
#[derive(Debug)]
struct Best {
    case: Case,
    kind: BugKind,
    /// The new favourites in its run.
    favourites: Vec<Line>,
}

/// The effort that runs have taken.
#[derive(Debug, Default)]
struct Effort {
    total: u64,
    of_mutations: u64,
    of_mutations_since_success: u64,
}

/// A case that is running.
#[derive(Debug)]
struct Attempt {
    case: Case,
    trial: Trial,
    /// Whether it is the last check of the best case, with full patience.
    is_final: bool,
}

/// The end of a shrinking.
#[derive(Debug)]
pub(super) enum Shrunk {
    Smallest(Plan, Failure),
    /// The case did not fail again.
    NotRepeated,
}

/// What makes a case large, the most important first.
#[derive(Default, PartialEq, Eq, PartialOrd, Ord)]
struct Size {
    nodes: NodeIndex,
    lines: usize,
    messages: u64,
    topology: usize,
    /// The sum of its times and other numbers.
    numbers: u64,
}

impl Size {
    fn of(case: &Case) -> Self {
        let mut size = Self {
            nodes: case.nodes + join_count(&case.lines),
            lines: case.length(),
            topology: case.topology,
            ..Self::default()
        };
        for line in &case.lines {
            size.numbers += line.at;
            match line.action {
                Action::Messages(fault) => {
                    size.messages += fault.count;
                    size.numbers += fault.first;
                    if let Fate::Delayed(by) = fault.fate {
                        size.numbers += by;
                    }
                }
                // Two single favourites are easier to follow.
                Action::Repick(1..) => {
                    (size.lines, size.messages) = (size.lines + 1, size.messages + 1);
                }
                _ => {}
            }
        }
        size
    }
}

impl Attempt {
    fn new(subject: &Subject, case: Case, patience: Patience) -> Self {
        Self {
            trial: Trial::new(subject, case.plan(subject), patience),
            case,
            is_final: patience == Patience::Full,
        }
    }
}

impl Shrinker {
    pub(super) fn new(subject: &Subject, faults: Faults, case: Case) -> Self {
        Self {
            subject: subject.clone(),
            faults: faults.kinds().collect(),
            original: case.clone(),
            best: None,
            patience: 1,
            next_pass: 0,
            candidates: Vec::new(),
            seen: BTreeSet::new(),
            draws: Draws::new(Seed(0), 0),
            effort: Effort::default(),
            current: Attempt::new(subject, case, Patience::Short(1)),
        }
    }

    /// Takes a short step; returns the result once there is one.
    pub(super) fn advance(&mut self) -> Option<Shrunk> {
        let verdict = self.current.trial.advance()?;
        self.count_effort();
        let Attempt {
            case,
            trial,
            is_final,
        } = &self.current;
        match verdict {
            Verdict::Failed(failure) if *is_final => {
                let plan = trimmed(case, trial, &failure, &self.subject).plan(&self.subject);
                return Some(Shrunk::Smallest(plan, failure));
            }
            Verdict::Failed(failure) => self.keep_if_smaller(Best {
                case: trimmed(case, trial, &failure, &self.subject),
                kind: failure.kind(),
                favourites: trial.favourites.iter().filter_map(as_line).collect(),
            }),
            _ if *is_final && self.patience < PATIENCE_MAX => {
                self.begin_again();
                return None;
            }
            _ if *is_final => return Some(Shrunk::NotRepeated),
            _ => {}
        }
        let Some(best) = self.best.as_ref().map(|best| best.case.clone()) else {
            return Some(Shrunk::NotRepeated);
        };
        self.current = match self.next_candidate() {
            Some(case) => Attempt::new(&self.subject, case, Patience::Short(self.patience)),
            None => Attempt::new(&self.subject, best, Patience::Full),
        };
        None
    }

    /// Returns the pass that has made the running case.
    fn pass(&self) -> Option<Pass> {
        self.next_pass.checked_sub(1).map(|index| PASSES[index])
    }

    fn count_effort(&mut self) {
        let effort = RUN_EFFORT + self.current.trial.room.work();
        self.effort.total += effort;
        if self.pass() == Some(Pass::Mutations) {
            self.effort.of_mutations += effort;
            self.effort.of_mutations_since_success += effort;
        }
    }

    /// Begins again with more patience: the protocol is slow as well as wrong, and the small case shows only that.
    fn begin_again(&mut self) {
        (self.patience, self.best) = (self.patience * PATIENCE_FACTOR, None);
        self.effort = Effort {
            total: self.effort.total / 2,
            ..Effort::default()
        };
        self.seen.clear();
        self.current = Attempt::new(
            &self.subject,
            self.original.clone(),
            Patience::Short(self.patience),
        );
    }

    fn keep_if_smaller(&mut self, failed: Best) {
        if let Some(best) = &self.best {
            // Without a setting of the user's, another kind of bug may be one that the user does not have.
            let is_other_bug = self.pass() == Some(Pass::Settings) && failed.kind != best.kind;
            if Size::of(&failed.case) >= Size::of(&best.case) || is_other_bug {
                return;
            }
            if (failed.case.nodes, failed.case.length()) < (best.case.nodes, best.case.length()) {
                self.effort.of_mutations_since_success = 0;
            }
        }
        self.best = Some(failed);
        self.next_pass = 0;
        self.candidates.clear();
    }

    /// Returns the next case to try.
    fn next_candidate(&mut self) -> Option<Case> {
        loop {
            while let Some(mut case) = self.candidates.pop() {
                case.sort();
                let is_fair = !self.subject.is_about_members()
                    || case.has_only_brief_faults(self.subject.round_ms);
                if is_fair && self.seen.insert(case.clone()) {
                    return Some(case);
                }
            }
            let best = self.best.as_ref()?;
            if self.pass() == Some(Pass::Mutations) && self.may_mutate(&best.case) {
                // A draw that was tried before costs something too, so that this ends.
                self.effort.of_mutations_since_success += RUN_EFFORT / 2;
                self.candidates.extend(mutated(
                    &best.case,
                    best.kind,
                    &self.subject,
                    &self.faults,
                    &mut self.draws,
                ));
            } else {
                self.candidates = self.candidates_of(*PASSES.get(self.next_pass)?, best);
                self.candidates.reverse();
                self.next_pass += 1;
            }
        }
    }

    fn may_mutate(&self, best: &Case) -> bool {
        let parts = (best.length() + usize::from(best.nodes)).saturating_sub(4);
        self.effort.total <= EFFORT_MAX
            && self.effort.of_mutations < MUTATION_EFFORT_MAX
            && self.effort.of_mutations_since_success
                < MUTATION_EFFORT * parts.min(MUTATION_PARTS_MAX) as u64
    }

    fn candidates_of(
        &self,
        pass: Pass,
        Best {
            case, favourites, ..
        }: &Best,
    ) -> Vec<Case> {
        let round_ms = self.subject.round_ms;
        match pass {
            Pass::Pairs | Pass::Numbers if self.effort.total > EFFORT_MAX => Vec::new(),
            Pass::Merges => merged_faults(case),
            Pass::Lines => fewer_lines(case),
            Pass::Room => simpler_rooms(case, &self.subject),
            Pass::Pairs => [
                without_pairs(case),
                with_repick(case, round_ms),
                without_repick(case, favourites),
            ]
            .concat(),
            // They are drawn one at a time.
            Pass::Mutations => Vec::new(),
            Pass::Numbers => smaller_numbers(case, round_ms),
            Pass::Settings => fewer_settings(case, &self.subject),
        }
    }
}

/// Returns a case that has failed without the lines that had no effect, and with the end of its failure.
fn trimmed(case: &Case, trial: &Trial, failure: &Failure, subject: &Subject) -> Case {
    let failed_at = failure.at.as_micros().div_ceil(1_000);
    let mut command = trial.plan.commands.len();
    let mut lines = Vec::new();
    for (index, line) in case.lines.iter().enumerate().rev() {
        command -= case.commands_of(index, subject).len();
        let (given_at, _) = &trial.plan.commands[command];
        let mut line = Line {
            at: given_at.as_micros() / 1_000,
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
        if trial.accepted.get(command) == Some(&true) && !is_empty && line.at <= failed_at {
            lines.push(line);
        }
    }
    lines.reverse();
    Case {
        lines,
        end: failed_at.next_multiple_of(100).max(100),
        ..case.clone()
    }
}
