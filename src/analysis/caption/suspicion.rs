//! Captions under a failure detector: what the others think of a node that has fallen silent.

use super::Captioner;
use crate::command::{Command, Target};
use crate::message::{Liveness, NodeId};
use crate::simulation::Status;

impl Captioner<'_> {
    /// Returns the other running nodes that think this of a node.
    fn believers(self, about: NodeId, is: Liveness) -> Vec<NodeId> {
        let members = self.run.members().iter();
        let believers = members.filter(|(id, member)| {
            let beliefs = member.node.membership().members();
            self.is_up(*id) && beliefs.is_some_and(|beliefs| beliefs.thinks(about, is))
        });
        believers.map(|(id, _)| id).collect()
    }

    /// Returns who has yet to notice that a node is gone; `None` if no failure detector thinks it is alive.
    pub(super) fn unaware(self, id: NodeId) -> Option<String> {
        let unaware = self.believers(id, Liveness::Alive);
        let think = self.list(&unaware).with("still thinks", "still think");
        (!unaware.is_empty())
            .then(|| format!("{think} it is alive, until its silence raises suspicion"))
    }

    pub(super) fn suspicion(self) -> Option<String> {
        let command = &self.run.commands().last()?.command;
        let (node, is, status_after) = match command {
            Command::Kill(Target::Node(node)) => (node, "is dead", Some(Status::Dead)),
            Command::Remove(Target::Node(node)) => (node, "has left", None),
            Command::Freeze(Target::Node(node)) => (node, "is only frozen", Some(Status::Frozen)),
            Command::Isolate(node) => (node, "is only cut off", Some(Status::Up)),
            Command::Thaw(Target::Node(node)) => (node, "is back", Some(Status::Up)),
            Command::Restart {
                target: Target::Node(node),
                ..
            } => (node, "is back", Some(Status::Up)),
            _ => return None,
        };
        let id = self.find(node)?;
        let [alive, suspect, dead] =
            [Liveness::Alive, Liveness::Suspect, Liveness::Dead].map(|is| self.believers(id, is));
        // A schedule may have undone the command.
        let status = self.run.members().get(id).map(|member| member.status);
        let name = self.name(id);
        if status != status_after || alive.len() + suspect.len() + dead.len() == 0 {
            return None;
        }
        if suspect.is_empty() && dead.is_empty() {
            return Some(match command {
                Command::Thaw(_) | Command::Restart { .. } => {
                    format!("{name} is back, and nobody suspects it.")
                }
                _ => format!("{name} {is}, but nobody has noticed yet."),
            });
        }
        let opinions = [
            (suspect, "suspects it", "suspect it"),
            (dead, "has declared it dead", "have declared it dead"),
            (alive, "thinks it is alive", "think it is alive"),
        ];
        let held = opinions.iter().filter(|(who, ..)| !who.is_empty());
        let held: Vec<String> = held
            .map(|(who, one, many)| self.list(who).with(one, many))
            .collect();
        Some(format!("{name} {is}: {}.", held.join("; ")))
    }
}
