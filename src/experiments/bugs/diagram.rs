//! The space-time diagram of a bug, as a file.

use super::Search;
use super::replay::Replay;
use super::report::Bug;
use super::trial::Plan;
use crate::base::time::SimTime;
use crate::display::lanes::{Arrangement, LaneLog, LaneOptions, lanes, sheet};
use crate::scenario::file::ScenarioFile;

impl Search {
    /// Returns the space-time diagram of a bug, as SVG.
    pub(crate) fn diagram(&self, bug: &Bug) -> String {
        let file = ScenarioFile::parse(&bug.scenario).map_err(|e| e.to_string());
        let plan = file.and_then(|file| Plan::of_file(&file));
        let plan = plan.expect("BUG: the scenario of a bug can be read");
        let run = Replay::of(&self.subject, &plan, bug.until, &|_| false).room;
        let options = LaneOptions {
            window: (SimTime::ZERO, bug.until),
            arrangement: &Arrangement::default(),
            selected: None,
            following: None,
            lag: &|_| 0,
            event: bug.entry,
            wants_words: false,
        };
        let lanes = lanes(&run, &run, &LaneLog::of(run.journal()), &options);
        sheet(&lanes, bug.title(), None).svg()
    }
}
