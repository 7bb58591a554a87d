//! Running a file to its end, or until its conditions can no longer be met.

use super::waiting::{Checks, causes, stuck_at, who_is_wrong, who_lacks_what};
use super::{ScenarioError, ScheduledRun, StopReason, WORK_MAX};
use crate::analysis::diagnosis::goals::have_replicas_converged;
use crate::base::time::{SimTime, Span};
use crate::simulation::{Goal, Simulation, StopCondition};

impl ScheduledRun {
    /// Runs the file to its end.
    ///
    /// # Errors
    /// The first line that fails, and why; or one that waits for a time after the end of the file, or
    /// for a condition that is not met after [`WAIT_MAX`](super::WAIT_MAX) or [`WORK_MAX`].
    pub(crate) fn finish(&mut self) -> Result<(), ScenarioError> {
        self.finish_in_pieces(u64::MAX, &mut |_| {})
    }

    /// Runs the file to its end, and calls `see` after each `work` units of work.
    ///
    /// # Errors
    /// As [`finish`](Self::finish); also if a condition can no longer be met.
    pub(crate) fn finish_in_pieces(
        &mut self,
        work: u64,
        see: &mut dyn FnMut(&Simulation),
    ) -> Result<(), ScenarioError> {
        self.finish_or_give_up(work, see)?.map_or(Ok(()), Err)
    }

    /// Like [`finish_in_pieces`](Self::finish_in_pieces), but returns the reason if a `run` line was
    /// given up: the run stays where it stopped, and the later lines are still to come.
    ///
    /// # Errors
    /// The first line that fails, and why.
    pub(crate) fn finish_or_give_up(
        &mut self,
        work: u64,
        see: &mut dyn FnMut(&Simulation),
    ) -> Result<Option<ScenarioError>, ScenarioError> {
        self.finish_unless(Goal::Nothing, work, see)
    }

    /// Like [`finish_or_give_up`](Self::finish_or_give_up), but ends as soon as `stop` is reached.
    pub(crate) fn finish_unless(
        &mut self,
        stop: Goal,
        work: u64,
        see: &mut dyn FnMut(&Simulation),
    ) -> Result<Option<ScenarioError>, ScenarioError> {
        loop {
            let given_up = self.run_to_first_standstill(stop, work, see)?;
            if given_up.is_none()
                || !have_replicas_converged(&self.simulation, self.awaited_by_file())
            {
                return Ok(given_up);
            }
            self.goal = None;
        }
    }

    /// Runs the file until it ends, `stop` is reached, or a `run` line is given up. Returns the reason for the last.
    fn run_to_first_standstill(
        &mut self,
        stop: Goal,
        work: u64,
        see: &mut dyn FnMut(&Simulation),
    ) -> Result<Option<ScenarioError>, ScenarioError> {
        while !self.set_up_in(work)? {
            see(&self.simulation);
        }
        while let Some((line, goal)) = self.goal {
            let deadline = goal.deadline(&self.simulation);
            let work_max = match goal {
                StopCondition::At(_) => u64::MAX,
                StopCondition::When(_) => WORK_MAX,
            };
            let budget = self.work().saturating_add(work_max);
            if let Some(sentence) = goal.obstacle(&self.simulation, !self.waiting.is_empty()) {
                return Ok(Some(ScenarioError { line, sentence }));
            }
            let mut checks = Checks::of(goal, &self.simulation);
            // Events left at the instant at which the file ends are not part of it.
            while self.goal == Some((line, goal)) {
                let piece = self.work().saturating_add(work).min(budget);
                let stuck = self.stuck_at(goal).filter(|stuck| *stuck < deadline);
                let end = stuck.unwrap_or(deadline);
                let reason = self.advance(end.min(checks.next(&self.simulation)), piece, stop)?;
                see(&self.simulation);
                if self.simulation.is_reached(stop) {
                    return Ok(None);
                }
                if reason == Some(StopReason::Deadline) {
                    if let Some(sentence) = checks.look(&self.simulation, !self.waiting.is_empty())
                    {
                        return Ok(Some(ScenarioError { line, sentence }));
                    }
                    if self.simulation.now() < end {
                        continue;
                    }
                }
                let is_moving = || self.stuck_at(goal) != Some(self.simulation.now());
                if reason == Some(StopReason::Deadline) && stuck.is_some() && is_moving() {
                    continue;
                }
                if reason.is_some_and(|reason| reason != StopReason::Work) || self.work() >= budget
                {
                    break;
                }
            }
            if self.goal == Some((line, goal)) {
                let sentence = self.given_up(goal);
                return Ok(Some(ScenarioError { line, sentence }));
            }
            self.set_up()?;
        }
        match self.waiting.front() {
            None => Ok(None),
            Some((line, given)) => Err(ScenarioError {
                line: *line,
                sentence: format!(
                    "it is planned for {}, but the file ends at {}; add another run line",
                    given.moment,
                    self.simulation.now()
                ),
            }),
        }
    }

    /// Goes on with the file until about `work_max` work is done; returns whether it is over. A `run`
    /// line waits for its condition for at most `patience`, and ends early if the condition can no
    /// longer be met. That is checked at once, after a second of the run, and whenever the waiting time
    /// has doubled, so the end does not depend on the size of the time slices.
    ///
    /// # Errors
    /// The first line that cannot be done, and why.
    pub(crate) fn finish_within(
        &mut self,
        patience: Span,
        work_max: u64,
    ) -> Result<bool, ScenarioError> {
        let enough = self.work().saturating_add(work_max);
        loop {
            if !self.set_up_until(enough)? {
                return Ok(false);
            }
            let Some((line, ending)) = self.goal else {
                return Ok(true);
            };
            let end = match ending {
                StopCondition::At(moment) => moment.at,
                StopCondition::When(_) => self.goal_since + patience,
            };
            let deadline = match ending {
                StopCondition::At(_) => end,
                StopCondition::When(_) => end.min(self.next_check),
            };
            match self.advance(deadline, enough, Goal::Nothing)? {
                Some(StopReason::Work) => return Ok(false),
                Some(_) if self.goal == Some((line, ending)) => {
                    let is_impossible = self.waiting.is_empty()
                        && self.simulation.obstacle(self.awaited_by_file()).is_some();
                    if deadline == end || is_impossible {
                        return Ok(true);
                    }
                    let waited = deadline.since(self.goal_since).max(Span::from_millis(500));
                    self.next_check = self.goal_since + waited + waited;
                }
                _ => {}
            }
        }
    }

    /// Returns the instant at which a wait for agreement is given up unless a node learns something before.
    fn stuck_at(&self, goal: StopCondition) -> Option<SimTime> {
        let is_for_all = goal == StopCondition::When(Goal::Agreement) && self.waiting.is_empty();
        is_for_all.then(|| stuck_at(&self.simulation, self.goal_since))?
    }

    /// Says that the condition of a `run` line was not met within the limit, and how far it got.
    fn given_up(&self, goal: StopCondition) -> String {
        let run = &self.simulation;
        let summary = run.summary();
        let what = match goal {
            StopCondition::When(Goal::Agreement) if run.script_question().is_some() => {
                let causes = causes(run, Goal::Agreement).map(|it| format!("; {it}"));
                who_is_wrong(run) + &causes.unwrap_or_default()
            }
            StopCondition::When(Goal::Agreement) => {
                let (known, all) = run.coverage().pairs();
                let lacking = causes(run, Goal::Agreement).unwrap_or_else(|| who_lacks_what(run));
                format!("the room has not converged ({known} of {all} favourites known); {lacking}")
            }
            StopCondition::When(Goal::Loss { .. }) => "nothing more was lost".to_owned(),
            StopCondition::When(goal) if let Some(causes) = causes(run, goal) => causes,
            _ => "the news never arrived".to_owned(),
        };
        format!(
            "gave up at {} after {} events and {} messages: {what}; to stop at a fixed time, write run 10s",
            run.now(),
            summary.events,
            summary.sent
        )
    }
}
