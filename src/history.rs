//! The time machine: the user's session, its runs with their forks and undo, and playback.

pub(crate) mod log_replay;
pub(crate) mod playback;
pub(crate) mod rumor_replay;
pub(crate) mod runs;
pub(crate) mod session;
pub(crate) mod timeline;
