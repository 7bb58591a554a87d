//! Edits a run's timetable: takes commands out and puts them back, for *Undo* and *Redo*.

use super::{ScenarioAction, ScheduledRun, Step};
use crate::base::time::SimTime;
use crate::command::{Command, Moment, NodeRef};
use crate::simulation::recording::{COMMANDS_MAX, TimedCommand};
use crate::simulation::{Simulation, StopCondition};

/// A user's command with its place in a timetable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Slot {
    pub given: TimedCommand,
    /// The number of commands before it at its instant.
    pub rank: usize,
    /// It was planned, and not given directly.
    pub is_planned: bool,
}

impl Slot {
    /// The rank of a command that comes after all others of its instant.
    pub(crate) const LAST: usize = COMMANDS_MAX;
}

impl ScheduledRun {
    /// Returns the timetable for an earlier state of its run, in which all later commands wait again.
    pub(crate) fn rewound(&self, earlier: Simulation) -> Self {
        let given = earlier.commands().len();
        let mut whole = self.clone();
        for (index, command) in self.simulation.commands().iter().enumerate().skip(given) {
            if let Err(at) = whole
                .planned
                .binary_search_by_key(&index, |(index, _)| *index)
            {
                whole.planned.insert(at, (index, 0));
                whole
                    .direct
                    .push((command.moment.at, command.command.clone()));
            }
        }
        // A command that has failed at the very state of `earlier` waits again too.
        for refused in whole.refused.iter_mut().filter(|refused| {
            refused.steps == earlier.steps() && refused.given.moment.at == earlier.now()
        }) {
            refused.steps += 1;
        }
        if earlier.now() <= self.goal_since {
            whole.postpone_wait();
        }
        whole.resumed_at(earlier)
    }

    /// Lets the `run until` in progress begin again at its time. Its condition may also have held earlier in the run.
    fn postpone_wait(&mut self) {
        if let Some((line, StopCondition::When(_))) = self.goal
            && let Some(until) = self.goal_until.take()
        {
            self.goal = Some((line, StopCondition::At(Moment::end_of(self.goal_since))));
            self.steps.push_front(Step {
                line,
                at: None,
                action: ScenarioAction::Run(until),
            });
        }
    }

    /// Notes that a command was given directly before its run was stored. An opened run has all its commands as plans.
    pub(crate) fn recall_direct(&mut self, given: &TimedCommand) {
        let is_it = |other: &TimedCommand| {
            other.moment.at == given.moment.at && other.command == given.command
        };
        let commands = self.simulation.commands();
        let mut planned = self.planned.iter();
        if let Some(at) = planned.position(|(index, line)| *line == 0 && is_it(&commands[*index])) {
            self.planned.remove(at);
        } else if self.waiting.iter().any(|(_, other)| is_it(other)) {
            self.direct.push((given.moment.at, given.command.clone()));
        }
    }

    /// Returns the commands that were given directly after the first `given`.
    pub(crate) fn direct_after(&self, given: usize) -> Vec<Slot> {
        let commands = self.simulation.commands();
        let steps = self.steps_before_commands();
        let direct = (given..commands.len()).filter(|index| self.planned(*index).is_none());
        let slots = direct.map(|index| {
            let given = commands[index].clone();
            let failed = self.refused.iter().filter(|refused| {
                refused.given.moment.at == given.moment.at && refused.steps <= steps[index]
            });
            let rank = index - commands.partition_point(|other| other.moment.at < given.moment.at)
                + failed.count();
            Slot {
                given,
                rank,
                is_planned: false,
            }
        });
        slots.collect()
    }

    /// Returns the rank of a command that is given directly to a state of the run.
    pub(crate) fn rank_at(&self, here: &Simulation) -> usize {
        let failed = self.refused.iter().filter(|refused| {
            refused.given.moment.at == here.now() && refused.steps <= here.steps()
        });
        given_at(here, here.now()) + failed.count()
    }

    /// Takes a command out of those that wait. Of equal ones at one instant, it prefers the user's, and then the nearest rank.
    pub(crate) fn take_out(&mut self, slot: &Slot) -> Option<Slot> {
        let at = slot.given.moment.at;
        let later = self
            .waiting
            .iter()
            .enumerate()
            .skip(self.waiting_before(at));
        let of_instant = later.take_while(|(_, (_, other))| other.moment.at == at);
        let ranked = (given_at(&self.simulation, at)..).zip(of_instant);
        let equal =
            ranked.filter(|(_, (_, (_, other)))| is_same_plan(&slot.given.command, &other.command));
        let (rank, (index, _)) =
            equal.min_by_key(|(rank, (_, (line, _)))| (*line > 0, rank.abs_diff(slot.rank)))?;

        let (_, given) = self.waiting.remove(index)?;
        self.held_up_by -= usize::from(index < self.held_up_by);
        self.loosen_from(index);
        let is_planned = !self.take_direct(at, &given.command);
        Some(Slot {
            given,
            rank,
            is_planned,
        })
    }

    /// Puts a command back among those that wait.
    pub(crate) fn put_back(&mut self, slot: &Slot) {
        let at = slot.given.moment.at;
        let end_of_instant = self
            .waiting
            .partition_point(|(_, other)| other.moment.at <= at);
        let index = end_of_instant.min(
            self.waiting_before(at) + slot.rank.saturating_sub(given_at(&self.simulation, at)),
        );

        self.waiting.insert(index, (0, slot.given.clone()));
        self.held_up_by += usize::from(index < self.held_up_by);
        self.loosen_from(index + 1);
        if slot.is_planned {
            self.note_typed(at, slot.given.command.clone());
        } else {
            self.direct.push((at, slot.given.command.clone()));
        }
    }

    /// Returns whether a waiting command was once given directly, and forgets that.
    pub(super) fn take_direct(&mut self, at: SimTime, command: &Command) -> bool {
        let index = self
            .direct
            .iter()
            .position(|(other_at, other)| *other_at == at && other == command);
        index.map(|index| self.direct.remove(index)).is_some()
    }

    /// Moves the waiting commands from an index on to the ends of their instants, which may have fewer events after an edit.
    fn loosen_from(&mut self, index: usize) {
        for (_, later) in self.waiting.iter_mut().skip(index) {
            later.moment.events = None;
        }
    }

    fn waiting_before(&self, at: SimTime) -> usize {
        self.waiting
            .partition_point(|(_, other)| other.moment.at < at)
    }
}

/// Returns whether a command of a timetable is a plan, as it was made or as a link has it after its time has come.
fn is_same_plan(plan: &Command, other: &Command) -> bool {
    if let (Command::Protocol(plan), Command::Protocol(other)) = (plan, other) {
        return plan.after(other) == *other;
    }

    let nodes = other.nodes();
    let is_named = |port| {
        nodes.iter().any(|node| match *node {
            NodeRef::Port(other) => other == port,
            NodeRef::Ports(from, to) => (from..=to).contains(&port),
            _ => false,
        })
    };
    // Names get the room's spelling.
    let line = |command: &Command| command.to_string().to_lowercase();
    line(plan) == line(other) || line(&plan.narrowed(&is_named)) == line(other)
}

/// Returns the number of commands that a run has had at its latest instant, if that is `at`.
fn given_at(run: &Simulation, at: SimTime) -> usize {
    let latest_first = run.commands().iter().rev();
    latest_first
        .take_while(|given| given.moment.at == at)
        .count()
}
