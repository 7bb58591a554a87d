//! Set-up for the tests of histories and jobs.

use std::cell::Cell;

use crate::base::time::SimTime;
use crate::command::{Command, Moment, Statement, parse};
use crate::runs::history::History;
use crate::runs::job::{AnyJob as _, Job, JobSpec};
use crate::runs::scenario::ScenarioFile;
use crate::runs::scheduled_run::{ScheduledRun, StopReason};
use crate::simulation::recording::TimedCommand;
use crate::simulation::{Goal, Simulation};

pub(crate) fn ms(millis: u64) -> SimTime {
    SimTime::from_micros(millis * 1_000)
}

pub(crate) fn moment(text: &str) -> Moment {
    Moment::parse(text).expect(text)
}

pub(crate) fn statement(line: &str) -> Statement {
    parse(line).expect(line).expect(line).line.statement
}

pub(crate) fn command(line: &str) -> Command {
    match statement(line) {
        Statement::Do(command) => command,
        other => panic!("{other} is not a command"),
    }
}

/// Returns commands with their moments, in words.
pub(crate) fn in_words(commands: &[TimedCommand]) -> Vec<String> {
    let words = |given: &TimedCommand| format!("{} {}", given.moment, given.command);
    commands.iter().map(words).collect()
}

pub(crate) fn script(text: &str) -> ScenarioFile {
    ScenarioFile::parse(text).expect(text)
}

/// Returns the run of a file before its first line.
pub(crate) fn begin(text: &str) -> ScheduledRun {
    script(text).begin(None, &[]).expect(text)
}

/// Returns the run of a file before its first `run` line.
pub(crate) fn set_up(text: &str) -> ScheduledRun {
    let mut room = begin(text);
    room.set_up().expect(text);
    room
}

/// Runs a file to its end.
pub(crate) fn finished(text: &str) -> Simulation {
    let mut room = begin(text);
    room.finish().expect(text);
    room.simulation
}

/// Lets time pass up to an instant; nothing may stop it earlier.
#[track_caller]
pub(crate) fn pass(room: &mut ScheduledRun, until: SimTime) {
    let stop = room.run_until(until, u64::MAX, Goal::Nothing);
    assert_eq!(stop, Ok(StopReason::Deadline));
}

#[track_caller]
pub(crate) fn assert_same(a: &Simulation, b: &Simulation) {
    assert_eq!(a.summary(), b.summary());
    assert_eq!((a.steps(), a.moment()), (b.steps(), b.moment()));
    assert_eq!(a.commands(), b.commands());
}

// -- histories --

pub(crate) fn history(text: &str) -> History {
    History::new(set_up(text))
}

/// Like [`pass`], in a history.
#[track_caller]
pub(crate) fn run_to(history: &mut History, millis: u64) {
    let stop = history.run_until(ms(millis), u64::MAX, Goal::Nothing);
    assert_eq!(stop, Ok(StopReason::Deadline));
}

/// Gives a command; returns the name of the new run, if there is one.
pub(crate) fn give(history: &mut History, line: &str) -> Option<String> {
    history.apply(&command(line)).expect(line)
}

/// Plans a command; returns the name of the new run, if there is one.
pub(crate) fn plan(history: &mut History, at: &str, line: &str) -> Option<String> {
    history.schedule(moment(at), command(line)).expect(line)
}

/// Returns the timetable of the current run, in words.
pub(crate) fn timetable(history: &History) -> Vec<String> {
    in_words(&history.current().recording().commands)
}

// -- jobs --

/// Computes a job without a pause.
pub(crate) fn done<W: JobSpec>(work: W) -> W {
    let mut job = Job::of(work);
    job.go_on(&|| false);
    assert!(job.is_over(), "it is not done");
    job.work
}

/// Advances a job by one time slice.
pub(crate) fn slice<W: JobSpec>(job: &mut Job<W>) {
    let is_late = Cell::new(false);
    job.go_on(&|| is_late.replace(true));
}

/// Computes a job slice by slice; returns it with the number of slices.
pub(crate) fn done_in_slices<W: JobSpec>(work: W) -> (W, usize) {
    let mut job = Job::of(work);
    let mut slices = 0;
    while job.is_running {
        slice(&mut job);
        slices += 1;
    }
    (job.work, slices)
}
