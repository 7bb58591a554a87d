//! The panel of an opened message.

pub(crate) mod view;
