//! The events of one node, sorted for its card: what changed something, and the routine and the losses in between.
//!
//! A ledger reads each entry of the journal once, so a change stays on the card however much traffic follows it. A run logs no sending,
//! which keeps it fast; but every message is either in flight or in the log of its receiver.

use std::collections::{BTreeMap, VecDeque};

use uuid::Uuid;

use crate::base::time::SimTime;
use crate::journal::note::Note;
use crate::journal::{Entry, EventKind, Transit};
use crate::message::{Message, NodeId};
use crate::protocol::Verdict;

/// The most lines in the log of a card, and the most events of one kind that are kept between two changes.
pub(super) const LINES_MAX: usize = 40;
/// The most messages of a book's first round. Some protocols repeat one id for ever.
const FIRST_ROUND_MAX: usize = 12;

/// A book: its origin and its version.
pub(super) type Topic = (NodeId, u64);
/// The sender of a message, its receiver, and the time at which it was sent.
pub(crate) type Sending = (NodeId, NodeId, SimTime);

/// Something that happened to a node, or a message that it sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Event {
    pub at: SimTime,
    pub is_outgoing: bool,
    /// The number of the message if it is outgoing, or else of its entry.
    pub number: u64,
    /// `None` for a message in flight.
    pub entry: Option<u64>,
    pub sending: Option<Sending>,
    /// The book in whose first round it is.
    pub first_round: Option<Topic>,
}

impl Event {
    /// Returns its place in a log. At one instant a node first receives, and then sends.
    pub(super) fn order(&self) -> (SimTime, bool, u64) {
        (self.at, self.is_outgoing, self.number)
    }

    pub(super) fn sent(transit: &Transit, entry: Option<u64>) -> Self {
        Self {
            at: transit.sent_at,
            is_outgoing: true,
            number: transit.number,
            entry,
            sending: sending(transit),
            first_round: None,
        }
    }
}

fn sending(transit: &Transit) -> Option<Sending> {
    Some((transit.from?, transit.to, transit.sent_at))
}

/// Events of one kind: the latest in order, and the number of earlier ones.
#[derive(Clone, Debug, Default)]
pub(super) struct Traffic {
    pub latest: VecDeque<Event>,
    pub earlier: usize,
}

impl Traffic {
    fn add(&mut self, event: Event) {
        // A message has an entry for each piece of news in it, and one if it has to wait.
        let Err(index) = self
            .latest
            .binary_search_by_key(&event.order(), Event::order)
        else {
            return;
        };
        self.latest.insert(index, event);

        if self.latest.len() > 2 * LINES_MAX {
            let oldest = self
                .latest
                .iter()
                .take(LINES_MAX)
                .position(|event| event.first_round.is_none());
            self.latest.remove(oldest.unwrap_or(0));
            self.earlier += 1;
        }
    }
}

/// A change, and the traffic up to the next one.
#[derive(Clone, Debug, Default)]
pub(super) struct Stretch {
    /// `None` if the journal begins after it.
    pub change: Option<Event>,
    pub routine: Traffic,
    pub losses: Traffic,
}

impl Stretch {
    pub(super) fn start(&self) -> SimTime {
        self.change.map_or(SimTime::ZERO, |change| change.at)
    }
}

/// The first message with a version of a book that has passed a node, and the number of its copies so far.
#[derive(Clone, Copy, Debug)]
struct FirstRound {
    version: u64,
    uuid: Uuid,
    count: usize,
}

#[derive(Clone, Debug)]
pub(super) struct Ledger {
    pub node: NodeId,
    /// The numbers of the first entry that it has read, and of the next.
    pub first_read: u64,
    pub read: u64,
    /// Oldest first.
    pub stretches: VecDeque<Stretch>,
    first_rounds: BTreeMap<NodeId, FirstRound>,
    /// For each origin, the latest version that was new to the node, and the number of that entry.
    arrivals: BTreeMap<NodeId, (u64, u64)>,
}

impl Ledger {
    pub(super) fn new(node: NodeId, first_read: u64) -> Self {
        Self {
            node,
            first_read,
            read: first_read,
            stretches: VecDeque::from([Stretch::default()]),
            first_rounds: BTreeMap::new(),
            arrivals: BTreeMap::new(),
        }
    }

    /// Returns the number of the entry in which a book arrived, unless a newer one has replaced it.
    pub(super) fn arrival(&self, (origin, version): Topic) -> Option<u64> {
        let &(latest, number) = self.arrivals.get(&origin)?;
        (latest == version).then_some(number)
    }

    /// Reads an entry of its own node.
    pub(super) fn add_own(&mut self, number: u64, entry: &Entry, note: Option<Note>) {
        let event = Event {
            at: entry.at,
            is_outgoing: false,
            number,
            entry: Some(number),
            sending: entry.what.transit().and_then(sending),
            first_round: self.count_first_round(&entry.what),
        };

        if let EventKind::Heard {
            message,
            verdict: Verdict::New { .. },
            ..
        } = &entry.what
        {
            self.arrivals
                .insert(message.origin, (message.version, number));
        }

        match &entry.what {
            // The messages that it sent say the same.
            EventKind::Gossiped { to, .. } if !to.is_empty() => {}
            EventKind::Asked { .. } => {}
            what if is_change(what, note) => {
                self.stretches.push_back(Stretch {
                    change: Some(event),
                    ..Stretch::default()
                });
                if self.stretches.len() > LINES_MAX {
                    self.stretches.pop_front();
                }
            }
            what => self
                .traffic_at(event.at, what)
                .into_iter()
                .for_each(|traffic| traffic.add(event)),
        }
    }

    /// Reads an entry about a message that its node has sent.
    pub(super) fn add_sent(&mut self, number: u64, entry: &Entry, transit: &Transit) {
        let what = &entry.what;
        if matches!(what, EventKind::Duplicated { .. } | EventKind::Touched(..))
            && what.undelivered().is_none()
        {
            return;
        }

        let event = Event {
            first_round: self.count_first_round(what),
            ..Event::sent(transit, Some(number))
        };
        // One that had to wait was counted then, and may be among the earlier ones by now.
        let has_waited = entry.at > transit.arrives_at;
        if let Some(traffic) = self
            .traffic_at(event.at, what)
            .filter(|traffic| !has_waited || traffic.earlier == 0)
        {
            traffic.add(event);
        }
    }

    fn traffic_at(&mut self, at: SimTime, what: &EventKind) -> Option<&mut Traffic> {
        let stretch = self
            .stretches
            .iter_mut()
            .rev()
            .find(|stretch| stretch.start() <= at)?;
        Some(if what.undelivered().is_some() {
            &mut stretch.losses
        } else {
            &mut stretch.routine
        })
    }

    /// Returns the book in whose first round a rumor is.
    pub(super) fn first_round(&self, rumor: &Message) -> Option<Topic> {
        let is_first = self.first_rounds.get(&rumor.origin).is_none_or(|first| {
            first.version < rumor.version
                || (first.version, first.uuid) == (rumor.version, rumor.uuid)
                    && first.count < FIRST_ROUND_MAX
        });
        is_first.then_some((rumor.origin, rumor.version))
    }

    fn count_first_round(&mut self, what: &EventKind) -> Option<Topic> {
        let rumor = match what {
            EventKind::Heard { message, .. } => message,
            EventKind::Gossiped { message, to } if !to.is_empty() => message,
            EventKind::Read(_, packet) | EventKind::Waits(_, packet) => packet.rumor()?,
            _ => return None,
        };
        let topic = self.first_round(rumor)?;

        let before = self
            .first_rounds
            .get(&rumor.origin)
            .filter(|first| first.version == rumor.version);
        let count = before.map_or(0, |first| first.count) + 1;
        self.first_rounds.insert(
            rumor.origin,
            FirstRound {
                version: rumor.version,
                uuid: rumor.uuid,
                count,
            },
        );
        Some(topic)
    }
}

/// Returns whether an event has changed its node, or was a person's doing.
fn is_change(what: &EventKind, note: Option<Note>) -> bool {
    match what {
        _ if what.transit().is_some_and(|transit| transit.from.is_none()) => true,
        EventKind::Heard { verdict, .. } => {
            matches!(verdict, Verdict::New { .. } | Verdict::Forged { .. })
        }
        EventKind::Introduced { learned, .. } => !learned.is_empty(),
        EventKind::Read(..) => matches!(note, Some(Note::Guess(_))),
        EventKind::Touched(..) => true,
        EventKind::Gossiped { .. } => false,
        _ => what.transit().is_none(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn traffic_is_bounded_and_counts_what_it_drops_but_keeps_a_first_round() {
        let mut traffic = Traffic::default();
        for number in 0..500 {
            traffic.add(Event {
                at: SimTime::from_micros(number),
                is_outgoing: true,
                number,
                entry: None,
                sending: None,
                first_round: (number == 0).then_some((NodeId(81), 1)),
            });
        }

        assert_eq!(
            (traffic.latest.len(), traffic.earlier),
            (2 * LINES_MAX, 500 - 2 * LINES_MAX)
        );
        assert_eq!(traffic.latest[0].number, 0);
    }
}
