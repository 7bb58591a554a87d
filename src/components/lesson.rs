//! *Learn*, with its lessons, puzzles and plans.

pub(crate) mod fixes;
pub(crate) mod learn;
pub(crate) mod page;
pub(crate) mod plan_end;
pub(crate) mod plan_menu;
pub(crate) mod puzzle;
pub(crate) mod show_of_hands;
pub(crate) mod text;
pub(crate) mod thumbnail;
pub(crate) mod worksheet;
