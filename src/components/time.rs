//! The time controls, and the view *What if*.

pub(crate) mod playback;
pub(crate) mod timeline;
pub(crate) mod what_if;
