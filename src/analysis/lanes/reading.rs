//! The data that the diagram needs from the log, read step by step, so that a running simulation only costs its new entries.

use std::collections::VecDeque;

use super::{MessageOutcome, ended};
use crate::base::time::SimTime;
use crate::message::{Message, NodeId};
use crate::simulation::Status;
use crate::simulation::journal::{EventKind, Journal};

/// The number of cached rumors during the search for the latest ones.
const CACHE_SIZE: usize = 256;

/// The ends of messages in a log, and the changes of nodes' states.
#[derive(Clone, Debug, Default)]
pub(crate) struct LaneLog {
    /// The ends, in log order.
    pub(super) ends: VecDeque<End>,
    /// The changes, in log order.
    pub(super) changes: VecDeque<StatusChange>,
    next: u64,
}

/// The end of a message: only the data needed to choose the messages to draw.
#[derive(Clone, Copy, Debug)]
pub(super) struct End {
    /// The number of its log entry.
    pub(super) entry: u64,
    pub(super) at: SimTime,
    /// The number of the message.
    pub(super) message: u64,
    pub(super) sent_at: SimTime,
    /// The rumor it carried.
    pub(super) rumor: Option<u64>,
    pub(super) from: Option<NodeId>,
    pub(super) to: NodeId,
    /// It was a repeat.
    pub(super) is_repeat: bool,
}

/// A change of a node's state.
#[derive(Clone, Copy, Debug)]
pub(super) struct StatusChange {
    /// The number of its log entry.
    entry: u64,
    pub(super) node: NodeId,
    pub(super) at: SimTime,
    pub(super) was: Status,
    pub(super) became: Status,
    pub(super) is_creation: bool,
}

impl StatusChange {
    /// Returns a change that is known without its log entry.
    pub(super) fn to(became: Status, node: NodeId, at: SimTime) -> Self {
        Self {
            entry: 0,
            node,
            at,
            was: Status::Up,
            became,
            is_creation: false,
        }
    }
}

impl LaneLog {
    /// Reads a whole log.
    #[must_use]
    pub(crate) fn of(journal: &Journal) -> Self {
        let mut log = Self::default();
        log.read(journal);
        log
    }

    /// Reads the new entries of the same run's log, and forgets those that the log has dropped; returns the number of entries read.
    pub(crate) fn read(&mut self, journal: &Journal) -> u64 {
        let dropped = journal.dropped();
        while self.ends.front().is_some_and(|end| end.entry < dropped) {
            self.ends.pop_front();
        }
        while self
            .changes
            .front()
            .is_some_and(|change| change.entry < dropped)
        {
            self.changes.pop_front();
        }
        let first = self.next.max(dropped);
        self.next = first;
        while let Some(entry) = journal.get(self.next) {
            let number = self.next;
            self.next += 1;
            if let Some((transit, fate, rumor)) = ended(entry) {
                self.ends.push_back(End {
                    entry: number,
                    at: entry.at,
                    message: transit.number,
                    sent_at: transit.sent_at,
                    rumor: rumor.map(Message::key),
                    from: transit.from,
                    to: transit.to,
                    is_repeat: fate == MessageOutcome::Repeat,
                });
                continue;
            }
            let (was, became) = match entry.what {
                EventKind::Killed { .. } | EventKind::Left { was_up: true, .. } => {
                    (Status::Up, Status::Dead)
                }
                EventKind::Left { was_up: false, .. } => (Status::Dead, Status::Dead),
                EventKind::Frozen => (Status::Up, Status::Frozen),
                EventKind::Thawed { .. } => (Status::Frozen, Status::Up),
                EventKind::Restarted { .. } => (Status::Dead, Status::Up),
                EventKind::Created => (Status::Up, Status::Up),
                _ => continue,
            };
            self.changes.push_back(StatusChange {
                entry: number,
                node: entry.node,
                at: entry.at,
                was,
                became,
                is_creation: entry.what == EventKind::Created,
            });
        }
        self.next - first
    }

    /// Returns the time from the first copy of a rumor until the end of the last.
    pub(crate) fn time_of(&self, rumor: u64) -> Option<(SimTime, SimTime)> {
        let mut ends = self.ends.iter().filter(|end| end.rumor == Some(rumor));
        let first = ends.next()?;
        Some((first.sent_at, ends.next_back().unwrap_or(first).at))
    }

    /// Returns the ends from an instant on, latest first.
    pub(super) fn latest_first(&self, from: SimTime) -> impl Iterator<Item = &End> {
        let first = self.ends.partition_point(|end| end.at < from);
        self.ends.range(first..).rev()
    }
}

/// A rumor to choose from.
#[derive(Clone, Copy, Debug)]
pub(super) struct FoundRumor {
    pub(super) rumor: u64,
    /// The number of an entry that mentions it.
    pub(super) entry: u64,
    /// The time at which the first known copy was sent.
    pub(super) since: SimTime,
}

/// The latest rumors, up to a number, collected from the latest entry backwards.
#[derive(Debug)]
pub(super) struct LatestRumors {
    pub(super) found: Vec<FoundRumor>,
    most: usize,
    /// The index in `found` of recently seen rumors, by the low bits of their ids; `None` for rumors beyond the limit. Most rumors come up
    /// thousands of times.
    cache: Vec<Option<(u64, Option<usize>)>>,
}

impl LatestRumors {
    pub(super) fn new(most: usize) -> Self {
        Self {
            found: Vec::with_capacity(most),
            most,
            cache: vec![None; CACHE_SIZE],
        }
    }

    pub(super) fn add(&mut self, rumor: u64, end: &End) {
        let known = &mut self.cache[rumor as usize % CACHE_SIZE];
        let place = match *known {
            Some((other, place)) if other == rumor => place,
            _ => {
                let mut place = self.found.iter().position(|found| found.rumor == rumor);
                if place.is_none() && self.found.len() < self.most {
                    place = Some(self.found.len());
                    self.found.push(FoundRumor {
                        rumor,
                        entry: end.entry,
                        since: end.sent_at,
                    });
                }
                *known = Some((rumor, place));
                place
            }
        };
        if let Some(place) = place {
            let found = &mut self.found[place];
            found.since = found.since.min(end.sent_at);
        }
    }
}
