//! The base layer: time, random numbers, ratios, names and text. It knows nothing about gossip protocols.

pub(crate) mod axis;
pub(crate) mod comment;
pub(crate) mod csv;
pub(crate) mod encoding;
pub(crate) mod english;
pub(crate) mod heap;
pub(crate) mod names;
pub(crate) mod quantile;
pub(crate) mod ratio;
pub(crate) mod rng;
pub(crate) mod sort;
pub(crate) mod stats;
pub(crate) mod text;
pub(crate) mod time;
pub(crate) mod time_slice;
