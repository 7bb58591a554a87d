//! Lessons, real failures, and the exercise in which a student writes a protocol.

mod comments;
pub(crate) mod exercise;
pub(crate) mod lesson;
pub(crate) mod trace;
