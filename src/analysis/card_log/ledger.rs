//! The events of one node, sorted for its card: what changed something, the routine in between, and what it never noticed.
//!
//! A ledger reads each entry of the journal once, so a change stays on the card however much traffic follows it. A run logs no sending,
//! which keeps it fast; but every message is either in flight or in the log of its receiver.

use std::collections::{BTreeMap, VecDeque};

use uuid::Uuid;

use crate::base::time::SimTime;
use crate::message::{BookId, Message, NodeId};
use crate::protocol::Verdict;
use crate::simulation::journal::note::Note;
use crate::simulation::journal::{Entry, EventKind, Transit};

/// The most lines in the log of a card.
pub(crate) const LINES_MAX: usize = 40;
/// The most events of one kind that a ledger keeps. Several messages can share a line.
const EVENTS_MAX: usize = 2 * LINES_MAX;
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
    /// The number of its entry; `None` for a message in flight.
    pub entry: Option<u64>,
    /// `None` unless it is about a message that a node has sent.
    pub sending: Option<Sending>,
    /// The book in whose first round it is.
    pub first_round: Option<Topic>,
    /// It is about a message of the protocol for news.
    pub is_of_dissemination: bool,
}

impl Event {
    /// Returns its place in a log. At one instant a node first receives, and then sends.
    pub(super) fn order(&self) -> (SimTime, bool, u64) {
        (self.at, self.is_outgoing, self.number)
    }

    /// Returns the event in which a node sent a message. `entry` is the number of an entry about that message, if it has one yet.
    pub(super) fn sent(transit: &Transit, entry: Option<u64>) -> Self {
        Self {
            at: transit.sent_at,
            is_outgoing: true,
            number: transit.number,
            entry,
            sending: sending(transit),
            first_round: None,
            is_of_dissemination: false,
        }
    }
}

/// Returns the sender, receiver and sending time of a message; `None` if the user handed it over.
fn sending(transit: &Transit) -> Option<Sending> {
    Some((transit.from?, transit.to, transit.sent_at))
}

/// The latest events of one kind, oldest first.
#[derive(Clone, Debug, Default)]
pub(super) struct Latest(VecDeque<Event>);

impl Latest {
    /// Inserts an event in order, unless it is there already. If there are too many then, the oldest is dropped.
    fn add(&mut self, event: Event) {
        // A message can come here twice: it has an entry for each piece of news in it, and another if it has to wait.
        let Err(index) = self.0.binary_search_by_key(&event.order(), Event::order) else {
            return;
        };
        self.0.insert(index, event);

        if self.0.len() > EVENTS_MAX {
            self.0.pop_front();
        }
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = Event> {
        self.0.iter().copied()
    }
}

/// The first message with a version of a book that has passed a node, and the number of its copies so far.
#[derive(Clone, Copy, Debug)]
struct FirstRound {
    version: u64,
    uuid: Uuid,
    count: usize,
}

/// A book that was new to a node, and the number of the entry that says so.
#[derive(Clone, Copy, Debug)]
struct Arrival {
    version: u64,
    title: BookId,
    entry: u64,
}

/// The events of one node, as far as the journal has been read for it.
#[derive(Clone, Debug)]
pub(super) struct Ledger {
    pub node: NodeId,
    /// The number of the first entry that it has read.
    pub first_read: u64,
    /// The number of the next entry to read.
    pub read: u64,
    /// The events that have changed the node.
    pub changes: Latest,
    /// The other messages in the first round of some book. They are kept apart, so that the routine does not push them out.
    news: Latest,
    routine: Latest,
    /// What the network did with messages for the node before they arrived, or instead.
    pub unnoticed: Latest,
    /// For each origin, the first round of its latest version.
    first_rounds: BTreeMap<NodeId, FirstRound>,
    /// For each origin, the latest book that was new to the node.
    arrivals: BTreeMap<NodeId, Arrival>,
}

impl Ledger {
    /// Returns an empty ledger that begins to read at the entry with the number `first_read`.
    pub(super) fn new(node: NodeId, first_read: u64) -> Self {
        Self {
            node,
            first_read,
            read: first_read,
            changes: Latest::default(),
            news: Latest::default(),
            routine: Latest::default(),
            unnoticed: Latest::default(),
            first_rounds: BTreeMap::new(),
            arrivals: BTreeMap::new(),
        }
    }

    /// Returns the number of the entry in which a book arrived, unless a newer one has replaced it.
    pub(super) fn arrival(&self, (origin, version): Topic, title: BookId) -> Option<u64> {
        let latest = self.arrivals.get(&origin)?;
        (latest.version == version && latest.title == title).then_some(latest.entry)
    }

    /// Returns the messages that the node has sent, and those that it has received without a change.
    pub(super) fn traffic(&self) -> impl Iterator<Item = Event> {
        self.news.iter().chain(self.routine.iter())
    }

    /// Reads an entry of the ledger's own node. It also notes the arrival of a new book.
    pub(super) fn add_own(&mut self, number: u64, entry: &Entry, note: Option<Note>) {
        let mut event = Event {
            at: entry.at,
            is_outgoing: false,
            number,
            entry: Some(number),
            sending: entry.what.transit().and_then(sending),
            first_round: None,
            is_of_dissemination: is_of_dissemination(&entry.what),
        };
        if entry.what.is_unnoticed() {
            return self.unnoticed.add(event);
        }
        event.first_round = self.count_first_round(&entry.what);

        if let EventKind::Heard {
            message,
            verdict: Verdict::New { .. },
            ..
        } = &entry.what
        {
            let arrival = Arrival {
                version: message.version,
                title: message.book,
                entry: number,
            };
            self.arrivals.insert(message.origin, arrival);
        }

        match &entry.what {
            // These two events get no line, because the lines of the messages that the node sent say the same.
            EventKind::Gossiped { to, .. } if !to.is_empty() => {}
            EventKind::Asked { .. } => {}
            kind if is_change(kind, note) => self.changes.add(event),
            _ => self.add_traffic(event),
        }
    }

    fn add_traffic(&mut self, event: Event) {
        match event.first_round {
            Some(_) => self.news.add(event),
            None => self.routine.add(event),
        }
    }

    /// Reads an entry about a message that the ledger's node has sent. The message counts as traffic of the time at which it was sent.
    pub(super) fn add_sent(&mut self, number: u64, entry: &Entry, transit: &Transit) {
        let kind = &entry.what;
        // These entries do not end a message. It gets another when it arrives or is lost.
        if matches!(kind, EventKind::Duplicated { .. } | EventKind::Touched(..))
            && kind.undelivered().is_none()
        {
            return;
        }

        let event = Event {
            first_round: self.count_first_round(kind),
            is_of_dissemination: is_of_dissemination(kind),
            ..Event::sent(transit, Some(number))
        };
        self.add_traffic(event);
    }

    /// Returns the book of a rumor if the rumor is in that book's first round. The first round is the first message with a new version
    /// that passes the node, with its copies up to [`FIRST_ROUND_MAX`].
    pub(super) fn first_round(&self, rumor: &Message) -> Option<Topic> {
        let topic = (rumor.origin, rumor.version);
        let Some(first) = self.first_rounds.get(&rumor.origin) else {
            return Some(topic);
        };

        let is_newer = first.version < rumor.version;
        let is_copy = first.version == rumor.version && first.uuid == rumor.uuid;
        (is_newer || is_copy && first.count < FIRST_ROUND_MAX).then_some(topic)
    }

    /// Counts the rumor of an event towards its book's first round. Returns that book, or `None` if the event is in no first round.
    fn count_first_round(&mut self, kind: &EventKind) -> Option<Topic> {
        let rumor = match kind {
            EventKind::Heard { message, .. } => message,
            EventKind::Gossiped { message, to } if !to.is_empty() => message,
            EventKind::Read(_, packet) | EventKind::Waits(_, packet) => packet.rumor()?,
            // A sender cannot tell a lost copy from the others.
            _ => kind.undelivered()?.1.rumor()?,
        };
        let topic = self.first_round(rumor)?;

        let count = match self.first_rounds.get(&rumor.origin) {
            Some(first) if first.version == rumor.version => first.count + 1,
            _ => 1,
        };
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

fn is_of_dissemination(kind: &EventKind) -> bool {
    kind.said()
        .is_some_and(|packet| packet.kind().is_of_dissemination())
}

/// Returns whether an event has changed its node, was the user's doing, or is the refusal of an old book.
fn is_change(kind: &EventKind, note: Option<Note>) -> bool {
    let is_from_user = kind.transit().is_some_and(|transit| transit.from.is_none());
    if is_from_user {
        return true;
    }

    match kind {
        EventKind::Heard {
            message,
            verdict: Verdict::Stale { known },
            ..
        } => *known > message.version,
        EventKind::Heard { verdict, .. } => {
            matches!(verdict, Verdict::New { .. } | Verdict::Forged { .. })
        }
        EventKind::Introduced { learned, .. } => !learned.is_empty(),
        EventKind::Read(..) => matches!(
            note,
            Some(Note::Guess(_) | Note::Objection(_) | Note::Merged(_))
        ),
        EventKind::Gossiped { .. } => false,
        _ => kind.transit().is_none(),
    }
}
