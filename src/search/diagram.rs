//! The space-time diagram of a bug, for the page and as a file.

use super::Search;
use super::plan::Plan;
use super::replay::Replay;
use super::report::Bug;
use crate::analysis::lanes::drawing::sheet_with_story;
use crate::analysis::lanes::{Arrangement, LaneLog, LaneOptions, Lanes, lanes};
use crate::base::time::SimTime;
use crate::runs::scenario::ScenarioFile;
use crate::simulation::Simulation;

impl Bug {
    /// Returns the diagram of a run for the time that the explanation is about, with an entry of its log marked.
    pub(crate) fn lanes(&self, room: &Simulation, marked_entry: Option<u64>) -> Lanes {
        let options = LaneOptions {
            window: (SimTime::ZERO, self.until),
            arrangement: &Arrangement::default(),
            selected: None,
            following: None,
            lag: &|_| 0,
            event: marked_entry,
            wants_words: false,
        };
        lanes(room, room, &LaneLog::of(room.journal()), &options)
    }
}

impl Search {
    /// Returns the space-time diagram of a bug with its explanation, as SVG.
    pub(crate) fn diagram_svg(&self, bug: &Bug) -> String {
        let file = ScenarioFile::parse(&bug.scenario).map_err(|e| e.to_string());
        let plan = file.and_then(|file| Plan::from_file(&file));
        let plan = plan.expect("BUG: the scenario of a bug can be read");
        let room = Replay::run_until(&self.subject, &plan, bug.until, &|_| false).room;
        let timed_sentences: Vec<_> = bug
            .times
            .iter()
            .copied()
            .zip(bug.explanation.iter().map(String::as_str))
            .collect();
        sheet_with_story(&bug.lanes(&room, bug.entry), bug.title(), &timed_sentences).svg()
    }
}
