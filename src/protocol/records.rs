//! The message stores of protocols that keep more than the newest favourite of each origin, and the record of received
//! versions.

use crate::message::{Message, NodeId, Packet};

/// Returns the origin in a digest that has a single entry.
pub(super) fn only_origin(packet: &Packet) -> Option<NodeId> {
    match packet {
        Packet::Versions(_, digest) if digest.len() == 1 => Some(digest[0].0),
        _ => None,
    }
}

/// The maximum number of gaps in the ranges of one origin's received versions. Beyond it the oldest gap closes.
const GAPS_MAX: usize = 15;

/// The stored messages, in order of origin and version.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Records {
    of: Vec<(NodeId, Vec<Message>)>,
}

impl Records {
    /// Returns the stored messages of an origin, the oldest first.
    pub(crate) fn of(&self, origin: NodeId) -> &[Message] {
        let index = self.of.binary_search_by_key(&origin, |(id, _)| *id);
        index.map_or(&[], |at| &self.of[at].1)
    }

    /// Returns the message with that origin and version, if it is stored.
    pub(crate) fn get(&self, origin: NodeId, version: u64) -> Option<&Message> {
        let all = self.of(origin);
        let index = all.binary_search_by_key(&version, |record| record.version);
        index.ok().map(|at| &all[at])
    }

    /// Returns the latest stored version of an origin, or 0 if there is none.
    pub(crate) fn latest(&self, origin: NodeId) -> u64 {
        self.of(origin).last().map_or(0, |record| record.version)
    }

    /// Returns all messages in order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = &Message> {
        self.of.iter().flat_map(|(_, all)| all)
    }

    /// Returns the origins with stored messages and the latest version of each.
    pub(crate) fn digest(&self) -> impl Iterator<Item = (NodeId, u64)> {
        self.of.iter().map(|(id, _)| (*id, self.latest(*id)))
    }

    /// Stores a message and returns whether it was new.
    pub(super) fn add(&mut self, message: Message) -> bool {
        let index = self.of.binary_search_by_key(&message.origin, |(id, _)| *id);
        let at = index.unwrap_or_else(|at| {
            self.of.insert(at, (message.origin, Vec::new()));
            at
        });
        let all = &mut self.of[at].1;
        let index = all.binary_search_by_key(&message.version, |record| record.version);
        if let Err(at) = index {
            all.insert(at, message);
        }
        index.is_err()
    }

    /// Removes the messages of an origin for which `is_kept` returns false.
    pub(super) fn retain(&mut self, origin: NodeId, is_kept: impl FnMut(&Message) -> bool) {
        if let Ok(at) = self.of.binary_search_by_key(&origin, |(id, _)| *id) {
            self.of[at].1.retain(is_kept);
        }
    }

    /// Returns the heap size in bytes.
    pub(crate) fn heap_bytes(&self) -> usize {
        size_of_val(&*self.of) + self.iter().count() * size_of::<Message>()
    }
}

/// The versions of each origin's favourites that a node has received.
///
/// Versions are stored as ranges, so that none is ever forgotten: a message that was in flight for an hour is still
/// recognised. When an origin has too many gaps, the versions in the oldest gap count as received. By then newer
/// versions have replaced them.
#[derive(Clone, Debug, Default)]
pub(super) struct Received {
    /// The first and last version of each range, in order, by origin.
    of: Vec<(NodeId, Vec<(u64, u64)>)>,
}

impl Received {
    /// Returns whether the node has received that version.
    pub(super) fn has(&self, origin: NodeId, version: u64) -> bool {
        let index = self.of.binary_search_by_key(&origin, |(id, _)| *id);
        let ranges = index.map_or(&[][..], |at| &self.of[at].1);
        let after = ranges.partition_point(|(first, _)| *first <= version);
        after > 0 && version <= ranges[after - 1].1
    }

    /// Records a received version and returns whether it was new.
    pub(super) fn add(&mut self, origin: NodeId, version: u64) -> bool {
        if self.has(origin, version) {
            return false;
        }
        let index = self.of.binary_search_by_key(&origin, |(id, _)| *id);
        let at = index.unwrap_or_else(|at| {
            self.of.insert(at, (origin, Vec::new()));
            at
        });
        let ranges = &mut self.of[at].1;
        let after = ranges.partition_point(|(first, _)| *first <= version);
        let touches_before = after > 0 && ranges[after - 1].1 + 1 == version;
        let touches_after = ranges
            .get(after)
            .is_some_and(|(first, _)| version + 1 == *first);
        match (touches_before, touches_after) {
            (true, true) => {
                ranges[after - 1].1 = ranges[after].1;
                ranges.remove(after);
            }
            (true, false) => ranges[after - 1].1 = version,
            (false, true) => ranges[after].0 = version,
            (false, false) => ranges.insert(after, (version, version)),
        }
        if ranges.len() > GAPS_MAX + 1 {
            ranges[0].1 = ranges[1].1;
            ranges.remove(1);
        }
        true
    }

    /// Returns the heap size in bytes.
    pub(super) fn heap_bytes(&self) -> usize {
        let ranges = self.of.iter().map(|(_, ranges)| size_of_val(&**ranges));
        size_of_val(&*self.of) + ranges.sum::<usize>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const A: NodeId = NodeId(81);

    #[test]
    fn a_version_is_new_once_in_any_order() {
        let mut received = Received::default();
        let all = [5, 3, 9, 4, 1, 10, 8, 2, 7, 6];
        for (index, version) in all.into_iter().enumerate() {
            assert!(received.add(A, version), "{version} is new");
            for had in 0..12 {
                let is_had = all[..=index].contains(&had);
                assert_eq!(received.has(A, had), is_had, "{had} after {version}");
            }
            assert!(!received.add(A, version), "{version} is new only once");
        }
        assert_eq!(received.of, [(A, vec![(1, 10)])], "one range is left");
        assert!(received.add(NodeId(82), 3), "each origin counts for itself");
    }

    #[test]
    fn the_oldest_of_too_many_gaps_closes() {
        let mut received = Received::default();
        let gaps = GAPS_MAX as u64;
        for index in 0..=gaps {
            received.add(A, index * 2);
        }
        assert!(!received.has(A, 1), "as many gaps as there may be");
        received.add(A, gaps * 2 + 2);
        assert!(received.has(A, 1), "the oldest has closed");
        assert!(!received.has(A, 3), "and no other");
        assert_eq!(received.of[0].1.len(), GAPS_MAX + 1);
    }
}
