//! Groups of nodes that can reach each other.

/// The groups of nodes that can hear of each other, directly or through others.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Islands {
    /// The group of each node, by index in order of creation; `None` if the node is dead.
    pub(super) on: Vec<Option<u32>>,
    /// The number of groups.
    pub(super) count: u32,
}

impl Islands {
    /// Returns the number of groups.
    #[must_use]
    pub fn count(&self) -> u32 {
        self.count
    }

    /// Returns the group of a node, by its index in order of creation; `None` if the node is dead or does not exist.
    #[must_use]
    pub fn of(&self, place: usize) -> Option<u32> {
        self.on.get(place).copied().flatten()
    }
}

/// A union-find structure over nodes, by index.
pub(super) struct UnionFind {
    is_present: Vec<bool>,
    /// The parent of each node; the root of a group is its own parent.
    parent: Vec<usize>,
    /// The number of groups left.
    pub(super) count: usize,
}

impl UnionFind {
    pub(super) fn new(is_present: Vec<bool>) -> Self {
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
    pub(super) fn join(&mut self, a: usize, b: usize) {
        if !(self.is_present[a] && self.is_present[b]) {
            return;
        }
        let (a, b) = (self.root(a), self.root(b));
        if a != b {
            self.parent[a.max(b)] = a.min(b);
            self.count -= 1;
        }
    }

    /// Returns whether all nodes are in one group.
    pub(super) fn is_one(&self) -> bool {
        self.count <= 1
    }

    /// Returns the groups, numbered in the order of their first nodes.
    pub(super) fn islands(mut self) -> Islands {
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
        Islands { on, count }
    }
}
