//! Tests of whole runs: golden scenarios, faults, properties and hostile input.

mod accounting;
mod faults;
mod golden;
mod hostile;
mod properties;
