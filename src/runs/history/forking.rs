//! Commands that change the runs, and new runs: forks and deletion.

use std::rc::Rc;

use super::checkpoints::Checkpoint;
use super::{Checkpoints, Fork, History, RUNS_MAX, Run, RunId};
use crate::base::time::SimTime;
use crate::command::{Command, Moment};
use crate::runs::scheduled_run::{ScenarioError, ScheduledRun};
use crate::simulation::Simulation;
use crate::simulation::recording::TimedCommand;

impl History {
    /// Gives a command at the current position. In the past this forks a new run, makes it the current
    /// one and returns its name.
    ///
    /// # Errors
    /// One sentence if the command is refused; nothing has changed then.
    #[cfg(any(test, feature = "internal"))]
    pub(crate) fn apply(&mut self, command: &Command) -> Result<Option<String>, String> {
        let name = self.begin(command)?;
        self.advance_command(u64::MAX);
        Ok(name)
    }

    /// Like [`apply`](Self::apply), but leaves a long command in progress.
    ///
    /// # Errors
    /// As [`apply`](Self::apply).
    pub(crate) fn begin(&mut self, command: &Command) -> Result<Option<String>, String> {
        let mut name = None;
        if !self.is_live() {
            // Checked first, so that a refusal creates no run.
            if let Some(why) = self.simulation().why_not(command) {
                return Err(why);
            }
            name = Some(self.branch(command.to_string()));
        }
        let live = &mut self.current_mut().live;
        live.simulation.begin(command)?;
        live.loosen(live.simulation.now());
        Ok(name)
    }

    /// Goes on with the command in progress until about `work_max` work is done; returns whether it is
    /// finished.
    pub(crate) fn advance_command(&mut self, work_max: u64) -> bool {
        match &mut self.past {
            Some(past) => past.advance_command(past.work().saturating_add(work_max)),
            None => self.current_mut().live.advance_command(work_max),
        }
    }

    /// Plans a command. In the past this forks a new run, in which all later commands are planned too,
    /// and returns its name.
    ///
    /// # Errors
    /// One sentence if the time has passed; nothing has changed then.
    pub(crate) fn schedule(
        &mut self,
        moment: Moment,
        command: Command,
    ) -> Result<Option<String>, ScenarioError> {
        let given = TimedCommand { moment, command };
        let steps = self.simulation().steps();
        let name = if self.is_live() {
            self.current_mut().live.plan(&given)?;
            None
        } else {
            // Computed first, so that a refusal changes nothing.
            let here = self.simulation().clone();
            let place = (here.now(), here.steps());
            let count = here.commands().len();
            let old = &self.current().live;
            let mut live = old.repeated_with(here, count);
            for direct in old.direct_after(count) {
                live.move_to_end_of_instant(&direct.given);
            }
            live.plan(&given)?;
            Some(self.add(live, format!("at {moment} {}", given.command), place))
        };
        self.current_mut().plans.push((steps, given));
        Ok(name)
    }

    /// Advances towards a later moment, along the run or beyond its live edge, until about `work_max`
    /// work is done; returns whether it is reached.
    ///
    /// # Errors
    /// The reason, if a planned command fails or the moment has passed.
    pub(crate) fn run_to_in(
        &mut self,
        moment: Moment,
        work_max: u64,
    ) -> Result<bool, ScenarioError> {
        let is_before = |run: &Simulation| {
            let has_fewer = |events| run.events_at(moment.at) < events;
            run.next_at() == Some(moment.at) && moment.events.is_none_or(has_fewer)
        };
        let enough = self.simulation().work().saturating_add(work_max);
        while !self.is_live() && is_before(self.simulation()) {
            if self.simulation().work() >= enough {
                return Ok(false);
            }
            self.step()?;
        }
        if !self.is_live() {
            return Ok(true);
        }
        let is_there = self.current_mut().live.run_to_in(moment, work_max);
        self.keep_checkpoint();
        is_there
    }

    /// Gives the commands that are due at the present instant, until about `work_max` work is done;
    /// returns whether none is left.
    ///
    /// # Errors
    /// The reason, if one fails; it no longer waits.
    pub(crate) fn catch_up_in(&mut self, work_max: u64) -> Result<bool, ScenarioError> {
        let is_done = self.current_mut().live.catch_up_in(work_max);
        self.keep_checkpoint();
        is_done
    }

    /// Forks a new run at the current position and moves to its live edge; returns its name.
    pub(crate) fn branch(&mut self, why: String) -> String {
        let here = self.simulation().clone();
        let place = (here.now(), here.steps());
        let live = self.current().live.resumed_at(here);
        self.add(live, why, place)
    }

    /// Adds a run that forks off the current one at that time and step, and moves to it.
    pub(super) fn add(
        &mut self,
        live: ScheduledRun,
        why: String,
        (at, steps): (SimTime, u64),
    ) -> String {
        self.drop_oldest_run();
        let name = self.next_name();
        let id = RunId(self.made);
        self.made += 1;
        let run = Run {
            id,
            name: name.clone(),
            fork: Some(Fork {
                parent: self.current,
                at,
                steps,
                why,
            }),
            bookmarks: Vec::new(),
            checkpoints: self.checkpoints_up_to(steps),
            given_before: self.current().given_before,
            plans: self.current().plans.clone(),
            is_own: self.current().is_own,
            edits: self.current().edits.without_undone(),
            live,
        };
        self.runs.push(run);
        self.current = id;
        self.past = None;
        self.fit_memory();
        name
    }

    /// Returns the current run's checkpoints from before a fork, which the new run shares.
    pub(super) fn checkpoints_up_to(&self, steps: u64) -> Checkpoints {
        let theirs = &self.current().checkpoints;
        let is_shared = |kept: &&Checkpoint| kept.copy.steps() <= steps;
        let copies: Vec<Checkpoint> = theirs.copies.iter().filter(is_shared).cloned().collect();
        Checkpoints {
            beginning: Rc::clone(&theirs.beginning),
            bytes: copies.iter().map(|kept| kept.bytes).sum(),
            copies,
            due: steps + theirs.spacing,
            spacing: theirs.spacing,
            room: theirs.room,
        }
    }

    /// Drops the oldest run without forks if the limit is reached.
    pub(super) fn drop_oldest_run(&mut self) {
        if self.runs.len() < RUNS_MAX {
            return;
        }
        let is_parent = |id| self.runs.iter().any(|run| run.parent() == Some(id));
        let can_go = |run: &Run| run.id != self.current && !is_parent(run.id);
        if let Some(oldest) = self.runs.iter().position(can_go) {
            self.runs.remove(oldest);
        }
    }

    /// Starts a seek to another run, at the same instant, or at its live edge if that is earlier.
    pub(crate) fn begin_switch(&mut self, id: RunId) {
        if self.run(id).is_some() {
            let now = self.simulation().now();
            self.current = id;
            self.past = None;
            self.begin_seek(now);
        }
    }

    /// Renames the current run; an empty name changes nothing.
    pub(crate) fn rename(&mut self, name: &str) {
        let name: String = name.trim().chars().take(40).collect();
        if !name.is_empty() {
            self.current_mut().name = name;
        }
    }

    /// Deletes a run; if it is the current one, starts a seek to the same instant of its parent, or else
    /// of the first run.
    ///
    /// # Errors
    /// One sentence if it is the only run.
    pub(crate) fn begin_delete(&mut self, id: RunId) -> Result<(), String> {
        if self.runs.len() == 1 {
            return Err("you cannot delete the only run".to_owned());
        }
        let Some(at) = self.runs.iter().position(|run| run.id == id) else {
            return Ok(());
        };
        let gone = self.runs.remove(at);
        if self.current == id {
            let parent = gone.parent().filter(|id| self.run(*id).is_some());
            self.current = parent.unwrap_or(self.runs[0].id);
            self.past = None;
            self.begin_seek(gone.live.simulation.now());
        }
        Ok(())
    }
}
