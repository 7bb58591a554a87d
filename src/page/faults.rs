//! The menu *Faults*.

pub(crate) mod lasting;
pub(crate) mod sliders;
