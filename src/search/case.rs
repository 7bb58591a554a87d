//! A room with faults, in a form that is easy to generate at random and to shrink.

use super::plan::Plan;
use super::subject::SearchSetup;
use crate::base::ratio::Ratio;
use crate::base::rng::Seed;
use crate::base::sort;
use crate::base::time::{SimTime, Span};
use crate::command::{
    Command, FIRST_PORT, LinkRef, Memory, MessageAction, NodeRef, Scope, Setting, Target,
};
use crate::message::NodeId;
use crate::network::topology::Topology;
use crate::network::{Latency, LinkSetting, Loss};
use crate::protocol::settings::{REPICK, period};
use crate::runs::scenario::SEED;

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
pub(super) const LINE_TOPOLOGY_INDEX: usize = 1;
pub(super) const COMPLETE_TOPOLOGY_INDEX: usize = 4;

/// The new favourites. They are few, so that a node may come back to one, and two nodes may like the same.
pub(super) const TITLES: [&str; 4] = ["Emma", "Dune", "Walden", "Beloved"];

/// A node, by its place in the order of creation.
pub(super) type NodeIndex = u8;

/// A run of a search: a room, and the commands that it gets.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Case {
    pub(super) seed: Seed,
    /// The indices of those of the subject's setup commands that it has.
    pub(super) setup_command_indices: Vec<usize>,
    /// An index of [`TOPOLOGIES`].
    pub(super) topology_index: usize,
    pub(super) node_count: NodeIndex,
    /// The commands after the nodes are created, in order of time.
    pub(super) actions: Vec<TimedAction>,
    /// The time for which it runs at least.
    pub(super) earliest_end_ms: u64,
}

/// An action with its time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct TimedAction {
    pub(super) at_ms: u64,
    pub(super) action: CaseAction,
}

/// What an action of a case does. Periods and latencies are in milliseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum CaseAction {
    /// A new favourite, by its index in [`TITLES`].
    NewFavourite(NodeIndex, usize),
    /// New favourites for all nodes with this period; 0 ends them.
    Repick(u64),
    /// A request with its value.
    Request(NodeIndex, u32),
    /// A new node with this one as its peer, or with all that live if the question is about nodes. No other action names it.
    Join(NodeIndex),
    /// Gives the link between two nodes this latency, and first makes them peers if they are not.
    SlowLink((NodeIndex, NodeIndex), u64),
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
    /// All links lose this share of their messages from now on.
    Loss(Ratio),
    Intercept(MessageFault),
}

/// A fault of some messages of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct MessageFault {
    pub(super) link: (NodeIndex, NodeIndex),
    /// The first of them, counted on that link from 1, and their number.
    pub(super) first_ordinal: u64,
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

/// Returns the number of nodes that join in some actions.
pub(super) fn join_count(actions: &[TimedAction]) -> NodeIndex {
    actions
        .iter()
        .filter(|timed| matches!(timed.action, CaseAction::Join(_)))
        .count() as NodeIndex
}

impl CaseAction {
    /// Returns it with other nodes; `None` if one of its nodes has no counterpart.
    pub(super) fn renumbered(
        self,
        new_index: &dyn Fn(NodeIndex) -> Option<NodeIndex>,
    ) -> Option<Self> {
        Some(match self {
            Self::Repick(_) | Self::Heal | Self::Loss(_) => self,
            Self::Join(peer) => Self::Join(new_index(peer)?),
            Self::Request(node, value) => Self::Request(new_index(node)?, value),
            Self::SlowLink((from, to), latency_ms) => {
                Self::SlowLink((new_index(from)?, new_index(to)?), latency_ms)
            }
            Self::NewFavourite(node, title_index) => {
                Self::NewFavourite(new_index(node)?, title_index)
            }
            Self::Kill(node) => Self::Kill(new_index(node)?),
            Self::Restart(node) => Self::Restart(new_index(node)?),
            Self::RestartBlank(node) => Self::RestartBlank(new_index(node)?),
            Self::RestartWithAmnesia(node) => Self::RestartWithAmnesia(new_index(node)?),
            Self::Relink(node) => Self::Relink(new_index(node)?),
            Self::Freeze(node) => Self::Freeze(new_index(node)?),
            Self::Thaw(node) => Self::Thaw(new_index(node)?),
            Self::Partition(side_mask) => {
                let nodes = (0..u64::BITS as NodeIndex).filter(|node| side_mask >> node & 1 == 1);
                Self::Partition(
                    nodes
                        .filter_map(new_index)
                        .fold(0, |mask, node| mask | 1 << node),
                )
            }
            Self::Cut(from, to) => Self::Cut(new_index(from)?, new_index(to)?),
            Self::Intercept(
                fault @ MessageFault {
                    link: (sender, receiver),
                    ..
                },
            ) => Self::Intercept(MessageFault {
                link: (new_index(sender)?, new_index(receiver)?),
                ..fault
            }),
        })
    }
}

impl Case {
    fn topology(&self, subject: &SearchSetup) -> Topology {
        subject
            .kept_topology
            .unwrap_or(TOPOLOGIES[self.topology_index])
    }

    /// Returns the links that the topology makes between its first nodes, in both directions.
    pub(super) fn initial_links(&self, subject: &SearchSetup) -> Vec<(NodeIndex, NodeIndex)> {
        let topology = self.topology(subject);
        let links = topology.links(self.node_count.into(), self.seed, node_id(0).0.into());
        let both_directions = |(a, b): (u32, u32)| {
            [
                (a as NodeIndex, b as NodeIndex),
                (b as NodeIndex, a as NodeIndex),
            ]
        };
        links.into_iter().flat_map(both_directions).collect()
    }

    /// Puts its actions in order of time; those of one instant keep their order.
    pub(super) fn sort_actions(&mut self) {
        sort::sort_by_key(&mut self.actions, |timed| timed.at_ms);
    }

    /// Returns the number of lines of its scenario that shrinking might remove.
    pub(super) fn removable_line_count(&self) -> usize {
        let setup_line_count =
            usize::from(self.seed != SEED) + usize::from(self.topology_index != 0);
        setup_line_count + self.setup_command_indices.len() + self.actions.len()
    }

    /// Returns its commands. The last ones are those of its actions.
    pub(super) fn plan(&self, subject: &SearchSetup) -> Plan {
        let subject_setup = self
            .setup_command_indices
            .iter()
            .map(|index| subject.setup_commands[*index].clone());
        let topology = Command::Set(Setting::Topology(self.topology(subject)));
        let create_nodes = Command::NewMany {
            count: self.node_count.into(),
            join: None,
        };
        let setup =
            subject_setup.chain((self.topology(subject) != TOPOLOGIES[0]).then_some(topology));
        let setup = setup
            .chain([create_nodes])
            .map(|command| (SimTime::ZERO, command));
        let time = |millis| SimTime::ZERO + Span::from_millis(millis);
        let timed_commands = |index: usize| {
            let commands = self.commands_of(index, subject).into_iter();
            commands.map(move |command| (time(self.actions[index].at_ms), command))
        };
        let action_commands = (0..self.actions.len()).flat_map(timed_commands);
        Plan {
            seed: self.seed,
            commands: setup.chain(action_commands).collect(),
            earliest_end: time(self.earliest_end_ms),
            is_random: true,
        }
    }

    /// Returns the commands of an action.
    pub(super) fn commands_of(&self, action_index: usize, subject: &SearchSetup) -> Vec<Command> {
        let target = |node| Target::Node(node_ref(node));
        let restart = |node, memory| Command::Restart {
            target: target(node),
            memory,
        };
        vec![match self.actions[action_index].action {
            CaseAction::Join(peer) => {
                return self.join_commands(&self.actions[..action_index], peer, subject);
            }
            CaseAction::SlowLink(ends, latency_ms) => {
                return self.slow_link_commands(ends, Span::from_millis(latency_ms), subject);
            }
            CaseAction::NewFavourite(node, title_index) => Command::Book {
                target: target(node),
                title: TITLES[title_index].to_owned(),
            },
            CaseAction::Repick(period_ms) => {
                let span = (period_ms > 0).then(|| Span::from_millis(period_ms));
                Command::Set(Setting::Number(REPICK, period(span)))
            }
            CaseAction::Request(node, value) => Command::Request {
                target: target(node),
                value: Some(value),
            },
            CaseAction::Kill(node) => Command::Kill(target(node)),
            CaseAction::Restart(node) => restart(node, Memory::Books),
            CaseAction::RestartBlank(node) => restart(node, Memory::Blank),
            CaseAction::RestartWithAmnesia(node) => restart(node, Memory::Amnesia),
            CaseAction::Relink(node) => {
                let links = self
                    .initial_links(subject)
                    .into_iter()
                    .filter(|(from, _)| *from == node);
                link_command(node, links.map(|(_, to)| to))
            }
            CaseAction::Freeze(node) => Command::Freeze(target(node)),
            CaseAction::Thaw(node) => Command::Thaw(target(node)),
            CaseAction::Partition(side_mask) => {
                let group = |bit| {
                    let nodes = (0..self.node_count).filter(|node| side_mask >> node & 1 == bit);
                    nodes.map(node_ref).collect()
                };
                Command::Partition(vec![group(side_mask & 1), group(!side_mask & 1)])
            }
            CaseAction::Cut(from, to) => Command::Cut(link_ref((from, to))),
            CaseAction::Heal => Command::Heal(None),
            CaseAction::Loss(share) => Command::Links(
                LinkSetting::Loss(Some(Loss::Each(share))),
                Scope::Everywhere,
            ),
            CaseAction::Intercept(fault) => Command::Intercept {
                messages: (fault.first_ordinal, fault.first_ordinal + fault.count - 1),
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

    /// Returns the commands by which a node joins after some actions. They link it by hand, because `new … join` sends a greeting.
    fn join_commands(
        &self,
        earlier_actions: &[TimedAction],
        peer: NodeIndex,
        subject: &SearchSetup,
    ) -> Vec<Command> {
        let earlier_join_count = join_count(earlier_actions);
        let (newcomer, name) = match earlier_join_count {
            0 => (self.node_count, "newcomer".to_owned()),
            _ => (
                self.node_count + earlier_join_count,
                format!("newcomer{}", earlier_join_count + 1),
            ),
        };
        // A link to a dead node is refused. The first node is always linked: if its crash was not refused, this join is.
        let should_link = |node: &NodeIndex| {
            *node == 0
                || earlier_actions
                    .iter()
                    .all(|timed| timed.action != CaseAction::Kill(*node))
        };
        let peers = if subject.has_question_about_nodes() {
            (0..newcomer).filter(should_link).collect()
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

    fn slow_link_commands(
        &self,
        ends: (NodeIndex, NodeIndex),
        latency: Span,
        subject: &SearchSetup,
    ) -> Vec<Command> {
        let (one, other) = ends;
        let new_link =
            (!self.initial_links(subject).contains(&ends)).then(|| link_command(one, [other]));
        let scope = Scope::Link(LinkRef {
            both_ways: true,
            ..link_ref(ends)
        });
        let set_latency = Command::Links(
            LinkSetting::Latency(Some(Latency::Constant(latency))),
            scope,
        );
        new_link.into_iter().chain([set_latency]).collect()
    }

    /// Returns the fewest of its first nodes that are more than half of them.
    pub(super) fn majority(&self) -> usize {
        usize::from(self.node_count) / 2 + 1
    }

    /// Returns whether a majority runs in the end, which an election by votes needs.
    pub(super) fn keeps_majority(&self) -> bool {
        let is_running = |node: &NodeIndex| {
            let latest = self
                .actions
                .iter()
                .rev()
                .find_map(|timed| match timed.action {
                    CaseAction::Kill(it) if it == *node => Some(false),
                    CaseAction::Restart(it)
                    | CaseAction::RestartBlank(it)
                    | CaseAction::RestartWithAmnesia(it)
                        if it == *node =>
                    {
                        Some(true)
                    }
                    _ => None,
                });
            latest.unwrap_or(true)
        };
        (0..self.node_count).filter(is_running).count() >= self.majority()
    }

    /// Returns whether it has a steady loss that never ends.
    pub(super) fn ends_with_loss(&self) -> bool {
        let mut actions = self.actions.iter().map(|timed| timed.action);
        let last = actions.rfind(|action| matches!(action, CaseAction::Loss(_)));
        last.is_some_and(|last| last != CaseAction::Loss(Ratio::NONE))
    }

    /// Returns whether its faults of messages are short. A membership protocol must take a long silence for a crash.
    pub(super) fn has_only_brief_message_faults(&self, round_ms: u64) -> bool {
        self.actions.iter().all(|timed| match timed.action {
            CaseAction::Intercept(MessageFault {
                interception: Interception::Lost,
                count,
                ..
            }) => count == 1,
            CaseAction::Intercept(MessageFault {
                interception: Interception::Delayed(delay_ms),
                count,
                ..
            }) => count == 1 && delay_ms <= round_ms,
            _ => true,
        })
    }
}
