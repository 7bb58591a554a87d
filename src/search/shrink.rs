//! Shrinking: the search for a smaller case that still fails.
//!
//! It takes actions and nodes away as long as that works. That ends where any single change hides the bug, as by shifting all messages
//! after it, so it also tries smaller cases with random changes, within a budget. Then it makes numbers and times small and round.

use std::collections::BTreeSet;

use super::case::{
    Case, CaseAction, Interception, MessageFault, NodeIndex, TimedAction, join_count, node_id,
};
use super::faults::{FaultKind, Faults};
use super::generator::Draws;
use super::plan::Plan;
use super::report::BugKind;
use super::subject::{Patience, SearchSetup};
use super::trial::SearchRun;
use super::verdict::{Failure, Verdict};
use crate::base::rng::Seed;
use crate::protocol::Question;
use mutation::random_candidate;
use smaller::{
    favourite_action, fewer_actions, fewer_settings, simpler_rooms, smaller_numbers,
    with_merged_faults, with_repick, with_repick_as_favourites, without_two_actions,
};

mod mutation;
mod smaller;

/// The effort of a run is its work in the simulation plus this much.
const EFFORT_OVERHEAD_PER_RUN: u64 = 500;
/// The effort that random changes may take since the last success, for each part (an action or a node) that could go.
const MUTATION_EFFORT_PER_PART: u64 = 1_200_000;
/// More parts than these earn no more effort.
const MUTATION_PARTS_MAX: usize = 6;
/// The parts of the smallest case that is worth looking for: two nodes and two actions.
const PARTS_MIN: usize = 4;
/// The effort of all random changes together.
const MUTATION_EFFORT_MAX: u64 = 10_000_000;
/// After this effort it skips the costly passes: pairs of actions, random changes and numbers.
const COSTLY_PASSES_CUTOFF: u64 = 15_000_000;
/// How much longer runs wait for agreement after a small case has turned out to be only slow.
const PATIENCE_GROWTH: u64 = 4;
/// With this factor a run waits as long as with full patience, so there is no use in beginning again.
const PATIENCE_FACTOR_MAX: u64 = 1_000_000;

/// The kinds of smaller cases, in the order in which they are tried. After a success it begins again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Pass {
    MergeFaults,
    DropActions,
    SimplifyRoom,
    /// It drops two actions at once, or trades single favourites for `repick` and back.
    DropPairsOrTradeRepick,
    Mutate,
    ShrinkNumbers,
    DropSettings,
}

const PASSES: [Pass; 7] = [
    Pass::MergeFaults,
    Pass::DropActions,
    Pass::SimplifyRoom,
    Pass::DropPairsOrTradeRepick,
    Pass::Mutate,
    Pass::ShrinkNumbers,
    Pass::DropSettings,
];

/// A shrinking in progress.
#[derive(Debug)]
pub(super) struct Shrinker {
    subject: SearchSetup,
    fault_kinds: Vec<FaultKind>,
    original: Case,
    /// A case that is not random has no accidents for random changes to remove.
    is_random: bool,
    /// The smallest case that has failed so far.
    best: Option<FailedCase>,
    /// How many times longer than usual a run waits for agreement.
    patience_factor: u64,
    /// The index of the next pass.
    next_pass_index: usize,
    /// The candidates that are left of the current pass, the next one last.
    candidates: Vec<Case>,
    tried_cases: BTreeSet<Case>,
    draws: Draws,
    effort: Effort,
    attempt: Attempt,
}

/// A case that has failed.
#[derive(Debug)]
struct FailedCase {
    case: Case,
    kind: BugKind,
    /// The new favourites in its run, as actions.
    favourite_actions: Vec<TimedAction>,
}

/// The effort that runs have taken.
#[derive(Debug, Default)]
struct Effort {
    total: u64,
    on_mutations: u64,
    on_mutations_since_success: u64,
}

/// A case that is running.
#[derive(Debug)]
struct Attempt {
    case: Case,
    trial: SearchRun,
    /// Whether it is the last check of the best case, with full patience.
    is_final: bool,
}

/// The end of a shrinking.
#[derive(Debug)]
pub(super) enum ShrinkResult {
    Smallest(Plan, Failure),
    /// The case did not fail again.
    NotReproduced,
}

/// What makes a case large, the most important first.
#[derive(Default, PartialEq, Eq, PartialOrd, Ord)]
struct Size {
    node_count: NodeIndex,
    line_count: usize,
    intercepted_count: u64,
    topology_index: usize,
    /// The sum of its times and other numbers.
    sum_of_numbers: u64,
}

impl Size {
    fn of(case: &Case) -> Self {
        let mut size = Self {
            node_count: case.node_count + join_count(&case.actions),
            line_count: case.removable_line_count(),
            topology_index: case.topology_index,
            ..Self::default()
        };
        for timed in &case.actions {
            size.sum_of_numbers += timed.at_ms;
            match timed.action {
                CaseAction::Intercept(fault) => {
                    size.intercepted_count += fault.count;
                    size.sum_of_numbers += fault.first_ordinal;
                    if let Interception::Delayed(delay_ms) = fault.interception {
                        size.sum_of_numbers += delay_ms;
                    }
                }
                // A penalty: two single favourites are easier to follow.
                CaseAction::Repick(1..) => {
                    size.line_count += 1;
                    size.intercepted_count += 1;
                }
                _ => {}
            }
        }
        size
    }
}

impl Attempt {
    fn new(subject: &SearchSetup, case: Case, patience: Patience) -> Self {
        let mut trial = SearchRun::new(subject, case.plan(subject), patience);
        if patience == Patience::Full {
            trial.allow_overtime();
        }
        Self {
            trial,
            case,
            is_final: patience == Patience::Full,
        }
    }
}

impl Shrinker {
    pub(super) fn new(subject: &SearchSetup, faults: Faults, case: Case, is_random: bool) -> Self {
        Self {
            subject: subject.clone(),
            fault_kinds: faults.kinds().collect(),
            original: case.clone(),
            is_random,
            best: None,
            patience_factor: 1,
            next_pass_index: 0,
            candidates: Vec::new(),
            tried_cases: BTreeSet::new(),
            draws: Draws::new(Seed(0), 0),
            effort: Effort::default(),
            attempt: Attempt::new(subject, case, Patience::Short(1)),
        }
    }

    /// Takes a short step; returns the result once there is one.
    pub(super) fn advance(&mut self) -> Option<ShrinkResult> {
        let verdict = self.attempt.trial.advance()?;
        self.count_effort();
        let Attempt {
            case,
            trial,
            is_final,
        } = &self.attempt;
        match verdict {
            Verdict::Failed(failure) if *is_final => {
                let plan =
                    trimmed_to_failure(case, trial, &failure, &self.subject).plan(&self.subject);
                return Some(ShrinkResult::Smallest(plan, failure));
            }
            Verdict::Failed(failure) => self.keep_if_smaller(FailedCase {
                case: trimmed_to_failure(case, trial, &failure, &self.subject),
                kind: failure.kind(),
                favourite_actions: trial
                    .favourite_picks
                    .iter()
                    .filter_map(favourite_action)
                    .collect(),
            }),
            _ if *is_final && self.patience_factor < PATIENCE_FACTOR_MAX => {
                self.restart_with_more_patience();
                return None;
            }
            _ if *is_final => return Some(ShrinkResult::NotReproduced),
            _ => {}
        }
        let Some(best) = self.best.as_ref().map(|best| best.case.clone()) else {
            return Some(ShrinkResult::NotReproduced);
        };
        self.attempt = match self.next_candidate() {
            Some(case) => Attempt::new(&self.subject, case, Patience::Short(self.patience_factor)),
            None => Attempt::new(&self.subject, best, Patience::Full),
        };
        None
    }

    /// Returns the pass that has made the running case.
    fn current_pass(&self) -> Option<Pass> {
        self.next_pass_index
            .checked_sub(1)
            .map(|index| PASSES[index])
    }

    fn count_effort(&mut self) {
        let effort = EFFORT_OVERHEAD_PER_RUN + self.attempt.trial.room.work();
        self.effort.total += effort;
        if self.current_pass() == Some(Pass::Mutate) {
            self.effort.on_mutations += effort;
            self.effort.on_mutations_since_success += effort;
        }
    }

    /// Begins again with more patience: the protocol is slow as well as wrong, and the small case shows only that.
    fn restart_with_more_patience(&mut self) {
        self.patience_factor *= PATIENCE_GROWTH;
        self.best = None;
        // Half of the effort is forgiven, so that the costly passes get another chance.
        self.effort = Effort {
            total: self.effort.total / 2,
            ..Effort::default()
        };
        self.tried_cases.clear();
        self.attempt = Attempt::new(
            &self.subject,
            self.original.clone(),
            Patience::Short(self.patience_factor),
        );
    }

    fn keep_if_smaller(&mut self, candidate: FailedCase) {
        if let Some(best) = &self.best {
            // Without a setting of the user's, another kind of bug may be one that the user does not have.
            let is_other_bug =
                self.current_pass() == Some(Pass::DropSettings) && candidate.kind != best.kind;
            if Size::of(&candidate.case) >= Size::of(&best.case) || is_other_bug {
                return;
            }
            if (
                candidate.case.node_count,
                candidate.case.removable_line_count(),
            ) < (best.case.node_count, best.case.removable_line_count())
            {
                self.effort.on_mutations_since_success = 0;
            }
        }
        self.best = Some(candidate);
        self.next_pass_index = 0;
        self.candidates.clear();
    }

    /// Returns the next case to try.
    fn next_candidate(&mut self) -> Option<Case> {
        loop {
            while let Some(mut case) = self.candidates.pop() {
                case.sort_actions();
                let is_fair = match self.subject.question {
                    Some(Question::Members) => {
                        case.has_only_brief_message_faults(self.subject.round_ms)
                    }
                    Some(Question::Leader) => case.keeps_majority(),
                    _ => true,
                };
                let is_endless =
                    case.ends_with_loss() && !self.best.as_ref()?.case.ends_with_loss();
                if is_fair && !is_endless && self.tried_cases.insert(case.clone()) {
                    return Some(case);
                }
            }
            let best = self.best.as_ref()?;
            if self.current_pass() == Some(Pass::Mutate) && self.may_mutate(&best.case) {
                // A draw that was tried before costs something too, so that this ends.
                self.effort.on_mutations_since_success += EFFORT_OVERHEAD_PER_RUN / 2;
                self.candidates.extend(random_candidate(
                    &best.case,
                    best.kind,
                    &self.subject,
                    &self.fault_kinds,
                    &mut self.draws,
                ));
            } else {
                self.candidates = self.candidates_of(*PASSES.get(self.next_pass_index)?, best);
                self.candidates.reverse();
                self.next_pass_index += 1;
            }
        }
    }

    fn may_mutate(&self, best: &Case) -> bool {
        let excess_part_count =
            (best.removable_line_count() + usize::from(best.node_count)).saturating_sub(PARTS_MIN);
        self.is_random
            && self.effort.total <= COSTLY_PASSES_CUTOFF
            && self.effort.on_mutations < MUTATION_EFFORT_MAX
            && self.effort.on_mutations_since_success
                < MUTATION_EFFORT_PER_PART * excess_part_count.min(MUTATION_PARTS_MAX) as u64
    }

    fn candidates_of(
        &self,
        pass: Pass,
        FailedCase {
            case,
            favourite_actions,
            ..
        }: &FailedCase,
    ) -> Vec<Case> {
        let round_ms = self.subject.round_ms;
        match pass {
            Pass::DropPairsOrTradeRepick | Pass::ShrinkNumbers
                if self.effort.total > COSTLY_PASSES_CUTOFF =>
            {
                Vec::new()
            }
            Pass::MergeFaults => with_merged_faults(case),
            Pass::DropActions => fewer_actions(case),
            Pass::SimplifyRoom => simpler_rooms(case, &self.subject),
            Pass::DropPairsOrTradeRepick => [
                without_two_actions(case),
                with_repick(case, round_ms),
                with_repick_as_favourites(case, favourite_actions),
            ]
            .concat(),
            // They are drawn one at a time.
            Pass::Mutate => Vec::new(),
            Pass::ShrinkNumbers => smaller_numbers(case, round_ms),
            Pass::DropSettings => fewer_settings(case, &self.subject),
        }
    }
}

/// Returns what a failed run has used of its case: the actions that had an effect, with their real times and counts, up to the failure.
fn trimmed_to_failure(
    case: &Case,
    trial: &SearchRun,
    failure: &Failure,
    subject: &SearchSetup,
) -> Case {
    let failed_at_ms = failure.at.as_micros().div_ceil(1_000);
    let mut command_index = trial.plan.commands.len();
    let mut actions = Vec::new();
    for (index, timed) in case.actions.iter().enumerate().rev() {
        command_index -= case.commands_of(index, subject).len();
        let (given_at, _) = &trial.plan.commands[command_index];
        let mut timed = TimedAction {
            at_ms: given_at.as_micros() / 1_000,
            ..*timed
        };
        if let CaseAction::Intercept(fault) = &mut timed.action {
            let (from, to) = fault.link;
            let sent_count = trial.room.network().sent_on((node_id(from), node_id(to)));
            fault.count = fault
                .count
                .min((sent_count + 1).saturating_sub(fault.first_ordinal));
        }
        let hits_nothing = matches!(
            timed.action,
            CaseAction::Intercept(MessageFault { count: 0, .. })
        );
        if trial.command_acceptances.get(command_index) == Some(&true)
            && !hits_nothing
            && timed.at_ms <= failed_at_ms
        {
            actions.push(timed);
        }
    }
    actions.reverse();
    Case {
        actions,
        earliest_end_ms: failed_at_ms.next_multiple_of(100).max(100),
        ..case.clone()
    }
}
