//! The actions on a person, a link or a message. Picture and cards share them.

pub(crate) mod action_panel;
pub(crate) mod favourite_field;
pub(crate) mod node_menu;
