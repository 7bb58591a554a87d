//! Forks of a failed run with one small change: a condition of the script has the other result, or a message does not arrive.
//!
//! A change that makes the bug go away shows its cause. For conditions this is predicate switching, \[Zhang2006\].

use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};

use super::plan::Plan;
use super::replay::{Replay, Sent};
use super::source::{BUILT_IN_FIELDS, Source};
use super::subject::Subject;
use crate::base::sort;
use crate::base::time::{SimTime, Span};
use crate::command::{Command, MessageAction};
use crate::message::NodeId;
use crate::protocol::script::Condition;
use crate::scenario::room::Room;

/// The rounds after the faults for which a fork runs.
const ROUNDS: u64 = 8;
/// The work of all forks together.
const WORK_MAX: u64 = 3_000_000;
/// The most conditions that are reversed.
const CANDIDATES_MAX: usize = 200;
/// The most arrivals whose changes are undone.
const UNDONE_MAX: usize = 12;
/// How often a condition is reversed in calls that are alike. Once is too little if the call picks a peer at random.
const TRIES: u32 = 3;

/// A condition whose other result would have led to a goal.
pub(super) struct CriticalCondition {
    pub(super) step: usize,
    pub(super) condition: Condition,
    /// The fork, whose only step is the one with the other result.
    pub(super) fork: Replay,
    effect: Effect,
}

/// A change of a field of `this` on the arrival of a message, without which the run would reach a goal.
pub(super) struct HarmfulChange {
    pub(super) step: usize,
    pub(super) field: String,
}

impl CriticalCondition {
    /// Returns whether the other result makes its node store or send something at once.
    pub(super) fn is_direct(&self) -> bool {
        self.effect <= Effect::Sends
    }

    /// Returns the messages that the fork sends in its step, and the run does not.
    pub(super) fn new_messages<'a>(&'a self, replay: &'a Replay) -> impl Iterator<Item = &'a Sent> {
        let is_new = move |other: &&Sent| {
            let mut sent = replay.sent(&replay.steps[self.step]);
            !sent.any(|real| {
                real.link() == other.link() && real.flight.packet == other.flight.packet
            })
        };
        self.fork.messages.values().filter(is_new)
    }
}

/// What a fork does in its step that the run does not, the most telling first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Effect {
    Stores,
    Sends,
    Unseen,
    /// It takes a message for one of another kind.
    OtherKind,
}

/// A condition in a step.
struct Candidate {
    step: usize,
    condition: Condition,
    /// Whether it still has that result at the end of the run, and so keeps the run as it is.
    is_lasting: bool,
}

/// A candidate whose other result was tried for one step.
struct Reversal {
    critical: CriticalCondition,
    is_lasting: bool,
}

impl Reversal {
    /// Returns a key that is lowest for the most likely cause. Those that do not last are alike, because the earliest is nearest to it.
    fn rank(&self) -> (u8, Effect) {
        match self.critical.effect {
            Effect::OtherKind => (2, Effect::OtherKind),
            effect if self.is_lasting => (0, effect),
            _ => (1, Effect::Unseen),
        }
    }
}

/// The forks of one failed run, which share a budget of work.
pub(super) struct WhatIf<'a> {
    subject: &'a Subject,
    plan: &'a Plan,
    replay: &'a Replay,
    work_left: Cell<u64>,
}

impl<'a> WhatIf<'a> {
    pub(super) fn of(subject: &'a Subject, plan: &'a Plan, replay: &'a Replay) -> Self {
        Self {
            subject,
            plan,
            replay,
            work_left: Cell::new(WORK_MAX),
        }
    }

    /// Returns a condition in one of these steps that keeps the run from a goal. Of equally good ones it is the first.
    pub(super) fn critical_condition(
        &self,
        steps: impl Iterator<Item = usize>,
        is_reached: &dyn Fn(&Room) -> bool,
    ) -> Option<CriticalCondition> {
        let candidates = self.candidates(steps);
        let before = self.forks_before(candidates.iter().map(|candidate| candidate.step));
        let reverse = |Candidate {
                           step,
                           condition,
                           is_lasting,
                       }| {
            let fork = self.reversed_fork(&before[&step], condition)?;
            let mut critical = CriticalCondition {
                step,
                condition,
                fork,
                effect: Effect::Unseen,
            };
            critical.effect = self.effect(&critical);
            Some(Reversal {
                critical,
                is_lasting,
            })
        };
        let mut reversals: Vec<Reversal> = candidates.into_iter().filter_map(reverse).collect();
        sort::sort_by_key(&mut reversals, Reversal::rank);
        let slow_arrivals: BTreeSet<usize> = self
            .replay
            .slow_messages()
            .filter_map(Sent::arrival)
            .collect();
        let helps = |critical: &CriticalCondition| {
            let reaches = || self.reaches_goal(&mut critical.fork.fork(), None, is_reached);
            // Any other change may help by chance. So it also has to help if it is made every time.
            let helps_always = || {
                critical
                    .fork
                    .room
                    .script()
                    .is_some_and(|script| script.reversing(critical.condition, reaches))
            };
            // The later copy that comes over a slow link meets the same condition again at each node on its way.
            let does_help = if slow_arrivals.contains(&critical.step) && critical.is_direct() {
                reaches() || helps_always()
            } else {
                reaches() && (critical.is_direct() || helps_always())
            };
            does_help && self.misses_goal(&before[&critical.step], is_reached)
        };
        reversals
            .into_iter()
            .map(|reversal| reversal.critical)
            .find(helps)
    }

    /// Returns the first change in these steps, of one of the script's own fields by a message, that keeps the run from a goal.
    ///
    /// Changes before the last outage do not count. Without them a node may just fail to notice that outage, which is no cure.
    pub(super) fn harmful_change(
        &self,
        steps: impl Iterator<Item = usize>,
        is_reached: &dyn Fn(&Room) -> bool,
    ) -> Option<HarmfulChange> {
        let script = self.replay.room.script()?;
        let changes_in = |step: usize| {
            let arrival = Some(&self.replay.steps[step]).filter(|step| step.arrived.is_some())?;
            let trace = script.trace(arrival.call.as_ref()?);
            let fields = arrival
                .changed_fields(&trace)
                .filter(|field| !BUILT_IN_FIELDS.contains(field));
            Some(Vec::from_iter(fields.map(|field| HarmfulChange {
                step,
                field: field.to_owned(),
            })))
        };
        let last_outage = self.replay.last_outage_step();
        let changes: Vec<HarmfulChange> = steps
            .filter(|step| Some(*step) > last_outage)
            .filter_map(changes_in)
            .flatten()
            .take(UNDONE_MAX)
            .collect();
        let before = self.forks_before(changes.iter().map(|change| change.step));
        changes.into_iter().find(|HarmfulChange { step, field }| {
            let mut fork = before[step].fork();
            let is_undone = before[step]
                .room
                .script()
                .is_some_and(|script| script.keeping(field, || fork.advance()));
            is_undone
                && self.reaches_goal(&mut fork, None, is_reached)
                && self.misses_goal(&before[step], is_reached)
        })
    }

    /// Returns whether a fork without any change misses a goal. Answers that come and go may reach it by chance.
    fn misses_goal(&self, before: &Replay, is_reached: &dyn Fn(&Room) -> bool) -> bool {
        let mut fork = before.fork();
        self.subject.question.is_none()
            || fork.advance() && !self.reaches_goal(&mut fork, None, is_reached)
    }

    /// Returns the conditions that are met in these steps, each a few times for each kind of call.
    fn candidates(&self, steps: impl Iterator<Item = usize>) -> Vec<Candidate> {
        let (replay, mut candidates) = (self.replay, Vec::new());
        // For each, how often it was met, and the last step.
        let mut met = BTreeMap::new();
        for step in steps {
            let arrived = replay.arrived(&replay.steps[step]);
            let call = (
                replay.steps[step].node,
                arrived.map(|sent| (sent.from, sent.kind())),
            );
            for condition in self.conditions(step) {
                let (times, last) = met.entry((call, condition)).or_insert((0, step));
                (*times, *last) = (*times + 1, step.max(*last));
                if *times <= TRIES && candidates.len() < CANDIDATES_MAX {
                    candidates.push((step, call, condition));
                }
            }
        }
        let rounds = Span::from_millis(2 * ROUNDS * self.subject.round_ms);
        let candidate = |(step, call, condition)| Candidate {
            step,
            condition,
            is_lasting: replay.steps[met[&(call, condition)].1].at + rounds > replay.room.now(),
        };
        candidates.into_iter().map(candidate).collect()
    }

    fn effect(&self, critical: &CriticalCondition) -> Effect {
        let stored = |replay: &Replay, step: usize| replay.steps[step].learned().count();
        let has_other_answer =
            critical.fork.steps[0].answer != self.replay.steps[critical.step].answer;
        if self.is_about_kind(critical.condition) {
            Effect::OtherKind
        } else if stored(&critical.fork, 0) > stored(self.replay, critical.step) || has_other_answer
        {
            Effect::Stores
        } else if critical.new_messages(self.replay).next().is_some() {
            Effect::Sends
        } else {
            Effect::Unseen
        }
    }

    /// Returns the condition that keeps a step from sending a node any message.
    pub(super) fn silencing_condition(&self, step: usize, to: NodeId) -> Option<Condition> {
        let (script, call) = (
            self.replay.room.script()?,
            self.replay.steps[step].call.as_ref()?,
        );
        let sends = || {
            script
                .trace(call)
                .sends
                .iter()
                .any(|(port, _)| *port == to.port())
        };
        let is_to_blame = |condition: &Condition| {
            !self.is_about_kind(*condition) && script.reversing(*condition, sends)
        };
        // A rumor without any TTL does not leave its node, although the script sends it.
        self.conditions(step)
            .into_iter()
            .find(is_to_blame)
            .filter(|_| !sends())
    }

    /// Returns those of these steps without whose message the run would reach a goal, at an instant or some rounds later.
    pub(super) fn harmful_arrivals(
        &self,
        steps: impl Iterator<Item = usize>,
        at: Option<SimTime>,
        is_reached: &dyn Fn(&Room) -> bool,
    ) -> Vec<usize> {
        let is_harmful = |(step, mut fork): (usize, Replay)| {
            let (number, action) = (self.replay.steps[step].arrived?, MessageAction::Drop);
            fork.room
                .simulation
                .apply(&Command::Message { number, action })
                .ok()?;
            self.reaches_goal(&mut fork, at, is_reached).then_some(step)
        };
        self.forks_before(steps)
            .into_iter()
            .filter_map(is_harmful)
            .collect()
    }

    fn conditions(&self, step: usize) -> Vec<Condition> {
        let call = self
            .replay
            .room
            .script()
            .zip(self.replay.steps[step].call.as_ref());
        call.map_or(Vec::new(), |(script, call)| script.trace(call).conditions)
    }

    /// Returns whether the other result of a condition would take a message for one of another kind.
    fn is_about_kind(&self, condition: Condition) -> bool {
        let source = self.replay.room.script().map(|script| Source::of(script));
        source.is_some_and(|source| source.is_about_kind(condition.line))
    }

    /// Returns the run as it was before each of these steps.
    fn forks_before(&self, steps: impl Iterator<Item = usize>) -> BTreeMap<usize, Replay> {
        let steps: BTreeSet<usize> = steps.collect();
        let mut again = Replay::begin(self.subject, self.plan, self.replay.room.now());
        let fork = |step: usize| {
            while again.steps.len() < step && again.advance() {}
            (step, again.fork())
        };
        steps.into_iter().map(fork).collect()
    }

    /// Returns a fork that has taken the next step with the other result of a condition, unless the script makes a mistake then.
    fn reversed_fork(&self, before: &Replay, condition: Condition) -> Option<Replay> {
        let (script, mut fork) = (before.room.script()?, before.fork());
        script.reversing(condition, || fork.advance());
        (fork.room.mistakes() == 0 && !fork.steps.is_empty()).then_some(fork)
    }

    /// Lets a fork run to an instant, or for some rounds after the last command, and returns whether it has reached a
    /// goal then, without a mistake.
    fn reaches_goal(
        &self,
        fork: &mut Replay,
        at: Option<SimTime>,
        is_reached: &dyn Fn(&Room) -> bool,
    ) -> bool {
        let commanded = self.plan.last_command_at();
        let time =
            Span::from_millis(ROUNDS * self.subject.round_ms * self.subject.rounds_per_second());
        let (work, left) = (fork.room.work(), self.work_left.get());
        let is_whole = fork.skip_to(at.unwrap_or(fork.room.now().max(commanded) + time), left);
        self.work_left
            .set(left.saturating_sub(fork.room.work() - work));
        is_whole && fork.room.mistakes() == 0 && is_reached(&fork.room)
    }
}
