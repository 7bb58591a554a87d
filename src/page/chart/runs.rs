//! Charts of many runs, in which one is marked: a dot for each run, or a curve for each series.

use super::{Plot, label_width};
use crate::analysis::film::disc;
use crate::base::time::SimTime;
use crate::draw::geometry::{Area, Size, Spot};
use crate::draw::labels::{Placer, moved_into};
use crate::draw::svg::Shape;

/// The height of a chart's title, in pixels.
const TITLE_PX: f64 = 20.0;
/// The space between the sides of a plot and its outer columns. The style sheet lines up the slider with these.
const INSET_PX: f64 = 14.0;
/// The most columns that all have a label.
const LABELLED_MAX: usize = 8;

/// The results for one value of a control, with that value in words.
pub(crate) type Column<T> = (String, Vec<T>);

fn titled_plot(title: &str, (width, height): Size, until: SimTime) -> (Plot, Vec<Shape>) {
    let plot = Plot::new((width, height - TITLE_PX), TITLE_PX, SimTime::ZERO, until);
    (plot, vec![Shape::text("heading", (4.0, 14.0), title)])
}

/// Returns a dot for each run, and a mark for this run, by its column and its result. The axis reaches at least `most`.
pub(crate) fn dots(
    title: &str,
    columns: &[Column<f64>],
    this_run: Option<(usize, f64)>,
    most: f64,
    size: Size,
) -> Vec<Shape> {
    let (plot, mut shapes) = titled_plot(title, size, SimTime::ZERO);
    let results = columns.iter().flat_map(|(_, results)| results).copied();
    let highest = results
        .chain(this_run.map(|(_, result)| result))
        .fold(most, f64::max);
    let (grid, top) = plot.count_grid(highest.ceil() as u64);
    shapes.extend(grid);
    let y = |result: f64| plot.y(result / top);

    // Two columns stand in the middle of their halves.
    let inset = if columns.len() == 2 {
        plot.width / 4.0
    } else {
        INSET_PX
    };
    let spacing = (plot.width - 2.0 * inset) / (columns.len() - 1) as f64;
    let x = |column: usize| plot.left + inset + spacing * column as f64;
    let mut spots = Vec::new();
    for (column, (label, results)) in columns.iter().enumerate() {
        if columns.len() <= LABELLED_MAX || column % 4 == 0 {
            shapes.push(plot.label(x(column), label));
        }
        // Equal results stand side by side.
        let aside =
            |nth: usize| ((nth * 7 % 20) as f64 / 19.0 - 0.5) * (0.6 * spacing).min(2.0 * inset);
        spots.push(Vec::from_iter(
            results
                .iter()
                .enumerate()
                .map(|(nth, result)| Spot::at(x(column) + aside(nth), y(*result))),
        ));
    }
    let discs = spots.iter().flatten().map(|spot| disc(*spot, 2.0));
    shapes.push(Shape::path("other-runs", discs.collect::<String>()));

    if let Some((column, result)) = this_run {
        let (x, y) = (x(column), y(result));
        let side = if 2 * column < columns.len() {
            42.0
        } else {
            -42.0
        };
        let down = if y < plot.top + 20.0 { 18.0 } else { -14.0 };
        shapes.push(Shape::circle("this-run", (x, y), 5.5));
        shapes.push(Shape::text(
            "this-run-label middle",
            (x + side, y + down),
            "this run",
        ));
    }
    shapes
}

/// Returns a curve for each column, and the `marked` one. A curve is the times at which each of `steps` parts of the nodes had heard.
pub(crate) fn curves(
    title: &str,
    columns: &[Column<SimTime>],
    marked: &[SimTime],
    (steps, until): (usize, SimTime),
    size: Size,
) -> Vec<Shape> {
    let until = marked.last().map_or(until, |last| until.max(*last));
    let (mut plot, mut shapes) = titled_plot(title, size, until);
    // Each curve has its name above its end.
    plot.top += 10.0;
    plot.height -= 10.0;
    shapes.extend(plot.percent_grid(2));
    plot.times(&mut shapes);
    // Of the nodes that hear at the same instant, only the last makes a point.
    let path = |times: &[SimTime]| {
        let points = times
            .iter()
            .enumerate()
            .filter(|(step, at)| times.get(step + 1) != Some(at));
        plot.line(points.map(|(step, at)| (*at, step as f64 / steps as f64)))
    };
    shapes.extend(
        columns
            .iter()
            .map(|(_, times)| Shape::path("other-curve", path(times))),
    );
    shapes.push(Shape::path("this-curve", path(marked)));

    let mut placer = Placer::default();
    for (label, times) in columns {
        let Some(last) = times.last() else { continue };
        let end = Spot::at(plot.x(*last), plot.top);
        let areas = [-11.0, 11.0, 24.0].map(|down| {
            moved_into(
                Area::around(Spot::at(end.x, end.y + down), (label_width(label), 12.0)),
                Area::of(size),
            )
        });
        shapes.push(Shape::path("other-runs", disc(end, 3.0)));
        shapes.extend(
            placer
                .place(areas)
                .map(|area| Shape::text("curve-label", (area.left, area.top + 11.0), label)),
        );
    }
    shapes
}
