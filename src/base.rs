//! The base layer: time, random numbers, ratios, names and text. It knows nothing about gossip protocols.

#[macro_use]
mod renamed;

pub(crate) mod csv;
pub(crate) mod heap;
pub mod names;
pub mod order;
pub mod ppm;
pub mod quantile;
pub mod rng;
pub mod text;
pub mod time;
