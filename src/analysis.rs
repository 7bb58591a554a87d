//! What a run shows: a sentence for each event, the reasons why a node knows something, the spread of a rumor, failure detection, measures
//! and theory. Pure functions of a run.

pub(crate) mod detection;
pub(crate) mod diagnosis;
pub(crate) mod measures;
pub(crate) mod narration;
pub(crate) mod news;
pub(crate) mod prediction;
mod random_calls;
pub(crate) mod rumor_metrics;
pub(crate) mod spread;
pub(crate) mod theory;
pub(crate) mod why;
