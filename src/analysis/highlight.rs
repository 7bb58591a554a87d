//! Highlighting: the nodes, links, messages and cells that belong to the thing under the pointer, in every view.
//!
//! Elements carry an attribute that names what they show, a [`Pointed`] as text. The app listens at the root of the page and looks up in
//! the run what belongs to it. So a row of the log highlights its message in the picture, its line in the space-time diagram and its cell
//! in the matrix, and no view knows of the others.

use std::fmt;
use std::str::FromStr;

use std::rc::Rc;

use crate::analysis::why::Hop;
use crate::base::sort;
use crate::message::{NodeId, Packet};
use crate::network::Flight;
use crate::simulation::Simulation;
use crate::simulation::journal::{Entry, EventKind, NOBODY, Transit};

/// The number of log entries that are searched for a message.
pub(crate) const SEARCHED_MAX: usize = 20_000;
/// The most messages that are highlighted with a link.
pub(crate) const MESSAGES_MAX: usize = 200;

/// A thing under the pointer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Pointed {
    /// A node.
    Node(NodeId),
    /// A link, in one direction.
    Link(NodeId, NodeId),
    /// A message, by its number.
    Message(u64),
    /// A log entry, by its number.
    Entry(u64),
    /// The first node's knowledge of the second one's favourite.
    Cell(NodeId, NodeId),
}

impl fmt::Display for Pointed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Node(node) => write!(f, "node {}", node.0),
            Self::Link(from, to) => write!(f, "link {} {}", from.0, to.0),
            Self::Message(number) => write!(f, "message {number}"),
            Self::Entry(number) => write!(f, "entry {number}"),
            Self::Cell(node, origin) => write!(f, "cell {} {}", node.0, origin.0),
        }
    }
}

impl FromStr for Pointed {
    type Err = ();

    /// Parses the output of [`Display`](fmt::Display). Only the page itself writes it, so errors need no message.
    fn from_str(text: &str) -> Result<Self, ()> {
        let mut words = text.split(' ');
        let kind = words.next().ok_or(())?;
        let mut number = || words.next().and_then(|word| word.parse().ok()).ok_or(());
        let node = |number: u64| u32::try_from(number).map(NodeId).map_err(|_| ());
        let pointed = match kind {
            "node" => Self::Node(node(number()?)?),
            "link" => Self::Link(node(number()?)?, node(number()?)?),
            "message" => Self::Message(number()?),
            "entry" => Self::Entry(number()?),
            "cell" => Self::Cell(node(number()?)?, node(number()?)?),
            _ => return Err(()),
        };
        if words.next().is_some() {
            return Err(());
        }
        Ok(pointed)
    }
}

/// The highlighted things, sorted and without duplicates.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Highlights {
    /// The nodes.
    pub nodes: Vec<NodeId>,
    /// The links, in one direction each.
    pub links: Vec<(NodeId, NodeId)>,
    /// The messages, by number.
    pub messages: Vec<u64>,
    /// The cells: a node, and the origin of a favourite.
    pub cells: Vec<(NodeId, NodeId)>,
    /// Texts beside nodes.
    pub notes: Vec<(NodeId, Rc<str>)>,
    /// The nodes that are named first where not all names fit.
    pub named: Vec<NodeId>,
}

/// Returns the nodes whose names occur in a text.
pub(crate) fn named_in(run: &Simulation, text: &str) -> Vec<NodeId> {
    let words = || text.split(|c: char| !c.is_alphanumeric());
    let is_named = |id: &NodeId| {
        let name = run.directory().label(*id);
        words().any(|word| word.eq_ignore_ascii_case(&name))
    };
    let ids = run.members().ids().iter().copied();
    ids.filter(is_named).collect()
}

impl Highlights {
    /// Returns whether a node is highlighted.
    pub(crate) fn has_node(&self, node: NodeId) -> bool {
        self.nodes.binary_search(&node).is_ok()
    }

    /// Returns the text beside a node.
    pub(crate) fn note(&self, node: NodeId) -> Option<&Rc<str>> {
        let place = self.notes.binary_search_by_key(&node, |(id, _)| *id).ok()?;
        Some(&self.notes[place].1)
    }

    /// Returns whether a link is highlighted, in either direction.
    pub(crate) fn has_link(&self, a: NodeId, b: NodeId) -> bool {
        [(a, b), (b, a)]
            .iter()
            .any(|way| self.links.binary_search(way).is_ok())
    }

    /// Returns whether a message is highlighted.
    pub(crate) fn has_message(&self, number: u64) -> bool {
        self.messages.binary_search(&number).is_ok()
    }

    /// Returns everything that belongs to the thing under the pointer; nothing if it is not in the run.
    #[must_use]
    pub(crate) fn of(run: &Simulation, pointed: Pointed) -> Self {
        let mut lit = Self::default();
        match pointed {
            Pointed::Node(node) => lit.nodes.push(node),
            Pointed::Link(from, to) => {
                let is_on_it = |flight: &&Flight| flight.from == Some(from) && flight.to == to;
                let flights = run.network().flights_unsorted().filter(is_on_it);
                lit.messages = flights.map(|flight| flight.number).collect();
                sort::sort(&mut lit.messages);
                lit.messages.truncate(MESSAGES_MAX);
                lit.nodes.extend([from, to]);
                lit.links.push((from, to));
            }
            Pointed::Message(number) => lit.message(run, number),
            Pointed::Entry(number) => {
                if let Some(entry) = run.journal().get(number) {
                    lit.entry(entry);
                }
            }
            Pointed::Cell(node, origin) => {
                lit.nodes.extend([node, origin]);
                lit.cells.push((node, origin));
            }
        }
        lit.sorted()
    }

    /// Returns the messages by which a node learned another's favourite, with their nodes, links and cells.
    #[must_use]
    pub(crate) fn of_chain(node: NodeId, origin: NodeId, chain: &[Hop]) -> Self {
        let mut lit = Self {
            nodes: vec![node, origin],
            cells: vec![(node, origin)],
            ..Self::default()
        };
        for link in chain {
            lit.messages.push(link.number);
            lit.nodes.push(link.to);
            lit.nodes.extend(link.from);
            lit.links.extend(link.from.map(|from| (from, link.to)));
        }
        lit.sorted()
    }

    fn message(&mut self, run: &Simulation, number: u64) {
        if let Some((_, flight)) = run.network().find(number) {
            self.transit(&Transit::of(flight));
            self.rumor_cells(flight.to, &flight.packet);
            return;
        }
        let entries = run.journal().latest_first().take(SEARCHED_MAX);
        let is_about = |entry: &&Entry| {
            entry
                .what
                .transit()
                .is_some_and(|transit| transit.number == number)
        };
        if let Some(entry) = entries.map(|(_, entry)| entry).find(is_about) {
            self.entry(entry);
        }
    }

    fn entry(&mut self, entry: &Entry) {
        if entry.node != NOBODY {
            self.nodes.push(entry.node);
        }
        if let Some(line) = entry.what.line() {
            self.nodes.extend(&line.nodes);
            self.links.extend(&line.ways);
        }
        if let Some(transit) = entry.what.transit() {
            self.transit(transit);
        }
        if let Some(said) = entry.what.said() {
            self.rumor_cells(entry.node, &said);
        }
        match &entry.what {
            EventKind::Gossiped { to, .. } => {
                self.nodes.extend(to.iter());
                self.links.extend(to.iter().map(|to| (entry.node, *to)));
            }
            EventKind::Asked { introducer } => {
                self.nodes.push(*introducer);
                self.links.push((entry.node, *introducer));
            }
            EventKind::Linked(peer) | EventKind::Unlinked(peer) => {
                self.nodes.push(*peer);
                self.links.push((entry.node, *peer));
            }
            EventKind::Believes { about, .. } => {
                self.nodes.push(*about);
                self.cells.push((entry.node, *about));
            }
            EventKind::Picked { .. } => self.cells.push((entry.node, entry.node)),
            _ => {}
        }
    }

    fn transit(&mut self, transit: &Transit) {
        self.messages.push(transit.number);
        self.nodes.push(transit.to);
        self.nodes.extend(transit.from);
        self.links
            .extend(transit.from.map(|from| (from, transit.to)));
    }

    fn rumor_cells(&mut self, to: NodeId, said: &Packet) {
        let origins = said.rumors().iter().map(|message| message.origin);
        self.cells.extend(origins.map(|origin| (to, origin)));
    }

    fn sorted(mut self) -> Self {
        sort::sort(&mut self.nodes);
        self.nodes.dedup();
        sort::sort(&mut self.links);
        self.links.dedup();
        sort::sort(&mut self.messages);
        self.messages.dedup();
        sort::sort(&mut self.cells);
        self.cells.dedup();
        self
    }
}

#[cfg(test)]
mod tests;
