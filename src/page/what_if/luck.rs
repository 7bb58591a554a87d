//! Whether the result was luck: the runs with other seeds as a chart of dots, and as a sentence.

use super::answer::{error, rate};
use crate::analysis::measures::own::Focus;
use crate::analysis::snapshot::bytes;
use crate::base::english::{capital, counted, grouped};
use crate::base::sort;
use crate::base::time::{Span, elapsed};
use crate::experiments::what_if::{Cost, Finding, Reading, SeedSeries};
use crate::page::what_if::action::Axis;

/// A pair of runs is unusual if its difference is that many times the typical one, or that many times less.
const UNUSUAL_RATIO: f64 = 2.0;
/// The difference between the numbers of seeds that leave nodes out, from which it is mentioned, and from which it matters more than the
/// time. It also does if half the seeds of either room leave nodes out.
const SHORTFALLS_MENTIONED: usize = 3;
const SHORTFALLS_DECISIVE: usize = 6;

impl Axis {
    fn all(focus: Focus) -> &'static [Self] {
        match focus {
            Focus::Book(_) | Focus::Agreement => {
                &[Self::Reached, Self::Time, Self::Messages, Self::Bytes]
            }
            Focus::Crash(_) => &[
                Self::Reached,
                Self::Time,
                Self::FalseVerdicts,
                Self::Messages,
                Self::Bytes,
            ],
            Focus::Guesses => &[Self::Error, Self::Time, Self::Messages, Self::Bytes],
            Focus::Peers => &[Self::Reached, Self::Spread, Self::Messages, Self::Bytes],
        }
    }

    fn label(self, focus: Focus) -> &'static str {
        match (self, focus) {
            (Self::Reached, Focus::Book(_)) => "Heard",
            (Self::Reached, Focus::Crash(_)) => "Noticed",
            (Self::Reached, Focus::Peers) => "Connected",
            (Self::Reached, _) => "Caught up",
            (Self::Error, _) => "Error",
            (Self::Time, _) => "Time",
            (Self::FalseVerdicts, _) => "False verdicts",
            (Self::Spread, _) => "Degrees",
            (Self::Messages, _) => "Messages",
            (Self::Bytes, _) => "Bytes",
        }
    }
}

/// The runs of a chart.
pub(crate) struct Runs<'a> {
    pub focus: Focus,
    pub pair: &'a [Reading; 2],
    pub series: &'a SeedSeries,
    /// The columns of the two rooms.
    pub columns: [usize; 2],
}

/// A chart with a column for each value of the question.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct DotChart {
    pub title: String,
    /// The axes to choose from, with their labels, and the chosen one.
    pub axes: Vec<(Axis, &'static str)>,
    pub axis: Axis,
    /// Each column after its label.
    pub columns: Vec<(String, Vec<Dot>)>,
    /// The column and the height of the visitor's room and of the changed one.
    pub marked: [Option<(usize, f64)>; 2],
    /// The number of runs without a dot.
    pub uncounted: usize,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Dot {
    /// The number of its run in the series.
    pub piece: u64,
    /// Infinite if not all nodes got there.
    pub height: f64,
    pub words: String,
}

/// An axis with the unit that suits all runs on it.
#[derive(Clone, Copy)]
struct Scale {
    axis: Axis,
    /// The rooms differ in size, so that counts of nodes are percentages.
    is_share: bool,
    /// All rooms go on talking, so that traffic is a rate. Otherwise it is the total until a room has settled.
    is_rate: bool,
}

impl Scale {
    fn value(self, reading: &Reading) -> Option<f64> {
        let Reading::Measured(finding, cost) = reading else {
            return None;
        };
        let traffic = |count: u64| {
            if self.is_rate {
                cost.per_second(count)
            } else {
                Some(count as f64)
            }
        };
        match self.axis {
            Axis::Reached if self.is_share => {
                Some(100.0 * finding.reached as f64 / finding.of as f64)
            }
            Axis::Reached => Some(finding.reached as f64),
            Axis::Error => Some(finding.error_ppm? as f64 / 1e4),
            Axis::Time => Some(finding.time.map_or(f64::INFINITY, Span::as_secs_f64)),
            Axis::FalseVerdicts => Some(finding.false_verdicts as f64),
            Axis::Spread => Some(finding.overlay?.spread() as f64),
            Axis::Messages => traffic(cost.messages),
            Axis::Bytes => traffic(cost.bytes?),
        }
    }

    fn write(self, value: f64) -> String {
        match self.axis {
            Axis::Reached if self.is_share => format!("{}%", value.floor()),
            Axis::Error => error(value),
            Axis::Time if value.is_infinite() => "no end".to_owned(),
            Axis::Time => elapsed(Span::from_micros((value * 1e6).round() as u64)),
            Axis::Messages if self.is_rate => rate(value),
            Axis::Bytes => bytes(value.round() as u64),
            _ => grouped(value.round() as u64),
        }
    }

    fn title(self, focus: Focus) -> String {
        let period = if self.is_rate {
            "a second"
        } else {
            "until it has settled"
        };
        match self.axis {
            Axis::Reached if self.is_share => format!("{}, in percent", self.axis.label(focus)),
            Axis::Reached => format!(
                "Nodes that {}",
                match focus {
                    Focus::Book(_) => "heard",
                    Focus::Crash(_) => "noticed",
                    Focus::Peers => "stay connected",
                    _ => "caught up",
                }
            ),
            Axis::Error => "Error of the worst guess, in percent".to_owned(),
            Axis::Time => format!(
                "Seconds until all {}",
                match focus {
                    Focus::Book(_) => "have heard",
                    Focus::Crash(_) => "have noticed",
                    Focus::Guesses => "are within 1%",
                    Focus::Agreement | Focus::Peers => "agree",
                }
            ),
            Axis::FalseVerdicts => "Running nodes declared dead".to_owned(),
            Axis::Spread => "Highest minus lowest in-degree".to_owned(),
            Axis::Messages => format!("Messages {period}"),
            Axis::Bytes => format!("Bytes {period}"),
        }
    }
}

impl Runs<'_> {
    fn measured(&self) -> impl Iterator<Item = (&Finding, &Cost)> {
        let series = (0..self.series.plans.len()).flat_map(|column| self.series.readings(column));
        let all = self.pair.iter().chain(series.map(|(_, reading)| reading));
        all.filter_map(|reading| match reading {
            Reading::Measured(finding, cost) => Some((finding, cost)),
            _ => None,
        })
    }

    fn scale(&self, axis: Axis) -> Scale {
        let size = self.measured().next().map(|(finding, _)| finding.of);
        Scale {
            axis,
            is_share: self.measured().any(|(finding, _)| Some(finding.of) != size),
            is_rate: self.measured().all(|(_, cost)| cost.over.is_some()),
        }
    }

    /// Returns the axis of the headline.
    fn main_axis(&self) -> Axis {
        let is_complete = |reading: &Reading| matches!(reading, Reading::Measured(finding, _) if finding.missing() == 0);
        match (self.focus, self.pair.iter().all(is_complete)) {
            (Focus::Peers, true) => Axis::Spread,
            (_, true) => Axis::Time,
            (Focus::Guesses, false) => Axis::Error,
            (_, false) => Axis::Reached,
        }
    }

    /// Returns the chart on the `wanted` axis, or else on that of the headline.
    pub(crate) fn chart(&self, labels: &[String], wanted: Option<Axis>) -> DotChart {
        let has_bytes = self.measured().all(|(_, cost)| cost.bytes.is_some());
        let axes = Axis::all(self.focus)
            .iter()
            .filter(|axis| has_bytes || **axis != Axis::Bytes);
        let axes = Vec::from_iter(axes.map(|axis| (*axis, axis.label(self.focus))));
        let axis = wanted
            .filter(|wanted| axes.iter().any(|(axis, _)| axis == wanted))
            .unwrap_or(self.main_axis());
        let scale = self.scale(axis);

        let columns = Vec::from_iter(labels.iter().enumerate().map(|(column, label)| {
            let dots = self.series.readings(column).filter_map(|(piece, reading)| {
                let height = scale.value(reading)?;
                Some(Dot {
                    piece,
                    height,
                    words: scale.write(height),
                })
            });
            (label.clone(), Vec::from_iter(dots))
        }));
        let dot_count: usize = columns.iter().map(|(_, dots)| dots.len()).sum();
        DotChart {
            title: scale.title(self.focus),
            marked: [0, 1].map(|side| Some((self.columns[side], scale.value(&self.pair[side])?))),
            uncounted: self.series.progress().0 as usize - dot_count,
            axes,
            axis,
            columns,
        }
    }

    /// Returns the sorted values of the other seeds in both rooms.
    fn values(&self, scale: Scale) -> [Vec<f64>; 2] {
        self.columns.map(|column| {
            let mut values = Vec::from_iter(
                self.series
                    .readings(column)
                    .filter_map(|(_, reading)| scale.value(reading)),
            );
            sort::sort_by(&mut values, f64::total_cmp);
            values
        })
    }

    /// Says what other seeds give, and whether the pair is unusual; `None` until they have all run.
    pub(crate) fn verdict(&self) -> Option<String> {
        let (done, all) = self.series.progress();
        if done < all {
            return None;
        }
        if all == 0 {
            return Some(
                "This room takes too long to repeat with other seeds, so that may be luck."
                    .to_owned(),
            );
        }
        let scale = self.scale(self.main_axis());
        let series = self.values(scale);
        if series
            .iter()
            .any(|values| 2 * values.len() as u64 <= self.series.seeds)
        {
            return Some("Most runs with other seeds have no result, so they cannot tell whether that was luck.".to_owned());
        }

        let pair = [scale.value(&self.pair[0])?, scale.value(&self.pair[1])?];
        let mut sentences = match scale.axis {
            Axis::Spread => self.overlays(&series),
            _ => self.results(scale, pair, series),
        };
        sentences.extend(self.false_verdicts());
        Some(sentences.join(" "))
    }

    /// Sets the pair among the other seeds. Runs that never end have no time, so they are counted apart.
    fn results(&self, scale: Scale, pair: [f64; 2], series: [Vec<f64>; 2]) -> Vec<String> {
        let endless = series
            .each_ref()
            .map(|values| values.iter().filter(|value| value.is_infinite()).count());
        let ended = series
            .map(|values| Vec::from_iter(values.into_iter().filter(|value| value.is_finite())));
        let gap = endless[0].abs_diff(endless[1]);
        let is_often_endless = endless
            .iter()
            .any(|count| 2 * *count as u64 >= self.series.seeds);
        if gap < SHORTFALLS_DECISIVE && !is_often_endless {
            let luck = self.luck(scale, pair, &ended);
            let shortfalls =
                (gap >= SHORTFALLS_MENTIONED).then(|| capital(&self.shortfalls(endless, "them")));
            return [luck].into_iter().chain(shortfalls).collect();
        }

        let is_worse_and_slower = gap >= SHORTFALLS_DECISIVE
            && pair[0] != pair[1]
            && (endless[1] > endless[0]) == (pair[1] > pair[0]);
        let lead = if is_worse_and_slower {
            "The difference is often larger"
        } else {
            "This pair of runs misleads"
        };
        let mut sentences = vec![format!(
            "{lead}: {}",
            self.shortfalls(endless, &counted(self.series.seeds, "other seed"))
        )];
        if ended.iter().all(|times| !times.is_empty()) {
            let [own, other] = ended.map(|times| scale.write(median(&times)));
            sentences.push(format!("The rest typically take {other}, against {own}."));
        }
        sentences
    }

    /// Says in how many of the `seeds` the two rooms do not get there.
    fn shortfalls(&self, [own, other]: [usize; 2], seeds: &str) -> String {
        let what = match self.focus {
            Focus::Book(_) | Focus::Agreement => "somebody is left out",
            Focus::Crash(_) => "somebody misses the failure",
            Focus::Guesses => "a guess stays more than 1% off",
            Focus::Peers => "the room falls apart",
        };
        format!("with the change, {what} in {other} of {seeds}; without it, in {own}.")
    }

    /// Says whether overlays hold together with other seeds too, and whether their degrees are as even.
    fn overlays(&self, spreads: &[Vec<f64>; 2]) -> Vec<String> {
        let is_split = |(_, reading): &(u64, &Reading)| matches!(reading, Reading::Measured(finding, _) if finding.missing() > 0);
        let splits = self
            .columns
            .map(|column| self.series.readings(column).filter(is_split).count());
        let seeds = counted(self.series.seeds, "other seed");
        let mut sentences = vec![match splits {
            [0, 0] => format!("Both rooms stay connected with {seeds} too."),
            _ => capital(&self.shortfalls(splits, &seeds)),
        }];

        let wins = share_of_wins(&spreads[1], &spreads[0]);
        if self.is_clear(wins) {
            let way = if wins > 0.5 { "less" } else { "more" };
            sentences.push(format!(
                "With the change, the nodes are known {way} evenly."
            ));
        }
        sentences
    }

    fn luck(&self, scale: Scale, pair: [f64; 2], series: &[Vec<f64>; 2]) -> String {
        let medians = series.each_ref().map(|values| median(values));
        let [own, other] = medians.map(|median| scale.write(median));
        let typical = match scale.axis {
            Axis::Reached if self.focus == Focus::Peers => format!("a largest group of {other}"),
            Axis::Reached => format!("{other} {}", scale.axis.label(self.focus).to_lowercase()),
            _ => other.clone(),
        };
        let seeds = counted(self.series.seeds, "other seed");
        let differs = scale.write(pair[0]) != scale.write(pair[1]);

        let wins = share_of_wins(&series[1], &series[0]);
        if !self.is_clear(wins) {
            let luck = if differs { "That may be luck: " } else { "" };
            let what = if scale.axis == Axis::Time {
                " in time"
            } else {
                ""
            };
            return format!(
                "{luck}{seeds} show no clear difference{what}, typically {typical} against {own}."
            );
        }

        let ratio = (pair[1] - pair[0]) / (medians[1] - medians[0]);
        let has_usual_size =
            !ratio.is_finite() || (1.0 / UNUSUAL_RATIO..=UNUSUAL_RATIO).contains(&ratio);
        let lead = if !differs || (pair[1] > pair[0]) != (wins > 0.5) {
            "This pair of runs misleads"
        } else if has_usual_size {
            "That is no luck"
        } else if ratio < 1.0 {
            "The difference is usually larger"
        } else {
            "The difference is usually smaller"
        };
        if own == other {
            let way = if wins > 0.5 { "more" } else { "less" };
            format!(
                "{lead}: {seeds} typically give {typical} in both, but often {way} after the change."
            )
        } else {
            format!("{lead}: {seeds} typically give {typical} instead of {own}.")
        }
    }

    /// Returns whether chance gives one of two series such a share of wins less than once in twenty times (Mann-Whitney).
    fn is_clear(&self, share_of_wins: f64) -> bool {
        let seeds = self.series.seeds as f64;
        let clear_percent = (196.0 * ((2.0 * seeds + 1.0) / 12.0).sqrt() / seeds).floor();
        (share_of_wins - 0.5).abs() * 100.0 >= clear_percent
    }

    fn false_verdicts(&self) -> Option<String> {
        let scale = self.scale(Axis::FalseVerdicts);
        let series = self.values(scale);
        let [own, other] = series.each_ref().map(|values| scale.write(median(values)));
        let is_news = matches!(self.focus, Focus::Crash(_))
            && own != other
            && self.is_clear(share_of_wins(&series[1], &series[0]));
        is_news.then(|| {
            format!("Their typical number of false verdicts is {other}, instead of {own}.")
        })
    }
}

fn median(sorted: &[f64]) -> f64 {
    sorted[sorted.len() / 2]
}

/// Returns the share of all pairs in which the value from `ours` is higher. A tie counts half.
fn share_of_wins(ours: &[f64], theirs: &[f64]) -> f64 {
    let pairs = ours
        .iter()
        .flat_map(|our| theirs.iter().map(move |their| our.total_cmp(their)));
    let halves: i32 = pairs.map(|order| order as i32 + 1).sum();
    f64::from(halves) / (2 * ours.len() * theirs.len()) as f64
}
