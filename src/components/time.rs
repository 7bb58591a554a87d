//! The time controls, and two runs side by side.

pub(crate) mod comparison;
pub(crate) mod playback;
pub(crate) mod timeline;
