//! The nodes and links that a command names, and advice if there are none.

use super::pending::Refusal;
use super::{NodeEntry, Simulation, Status};
use crate::base::sort;
use crate::command::{LINKS_NAMED_MAX, LinkRef, NodeRef, Target};
use crate::message::NodeId;

/// The refusal of anything that needs a node, when there is none.
pub(crate) const EMPTY_ROOM: &str = "the room is empty; try new 12";

impl Simulation {
    /// Returns the nodes that fit, in order of creation.
    pub(crate) fn ids_where(&self, fits: impl Fn(&NodeEntry) -> bool) -> Vec<NodeId> {
        let fitting = self.members.iter().filter(|(_, member)| fits(member));
        fitting.map(|(id, _)| id).collect()
    }

    pub(super) fn member(&self, id: NodeId) -> &NodeEntry {
        self.members
            .get(id)
            .expect("BUG: a node that was found is not there")
    }

    /// Returns the name of a node for messages to the user.
    pub(super) fn name(&self, id: NodeId) -> String {
        self.directory.label(id).to_string()
    }

    pub(super) fn find(&self, node: &NodeRef) -> Result<NodeId, Refusal> {
        let by_port = |port: u16| {
            let id = self.directory.at_port(port);
            self.members.get(id).map(|_| id)
        };
        let by_name = |name: &str| self.directory.named(name);
        match node {
            NodeRef::Ports(..) | NodeRef::Several(_) => {
                Err(format!("{node} can be several nodes; name one here"))
            }
            NodeRef::Port(port) => by_port(*port).ok_or_else(|| {
                let last = self.directory.at_port(*port);
                self.missing(Some(last), &format!("on port {port}"), &self.list_nodes())
            }),
            NodeRef::Name(name) => by_name(name).ok_or_else(|| {
                let last = self.directory.last_named(name);
                self.missing(last, &format!("named {name}"), &self.suggest_node(name))
            }),
            NodeRef::Both(name, port) => match (by_name(name), by_port(*port)) {
                (Some(id), _) if id.port() == Some(*port) => Ok(id),
                (Some(id), _) => Err(format!(
                    "{name} is on port {}, not on {port}",
                    self.port(id)
                )),
                (None, Some(id)) => {
                    Err(format!("port {port} is {}'s, not {name}'s", self.name(id)))
                }
                (None, None) => {
                    let last = self.directory.at_port(*port);
                    let last = Some(last).filter(|last| *self.name(*last) == **name);
                    Err(self.missing(last, &format!("{name}:{port}"), &self.list_nodes()))
                }
            },
        }
    }

    /// Returns the refusal of a node that is not there; `last` is the latest one that the command can have meant.
    fn missing(&self, last: Option<NodeId>, which: &str, advice: &str) -> Refusal {
        let Some((id, gone)) = last.and_then(|id| Some((id, self.gone.get(id)?))) else {
            return format!("there is no node {which}; {advice}");
        };
        let name = self.name(id);
        let port = self.port(id);
        let at = gone.at;
        format!("{name} left at {at}; new {name}:{port} creates another")
    }

    pub(super) fn port(&self, id: NodeId) -> u16 {
        self.directory.address(id).1
    }

    fn list_nodes(&self) -> String {
        const SHOWN: usize = 5;
        let ids = self.members.ids();
        if ids.is_empty() {
            return EMPTY_ROOM.to_owned();
        }
        let named = |&id: &NodeId| format!("{}:{}", self.name(id), self.port(id));
        let names: Vec<String> = ids.iter().take(SHOWN).map(named).collect();
        let more = match ids.len().saturating_sub(SHOWN) {
            0 => String::new(),
            more => format!(" and {more} more"),
        };
        let are = if ids.len() == 1 { "is only" } else { "are" };
        format!("there {are} {}{more}", names.join(", "))
    }

    fn suggest_node(&self, name: &str) -> String {
        let distance = |known: &str| {
            if name.to_lowercase() == known.to_lowercase() {
                0
            } else {
                strsim::damerau_levenshtein(name, known)
            }
        };
        let known = self.members.ids().iter().map(|&id| self.name(id));
        let near = known.map(|known| (distance(&known), known)).min();
        match near.filter(|(distance, _)| *distance <= 2) {
            Some((_, near)) => format!("did you mean {near}?"),
            None => self.list_nodes(),
        }
    }

    /// Returns all nodes that a reference names, in order of their numbers; a range of ports names those that exist.
    pub(crate) fn find_some(&self, node: &NodeRef) -> Result<Vec<NodeId>, Refusal> {
        let mut ids = match node {
            NodeRef::Ports(from, to) => {
                // In a crowd two nodes can share a port.
                let ids = (*from..=*to)
                    .flat_map(|port| [NodeId::from(port), self.directory.at_port(port)]);
                ids.filter(|id| self.members.get(*id).is_some()).collect()
            }
            NodeRef::Several(all) => {
                let all = all.iter().map(|node| self.find_some(node));
                all.collect::<Result<Vec<_>, _>>()?.concat()
            }
            node => vec![self.find(node)?],
        };
        if ids.is_empty() {
            let nodes = self.list_nodes();
            return Err(format!("no node has a port in {node}; {nodes}"));
        }
        sort::sort(&mut ids);
        ids.dedup();
        Ok(ids)
    }

    /// Returns the nodes that a command targets, in whatever state; there is at least one.
    pub(super) fn find_any(&self, target: &Target) -> Result<Vec<NodeId>, Refusal> {
        match target {
            Target::Node(node) => self.find_some(node),
            Target::All if self.members.is_empty() => Err(EMPTY_ROOM.to_owned()),
            Target::All => Ok(self.members.ids().to_vec()),
        }
    }

    /// Returns the nodes that a command targets, among those in a `fitting` state.
    ///
    /// If none of the named nodes is in one, the first is refused with `advice`, and a target `all` with
    /// `nobody`.
    pub(super) fn find_all(
        &self,
        target: &Target,
        fitting: &[Status],
        nobody: &str,
        advice: impl Fn(&str, Status) -> String,
    ) -> Result<Vec<NodeId>, Refusal> {
        let mut ids = self.find_any(target)?;
        let first = ids[0];
        ids.retain(|id| fitting.contains(&self.member(*id).status));
        match target {
            _ if !ids.is_empty() => Ok(ids),
            Target::All => Err(nobody.to_owned()),
            Target::Node(_) => Err(advice(&self.name(first), self.member(first).status)),
        }
    }

    /// Returns the link or the two links that a command names.
    pub(crate) fn find_links(&self, link: &LinkRef) -> Result<Vec<(NodeId, NodeId)>, Refusal> {
        let from = self.find_some(&link.from)?;
        let to = self.find_some(&link.to)?;
        let count = from.len() * to.len();
        if count > LINKS_NAMED_MAX {
            return Err(format!(
                "these are {count} links; the limit for a command is {LINKS_NAMED_MAX}; partition separates groups"
            ));
        }
        let pairs = from.iter().flat_map(|a| to.iter().map(move |b| (*a, *b)));
        let links = pairs.filter(|(a, b)| a != b).flat_map(|(a, b)| {
            let back = link.both_ways.then_some((b, a));
            [(a, b)].into_iter().chain(back)
        });
        let links: Vec<_> = links.collect();
        if links.is_empty() {
            Err(format!("{} has no link to itself", self.name(from[0])))
        } else {
            Ok(links)
        }
    }

    pub(super) fn is_free(&self, port: u16) -> bool {
        self.members.get(self.directory.at_port(port)).is_none()
    }
}
