//! The geometry of pictures: sizes, layouts, shapes, colours and the places of labels. It reads no simulation.

pub(crate) mod bodies;
pub(crate) mod crowd;
pub(crate) mod geometry;
pub(crate) mod labels;
pub(crate) mod layout;
pub(crate) mod people;
pub(crate) mod raster;
pub(crate) mod svg;
