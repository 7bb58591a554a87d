//! Forks of a failed run with one small change: a condition has the other result, a field keeps its value, or a message is lost.
//!
//! A change that makes the bug go away may show its cause; the caller says which changes can. For conditions this is predicate
//! switching, \[Zhang2006\].

use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};

use super::plan::Plan;
use super::replay::Replay;
use super::subject::SearchSetup;
use crate::base::time::{SimTime, Span};
use crate::command::{Command, MessageAction};
use crate::protocol::script::ConditionResult;
use crate::runs::room::Room;

/// The rounds after the faults for which a fork runs.
const FORK_ROUNDS: u64 = 8;
/// The work of all forks together.
const ALL_FORKS_WORK_MAX: u64 = 3_000_000;
/// The work of one fork, in which messages may multiply.
const FORK_WORK_MAX: u64 = ALL_FORKS_WORK_MAX / 8;

/// What a fork does differently.
#[derive(Clone, Copy)]
pub(super) enum Variation<'a> {
    /// A condition has the other result in the first step.
    ReverseOnce(ConditionResult),
    /// It has the other result from then on, at all nodes.
    ReverseAlways(ConditionResult),
    /// The first step leaves this field of `this` as it was.
    KeepField(&'a str),
}

/// The forks of one failed run, which share a budget of work.
pub(super) struct WhatIf<'a> {
    subject: &'a SearchSetup,
    plan: &'a Plan,
    replay: &'a Replay,
    work_left: Cell<u64>,
}

impl<'a> WhatIf<'a> {
    pub(super) fn new(subject: &'a SearchSetup, plan: &'a Plan, replay: &'a Replay) -> Self {
        Self {
            subject,
            plan,
            replay,
            work_left: Cell::new(ALL_FORKS_WORK_MAX),
        }
    }

    /// Returns whether a run reaches a goal with a change, and not without it.
    pub(super) fn helps(
        &self,
        before: &Replay,
        change: Variation<'_>,
        is_goal_reached: &dyn Fn(&Room) -> bool,
    ) -> bool {
        let Some(script) = before.room.script().filter(|_| self.work_left.get() > 0) else {
            return false;
        };
        // A list of members or a leader is wrong or right only after its timeouts.
        let goal_at = self
            .subject
            .has_question_about_nodes()
            .then(|| self.replay.room.now());
        let finish = |fork: &mut Replay| self.run_and_check_goal(fork, goal_at, is_goal_reached);
        let run = |fork: &mut Replay| fork.advance() && finish(fork);

        let fork = &mut before.fork();
        let is_reached = match change {
            Variation::ReverseOnce(condition) => {
                script.with_reversed_condition(condition, || fork.advance()) && finish(fork)
            }
            Variation::ReverseAlways(condition) => {
                script.with_reversed_condition(condition, || run(fork))
            }
            Variation::KeepField(field) => {
                script.with_field_kept(field, || fork.advance()) && finish(fork)
            }
        };
        is_reached && !run(&mut before.fork()) && self.work_left.get() > 0
    }

    /// Returns those of these steps without whose message the run would reach a goal, at an instant or some rounds later.
    pub(super) fn harmful_arrival_steps(
        &self,
        step_indices: impl Iterator<Item = usize>,
        goal_at: Option<SimTime>,
        is_goal_reached: &dyn Fn(&Room) -> bool,
    ) -> Vec<usize> {
        let step_if_harmful = |(step_index, mut fork): (usize, Replay)| {
            let number = self.replay.steps[step_index].arrived_message_number?;
            let action = MessageAction::Drop;
            fork.room
                .simulation
                .apply(&Command::Message { number, action })
                .ok()?;
            (self.run_and_check_goal(&mut fork, goal_at, is_goal_reached)
                && fork.room.mistakes() == 0)
                .then_some(step_index)
        };
        self.forks_before(step_indices)
            .into_iter()
            .filter_map(step_if_harmful)
            .collect()
    }

    /// Returns the run as it was before each of these steps.
    pub(super) fn forks_before(
        &self,
        step_indices: impl Iterator<Item = usize>,
    ) -> BTreeMap<usize, Replay> {
        let step_indices: BTreeSet<usize> = step_indices.collect();
        let mut replay = Replay::new(self.subject, self.plan, self.replay.room.now());
        let fork = |step_index: usize| {
            while replay.steps.len() < step_index && replay.advance() {}
            (step_index, replay.fork())
        };
        step_indices.into_iter().map(fork).collect()
    }

    /// Lets a fork run to an instant, or for some rounds after the last command, and returns whether it has reached a
    /// goal then. It must begin without a mistake; a later one may be a second effect of the same slip.
    fn run_and_check_goal(
        &self,
        fork: &mut Replay,
        goal_at: Option<SimTime>,
        is_goal_reached: &dyn Fn(&Room) -> bool,
    ) -> bool {
        if fork.room.mistakes() > 0 {
            return false;
        }

        let last_command_at = self.plan.last_command_at();
        let horizon = Span::from_millis(
            FORK_ROUNDS * self.subject.round_ms * self.subject.round_stretch_factor(),
        );
        let work_before = fork.room.work();
        let work_left = self.work_left.get();
        let has_finished = fork.run_unrecorded_to(
            goal_at.unwrap_or(fork.room.now().max(last_command_at) + horizon),
            work_left.min(FORK_WORK_MAX),
        );
        self.work_left
            .set(work_left.saturating_sub(fork.room.work() - work_before));
        has_finished && is_goal_reached(&fork.room)
    }
}
