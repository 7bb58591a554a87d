//! A room with faults, in a form that is easy to draw and to change.

use super::plan::Plan;
use super::subject::Subject;
use crate::base::rng::Seed;
use crate::base::sort;
use crate::base::time::{SimTime, Span};
use crate::command::{
    Command, FIRST_PORT, LinkRef, Memory, MessageAction, NodeRef, Scope, Setting, Target,
};
use crate::message::NodeId;
use crate::network::{Latency, LinkSetting};
use crate::scenario::file::SEED;
use crate::settings::{REPICK, period};
use crate::topology::Topology;

/// The topologies of rooms, the simplest first. The first needs no command.
pub(super) const TOPOLOGIES: [Topology; 8] = [
    Topology::Random(1),
    Topology::Line,
    Topology::Star,
    Topology::Ring,
    Topology::Complete,
    Topology::Tree,
    Topology::Grid,
    Topology::Random(2),
];

/// Indices of [`TOPOLOGIES`].
pub(super) const LINE_INDEX: usize = 1;
pub(super) const COMPLETE_INDEX: usize = 4;

/// The new favourites. They are few, so that a node may come back to one, and two nodes may like the same.
pub(super) const TITLES: [&str; 4] = ["Emma", "Dune", "Walden", "Beloved"];

/// A node, by its place in the order of creation.
pub(super) type NodeIndex = u8;

/// A run of a search: a room, and the commands that it gets.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Case {
    pub(super) seed: Seed,
    /// The subject's settings that it has.
    pub(super) setting_indices: Vec<usize>,
    /// An index of [`TOPOLOGIES`].
    pub(super) topology_index: usize,
    pub(super) node_count: NodeIndex,
    /// The commands after the nodes are created, in order of time.
    pub(super) lines: Vec<ScenarioLine>,
    /// The time for which it runs at least.
    pub(super) end_ms: u64,
}

/// An action with its time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ScenarioLine {
    pub(super) at_ms: u64,
    pub(super) action: Action,
}

/// What a line of a case does. Periods and latencies are in milliseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Action {
    /// A new favourite, by its index in [`TITLES`].
    Book(NodeIndex, usize),
    /// New favourites for all nodes with this period; 0 ends them.
    Repick(u64),
    /// A request with its value.
    Request(NodeIndex, u32),
    /// A new node with this one as its peer, or with all that live if the question is who is alive. No other line names it.
    Join(NodeIndex),
    /// Gives the link between two nodes this latency, and first makes them peers if they are not.
    Lag((NodeIndex, NodeIndex), u64),
    Kill(NodeIndex),
    Restart(NodeIndex),
    /// A restart without books and peers.
    RestartBlank(NodeIndex),
    /// The same, and without the version counter.
    RestartWithAmnesia(NodeIndex),
    /// Gives a node the peers that it had at first.
    Relink(NodeIndex),
    Freeze(NodeIndex),
    Thaw(NodeIndex),
    /// Separates the nodes whose bits are set from the others.
    Partition(u64),
    Cut(NodeIndex, NodeIndex),
    Heal,
    Messages(MessageFault),
}

/// A fault of some messages of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct MessageFault {
    pub(super) link: (NodeIndex, NodeIndex),
    /// The first of them, counted on that link from 1, and their number.
    pub(super) first: u64,
    pub(super) count: u64,
    pub(super) interception: Interception,
}

/// What a fault does to a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Interception {
    Lost,
    Duplicated,
    /// By so many milliseconds.
    Delayed(u64),
}

/// Returns the ID that a node has in the run.
pub(super) fn node_id(node: NodeIndex) -> NodeId {
    NodeId(u32::from(FIRST_PORT) + u32::from(node))
}

fn node_ref(node: NodeIndex) -> NodeRef {
    NodeRef::Port(FIRST_PORT + u16::from(node))
}

fn link_ref((from, to): (NodeIndex, NodeIndex)) -> LinkRef {
    LinkRef {
        from: node_ref(from),
        to: node_ref(to),
        both_ways: false,
    }
}

/// Returns the command that makes a node the peer of others.
fn link_command(node: NodeIndex, peers: impl IntoIterator<Item = NodeIndex>) -> Command {
    let mut peers: Vec<NodeRef> = peers.into_iter().map(node_ref).collect();
    let peers = match peers.len() {
        1 => peers.remove(0),
        _ => NodeRef::Several(peers),
    };
    Command::Link(node_ref(node), peers)
}

/// Returns the number of nodes that join in some lines.
pub(super) fn join_count(lines: &[ScenarioLine]) -> NodeIndex {
    lines
        .iter()
        .filter(|line| matches!(line.action, Action::Join(_)))
        .count() as NodeIndex
}

impl Action {
    /// Returns it with other nodes; `None` if one of its nodes has no counterpart.
    pub(super) fn renumbered(
        self,
        new_index: &dyn Fn(NodeIndex) -> Option<NodeIndex>,
    ) -> Option<Self> {
        Some(match self {
            Self::Repick(_) | Self::Heal => self,
            Self::Join(peer) => Self::Join(new_index(peer)?),
            Self::Request(node, value) => Self::Request(new_index(node)?, value),
            Self::Lag((from, to), latency) => {
                Self::Lag((new_index(from)?, new_index(to)?), latency)
            }
            Self::Book(node, title) => Self::Book(new_index(node)?, title),
            Self::Kill(node) => Self::Kill(new_index(node)?),
            Self::Restart(node) => Self::Restart(new_index(node)?),
            Self::RestartBlank(node) => Self::RestartBlank(new_index(node)?),
            Self::RestartWithAmnesia(node) => Self::RestartWithAmnesia(new_index(node)?),
            Self::Relink(node) => Self::Relink(new_index(node)?),
            Self::Freeze(node) => Self::Freeze(new_index(node)?),
            Self::Thaw(node) => Self::Thaw(new_index(node)?),
            Self::Partition(side) => {
                let nodes = (0..u64::BITS as NodeIndex).filter(|node| side >> node & 1 == 1);
                Self::Partition(
                    nodes
                        .filter_map(new_index)
                        .fold(0, |all, node| all | 1 << node),
                )
            }
            Self::Cut(from, to) => Self::Cut(new_index(from)?, new_index(to)?),
            Self::Messages(
                fault @ MessageFault {
                    link: (sender, receiver),
                    ..
                },
            ) => Self::Messages(MessageFault {
                link: (new_index(sender)?, new_index(receiver)?),
                ..fault
            }),
        })
    }
}

impl Case {
    /// Returns the links between its nodes, in both directions.
    pub(super) fn links(&self) -> Vec<(NodeIndex, NodeIndex)> {
        let topology = TOPOLOGIES[self.topology_index];
        let links = topology.links(self.node_count.into(), self.seed, node_id(0).0.into());
        let both_directions = |(a, b): (u32, u32)| {
            [
                (a as NodeIndex, b as NodeIndex),
                (b as NodeIndex, a as NodeIndex),
            ]
        };
        links.into_iter().flat_map(both_directions).collect()
    }

    /// Puts its lines in order of time; those of one instant keep their order.
    pub(super) fn sort(&mut self) {
        sort::sort_by_key(&mut self.lines, |line| line.at_ms);
    }

    /// Returns the number of lines of its scenario that shrinking might remove.
    pub(super) fn removable_line_count(&self) -> usize {
        let setup = usize::from(self.seed != SEED) + usize::from(self.topology_index != 0);
        setup + self.setting_indices.len() + self.lines.len()
    }

    /// Returns its commands. The last ones are those of its lines.
    pub(super) fn plan(&self, subject: &Subject) -> Plan {
        let settings = self
            .setting_indices
            .iter()
            .map(|index| subject.settings[*index].clone());
        let topology = Command::Set(Setting::Topology(TOPOLOGIES[self.topology_index]));
        let create_nodes = Command::NewMany {
            count: self.node_count.into(),
            join: None,
        };
        let setup = settings.chain((self.topology_index != 0).then_some(topology));
        let setup = setup
            .chain([create_nodes])
            .map(|command| (SimTime::ZERO, command));
        let time = |millis| SimTime::ZERO + Span::from_millis(millis);
        let timed_commands = |index: usize| {
            let commands = self.commands_of(index, subject).into_iter();
            commands.map(move |command| (time(self.lines[index].at_ms), command))
        };
        let lines = (0..self.lines.len()).flat_map(timed_commands);
        Plan {
            seed: self.seed,
            commands: setup.chain(lines).collect(),
            end: time(self.end_ms),
            is_random: true,
        }
    }

    /// Returns the commands of a line.
    pub(super) fn commands_of(&self, index: usize, subject: &Subject) -> Vec<Command> {
        let target = |node| Target::Node(node_ref(node));
        let restart = |node, memory| Command::Restart {
            target: target(node),
            memory,
        };
        vec![match self.lines[index].action {
            Action::Join(peer) => {
                return self.join_commands(&self.lines[..index], peer, subject);
            }
            Action::Lag(ends, latency) => {
                return self.lag_commands(ends, Span::from_millis(latency));
            }
            Action::Book(node, title) => Command::Book {
                target: target(node),
                title: TITLES[title].to_owned(),
            },
            Action::Repick(period_ms) => {
                let period_ms = (period_ms > 0).then(|| Span::from_millis(period_ms));
                Command::Set(Setting::Number(REPICK, period(period_ms)))
            }
            Action::Request(node, value) => Command::Request {
                target: target(node),
                value: Some(value),
            },
            Action::Kill(node) => Command::Kill(target(node)),
            Action::Restart(node) => restart(node, Memory::Books),
            Action::RestartBlank(node) => restart(node, Memory::Blank),
            Action::RestartWithAmnesia(node) => restart(node, Memory::Amnesia),
            Action::Relink(node) => {
                let links = self.links().into_iter().filter(|(from, _)| *from == node);
                link_command(node, links.map(|(_, to)| to))
            }
            Action::Freeze(node) => Command::Freeze(target(node)),
            Action::Thaw(node) => Command::Thaw(target(node)),
            Action::Partition(side) => {
                let group = |bit| {
                    let nodes = (0..self.node_count).filter(|node| side >> node & 1 == bit);
                    nodes.map(node_ref).collect()
                };
                Command::Partition(vec![group(side & 1), group(!side & 1)])
            }
            Action::Cut(from, to) => Command::Cut(link_ref((from, to))),
            Action::Heal => Command::Heal(None),
            Action::Messages(fault) => Command::Intercept {
                messages: (fault.first, fault.first + fault.count - 1),
                link: link_ref(fault.link),
                action: match fault.interception {
                    Interception::Lost => MessageAction::Drop,
                    Interception::Duplicated => MessageAction::Duplicate,
                    Interception::Delayed(delay_ms) => {
                        MessageAction::Delay(Span::from_millis(delay_ms))
                    }
                },
            },
        }]
    }

    /// Returns the commands by which a node joins after some lines. An introducer would greet it with a message of its own.
    fn join_commands(
        &self,
        earlier_lines: &[ScenarioLine],
        peer: NodeIndex,
        subject: &Subject,
    ) -> Vec<Command> {
        let earlier_joins = join_count(earlier_lines);
        let (newcomer, name) = match earlier_joins {
            0 => (self.node_count, "newcomer".to_owned()),
            _ => (
                self.node_count + earlier_joins,
                format!("newcomer{}", earlier_joins + 1),
            ),
        };
        // A link to a dead node is refused. Nobody joins after the first node has crashed, so it counts as alive.
        let is_alive = |node: &NodeIndex| {
            *node == 0
                || earlier_lines
                    .iter()
                    .all(|line| line.action != Action::Kill(*node))
        };
        let peers = if subject.asks_for_members() {
            (0..newcomer).filter(is_alive).collect()
        } else {
            vec![peer]
        };
        vec![
            Command::New {
                name,
                port: None,
                book: None,
                join: None,
            },
            link_command(newcomer, peers),
        ]
    }

    fn lag_commands(&self, ends: (NodeIndex, NodeIndex), latency: Span) -> Vec<Command> {
        let (one, other) = ends;
        let new_link = (!self.links().contains(&ends)).then(|| link_command(one, [other]));
        let scope = Scope::Link(LinkRef {
            both_ways: true,
            ..link_ref(ends)
        });
        let lag = Command::Links(
            LinkSetting::Latency(Some(Latency::Constant(latency))),
            scope,
        );
        new_link.into_iter().chain([lag]).collect()
    }

    /// Returns whether a membership protocol can be expected to survive its faults of messages. It has to take long silence for a crash.
    pub(super) fn has_only_brief_faults(&self, round_ms: u64) -> bool {
        self.lines.iter().all(|line| match line.action {
            Action::Messages(MessageFault {
                interception: Interception::Lost,
                count,
                ..
            }) => count == 1,
            Action::Messages(MessageFault {
                interception: Interception::Delayed(delay_ms),
                count,
                ..
            }) => count == 1 && delay_ms <= round_ms,
            _ => true,
        })
    }
}
