//! Lessons, real failures, and the exercise in which a student writes a protocol.

mod arrow;
pub(crate) mod exercise;
pub(crate) mod homework;
pub(crate) mod lesson;
pub(crate) mod trace;
