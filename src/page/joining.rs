//! The commands that bring newcomers into a room: into its largest group, and onto their introducer's side.

use crate::command::{Command, NodeRef};
use crate::display::snapshot::{NodeView, Snapshot, Status};
use crate::message::NodeId;
use crate::page::chosen::chosen_protocol;
use crate::page::drawing::partition;
use crate::protocol::guide::Wiring;
use crate::protocol::{Membership, ProtocolConfig};
use crate::simulation::Simulation;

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
            .filter(|node| node.peer_count() == 0 && node.status != Status::Dead)
            .collect();

        Some(Self {
            introducer,
            newcomers,
            config: &snapshot.choice,
        })
    }

    /// Returns the command that gives a newcomer its first peer; `None` for the introducer, and for a node that is no newcomer.
    pub(crate) fn command(&self, node: &NodeView) -> Option<String> {
        let is_newcomer = self.newcomers.iter().any(|newcomer| newcomer.id == node.id);
        (is_newcomer && node.id != self.introducer.id)
            .then(|| format!("link {} {}", called(node), called(self.introducer)))
    }

    /// Returns the command that the page offers for a newcomer: a `join` where that gets it in, or else its [link](Self::command).
    pub(crate) fn offer(&self, node: &NodeView) -> Option<String> {
        let link = self.command(node)?;
        let can_join = node.status == Status::Up
            && self.introducer.status == Status::Up
            && !is_join_one_way(self.config);
        Some(if can_join {
            format!("join {} {}", called(node), called(self.introducer))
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
pub(crate) fn add_node_command(snapshot: &Snapshot) -> String {
    match Joining::of(snapshot) {
        Some(joining) => format!("new 1 join {}", called(joining.introducer)),
        None => "new 1".to_owned(),
    }
}

/// Returns the command by which the newest node joins the others; `None` unless it knows nobody and another node runs.
pub(crate) fn join_of_newest(snapshot: &Snapshot) -> Option<String> {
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
fn is_join_one_way(config: &ProtocolConfig) -> bool {
    let (_, membership) = config.numbers();
    Membership::new(membership).is_idle(config)
        && !is_join_answered(config)
        && !config.knows_everybody()
}

/// Returns the lines that add the same nodes as a command, and also put them on their introducer's side of a split, or link it back to
/// them. `grown` is the room after that command. Returns `None` if the command needs no help.
pub(crate) fn welcome(grown: &Simulation, command: &Command) -> Option<Vec<String>> {
    let ids = grown.members().ids();
    let count = match command {
        Command::NewMany { count, .. } => *count as usize,
        _ => 1,
    };
    let newcomers = &ids[ids.len() - count..];
    let first = newcomers[0];
    let introducer = grown.members().get(first)?.node.introducer()?;
    let by_name = |id| NodeRef::Name(grown.directory().label(id).to_string());

    let mut lines = vec![command.to_string()];
    let cuts = &grown.network().links.cuts;
    if cuts.group(first) != cuts.group(introducer) {
        let ports: Vec<u16> = ids.iter().map(|id| id.port()).collect::<Option<_>>()?;
        let sides = ids.iter().map(|id| {
            cuts.group(if newcomers.contains(id) {
                introducer
            } else {
                *id
            })
        });
        let split = partition(&ports, &Vec::from_iter(sides)).ok()?;

        // A single node asks only after it has changed sides.
        let new = match command.clone() {
            Command::New {
                name, port, book, ..
            } => Command::New {
                name,
                port,
                book,
                join: None,
            },
            _ if count == 1 => Command::New {
                name: grown.directory().label(first).to_string(),
                port: None,
                book: None,
                join: None,
            },
            many => many,
        };
        let join = Command::Join {
            node: by_name(first),
            introducer: by_name(introducer),
        };
        lines = vec![new.to_string(), split, join.to_string()];
    }
    let mut peers = if count == 1 {
        peers_of_newcomer(grown, first)
    } else {
        Vec::new()
    };
    if is_join_one_way(grown.choice()) && !peers.contains(&introducer) {
        peers.push(introducer);
    }
    if !peers.is_empty() {
        let peers = NodeRef::Several(peers.into_iter().map(by_name).collect());
        lines.push(Command::Link(by_name(first), peers).to_string());
    }
    (lines.len() > 1).then_some(lines)
}

/// Returns the nodes that a newcomer has to be linked to, because its protocols would never introduce them.
fn peers_of_newcomer(run: &Simulation, newcomer: NodeId) -> Vec<NodeId> {
    let config = run.choice();
    let chooses_peers = config.knows_everybody()
        || config.learns_peers()
        || config.about_membership().has_partial_views();
    let Some(entry) = chosen_protocol(run).filter(|_| !chooses_peers) else {
        return Vec::new();
    };

    let others =
        run.ids_where(|member| member.status != Status::Dead && member.node.id() != newcomer);
    let wanted = match (entry.guide.fit)(others.len() + 1).wiring {
        Wiring::Cluster => 0,
        Wiring::Ring => 1,
        Wiring::Shortcuts(count) => 1 + count,
        Wiring::Complete => others.len(),
    };
    let step = (others.len() / wanted.max(1)).max(1);
    others
        .into_iter()
        .rev()
        .step_by(step)
        .take(wanted)
        .collect()
}

/// Returns what a command calls a node: its name, or its port if the name could be taken for something else.
pub(crate) fn called(node: &NodeView) -> String {
    let is_plain = node.name.chars().all(char::is_alphanumeric);
    let begins = node.name.chars().next().is_some_and(char::is_alphabetic);
    if is_plain && begins && &*node.name != "all" {
        node.name.to_string()
    } else {
        node.port.to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::display::snapshot::Snapshotter;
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
            let snapshot = Snapshotter::default().snapshot(&played(&lines), 0);
            assert_eq!(add_node_command(&snapshot), command, "{lines}");
        }
    }

    #[test]
    fn one_command_for_each_newcomer_lets_all_hear_of_all() {
        for membership in ["fixed", "swim", "memberlist", "hyparview", "cyclon", "phi"] {
            let room = format!(
                "protocol flooding over {membership}\nnew 5\nrun 5s\nnew jimmy:81\nnew tod:82\nrun 5s"
            );
            let snapshot = Snapshotter::default().snapshot(&played(&room), 0);
            let joining = Joining::of(&snapshot).expect(membership);

            let commands: Vec<String> = snapshot
                .nodes
                .iter()
                .filter_map(|node| joining.offer(node))
                .collect();
            assert_eq!(commands.len(), 2, "{membership}");

            let joined = played(&format!("{room}\n{}\nrun 60s", commands.join("\n")));
            assert!(joined.summary().converged_at_us.is_some(), "{membership}");
        }
    }
}
