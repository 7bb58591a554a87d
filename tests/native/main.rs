//! The tests of the library and the terminal command from outside. They are one program, which is linked once and keeps all cores busy.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../../src/tests/cases.rs"]
mod cases;

mod architecture;
mod library;
mod released;
mod terminal;
