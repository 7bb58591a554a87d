//! Data from other runs, for the charts: the band of other seeds, the curve of a second run, and the effects of failures.

use crate::analysis::theory;
use crate::base::time::SimTime;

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
