//! One run of a search, and the decision whether it shows a bug.
//!
//! After each step it looks for [`symptoms`], and once a round it decides whether the run has come to its [`ending`].

use std::any::Any;
use std::panic::{AssertUnwindSafe, catch_unwind};

use super::fairness::spares_introducer;
use super::plan::Plan;
use super::report::BugKind;
use super::subject::Subject;
use super::tables::TableSnapshots;
use super::verdict::{Failure, Symptom, Verdict};
use crate::base::time::{SimTime, Span};
use crate::journal::EventKind;
use crate::message::NodeId;
use crate::network::Flight;
use crate::scenario::room::Room;
use chains::Chains;
use ending::WaitState;

mod chains;
mod ending;
mod lateness;
mod symptoms;
mod tally;

/// The most nodes of a room in which a script is to blame for reaching a limit. In a larger one, a right protocol that keeps a message
/// for each peer and each favourite reaches it too.
const SMALL_ROOM_MAX: usize = 8;
/// The work of one step.
const WORK_PER_STEP: u64 = 2_000;
/// The messages after which any run ends.
const MESSAGES_MAX: u64 = 5_000_000;
/// The work after which any run ends: some ten seconds of a usual machine.
const RUN_WORK_MAX: u64 = 60_000_000;

/// How long a trial waits for agreement.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Patience {
    /// Until it suspects that the nodes never agree. The number is a factor for the time that this usually takes.
    Short(u64),
    /// Until that is as good as certain.
    Full,
}

/// A run in progress.
#[derive(Debug)]
pub(super) struct Trial {
    subject: Subject,
    /// The commands of a random run may come earlier than they were drawn.
    pub(super) plan: Plan,
    patience: Patience,
    pub(super) room: Room,
    /// For each command so far, whether it was accepted.
    pub(super) was_accepted: Vec<bool>,
    /// The time and the node of each new favourite.
    pub(super) favourites: Vec<(SimTime, NodeId)>,
    entries_read: u64,
    chains: Chains,
    tables: TableSnapshots,
    round_ends_at: SimTime,
    wait: WaitState,
    /// The latest command, lost or duplicated message, or arrival of a delayed one, which may be still to come.
    last_disturbance_at: SimTime,
}

/// How far time has passed in a step.
enum TimeOutcome {
    Complete,
    OutOfWork,
    /// An event has left the nodes in a wrong state.
    Failed(Failure),
}

impl Trial {
    pub(super) fn new(subject: &Subject, plan: Plan, patience: Patience) -> Self {
        Self {
            room: subject.empty_room(plan.seed),
            subject: subject.clone(),
            plan,
            patience,
            was_accepted: Vec::new(),
            favourites: Vec::new(),
            entries_read: 0,
            chains: Chains::default(),
            tables: TableSnapshots::default(),
            round_ends_at: SimTime::ZERO + Span::from_millis(subject.round_ms),
            wait: WaitState::default(),
            last_disturbance_at: SimTime::ZERO,
        }
    }

    /// Takes a short step; returns the verdict once there is one.
    pub(super) fn advance(&mut self) -> Option<Verdict> {
        let step_result = catch_unwind(AssertUnwindSafe(|| self.step()));
        let verdict = step_result.unwrap_or_else(|panic| {
            let symptom = Symptom::Panic(panic_text(&*panic).to_owned());
            Some(Verdict::Failed(symptom.at(self.room.now())))
        })?;
        let Verdict::Failed(failure) = verdict else {
            return Some(verdict);
        };
        // A script that keeps everything breaks a limit during the long wait, which must not hide that the nodes do not agree.
        if failure.kind() == BugKind::Mistake
            && let Some(suspected) = self.suspected_failure()
        {
            return Some(Verdict::Failed(suspected));
        }
        let is_large = self.plan.is_random && self.room.members().len() > SMALL_ROOM_MAX;
        let limit = self.reached_limit(&failure).filter(|_| is_large);
        Some(limit.map_or(Verdict::Failed(failure), Verdict::Limited))
    }

    /// Returns the line and the text of a failure, if it is that the script has reached a limit of its memory or its room.
    fn reached_limit(&self, failure: &Failure) -> Option<String> {
        let Symptom::Mistake { entry } = failure.symptom else {
            return None;
        };
        let EventKind::Noted { text, place } = &self.room.journal().get(entry)?.what else {
            return None;
        };
        let place = place.filter(|_| self.room.budget().is_stopped)?;
        Some(format!("line {}: {text}", place.line))
    }

    /// Runs up to the next command, the deadline or the end of the round, or for a slice of work.
    fn step(&mut self) -> Option<Verdict> {
        let next_command = self.plan.commands.get(self.was_accepted.len());
        let command_at = next_command
            .map(|(at, _)| *at)
            .filter(|at| *at <= self.round_ends_at);
        let deadline = self
            .deadline()
            .filter(|at| self.room.now() < *at && *at < self.round_ends_at);
        let stop_at = command_at.or(deadline);
        let outcome = match stop_at {
            Some(SimTime::ZERO) => TimeOutcome::Complete,
            _ => self.pass_time(stop_at.unwrap_or(self.round_ends_at)),
        };
        let is_round_over = matches!(outcome, TimeOutcome::Complete) && stop_at.is_none();
        let wrong_state = match outcome {
            TimeOutcome::Failed(failure) => Some(failure),
            TimeOutcome::Complete if command_at.is_some() => {
                if self.apply_next_command() {
                    self.wrong_state()
                } else if self.plan.is_random {
                    None
                } else {
                    return Some(Verdict::Unclear);
                }
            }
            TimeOutcome::Complete | TimeOutcome::OutOfWork => None,
        };
        if let Some(failure) = self.first_failure(wrong_state) {
            return Some(Verdict::Failed(failure));
        }
        if self.messages_sent() > MESSAGES_MAX || self.room.work() > RUN_WORK_MAX {
            return Some(Verdict::Unclear);
        }
        if !is_round_over {
            return None;
        }
        self.round_ends_at = self.round_ends_at + self.span_of_rounds(1);
        self.judge_round()
    }

    /// Lets time pass up to a deadline, and looks at the nodes' states after each event.
    fn pass_time(&mut self, deadline: SimTime) -> TimeOutcome {
        let work_limit = self.room.work() + WORK_PER_STEP;
        while self.room.simulation.step_until(deadline) {
            self.note_delays();
            if let Some(failure) = self.wrong_state() {
                return TimeOutcome::Failed(failure);
            }
            if self.room.work() >= work_limit {
                return TimeOutcome::OutOfWork;
            }
        }
        self.room.simulation.run_until(deadline, u64::MAX);
        TimeOutcome::Complete
    }

    /// Returns whether the command was accepted.
    fn apply_next_command(&mut self) -> bool {
        let index = self.was_accepted.len();
        let (_, command) = &self.plan.commands[index];
        let is_fair = !self.is_random_membership() || spares_introducer(&self.room, command);
        // A command that panics is part of the case.
        self.was_accepted.push(true);
        self.was_accepted[index] = is_fair && self.room.simulation.apply(command).is_ok();
        if self.was_accepted[index] {
            self.last_disturbance_at = self.last_disturbance_at.max(self.room.now());
            self.note_delays();
            self.restart_wait();
        }
        self.was_accepted[index]
    }

    /// Returns whether the search has made this run for the question who is alive.
    fn is_random_membership(&self) -> bool {
        self.plan.is_random && self.subject.asks_for_members()
    }

    fn span_of_rounds(&self, rounds: u64) -> Span {
        Span::from_millis(self.subject.round_ms * rounds)
    }

    fn messages_sent(&self) -> u64 {
        self.room.network().last_number()
    }
}

fn is_delayed(flight: &Flight) -> bool {
    flight.is_touched && !flight.is_held() && !flight.waits()
}

/// Returns the text of a panic.
pub(crate) fn panic_text(panic: &dyn Any) -> &str {
    let text = panic.downcast_ref::<String>().map(String::as_str);
    let text = text.or_else(|| panic.downcast_ref::<&str>().copied());
    text.unwrap_or("no reason is given")
}
