//! The sentence with which a sweep ends.

use super::{Gauge, GridPoint, SAFE, SweepJob};
use crate::analysis::measures::MeasureId;
use crate::base::english::{counted, percent};
use crate::base::time::{SimTime, tenths};
use crate::command::Command;
use crate::runs::scheduled_run::ScenarioAction;

/// The ratio of two medians below which they count as about the same.
const ALIKE: f64 = 1.2;

/// The median of a measure at a point of the grid.
#[derive(Clone, Copy)]
struct Median {
    point: u64,
    value: f64,
}

/// The lowest and the highest median of a measure.
struct Extremes {
    lowest: Median,
    highest: Median,
}

impl Extremes {
    fn are_alike(&self) -> bool {
        self.highest.value <= self.lowest.value * ALIKE
    }
}

/// Returns whether nearly all runs of a point converged.
fn is_reliable(point: &GridPoint) -> bool {
    point.runs > 0 && point.share().0 >= SAFE
}

impl SweepJob {
    /// Returns what the results say about the quantity on display; `None` until all runs are done, or if none of them counts.
    pub(crate) fn conclusion(&self, shown: Gauge) -> Option<String> {
        let (done, all) = self.progress();
        if done < all {
            return None;
        }
        match shown {
            // Nearly every room converges in ten minutes, so the share alone says little.
            Gauge::Share | Gauge::TIME => self.on_agreement(),
            measure @ Gauge::Measure(_) => self.on_measure(measure),
        }
    }

    /// Says how long agreement takes and what it costs where it is reliable, and where it is not.
    fn on_agreement(&self) -> Option<String> {
        let Some(times) = self.extremes(Gauge::TIME, is_reliable) else {
            return Some(self.faults.added_to(&self.on_failure()?));
        };
        let cost = |time: Median| {
            let point = &self.points()[time.point as usize];
            let messages = point
                .percentile(MeasureId::MessagesToAgree as usize, 50)
                .unwrap_or_default();
            format!(
                "{} and {}",
                Gauge::TIME.write(time.value),
                counted(messages, "message")
            )
        };
        let fastest = times.lowest;
        let slowest = times.highest;
        let best = format!(
            "Counted from {}, agreement typically takes {} with {}",
            self.last_change(),
            cost(fastest),
            self.grid.called(fastest.point)
        );
        let worst = if fastest.point == slowest.point {
            String::new()
        } else if times.are_alike() {
            ", and about as long wherever else it is reliable".to_owned()
        } else {
            format!(
                ", but {} with {}",
                cost(slowest),
                self.grid.called(slowest.point)
            )
        };
        let unreliable = self
            .unreliable()
            .map(|settings| format!("; it is not reliable with {settings}"));
        Some(format!("{best}{worst}{}.", unreliable.unwrap_or_default()))
    }

    /// Names the change from which the runs of the reliable points are counted.
    fn last_change(&self) -> String {
        let reliable = self.points().iter().filter(|point| is_reliable(point));
        let times = reliable.flat_map(|point| &point.values[MeasureId::LastChange as usize]);
        let [first, last] = [times.clone().min(), times.max()]
            .map(|at| SimTime::from_micros(at.copied().unwrap_or(0)));
        if last == SimTime::ZERO {
            return "the start".to_owned();
        }
        if first != last {
            return format!(
                "the last change of each run (between {} and {})",
                tenths(first),
                tenths(last)
            );
        }

        let mut steps = self
            .grid
            .script
            .steps
            .iter()
            .rev()
            .filter(|step| step.at.is_some_and(|moment| moment.at == last));
        let deed = steps.find_map(|step| match &step.action {
            ScenarioAction::Do(command)
                if command.starts_afresh() || matches!(command, Command::Book { .. }) =>
            {
                Some(format!(" you {}", command.past_tense()))
            }
            _ => None,
        });
        format!(
            "the last change (at {}{})",
            tenths(last),
            deed.unwrap_or_default()
        )
    }

    /// Says how close the best point comes, if none is reliable.
    fn on_failure(&self) -> Option<String> {
        let counted = self
            .points()
            .iter()
            .zip(0..)
            .filter(|(point, _)| point.runs > 0);
        let (best, at) = counted.max_by(|(a, _), (b, _)| a.share().0.total_cmp(&b.share().0))?;
        Some(if best.agreed() == 0 {
            "No run reached agreement, with any of these settings.".to_owned()
        } else {
            let share = percent(best.share().0);
            let called = self.grid.called(at);
            format!(
                "None of these settings reaches agreement reliably: at best {share} of the runs do, with {called}."
            )
        })
    }

    /// Says where a measure is lowest and highest.
    fn on_measure(&self, measure: Gauge) -> Option<String> {
        let extremes = self.extremes(measure, |_| true)?;
        let name = measure.about().0;
        let Extremes { lowest, highest } = &extremes;
        let name = if measure == Gauge::MESSAGES && self.points().iter().any(is_reliable) {
            format!("Messages from {} to agreement", self.last_change())
        } else {
            name.to_owned()
        };
        let low = measure.write(lowest.value);
        let high = measure.write(highest.value);
        Some(if low == high {
            format!("{name}: typically {low}, with all of these settings that have a value.")
        } else {
            let low_at = self.grid.called(lowest.point);
            let high_at = self.grid.called(highest.point);
            format!("{name}: typically from {low} with {low_at}, to {high} with {high_at}.")
        })
    }

    /// Returns the extremes of a measure among some points; `None` if none of them has a value.
    fn extremes(&self, measure: Gauge, is_wanted: fn(&GridPoint) -> bool) -> Option<Extremes> {
        let wanted = self
            .points()
            .iter()
            .zip(0..)
            .filter(|(results, _)| is_wanted(results));
        let medians = wanted.filter_map(|(results, point)| {
            Some(Median {
                point,
                value: measure.of(results)?[0],
            })
        });
        let by_value = |a: &Median, b: &Median| a.value.total_cmp(&b.value);
        Some(Extremes {
            lowest: medians.clone().min_by(by_value)?,
            highest: medians.max_by(by_value)?,
        })
    }

    /// Names the points at which too few runs converged: by a value that all of them and no others have, or else by their number.
    fn unreliable(&self) -> Option<String> {
        let all = 0..self.points().len() as u64;
        let fails = |at: &u64| {
            let point = &self.points()[*at as usize];
            point.runs > 0 && !is_reliable(point)
        };
        let failing: Vec<u64> = all.clone().filter(fails).collect();
        let first = *failing.first()?;
        let axes = self
            .grid
            .sweep()
            .axes
            .iter()
            .zip(self.grid.values(first))
            .enumerate();
        let mut causes = axes.filter(|(place, (_, value))| {
            let having = all
                .clone()
                .filter(|at| self.grid.values(*at).nth(*place) == Some(value));
            having.eq(failing.iter().copied())
        });
        Some(match (causes.next(), failing.len()) {
            (Some((_, (axis, value))), _) => format!("{} {value}", axis.name),
            (None, 1) => self.grid.called(first),
            (None, count) => format!("{count} of the {} settings", all.end),
        })
    }
}
