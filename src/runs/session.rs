//! The user's session: the runs of one scenario, the position in them, playback, files and links.
//!
//! Pure: the page passes in the clock, asks it to go on and shows the result.

use crate::base::rng::Seed;
use crate::base::time::{SimTime, Span, tenths};
use crate::base::time_slice::{WORK_PER_LOOK, in_slices};
use crate::command::{Command, Moment, Sweep, Until};
use crate::message::NodeId;
use crate::runs::history::History;
use crate::runs::link::{Extent, Link};
use crate::runs::loader::{LoadedRun, to_script};
use crate::runs::playback::Playback;
use crate::runs::scenario::{SCENARIOS, Scenario, ScenarioFile};
use crate::runs::scheduled_run::{ScenarioError, ScheduledRun, StopReason, causes, gave_up};
use crate::runs::showcase::Showcase;
use crate::simulation::recording::Recording;
use crate::simulation::{Goal, Simulation, Status, StopCondition};

/// A user's session: its runs and how time passes in them.
#[derive(Clone, Debug)]
pub(crate) struct Session {
    /// The runs, and the position in them.
    pub history: History,
    /// The title of the scenario or file.
    pub title: String,
    /// Its story, by paragraphs.
    pub story: Vec<String>,
    /// Notes on how the opened file was read, what was ignored and what failed, a sentence without a full stop each.
    pub notes: Vec<String>,
    /// The index of the built-in scenario; `None` if a file or link was opened.
    pub scenario: Option<usize>,
    /// Play, pause and speed.
    pub playback: Playback,
    /// The time at which playback stops.
    pub stop_at: Option<SimTime>,
    seek: Option<Seek>,
}

/// The most failing commands that are skipped in a replay, or on the way to the position at which a file or link opens.
const FAILURES_SKIPPED_MAX: usize = 100;
/// The most work with which a storm may finish its instant before it pauses.
const STORM_INSTANT_WORK_MAX: u64 = 10_000;
/// Advice after a planned command has failed.
const GO_ON_OR_UNDO: &str =
    "; go on without it, or undo back to that plan to remove it from the timetable";

/// A seek: a run at full speed towards a goal.
#[derive(Clone, Debug, PartialEq)]
struct Seek {
    goal: SeekGoal,
    /// The number of commands given at the target, if the moment alone does not settle it.
    given: Option<usize>,
    /// The number of failing commands that it may still skip, so that an opened run is shown where it
    /// was left.
    failures_left: usize,
    /// Whether it leads to the moment at which a file or link opens.
    is_opening: bool,
    /// Whether the user has given or planned a command since it began.
    has_new_command: bool,
    /// Whether playback starts when it has arrived.
    plays_on: bool,
    /// The goal that the script makes a further mistake, if that ends it.
    mistake: Goal,
    /// A description, as the beginning of a sentence.
    progress_label: String,
    /// The message for when it is done; `None` for the default.
    done: Option<String>,
    /// The simulated time at which it started, and the one at which it is done or gives up.
    span: (SimTime, SimTime),
    /// The work left before the user is asked whether to go on.
    work_left: u64,
}

/// The goal of a seek.
#[derive(Clone, Copy, Debug, PartialEq)]
enum SeekGoal {
    /// A stop condition.
    Condition(StopCondition),
    /// The point where no command waits for the present instant.
    CatchUp,
    /// The end of the command in progress.
    Command,
    /// The position that the history is seeking.
    Position,
}

/// The result of letting time pass.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Progress {
    /// There is more to do in the next frame.
    GoesOn,
    /// It reached its target.
    Over,
    /// The awaited goal was reached.
    GoalReached,
    /// An opened run takes long: it waits for the user to say that it may go on.
    Asks,
    /// It reached the point where the run ended when it was recorded.
    Ended,
    /// It cannot go on: the reason, as a sentence without a full stop; empty if nothing is left to
    /// happen.
    Stuck(String),
}

impl Session {
    /// Returns a built-in scenario at its first instant, with its own seed unless another is given; the empty room if
    /// there is none at that index.
    ///
    /// # Errors
    /// None in practice: a test checks that every built-in scenario can be set up.
    pub(crate) fn scenario(place: usize, seed: Option<Seed>) -> Result<Self, String> {
        let is_empty = |scenario: &Scenario| scenario.slug == "empty-room";
        let place = if place < SCENARIOS.len() {
            place
        } else {
            SCENARIOS.iter().position(is_empty).unwrap_or_default()
        };
        Self::of_script(SCENARIOS[place].script(), seed, Some(place))
    }

    /// Returns a short file in the command language at its first instant.
    ///
    /// # Errors
    /// The first line that cannot be read or carried out, and why.
    pub(crate) fn of_text(text: &str) -> Result<Self, String> {
        let script = ScenarioFile::parse(text).map_err(|e| e.to_string())?;
        Self::of_script(script, None, None)
    }

    /// Returns a scenario file at its first instant, with its room set up. A given `seed` replaces the file's own.
    pub(crate) fn of_script(
        script: ScenarioFile,
        seed: Option<Seed>,
        scenario: Option<usize>,
    ) -> Result<Self, String> {
        let begun = script.begin(seed, &[]).and_then(|mut room| {
            room.set_up()?;
            Ok(room)
        });
        let begun = begun.map_err(|e| e.to_string())?;
        Ok(Self::new(begun, script.title, script.story, scenario))
    }

    /// Returns a session with one run, no notes and no seek.
    fn new(
        mut live: ScheduledRun,
        title: String,
        story: Vec<String>,
        scenario: Option<usize>,
    ) -> Self {
        if let Some(index) = scenario
            && let Some(Ok(original)) = SCENARIOS.get(index).map(|it| it.script().begin(None, &[]))
        {
            live.make_optional(&original);
        }
        Self {
            history: History::new(live),
            title,
            story,
            notes: Vec::new(),
            scenario,
            playback: Playback::default(),
            stop_at: None,
            seek: None,
        }
    }

    /// Returns the session at its first instant, without what the visitor has done.
    pub(crate) fn afresh(&self) -> Self {
        let mut run = self.history.unedited();
        // A kept change may have come after an action at 0 s. The run lists a command that it refuses.
        let _ = run.catch_up_in(u64::MAX);
        let is_own = !self.history.current().is_foreign();
        if is_own {
            run.forget_known_end();
        }

        let mut session = Self::new(run, self.title.clone(), self.story.clone(), None);
        session
            .history
            .restore_edits(self.history.edits().of_others());
        if is_own {
            session.history.mark_as_own();
        }
        session
    }

    /// Returns what was opened, at its first instant or seeking the moment that it is to show. After a
    /// bounded amount of work the user is asked before it goes on.
    #[must_use]
    pub(crate) fn opened(opened: LoadedRun) -> Self {
        let mut session = Self {
            notes: opened.notes,
            ..Self::new(
                opened.beginning,
                opened.title,
                opened.story,
                opened.scenario,
            )
        };
        if let Some(moment) = opened.moment {
            let progress_label = format!("Running {} to {moment}", session.title);
            let notes = session.notes.join("; ");
            let done = (!notes.is_empty()).then(|| format!("{}: {notes}", session.title));
            let goal = SeekGoal::Condition(StopCondition::At(moment));
            let seek = session.start_seek(goal, progress_label, moment.at);
            // At least 1, because a seek with no work left would ask the user before it has begun.
            seek.work_left = opened.patience.max(1);
            seek.given = opened.given;
            seek.failures_left = FAILURES_SKIPPED_MAX;
            seek.is_opening = true;
            seek.done = done;
        }
        session
    }

    /// Returns the run at the current position.
    pub(crate) fn run(&self) -> &Simulation {
        self.history.simulation()
    }

    /// Returns the seed.
    pub(crate) fn seed(&self) -> Seed {
        self.run().seed()
    }

    /// Returns whether time passes, at the playback speed or at full speed.
    pub(crate) fn is_moving(&self) -> bool {
        self.playback.is_playing || (self.seek.is_some() && !self.asks())
    }

    /// Returns the scenario, if it is that of a protocol.
    pub(crate) fn showcase(&self) -> Option<Showcase> {
        Showcase::at(self.scenario?)
    }

    /// Returns whether the user has given or undone a command.
    pub(crate) fn is_edited(&self) -> bool {
        !self.history.is_untouched() || self.history.can_redo()
    }

    /// Returns whether the run is seeking and has no command that its link lacks, as after a link to a moment was opened.
    pub(crate) fn is_on_way_to_linked_moment(&self) -> bool {
        let is_as_opened = |seek: &Seek| seek.is_opening && !seek.has_new_command;
        self.seek.as_ref().is_some_and(is_as_opened) || self.is_seeking() && !self.is_edited()
    }

    /// Returns whether the position is where the run ended when it was recorded.
    pub(crate) fn is_at_recorded_end(&self) -> bool {
        let run = self.history.current();
        run.is_foreign() && run.recorded_end() == Some(self.run().now())
    }

    /// Returns whether the room differs from the one that it would be if it began afresh.
    pub(crate) fn can_start_afresh(&self) -> bool {
        !self.history.edits().is_empty() || self.scenario.is_some() && !self.history.is_untouched()
    }

    /// Returns whether a seek is in progress.
    pub(crate) fn is_seeking(&self) -> bool {
        self.seek.is_some()
    }

    /// Returns a description of the seek in progress, as the beginning of a sentence, and its progress
    /// in percent if that is known.
    pub(crate) fn progress(&self) -> Option<(&str, Option<u64>)> {
        let seek = self.seek.as_ref()?;
        let (from, deadline) = seek.span;
        let whole = deadline.since(from).as_micros();
        let is_known =
            !matches!(seek.goal, SeekGoal::Condition(StopCondition::When(_))) && whole > 0;
        let passed = self.run().now().since(from).as_micros();
        let percent = is_known.then(|| (passed.min(whole) as f64 * 100.0 / whole as f64) as u64);
        Some((&seek.progress_label, percent))
    }

    /// Returns the message for when the seek is done, if it has one of its own.
    pub(crate) fn done_message(&self) -> Option<&str> {
        self.seek.as_ref()?.done.as_deref()
    }

    /// Pauses playback, and starts a seek that replaces any other. Returns the seek, so that the caller can change its defaults.
    fn start_seek(
        &mut self,
        goal: SeekGoal,
        progress_label: String,
        deadline: SimTime,
    ) -> &mut Seek {
        self.playback.pause();
        let span = (self.run().now(), deadline);
        self.seek.insert(Seek {
            goal,
            given: None,
            failures_left: 0,
            is_opening: false,
            has_new_command: false,
            plays_on: false,
            mistake: Goal::Nothing,
            progress_label,
            done: None,
            span,
            work_left: u64::MAX,
        })
    }

    /// Starts the seek that the history has prepared; `done` is the message for when it arrives.
    pub(crate) fn start_history_seek(&mut self, progress_label: String, done: Option<String>) {
        let deadline = self.history.destination().unwrap_or(self.run().now());
        self.start_seek(SeekGoal::Position, progress_label, deadline)
            .done = done;
    }

    /// Starts the replay that *Undo* or *Redo* has prepared. A planned command that now fails is reported, and does not cut the run short.
    pub(crate) fn start_replay(&mut self, progress_label: String, done: String) {
        self.start_history_seek(progress_label, Some(done));
        if let Some(seek) = &mut self.seek {
            seek.failures_left = FAILURES_SKIPPED_MAX;
        }
    }

    /// Lets playback start when the seek in progress has arrived.
    pub(crate) fn play_after_seek(&mut self) {
        if let Some(seek) = &mut self.seek {
            seek.plays_on = true;
        }
    }

    /// Returns whether it is playing, or will be after the seek in progress.
    pub(crate) fn is_meant_to_play(&self) -> bool {
        self.playback.is_playing || self.seek.as_ref().is_some_and(|seek| seek.plays_on)
    }

    /// Sets the message for when the seek is done.
    pub(crate) fn set_done_message(&mut self, done: String) {
        if let Some(seek) = &mut self.seek {
            seek.done = Some(done);
        }
    }

    /// Lets a seek that has asked go on for as long as it takes.
    pub(crate) fn lift_limit(&mut self) {
        if let Some(seek) = &mut self.seek {
            seek.work_left = u64::MAX;
        }
    }

    /// Returns whether the seek waits for the user to say that it may go on.
    pub(crate) fn asks(&self) -> bool {
        self.seek.as_ref().is_some_and(|seek| seek.work_left == 0)
    }

    // -- playback and seeks --

    /// Starts playback with the next frame.
    pub(crate) fn play(&mut self) {
        self.cancel_seek();
        self.playback.play();
    }

    /// Pauses playback.
    pub(crate) fn pause(&mut self) {
        self.cancel_seek();
        self.playback.pause();
    }

    /// Stops a seek at the current position, because something is done here.
    fn cancel_position_seek(&mut self) {
        if self.history.is_seeking() {
            self.cancel_seek();
        }
    }

    /// Drops the seek in progress. A command that is half done still gets finished.
    fn cancel_seek(&mut self) {
        self.seek = None;
        self.history.cancel_seek();
        self.finish_command("Finishing the command".to_owned());
    }

    /// Makes sure that a command that is half done gets finished, because the user must never see the middle of a command. Time that
    /// passes finishes it anyway; otherwise this starts a seek, which shows `progress_label` while it runs.
    fn finish_command(&mut self, progress_label: String) {
        if !self.run().is_amid_command() || self.is_moving() {
            return;
        }
        if self.asks() {
            // A seek is waiting for the user's consent to go on. A new seek would replace it, so finish the command at once.
            self.history.advance_command(u64::MAX);
        } else {
            self.start_seek(SeekGoal::Command, progress_label, self.run().now());
        }
    }

    /// Advances the run by the time due at the frame of `now_ms`, until `is_late` returns true or `goal` is reached. It also stops at
    /// `stop_at`, and where an opened run ended.
    pub(crate) fn play_on(
        &mut self,
        now_ms: f64,
        goal: Goal,
        is_late: &dyn Fn() -> bool,
    ) -> Progress {
        let before = self.run().now();
        let due = self.playback.due(now_ms);
        let deadline = due.map_or(SimTime::MAX, |due| before + due);
        // Playback stops once where an opened run ended; playing on goes beyond it.
        let ends = [self.history.current().recorded_end(), self.stop_at];
        let ends = ends.into_iter().flatten();
        let end = ends.filter(|end| before < *end && *end <= deadline).min();
        // Without a goal, time stops at the event in which a script makes a mistake.
        let beyond = self.run().mistakes();
        let until = end.unwrap_or(deadline);
        let goal = match goal {
            Goal::Nothing => Goal::Mistake { beyond },
            goal => goal,
        };
        let slice = || {
            let traffic = self.live_traffic();
            let progress = self.run_until(until, goal, &|| true);
            self.stop_at_storm(traffic)
                .or((progress != Progress::GoesOn).then_some(progress))
        };
        let progress = match in_slices(is_late, slice).unwrap_or(Progress::GoesOn) {
            Progress::Over if end.is_some() => Progress::Ended,
            other => other,
        };
        self.playback.passed(self.run().now().since(before));
        progress
    }

    /// Returns the number of messages in flight, unless the position is in the past.
    fn live_traffic(&self) -> Option<usize> {
        self.history
            .is_live()
            .then(|| self.run().network().in_flight())
    }

    /// Stops time if a storm has grown from that [traffic](Self::live_traffic). The simulator's own limit would come when a page no
    /// longer answers.
    fn stop_at_storm(&mut self, traffic: Option<usize>) -> Option<Progress> {
        if self.history.is_retracing_edit()
            || !self.run().has_storm_grown(traffic?)
            || self.run().is_amid_command()
        {
            return None;
        }
        self.history.cancel_seek();

        // Undo, Redo and links return to the end of an instant, so the pause falls there too.
        let now = self.run().now();
        if let Err(e) = self
            .history
            .run_until(now, STORM_INSTANT_WORK_MAX, Goal::Nothing)
        {
            return Some(Progress::Stuck(e.to_string()));
        }
        Some(Progress::Stuck(format!(
            "paused at {}, before the storm gets too much for the page",
            tenths(self.run().now())
        )))
    }

    /// Runs in time slices until the `deadline`, the `awaited` goal or an error, or until `is_late` returns true.
    fn run_until(
        &mut self,
        deadline: SimTime,
        awaited: Goal,
        is_late: &dyn Fn() -> bool,
    ) -> Progress {
        let failures_before = self.failure_count();
        let slice = || {
            // At full speed there is no deadline.
            let stop_at = if deadline == SimTime::MAX {
                match self.history.next_at() {
                    Some(at) => at,
                    None => return Some(Progress::Stuck(String::new())),
                }
            } else {
                deadline
            };
            match self.history.run_until(stop_at, WORK_PER_LOOK, awaited) {
                Ok(StopReason::GoalReached) => Some(Progress::GoalReached),
                Ok(StopReason::Deadline) if stop_at == deadline => Some(Progress::Over),
                Ok(StopReason::Deadline | StopReason::Work) => None,
                Err(e) => Some(Progress::Stuck(self.with_advice(&e, failures_before))),
            }
        };
        in_slices(is_late, slice).unwrap_or(Progress::GoesOn)
    }

    /// Returns the number of planned commands that have failed in the current run.
    fn failure_count(&self) -> usize {
        self.history.current().refused().len()
    }

    /// Formats an error, with advice if more planned commands have failed by now than `failures_before`.
    fn with_advice(&self, e: &ScenarioError, failures_before: usize) -> String {
        if self.failure_count() > failures_before {
            // The sentence names the command and its time. Its line may be in a file that the user has never seen.
            format!("{}{GO_ON_OR_UNDO}", e.sentence)
        } else {
            e.to_string()
        }
    }

    /// Starts a seek to a stop condition at full speed; [`advance`](Self::advance) advances it.
    ///
    /// # Errors
    /// One sentence if the condition already holds, has passed, or names something that does not exist.
    pub(crate) fn begin_seek(&mut self, until: &Until) -> Result<(), String> {
        let ending = self.run().ending(until)?;
        match ending {
            StopCondition::At(moment)
                if moment.at <= self.run().now() && self.has_nothing_left_before(moment) =>
            {
                let now = self.run().now();
                return Err(format!("the run is already at {now}; try run 5s"));
            }
            StopCondition::When(goal) if self.run().is_reached(goal) => {
                return Err(self.run().explain_reached(goal));
            }
            StopCondition::At(_) | StopCondition::When(_) => {}
        }
        if let Some(why) = ending.obstacle(self.run(), self.history.has_more()) {
            return Err(why);
        }
        let deadline = ending.deadline(self.run());
        self.history.cancel_seek();
        self.start_seek(SeekGoal::Condition(ending), "Running".to_owned(), deadline);
        Ok(())
    }

    /// Makes the seek end when the script makes a mistake, as playback does. A seek with a goal ends after that time slice.
    pub(crate) fn stop_seek_at_mistake(&mut self) {
        let beyond = self.run().mistakes();
        if let Some(seek) = &mut self.seek {
            seek.mistake = Goal::Mistake { beyond };
        }
    }

    /// Returns the sentence about the script's mistake, if the run has reached the goal `mistake`.
    fn why_stopped(&self, mistake: Goal) -> Option<String> {
        let run = self.run();
        let error = run.latest_error().filter(|_| run.is_reached(mistake))?;
        Some(format!(
            "stopped at {}, because the script has an error: {error}",
            tenths(run.now())
        ))
    }

    /// Returns whether nothing is left to happen before a moment of the present instant.
    fn has_nothing_left_before(&self, moment: Moment) -> bool {
        let are_events_done = |events| self.run().events_at(moment.at) >= events;
        moment.events.is_some_and(are_events_done) || self.history.next_at() != Some(moment.at)
    }

    /// Advances the seek until it is done, its work limit is used up, or `is_late` returns true. A seek that opens a file or link skips
    /// failing commands, and reports them when it arrives.
    pub(crate) fn advance(&mut self, is_late: &dyn Fn() -> bool) -> Progress {
        // The seek is put back below only if it goes on. A seek that waits for the user's consent is not taken.
        let Some(mut seek) = self.seek.take_if(|seek| seek.work_left > 0) else {
            return if self.asks() {
                Progress::Asks
            } else {
                Progress::Over
            };
        };
        let work_limit = self.run().work().saturating_add(seek.work_left);
        let slice = || {
            let failures_before = self.failure_count();
            // A link opens at its moment, even in a storm.
            let traffic = self.live_traffic().filter(|_| !seek.is_opening);
            let mut progress = self.advance_one_slice(seek.goal, seek.span.1, seek.mistake);
            if progress == Progress::GoesOn
                && let Some(stop) = self.stop_at_storm(traffic)
            {
                return Some(stop);
            }
            if let Some(why) = self.why_stopped(seek.mistake) {
                return Some(Progress::Stuck(why));
            }
            if matches!(progress, Progress::Stuck(_))
                && seek.failures_left > 0
                && self.failure_count() > failures_before
            {
                seek.failures_left -= 1;
                progress = Progress::GoesOn;
            }
            // The target may lie between two commands of one instant.
            if progress == Progress::Over
                && let Some(given) = seek.given.take()
                && self.history.begin_seek_before_command(given)
            {
                seek.goal = SeekGoal::Position;
                progress = Progress::GoesOn;
            }
            (progress != Progress::GoesOn || self.run().work() >= work_limit).then_some(progress)
        };
        let progress = in_slices(is_late, slice).unwrap_or(Progress::GoesOn);
        match progress {
            Progress::Over => {
                if seek.plays_on {
                    self.playback.play();
                }
                let skipped_failures = self.skipped_failures(seek.failures_left);
                skipped_failures.map_or(Progress::Over, |why| self.report_problem(why, seek))
            }
            Progress::Stuck(why) if seek.is_opening => self.report_problem(why, seek),
            Progress::Stuck(_) => {
                self.history.cancel_seek();
                progress
            }
            Progress::GoesOn => {
                if seek.work_left < u64::MAX {
                    // Going back reduces the work done so far.
                    let left = work_limit.saturating_sub(self.run().work());
                    seek.work_left = left.min(seek.work_left);
                }
                self.seek = Some(seek);
                if self.asks() {
                    Progress::Asks
                } else {
                    progress
                }
            }
            _ => progress,
        }
    }

    /// Reports what went wrong during a seek, with the message for the arrival. An opened run also keeps it in its notes.
    fn report_problem(&mut self, why: String, seek: Seek) -> Progress {
        if seek.is_opening {
            self.notes.push(why.clone());
        }
        Progress::Stuck(match seek.done {
            Some(done) => format!("{why}; {done}"),
            None => why,
        })
    }

    /// Advances a seek by one time slice. `run_until` is told that it is late already, so that it returns after its first slice.
    fn advance_one_slice(&mut self, goal: SeekGoal, deadline: SimTime, mistake: Goal) -> Progress {
        let progress_of = |has_arrived: Result<bool, String>| match has_arrived {
            Ok(true) => Progress::Over,
            Ok(false) => Progress::GoesOn,
            Err(why) => Progress::Stuck(why),
        };
        match goal {
            SeekGoal::Command => progress_of(Ok(self.history.advance_command(WORK_PER_LOOK))),
            SeekGoal::Position => progress_of(self.history.advance(WORK_PER_LOOK)),
            SeekGoal::CatchUp => {
                let caught_up = self.history.catch_up_in(WORK_PER_LOOK);
                progress_of(caught_up.map_err(|e| e.to_string()))
            }
            SeekGoal::Condition(StopCondition::At(moment)) if moment.events.is_none() => {
                self.run_until(deadline, mistake, &|| true)
            }
            // The moment is not in the future, so there is no time to pass first.
            SeekGoal::Condition(StopCondition::At(moment)) if moment.at <= self.run().now() => {
                progress_of(self.run_to(moment))
            }
            SeekGoal::Condition(StopCondition::At(moment)) => {
                // Passes the time up to just before the instant, and then runs only as many of its events as the moment counts.
                let before = deadline - Span::from_micros(1);
                match self.run_until(before, mistake, &|| true) {
                    Progress::Over => progress_of(self.run_to(moment)),
                    other => other,
                }
            }
            SeekGoal::Condition(StopCondition::When(awaited)) => {
                match self.run_until(deadline, awaited, &|| true) {
                    Progress::Over => Progress::Stuck(self.why_given_up(awaited)),
                    other => other,
                }
            }
        }
    }

    /// Describes the commands that failed during a seek that skips them, if any did.
    fn skipped_failures(&self, failures_left: usize) -> Option<String> {
        // The full allowance means that no command failed. With 0, the seek skips none, or has used its allowance up.
        if !(1..FAILURES_SKIPPED_MAX).contains(&failures_left) {
            return None;
        }
        let refused = self.history.current().refused();
        let first = refused.first()?;
        let more = match refused.len() {
            1 => String::new(),
            n => format!(" (and {} more)", n - 1),
        };
        let given = &first.given;
        Some(format!(
            "at {} {} failed{more}: {}; the run went on, and the Run tab lists what failed",
            given.moment.at, given.command, first.why
        ))
    }

    /// Runs towards a moment for one time slice. Returns whether the moment is reached.
    fn run_to(&mut self, moment: Moment) -> Result<bool, String> {
        let failures_before = self.failure_count();
        let has_arrived = self.history.run_to_in(moment, WORK_PER_LOOK);
        has_arrived.map_err(|e| self.with_advice(&e, failures_before))
    }

    /// Says that the seek gave up after a simulated day, how far it got, and the obstacle if it is known,
    /// or else which node to ask.
    fn why_given_up(&self, awaited: Goal) -> String {
        let run = self.run();
        let panel = || {
            let node = run.directory().label(self.uninformed_node(awaited)?);
            Some(format!("{node}'s panel says why"))
        };
        let why = causes(run, awaited).or_else(panel);
        let why = why.map_or_else(String::new, |why| format!("; {why}"));
        gave_up(run, awaited) + &why
    }

    /// Returns a node that lacks the awaited news, if the goal is news.
    fn uninformed_node(&self, awaited: Goal) -> Option<NodeId> {
        let run = self.run();
        let up = || {
            let all = run.members().iter();
            let up = all.filter(|(_, member)| member.status != Status::Dead);
            up.map(|(id, _)| id)
        };
        match awaited {
            Goal::Loss { .. } => None,
            Goal::Favourite { node, .. } | Goal::Title { node, .. } => Some(node),
            Goal::Agreement | Goal::Mistake { .. } | Goal::Nothing => {
                let coverage = run.coverage();
                let origin = up().find(|id| coverage.holders(*id) < coverage.up())?;
                up().find(|id| !run.holds_newest(*id, origin))
            }
        }
    }

    // -- commands --

    /// Gives a command at the current position, after stopping a seek; returns the name of the new run
    /// if the position was in the past. A long command is finished in the following frames.
    ///
    /// # Errors
    /// One sentence if the command is refused; nothing has changed then.
    pub(crate) fn apply(&mut self, command: &Command) -> Result<Option<String>, String> {
        self.cancel_position_seek();
        let forked = self.history.begin(command)?;
        self.note_new_command();
        if !self.history.advance_command(WORK_PER_LOOK) {
            self.finish_command(format!("Running {command}"));
        }
        Ok(forked)
    }

    /// Takes one step; a long command is finished in the following frames. Returns whether there was a
    /// step to take.
    ///
    /// # Errors
    /// The reason, if the step was a planned command that failed.
    pub(crate) fn step(&mut self) -> Result<bool, String> {
        self.pause();
        let failures_before = self.failure_count();
        let stepped = self.history.begin_step();
        let stepped = stepped.map_err(|e| self.with_advice(&e, failures_before))?;
        if !self.history.advance_command(WORK_PER_LOOK) {
            self.finish_command("Running the next command".to_owned());
        }
        Ok(stepped)
    }

    /// Plans a command, and runs it soon if its time is now; returns the name of the new run if the
    /// position was in the past.
    ///
    /// # Errors
    /// One sentence if that time has passed.
    pub(crate) fn schedule(
        &mut self,
        moment: Moment,
        command: Command,
    ) -> Result<Option<String>, String> {
        self.cancel_position_seek();
        let progress_label = format!("Running to {command}");
        let scheduled = self.history.schedule(moment, command);
        let forked = scheduled.map_err(|e| e.sentence)?;
        self.note_new_command();
        if moment.at == self.run().now() && self.seek.is_none() {
            self.start_seek(SeekGoal::CatchUp, progress_label, moment.at);
        }
        Ok(forked)
    }

    fn note_new_command(&mut self) {
        if let Some(seek) = &mut self.seek {
            seek.has_new_command = true;
        }
    }

    // -- saving and sharing --

    /// Returns the whole timetable of the current run, independent of the position in it.
    fn recording(&self) -> Recording {
        self.history.current().recording()
    }

    /// Returns a link to the whole run; with [`Extent::Moment`] it opens at the current position.
    pub(crate) fn link(&self, extent: Extent, selected: Option<NodeId>) -> String {
        let link = Link::to(&self.recording(), extent, None);
        if extent != Extent::Moment {
            return link.encode();
        }
        let here = self.run();
        let port = selected.and_then(NodeId::port);
        link.stopped_at(here.moment(), here.commands().len(), port)
            .encode()
    }

    /// Returns a link to the whole run and a grid of settings to run it over.
    pub(crate) fn link_to_sweep(&self, sweep: &Sweep) -> String {
        let mut link = Link::to(&self.recording(), Extent::Commands, None);
        link.sweep = Some(sweep.clone());
        link.encode()
    }

    /// Returns the whole run as a recording in JSON.
    pub(crate) fn to_json(&self) -> String {
        self.recording().to_json()
    }

    /// Returns the whole run as a file in the command language.
    pub(crate) fn to_script(&self) -> String {
        to_script(&self.title, &self.story, &self.recording())
    }

    /// Returns whether the run has moved or changed since it was opened, so that there is something to
    /// lose.
    pub(crate) fn has_begun(&self) -> bool {
        let run = self.history.current();
        self.history.runs().len() > 1
            || run.live().now() > SimTime::ZERO
            || run.live().events() > 0
            || self.history.can_undo()
    }
}

#[cfg(test)]
mod tests;
