//! Plays a lesson without a page, with a limit on its work.

use super::{Lesson, Try};
use crate::base::time::SimTime;
use crate::command::{Command, Moment, Statement, parse, statements};
use crate::runs::scenario::ScenarioFile;
use crate::runs::scheduled_run::{ScenarioError, ScheduledRun};
use crate::simulation::Simulation;

/// The most [work](Simulation::work) for all rehearsals of a file. The built-in lessons need far less together.
pub(crate) const REHEARSALS_WORK_MAX: u64 = 2_000_000;

/// The reason why a rehearsal cannot go on.
#[derive(Debug)]
pub(crate) enum Halt {
    /// A line of the scenario fails.
    Scenario(ScenarioError),
    /// A command of a button is refused.
    Refused(String),
    /// The work is used up.
    OutOfWork,
}

/// A run of a lesson. Methods that play it subtract their work from `work_left`, and halt when that is used up.
#[derive(Clone)]
pub(crate) struct Rehearsal {
    scheduled_run: ScheduledRun,
}

impl Rehearsal {
    /// Sets up the room of a lesson.
    pub(crate) fn begin(lesson: &Lesson, work_left: &mut u64) -> Result<Self, Halt> {
        let scenario = ScenarioFile::parse(&lesson.text).map_err(Halt::Scenario)?;
        Self::of_scenario(&scenario, work_left)
    }

    /// Sets up the room of a scenario.
    pub(super) fn of_scenario(scenario: &ScenarioFile, work_left: &mut u64) -> Result<Self, Halt> {
        let mut rehearsal = Self {
            scheduled_run: scenario.begin(None, &[]).map_err(Halt::Scenario)?,
        };
        rehearsal.play_within_work(work_left, ScheduledRun::set_up_in)?;
        Ok(rehearsal)
    }

    /// Returns the simulation.
    pub(crate) fn simulation(&self) -> &Simulation {
        &self.scheduled_run.simulation
    }

    /// Returns the simulation with its timetable.
    pub(super) fn scheduled_run(&self) -> &ScheduledRun {
        &self.scheduled_run
    }

    /// Applies a command now.
    pub(super) fn apply(&mut self, command: &Command) -> Result<(), Halt> {
        self.scheduled_run
            .simulation
            .apply(command)
            .map_err(Halt::Refused)
    }

    /// Runs `play`, which gets a limit on its work and returns whether it has finished within it.
    fn play_within_work(
        &mut self,
        work_left: &mut u64,
        play: impl FnOnce(&mut ScheduledRun, u64) -> Result<bool, ScenarioError>,
    ) -> Result<(), Halt> {
        let work_before = self.scheduled_run.work();
        let is_done =
            *work_left > 0 && play(&mut self.scheduled_run, *work_left).map_err(Halt::Scenario)?;
        *work_left = work_left.saturating_sub(self.scheduled_run.work() - work_before);
        is_done.then_some(()).ok_or(Halt::OutOfWork)
    }

    /// Plays to the end of the instant `at`, unless that has passed.
    pub(crate) fn play_to(&mut self, at: SimTime, work_left: &mut u64) -> Result<(), Halt> {
        let moment = Moment::end_of(at.max(self.simulation().now()));
        self.play_within_work(work_left, |scheduled_run, work_left| {
            scheduled_run.run_to_in(moment, work_left)
        })
    }

    /// Applies the commands of a button, which were checked when the lesson was read.
    pub(super) fn apply_commands(&mut self, commands: &str) -> Result<(), Halt> {
        for piece in statements(commands) {
            if let Ok(Some(parsed)) = parse(piece.text)
                && let Statement::Do(command) = parsed.line.statement
            {
                self.apply(&command)?;
            }
        }
        Ok(())
    }

    /// Plays a run that has just begun to the answer. The button of the last caption does nothing, as in the page.
    pub(crate) fn play_to_answer(
        mut self,
        lesson: &Lesson,
        work_left: &mut u64,
    ) -> Result<Self, Halt> {
        for (index, stop) in lesson.steps.iter().enumerate() {
            self.play_to(stop.at, work_left)?;
            if let Some(button) = stop
                .order
                .as_ref()
                .filter(|_| index + 1 < lesson.steps.len())
            {
                self.apply_commands(&button.commands)?;
            }
        }
        Ok(self)
    }

    /// Plays a thing to try up to its result, in a copy of one of the two runs.
    pub(crate) fn play_try(
        thing_to_try: &Try,
        run_at_start: &Self,
        run_at_answer: &Self,
        work_left: &mut u64,
    ) -> Result<Self, Halt> {
        let mut rehearsal = if thing_to_try.begins_again {
            run_at_start
        } else {
            run_at_answer
        }
        .clone();
        rehearsal.apply_commands(&thing_to_try.order.commands)?;
        rehearsal.play_to(thing_to_try.result.at, work_left)?;
        Ok(rehearsal)
    }
}
