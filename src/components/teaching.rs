//! Lessons, case studies of real failures, and the panel for writing a protocol.

mod fixes;
pub(crate) mod homework;
pub(crate) mod learn;
pub(crate) mod lesson;
pub(crate) mod plan_end;
pub(crate) mod plan_menu;
pub(crate) mod puzzle;
mod show_of_hands;
mod storage_expiry;
mod text;
mod thumbnail;
mod worksheet;
pub(crate) mod writing;
