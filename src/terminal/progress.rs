//! Progress on the terminal.

use std::io::{IsTerminal as _, Write as _};

use super::output::PROGRAM;
use crate::simulation::Simulation;

/// The work between two updates of the progress: several updates a second, even in a room of thousands.
pub(super) const WORK_PER_UPDATE: u64 = 50_000;

/// A line on the terminal that is overwritten; nothing is shown if standard error is no terminal.
pub(super) struct Progress {
    is_watched: bool,
    is_shown: bool,
}

impl Progress {
    /// Returns a progress line that is not shown yet.
    pub(super) fn new() -> Self {
        Self {
            is_watched: std::io::stderr().is_terminal(),
            is_shown: false,
        }
    }

    /// Shows how far a run is.
    pub(super) fn show_run(&mut self, run: &Simulation) {
        let (known, all) = run.coverage().pairs();
        self.show(|| {
            format!(
                "at {}, {} events, {known} of {all} favourites known",
                run.now(),
                run.events()
            )
        });
    }

    /// Shows a text.
    pub(super) fn show(&mut self, text: impl FnOnce() -> String) {
        if self.is_watched {
            self.is_shown = true;
            let _ = write!(std::io::stderr(), "\r{PROGRAM}: {}\x1b[K", text());
        }
    }

    /// Clears the line, so that the next output starts at its beginning.
    pub(super) fn clear(&mut self) {
        if std::mem::take(&mut self.is_shown) {
            let _ = write!(std::io::stderr(), "\r\x1b[K");
        }
    }
}
