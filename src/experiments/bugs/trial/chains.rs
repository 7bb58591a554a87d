//! Chains of messages, in which each is sent on the arrival of the one before it.

/// The messages that have arrived, by number.
#[derive(Debug, Default)]
pub(super) struct Chains(Vec<Link>);

#[derive(Clone, Copy, Debug, Default)]
struct Link {
    /// The first message of its chain; 0 if it has not arrived.
    first: u64,
    /// For a first message, the number of others that it has caused.
    caused: u64,
}

impl Chains {
    /// Returns the first message of the chain that has led to a message.
    pub(super) fn first(&self, number: u64, parent: u64) -> u64 {
        let first = self.0.get(parent as usize).map(|link| link.first);
        first.filter(|first| *first > 0).unwrap_or(number)
    }

    /// Returns the number of messages that the first of a chain has caused.
    pub(super) fn caused_by(&self, first: u64) -> u64 {
        self.0[first as usize].caused
    }

    /// Notes that a message has arrived, and returns the first of its chain. A message with several favourites counts once.
    pub(super) fn add(&mut self, number: u64, parent: u64) -> u64 {
        let index = number as usize;
        if self.0.len() <= index {
            self.0.resize(index + 1, Link::default());
        }
        if self.0[index].first == 0 {
            let first = self.first(number, parent);
            self.0[index].first = first;
            self.0[first as usize].caused += u64::from(first != number);
        }
        self.0[index].first
    }
}
