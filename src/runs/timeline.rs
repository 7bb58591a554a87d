//! View models of the history: the strip above the scrubber, and the tree of runs.

use crate::base::time::{SimTime, tenths};
use crate::runs::history::{History, Mark, MarkKind, Run, RunId};

/// The most planned commands that are listed; the rest is counted.
pub(crate) const TO_COME_MAX: usize = 50;
/// The most marks in the description of a group; the rest is counted.
const DESCRIBED_MAX: usize = 4;

/// The strip above the scrubber: the current run from its start to the last known entry.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Strip {
    /// The time of the live edge.
    pub live_at: SimTime,
    /// The time of the last known entry: the live edge, or a planned command.
    pub goes_to: SimTime,
    /// Whether the position is at the live edge.
    pub is_live: bool,
    /// The name of the run; empty if it is not to be shown.
    pub run: String,
    /// Commands, planned commands and events, in order of time.
    pub marks: Vec<Mark>,
    /// The commands after the present position, the next one first, at most [`TO_COME_MAX`], and the number of all.
    pub to_come: (Vec<(SimTime, String)>, usize),
    /// The commands that failed when their time came, each with the reason, at most [`TO_COME_MAX`], and the number of all.
    pub refused: (Vec<(SimTime, String, String)>, usize),
    /// Whether an action can be undone.
    pub can_undo: bool,
    /// Whether an action can be redone.
    pub can_redo: bool,
}

/// Marks that are too close to each other to be drawn separately.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct MarkGroup {
    /// The instants of the marks, in order.
    pub ats: Vec<SimTime>,
    /// The most severe kind among them.
    pub kind: MarkKind,
    /// A description of all of them, with the time of the first.
    pub what: String,
    /// Whether all of them are still to come.
    pub is_to_come: bool,
}

/// Returns the strip of the current run.
pub(crate) fn strip(history: &History) -> Strip {
    let run = history.current();
    Strip {
        live_at: history.live_at(),
        goes_to: run.goes_to(),
        is_live: history.is_live(),
        run: run.name.clone(),
        marks: history.marks(),
        to_come: to_come(history),
        refused: refused(history),
        can_undo: history.can_undo(),
        can_redo: history.can_redo(),
    }
}

/// Returns the commands after the present position: those that the run was given later, and planned ones.
fn to_come(history: &History) -> (Vec<(SimTime, String)>, usize) {
    let run = history.current();
    let given = history.simulation().commands().len();
    let later = run.live().commands().get(given..).unwrap_or_default();
    let to_come = run.to_come();
    let later = later.iter().map(|given| (given.moment, &given.command));
    let count = later.len() + to_come.len();
    let rows = later.chain(to_come).take(TO_COME_MAX);
    let rows = rows.map(|(moment, command)| (moment.at, command.to_string()));
    (rows.collect(), count)
}

/// Returns the commands of the run that failed.
fn refused(history: &History) -> (Vec<(SimTime, String, String)>, usize) {
    let all = history.current().refused();
    let rows = all.iter().take(TO_COME_MAX).map(|refused| {
        let at = refused.given.moment.at;
        let command = &refused.given.command;
        (at, command.to_string(), refused.why.clone())
    });
    (rows.collect(), all.len())
}

/// Returns the time of the next mark after an instant, or of the previous one.
pub(crate) fn neighbour(marks: &[Mark], now: SimTime, is_later: bool) -> Option<SimTime> {
    if is_later {
        marks.iter().map(|mark| mark.at).find(|at| *at > now)
    } else {
        marks.iter().rev().map(|mark| mark.at).find(|at| *at < now)
    }
}

/// Returns the start and the width of a section of the run, as shares of the strip; `None` if it is the whole run.
pub(crate) fn stretch((from, until): (SimTime, SimTime), live_at: SimTime) -> Option<(f64, f64)> {
    let from = from.min(live_at);
    let until = until.min(live_at);
    if from == SimTime::ZERO && until == live_at {
        return None;
    }
    let share = |at: SimTime| at.as_micros() as f64 / live_at.as_micros() as f64;
    Some((share(from), share(until) - share(from)))
}

/// Groups the marks so that `places` groups have room side by side on the strip.
pub(crate) fn stops(marks: &[Mark], live_at: SimTime, places: usize) -> Vec<MarkGroup> {
    let apart = (live_at.as_micros() / places.max(1) as u64).max(1);
    let mut stops = Vec::new();
    let mut rest = marks;
    while let Some(first) = rest.first() {
        let is_near = |mark: &&Mark| mark.at.since(first.at).as_micros() < apart;
        let (near, later) = rest.split_at(rest.iter().take_while(is_near).count());
        stops.push(group(near));
        rest = later;
    }
    stops
}

/// Returns the group of some marks, at least one.
fn group(marks: &[Mark]) -> MarkGroup {
    let mut ats: Vec<SimTime> = marks.iter().map(|mark| mark.at).collect();
    ats.dedup();
    let is_to_come = marks.iter().all(|mark| mark.is_to_come);
    let still = if is_to_come { "to come at " } else { "" };
    let mut described = marks[0].what.clone();
    for [before, mark] in marks.array_windows().take(DESCRIBED_MAX - 1) {
        described += "; ";
        if tenths(mark.at) != tenths(before.at) {
            described += &format!("{}: ", tenths(mark.at));
        }
        described += &mark.what;
    }
    let mut what = format!("{still}{}: {described}", tenths(ats[0]));
    if marks.len() > DESCRIBED_MAX {
        what.push_str(&format!(" and {} more", marks.len() - DESCRIBED_MAX));
    }
    let kind = marks
        .iter()
        .map(|mark| mark.kind)
        .fold(marks[0].kind, Ord::min);
    MarkGroup {
        ats,
        kind,
        what,
        is_to_come,
    }
}

/// Returns the first instant of a group after `now`, or its first of all.
pub(crate) fn next_of(stop: &MarkGroup, now: SimTime) -> SimTime {
    let next = stop.ats.iter().find(|at| **at > now);
    // The cycle starts again at the last instant, and also if `now` is none of the group's.
    *next
        .filter(|_| stop.ats.contains(&now))
        .unwrap_or(&stop.ats[0])
}

/// A row in the tree of runs.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct RunRow {
    /// The id.
    pub id: RunId,
    /// The name.
    pub name: String,
    /// The number of forks between it and the first run.
    pub depth: usize,
    /// The run it was forked from, the time and the reason.
    pub origin: String,
    /// The time of its live edge.
    pub live_at: SimTime,
    /// The coverage at its live edge.
    pub coverage: f64,
    /// The number of messages sent by then.
    pub sent: u64,
    /// Whether it is the current run.
    pub is_current: bool,
}

/// Lists the runs, each followed by its forks.
pub(crate) fn runs(history: &History) -> Vec<RunRow> {
    let mut rows = Vec::new();
    for run in history.runs() {
        if run.parent().and_then(|id| history.run(id)).is_none() {
            list(history, run, 0, &mut rows);
        }
    }
    rows
}

fn list(history: &History, run: &Run, depth: usize, rows: &mut Vec<RunRow>) {
    let summary = run.live().summary();
    let origin = run
        .fork
        .as_ref()
        .map_or("the beginning".to_owned(), |fork| {
            let parent = history.run(fork.parent);
            let parent = parent.map_or("a run that is gone,", |parent| &parent.name);
            format!("from {parent} at {}: {}", tenths(fork.at), fork.why)
        });
    rows.push(RunRow {
        id: run.id,
        name: run.name.clone(),
        depth,
        origin,
        live_at: run.live().now(),
        coverage: summary.coverage,
        sent: summary.sent,
        is_current: history.current().id == run.id,
    });
    for child in history.runs() {
        if child.parent() == Some(run.id) {
            list(history, child, depth + 1, rows);
        }
    }
}

#[cfg(test)]
mod tests;
