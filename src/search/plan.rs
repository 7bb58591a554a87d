//! The commands that a trial runs. They come from a random [case](super::case::Case), or from a scenario.

use crate::base::rng::Seed;
use crate::base::time::SimTime;
use crate::command::Command;
use crate::runs::scenario::{SEED, ScenarioFile};

/// A seed and timed commands.
#[derive(Clone, Debug)]
pub(super) struct Plan {
    pub(super) seed: Seed,
    /// Those of time zero come before all events, the others at the end of their instants.
    pub(super) commands: Vec<(SimTime, Command)>,
    /// The time for which it runs at least.
    pub(super) earliest_end: SimTime,
    /// Whether the search has made it. Then a refused command is skipped, and does not spoil the run.
    pub(super) is_random: bool,
}

impl Plan {
    /// Returns the plan of a scenario, or one sentence if a command is invalid or has no time.
    pub(super) fn from_file(file: &ScenarioFile) -> Result<Self, String> {
        let schedule = file.begin(None, &[]).map_err(|e| e.to_string())?;
        if schedule.is_open_ended() {
            return Err("a command comes after run until; give it a time, like at 5s".to_owned());
        }
        let commands = schedule.to_come().into_iter();
        Ok(Self {
            seed: file.seed.unwrap_or(SEED),
            commands: commands
                .map(|(moment, command)| (moment.at, command.clone()))
                .collect(),
            earliest_end: file.end().map_or(SimTime::ZERO, |end| end.at),
            is_random: false,
        })
    }

    pub(super) fn last_command_at(&self) -> SimTime {
        self.commands.last().map_or(SimTime::ZERO, |(at, _)| *at)
    }
}
