//! The books table of a node: the newest known favourite of each origin, with its source.

use std::rc::Rc;

use super::origins::Origins;
use crate::base::heap::{RC_OVERHEAD, prefetch, unshare};
use crate::base::time::SimTime;
use crate::message::{BookId, NodeId};

/// The source of a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Source {
    /// A message from that node.
    Node(NodeId),
    /// A message injected by a person.
    Hand,
}

/// A row of the table: the newest known favourite of one origin.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct KnownBook {
    /// The favourite.
    pub book: BookId,
    /// Its version, counted by the origin.
    pub version: u64,
    /// The time at which the node heard of it.
    pub heard_at: SimTime,
    /// The source of the news.
    pub source: Source,
    /// The number of links that the news had crossed.
    pub hops: u32,
    /// The number of the message copy that contained it.
    pub copy: u64,
}

impl KnownBook {
    /// Returns whether it is that favourite in that version. For a deleted favourite any version matches.
    #[inline]
    pub(crate) fn is(&self, version: u64, book: BookId) -> bool {
        self.book == book && (self.version == version || book == BookId::GONE)
    }
}

/// The books table of a node: a row for each known origin, never for the node itself. Demers et al. call it the database.
#[derive(Clone, Debug, Default)]
pub(crate) struct Books(Rows);

#[derive(Clone, Debug, Default)]
enum Rows {
    #[default]
    None,
    /// Crowds and experiments spread a single rumor, which needs no allocation.
    One(NodeId, KnownBook),
    Many(Table),
}

/// The number of rows in a block.
const BLOCK: usize = 8;

/// One row or more.
#[derive(Clone, Debug)]
struct Table {
    origins: Origins,
    /// The rows in the order in which the origins were first heard of, in blocks that copies share until one of them
    /// changes a block. The unused end of the last block repeats its first row.
    blocks: Vec<Rc<[KnownBook; BLOCK]>>,
    /// The origin whose row was stored last, the place of the row, and its version. A rumor arrives several times, often
    /// before any other one does.
    latest: (NodeId, u32, u64),
}

impl Table {
    fn of(origin: NodeId, row: KnownBook) -> Self {
        Self {
            origins: Origins::of(origin),
            blocks: vec![Rc::new([row; BLOCK])],
            latest: (origin, 0, row.version),
        }
    }

    /// Returns the place of the row of an origin.
    #[inline(always)]
    fn row_index(&self, origin: NodeId) -> Option<u32> {
        match self.latest {
            (latest, row_index, _) if latest == origin => Some(row_index),
            _ => self.origins.find(origin).map(|(row_index, _)| row_index),
        }
    }

    fn row(&self, row_index: u32) -> &KnownBook {
        &self.blocks[row_index as usize / BLOCK][row_index as usize % BLOCK]
    }

    fn put(&mut self, origin: NodeId, row: KnownBook) {
        let row_index = self.origins.put(origin, row.version);
        self.latest = (origin, row_index, row.version);
        match self.blocks.get_mut(row_index as usize / BLOCK) {
            Some(block) => unshare(block)[row_index as usize % BLOCK] = row,
            None => self.blocks.push(Rc::new([row; BLOCK])),
        }
    }
}

impl Books {
    fn table(&self) -> Option<&Table> {
        match &self.0 {
            Rows::Many(table) => Some(table),
            Rows::None | Rows::One(..) => None,
        }
    }

    /// Returns the row of an origin.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(crate) fn get(&self, origin: NodeId) -> Option<&KnownBook> {
        match &self.0 {
            Rows::None => None,
            Rows::One(only, row) => (*only == origin).then_some(row),
            Rows::Many(table) => table
                .row_index(origin)
                .map(|row_index| table.row(row_index)),
        }
    }

    /// Returns the version in the row of an origin.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(crate) fn version(&self, origin: NodeId) -> Option<u64> {
        match self.table() {
            Some(Table { latest, .. }) if latest.0 == origin => Some(latest.2),
            Some(table) => {
                let (row_index, version) = table.origins.find(origin)?;
                Some(version.map_or_else(|| table.row(row_index).version, u64::from))
            }
            None => self.get(origin).map(|row| row.version),
        }
    }

    /// Fetches the memory that a row of another origin would be written to. The `second` call follows what the first has fetched.
    #[inline(always)]
    pub(crate) fn prefetch(&self, origin: NodeId, second: bool) {
        let Some(table) = self.table() else { return };
        let last = table.origins.len() - 1;
        let block = &table.blocks[last / BLOCK];
        if second {
            prefetch(&block[0]);
            prefetch(&block[(last + 1) % BLOCK].copy);
        } else {
            prefetch(block);
            table.origins.prefetch(origin);
        }
    }

    /// Stores a row, in place of an earlier one of the same origin.
    pub(crate) fn put(&mut self, origin: NodeId, row: KnownBook) {
        if let Rows::One(only, row) = self.0
            && only != origin
        {
            self.0 = Rows::Many(Table::of(only, row));
        }
        match &mut self.0 {
            Rows::Many(table) => table.put(origin, row),
            rows => *rows = Rows::One(origin, row),
        }
    }

    /// Returns all origins and their rows, in order of number.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (NodeId, &KnownBook)> {
        let mut next = 0;
        (0..self.len()).map(move |_| match &self.0 {
            Rows::None => unreachable!("it has no rows"),
            Rows::One(only, row) => (*only, row),
            Rows::Many(table) => {
                let (origin, row_index) = table
                    .origins
                    .next(&mut next)
                    .expect("BUG: an origin is missing");
                (origin, table.row(row_index))
            }
        })
    }

    /// Returns the heap size in bytes, without the parts that it shares with `other`.
    pub(crate) fn heap_bytes_beside(&self, other: Option<&Self>) -> usize {
        let other = other.and_then(Self::table);
        let Some(table) = self.table() else {
            return 0;
        };
        let pairs = table
            .blocks
            .iter()
            .zip(other.map_or(&[][..], |other| &other.blocks));
        let shared = pairs
            .filter(|(ours, theirs)| Rc::ptr_eq(ours, theirs))
            .count();
        table
            .origins
            .heap_bytes_beside(other.map(|other| &other.origins))
            + (table.blocks.len() - shared) * (size_of::<[KnownBook; BLOCK]>() + RC_OVERHEAD)
            + size_of_val(&*table.blocks)
    }

    /// Returns the number of origins.
    pub(crate) fn len(&self) -> usize {
        match &self.0 {
            Rows::None => 0,
            Rows::One(..) => 1,
            Rows::Many(table) => table.origins.len(),
        }
    }
}

/// Returns a number of books in words: `1 book`, `3 books`.
pub(super) fn number_of_books(count: u32) -> String {
    match count {
        1 => "1 book".to_owned(),
        _ => format!("{count} books"),
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use crate::base::rng::mix;

    #[test]
    fn the_table_agrees_with_a_sorted_map_and_leaves_its_copies_alone() {
        let patterns: [fn(u64) -> u64; 8] = [
            |_| 1,
            |n| mix(n) % 2,
            |n| mix(n) % 40,
            // Too far apart for a direct index, until there are enough of them.
            |n| mix(n) % 300,
            |n| n,
            |n| 200 - n,
            |n| u64::from(u32::MAX) - mix(n) % 40,
            // An origin far from all others ends the direct index.
            |n| if n == 100 { 1 << 20 } else { mix(n) % 40 },
        ];
        for pattern in patterns {
            let mut books = Books::default();
            let mut map = BTreeMap::new();
            for n in 0..200 {
                let origin = NodeId(pattern(n) as u32);
                // Some versions fit into the index, and some do not.
                let version = (n % 7) << (n % 3 * 15);
                let row = KnownBook {
                    book: BookId(0),
                    version,
                    heard_at: SimTime::ZERO,
                    source: Source::Hand,
                    hops: 0,
                    copy: 0,
                };
                let copy = books.clone();
                books.put(origin, row);
                assert!(copy.iter().eq(map.iter().map(|(id, row)| (*id, row))));
                map.insert(origin, row);
                for id in (0..200).map(|n| NodeId(pattern(n) as u32 ^ (n as u32 & 1))) {
                    assert_eq!(books.get(id), map.get(&id));
                    assert_eq!(books.version(id), map.get(&id).map(|row| row.version));
                }
            }
        }
    }
}
