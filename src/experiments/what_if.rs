//! The runs behind *What if*: a room is replayed with one change, and measured from one event on. A series repeats that with other seeds.

use serde::{Deserialize, Serialize};

use crate::analysis::measures::own::Focus;
use crate::base::time::{SimTime, Span};
use crate::command::Command;
use crate::runs::job::JobSpec;
use crate::runs::trial::Timetable;
pub(crate) use measurement::Measurement;
pub(crate) use reading::{Cost, Finding, Reading};

mod measurement;
mod reading;

/// The number of seeds in a series, unless that would take too long.
pub(crate) const SEEDS: u64 = 20;
/// The fewest seeds that can show a clear difference.
const SEEDS_MIN: u64 = 4;
/// The most [work](crate::simulation::Simulation::work) of a series: some twenty seconds of one core in a browser.
const SERIES_WORK_MAX: u64 = 40_000_000;

/// A room, and what is measured in it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Plan {
    pub room: Timetable,
    pub focus: Focus,
    /// The time from which it is measured; `None` for when the room has settled after its last command.
    pub since: Option<SimTime>,
    /// The event to give at that time, if the room has none of its own.
    #[serde(with = "as_line")]
    pub added: Option<Command>,
    /// No harm is counted, so a run among members may end as soon as all have got there.
    pub is_brief: bool,
    /// The most rounds for which it is measured.
    pub rounds_max: u64,
}

impl Plan {
    /// Returns the time from the event to the last repair after it. Trust is counted from there in any case.
    pub(crate) fn time_to_repair(&self) -> Option<Span> {
        let since = self.since.filter(|_| self.focus != Focus::Trust)?;
        let is_repair = |command: &Command| {
            matches!(
                command,
                Command::Heal(_) | Command::Thaw(_) | Command::Restart { .. } | Command::Release(_)
            )
        };
        let repair = self
            .room
            .commands
            .iter()
            .rfind(|given| given.moment.at > since && is_repair(&given.command))?;
        Some(repair.moment.at.since(since))
    }
}

/// The runs of some rooms with other seeds, as far as they are done.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct SeedSeries {
    pub plans: Vec<Plan>,
    pub seeds: u64,
    /// One run of every room after another, so that all fill up together.
    #[serde(skip)]
    readings: Vec<Reading>,
}

impl SeedSeries {
    pub(crate) fn of(plans: Vec<Plan>, seeds: u64) -> Self {
        Self {
            plans,
            seeds,
            readings: Vec::new(),
        }
    }

    /// Returns how many of some values, and how many seeds, fit into the budget if each value takes so much work for each seed. Two values
    /// always stay.
    pub(crate) fn within_budget(values: usize, work: u64) -> (usize, u64) {
        let runs = SERIES_WORK_MAX / work.max(1);
        let values = values.min((runs / SEEDS).max(2) as usize);
        let seeds = SEEDS.min(runs / values as u64);
        (values, if seeds < SEEDS_MIN { 0 } else { seeds })
    }

    /// Returns the number of runs done, and the number of all.
    pub(crate) fn progress(&self) -> (u64, u64) {
        (
            self.readings.len() as u64,
            self.plans.len() as u64 * self.seeds,
        )
    }

    /// Returns the results of the room at an index, each after the number of its piece.
    pub(crate) fn readings(&self, room: usize) -> impl Iterator<Item = (u64, &Reading)> {
        (0..)
            .zip(&self.readings)
            .skip(room)
            .step_by(self.plans.len())
    }

    /// Returns the plan of a piece.
    pub(crate) fn plan(&self, number: u64) -> Plan {
        let count = self.plans.len() as u64;
        let plan = &self.plans[(number % count) as usize];
        Plan {
            room: plan.room.with_seed(plan.room.seed.nth(1 + number / count)),
            ..plan.clone()
        }
    }
}

impl JobSpec for SeedSeries {
    const KIND: &'static str = "what-if";
    type Piece = Measurement;
    type Outcome = Reading;

    fn order(&self) -> String {
        serde_json::to_string(self).expect("numbers and texts can always be written")
    }

    fn ordered(order: &str) -> Result<Self, String> {
        serde_json::from_str(order).map_err(|why| why.to_string())
    }

    fn needs(&self, number: u64) -> bool {
        number < self.progress().1
    }

    fn begin(&self, number: u64) -> Measurement {
        let mut measurement = Measurement::of(self.plan(number));
        // Only a full run counts the messages of each book.
        if !matches!(measurement.plan.focus, Focus::Book(_)) {
            measurement.trial.run.measure_only();
        }
        measurement
    }

    fn go_on(&self, measurement: &mut Measurement) -> Option<Reading> {
        measurement.advance()
    }

    fn take(&mut self, reading: Reading) {
        self.readings.push(reading);
    }
}

/// A command as a text in a job's order.
mod as_line {
    use serde::de::Error;
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    use super::Command;

    pub(super) fn serialize<S: Serializer>(
        command: &Option<Command>,
        to: S,
    ) -> Result<S::Ok, S::Error> {
        command.as_ref().map(Command::to_string).serialize(to)
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(
        from: D,
    ) -> Result<Option<Command>, D::Error> {
        let line = Option::<String>::deserialize(from)?;
        line.map(|line| line.parse().map_err(D::Error::custom))
            .transpose()
    }
}
