//! The time controls.

pub(crate) mod meter;
pub(crate) mod playback;
pub(crate) mod timeline;
