//! The explanation of a failed room by the search for bugs: the room runs again, and on past its time.

use crate::runs::job::JobSpec as _;
use crate::search::{Bug, Piece, Search};
use crate::simulation::Simulation;

/// The slices of the run after which the inquiry gives up. The explanation replays them all in one go.
const SLICES_MAX: u64 = 500;

/// A failed room that runs again.
#[derive(Debug)]
pub(super) struct Inquiry {
    search: Search,
    piece: Piece,
    slice_count: u64,
}

impl Inquiry {
    /// Starts with the room's scenario, and the run in which it has failed.
    pub(super) fn start(mut scenario: String, run: &Simulation) -> Option<Self> {
        let traffic = run.network().tally();
        // A script that sends nothing is unfinished: the line to look at is not written yet.
        if traffic.sent == 0 {
            return None;
        }

        // Only nodes that stay wrong without faults show a bug.
        if traffic.lost > 0 {
            scenario.push_str("loss 0%\n");
        }
        if traffic.duplicated > 0 {
            scenario.push_str("duplicate 0%\n");
        }

        let search = Search::of_failed_run(&scenario).ok()?;
        Some(Self {
            piece: search.begin(0),
            search,
            slice_count: 0,
        })
    }

    /// Goes on for a short slice. Returns whether it is over.
    pub(super) fn advance(&mut self) -> bool {
        self.slice_count += 1;
        let Some(outcome) = self.search.go_on(&mut self.piece) else {
            return self.slice_count >= SLICES_MAX;
        };
        self.search.take(outcome);
        true
    }

    /// Returns the bug, if a fork has shown which line of the script causes it.
    pub(super) fn finding(&self) -> Option<&Bug> {
        let bug = self.search.bug.as_ref()?;
        bug.confirmed_line().map(|_| bug)
    }
}
