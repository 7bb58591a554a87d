//! The runs behind *What if*: a room is replayed with one change, and measured from one event on. A series repeats that with other seeds.

use serde::{Deserialize, Serialize};

use super::job::JobSpec;
use crate::analysis::measures::own::Focus;
use crate::base::time::SimTime;
use crate::recording::Recording;
pub(crate) use reading::{Cost, Finding, Reading};
pub(crate) use trial::{ROUNDS_MAX, Trial, is_quiet, never_rests};

mod reading;
mod trial;

/// The number of seeds in a series.
pub(crate) const SEEDS: u64 = 20;

/// A room, and what is measured in it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Plan {
    #[serde(with = "as_json")]
    pub room: Recording,
    pub focus: Focus,
    /// The time of the event from which it is measured.
    pub since: SimTime,
    /// The event is the last command, and not the visitor's. It comes as soon as the room has settled.
    pub has_added_event: bool,
}

/// The runs of some rooms with other seeds, as far as they are done.
#[derive(Debug)]
pub(crate) struct SeedSeries {
    pub plans: Vec<Plan>,
    /// One run of every room after another, so that all fill up together.
    readings: Vec<Reading>,
}

impl SeedSeries {
    pub(crate) fn of(plans: Vec<Plan>) -> Self {
        Self {
            plans,
            readings: Vec::new(),
        }
    }

    /// Returns the number of runs done, and the number of all.
    pub(crate) fn progress(&self) -> (u64, u64) {
        (self.readings.len() as u64, self.plans.len() as u64 * SEEDS)
    }

    /// Returns the results of the room at an index, each after the number of its piece.
    pub(crate) fn readings(&self, room: usize) -> impl Iterator<Item = (u64, &Reading)> {
        (0..)
            .zip(&self.readings)
            .skip(room)
            .step_by(self.plans.len())
    }
}

impl JobSpec for SeedSeries {
    const KIND: &'static str = "what-if";
    type Piece = Trial;
    type Outcome = Reading;

    fn order(&self) -> String {
        serde_json::to_string(&self.plans).expect("numbers and texts can always be written")
    }

    fn ordered(order: &str) -> Result<Self, String> {
        serde_json::from_str(order)
            .map(Self::of)
            .map_err(|why| why.to_string())
    }

    fn needs(&self, number: u64) -> bool {
        number < self.progress().1
    }

    fn begin(&self, number: u64) -> Trial {
        let count = self.plans.len() as u64;
        let plan = &self.plans[(number % count) as usize];
        Trial::with_other_seed(plan, plan.room.seed.nth(1 + number / count))
    }

    fn go_on(&self, trial: &mut Trial) -> Option<Reading> {
        trial.advance(SimTime::MAX);
        trial.reading()
    }

    fn take(&mut self, reading: Reading) {
        self.readings.push(reading);
    }
}

/// A recording as a text in a job's order.
mod as_json {
    use serde::de::Error;
    use serde::{Deserialize, Deserializer, Serializer};

    use super::Recording;

    pub(super) fn serialize<S: Serializer>(room: &Recording, to: S) -> Result<S::Ok, S::Error> {
        to.serialize_str(&room.to_json())
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Recording, D::Error> {
        Recording::from_json(&String::deserialize(from)?).map_err(D::Error::custom)
    }
}
