//! "Is my setting safe?": reads the configuration of a system that gossips, and simulates its settings.

pub(crate) mod answer;
pub(crate) mod safety;
pub(crate) mod systems;
