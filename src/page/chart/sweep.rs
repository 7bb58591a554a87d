//! The plot of a sweep's results over the one setting that varies.

use super::{Plot, label_width};
use crate::base::axis::round_step;
use crate::base::time::{SimTime, Span};
use crate::draw::svg::Shape;

/// A value of the setting, and three numbers for its results, in ascending order; `None` if there are none yet.
pub(crate) type SweepPoint<'a> = (&'a str, Option<[f64; 3]>);

/// Returns the plot, in this size: a band from the first to the third number, and a line along the second. `write` formats a number.
pub(crate) fn sweep(
    tried: &[SweepPoint<'_>],
    write: &dyn Fn(f64) -> String,
    size: (f64, f64),
) -> Vec<Shape> {
    let numbers = tried.iter().filter_map(|(_, numbers)| *numbers);
    let most = numbers.map(|[.., most]| most).fold(0.0, f64::max);
    up_to(most, tried, write, size)
}

/// Returns the same plot with a vertical axis that reaches `most`.
pub(crate) fn up_to(
    most: f64,
    tried: &[SweepPoint<'_>],
    write: &dyn Fn(f64) -> String,
    size: (f64, f64),
) -> Vec<Shape> {
    // The values are evenly spaced, as if a second apart.
    let place = |at: usize| SimTime::ZERO + Span::from_secs(at as u64);
    let mut plot = Plot::new(size, 0.0, SimTime::ZERO, place(tried.len().max(2) - 1));
    // Steps are whole millionths, so that they can be round numbers.
    let step = round_step(((most * 1e6 / 3.0).ceil() as u64).max(1)) as f64 / 1e6;
    let rows = (most / step).ceil().max(1.0);
    // Long numbers push the axis to the right.
    let more = (label_width(&write(rows * step)) + 6.0 - plot.left).max(0.0);
    plot.left += more;
    plot.width = (plot.width - more).max(1.0);
    let mut shapes = Vec::new();
    for row in 0..=rows as u32 {
        let share = f64::from(row) / rows;
        plot.row(share, write(f64::from(row) * step), &mut shapes);
    }
    // If there are many values, only some have room for a label.
    let every = (tried.len() * 48).div_ceil(plot.width as usize).max(1);
    for (at, (name, _)) in tried.iter().enumerate().step_by(every) {
        shapes.push(plot.label(plot.x(place(at)), *name));
    }
    let line = |which: usize| {
        let points = tried.iter().enumerate();
        points.filter_map(move |(at, (_, numbers))| {
            Some((place(at), numbers.as_ref()?[which] / (rows * step)))
        })
    };
    let high = plot.line(line(2));
    let low = plot.line(line(0).rev());
    if !high.is_empty() {
        let band = format!("{high}L{}Z", low.trim_start_matches('M'));
        shapes.push(Shape::path("seeds", band));
        shapes.push(Shape::path("share", plot.line(line(1))));
    }
    for (at, share) in line(1) {
        shapes.push(Shape::circle("dot", (plot.x(at), plot.y(share)), 3.0));
    }
    shapes
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::{paths, texts};

    #[test]
    fn values_are_evenly_spaced_and_missing_ones_are_skipped() {
        let tried = [
            ("0%", Some([1.0, 2.0, 3.0])),
            ("10%", None),
            ("20%", Some([2.0, 4.0, 6.0])),
        ];
        let shapes = sweep(&tried, &|number| format!("{number} s"), (358.0, 228.0));
        let texts: Vec<&str> = texts(&shapes).map(|(.., text)| text).collect();
        assert_eq!(texts, ["0 s", "2 s", "4 s", "6 s", "0%", "10%", "20%"]);
        let band = "M44.0 108.0L344.0 8.0L344.0 141.3L44.0 174.7Z";
        assert_eq!(paths(&shapes, "seeds"), [band]);
        assert_eq!(paths(&shapes, "share"), ["M44.0 141.3L344.0 74.7"]);
        assert_eq!(paths(&shapes, "dot").len(), 2);
    }

    #[test]
    fn long_numbers_have_room_beside_the_axis() {
        let tried = [("1", Some([1.0; 3])), ("2", Some([2.0; 3]))];
        let shapes = sweep(&tried, &|_| "15,000,000".to_owned(), (358.0, 228.0));
        assert_eq!(paths(&shapes, "share"), ["M71.5 108.0L344.0 8.0"]);
    }
}
