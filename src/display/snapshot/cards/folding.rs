//! The lines of the cards' logs. Between two changes, routine traffic is one line, and losses are another.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::rc::Rc;

use super::ledger::{Event, LINES_MAX, Ledger, Sending, Stretch, Topic, Traffic};
use super::log::{Fold, LogLine};
use super::sent::{Burst, Sent, bursts};
use crate::base::sort;
use crate::journal::{Journal, Transit};
use crate::message::{BookId, NodeId};
use crate::network::Flight;
use crate::simulation::Simulation;

/// Lines that count as one towards the length of a log: a single line, or an open fold with its lines. It is never empty.
type Block = Vec<Rc<LogLine>>;

/// What the room is about, and so the messages that no log folds.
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
    /// No message is folded.
    pub is_everything: bool,
}

impl LogFocus {
    /// Returns whether an event is in focus, and so gets a line of its own instead of being folded.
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
pub(in crate::display::snapshot) struct Logs {
    ledgers: Vec<Ledger>,
    pub(super) focus: LogFocus,
    /// The folds that the user has opened, each by its node and its id.
    pub(super) unfolded: BTreeSet<(NodeId, u64)>,
}

impl Logs {
    /// Lets the ledgers of the nodes that are `due` read the new entries, and forgets those of nodes without `cards`. A
    /// ledger that no longer fits the journal, as after a seek, is begun anew.
    pub(super) fn catch_up(&mut self, run: &Simulation, cards: &[NodeId], due: &[NodeId]) {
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
    pub(super) fn arrival_line(&self, node: NodeId, lines: &[Rc<LogLine>]) -> Option<u64> {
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
    pub(super) fn lines(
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

        // Sorted by time, the lines of an open fold go between the other lines.
        sort::sort_by_key(&mut lines, |line| Reverse(line.at));
        lines
    }

    /// Returns the lines of the latest [`LINES_MAX`] blocks of a ledger, going back stretch by stretch.
    fn latest_lines(&self, writer: &Writer<'_>, ledger: &Ledger) -> Vec<Rc<LogLine>> {
        let mut in_flight = writer.events_in_flight(ledger);
        let mut lines = Vec::new();
        let mut block_count = 0;

        for stretch in ledger.stretches.iter().rev() {
            // The later stretches have taken their messages already.
            let sent_in_stretch: Vec<Event> = in_flight
                .extract_if(.., |event| event.at >= stretch.start())
                .collect();

            let mut blocks = self.blocks_of_stretch(writer, stretch, sent_in_stretch);
            blocks.truncate(LINES_MAX - block_count);
            block_count += blocks.len();
            lines.extend(blocks.into_iter().flatten());
            if block_count == LINES_MAX {
                break;
            }
        }
        lines
    }

    /// Returns the blocks of a stretch, latest first: its losses and its routine, and last the change that began it. The messages that
    /// are still `in_flight` count as routine.
    fn blocks_of_stretch(
        &self,
        writer: &Writer<'_>,
        stretch: &Stretch,
        in_flight: Vec<Event>,
    ) -> Vec<Block> {
        let ids = FoldIds::of(stretch);
        let mut blocks = Vec::new();
        self.add_traffic(&mut blocks, writer, ids.losses, &stretch.losses, Vec::new());
        self.add_traffic(
            &mut blocks,
            writer,
            ids.routine,
            &stretch.routine,
            in_flight,
        );

        // At one instant a node first receives, and then sends. The sort is stable, so in a tie the losses stay above the routine.
        sort::sort_by_key(&mut blocks, |block| {
            Reverse((block[0].at, block[0].is_outgoing))
        });

        let change = writer.lines(stretch.change.as_slice());
        blocks.extend(change.map(|line| vec![line]));
        blocks
    }

    /// Adds the blocks for one kind of traffic and the messages `in_flight`: a line for each event in focus, and one fold for the others.
    fn add_traffic(
        &self,
        blocks: &mut Vec<Block>,
        writer: &Writer<'_>,
        fold_id: u64,
        traffic: &Traffic,
        in_flight: Vec<Event>,
    ) {
        let mut events = in_flight;
        events.extend(&traffic.latest);
        sort::sort_by_key(&mut events, Event::order);
        events.dedup_by_key(|event| event.order());

        let (in_focus, folded): (Vec<Event>, Vec<Event>) =
            events.into_iter().partition(|event| self.focus.has(event));
        let fold = Fold {
            id: fold_id,
            is_open: self.unfolded.contains(&(writer.node, fold_id)),
            count: folded.len() + traffic.earlier,
            unlisted: 0,
        };
        blocks.extend(writer.fold(&folded, fold));
        blocks.extend(writer.lines(&in_focus).map(|line| vec![line]));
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

/// The ids of the two folds of a stretch.
///
/// They come from the number of the entry that began the stretch, because that stays the same while messages are added and older
/// stretches are dropped. So a fold that the user has opened stays open. [`LogLine::id`] keeps them apart from the ids of other lines.
struct FoldIds {
    routine: u64,
    losses: u64,
}

impl FoldIds {
    /// Returns the ids for a stretch: 0 and 1 if it has no change, 2 and 3 if its change is entry 0, 4 and 5 for entry 1, and so on.
    fn of(stretch: &Stretch) -> Self {
        let pair = stretch.change.map_or(0, |change| change.number + 1);
        Self {
            routine: 2 * pair,
            losses: 2 * pair + 1,
        }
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
                ..Event::sent(&Transit::of(flight), None)
            }
        });
        events.collect()
    }

    /// Returns the line that stands for these events, followed by their own lines if the fold is open. If one ordinary line tells of
    /// them all, that is returned instead. Returns `None` if there is nothing to show.
    fn fold(&self, events: &[Event], mut fold: Fold) -> Option<Block> {
        if events.is_empty() {
            return None;
        }

        let line_count = if fold.is_open { LINES_MAX } else { 1 };
        let mut lines: Block = self.lines(events).take(line_count).collect();
        let Some(latest) = lines.first() else {
            // The journal has dropped the entries, so the fold stays as it was last worded.
            return Some(vec![self.known_fold(fold.id)?]);
        };
        if fold.count <= latest.count() {
            return Some(lines);
        }

        let listed: usize = lines.iter().map(|line| line.count()).sum();
        fold.unlisted = fold.count.saturating_sub(listed);
        let heading = Rc::new(LogLine {
            fold: Some(fold),
            ..LogLine::clone(latest)
        });
        if !fold.is_open {
            lines.clear();
        }
        lines.insert(0, heading);
        Some(lines)
    }

    /// Returns the lines, latest first, for events that are sorted oldest first. Messages that were sent at one instant may share a line.
    /// The iterator is lazy, so a closed fold words only its latest events.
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
            line.is_outgoing && line.number == burst.number && line.messages == burst.messages
        });
        known.unwrap_or_else(|| Rc::new(LogLine::sent(self.run, self.node, burst)))
    }

    /// Returns the first known line that `is_wanted`, as an ordinary line. A fold will do, because it has the words of its latest line.
    fn known_line(&self, is_wanted: impl Fn(&LogLine) -> bool) -> Option<Rc<LogLine>> {
        let line = self.known.iter().find(|line| is_wanted(line))?;
        if line.fold.is_none() {
            return Some(Rc::clone(line));
        }

        Some(Rc::new(LogLine {
            fold: None,
            ..LogLine::clone(line)
        }))
    }

    /// Returns the known line of the fold with this id.
    fn known_fold(&self, id: u64) -> Option<Rc<LogLine>> {
        self.known
            .iter()
            .find(|line| line.fold.is_some_and(|fold| fold.id == id))
            .cloned()
    }
}
