//! The schedule of refreshes and of rendering while time passes.

use crate::runs::session::Session;
/// The interval between renderings of everything except the moving picture, in milliseconds.
const REFRESH_MS: f64 = 120.0;
/// On slow machines, the interval as a multiple of the rendering time, and its maximum.
const REFRESH_REST: f64 = 2.0;
const REFRESH_MS_MAX: f64 = 1_000.0;
/// The duration from which a seek counts as long, in milliseconds: a shorter one ends before the user
/// could read a message about it.
const LONG_SEEK_MS: f64 = 300.0;
/// The interval at which the link for static/stopped.js is updated during playback, in milliseconds.
const CRASH_LINK_MS: f64 = 5_000.0;
/// The interval between updates of a progress display of long work, in milliseconds.
const WORK_SHOWN_MS: f64 = 250.0;

#[derive(Default)]
pub(crate) struct Pace {
    refreshed_ms: f64,
    /// The state was refreshed in this frame, and the page is rendered in the next.
    is_to_render: bool,
    /// The page was rendered in the last frame.
    is_being_drawn: bool,
    /// The interval that the last rendering calls for, in milliseconds.
    rest_ms: f64,
    /// The last time at which the link for static/stopped.js was updated during playback.
    crash_link_ms: f64,
    /// The start of the seek in progress.
    seek_since_ms: Option<f64>,
    /// The first view of a seek is not drawn yet; the seek continues once it is.
    is_unseen: bool,
    /// The last time at which the progress of long work was shown.
    worked_ms: f64,
}

impl Pace {
    /// Returns the time of the last refresh.
    pub(crate) fn refreshed_ms(&self) -> f64 {
        self.refreshed_ms
    }

    /// Returns whether the page is refreshed in this frame, which it is in any case if that `is_urgent`.
    pub(crate) fn begin_refresh(&mut self, now_ms: f64, is_urgent: bool) -> bool {
        let is_due = is_urgent
            || now_ms - self.refreshed_ms >= self.rest_ms.clamp(REFRESH_MS, REFRESH_MS_MAX);
        if is_due {
            self.refreshed_ms = now_ms;
        }
        is_due
    }

    /// Returns whether to render now. If that `can_wait`, refreshing and rendering take a frame each, so that playback stays smooth.
    pub(crate) fn end_refresh(&mut self, can_wait: bool) -> bool {
        self.is_to_render = can_wait;
        !can_wait
    }

    /// Takes note of a frame between two refreshes; returns whether to render.
    pub(crate) fn pass_frame(&mut self, now_ms: f64) -> bool {
        let is_to_render = std::mem::take(&mut self.is_to_render);
        if std::mem::replace(&mut self.is_being_drawn, is_to_render) {
            // The first frame after a full rendering.
            self.rest_ms = REFRESH_REST * (now_ms - self.refreshed_ms);
        }
        is_to_render
    }

    /// Returns whether the progress of an opening is shown in this frame, which it is in any case if that `is_first`.
    pub(crate) fn shows_progress(&mut self, now_ms: f64, is_first: bool) -> bool {
        let is_due = is_first || now_ms - self.refreshed_ms >= REFRESH_MS;
        if is_due {
            self.refreshed_ms = now_ms;
        }
        is_due
    }

    /// Returns whether the progress of a seek is shown in this frame. That of a short one never is.
    pub(crate) fn shows_seek(&mut self, now_ms: f64) -> bool {
        let since_ms = *self.seek_since_ms.get_or_insert(now_ms);
        now_ms - since_ms >= LONG_SEEK_MS && self.shows_progress(now_ms, false)
    }

    /// Returns whether the progress of long work is shown in this frame.
    pub(crate) fn shows_work(&mut self, now_ms: f64, is_done: bool) -> bool {
        let is_due = is_done || now_ms - self.worked_ms >= WORK_SHOWN_MS;
        if is_due {
            self.worked_ms = now_ms;
        }
        is_due
    }

    pub(crate) fn renews_crash_link(&mut self, now_ms: f64) -> bool {
        let is_due = now_ms - self.crash_link_ms >= CRASH_LINK_MS;
        if is_due {
            self.crash_link_ms = now_ms;
        }
        is_due
    }

    /// Takes note of a jump in time, after which a seek may go on.
    pub(crate) fn jump(&mut self, is_seeking: bool) {
        self.seek_since_ms = None;
        self.is_unseen = is_seeking;
    }

    /// Returns whether the seek leaves this frame for drawing the state at which it has begun.
    pub(crate) fn waits_for_first_view(&mut self) -> bool {
        std::mem::take(&mut self.is_unseen)
    }

    pub(crate) fn end_seek(&mut self) {
        self.seek_since_ms = None;
    }

    /// Returns whether a seek is in progress that is too short to mention.
    pub(crate) fn is_in_short_seek(&self, session: &Session) -> bool {
        let is_long = |since_ms| self.refreshed_ms - since_ms >= LONG_SEEK_MS;
        session.history.is_seeking() && !session.asks() && !self.seek_since_ms.is_some_and(is_long)
    }
}
