//! The menu *Faults*, and the forms in its dialog.

pub(crate) mod command_select;
pub(crate) mod forms;
pub(crate) mod links;
pub(crate) mod menu;
pub(crate) mod node_faults;
pub(crate) mod scheduled_faults;
pub(crate) mod sliders;
