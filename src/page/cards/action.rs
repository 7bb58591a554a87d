//! The actions of the cards.

use crate::draw::geometry::Density;
use crate::message::NodeId;

/// An action on the cards.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum CardsAction {
    /// Sets the size of the cards; `None` chooses one that suits the room.
    Density(Option<Density>),
    /// Shows whole tables on all cards (`true`), or lets low cards shorten them.
    UnfoldTables(bool),
    /// Reports the number of full cards that fit in a large room.
    Fit(usize),
    /// Reports the indexes of the nodes whose full cards are on the screen, in a room without tiles.
    InSight(std::ops::Range<usize>),
    /// Reports the new title in the field on a node's card, or that the field has none.
    TypeFavourite(NodeId, Option<String>),
}
