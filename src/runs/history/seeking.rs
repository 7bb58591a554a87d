//! Moving within a run: to an instant, to a step, by steps and by rounds, in time slices.

use super::{History, SeekPlan, SeekStep, is_before, run_name};
use crate::base::time::SimTime;
use crate::runs::scheduled_run::{ScenarioError, StopReason};
use crate::simulation::{Goal, Simulation};

impl History {
    /// Starts a seek to the end of an instant of the current run, or to the live edge if that is
    /// earlier. Moves to the checkpoint before it; [`advance`](Self::advance) replays the rest.
    pub(crate) fn begin_seek(&mut self, instant: SimTime) {
        self.seek_plan = SeekPlan::default();
        if instant >= self.live_at() {
            self.past = None;
            return;
        }
        self.move_before(is_before(instant));
        self.seek_plan.pending.push_back(SeekStep::Until(instant));
    }

    /// Starts a seek to the point after so many steps of the current run, or to the live edge if it has
    /// fewer.
    pub(super) fn begin_seek_to_step(&mut self, steps: u64) {
        self.seek_plan = SeekPlan::default();
        // If time has passed since its last step, the position is later than that step.
        self.past
            .take_if(|past| past.steps() >= steps && !past.is_at_last_step());
        if steps >= self.current().live().steps() {
            self.past = None;
            return;
        }
        self.move_before(|_, taken| taken <= steps);
        self.seek_plan.pending.push_back(SeekStep::Steps(steps));
    }

    /// Starts a seek back to the point where only `given` commands of the current run had been given;
    /// returns false if there are no more than that here. Stops at the state in which the run was
    /// opened.
    pub(crate) fn begin_seek_before_command(&mut self, given: usize) -> bool {
        let Some((after, _)) = self.simulation().commands_after().nth(given) else {
            return false;
        };
        let steps = after + given as u64;
        self.begin_seek_to_step(steps.max(self.beginning().steps()));
        true
    }

    /// Moves to the last checkpoint that `is_early` accepts, unless the current position is between it
    /// and the target.
    pub(super) fn move_before(&mut self, is_early: impl Fn(SimTime, u64) -> bool) {
        let copy = self.current().checkpoints.before(&is_early);
        let is_near =
            |near: &Simulation| is_early(near.now(), near.steps()) && near.steps() > copy.steps();
        if !self.past.as_deref().is_some_and(is_near) {
            self.past = Some(Box::new(copy.restored()));
        }
    }

    /// Returns whether a seek is in progress.
    pub(crate) fn is_seeking(&self) -> bool {
        !self.seek_plan.pending.is_empty()
    }

    /// Returns the name that the next run will get.
    pub(crate) fn next_name(&self) -> String {
        run_name(self.made - self.unnamed)
    }

    /// Returns the instant that is being sought, if it is known.
    pub(crate) fn destination(&self) -> Option<SimTime> {
        let mut latest_first = self.seek_plan.pending.iter().rev();
        latest_first.find_map(|step| match step {
            SeekStep::Until(instant) | SeekStep::Back(instant) => Some(*instant),
            SeekStep::Steps(_) => None,
        })
    }

    /// Stops the seek at the current position.
    pub(crate) fn cancel_seek(&mut self) {
        self.seek_plan = SeekPlan::default();
    }

    /// Advances the seek until about `work_max` work is done; returns whether it has arrived.
    ///
    /// # Errors
    /// One sentence if a command fails on the way.
    pub(crate) fn advance(&mut self, work_max: u64) -> Result<bool, String> {
        while let Some(next_step) = self.seek_plan.pending.front().cloned() {
            match self.go(&next_step, work_max) {
                Ok(true) => {
                    self.seek_plan.pending.pop_front();
                }
                Ok(false) => return Ok(false),
                Err(e) => {
                    if !self.seek_plan.outlasts_failures {
                        self.seek_plan = SeekPlan::default();
                    }
                    return Err(e.to_string());
                }
            }
        }
        self.seek_plan = SeekPlan::default();
        Ok(true)
    }

    fn go(&mut self, next_step: &SeekStep, work_max: u64) -> Result<bool, ScenarioError> {
        match next_step {
            SeekStep::Steps(steps) => {
                let is_there = |past: &Simulation| past.steps() >= *steps;
                Ok(self.follow_to(SimTime::MAX, work_max, &is_there))
            }
            SeekStep::Until(instant) if self.is_live() => {
                let stop = self.run_until(*instant, work_max, Goal::Nothing)?;
                Ok(stop != StopReason::Work)
            }
            SeekStep::Until(instant) => Ok(self.follow_to(*instant, work_max, &|_| false)),
            SeekStep::Back(instant) => {
                // This replaces the plan.
                self.begin_seek(*instant);
                Ok(!self.is_seeking())
            }
        }
    }

    /// Lets the run in the past follow the current one up to an instant, until `is_there` returns true or
    /// about `work_max` work is done; returns whether it arrived.
    fn follow_to(
        &mut self,
        instant: SimTime,
        work_max: u64,
        is_there: &dyn Fn(&Simulation) -> bool,
    ) -> bool {
        let place = self.place(self.current);
        let live = self.runs[place].live();
        let Some(past) = &mut self.past else {
            return true;
        };
        let followed = past.follow_to(live, instant, work_max, is_there);
        let has_arrived = followed.expect("BUG: a run does not follow itself");
        if has_arrived {
            past.remember_like(live);
        }
        has_arrived
    }

    /// Completes the seek at once.
    pub(super) fn arrive(&mut self) -> Result<(), String> {
        while !self.advance(u64::MAX)? {}
        Ok(())
    }

    /// Moves to the point after so many steps of the current run, or to the live edge if it has fewer.
    pub(crate) fn seek_steps(&mut self, steps: u64) {
        self.begin_seek_to_step(steps);
        self.arrive().expect("BUG: a run does not follow itself");
    }

    /// Moves to the start of the current run.
    pub(crate) fn seek_start(&mut self) {
        // The first checkpoint is there, so there is almost nothing to replay.
        self.seek_steps(self.beginning().steps());
    }

    /// Moves to the live edge of the current run.
    pub(crate) fn seek_live(&mut self) {
        self.cancel_seek();
        self.past = None;
    }

    /// Starts a seek one step back, to before the last event or command. Returns whether there was one.
    pub(crate) fn begin_step_back(&mut self) -> bool {
        let steps = self.simulation().steps();
        let is_beyond = steps > self.beginning().steps();
        if is_beyond {
            self.begin_seek_to_step(steps - 1);
        }
        is_beyond
    }

    /// Takes one step: in the past the next event or command of the run, otherwise the next thing due.
    /// Returns whether there was one.
    ///
    /// # Errors
    /// The reason, if the step was a planned command that failed.
    pub(crate) fn step(&mut self) -> Result<bool, ScenarioError> {
        let stepped = self.begin_step();
        self.advance_command(u64::MAX);
        self.keep_checkpoint();
        stepped
    }

    /// Like [`step`](Self::step), but leaves a long command in progress.
    ///
    /// # Errors
    /// As [`step`](Self::step).
    pub(crate) fn begin_step(&mut self) -> Result<bool, ScenarioError> {
        let place = self.place(self.current);
        let live_steps = self.runs[place].live().steps();
        // If only time has passed since the last step, the next one is beyond the live edge.
        self.past = self.past.take().filter(|past| past.steps() < live_steps);
        let Some(past) = &mut self.past else {
            let stepped = self.current_mut().live.begin_step();
            self.keep_checkpoint();
            return stepped;
        };
        let live = self.runs[place].live();
        let stepped = past
            .begin_following(live)
            .expect("BUG: a run does not follow itself");
        if past.steps() >= live.steps() {
            self.past = None;
        }
        Ok(stepped)
    }

    /// Starts a seek to the beginning of this round, or of the previous one if this one has just begun.
    pub(crate) fn begin_round_back(&mut self) {
        let now = self.simulation().now().as_micros();
        let round = self.simulation().round().as_micros();
        let to = now.saturating_sub(1) / round * round;
        self.begin_seek(SimTime::from_micros(to));
    }

    /// Lets time pass up to `deadline`, until about `work_max` work is done or the `awaited` goal is
    /// reached. In the past it replays the run, and beyond the live edge it simulates on.
    ///
    /// # Errors
    /// The reason, if a planned command fails.
    pub(crate) fn run_until(
        &mut self,
        deadline: SimTime,
        work_max: u64,
        awaited: Goal,
    ) -> Result<StopReason, ScenarioError> {
        if let Some(stop) = self.follow_until(deadline, work_max, awaited) {
            return Ok(stop);
        }
        let budget = self.current().live.work().saturating_add(work_max);
        loop {
            let run = self.current_mut();
            // A late checkpoint would make going back more expensive.
            let steps = run.live().steps();
            let to_copy = run.checkpoints.due.saturating_sub(steps).max(1);
            let left = budget.saturating_sub(run.live.work());
            let stop = run.live.run_until(deadline, left.min(to_copy), awaited)?;
            let work = run.live.work();
            self.keep_checkpoint();
            if stop != StopReason::Work || work >= budget {
                return Ok(stop);
            }
        }
    }

    /// Replays the run from the past; returns `None` once the live edge is reached and time may go on.
    fn follow_until(
        &mut self,
        deadline: SimTime,
        work_max: u64,
        awaited: Goal,
    ) -> Option<StopReason> {
        let place = self.place(self.current);
        let live = self.runs[place].live();
        let past = self.past.as_mut()?;
        let is_reached = |past: &Simulation| past.is_reached(awaited);
        let followed = past.follow_to(live, deadline, work_max, &is_reached);
        if !followed.expect("BUG: a run does not follow itself") {
            return Some(StopReason::Work);
        }
        if is_reached(past) {
            return Some(StopReason::GoalReached);
        }
        if past.steps() < live.steps() {
            return Some(StopReason::Deadline);
        }
        self.past = None;
        (deadline <= self.live_at()).then_some(StopReason::Deadline)
    }
}
