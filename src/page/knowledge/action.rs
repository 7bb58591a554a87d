//! The actions of the view *Knowledge*.

use crate::page::knowledge::matrix::{RowOrder, Topic};

/// An action on the view *Knowledge*.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum KnowledgeAction {
    /// Orders the rows of the matrix.
    Order(RowOrder),
    /// Sets the topic of the matrix.
    Topic(Topic),
}
