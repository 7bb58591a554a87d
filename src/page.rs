//! Key bindings, address options and notices of the page: pure functions, tested without a browser.

pub mod action;
pub mod dials;
pub mod keys;
pub mod lesson;
pub mod mode;
pub mod notices;
pub mod notions;
pub mod pen;
pub mod writing;

earlier_names!(page);
