//! The room: the cards and the picture of the nodes, and the controls that change them.

pub(crate) mod action_panel;
pub(crate) mod caption;
pub(crate) mod card;
pub(crate) mod cards;
pub(crate) mod command_bar;
pub(crate) mod faults_menu;
pub(crate) mod favourite_field;
pub(crate) mod follow_menu;
pub(crate) mod message_panel;
pub(crate) mod meter;
pub(crate) mod node_form;
pub(crate) mod node_menu;
pub(crate) mod path;
pub(crate) mod picture;
pub(crate) mod protocol_dialog;
pub(crate) mod read_the_code;
pub(crate) mod rules;
pub(crate) mod scenario_menu;
pub(crate) mod sliders;
pub(crate) mod toolbar;
pub(crate) mod view_tabs;
