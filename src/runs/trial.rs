//! A trial: a run that gets the commands of a timetable, goes on until a named rule holds, and is observed on the way.
//!
//! Other seeds, races, *What if* and the figures of the essay all run this way. A trial gives every command at its own time, so the time
//! between a fault and its repair is never shortened.

use std::rc::Rc;

use crate::base::time::{SimTime, Span};
use crate::base::time_slice::WORK_PER_LOOK;
use crate::command::{Command, Moment};
use crate::simulation::recording::{Recording, TimedCommand};
use crate::simulation::{Ran, Simulation};
pub(crate) use stop::{ROUNDS_MAX, Stop, is_all_right, is_telling, never_rests};
pub(crate) use timetable::Timetable;

mod stop;
#[cfg(test)]
mod tests;
mod timetable;

/// How often in a round a trial looks whether it is over.
pub(crate) const LOOKS: u64 = 10;

/// What takes note of a trial.
pub(crate) trait Observer {
    /// Is called just before a command is given.
    fn before(&mut self, _run: &Simulation, _command: &Command) {}

    /// Is called when a command has been accepted.
    fn given(&mut self, _run: &Simulation, _command: &Command) {}

    /// Is called after each slice of work, before the run's log can drop what that slice has added.
    fn look(&mut self, _run: &Simulation) {}
}

impl Observer for () {}

/// A trial in progress.
#[derive(Clone, Debug)]
pub(crate) struct Trial {
    pub run: Simulation,
    timetable: Rc<Timetable>,
    /// The number of the timetable's commands whose turn has come.
    given: usize,
    /// The commands that the run has refused, because its nodes or messages were in other states. It has gone on without them.
    pub refused: Vec<TimedCommand>,
    /// The time between two looks; `None` for a tenth of a round.
    pause: Option<Span>,
    /// The time of the last command, and the number of looks since.
    waits_since: SimTime,
    looks: u64,
}

impl Trial {
    pub(crate) fn of(timetable: Timetable) -> Self {
        Self::going_on(Simulation::new(timetable.seed), timetable)
    }

    /// Returns the trial of a run that has begun. The timetable has only the commands that are still to come.
    pub(crate) fn going_on(run: Simulation, timetable: Timetable) -> Self {
        Self {
            waits_since: run.now(),
            run,
            timetable: Rc::new(timetable),
            given: 0,
            refused: Vec::new(),
            pause: None,
            looks: 0,
        }
    }

    pub(crate) fn looking_every(self, pause: Span) -> Self {
        Self {
            pause: Some(pause),
            ..self
        }
    }

    /// Returns the length of a round. Without rounds, or with very short ones, messages set the pace.
    pub(crate) fn round(&self) -> Span {
        let latency = self.run.links_by_hand().latency().usual_most();
        self.run.round().max(latency).max(Span::from_millis(1))
    }

    /// Returns the commands whose turn has not come.
    pub(crate) fn to_come(&self) -> &[TimedCommand] {
        &self.timetable.commands[self.given..]
    }

    /// Adds a command after all others of an instant that is not over.
    pub(crate) fn plan(&mut self, at: SimTime, command: Command) {
        let later = self
            .to_come()
            .partition_point(|other| other.moment.at <= at);
        let moment = Moment::end_of(at);
        Rc::make_mut(&mut self.timetable)
            .commands
            .insert(self.given + later, TimedCommand { moment, command });
    }

    /// Returns its commands as the run has taken them, and those to come.
    pub(crate) fn recording(&self) -> Recording {
        let mut recording = self.run.recording();
        let to_come = self.to_come().iter().cloned();
        recording.commands.extend(to_come.map(|given| TimedCommand {
            moment: Moment::end_of(given.moment.at),
            ..given
        }));
        recording
    }

    /// Does a slice of the work up to the end of an instant. Returns whether it is there.
    pub(crate) fn advance(&mut self, until: SimTime, observer: &mut impl Observer) -> bool {
        let is_there = self.take_step(until, observer);
        observer.look(&self.run);
        is_there
    }

    /// Does all the work up to the end of an instant.
    pub(crate) fn run_until(&mut self, until: SimTime, observer: &mut impl Observer) {
        while !self.advance(until, observer) {}
    }

    /// Does a slice of the work up to the last command, and on until a rule holds. Returns whether it does.
    pub(crate) fn wait_for(&mut self, stop: Stop, observer: &mut impl Observer) -> bool {
        if let Some(next) = self.to_come().first() {
            self.advance(next.moment.at, observer);
            return false;
        }
        let pause = self
            .pause
            .map_or(self.round().as_micros() / LOOKS, Span::as_micros);
        if !self.advance(
            self.waits_since + Span::from_micros(pause * (self.looks + 1)),
            observer,
        ) {
            return false;
        }
        self.looks += 1;
        stop.holds(&self.run, self.looks)
    }

    fn take_step(&mut self, until: SimTime, observer: &mut impl Observer) -> bool {
        if !self.run.advance_command(self.run.work() + WORK_PER_LOOK) {
            return false;
        }
        let Some(next) = self
            .to_come()
            .first()
            .filter(|next| next.moment.at <= until)
            .cloned()
        else {
            return self.run.run_until(until, WORK_PER_LOOK) == Ran::ToTheEnd;
        };
        if self.approach(next.moment) {
            self.give(next, observer);
        }
        false
    }

    /// Runs towards a moment; returns whether it is there.
    fn approach(&mut self, moment: Moment) -> bool {
        let is_amid_instant = moment.events.is_some();
        if !is_amid_instant || moment.at > self.run.now() {
            let whole = moment.at - Span::from_micros(u64::from(is_amid_instant));
            if self.run.run_until(whole, WORK_PER_LOOK) != Ran::ToTheEnd {
                return false;
            }
        }
        // In a changed run the instant may have other events. The nearest moment has to do.
        let _ = self.run.run_to(moment);
        true
    }

    fn give(&mut self, given: TimedCommand, observer: &mut impl Observer) {
        self.given += 1;
        self.waits_since = self.run.now();
        self.looks = 0;

        let command = self.timetable.aimed(&given.command, &self.run);
        if let Some(command) = &command {
            observer.before(&self.run, command);
        }
        match command.filter(|command| self.run.begin(command).is_ok()) {
            Some(command) => observer.given(&self.run, &command),
            None => self.refused.push(given),
        }
    }
}
