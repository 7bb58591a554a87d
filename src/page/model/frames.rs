//! Lets time pass: playback, and seeks that take several frames.

use super::Model;
use super::opening::BeingOpened;
use crate::command::Until;
use crate::page::action::Travel;
use crate::page::caption::Caption;
use crate::page::caption::scene::state_in_words;
use crate::page::env::{Effect, Stopwatch};
use crate::page::feature::{Changed, Request};
use crate::page::feedback::echo::Echo;
use crate::page::lesson::remote::result_before_mark;
use crate::page::time::action::TimeAction;
use crate::runs::link::Extent;
use crate::runs::session::Progress;
use crate::simulation::Goal;

/// The computing time per frame, in milliseconds.
const FRAME_BUDGET_MS: f64 = 10.0;
/// The computing time per frame during a seek, whose intermediate states are not drawn.
const SEEK_BUDGET_MS: f64 = 24.0;
/// The time after a user action in which a seek runs before anything is drawn, so that the user sees a
/// result at once. On slow machines starting the seek uses all of it.
const AT_ONCE_BUDGET_MS: f64 = 15.0;

impl Model {
    #[expect(
        clippy::redundant_closure_for_method_calls,
        reason = "a method of `Mover` is tied to one lifetime"
    )]
    pub(super) fn act_on_time(&mut self, action: TimeAction) {
        if !matches!(action, TimeAction::Wait(_)) {
            self.feedback.notes.clear();
            self.lend(|features, cx| features.message_panel.close_message(cx));
        }
        match action {
            TimeAction::Toggle if self.session.is_moving() || self.session.is_seeking() => {
                self.pause();
            }
            TimeAction::Toggle | TimeAction::Play => self.play(),
            TimeAction::Pause => self.pause(),
            TimeAction::StepEvent | TimeAction::StepBack => {
                let way = if action == TimeAction::StepBack {
                    Travel::Back
                } else {
                    Travel::On
                };
                let in_exchange = self.story.stop_in_exchange(way, self.session.run().now());
                self.travel(|mover| mover.step(way, in_exchange));
            }
            TimeAction::StepRound => self.grant(Request::Run(Until::Rounds(1))),
            TimeAction::RoundBack => self.travel(|mover| mover.round_back()),
            TimeAction::Seek(instant) => self.travel(|mover| mover.seek(instant)),
            TimeAction::SeekLive => self.travel(|mover| mover.seek_live()),
            TimeAction::Mark(way) => {
                let is_presenting = self.mode.is_presenting;
                let find_result = || {
                    self.with_facts(None, |facts| {
                        result_before_mark(&self.session.history, way, facts)
                    })
                };
                let result = is_presenting.then(find_result).flatten();
                self.travel(|mover| mover.go_to_mark(way, result, is_presenting));
            }
            TimeAction::Undo => self.walk_actions(Travel::Back),
            TimeAction::Redo => self.walk_actions(Travel::On),
            TimeAction::Bookmark => self.travel(|mover| mover.bookmark()),
            TimeAction::Speed(speed) => {
                self.session.playback.speed = speed;
                // The rounds may have become too quick to watch, or slow enough.
                self.changed(Changed::Panel);
            }
            // Playback is not paused, so the play button keeps its meaning.
            TimeAction::Wait(is_waiting) => {
                self.is_waiting = is_waiting;
                if self.session.playback.is_playing {
                    self.session.playback.play();
                    self.changed(Changed::Run);
                }
            }
        }
    }

    pub(super) fn play(&mut self) {
        self.is_waiting = false;
        self.session.play();
        self.pacer.interrupt();
        self.changed(Changed::Status);
    }

    pub(super) fn pause(&mut self) {
        self.session.pause();
        self.changed(Changed::Run);
        self.say(state_in_words(
            &self.session,
            self.features.write.is_under_judge(self.session.run()),
        ));
    }

    /// Returns whether the app has to send a frame.
    pub(crate) fn needs_frame(&mut self) -> bool {
        self.session.is_moving()
            || self.opening.as_ref().is_some_and(BeingOpened::is_loading)
            || self.is_working()
    }

    /// Returns whether there is work that ends by itself, such as a seek or a sweep. Unlike playback, it goes on in a hidden tab.
    pub(crate) fn is_busy(&mut self) -> bool {
        self.needs_frame() && !self.session.playback.is_playing
    }

    /// Lets time pass, or long work go on. Returns whether to render.
    pub(super) fn on_frame(&mut self, now_ms: f64) -> bool {
        let stopwatch = Stopwatch::start(&self.env);
        if self.opening.as_ref().is_some_and(BeingOpened::is_loading) {
            return self.advance_loading(now_ms, &stopwatch);
        }

        let was_live = self.session.history.is_live();
        if self.session.is_seeking() {
            if self.pace.waits_for_first_view() {
                return false;
            }
            // If it fails, the command bar says why.
            let _ = self.advance(&stopwatch, SEEK_BUDGET_MS);
            if self.session.history.is_seeking() {
                // The room is not redrawn: the user did not ask for the states in between.
                let is_shown = self.pace.shows_seek(now_ms);
                if is_shown {
                    self.changed(Changed::Status);
                }
                return is_shown;
            }
            self.pace.end_seek();
            self.apply_waiting(false);
        } else if self.session.playback.is_playing
            && !self.is_waiting
            && self.features.message_panel.open().is_none()
        {
            self.play_on(now_ms, &stopwatch);
            self.work(now_ms, true);
            self.lend(|features, cx| features.write.stop_at_mistake(cx));
        } else {
            return self.work(now_ms, false);
        }
        self.show_frame(now_ms, was_live != self.session.history.is_live())
    }

    /// Refreshes the page if that is due, and else only its moving parts. Returns whether to render.
    fn show_frame(&mut self, now_ms: f64, has_changed_place: bool) -> bool {
        if !self
            .pace
            .begin_refresh(now_ms, has_changed_place || !self.session.is_moving())
        {
            if self.session.playback.is_playing {
                self.changed(Changed::Clock);
            }
            return self.pace.pass_frame(now_ms);
        }

        self.changed(Changed::Run);
        if self.pace.renews_crash_link(now_ms) {
            self.effects.push(Effect::KeepForCrash(
                self.session.link(Extent::Moment, self.selection.node),
            ));
        }
        if self.session.playback.is_playing && !self.route.has_lesson() {
            let next = self.with_facts(None, Caption::of);
            if self.pacer.advance(next, now_ms) && self.features.what_if.caption().is_none() {
                self.feedback.announce(self.pacer.shown());
            }
        }
        // If playback has stopped there is no next frame: a lesson may have paused it.
        self.pace
            .end_refresh(!has_changed_place && self.session.is_moving())
    }

    /// Advances playback.
    fn play_on(&mut self, now_ms: f64, stopwatch: &Stopwatch) {
        let is_late = || stopwatch.is_over(FRAME_BUDGET_MS);
        // The steps of an exchange, and the first rumor, are slow enough to be read.
        let of_exchange = self
            .story
            .subject
            .tracker
            .exchange()
            .and_then(|exchange| exchange.stride(self.session.run().now()));
        let stride = of_exchange
            .or_else(|| self.lend(|features, cx| features.first_minute.stride_of_first_rumor(cx)));
        self.session.playback.set_stride(stride);
        let usual_stop = self.session.stop_at;
        self.session.stop_at = usual_stop.or(self.story.subject.cases.pause_at(self.session.run()));
        let progress = self.session.play_on(now_ms, Goal::Nothing, &is_late);
        self.session.stop_at = usual_stop;
        match progress {
            Progress::Ended => self.pause(),
            Progress::Stuck(why) => {
                if !why.is_empty() {
                    self.feedback.echo = Echo::Refused(why.into());
                }
                self.pause();
            }
            Progress::GoesOn | Progress::Over | Progress::Asks | Progress::GoalReached => {}
        }
    }

    /// Starts a seek to a condition, and completes it at once if it is short.
    pub(super) fn seek_until(&mut self, until: &Until) -> Result<(), String> {
        self.lend(|features, cx| features.message_panel.close_message(cx));
        self.session.begin_seek(until)?;
        self.session.stop_seek_at_mistake();
        // Short seeks end before anything is drawn.
        let outcome = self.advance_briefly();
        self.changed(Changed::Run);
        outcome
    }

    /// Advances a seek for a time too short to notice.
    pub(super) fn advance_briefly(&mut self) -> Result<(), String> {
        let asked = self.asked.clone();
        self.advance(&asked, AT_ONCE_BUDGET_MS)
    }

    /// Advances a seek for some milliseconds; announces its result.
    fn advance(&mut self, stopwatch: &Stopwatch, budget_ms: f64) -> Result<(), String> {
        let done = self.session.done_message().map(ToOwned::to_owned);
        let known = self.session.notes.len();
        let passing = self.session.advance(&|| stopwatch.is_over(budget_ms));
        let new = &self.session.notes[known..];
        self.feedback.notes.extend_from_slice(new);
        match passing {
            Progress::GoesOn => Ok(()),
            Progress::Asks => {
                self.changed(Changed::Status);
                self.say(self.pacer.shown().spoken());
                Ok(())
            }
            Progress::Over | Progress::GoalReached | Progress::Ended => {
                match done {
                    Some(done) => {
                        self.feedback.echo = Echo::Done(done.into());
                        self.say(self.feedback.echo.text());
                    }
                    None => self.say(state_in_words(
                        &self.session,
                        self.features.write.is_under_judge(self.session.run()),
                    )),
                }
                Ok(())
            }
            Progress::Stuck(why) => {
                self.feedback.echo = Echo::Refused(why.clone().into());
                self.say(why.clone());
                Err(why)
            }
        }
    }

    /// Refreshes the page after a jump in time or to another run. During a long seek, it shows
    /// the checkpoint where the seek started until the target is reached.
    pub(super) fn jumped(&mut self) {
        self.lend(|features, cx| features.message_panel.close_message(cx));
        self.snapshotter.forget();
        self.story.subject.jump();
        self.pacer.interrupt();
        self.features.for_each(|feature| feature.forget_moment());
        self.pace.jump(self.session.history.is_seeking());
        self.changed(Changed::Run);
    }
}
