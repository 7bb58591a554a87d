//! The time machine: the runs made from one beginning, and the position in them.
//!
//! The recording of a run is the truth; everything here is computed from it. Checkpoints only make going
//! back cost the same early and late: any instant is reached from the checkpoint before it by replaying
//! the run. Nothing is overwritten: a command given in the past forks a new run and keeps the old one.

use std::collections::VecDeque;

use crate::analysis::caption::YOU;
use crate::base::time::{SimTime, Span};
use crate::command::{Command, Moment};
use crate::runs::scheduled_run::{Refused, ScheduledRun};
use crate::simulation::Simulation;
use crate::simulation::recording::{Recording, TimedCommand};

use self::checkpoints::Checkpoints;
pub(crate) use self::edits::{Edit, Edits};
pub(crate) use self::marks::{Mark, MarkKind};

pub(crate) mod checkpoints;
mod edits;
mod forking;
mod marks;
mod retracing;
mod seeking;

/// The most runs that are kept; the oldest one without forks is dropped first.
pub(crate) const RUNS_MAX: usize = 26;
/// The most bookmarks of a run.
pub(crate) const BOOKMARKS_MAX: usize = 50;

/// A run's id, in order of creation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct RunId(pub u32);

/// The origin of a forked run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Fork {
    /// The run it branched off.
    pub parent: RunId,
    /// The time of the fork.
    pub at: SimTime,
    /// The number of steps before the fork.
    pub steps: u64,
    /// The reason, in words.
    pub why: String,
}

/// A run, up to its latest point (the "live edge").
#[derive(Clone, Debug)]
pub(crate) struct Run {
    /// The run's id.
    pub id: RunId,
    /// The run's name: `A`, `B`, … unless the user has renamed it.
    pub name: String,
    /// The fork it came from; `None` for a scenario or a file.
    pub fork: Option<Fork>,
    /// The user's bookmarks in order of time, each with a label.
    pub bookmarks: Vec<(SimTime, String)>,
    live: ScheduledRun,
    checkpoints: Checkpoints,
    /// The number of its first commands that cannot be undone: the set-up.
    given_before: usize,
    /// The commands the user has planned in it, latest last, each with the number of steps taken at that
    /// point.
    plans: Vec<(u64, TimedCommand)>,
    /// It was opened, but its commands are those that the user has given before.
    is_own: bool,
    edits: Edits,
}

/// The checkpoints in memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct CheckpointUsage {
    /// The number of checkpoints of the current run.
    pub copies: usize,
    /// The widest gap between two of them, in steps.
    pub apart: u64,
    /// The bytes taken by the checkpoints of all runs.
    pub bytes: usize,
    /// The most bytes they may take in a room of this size.
    pub bytes_max: usize,
}

/// All runs and the position in them.
#[derive(Clone, Debug)]
pub(crate) struct History {
    /// Never empty, in order of creation.
    runs: Vec<Run>,
    current: RunId,
    /// The run at the current position, if that is not the live edge of the current run.
    past: Option<Box<Simulation>>,
    /// The number of ids that were handed out, and the number of those that came without a new name.
    made: u32,
    unnamed: u32,
    seek_plan: SeekPlan,
}

/// A seek to a position in the runs, which may take several frames.
#[derive(Clone, Debug, Default)]
struct SeekPlan {
    /// The steps that are left of it.
    pending: VecDeque<SeekStep>,
    /// It can go on after a planned command has failed.
    outlasts_failures: bool,
    /// In a replay of *Undo* or *Redo*, the time up to which the visitor has seen this very run before.
    seen_until: Option<SimTime>,
}

/// A step of a seek.
#[derive(Clone, Debug)]
enum SeekStep {
    /// To the point after so many steps of the run.
    Steps(u64),
    /// To the end of an instant.
    Until(SimTime),
    /// From the live edge back to the end of an instant. It is the last step.
    Back(SimTime),
}

/// A read-only view of a run at an earlier instant, computed in time slices.
#[derive(Clone, Debug)]
pub(crate) struct PastView {
    run: RunId,
    instant: SimTime,
    is_live: bool,
    seen: Simulation,
}

impl PastView {
    /// Goes on until about `work_max` work is done; returns the run as it was, once it is reached. If
    /// the run has been deleted, returns the state reached so far.
    pub(crate) fn advance(&mut self, history: &History, work_max: u64) -> Option<Simulation> {
        if let Some(run) = history.run(self.run).filter(|_| !self.is_live) {
            let live = run.live();
            let followed = self.seen.follow_until(live, self.instant, work_max);
            if !followed.expect("BUG: a run does not follow itself") {
                return None;
            }
            self.seen.remember_like(live);
        }
        Some(self.seen.clone())
    }
}

impl Run {
    /// Returns the run at its live edge.
    pub(crate) fn live(&self) -> &Simulation {
        &self.live.simulation
    }

    /// Returns the run that it branched off.
    pub(super) fn parent(&self) -> Option<RunId> {
        self.fork.as_ref().map(|fork| fork.parent)
    }

    /// Returns the commands that failed when their time came.
    pub(crate) fn refused(&self) -> &[Refused] {
        self.live.refused()
    }

    /// Returns the whole timetable of the run: commands given and planned, and how far it went.
    pub(crate) fn recording(&self) -> Recording {
        self.live.recording()
    }

    /// Returns the commands planned beyond the live edge that have a known time.
    pub(crate) fn to_come(&self) -> Vec<(Moment, &Command)> {
        self.live.to_come()
    }

    /// Returns the number of lines and commands still to be done.
    pub(crate) fn left(&self) -> usize {
        self.live.left()
    }

    /// Returns the last known time of the run: its live edge, the last planned command, or the end it
    /// had when it was recorded.
    pub(crate) fn goes_to(&self) -> SimTime {
        let known = self.recorded_end();
        let all = [Some(self.live().now()), known, self.live.last_to_come()];
        all.into_iter().flatten().max().unwrap_or_default()
    }

    /// Returns the end that an opened run had when it was recorded.
    pub(crate) fn recorded_end(&self) -> Option<SimTime> {
        self.live.goes_to().map(|moment| moment.at)
    }

    /// Returns whether a command is planned whose time is not known yet.
    pub(crate) fn is_open_ended(&self) -> bool {
        self.live.is_open_ended()
    }

    /// Returns who gave the command at an index of the live run: the user, the scenario or the
    /// recording.
    pub(crate) fn command_source(&self, place: usize) -> &'static str {
        let is_planned = || {
            let given = self.live().commands().get(place);
            (self.plans.iter()).any(|(_, planned)| Some(planned) == given)
        };
        if self.live.is_by_file(place) {
            "The scenario"
        } else if self.is_foreign() && self.live.planned(place).is_some() && !is_planned()
            || self
                .live()
                .commands()
                .get(place)
                .is_some_and(|given| self.edits.is_by_recording(given))
        {
            "The recording"
        } else {
            YOU
        }
    }

    /// Returns whether the command at an index is on the scenario's timetable.
    pub(crate) fn is_by_scenario(&self, index: usize) -> bool {
        self.live.is_by_file(index) || self.live.is_by_built_in_scenario(index)
    }

    /// Returns whether it was opened from a link or a file, and not brought back for its user.
    pub(crate) fn is_foreign(&self) -> bool {
        self.recorded_end().is_some() && !self.is_own
    }

    /// Returns the latest plan that still waits or has failed, with the number of steps taken when it
    /// was made; 0 for plans that came with the run.
    pub(crate) fn last_plan(&self) -> Option<(u64, TimedCommand)> {
        let waits = |given: &TimedCommand| {
            let mut waiting = self.live.waiting();
            waiting.any(|planned| planned == (given.moment, &given.command))
        };
        let is_refused = |given: &TimedCommand| {
            (self.live.refused().iter()).any(|refused| refused.given == *given)
        };
        let stays = |(_, given): &&(u64, TimedCommand)| waits(given) || is_refused(given);
        let plan = self.plans.iter().rev().find(stays);
        plan.cloned().or_else(|| {
            let refused = self.live.refused().last().map(|last| last.given.clone());
            // The user gave these at their time, and has gone back to before them.
            let was_given =
                |plan: &TimedCommand| self.is_own && Some(plan.moment.at) <= self.recorded_end();
            let last = self
                .live
                .planned_by_hand()
                .next_back()
                .filter(|plan| !was_given(plan))
                .or(refused)?;
            Some((0, last))
        })
    }

    /// Returns the commands that the user gave, with the number of steps taken before each.
    fn own_commands(&self) -> impl DoubleEndedIterator<Item = (u64, &TimedCommand)> {
        let live = self.live();
        live.commands_after()
            .enumerate()
            .skip(self.given_before)
            .filter(|(i, _)| !self.live.is_by_file(*i))
            .map(|(i, (after, given))| (after + i as u64, given))
    }
}

/// Returns whether a checkpoint comes before all events of an instant. One taken within that very
/// instant may be too late, because a command may follow the instant's last event.
fn is_before(instant: SimTime) -> impl Fn(SimTime, u64) -> bool {
    move |now, steps| now < instant || steps == 0
}

impl History {
    /// Returns the history of a single run.
    #[must_use]
    pub(crate) fn new(mut live: ScheduledRun) -> Self {
        let given_before = live.simulation.commands().len();
        let run = Run {
            id: RunId(0),
            name: run_name(0),
            fork: None,
            bookmarks: Vec::new(),
            checkpoints: Checkpoints::new(&mut live.simulation),
            live,
            given_before,
            plans: Vec::new(),
            is_own: false,
            edits: Edits::default(),
        };
        Self {
            current: run.id,
            runs: vec![run],
            past: None,
            made: 1,
            unnamed: 0,
            seek_plan: SeekPlan::default(),
        }
    }

    // -- the position --

    /// Returns the runs, in order of creation.
    pub(crate) fn runs(&self) -> &[Run] {
        &self.runs
    }

    /// Returns a run.
    pub(crate) fn run(&self, id: RunId) -> Option<&Run> {
        self.runs.iter().find(|run| run.id == id)
    }

    fn place(&self, id: RunId) -> usize {
        let place = self.runs.iter().position(|run| run.id == id);
        place.expect("BUG: the current run is gone")
    }

    /// Returns the current run.
    pub(crate) fn current(&self) -> &Run {
        &self.runs[self.place(self.current)]
    }

    fn current_mut(&mut self) -> &mut Run {
        let place = self.place(self.current);
        &mut self.runs[place]
    }

    /// Returns the run at the current position.
    pub(crate) fn simulation(&self) -> &Simulation {
        self.past
            .as_deref()
            .unwrap_or_else(|| self.current().live())
    }

    /// Starts a view of the current run at the end of an instant; the position does not change.
    pub(crate) fn begin_past_view(&self, instant: SimTime) -> PastView {
        let run = self.current();
        let is_live = instant >= self.live_at();
        let seen = if is_live {
            run.live().clone()
        } else {
            run.checkpoints.before(is_before(instant)).restored()
        };
        PastView {
            run: run.id,
            instant,
            is_live,
            seen,
        }
    }

    /// Returns the current run as it was before all events of an instant, or at its beginning.
    pub(crate) fn before(&self, instant: SimTime) -> Simulation {
        let run = self.current();
        let mut seen = run.checkpoints.before(is_before(instant)).restored();
        if seen.now() < instant {
            let until = instant - Span::from_micros(1);
            let followed = seen.follow_until(run.live(), until, u64::MAX);
            followed.expect("BUG: a run does not follow itself");
        }
        seen
    }

    /// Returns the latest stored state of the current run before an instant. Before the first instant, that is an empty room.
    pub(crate) fn checkpoint_before(&self, instant: SimTime) -> Simulation {
        let run = self.current();
        if instant == SimTime::ZERO {
            return run.live().anew();
        }
        run.checkpoints.before(is_before(instant)).restored()
    }

    /// Returns whether the position is at the live edge.
    pub(crate) fn is_live(&self) -> bool {
        self.past.is_none()
    }

    /// Returns the time of the current run's live edge.
    pub(crate) fn live_at(&self) -> SimTime {
        self.current().live().now()
    }

    /// Returns the time of the next event or command, if it is known.
    pub(crate) fn next_at(&self) -> Option<SimTime> {
        match &self.past {
            None => self.current().live.next_at(),
            Some(past) => Some(past.next_at().unwrap_or(self.live_at()).min(self.live_at())),
        }
    }

    /// Takes the commands of the opened run for the user's own, as after a reload.
    pub(crate) fn mark_as_own(&mut self) {
        self.current_mut().is_own = true;
    }

    /// Returns whether the user has given the current run no command.
    pub(crate) fn is_untouched(&self) -> bool {
        self.current().own_commands().next().is_none()
    }

    /// Returns whether commands are still to come after the current position: planned ones, and in the
    /// past those that were given later.
    pub(crate) fn has_more(&self) -> bool {
        let run = self.current();
        let given = self.simulation().commands().len();
        run.live.has_more() || given < run.live().commands().len()
    }

    /// Returns the commands after the current position, each with its moment if that is known.
    pub(crate) fn to_come(&self) -> Vec<(Option<Moment>, &Command)> {
        let run = self.current();
        let later = &run.live().commands()[self.simulation().commands().len()..];
        let known = later
            .iter()
            .map(|given| (given.moment, &given.command))
            .chain(run.to_come());
        let mut all = Vec::from_iter(known.map(|(moment, command)| (Some(moment), command)));
        let left = run.live.commands_left().map(|(_, command)| command);
        let unknown = Vec::from_iter(
            left.filter(|command| all.iter().all(|(_, known)| !std::ptr::eq(*known, *command))),
        );
        all.extend(unknown.into_iter().map(|command| (None, command)));
        all
    }

    /// Returns the current run as it was when it was opened, with only the end of its log.
    pub(crate) fn beginning(&self) -> &Simulation {
        &self.current().checkpoints.beginning
    }

    /// Adds a bookmark at the present instant.
    ///
    /// # Errors
    /// One sentence if there are too many bookmarks, or already one at this instant.
    pub(crate) fn bookmark(&mut self, word: &str) -> Result<(), String> {
        let now = self.simulation().now();
        let bookmarks = &mut self.current_mut().bookmarks;
        if bookmarks.len() >= BOOKMARKS_MAX {
            return Err(format!("a run can have at most {BOOKMARKS_MAX} bookmarks"));
        }
        match bookmarks.binary_search_by_key(&now, |(at, _)| *at) {
            Ok(_) => Err("there is already a bookmark at this instant".to_owned()),
            Err(at) => {
                bookmarks.insert(at, (now, word.to_owned()));
                Ok(())
            }
        }
    }

    /// Removes the bookmark at an instant of the current run, if there is one.
    pub(crate) fn forget_bookmark(&mut self, instant: SimTime) {
        let bookmarks = &mut self.current_mut().bookmarks;
        bookmarks.retain(|(at, _)| *at != instant);
    }
}

/// Returns the name of the `n`th run, counted from 0: A to Z, then A2, B2 and so on.
fn run_name(n: u32) -> String {
    let letter = char::from(b'A' + (n % 26) as u8);
    match n / 26 {
        0 => letter.to_string(),
        again => format!("{letter}{}", again + 1),
    }
}

#[cfg(test)]
mod tests;
