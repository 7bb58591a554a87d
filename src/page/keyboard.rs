//! The keyboard.

pub(crate) mod keys;
