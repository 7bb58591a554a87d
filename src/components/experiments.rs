//! The place Experiments, and the dialogs of the experiments.

pub(crate) mod crowd;
pub(crate) mod overview;
pub(crate) mod papers;
pub(crate) mod protocol_comparison;
pub(crate) mod sweep;
