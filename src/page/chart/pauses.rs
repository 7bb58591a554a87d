//! The chance that a node is declared dead, by the length of its pause.

use super::Plot;
use crate::analysis::lanes::ticks;
use crate::base::time::{SimTime, Span};
use crate::draw::svg::Shape;

/// The width of a time on the axis, in pixels.
const TIME_PX: f64 = 56.0;
/// The width of the label of the user's pause, in pixels.
const LABEL_PX: f64 = 80.0;

/// Draws the curves of the user's settings and of the defaults, and a line at the user's pause. A curve is pairs of seconds and a
/// chance, ascending; its last chance holds for all longer pauses.
pub(crate) fn pauses(
    [configured, default]: [&[(f64, f64)]; 2],
    pause: Span,
    size: (f64, f64),
) -> Vec<Shape> {
    let instant = |seconds: f64| SimTime::from_micros((seconds * 1e6) as u64);
    let ends = [configured, default].into_iter().filter_map(<[_]>::last);
    let longest = ends.fold(pause.as_secs_f64().max(0.1), |most, end| most.max(end.0));
    let plot = Plot::new(size, 0.0, SimTime::ZERO, instant(longest * 1.15));
    let mut shapes = plot.percent_grid(2);
    for at in ticks(plot.from, plot.until, (plot.width / TIME_PX) as u64) {
        shapes.push(plot.label(plot.x(at), format!("{} s", at.as_secs_f64())));
    }
    for (class, curve) in [("default", default), ("own", configured)] {
        let Some(&(_, last)) = curve.last() else {
            continue;
        };
        let points = curve.iter().map(|&(at, chance)| (instant(at), chance));
        let d = plot.line(points.chain([(plot.until, last)]));
        shapes.push(Shape::Path { class, d });
    }
    let at = SimTime::ZERO.after(pause);
    shapes.extend(plot.cursor("pause", at));
    let (class, x) = match plot.x(at) {
        x if x + LABEL_PX > plot.right() => ("tick-label pause-label end", x - 6.0),
        x => ("tick-label pause-label", x + 6.0),
    };
    shapes.push(Shape::text(class, (x, plot.y(0.75)), "your pause"));
    shapes
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_curve_goes_on_to_a_pause_beyond_its_end() {
        let configured = [(0.0, 0.0), (2.0, 0.0), (4.0, 1.0)];
        // The plot is 230 by 100 pixels, for 23 s.
        let shapes = pauses([&configured, &[]], Span::from_secs(20), (288.0, 128.0));
        let paths = shapes.iter().filter_map(|shape| match shape {
            Shape::Path { class, d } => Some((*class, d.as_str())),
            _ => None,
        });
        let paths: Vec<_> = paths.collect();
        assert_eq!(
            paths,
            [("own", "M44.0 108.0L64.0 108.0L84.0 8.0L274.0 8.0")]
        );
        assert!(
            matches!(shapes.last(), Some(Shape::Text { class, .. }) if class.ends_with(" end")),
            "the label is left of a pause near the edge"
        );
    }
}
