//! The figures of docs/gossip.md: close-ups of a few nodes, crowds with their charts, and the race at the end.

pub(crate) mod close_up;
pub(crate) mod crowd;
pub(crate) mod race;
pub(crate) mod words;

use crate::base::time::{SimTime, Span};
use crate::command::Moment;
use crate::runs::link::{Extent, Link};
use crate::simulation::Simulation;

/// Returns the simulated time that passes in some real time.
fn passed(elapsed_ms: f64, speed: f64) -> Span {
    Span::from_micros((elapsed_ms * 1_000.0 * speed) as u64)
}

/// Returns the address of the playground with a finished run, at an instant.
fn address(run: &Simulation, opens_at: SimTime) -> String {
    let given = run
        .commands()
        .iter()
        .filter(|given| given.moment.at <= opens_at)
        .count();
    let link = Link::to(&run.recording(), Extent::Commands, None);
    format!(
        "./#{}",
        link.stopped_at(Moment::end_of(opens_at), given, None)
            .encode()
    )
}
