//! Groups of nodes that know of each other.

use std::cmp::Reverse;

use crate::base::sort;
use crate::message::NodeId;
use crate::network::Flight;
use crate::protocol::Circumstances;
use crate::simulation::{NodeEntry, Simulation, Status};

/// The most nodes for which possible acquaintances are computed.
const ACQUAINTED_MAX: usize = 1_000;

/// The groups of nodes that can hear of each other, directly or through others.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Islands {
    /// The group of each node, by index in order of creation; `None` if the node is dead.
    on: Vec<Option<u32>>,
    /// The number of groups.
    count: u32,
    /// The link between the first nodes of the two largest groups is closed.
    are_cut_off: bool,
}

impl Islands {
    #[cfg(test)]
    pub(crate) fn count(&self) -> u32 {
        self.count
    }

    /// Returns the group of a node, by its index in order of creation; `None` if the node is dead or does not exist.
    pub(crate) fn of(&self, place: usize) -> Option<u32> {
        self.on.get(place).copied().flatten()
    }

    /// Returns the nodes of each group by index, the largest group first, if a new link would join the first nodes of the first two.
    pub(crate) fn unlinked(&self) -> Option<Vec<Vec<usize>>> {
        if self.count < 2 || self.are_cut_off {
            return None;
        }

        let mut groups = vec![Vec::new(); self.count as usize];
        for (at, island) in self.on.iter().enumerate() {
            if let Some(island) = island {
                groups[*island as usize].push(at);
            }
        }
        sort::sort_by_key(&mut groups, |group| Reverse(group.len()));
        Some(groups)
    }
}

impl Simulation {
    /// Returns the groups of up nodes that can hear of each other, ignoring cuts and other obstacles. Two nodes are in
    /// one group if one may write to the other, or if an introduction is in flight. If there are schedules, dead nodes are
    /// included, because a schedule may restart them.
    pub(crate) fn islands(&self) -> Islands {
        if self.everybody.is_some() {
            let on: Vec<_> = self.present().map(|is| is.then_some(0)).collect();
            let count = u32::from(on.iter().any(Option::is_some));
            return Islands {
                on,
                count,
                are_cut_off: false,
            };
        }

        let mut islands = self.islands_among(
            self.present().collect(),
            &mut self.network.flights_unsorted(),
        );
        if let Some(groups) = islands.unlinked() {
            let [a, b] = [0, 1].map(|nth| self.members.ids()[groups[nth][0]]);
            islands.are_cut_off = !(self.can_cross(a, b) && self.can_cross(b, a));
        }
        islands
    }

    /// Returns for each node whether it is not dead, or a schedule may restart it.
    fn present(&self) -> impl Iterator<Item = bool> {
        let is_scheduled = !self.schedules.all().is_empty();
        let members = self.members.values();
        members.map(move |member| member.status != Status::Dead || is_scheduled)
    }

    /// Returns the size of the largest connected component among the up nodes. A link in one direction is enough.
    #[must_use]
    pub fn greatest_part(&self) -> usize {
        self.parts(|_, _| true).first().map_or(0, Vec::len)
    }

    /// Returns those components, the largest first, by the links that pass a test.
    pub(crate) fn parts(&self, counts: impl Fn(NodeId, NodeId) -> bool) -> Vec<Vec<NodeId>> {
        let members = &self.members;
        let up = members.values().map(|member| member.status == Status::Up);
        let mut groups = UnionFind::new(up.collect());
        for (at, (id, member)) in members.iter().enumerate() {
            let peers = self
                .acquaintances(member)
                .iter()
                .filter(|peer| counts(id, **peer));
            for other in peers.filter_map(|peer| members.place(*peer)) {
                groups.join(at, other);
            }
        }

        let islands = groups.islands();
        let mut parts = vec![Vec::new(); islands.count as usize];
        for (id, island) in members.ids().iter().zip(islands.on) {
            if let Some(island) = island {
                parts[island as usize].push(*id);
            }
        }
        sort::sort_by_key(&mut parts, |part| Reverse(part.len()));
        parts
    }

    /// Returns the groups among some nodes, by their peers, their contacts and these messages.
    pub(super) fn islands_among(
        &self,
        is_present: Vec<bool>,
        flights: &mut dyn Iterator<Item = &Flight>,
    ) -> Islands {
        let members = &self.members;
        let peers = members
            .iter()
            .flat_map(|(id, member)| member.node.peers().iter().map(move |peer| (id, *peer)));
        let contacts = members.iter().flat_map(|(id, member)| {
            self.contacts(member)
                .into_iter()
                .map(move |contact| (id, contact))
        });
        let introduced = flights.flat_map(|flight| {
            flight
                .packet
                .names()
                .chain(flight.from)
                .map(|named| (flight.to, named))
        });

        let mut groups = UnionFind::new(is_present);
        for (a, b) in peers.chain(contacts).chain(introduced) {
            // If every node knows all others, the first node merges all groups.
            if groups.is_one() {
                break;
            }
            if let (Some(a), Some(b)) = (members.place(a), members.place(b)) {
                groups.join(a, b);
            }
        }
        groups.islands()
    }

    /// Returns the nodes besides its peers that a node may still write to. A dead node has lost them.
    pub(crate) fn contacts(&self, member: &NodeEntry) -> Vec<NodeId> {
        if member.status == Status::Dead {
            return Vec::new();
        }
        let mut contacts = member
            .node
            .membership()
            .contacts(self.circumstances(member));
        if self.repeats_joins() {
            contacts.extend(member.node.awaited_introducer());
        }
        contacts
    }

    pub(in crate::simulation) fn circumstances<'a>(
        &'a self,
        member: &'a NodeEntry,
    ) -> Circumstances<'a> {
        Circumstances {
            me: &member.node,
            now: self.now(),
            config: &self.choice,
            round: self.round(),
        }
    }

    /// Returns the nodes that a node knows, possibly including itself. Empty if more than [`ACQUAINTED_MAX`] nodes all
    /// know each other.
    fn acquaintances<'a>(&'a self, member: &'a NodeEntry) -> &'a [NodeId] {
        match self.everybody.as_deref() {
            Some(all) if all.len() > ACQUAINTED_MAX => &[],
            Some(all) => all,
            None => member.node.peers(),
        }
    }
}

/// A union-find structure over nodes, by index.
struct UnionFind {
    is_present: Vec<bool>,
    /// The parent of each node; the root of a group is its own parent.
    parent: Vec<usize>,
    /// The number of groups left.
    count: usize,
}

impl UnionFind {
    fn new(is_present: Vec<bool>) -> Self {
        Self {
            parent: (0..is_present.len()).collect(),
            count: is_present.iter().filter(|is_present| **is_present).count(),
            is_present,
        }
    }

    fn root(&mut self, mut at: usize) -> usize {
        while self.parent[at] != at {
            self.parent[at] = self.parent[self.parent[at]];
            at = self.parent[at];
        }
        at
    }

    /// Merges the groups of two nodes, if both are present.
    fn join(&mut self, a: usize, b: usize) {
        if !(self.is_present[a] && self.is_present[b]) {
            return;
        }
        let a = self.root(a);
        let b = self.root(b);
        if a != b {
            self.parent[a.max(b)] = a.min(b);
            self.count -= 1;
        }
    }

    /// Returns whether all nodes are in one group.
    fn is_one(&self) -> bool {
        self.count <= 1
    }

    /// Returns the groups, numbered in the order of their first nodes.
    fn islands(mut self) -> Islands {
        let mut on: Vec<Option<u32>> = vec![None; self.parent.len()];
        let mut count = 0;
        for at in 0..on.len() {
            if !self.is_present[at] {
                continue;
            }
            let first = self.root(at);
            if first == at {
                on[at] = Some(count);
                count += 1;
            } else {
                on[at] = on[first];
            }
        }
        Islands {
            on,
            count,
            are_cut_off: false,
        }
    }
}
