//! Runs as files, links and stored data: reading and writing them, and playing their timetables.

pub(crate) mod file;
pub(crate) mod link;
pub(crate) mod loader;
pub(crate) mod room;
pub(crate) mod scheduled_run;
pub(crate) mod storage;
