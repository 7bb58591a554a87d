//! Series of runs: sweeps, published results, comparisons of protocols, other seeds and the crowd.
//! Each is a [job] that any worker can compute.

pub(crate) mod crowd;
pub(crate) mod essay;
pub(crate) mod faults;
pub(crate) mod lab;
pub(crate) mod papers;
pub(crate) mod protocol_comparison;
pub(crate) mod resilience;
pub(crate) mod seeds;
pub(crate) mod sweep;
pub(crate) mod what_if;
