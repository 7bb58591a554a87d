//! The books table of a node: the newest known favourite of each origin, with its source.

use std::rc::Rc;

use crate::base::heap::{RC_OVERHEAD, prefetch, unshare};
use crate::base::time::SimTime;
use crate::message::{BookId, NodeId};

/// The source of a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    /// A message from that node.
    Node(NodeId),
    /// A message injected by a person.
    Hand,
}

/// A row of the table: the newest known favourite of one origin.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KnownBook {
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
    #[must_use]
    pub fn is(&self, version: u64, book: BookId) -> bool {
        self.book == book && (self.version == version || book == BookId::GONE)
    }
}

/// The books table of a node: a row for each known origin, never for the node itself.
#[derive(Clone, Debug, Default)]
pub struct Books(Rows);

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
    /// The first `length` entries are the origins in order of number, with the places of their rows. Copies share the
    /// index until one of them changes it.
    index: Rc<[(NodeId, u32)]>,
    length: u32,
    /// The first and the last origin in the index.
    lowest: NodeId,
    highest: NodeId,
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
            index: Rc::new([(origin, 0); BLOCK]),
            length: 1,
            lowest: origin,
            highest: origin,
            blocks: vec![Rc::new([row; BLOCK])],
            latest: (origin, 0, row.version),
        }
    }

    /// Returns the place of the row of an origin, or the place in the index where it belongs.
    #[inline]
    fn place(&self, origin: NodeId) -> Result<u32, usize> {
        if self.latest.0 == origin {
            return Ok(self.latest.1);
        }
        // The distances to both ends limit the search: in a full table to two entries.
        let length = self.length as usize;
        let above = self.highest.0.checked_sub(origin.0).ok_or(length)? as usize;
        let below = origin.0.checked_sub(self.lowest.0).ok_or(0_usize)? as usize;
        let from = (length - 1).saturating_sub(above);
        let near = &self.index[from..=below.min(length - 1)];
        match near.binary_search_by_key(&origin, |&(origin, _)| origin) {
            Ok(at) => Ok(near[at].1),
            Err(at) => Err(from + at),
        }
    }

    fn row(&self, place: u32) -> &KnownBook {
        &self.blocks[place as usize / BLOCK][place as usize % BLOCK]
    }

    fn put(&mut self, origin: NodeId, row: KnownBook) {
        let place = self.place(origin).unwrap_or_else(|at| self.add(origin, at));
        self.latest = (origin, place, row.version);
        match self.blocks.get_mut(place as usize / BLOCK) {
            Some(block) => unshare(block)[place as usize % BLOCK] = row,
            None => self.blocks.push(Rc::new([row; BLOCK])),
        }
    }

    /// Inserts an origin into the index, and returns the place for its row.
    fn add(&mut self, origin: NodeId, at: usize) -> u32 {
        let (length, entry) = (self.length as usize, (origin, self.length));
        if length == self.index.len() {
            let spare = std::iter::repeat_n(entry, length / 2);
            self.index = self.index.iter().copied().chain(spare).collect();
        }
        let index = Rc::make_mut(&mut self.index);
        if at < length {
            index.copy_within(at..length, at + 1);
        }
        index[at] = entry;
        (self.lowest, self.highest) = (self.lowest.min(origin), self.highest.max(origin));
        self.length += 1;
        entry.1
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
    #[must_use]
    pub fn get(&self, origin: NodeId) -> Option<&KnownBook> {
        match &self.0 {
            Rows::None => None,
            Rows::One(only, row) => (*only == origin).then_some(row),
            Rows::Many(table) => table.place(origin).ok().map(|place| table.row(place)),
        }
    }

    /// Returns the version in the row of an origin.
    #[must_use]
    #[inline]
    pub fn version(&self, origin: NodeId) -> Option<u64> {
        match self.table().map(|table| table.latest) {
            Some((latest, _, version)) if latest == origin => Some(version),
            _ => self.get(origin).map(|row| row.version),
        }
    }

    /// Fetches the memory that a row of another origin would be written to. The `second` call follows what the first has fetched.
    #[inline(always)]
    pub(crate) fn prefetch(&self, second: bool) {
        let Some(table) = self.table() else { return };
        let last = table.length as usize - 1;
        let block = &table.blocks[last / BLOCK];
        if second {
            prefetch(&block[0]);
            prefetch(&block[(last + 1) % BLOCK].copy);
        } else {
            prefetch(block);
            prefetch(&table.index[0]);
            prefetch(&table.index[last]);
        }
    }

    /// Stores a row, in place of an earlier one of the same origin.
    pub fn put(&mut self, origin: NodeId, row: KnownBook) {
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
    pub fn iter(&self) -> impl Iterator<Item = (NodeId, &KnownBook)> {
        (0..self.len()).map(|at| match &self.0 {
            Rows::None => unreachable!("it has no rows"),
            Rows::One(only, row) => (*only, row),
            Rows::Many(table) => (table.index[at].0, table.row(table.index[at].1)),
        })
    }

    /// Returns the heap size in bytes, without the parts that it shares with `other`.
    #[must_use]
    pub fn heap_bytes_beside(&self, other: Option<&Self>) -> usize {
        let (Some(table), other) = (self.table(), other.and_then(Self::table)) else {
            return 0;
        };
        let has_index = other.is_some_and(|other| Rc::ptr_eq(&table.index, &other.index));
        let pairs = table
            .blocks
            .iter()
            .zip(other.map_or(&[][..], |other| &other.blocks));
        let shared = pairs
            .filter(|(own, theirs)| Rc::ptr_eq(own, theirs))
            .count();
        usize::from(!has_index) * (size_of_val(&*table.index) + RC_OVERHEAD)
            + (table.blocks.len() - shared) * (size_of::<[KnownBook; BLOCK]>() + RC_OVERHEAD)
            + size_of_val(&*table.blocks)
    }

    /// Returns the number of origins.
    #[must_use]
    pub fn len(&self) -> usize {
        match &self.0 {
            Rows::None => 0,
            Rows::One(..) => 1,
            Rows::Many(table) => table.length as usize,
        }
    }

    /// Returns whether the table is empty.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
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
        for origins in [1, 2, 40, 300] {
            let (mut books, mut map) = (Books::default(), BTreeMap::new());
            for version in 0..200 {
                let origin = NodeId(1 + (mix(version + origins) % origins) as u32);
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
                for id in (0..origins as u32 + 2).map(NodeId) {
                    assert_eq!(books.get(id), map.get(&id));
                    assert_eq!(books.version(id), map.get(&id).map(|row| row.version));
                }
            }
        }
    }
}
