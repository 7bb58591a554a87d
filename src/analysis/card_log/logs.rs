//! The logs of the cards. Each has its node's newest event, and then the latest changes and the messages that the room is about.

use std::cmp::Reverse;
use std::rc::Rc;

use super::ledger::{Event, LINES_MAX, Ledger, Sending, Topic};
use super::line::{LogLine, fate_of};
use super::sent::{Burst, Sent, bursts};
use crate::base::sort;
use crate::base::time::SimTime;
use crate::message::{BookId, NodeId};
use crate::network::Flight;
use crate::protocol::Layer;
use crate::simulation::Simulation;
use crate::simulation::journal::{Journal, Transit};

/// The real time for which each new event keeps a log still during playback, in milliseconds.
const EVENT_READING_MS: f64 = 250.0;
/// The longest real time for which new events keep a log still, in milliseconds.
const READING_MS_MAX: f64 = 1_000.0;

/// What the room is about, and so the messages that stay in a log although they have changed nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct LogFocus {
    /// The followed book, in its first round.
    pub book: Option<Topic>,
    /// The title of that book. After amnesia or a forgery, one version can have two titles.
    pub title: Option<BookId>,
    /// The visitor has made that book the subject, so the room does not ask who is alive.
    pub is_about_book: bool,
    /// An exercise's own judge rules on the answers, so the cards do not.
    pub is_under_judge: bool,
    /// The messages of the followed exchange.
    pub exchange: Vec<Sending>,
    /// The layer of the protocol whose rules the room is about.
    pub front: Option<Layer>,
    /// The messages of the protocol for news get a line only if they change something, or are about the followed book.
    pub is_news_quiet: bool,
    /// Every message stays.
    pub is_everything: bool,
    /// The logs also have the messages that never reached their node, which only the network knows of.
    pub has_unnoticed: bool,
}

impl LogFocus {
    /// Returns whether an event is in focus, and so keeps its line.
    fn has(&self, event: &Event) -> bool {
        // The first sending of a node's own book always matters.
        if self.is_everything || is_own_news(event) {
            return true;
        }
        if self.book.is_some() && event.first_round == self.book {
            return true;
        }
        event
            .sending
            .is_some_and(|sending| self.exchange.contains(&sending))
    }
}

/// Returns whether a node sends its own book in an event, in that book's first round.
fn is_own_news(event: &Event) -> bool {
    match (event.first_round, event.sending) {
        (Some((origin, _)), Some((sender, ..))) => event.is_outgoing && origin == sender,
        _ => false,
    }
}

/// The logs of the full cards.
#[derive(Clone, Debug, Default)]
pub(crate) struct Logs {
    ledgers: Vec<Ledger>,
    pub focus: LogFocus,
}

impl Logs {
    /// Lets the ledgers of the nodes that are `due` read the new entries, and forgets those of nodes without `cards`. A
    /// ledger that no longer fits the journal, as after a seek, is begun anew.
    pub(crate) fn catch_up(&mut self, run: &Simulation, cards: &[NodeId], due: &[NodeId]) {
        let journal = run.journal();
        // A seek passes through a checkpoint, whose journal is short, and gets the earlier entries back when it arrives.
        self.ledgers.retain(|ledger| {
            let has_read_from_oldest = ledger.first_read <= journal.dropped();
            cards.contains(&ledger.node) && has_read_from_oldest && ledger.read <= journal.length()
        });
        for &node in due {
            if self.ledger_of(node).is_none() {
                self.ledgers.push(Ledger::new(node, journal.dropped()));
            }
        }

        let mut readers: Vec<&mut Ledger> = self
            .ledgers
            .iter_mut()
            .filter(|ledger| due.contains(&ledger.node))
            .collect();
        read_new_entries(journal, &mut readers);
    }

    fn ledger_of(&self, node: NodeId) -> Option<&Ledger> {
        self.ledgers.iter().find(|ledger| ledger.node == node)
    }

    /// Returns the id of the line, among those of a node's log, in which the followed book arrived.
    pub(crate) fn arrival_line(&self, node: NodeId, lines: &[Rc<LogLine>]) -> Option<u64> {
        let is_from_table = lines.iter().any(|line| line.number == LogLine::FROM_TABLE);
        let number = if is_from_table {
            LogLine::FROM_TABLE
        } else {
            self.arrival(node)?
        };
        Some(LogLine::id_of_entry(number))
    }

    /// Returns the line for the arrival of the followed book as the node's table has it, if the journal no longer does.
    fn forgotten_arrival(&self, run: &Simulation, node: NodeId) -> Option<Rc<LogLine>> {
        let (origin, version) = self.focus.book?;
        let row = run.members().get(node)?.node.books().get(origin)?;
        let journal = run.journal();
        let is_forgotten =
            journal.dropped() > 0 && row.heard_at <= journal.get(journal.dropped())?.at;
        (is_forgotten && row.is(version, self.focus.title?))
            .then(|| Rc::new(LogLine::of_row(run, node, row)))
    }

    /// Returns the number of the entry in which the followed book arrived at a node.
    fn arrival(&self, node: NodeId) -> Option<u64> {
        self.ledger_of(node)?
            .arrival(self.focus.book?, self.focus.title?)
    }

    /// Returns the lines of a node's log, latest first. Lines that are in `known` are reused.
    pub(crate) fn lines(
        &self,
        run: &Simulation,
        node: NodeId,
        known: &[Rc<LogLine>],
    ) -> Vec<Rc<LogLine>> {
        let Some(ledger) = self.ledger_of(node) else {
            return Vec::new();
        };
        let writer = Writer::new(run, node, known);
        let mut lines = self.latest_lines(&writer, ledger);

        // The arrival of the followed book stays, however much has happened since.
        let logged = self.arrival(node).and_then(|number| writer.logged(number));
        if let Some(arrival) = logged.or_else(|| self.forgotten_arrival(run, node))
            && !lines.iter().any(|line| line.id() == arrival.id())
        {
            lines.push(arrival);
        }

        sort::sort_by_key(&mut lines, |line| Reverse(line.at));
        lines
    }

    /// Returns the line of the newest event, and then those of the changes and of the events in focus, latest first.
    fn latest_lines(&self, writer: &Writer<'_>, ledger: &Ledger) -> Vec<Rc<LogLine>> {
        let unnoticed = ledger.unnoticed.iter().filter(|_| self.focus.has_unnoticed);
        let mut traffic = Vec::from_iter(
            ledger
                .traffic()
                .chain(writer.events_in_flight(ledger))
                .chain(unnoticed),
        );
        traffic.retain(|event| {
            !self.focus.is_news_quiet || !event.is_of_dissemination || self.focus.has(event)
        });
        sort::sort_by_key(&mut traffic, Event::order);
        traffic.dedup_by_key(|event| event.order());

        let latest_change = ledger.changes.iter().last().map(|change| change.order());
        let since_change = traffic.partition_point(|event| Some(event.order()) < latest_change);
        let newest = writer.lines(&traffic[since_change..]).next();
        let is_in_newest = |event: &Event| {
            newest
                .as_ref()
                .is_some_and(|line| match (line.is_outgoing, event.is_outgoing) {
                    (true, true) => line.messages.contains(&event.number),
                    (false, false) => line.number == event.number,
                    _ => false,
                })
        };

        let mut kept = traffic;
        kept.retain(|event| self.focus.has(event) && !is_in_newest(event));
        kept.extend(ledger.changes.iter());
        sort::sort_by_key(&mut kept, Event::order);
        Vec::from_iter(
            newest
                .into_iter()
                .chain(writer.lines(&kept))
                .take(LINES_MAX),
        )
    }

    /// Returns the real time for which a node's log stays as it is, after it has got the events since an instant, in milliseconds.
    pub(crate) fn reading_ms(&self, node: NodeId, since: Option<SimTime>) -> f64 {
        let new_count = self.ledger_of(node).map_or(0, |ledger| {
            let events = ledger.traffic().chain(ledger.changes.iter());
            events.filter(|event| Some(event.at) > since).count()
        });
        // A message in flight is in no ledger yet.
        (new_count.max(1) as f64 * EVENT_READING_MS).min(READING_MS_MAX)
    }
}

/// Gives each ledger the entries that it has not read yet: those of its node, and those about messages that its node has sent. One pass
/// over the journal serves all ledgers.
fn read_new_entries(journal: &Journal, ledgers: &mut [&mut Ledger]) {
    let Some(first_unread) = ledgers.iter().map(|ledger| ledger.read).min() else {
        return;
    };

    for number in first_unread.max(journal.dropped())..journal.length() {
        let Some(entry) = journal.get(number) else {
            continue;
        };
        let transit = entry.what.transit();
        for ledger in ledgers.iter_mut().filter(|ledger| ledger.read <= number) {
            if entry.node == ledger.node {
                ledger.add_own(number, entry, journal.note(number));
            }
            if let Some(transit) = transit
                && transit.from == Some(ledger.node)
            {
                ledger.add_sent(number, entry, transit);
            }
        }
    }

    for ledger in ledgers {
        ledger.read = journal.length();
    }
}

/// Puts the events of one node into words.
struct Writer<'a> {
    run: &'a Simulation,
    node: NodeId,
    /// The lines that the log had before. They are used again where they fit.
    known: &'a [Rc<LogLine>],
    /// The node's messages that are in flight.
    flights: Vec<&'a Flight>,
}

impl<'a> Writer<'a> {
    fn new(run: &'a Simulation, node: NodeId, known: &'a [Rc<LogLine>]) -> Self {
        let flights = run
            .network()
            .flights_unsorted()
            .filter(|flight| flight.from == Some(node))
            .collect();
        Self {
            run,
            node,
            known,
            flights,
        }
    }

    /// Returns an event for each message of the node that is in flight. The ledger lacks them, because a run logs no sending.
    fn events_in_flight(&self, ledger: &Ledger) -> Vec<Event> {
        let events = self.flights.iter().map(|flight| {
            let rumor = flight.packet.rumor();
            Event {
                first_round: rumor.and_then(|rumor| ledger.first_round(rumor)),
                is_of_dissemination: flight.packet.kind().is_of_dissemination(),
                ..Event::sent(&Transit::of(flight), None)
            }
        });
        events.collect()
    }

    /// Returns the lines, latest first, for events that are sorted oldest first. Messages that were sent at one instant may share a line.
    /// The iterator is lazy, so only the lines that are taken are put into words.
    fn lines(&self, events: &[Event]) -> impl Iterator<Item = Rc<LogLine>> {
        let groups = events.chunk_by(|a, b| a.is_outgoing && b.is_outgoing && a.at == b.at);
        groups.rev().flat_map(|group| {
            if group[0].is_outgoing {
                self.sent(group)
            } else {
                Vec::from_iter(self.logged(group[0].number))
            }
        })
    }

    /// Returns the line for the node's own entry with this number; `None` if it is not known, and the journal has dropped the entry.
    fn logged(&self, number: u64) -> Option<Rc<LogLine>> {
        if let Some(line) = self.known_line(|line| !line.is_outgoing && line.number == number) {
            return Some(line);
        }

        let entry = self.run.journal().get(number)?;
        Some(Rc::new(LogLine::logged(self.run, number, entry)))
    }

    /// Returns the lines for the messages that the node sent at one instant, one for each content.
    fn sent(&self, events: &[Event]) -> Vec<Rc<LogLine>> {
        let messages = events.iter().filter_map(|event| self.message_of(event));
        bursts(messages)
            .iter()
            .map(|burst| self.line_of_burst(burst))
            .collect()
    }

    /// Returns the message of an outgoing event, from the journal or from the network; `None` if its content is no longer known.
    fn message_of(&self, event: &Event) -> Option<Sent<'a>> {
        if let Some(number) = event.entry {
            return Sent::logged(self.run.journal(), number);
        }

        let flight = self
            .flights
            .iter()
            .copied()
            .find(|flight| flight.number == event.number)?;
        Some(Sent::in_flight(flight))
    }

    /// Returns the line for messages that the node sent together.
    fn line_of_burst(&self, burst: &Burst<'_>) -> Rc<LogLine> {
        let known = self.known_line(|line| {
            line.is_outgoing
                && line.number == burst.number
                && line.messages == burst.messages
                && line.fate == fate_of(burst)
        });
        known.unwrap_or_else(|| Rc::new(LogLine::sent(self.run, self.node, burst)))
    }

    fn known_line(&self, is_wanted: impl Fn(&LogLine) -> bool) -> Option<Rc<LogLine>> {
        self.known.iter().find(|line| is_wanted(line)).cloned()
    }
}
