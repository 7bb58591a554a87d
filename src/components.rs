//! The page's components, by subject. Each is a function of its properties.
//!
//! Components read snapshots and send [`Action`](crate::page::action::Action)s; none holds simulation state or reads it directly.
//!
//! Begin with a node's card, `src/components/cards/card.rs`, and its table of books, `card/table.rs` beside it. A card shows a
//! [node](crate::node), which gets [messages](crate::message) from the [network](crate::network). What the node does with them is in
//! `src/protocol/flooding.rs`, and as a short script in `protocols/flooding.rhai`.

pub(crate) mod caption;
pub(crate) mod cards;
pub(crate) mod check;
pub(crate) mod command_bar;
pub(crate) mod essay;
pub(crate) mod experiments;
pub(crate) mod faults;
mod figure;
pub(crate) mod first_minute;
pub(crate) mod homework;
pub(crate) mod inspector;
pub(crate) mod knowledge;
pub(crate) mod lesson;
pub(crate) mod message_panel;
pub(crate) mod messages;
pub(crate) mod node_form;
pub(crate) mod page_header;
pub(crate) mod picture;
pub(crate) mod rules;
pub(crate) mod share;
pub(crate) mod side_views;
pub(crate) mod spread;
pub(crate) mod stage;
pub(crate) mod stored_runs;
pub(crate) mod subject;
pub(crate) mod things;
pub(crate) mod time;
pub(crate) mod toolbar;
pub(crate) mod what_if;
pub(crate) mod widgets;
pub(crate) mod write;

pub(crate) mod question;
