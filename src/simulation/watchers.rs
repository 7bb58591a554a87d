//! The nodes that watched a failed node when it came back.
//!
//! Detection times count only these nodes. The log does not tell who they were, and the nodes know it only at that moment. It never
//! affects the run.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use super::Simulation;
use crate::message::NodeId;
use crate::simulation::journal::turn::{Turn, Way};

/// The most failures, the latest ones, for which detection times are counted.
pub(crate) const FAILURES_MAX: usize = 40;

/// The nodes that detect failures, each with whether it has a belief about a certain node.
pub(crate) type Watchers = Rc<[(NodeId, bool)]>;

/// The failures of a run.
#[derive(Clone, Debug, Default)]
pub(super) struct Failures {
    /// The nodes that are gone.
    gone: BTreeMap<NodeId, Way>,
    /// The nodes of the latest failures. Those that are back have the number of that entry, and their watchers.
    latest: VecDeque<(NodeId, Option<(u64, Watchers)>)>,
}

impl Simulation {
    /// Returns the watchers of a node now.
    pub(crate) fn watchers(&self, node: NodeId) -> Watchers {
        if !self.detects_failures() {
            return Rc::default();
        }
        let watchers = self.members.iter().filter_map(|(id, member)| {
            let watched = member.node.membership().members();
            let watches = watched.map(|watched| watched.get(node).is_some());
            Some((id, watches.or_else(|| self.lists(id, node))?))
        });
        watchers.collect()
    }

    /// Returns the watchers of a node when it came back with this entry; `None` if that was not one of the latest failures.
    pub(crate) fn watchers_at_return(&self, node: NodeId, entry: u64) -> Option<&Watchers> {
        self.failures.latest.iter().find_map(|(failed, back)| {
            let (number, watchers) = back.as_ref()?;
            ((*failed, *number) == (node, entry)).then_some(watchers)
        })
    }

    /// Returns whether a node is killed, frozen, removed or cut off from all others.
    pub(crate) fn has_failed(&self, node: NodeId) -> bool {
        self.failures.gone.contains_key(&node)
    }

    /// Returns the nodes of the latest failures that are not back, latest first.
    pub(super) fn latest_failures(&self) -> impl Iterator<Item = NodeId> {
        let latest = self.failures.latest.iter().rev();
        latest
            .filter(|(_, back)| back.is_none())
            .map(|(node, _)| *node)
    }

    /// Notes the change that the next entry of the log reports.
    #[cold]
    pub(super) fn note_turn(&mut self, turn: Turn<'_>) {
        match turn {
            Turn::Gone(nodes, way) => {
                let Failures { gone, latest } = Rc::make_mut(&mut self.failures);
                for &node in nodes {
                    if gone.insert(node, way).is_none() {
                        latest.push_back((node, None));
                    }
                }
                latest.drain(..latest.len().saturating_sub(FAILURES_MAX));
            }
            Turn::Back(nodes) => nodes.iter().for_each(|node| self.note_return(*node)),
            Turn::Healed => {
                let gone = self.failures.gone.iter();
                let cut_off = gone.filter(|(_, way)| **way == Way::CutOff);
                let cut_off: Vec<NodeId> = cut_off.map(|(node, _)| *node).collect();
                self.note_turn(Turn::Back(&cut_off));
            }
        }
    }

    fn note_return(&mut self, node: NodeId) {
        let Failures { gone, latest } = Rc::make_mut(&mut self.failures);
        gone.remove(&node);
        let mut latest = latest.iter();
        let place = latest.position(|(failed, back)| *failed == node && back.is_none());
        if let Some(place) = place {
            let back = (self.journal.length(), self.watchers(node));
            Rc::make_mut(&mut self.failures).latest[place].1 = Some(back);
        }
    }
}
