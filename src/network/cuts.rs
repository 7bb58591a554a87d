//! Cuts: single links in one direction, isolated nodes, and partitions.
//!
//! The three kinds are independent: healing one leaves the others in place. Cuts affect only messages between nodes,
//! not messages that a person injects.

use crate::message::NodeId;

/// A set of cuts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Cuts {
    /// Links that are cut in one direction, in order.
    ways: Vec<(NodeId, NodeId)>,
    /// Nodes whose links are all cut, in order.
    isolated: Vec<NodeId>,
    /// The partition group of each node, in order of node. Nodes that are not listed form one more group.
    groups: Vec<(NodeId, u32)>,
}

impl Cuts {
    /// Returns whether nothing is cut.
    pub(crate) fn is_empty(&self) -> bool {
        self.ways.is_empty() && self.isolated.is_empty() && self.groups.is_empty()
    }

    /// Returns whether the link from one node to another is cut, for any reason.
    pub(crate) fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        !self.is_empty()
            && (self.is_way_cut(from, to)
                || self.is_isolated(from)
                || self.is_isolated(to)
                || self.group(from) != self.group(to))
    }

    /// Returns whether the link from one node to another is cut individually.
    pub(crate) fn is_way_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.ways.binary_search(&(from, to)).is_ok()
    }

    /// Returns whether a node is isolated.
    pub(crate) fn is_isolated(&self, id: NodeId) -> bool {
        self.isolated.binary_search(&id).is_ok()
    }

    /// Returns the partition group of a node, starting at 0; `None` if the node is in no named group.
    pub(crate) fn group(&self, id: NodeId) -> Option<u32> {
        let at = self.groups.binary_search_by_key(&id, |(node, _)| *node);
        at.ok().map(|at| self.groups[at].1)
    }

    /// Returns whether there is a partition.
    pub(crate) fn is_partitioned(&self) -> bool {
        !self.groups.is_empty()
    }

    /// Returns the links that are cut individually, in order.
    pub(crate) fn ways(&self) -> &[(NodeId, NodeId)] {
        &self.ways
    }

    /// Returns the isolated nodes, in order.
    pub(crate) fn isolated(&self) -> &[NodeId] {
        &self.isolated
    }

    /// Cuts the link from one node to another.
    pub(crate) fn cut(&mut self, from: NodeId, to: NodeId) {
        if let Err(at) = self.ways.binary_search(&(from, to)) {
            self.ways.insert(at, (from, to));
        }
    }

    /// Repairs the link from one node to another, if it was cut individually.
    pub(crate) fn mend(&mut self, from: NodeId, to: NodeId) {
        if let Ok(at) = self.ways.binary_search(&(from, to)) {
            self.ways.remove(at);
        }
    }

    /// Cuts a node off from all others in both directions, including nodes created later.
    pub(crate) fn isolate(&mut self, id: NodeId) {
        if let Err(at) = self.isolated.binary_search(&id) {
            self.isolated.insert(at, id);
        }
    }

    /// Cuts the links between groups, and replaces an earlier partition. A node is in at most one group; the nodes in
    /// none form one more.
    pub(crate) fn partition(&mut self, groups: &[Vec<NodeId>]) {
        let numbered = groups.iter().zip(0..);
        self.groups = numbered
            .flat_map(|(group, number)| group.iter().map(move |&id| (id, number)))
            .collect();
        self.groups.sort_unstable();
    }

    /// Removes the cuts that belong to the given nodes, which must be sorted. Nodes that remain stay in their partition
    /// group.
    pub(crate) fn forget(&mut self, gone: &[NodeId]) {
        let stays = |id: &NodeId| gone.binary_search(id).is_err();
        self.ways.retain(|(from, to)| stays(from) && stays(to));
        self.isolated.retain(stays);
        self.groups.retain(|(id, _)| stays(id));
    }

    /// Removes all cuts.
    pub(crate) fn heal(&mut self) {
        *self = Self::default();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const A: NodeId = NodeId(81);
    const B: NodeId = NodeId(82);
    const C: NodeId = NodeId(83);
    const D: NodeId = NodeId(84);

    /// Returns the links that are cut among A to D.
    fn cut(cuts: &Cuts) -> Vec<(u32, u32)> {
        let all = [A, B, C, D];
        let pairs = all.iter().flat_map(|a| all.iter().map(move |b| (*a, *b)));
        let cut = pairs.filter(|(a, b)| a != b && cuts.is_cut(*a, *b));
        cut.map(|(a, b)| (a.0, b.0)).collect()
    }

    #[test]
    fn a_cut_is_one_way_and_repaired_individually() {
        let mut cuts = Cuts::default();
        assert_eq!((cut(&cuts), cuts.is_empty()), (vec![], true));
        cuts.cut(B, A);
        cuts.cut(A, B);
        cuts.cut(A, B);
        cuts.mend(B, A);
        cuts.mend(C, D);
        assert_eq!((cut(&cuts), cuts.is_empty()), (vec![(81, 82)], false));
    }

    #[test]
    fn an_isolated_node_is_cut_off_in_both_directions() {
        let mut cuts = Cuts::default();
        cuts.isolate(C);
        cuts.isolate(A);
        cuts.isolate(A);
        assert_eq!(cuts.isolated(), [A, C]);
        assert!(cuts.is_cut(A, NodeId(70_000)), "a link to an unknown node");
        assert_eq!(
            cut(&cuts).len(),
            10,
            "all links except those between B and D"
        );
    }

    #[test]
    fn nodes_in_no_group_form_one_more() {
        let mut cuts = Cuts::default();
        cuts.partition(&[vec![B], vec![A]]);
        let halves = |a: NodeId, b: NodeId| [(a.0, b.0), (b.0, a.0)];
        let mut all = [(A, B), (A, C), (A, D), (B, C), (B, D)]
            .map(|(a, b)| halves(a, b))
            .concat();
        all.sort_unstable();
        assert_eq!(cut(&cuts), all);
        cuts.partition(&[vec![A, B], vec![C, D]]);
        assert_eq!(cut(&cuts).len(), 8, "the later partition counts");
        assert_eq!((cuts.group(D), cuts.group(NodeId(85))), (Some(1), None));
        cuts.isolate(A);
        cuts.cut(A, C);
        cuts.cut(B, C);
        cuts.forget(&[A, D]);
        assert_eq!((cuts.ways(), cuts.isolated()), (&[(B, C)][..], &[][..]));
        assert_eq!((cuts.group(A), cuts.group(B)), (None, Some(0)));
        assert_eq!(cuts.group(C), Some(1));
        cuts.heal();
        assert_eq!((cut(&cuts), cuts.is_empty()), (vec![], true));
    }
}
