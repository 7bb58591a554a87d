//! Tests of links, and of rooms for programs.

mod links;
mod room;
