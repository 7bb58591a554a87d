//! Traffic counters: the outcome of every message and every byte, in total and for the first [`ACCOUNTS_MAX`] links.
//!
//! A link counts the messages that are sent on it and those that are not delivered. The rest is in flight or delivered,
//! so a delivery need not fetch the link's counters from memory. They are stored in pieces that snapshots of a run share
//! until one of them changes a piece (copy on write).

use std::rc::Rc;

use serde::{Deserialize, Serialize};

use super::Tally;
use super::account_index::AccountIndex;
pub(super) use super::account_index::{AccountId, Link};
use crate::base::heap::{RC_OVERHEAD, unshare};
use crate::message::NodeId;

/// The number of accounts that are shared or copied together.
const CHUNK_LEN: usize = 32;

/// The most links that have an account of their own: enough for 500 nodes that all talk to each other.
pub(crate) const ACCOUNTS_MAX: u32 = 250_000;

/// The ways a message can end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum End {
    Lost,
    Cut,
    Dead,
    Dropped,
    Delivered,
}

/// A number of messages, and their bytes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Amount {
    /// The number of messages.
    pub messages: u64,
    /// The sum of their sizes.
    pub bytes: u64,
}

impl Amount {
    /// Returns a number of messages of equal size.
    pub(super) fn of(messages: u64, each: u32) -> Self {
        let bytes = messages * u64::from(each);
        Self { messages, bytes }
    }

    fn plus(mut self, other: Self) -> Self {
        self += other;
        self
    }

    /// Stops at zero, which leaves an account with wrong counters unbalanced.
    fn minus(self, other: Self) -> Self {
        Self {
            messages: self.messages.saturating_sub(other.messages),
            bytes: self.bytes.saturating_sub(other.bytes),
        }
    }

    #[inline(always)]
    pub(super) fn add(&mut self, bytes: u32) {
        self.messages += 1;
        self.bytes += u64::from(bytes);
    }

    #[inline(always)]
    fn take(&mut self, bytes: u32) {
        self.messages -= 1;
        self.bytes -= u64::from(bytes);
    }
}

impl std::ops::AddAssign for Amount {
    fn add_assign(&mut self, other: Self) {
        self.messages += other.messages;
        self.bytes += other.bytes;
    }
}

/// The outcomes of the messages on one link, or on several links together.
///
/// `sent + riders + duplicated = delivered + lost + cut + dead + dropped + in_flight`, in messages and in bytes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Account {
    /// Sent.
    pub sent: Amount,
    /// Favourites that rode on sent messages. Their bytes are among those of `sent`.
    pub riders: Amount,
    /// Duplicates made in transit.
    pub duplicated: Amount,
    /// Delivered to the receiver.
    pub delivered: Amount,
    /// Lost at random.
    pub lost: Amount,
    /// Stopped by a cut.
    pub cut: Amount,
    /// Arrived at a closed port, or at none.
    pub dead: Amount,
    /// Dropped at a bound, at a full queue, or by a person.
    pub dropped: Amount,
    /// In flight.
    pub in_flight: Amount,
}

impl Account {
    /// Returns whether every message and every byte is accounted for.
    #[inline(always)]
    pub(crate) fn is_balanced(&self) -> bool {
        self.sent.plus(self.riders).plus(self.duplicated)
            == self.in_flight.plus(self.delivered).plus(self.gone())
    }

    /// Returns the messages that ended without being delivered.
    pub(crate) fn gone(&self) -> Amount {
        self.lost.plus(self.cut).plus(self.dead).plus(self.dropped)
    }
}

impl std::ops::AddAssign for Account {
    fn add_assign(&mut self, other: Self) {
        self.sent += other.sent;
        self.riders += other.riders;
        self.duplicated += other.duplicated;
        self.delivered += other.delivered;
        self.lost += other.lost;
        self.cut += other.cut;
        self.dead += other.dead;
        self.dropped += other.dropped;
        self.in_flight += other.in_flight;
    }
}

/// The counters of riders, of duplicates and of undelivered messages, which many links never need.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Faults {
    pub(super) riders: Amount,
    pub(super) duplicated: Amount,
    /// By [`End`].
    pub(super) gone: [Amount; 4],
}

impl Faults {
    fn account(self, in_flight: Amount) -> Account {
        let Self {
            riders,
            duplicated,
            gone: [lost, cut, dead, dropped],
        } = self;
        Account {
            riders,
            duplicated,
            lost,
            cut,
            dead,
            dropped,
            in_flight,
            ..Account::default()
        }
    }

    /// Returns the whole account, given all that was sent, riders too, and the messages in flight.
    pub(super) fn with_sent(self, sent: Amount, in_flight: Amount) -> Account {
        let account = self.account(in_flight);
        let delivered = sent
            .plus(self.duplicated)
            .minus(account.gone().plus(in_flight));
        Account {
            sent: sent.minus(self.riders),
            delivered,
            ..account
        }
    }

    /// Returns the whole account, given the messages that were delivered and those in flight.
    pub(super) fn with_delivered(self, delivered: Amount, in_flight: Amount) -> Account {
        let account = self.account(in_flight);
        let sent = delivered
            .plus(account.gone().plus(in_flight))
            .minus(self.duplicated.plus(self.riders));
        Account {
            sent,
            delivered,
            ..account
        }
    }
}

/// One account as stored.
#[derive(Clone, Debug, Default)]
pub(super) struct LedgerEntry {
    /// The sender and the receiver; 0 for accounts that do not belong to a link.
    link: Link,
    pub(super) sent: Amount,
    /// Shared between snapshots until one of them changes it.
    faults: Option<Rc<Faults>>,
}

impl LedgerEntry {
    pub(super) fn faults(&mut self) -> &mut Faults {
        unshare(self.faults.get_or_insert_default())
    }
}

/// Entries that are shared or copied together.
#[derive(Clone, Debug, Default)]
struct LedgerChunk([LedgerEntry; CHUNK_LEN]);

/// All accounts, and their totals.
#[derive(Clone, Debug)]
pub(super) struct Ledger {
    total: Account,
    control: Amount,
    chunks: Vec<Rc<LedgerChunk>>,
    opened: AccountId,
    /// The accounts of links.
    links: AccountIndex,
    /// The number of further links that can have an account.
    pub(super) links_left: u32,
}

impl Default for Ledger {
    fn default() -> Self {
        Self {
            total: Account::default(),
            control: Amount::default(),
            chunks: Vec::new(),
            opened: 0,
            links: AccountIndex::default(),
            links_left: ACCOUNTS_MAX,
        }
    }
}

impl Ledger {
    /// Returns the account of a link; `sender` is the place of its sender among the ports.
    #[inline(always)]
    pub(super) fn link(&self, sender: usize, link: Link) -> Option<AccountId> {
        self.links
            .find(sender, link, |number| self.read(number).link)
    }

    /// Returns the index of the accounts of links.
    #[inline(always)]
    pub(super) fn index(&self) -> &AccountIndex {
        &self.links
    }

    /// Opens an account for a link; `None` if all are in use.
    #[inline(never)]
    pub(super) fn open_link(&mut self, sender: usize, link: Link) -> Option<AccountId> {
        self.links_left = self.links_left.checked_sub(1)?;
        let number = self.open();
        self.entry(number).link = link;
        let chunks = &self.chunks;
        let link_of = |number| read(chunks, number).link;
        self.links.add(sender, link, number, link_of);
        Some(number)
    }

    /// Returns the links with an account, unordered: sender, receiver and account.
    pub(super) fn links(&self) -> impl Iterator<Item = (NodeId, NodeId, AccountId)> {
        self.links.numbers().map(|number| {
            let (from, to) = self.read(number).link;
            (from, to, number)
        })
    }

    pub(super) fn open(&mut self) -> AccountId {
        let number = self.opened;
        self.opened += 1;
        if number as usize / CHUNK_LEN == self.chunks.len() {
            self.chunks.push(Rc::default());
        }
        number
    }

    /// Returns the entry of an account for changes.
    #[inline(always)]
    pub(super) fn entry(&mut self, number: AccountId) -> &mut LedgerEntry {
        let chunk = unshare(&mut self.chunks[number as usize / CHUNK_LEN]);
        &mut chunk.0[number as usize % CHUNK_LEN]
    }

    /// Counts messages as sent, in the totals.
    #[inline(always)]
    pub(super) fn count_sent(&mut self, sent: Amount) {
        self.total.sent += sent;
        self.total.in_flight += sent;
    }

    /// Turns a sent message into a rider, in the totals.
    pub(super) fn count_rider(&mut self) {
        self.total.sent.take(0);
        self.total.riders.add(0);
    }

    /// Counts a duplicate of a message, in the totals.
    pub(super) fn count_duplicate(&mut self, bytes: u32) {
        self.total.duplicated.add(bytes);
        self.total.in_flight.add(bytes);
    }

    /// Counts the end of a message, in the totals.
    #[inline(always)]
    pub(super) fn count_end(&mut self, bytes: u32, end: End) {
        let total = &mut self.total;
        total.in_flight.take(bytes);
        match end {
            End::Delivered => total.delivered.add(bytes),
            End::Lost => total.lost.add(bytes),
            End::Cut => total.cut.add(bytes),
            End::Dead => total.dead.add(bytes),
            End::Dropped => total.dropped.add(bytes),
        }
    }

    /// Returns the totals, in messages or in bytes.
    #[inline(always)]
    pub(super) fn tally(&self, part: impl Fn(Amount) -> u64) -> Tally {
        let total = &self.total;
        Tally {
            sent: part(total.sent),
            riders: part(total.riders),
            duplicated: part(total.duplicated),
            delivered: part(total.delivered),
            lost: part(total.lost),
            cut: part(total.cut),
            dead: part(total.dead),
            dropped: part(total.dropped),
        }
    }

    /// Counts sent messages as control traffic, which carries no news.
    pub(super) fn note_control(&mut self, sent: Amount) {
        self.control += sent;
    }

    /// Returns the control traffic that was sent.
    pub(super) fn control(&self) -> Amount {
        self.control
    }

    /// Returns the messages in flight.
    pub(super) fn in_flight(&self) -> Amount {
        self.total.in_flight
    }

    /// Returns whether the totals balance, in messages and in bytes.
    #[inline(always)]
    pub(super) fn is_balanced(&self) -> bool {
        self.total.is_balanced()
    }

    #[inline(always)]
    pub(super) fn read(&self, number: AccountId) -> &LedgerEntry {
        read(&self.chunks, number)
    }

    /// Returns the number of accounts.
    pub(super) fn len(&self) -> usize {
        self.opened as usize
    }

    /// Returns an account, given its messages in flight.
    pub(super) fn account(&self, number: AccountId, in_flight: Amount) -> Account {
        let entry = self.read(number);
        let faults = entry.faults.as_deref().copied().unwrap_or_default();
        faults.with_sent(entry.sent, in_flight)
    }

    /// Returns its memory in bytes. Pieces shared with `other` are not counted.
    pub(super) fn heap_bytes_beside(&self, other: Option<&Self>) -> usize {
        let unshared = self.chunks.iter().enumerate().map(|(chunk_index, chunk)| {
            let theirs = other.and_then(|other| other.chunks.get(chunk_index));
            if theirs.is_some_and(|theirs| Rc::ptr_eq(chunk, theirs)) {
                return 0;
            }
            let entries = chunk.0.iter().enumerate();
            let rare = entries.filter_map(|(at, entry)| {
                let rare = entry.faults.as_ref()?;
                let theirs = theirs.and_then(|theirs| theirs.0[at].faults.as_ref());
                let is_shared = theirs.is_some_and(|theirs| Rc::ptr_eq(rare, theirs));
                (!is_shared).then_some(size_of::<Faults>() + RC_OVERHEAD)
            });
            size_of::<LedgerChunk>() + RC_OVERHEAD + rare.sum::<usize>()
        });
        unshared.sum::<usize>()
            + self.chunks.len() * size_of::<Rc<LedgerChunk>>()
            + self
                .links
                .heap_bytes_beside(other.map(|other| &other.links))
    }
}

/// Returns the entry of an account.
#[inline(always)]
fn read(chunks: &[Rc<LedgerChunk>], number: AccountId) -> &LedgerEntry {
    &chunks[number as usize / CHUNK_LEN].0[number as usize % CHUNK_LEN]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_account_follows_from_its_sent_or_its_delivered_messages() {
        let amount = |messages, bytes| Amount { messages, bytes };
        let expected = Account {
            sent: amount(3, 40),
            riders: amount(2, 0),
            duplicated: amount(1, 20),
            delivered: amount(1, 10),
            lost: amount(1, 20),
            cut: amount(1, 20),
            dead: amount(1, 1),
            dropped: amount(1, 2),
            in_flight: amount(1, 7),
        };
        let mut faults = Faults {
            riders: amount(2, 0),
            ..Faults::default()
        };
        faults.duplicated.add(20);
        for (end, bytes) in [
            (End::Lost, 20),
            (End::Cut, 20),
            (End::Dead, 1),
            (End::Dropped, 2),
        ] {
            faults.gone[end as usize].add(bytes);
        }
        assert_eq!(faults.with_sent(amount(5, 40), amount(1, 7)), expected);
        assert_eq!(faults.with_delivered(amount(1, 10), amount(1, 7)), expected);
        assert_eq!(expected.gone(), amount(4, 43));
        assert!(
            !faults.with_sent(amount(3, 40), amount(1, 7)).is_balanced(),
            "more ended than were sent"
        );
    }

    #[test]
    fn an_account_with_a_missing_message_or_byte_is_not_balanced() {
        let mut account = Account::default();
        account.sent.add(5);
        assert!(!account.is_balanced());
        account.lost.add(4);
        assert!(!account.is_balanced(), "a byte is missing");
        account.lost.bytes += 1;
        assert!(account.is_balanced());
    }

    #[test]
    fn totals_with_a_missing_message_or_byte_are_not_balanced() {
        for (messages, bytes, is_balanced) in [(1, 5, true), (0, 5, false), (1, 4, false)] {
            let mut ledger = Ledger::default();
            ledger.count_sent(Amount::of(1, 5));
            ledger.total.in_flight = Amount { messages, bytes };
            assert_eq!(ledger.is_balanced(), is_balanced, "{messages}, {bytes}");
        }
    }

    #[test]
    fn snapshots_share_unchanged_pieces() {
        let mut ledger = Ledger::default();
        let all: Vec<AccountId> = (0..100).map(|_| ledger.open()).collect();
        let copy = ledger.clone();
        let table = ledger.heap_bytes_beside(Some(&copy));
        ledger.entry(all[0]).sent.add(9);
        let one_piece = size_of::<LedgerChunk>() + RC_OVERHEAD;
        assert_eq!(ledger.heap_bytes_beside(Some(&copy)), table + one_piece);
        let index = 2 * RC_OVERHEAD;
        assert_eq!(
            ledger.heap_bytes_beside(None),
            table + 4 * one_piece + index
        );
        assert_eq!(copy.account(all[0], Amount::default()), Account::default());
        // Counters of faults are shared separately, because they change less often than the others.
        ledger.entry(all[0]).faults().gone[End::Lost as usize].add(9);
        let copy = ledger.clone();
        ledger.entry(all[0]).sent.add(9);
        assert_eq!(ledger.heap_bytes_beside(Some(&copy)), table + one_piece);
        ledger.entry(all[0]).faults().gone[End::Lost as usize].add(9);
        let one_rare = size_of::<Faults>() + RC_OVERHEAD;
        assert_eq!(
            ledger.heap_bytes_beside(Some(&copy)),
            table + one_piece + one_rare
        );
        assert_eq!(copy.account(all[0], Amount::default()).lost.messages, 1);
    }
}
