//! The place Experiments, and the pages of the experiments.

pub(crate) mod crowd;
pub(crate) mod overview;
pub(crate) mod papers;
pub(crate) mod protocol_comparison;
pub(crate) mod sweep;
