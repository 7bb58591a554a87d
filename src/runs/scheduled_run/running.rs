//! Letting time pass in a scheduled run, in time slices: by its file, to a moment, up to a goal, or step by step.

use super::{ScenarioAction, ScenarioError, ScheduledRun, Step, StopReason, wrong};
use crate::base::time::{SimTime, Span};
use crate::command::Moment;
use crate::simulation::recording::TimedCommand;
use crate::simulation::{Goal, StopCondition};

/// The shortest span there is.
const JUST_BEFORE: Span = Span::from_micros(1);

impl ScheduledRun {
    /// Returns the work done so far, the unit of time slices: the run's [work](crate::simulation::Simulation::work) plus
    /// the lines read.
    pub(crate) fn work(&self) -> u64 {
        self.simulation.work() + self.lines
    }

    /// Gives every command up to the first line that lets time pass.
    ///
    /// # Errors
    /// The first line that cannot be done, and why; those before it have been.
    pub(crate) fn set_up(&mut self) -> Result<(), ScenarioError> {
        self.set_up_in(u64::MAX).map(|_| ())
    }

    /// Gives every command up to the first line that lets time pass, until about `work_max` work is
    /// done; returns whether all have been given.
    ///
    /// # Errors
    /// As [`set_up`](Self::set_up).
    pub(crate) fn set_up_in(&mut self, work_max: u64) -> Result<bool, ScenarioError> {
        self.set_up_until(self.work().saturating_add(work_max))
    }

    pub(super) fn set_up_until(&mut self, enough: u64) -> Result<bool, ScenarioError> {
        loop {
            if !self.finish_command_until(enough) {
                return Ok(false);
            }
            if self.held_up_by > 0 {
                let Some(moment) = self.is_due() else {
                    return Ok(true);
                };
                if !self.approach(moment, enough) {
                    return Ok(false);
                }
                self.reach(moment, false)?;
                continue;
            }
            if self.goal.is_some() || self.steps.is_empty() {
                return Ok(true);
            }
            if self.work() >= enough {
                return Ok(false);
            }
            let Some(Step { line, at, action }) = self.steps.pop_front() else {
                return Ok(true);
            };
            self.lines += 1;
            match action {
                ScenarioAction::Do(command) => self.take(line, at, command)?,
                ScenarioAction::Run(until) => {
                    let ending = self.simulation.ending(&until);
                    let ending = ending.map_err(|sentence| ScenarioError { line, sentence })?;
                    self.goal = Some((line, ending));
                    self.goal_until = Some(until);
                    self.goal_since = self.simulation.now();
                    self.next_check = self.goal_since;
                }
            }
        }
    }

    /// Gives the commands that are due at the present instant, until about `work_max` work is done;
    /// returns whether none is left.
    ///
    /// # Errors
    /// The first that fails, and why; it no longer waits.
    pub(crate) fn catch_up_in(&mut self, work_max: u64) -> Result<bool, ScenarioError> {
        self.catch_up_until(usize::MAX, work_max)
    }

    /// As [`catch_up_in`](Self::catch_up_in), but is done once the run has `count` commands.
    pub(crate) fn catch_up_until(
        &mut self,
        count: usize,
        work_max: u64,
    ) -> Result<bool, ScenarioError> {
        let enough = self.work().saturating_add(work_max);
        loop {
            if !self.finish_command_until(enough) {
                return Ok(false);
            }
            let is_wanted = self.simulation.commands().len() < count;
            let Some(moment) = self.is_due().filter(|_| is_wanted) else {
                return Ok(true);
            };
            if self.work() >= enough || !self.approach(moment, enough) {
                return Ok(false);
            }
            self.reach(moment, false)?;
        }
    }

    /// Goes on with the command in progress until the work done reaches `enough`; returns whether it is
    /// finished.
    fn finish_command_until(&mut self, enough: u64) -> bool {
        let left = enough.saturating_sub(self.lines);
        self.simulation.advance_command(left)
    }

    /// Goes on with the command in progress until about `work_max` work is done; returns whether it is
    /// finished.
    pub(crate) fn advance_command(&mut self, work_max: u64) -> bool {
        self.finish_command_until(self.work().saturating_add(work_max))
    }

    /// Returns the moment of the next planned command if it is due now.
    pub(crate) fn is_due(&self) -> Option<Moment> {
        let (_, TimedCommand { moment, .. }) = self.waiting.front()?;
        (moment.at <= self.simulation.now()).then_some(*moment)
    }

    /// Lets the events of the present instant that come before a moment happen, until the work done
    /// reaches `enough`; returns whether none is left.
    fn approach(&mut self, moment: Moment, enough: u64) -> bool {
        while self.is_before(moment) {
            if self.work() >= enough {
                return false;
            }
            if !self.simulation.step_until(moment.at) {
                break;
            }
        }
        true
    }

    /// Lets time pass up to and including `deadline`, until about `work_max` work is done or the
    /// `awaited` goal is reached; planned commands are given on the way.
    ///
    /// # Errors
    /// The first command that fails, and why; it no longer waits.
    pub(crate) fn run_until(
        &mut self,
        deadline: SimTime,
        work_max: u64,
        awaited: Goal,
    ) -> Result<StopReason, ScenarioError> {
        let budget = self.work().saturating_add(work_max);
        loop {
            if let Some(stop) = self.advance(deadline, budget, awaited)? {
                return Ok(stop);
            }
        }
    }

    /// Advances to the next entry of the timetable and does it; returns the reason if it stopped before.
    pub(super) fn advance(
        &mut self,
        deadline: SimTime,
        budget: u64,
        awaited: Goal,
    ) -> Result<Option<StopReason>, ScenarioError> {
        if !self.set_up_until(budget)? {
            return Ok(Some(StopReason::Work));
        }
        if self.simulation.is_reached(awaited) {
            return Ok(Some(StopReason::GoalReached));
        }
        if self.end_reached_goal() {
            return Ok(None);
        }
        let next = self.next_moment().filter(|moment| moment.at <= deadline);
        let now = self.simulation.now();
        let limit = match next {
            None => Some(deadline),
            Some(moment) if moment.at > now => Some(moment.at - JUST_BEFORE),
            // An instant that has been reached has nothing before it, not even at time zero.
            Some(_) => None,
        };
        let left = budget.saturating_sub(self.work());
        let by_file = self.awaited_by_file();
        if let Some(limit) = limit.filter(|limit| *limit > now || next.is_none()) {
            let run = &mut self.simulation;
            if run.run_until_either([awaited, by_file], limit, left) {
                return Ok(None);
            }
        }
        if self.work() >= budget {
            return Ok(Some(StopReason::Work));
        }
        let Some(moment) = next else {
            return Ok(Some(StopReason::Deadline));
        };
        // The goal may be reached at the very instant of the next line, and before it.
        while self.is_before(moment) && self.simulation.step_until(moment.at) {
            let is_reached = [awaited, by_file]
                .iter()
                .any(|awaited| self.simulation.is_reached(*awaited));
            if is_reached {
                return Ok(None);
            }
            if self.work() >= budget {
                return Ok(Some(StopReason::Work));
            }
        }
        self.reach(moment, true).map(|()| None)
    }

    /// Returns whether events of a moment's instant may still come before it.
    fn is_before(&self, moment: Moment) -> bool {
        moment
            .events
            .is_none_or(|events| self.simulation.events_at(moment.at) < events)
    }

    /// Returns the condition of the `run` line in progress, unless that is a time.
    pub(super) fn awaited_by_file(&self) -> Goal {
        match self.goal {
            Some((_, StopCondition::When(awaited))) => awaited,
            _ => Goal::Nothing,
        }
    }

    /// Ends the `run` line in progress if its condition is met; returns whether it is.
    fn end_reached_goal(&mut self) -> bool {
        let is_reached = self.simulation.is_reached(self.awaited_by_file());
        if is_reached {
            self.goal = None;
        }
        is_reached
    }

    /// Returns the next moment in the timetable: a planned command, or the end of a `run`.
    fn next_moment(&self) -> Option<Moment> {
        let goal = self.goal.and_then(|(_, goal)| match goal {
            StopCondition::At(moment) => Some(moment),
            StopCondition::When(_) => None,
        });
        match (goal, self.waiting.front()) {
            // A command for the instant at which a `run` ends belongs to that `run`.
            (Some(goal), Some((_, given))) if goal.at < given.moment.at => Some(goal),
            (_, Some((_, given))) => Some(given.moment),
            (goal, None) => goal,
        }
    }

    /// Advances to the next moment in the timetable and does what is planned there. A command that fails
    /// is reported once, and stays in the timetable if `is_kept`.
    fn reach(&mut self, moment: Moment, is_kept: bool) -> Result<(), ScenarioError> {
        let next = self.waiting.front();
        let is_command = next.is_some_and(|(_, given)| given.moment == moment);
        let reached = self.simulation.run_to(moment);
        if is_command && let Some((line, given)) = self.waiting.pop_front() {
            self.held_up_by = self.held_up_by.saturating_sub(1);
            reached.map_err(|sentence| wrong(line, &given.command, sentence))?;
            let command = self.meant(moment.at, &given.command, &self.simulation);
            return match self.begin(line, &command) {
                Ok(()) => Ok(()),
                Err(why) if is_kept => self.keep_refused(line, given, why),
                Err(why) => Err(wrong(line, &given.command, why)),
            };
        }
        if let Some((line, _)) = self.goal.take() {
            reached.map_err(|sentence| ScenarioError { line, sentence })?;
        }
        Ok(())
    }

    /// Runs to a moment that has not passed yet; planned commands are given on the way.
    ///
    /// # Errors
    /// The first command that fails, and why, or that the moment has passed.
    pub(crate) fn run_to(&mut self, moment: Moment) -> Result<(), ScenarioError> {
        while !self.run_to_in(moment, u64::MAX)? {}
        Ok(())
    }

    /// Like [`run_to`](Self::run_to), until about `work_max` work is done; returns whether the moment is
    /// reached.
    ///
    /// # Errors
    /// As [`run_to`](Self::run_to).
    pub(crate) fn run_to_in(
        &mut self,
        moment: Moment,
        work_max: u64,
    ) -> Result<bool, ScenarioError> {
        let enough = self.work().saturating_add(work_max);
        let before = match moment.events {
            None => Some(moment.at),
            Some(_) if moment.at > self.simulation.now() => Some(moment.at - JUST_BEFORE),
            Some(_) => None,
        };
        if let Some(before) = before
            && self.run_until(before, work_max, Goal::Nothing)? == StopReason::Work
        {
            return Ok(false);
        }
        let Some(events) = moment.events else {
            return Ok(true);
        };
        loop {
            if !self.set_up_until(enough)? || self.work() >= enough {
                return Ok(false);
            }
            if self.end_reached_goal() {
                continue;
            }
            let next = self.next_moment().filter(|next| next.at == moment.at);
            let so_far = self.simulation.events_at(moment.at);
            if so_far < events
                && next.is_none_or(|next| self.is_before(next))
                && self.simulation.step_until(moment.at)
            {
                continue;
            }
            match next {
                Some(next) if !self.is_before(next) => self.reach(next, true)?,
                // A command at the end of the instant may cause more events in it: the moment may come
                // after that.
                Some(next)
                    if next.events.is_none()
                        && so_far <= events
                        && self.simulation.is_over(moment.at) =>
                {
                    self.reach(next, true)?;
                }
                _ => {
                    let reached = self.simulation.run_to(moment);
                    reached.map_err(|sentence| ScenarioError { line: 0, sentence })?;
                    return Ok(true);
                }
            }
        }
    }

    /// Returns the time of the next event or line of the file, if it is known.
    pub(crate) fn next_at(&self) -> Option<SimTime> {
        let line = self.next_moment().map(|moment| moment.at);
        let event = self.simulation.next_at();
        [line, event].into_iter().flatten().min()
    }

    /// Takes one step: the next event, or the next line of the file; returns whether there was one.
    ///
    /// # Errors
    /// The reason, if it was a command that failed; it no longer waits.
    #[cfg_attr(target_arch = "wasm32", allow(dead_code, reason = "for the terminal"))]
    pub(crate) fn step(&mut self) -> Result<bool, ScenarioError> {
        let stepped = self.begin_step();
        self.finish_command_until(u64::MAX);
        stepped
    }

    /// Like [`step`](Self::step), but leaves a long command in progress.
    ///
    /// # Errors
    /// As [`step`](Self::step).
    pub(crate) fn begin_step(&mut self) -> Result<bool, ScenarioError> {
        self.finish_command_until(u64::MAX);
        let before = self.simulation.steps();
        loop {
            // A step is a single line, even if more are due.
            let is_set_up = self.set_up_in(1)?;
            if self.simulation.steps() > before {
                return Ok(true);
            }
            if !is_set_up || self.end_reached_goal() {
                continue;
            }
            let Some(moment) = self.next_moment() else {
                return Ok(self.simulation.step());
            };
            // An instant that has been reached has nothing before it, not even at time zero.
            let limit = if self.is_before(moment) {
                Some(moment.at)
            } else {
                (moment.at > self.simulation.now()).then(|| moment.at - JUST_BEFORE)
            };
            if limit.is_some_and(|limit| self.simulation.step_until(limit)) {
                return Ok(true);
            }
            self.reach(moment, true)?;
            if self.simulation.steps() > before {
                return Ok(true);
            }
        }
    }
}
