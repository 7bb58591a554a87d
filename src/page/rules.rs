//! The rules of the room's protocol.

pub(crate) mod acting_rules;
pub(crate) mod geometry;
pub(crate) mod rule_numbers;
pub(crate) mod switches;
