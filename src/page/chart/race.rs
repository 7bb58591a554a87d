//! The chart of a race: how many have heard one piece of news, in two runs.

use super::Plot;
use crate::analysis::book_trace::Count;
use crate::base::english::grouped;
use crate::base::time::{SimTime, Span};
use crate::draw::svg::Shape;

/// The shortest time axis, and the smallest step by which it grows.
const SPAN_MIN: Span = Span::from_millis(500);

/// Returns a curve for each run of how many living nodes had the book, over the time since `from`, up to `now`.
pub(crate) fn shapes(
    runs: [&[Count]; 2],
    (from, now): (SimTime, SimTime),
    size: (f64, f64),
) -> Vec<Shape> {
    let everyone = runs
        .into_iter()
        .flatten()
        .map(|count| count.alive)
        .max()
        .unwrap_or(0);
    let last = runs.into_iter().filter_map(last_step).max().unwrap_or(now);
    // The axis grows in steps, and only with the curves, so that they do not shrink while nothing happens.
    let mut span = SPAN_MIN;
    while span <= last.since(from) {
        span = span + SPAN_MIN.max(Span::from_micros(span.as_micros() / 4));
    }

    let since_start = |at: SimTime| SimTime::ZERO + at.max(from).since(from);
    let plot = Plot::new(size, 0.0, SimTime::ZERO, SimTime::ZERO + span);

    let share = |count: usize| count as f64 / everyone.max(1) as f64;

    let mut shapes = Vec::new();
    for count in [0, everyone / 2, everyone] {
        plot.row(share(count), grouped(count as u64), &mut shapes);
    }
    for (counts, class) in runs.iter().zip(["share", "share other"]) {
        let counts = counts
            .iter()
            .map(|count| (since_start(count.at), share(count.heard)));
        let points: Vec<(SimTime, f64)> =
            [(SimTime::ZERO, 0.0)].into_iter().chain(counts).collect();
        shapes.push(Shape::path(class, plot.steps(&points, since_start(now))));
    }
    plot.times(&mut shapes);
    shapes
}

/// Returns the time at which a curve last goes up or down.
fn last_step(counts: &[Count]) -> Option<SimTime> {
    let heard = counts.last()?.heard;
    let level = counts.iter().rev().take_while(|count| count.heard == heard);
    Some(level.last()?.at)
}
