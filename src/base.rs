//! The base layer: time, random numbers, ratios, names and text. It knows nothing about gossip protocols.

pub(crate) mod comment;
pub(crate) mod csv;
pub(crate) mod encoding;
pub(crate) mod english;
pub(crate) mod heap;
pub mod names;
pub mod quantile;
pub(crate) mod ratio;
pub mod rng;
pub(crate) mod sort;
pub(crate) mod stats;
pub mod text;
pub mod time;
pub(crate) mod time_slice;

pub use crate::compat::renamed::base::*;
