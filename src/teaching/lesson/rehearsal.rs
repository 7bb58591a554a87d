//! Plays a lesson without a page, with a limit on its work.

use super::{Lesson, Try};
use crate::base::time::SimTime;
use crate::command::{Moment, Statement, parse, statements};
use crate::scenario::file::ScenarioFile;
use crate::scenario::scheduled_run::{ScenarioError, ScheduledRun};
use crate::simulation::Simulation;

/// The most work for a file. The built-in lessons need far less together.
pub(crate) const WORK_MAX: u64 = 2_000_000;

/// The reason why a rehearsal cannot go on.
#[derive(Debug)]
pub(crate) enum Halt {
    /// A line of the scenario fails.
    Scenario(ScenarioError),
    /// A command of a button is refused.
    Refused(String),
    /// The work is used up.
    TooLong,
}

/// A run of a lesson.
#[derive(Clone)]
pub(crate) struct Rehearsal(ScheduledRun);

impl Rehearsal {
    /// Sets up the room, and takes that from the remaining `work`, as all methods do.
    pub(crate) fn begin(lesson: &Lesson, work: &mut u64) -> Result<Self, Halt> {
        let room = ScenarioFile::parse(&lesson.text).and_then(|script| script.begin(None, &[]));
        let mut rehearsal = Self(room.map_err(Halt::Scenario)?);
        rehearsal.spend(work, ScheduledRun::set_up_in)?;
        Ok(rehearsal)
    }

    pub(crate) fn run(&self) -> &Simulation {
        &self.0.simulation
    }

    fn spend(
        &mut self,
        work: &mut u64,
        on: impl FnOnce(&mut ScheduledRun, u64) -> Result<bool, ScenarioError>,
    ) -> Result<(), Halt> {
        let before = self.0.work();
        let is_done = *work > 0 && on(&mut self.0, *work).map_err(Halt::Scenario)?;
        *work = work.saturating_sub(self.0.work() - before);
        is_done.then_some(()).ok_or(Halt::TooLong)
    }

    pub(crate) fn play_to(&mut self, at: SimTime, work: &mut u64) -> Result<(), Halt> {
        let moment = Moment::end_of(at.max(self.run().now()));
        self.spend(work, |room, work| room.run_to_in(moment, work))
    }

    /// Gives the commands of a button.
    pub(super) fn give(&mut self, commands: &str) -> Result<(), Halt> {
        for piece in statements(commands) {
            if let Ok(Some(read)) = parse(piece.text)
                && let Statement::Do(command) = read.line.statement
            {
                self.0.simulation.apply(&command).map_err(Halt::Refused)?;
            }
        }
        Ok(())
    }

    /// Plays from the beginning to the answer.
    pub(crate) fn answered(mut self, lesson: &Lesson, work: &mut u64) -> Result<Self, Halt> {
        for (at, step) in lesson.steps.iter().enumerate() {
            self.play_to(step.at, work)?;
            if let Some(order) = step.order.as_ref().filter(|_| at + 1 < lesson.steps.len()) {
                self.give(&order.commands)?;
            }
        }
        Ok(self)
    }

    /// Plays a thing to try to its result, from the beginning or from the answer.
    pub(crate) fn tried(runs: [&Self; 2], it: &Try, work: &mut u64) -> Result<Self, Halt> {
        let mut run = runs[usize::from(!it.begins_again)].clone();
        run.give(&it.order.commands)?;
        run.play_to(it.result.at, work)?;
        Ok(run)
    }
}
