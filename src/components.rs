//! The page's components, by subject. Each is a function of its properties.
//!
//! Components read snapshots and send [`Action`](crate::page::action::Action)s; none holds simulation state or reads it directly.

pub(crate) mod chart_context;
pub(crate) mod charts;
pub(crate) mod check;
pub(crate) mod essay;
pub(crate) mod experiments;
mod figure;
pub mod inspector;
pub(crate) mod page_header;
pub(crate) mod room;
pub(crate) mod share;
pub mod stage;
pub(crate) mod teaching;
pub(crate) mod time;
pub(crate) mod widgets;

pub use crate::compat::components::*;
pub(crate) mod question;
