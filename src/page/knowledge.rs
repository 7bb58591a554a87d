//! The view *Knowledge*.

pub(crate) mod matrix;
