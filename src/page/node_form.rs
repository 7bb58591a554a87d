//! The form for a new node.

pub(crate) mod form;
