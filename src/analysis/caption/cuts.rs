//! The consequences of cutting and healing: the nodes that cannot hear each other, and those that can again.

use super::{Captioner, NAMED_MAX};
use crate::base::english::{counted, listed};
use crate::base::sort;
use crate::command::LinkRef;
use crate::message::NodeId;
use crate::network::{Cuts, Flight, Loss, Ratio};

/// The most sides of a partition whose sizes are listed.
const SIDES_LISTED_MAX: usize = 4;

impl Captioner<'_> {
    /// Returns which nodes cannot hear each other because the room is split.
    pub(super) fn after_partition(self, cuts: &Cuts) -> String {
        let mut sides: Vec<(Option<u32>, Vec<NodeId>)> = Vec::new();
        for &id in self.run.members().ids() {
            if !self.is_up(id) {
                continue;
            }
            let group = cuts.group(id);
            match sides.iter_mut().find(|(of, _)| *of == group) {
                Some((_, side)) => side.push(id),
                None => sides.push((group, vec![id])),
            }
        }
        sort::sort_by_key(&mut sides, |(_, side)| side.len());
        let sizes: Vec<String> = sides
            .iter()
            .map(|(_, side)| side.len().to_string())
            .collect();
        let across = |flight: &Flight| {
            flight
                .from
                .is_some_and(|from| cuts.group(from) != cuts.group(flight.to))
        };
        let stuck = self.cut_off("between them", &across);
        let who = match sides.as_slice() {
            [] | [_] => return "all running nodes are on one side".to_owned(),
            [(_, a), (_, b)] => match (a.as_slice(), b.as_slice()) {
                ([a], [b]) => format!(
                    "{} and {} cannot hear each other",
                    self.name(*a),
                    self.name(*b)
                ),
                (a, _) if a.len() <= NAMED_MAX => {
                    format!(
                        "{} cannot hear the others or be heard by them",
                        self.list(a).words
                    )
                }
                (a, b) => format!(
                    "{} nodes and the other {} cannot hear each other",
                    a.len(),
                    b.len()
                ),
            },
            many if many.len() <= SIDES_LISTED_MAX => format!(
                "{} sides, of {} nodes, cannot hear each other",
                many.len(),
                listed(&sizes)
            ),
            many => format!(
                "{} sides cannot hear each other, the largest of {}",
                many.len(),
                counted(many.last().map_or(0, |(_, side)| side.len() as u64), "node")
            ),
        };
        format!("{who}{stuck}")
    }

    /// Returns the cuts that remain, and the number of nodes that know everything.
    pub(super) fn after_heal(self) -> String {
        let links = &self.run.network().links;
        let layers = links.layers().iter().filter(|(_, cuts)| !cuts.is_empty());
        let layers: Vec<String> = layers.map(|(number, _)| number.to_string()).collect();
        let cut = match layers.as_slice() {
            [] if links.cuts.is_empty() => "everyone can talk again".to_owned(),
            [] => "your own cuts remain".to_owned(),
            [one] => format!("schedule {one} still cuts links"),
            some => format!("schedules {} still cut links", listed(some)),
        };
        match self.informed_nodes() {
            knowing if knowing.is_empty() => cut,
            knowing => format!("{cut}, and {knowing}"),
        }
    }

    pub(super) fn after_cut(self, link: &LinkRef) -> String {
        let ways = self.ways(link);
        let Some(&(from, to)) = ways.first() else {
            return String::new();
        };
        let is_there = |flight: &Flight| {
            let way = flight.from.map(|from| (from, flight.to));
            way.is_some_and(|way| ways.contains(&way))
        };
        let stuck = self.cut_off("there", &is_there);
        let sender = self.name(from);
        let receiver = self.name(to);
        if link.both_ways {
            return format!("they cannot hear each other directly{stuck}");
        }
        let others = self.heard_by(to);
        let others = match others.as_slice() {
            [] => format!("{receiver} can hear nobody directly now"),
            some => format!(
                "{receiver} cannot hear {sender} directly, only {}",
                self.list(some).words
            ),
        };
        format!("{others}{stuck}")
    }

    /// Returns the running nodes that have this one as a peer and whose messages can reach it.
    pub(super) fn heard_by(self, id: NodeId) -> Vec<NodeId> {
        let network = self.run.network();
        let leads = |from: NodeId| {
            !network.links.is_cut(from, id)
                && !network.is_holding(from, id)
                && network.links.ways(from, id).0 != Loss::Each(Ratio::ALL)
        };
        let mut all = self.nodes_with_peer(id);
        all.retain(|&from| leads(from));
        all
    }

    pub(super) fn after_link_heal(self, link: &LinkRef) -> String {
        let ways = self.ways(link);
        let is_cut = |way: &&(NodeId, NodeId)| self.run.network().links.is_cut(way.0, way.1);
        let still = ways.iter().find(is_cut);
        match (still, ways.as_slice()) {
            (_, []) => String::new(),
            (Some(&(from, to)), _) => format!(
                "{} still cannot hear {} directly: {}",
                self.name(to),
                self.name(from),
                self.cause_of_cut(from, to)
            ),
            (None, [(from, to)]) => {
                format!("{} can hear {} again", self.name(*to), self.name(*from))
            }
            (None, _) => "they can hear each other again".to_owned(),
        }
    }

    pub(super) fn cause_of_cut(self, from: NodeId, to: NodeId) -> String {
        let links = &self.run.network().links;
        let isolated = [from, to]
            .into_iter()
            .find(|id| links.cuts.is_isolated(*id));
        let mut layers = links.layers().iter();
        let layer = layers.find(|(_, cuts)| cuts.is_cut(from, to));
        match (isolated, layer) {
            (Some(id), _) => format!("{} is isolated", self.name(id)),
            _ if links.cuts.group(from) != links.cuts.group(to) => "the room is split".to_owned(),
            (None, Some((number, _))) => format!("schedule {number} cuts this link"),
            (None, None) => "it is cut".to_owned(),
        }
    }
}
