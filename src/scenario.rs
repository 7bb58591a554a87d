//! Runs as files, links and stored data: reading and writing them, and playing their timetables.

pub(crate) mod file;
pub(crate) mod link;
pub(crate) mod loader;
pub(crate) mod room;
pub(crate) mod scheduled_run;
#[cfg_attr(not(test), allow(dead_code, reason = "only the page offers protocols"))]
pub(crate) mod showcase;
pub(crate) mod storage;
