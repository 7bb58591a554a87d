//! An append-only list; snapshots of a run share all but its latest values.

use std::rc::Rc;

/// The most values that are not shared.
const LATEST_MAX: usize = 16;

/// Values in the order in which they were added.
#[derive(Clone, Debug)]
pub(super) struct AppendList<T> {
    /// Hundreds of snapshots are kept of a run, each a little later than the one before, with mostly the same values.
    early: Rc<Vec<T>>,
    latest: Vec<T>,
}

impl<T> Default for AppendList<T> {
    fn default() -> Self {
        Self {
            early: Rc::default(),
            latest: Vec::new(),
        }
    }
}

impl<T: Copy> AppendList<T> {
    pub(super) fn push(&mut self, value: T) {
        self.latest.push(value);
        if self.latest.len() > LATEST_MAX {
            self.early = self.all();
            self.latest = Vec::new();
        }
    }

    pub(super) fn len(&self) -> usize {
        self.early.len() + self.latest.len()
    }

    pub(super) fn last(&self) -> Option<&T> {
        self.latest.last().or(self.early.last())
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &T> {
        self.early.iter().chain(&self.latest)
    }

    /// Returns all values in one shareable vector.
    pub(super) fn all(&self) -> Rc<Vec<T>> {
        if self.latest.is_empty() {
            Rc::clone(&self.early)
        } else {
            Rc::new(self.iter().copied().collect())
        }
    }

    /// Keeps every second value, beginning with index `from`, 0 or 1.
    pub(super) fn halve(&mut self, from: usize) {
        self.early = Rc::new(self.iter().copied().skip(from).step_by(2).collect());
        self.latest = Vec::new();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clones_share_early_values_and_are_independent() {
        let mut list = AppendList::default();
        (0..100).for_each(|n| list.push(n));
        let copy = list.clone();
        assert!(copy.latest.len() <= LATEST_MAX);
        assert!(Rc::ptr_eq(&copy.early, &list.early));
        list.push(100);
        assert_eq!((list.len(), list.last()), (101, Some(&100)));
        assert_eq!(*copy.all(), (0..100).collect::<Vec<_>>());
        list.halve(1);
        assert_eq!(*list.all(), (0..50).map(|n| 2 * n + 1).collect::<Vec<_>>());
    }
}
