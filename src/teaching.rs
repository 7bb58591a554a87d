//! Lessons, real failures, and the exercise in which a student writes a protocol.

pub(crate) mod exercise;
pub(crate) mod lesson;
pub(crate) mod trace;
