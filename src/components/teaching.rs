//! Lessons, real failures, and the panel for writing a protocol.

mod figure;
mod hands;
pub(crate) mod learn;
pub(crate) mod lesson;
mod text;
mod thumbnail;
mod worksheet;
pub(crate) mod writing;
