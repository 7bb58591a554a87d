//! What the page tells the visitor beside its caption.

pub(crate) mod announcements;
pub(crate) mod echo;
