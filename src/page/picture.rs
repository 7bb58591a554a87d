//! The picture of the room.

pub(crate) mod animation;
pub(crate) mod dragged_seats;
pub(crate) mod implied_links;
pub(crate) mod notes;
pub(crate) mod seat_plan;
pub(crate) mod shade;
pub(crate) mod suspicions;
