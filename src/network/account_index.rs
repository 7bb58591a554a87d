//! The accounts of links, found by sender and receiver: a hash table with open addressing.
//!
//! Every message is looked up here. An entry has four bytes, so that a search usually reads a single line of memory, even
//! among hundreds of thousands of links.

use std::rc::Rc;

use crate::base::heap::{RC_OVERHEAD, prefetch, unshare};
use crate::message::NodeId;

/// The index of an account.
pub(super) type Number = u32;

/// The number of bits for the number of an account. The others are part of the hash, which rules out most other links.
const NUMBER_BITS: u32 = 20;
const NUMBER_MASK: u32 = (1 << NUMBER_BITS) - 1;

/// The accounts of links. Copies share them until one of them adds a link.
#[derive(Clone, Debug, Default)]
pub(super) struct AccountIndex {
    /// Numbers of accounts plus one, with a part of the hash; 0 marks a free entry. The length is a power of two, and
    /// at least half of the entries are free.
    entries: Rc<Vec<u32>>,
    used: usize,
}

/// Returns the hash of a link.
#[inline(always)]
fn hash((from, to): (NodeId, NodeId)) -> u64 {
    let of_sender = u64::from(from.0).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let product = (of_sender ^ u64::from(to.0)).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    // The high bits of a product are mixed best.
    product.rotate_left(24)
}

/// Returns the part of a hash that is in the entry.
#[inline(always)]
fn tag(hash: u64) -> u32 {
    (hash >> 32) as u32 & !NUMBER_MASK
}

impl AccountIndex {
    /// Returns the account of a link. `link_of` returns the link of an account.
    #[inline(always)]
    pub(super) fn find(
        &self,
        link: (NodeId, NodeId),
        link_of: impl Fn(Number) -> (NodeId, NodeId),
    ) -> Option<Number> {
        let mask = self.entries.len().checked_sub(1)?;
        let hash = hash(link);
        let mut at = hash as usize & mask;
        loop {
            let entry = self.entries[at];
            if entry == 0 {
                return None;
            }
            if entry & !NUMBER_MASK == tag(hash) {
                let number = (entry & NUMBER_MASK) - 1;
                if link_of(number) == link {
                    return Some(number);
                }
            }
            at = (at + 1) & mask;
        }
    }

    /// Fetches the entry at which the search for a link begins.
    #[inline(always)]
    pub(super) fn fetch(&self, link: (NodeId, NodeId)) {
        if let Some(mask) = self.entries.len().checked_sub(1) {
            prefetch(&self.entries[hash(link) as usize & mask]);
        }
    }

    /// Adds the account of a link that has none.
    pub(super) fn add(
        &mut self,
        link: (NodeId, NodeId),
        number: Number,
        link_of: impl Fn(Number) -> (NodeId, NodeId),
    ) {
        assert!(number < NUMBER_MASK, "BUG: there are too many accounts");
        let entries = unshare(&mut self.entries);
        if (self.used + 1) * 2 > entries.len() {
            let old = std::mem::take(entries);
            entries.resize((old.len() * 4).max(32), 0);
            for entry in old.into_iter().filter(|entry| *entry != 0) {
                let number = (entry & NUMBER_MASK) - 1;
                insert(entries, link_of(number), number);
            }
        }
        insert(entries, link, number);
        self.used += 1;
    }

    /// Returns the accounts, unordered.
    pub(super) fn numbers(&self) -> impl Iterator<Item = Number> {
        let used = self.entries.iter().filter(|entry| **entry != 0);
        used.map(|entry| (entry & NUMBER_MASK) - 1)
    }

    /// Returns its memory in bytes; 0 if it is shared with `other`.
    pub(super) fn heap_bytes_beside(&self, other: Option<&Self>) -> usize {
        match other.is_some_and(|other| Rc::ptr_eq(&self.entries, &other.entries)) {
            true => 0,
            false => size_of_val(self.entries.as_slice()) + RC_OVERHEAD,
        }
    }
}

fn insert(entries: &mut [u32], link: (NodeId, NodeId), number: Number) {
    let (hash, mask) = (hash(link), entries.len() - 1);
    let mut at = hash as usize & mask;
    while entries[at] != 0 {
        at = (at + 1) & mask;
    }
    entries[at] = tag(hash) | (number + 1);
}
