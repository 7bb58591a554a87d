//! The accounts of links, found by sender and receiver. Every message is looked up here.
//!
//! Most nodes write to few others, so the first links of each sender have a line of memory of their own. Further links
//! are in a hash table with open addressing. Its entries have four bytes, so that a search usually reads a single line,
//! even among hundreds of thousands of links.

use std::rc::Rc;

use crate::base::heap::{RC_OVERHEAD, prefetch, unshare};
use crate::message::NodeId;

/// The index of an account.
pub(super) type AccountId = u32;
/// A sender and a receiver.
pub(super) type Link = (NodeId, NodeId);

/// The number of bits for the number of an account. The others are part of the hash, which rules out most other links.
const NUMBER_BITS: u32 = 20;
const NUMBER_MASK: u32 = (1 << NUMBER_BITS) - 1;

/// The accounts of links. Copies share them until one of them adds a link.
#[derive(Clone, Debug, Default)]
pub(super) struct AccountIndex {
    /// By the place of the sender among the ports.
    first: Rc<Vec<FirstLinks>>,
    /// Numbers of accounts plus one, with a part of the hash; 0 marks a free entry. The length is a power of two, and
    /// at least half of the entries are free.
    entries: Rc<Vec<u32>>,
    used: usize,
}

/// The number of links of a sender that are not in the hash table.
const INLINE_LINKS: usize = 8;

/// The first links of a sender, in the order in which it used them.
#[derive(Clone, Copy, Debug, Default)]
#[repr(align(64))]
struct FirstLinks {
    receivers: [NodeId; INLINE_LINKS],
    /// Numbers of accounts plus one; 0 marks a free entry.
    accounts: [u32; INLINE_LINKS],
}

impl FirstLinks {
    fn is_full(&self) -> bool {
        self.accounts[INLINE_LINKS - 1] != 0
    }
}

/// Returns the hash of a link.
#[inline(always)]
fn hash((from, to): Link) -> u64 {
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
    /// Returns the account of a link. `sender` is the place of its sender among the ports; `link_of` returns the link of an account.
    #[inline(always)]
    pub(super) fn find(
        &self,
        sender: usize,
        link: Link,
        link_of: impl Fn(AccountId) -> Link,
    ) -> Option<AccountId> {
        let first = self.first.get(sender)?;
        // At most one entry in use fits. This has no branches that the processor cannot foresee.
        let fitting = |at: usize| {
            first.accounts[at] & u32::from(first.receivers[at] == link.1).wrapping_neg()
        };
        match (0..INLINE_LINKS).fold(0, |account, at| account | fitting(at)) {
            0 if first.is_full() => self.find_further(link, link_of),
            account => account.checked_sub(1),
        }
    }

    #[inline(never)]
    fn find_further(&self, link: Link, link_of: impl Fn(AccountId) -> Link) -> Option<AccountId> {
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

    /// Fetches the first links of a sender.
    #[inline(always)]
    pub(super) fn fetch_first(&self, sender: usize) {
        if let Some(first) = self.first.get(sender) {
            prefetch(first);
        }
    }

    /// Fetches the entries at which the searches for further links of a sender begin.
    #[inline(always)]
    pub(super) fn fetch_further(&self, sender: usize, from: NodeId, receivers: &[NodeId]) {
        let has_further = self.first.get(sender).is_some_and(FirstLinks::is_full);
        if let (true, Some(mask)) = (has_further, self.entries.len().checked_sub(1)) {
            for to in receivers {
                prefetch(&self.entries[hash((from, *to)) as usize & mask]);
            }
        }
    }

    /// Adds the account of a link that has none.
    pub(super) fn add(
        &mut self,
        sender: usize,
        link: Link,
        number: AccountId,
        link_of: impl Fn(AccountId) -> Link,
    ) {
        assert!(number < NUMBER_MASK, "BUG: there are too many accounts");
        if !self.first.get(sender).is_some_and(FirstLinks::is_full) {
            let all = unshare(&mut self.first);
            if sender >= all.len() {
                all.resize(sender + 1, FirstLinks::default());
            }
            let first = &mut all[sender];
            let free = first
                .accounts
                .iter()
                .filter(|account| **account != 0)
                .count();
            first.receivers[free] = link.1;
            first.accounts[free] = number + 1;
            return;
        }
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
    pub(super) fn numbers(&self) -> impl Iterator<Item = AccountId> {
        let first = self.first.iter().flat_map(|first| &first.accounts);
        let used = first.chain(&*self.entries).filter(|entry| **entry != 0);
        used.map(|entry| (entry & NUMBER_MASK) - 1)
    }

    /// Returns its memory in bytes, without what it shares with `other`.
    pub(super) fn heap_bytes_beside(&self, other: Option<&Self>) -> usize {
        fn bytes<T>(ours: &Rc<Vec<T>>, other: Option<&Rc<Vec<T>>>) -> usize {
            let is_shared = other.is_some_and(|other| Rc::ptr_eq(ours, other));
            usize::from(!is_shared) * (size_of_val(ours.as_slice()) + RC_OVERHEAD)
        }
        bytes(&self.first, other.map(|other| &other.first))
            + bytes(&self.entries, other.map(|other| &other.entries))
    }
}

fn insert(entries: &mut [u32], link: Link, number: AccountId) {
    let hash = hash(link);
    let mask = entries.len() - 1;
    let mut at = hash as usize & mask;
    while entries[at] != 0 {
        at = (at + 1) & mask;
    }
    entries[at] = tag(hash) | (number + 1);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn first_and_further_links_are_found_once_they_are_added() {
        // A custom protocol may send to number 0, which looks like a free entry.
        let receivers = [5, 0, 7, 1, 2, 3, 4, 6, 8, 9, 10, 11];
        let links = receivers.iter().flat_map(|to| [(2, *to), (0, 11 - *to)]);
        let links: Vec<Link> = links.map(|(from, to)| (NodeId(from), NodeId(to))).collect();
        let link_of = |number| links[number as usize];
        let mut index = AccountIndex::default();
        for (added, link) in (0..).zip(&links) {
            index.add(link.0.0 as usize, *link, added, link_of);
            for (number, link) in (0..).zip(&links) {
                let found = index.find(link.0.0 as usize, *link, link_of);
                assert_eq!(found, Some(number).filter(|number| *number <= added));
            }
            assert_eq!(index.numbers().count(), added as usize + 1);
        }
    }
}
