//! The links, their faults, and the sides of a partition.

use std::rc::Rc;

use crate::message::NodeId;
use crate::simulation::Simulation;
use crate::simulation::trail::SPARE;

/// The state of a link's two directions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LinkMark {
    /// The index of the link.
    pub link: usize,
    /// The direction from its first node to its second, and the opposite one.
    pub ways: [WayMark; 2],
}

impl LinkMark {
    /// Returns whether either direction is cut.
    pub(crate) fn is_cut(&self) -> bool {
        self.ways.iter().any(|way| way.is_cut)
    }

    /// Returns whether messages are held in either direction.
    pub(crate) fn is_held(&self) -> bool {
        self.ways.iter().any(|way| way.is_held)
    }

    /// Returns the protocol's role for the link in a word, if links differ: the more important of its two directions.
    pub(crate) fn role(&self) -> Option<&'static str> {
        let [there, back] = [0, 1].map(|way| self.ways[way].role);
        let of_use = |role: &&str| *role != SPARE;
        there
            .filter(of_use)
            .or(back.filter(of_use))
            .or(there)
            .or(back)
    }

    /// Returns whether news travels on it, if it does not travel on all links.
    pub(crate) fn is_of_use(&self) -> bool {
        self.role().is_some_and(|role| role != SPARE)
    }

    /// Returns whether it is a reserve for when another link breaks.
    pub(crate) fn is_spare(&self) -> bool {
        self.role() == Some(SPARE)
    }

    /// Returns whether it has a latency of its own.
    pub(crate) fn is_slow(&self) -> bool {
        self.ways.iter().any(|way| way.latency.is_some())
    }
}

/// The state of one direction of a link.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct WayMark {
    /// It is cut, for whatever reason.
    pub is_cut: bool,
    /// Messages are held on it.
    pub is_held: bool,
    /// Its latency, if it differs from the others'.
    pub latency: Option<Rc<str>>,
    /// Its role for the sender's protocol in a word, if links differ.
    pub role: Option<&'static str>,
}

/// Returns the links, in order: the indexes of two peers, the smaller first if both know each other, and whether they do.
pub(crate) fn links(simulation: &Simulation) -> Vec<(usize, usize, bool)> {
    if simulation.choice().knows_everybody() {
        // Every pair would be linked, which shows nothing.
        return Vec::new();
    }
    let members = simulation.members();
    let peers: Vec<&[NodeId]> = members.values().map(|m| m.node.peers()).collect();
    // Each node is looked up in the lists of its peers, usually in the order of those lists. Remembering the last position in each list
    // avoids nearly all searching, even with a million links.
    let mut asked = vec![0; peers.len()];
    let mut knows = |place: usize, id: NodeId| {
        let theirs = peers[place];
        let next = &mut asked[place];
        let at = match theirs.get(*next) {
            Some(peer) if *peer == id => Ok(*next),
            _ => theirs.binary_search(&id),
        };
        *next = at.map_or(*next, |at| at + 1);
        at.is_ok()
    };
    let mut links = Vec::new();
    for (place, &id) in members.ids().iter().enumerate() {
        for &peer in peers[place] {
            let Some(other) = members.place(peer) else {
                continue;
            };
            let back = knows(other, id);
            // A mutual link is listed once, at the node with the smaller index.
            if !back || place < other {
                links.push((place, other, back));
            }
        }
    }
    links
}

/// Returns the state of all links with a fault or a role.
pub(crate) fn marks(simulation: &Simulation, links: &[(usize, usize, bool)]) -> Vec<LinkMark> {
    let ids = simulation.members().ids();
    let network = simulation.network();
    let holds_nothing = network.holds().is_empty() && network.held_by().is_empty();
    let member = |id| simulation.members().get(id).map(|member| &member.node);
    let role = |from: NodeId, to: NodeId| member(from)?.dissemination().role(to);
    let has_roles = links
        .iter()
        .any(|&(a, b, _)| role(ids[a], ids[b]).is_some());
    if !has_roles && holds_nothing && network.links.is_whole() && network.links.own_settings() == 0
    {
        return Vec::new();
    }
    let way = |from: NodeId, to: NodeId| {
        let (_, latency) = network.links.ways(from, to);
        WayMark {
            is_cut: network.links.is_cut(from, to),
            is_held: network.is_holding(from, to),
            latency: (latency != network.links.latency()).then(|| latency.to_string().into()),
            role: role(from, to),
        }
    };
    let all = links.iter().enumerate().map(|(link, &(a, b, _))| LinkMark {
        link,
        ways: [way(ids[a], ids[b]), way(ids[b], ids[a])],
    });
    all.filter(|mark| mark.ways != [WayMark::default(), WayMark::default()])
        .collect()
}

/// Returns the side of the partition that each node is on. Sides are numbered from 0 in the order of the command, and nodes that it does
/// not name are on the last one. Empty without a partition. The user's partition takes precedence over those of schedules.
pub(super) fn sides(simulation: &Simulation) -> Vec<u32> {
    let links = &simulation.network().links;
    let layers = links.layers().iter().map(|(_, layer)| layer);
    let mut all = std::iter::once(&links.cuts).chain(layers);
    let Some(cuts) = all.find(|cuts| cuts.is_partitioned()) else {
        return Vec::new();
    };
    let ids = simulation.members().ids();
    let groups: Vec<Option<u32>> = ids.iter().map(|&id| cuts.group(id)).collect();
    let rest = groups.iter().flatten().max().map_or(0, |most| most + 1);
    let groups = groups.into_iter();
    groups.map(|group| group.unwrap_or(rest)).collect()
}
