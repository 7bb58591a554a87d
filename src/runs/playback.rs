//! Playback: the speeds, and how much simulated time a frame is worth.

use crate::analysis::exchange::Stride;
use crate::base::time::Span;

/// A speed that the slider stops at.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Speed {
    /// The label on the page.
    pub label: &'static str,
    /// The text for screen readers.
    pub spoken: &'static str,
    /// Simulated microseconds per real one; `None`: as fast as the machine can.
    pub factor: Option<f64>,
}

const fn speed(label: &'static str, spoken: &'static str, factor: f64) -> Speed {
    Speed {
        label,
        spoken,
        factor: Some(factor),
    }
}

/// The speeds, slowest first. At 1x a simulated second takes a real one.
pub(crate) const SPEEDS: [Speed; 12] = [
    speed("1/16x", "a sixteenth of real time", 1.0 / 16.0),
    speed("1/8x", "an eighth of real time", 1.0 / 8.0),
    speed("1/4x", "a quarter of real time", 1.0 / 4.0),
    speed("1/2x", "half of real time", 1.0 / 2.0),
    speed("1x", "real time", 1.0),
    speed("2x", "twice real time", 2.0),
    speed("4x", "4 times real time", 4.0),
    speed("8x", "8 times real time", 8.0),
    speed("16x", "16 times real time", 16.0),
    speed("32x", "32 times real time", 32.0),
    speed("64x", "64 times real time", 64.0),
    Speed {
        label: "Max",
        spoken: "as fast as this machine can",
        factor: None,
    },
];

/// The index of real time in [`SPEEDS`].
pub(crate) const REAL_TIME: usize = 4;

/// The longest real time that one frame makes up for, so that a tab that slept does not leap ahead.
const FRAME_MS_MAX: f64 = 100.0;

/// The real time in which playback passes a wait that it hurries over, in milliseconds.
const HURRY_MS: f64 = 400.0;

/// Play, pause and speed.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Playback {
    /// Whether it is playing.
    pub is_playing: bool,
    /// The index of the speed in [`SPEEDS`].
    pub speed: usize,
    /// The time of the last frame, in the browser's milliseconds; `None` before the first one.
    last_ms: Option<f64>,
    /// The fraction of a simulated microsecond left over from the last frame.
    carry: f64,
    /// The measured speed.
    pace: Pace,
    hurry: Hurry,
    /// The way to the next step of an exchange, which has a pace of its own.
    stride: Option<Stride>,
}

/// A wait that playback hurries over.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Hurry {
    /// The simulated microseconds that are left of it.
    left_us: f64,
    /// Simulated microseconds per real millisecond.
    rate: f64,
}

/// The real speed, measured over a stretch of time so that the display does not flicker.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Pace {
    /// The index of the speed that was chosen.
    speed: usize,
    /// The length of the stretch so far, in real milliseconds.
    real_ms: f64,
    /// Simulated microseconds in the stretch so far.
    passed_us: f64,
    /// Simulated microseconds per real one in the last whole stretch, if that was too slow.
    behind: Option<f64>,
}

/// The length of a stretch, in real milliseconds.
const STRETCH_MS: f64 = 2_000.0;
/// The longest frame of a busy machine, in real milliseconds; a longer one means that the tab slept.
const AWAKE_MS_MAX: f64 = 1_500.0;
/// A run falls behind below the first share of its speed, and has caught up from the second one on.
const BEHIND: (f64, f64) = (0.85, 0.95);

impl Pace {
    /// Notes a frame of that length at the speed `factor`.
    fn note(&mut self, elapsed_ms: f64, factor: f64) {
        if elapsed_ms > AWAKE_MS_MAX {
            *self = Self {
                speed: self.speed,
                ..Self::default()
            };
            return;
        }
        self.real_ms += elapsed_ms;
        if self.real_ms < STRETCH_MS {
            return;
        }
        let kept = self.passed_us / (self.real_ms * 1_000.0);
        let limit = match self.behind {
            None => BEHIND.0,
            Some(_) => BEHIND.1,
        };
        *self = Self {
            speed: self.speed,
            behind: Some(kept).filter(|kept| *kept < limit * factor),
            ..Self::default()
        };
    }
}

impl Default for Playback {
    fn default() -> Self {
        Self {
            is_playing: false,
            speed: REAL_TIME,
            last_ms: None,
            carry: 0.0,
            pace: Pace::default(),
            hurry: Hurry::default(),
            stride: None,
        }
    }
}

impl Playback {
    /// Starts playback with the next frame.
    pub(crate) fn play(&mut self) {
        self.is_playing = true;
        self.last_ms = None;
        self.carry = 0.0;
        self.pace = Pace::default();
    }

    /// Pauses playback.
    pub(crate) fn pause(&mut self) {
        self.is_playing = false;
        self.pace = Pace::default();
        self.hurry = Hurry::default();
    }

    /// Passes the next stretch of simulated time in a moment, and then goes on at the chosen speed.
    pub(crate) fn hurry(&mut self, wait: Span) {
        let left_us = wait.as_micros() as f64;
        self.hurry = Hurry {
            left_us,
            rate: left_us / HURRY_MS,
        };
    }

    /// Sets the pace of the next frame, in place of real time. The chosen speed multiplies it.
    pub(crate) fn set_stride(&mut self, stride: Option<Stride>) {
        self.stride = stride;
    }

    /// Returns the chosen speed.
    pub(crate) fn speed(&self) -> Speed {
        SPEEDS[self.speed.min(SPEEDS.len() - 1)]
    }

    /// Returns the simulated time that is due by the frame at `now_ms`; `None` means as much as can be
    /// done.
    pub(crate) fn due(&mut self, now_ms: f64) -> Option<Span> {
        let elapsed = self.last_ms.map_or(0.0, |last| now_ms - last);
        self.last_ms = Some(now_ms);
        if self.pace.speed != self.speed {
            self.pace = Pace {
                speed: self.speed,
                ..Pace::default()
            };
        }
        let factor = self.speed().factor?;
        if let Some(Stride { rate, left }) = self.stride.take() {
            self.pace = Pace::default();
            self.hurry = Hurry::default();
            let due = elapsed.clamp(0.0, FRAME_MS_MAX) * 1_000.0 * factor * rate;
            return Some(Span::from_micros(due.ceil() as u64).min(left));
        }
        self.pace.note(elapsed.max(0.0), factor);
        let elapsed = elapsed.clamp(0.0, FRAME_MS_MAX);
        let hurried = (elapsed * self.hurry.rate).min(self.hurry.left_us);
        let due = (elapsed * 1_000.0 * factor).max(hurried) + self.carry;
        let whole = due.floor();
        self.carry = due - whole;
        Some(Span::from_micros(whole as u64))
    }
}

impl Playback {
    /// Notes how much simulated time has passed.
    pub(crate) fn passed(&mut self, span: Span) {
        self.pace.passed_us += span.as_micros() as f64;
        self.hurry.left_us = (self.hurry.left_us - span.as_micros() as f64).max(0.0);
    }

    /// Returns the real speed if the machine falls behind, such as `0.4x`.
    pub(crate) fn keeping(&self) -> Option<String> {
        let kept = self.pace.behind?;
        Some(match kept {
            0.0..0.1 => format!("{kept:.2}x"),
            0.1..10.0 => format!("{kept:.1}x"),
            _ => format!("{kept:.0}x"),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn playing(speed: usize) -> Playback {
        let mut playback = Playback {
            speed,
            ..Playback::default()
        };
        playback.play();
        playback
    }

    #[test]
    fn at_real_time_a_second_takes_a_second() {
        let mut playback = playing(REAL_TIME);
        assert_eq!(
            playback.due(5_000.0),
            Some(Span::ZERO),
            "the first frame only starts the clock"
        );
        let total: u64 = (1..=60)
            .map(|n| playback.due(5_000.0 + f64::from(n) * 1_000.0 / 60.0))
            .map(|due| due.expect("a speed with a factor").as_micros())
            .sum();
        assert!((999_999..=1_000_000).contains(&total), "{total}");
    }

    #[test]
    fn it_hurries_over_a_wait_and_no_further() {
        let mut playback = playing(REAL_TIME);
        playback.hurry(Span::from_secs(5));
        let millis = [0.0, 100.0, 200.0, 300.0, 380.0, 480.0, 580.0].map(|now_ms| {
            let due = playback.due(now_ms).expect("a speed with a factor");
            playback.passed(due);
            due.as_micros() / 1_000
        });
        assert_eq!(millis, [0, 1_250, 1_250, 1_250, 1_000, 250, 100]);
    }

    #[test]
    fn slow_speeds_lose_no_fraction() {
        let mut playback = playing(0);
        playback.due(0.0);
        let total: u64 = (1..=1_600)
            .map(|n| playback.due(f64::from(n) * 0.001))
            .map(|due| due.expect("a speed with a factor").as_micros())
            .sum();
        assert!((99..=100).contains(&total), "{total}");
    }

    #[test]
    fn a_tab_that_slept_does_not_leap_ahead() {
        let mut playback = playing(REAL_TIME);
        playback.due(0.0);
        assert_eq!(playback.due(60_000.0), Some(Span::from_millis(100)));
        assert_eq!(playback.due(59_000.0), Some(Span::ZERO), "nor back");
    }

    #[test]
    fn the_fastest_speed_has_no_limit() {
        let mut playback = playing(SPEEDS.len() - 1);
        assert_eq!(playback.due(0.0), None);
    }

    #[test]
    fn each_speed_is_twice_the_one_before() {
        let factors: Vec<f64> = SPEEDS.iter().filter_map(|s| s.factor).collect();
        assert!(
            factors.windows(2).all(|pair| pair[1] == 2.0 * pair[0]),
            "{factors:?}"
        );
        assert_eq!(SPEEDS[REAL_TIME].factor, Some(1.0));
    }

    /// Plays frames of `frame_ms`, each doing the share `done` of what is due; returns the displayed
    /// speed after each.
    fn frames(
        playback: &mut Playback,
        from_ms: f64,
        frame_ms: f64,
        frames: u32,
        done: f64,
    ) -> Vec<Option<String>> {
        (0..frames)
            .map(|n| {
                let due = playback.due(from_ms + f64::from(n) * frame_ms);
                let due = due.map_or(0, Span::as_micros) as f64;
                playback.passed(Span::from_micros((due * done) as u64));
                playback.keeping()
            })
            .collect()
    }

    #[test]
    fn a_slow_machine_shows_a_steady_real_speed() {
        let mut playback = playing(REAL_TIME);
        let said = frames(&mut playback, 0.0, 20.0, 501, 0.4);
        // Nothing before a whole stretch has been measured; then a constant value.
        assert!(said[..100].iter().all(Option::is_none), "too early");
        assert!(
            said[101..]
                .iter()
                .all(|said| said.as_deref() == Some("0.4x")),
            "{:?}",
            &said[101..]
        );
        let said = frames(&mut playback, 10_000.0, 20.0, 301, 1.0);
        assert_eq!(said[300], None, "it has caught up");
        // A frame that lasts longer than can be made up for counts as long as it was.
        let mut slow = playing(REAL_TIME);
        let said = frames(&mut slow, 0.0, 400.0, 11, 1.0);
        assert_eq!(said[10].as_deref(), Some("0.2x"));
    }

    #[test]
    fn sleep_and_a_new_speed_do_not_count_as_falling_behind() {
        let mut playback = playing(REAL_TIME);
        frames(&mut playback, 0.0, 20.0, 90, 1.0);
        // The tab sleeps for a minute.
        let said = frames(&mut playback, 60_000.0, 20.0, 301, 1.0);
        assert!(said.iter().all(Option::is_none), "{said:?}");
        let mut playback = playing(REAL_TIME);
        frames(&mut playback, 0.0, 20.0, 201, 0.3);
        assert!(playback.keeping().is_some());
        playback.speed = 0;
        let said = frames(&mut playback, 4_020.0, 20.0, 201, 1.0);
        assert!(said.iter().all(Option::is_none), "{said:?}");
        playback.pause();
        assert_eq!(playback.keeping(), None);
    }
}
