//! One piece of news, read from the nodes' tables: who has heard it, and from whom.
//!
//! News is an origin and a version, not a message id: most protocols send the same news under many ids.

use std::rc::Rc;

use serde::{Deserialize, Serialize};

use crate::base::time::{SimTime, Span};
use crate::command::{Command, Target};
use crate::message::{BookId, Message, NodeId, Packet};
use crate::node::Source;
use crate::simulation::{BookCost, NodeEntry, Simulation, Status};

/// One version of a node's favourite.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub(crate) struct News {
    pub origin: NodeId,
    pub version: u64,
    pub book: BookId,
}

impl News {
    /// Returns the current favourite of a node in the room.
    pub(crate) fn newest(run: &Simulation, origin: NodeId) -> Option<Self> {
        let node = &run.members().get(origin)?.node;
        Some(Self {
            origin,
            version: node.version(),
            book: node.favourite(),
        })
    }

    /// Returns the row about `origin` in the table of `holder`, or the news that the row still waits for.
    pub(crate) fn in_table(run: &Simulation, holder: NodeId, origin: NodeId) -> Option<Self> {
        let newest = Self::newest(run, origin)?;
        let row = run.members().get(holder)?.node.books().get(origin);
        let other = row.filter(|row| !row.is(newest.version, newest.book));
        Some(other.map_or(newest, |row| Self {
            origin,
            version: row.version,
            book: row.book,
        }))
    }

    /// Returns the news in a packet that has a single rumor.
    pub(crate) fn in_packet(packet: &Packet) -> Option<Self> {
        packet.rumor().map(Self::in_message)
    }

    pub(crate) fn in_message(message: &Message) -> Self {
        Self {
            origin: message.origin,
            version: message.version,
            book: message.book,
        }
    }

    /// Returns the current favourite of the one node whose favourite a command has changed.
    pub(crate) fn changed_by(run: &Simulation, command: &Command) -> Option<Self> {
        match command {
            Command::Book {
                target: Target::Node(node),
                ..
            }
            | Command::Delete(Target::Node(node)) => Self::newest(run, run.meant(node)?),
            _ => None,
        }
    }

    /// Returns the latest favourite that a command has changed.
    pub(crate) fn last_changed(run: &Simulation) -> Option<Self> {
        let mut commands = run.commands().iter().rev();
        commands.find_map(|given| Self::changed_by(run, &given.command))
    }

    /// Returns whether it is its origin's current favourite.
    pub(crate) fn is_newest(self, run: &Simulation) -> bool {
        Self::newest(run, self.origin) == Some(self)
    }

    /// Returns whether a packet carries it.
    pub(crate) fn is_in(self, packet: &Packet) -> bool {
        let mut rumors = packet.rumors().iter();
        rumors.any(|it| Self::in_message(it) == self)
    }

    /// Returns whether a message that carries it is in flight.
    pub(crate) fn is_in_flight(self, run: &Simulation) -> bool {
        let mut flights = run.network().flights_unsorted();
        flights.any(|flight| self.is_in(&flight.packet))
    }

    /// Returns the time until the next round of its origin; `None` if it is on its way, or no round will come.
    pub(crate) fn wait(self, run: &Simulation) -> Option<Span> {
        let origin = run.members().get(self.origin)?;
        if origin.status != Status::Up || self.is_in_flight(run) {
            return None;
        }
        let mut timers = run.timers_of(self.origin);
        let (at, _) = timers.find(|(_, timer)| **timer == origin.node.round_timer())?;
        Some(at.since(run.now()))
    }

    /// Returns its cost until the last node had heard it, or so far; `None` if it is outdated, or if its messages cannot be counted.
    pub(crate) fn cost(self, run: &Simulation, have_all_heard: bool) -> Option<BookCost> {
        let cost = run.book_cost(self.origin, self.version, have_all_heard);
        cost.filter(|_| run.counts_book(self.origin, self.book))
    }

    /// Returns the number of messages that have carried it; `None` if it is outdated, or if they cannot be counted.
    pub(crate) fn messages(self, run: &Simulation) -> Option<u64> {
        Some(self.cost(run, false)?.copies)
    }

    /// Returns the time at which it left its origin; `None` if it has not, or is outdated.
    pub(crate) fn first_sent_at(self, run: &Simulation) -> Option<SimTime> {
        run.book_first_sent_at(self.origin, self.version)
    }
}

/// How a node has heard the news.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Hearing {
    /// The index of the node that told it; `None` for the origin, a message by hand, or a teller that has left.
    pub teller: Option<usize>,
    pub at: SimTime,
    pub hops: u32,
}

/// The nodes that have the news in their tables.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Audience {
    pub news: News,
    pub title: Rc<str>,
    /// The index of the origin.
    pub origin: usize,
    /// For each node, in order of creation; `None` if it lacks the news.
    pub hearings: Vec<Option<Hearing>>,
    /// The number of nodes that have it and are not dead.
    pub heard: usize,
    /// The number of nodes that are not dead.
    pub alive: usize,
}

impl Audience {
    /// Reads all tables; `None` if the origin is not in the room.
    pub(crate) fn of(run: &Simulation, news: News) -> Option<Self> {
        let members = run.members();
        let hearing = |(id, member): (NodeId, &NodeEntry)| {
            if id == news.origin {
                let at = member.node.picked_at();
                return news.is_newest(run).then_some(Hearing {
                    teller: None,
                    at,
                    hops: 0,
                });
            }
            let row = member.node.books().get(news.origin)?;
            let teller = match row.source {
                Source::Node(teller) => members.place(teller),
                Source::Hand => None,
            };
            row.is(news.version, news.book).then_some(Hearing {
                teller,
                at: row.heard_at,
                hops: row.hops,
            })
        };
        let hearings: Vec<_> = members.iter().map(hearing).collect();
        let all = members.values().zip(&hearings);
        let alive = all.filter(|(member, _)| member.status != Status::Dead);
        let (alive, heard) = alive.fold((0, 0), |(alive, heard), (_, hearing)| {
            (alive + 1, heard + usize::from(hearing.is_some()))
        });
        Some(Self {
            news,
            title: Rc::clone(run.directory().title(news.book)),
            origin: members.place(news.origin)?,
            hearings,
            heard,
            alive,
        })
    }

    /// Returns whether the node at an index has heard.
    pub(crate) fn has(&self, at: usize) -> bool {
        self.hearings.get(at).is_some_and(Option::is_some)
    }

    /// Returns whether every node that is not dead has heard.
    pub(crate) fn is_complete(&self) -> bool {
        self.heard == self.alive
    }

    /// Returns the indexes of those who have heard, each with its hearing.
    pub(crate) fn hearers(&self) -> impl Iterator<Item = (usize, Hearing)> {
        let all = self.hearings.iter().enumerate();
        all.filter_map(|(at, hearing)| Some((at, (*hearing)?)))
    }

    /// Returns the ways that the news took, as indexes of teller and hearer.
    pub(crate) fn ways(&self) -> impl Iterator<Item = (usize, usize)> {
        self.hearers()
            .filter_map(|(at, hearing)| Some((hearing.teller?, at)))
    }

    /// Returns the time at which the last node has heard.
    pub(crate) fn last_heard_at(&self) -> SimTime {
        let times = self.hearers().map(|(_, hearing)| hearing.at);
        times.max().unwrap_or(SimTime::ZERO)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::played;

    const LINE: &str =
        "set gossip 1s\nset peers 0\nlatency 100ms\nset topology line\nnew 5\nrun 5s";

    fn audience(run: &Simulation) -> Audience {
        Audience::of(run, News::last_changed(run).expect("a change")).expect("its origin")
    }

    #[test]
    fn the_ways_of_news_are_read_from_the_tables() {
        let run = played(&format!("{LINE}\nfreeze 8004\nbook 8002 Solaris\nrun 5s"));
        let audience = audience(&run);
        assert_eq!(audience.ways().collect::<Vec<_>>(), [(1, 0), (1, 2)]);
        assert_eq!(
            (&*audience.title, audience.heard, audience.alive),
            ("Solaris", 3, 5)
        );
    }

    #[test]
    fn a_row_that_is_behind_is_other_news() {
        let run = played(&format!("{LINE}\nfreeze 8005\nbook 8001 Solaris\nrun 5s"));
        let old = News::in_table(&run, NodeId(8005), NodeId(8001)).expect("a row");
        assert_eq!((old.version, old.is_newest(&run)), (1, false));
        assert_eq!(Audience::of(&run, old).expect("its origin").heard, 1);
    }
}
