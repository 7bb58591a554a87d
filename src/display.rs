//! View models: snapshots, captions, layouts and charts, computed from a run by pure functions and tested without a browser.
//!
//! The [snapshots](snapshot) are what the page reads. Each picture has a module that computes its content and, where it is drawn as
//! shapes, their positions.

pub(crate) mod animation;
pub(crate) mod bodies;
pub(crate) mod book_trace;
pub(crate) mod caption;
pub(crate) mod chart;
pub(crate) mod crowd;
pub(crate) mod exchange;
pub(crate) mod film;
pub(crate) mod geometry;
pub(crate) mod highlight;
pub(crate) mod joining;
pub(crate) mod knowledge;
pub(crate) mod labels;
pub(crate) mod layout;
pub(crate) mod messages;
pub(crate) mod notices;
pub(crate) mod people;
pub(crate) mod question;
pub(crate) mod raster;
pub(crate) mod snapshot;
pub(crate) mod spread;
pub(crate) mod svg;
