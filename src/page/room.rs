//! What the picture and the cards of a room show.

pub(crate) mod favourite;
pub(crate) mod rehearsal;
pub(crate) mod rounds;
pub(crate) mod sides;
pub(crate) mod view;
pub(crate) mod welcome;
