//! The meaning of a `run` line: how long it waits, and what it says when it gives up. Files, the prompt and the page share it.

use super::WAIT_MAX;
use crate::base::english::counted;
use crate::base::time::SimTime;
use crate::simulation::{Goal, Simulation, StopCondition};

impl StopCondition {
    /// Returns the instant at which waiting ends at the latest, if it begins now.
    pub(crate) fn deadline(self, run: &Simulation) -> SimTime {
        match self {
            Self::At(moment) => moment.at,
            Self::When(_) => run.now() + WAIT_MAX,
        }
    }

    /// Returns the reason why it can no longer be met. While the run `has_plans`, a planned command may still remove any obstacle.
    pub(crate) fn obstacle(self, run: &Simulation, has_plans: bool) -> Option<String> {
        match self {
            Self::When(goal) if !has_plans => run.why_unreachable(goal),
            _ => None,
        }
    }
}

/// Says that a goal was not reached by its [deadline](StopCondition::deadline), and how far the run got.
pub(crate) fn gave_up(run: &Simulation, goal: Goal) -> String {
    let what = match goal {
        Goal::Agreement | Goal::Mistake { .. } | Goal::Nothing => {
            let (known, all) = run.coverage().pairs();
            format!("{} never arrived", counted(all - known, "favourite"))
        }
        Goal::Loss { .. } => "nothing was lost".to_owned(),
        Goal::Favourite { .. } | Goal::Title { .. } => "the news never arrived".to_owned(),
    };
    format!("gave up after a simulated day, at {}: {what}", run.now())
}
