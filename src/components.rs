//! The page's components, by subject. Each is a function of its properties.
//!
//! Components read snapshots and send [`Action`](crate::page::action::Action)s; none holds simulation state or reads it directly.
//!
//! Begin with a node's card, `src/components/room/card.rs`, and its table of books, `card/table.rs` beside it. A card shows a
//! [node](crate::node), which gets [messages](crate::message) from the [network](crate::network). What the node does with them is in
//! `src/protocol/flooding.rs`, and as a short script in `protocols/flooding.rhai`.

pub(crate) mod check;
pub(crate) mod essay;
pub(crate) mod experiments;
mod figure;
pub(crate) mod inspector;
pub(crate) mod knowledge;
pub(crate) mod messages;
pub(crate) mod page_header;
pub(crate) mod room;
pub(crate) mod share;
mod side_view;
pub(crate) mod spread;
pub(crate) mod stage;
pub(crate) mod teaching;
pub(crate) mod time;
pub(crate) mod widgets;

pub(crate) mod question;
