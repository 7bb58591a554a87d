//! The guide through a visitor's first minute.

pub(crate) mod path;
