//! The consequences of commands about nodes: their peers, the messages on their way to them, their knowledge.

use super::Captioner;
use crate::base::english::{counted, plural};
use crate::base::ratio::ClockDrift;
use crate::base::sort;
use crate::base::time::Span;
use crate::command::{Lie, NodeFault, NodeRef, Target};
use crate::message::{NodeId, Packet};
use crate::simulation::Status;
use crate::simulation::journal::EventKind;

impl Captioner<'_> {
    /// Returns the nodes that know a new node, and those that it knows.
    pub(super) fn after_creation(self, id: Option<NodeId>) -> String {
        let Some((id, member)) = id.and_then(|id| Some((id, self.run.members().get(id)?))) else {
            return String::new();
        };
        let others = self.nodes_with_peer(id);
        let known = match others.as_slice() {
            [] => "nobody knows it yet".to_owned(),
            some => format!("{} it", self.list(some).with("knows", "know")),
        };
        format!(
            "{known}, and it knows {}",
            self.list(member.node.peers()).words
        )
    }

    pub(super) fn new_nodes(self, count: u32) -> (String, String) {
        let ids = self.run.members().ids();
        let new = &ids[ids.len().saturating_sub(count as usize)..];
        if let [one] = new {
            let name = self.name(*one);
            return (format!("created {name}"), self.after_creation(Some(*one)));
        }
        let members = self.run.members();
        let peers = new.iter().filter_map(|id| members.get(*id));
        let peers = peers.map(|member| member.node.peers().len());
        let (least, most) = peers.fold((usize::MAX, 0), |(least, most), n| {
            (least.min(n), most.max(n))
        });
        let follows = match (least, most) {
            (_, 0) => "none of them knows anybody".to_owned(),
            (1, 1) => "each knows 1 other".to_owned(),
            (least, most) if least == most => format!("each knows {most} others"),
            (least, most) if least + 1 == most => format!("each knows {least} or {most} others"),
            (least, most) => format!("each knows {least} to {most} others"),
        };
        (format!("created {count} nodes"), follows)
    }

    /// Returns what happens to the messages for a node that is dead or has left, and the nodes that still send to it or think it is alive.
    pub(super) fn after_kill(self, node: &NodeRef) -> String {
        let Some(id) = self.find(node) else {
            return String::new();
        };
        let waited = self.run.last_entry(id).and_then(|last| {
            let (_, entry) = self.run.journal().of_node(Some(last)).next()?;
            match entry.what {
                EventKind::Killed { waiting } | EventKind::Left { waiting, .. } => Some(waiting),
                _ => None,
            }
        });
        let one = "message that waited for it is";
        let many = "messages that waited for it are";
        let waited = match waited.unwrap_or_default() {
            0 => String::new(),
            n => format!(". {} lost", plural(n.into(), one, many)),
        };
        let tellers = match self.nodes_with_peer(id).as_slice() {
            [] => "No running node has it as a peer".to_owned(),
            some => format!(
                "{} it as a peer",
                self.list(some).with("still has", "still have")
            ),
        };
        let tellers = self.unaware(id).unwrap_or(tellers);
        let coming = self.arrivals(&|flight| flight.to == id, " to it", "are lost");
        format!("{coming}{waited}. {tellers}")
    }

    pub(super) fn after_freeze(self, node: &NodeRef) -> String {
        let Some(id) = self.run.meant(node) else {
            return String::new();
        };
        let waiting = self.run.network().waiting(id) as u64;
        let coming = self.count(&|flight| flight.to == id);
        let waits = plural(waiting, "message waits", "messages wait");
        let coming = match (coming, waiting) {
            (0, 0) => "none are in flight to it".to_owned(),
            (n, 0) => format!(
                "{} in flight to it",
                plural(n, "message is", "messages are")
            ),
            (0, _) => format!("{waits} there already"),
            (n, _) => format!(
                "{waits} there already, and {} in flight",
                plural(n, "is", "are")
            ),
        };
        format!("it neither sends nor receives, and messages wait for it; {coming}")
    }

    pub(super) fn after_thaw(self, target: &Target) -> String {
        let one = self.one(target);
        let latest = || self.run.journal().latest_first().map(|(_, entry)| entry);
        let at = latest().next().map(|entry| entry.at);
        let now = latest().take_while(|entry| Some(entry.at) == at);
        let waited: u64 = now
            .filter(|entry| one.is_none_or(|id| entry.node == id))
            .filter_map(|entry| match entry.what {
                EventKind::Thawed { waiting } => Some(u64::from(waiting)),
                _ => None,
            })
            .sum();
        let (goes, catches) = match one {
            None => ("they continue where they stopped", "they catch up on"),
            Some(_) => ("it continues where it stopped", "it catches up on"),
        };
        match waited {
            0 => format!("{goes}; no messages came in the meantime"),
            n => format!("{catches} {}", counted(n, "message")),
        }
    }

    /// Returns how many favourites a restarted node knows.
    pub(super) fn known_favourites(self, target: &Target) -> String {
        match self.one(target).and_then(|id| self.snapshot.node(id)) {
            Some(view) if view.of > 0 => {
                let all = counted(u64::from(view.of), "favourite");
                format!("it knows {} of {all}, its own included", view.knows)
            }
            _ => self.informed_nodes(),
        }
    }

    /// Returns how many nodes know everything; empty if no node has anyone to hear from.
    pub(super) fn informed_nodes(self) -> String {
        let up = self.snapshot.nodes.iter();
        let up = up.filter(|node| node.status != Status::Dead);
        let (all, knowing) = up.fold((0_u64, 0_u64), |(all, knowing), node| {
            (all + 1, knowing + u64::from(node.knows == node.of))
        });
        match (knowing, all) {
            (_, 0 | 1) => String::new(),
            (knowing, all) if knowing == all => "everyone knows everything".to_owned(),
            (0, _) => "nobody knows everything yet".to_owned(),
            (1, all) => format!("1 of {all} nodes knows everything"),
            (knowing, all) => format!("{knowing} of {all} nodes know everything"),
        }
    }

    /// Returns how many nodes know a node's newest favourite.
    pub(super) fn nodes_that_know(self, node: &NodeRef) -> String {
        let Some(origin) = self.run.meant(node) else {
            return String::new();
        };
        let ids = self.run.members().ids().iter();
        let up: Vec<&NodeId> = ids.filter(|id| self.is_up(**id)).collect();
        let knows = |id: &&&NodeId| self.run.holds_newest(***id, origin);
        let knowing = up.iter().filter(knows).count();
        let know = if knowing == 1 { "knows" } else { "know" };
        let all = counted(up.len() as u64, "node");
        format!("{knowing} of {all} {know} it")
    }

    pub(super) fn after_join(self, node: &NodeRef, introducer: &NodeRef) -> String {
        let (Some(id), Some(asked)) = (self.run.meant(node), self.run.meant(introducer)) else {
            return String::new();
        };
        let name = self.name(asked);
        match self.run.members().get(asked).map(|member| member.status) {
            Some(Status::Dead) => return format!("{name} is dead and does not answer"),
            Some(Status::Frozen) => {
                return format!("{name} is frozen and answers when it is thawed");
            }
            _ => {}
        }
        let mut flights = self.run.network().flights_unsorted();
        let question = flights.find(|flight| {
            flight.from == Some(id)
                && flight.to == asked
                && matches!(flight.packet, Packet::Request(..))
        });
        question.map_or(String::new(), |question| {
            format!(
                "the question should reach {name} at {}",
                (self.clock)(question.arrives_at)
            )
        })
    }

    pub(super) fn peers(self, a: &NodeRef, b: &NodeRef) -> String {
        let peers = |node: &NodeRef| {
            let member = self.run.members().get(self.run.meant(node)?)?;
            Some(member.node.peers().len() as u64)
        };
        match peers(a).zip(peers(b)) {
            None => String::new(),
            Some((ours, theirs)) => format!(
                "{} has {} now, and {} has {theirs}",
                self.label_of(a),
                counted(ours, "peer"),
                self.label_of(b)
            ),
        }
    }

    pub(super) fn node_fault(self, target: &Target, fault: NodeFault, this: String) -> String {
        match (fault, self.one(target)) {
            (NodeFault::Slow(span), Some(id)) if span > Span::ZERO => {
                let line = self.run.network().in_line(id) as u64;
                let coming = self.count(&|flight| flight.to == id);
                let waits = plural(line, "message waits", "messages wait");
                match (line, coming) {
                    (0, 0) => "no messages are in flight to it".to_owned(),
                    (0, n) => format!(
                        "{} in flight to it",
                        plural(n, "message is", "messages are")
                    ),
                    (_, 0) => format!("{waits} in line for it"),
                    (_, n) => {
                        let more = plural(n, "more is", "more are");
                        format!("{waits} in line for it, and {more} in flight")
                    }
                }
            }
            (NodeFault::Drift(ClockDrift::NONE), Some(_)) => {
                "its periods have the right length again".to_owned()
            }
            (NodeFault::Lie(Some(lie)), Some(_)) => format!("from now on it {}", Lie::meaning(lie)),
            (NodeFault::Lie(None), Some(id)) => match self.count(&|flight| flight.from == Some(id))
            {
                0 => "none of its earlier messages are in flight".to_owned(),
                n => {
                    let one = "of its earlier messages is still in flight";
                    let many = "of its earlier messages are still in flight";
                    plural(n, one, many)
                }
            },
            _ => this,
        }
    }

    /// Returns the latency from a node to the nearest and the farthest of the others.
    pub(super) fn distances(self, target: &Target) -> String {
        let Some(from) = self.one(target) else {
            return String::new();
        };
        let links = &self.run.network().links;
        let others = self.run.members().ids().iter().filter(|id| **id != from);
        let mut all: Vec<(Span, NodeId)> = others.map(|id| (links.least(from, *id), *id)).collect();
        sort::sort(&mut all);
        match all.as_slice() {
            [] => String::new(),
            [(span, id)] => format!("a message takes {span} to {}", self.name(*id)),
            [(least, near), .., (most, far)] => format!(
                "a message takes {least} to {} and {most} to {}",
                self.name(*near),
                self.name(*far)
            ),
        }
    }
}
