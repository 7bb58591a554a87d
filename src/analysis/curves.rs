//! The Spread view's data: coverage by a rumor or by all news, messages by outcome, load per node; with theory and other seeds.
//!
//! Plain values, from which [`chart`](crate::page::chart) draws.

use std::rc::Rc;

use crate::analysis::curves::band::{Band, ResilienceCurve};
use crate::analysis::detection::{Detection, SuspicionCurve, worst_accuser};
use crate::analysis::measures::Values;
use crate::analysis::prediction::{Prediction, TheoryKind};
use crate::analysis::snapshot::seconds;
use crate::analysis::spread::{RumorCost, Rumors};
use crate::base::axis::round_step;
use crate::base::english::{counted, percent};
use crate::base::time::{SimTime, Span};
use crate::base::{csv, sort};
use crate::message::NodeId;
use crate::simulation::Simulation;
use crate::simulation::metrics::Point;
pub(crate) use inputs::ChartInputs;
pub(crate) use ranking::Ranking;

pub(crate) mod band;
mod inputs;
pub(crate) mod ranking;

/// The most bars in a chart.
pub(crate) const BARS_MAX: u64 = 40;
/// The most nodes with a bar each; if there are more, the chart shows a distribution.
pub(crate) const LOADS_MAX: usize = 60;

/// A period of time, and the messages that were delivered or lost in it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Bar {
    /// Its start.
    pub from: SimTime,
    /// Its end.
    pub until: SimTime,
    /// Rumors that were news.
    pub news: u64,
    /// Rumors that were not.
    pub repeats: u64,
    /// Messages that were not delivered: lost, cut off, dropped or undeliverable.
    pub lost: u64,
}

/// The cost of the news that began in one period of time.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Cost {
    /// The start of the period.
    pub at: SimTime,
    /// The relative message redundancy (RMR): extra messages per node reached.
    pub redundancy: f64,
    /// The last delivery hop (LDH): the most links that any first copy crossed.
    pub hops: u32,
}

/// False alarms: nodes that were up and were suspected or declared dead.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FalseAlarms {
    /// The name of the node with the most false alarms.
    pub worst: Rc<str>,
    /// The periods, each with its false alarms by that node and by all others.
    pub bars: Vec<(SimTime, SimTime, [u64; 2])>,
}

impl FalseAlarms {
    /// Counts false alarms by period; `None` if there were none.
    pub(crate) fn new(
        all: &[(SimTime, NodeId)],
        (from, until): (SimTime, SimTime),
        run: &Simulation,
    ) -> Option<Self> {
        let (worst, _) = worst_accuser(all)?;
        let (per, _) = stretch(from, until, run.round());
        let bars = periods(from, until, per).map(|(from, until)| {
            let first = all.partition_point(|(at, _)| *at < from);
            let inside = all[first..].iter().take_while(|(at, _)| *at < until);
            let mut counts = [0; 2];
            inside.for_each(|(_, by)| counts[usize::from(*by != worst)] += 1);
            (from, until, counts)
        });
        Some(Self {
            worst: run.directory().label(worst),
            bars: bars.collect(),
        })
    }
}

/// Returns the cost of news, by the period in which it began.
pub(crate) fn costs(rumors: &Rumors, per: Span) -> Vec<Cost> {
    let per = per.as_micros().max(1);
    let period = |cost: &RumorCost| cost.since.as_micros() / per;
    let costs = rumors.with_news().map(|(_, heading)| heading.cost);
    let mut costs: Vec<RumorCost> = costs.filter(|cost| cost.told > 0).collect();
    sort::sort_by_key(&mut costs, period);
    let periods = costs.chunk_by(|a, b| period(a) == period(b)).map(|costs| {
        let sum = |of: fn(&RumorCost) -> u32| f64::from(costs.iter().map(of).sum::<u32>());
        Cost {
            at: SimTime::from_micros(period(&costs[0]) * per),
            redundancy: sum(|cost| cost.copies) / sum(|cost| cost.told) - 1.0,
            hops: costs.iter().map(|cost| cost.hops).max().unwrap_or(0),
        }
    });
    periods.collect()
}

/// The data of all charts.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Curves {
    /// The rumor; `None` for all news.
    pub rumor: Option<u64>,
    /// The rumor's description.
    pub words: String,
    /// The rumors to choose from, latest first: id and description.
    pub rumors: Vec<(u64, String)>,
    /// The start of the charts.
    pub from: SimTime,
    /// Their end; not before `from`.
    pub until: SimTime,
    /// The latest instant of the run: after it there are only theory and other seeds.
    pub now: SimTime,
    /// The coverage in parts per million, each value from its instant on: the share of the running nodes that have heard the rumor, or of
    /// everything they could know.
    pub share: Vec<(SimTime, u32)>,
    /// The messages by outcome, in order of time.
    pub bars: Vec<Bar>,
    /// The period of a bar, in words: `round`, `50 ms`.
    pub per: String,
    /// The load: messages sent and received per node.
    pub load: Ranking,
    /// Accusations per node, of nodes that were up and of nodes that were gone; empty if none was wrong.
    pub accusers: Ranking,
    /// The false alarms, if there were any.
    pub alarms: Option<FalseAlarms>,
    /// The in-degrees, if nodes know only some of the others.
    pub known_by: Ranking,
    /// The measures of the run; `None` for a single rumor.
    pub measures: Option<Values>,
    /// The cost of news, by start time, if nodes choose the links for it.
    pub costs: Vec<Cost>,
    /// The effect of failures; `None` until it is measured.
    pub aftermath: Option<Rc<ResilienceCurve>>,
    /// The detection times, if nodes watch each other and one of them was gone.
    pub detection: Option<Rc<Detection>>,
    /// A suspicion level, if the protocol has one.
    pub doubt: Option<Rc<SuspicionCurve>>,
    /// The prediction of theory, for a single rumor only.
    pub prediction: Option<Rc<Prediction>>,
    /// The results of other seeds.
    pub band: Option<Rc<Band>>,
}

/// The values of all charts at one instant.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Readout {
    /// The coverage, in parts per million; `None` if the run has not reached it.
    pub share: Option<u32>,
    /// The prediction of theory, 0 to 1.
    pub theory: Option<f64>,
    /// The prediction of Serf's formula, 0 to 1.
    pub serf: Option<f64>,
    /// The 5th percentile, the median and the 95th of other seeds, in parts per million.
    pub band: Option<[u32; 3]>,
    /// The bar at this instant.
    pub bar: Option<Bar>,
}

impl Curves {
    /// Returns the values of all charts at an instant.
    pub(crate) fn at(&self, instant: SimTime) -> Readout {
        let share =
            (instant <= self.now).then(|| step_at(&self.share, instant).unwrap_or_default());
        let prediction = self.prediction.as_deref();
        let theory = prediction.and_then(|prediction| match prediction.kind {
            TheoryKind::Distances => step_at(&prediction.curve, instant),
            TheoryKind::Birth | TheoryKind::Aligned => line_at(&prediction.curve, instant),
        });
        let band = self.band.as_deref().and_then(|band| {
            let last = band.points.last()?.0;
            (instant <= last).then(|| step_at(&band.points, instant))?
        });
        let bar = self
            .bars
            .iter()
            .find(|bar| bar.from <= instant && instant < bar.until);
        Readout {
            share,
            theory,
            serf: prediction.and_then(|prediction| line_at(&prediction.serf, instant)),
            band,
            bar: bar
                .or(self.bars.last().filter(|bar| bar.until == instant))
                .copied(),
        }
    }

    /// Returns these values as a sentence.
    pub(crate) fn reading(&self, instant: SimTime) -> String {
        let reading = self.at(instant);
        let share = |ppm: u32| percent(f64::from(ppm) / 1e6);
        let said = match reading.share {
            Some(ppm) => format!("{} {}", share(ppm), self.held()),
            None => "this run has not got here yet".to_owned(),
        };
        let mut text = format!("{}: {said}", seconds(instant));
        text += &self.comparisons_at(instant);
        if let Some(bar) = reading.bar {
            text.push_str(&format!(
                ". From {} to {}: {} news, {}, {} lost",
                seconds(bar.from),
                seconds(bar.until),
                bar.news,
                counted(bar.repeats, "repeat"),
                bar.lost
            ));
        }
        text.push('.');
        text
    }

    /// Returns what theory and other seeds have at an instant, in brackets after a space; empty if there is neither.
    pub(crate) fn comparisons_at(&self, instant: SimTime) -> String {
        let reading = self.at(instant);
        let share = |ppm: u32| percent(f64::from(ppm) / 1e6);
        let mut beside = Vec::new();
        if let (Some(theory), Some(prediction)) = (reading.theory, &self.prediction) {
            beside.push(format!("{} {}", prediction.kind.label(), percent(theory)));
        }
        if let Some(serf) = reading.serf {
            beside.push(format!("Serf {}", percent(serf)));
        }
        if let Some([low, median, high]) = reading.band.map(|band| band.map(share)) {
            beside.push(format!("other seeds {low} to {high}, median {median}"));
        }

        if beside.is_empty() {
            String::new()
        } else {
            format!(" ({})", beside.join("; "))
        }
    }

    /// Returns what the coverage is a share of, to end a sentence.
    pub(crate) fn held(&self) -> &'static str {
        if self.rumor.is_some() {
            "of running nodes have heard it"
        } else {
            "of all news is known"
        }
    }

    /// Returns the result in sentences, for screen readers.
    pub(crate) fn in_words(&self) -> String {
        let Some(&(last_at, last)) = self.share.last() else {
            return "Nothing has happened yet.".to_owned();
        };
        let half = self.share.iter().find(|(_, share)| *share >= 500_000);
        let half = half.map_or(String::new(), |(at, _)| {
            format!(" Half was reached at {}.", seconds(*at))
        });
        let sum = |of: fn(&Bar) -> u64| self.bars.iter().map(of).sum::<u64>();
        format!(
            "{} {}, at {}.{half} Of the messages, {} brought news, {} were repeats, and {} were not delivered.",
            percent(f64::from(last) / 1e6),
            self.held(),
            seconds(last_at),
            sum(|bar| bar.news),
            sum(|bar| bar.repeats),
            sum(|bar| bar.lost),
        )
    }

    /// Returns the coverage as comma-separated values, with a header line.
    pub(crate) fn share_csv(&self) -> String {
        let heading = [
            "time_us", "share", "theory", "serf", "seeds_5", "seeds_50", "seeds_95",
        ];
        let rows = self.instants().into_iter().map(|at| {
            let reading = self.at(at);
            let ppm = |ppm: u32| format!("{}.{:06}", ppm / 1_000_000, ppm % 1_000_000);
            let float =
                |share: Option<f64>| share.map_or(String::new(), |share| format!("{share:.6}"));
            let [low, median, high] = match reading.band {
                Some(band) => band.map(ppm),
                None => [const { String::new() }; 3],
            };
            [
                at.as_micros().to_string(),
                reading.share.map(ppm).unwrap_or_default(),
                float(reading.theory),
                float(reading.serf),
                low,
                median,
                high,
            ]
        });
        csv::table(&heading, rows)
    }

    /// Returns the instants at which the first chart changes, in order.
    fn instants(&self) -> Vec<SimTime> {
        let mut instants: Vec<SimTime> = self.share.iter().map(|(at, _)| *at).collect();
        if let Some(prediction) = &self.prediction {
            instants.extend(prediction.curve.iter().map(|(at, _)| *at));
        }
        if let Some(band) = &self.band {
            instants.extend(band.points.iter().map(|(at, _)| *at));
        }
        instants.retain(|at| (self.from..=self.until).contains(at));
        sort::sort(&mut instants);
        instants.dedup();
        instants
    }

    /// Returns the messages by outcome as comma-separated values, with a header line.
    pub(crate) fn messages_csv(&self) -> String {
        let rows = self.bars.iter().map(|bar| {
            let from = bar.from.as_micros();
            let until = bar.until.as_micros();
            [from, until, bar.news, bar.repeats, bar.lost].map(|number| number.to_string())
        });
        csv::table(&["from_us", "until_us", "news", "repeats", "lost"], rows)
    }
}

/// Returns the value of a step function at an instant.
fn step_at<T: Copy>(steps: &[(SimTime, T)], instant: SimTime) -> Option<T> {
    let after = steps.partition_point(|(at, _)| *at <= instant);
    after.checked_sub(1).map(|place| steps[place].1)
}

/// Returns the value at an instant on the line from point to point; `None` outside it.
fn line_at(points: &[(SimTime, f64)], instant: SimTime) -> Option<f64> {
    let after = points.partition_point(|(at, _)| *at <= instant);
    let before = points[after.checked_sub(1)?];
    let Some(next) = points.get(after) else {
        return (before.0 == instant).then_some(before.1);
    };
    let whole = next.0.since(before.0).as_micros().max(1) as f64;
    let along = instant.since(before.0).as_micros() as f64 / whole;
    Some(before.1 + (next.1 - before.1) * along)
}

/// Returns the period of a bar between two instants, with its name: one or several rounds if there are enough, otherwise a round number
/// of milliseconds or seconds.
pub(crate) fn stretch(from: SimTime, until: SimTime, round: Span) -> (Span, String) {
    let whole = until.since(from).as_micros();
    let round = round.as_micros().max(1);
    // At the very beginning the length is unknown; rounds are the likely choice.
    if whole == 0 || whole >= 6 * round {
        let rounds = round_step(whole.div_ceil(round * BARS_MAX).max(1));
        let words = if rounds == 1 {
            "round".to_owned()
        } else {
            format!("{rounds} rounds")
        };
        return (Span::from_micros(rounds * round), words);
    }
    let per = Span::from_micros(round_step((whole / BARS_MAX).max(1)));
    (per, per.to_string())
}

/// Divides the time from `from` to `until` into periods of length `per` that begin at its multiples, and counts the messages of each.
pub(crate) fn bars(points: &[Point], (from, until): (SimTime, SimTime), per: Span) -> Vec<Bar> {
    // The latest point before an instant has the totals up to it.
    let by = |at: SimTime| {
        let after = points.partition_point(|point| point.at <= at);
        after.checked_sub(1).map_or((0, 0, 0), |place| {
            (points[place].new, points[place].repeats, points[place].lost)
        })
    };
    // A bar starts just after its first instant, except for the first bar, which includes it.
    let mut before = if from == SimTime::ZERO {
        (0, 0, 0)
    } else {
        by(from)
    };
    let bar = |(from, until)| {
        let after = by(until);
        let bar = Bar {
            from,
            until,
            news: after.0 - before.0,
            repeats: after.1 - before.1,
            lost: after.2 - before.2,
        };
        before = after;
        bar
    };
    periods(from, until, per).map(bar).collect()
}

/// Returns the periods of a length that begin at its multiples, cut off at both ends.
fn periods(from: SimTime, until: SimTime, per: Span) -> impl Iterator<Item = (SimTime, SimTime)> {
    let first = from.as_micros();
    let last = until.as_micros();
    let per = per.as_micros().max(1);
    let count = if last > first {
        last.div_ceil(per) - first / per
    } else {
        0
    };
    (0..count).map(move |i| {
        let begins = (first / per + i) * per;
        let edge = |at: u64| SimTime::from_micros(at.clamp(first, last));
        (edge(begins), edge(begins + per))
    })
}

#[cfg(test)]
mod tests;
