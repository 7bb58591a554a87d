//! The chart of how many have heard of a book, with their names and the visitor's actions.

use super::book_curve::BookCurve;
use crate::analysis::curves::Curves;
use crate::base::axis::round_step;
use crate::base::english::grouped;
use crate::base::time::{SimTime, elapsed, tenths};
use crate::draw::geometry::{Area, Size, Spot, px};
use crate::draw::labels::{Placer, moved_into};
use crate::draw::people::{name_in_picture, shortened};
use crate::draw::svg::Shape;
use crate::page::chart::{Plot, beside_theory, label_width, other_seeds, theory};

/// The height of a name's pill, and of a line of text, in pixels.
const PILL_PX: f64 = 21.0;
const LINE_PX: f64 = 16.0;
/// The least height between two lines of the grid.
const GRID_PX: f64 = 26.0;
/// The mean width of a letter, and the most letters of an action.
const LETTER_PX: f64 = 7.0;
const ACTION_LETTERS: usize = 72;

/// Returns the chart, with the theory and the other seeds of `curves`.
pub(crate) fn drawn(
    curve: &BookCurve,
    curves: Option<&Curves>,
    (width, height): Size,
) -> (Plot, Vec<Shape>) {
    let most_alive = curve
        .counts
        .iter()
        .map(|count| count.alive)
        .max()
        .unwrap_or(1)
        .max(1);
    let alive = curve
        .count_at(curve.until)
        .map_or(most_alive, |count| count.alive);
    let share = |count: usize| count as f64 / most_alive as f64;
    let top = if curve.hearers.is_empty() {
        0.0
    } else {
        PILL_PX
    };
    let mut plot = Plot::new((width - 16.0, height - top), top, curve.from, curve.until);
    plot.left += 16.0;

    let is_anyone_missing = curve.counts.iter().any(|count| count.alive < most_alive);
    let mut shapes = grid(&plot, most_alive, is_anyone_missing);
    let steps = Vec::from_iter(
        curve
            .counts
            .iter()
            .map(|count| (count.at, share(count.heard))),
    );
    let line = plot.steps(&steps, curve.known_until);
    if let Some((began_at, _)) = steps.first().filter(|_| !line.is_empty()) {
        shapes.push(Shape::path(
            "heard-area",
            format!("{line}V{}H{}Z", px(plot.bottom()), px(plot.x(*began_at))),
        ));
    }

    if let Some(band) = curves.and_then(|curves| curves.band.as_ref()) {
        let points = curve.counts_of(band).into_iter();
        let points = points.map(|(at, counts)| (at, counts.map(share)));
        shapes.extend(other_seeds(&Vec::from_iter(points), &plot));
    }

    // Theory gives shares of the living.
    let of_living = Plot {
        top: plot.y(share(alive)),
        height: plot.height * share(alive),
        ..plot
    };
    shapes.extend(
        curves
            .map(|curves| beside_theory(curves, &of_living))
            .unwrap_or_default(),
    );
    shapes.push(Shape::path("share heard-line", line));
    shapes.extend(curves.and_then(|curves| theory(curves, &of_living)));
    plot.times(&mut shapes);

    let bounds = Area {
        left: plot.left - 2.0,
        top: 0.0,
        width: width - plot.left,
        height: plot.bottom(),
    };
    let mut labels = Labels {
        plot,
        bounds,
        placer: Placer::default(),
        shapes: Vec::new(),
    };
    if is_anyone_missing {
        let living = Vec::from_iter(
            curve
                .counts
                .iter()
                .map(|count| (count.at, share(count.alive))),
        );
        shapes.push(Shape::path(
            "alive-line",
            plot.steps(&living, curve.known_until),
        ));
        labels.add_alive(Spot::at(plot.x(curve.known_until), plot.y(share(alive))));
    }
    for (at, words) in &curve.actions {
        shapes.extend(plot.cursor("action-line", *at));
        let is_curve_low = curve
            .count_at(*at)
            .is_none_or(|count| 2 * count.heard < most_alive);
        if has_room_for_actions(curve, height) {
            labels.add_action(*at, words, is_curve_low);
        }
    }
    // No name covers a step.
    for pair in steps.windows(2).filter(|_| !curve.hearers.is_empty()) {
        let [before, after] = [pair[0].1, pair[1].1].map(|share| plot.y(share));
        labels.placer.take(Area {
            left: plot.x(pair[1].0) - 1.0,
            top: before.min(after),
            width: 2.0,
            height: (before - after).abs(),
        });
    }
    for (at, name) in curve.hearers.iter().filter(|(at, _)| *at <= curve.until) {
        let heard = curve.count_at(*at).map_or(0, |count| count.heard);
        labels.add_name(Spot::at(plot.x(*at), plot.y(share(heard))), name);
    }

    if let Some((began_at, _)) = steps.first() {
        let sent_at = curve.first_sent_at.unwrap_or(curve.known_until);
        shapes.splice(0..0, labels.add_wait(*began_at, sent_at));
    }

    shapes.extend(labels.shapes);
    (plot, shapes)
}

/// Returns whether a chart of this height has the words of the actions. In a lower one they would hide the curve.
pub(crate) fn has_room_for_actions(curve: &BookCurve, height: f64) -> bool {
    const CURVE_PX: f64 = 170.0;
    curve.actions.is_empty() || height >= CURVE_PX + LINE_PX * curve.actions.len() as f64
}

/// Returns the lines at round numbers of nodes, and at the most that were alive.
fn grid(plot: &Plot, most_alive: usize, is_anyone_missing: bool) -> Vec<Shape> {
    let px_per_node = plot.height / most_alive as f64;
    let step = round_step((GRID_PX / px_per_node).ceil() as u64) as usize;
    let mut shapes = Vec::new();
    let top = if is_anyone_missing {
        grouped(most_alive as u64)
    } else {
        format!("all {}", grouped(most_alive as u64))
    };
    let round_numbers = (0..most_alive)
        .step_by(step)
        .map(|count| (count, grouped(count as u64)));
    let mut drawn: Vec<usize> = Vec::new();
    for (count, label) in [(most_alive, top)].into_iter().chain(round_numbers) {
        if drawn
            .iter()
            .all(|other| count.abs_diff(*other) as f64 * px_per_node >= LINE_PX)
        {
            plot.row(count as f64 / most_alive as f64, label, &mut shapes);
            drawn.push(count);
        }
    }
    shapes
}

/// Returns the line at the current instant, and a veil over what comes after it.
pub(crate) fn future(plot: &Plot, now: SimTime) -> Vec<Shape> {
    let x = plot.x(now);
    let mut shapes = vec![Shape::rect(
        "future-veil",
        (x, 0.0),
        (plot.right() - x + 14.0, plot.bottom()),
    )];
    if let Some(line) = plot.cursor("cursor now", now) {
        shapes.extend([
            line,
            Shape::text("chart-words", (x, plot.top + plot.height / 2.0), "now"),
        ]);
    }
    shapes
}

/// The words in the chart. None covers another.
struct Labels {
    plot: Plot,
    bounds: Area,
    placer: Placer,
    shapes: Vec<Shape>,
}

impl Labels {
    fn place(&mut self, centres: &[Spot], size: Size) -> Option<Spot> {
        let areas = centres
            .iter()
            .map(|centre| moved_into(Area::around(*centre, size), self.bounds));
        let area = self.placer.place(areas)?;
        Some(Spot::at(
            area.left + area.width / 2.0,
            area.top + area.height / 2.0,
        ))
    }

    /// Adds a pill above the corner of a step. Nodes that hear at about the same time stand beside the step, one below the other.
    fn add_name(&mut self, corner: Spot, name: &str) {
        let name = name_in_picture(name);
        let width = label_width(&name) + 18.0;
        let aside = width / 2.0 + 4.0;
        let above = corner.y - PILL_PX / 2.0 - 3.0;
        let mut centres = Vec::new();
        for row in [0, 1, -1, 2, 3, 4, 5, 6] {
            let y = above + f64::from(row) * (PILL_PX + 3.0);
            centres.extend([-1.0, 1.0, -1.6, 1.6].map(|side| Spot::at(corner.x + side * aside, y)));
        }
        let Some(Spot { x, y }) = self.place(&centres, (width + 2.0, PILL_PX + 1.0)) else {
            return;
        };

        // A thick line with round ends is a pill.
        let reach = (width - PILL_PX).max(0.0) / 2.0;
        self.shapes
            .insert(0, Shape::line("name-lead", (corner.x, corner.y), (x, y)));
        self.shapes
            .push(Shape::circle("heard-dot", (corner.x, corner.y), 3.0));
        self.shapes
            .push(Shape::line("name-pill", (x - reach, y), (x + reach, y)));
        self.shapes
            .push(Shape::text("name-in-pill", (x, y + 4.0), name));
    }

    /// Names the line of the living nodes at its end.
    fn add_alive(&mut self, end: Spot) {
        const WORD: &str = "alive";
        let width = label_width(WORD);
        let centres =
            [-0.6, 0.6].map(|lines| Spot::at(end.x - width / 2.0, end.y + lines * LINE_PX));
        if let Some(Spot { x, y }) = self.place(&centres, (width, LINE_PX)) {
            self.shapes
                .push(Shape::text("chart-words", (x, y + 4.0), WORD));
        }
    }

    /// Adds an action beside its line, at the top or the bottom. It has its time, because the words may stand on either side.
    fn add_action(&mut self, at: SimTime, words: &str, is_at_top: bool) {
        let words = shortened(
            &format!("{}: {words}", tenths(at)),
            ((self.plot.width / LETTER_PX) as usize).clamp(12, ACTION_LETTERS),
        );

        let width = label_width(&words) + 8.0;
        let line_x = self.plot.x(at);
        let x = if line_x + width <= self.plot.right() {
            line_x + width / 2.0
        } else {
            line_x - width / 2.0
        };
        let (edge, inward) = if is_at_top {
            (self.plot.top, 1.0)
        } else {
            (self.plot.bottom(), -1.0)
        };
        let centres = Vec::from_iter(
            (0..13)
                .map(|row| Spot::at(x, edge + inward * (11.0 + f64::from(row) * (LINE_PX + 1.0)))),
        );
        if let Some(Spot { x, y }) = self.place(&centres, (width, LINE_PX)) {
            self.shapes
                .push(Shape::text("chart-words", (x, y + 4.0), words));
        }
    }

    /// Labels the time before the first message, and returns its band; `None` if that is too narrow for words.
    fn add_wait(&mut self, began_at: SimTime, sent_at: SimTime) -> Option<Shape> {
        let Plot { top, height, .. } = self.plot;
        let left = self.plot.x(began_at);
        let width = self.plot.x(sent_at) - left;
        // The chart leaves out most of a long wait.
        let [wait, rest] = if began_at < self.plot.from {
            [
                format!("picked at {}", tenths(began_at)),
                "and not sent yet".to_owned(),
            ]
        } else {
            [
                format!("waits {}", elapsed(sent_at.since(began_at))),
                "to be sent".to_owned(),
            ]
        };
        if width < 0.8 * label_width(&wait) {
            return None;
        }

        let centre = Spot::at(left + width / 2.0, top + height * 0.45);
        let Spot { x, y } = self.place(&[centre], (label_width(&wait), 2.0 * LINE_PX))?;
        self.shapes
            .push(Shape::text("tick-label middle", (x, y - 4.0), wait));
        self.shapes
            .push(Shape::text("tick-label middle", (x, y + 12.0), rest));
        Some(Shape::rect("wait-band", (left, top), (width, height)))
    }
}
