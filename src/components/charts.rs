//! The views beside the room: knowledge matrix, space-time diagram, curves and infection tree.

pub(crate) mod as_table;
pub(crate) mod curves;
pub(crate) mod infection_tree;
pub(crate) mod lanes;
pub(crate) mod matrix;
pub(crate) mod measure_table;
