//! A fast map from [`NodeId`], with a fixed order.

use std::cell::OnceCell;
use std::rc::Rc;

use crate::base::sort;
use crate::message::NodeId;

/// Nodes with consecutive numbers that were added one after another, in rising or falling order.
#[derive(Clone, Copy, Debug)]
struct Range {
    lowest: u32,
    length: u32,
    /// The index of the node with the lowest number.
    index: u32,
    /// The change of the index from one number to the next: 1 or -1.
    step: i32,
}

/// Values by node, in order of insertion.
#[derive(Clone, Debug)]
pub(crate) struct NodeMap<T> {
    /// The number of the first node, and how many nodes from there on have consecutive numbers. In most rooms all do.
    first: u32,
    contiguous_count: u32,
    /// The other nodes, in order of number. A crowd has two such ranges.
    ranges: Vec<Range>,
    ids: Vec<NodeId>,
    /// The nodes in order of number, computed on request.
    sorted: OnceCell<Rc<[NodeId]>>,
    values: Vec<T>,
}

impl<T> Default for NodeMap<T> {
    fn default() -> Self {
        Self {
            first: 0,
            contiguous_count: 0,
            ranges: Vec::new(),
            ids: Vec::new(),
            sorted: OnceCell::new(),
            values: Vec::new(),
        }
    }
}

impl<T> NodeMap<T> {
    /// Adds a node with its value.
    ///
    /// # Panics
    /// If the node is there already.
    pub(crate) fn add(&mut self, id: NodeId, value: T) {
        assert!(self.get(id).is_none(), "BUG: node {id:?} is added twice");
        let index = u32::try_from(self.ids.len()).expect("there are fewer nodes than numbers");
        if index == 0 {
            self.first = id.0;
        }
        if index == self.contiguous_count && id.0.wrapping_sub(self.first) == index {
            self.contiguous_count += 1;
        } else {
            add_to_ranges(&mut self.ranges, id, index);
        }
        self.sorted.take();
        self.ids.push(id);
        self.values.push(value);
    }

    /// Makes room for more nodes.
    pub(crate) fn reserve(&mut self, more: usize) {
        self.ids.reserve(more);
        self.values.reserve(more);
    }

    /// Removes nodes, given in order of number; the others keep their order.
    pub(crate) fn remove(&mut self, gone: &[NodeId]) {
        let Self { ids, values, .. } = std::mem::take(self);
        self.reserve(ids.len());
        for (id, value) in ids.into_iter().zip(values) {
            if gone.binary_search(&id).is_err() {
                self.add(id, value);
            }
        }
    }

    /// Returns the index of a node in the order of insertion.
    #[inline(always)]
    pub(crate) fn place(&self, id: NodeId) -> Option<usize> {
        match id.0.wrapping_sub(self.first) {
            index if index < self.contiguous_count => Some(index as usize),
            _ => {
                std::hint::cold_path();
                index_in_ranges(&self.ranges, id)
            }
        }
    }

    /// Returns the value of a node.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(crate) fn get(&self, id: NodeId) -> Option<&T> {
        self.place(id).map(|index| &self.values[index])
    }

    /// Returns the value of a node for changing it.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(crate) fn get_mut(&mut self, id: NodeId) -> Option<&mut T> {
        self.place(id).map(|index| &mut self.values[index])
    }

    /// Returns the index of a node, and its value for changing it.
    #[inline(always)]
    pub(crate) fn entry(&mut self, id: NodeId) -> Option<(usize, &mut T)> {
        self.place(id).map(|index| (index, &mut self.values[index]))
    }

    /// Returns the nodes in order of insertion.
    pub(crate) fn ids(&self) -> &[NodeId] {
        &self.ids
    }

    /// Returns the nodes in order of number.
    pub(crate) fn sorted_ids(&self) -> &[NodeId] {
        if self.ranges.is_empty() {
            return &self.ids;
        }
        self.sorted.get_or_init(|| {
            let mut ids = self.ids.clone();
            sort::sort(&mut ids);
            ids.into()
        })
    }

    /// Returns nodes and values in order of insertion.
    pub(crate) fn iter(&self) -> impl DoubleEndedIterator<Item = (NodeId, &T)> + ExactSizeIterator {
        self.ids.iter().copied().zip(&self.values)
    }

    /// Returns the values in order of insertion.
    pub(crate) fn values(&self) -> impl Iterator<Item = &T> {
        self.values.iter()
    }

    /// Returns the number of nodes.
    pub(crate) fn len(&self) -> usize {
        self.ids.len()
    }

    /// Returns whether it is empty.
    pub(crate) fn is_empty(&self) -> bool {
        self.ids.is_empty()
    }
}

#[inline(never)]
fn index_in_ranges(ranges: &[Range], id: NodeId) -> Option<usize> {
    let after = ranges.partition_point(|range| range.lowest <= id.0);
    let range = ranges[..after].last()?;
    let offset = id.0 - range.lowest;
    (offset < range.length).then(|| {
        range
            .index
            .wrapping_add_signed(offset.cast_signed() * range.step) as usize
    })
}

/// Extends the range that a new node continues, or begins another.
fn add_to_ranges(ranges: &mut Vec<Range>, NodeId(id): NodeId, index: u32) {
    let at = ranges.partition_point(|range| range.lowest < id);
    let single = Range {
        lowest: id,
        length: 1,
        index,
        step: 1,
    };
    if let Some(below) = ranges[..at].last_mut()
        && (
            below.lowest + below.length,
            below.index + below.length,
            below.step,
        ) == (id, index, 1)
    {
        below.length += 1;
    } else if let Some(above) = ranges.get_mut(at)
        && (above.lowest - 1, above.index + 1) == (id, index)
    {
        *above = Range {
            length: above.length + 1,
            step: -1,
            ..single
        };
    } else {
        ranges.insert(at, single);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nodes_are_found_in_every_order_of_insertion() {
        for order in 0..5_040 {
            let mut left = Vec::from_iter(1..=7);
            let mut order = order;
            let mut map = NodeMap::default();
            for count in (1..=7).rev() {
                map.add(NodeId(left.remove(order % count)), ());
                order /= count;
                assert!(map.sorted_ids().is_sorted() && map.sorted_ids().len() == map.len());
                for id in (0..=8).map(NodeId) {
                    let expected = map.ids().iter().position(|other| *other == id);
                    assert_eq!(map.place(id), expected, "{id} in {:?}", map.ids());
                }
            }
        }
    }

    #[test]
    fn values_are_found_by_number_and_listed_in_order_of_insertion() {
        let mut map = NodeMap::default();
        for (port, name) in [(8002, "grace"), (81, "jimmy"), (8001, "ada")] {
            map.add(NodeId(port), name);
        }
        assert_eq!(map.get(NodeId(81)), Some(&"jimmy"));
        assert_eq!(map.get(NodeId(82)), None);
        assert_eq!(map.get(NodeId(70_000)), None);
        assert_eq!(map.ids(), [8002, 81, 8001].map(NodeId));
        assert_eq!(map.sorted_ids(), [81, 8001, 8002].map(NodeId));
        let copy = map.clone();
        map.add(NodeId(70_000), "a stranger");
        assert_eq!(map.get(NodeId(70_000)), Some(&"a stranger"));
        assert_eq!(copy.get(NodeId(70_000)), None, "a copy is independent");
    }

    #[test]
    fn removing_nodes_keeps_the_order_of_the_others() {
        let mut map = NodeMap::default();
        let second = NodeId(81).successor();
        let all = [8002, 81, 8001, second.0, 70_000].map(NodeId);
        all.into_iter().for_each(|id| map.add(id, id.0));
        let copy = map.clone();
        map.remove(&[NodeId(81), NodeId(8002)]);
        assert_eq!(map.ids(), [NodeId(8001), second, NodeId(70_000)]);
        assert_eq!(
            map.sorted_ids(),
            [NodeId(8001), NodeId(70_000), second],
            "in order of number"
        );
        for (index, id) in [NodeId(8001), second, NodeId(70_000)]
            .into_iter()
            .enumerate()
        {
            assert_eq!((map.place(id), map.get(id)), (Some(index), Some(&id.0)));
        }
        assert_eq!((map.place(NodeId(81)), map.get(NodeId(8002))), (None, None));
        map.add(NodeId(81), 5);
        assert_eq!(
            (map.place(NodeId(81)), map.get(NodeId(81))),
            (Some(3), Some(&5))
        );
        assert_eq!(copy.ids(), all, "a copy is independent");
        assert_eq!(copy.get(second), Some(&second.0));
        map.remove(&[]);
        assert_eq!(map.len(), 4);
    }
}
