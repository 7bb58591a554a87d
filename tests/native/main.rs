//! The tests of the library and the terminal command from outside. They are one program, which is linked once and keeps all cores busy.
#![cfg(not(target_arch = "wasm32"))]

mod accounting;
mod agents;
mod architecture;
mod command;
mod draws;
mod failures;
mod faults;
mod foca;
mod golden;
mod graphs;
mod headless;
mod hostile;
mod installed;
mod iroh;
mod lab;
mod language;
mod library;
mod links;
mod papers;
mod properties;
mod protocols;
mod released;
mod sentences;
mod theory;
