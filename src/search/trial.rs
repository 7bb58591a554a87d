//! One run of a search, and the decision whether it shows a bug.
//!
//! A trial runs a [plan](Plan) in slices. After each slice it looks for [`symptoms`], and once a round it decides whether the run has
//! come to its [`ending`].

use std::any::Any;
use std::panic::{AssertUnwindSafe, catch_unwind};

use super::fairness::is_fair_to_introducer;
use super::plan::Plan;
use super::report::BugKind;
use super::subject::{Patience, SearchSetup};
use super::tables::TableSnapshots;
use super::verdict::{Failure, Symptom, Verdict};
use crate::base::time::{SimTime, Span};
use crate::message::NodeId;
use crate::network::Flight;
use crate::runs::room::Room;
use crate::simulation::journal::EventKind;
use chains::Chains;
use ending::WaitState;
use lateness::Overtime;

mod chains;
mod ending;
mod lateness;
mod symptoms;
mod tally;

/// The most nodes of a room in which a script is to blame for reaching a limit. In a larger one, a right protocol that keeps a message
/// for each peer and each favourite reaches it too.
const SMALL_ROOM_NODES_MAX: usize = 8;
/// The work of one slice.
const WORK_PER_SLICE: u64 = 2_000;
/// The messages after which any run ends.
const RUN_MESSAGES_MAX: u64 = 5_000_000;
/// The work after which any run ends: some ten seconds of a usual machine.
const RUN_WORK_MAX: u64 = 60_000_000;

/// A run in progress.
#[derive(Debug)]
pub(super) struct SearchRun {
    subject: SearchSetup,
    /// In a random run the last commands are moved forward if too many messages wait for frozen nodes.
    pub(super) plan: Plan,
    patience: Patience,
    pub(super) room: Room,
    /// For each command so far, whether it was accepted.
    pub(super) command_acceptances: Vec<bool>,
    /// The time and the node of each new favourite.
    pub(super) favourite_picks: Vec<(SimTime, NodeId)>,
    journal_entries_read: u64,
    chains: Chains,
    tables: TableSnapshots,
    round_ends_at: SimTime,
    wait_state: WaitState,
    /// The latest command, lost or duplicated message, or arrival of a delayed one, which may be still to come.
    last_disturbance_at: SimTime,
    overtime: Overtime,
}

/// How far time has passed in a slice.
enum SliceEnd {
    ReachedTarget,
    OutOfWork,
    /// An event has left the nodes in a wrong state.
    Failed(Failure),
}

impl SearchRun {
    pub(super) fn new(subject: &SearchSetup, plan: Plan, patience: Patience) -> Self {
        Self {
            room: subject.empty_room(plan.seed),
            subject: subject.clone(),
            plan,
            patience,
            command_acceptances: Vec::new(),
            favourite_picks: Vec::new(),
            journal_entries_read: 0,
            chains: Chains::default(),
            tables: TableSnapshots::default(),
            round_ends_at: SimTime::ZERO + Span::from_millis(subject.round_ms),
            wait_state: WaitState::default(),
            last_disturbance_at: SimTime::ZERO,
            overtime: Overtime::Forbidden,
        }
    }

    /// Runs a short slice; returns the verdict once there is one.
    pub(super) fn advance(&mut self) -> Option<Verdict> {
        let verdict = self.judge_slice()?;
        self.verdict_after_overtime(verdict)
    }

    fn judge_slice(&mut self) -> Option<Verdict> {
        let slice_result = catch_unwind(AssertUnwindSafe(|| self.run_slice()));
        let verdict = slice_result.unwrap_or_else(|panic| {
            let symptom = Symptom::Panic(panic_text(&*panic).to_owned());
            Some(Verdict::Failed(symptom.into_failure_at(self.room.now())))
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
        let is_large_random_room =
            self.plan.is_random && self.room.members().len() > SMALL_ROOM_NODES_MAX;
        let limit_sentence = self
            .script_limit_sentence(&failure)
            .filter(|_| is_large_random_room);
        Some(limit_sentence.map_or(Verdict::Failed(failure), Verdict::ReachedScriptLimit))
    }

    /// Returns the line and the text of a failure, if the script was stopped for using too much memory or sending too many messages.
    fn script_limit_sentence(&self, failure: &Failure) -> Option<String> {
        let Symptom::Mistake { entry_number } = failure.symptom else {
            return None;
        };
        let EventKind::Noted { text, place } = &self.room.journal().get(entry_number)?.what else {
            return None;
        };
        let place = place.filter(|_| self.room.protocol_status().is_stopped)?;
        Some(format!("line {}: {text}", place.line))
    }

    /// Runs up to the next command, the deadline or the end of the round, or for a slice of work.
    fn run_slice(&mut self) -> Option<Verdict> {
        let next_command = self.plan.commands.get(self.command_acceptances.len());
        let command_at = next_command
            .map(|(at, _)| *at)
            .filter(|at| *at <= self.round_ends_at);
        let deadline = self
            .agreement_deadline()
            .filter(|at| self.room.now() < *at && *at < self.round_ends_at);
        // There is a deadline only after the last command. Commands of time zero come before any event.
        let stop_at = command_at.or(deadline);
        let slice_end = match stop_at {
            Some(SimTime::ZERO) => SliceEnd::ReachedTarget,
            _ => self.pass_time(stop_at.unwrap_or(self.round_ends_at)),
        };
        let is_round_over = matches!(slice_end, SliceEnd::ReachedTarget) && stop_at.is_none();
        let state_failure = match slice_end {
            SliceEnd::Failed(failure) => Some(failure),
            SliceEnd::ReachedTarget if command_at.is_some() => {
                if self.apply_next_command() {
                    self.check_states()
                } else if self.plan.is_random {
                    None
                } else {
                    return Some(Verdict::Unjudged);
                }
            }
            SliceEnd::ReachedTarget | SliceEnd::OutOfWork => None,
        };
        if let Some(failure) = self.first_failure(state_failure) {
            return Some(self.unless_overflowed(Verdict::Failed(failure)));
        }
        if self.messages_sent() > RUN_MESSAGES_MAX || self.room.work() > RUN_WORK_MAX {
            return Some(Verdict::Unjudged);
        }
        if !is_round_over {
            return None;
        }
        self.round_ends_at = self.round_ends_at + self.span_of_rounds(1);
        self.judge_round()
            .map(|verdict| self.unless_overflowed(verdict))
    }

    /// Withdraws a verdict that the simulator's own losses may have caused, or hidden a bug from. A storm is a bug all the same.
    fn unless_overflowed(&self, verdict: Verdict) -> Verdict {
        let depends_on_losses = match &verdict {
            Verdict::Passed => true,
            Verdict::Failed(failure) => matches!(
                failure.symptom,
                Symptom::Disagreement(_) | Symptom::WrongAnswers(_) | Symptom::Late(_)
            ),
            Verdict::Unjudged | Verdict::ReachedScriptLimit(_) => false,
        };
        if depends_on_losses && self.room.simulation.has_overflowed() {
            return Verdict::Unjudged;
        }
        verdict
    }

    /// Lets time pass up to `until`, and looks at the nodes' states after each event.
    fn pass_time(&mut self, until: SimTime) -> SliceEnd {
        let work_limit = self.room.work() + WORK_PER_SLICE;
        while self.room.simulation.step_until(until) {
            self.extend_disturbance_by_delays();
            if let Some(failure) = self.check_states() {
                return SliceEnd::Failed(failure);
            }
            if self.room.work() >= work_limit {
                return SliceEnd::OutOfWork;
            }
        }
        self.room.simulation.run_until(until, u64::MAX);
        SliceEnd::ReachedTarget
    }

    /// Gives the next command unless it is unfair, and returns whether it was accepted.
    fn apply_next_command(&mut self) -> bool {
        let index = self.command_acceptances.len();
        let (_, command) = &self.plan.commands[index];
        let is_fair =
            !self.is_random_membership_run() || is_fair_to_introducer(&self.room, command);
        // A command that panics is part of the case.
        self.command_acceptances.push(true);
        self.command_acceptances[index] = is_fair && self.room.simulation.apply(command).is_ok();
        if self.command_acceptances[index] {
            self.last_disturbance_at = self.last_disturbance_at.max(self.room.now());
            self.extend_disturbance_by_delays();
            self.restart_wait();
        }
        self.command_acceptances[index]
    }

    /// Returns whether the search has made this run for a question about nodes.
    fn is_random_membership_run(&self) -> bool {
        self.plan.is_random && self.subject.has_question_about_nodes()
    }

    fn span_of_rounds(&self, rounds: u64) -> Span {
        Span::from_millis(self.subject.round_ms * rounds)
    }

    fn messages_sent(&self) -> u64 {
        self.room.network().last_number()
    }
}

/// Returns whether a command has delayed a message. One that is held, or waits for a frozen node, has no time of arrival yet.
fn is_delayed(flight: &Flight) -> bool {
    flight.is_touched && !flight.is_held() && !flight.waits()
}

/// Returns the text of a panic.
pub(crate) fn panic_text(panic: &dyn Any) -> &str {
    let text = panic.downcast_ref::<String>().map(String::as_str);
    let text = text.or_else(|| panic.downcast_ref::<&str>().copied());
    text.unwrap_or("no reason is given")
}
