//! The paths and names of earlier releases, so that their programs still compile. Only what has no successor is
//! implemented here, and nothing else in the crate uses these names.

#[cfg(all(target_arch = "wasm32", feature = "ui"))]
mod app;
#[cfg(all(target_arch = "wasm32", feature = "ui"))]
mod card;
#[cfg(all(target_arch = "wasm32", feature = "ui"))]
mod chart_data;
#[cfg(all(target_arch = "wasm32", feature = "ui"))]
pub(crate) mod charts;
#[cfg(all(target_arch = "wasm32", feature = "ui"))]
pub(crate) mod components;
pub(crate) mod contest;
mod crowd_grid;
#[cfg(all(target_arch = "wasm32", feature = "ui"))]
mod fault_selects;
mod flight;
#[cfg(all(target_arch = "wasm32", feature = "ui"))]
mod frame;
mod functions;
pub mod lab;
pub mod methods;
mod names;
#[cfg(all(target_arch = "wasm32", feature = "ui"))]
mod node_actions;
mod node_faults;
#[cfg(all(target_arch = "wasm32", feature = "ui"))]
mod node_menu;
pub(crate) mod notices;
#[cfg(all(target_arch = "wasm32", feature = "ui"))]
mod peer_editor;
pub(crate) mod renamed;
pub(crate) mod root;
mod run_figures;
pub mod session;
#[cfg(all(target_arch = "wasm32", feature = "ui"))]
mod stage;
pub(crate) mod strokes;
#[cfg(all(target_arch = "wasm32", feature = "ui"))]
mod texts;
pub mod views;
#[cfg(all(target_arch = "wasm32", feature = "ui"))]
pub(crate) mod wrappers;
