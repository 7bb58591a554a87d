//! A node's view of which other nodes are alive, suspect or dead, kept by protocols that detect
//! failures.

use std::collections::BTreeMap;

use super::{Context, Protocol};
use crate::base::english::{counted, plural};
use crate::base::time::{SimTime, Span};
use crate::message::{Liveness, NodeId, Opinion};

/// Starts a membership protocol with the node's initial peers, and lets it join through its introducer if it has one.
pub(super) fn begin_with_peers(protocol: &mut impl Protocol, cx: &mut Context<'_>) {
    for peer in cx.me.peers().to_vec() {
        protocol.linked(peer, true, cx);
    }
    if let Some(introducer) = cx.me.introducer() {
        protocol.join(introducer, cx);
    }
}

/// The reason for a belief.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reason {
    /// The node was an initial peer. Many systems call it a seed.
    Given,
    /// It sent a message itself.
    Word,
    /// No expected message arrived from it. That is a timeout.
    Silence,
    /// This other node reported it.
    Told(NodeId),
    /// The function `answer` of its script says so.
    Answer,
}

/// A node's belief about another node. It is an entry of SWIM's membership list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Belief {
    /// The other node and its believed state.
    pub said: Opinion,
    /// Why.
    pub because: Reason,
    /// The time of the latest information.
    pub since: SimTime,
}

/// A node's beliefs about all other nodes that it has heard of, in order of number. The node itself is
/// never included.
#[derive(Clone, Debug, Default)]
pub(crate) struct MemberView {
    all: Vec<Belief>,
    /// The nodes that it thought dead when it forgot them, each with the time at which it has listed them again. Only the observer reads
    /// this, so it is no part of the node's memory.
    forgotten_dead: BTreeMap<NodeId, Option<SimTime>>,
    /// The time at which it last declared each node dead by itself, for the observer too. A belief may be backdated.
    declared_at: BTreeMap<NodeId, SimTime>,
    /// The number of times it has probed another node.
    pub asked: u32,
    /// The number of probes without an answer. In SWIM's words, these probes failed: they got no ack.
    pub in_vain: u32,
}

impl MemberView {
    fn search(&self, about: NodeId) -> Result<usize, usize> {
        self.all
            .binary_search_by_key(&about, |belief| belief.said.about)
    }

    /// Returns the belief about a node.
    pub(crate) fn get(&self, about: NodeId) -> Option<&Belief> {
        self.search(about).ok().map(|at| &self.all[at])
    }

    /// Returns whether the node is believed to be in that state.
    pub(crate) fn thinks(&self, about: NodeId, is: Liveness) -> bool {
        self.get(about).is_some_and(|belief| belief.said.is == is)
    }

    /// Returns all beliefs.
    pub(crate) fn iter(&self) -> impl Iterator<Item = &Belief> {
        self.all.iter()
    }

    /// Returns the nodes that are not believed dead.
    pub(crate) fn living(&self) -> Vec<NodeId> {
        let living = self
            .iter()
            .filter(|belief| belief.said.is != Liveness::Dead);
        living.map(|belief| belief.said.about).collect()
    }

    /// Returns the nodes that are believed to be in that state.
    pub(crate) fn all(&self, is: Liveness) -> Vec<NodeId> {
        let all = self.iter().filter(|belief| belief.said.is == is);
        all.map(|belief| belief.said.about).collect()
    }

    /// Returns the number of nodes that are believed to be in that state.
    pub(crate) fn count(&self, is: Liveness) -> usize {
        self.iter().filter(|belief| belief.said.is == is).count()
    }

    /// Stores a belief, in place of an earlier one about the same node.
    pub(super) fn put(&mut self, belief: Belief) {
        let is_verdict = belief.said.is == Liveness::Dead && belief.because == Reason::Silence;
        if is_verdict && !self.thinks(belief.said.about, Liveness::Dead) {
            self.declared_at.insert(belief.said.about, belief.since);
        }
        match self.search(belief.said.about) {
            Ok(at) => self.all[at] = belief,
            Err(at) => {
                self.all.insert(at, belief);
                self.forgotten_dead
                    .entry(belief.said.about)
                    .and_modify(|back_at| *back_at = Some(belief.since));
            }
        }
    }

    /// Changes the time of the latest information about a node.
    pub(super) fn backdate(&mut self, about: NodeId, since: SimTime) {
        if let Ok(at) = self.search(about) {
            self.all[at].since = since;
        }
    }

    /// Moves the times of all beliefs back by as much as the node's clock was set ahead.
    pub(super) fn clock_ahead(&mut self, by: Span) {
        for belief in &mut self.all {
            let since = belief.since.as_micros().saturating_sub(by.as_micros());
            belief.since = SimTime::from_micros(since);
        }
    }

    /// Removes the belief about a node.
    pub(super) fn forget(&mut self, about: NodeId) {
        let Ok(at) = self.search(about) else {
            return;
        };
        let belief = self.all.remove(at);
        if belief.said.is == Liveness::Dead {
            self.forgotten_dead.insert(about, None);
        }
    }

    /// Returns the time at which it has come to its belief about a node by noticing its silence; `None` if it was told.
    pub(crate) fn noticed_at(&self, about: NodeId) -> Option<SimTime> {
        let belief = self
            .get(about)
            .filter(|belief| belief.because == Reason::Silence)?;
        match belief.said.is {
            Liveness::Dead => self.declared_at.get(&about).copied(),
            Liveness::Alive | Liveness::Suspect => Some(belief.since),
        }
    }

    /// Returns whether it has declared a node dead, and then forgotten it.
    pub(crate) fn has_forgotten_dead(&self, about: NodeId) -> bool {
        self.forgotten_dead.get(&about) == Some(&None)
    }

    /// Returns the time at which it has listed a node again that it had forgotten as dead.
    pub(crate) fn relisted_at(&self, about: NodeId) -> Option<SimTime> {
        *self.forgotten_dead.get(&about)?
    }

    /// Returns the counts as phrases for the node's card, in two parts each.
    pub(crate) fn facts(&self) -> Vec<(&'static str, String)> {
        let [alive, suspect, dead] =
            [Liveness::Alive, Liveness::Suspect, Liveness::Dead].map(|is| self.count(is) as u64);
        let mut facts = vec![("thinks", plural(alive, "is alive", "are alive"))];
        facts.extend((suspect > 0).then(|| ("suspects", counted(suspect, "node"))));
        facts.extend((dead > 0).then(|| ("thinks", plural(dead, "is dead", "are dead"))));
        facts
    }

    /// Returns the heap size in bytes.
    pub(crate) fn heap_bytes(&self) -> usize {
        size_of_val(&*self.all)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_latest_belief_counts_when_a_node_is_forgotten() {
        let about = NodeId(8001);
        let mut view = MemberView::default();

        for (is, is_forgotten_dead) in [(Liveness::Dead, true), (Liveness::Alive, false)] {
            let said = Opinion {
                about,
                is,
                number: 0,
                by: NodeId(8002),
            };
            view.put(Belief {
                said,
                because: Reason::Word,
                since: SimTime::ZERO,
            });
            view.forget(about);
            assert_eq!(view.has_forgotten_dead(about), is_forgotten_dead, "{is:?}");
        }
    }
}
