//! A run with its history, driven as the page drives it, for measuring seeks and memory.

use crate::base::time::{SimTime, Span};
use crate::runs::history::History;
use crate::runs::history::checkpoints::CHECKPOINTS_BYTES_LEAST;
use crate::runs::scenario::ScenarioFile;
use crate::simulation::{Goal, Simulation};

/// The simulated time of a frame at real speed.
const FRAME: Span = Span::from_micros(16_667);

/// A run with its checkpoints and forks.
pub struct TimeMachine(History);

/// What a history reports of its checkpoints.
#[derive(Debug)]
pub struct Checkpoints {
    /// Their size.
    pub bytes: usize,
    /// The limit of their size.
    pub bytes_max: usize,
    /// The most steps between two of them.
    pub apart: u64,
}

impl TimeMachine {
    /// The lowest limit of the size of the checkpoints.
    pub const BYTES_LEAST: usize = CHECKPOINTS_BYTES_LEAST;

    /// Returns the set-up of a valid scenario file.
    #[must_use]
    pub fn new(text: &str) -> Self {
        let file = ScenarioFile::parse(text).expect("a valid file");
        let mut run = file.begin(None, &[]).expect("a valid file");
        run.set_up().expect("a valid set-up");
        Self(History::new(run))
    }

    /// Returns the current run at its live edge.
    #[must_use]
    pub fn live(&self) -> &Simulation {
        self.0.current().live()
    }

    /// Plays frame by frame from the live edge, until that many more events have happened.
    pub fn play(&mut self, events: u64) {
        let goal = self.live().events() + events;
        self.0.seek_live();
        while self.live().events() < goal {
            let deadline = self.0.live_at() + FRAME;
            let played = self.0.run_until(deadline, u64::MAX, Goal::Nothing);
            played.expect("no planned command fails");
        }
    }

    /// Seeks an instant, given in millionths of the run's length.
    pub fn seek(&mut self, millionths: u32) {
        let micros = self.0.live_at().as_micros() * u64::from(millionths) / 1_000_000;
        self.0.begin_seek(SimTime::from_micros(micros));
        self.arrive();
    }

    /// Gives a valid command as a visitor does. In the past, that forks the run.
    pub fn give(&mut self, line: &str) {
        let command = line.parse().expect("a command");
        let edit = self.0.edit_for(line, &command, None);
        self.0.apply(&command).expect("an accepted command");
        self.0.note_edit(edit, false);
    }

    /// Takes the last command back, if there is one.
    pub fn undo(&mut self) {
        self.0.begin_undo();
        self.arrive();
    }

    /// Goes to the run with this index, counted around the list of runs.
    pub fn switch(&mut self, index: usize) {
        let runs = self.0.runs();
        self.0.begin_switch(runs[index % runs.len()].id);
        self.arrive();
    }

    /// Returns the history's own account of its checkpoints.
    #[must_use]
    pub fn checkpoints(&self) -> Checkpoints {
        let held = self.0.held();
        Checkpoints {
            bytes: held.bytes,
            bytes_max: held.bytes_max,
            apart: held.apart,
        }
    }

    fn arrive(&mut self) {
        while !self.0.advance(u64::MAX).expect("no planned command fails") {}
    }
}
