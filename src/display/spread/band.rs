//! Data from other runs, for the charts: the band of other seeds, the curve of a second run, and the effects of failures.

use std::rc::Rc;

use crate::analysis::theory;
use crate::base::time::SimTime;
use crate::metrics::Point;
use crate::simulation::Simulation;

/// The results of the same scenario with other seeds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Band {
    /// At each instant the 5th percentile, the median and the 95th, in parts per million.
    pub points: Vec<(SimTime, [u32; 3])>,
    /// The number of runs.
    pub runs: u32,
    /// Notes for the reader: runs that were left out, or a smaller number of runs than the default.
    pub notes: String,
}

/// The effects of failures, measured in copies of a run.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct ResilienceCurve {
    /// The time of the failures.
    pub at: SimTime,
    /// The mean number of links per node before.
    pub links: f64,
    /// The effect of each, the smallest failure first.
    pub left: Vec<ResiliencePoint>,
}

/// The effect of a failure.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct ResiliencePoint {
    /// The share of the nodes that died at once, in percent.
    pub percent: u64,
    /// The share of the survivors in the largest connected part right after it, 0 to 1.
    pub at_once: f64,
    /// The same ten rounds later.
    pub later: f64,
}

impl ResilienceCurve {
    /// Returns the theoretical value for as many random links without repair, if this share of the nodes dies.
    pub(crate) fn bound(&self, dead: f64) -> f64 {
        theory::survivors(self.links, dead)
    }
}

/// The coverage of a run over time.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct CoverageCurve {
    /// The run's name.
    pub name: String,
    /// Its coverage, in order of time; the last point may be earlier than its end.
    pub points: Rc<Vec<Point>>,
    /// The latest instant of the run.
    pub end: SimTime,
    /// Its coverage then, in parts per million.
    pub share_ppm: u32,
}

impl CoverageCurve {
    /// Returns the coverage of a run, with this name.
    #[must_use]
    pub(crate) fn of(name: &str, run: &Simulation) -> Self {
        Self {
            name: name.to_owned(),
            points: run.series().points(),
            end: run.now(),
            share_ppm: run.right_ppm(),
        }
    }

    /// Returns the coverage at an instant, 0 to 1; `None` if the run has not reached it.
    pub(crate) fn at(&self, instant: SimTime) -> Option<f64> {
        if instant > self.end {
            return None;
        }
        let after = self.points.partition_point(|point| point.at <= instant);
        let before = after.checked_sub(1).map(|at| self.points[at].coverage_ppm);
        let ppm = if instant == self.end {
            self.share_ppm
        } else {
            before.unwrap_or(0)
        };
        Some(f64::from(ppm) / 1e6)
    }
}
