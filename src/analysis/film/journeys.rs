//! The messages of a film, by what they did for its book. Answers are left out: they only retrace a line.

use std::collections::BTreeMap;

use crate::analysis::book_trace::{BookTrace, Fate};
use crate::base::sort;
use crate::base::time::SimTime;
use crate::protocol::{PacketMark, kind};
use crate::simulation::Simulation;
use crate::simulation::journal::{Entry, Transit};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// It brought the book to a node that did not have it.
    News,
    /// It brought the book to a node that had it.
    Repeat,
    /// It did not have the book.
    Call,
    Lost,
}

/// A message between two nodes, which are given by index.
#[derive(Clone, Copy, Debug)]
pub(super) struct Journey {
    pub from: usize,
    pub to: usize,
    pub sent_at: SimTime,
    pub ended_at: SimTime,
    pub kind: Kind,
}

impl Journey {
    fn of(run: &Simulation, transit: &Transit, kind: Kind) -> Option<Self> {
        Some(Self {
            from: run.members().place(transit.from?)?,
            to: run.members().place(transit.to)?,
            sent_at: transit.sent_at,
            ended_at: transit.arrives_at,
            kind,
        })
    }
}

/// Returns the messages since a book was picked, in the order of their ends.
pub(super) fn of_book(run: &Simulation, trace: &BookTrace) -> Vec<Journey> {
    let began_at = trace.began_at().unwrap_or_default();
    let mut by_number = BTreeMap::new();
    for (transit, mark) in run
        .journal()
        .entries()
        .filter_map(delivered)
        .filter(|(it, _)| it.sent_at >= began_at)
    {
        // The log omits the known rows of a table that brought other news.
        let had_book = transit
            .from
            .is_some_and(|from| trace.nodes[&from].had_book_at(transit.sent_at));
        let kind = if had_book && mark == PacketMark::News {
            Kind::Repeat
        } else {
            Kind::Call
        };
        by_number.insert(transit.number, Journey::of(run, transit, kind));
    }
    for carrier in &trace.carriers {
        let kind = match carrier.fate {
            Fate::News => Kind::News,
            Fate::NoNews => Kind::Repeat,
            Fate::Lost(_) => Kind::Lost,
        };
        by_number.insert(
            carrier.transit.number,
            Journey::of(run, &carrier.transit, kind),
        );
    }

    let mut journeys = Vec::from_iter(by_number.into_values().flatten());
    sort::sort_by_key(&mut journeys, |journey| journey.ended_at);
    journeys
}

/// Returns the questions of a run, such as its pings.
pub(super) fn calls(run: &Simulation) -> impl Iterator<Item = Journey> {
    run.journal().entries().filter_map(|entry| {
        let (transit, kind) = match entry.what.undelivered() {
            Some((transit, packet)) if kind(packet.kind()).mark == PacketMark::Question => {
                (transit, Kind::Lost)
            }
            _ => (
                delivered(entry)
                    .filter(|(_, mark)| *mark == PacketMark::Question)?
                    .0,
                Kind::Call,
            ),
        };
        Journey::of(run, transit, kind)
    })
}

fn delivered(entry: &Entry) -> Option<(&Transit, PacketMark)> {
    let transit = entry.what.arrival()?;
    let mark = kind(entry.what.said()?.kind()).mark;
    (mark != PacketMark::Answer).then_some((transit, mark))
}
