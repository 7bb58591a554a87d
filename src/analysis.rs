//! What a run shows: a sentence for each event, the reasons why a node knows something, the spread of a rumor, failure detection, measures
//! and theory. Pure functions of a run.

pub(crate) mod book_trace;
pub(crate) mod caption;
pub(crate) mod card_log;
pub(crate) mod curves;
pub(crate) mod detection;
pub(crate) mod diagnosis;
pub(crate) mod exchange;
pub(crate) mod film;
pub(crate) mod highlight;
pub(crate) mod joining;
pub(crate) mod lanes;
pub(crate) mod measures;
pub(crate) mod narration;
pub(crate) mod news;
pub(crate) mod notices;
pub(crate) mod prediction;
pub(crate) mod question;
mod random_calls;
pub(crate) mod rumor_metrics;
pub(crate) mod snapshot;
pub(crate) mod spread;
pub(crate) mod standing;
pub(crate) mod theory;
pub(crate) mod why;
