//! The results of a sweep: what the runs at one point of the grid have in common, and whether points differ.

use super::RunResult;
use crate::analysis::measures::MeasureId;
use crate::analysis::measures::{self, Unit};
use crate::analysis::news::News;
use crate::base::stats;
use crate::base::stats::share;
use crate::command::{Command, Sweep};
use crate::protocol::Question;
use crate::runs::trial::never_rests;
use crate::simulation::Simulation;

/// The results of the runs at one point.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct GridPoint {
    /// The number of runs without a failed command.
    pub runs: u64,
    /// The number of runs with a failed command. They are not the run that the file describes, and nothing else of them is counted.
    pub refused: u64,
    /// The values of each measure, sorted.
    pub(crate) values: [Vec<u64>; measures::MEASURES.len()],
}

impl GridPoint {
    /// Adds a result.
    pub(crate) fn add(&mut self, row: &RunResult) {
        if row.values.value(MeasureId::Refused) > Some(0) {
            self.refused += 1;
            return;
        }
        self.runs += 1;
        for (all, value) in self.values.iter_mut().zip(row.values.of_table()) {
            if let Some(value) = value {
                all.insert(all.partition_point(|other| *other <= value), value);
            }
        }
    }

    /// Returns the smallest value of a measure that `percent` of the runs do not exceed.
    pub(crate) fn percentile(&self, measure: usize, percent: usize) -> Option<u64> {
        let sorted = &self.values[measure];
        stats::percentile(sorted, sorted.len(), percent)
    }

    /// Returns the number of runs that converged.
    pub(crate) fn agreed(&self) -> u64 {
        self.values[MeasureId::Agreed as usize].len() as u64
    }

    /// Returns the share of the runs that converged, and its 95% confidence interval.
    pub(crate) fn share(&self) -> (f64, [f64; 2]) {
        share(self.agreed(), self.runs)
    }
}

/// A test of whether the points of a grid differ in their share of converged runs.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Contrast {
    /// The number of points, and below it the numbers of their runs and converged runs.
    points: u64,
    runs: u64,
    agreed: u64,
    /// The highest lower bound and the lowest upper bound of the confidence intervals.
    ends: Option<[f64; 2]>,
}

impl Contrast {
    /// Adds a point by its numbers of converged and of all runs.
    pub(crate) fn add(&mut self, agreed: u64, runs: u64) {
        if runs == 0 {
            return;
        }
        let (_, [low, high]) = share(agreed, runs);
        let [lowest, highest] = self.ends.unwrap_or([low, high]);
        self.ends = Some([lowest.max(low), highest.min(high)]);
        self.points += 1;
        self.runs += runs;
        self.agreed += agreed;
    }

    /// Returns whether there were runs, and none converged.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn has_only_failures(&self) -> bool {
        self.runs > 0 && self.agreed == 0
    }

    /// Says that the points do not differ, if that is so, as a sentence without a full stop.
    pub(crate) fn why_none(&self, sweep: &Sweep) -> Option<String> {
        let is_separated = self.ends.is_none_or(|[low, high]| low > high);
        if is_separated || self.points < 2 {
            return None;
        }
        let names: Vec<&str> = sweep.axes.iter().map(|axis| axis.name).collect();
        let names = names.join(" and ");
        let how_many = match self.agreed {
            0 => "no run",
            agreed if agreed == self.runs => "every run",
            _ => {
                return Some(format!(
                    "the share of runs that converged does not separate these values of {names}: \
                     the differences may be chance; try more seeds"
                ));
            }
        };
        let but = if self.agreed == 0 {
            ", but not the rates: they depend on when a run was given up"
        } else {
            ""
        };
        Some(format!(
            "{how_many} converged, with any value of {names}, so convergence does not separate these settings: \
             it only tells whether all nodes know all books; compare the other measures{but}"
        ))
    }
}

/// A quantity of the points of a sweep that can be displayed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Gauge {
    /// The share of the runs that converged.
    Share,
    /// A measure, by its place in [`MEASURES`](measures::MEASURES).
    Measure(usize),
}

impl Gauge {
    /// The time from the last change until everyone agreed.
    pub(crate) const TIME: Self = Self::Measure(MeasureId::TimeToAgree as usize);
    /// The messages in that time.
    pub(crate) const MESSAGES: Self = Self::Measure(MeasureId::MessagesToAgree as usize);

    /// The measures that only some rooms have.
    pub(crate) const OF_SOME_ROOMS: [Self; 4] = [
        Self::Measure(MeasureId::Heard as usize),
        Self::Measure(MeasureId::GuessError as usize),
        Self::Measure(MeasureId::Connected as usize),
        Self::Measure(MeasureId::DegreeSpread as usize),
    ];

    /// Returns the gauge of what a room is about.
    pub(crate) fn own(room: &Simulation) -> Self {
        let has = |is_wanted: fn(&Command) -> bool| {
            room.commands()
                .iter()
                .any(|given| is_wanted(&given.command))
        };
        let measure = if room.news_question() == Question::Average {
            MeasureId::GuessError
        } else if room.detects_failures()
            && has(|command| matches!(command, Command::Kill(_) | Command::Freeze(_)))
        {
            MeasureId::AllDetected
        } else if News::last_changed(room).is_some() && !never_rests(room) {
            // Where nodes stop telling, one book that falls short keeps the whole room from agreeing.
            MeasureId::Heard
        } else if room.choice().about_membership().has_partial_views() {
            MeasureId::Connected
        } else {
            return Self::Share;
        };
        Self::Measure(measure as usize)
    }

    /// Returns whether a room that is about it has to run on after its nodes agree on the books.
    pub(crate) fn needs_rounds(self) -> bool {
        let measures = [
            MeasureId::GuessError,
            MeasureId::AllDetected,
            MeasureId::Connected,
        ];
        measures
            .map(|id| Self::Measure(id as usize))
            .contains(&self)
    }

    /// Returns its name and its description.
    pub(crate) fn about(self) -> (&'static str, &'static str) {
        match self {
            Self::Share => (
                "Runs that converged",
                "the share of the runs in which everyone agreed within ten minutes",
            ),
            Self::Measure(at) => (measures::MEASURES[at].label, measures::MEASURES[at].is),
        }
    }

    /// Returns three numbers of a point in ascending order: for the share, its confidence interval and the share
    /// between; for a measure, the values that 50%, 90% and 99% of the runs do not exceed. Shares go from 0 to 1, and
    /// times are in seconds. Returns `None` if no run has a value.
    pub(crate) fn of(self, point: &GridPoint) -> Option<[f64; 3]> {
        match self {
            Self::Share => {
                let (share, [least, most]) = point.share();
                (point.runs > 0).then_some([least, share, most])
            }
            Self::Measure(at) => {
                let [half, most, nearly] =
                    [50, 90, 99].map(|percent| point.percentile(at, percent));
                Some([half?, most?, nearly?].map(|value| value as f64 / self.unit().1))
            }
        }
    }

    /// Returns the lower edge of a chart's band, its line and its upper edge. The line is the share or the median.
    pub(crate) fn drawn(self, point: &GridPoint) -> Option<[f64; 3]> {
        let [first, second, third] = self.of(point)?;
        Some(match self {
            Self::Share => [first, second, third],
            Self::Measure(_) => [first, first, third],
        })
    }

    /// Formats such a number.
    pub(crate) fn write(self, number: f64) -> String {
        let (unit, parts) = self.unit();
        unit.write((number * parts).round() as u64)
    }

    /// Returns its unit, and the stored value of one.
    fn unit(self) -> (Unit, f64) {
        let unit = match self {
            Self::Share => Unit::Share,
            Self::Measure(at) => measures::MEASURES[at].unit,
        };
        (unit, if unit == Unit::Count { 1.0 } else { 1e6 })
    }
}
