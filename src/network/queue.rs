//! The event queue: a calendar of short windows.
//!
//! A single heap of all events would outgrow the processor's cache long before 100,000 entries. They wait unsorted in
//! windows of 16 milliseconds instead; a window is sorted when its turn comes. Few messages arrive sooner than that, so
//! the heap for events of the current window stays small.

use std::cmp::Reverse;
use std::collections::binary_heap::PeekMut;
use std::collections::{BTreeMap, BinaryHeap};
use std::fmt;

use crate::base::time::SimTime;

/// A queue entry. The sequence number orders events at one instant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct QueueEntry {
    pub(super) at: SimTime,
    pub(super) sequence: u64,
    /// The slot of the event in the network's list of pending events. It orders two aligned timers of one node, so recordings depend on
    /// how slots are given out.
    pub(super) slot: u32,
}

impl QueueEntry {
    /// Returns the number of its window.
    fn window(&self) -> u64 {
        self.at.as_micros() >> WINDOW_BITS
    }
}

/// The length of a window, in microseconds, as a power of two.
const WINDOW_BITS: u32 = 14;
/// The number of windows that are found without a search: a little more than two seconds.
const NEAR_WINDOWS: u64 = 128;

/// A queue of events, ordered by time and then by sequence number.
#[derive(Clone, Default)]
pub(super) struct Queue {
    /// The last window that was sorted.
    window: u64,
    /// The events of that window, in order, and the number of those that are done.
    sorted: Vec<QueueEntry>,
    done: usize,
    /// Events up to that window that were scheduled out of order after it was sorted.
    late: BinaryHeap<Reverse<QueueEntry>>,
    /// The next windows, by number modulo [`NEAR_WINDOWS`]. Empty until it is first used.
    soon: Vec<Window>,
    /// A bit for each window in `soon` that has events.
    occupied: u128,
    /// The windows that were further away when their events were scheduled.
    far: BTreeMap<u64, Window>,
    /// Empty lists whose memory is used again.
    spare: Vec<Vec<QueueEntry>>,
}

/// The events of a window, unordered, and the time of the first.
#[derive(Clone, Default)]
struct Window {
    dues: Vec<QueueEntry>,
    first: SimTime,
}

/// Shows the events in order, however they are stored.
impl fmt::Debug for Queue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut all: Vec<QueueEntry> = self.all().collect();
        all.sort_unstable();
        all.fmt(f)
    }
}

impl Queue {
    #[inline(always)]
    pub(super) fn push(&mut self, due: QueueEntry) {
        let is_soon = due.window().wrapping_sub(self.window) < NEAR_WINDOWS;
        match self.soon.get_mut((due.window() % NEAR_WINDOWS) as usize) {
            Some(window) if is_soon && !window.dues.is_empty() => {
                window.first = window.first.min(due.at);
                window.dues.push(due);
            }
            // A short, constant latency keeps the current window in order.
            _ if due.window() == self.window
                && self.sorted.len() < self.sorted.capacity()
                && self.sorted.last().is_some_and(|last| *last < due) =>
            {
                self.sorted.push(due);
            }
            _ => {
                std::hint::cold_path();
                self.push_elsewhere(due.at, due.sequence, due.slot);
            }
        }
    }

    /// Adds an event to the current window, an empty one or a far one.
    #[inline(never)]
    fn push_elsewhere(&mut self, at: SimTime, sequence: u64, slot: u32) {
        let due = QueueEntry { at, sequence, slot };
        if due.window() > self.window {
            return self.later_window(at).push(due);
        }
        if self.sorted[self.done..]
            .last()
            .is_some_and(|last| *last >= due)
        {
            return self.late.push(Reverse(due));
        }
        // Without latency a window can have any number of events.
        if self.done > self.sorted.len() / 2 {
            self.sorted.drain(..std::mem::take(&mut self.done));
        }
        self.sorted.push(due);
    }

    /// Returns the events of a window after the current one, to add one that is due at that time.
    fn later_window(&mut self, at: SimTime) -> &mut Vec<QueueEntry> {
        let number = at.as_micros() >> WINDOW_BITS;
        let window = if number - self.window < NEAR_WINDOWS {
            self.soon
                .resize_with(NEAR_WINDOWS as usize, Window::default);
            self.occupied |= 1 << (number % NEAR_WINDOWS);
            &mut self.soon[(number % NEAR_WINDOWS) as usize]
        } else {
            self.far.entry(number).or_default()
        };
        if window.dues.is_empty() {
            *window = Window {
                dues: self.spare.pop().unwrap_or_default(),
                first: at,
            };
        }
        window.first = window.first.min(at);
        &mut window.dues
    }

    /// Removes the events of all slots that `is_gone`, and returns them unordered. Linear time: for commands, not for
    /// events.
    pub(super) fn remove(&mut self, is_gone: impl Fn(u32) -> bool) -> Vec<QueueEntry> {
        let (gone, stay): (Vec<QueueEntry>, Vec<QueueEntry>) =
            self.all().partition(|due| is_gone(due.slot));
        *self = Self::restored(self.window, stay);
        gone
    }

    /// Returns the time of the first event after the current window.
    fn next_later(&self) -> Option<SimTime> {
        let next = self
            .occupied
            .rotate_right((self.window % NEAR_WINDOWS) as u32);
        let index = (self.window + u64::from(next.trailing_zeros())) % NEAR_WINDOWS;
        let soon = (next != 0).then(|| self.soon[index as usize].first);
        let far = self.far.first_key_value().map(|(_, window)| window.first);
        soon.into_iter().chain(far).min()
    }

    /// Makes the next window the current one, if it has an event at `instant` or before.
    #[inline(never)]
    fn advance(&mut self, instant: SimTime) {
        let Some(at) = self.next_later().filter(|at| *at <= instant) else {
            return;
        };
        self.window = at.as_micros() >> WINDOW_BITS;
        let index = self.window % NEAR_WINDOWS;
        self.occupied &= !(1 << index);
        let mut dues = self
            .soon
            .get_mut(index as usize)
            .map(std::mem::take)
            .unwrap_or_default()
            .dues;
        if let Some(far) = self
            .far
            .first_entry()
            .filter(|far| *far.key() == self.window)
        {
            dues.append(&mut far.remove().dues);
        }
        std::mem::swap(&mut self.sorted, &mut dues);
        self.done = 0;
        sort(&mut self.sorted, &mut dues);
        // A few lists are enough, and long ones would fill the calendar with unused memory.
        if self.spare.len() < 16 && dues.capacity() <= 4 * self.sorted.len() + 64 {
            dues.clear();
            self.spare.push(dues);
        }
    }

    /// Returns all events, unordered.
    pub(super) fn all(&self) -> impl Iterator<Item = QueueEntry> {
        self.until(SimTime::MAX)
    }

    /// Returns the last window that was sorted.
    pub(super) fn window(&self) -> u64 {
        self.window
    }

    /// Returns a queue of the given events, whose last sorted window was `window`.
    pub(super) fn restored(window: u64, dues: Vec<QueueEntry>) -> Self {
        let mut queue = Self {
            window,
            ..Self::default()
        };
        dues.into_iter().for_each(|due| queue.push(due));
        queue
    }

    /// Returns the time of the next event.
    pub(super) fn next_at(&self) -> Option<SimTime> {
        let now = self
            .sorted
            .get(self.done)
            .into_iter()
            .chain(self.late.peek().map(|due| &due.0));
        now.map(|due| due.at).min().or_else(|| self.next_later())
    }

    /// Returns the slot of the `nth` next event, counted from 1, if it is known without a search.
    #[inline(always)]
    pub(super) fn upcoming(&self, nth: usize) -> Option<u32> {
        self.sorted.get(self.done + nth - 1).map(|due| due.slot)
    }

    /// Returns the next event of the current window. If there is none, goes on to the next window if that has one at `instant` or before.
    #[inline(always)]
    pub(super) fn peek(&mut self, instant: SimTime) -> Option<&QueueEntry> {
        // An event in `late` comes before the last one in `sorted`, so `late` empties first.
        if self.done == self.sorted.len() {
            self.advance(instant);
        } else if !self.late.is_empty() {
            self.take_late();
        }
        self.sorted.get(self.done)
    }

    /// Puts the first late event before the sorted ones, if it is the next.
    #[inline(never)]
    fn take_late(&mut self) {
        let is_next = |late: &PeekMut<'_, Reverse<QueueEntry>>| late.0 <= self.sorted[self.done];
        let Some(Reverse(due)) = self.late.peek_mut().filter(is_next).map(PeekMut::pop) else {
            return;
        };
        match self.done.checked_sub(1) {
            Some(free) => (self.sorted[free], self.done) = (due, free),
            None => self.sorted.insert(0, due),
        }
    }

    /// Moves up to `most` of the next events from `now` to a later window, for as long as they `fit`. Returns their number.
    #[inline(always)]
    pub(super) fn postpone(
        &mut self,
        now: SimTime,
        at: SimTime,
        most: u64,
        mut fits: impl FnMut(&QueueEntry) -> bool,
    ) -> usize {
        let window = at.as_micros() >> WINDOW_BITS;
        if window <= self.window || self.late.peek().is_some_and(|late| late.0.at <= now) {
            return 0;
        }
        let next = self.sorted[self.done..]
            .iter()
            .take(usize::try_from(most).unwrap_or(usize::MAX));
        let count = next.take_while(|due| due.at == now && fits(due)).count();
        if count > 0 {
            let sorted = std::mem::take(&mut self.sorted);
            let moved = sorted[self.done..][..count].iter();
            self.later_window(at)
                .extend(moved.map(|due| QueueEntry { at, ..*due }));
            self.sorted = sorted;
            self.done += count;
        }
        count
    }

    /// Removes the event that [`peek`](Self::peek) has returned.
    #[inline(always)]
    pub(super) fn pop_peeked(&mut self) {
        self.done += 1;
    }

    /// Returns all events at `instant` or before, unordered.
    pub(super) fn until(&self, instant: SimTime) -> impl Iterator<Item = QueueEntry> {
        let now = self.sorted[self.done..]
            .iter()
            .chain(self.late.iter().map(|due| &due.0));
        let windows = self.soon.iter().chain(self.far.values());
        let later = windows
            .filter(move |window| window.first <= instant)
            .flat_map(|window| &window.dues);
        now.chain(later)
            .filter(move |due| due.at <= instant)
            .copied()
    }

    /// Removes and returns the next event, if it is due at `instant` or before.
    #[inline(always)]
    pub(super) fn pop_until(&mut self, instant: SimTime) -> Option<QueueEntry> {
        let due = *self.peek(instant).filter(|due| due.at <= instant)?;
        self.pop_peeked();
        Some(due)
    }
}

/// Sorts the events of a window; `spare` is memory to use for that. Counting digits does most of the work, because the processor cannot
/// foresee the branches of comparisons.
fn sort(dues: &mut Vec<QueueEntry>, spare: &mut Vec<QueueEntry>) {
    if dues.is_sorted() {
        return;
    }
    if dues.len() <= COMPARED_MAX {
        return dues.sort_unstable();
    }
    spare.resize(dues.len(), dues[0]);
    if dues.len() > 1 << RADIX_BITS {
        sort_by_digit(dues, spare, 0);
        sort_by_digit(spare, dues, RADIX_BITS);
        // Events of one instant were nearly always scheduled in their order, so this mostly only checks them.
        return dues.sort_unstable();
    }
    // Few events have the same first digit.
    sort_by_digit(dues, spare, WINDOW_BITS - RADIX_BITS);
    std::mem::swap(dues, spare);
    for last in 1..dues.len() {
        let mut at = last;
        while at > 0 && dues[at] < dues[at - 1] {
            dues.swap(at, at - 1);
            at -= 1;
        }
    }
}

/// The most events that are quicker to compare than to count.
const COMPARED_MAX: usize = 8;
/// The number of bits of a digit; a window has two.
const RADIX_BITS: u32 = WINDOW_BITS.div_ceil(2);

/// Orders events by a digit of their time; those with equal digits keep their order.
fn sort_by_digit(from: &[QueueEntry], to: &mut [QueueEntry], shift: u32) {
    let digit = |due: &QueueEntry| (due.at.as_micros() >> shift) as usize % (1 << RADIX_BITS);
    let mut offsets = [0_u32; 1 << RADIX_BITS];
    let mut before = 0;
    for due in from {
        offsets[digit(due)] += 1;
    }
    for index in &mut offsets {
        before += std::mem::replace(index, before);
    }
    for due in from {
        let index = &mut offsets[digit(due)];
        to[*index as usize] = *due;
        *index += 1;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::rng::{Purpose, Seed, Stream};

    #[test]
    fn near_and_far_events_in_any_sequence_leave_as_from_a_sorted_set() {
        let mut queue = Queue::default();
        let mut set = std::collections::BTreeSet::new();
        let mut now = 0;
        for slot in 0..30_000_u32 {
            let draw = |n, bound| {
                u64::from(
                    Stream::new(Seed(3), Purpose::Latency, n)
                        .draw(slot.into())
                        .below(bound),
                )
            };
            let at = SimTime::from_micros(now + draw(0, 1 << draw(1, 13)) * 1_000);
            if draw(2, 2) == 0 {
                let due = QueueEntry {
                    at,
                    sequence: draw(3, 4),
                    slot,
                };
                queue.push(due);
                set.insert(due);
            } else {
                let expected = set.first().copied().filter(|due| due.at <= at);
                assert_eq!(queue.pop_until(at), expected);
                now = expected
                    .and_then(|due| set.take(&due))
                    .map_or(at, |due| due.at)
                    .as_micros();
            }
            assert_eq!(queue.next_at(), set.first().map(|due| due.at));
        }
    }

    #[test]
    fn removed_events_are_gone_and_the_others_stay_in_order() {
        let stream = Stream::new(Seed(2), Purpose::Latency, 0);
        let all: Vec<QueueEntry> = (0..5_000_u32)
            .map(|slot| QueueEntry {
                at: SimTime::from_micros(u64::from(stream.draw(slot.into()).below(900_000))),
                sequence: slot.into(),
                slot,
            })
            .collect();
        for is_gone in [
            |slot: u32| slot.is_multiple_of(3),
            |slot: u32| slot < 4_990,
            |_: u32| true,
            |_: u32| false,
        ] {
            let mut queue = Queue::default();
            all.iter().for_each(|due| queue.push(*due));
            let mut gone = queue.remove(is_gone);
            gone.sort_unstable_by_key(|due| due.slot);
            let (expected, mut stay): (Vec<QueueEntry>, Vec<QueueEntry>) =
                all.iter().partition(|due| is_gone(due.slot));
            assert_eq!(gone, expected);
            stay.sort_unstable();
            let left: Vec<QueueEntry> =
                std::iter::from_fn(|| queue.pop_until(SimTime::MAX)).collect();
            assert_eq!(left, stay);
        }
    }

    #[test]
    fn events_are_ordered_by_time_and_then_by_sequence() {
        let stream = Stream::new(Seed(1), Purpose::Latency, 0);
        let mut queue = Queue::default();
        let mut sequence = 0;
        let mut push = |queue: &mut Queue, at: u64| {
            let at = SimTime::from_micros(at);
            queue.push(QueueEntry {
                at,
                sequence,
                slot: 0,
            });
            sequence += 1;
        };
        // Far more events than the heap takes, many at one instant, some due at once.
        for n in 0..20_000 {
            push(&mut queue, u64::from(stream.draw(n).below(300)) * 100);
        }
        let mut popped = Vec::new();
        while let Some(due) = queue.pop_until(SimTime::MAX) {
            assert!(
                popped
                    .last()
                    .is_none_or(|last| *last < (due.at, due.sequence)),
                "{due:?} is late"
            );
            popped.push((due.at, due.sequence));
            let n = popped.len() as u64;
            if n <= 20_000 {
                // Each event schedules another, now or up to 50 ms later.
                let later = u64::from(stream.draw(20_000 + n).below(50_001));
                push(
                    &mut queue,
                    due.at.as_micros() + later * u64::from(!n.is_multiple_of(3)),
                );
            }
            assert_eq!(queue.next_at().is_none(), popped.len() == 40_000);
        }
        assert_eq!(popped.len(), 40_000);
    }

    #[test]
    fn an_endless_instant_does_not_fill_the_memory() {
        let due = |sequence| QueueEntry {
            at: SimTime::ZERO,
            sequence,
            slot: 0,
        };
        let mut queue = Queue::default();
        queue.push(due(0));
        for sequence in 0..1_000 {
            queue.push(due(sequence + 1));
            assert_eq!(queue.pop_until(SimTime::ZERO), Some(due(sequence)));
        }
        assert!(queue.sorted.len() < 10, "{} entries", queue.sorted.len());
    }
}
