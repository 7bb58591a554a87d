//! Values in numbered slots, which are used again when they are free.

use std::ops::{Index, IndexMut};

/// Values by slot.
#[derive(Clone, Debug)]
pub(super) struct Slots<T> {
    pub(super) values: Vec<Option<T>>,
    /// The empty slots, the next one to be used last.
    pub(super) free: Vec<u32>,
}

impl<T> Default for Slots<T> {
    fn default() -> Self {
        Self {
            values: Vec::new(),
            free: Vec::new(),
        }
    }
}

impl<T> Slots<T> {
    /// Stores a value and returns its slot.
    #[inline(always)]
    pub(super) fn put(&mut self, value: T) -> u32 {
        let slot = self.free.pop().unwrap_or_else(|| self.add());
        // The slot is empty. Dropping its contents would have to wait for them to come from memory.
        std::mem::forget(self.values[slot as usize].replace(value));
        slot
    }

    #[inline(never)]
    fn add(&mut self) -> u32 {
        self.values.push(None);
        u32::try_from(self.values.len() - 1).expect("flights and timers are bounded far below this")
    }

    /// Removes and returns the value in a slot.
    #[inline(always)]
    pub(super) fn take(&mut self, slot: u32) -> T {
        self.free.push(slot);
        self.values[slot as usize].take().expect(EMPTY)
    }

    /// Returns the slots that are in use, with their values.
    pub(super) fn iter(&self) -> impl Iterator<Item = (u32, &T)> {
        let all = (0..).zip(&self.values);
        all.filter_map(|(slot, value)| Some((slot, value.as_ref()?)))
    }
}

const EMPTY: &str = "BUG: an event happens twice";

impl<T> Index<u32> for Slots<T> {
    type Output = T;

    #[inline(always)]
    fn index(&self, slot: u32) -> &T {
        self.values[slot as usize].as_ref().expect(EMPTY)
    }
}

impl<T> IndexMut<u32> for Slots<T> {
    fn index_mut(&mut self, slot: u32) -> &mut T {
        self.values[slot as usize].as_mut().expect(EMPTY)
    }
}
