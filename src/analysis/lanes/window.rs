//! The range of time in the diagram: a span up to now, the whole run, or a selected range; zooming and scrolling.

use crate::base::axis::round_step;
use crate::base::time::{SimTime, Span};

/// A range of a run, its ends included.
pub(crate) type Range = (SimTime, SimTime);

/// The shortest range.
pub(super) const RANGE_MIN: Span = Span::from_millis(1);

/// The spans to choose from, with their labels; `None` is the whole run up to its live edge.
pub(crate) const SPANS: [(Option<Span>, &str); 5] = [
    (Some(Span::from_secs(1)), "last second"),
    (Some(Span::from_secs(3)), "last 3 s"),
    (Some(Span::from_secs(10)), "last 10 s"),
    (Some(Span::from_secs(30)), "last 30 s"),
    (None, "whole run"),
];

/// A change of the visible range.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Zoom {
    /// Shows half as much time, around an instant if one is given.
    In(Option<SimTime>),
    /// Shows twice as much time, around an instant if one is given.
    Out(Option<SimTime>),
    /// Shows the whole run.
    Fit,
    /// Scrolls back by a quarter of the visible time.
    Earlier,
    /// Scrolls forward by a quarter of the visible time.
    Later,
}

/// Returns the visible range: the selected one, otherwise a span up to `now`, otherwise the run up to its live edge.
pub(crate) fn window(
    range: Option<Range>,
    span: Option<Span>,
    now: SimTime,
    live_at: SimTime,
) -> Range {
    match (range, span) {
        (Some(range), _) => range,
        (None, Some(span)) => (now - span, now),
        (None, None) => (SimTime::ZERO, live_at.max(now)),
    }
}

/// Returns the range after a change to `window`; `None` is the whole run. If `now` is visible, it stays in place.
pub(crate) fn zoomed(window: Range, zoom: Zoom, now: SimTime, live_at: SimTime) -> Option<Range> {
    let (from, until) = window;
    let width = until.since(from).as_micros();
    let around = |at: Option<SimTime>| {
        let middle = from + Span::from_micros(width / 2);
        at.or(Some(now))
            .filter(|at| (from..=until).contains(at))
            .unwrap_or(middle)
    };
    let scaled = |at: SimTime, wide: u64| {
        let wide = wide.max(RANGE_MIN.as_micros());
        // Microseconds in a hundred days, squared, exceed 64 bits.
        let left = u128::from(at.since(from).as_micros()) * u128::from(wide);
        let left = left.checked_div(u128::from(width)).unwrap_or(0);
        let left = Span::from_micros(u64::try_from(left).unwrap_or(u64::MAX));
        inside(at - left, wide, live_at)
    };
    match zoom {
        Zoom::Fit => None,
        Zoom::In(at) => scaled(around(at), width / 2),
        Zoom::Out(at) => scaled(
            around(at),
            width.max(RANGE_MIN.as_micros()).saturating_mul(2),
        ),
        Zoom::Earlier => inside(from - Span::from_micros(width / 4), width, live_at),
        Zoom::Later => inside(from + Span::from_micros(width / 4), width, live_at),
    }
}

/// Returns a range of this width within the run; `None` if that is the whole run.
fn inside(from: SimTime, width: u64, live_at: SimTime) -> Option<Range> {
    if width >= live_at.as_micros() {
        return None;
    }
    let width = Span::from_micros(width);
    let from = from.min(live_at - width);
    Some((from, from + width))
}

/// Returns round instants in a range, at most about `most` of them.
pub(crate) fn ticks(from: SimTime, until: SimTime, most: u64) -> Vec<SimTime> {
    let whole = until.since(from).as_micros();
    let step = round_step((whole / (most.max(1) + 1) + 1).max(1_000));
    let first = from.as_micros().div_ceil(step) * step;
    let mut ticks = Vec::new();
    let mut at = first;
    while at <= until.as_micros() {
        ticks.push(SimTime::from_micros(at));
        at += step;
    }
    ticks
}
