//! The commands that bring newcomers into a room: into its largest group.

use crate::analysis::snapshot::{NodeView, Snapshot, Status};
use crate::command::Command;
use crate::protocol::{Membership, ProtocolConfig};

/// A room in several groups with no link between them.
pub(crate) struct Joining<'a> {
    /// The member of the largest group through which others join.
    pub introducer: &'a NodeView,
    /// The nodes that know nobody, and that nobody knows.
    pub newcomers: Vec<&'a NodeView>,
    config: &'a ProtocolConfig,
}

impl<'a> Joining<'a> {
    /// Returns `None` if no link is missing.
    pub(crate) fn of(snapshot: &'a Snapshot) -> Option<Self> {
        let groups = snapshot.islands.unlinked()?;
        let node = |index: &usize| &*snapshot.nodes[*index];

        let introducer = groups[0]
            .iter()
            .map(node)
            .min_by_key(|member| member.status != Status::Up)?;
        let alone = groups
            .iter()
            .filter(|group| group.len() == 1)
            .flatten()
            .map(node);
        let newcomers = alone
            .filter(|node| node.peer_count == 0 && node.status != Status::Dead)
            .collect();

        Some(Self {
            introducer,
            newcomers,
            config: &snapshot.choice,
        })
    }

    /// Returns the command that gives a newcomer its first peer; `None` for the introducer, and for a node that is no newcomer.
    pub(crate) fn command(&self, node: &NodeView) -> Option<Command> {
        let is_newcomer = self.newcomers.iter().any(|newcomer| newcomer.id == node.id);
        (is_newcomer && node.id != self.introducer.id)
            .then(|| Command::Link(node.by_name(), self.introducer.by_name()))
    }

    /// Returns the command that the page offers for a newcomer: a `join` where that gets it in, or else its [link](Self::command).
    pub(crate) fn offer(&self, node: &NodeView) -> Option<Command> {
        let link = self.command(node)?;
        let can_join = node.status == Status::Up
            && self.introducer.status == Status::Up
            && !is_join_one_way(self.config);
        Some(if can_join {
            Command::Join {
                node: node.by_name(),
                introducer: self.introducer.by_name(),
            }
        } else {
            link
        })
    }
}

/// Returns the node through which a newcomer joins unless the user chooses another: one in the largest group, running if possible.
pub(crate) fn introducer(snapshot: &Snapshot) -> Option<&NodeView> {
    let living = snapshot
        .nodes
        .iter()
        .filter(|node| node.status != Status::Dead);
    let first = || {
        living
            .min_by_key(|node| node.status != Status::Up)
            .map(|node| &**node)
    };
    Joining::of(snapshot)
        .map(|joining| joining.introducer)
        .or_else(first)
}

/// Returns the command of *Add node*. The topology alone could link the node to a small group.
pub(crate) fn add_node_command(snapshot: &Snapshot) -> Command {
    let join = Joining::of(snapshot).map(|joining| joining.introducer.by_name());
    Command::NewMany { count: 1, join }
}

/// Returns the command by which the newest node joins the others; `None` unless it knows nobody and another node runs.
pub(crate) fn join_of_newest(snapshot: &Snapshot) -> Option<Command> {
    let joining =
        Joining::of(snapshot).filter(|joining| joining.introducer.status == Status::Up)?;
    joining.offer(snapshot.nodes.last()?)
}

/// Returns whether a newcomer waits for its introducer's answer.
fn is_join_answered(config: &ProtocolConfig) -> bool {
    let (_, membership) = config.numbers();
    Membership::new(membership).join_answer().is_some()
}

/// Returns whether an introducer never learns of its newcomer.
pub(crate) fn is_join_one_way(config: &ProtocolConfig) -> bool {
    let (_, membership) = config.numbers();
    Membership::new(membership).is_idle(config)
        && !is_join_answered(config)
        && !config.knows_everybody()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::snapshot::Snapshotter;
    use crate::test_support::played;

    const PAIR: &str = "new ada\nnew bob\nlink ada bob";

    #[test]
    fn an_added_node_joins_a_running_member_of_the_largest_group() {
        for (lines, command) in [
            (String::new(), "new 1"),
            (PAIR.to_owned(), "new 1"),
            (format!("new jimmy\n{PAIR}\nnew tod"), "new 1 join ada"),
            (format!("{PAIR}\nnew tod\nfreeze ada"), "new 1 join bob"),
        ] {
            let snapshot = Snapshotter::default().snapshot(&played(&lines));
            assert_eq!(add_node_command(&snapshot).to_string(), command, "{lines}");
        }
    }

    #[test]
    fn one_command_for_each_newcomer_lets_all_hear_of_all() {
        for membership in ["fixed", "swim", "memberlist", "hyparview", "cyclon", "phi"] {
            let room = format!(
                "protocol flooding over {membership}\nnew 5\nrun 5s\nnew jimmy:81\nnew tod:82\nrun 5s"
            );
            let snapshot = Snapshotter::default().snapshot(&played(&room));
            let joining = Joining::of(&snapshot).expect(membership);

            let commands: Vec<String> = snapshot
                .nodes
                .iter()
                .filter_map(|node| Some(joining.offer(node)?.to_string()))
                .collect();
            assert_eq!(commands.len(), 2, "{membership}");

            let joined = played(&format!("{room}\n{}\nrun 60s", commands.join("\n")));
            assert!(joined.summary().converged_at_us.is_some(), "{membership}");
        }
    }
}
