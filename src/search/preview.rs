//! A run of a case that is still being drawn, which shows who leads at a time.

use super::plan::Plan;
use super::subject::SearchSetup;
use crate::base::time::{SimTime, Span};
use crate::command::Command;
use crate::message::NodeId;
use crate::protocol::{Answer, Question};
use crate::simulation::{Ran, Simulation};

/// The work after which it names no leader any more. The trial finds out what is wrong with such a script.
const WORK_MAX: u64 = 3_000_000;

pub(super) struct Preview {
    run: Simulation,
    /// The commands to come, in order of time.
    commands: Vec<(SimTime, Command)>,
}

impl Preview {
    pub(super) fn of(plan: Plan, subject: &SearchSetup) -> Self {
        Self {
            run: subject.empty_room(plan.seed).simulation,
            commands: plan.commands,
        }
    }

    /// Adds commands for a time that has not passed.
    pub(super) fn add(&mut self, at_ms: u64, commands: Vec<Command>) {
        let at = SimTime::ZERO + Span::from_millis(at_ms);
        let index = self.commands.partition_point(|(other, _)| *other <= at);
        self.commands.splice(
            index..index,
            commands.into_iter().map(|command| (at, command)),
        );
    }

    /// Runs up to a time. Returns the running node that most name then.
    pub(super) fn leader_at(&mut self, at_ms: u64) -> Option<NodeId> {
        let end = SimTime::ZERO + Span::from_millis(at_ms);
        let due_count = self.commands.partition_point(|(at, _)| *at <= end);
        for (at, command) in Vec::from_iter(self.commands.drain(..due_count)) {
            // Commands of time zero come before any event.
            if at > SimTime::ZERO {
                self.run_until(at)?;
            }
            // A random run skips a command that is refused.
            let _ = self.run.apply(&command);
        }
        self.run_until(end)?;

        match self.run.poll(Question::Leader).truth? {
            Answer::Leader(port) => Some(self.run.directory().at_port(port?)),
            _ => None,
        }
    }

    fn run_until(&mut self, at: SimTime) -> Option<()> {
        let work_left = WORK_MAX.checked_sub(self.run.work())?;
        (self.run.run_until(at, work_left) == Ran::ToTheEnd).then_some(())
    }
}
