//! What this repository's benchmarks, comparisons and tests in other programs need besides the API. It may change in any release.

use crate::base::rng::Seed;
use crate::base::time::Span;
use crate::base::{quantile, time_slice};
use crate::message::{Liveness, NodeId};
use crate::runs::scenario::{SCENARIOS, ScenarioFile};
use crate::search::{Bug, DEFAULT_RUNS, Faults, Search};
use crate::simulation::{NodeEntry, Simulation};

pub use replicas::{Replicas, ReplicatedValue, Sent};
pub use time_machine::{Checkpoints, TimeMachine};
pub use wire::{Wire, WireEvent};

mod replicas;
mod time_machine;
mod wire;

/// The work that the page does between two looks at the clock.
pub const WORK_PER_LOOK: u64 = time_slice::WORK_PER_LOOK;

/// Returns the slug and the text of each built-in scenario.
pub fn scenarios() -> impl Iterator<Item = (&'static str, &'static str)> {
    SCENARIOS.iter().map(|it| (it.slug, it.text))
}

/// Plays a valid scenario file to its end, with another seed if one is given. Calls `see` after each time slice.
pub fn play(text: &str, seed: Option<Seed>, mut see: impl FnMut()) -> Simulation {
    let file = ScenarioFile::parse(text).expect("a valid file");
    let mut run = file.begin(seed, &[]).expect("a valid file");
    let ended = run.finish_in_pieces(WORK_PER_LOOK, &mut |_| see());
    ended.expect("the file runs to its end");
    run.simulation
}

/// Returns the bug that the default search finds in a valid script.
#[must_use]
pub fn search_script(code: &str, seed: u64) -> Option<Bug> {
    let search = Search::of_script(code, Faults::default(), DEFAULT_RUNS, Seed(seed));
    search.expect("a valid script").run_to_end().bug
}

/// Returns a time multiplied by the decimal logarithm of a number of nodes, as SWIM scales its suspicion timeout.
#[must_use]
pub fn times_log10(time: Span, nodes: u64) -> Span {
    let log = |n: u64| quantile::log2(1, n).unsigned_abs();
    Span::from_micros(time.as_micros() * log(nodes) / log(10))
}

/// What a failure detector says of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Belief {
    /// It is alive.
    Alive,
    /// It is a suspect.
    Suspect,
    /// It is dead.
    Dead,
}

fn member(run: &Simulation, id: NodeId) -> &NodeEntry {
    run.members().get(id).expect("the node is in the room")
}

/// Returns what a node's failure detector says of another node.
#[must_use]
pub fn belief(run: &Simulation, of: NodeId, about: NodeId) -> Option<Belief> {
    let members = member(run, of).node.membership().members()?;
    Some(match members.get(about)?.said.is {
        Liveness::Alive => Belief::Alive,
        Liveness::Suspect => Belief::Suspect,
        Liveness::Dead => Belief::Dead,
    })
}

/// Returns the hops over which a node has heard another's newest favourite, if it has.
#[must_use]
pub fn hops_of_newest(run: &Simulation, holder: NodeId, origin: NodeId) -> Option<u32> {
    let (_, newest) = run.favourite_of(origin)?;
    let row = member(run, holder).node.books().get(origin)?;
    (row.version == newest).then_some(row.hops)
}

/// Returns the size of a node's passive view.
#[must_use]
pub fn spare_count(run: &Simulation, id: NodeId) -> usize {
    member(run, id).node.membership().spares().len()
}
