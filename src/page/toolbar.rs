//! The toolbar above the room.

pub(crate) mod scenario_groups;
