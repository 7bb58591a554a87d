//! The bounded cache of the messages that a node has seen. The oldest entries are forgotten first.
//!
//! Every arriving message is looked up here. A thousand of these caches compete for the processor's cache, and every
//! checkpoint copies all of them. So a cache is small, and copies share the parts that have not changed.
//!
//! It keeps 64 bits of each identity, a hash of all its bits. A collision is expected less than once in a million runs
//! of ten million messages each. The hashes are stored in a ring of blocks, and a table finds their places in the ring.
//! A forgotten hash is overwritten in the ring, but its entry stays in the table, where it no longer matches. When
//! stale entries crowd the table, it is rebuilt. A clone takes the table with it: of two caches that share a ring,
//! usually only one continues to be used. The other one rebuilds its table when needed.

use std::cell::RefCell;
use std::rc::Rc;

use uuid::Uuid;

use crate::base::heap::{RC_OVERHEAD, prefetch, unshare};
use crate::base::rng::mix;
use crate::base::time::{SimTime, Span};

/// The number of hashes in a block.
const BLOCK: usize = 32;

/// The identities of seen messages, in the order in which they were first seen.
#[derive(Clone, Debug, Default)]
pub(crate) struct SeenCache(Option<Box<Cache>>);

impl SeenCache {
    /// Inserts `uuid` like [`insert`](Self::insert), but an entry expires `forget` after it was first seen, and the
    /// message is new again. Later arrivals do not extend this time.
    #[inline(never)]
    pub(crate) fn insert_for(
        &mut self,
        uuid: Uuid,
        bound: u32,
        now: SimTime,
        forget: Span,
    ) -> bool {
        self.0
            .get_or_insert_default()
            .insert_for(uuid, bound, now, forget)
    }

    /// Inserts `uuid`, forgetting the oldest entries beyond `bound`, and returns whether it was new.
    pub(crate) fn insert(&mut self, uuid: Uuid, bound: u32) -> bool {
        self.0.get_or_insert_default().insert(uuid, bound)
    }

    /// Returns whether it has an identity, of whatever age. May be `false` although it has, while a copy has taken its table.
    #[inline(always)]
    pub(crate) fn has(&self, uuid: Uuid) -> bool {
        match &self.0 {
            Some(cache) => cache.place(hash(uuid)).is_some(),
            None => false,
        }
    }

    /// Fetches the memory that inserting an identity needs. A call with the identity follows what one without has fetched.
    #[inline(always)]
    pub(crate) fn prefetch(&self, uuid: Option<Uuid>) -> Option<()> {
        let cache = self.0.as_deref()?;
        let Some(uuid) = uuid else {
            prefetch(cache);
            return None;
        };
        let table = cache.table.borrow();
        let at = hash(uuid) as usize & table.len().wrapping_sub(1);
        table.get(at).map(prefetch)
    }

    /// Returns the first part of the table that a search for an identity reads, so that a caller can read it early.
    #[inline(always)]
    pub(crate) fn first_tags(&self, uuid: Uuid) -> Option<u64> {
        let table = self.0.as_deref()?.table.borrow();
        let at = hash(uuid) as usize & table.len().wrapping_sub(1);
        table.get(at).map(|bucket| bucket.tags)
    }

    /// Returns the number of entries.
    pub(crate) fn len(&self) -> usize {
        self.0.as_ref().map_or(0, |cache| cache.ring.len())
    }

    /// Returns the heap size in bytes, without the blocks that it shares with `other` and without the table, which idle
    /// copies do not have.
    pub(crate) fn heap_bytes_beside(&self, other: Option<&Self>) -> usize {
        let other = other.and_then(|other| other.0.as_ref());
        let Some(cache) = &self.0 else {
            return 0;
        };
        let weight = |ring: &Ring, other: Option<&Ring>| {
            let shared = other.map_or(0, |other| ring.shared_with(other));
            let unshared = ring.blocks.len() - shared;
            unshared * (BLOCK * size_of::<Hash>() + RC_OVERHEAD)
                + ring.blocks.len() * size_of::<Rc<[Hash; BLOCK]>>()
        };
        size_of::<Cache>()
            + weight(&cache.ring, other.map(|other| &other.ring))
            + weight(&cache.times, other.map(|other| &other.times))
    }

    /// Returns the number of entries that were forgotten because of the bound or their age.
    pub(crate) fn forgotten(&self) -> u64 {
        self.0.as_ref().map_or(0, |cache| cache.forgotten)
    }

    /// Removes all entries, as at the end of a process. They do not count as forgotten.
    pub(crate) fn clear(&mut self) {
        if let Some(cache) = &mut self.0 {
            **cache = Cache {
                forgotten: cache.forgotten,
                ..Cache::default()
            };
        }
    }
}

/// A cache that has been used; most protocols need none.
#[derive(Debug, Default)]
struct Cache {
    /// The hashes of the identities. When the ring is full, the oldest one is at `oldest`.
    ring: Ring,
    oldest: usize,
    /// Places in the ring, by hash. The length is a power of two. Empty if a clone has taken the table.
    table: RefCell<Vec<Bucket>>,
    /// The number of entries in the table.
    used: usize,
    forgotten: u64,
    /// The time at which each message was seen, in microseconds, by place. Empty until messages expire by age; after
    /// that as long as the ring.
    times: Ring,
}

impl Clone for Cache {
    fn clone(&self) -> Self {
        Self {
            ring: self.ring.clone(),
            oldest: self.oldest,
            table: RefCell::new(self.table.take()),
            used: self.used,
            forgotten: self.forgotten,
            times: self.times.clone(),
        }
    }
}

impl Cache {
    fn insert_for(&mut self, uuid: Uuid, bound: u32, now: SimTime, forget: Span) -> bool {
        // Entries without a time count as seen now.
        while self.times.len() < self.ring.len() {
            self.times.push(now.as_micros());
        }
        if self.table.get_mut().is_empty() {
            self.rebuild_table();
        }
        if let Some(ring_index) = self.place(hash(uuid)) {
            let is_forgotten = now.as_micros() >= self.times.get(ring_index) + forget.as_micros();
            if is_forgotten {
                self.times.put(ring_index, now.as_micros());
                self.forgotten += 1;
            }
            return is_forgotten;
        }
        self.insert(uuid, bound);
        let ring_index = self.place(hash(uuid)).unwrap_or_default();
        match self.times.len() {
            length if length < self.ring.len() => self.times.push(now.as_micros()),
            _ => self.times.put(ring_index, now.as_micros()),
        }
        true
    }

    #[inline(always)]
    fn insert(&mut self, uuid: Uuid, bound: u32) -> bool {
        if self.table.get_mut().is_empty() {
            self.rebuild_table();
        }
        let hash = hash(uuid);
        let is_new = self.place(hash).is_none();
        if is_new {
            self.add(hash, bound);
        }
        is_new
    }

    /// Adds a hash that is not there.
    #[inline(never)]
    fn add(&mut self, hash: Hash, bound: u32) {
        let bound = bound.max(1) as usize;
        if self.ring.len() > bound || (self.ring.len() < bound && self.oldest > 0) {
            self.resize_ring(bound);
        }
        let ring_index = if self.ring.len() < bound {
            self.ring.push(hash);
            self.ring.len() - 1
        } else {
            let ring_index = self.oldest;
            self.ring.put(ring_index, hash);
            self.oldest = (ring_index + 1) % bound;
            self.forgotten += 1;
            ring_index
        };
        if (self.used + 1) * 4 > self.table.get_mut().len() * LANES * 3 {
            self.rebuild_table();
        } else {
            insert_index(self.table.get_mut(), hash, ring_index);
            self.used += 1;
        }
    }

    /// Returns the place of a hash in the ring.
    #[inline(always)]
    fn place(&self, hash: Hash) -> Option<usize> {
        let table = self.table.borrow();
        let mask = table.len().checked_sub(1)?;
        let mut at = hash as usize & mask;
        loop {
            let bucket = &table[at];
            let mut lanes = bucket.lanes_like(hash);
            while lanes != 0 {
                let ring_index = bucket.indexes[lanes.trailing_zeros() as usize / 8].into();
                if self.ring.get(ring_index) == hash {
                    return Some(ring_index);
                }
                lanes &= lanes - 1;
            }
            if bucket.len() < LANES {
                return None;
            }
            at = (at + 1) & mask;
        }
    }

    /// Sorts the ring by age and shortens it to a changed bound.
    fn resize_ring(&mut self, bound: usize) {
        let length = self.ring.len();
        let excess = length.saturating_sub(bound);
        let straight = |ring: &Ring| {
            let mut straight = Ring::default();
            for age in excess..ring.len() {
                straight.push(ring.get((self.oldest + age) % length));
            }
            straight
        };
        self.ring = straight(&self.ring);
        self.times = straight(&self.times);
        self.oldest = 0;
        self.forgotten += excess as u64;
        self.rebuild_table();
    }

    fn rebuild_table(&mut self) {
        // The new table is at most half full, and a small one a quarter, so that rebuilds are rare.
        let length = (self.ring.len() * 2 + self.ring.len().min(128) * 2)
            .div_ceil(LANES)
            .next_power_of_two()
            .max(4);
        let table = self.table.get_mut();
        table.clear();
        table.resize(length, Bucket::default());
        let hashes = self.ring.blocks.iter().flat_map(|block| block.iter());
        for (ring_index, &hash) in hashes.take(self.ring.len()).enumerate() {
            insert_index(table, hash, ring_index);
        }
        self.used = self.ring.len();
    }
}

/// The number of entries in a bucket.
const LANES: usize = 8;

/// Entries of the table that are compared with a hash at once, without branches that the processor cannot foresee.
#[derive(Clone, Copy, Debug, Default)]
struct Bucket {
    /// A byte for each entry, from the lowest on: the [`tag`] of its hash, or 0 if it is free.
    tags: u64,
    indexes: [u16; LANES],
}

impl Bucket {
    fn len(&self) -> usize {
        LANES - self.tags.leading_zeros() as usize / 8
    }

    /// Returns a bit in the byte of each entry with the tag of a hash, and rarely in that of another entry.
    fn lanes_like(&self, hash: Hash) -> u64 {
        const ONES: u64 = u64::MAX / 0xff;
        let differences = self.tags ^ (tag(hash) * ONES);
        differences.wrapping_sub(ONES) & !differences & (ONES << 7)
    }
}

/// Adds a place in the ring to a table.
#[inline(always)]
fn insert_index(table: &mut [Bucket], hash: Hash, ring_index: usize) {
    let mask = table.len() - 1;
    let mut at = hash as usize & mask;
    while table[at].len() == LANES {
        at = (at + 1) & mask;
    }
    let bucket = &mut table[at];
    let lane = bucket.len();
    bucket.tags |= tag(hash) << (lane * 8);
    bucket.indexes[lane] = u16::try_from(ring_index).expect("CACHE_MAX is below this");
}

/// Returns a byte that depends on a hash and is never like a free entry. It saves most looks at the ring.
fn tag(hash: Hash) -> u64 {
    hash >> 56 | 0x80
}

/// The hash of an identity.
type Hash = u64;

/// Returns the hash of an identity. Similar identities, as people write them, collide no more often than random ones.
fn hash(uuid: Uuid) -> Hash {
    let (high, low) = uuid.as_u64_pair();
    high ^ mix(low)
}

/// Numbers by place, in blocks that copies share until one of them changes a block.
#[derive(Clone, Debug, Default)]
struct Ring {
    blocks: Vec<Rc<[Hash; BLOCK]>>,
    length: usize,
}

impl Ring {
    fn len(&self) -> usize {
        self.length
    }

    fn get(&self, ring_index: usize) -> Hash {
        self.blocks[ring_index / BLOCK][ring_index % BLOCK]
    }

    fn put(&mut self, ring_index: usize, hash: Hash) {
        unshare(&mut self.blocks[ring_index / BLOCK])[ring_index % BLOCK] = hash;
    }

    fn push(&mut self, hash: Hash) {
        if self.length == self.blocks.len() * BLOCK {
            self.blocks.push(Rc::new([0; BLOCK]));
        }
        self.length += 1;
        self.put(self.length - 1, hash);
    }

    /// Returns the number of blocks that it shares with another ring.
    fn shared_with(&self, other: &Self) -> usize {
        let pairs = self.blocks.iter().zip(&other.blocks);
        pairs
            .filter(|(ours, theirs)| Rc::ptr_eq(ours, theirs))
            .count()
    }
}

#[cfg(test)]
mod tests {
    use std::collections::{BTreeSet, VecDeque};

    use super::*;
    use crate::base::rng::{Purpose, Seed, Stream};

    #[test]
    fn the_oldest_are_forgotten_first_and_counted() {
        let mut seen = SeenCache::default();
        let ids = [1, 2, 3, 4].map(Uuid::from_u128);
        assert_eq!(ids.map(|id| seen.insert(id, 3)), [true; 4]);
        assert_eq!(
            ids.map(|id| seen
                .0
                .as_mut()
                .expect("it is used")
                .place(hash(id))
                .is_some()),
            [false, true, true, true]
        );
        let copy = seen.clone();
        assert!(
            seen.0
                .as_mut()
                .expect("it is used")
                .table
                .get_mut()
                .is_empty(),
            "the copy has taken it"
        );
        assert_eq!((copy.len(), copy.forgotten()), (3, 1));
        assert_eq!((seen.len(), seen.forgotten()), (3, 1));
        assert!(!seen.insert(ids[3], 3), "it was seen just now");
        assert!(
            seen.insert(ids[0], 3),
            "it was forgotten, so it is new again"
        );
    }

    #[test]
    fn expired_messages_are_new_again() {
        let mut seen = SeenCache::default();
        let forget = Span::from_secs(10);
        let at = |seconds| SimTime::ZERO + Span::from_secs(seconds);
        let [one, two, three] = [1, 2, 3].map(Uuid::from_u128);
        assert!(seen.insert(one, 2), "before anything was forgotten by age");
        for (uuid, seconds, is_new) in [
            (one, 5, false),
            (two, 6, true),
            (one, 14, false),
            // Ten seconds after the first lookup with a time limit, however often it has arrived since.
            (one, 15, true),
            (one, 24, false),
            // One too many: the oldest entry goes.
            (three, 25, true),
            (one, 26, true),
            (three, 34, false),
            (three, 35, true),
        ] {
            let found = seen.insert_for(uuid, 2, at(seconds), forget);
            assert_eq!(found, is_new, "{uuid} at {seconds} s");
        }
        // A smaller bound keeps the times in order too.
        assert!(seen.insert_for(two, 1, at(36), forget));
        assert!(!seen.insert_for(two, 1, at(45), forget));
        assert!(seen.insert_for(two, 1, at(46), forget));
    }

    #[test]
    fn similar_identities_do_not_collide() {
        // A repeated digit, a single bit, exchanged halves: a weaker hash would make these collide.
        let digits = (0..16).map(|digit| u128::MAX / 15 * digit);
        let indexes = (1..128).map(|ring_index| 1 << ring_index);
        let halves = (1..1_000).flat_map(|n| [n | 7 << 64, 7 | n << 64, n << 32 | n << 96]);
        let all: Vec<u128> = digits.chain(indexes).chain(halves).collect();
        let written: BTreeSet<u128> = all.iter().copied().collect();
        let hashes: BTreeSet<Hash> = all.iter().map(|&n| hash(Uuid::from_u128(n))).collect();
        assert_eq!(hashes.len(), written.len());
    }

    #[test]
    fn a_smaller_bound_takes_effect_with_the_next_message() {
        let mut seen = SeenCache::default();
        (0..10).for_each(|n| {
            seen.insert(Uuid::from_u128(n), 10);
        });
        seen.insert(Uuid::from_u128(10), 2);
        assert_eq!((seen.len(), seen.forgotten()), (2, 9));
        let is_there = |n: &u128| seen.has(Uuid::from_u128(*n));
        assert!((0..11).filter(is_there).eq([9, 10]));
    }

    #[test]
    fn it_matches_a_plain_list_while_the_bound_changes() {
        let stream = Stream::new(Seed(3), Purpose::Uuid, 0);
        let mut seen = SeenCache::default();
        let mut list: VecDeque<Uuid> = VecDeque::new();
        let mut forgotten = 0;
        for n in 0..20_000 {
            let bound = [5, 40, 17, 200, 1][(n / 1_500 % 5) as usize];
            // Few enough that most are repeated, some while they are remembered and some after.
            let uuid = Uuid::from_u128(u128::from(stream.draw(n).below(90)) << 40);
            let is_new = !list.contains(&uuid);
            if n % 7 == 0 {
                // Continue with either of two caches that share the ring.
                let copy = seen.clone();
                if n % 2 == 0 {
                    seen = copy;
                }
            }
            assert!(!(is_new && seen.has(uuid)), "message {n}");
            assert_eq!(seen.insert(uuid, bound), is_new, "message {n}");
            assert!(seen.has(uuid), "message {n}");
            if is_new {
                list.push_back(uuid);
                while list.len() > bound as usize {
                    list.pop_front();
                    forgotten += 1;
                }
            }
            assert_eq!(
                (seen.len(), seen.forgotten()),
                (list.len(), forgotten),
                "message {n}"
            );
        }
    }
}
