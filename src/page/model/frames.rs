//! Lets time pass: playback, and seeks that take several frames.

use super::Model;
use super::changes::Change;
use crate::command::Until;
use crate::page::env::Stopwatch;
use crate::page::feedback::echo::Echo;
use crate::runs::session::Progress;
use crate::simulation::Goal;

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
/// The interval at which the link for static/stopped.js is updated during playback, in milliseconds.
const CRASH_LINK_MS: f64 = 5_000.0;

impl Model {
    pub(super) fn play(&mut self) {
        self.pace.is_waiting = false;
        self.session.play();
        self.story.pacer.interrupt();
        self.changed(Change::Status);
    }

    pub(super) fn pause(&mut self) {
        self.session.pause();
        self.changed(Change::Run);
        self.say(self.state_in_words());
    }

    /// Makes playback wait, or go on without a leap. It is not paused, so the play button keeps its meaning.
    pub(super) fn wait_for_choice(&mut self, is_waiting: bool) {
        self.pace.is_waiting = is_waiting;
        if self.session.playback.is_playing {
            self.session.playback.play();
            self.changed(Change::Run);
        }
    }

    /// Returns whether the app has to send a frame.
    pub(crate) fn needs_frame(&mut self) -> bool {
        self.session.is_moving() || self.is_opening() || self.is_working()
    }

    /// Returns whether there is work that ends by itself, such as a seek or a sweep. Unlike playback, it goes on in a hidden tab.
    pub(crate) fn is_busy(&mut self) -> bool {
        self.needs_frame() && !self.session.playback.is_playing
    }

    pub(super) fn on_frame(&mut self, now_ms: f64) -> bool {
        let stopwatch = Stopwatch::start(&self.env);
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
            self.work_for_chart(now_ms);
            if self.session.run().mistakes() != self.screens.write.mistakes {
                self.stop_at_mistake();
            }
        } else {
            return self.is_working() && self.work(now_ms, &stopwatch);
        }
        let has_changed_place = was_live != self.session.history.is_live();
        if has_changed_place
            || !self.session.is_moving()
            || now_ms - self.pace.refreshed_ms >= self.pace.refresh_ms
        {
            self.pace.refreshed_ms = now_ms;
            self.changed(Change::Run);
            if now_ms - self.pace.crash_link_ms >= CRASH_LINK_MS {
                self.pace.crash_link_ms = now_ms;
                self.store_link_for_crash();
            }
            if self.session.playback.is_playing && !self.route.has_lesson() {
                self.advance_caption(now_ms);
            }
            // Refreshing the state and rendering the page take a frame each, so that playback stays
            // smooth. If playback has stopped there is no next frame: a lesson may have paused it.
            self.pace.is_to_render = !has_changed_place && self.session.is_moving();
            return !self.pace.is_to_render;
        }
        // In between, only the moving parts are drawn.
        if self.session.playback.is_playing {
            self.changed(Change::Clock);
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
        self.changed(Change::Status);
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
        let stride = self
            .stride_of_exchange()
            .or_else(|| self.stride_of_first_rumor());
        self.session.playback.set_stride(stride);
        let usual_stop = self.session.stop_at;
        self.session.stop_at = usual_stop.or(self.story.subject.cases.pause_at(self.session.run()));
        let progress = self.session.play_on(now_ms, Goal::Nothing, &is_late);
        self.session.stop_at = usual_stop;
        match progress {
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
        let outcome = self.advance_briefly();
        self.changed(Change::Run);
        outcome
    }

    /// Advances a seek for a time too short to notice.
    pub(super) fn advance_briefly(&mut self) -> Result<(), String> {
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
                self.changed(Change::Status);
                self.say_caption();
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
}
