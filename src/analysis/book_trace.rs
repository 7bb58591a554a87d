//! The trace of one book: the messages that carried it, and when each node had it. It is read from the log step by step, and outlasts
//! the entries that the log drops.
//!
//! The log omits the known rows of a table that brought other news, so such a message is missing here. The simulation counts them all.

use std::collections::BTreeMap;

use crate::analysis::news::News;
use crate::base::time::{SimTime, Span};
use crate::message::{Message, NodeId};
use crate::protocol::{Memory, Verdict};
use crate::simulation::journal::loss::Loss;
use crate::simulation::journal::{Entry, EventKind, Transit};
use crate::simulation::{Simulation, Status};

/// The number of messages beyond which a trace keeps only those that were news.
const CARRIERS_MAX: usize = 50_000;
/// The number of rounds for which a view shows that a book does not get any further.
const STALLED_ROUNDS: u64 = 2;

/// What became of a message with the book.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fate {
    News,
    NoNews,
    Lost(Loss),
}

/// A message with the book that has been read or lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Carrier {
    /// The number and the time of the log entry about its end.
    pub entry: u64,
    pub at: SimTime,
    pub transit: Transit,
    pub fate: Fate,
}

/// A time during which a node had the book.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Holding {
    pub from: SimTime,
    /// [`SimTime::MAX`] while it lasts.
    pub until: SimTime,
    /// `None` for the book's owner, and after a message by hand.
    pub teller: Option<NodeId>,
}

/// The part of one node in a trace.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct NodeTrace {
    /// Each status with the time from which it held. The first is that of its creation, or of the time before the trace.
    pub statuses: Vec<(SimTime, Status)>,
    pub holdings: Vec<Holding>,
}

impl NodeTrace {
    fn is_alive(&self) -> bool {
        self.statuses
            .last()
            .is_some_and(|(_, status)| *status != Status::Dead)
    }

    fn has_book(&self) -> bool {
        self.holdings
            .last()
            .is_some_and(|holding| holding.until == SimTime::MAX)
    }

    pub(crate) fn had_book_at(&self, at: SimTime) -> bool {
        self.holdings
            .iter()
            .any(|holding| (holding.from..holding.until).contains(&at))
    }

    pub(crate) fn first_heard_at(&self) -> Option<SimTime> {
        Some(self.holdings.first()?.from)
    }
}

/// The number of nodes that are not dead, and of those among them that have the book, from an instant on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Count {
    pub at: SimTime,
    pub heard: usize,
    pub alive: usize,
}

#[derive(Clone, Debug)]
pub(crate) struct BookTrace {
    pub news: News,
    pub nodes: BTreeMap<NodeId, NodeTrace>,
    /// In the order of their ends.
    pub carriers: Vec<Carrier>,
    /// The time from which only messages with news were kept.
    pub full_at: Option<SimTime>,
    /// Each change of the count, from the moment at which the first node had the book.
    pub counts: Vec<Count>,
    /// The times at which its owner began a wave of it.
    pub waves: Vec<SimTime>,
    pub first_sent_at: Option<SimTime>,
    pub last_heard_at: SimTime,
    /// The time up to which the log has been read.
    pub read_until: SimTime,
    /// A copy of one of its messages has arrived with another version or title.
    pub has_altered_copies: bool,
    /// The id of the latest message that had the book.
    latest_rumor: Option<u64>,
    /// The longest time that a message with news was in flight.
    longest_flight: Span,
    count: Count,
    /// The number of the next entry to read.
    next: u64,
}

impl BookTrace {
    /// Begins a trace in a run whose nodes do not have the book yet.
    pub(crate) fn begin(before: &Simulation, news: News) -> Self {
        let mut trace = Self {
            news,
            nodes: BTreeMap::new(),
            carriers: Vec::new(),
            full_at: None,
            counts: Vec::new(),
            waves: Vec::new(),
            first_sent_at: None,
            last_heard_at: SimTime::ZERO,
            read_until: before.now(),
            has_altered_copies: false,
            latest_rumor: None,
            longest_flight: Span::ZERO,
            count: Count::default(),
            next: before.journal().length(),
        };
        for (id, member) in before.members().iter() {
            trace.set_status(SimTime::ZERO, id, member.status);
        }
        trace
    }

    /// Returns whether the log of a run still has the next entry.
    pub(crate) fn can_read(&self, run: &Simulation) -> bool {
        self.next >= run.journal().dropped()
    }

    /// Reads the new entries that the log has.
    pub(crate) fn read(&mut self, run: &Simulation) {
        self.next = self.next.max(run.journal().dropped());
        while let Some(entry) = run.journal().get(self.next) {
            self.read_entry(entry);
            self.next += 1;
        }
        self.read_until = self.read_until.max(run.now());
    }

    fn read_entry(&mut self, entry: &Entry) {
        let Entry { at, node, .. } = *entry;
        let news = self.news;
        let is_book = |message: &Message| News::in_message(message) == news;

        match &entry.what {
            EventKind::Heard {
                transit,
                message,
                verdict,
                ..
            } if message.origin == news.origin => {
                let is_new = matches!(verdict, Verdict::New { .. });
                if is_book(message) {
                    self.add_carrier(at, transit, if is_new { Fate::News } else { Fate::NoNews });
                    self.latest_rumor = Some(message.key());
                } else if self.latest_rumor == Some(message.key()) {
                    self.has_altered_copies = true;
                }
                if is_new {
                    self.set_holding(at, node, is_book(message), transit.from);
                }
            }
            EventKind::Read(transit, packet) | EventKind::Unread(transit, packet)
                if packet.rumors().iter().any(is_book) =>
            {
                self.add_carrier(at, transit, Fate::NoNews);
            }
            EventKind::Gossiped { message, to } if is_book(message) && node == news.origin => {
                self.set_holding(at, node, true, None);
                if !to.is_empty() && self.full_at.is_none() {
                    self.waves.push(at);
                }
            }
            EventKind::Picked { book, version } if node == news.origin => {
                self.set_holding(
                    at,
                    node,
                    (*book, *version) == (news.book, news.version),
                    None,
                );
            }
            EventKind::Created => {
                self.set_status(at, node, Status::Up);
                self.set_holding(at, node, node == news.origin && news.version == 1, None);
            }
            EventKind::Restarted { memory } => {
                if node != news.origin && *memory != Memory::Books {
                    self.set_holding(at, node, false, None);
                } else if *memory == Memory::Amnesia {
                    // The owner counts its versions from 1 again.
                    self.set_holding(at, node, news.version == 1, None);
                }
                self.set_status(at, node, Status::Up);
            }
            EventKind::Thawed { .. } => self.set_status(at, node, Status::Up),
            EventKind::Frozen => self.set_status(at, node, Status::Frozen),
            EventKind::Killed { .. } | EventKind::Left { .. } => {
                self.set_status(at, node, Status::Dead);
            }
            what => {
                if let Some(((transit, packet), loss)) = what.undelivered().zip(what.loss())
                    && packet.rumors().iter().any(is_book)
                {
                    self.add_carrier(at, transit, Fate::Lost(loss));
                }
            }
        }
    }

    fn add_carrier(&mut self, at: SimTime, transit: &Transit, fate: Fate) {
        self.first_sent_at = Some(
            self.first_sent_at
                .unwrap_or(SimTime::MAX)
                .min(transit.sent_at),
        );
        if fate == Fate::News {
            self.longest_flight = self
                .longest_flight
                .max(transit.arrives_at.min(at).since(transit.sent_at));
        } else if self.carriers.len() >= CARRIERS_MAX {
            self.full_at.get_or_insert(at);
            return;
        }
        self.carriers.push(Carrier {
            entry: self.next,
            at,
            transit: *transit,
            fate,
        });
    }

    fn set_status(&mut self, at: SimTime, id: NodeId, status: Status) {
        self.change(at, id, &|node| node.statuses.push((at, status)));
    }

    fn set_holding(&mut self, at: SimTime, id: NodeId, has_book: bool, teller: Option<NodeId>) {
        if self.nodes.get(&id).is_some_and(NodeTrace::has_book) == has_book {
            return;
        }
        if has_book {
            self.last_heard_at = at;
        }
        self.change(at, id, &|node| {
            if has_book {
                node.holdings.push(Holding {
                    from: at,
                    until: SimTime::MAX,
                    teller,
                });
            } else if let Some(holding) = node.holdings.last_mut() {
                holding.until = at;
            }
        });
    }

    /// Changes a node, and keeps the count in step.
    fn change(&mut self, at: SimTime, id: NodeId, change: &dyn Fn(&mut NodeTrace)) {
        let node = self.nodes.entry(id).or_default();
        let mut count = self.count;
        count.alive -= usize::from(node.is_alive());
        count.heard -= usize::from(node.is_alive() && node.has_book());
        change(node);
        count.alive += usize::from(node.is_alive());
        count.heard += usize::from(node.is_alive() && node.has_book());
        if count == self.count {
            return;
        }

        self.count = Count { at, ..count };
        if count.heard > 0 || !self.counts.is_empty() {
            self.counts.pop_if(|last| last.at == at);
            self.counts.push(self.count);
        }
    }

    /// Returns the time at which the first node had the book.
    pub(crate) fn began_at(&self) -> Option<SimTime> {
        Some(self.counts.first()?.at)
    }

    /// Returns the latest count.
    pub(crate) fn count(&self) -> Count {
        self.count
    }

    /// Returns the range of time that shows the spread up to `last`, and what followed from it.
    pub(crate) fn window(&self, last: SimTime, live: &Simulation) -> (SimTime, SimTime) {
        let began_at = self.began_at().unwrap_or(live.now());
        let last = last.max(began_at);
        let sent_at = self.first_sent_at.unwrap_or(began_at).clamp(began_at, last);
        let spread_us = last.since(sent_at).as_micros();
        let round_us = live.round().as_micros();

        let mut later_counts = self
            .counts
            .iter()
            .rev()
            .take_while(|count| count.at >= last);
        if last > began_at && later_counts.any(|count| count.heard == count.alive) {
            // The last node to hear passes it on once more.
            let margin =
                Span::from_micros(self.longest_flight.as_micros() * 5 / 4 + spread_us / 12 + 1_000);
            // A long wait for the first message would squeeze the spread.
            let from = began_at.max(sent_at - Span::from_micros(spread_us) - margin);
            return (from, last + margin);
        }

        // The axis grows in a few large steps, so that the marks stand still.
        let mut length_us = round_us.max(1_000);
        while length_us < live.now().since(began_at).as_micros() {
            length_us += length_us / 2;
        }
        let stalled_at = last
            + Span::from_micros((STALLED_ROUNDS * round_us).max(spread_us / 2))
            + self.longest_flight;
        (
            began_at,
            stalled_at.min(began_at + Span::from_micros(length_us)),
        )
    }
}
