//! Failures, and the time until other nodes detected them, read from the journal, which has every change of opinion.
//!
//! A node is gone if it was killed, frozen, removed or cut off from all others, because the others cannot tell these apart. The nodes of a
//! partition are not gone. Opinions are compared with the time of the failure: a node that already suspected the other knew at once, and a
//! node that thinks it is alive again no longer knows.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::base::english::{counted, percent};
use crate::base::time::{SimTime, Span, seconds};
use crate::base::{csv, sort, stats};
use crate::message::NodeId;
use crate::protocol::SuspicionHistory;
use crate::protocol::settings::Rounds;
use crate::simulation::Simulation;
pub(crate) use crate::simulation::journal::turn::Way;
pub(crate) use absences::{Absences, Known};

pub(crate) mod absences;

/// The number of points on the theoretical curve.
const LAW_POINTS: u64 = 60;

/// Returns the probability that at least one node has detected the failure by itself, over time, if the protocol has a formula that
/// applies.
fn law(failures: &[Failure], run: &Simulation) -> Vec<(Span, f64)> {
    let law = run.choice().about_membership().noticed;
    let is_staggered = run.settings().rounds() == Rounds::Staggered;
    let (Some(law), Some(round), true) = (law, run.settings().gossip(), is_staggered) else {
        return Vec::new();
    };
    let most = failures.iter().map(|failure| failure.known.len()).max();
    let watchers = most.unwrap_or(0) as f64;
    let watched = run.members().len().saturating_sub(1) as f64;
    // After eight rounds it is practically certain.
    let points = (0..=LAW_POINTS).map(|point| {
        let rounds = point as f64 * 8.0 / LAW_POINTS as f64;
        let after = Span::from_micros(round.as_micros() * 8 * point / LAW_POINTS);
        (after, law(rounds, watchers, watched))
    });
    points.collect()
}

/// Returns the node that raised most of these false alarms, the first one if there are several, and their number.
pub(crate) fn worst_accuser(alarms: &[(SimTime, NodeId)]) -> Option<(NodeId, u64)> {
    let mut by_node: BTreeMap<NodeId, u64> = BTreeMap::new();
    for (_, by) in alarms {
        *by_node.entry(*by).or_default() += 1;
    }
    let counts = by_node.into_iter();
    counts.max_by_key(|(id, count)| (*count, std::cmp::Reverse(*id)))
}

/// A failure, with its detection times.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Failure {
    /// The node.
    pub node: NodeId,
    /// Its name.
    pub name: Rc<str>,
    /// The cause.
    pub way: Way,
    /// Its time.
    pub at: SimTime,
    /// The detection times of all nodes that watched it and were running all the time.
    pub known: Vec<Known>,
}

/// A suspicion level over time, and the failures of the suspected node.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SuspicionCurve {
    /// The name of the observer.
    pub by: Rc<str>,
    /// The name of the suspected node.
    pub about: Rc<str>,
    /// The level.
    pub doubt: SuspicionHistory,
    /// The times when the node was gone, as far as the log goes back; `None` if it still is.
    pub gone: Vec<(SimTime, Option<SimTime>)>,
}

impl SuspicionCurve {
    /// Returns the range of time with data.
    pub(crate) fn window(&self) -> (SimTime, SimTime) {
        let ends = (self.doubt.levels.first(), self.doubt.levels.last());
        let at = |end: Option<&(SimTime, f64)>| end.map_or(SimTime::ZERO, |(at, _)| *at);
        (at(ends.0), at(ends.1))
    }

    /// Returns the current state in a sentence or two.
    pub(crate) fn in_words(&self) -> String {
        let Self {
            by, about, doubt, ..
        } = self;
        let name = doubt.name;
        let threshold = doubt.threshold;
        let level = doubt.levels.last().map_or(0.0, |(_, level)| *level);
        let now = if level >= threshold {
            format!("{by} thinks {about} is dead: {name} is above {threshold}.")
        } else {
            format!(
                "{by}'s {name} for {about} is {level:.1}. At {threshold}, {by} declares it dead."
            )
        };
        match doubt.crossed.last() {
            Some(at) => format!("{now} That last happened at {}.", seconds(*at)),
            None => now,
        }
    }

    /// Returns the level as comma-separated values, with a header line.
    pub(crate) fn csv(&self) -> String {
        let levels = self.doubt.levels.iter();
        let rows = levels.map(|(at, level)| [at.as_micros().to_string(), format!("{level:.4}")]);
        csv::table(&["time_us", self.doubt.name], rows)
    }
}

/// Detection times for several failures.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Detection {
    /// The failures, in order of time.
    pub failures: Vec<Failure>,
    /// The theoretical probability that at least one node has detected a failure, by the time since; empty if there is no formula.
    pub law: Vec<(Span, f64)>,
    /// The time before which the log has nothing.
    pub blind_until: Option<SimTime>,
}

/// A stage of detection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stage {
    /// The node was suspected, or thought dead.
    Doubted,
    /// The node was thought dead.
    Dead,
}

impl Failure {
    /// Returns the detection times, in ascending order, and the number of observers.
    pub(crate) fn times(&self, stage: Stage) -> (Vec<Span>, usize) {
        times(&self.known, stage)
    }
}

fn times<'a>(known: impl IntoIterator<Item = &'a Known>, stage: Stage) -> (Vec<Span>, usize) {
    let mut all = 0;
    let known = known.into_iter().inspect(|_| all += 1);
    let mut times: Vec<Span> = known
        .filter_map(|known| match stage {
            Stage::Doubted => known.doubted,
            Stage::Dead => known.dead,
        })
        .collect();
    sort::sort(&mut times);
    (times, all)
}

/// Returns the time until this percentage of all observers knew; `None` if they did not.
pub(crate) fn by_when((times, all): &(Vec<Span>, usize), percent: usize) -> Option<Span> {
    stats::percentile(times, *all, percent)
}

impl Detection {
    /// Returns the detection times of all failures, in ascending order, and the total number of observers.
    pub(crate) fn times(&self, stage: Stage) -> (Vec<Span>, usize) {
        times(
            self.failures.iter().flat_map(|failure| &failure.known),
            stage,
        )
    }

    /// Returns whether nodes were suspected before they were thought dead; not every protocol does this.
    pub(crate) fn has_suspicion(&self) -> bool {
        let mut known = self.failures.iter().flat_map(|failure| &failure.known);
        known.any(|known| known.doubted != known.dead)
    }

    /// Returns the width of the chart: the longest detection time, with a margin.
    pub(crate) fn until(&self) -> Span {
        let longest = |stage| self.times(stage).0.pop().map_or(0, Span::as_micros);
        let last = longest(Stage::Doubted).max(longest(Stage::Dead));
        let middle = self.law.get(self.law.len() / 2);
        let law = middle.map_or(0, |(after, _)| after.as_micros());
        Span::from_micros((last + last / 10).max(law).max(1_000_000))
    }

    /// Returns the result in sentences.
    pub(crate) fn in_words(&self) -> String {
        let stages: &[(Stage, &str)] = if self.has_suspicion() {
            &[
                (Stage::Doubted, "Suspected"),
                (Stage::Dead, "Declared dead"),
            ]
        } else {
            &[(Stage::Dead, "Declared dead")]
        };
        let said = stages.iter().map(|(stage, what)| {
            let times = self.times(*stage);
            let Some(first) = times.0.first() else {
                return format!("{what} by nobody yet.");
            };
            let parts = [(50, "half"), (90, "90%"), (100, "all")];
            let parts = parts
                .into_iter()
                .filter_map(|(at, who)| Some((who, by_when(&times, at)?)));
            let mut parts: Vec<(&str, Span)> =
                [("the first", *first)].into_iter().chain(parts).collect();
            // If several are equal, only the largest share is mentioned.
            parts.reverse();
            parts.dedup_by_key(|(_, after)| *after);
            let parts = parts
                .iter()
                .rev()
                .map(|(who, after)| format!("by {who} after {}", span(*after)));
            let parts: Vec<String> = parts.collect();
            let share = times.0.len() as f64 / times.1.max(1) as f64;
            let so_far = if times.0.len() < times.1 {
                format!("; so far by {}", percent(share))
            } else {
                String::new()
            };
            format!("{what} {}{so_far}.", parts.join(", "))
        });
        let said: Vec<String> = said.collect();
        let gone = match self.failures.as_slice() {
            [one] => format!(
                "{} was {} at {}.",
                one.name,
                one.way.label(),
                seconds(one.at)
            ),
            all => format!("{} were gone.", counted(all.len() as u64, "node")),
        };
        format!("{gone} {}", said.join(" "))
    }

    /// Returns the detection times as comma-separated values, with a header line.
    pub(crate) fn csv(&self) -> String {
        let heading = [
            "gone",
            "way",
            "at_us",
            "port_of_who_knew",
            "doubted_after_us",
            "dead_after_us",
        ];
        let cell =
            |after: Option<Span>| after.map_or(String::new(), |it| it.as_micros().to_string());
        let rows = self.failures.iter().flat_map(|failure| {
            failure.known.iter().map(|known| {
                [
                    failure.name.to_string(),
                    failure.way.label().to_owned(),
                    failure.at.as_micros().to_string(),
                    known.by.port().unwrap_or_default().to_string(),
                    cell(known.doubted),
                    cell(known.dead),
                ]
            })
        });
        csv::table(&heading, rows)
    }
}

/// Formats a time span like the instants in the charts.
pub(crate) fn span(span: Span) -> String {
    seconds(SimTime::ZERO + span)
}

#[cfg(test)]
mod tests;
