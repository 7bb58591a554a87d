//! Lessons, real failures, and the panel for writing a protocol.

pub(crate) mod failures;
pub(crate) mod lesson;
pub(crate) mod writing;
