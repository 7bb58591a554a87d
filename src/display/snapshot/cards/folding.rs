//! The lines of the cards' logs. Between two changes, routine traffic is one line, and losses are another.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::rc::Rc;

use super::ledger::{Event, LINES_MAX, Ledger, Sending, Topic};
use super::log::{Fold, LogLine};
use super::sent::{Sent, bursts};
use crate::base::sort;
use crate::journal::Transit;
use crate::message::NodeId;
use crate::network::Flight;
use crate::simulation::Simulation;

/// What the room is about, and so the messages that no log folds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct LogFocus {
    /// The followed book, in its first round.
    pub book: Option<Topic>,
    /// The visitor has made that book the subject, so the room does not ask who is alive.
    pub is_about_book: bool,
    /// An exercise's own judge rules on the answers, so the cards do not.
    pub is_under_judge: bool,
    /// Those of the followed exchange.
    pub exchange: Vec<Sending>,
    /// All of them.
    pub is_everything: bool,
}

impl LogFocus {
    fn has(&self, event: &Event) -> bool {
        // The first sending of a node's own book always matters.
        let is_own_news = event.is_outgoing
            && event
                .first_round
                .zip(event.sending)
                .is_some_and(|((origin, _), (from, ..))| origin == from);

        self.is_everything
            || is_own_news
            || event.first_round.is_some() && event.first_round == self.book
            || event
                .sending
                .is_some_and(|sending| self.exchange.contains(&sending))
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
    /// Lets the ledgers of the nodes that are `due` read the new entries, and forgets those of nodes without `cards`.
    pub(super) fn catch_up(&mut self, run: &Simulation, cards: &[NodeId], due: &[NodeId]) {
        let journal = run.journal();
        // A seek passes through a checkpoint, whose journal is short, and gets the earlier entries back when it arrives.
        self.ledgers.retain(|ledger| {
            let is_whole = ledger.first_read <= journal.dropped();
            cards.contains(&ledger.node) && is_whole && ledger.read <= journal.length()
        });
        for &node in due {
            if !self.ledgers.iter().any(|ledger| ledger.node == node) {
                self.ledgers.push(Ledger::new(node, journal.dropped()));
            }
        }

        let mut readers: Vec<&mut Ledger> = self
            .ledgers
            .iter_mut()
            .filter(|ledger| due.contains(&ledger.node))
            .collect();
        let first = readers
            .iter()
            .map(|ledger| ledger.read)
            .min()
            .unwrap_or(u64::MAX);
        let numbers = first.max(journal.dropped())..journal.length();
        for (number, entry) in numbers.filter_map(|number| Some((number, journal.get(number)?))) {
            let transit = entry.what.transit();
            for ledger in readers.iter_mut().filter(|ledger| ledger.read <= number) {
                if entry.node == ledger.node {
                    ledger.add_own(number, entry, journal.note(number));
                }
                if let Some(transit) = transit.filter(|transit| transit.from == Some(ledger.node)) {
                    ledger.add_sent(number, entry, transit);
                }
            }
        }

        for ledger in readers {
            ledger.read = journal.length();
        }
    }

    /// Returns the number of the entry in which the followed book arrived at a node.
    pub(super) fn arrival(&self, node: NodeId) -> Option<u64> {
        let ledger = self.ledgers.iter().find(|ledger| ledger.node == node)?;
        ledger.arrival(self.focus.book?)
    }

    /// Returns the lines of a node's log, latest first. Those in `known` are not worded again.
    pub(super) fn lines(
        &self,
        run: &Simulation,
        node: NodeId,
        known: &[Rc<LogLine>],
    ) -> Vec<Rc<LogLine>> {
        let Some(ledger) = self.ledgers.iter().find(|ledger| ledger.node == node) else {
            return Vec::new();
        };
        let flights = run
            .network()
            .flights_unsorted()
            .filter(|flight| flight.from == Some(node));
        let writer = Writer {
            run,
            node,
            known,
            flights: flights.collect(),
        };
        let in_flight = writer.flights.iter().map(|flight| Event {
            first_round: flight
                .packet
                .rumor()
                .and_then(|rumor| ledger.first_round(rumor)),
            ..Event::sent(&Transit::of(flight), None)
        });
        let mut in_flight: Vec<Event> = in_flight.collect();

        let mut lines = Vec::new();
        let mut count = 0;
        for stretch in ledger.stretches.iter().rev() {
            let own_flights: Vec<Event> = in_flight
                .extract_if(.., |event| event.at >= stretch.start())
                .collect();
            let first_id = stretch.change.map_or(0, |change| 2 * (change.number + 1));

            // A block is a line, or an open fold with its lines.
            let mut blocks: Vec<Vec<Rc<LogLine>>> = Vec::new();
            for (id, traffic, mut events) in [
                (first_id + 1, &stretch.losses, Vec::new()),
                (first_id, &stretch.routine, own_flights),
            ] {
                events.extend(&traffic.latest);
                sort::sort_by_key(&mut events, Event::order);
                events.dedup_by_key(|event| event.order());

                let (shown, folded): (Vec<Event>, Vec<Event>) =
                    events.into_iter().partition(|event| self.focus.has(event));
                let is_open = self.unfolded.contains(&(node, id));
                blocks.extend(writer.fold(
                    &folded,
                    Fold {
                        id,
                        is_open,
                        count: folded.len() + traffic.earlier,
                        unlisted: 0,
                    },
                ));
                blocks.extend(writer.lines(&shown).map(|line| vec![line]));
            }
            sort::sort_by_key(&mut blocks, |block| {
                Reverse((block[0].at, block[0].is_outgoing))
            });
            blocks.extend(
                writer
                    .lines(stretch.change.as_slice())
                    .map(|line| vec![line]),
            );

            blocks.truncate(LINES_MAX - count);
            count += blocks.len();
            lines.extend(blocks.into_iter().flatten());
            if count == LINES_MAX {
                break;
            }
        }

        // The arrival of the followed book stays, however much has happened since.
        let is_listed = |number: &u64| {
            lines
                .iter()
                .any(|line| line.id() == LogLine::id_of_entry(*number))
        };
        if let Some(number) = self.arrival(node).filter(|number| !is_listed(number)) {
            lines.extend(writer.logged(number));
        }

        // The lines of an open fold go between the others.
        sort::sort_by_key(&mut lines, |line| Reverse(line.at));
        lines
    }
}

/// Puts the events of one node into words.
struct Writer<'a> {
    run: &'a Simulation,
    node: NodeId,
    known: &'a [Rc<LogLine>],
    flights: Vec<&'a Flight>,
}

impl Writer<'_> {
    /// Returns the line that stands for these events, followed by their own lines if the fold is open.
    fn fold(&self, events: &[Event], mut fold: Fold) -> Option<Vec<Rc<LogLine>>> {
        let mut lines: Vec<Rc<LogLine>> = self
            .lines(events)
            .take(if fold.is_open { LINES_MAX } else { 1 })
            .collect();
        let Some(latest) = lines.first().cloned() else {
            // The journal has dropped them.
            let known = self.known.iter().find(|line| {
                line.fold.is_some_and(|known| known.id == fold.id) && !events.is_empty()
            });
            return known.map(|line| vec![Rc::clone(line)]);
        };
        if fold.count <= latest.count() {
            return Some(lines);
        }

        fold.unlisted = fold
            .count
            .saturating_sub(lines.iter().map(|line| line.count()).sum());
        if !fold.is_open {
            lines.clear();
        }
        lines.insert(
            0,
            Rc::new(LogLine {
                fold: Some(fold),
                ..LogLine::clone(&latest)
            }),
        );
        Some(lines)
    }

    /// Returns the lines of events that are in order, latest first.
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

    fn logged(&self, number: u64) -> Option<Rc<LogLine>> {
        self.known_line(|line| !line.is_outgoing && line.number == number)
            .or_else(|| {
                Some(Rc::new(LogLine::logged(
                    self.run,
                    number,
                    self.run.journal().get(number)?,
                )))
            })
    }

    /// Returns the lines for what the node sent at one instant.
    fn sent(&self, events: &[Event]) -> Vec<Rc<LogLine>> {
        let messages = events.iter().filter_map(|event| match event.entry {
            Some(number) => Sent::logged(self.run.journal(), number),
            None => Some(Sent::in_flight(
                self.flights
                    .iter()
                    .find(|flight| flight.number == event.number)?,
            )),
        });
        let lines = bursts(messages).into_iter().map(|burst| {
            self.known_line(|line| {
                line.is_outgoing && line.number == burst.number && line.messages == burst.messages
            })
            .unwrap_or_else(|| Rc::new(LogLine::sent(self.run, self.node, &burst)))
        });
        lines.collect()
    }

    fn known_line(&self, is_wanted: impl Fn(&LogLine) -> bool) -> Option<Rc<LogLine>> {
        let line = self.known.iter().find(|line| is_wanted(line))?;
        Some(match line.fold {
            None => Rc::clone(line),
            Some(_) => Rc::new(LogLine {
                fold: None,
                ..LogLine::clone(line)
            }),
        })
    }
}
