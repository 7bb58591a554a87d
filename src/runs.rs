//! Runs as a whole: reading and storing them, playing and rewinding them, and repeating them in trials and jobs.

pub(crate) mod graph;
pub(crate) mod history;
pub(crate) mod job;
pub(crate) mod link;
pub(crate) mod loader;
pub(crate) mod log_replay;
pub(crate) mod playback;
pub(crate) mod room;
pub(crate) mod rumor_replay;
pub(crate) mod scenario;
pub(crate) mod scheduled_run;
pub(crate) mod session;
#[cfg_attr(not(test), allow(dead_code, reason = "only the page offers protocols"))]
pub(crate) mod showcase;
pub(crate) mod storage;
pub(crate) mod timeline;
pub(crate) mod trial;
