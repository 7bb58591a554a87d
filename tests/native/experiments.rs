//! Tests of the experiments.

mod bugs;
mod papers;
