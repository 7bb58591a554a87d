//! The time controls, and two runs side by side.

pub(crate) mod comparison;
pub(crate) mod playback;
mod race;
pub(crate) mod timeline;
pub(crate) mod what_if;
