//! Time on the page: the frame loop, single steps, and moving within the run.

use super::{App, Msg};
use crate::base::time::{SimTime, tenths};
use crate::command::{Moment, Until};
use crate::components::room::command_bar::Echo;
use crate::display::caption::event_since;
use crate::history::runs::RunId;
use crate::history::session::Progress;
use crate::history::timeline::neighbour;
use crate::page::action::{Travel, View};
use crate::page::notices::Words;
use crate::simulation::Goal;

use super::browser::{self, Stopwatch};
use gloo_render::request_animation_frame;
use yew::Context;

/// The interval between renderings of everything except the moving picture, in milliseconds.
pub(super) const REFRESH_MS: f64 = 120.0;
/// On slow machines, the interval as a multiple of the rendering time, and its maximum.
const REFRESH_REST: f64 = 2.0;
const REFRESH_MS_MAX: f64 = 1_000.0;
/// The computing time per frame, in milliseconds.
pub(super) const FRAME_BUDGET_MS: f64 = 10.0;
/// The computing time per frame while something is opened and only its progress is shown.
pub(super) const OPENING_BUDGET_MS: f64 = 40.0;
/// The computing time per frame during a seek, whose intermediate states are not drawn.
const SEEK_BUDGET_MS: f64 = 24.0;
/// The time after a user action in which a seek runs before anything is drawn, so that the user sees a
/// result at once. On slow machines starting the seek uses all of it.
const AT_ONCE_BUDGET_MS: f64 = 15.0;
/// The duration from which a seek counts as long, in milliseconds: a shorter one ends before the user
/// could read a message about it.
const LONG_SEEK_MS: f64 = 300.0;
/// The computing time per frame for the other run of a comparison during playback.
const OTHER_RUN_BUDGET_MS: f64 = 10.0;
/// The interval at which the link for static/stopped.js is updated during playback, in milliseconds.
const CRASH_LINK_MS: f64 = 5_000.0;

impl App {
    pub(super) fn play(&mut self) {
        self.pace.is_waiting = false;
        self.session.play();
        self.story.teller.interrupt();
        self.refresh_words();
    }

    pub(super) fn pause(&mut self) {
        self.session.pause();
        self.refresh();
        self.say(self.state_in_words());
    }

    /// Makes playback wait, or go on without a leap. It is not paused, so the play button keeps its meaning.
    pub(super) fn wait_for_choice(&mut self, is_waiting: bool) {
        self.pace.is_waiting = is_waiting;
        if self.session.playback.is_playing {
            self.session.playback.play();
            self.refresh();
        }
    }

    // -- frames --

    pub(super) fn schedule_frame(&mut self, ctx: &Context<Self>) {
        let is_working = self.is_working();
        if !is_working {
            self.workers.close();
        }
        let has_to_draw = self.session.is_moving() || self.is_opening() || is_working;
        if has_to_draw && self.pace.next_frame.is_none() {
            let link = ctx.link().clone();
            self.pace.next_frame = Some(request_animation_frame(move |now_ms| {
                link.send_message(Msg::Frame(now_ms));
            }));
        }
    }

    /// Marks the page's root while something is in progress that ends by itself, such as a seek.
    /// End-to-end tests wait for that instead of a fixed time.
    pub(super) fn mark_busy(&self) {
        let is_busy = self.pace.next_frame.is_some() && !self.session.playback.is_playing;
        browser::mark_root("data-busy", is_busy);
    }

    pub(super) fn on_frame(&mut self, now_ms: f64) -> bool {
        let stopwatch = Stopwatch::start();
        if self.is_opening() {
            return self.advance_loading(now_ms, &stopwatch);
        }
        let was_live = self.session.history.is_live();
        if self.session.is_seeking() {
            if std::mem::take(&mut self.pace.is_unseen) {
                return false;
            }
            // If it fails, the command bar says why.
            let _ = self.advance(&stopwatch, SEEK_BUDGET_MS);
            if self.session.history.is_seeking() {
                return self.show_seek_progress(now_ms);
            }
            self.pace.seek_since_ms = None;
            self.apply_next();
        } else if self.session.playback.is_playing
            && !self.pace.is_waiting
            && self.overlays.message.is_none()
        {
            self.play_on(now_ms, &stopwatch);
            if self.session.run().mistakes() != self.writing.mistakes {
                self.stop_at_mistake();
            }
        } else {
            return self.is_working() && self.work(now_ms, &stopwatch);
        }
        self.advance_other_run(OTHER_RUN_BUDGET_MS);
        let has_changed_place = was_live != self.session.history.is_live();
        if has_changed_place
            || !self.session.is_moving()
            || now_ms - self.pace.refreshed_ms >= self.pace.refresh_ms
        {
            self.pace.refreshed_ms = now_ms;
            self.refresh();
            if now_ms - self.pace.crash_link_ms >= CRASH_LINK_MS {
                self.pace.crash_link_ms = now_ms;
                self.store_link_for_crash();
            }
            if self.session.playback.is_playing && !self.route.has_lesson() {
                self.advance_story(now_ms);
            }
            // Refreshing the state and rendering the page take a frame each, so that playback stays
            // smooth. If playback has stopped there is no next frame: a lesson may have paused it.
            self.pace.is_to_render = !has_changed_place && self.session.is_moving();
            return !self.pace.is_to_render;
        }
        // In between, only the moving parts are drawn.
        if self.session.playback.is_playing {
            self.refresh_frame();
            self.refresh_other_frame();
        }
        let is_to_render = std::mem::take(&mut self.pace.is_to_render);
        if std::mem::replace(&mut self.pace.is_being_drawn, is_to_render) {
            // The first frame after a full rendering.
            let rest = REFRESH_REST * (now_ms - self.pace.refreshed_ms);
            self.pace.refresh_ms = rest.clamp(REFRESH_MS, REFRESH_MS_MAX);
        }
        is_to_render
    }

    /// Shows the progress of a long seek; returns whether to render. The room is not redrawn: the user did
    /// not ask for the states in between.
    fn show_seek_progress(&mut self, now_ms: f64) -> bool {
        let since_ms = *self.pace.seek_since_ms.get_or_insert(now_ms);
        let is_due = now_ms - self.pace.refreshed_ms >= REFRESH_MS;
        if now_ms - since_ms < LONG_SEEK_MS || !is_due {
            return false;
        }
        self.pace.refreshed_ms = now_ms;
        self.refresh_words();
        true
    }

    /// Returns whether a seek is in progress that is too short to mention.
    pub(super) fn is_in_short_seek(&self) -> bool {
        let is_long = |since_ms| self.pace.refreshed_ms - since_ms >= LONG_SEEK_MS;
        self.session.history.is_seeking()
            && !self.session.asks()
            && !self.pace.seek_since_ms.is_some_and(is_long)
    }

    /// Advances playback.
    fn play_on(&mut self, now_ms: f64, stopwatch: &Stopwatch) {
        let is_late = || stopwatch.is_over(FRAME_BUDGET_MS);
        self.pace_exchange();
        match self.session.play_on(now_ms, Goal::Nothing, &is_late) {
            Progress::Ended => self.pause(),
            Progress::Stuck(why) => {
                if !why.is_empty() {
                    self.bar.echo = Echo::Refused(why.into());
                }
                self.pause();
            }
            Progress::GoesOn | Progress::Over | Progress::Asks | Progress::GoalReached => {}
        }
    }

    /// Starts a seek to a condition, and completes it at once if it is short.
    pub(super) fn seek_until(&mut self, until: &Until) -> Result<(), String> {
        self.close_message();
        self.session.begin_seek(until)?;
        self.session.stop_seek_at_mistake();
        // Short seeks end before anything is drawn.
        let outcome = self.advance_at_once();
        self.refresh();
        outcome
    }

    /// Advances a seek for a time too short to notice.
    pub(super) fn advance_at_once(&mut self) -> Result<(), String> {
        let asked = self.pace.asked.clone();
        self.advance(&asked, AT_ONCE_BUDGET_MS)
    }

    /// Advances a seek for some milliseconds; announces its result.
    fn advance(&mut self, stopwatch: &Stopwatch, budget_ms: f64) -> Result<(), String> {
        let done = self.session.done_message().map(ToOwned::to_owned);
        let known = self.session.notes.len();
        let passing = self.session.advance(&|| stopwatch.is_over(budget_ms));
        let new = &self.session.notes[known..];
        self.texts.notes.extend_from_slice(new);
        match passing {
            Progress::GoesOn => Ok(()),
            Progress::Asks => {
                self.refresh_words();
                self.say(self.texts.words.text.clone());
                Ok(())
            }
            Progress::Over | Progress::GoalReached | Progress::Ended => {
                match done {
                    Some(done) => {
                        self.bar.echo = Echo::Done(done.into());
                        self.say_echo();
                    }
                    None => self.say(self.state_in_words()),
                }
                Ok(())
            }
            Progress::Stuck(why) => {
                self.bar.echo = Echo::Refused(why.clone().into());
                self.say(why.clone());
                Err(why)
            }
        }
    }

    // -- steps --

    pub(super) fn step_event(&mut self) {
        let before = self.session.run().journal().length();
        match self.session.step() {
            Ok(true) if self.session.is_seeking() => self.refresh(),
            Ok(true) => {
                let sentence = event_since(self.session.run(), before);
                let nothing = || {
                    format!(
                        "{} there is nothing to see.",
                        tenths(self.session.run().now())
                    )
                };
                let sentence = format!("At {}", sentence.unwrap_or_else(nothing));
                self.refresh();
                self.caption(sentence.clone());
                self.say(sentence);
                self.trace(None);
            }
            Ok(false) => {
                self.bar.echo =
                    Echo::Refused("nothing is left to happen; give a command, like new 12".into());
            }
            Err(why) => self.bar.echo = Echo::Refused(why.into()),
        }
    }

    pub(super) fn step_back(&mut self) {
        self.session.pause();
        // The last event in the log is the one that is undone.
        let run = self.session.run();
        let sentence = event_since(run, run.journal().length().saturating_sub(1));
        if !self.session.history.begin_step_back() {
            self.bar.echo = Echo::Refused("this is the start of the run".into());
            return;
        }
        self.finish_seek("Going back by one event", None);
        let what = sentence.map_or(String::new(), |sentence| format!(" Not yet: at {sentence}"));
        if self.session.is_seeking() {
            return;
        }
        let at = tenths(self.session.run().now());
        self.caption(format!("Back at {at}.{what}"));
        self.say(format!("Back at {at}.{what}"));
    }

    // -- seeking --

    /// Completes the history's seek, at once if it is short. The command bar shows the result.
    pub(super) fn finish_seek(&mut self, what: &str, done: Option<String>) {
        self.session.start_history_seek(what.to_owned(), done);
        let _ = self.advance_at_once();
        self.jumped();
    }

    pub(super) fn seek(&mut self, instant: SimTime) {
        self.session.pause();
        if instant == SimTime::ZERO {
            // The start comes before all events of the first instant.
            self.session.history.seek_start();
            self.jumped();
        } else if instant > self.session.history.live_at() {
            // Beyond the live edge the run has to be simulated.
            self.session.history.seek_live();
            self.jumped();
            // If it fails, the command bar says why.
            let _ = self.seek_until(&Until::To(Moment::end_of(instant)));
        } else {
            self.session.history.begin_seek(instant);
            self.finish_seek(&format!("Going to {}", tenths(instant)), None);
        }
    }

    pub(super) fn seek_live(&mut self) {
        self.session.pause();
        let history = &mut self.session.history;
        let goes_to = history.current().goes_to();
        if history.is_live() && goes_to > history.live_at() {
            return self.seek(goes_to);
        }
        history.seek_live();
        self.jumped();
    }

    /// Moves to the next or previous mark on the timeline and says what it is.
    pub(super) fn go_to_mark(&mut self, way: Travel) {
        let now = self.session.run().now();
        let marks = self.session.history.marks();
        let Some(at) = neighbour(&marks, now, way == Travel::On) else {
            // A presenter has four keys and expects each of them to do something.
            if self.mode.is_presenting {
                return match way {
                    // If it fails, the command bar says why.
                    Travel::On => drop(self.seek_until(&Until::Rounds(1))),
                    Travel::Back => self.round_back(),
                };
            }
            let why = match way {
                Travel::On => "there is no mark after this instant",
                Travel::Back => "there is no mark before this instant",
            };
            self.bar.echo = Echo::Refused(why.into());
            return self.say(why);
        };
        self.seek(at);
        let there: Vec<&str> = (marks.iter())
            .filter(|mark| mark.at == at)
            .map(|mark| mark.what.as_str())
            .collect();
        let sentence = format!("{}: {}", tenths(at), there.join("; "));
        if self.session.is_seeking() {
            return self.session.set_done_message(sentence);
        }
        if self.session.run().now() != at {
            // If it fails, the command bar says why.
            return;
        }
        self.bar.echo = Echo::Done(sentence.clone().into());
        self.say(sentence);
    }

    pub(super) fn round_back(&mut self) {
        self.session.pause();
        self.session.history.begin_round_back();
        self.finish_seek("Going back by one round", None);
    }

    pub(super) fn switch_run(&mut self, id: RunId) {
        self.session.pause();
        let now = self.session.run().now();
        self.session.history.begin_switch(id);
        std::rc::Rc::make_mut(&mut self.lanes.aspect).event = None;
        let name = &self.session.history.current().name;
        let what = format!("Going to run {name}");
        self.finish_seek(&what, Some(format!("this is run {name}")));
        // A comparison has one clock: a shorter run is simulated up to the same time.
        if self.stage.view == View::Compare && now > self.session.history.live_at() {
            self.seek(now);
        }
    }

    pub(super) fn undo(&mut self) {
        self.session.pause();
        if !self.session.history.can_undo() && self.back_to_run_before() {
            return;
        }
        let together = self.bar.together.take();
        let count = together
            .filter(|batch| batch.until == self.revision())
            .map_or(1, |batch| batch.count.max(1));
        let history = &mut self.session.history;
        let name = history.next_name();
        match history.begin_undo(count) {
            Ok(command) => {
                let what = format!("Running again without {command}");
                let done = format!("undid {command}: this is run {name}, without it");
                self.finish_seek(&what, Some(done));
            }
            Err(why) => self.bar.echo = Echo::Refused(why.into()),
        }
        self.say_echo();
    }

    pub(super) fn redo(&mut self) {
        self.session.pause();
        match self.session.history.begin_redo() {
            Ok(name) => {
                let done = format!("this is run {name} again");
                self.finish_seek(&format!("Going to run {name}"), Some(done));
            }
            Err(why) => self.bar.echo = Echo::Refused(why.into()),
        }
        self.say_echo();
    }

    pub(super) fn bookmark(&mut self) {
        let now = self.session.run().now();
        let history = &mut self.session.history;
        let is_there = history.current().bookmarks.iter().any(|(at, _)| *at == now);
        self.bar.echo = if is_there {
            history.forget_bookmark(now);
            Echo::Done(format!("removed the bookmark at {}", tenths(now)).into())
        } else {
            match history.bookmark("bookmark") {
                Ok(()) => Echo::Done(format!("added a bookmark at {}", tenths(now)).into()),
                Err(why) => Echo::Refused(why.into()),
            }
        };
        self.refresh();
    }

    /// Refreshes the page after a jump in time or to another run. During a long seek, it shows
    /// the checkpoint where the seek started until the target is reached.
    pub(super) fn jumped(&mut self) {
        self.close_message();
        self.snapshotter.forget();
        self.story.teller.jump();
        self.inspector.log.filter.before = None;
        self.pace.seek_since_ms = None;
        self.pace.is_unseen = self.session.history.is_seeking();
        if !self.pace.is_unseen {
            self.texts.words = Words::default();
        }
        self.refresh();
    }
}
