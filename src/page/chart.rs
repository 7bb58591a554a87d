//! Charts as shapes: scales, ticks and positions. The page turns the shapes into elements, a file into text.
//!
//! There is no chart library, because little is needed: two linear scales, steps of 1, 2 and 5, and a path for each curve. Bars differ by
//! pattern as well as colour: news is solid, repeats are striped, losses are hatched.

use crate::analysis::curves::{Curves, LOADS_MAX, Ranking};
use crate::analysis::lanes::ticks;
use crate::analysis::prediction::TheoryKind;
use crate::base::axis::round_step;
use crate::base::english::percent;
use crate::base::time::{SimTime, tick_label};
use crate::draw::geometry::{px, segment, width_of};
use crate::draw::svg::Shape;
pub(crate) use kinds::{Caption, Chart, csv, drawn, keys, sheet};

pub(crate) mod kinds;

pub(crate) mod detection;
pub(crate) mod overlay;
pub(crate) mod pauses;
pub(crate) mod protocol_comparison;
pub(crate) mod race;
pub(crate) mod runs;
pub(crate) mod sweep;
pub(crate) mod tree;

/// The width left of a chart for the labels of its vertical axis, in pixels.
const LEFT_PX: f64 = 44.0;
/// The width right of it.
const RIGHT_PX: f64 = 14.0;
/// The height above it.
const ABOVE_PX: f64 = 8.0;
/// The height below it for the times.
const BELOW_PX: f64 = 20.0;
/// The width of a time label.
const TIME_PX: f64 = 84.0;
/// The distance between the stripes of a bar.
const STRIPE_PX: f64 = 4.0;
/// The height of a row with a name; a row without one has half of it.
const NAMED_PX: f64 = 15.0;
/// The width for names of nodes.
const NAMES_PX: f64 = 84.0;

/// Estimates the width of a label, in pixels.
pub(crate) fn label_width(text: &str) -> f64 {
    const FONT_PX: f64 = 12.0;
    width_of(text) * FONT_PX
}

/// The style of a chart in a file; the page has the same classes in its own colours.
pub(crate) const STYLE: &str = "\
    .grid{stroke:#d5dce4}.axis{stroke:#7a8592}.tick-label{font-size:11px;fill:#525c69}\
    .share{fill:none;stroke:#0072b2;stroke-width:2.5}.theory{fill:none;stroke:#b34a00;stroke-width:2;stroke-dash\
    array:7 4}.theory-sd{fill:none;stroke:#b34a00;stroke-dasharray:1 3}\
    .serf{fill:none;stroke:#525c69;stroke-width:1.5;stroke-dasharray:2 4}\
    .seeds{fill:#00735c;fill-opacity:.16;stroke:none}.seeds-median{fill:none;stroke:#00735c;stroke-width:1.5}\
    .news{fill:#00735c;stroke:#00735c}.repeats{fill:none;stroke:#525c69}.lost{fill:none;stroke:#8a5a00}\
    .sent{fill:#0072b2;stroke:#0072b2}.received{fill:none;stroke:#0072b2}.branch{fill:none;stroke:#7a8592}\
    .branch.lit{stroke:#005fb8;stroke-width:2.5}.again{fill:none;stroke:#7a8592;stroke-opacity:.35;stroke-dashar\
    ray:2 3}.dot{fill:#00735c}";

/// The inner rectangle of a chart over time, and the instants at its sides.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Plot {
    /// Its left edge, in pixels.
    pub left: f64,
    /// Its top edge.
    pub top: f64,
    /// Its width, above zero.
    pub width: f64,
    /// Its height, above zero.
    pub height: f64,
    /// The instant at the left edge.
    pub from: SimTime,
    /// The instant at the right edge.
    pub until: SimTime,
}

impl Plot {
    /// Returns the plot of a chart of this size, from `top` down.
    #[must_use]
    pub(crate) fn new(
        (width, height): (f64, f64),
        top: f64,
        from: SimTime,
        until: SimTime,
    ) -> Self {
        Self {
            left: LEFT_PX,
            top: top + ABOVE_PX,
            width: (width - LEFT_PX - RIGHT_PX).max(1.0),
            height: (height - ABOVE_PX - BELOW_PX).max(1.0),
            from,
            until,
        }
    }

    pub(crate) fn right(&self) -> f64 {
        self.left + self.width
    }

    pub(crate) fn bottom(&self) -> f64 {
        self.top + self.height
    }

    fn whole(&self) -> f64 {
        self.until.since(self.from).as_micros().max(1) as f64
    }

    /// Returns the horizontal position of an instant; instants outside the plot are at its edge.
    pub(crate) fn x(&self, at: SimTime) -> f64 {
        let along = at
            .clamp(self.from, self.until.max(self.from))
            .since(self.from)
            .as_micros() as f64;
        self.left + along * self.width / self.whole()
    }

    /// Returns the instant at a horizontal position; positions outside the plot give the instant at its edge.
    pub(crate) fn instant(&self, x: f64) -> SimTime {
        let along = ((x - self.left) / self.width).clamp(0.0, 1.0) * self.whole();
        SimTime::from_micros(self.from.as_micros() + along.round() as u64)
    }

    /// Returns the vertical position of a share, 0 to 1.
    pub(crate) fn y(&self, share: f64) -> f64 {
        self.top + self.height * (1.0 - share.clamp(0.0, 1.0))
    }

    /// Returns the line at an instant; `None` if it is outside the plot.
    pub(crate) fn cursor(&self, class: &'static str, at: SimTime) -> Option<Shape> {
        let x = self.x(at);
        (self.from <= at && at <= self.until)
            .then(|| Shape::line(class, (x, self.top), (x, self.bottom())))
    }

    /// Draws a grid line at a share of the height, with its label.
    pub(crate) fn row(&self, share: f64, label: String, shapes: &mut Vec<Shape>) {
        let y = self.y(share);
        shapes.push(Shape::line("grid", (self.left, y), (self.right(), y)));
        let at = (self.left - 6.0, y + 4.0);
        shapes.push(Shape::text("tick-label end", at, label));
    }

    /// Returns the grid from 0% to 100%, in equal parts.
    fn percent_grid(&self, parts: u32) -> Vec<Shape> {
        let mut shapes = Vec::new();
        for part in 0..=parts {
            let share = f64::from(part) / f64::from(parts);
            self.row(share, percent(share), &mut shapes);
        }
        shapes
    }

    /// Returns the grid of the multiples of `step` up to `top`.
    fn grid(&self, step: u64, top: f64) -> Vec<Shape> {
        let mut shapes = Vec::new();
        for at in (0..=top as u64).step_by(usize::try_from(step).unwrap_or(usize::MAX)) {
            self.row(at as f64 / top, at.to_string(), &mut shapes);
        }
        shapes
    }

    /// Returns a grid of round numbers that reaches `most`, and the number at its top.
    fn count_grid(&self, most: u64) -> (Vec<Shape>, f64) {
        let step = round_step(most.div_ceil(3));
        let top = (most.div_ceil(step).max(1) * step) as f64;
        (self.grid(step, top), top)
    }

    /// Returns a label below the plot.
    fn label(&self, x: f64, text: impl Into<String>) -> Shape {
        Shape::text("tick-label middle", (x, self.bottom() + 16.0), text)
    }

    /// Draws the time axis.
    pub(crate) fn times(&self, shapes: &mut Vec<Shape>) {
        let (right, bottom) = (self.right(), self.bottom());
        for at in ticks(self.from, self.until, (self.width / TIME_PX) as u64) {
            let x = self.x(at);
            shapes.push(Shape::line("axis", (x, bottom), (x, bottom + 4.0)));
            shapes.push(self.label(x.min(right - 12.0).max(self.left + 12.0), tick_label(at)));
        }
        shapes.push(Shape::line("axis", (self.left, bottom), (right, bottom)));
    }

    /// Returns the path of a step function: each value holds from its instant on, the last one up to `end`.
    pub(crate) fn steps(&self, values: &[(SimTime, f64)], end: SimTime) -> String {
        let mut d = String::new();
        let mut last = None;
        let first = values
            .partition_point(|(at, _)| *at <= self.from)
            .saturating_sub(1);
        for &(at, value) in values
            .iter()
            .skip(first)
            .take_while(|(at, _)| *at <= self.until.min(end))
        {
            let (x, y) = (px(self.x(at)), px(self.y(value)));
            if last.is_none() {
                d.push_str(&format!("M{x} {y}"));
            } else {
                // The previous value held until then.
                d.push_str(&format!("H{x}V{y}"));
            }
            last = Some(at);
        }
        if last.is_some() {
            d.push_str(&format!("H{}", px(self.x(end))));
        }
        d
    }

    /// Returns the path from point to point, limited to the plot.
    fn line(&self, points: impl Iterator<Item = (SimTime, f64)>) -> String {
        let mut d = String::new();
        for (at, value) in points.filter(|(at, _)| (self.from..=self.until).contains(at)) {
            let letter = if d.is_empty() { 'M' } else { 'L' };
            d.push_str(&format!("{letter}{} {}", px(self.x(at)), px(self.y(value))));
        }
        d
    }
}

/// Returns the chart of coverage, with theory and other seeds.
pub(crate) fn share(curves: &Curves, plot: &Plot) -> Vec<Shape> {
    let mut shapes = plot.percent_grid(4);
    let points = curves.band.iter().flat_map(|band| &band.points);
    let points = points.map(|(at, shares)| (*at, shares.map(|ppm| f64::from(ppm) / 1e6)));
    shapes.extend(other_seeds(&Vec::from_iter(points), plot));
    shapes.extend(beside_theory(curves, plot));
    let share = Vec::from_iter(
        curves
            .share
            .iter()
            .map(|(at, ppm)| (*at, f64::from(*ppm) / 1e6)),
    );
    shapes.push(Shape::path("share", plot.steps(&share, curves.now)));
    // Above it, so that both are visible where they agree.
    shapes.extend(theory(curves, plot));
    plot.times(&mut shapes);
    shapes
}

/// Returns the band of other seeds and their median. Each point has the 5th, 50th and 95th percentile, as shares of the plot's height.
pub(crate) fn other_seeds(points: &[(SimTime, [f64; 3])], plot: &Plot) -> Vec<Shape> {
    let of = |index: usize| points.iter().map(move |(at, shares)| (*at, shares[index]));
    let high = plot.line(of(2));
    let low = plot.line(of(0).rev());
    if high.is_empty() {
        return Vec::new();
    }

    vec![
        Shape::path("seeds", format!("{high}L{}Z", low.trim_start_matches('M'))),
        Shape::path("seeds-median", plot.line(of(1))),
    ]
}

/// Returns Serf's estimate, and the lines one standard deviation from the theory.
pub(crate) fn beside_theory(curves: &Curves, plot: &Plot) -> Vec<Shape> {
    let mut shapes = Vec::new();
    let mut path = |class, d| shapes.push(Shape::path(class, d));
    if let Some(prediction) = &curves.prediction {
        path("serf", plot.line(prediction.serf.iter().copied()));
        for sign in [-1.0, 1.0] {
            let points = prediction.curve.iter().zip(&prediction.sd);
            path(
                "theory-sd",
                plot.line(points.map(|((at, mean), sd)| (*at, mean + sign * sd))),
            );
        }
    }
    shapes
}

/// Returns the curve that theory predicts.
pub(crate) fn theory(curves: &Curves, plot: &Plot) -> Option<Shape> {
    let prediction = curves.prediction.as_ref()?;
    let theory = match prediction.kind {
        TheoryKind::Distances => plot.steps(&prediction.curve, plot.until),
        TheoryKind::Birth | TheoryKind::Aligned => plot.line(prediction.curve.iter().copied()),
    };
    Some(Shape::path("theory", theory))
}

/// Returns the chart of messages by outcome.
pub(crate) fn messages(curves: &Curves, plot: &Plot) -> Vec<Shape> {
    let bars = curves.bars.iter().map(|bar| {
        let parts = [
            ("news", bar.news),
            ("repeats", bar.repeats),
            ("lost", bar.lost),
        ];
        (bar.from, bar.until, parts)
    });
    stacked(&bars.collect::<Vec<_>>(), plot)
}

/// A bar's start and end, and its counts by class.
type Stack<const N: usize> = (SimTime, SimTime, [(&'static str, u64); N]);

/// Returns stacked bars.
fn stacked<const N: usize>(bars: &[Stack<N>], plot: &Plot) -> Vec<Shape> {
    let all = |parts: &[(&str, u64); N]| parts.iter().map(|(_, count)| count).sum::<u64>();
    let most = bars.iter().map(|(.., parts)| all(parts)).max().unwrap_or(0);
    let (mut shapes, top) = plot.count_grid(most);
    for (from, until, parts) in bars {
        let left = plot.x(*from);
        let right = plot.x(*until);
        let gap = ((right - left) / 8.0).min(1.5);
        let mut under = 0;
        for &(class, count) in parts {
            let bottom = plot.y(under as f64 / top);
            under += count;
            let y = plot.y(under as f64 / top);
            if count > 0 {
                let size = (right - left - 2.0 * gap, bottom - y);
                patterned(class, (left + gap, y), size, &mut shapes);
            }
        }
    }
    plot.times(&mut shapes);
    shapes
}

/// Draws a bar in the pattern of its class: repeats and received messages are striped, losses are hatched, the rest is solid.
fn patterned(class: &'static str, at: (f64, f64), size: (f64, f64), shapes: &mut Vec<Shape>) {
    shapes.push(Shape::rect(class, at, size));
    let x = at.0;
    let y = at.1;
    let right = at.0 + size.0;
    let bottom = at.1 + size.1;
    let d = match class {
        "repeats" | "received" => {
            let stripes = (size.1 / STRIPE_PX) as u32;
            let heights = (1..=stripes).map(|i| px(bottom - f64::from(i) * STRIPE_PX));
            heights
                .map(|y| format!("M{} {y}H{}", px(x), px(right)))
                .collect()
        }
        "lost" => {
            // Each stroke rises from the left or lower edge to the upper or right one.
            let strokes = 1..=((size.0 + size.1) / STRIPE_PX) as u32;
            let stroke = |along: f64| {
                let down = along.min(size.1);
                let across = along.min(size.0);
                segment(
                    (x + along - down, y + down),
                    (x + across, y + along - across),
                )
            };
            strokes
                .map(|nth| stroke(f64::from(nth) * STRIPE_PX))
                .collect()
        }
        _ => return,
    };
    shapes.push(Shape::path(class, d));
}

/// A bar chart with a row per node, and the positions of the rows for the pointer.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Rows {
    /// The shapes.
    pub shapes: Vec<Shape>,
    /// The top and the height of each node's row, in the order of the ranking; empty if the chart shows a distribution.
    pub rows: Vec<(f64, f64)>,
    /// The chart's height.
    pub height: f64,
}

/// Returns the bar chart of a count per node, from `top` down: a row for each node, or a distribution if there are many.
pub(crate) fn ranking(ranking: &Ranking, width: f64, top: f64) -> Rows {
    let nodes = &ranking.nodes;
    if nodes.len() > LOADS_MAX {
        return distribution(ranking, width, top);
    }
    let mut rows = Rows::default();
    let (most, ..) = ranking.numbers();
    let is_named = nodes.len() <= LOADS_MAX / 2;
    let (row, left) = if is_named {
        (NAMED_PX, NAMES_PX)
    } else {
        (NAMED_PX / 2.0, 8.0)
    };
    let right = LEFT_PX.max(8.0 * most.to_string().len() as f64);
    let scale = (width - left - right).max(1.0) / most.max(1) as f64;
    for (place, node) in nodes.iter().enumerate() {
        let y = top + place as f64 * row;
        rows.rows.push((y, row));
        let [first, second] = node.parts.map(|part| part as f64 * scale);
        let thick = row - 3.0;
        for (class, x, wide) in [("sent", left, first), ("received", left + first, second)] {
            if wide > 0.0 {
                patterned(class, (x, y + 1.5), (wide, thick), &mut rows.shapes);
            }
        }
        if is_named {
            let name: String = node.name.chars().take(12).collect();
            let before = left - 6.0;
            let after = left + first + second + 5.0;
            rows.shapes.extend([
                Shape::text("tick-label end", (before, y + 11.0), name),
                Shape::text("tick-label", (after, y + 11.0), node.all().to_string()),
            ]);
        }
    }
    rows.height = nodes.len() as f64 * row;
    rows
}

fn distribution(ranking: &Ranking, width: f64, top: f64) -> Rows {
    const HEIGHT: f64 = 150.0;
    let bins = ranking.bins();
    let plot = Plot::new((width, HEIGHT), top, SimTime::ZERO, SimTime::ZERO);
    let (mut shapes, high) = plot.count_grid(bins.iter().map(|bin| bin.nodes).max().unwrap_or(0));
    let wide = plot.width / bins.len().max(1) as f64;
    let every = (44.0 / wide).ceil().max(1.0) as usize;
    for (place, bin) in bins.iter().enumerate() {
        let x = plot.left + wide * place as f64;
        let y = plot.y(bin.nodes as f64 / high);
        let size = (wide - 2.0, plot.bottom() - y);
        shapes.push(Shape::rect("sent", (x + 1.0, y), size));
        if place % every == 0 {
            let at = (x, plot.bottom() + 16.0);
            shapes.push(Shape::text("tick-label", at, bin.from.to_string()));
        }
    }
    Rows {
        shapes,
        rows: Vec::new(),
        height: HEIGHT,
    }
}

#[cfg(test)]
mod tests;
