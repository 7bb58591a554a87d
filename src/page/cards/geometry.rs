//! The sizes of the cards. `pane` arranges them, `card` divides each among its parts, and `table` picks the columns of its table.

pub(crate) mod card;
pub(crate) mod pane;
pub(crate) mod table;
