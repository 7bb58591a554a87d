//! The latest messages that some nodes have sent.
//!
//! A run logs no sending, which keeps it fast. But every message is either in flight or in the log of its receiver.

use crate::base::sort;
use crate::base::time::SimTime;
use crate::journal::loss::Loss;
use crate::journal::note::{Note, Outline};
use crate::journal::{Entry, EventKind, Transit};
use crate::message::{Message, NodeId, Packet};
use crate::simulation::Simulation;

/// The most entries in the log of a card, and the most lines about what it sent.
pub(super) const ENTRIES_MAX: usize = 40;
/// The entries that are searched for each node of the room, and the most in all.
const SEARCHED_PER_NODE: usize = 3 * ENTRIES_MAX;
const SEARCHED_MAX: usize = 20_000;
/// Added to the number of a message in flight, which has no entry yet.
const IN_FLIGHT: u64 = 1 << 60;

/// What is known of the content of a message.
#[derive(Clone, Copy, Debug)]
pub(super) enum Content<'a> {
    Packet(&'a Packet),
    /// The log has only its outline, and a rumor that was in it.
    Outline(Outline, Option<&'a Message>),
}

impl<'a> Content<'a> {
    /// Returns what messages have in common if a line of the log can stand for them all.
    fn key(self) -> (Outline, Option<(NodeId, u64)>) {
        let (outline, rumor) = match self {
            Self::Packet(packet) => (Outline::of(packet), packet.rumors().first()),
            Self::Outline(outline, rumor) => (outline, rumor),
        };
        match rumor.filter(|_| outline.count == 1) {
            Some(rumor) => (outline, Some((rumor.origin, rumor.version))),
            None => (outline, None),
        }
    }

    /// Returns the content of the message in an entry.
    fn of(entry: &'a Entry, note: Option<Note>) -> Option<Self> {
        match (&entry.what, note) {
            (EventKind::Heard { message, .. }, Some(Note::Packet(outline))) => {
                Some(Self::Outline(outline, Some(message)))
            }
            (EventKind::Read(_, packet) | EventKind::Unread(_, packet), _) => {
                Some(Self::Packet(packet))
            }
            (_, Some(Note::Packet(outline))) => Some(Self::Outline(outline, None)),
            (what, _) => what.undelivered().map(|(_, packet)| Self::Packet(packet)),
        }
    }
}

/// One message.
struct Sent<'a> {
    /// The number of the entry with which it ended; `None` while it is in flight.
    entry: Option<u64>,
    transit: Transit,
    content: Content<'a>,
    loss: Option<Loss>,
}

/// Messages of the same content that a node sent at one instant.
#[derive(Debug)]
pub(super) struct Burst<'a> {
    /// The entry with which the first ended, or else a number that no entry has.
    pub number: u64,
    pub at: SimTime,
    pub content: Content<'a>,
    pub to: Vec<NodeId>,
    /// The number of the message to each receiver.
    pub messages: Vec<u64>,
    /// The fates of those that were not delivered, and never will be.
    pub losses: Vec<Loss>,
}

/// Returns the latest bursts of each of these nodes, latest first.
pub(super) fn latest<'a>(run: &'a Simulation, nodes: &[NodeId]) -> Vec<Vec<Burst<'a>>> {
    if nodes.is_empty() {
        return Vec::new();
    }
    let mut sent: Vec<Vec<Sent<'a>>> = nodes.iter().map(|_| Vec::new()).collect();
    let place = |from: Option<NodeId>| nodes.iter().position(|node| Some(*node) == from);
    for flight in run.network().flights_unsorted() {
        if let Some(place) = place(flight.from) {
            sent[place].push(Sent {
                entry: None,
                transit: Transit::of(flight),
                content: Content::Packet(&flight.packet),
                loss: None,
            });
        }
    }
    let journal = run.journal();
    for (number, entry) in journal
        .latest_first()
        .take(SEARCHED_MAX.min(SEARCHED_PER_NODE * run.members().len()))
    {
        if let Some(&transit) = entry.what.transit()
            && let Some(place) = place(transit.from)
            && let Some(content) = Content::of(entry, journal.note(number))
        {
            sent[place].push(Sent {
                entry: Some(number),
                transit,
                content,
                loss: entry.what.loss(),
            });
        }
    }
    sent.into_iter().map(bursts).collect()
}

/// Groups the messages of one node.
fn bursts(mut sent: Vec<Sent<'_>>) -> Vec<Burst<'_>> {
    sort::sort_by_key(&mut sent, |sent| {
        (sent.transit.sent_at, sent.transit.number)
    });
    let instants = sent.chunk_by(|a, b| a.transit.sent_at == b.transit.sent_at);
    let mut bursts: Vec<Burst<'_>> = Vec::new();
    for instant in instants.rev().take(ENTRIES_MAX) {
        let first = bursts.len();
        for Sent {
            entry,
            transit,
            content,
            loss,
        } in instant
        {
            let same = bursts[first..]
                .iter()
                .position(|burst| burst.content.key() == content.key());
            let place = same.map_or(bursts.len(), |place| first + place);
            if same.is_none() {
                bursts.push(Burst {
                    number: entry.unwrap_or(IN_FLIGHT + transit.number),
                    at: transit.sent_at,
                    content: *content,
                    to: Vec::new(),
                    messages: Vec::new(),
                    losses: Vec::new(),
                });
            }
            // A message has an entry for each piece of news in it, and the network may have copied it.
            let burst = &mut bursts[place];
            if !burst.to.contains(&transit.to) {
                burst.to.push(transit.to);
                burst.messages.push(transit.number);
                burst.losses.extend(*loss);
            }
        }
        bursts[first..].reverse();
    }
    bursts
}
