//! The toolbar above the room.

pub(crate) mod action;
pub(crate) mod scenario_groups;
