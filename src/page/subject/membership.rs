//! The state of a room that is about its members and not about books: who is right about the others, or who is connected.

use crate::base::english::plural;
use crate::protocol::Question;
use crate::simulation::{Simulation, Status};

/// The headline and the meter of such a room.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Standing {
    pub headline: String,
    /// The figures of the meter, and what they count.
    pub figures: String,
    pub counted: &'static str,
    /// Nothing is left to find out or to repair.
    pub is_settled: bool,
}

impl Standing {
    pub(crate) fn of(run: &Simulation) -> Self {
        if run.detects_failures() {
            let poll = run.poll(Question::Alive);
            let right = poll.right();
            let all = poll.replies.len();
            let headline = match all - right {
                0 => "Everyone knows who is alive.".to_owned(),
                wrong => format!(
                    "{} yet who is alive.",
                    plural(wrong as u64, "node does not know", "nodes do not know")
                ),
            };
            return Self {
                headline,
                figures: format!("{right} of {all}"),
                counted: "are right",
                is_settled: right == all,
            };
        }
        let is_dead = |id| {
            run.members()
                .get(id)
                .is_none_or(|member| member.status == Status::Dead)
        };
        let living = || {
            run.members()
                .values()
                .filter(|member| member.status != Status::Dead)
        };
        let to_the_dead = living()
            .flat_map(|member| member.node.peers())
            .filter(|peer| is_dead(**peer))
            .count();
        let connected = run.greatest_part();
        let all = living().count();
        let state = if connected == all {
            format!("All {all} are connected.")
        } else {
            "The room has fallen apart.".to_owned()
        };
        let headline = match to_the_dead {
            0 => state,
            links => format!(
                "{state} {} to the dead.",
                plural(links as u64, "link still leads", "links still lead")
            ),
        };
        Self {
            headline,
            figures: format!("{connected} of {all}"),
            counted: "connected",
            is_settled: connected == all && to_the_dead == 0,
        }
    }
}
