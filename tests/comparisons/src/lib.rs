//! Comparisons of Watercooler's protocols with foca and iroh-gossip: `make test-comparisons`.

pub use draws::Draws;

mod draws;
#[cfg(test)]
mod foca;
#[cfg(test)]
mod iroh;
#[cfg(test)]
#[expect(dead_code, reason = "the file is shared with other tests")]
#[path = "../../native/runs.rs"]
mod runs;
