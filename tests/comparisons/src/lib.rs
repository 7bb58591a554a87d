//! Comparisons of Watercooler's protocols with chitchat, crdts, foca and iroh-gossip: `make test-comparisons`.

pub use draws::Draws;

#[cfg(test)]
mod chitchat;
#[cfg(test)]
mod crdts;
mod draws;
#[cfg(test)]
mod foca;
#[cfg(test)]
mod iroh;
#[cfg(test)]
#[path = "../../native/runs.rs"]
mod runs;
