//! Snapshots: the state of a run at one instant, as plain values that are cheap to share and to compare.
//!
//! The page reads nothing else of a run. A [`Snapshotter`] takes the snapshots. Parts that have not changed since the last one keep their
//! `Rc`, so a component can tell cheaply that it need not redraw.

use std::rc::Rc;

use crate::base::time::{SimTime, Span};
use crate::command::NodeRef;
use crate::command::Vocabulary;
use crate::message::{HOME, NodeId, WireMessage};
use crate::network::topology::Topology;
use crate::protocol::ProtocolConfig;
use crate::simulation::invariants::Invariant;

pub(crate) use self::faults::Fault;
pub(crate) use self::faults::TOLD_MAX as FAULTS_TOLD_MAX;
pub(crate) use self::flight::{FlightRow, flights, progress};
pub(crate) use self::frame::{Dot, Frame, frame};
pub(crate) use self::link_settings::LinkSettings;
pub(crate) use self::links::LinkMark;
pub(crate) use self::log::{LogFilter, caption, story};
pub(crate) use self::nemesis::{HealthView, ScheduleView};
pub(crate) use self::preview::{Difference, Preview, happened};
pub(crate) use self::traffic::{Amount, TrafficView, bytes, traffic};
pub(crate) use self::{
    cuts::CutLinks,
    frame::frame_following,
    log::{log, telling_entry},
};
pub(crate) use crate::analysis::narration::LogRow;
pub(crate) use crate::base::time::seconds;
pub(crate) use crate::simulation::invariants::InvariantResult;
pub(crate) use crate::simulation::{Islands, Status, Summary};

mod capture;
mod cuts;
mod faults;
mod flight;
mod frame;
mod link_settings;
pub(crate) mod links;
mod log;
mod nemesis;
mod preview;
pub(crate) mod titles;
pub(crate) mod traffic;

pub(crate) use capture::Snapshotter;

/// The most books in completions.
const BOOKS_OFFERED_MAX: usize = 100;
/// The most commands in a snapshot.
pub(crate) const COMMANDS_MAX: usize = 50;

/// A node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct NodeView {
    /// The node.
    pub id: NodeId,
    /// Its name.
    pub name: Rc<str>,
    /// Its port.
    pub port: u16,
    /// Its state.
    pub status: Status,
    /// Its city, if the latencies depend on cities.
    pub city: Option<&'static str>,
    /// The number of its restarts.
    pub incarnation: u32,
    /// Its favourite book.
    pub favourite: Rc<str>,
    /// The version of its favourite.
    pub version: u64,
    /// The number of running nodes whose newest favourite it knows, itself included.
    pub knows: u32,
    /// The number of running nodes.
    pub of: u32,
    /// The number of its peers.
    pub peer_count: usize,
    /// It knows every other node without being told.
    pub knows_everybody: bool,
    /// Facts that its protocols add, each with the words before it, the most telling first.
    pub facts: Vec<(&'static str, String)>,
    /// The number of messages it sent.
    pub sent: u64,
    /// The number of messages it received.
    pub delivered: u64,
    /// The number of messages that wait until it is thawed.
    pub waiting: usize,
    /// Its faults.
    pub health: HealthView,
    /// The number of message ids it remembers, and the number it has forgotten because its memory is limited.
    pub seen: (usize, u64),
    /// The nodes that doubt it, and why; only in its [detail](Snapshotter::detail).
    pub doubted: Option<String>,
    /// The variables of its protocol, if that is a script: names and values; only in its [detail](Snapshotter::detail).
    pub variables: Vec<(String, String)>,
}

/// The TTL of the suggested message.
const TTL_OFFERED: u8 = 4;

impl NodeView {
    /// Returns it without the counts and facts that change with nearly every message.
    pub(crate) fn without_traffic(&self) -> Self {
        Self {
            facts: Vec::new(),
            sent: 0,
            delivered: 0,
            seen: (0, 0),
            ..self.clone()
        }
    }

    /// Returns the message that tells of its current favourite.
    pub(crate) fn message(&self) -> WireMessage {
        WireMessage {
            uuid: format!("about-{}-v{}", self.name, self.version),
            address: HOME.to_owned(),
            port: self.port,
            version: self.version,
            ttl: TTL_OFFERED,
            payload: self.favourite.to_string(),
        }
    }
}

impl NodeView {
    /// Returns it by its name, for a command.
    pub(crate) fn by_name(&self) -> NodeRef {
        NodeRef::Name(self.name.to_string())
    }
}

/// The state of a run at one instant.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Snapshot {
    /// The instant.
    pub now: SimTime,
    /// The number of rounds that have passed.
    pub round: u64,
    /// Nothing is left to happen.
    pub is_over: bool,
    /// The nodes, in order of creation.
    pub nodes: Vec<Rc<NodeView>>,
    /// The links, in order: the indexes of two peers, the smaller first, and whether both know each other.
    pub links: Rc<Vec<(usize, usize, bool)>>,
    /// The links with faults or a role, in order.
    pub marks: Rc<Vec<LinkMark>>,
    /// For each node, the number of others that suspect it and that think it is dead; empty if nodes do not watch each other, or in large
    /// rooms.
    pub doubts: Rc<Vec<[u32; 2]>>,
    /// The side of the partition that each node is on, numbered from 0; empty without a partition.
    pub sides: Rc<Vec<u32>>,
    /// The groups of running nodes that can hear of each other.
    pub islands: Rc<Islands>,
    /// The network faults that the user has caused.
    pub faults: Rc<Vec<Fault>>,
    /// The active schedules, in order of number.
    pub schedules: Rc<Vec<ScheduleView>>,
    /// The totals of the run.
    pub summary: Summary,
    /// The protocols of the nodes.
    pub choice: ProtocolConfig,
    /// The longest round trip, if it is too long for the rounds.
    pub outlasts: Option<Span>,
    /// The settings: names and values.
    pub settings: Rc<Vec<(&'static str, String)>>,
    pub link_settings: Rc<LinkSettings>,
    /// How nodes that are created together are linked.
    pub topology: Topology,
    /// The state of the invariants.
    pub invariants: Vec<(Invariant, InvariantResult)>,
    /// The latest commands with their times, latest first; at most [`COMMANDS_MAX`].
    pub commands: Rc<Vec<(SimTime, String)>>,
    /// The total number of commands.
    pub commands_given: usize,
}

impl Snapshot {
    /// Returns a node by its id.
    pub(crate) fn node(&self, id: NodeId) -> Option<&Rc<NodeView>> {
        self.nodes.iter().find(|node| node.id == id)
    }

    /// Returns the words that commands about this room may contain.
    pub(crate) fn vocabulary(&self) -> Vocabulary {
        let mut books: Vec<String> = Vec::new();
        let nodes = self.nodes.iter();
        for title in nodes
            .clone()
            .take(BOOKS_OFFERED_MAX)
            .map(|it| &*it.favourite)
        {
            if !books.iter().any(|book| book == title) {
                books.push(title.to_owned());
            }
        }
        let nodes = nodes.map(|it| (it.name.to_string(), it.port)).collect();
        Vocabulary { nodes, books }
    }
}

/// Replaces `kept` with `new` unless they are equal.
pub(crate) fn keep_if_equal<T: PartialEq>(kept: &mut Rc<T>, new: T) {
    if **kept != new {
        *kept = Rc::new(new);
    }
}

#[cfg(test)]
mod tests;
