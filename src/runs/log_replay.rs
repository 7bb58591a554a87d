//! The rumors and the failures of a whole run, although its log has dropped entries that nobody had read. The run is replayed in time
//! slices, up to the oldest entry that is still kept.

use crate::analysis::detection::Absences;
use crate::analysis::spread::Rumors;
use crate::base::time::SimTime;
use crate::base::time_slice::{WORK_PER_LOOK, in_slices};
use crate::simulation::Simulation;

/// What the charts have read from a run's log.
#[derive(Debug, Default)]
pub(crate) struct LogDigest {
    pub rumors: Rumors,
    pub absences: Absences,
    /// The number of the next entry to read.
    next: u64,
    /// The log has dropped entries before they were read. So the first rumor about a book may be missing.
    pub has_gap: bool,
}

impl LogDigest {
    /// Reads the new entries.
    pub(crate) fn read(&mut self, run: &Simulation) {
        let journal = run.journal();
        self.has_gap |= self.next < journal.dropped();
        self.next = journal.length();
        self.rumors.read_sparing_news(journal);
        self.absences.read(run);
    }
}

/// A replay that makes a digest without a gap.
#[derive(Debug)]
pub(crate) struct LogReplay {
    again: Box<Simulation>,
    digest: LogDigest,
}

impl LogReplay {
    pub(crate) fn of(live: &Simulation) -> Self {
        Self {
            again: Box::new(live.anew()),
            digest: LogDigest::default(),
        }
    }

    /// Replays until `is_late` returns true, or the log of `live` has all that is still to be read. Returns whether it has.
    pub(crate) fn work(&mut self, live: &Simulation, is_late: &dyn Fn() -> bool) -> bool {
        let slice = || {
            let followed = self.again.follow_until(live, SimTime::MAX, WORK_PER_LOOK);
            followed.expect("BUG: a run does not follow itself");
            self.digest.read(&self.again);
            (self.digest.next >= live.journal().dropped()).then_some(())
        };
        in_slices(is_late, slice).is_some()
    }

    pub(crate) fn percent(&self, live: &Simulation) -> u64 {
        self.digest.next * 100 / live.journal().dropped().max(self.digest.next + 1)
    }

    pub(crate) fn into_digest(self) -> LogDigest {
        // A single step can overflow the log, and would do so in every replay.
        LogDigest {
            has_gap: false,
            ..self.digest
        }
    }
}
