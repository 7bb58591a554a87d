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

// The page uses much of the core that the terminal command does not, so only the page's build can tell which code is dead.
#![cfg_attr(not(all(target_arch = "wasm32", feature = "ui")), allow(dead_code))]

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

// Time, random draws, statistics and text; it knows nothing about gossip.
#[doc(hidden)]
pub mod base;

// Messages, and the packets that carry them.
#[doc(hidden)]
pub mod message;

// A map by node, in order of creation.
#[doc(hidden)]
pub mod node_map;

// The names and titles behind the numbers of nodes and books.
#[doc(hidden)]
pub mod directory;

// The first links between nodes.
#[doc(hidden)]
pub mod topology;

// The table of a run's settings.
#[doc(hidden)]
pub mod settings;

// The gossip protocols, one file each, and the sandbox for scripts.
#[doc(hidden)]
pub mod protocol;

// A node: a state machine that turns an input into outputs.
#[doc(hidden)]
pub mod node;

// The virtual network: clock, event queue, links, and messages in flight.
#[doc(hidden)]
pub mod network;

// The command language.
#[doc(hidden)]
pub mod command;

// A run as its seed and its timed commands.
#[doc(hidden)]
pub mod recording;

// The log of a run.
#[doc(hidden)]
pub mod journal;

// Coverage and traffic over time.
#[doc(hidden)]
pub mod metrics;

// The conditions that a run checks at every event.
#[doc(hidden)]
pub mod invariants;

// A run: it connects nodes and network, applies commands, and advances time.
#[doc(hidden)]
pub mod simulation;

// Explanations of a run: narration, causes, measures and theory.
mod analysis;

// View models: snapshots, captions, layouts and charts.
mod display;

// The importers of graphs from other programs.
mod graph;

// Scenario files, links, and stored runs.
mod scenario;

// The time machine: playback, forks and undo.
mod history;

// Jobs of many runs: sweeps, comparisons and published results.
mod experiments;

// The search for bugs in a protocol.
mod search;

// The check of a real system's configuration.
mod check;

// Lessons, puzzles, homework, exercises and their grading.
mod teaching;

// A web worker's side of a job.
mod worker;

// The search for bugs, for a user's own tests.
mod testing;

// The state and the decisions of the page, without a browser.
#[doc(hidden)]
pub mod page;

// The Yew components.
#[cfg(all(target_arch = "wasm32", feature = "ui"))]
#[doc(hidden)]
pub mod components;

// The program in the browser: it connects the page's model to the components and the browser.
#[cfg(all(target_arch = "wasm32", feature = "ui"))]
#[doc(hidden)]
pub mod app;

// The program on the command line. The page's build never sees it, so its dead code is found here.
#[warn(dead_code)]
#[cfg(not(target_arch = "wasm32"))]
#[doc(hidden)]
pub mod terminal;

// Code and paths that only the programs of earlier releases need.
#[doc(hidden)]
mod compat;

// Private names, for our own integration tests and examples.
#[doc(hidden)]
pub mod internal;

// Rooms and generators that unit tests share.
#[cfg(test)]
mod test_support;

#[doc(hidden)]
pub use compat::root::*;
