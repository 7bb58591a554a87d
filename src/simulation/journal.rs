//! The journal: every event of a run in order, from arrivals and decisions to losses and commands, up to
//! a bound.
//!
//! Logs, captions and pictures are made from it; it never affects the run. It is stored in chunks that
//! copies of a run share, so a copy costs a few kilobytes even for a long run.

use std::collections::VecDeque;
use std::rc::Rc;

use crate::base::heap::RC_OVERHEAD;
use crate::base::time::SimTime;
pub(crate) use entry::{
    CommandLine, Entry, EventKind, Intervention, NAMED_MAX, NOBODY, ScheduleAction, ScheduleResult,
    Transit,
};
use note::Note;

mod entry;
pub(crate) mod loss;
pub(crate) mod note;
pub(crate) mod turn;

/// The most entries that are kept; the oldest are dropped first and counted.
pub(crate) const ENTRIES_MAX: u64 = 100_000;
/// The number of entries in every chunk but the last. Entries are shared and dropped in whole chunks.
const CHUNK: usize = 128;
/// About the most bytes of data in the packets of custom protocols that it keeps.
const DATA_BYTES_MAX: u64 = 32_000_000;

/// An entry with its note.
#[derive(Clone, Debug)]
struct Record {
    entry: Entry,
    note: Option<Note>,
}

/// The entries of a run, numbered from 0.
#[derive(Clone, Debug)]
pub(crate) struct Journal {
    /// The approximate number of entries to keep.
    bound: u64,
    /// Whether it keeps only what is about [failures](EventKind::is_about_failures).
    is_brief: bool,
    chunks: VecDeque<Rc<Vec<Record>>>,
    /// The number of the oldest entry that is kept.
    first: u64,
    /// The number of entries so far, dropped ones included.
    length: u64,
    /// The sum of [`EventKind::data_bytes`] in the entries that are kept.
    data_bytes: u64,
}

impl Default for Journal {
    fn default() -> Self {
        Self {
            bound: ENTRIES_MAX,
            is_brief: false,
            chunks: VecDeque::new(),
            first: 0,
            length: 0,
            data_bytes: 0,
        }
    }
}

impl Journal {
    /// Returns whether it keeps only entries about failures.
    pub(crate) fn is_brief(&self) -> bool {
        self.is_brief
    }

    /// Returns whether it keeps such an entry. A brief journal leaves out the nodes that were there from the beginning:
    /// a crowd would fill it.
    #[inline]
    pub(crate) fn keeps(&self, at: SimTime, event_kind: &EventKind) -> bool {
        if !self.is_brief {
            return true;
        }

        let is_founder = matches!(event_kind, EventKind::Created) && at == SimTime::ZERO;
        event_kind.is_about_failures() && !is_founder
    }

    /// Adds an entry, and drops old ones beyond the bound. Returns its number; `None` if a brief journal leaves it out.
    pub(crate) fn add(&mut self, entry: Entry) -> Option<u64> {
        if !self.keeps(entry.at, &entry.what) {
            return None;
        }

        let number = self.length;
        self.data_bytes += entry.what.data_bytes();
        self.append_record(Record { entry, note: None });
        self.keep_last(self.bound);
        Some(number)
    }

    /// Appends a record to the last chunk, or to a new chunk if that is full.
    #[inline(always)]
    fn append_record(&mut self, record: Record) {
        match self.chunks.back_mut() {
            // If a copy of the run shares the chunk, `make_mut` copies it first.
            Some(chunk) if chunk.len() < CHUNK => Rc::make_mut(chunk).push(record),
            _ => {
                let mut chunk = Vec::with_capacity(CHUNK);
                chunk.push(record);
                self.chunks.push_back(Rc::new(chunk));
            }
        }
        self.length += 1;
    }

    /// Adds a note to the latest entry.
    pub(crate) fn annotate(&mut self, note: Option<Note>) {
        let latest = self
            .chunks
            .back_mut()
            .and_then(|chunk| Rc::make_mut(chunk).last_mut());
        if let Some(record) = latest {
            record.note = note;
        }
    }

    /// Sets the approximate number of entries to keep, at most [`ENTRIES_MAX`]; older ones are dropped
    /// with the next entry.
    pub(crate) fn keep_at_most(&mut self, entries: u64) {
        self.bound = entries.min(ENTRIES_MAX);
    }

    /// Sets whether it keeps only what is about [failures](EventKind::is_about_failures) from now on.
    pub(crate) fn set_brief(&mut self, is_brief: bool) {
        self.is_brief = is_brief;
    }

    /// Drops old entries, so that about that many are left.
    pub(crate) fn keep_last(&mut self, entries: u64) {
        while self.has_chunk_beyond(entries) || self.has_too_much_data() {
            self.drop_oldest_chunk();
        }
    }

    /// Returns whether at least that many entries would be left without the oldest chunk.
    #[inline(always)]
    fn has_chunk_beyond(&self, entries: u64) -> bool {
        self.length - self.first >= entries + CHUNK as u64
    }

    /// Returns whether the data in packets exceeds [`DATA_BYTES_MAX`], and there is a chunk to drop other than the latest.
    #[inline(always)]
    fn has_too_much_data(&self) -> bool {
        self.data_bytes > DATA_BYTES_MAX && self.chunks.len() > 1
    }

    /// Drops the oldest chunk, and counts its entries as dropped.
    #[inline(always)]
    fn drop_oldest_chunk(&mut self) {
        // Only packets of custom protocols have data, so most runs need not read the chunk.
        if let Some(chunk) = self.chunks.pop_front()
            && self.data_bytes > 0
        {
            self.data_bytes -= data_bytes(&chunk);
        }
        self.first += CHUNK as u64;
    }

    /// Returns a journal of the last entries only, for a small copy: it shares no chunks with a run that
    /// will drop them soon.
    #[must_use]
    pub(crate) fn last(&self, entries: u64) -> Self {
        let first = self.length.saturating_sub(entries).max(self.first);
        let kept: Vec<Record> = (first..self.length)
            .filter_map(|number| self.record(number).cloned())
            .collect();
        Self {
            bound: self.bound,
            is_brief: self.is_brief,
            chunks: kept
                .chunks(CHUNK)
                .map(|chunk| Rc::new(chunk.to_vec()))
                .collect(),
            first,
            length: self.length,
            data_bytes: data_bytes(&kept),
        }
    }

    /// Returns the journal as it was with `length` entries, without dropped ones; nearly all of it is
    /// shared.
    #[must_use]
    pub(crate) fn as_of(&self, length: u64) -> Self {
        let length = length.clamp(self.first, self.length);
        let kept = (length - self.first) as usize;
        let mut chunks: VecDeque<_> = self
            .chunks
            .iter()
            .take(kept.div_ceil(CHUNK))
            .cloned()
            .collect();
        // A chunk that is cut short cannot be shared.
        if let Some(last) = chunks.back_mut()
            && !kept.is_multiple_of(CHUNK)
        {
            *last = Rc::new(last[..kept % CHUNK].to_vec());
        }

        // If the whole journal has no data, the chunks need not be read.
        let kept_data_bytes = if self.data_bytes == 0 {
            0
        } else {
            chunks.iter().map(|chunk| data_bytes(chunk)).sum()
        };
        Self {
            bound: self.bound,
            is_brief: self.is_brief,
            data_bytes: kept_data_bytes,
            chunks,
            first: self.first,
            length,
        }
    }

    /// Returns its size in bytes without the chunks that it shares with another journal.
    pub(crate) fn heap_bytes_beside(&self, other: Option<&Self>) -> usize {
        let mut bytes = self.chunks.len() * size_of::<Rc<Vec<Record>>>();
        for (index, chunk) in self.chunks.iter().enumerate() {
            let theirs = other.and_then(|other| self.counterpart(index, other));
            let is_shared = theirs.is_some_and(|theirs| Rc::ptr_eq(chunk, theirs));
            if !is_shared {
                bytes += chunk_heap_bytes(chunk);
            }
        }
        bytes
    }

    /// Returns the chunk of another journal that corresponds to this journal's chunk at `index`. The indexes differ if one journal
    /// has dropped more chunks than the other.
    #[inline(always)]
    fn counterpart<'a>(&self, index: usize, other: &'a Self) -> Option<&'a Rc<Vec<Record>>> {
        let dropped_only_here = self.first.saturating_sub(other.first) / CHUNK as u64;
        let dropped_only_there = other.first.saturating_sub(self.first) / CHUNK as u64;

        let their_index =
            (index + dropped_only_here as usize).checked_sub(dropped_only_there as usize)?;
        other.chunks.get(their_index)
    }

    /// Returns an entry by number; `None` if it was dropped or is not there yet.
    pub(crate) fn get(&self, number: u64) -> Option<&Entry> {
        self.record(number).map(|record| &record.entry)
    }

    /// Returns the note on an entry.
    pub(crate) fn note(&self, number: u64) -> Option<Note> {
        self.record(number)?.note
    }

    /// Returns an entry with its note, by number; `None` if it was dropped or is not there yet.
    fn record(&self, number: u64) -> Option<&Record> {
        let index = usize::try_from(number.checked_sub(self.first)?).ok()?;
        let chunk = self.chunks.get(index / CHUNK)?;
        chunk.get(index % CHUNK)
    }

    /// Returns the number of entries so far, dropped ones included.
    pub(crate) fn length(&self) -> u64 {
        self.length
    }

    /// Returns the number of dropped entries.
    pub(crate) fn dropped(&self) -> u64 {
        self.first
    }

    /// Returns the entries, the oldest first.
    pub(crate) fn entries(&self) -> impl Iterator<Item = &Entry> {
        let records = self.chunks.iter().flat_map(|chunk| chunk.iter());
        records.map(|record| &record.entry)
    }

    /// Returns the entries with their numbers, the latest first.
    pub(crate) fn latest_first(&self) -> impl Iterator<Item = (u64, &Entry)> {
        self.latest_before(self.length)
    }

    /// Returns the entries with numbers below `end`, the latest first.
    pub(crate) fn latest_before(&self, end: u64) -> impl Iterator<Item = (u64, &Entry)> {
        let end = self.length.min(end);
        let kept = end.saturating_sub(self.first) as usize;

        // The entries below `end` fill some whole chunks, and the beginning of the next chunk.
        let whole_chunks = kept / CHUNK;
        let in_partial_chunk = self
            .chunks
            .get(whole_chunks)
            .map_or(&[][..], |chunk| &chunk[..kept % CHUNK]);
        let earlier_chunks = self.chunks.iter().take(whole_chunks).rev();
        let earlier_records = earlier_chunks.flat_map(|chunk| chunk.iter().rev());
        let records = in_partial_chunk.iter().rev().chain(earlier_records);

        let numbers = (self.first..end).rev();
        numbers.zip(records.map(|record| &record.entry))
    }

    /// Returns the number of the first entry later than an instant; the length if there is none.
    pub(crate) fn first_after(&self, at: SimTime) -> u64 {
        // Entries are in order of time: a binary search.
        let mut low = self.first;
        let mut high = self.length;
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
    pub(crate) fn of_node(&self, last: Option<u64>) -> impl Iterator<Item = (u64, &Entry)> {
        let mut next = last;
        std::iter::from_fn(move || {
            let number = next?;
            let entry = self.get(number)?;
            next = entry.previous;
            Some((number, entry))
        })
    }
}

/// Returns the memory of one chunk in bytes, with the lists and packets that its entries own.
#[inline(always)]
fn chunk_heap_bytes(records: &[Record]) -> usize {
    let owned: usize = records
        .iter()
        .map(|record| record.entry.what.bytes_beside())
        .sum();
    size_of_val(records) + owned + RC_OVERHEAD
}

/// Returns the sum of [`EventKind::data_bytes`] in these records.
fn data_bytes(records: &[Record]) -> u64 {
    records
        .iter()
        .map(|record| record.entry.what.data_bytes())
        .sum()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::message::NodeId;

    fn entry(n: u64, previous: Option<u64>) -> Entry {
        Entry {
            at: SimTime::from_micros(n),
            node: NodeId(81),
            what: EventKind::Frozen,
            previous,
        }
    }

    #[test]
    fn large_packets_shorten_the_log() {
        use crate::message::{CustomPacket, Kind, Packet};
        let packet = Rc::new(CustomPacket::new("large").with_data(vec![0; 50_000]));
        let transit = Transit {
            number: 1,
            parent: 0,
            from: None,
            to: NodeId(81),
            sent_at: SimTime::ZERO,
            arrives_at: SimTime::ZERO,
            hops: 1,
            done_ppm: 0,
        };
        let kept = |journal: &mut Journal, what: EventKind| {
            for n in 0..2_048 {
                let what = what.clone();
                journal.add(Entry {
                    what,
                    ..entry(n, None)
                });
            }
            journal.length() - journal.dropped()
        };
        let large = EventKind::Read(transit, Packet::Custom(Kind::RUMOR, packet));
        let mut journal = Journal::default();
        assert_eq!(kept(&mut journal, large.clone()), 640);
        assert_eq!(kept(&mut journal.last(256), large.clone()), 640);
        assert_eq!(kept(&mut journal.as_of(1_792), large), 640);
        assert_eq!(kept(&mut journal, EventKind::Frozen), 640 + 2_048);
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
        let links = |journal: &Journal| journal.chunks.len() * size_of::<Rc<Vec<Record>>>();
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
        assert_eq!(journal.add(of(1, EventKind::Linked(NodeId(1)))), None);
        assert_eq!(journal.add(of(2, EventKind::Frozen)), Some(0));
        journal.set_brief(false);
        assert_eq!(journal.add(of(3, EventKind::Linked(NodeId(1)))), Some(1));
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
