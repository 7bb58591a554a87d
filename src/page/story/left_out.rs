//! The nodes that news cannot reach: why, and how to let them in again.

use super::{Offer, Situation};
use crate::display::snapshot::Status;
use crate::message::NodeId;
use crate::page::action::{Action, RoomAction};
use crate::page::notices::called;

/// The nodes that cannot hear, by the reason.
#[derive(Default)]
pub(super) struct LeftOut {
    pub frozen: Vec<NodeId>,
    pub dead: Vec<NodeId>,
    cut_off: Vec<NodeId>,
}

impl LeftOut {
    /// Sorts the nodes that are not `reachable`, which is asked by index.
    pub(super) fn of(situation: Situation<'_>, is_reachable: impl Fn(usize) -> bool) -> Self {
        let mut left_out = Self::default();
        for (_, node) in situation
            .snapshot
            .nodes
            .iter()
            .enumerate()
            .filter(|(at, _)| !is_reachable(*at))
        {
            match node.status {
                Status::Frozen => left_out.frozen.push(node.id),
                Status::Dead => left_out.dead.push(node.id),
                Status::Up => left_out.cut_off.push(node.id),
            }
        }
        left_out
    }

    /// Returns the nodes that are frozen or dead.
    pub(super) fn stopped(situation: Situation<'_>) -> Self {
        Self::of(situation, |at| {
            situation.snapshot.nodes[at].status == Status::Up
        })
    }

    pub(super) fn all(&self) -> Vec<NodeId> {
        [&*self.frozen, &self.cut_off, &self.dead].concat()
    }

    /// Returns who they are and why, and then what they still believe.
    pub(super) fn told(&self, situation: Situation<'_>, belief: Option<&str>) -> String {
        let groups = [
            (&self.frozen, "frozen"),
            (&self.dead, "dead"),
            (&self.cut_off, "cut off"),
        ];
        let groups = groups.into_iter().filter(|(people, _)| !people.is_empty());
        let clauses: Vec<String> = groups
            .map(|(people, why)| format!("{} {why}", situation.subject(people, "is", "are")))
            .collect();
        match (&clauses[..], belief) {
            ([], _) => String::new(),
            ([only], Some(title)) if self.all().len() == 1 => {
                format!("{only}, and still believes {title}.")
            }
            ([only], Some(title)) => format!("{only}, and still believe {title}."),
            (all, _) => format!("{}.", all.join(". ")),
        }
    }

    /// Returns the command that lets them in again.
    pub(super) fn remedy(&self, situation: Situation<'_>) -> Option<Offer> {
        let offer = |label: String, line: String| Offer {
            label,
            action: Action::Room(RoomAction::Try(line)),
        };
        let wake = |verb: &str, people: &[NodeId]| {
            let command = verb.to_lowercase();
            Some(match people {
                [] => return None,
                [one] => offer(
                    format!("{verb} {}", situation.name(*one)),
                    format!("{command} {}", called(situation.snapshot.node(*one)?)),
                ),
                _ => offer(format!("{verb} everyone"), format!("{command} all")),
            })
        };
        let is_cut = !self.cut_off.is_empty() && !situation.run.network().links.cuts.is_empty();
        let heal = is_cut.then(|| offer("Heal the network".to_owned(), "heal".to_owned()));
        heal.or_else(|| wake("Thaw", &self.frozen))
            .or_else(|| wake("Restart", &self.dead))
    }
}
