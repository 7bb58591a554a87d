//! The state of a room that is about its members and not about books: who is right about the others, or who is connected.

use crate::base::english::plural;
use crate::protocol::Question;
use crate::simulation::{Simulation, Status};

/// The headline and the meter of such a room.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Standing {
    pub headline: String,
    /// Its first sentence.
    pub brief: String,
    /// The figures of the meter, and what they count.
    pub figures: String,
    pub counted: &'static str,
    /// Nothing is left to find out or to repair.
    pub is_settled: bool,
}

/// Returns the number of links from running nodes to those that have died or left.
pub(crate) fn links_to_the_dead(run: &Simulation) -> usize {
    let running = run
        .members()
        .values()
        .filter(|member| member.status == Status::Up);
    let peers = running.flat_map(|member| member.node.peers());
    peers
        .filter(|peer| {
            run.status_of(**peer)
                .is_none_or(|status| status == Status::Dead)
        })
        .count()
}

impl Standing {
    pub(crate) fn of(run: &Simulation) -> Self {
        if run.detects_failures() {
            Self::of_detector(run)
        } else {
            Self::of_overlay(run)
        }
    }

    fn of_detector(run: &Simulation) -> Self {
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
        Self {
            brief: headline.clone(),
            headline,
            figures: format!("{right} of {all}"),
            counted: "are right",
            is_settled: right == all,
        }
    }

    fn of_overlay(run: &Simulation) -> Self {
        let running = || {
            run.members()
                .values()
                .filter(|member| member.status == Status::Up)
        };
        let to_the_dead = links_to_the_dead(run);
        let links = &run.network().links;
        let connected = run
            .parts(|from, to| !links.is_cut(from, to))
            .first()
            .map_or(0, Vec::len);
        let all = running().count();
        let has_frozen = run
            .members()
            .values()
            .any(|member| member.status == Status::Frozen);

        let brief = if connected < all && run.greatest_part() == all {
            // A node keeps a link until it finds out that nothing gets through.
            "Only cut links hold the room together.".to_owned()
        } else if connected < all {
            "The room has fallen apart.".to_owned()
        } else if all < 2 {
            format!(
                "{} is running.",
                if all == 0 { "No node" } else { "Only one node" }
            )
        } else if has_frozen {
            format!("The {all} running nodes are connected.")
        } else {
            format!("All {all} are connected.")
        };
        let headline = match to_the_dead {
            0 => brief.clone(),
            count => format!(
                "{brief} {} to the dead.",
                plural(count as u64, "link still leads", "links still lead")
            ),
        };
        Self {
            headline,
            brief,
            figures: format!("{connected} of {all}"),
            counted: "connected",
            is_settled: connected == all && to_the_dead == 0,
        }
    }
}
