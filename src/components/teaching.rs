//! Lessons, real failures, and the panel for writing a protocol.

pub(crate) mod learn;
pub(crate) mod lesson;
pub(crate) mod writing;
