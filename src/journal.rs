//! The journal: every event of a run in order, from arrivals and decisions to losses and commands, up to
//! a bound.
//!
//! Logs, captions and pictures are made from it; it never affects the run. It is stored in chunks that
//! copies of a run share, so a copy costs a few kilobytes even for a long run.

use std::collections::VecDeque;
use std::rc::Rc;

use crate::base::heap::RC_OVERHEAD;
use crate::base::time::{SimTime, Span};
use crate::message::{BookId, Kind, Liveness, Message, NodeId, Packet, Place};
use crate::network::Flight;
use crate::protocol::{Grounds, Memory, Onward, Verdict};

/// The most entries that are kept; the oldest are dropped first and counted.
pub const ENTRIES_MAX: u64 = 100_000;
const CHUNK: usize = 128;

/// The journey of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Transit {
    /// Its number in the run.
    pub number: u64,
    /// The number of the message whose arrival caused it; 0 if none did.
    pub parent: u64,
    /// The sender; `None` if a person handed it over.
    pub from: Option<NodeId>,
    /// The receiver.
    pub to: NodeId,
    /// The time at which it was sent.
    pub sent_at: SimTime,
    /// The time at which it arrived, or would have.
    pub arrives_at: SimTime,
    /// The number of links that its news had crossed on arrival.
    pub hops: u32,
    /// The part of its way that it had covered at the time of the entry, in millionths: all of it unless
    /// it ended early.
    pub done_ppm: u32,
}

/// A person's intervention on a message in flight.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Touch {
    /// It was dropped.
    Dropped,
    /// It was delivered at once.
    Delivered,
    /// It was delayed by that much.
    Delayed(Span),
    /// It is held where it is.
    Held,
    /// It was released.
    Released,
    /// It swapped its arrival time with the message of that number, the next on its link.
    Swapped(u64),
    /// It was redirected; that node was the receiver before.
    Redirected(NodeId),
    /// Its text was changed; this was the text before.
    Edited(Rc<Message>),
}

/// The owner of entries that are about no node: no node has port 0.
pub const NOBODY: NodeId = NodeId(0);

/// The most nodes listed for a command; one that names more belongs to [`NOBODY`].
pub const NAMED_MAX: usize = 256;

/// A command with the nodes it names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommandLine {
    /// The command in its canonical form.
    pub text: String,
    /// The nodes it names, in order of their numbers, without repetition: at most [`NAMED_MAX`], or
    /// none.
    pub nodes: Vec<NodeId>,
    /// The link that it names, or both directions of it.
    pub ways: Vec<(NodeId, NodeId)>,
}

impl CommandLine {
    /// Returns the owner of entries about it: its node if it names exactly one, or else [`NOBODY`].
    #[must_use]
    pub fn owner(&self) -> NodeId {
        match self.nodes.as_slice() {
            [one] => *one,
            _ => NOBODY,
        }
    }
}

/// An action of a schedule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Deed {
    /// The number of the schedule.
    pub schedule: u32,
    /// The command it did or undid.
    pub line: CommandLine,
    /// The result.
    pub how: Done,
}

/// The result of a scheduled command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Done {
    /// It was done.
    Done,
    /// It was undone.
    Undone,
    /// It failed for that reason; the next time may be different.
    Refused(String),
}

/// An event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum What {
    /// The node heard a rumor.
    Heard {
        /// Its journey.
        transit: Transit,
        /// Its content.
        message: Message,
        /// What the node made of it.
        verdict: Verdict,
        /// Where the node forwarded it.
        onward: Onward,
        /// Whether its origin became a peer.
        learned: bool,
    },
    /// The node told its peers its favourite.
    Gossiped {
        /// The message.
        message: Message,
        /// The receivers.
        to: Rc<[NodeId]>,
    },
    /// The node asked an introducer for peers.
    Asked {
        /// The introducer.
        introducer: NodeId,
    },
    /// The node answered a newcomer.
    Answered {
        /// The request's journey.
        transit: Transit,
        /// The number of peers in the answer.
        peers: u32,
        /// The number of books in the answer.
        books: u32,
    },
    /// The node learned of peers.
    Introduced {
        /// The answer's journey.
        transit: Transit,
        /// The new ones.
        learned: Rc<[NodeId]>,
    },
    /// The node read a message that contained no news for it.
    Read(Transit, Packet),
    /// The node could not read a message, because it runs another protocol.
    Unread(Transit, Packet),
    /// The node stopped forwarding a rumor.
    Stopped(Message),
    /// The node has a new favourite.
    Picked {
        /// The book.
        book: BookId,
        /// Its version.
        version: u64,
    },
    /// The node's protocol, a script, printed a text or made a mistake.
    Noted {
        /// The text, or what is wrong.
        text: Rc<str>,
        /// The place of the mistake; `None` for a text.
        place: Option<Place>,
    },
    /// The node gained a peer.
    Linked(NodeId),
    /// The node lost a peer.
    Unlinked(NodeId),
    /// The node changed its opinion of another node.
    Believes {
        /// The other node.
        about: NodeId,
        /// The new opinion.
        is: Liveness,
        /// The reason.
        because: Grounds,
    },
    /// A message for the node waits, because it is frozen.
    Waits(Transit, Packet),
    /// A message for the node waits in its queue, because it is slow.
    StandsInLine(Transit, Packet),
    /// A message for the node was lost on its way; it would have arrived at `arrives_at`.
    Lost(Transit, Packet),
    /// A message for the node was stopped by a cut on its way or on arrival.
    Cut(Transit, Packet),
    /// A message for the node arrived while it was dead.
    Dead(Transit, Packet),
    /// A message for the node was dropped, because too many were in flight or waiting.
    Dropped(Transit, Packet),
    /// A message for the node was dropped, because the queue of its link was full.
    Crowded(Transit, Packet),
    /// A message for the node was duplicated.
    Duplicated {
        /// The copy's journey.
        transit: Transit,
        /// The content of both.
        said: Packet,
        /// The number of the original.
        of: u64,
    },
    /// A person intervened on a message for the node; the other fields are those after it.
    Touched(Transit, Packet, Touch),
    /// A schedule did or undid something. The entry belongs to the node it is about if there is exactly
    /// one, or else to [`NOBODY`].
    Scheduled(Rc<Deed>),
    /// A person gave a command that no other entry reports: a cut, a setting, a schedule. The entry
    /// belongs to the node it is about if there is exactly one, or else to [`NOBODY`].
    Commanded(Rc<CommandLine>),
    /// The node was created.
    Created,
    /// The node was killed, and messages waiting for it were lost.
    Killed {
        /// The number of those messages.
        waiting: u32,
    },
    /// The node was removed, and messages waiting for it were lost.
    Left {
        /// The number of those messages.
        waiting: u32,
        /// Whether it was alive, frozen or not.
        was_up: bool,
    },
    /// The node was restarted.
    Restarted {
        /// What it remembers.
        memory: Memory,
    },
    /// The node was frozen.
    Frozen,
    /// The node was thawed, and receives the messages that waited for it.
    Thawed {
        /// The number of those messages.
        waiting: u32,
    },
}

impl What {
    /// Returns whether it is a failure, its end, a command that may be either, or an opinion about a node.
    #[must_use]
    pub fn is_about_failures(&self) -> bool {
        matches!(
            self,
            Self::Believes { .. }
                | Self::Scheduled(_)
                | Self::Commanded(_)
                | Self::Created
                | Self::Killed { .. }
                | Self::Left { .. }
                | Self::Restarted { .. }
                | Self::Frozen
                | Self::Thawed { .. }
        )
    }
}

/// An entry of the journal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The time.
    pub at: SimTime,
    /// The owner: the node that acted, or the message's receiver.
    pub node: NodeId,
    /// The event.
    pub what: What,
    /// The number of the previous entry with the same `node`; `None` for the first.
    pub previous: Option<u64>,
}

/// The entries of a run, numbered from 0.
#[derive(Clone, Debug)]
pub struct Journal {
    /// The approximate number of entries to keep.
    bound: u64,
    /// Whether it keeps only what is about [failures](What::is_about_failures).
    is_brief: bool,
    chunks: VecDeque<Rc<Vec<Entry>>>,
    /// The number of the oldest entry that is kept.
    first: u64,
    /// The number of entries so far, dropped ones included.
    length: u64,
}

impl Default for Journal {
    fn default() -> Self {
        Self {
            bound: ENTRIES_MAX,
            is_brief: false,
            chunks: VecDeque::new(),
            first: 0,
            length: 0,
        }
    }
}

impl Journal {
    /// Returns whether it keeps only entries about failures.
    pub(crate) fn is_brief(&self) -> bool {
        self.is_brief
    }

    /// Adds an entry and returns its number; `None` if it is not kept.
    pub fn add(&mut self, entry: Entry) -> Option<u64> {
        if self.is_brief && !entry.what.is_about_failures() {
            return None;
        }
        match self.chunks.back_mut() {
            Some(chunk) if chunk.len() < CHUNK => Rc::make_mut(chunk).push(entry),
            _ => {
                let mut chunk = Vec::with_capacity(CHUNK);
                chunk.push(entry);
                self.chunks.push_back(Rc::new(chunk));
            }
        }
        self.length += 1;
        self.keep_last(self.bound);
        Some(self.length - 1)
    }

    /// Sets the approximate number of entries to keep, at most [`ENTRIES_MAX`]; older ones are dropped
    /// with the next entry.
    pub fn keep_at_most(&mut self, entries: u64) {
        self.bound = entries.min(ENTRIES_MAX);
    }

    /// Sets whether it keeps only what is about [failures](What::is_about_failures) from now on.
    pub fn set_brief(&mut self, is_brief: bool) {
        self.is_brief = is_brief;
    }

    /// Drops old entries, so that about that many are left.
    pub fn keep_last(&mut self, entries: u64) {
        while self.length - self.first >= entries + CHUNK as u64 {
            self.chunks.pop_front();
            self.first += CHUNK as u64;
        }
    }

    /// Returns a journal of the last entries only, for a small copy: it shares no chunks with a run that
    /// will drop them soon.
    #[must_use]
    pub fn last(&self, entries: u64) -> Self {
        let first = self.length.saturating_sub(entries).max(self.first);
        let kept: Vec<Entry> = (first..self.length)
            .filter_map(|number| self.get(number).cloned())
            .collect();
        Self {
            bound: self.bound,
            is_brief: self.is_brief,
            chunks: kept.chunks(CHUNK).map(|it| Rc::new(it.to_vec())).collect(),
            first,
            length: self.length,
        }
    }

    /// Returns the journal as it was with `length` entries, without dropped ones; nearly all of it is
    /// shared.
    #[must_use]
    pub fn as_of(&self, length: u64) -> Self {
        let length = length.clamp(self.first, self.length);
        let kept = (length - self.first) as usize;
        let mut chunks: VecDeque<_> = self
            .chunks
            .iter()
            .take(kept.div_ceil(CHUNK))
            .cloned()
            .collect();
        if let Some(last) = chunks.back_mut()
            && !kept.is_multiple_of(CHUNK)
        {
            *last = Rc::new(last[..kept % CHUNK].to_vec());
        }
        Self {
            bound: self.bound,
            is_brief: self.is_brief,
            chunks,
            first: self.first,
            length,
        }
    }

    /// Returns its size in bytes without the chunks that it shares with another journal.
    #[must_use]
    pub fn heap_bytes_beside(&self, other: Option<&Self>) -> usize {
        let theirs = other.into_iter().flat_map(|other| {
            let skipped = self.first.saturating_sub(other.first) / CHUNK as u64;
            other.chunks.iter().skip(skipped as usize)
        });
        // If the other journal starts later, the chunks are not aligned.
        let ahead = other.map_or(0, |other| {
            other.first.saturating_sub(self.first) / CHUNK as u64
        });
        let mut theirs = std::iter::repeat_n(None, ahead as usize).chain(theirs.map(Some));
        let own = self.chunks.iter().filter(|chunk| {
            let theirs = theirs.next().flatten();
            theirs.is_none_or(|theirs| !Rc::ptr_eq(chunk, theirs))
        });
        let bytes = own.map(|chunk| {
            let told = chunk
                .iter()
                .map(|entry| entry.what.bytes_beside())
                .sum::<usize>();
            chunk.len() * size_of::<Entry>() + told + RC_OVERHEAD
        });
        bytes.sum::<usize>() + self.chunks.len() * size_of::<Rc<Vec<Entry>>>()
    }

    /// Returns an entry by number; `None` if it was dropped or is not there yet.
    #[must_use]
    pub fn get(&self, number: u64) -> Option<&Entry> {
        let place = number.checked_sub(self.first)?;
        let chunk = self.chunks.get(usize::try_from(place).ok()? / CHUNK)?;
        chunk.get(usize::try_from(place).ok()? % CHUNK)
    }

    /// Returns the number of entries so far, dropped ones included.
    #[must_use]
    pub fn length(&self) -> u64 {
        self.length
    }

    /// Returns the number of dropped entries.
    #[must_use]
    pub fn dropped(&self) -> u64 {
        self.first
    }

    /// Returns the entries, the oldest first.
    pub fn entries(&self) -> impl Iterator<Item = &Entry> {
        self.chunks.iter().flat_map(|chunk| chunk.iter())
    }

    /// Returns the entries with their numbers, the latest first.
    pub fn latest_first(&self) -> impl Iterator<Item = (u64, &Entry)> {
        self.latest_before(self.length)
    }

    /// Returns the entries with numbers below `end`, the latest first.
    pub fn latest_before(&self, end: u64) -> impl Iterator<Item = (u64, &Entry)> {
        let end = self.length.min(end);
        let kept = end.saturating_sub(self.first) as usize;
        let (whole, rest) = (kept / CHUNK, kept % CHUNK);
        let last = self
            .chunks
            .get(whole)
            .map_or(&[][..], |chunk| &chunk[..rest]);
        let chunks = self.chunks.iter().take(whole).rev();
        let entries = chunks.flat_map(|chunk| chunk.iter().rev());
        (self.first..end)
            .rev()
            .zip(last.iter().rev().chain(entries))
    }

    /// Returns the number of the first entry later than an instant; the length if there is none.
    #[must_use]
    pub fn first_after(&self, at: SimTime) -> u64 {
        // Entries are in order of time: a binary search.
        let (mut low, mut high) = (self.first, self.length);
        while low < high {
            let middle = low + (high - low) / 2;
            match self.get(middle) {
                Some(entry) if entry.at > at => high = middle,
                _ => low = middle + 1,
            }
        }
        low
    }

    /// Returns the entries of one node with their numbers, the latest first, starting with number `last`.
    pub fn of_node(&self, last: Option<u64>) -> impl Iterator<Item = (u64, &Entry)> {
        let mut next = last;
        std::iter::from_fn(move || {
            let number = next?;
            let entry = self.get(number)?;
            next = entry.previous;
            Some((number, entry))
        })
    }
}

impl What {
    /// Returns the journey of the message that arrived; `None` for other events.
    #[must_use]
    pub fn arrival(&self) -> Option<&Transit> {
        match self {
            Self::Heard { transit, .. }
            | Self::Answered { transit, .. }
            | Self::Introduced { transit, .. }
            | Self::Read(transit, _)
            | Self::Unread(transit, _) => Some(transit),
            _ => None,
        }
    }

    /// Returns the journey and the content of a message that waits, ended early, or was touched.
    fn stopped(&self) -> Option<(&Transit, &Packet)> {
        match self {
            Self::Waits(transit, said)
            | Self::StandsInLine(transit, said)
            | Self::Lost(transit, said)
            | Self::Cut(transit, said)
            | Self::Dead(transit, said)
            | Self::Dropped(transit, said)
            | Self::Crowded(transit, said)
            | Self::Duplicated { transit, said, .. }
            | Self::Touched(transit, said, _) => Some((transit, said)),
            _ => None,
        }
    }

    /// Returns the journey of the message that this is about; `None` if it is about none or several.
    #[must_use]
    pub fn transit(&self) -> Option<&Transit> {
        let stopped = self.stopped().map(|(transit, _)| transit);
        stopped.or_else(|| self.arrival())
    }

    /// Returns the content of the message that this is about, if there is a single one and its content
    /// is known.
    #[must_use]
    pub fn said(&self) -> Option<Packet> {
        match self {
            Self::Heard { message, .. } => Some(Packet::Rumor(Kind::RUMOR, *message)),
            Self::Read(_, said) | Self::Unread(_, said) => Some(said.clone()),
            _ => self.stopped().map(|(_, said)| said.clone()),
        }
    }

    /// Returns the size of its lists in bytes.
    fn bytes_beside(&self) -> usize {
        let of = |nodes: usize| nodes * size_of::<NodeId>() + RC_OVERHEAD;
        match self {
            Self::Heard {
                onward: Onward::Forwarded(to),
                ..
            }
            | Self::Gossiped { to, .. } => of(to.len()),
            Self::Introduced { learned, .. } => of(learned.len()),
            Self::Heard { .. } => 0,
            what => what.said().map_or(0, |said| said.heap_bytes()),
        }
    }

    /// Returns the command that this is about, if there is one.
    #[must_use]
    pub fn line(&self) -> Option<&CommandLine> {
        match self {
            Self::Scheduled(deed) => Some(&deed.line),
            Self::Commanded(line) => Some(line),
            _ => None,
        }
    }

    /// Returns whether this is about a command that names a node.
    #[must_use]
    pub fn names(&self, node: NodeId) -> bool {
        self.line()
            .is_some_and(|line| line.nodes.binary_search(&node).is_ok())
    }
}

impl Transit {
    /// Returns the journey of a message that has ended.
    #[must_use]
    pub fn of(flight: &Flight) -> Self {
        Self {
            number: flight.number,
            parent: flight.parent,
            from: flight.from,
            to: flight.to,
            sent_at: flight.sent_at,
            arrives_at: flight.arrives_at,
            hops: flight.hops,
            done_ppm: 1_000_000,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn entry(n: u64, previous: Option<u64>) -> Entry {
        Entry {
            at: SimTime::from_micros(n),
            node: NodeId(81),
            what: What::Frozen,
            previous,
        }
    }

    #[test]
    fn the_oldest_entries_are_dropped_in_chunks_and_counted() {
        let mut journal = Journal::default();
        let all = ENTRIES_MAX + 1_000;
        for n in 0..all {
            assert_eq!(journal.add(entry(n, None)), Some(n));
        }
        assert_eq!(journal.length(), all);
        assert_eq!(journal.dropped() % CHUNK as u64, 0);
        assert!(
            journal.length() - journal.dropped() >= ENTRIES_MAX,
            "too many dropped"
        );
        assert_eq!(journal.get(journal.dropped() - 1), None);
        assert_eq!(journal.get(all), None);
        for n in journal.dropped()..all {
            assert_eq!(journal.get(n).map(|e| e.at.as_micros()), Some(n));
        }
        let latest: Vec<u64> = journal.latest_first().take(3).map(|(n, _)| n).collect();
        assert_eq!(latest, [all - 1, all - 2, all - 3]);
        let mut kept: Vec<&Entry> = journal.latest_first().map(|(_, entry)| entry).collect();
        assert_eq!(kept.len() as u64, all - journal.dropped());
        kept.reverse();
        assert!(
            journal.entries().eq(kept),
            "both directions have the same entries"
        );
    }

    #[test]
    fn the_entries_of_a_node_are_linked_backwards() {
        let mut journal = Journal::default();
        let a = journal.add(entry(0, None));
        journal.add(entry(1, None));
        let b = journal.add(entry(2, a));
        let numbers = journal.of_node(b).map(|(n, _)| Some(n));
        assert_eq!(numbers.collect::<Vec<_>>(), [b, a]);
    }

    #[test]
    fn the_first_entry_after_an_instant_is_found() {
        let mut journal = Journal::default();
        assert_eq!(journal.first_after(SimTime::ZERO), 0);
        for n in [1, 1, 3, 3, 3, 7] {
            journal.add(entry(n, None));
        }
        let after = |n| journal.first_after(SimTime::from_micros(n));
        assert_eq!([0, 1, 2, 3, 6, 7].map(after), [0, 2, 2, 5, 5, 6]);
        let before: Vec<u64> = journal.latest_before(2).map(|(n, _)| n).collect();
        assert_eq!(before, [1, 0]);
        assert_eq!(journal.latest_before(99).count(), 6);
        for n in 8..ENTRIES_MAX + 2_000 {
            journal.add(entry(n, None));
        }
        assert_eq!(
            journal.first_after(SimTime::ZERO),
            journal.dropped(),
            "dropped entries are not found"
        );
    }

    #[test]
    fn an_earlier_state_has_the_entries_of_that_time() {
        let mut journal = Journal::default();
        let mut then = Vec::new();
        for n in 0..1_000 {
            then.push(journal.clone());
            journal.add(entry(n, None));
        }
        let numbers = |journal: &Journal| {
            let entries = journal.latest_first().map(|(number, _)| number);
            entries.collect::<Vec<_>>()
        };
        for kept in [1_000, 500, 300] {
            journal.keep_last(kept);
            for (length, then) in (0_u64..).zip(&then) {
                let again = journal.as_of(length);
                let expected: Vec<u64> = (journal.dropped()..length).rev().collect();
                assert_eq!(numbers(&again), expected);
                if length > journal.dropped() {
                    assert_eq!(again.length(), then.length());
                    // It grows like the original.
                    let mut more = again.clone();
                    assert_eq!(more.add(entry(length, None)), Some(length));
                    assert_eq!(more.get(length), journal.get(length));
                    assert_eq!(journal.length(), 1_000);
                }
            }
        }
    }

    #[test]
    fn a_journal_of_the_last_entries_can_grow() {
        let mut journal = Journal::default();
        for n in 0..1_000 {
            journal.add(entry(n, None));
        }
        for kept in [0, 1, 32, 128, 300, 1_000, 2_000] {
            let mut last = journal.last(kept);
            let numbers: Vec<u64> = last.latest_first().map(|(number, _)| number).collect();
            let first = 1_000_u64.saturating_sub(kept);
            assert_eq!(numbers, (first..1_000).rev().collect::<Vec<_>>());
            assert_eq!(last.add(entry(1_000, None)), Some(1_000));
            for number in first..=1_000 {
                assert_eq!(last.get(number).map(|e| e.at.as_micros()), Some(number));
            }
        }
    }

    #[test]
    fn shared_entries_are_counted_once() {
        let mut journal = Journal::default();
        for n in 0..2_000 {
            journal.add(entry(n, None));
        }
        let whole = journal.heap_bytes_beside(None);
        assert!(whole > 2_000 * size_of::<Entry>());
        let mut light = journal.clone();
        light.keep_last(300);
        let links = |journal: &Journal| journal.chunks.len() * size_of::<Rc<Vec<Entry>>>();
        assert_eq!(light.heap_bytes_beside(Some(&journal)), links(&light));
        assert_eq!(
            journal.heap_bytes_beside(Some(&light)) + light.heap_bytes_beside(None),
            whole + links(&light)
        );
    }

    #[test]
    fn a_brief_journal_keeps_failures_only() {
        let mut journal = Journal::default();
        let of = |n, what| Entry {
            what,
            ..entry(n, None)
        };
        journal.set_brief(true);
        assert_eq!(journal.add(of(1, What::Linked(NodeId(1)))), None);
        assert_eq!(journal.add(of(2, What::Frozen)), Some(0));
        journal.set_brief(false);
        assert_eq!(journal.add(of(3, What::Linked(NodeId(1)))), Some(1));
        assert_eq!(journal.length(), 2);
    }

    #[test]
    fn a_copy_is_independent() {
        let mut journal = Journal::default();
        journal.add(entry(0, None));
        let copy = journal.clone();
        journal.add(entry(1, None));
        assert_eq!((copy.length(), journal.length()), (1, 2));
        assert_eq!(copy.get(1), None);
    }
}
