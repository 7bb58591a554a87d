//! Watercooler: a gossip playground that runs wholly in a browser tab.
//!
//! Simulated nodes tell each other their favourite books over a virtual network. You create, kill, freeze and separate
//! them, and watch what each node believes.
//!
//! ```
//! let mut room = watercooler::Room::new(7);
//! room.tell("new ada\nnew 49 join ada\nloss 20%")?;
//! room.run("1s")?;
//! room.tell("kill 8020")?;
//! room.run("until converged")?;
//! for name in room.names() {
//!     println!("{name} knows that ada likes {:?}", room.knows(name, "ada"));
//! }
//! # assert_eq!(room.names().filter(|name| room.knows(name, "ada").is_some()).count(), 50);
//! # Ok::<(), watercooler::ScenarioError>(())
//! ```
//!
//! To run a protocol of your own in such a room, implement [`CustomProtocol`]. A [`BugSearch`] looks for a small room in which it fails.
//!
//! A run is a pure function of its [`Recording`]: a seed and timed [`Command`]s. Native code and WebAssembly agree to the bit.

// The documented API. A test pins this list: add to it on purpose only.
#[doc(inline)]
pub use self::{
    base::rng::{Purpose, Seed, Stream},
    base::time::{SimTime, Span},
    command::{Command, Moment},
    invariants::{Invariant, Invariants},
    message::{BookId, CustomPacket, Message, NodeId},
    metrics::Coverage,
    protocol::{CustomProtocol, Host},
    recording::{Recording, RecordingError},
    scenario::room::Room,
    scenario::scheduled_run::ScenarioError,
    search::{Bug, Tried},
    simulation::{Simulation, Status, Summary},
    testing::BugSearch,
};

// The modules are in the order of their layers: each uses only those above it. See ARCHITECTURE.md.
// Those that are public were released under these paths.

#[doc(hidden)]
pub mod base;

#[doc(hidden)]
pub mod message;

#[doc(hidden)]
pub mod node_map;

#[doc(hidden)]
pub mod directory;

#[doc(hidden)]
pub mod topology;

#[doc(hidden)]
pub mod settings;

#[doc(hidden)]
#[cfg_attr(not(all(target_arch = "wasm32", feature = "ui")), allow(dead_code))]
pub mod protocol;

#[doc(hidden)]
pub mod node;

#[doc(hidden)]
#[cfg_attr(not(all(target_arch = "wasm32", feature = "ui")), allow(dead_code))]
pub mod network;

#[doc(hidden)]
pub mod command;

#[doc(hidden)]
pub mod recording;

#[doc(hidden)]
pub mod journal;

#[doc(hidden)]
pub mod metrics;

#[doc(hidden)]
pub mod invariants;

#[doc(hidden)]
#[cfg_attr(not(all(target_arch = "wasm32", feature = "ui")), allow(dead_code))]
pub mod simulation;

#[cfg_attr(not(all(target_arch = "wasm32", feature = "ui")), allow(dead_code))]
mod analysis;

#[cfg_attr(not(all(target_arch = "wasm32", feature = "ui")), allow(dead_code))]
mod display;

mod graph;

#[cfg_attr(not(all(target_arch = "wasm32", feature = "ui")), allow(dead_code))]
mod scenario;

#[cfg_attr(not(all(target_arch = "wasm32", feature = "ui")), allow(dead_code))]
mod history;

#[cfg_attr(not(all(target_arch = "wasm32", feature = "ui")), allow(dead_code))]
mod experiments;

#[cfg_attr(not(all(target_arch = "wasm32", feature = "ui")), allow(dead_code))]
mod search;

mod check;

#[cfg_attr(not(all(target_arch = "wasm32", feature = "ui")), allow(dead_code))]
mod teaching;

mod worker;

mod testing;

#[doc(hidden)]
#[cfg_attr(not(all(target_arch = "wasm32", feature = "ui")), allow(dead_code))]
pub mod page;

#[cfg(all(target_arch = "wasm32", feature = "ui"))]
#[doc(hidden)]
pub mod components;

#[cfg(all(target_arch = "wasm32", feature = "ui"))]
#[doc(hidden)]
pub mod app;

#[cfg(not(target_arch = "wasm32"))]
#[doc(hidden)]
pub mod terminal;

#[doc(hidden)]
mod compat;

#[doc(hidden)]
pub mod internal;

#[cfg(test)]
mod test_support;

#[doc(hidden)]
pub use compat::root::*;
