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
pub(super) const LINE: usize = 1;
pub(super) const COMPLETE: usize = 4;

/// The new favourites. They are few, so that a node may come back to one, and two nodes may like the same.
pub(super) const TITLES: [&str; 4] = ["Emma", "Dune", "Walden", "Beloved"];

/// A node, by its place in the order of creation.
pub(super) type NodeIndex = u8;

/// A run. Times are in milliseconds.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Case {
    pub(super) seed: Seed,
    /// The indices of the subject's settings that it has.
    pub(super) settings: Vec<usize>,
    /// An index of [`TOPOLOGIES`].
    pub(super) topology: usize,
    pub(super) nodes: NodeIndex,
    /// The commands after the nodes are created, in order of time.
    pub(super) lines: Vec<Line>,
    /// The time for which it runs at least.
    pub(super) end: u64,
}

/// A command with its time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Line {
    pub(super) at: u64,
    pub(super) action: Action,
}

/// A command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Action {
    /// A new favourite, by its index in [`TITLES`].
    Book(NodeIndex, usize),
    /// New favourites for all nodes with this period; 0 ends them.
    Repick(u64),
    /// A request with its value.
    Request(NodeIndex, u32),
    /// A new node with this one as its peer, or with all if the question is who is alive. No other line names it.
    Join(NodeIndex),
    /// Gives the link between two nodes this latency, and first makes them peers if they are not.
    Lag((NodeIndex, NodeIndex), u64),
    Kill(NodeIndex),
    Restart(NodeIndex),
    /// A restart without books and peers, and if it says so without the version counter.
    Wipe(NodeIndex, bool),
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
    pub(super) fate: Fate,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Fate {
    Lost,
    Duplicated,
    Delayed(u64),
}

/// Returns the number of a node in a run.
pub(super) fn id(node: NodeIndex) -> NodeId {
    NodeId(u32::from(FIRST_PORT) + u32::from(node))
}

fn port(node: NodeIndex) -> NodeRef {
    NodeRef::Port(FIRST_PORT + u16::from(node))
}

fn link((from, to): (NodeIndex, NodeIndex)) -> LinkRef {
    LinkRef {
        from: port(from),
        to: port(to),
        both_ways: false,
    }
}

/// Returns the command that makes a node the peer of others.
fn link_to(node: NodeIndex, peers: impl IntoIterator<Item = NodeIndex>) -> Command {
    let mut peers: Vec<NodeRef> = peers.into_iter().map(port).collect();
    let peers = match peers.len() {
        1 => peers.remove(0),
        _ => NodeRef::Several(peers),
    };
    Command::Link(port(node), peers)
}

/// Returns the number of nodes that join in some lines.
pub(super) fn join_count(lines: &[Line]) -> NodeIndex {
    lines
        .iter()
        .filter(|line| matches!(line.action, Action::Join(_)))
        .count() as NodeIndex
}

impl Action {
    /// Returns it with other nodes; `None` if one of its nodes has no counterpart.
    pub(super) fn renumbered(self, to: &dyn Fn(NodeIndex) -> Option<NodeIndex>) -> Option<Self> {
        Some(match self {
            Self::Repick(_) | Self::Heal => self,
            Self::Join(peer) => Self::Join(to(peer)?),
            Self::Request(node, value) => Self::Request(to(node)?, value),
            Self::Lag((one, other), latency) => Self::Lag((to(one)?, to(other)?), latency),
            Self::Book(node, title) => Self::Book(to(node)?, title),
            Self::Kill(node) => Self::Kill(to(node)?),
            Self::Restart(node) => Self::Restart(to(node)?),
            Self::Wipe(node, all) => Self::Wipe(to(node)?, all),
            Self::Relink(node) => Self::Relink(to(node)?),
            Self::Freeze(node) => Self::Freeze(to(node)?),
            Self::Thaw(node) => Self::Thaw(to(node)?),
            Self::Partition(side) => {
                let nodes = (0..u64::BITS as NodeIndex).filter(|node| side >> node & 1 == 1);
                Self::Partition(nodes.filter_map(to).fold(0, |all, node| all | 1 << node))
            }
            Self::Cut(from, other) => Self::Cut(to(from)?, to(other)?),
            Self::Messages(messages) => Self::Messages(MessageFault {
                link: (to(messages.link.0)?, to(messages.link.1)?),
                ..messages
            }),
        })
    }
}

impl Case {
    /// Returns the links between its nodes, in both directions.
    pub(super) fn links(&self) -> Vec<(NodeIndex, NodeIndex)> {
        let topology = TOPOLOGIES[self.topology];
        let links = topology.links(self.nodes.into(), self.seed, id(0).0.into());
        let both = |(a, b): (u32, u32)| {
            [
                (a as NodeIndex, b as NodeIndex),
                (b as NodeIndex, a as NodeIndex),
            ]
        };
        links.into_iter().flat_map(both).collect()
    }

    /// Puts its lines in order of time; those of one instant keep their order.
    pub(super) fn sort(&mut self) {
        sort::sort_by_key(&mut self.lines, |line| line.at);
    }

    /// Returns the number of lines of its scenario that could be missing.
    pub(super) fn length(&self) -> usize {
        let room = usize::from(self.seed != SEED) + usize::from(self.topology != 0);
        room + self.settings.len() + self.lines.len()
    }

    /// Returns its commands. The last ones are those of its lines.
    pub(super) fn plan(&self, subject: &Subject) -> Plan {
        let settings = self.settings.iter().map(|at| subject.settings[*at].clone());
        let topology = Command::Set(Setting::Topology(TOPOLOGIES[self.topology]));
        let nodes = Command::NewMany {
            count: self.nodes.into(),
            join: None,
        };
        let room = settings.chain((self.topology != 0).then_some(topology));
        let room = room.chain([nodes]).map(|command| (SimTime::ZERO, command));
        let time = |millis| SimTime::ZERO + Span::from_millis(millis);
        let of_line = |index: usize| {
            let commands = self.commands_of(index, subject).into_iter();
            commands.map(move |command| (time(self.lines[index].at), command))
        };
        let lines = (0..self.lines.len()).flat_map(of_line);
        Plan {
            seed: self.seed,
            commands: room.chain(lines).collect(),
            end: time(self.end),
            is_random: true,
        }
    }

    /// Returns the commands of a line.
    pub(super) fn commands_of(&self, index: usize, subject: &Subject) -> Vec<Command> {
        let target = |node| Target::Node(port(node));
        let restart = |node, memory| Command::Restart {
            target: target(node),
            memory,
        };
        vec![match self.lines[index].action {
            Action::Join(peer) => {
                return self.join_commands(join_count(&self.lines[..index]), peer, subject);
            }
            Action::Lag(ends, latency) => {
                return self.lag_commands(ends, Span::from_millis(latency));
            }
            Action::Book(node, title) => Command::Book {
                target: target(node),
                title: TITLES[title].to_owned(),
            },
            Action::Repick(every) => {
                let every = (every > 0).then(|| Span::from_millis(every));
                Command::Set(Setting::Number(REPICK, period(every)))
            }
            Action::Request(node, value) => Command::Request {
                target: target(node),
                value: Some(value),
            },
            Action::Kill(node) => Command::Kill(target(node)),
            Action::Restart(node) => restart(node, Memory::Books),
            Action::Wipe(node, false) => restart(node, Memory::Blank),
            Action::Wipe(node, true) => restart(node, Memory::Amnesia),
            Action::Relink(node) => {
                let links = self.links().into_iter().filter(|(from, _)| *from == node);
                link_to(node, links.map(|(_, to)| to))
            }
            Action::Freeze(node) => Command::Freeze(target(node)),
            Action::Thaw(node) => Command::Thaw(target(node)),
            Action::Partition(side) => {
                let group = |bit| {
                    let nodes = (0..self.nodes).filter(|node| side >> node & 1 == bit);
                    nodes.map(port).collect()
                };
                Command::Partition(vec![group(side & 1), group(!side & 1)])
            }
            Action::Cut(from, to) => Command::Cut(link((from, to))),
            Action::Heal => Command::Heal(None),
            Action::Messages(messages) => Command::Intercept {
                messages: (messages.first, messages.first + messages.count - 1),
                link: link(messages.link),
                action: match messages.fate {
                    Fate::Lost => MessageAction::Drop,
                    Fate::Duplicated => MessageAction::Duplicate,
                    Fate::Delayed(by) => MessageAction::Delay(Span::from_millis(by)),
                },
            },
        }]
    }

    /// Returns the commands by which a node joins after so many others. An introducer would greet it with a message of its own.
    fn join_commands(
        &self,
        earlier: NodeIndex,
        peer: NodeIndex,
        subject: &Subject,
    ) -> Vec<Command> {
        let (newcomer, name) = match earlier {
            0 => (self.nodes, "newcomer".to_owned()),
            _ => (self.nodes + earlier, format!("newcomer{}", earlier + 1)),
        };
        let peers = if subject.is_about_members() {
            0..newcomer
        } else {
            peer..peer + 1
        };
        vec![
            Command::New {
                name,
                port: None,
                book: None,
                join: None,
            },
            link_to(newcomer, peers),
        ]
    }

    fn lag_commands(&self, ends: (NodeIndex, NodeIndex), latency: Span) -> Vec<Command> {
        let new_link = (!self.links().contains(&ends)).then(|| link_to(ends.0, [ends.1]));
        let scope = Scope::Link(LinkRef {
            both_ways: true,
            ..link(ends)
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
                fate: Fate::Lost,
                count,
                ..
            }) => count == 1,
            Action::Messages(MessageFault {
                fate: Fate::Delayed(by),
                count,
                ..
            }) => count == 1 && by <= round_ms,
            _ => true,
        })
    }
}
