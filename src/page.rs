//! The page's state and decisions, which are tested without a browser. `model` is their root.

pub mod action;
pub(crate) mod announcements;
pub(crate) mod caption;
mod chosen;
pub(crate) mod drawing;
pub(crate) mod env;
pub(crate) mod essay;
pub(crate) mod experiment;
pub(crate) mod figure;
pub mod first_minute;
pub(crate) mod glossary;
pub(crate) mod joining;
pub mod keys;
pub mod lesson;
pub(crate) mod lesson_plan;
pub(crate) mod marking;
pub(crate) mod message;
pub mod mode;
pub(crate) mod model;
pub mod notices;
// Only the components export these types.
#[cfg_attr(
    not(all(target_arch = "wasm32", feature = "ui")),
    allow(unreachable_pub)
)]
pub(crate) mod panels;
pub(crate) mod place;
pub(crate) mod race;
pub(crate) mod room;
pub(crate) mod room_view;
pub(crate) mod route;
pub(crate) mod scenario_groups;
pub(crate) mod screens;
pub(crate) mod side_views;
pub(crate) mod sliders;
pub(crate) mod spread;
pub(crate) mod subject;
pub(crate) mod things;
pub(crate) mod what_if;
pub(crate) mod wins;
pub mod writing;

pub use crate::compat::renamed::page::*;
