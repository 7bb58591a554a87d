//! The cards: each node's table of books, its peers and its log.

pub(crate) mod excerpt;
pub(crate) mod geometry;
pub(crate) mod opinion;
pub(crate) mod row_state;
pub(crate) mod short_log;
