//! The index of a books table: the places of its rows, by origin.

use std::num::NonZeroU64;
use std::rc::Rc;

use crate::base::heap::{RC_OVERHEAD, prefetch};
use crate::message::NodeId;

/// The widest range of origins in a direct index. With its spare entries, its places still fit into 16 bits.
const SPAN_MAX: u32 = 40_000;

/// The longest direct index that notes versions. Every checkpoint copies an index whose versions change.
const VERSIONS_MAX: usize = 256;

/// One origin or more, each with its place in the order in which they were added. Copies share the index until one of them changes it.
#[derive(Clone, Debug)]
pub(super) struct Origins {
    length: u32,
    index: Index,
}

#[derive(Clone, Debug)]
enum Index {
    /// The origins in order of number, with their places, and then spare entries.
    Sorted(Rc<[(NodeId, u32)]>),
    /// An entry for each number from the first on. It needs no search, and is used if the origins are close together.
    Direct(u32, Rc<[Entry]>),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Entry {
    /// The place plus one, or 0.
    row_index: u16,
    /// The version in the row, or 0 if it is not noted. It saves fetching the row to find out that a rumor is old.
    version: u16,
}

impl Origins {
    pub(super) fn of(origin: NodeId) -> Self {
        let index = Index::Sorted(Rc::new([(origin, 0); 8]));
        Self { length: 1, index }
    }

    pub(super) fn len(&self) -> usize {
        self.length as usize
    }

    /// Returns the place of an origin, and the version in its row if that is at hand.
    #[inline(always)]
    pub(super) fn find(&self, origin: NodeId) -> Option<(u32, Option<NonZeroU64>)> {
        match &self.index {
            Index::Direct(first, entries) => {
                let entry = entries.get(origin.0.wrapping_sub(*first) as usize)?;
                Some((
                    u32::from(entry.row_index).checked_sub(1)?,
                    NonZeroU64::new(entry.version.into()),
                ))
            }
            Index::Sorted(all) => search(&all[..self.len()], origin)
                .ok()
                .map(|at| (all[at].1, None)),
        }
    }

    /// Notes the version in the row of an origin, and returns the place of the row. Adds the origin if it is not there.
    #[inline(always)]
    pub(super) fn put(&mut self, origin: NodeId, version: u64) -> u32 {
        let row_index = self
            .find(origin)
            .map_or_else(|| self.add(origin), |(row_index, _)| row_index);
        if let Index::Direct(first, entries) = &mut self.index {
            let at = (origin.0 - *first) as usize;
            let version = u16::try_from(version)
                .ok()
                .filter(|_| entries.len() <= VERSIONS_MAX);
            let entry = Entry {
                row_index: row_index as u16 + 1,
                version: version.unwrap_or(0),
            };
            if entries[at] != entry {
                Rc::make_mut(entries)[at] = entry;
            }
        }
        row_index
    }

    /// Makes room for an origin that is not there, and returns its place. In a direct index the caller writes the entry.
    #[inline(never)]
    fn add(&mut self, origin: NodeId) -> u32 {
        let row_index = self.length;
        let length = self.len();
        match &mut self.index {
            Index::Direct(first, entries)
                if (origin.0.wrapping_sub(*first) as usize) < entries.len() => {}
            Index::Sorted(all) if length < all.len() => {
                let (Ok(at) | Err(at)) = search(&all[..length], origin);
                let all = Rc::make_mut(all);
                all.copy_within(at..length, at + 1);
                all[at] = (origin, row_index);
            }
            Index::Direct(..) | Index::Sorted(_) => self.grow(origin),
        }
        self.length += 1;
        row_index
    }

    /// Makes a larger index, with another origin.
    #[cold]
    fn grow(&mut self, origin: NodeId) {
        if let Index::Direct(first, old) = &self.index {
            let last = first + (old.len() - 1) as u32;
            if let Some((lower, mut entries)) =
                self.allocate_direct(origin.0.min(*first), origin.0.max(last))
            {
                entries[(first - lower) as usize..][..old.len()].copy_from_slice(old);
                self.index = Index::Direct(lower, entries.into());
                return;
            }
        }
        let mut all = Vec::with_capacity(self.len() * 2);
        let mut next = 0;
        all.extend(std::iter::from_fn(|| self.next(&mut next)));
        let (Ok(at) | Err(at)) = search(&all, origin);
        all.insert(at, (origin, self.length));
        self.index = match self.allocate_direct(all[0].0.0, all[self.len()].0.0) {
            Some((first, mut entries)) => {
                for (origin, row_index) in all {
                    entries[(origin.0 - first) as usize].row_index = row_index as u16 + 1;
                }
                Index::Direct(first, entries.into())
            }
            None => {
                all.resize(all.len() * 3 / 2, all[0]);
                Index::Sorted(all.into())
            }
        };
    }

    /// Returns the first number and the empty entries of a direct index with room beyond both of these numbers, unless
    /// it would be too large.
    fn allocate_direct(&self, lowest: u32, highest: u32) -> Option<(u32, Vec<Entry>)> {
        let span =
            Some(highest - lowest).filter(|span| *span <= (2 * self.length + 128).min(SPAN_MAX))?;
        // New nodes have higher numbers.
        let first = lowest.saturating_sub(span / 8);
        let last = highest.saturating_add(span / 2 + 8);
        Some((first, vec![Entry::default(); (last - first) as usize + 1]))
    }

    /// Returns the next origin in order of number, and its place. `next` begins at 0.
    #[inline]
    pub(super) fn next(&self, next: &mut usize) -> Option<(NodeId, u32)> {
        let (at, entry) = match &self.index {
            Index::Sorted(all) => (*next, *all[..self.len()].get(*next)?),
            Index::Direct(first, entries) => {
                let at = *next
                    + entries[*next..]
                        .iter()
                        .position(|entry| entry.row_index != 0)?;
                (
                    at,
                    (
                        NodeId(first + at as u32),
                        u32::from(entries[at].row_index) - 1,
                    ),
                )
            }
        };
        *next = at + 1;
        Some(entry)
    }

    /// Fetches the memory that a search reads first.
    #[inline(always)]
    pub(super) fn prefetch(&self, origin: NodeId) {
        match &self.index {
            Index::Sorted(all) => [0, self.len() / 2, self.len() - 1]
                .iter()
                .for_each(|at| prefetch(&all[*at])),
            Index::Direct(first, entries) => {
                let at = origin.0.wrapping_sub(*first) as usize;
                prefetch(&entries[0]);
                prefetch(&entries[at.min(entries.len() - 1)]);
            }
        }
    }

    /// Returns its memory in bytes; 0 if it is shared with `other`.
    pub(super) fn heap_bytes_beside(&self, other: Option<&Self>) -> usize {
        let memory = |origins: &Self| match &origins.index {
            Index::Sorted(all) => (all.as_ptr().addr(), size_of_val(&**all)),
            Index::Direct(_, entries) => (entries.as_ptr().addr(), size_of_val(&**entries)),
        };
        usize::from(other.map(memory) != Some(memory(self))) * (memory(self).1 + RC_OVERHEAD)
    }
}

/// Returns the entry of an origin, or where it belongs.
#[inline(never)]
fn search(all: &[(NodeId, u32)], origin: NodeId) -> Result<usize, usize> {
    all.binary_search_by_key(&origin, |&(origin, _)| origin)
}
