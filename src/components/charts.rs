//! The views beside the room: knowledge matrix, space-time diagram, curves and infection tree.

mod bill;
pub(crate) mod curves;
mod frame;
pub(crate) mod infection_tree;
pub(crate) mod lanes;
pub(crate) mod matrix;
pub(crate) mod measure_table;
