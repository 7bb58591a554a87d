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
#![cfg_attr(
    not(any(
        all(test, not(feature = "quick-tests")),
        all(target_arch = "wasm32", feature = "ui")
    )),
    allow(unused_imports)
)]

// The documented API. docs/library.md has the same list.
#[doc(inline)]
pub use self::{
    base::rng::{Draw, Fingerprint, Purpose, Seed, Stream},
    base::time::{SimTime, Span},
    command::{Command, Moment},
    message::directory::Directory,
    message::{BookId, CustomPacket, Message, NodeId},
    network::{Network, Tally},
    protocol::{CustomProtocol, Host},
    runs::room::Room,
    runs::scheduled_run::ScenarioError,
    search::testing::BugSearch,
    search::{Bug, Tried},
    simulation::invariants::{Invariant, InvariantResult, Invariants},
    simulation::metrics::{Coverage, Traffic},
    simulation::recording::{Recording, RecordingError, TimedCommand},
    simulation::{Ran, Simulation, Status, Summary},
};

/// The arguments of a [`Command`], for programs that take one apart. To make a command, parse its line: `"kill ada".parse()`.
pub mod arguments {
    #[doc(inline)]
    pub use crate::{
        base::ratio::{ClockDrift, Ratio},
        command::{
            Flapping, Lie, LinkRef, MessageAction, Nemesis, NodeFault, NodeRef, Per, Rate, Scope,
            Setting, Target,
        },
        message::WireMessage,
        network::topology::Topology,
        network::{Bandwidth, City, Latency, LinkSetting, Loss, Order, Quantiles},
        protocol::settings::SettingId,
        protocol::{Memory, ProtocolConfig},
    };
}

// The modules are in the order of their layers: each uses only those above it. See ARCHITECTURE.md.

// Time, random draws, statistics and text; it knows nothing about gossip.
mod base;

// Messages, the packets that carry them, and the names of nodes and books.
mod message;

// The gossip protocols, one file each, their settings, and the sandbox for scripts.
mod protocol;

// A node: a state machine that turns an input into outputs.
mod node;

// The virtual network: clock, event queue, links, and messages in flight.
mod network;

// The command language.
mod command;

// A run: it connects nodes and network, applies commands, advances time, and keeps a log.
mod simulation;

// Sizes, layouts, shapes and labels; it reads no simulation.
mod draw;

// What has happened in a run and why: narration, causes, measures, snapshots and lanes.
mod analysis;

// Loading, storing, rewinding and repeating runs.
mod runs;

// Jobs of many runs: sweeps, comparisons and published results.
mod experiments;

// The search for bugs in a protocol.
mod search;

// The check of a real system's configuration.
mod check;

// Lessons, puzzles, homework, exercises and their grading.
mod teaching;

// A web worker's side of a job.
#[cfg(any(test, all(target_arch = "wasm32", feature = "ui")))]
mod worker;

// The state and the decisions of the page, without a browser.
#[cfg(any(test, all(target_arch = "wasm32", feature = "ui")))]
mod page;

// The Yew components.
#[cfg(all(target_arch = "wasm32", feature = "ui"))]
mod components;

// The program in the browser: it connects the page's model to the components and the browser.
#[cfg(all(target_arch = "wasm32", feature = "ui"))]
mod app;

// The program on the command line. The page's build never sees it, so its dead code is found here.
#[warn(dead_code, unused_imports)]
#[cfg(not(target_arch = "wasm32"))]
mod terminal;

// The entry point of src/main.rs.
#[doc(hidden)]
pub mod program;

// What our own benchmarks and comparisons need besides the API.
#[cfg(any(test, feature = "internal"))]
pub mod internal;

// For tests/bugs/planted.rs, which a benchmark shares.
#[cfg(all(test, not(feature = "quick-tests")))]
extern crate self as watercooler;

// Rooms and generators that unit tests share.
#[cfg(test)]
mod test_support;

// Tests that cross many modules. They take minutes without optimisation.
#[cfg(all(test, not(feature = "quick-tests")))]
mod tests;
