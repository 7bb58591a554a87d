//! The answers of a run over time, as the lines of a chart.

use std::rc::Rc;

use crate::base::axis::round_steps;
use crate::base::time::SimTime;
use crate::draw::geometry::px;
use crate::message::NodeId;
use crate::simulation::question::history::Sample;

/// The space around the plot, in CSS pixels: left, top, right, bottom.
const MARGINS: [f64; 4] = [52.0, 34.0, 16.0, 26.0];
/// The most lines of the grid.
const GRID_MAX: f64 = 5.0;

/// The radius of the marker with which a line begins.
pub(crate) const MARKER_RADIUS: f64 = 9.0;

/// A point, in CSS pixels.
pub(crate) type At = (f64, f64);

/// One node's answers.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Trace {
    pub node: NodeId,
    pub path: String,
    pub first: At,
    pub last: At,
}

/// A chart of answers.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Plot {
    /// The left and the right edge.
    pub edges: [f64; 2],
    /// The numbers of the grid with their heights.
    pub grid: Vec<(u64, f64)>,
    /// The area between the lowest and the highest answer.
    pub band: String,
    pub traces: Vec<Trace>,
    pub truth: Trace,
    pub from: SimTime,
    pub until: SimTime,
}

impl Plot {
    /// Returns the chart of some samples; `None` if they have no numbers.
    pub(crate) fn of(samples: &[Rc<Sample>], (width, height): At) -> Option<Self> {
        let from = samples.first()?.at;
        let until = samples.last()?.at;
        let numbers = samples
            .iter()
            .flat_map(|sample| sample.range.into_iter().flatten().chain(sample.truth));
        let low = numbers.clone().reduce(f64::min)?;
        let high = numbers.reduce(f64::max)?;
        let step = round_steps().find(|step| *step as f64 * GRID_MAX >= high - low)?;
        let lowest = low.max(0.0) as u64 / step * step;
        let highest = (high.ceil() as u64).div_ceil(step) * step;
        let highest = highest.max(lowest + step);
        let [left, top, right, bottom] = MARGINS;
        let x = |at: SimTime| {
            left + (width - left - right) * at.since(from).as_secs_f64()
                / until.since(from).as_secs_f64().max(1e-6)
        };
        let y = |number: f64| {
            height
                - bottom
                - (height - top - bottom) * (number - lowest as f64) / (highest - lowest) as f64
        };
        let points = |number: &dyn Fn(&Sample) -> Option<f64>| -> Vec<At> {
            samples
                .iter()
                .filter_map(|sample| Some((x(sample.at), y(number(sample)?))))
                .collect()
        };
        let trace = |node, points: Vec<At>| {
            Some(Trace {
                node,
                first: *points.first()?,
                last: *points.last()?,
                path: path(&points),
            })
        };
        let of_node = |node| {
            points(&|sample| {
                sample
                    .numbers
                    .iter()
                    .find(|(other, _)| *other == node)
                    .map(|(_, number)| f64::from(*number))
            })
        };
        // A node that has died keeps its line.
        let mut nodes = Vec::new();
        for (node, _) in samples.iter().flat_map(|sample| &*sample.numbers) {
            if !nodes.contains(node) {
                nodes.push(*node);
            }
        }
        let mut band = points(&|sample| Some(sample.range?[0]));
        band.extend(points(&|sample| Some(sample.range?[1])).into_iter().rev());
        Some(Self {
            edges: [left, width - right],
            grid: (lowest / step..=highest / step)
                .map(|line| (line * step, y((line * step) as f64)))
                .collect(),
            band: path(&band),
            traces: nodes
                .into_iter()
                .filter_map(|node| trace(node, of_node(node)))
                .collect(),
            truth: trace(NodeId::default(), in_steps(&points(&|sample| sample.truth)))?,
            from,
            until,
        })
    }

    /// Returns the place of each line's marker: at the height of its first answer, and to the right of the markers in its way.
    pub(crate) fn markers(&self) -> Vec<At> {
        const APART: f64 = 2.0 * MARKER_RADIUS;
        let mut markers: Vec<At> = Vec::new();
        for trace in &self.traces {
            let (mut x, y) = trace.first;
            while markers
                .iter()
                .any(|other| (other.0 - x).abs() < APART && (other.1 - y).abs() < APART)
            {
                x += APART;
            }
            markers.push((x, y));
        }
        markers
    }
}

/// Returns a line that keeps each height until the next point: the truth changes in an instant.
fn in_steps(points: &[At]) -> Vec<At> {
    let mut steps = Vec::from_iter(points.first().copied());
    for pair in points.windows(2) {
        steps.extend([(pair[1].0, pair[0].1), pair[1]]);
    }
    steps.dedup();
    steps
}

fn path(points: &[At]) -> String {
    let verbs = std::iter::once('M').chain(std::iter::repeat('L'));
    let step = |(verb, (x, y)): (char, &At)| format!("{verb}{} {}", px(*x), px(*y));
    verbs.zip(points).map(step).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::played;

    #[test]
    fn a_marker_keeps_its_height_and_steps_aside_for_another() {
        let run = played("protocol push-sum over everyone\nnew 4\nrun 1s");
        let mut plot = Plot::of(run.answer_history(), (400.0, 300.0)).expect("a chart");
        for (trace, y) in plot.traces.iter_mut().zip([50.0, 55.0, 90.0, 45.0]) {
            trace.first = (0.0, y);
        }

        assert_eq!(
            plot.markers(),
            [(0.0, 50.0), (18.0, 55.0), (0.0, 90.0), (36.0, 45.0)]
        );
    }

    #[test]
    fn guesses_begin_apart_and_end_on_the_truth() {
        let run = played("protocol push-sum over everyone\nnew 5\nrun 60s");
        let plot = Plot::of(run.answer_history(), (400.0, 300.0)).expect("a chart");
        let off = |at: At| (at.1 - plot.truth.last.1).abs();
        assert_eq!(plot.traces.len(), 5);
        assert!(plot.traces.iter().any(|trace| off(trace.first) > 50.0));
        assert!(
            plot.traces
                .iter()
                .all(|trace| off(trace.last) < 1.0 && trace.last.0 == plot.edges[1])
        );
        let run = played("protocol push-sum over everyone\nnew 5\nrun 30s\nkill 8002\nrun 30s");
        let plot = Plot::of(run.answer_history(), (400.0, 300.0)).expect("a chart");
        assert!(plot.traces.len() == 5 && plot.traces[1].last.0 < plot.edges[1]);
        assert_eq!(
            [path(&[]), path(&[(1.0, 2.0), (3.0, 4.0)])],
            ["", "M1.0 2.0L3.0 4.0"]
        );
        assert_eq!(Plot::of(&[], (400.0, 300.0)), None);
    }
}
