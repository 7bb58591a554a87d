//! The messages that a node has sent at one instant, grouped by their content.

use crate::base::time::SimTime;
use crate::message::{Message, NodeId, Opinion, Packet};
use crate::network::Flight;
use crate::simulation::journal::loss::Loss;
use crate::simulation::journal::note::{Note, Outline};
use crate::simulation::journal::{Entry, EventKind, Journal, Transit};

/// Added to the number of a message in flight, which has no entry yet. No journal is that long, so the sum is no entry's number.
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
    fn key(self) -> (Outline, Option<(NodeId, u64)>, &'a [Opinion]) {
        let named = match self {
            Self::Packet(packet) if packet.kind().carries_set() => packet.opinions(),
            _ => &[],
        };
        let (outline, rumor) = match self {
            Self::Packet(packet) => (Outline::of(packet), packet.rumors().first()),
            Self::Outline(outline, rumor) => (outline, rumor),
        };
        match rumor {
            Some(rumor) if outline.count == 1 => {
                (outline, Some((rumor.origin, rumor.version)), named)
            }
            _ => (outline, None, named),
        }
    }

    /// Returns the content of the message in an entry; `None` if neither the entry nor its note has it.
    fn of(entry: &'a Entry, note: Option<Note>) -> Option<Self> {
        match (&entry.what, note) {
            (EventKind::Heard { message, .. }, Some(Note::Packet(outline))) => {
                Some(Self::Outline(outline, Some(message)))
            }
            (
                EventKind::Read(_, packet)
                | EventKind::Unread(_, packet)
                | EventKind::Waits(_, packet)
                | EventKind::StandsInLine(_, packet),
                _,
            ) => Some(Self::Packet(packet)),
            (_, Some(Note::Packet(outline))) => Some(Self::Outline(outline, None)),
            (kind, _) => kind.undelivered().map(|(_, packet)| Self::Packet(packet)),
        }
    }
}

/// One message that a node has sent.
pub(super) struct Sent<'a> {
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

impl<'a> Sent<'a> {
    /// Returns a message that is still in flight.
    pub(super) fn in_flight(flight: &'a Flight) -> Self {
        Self {
            entry: None,
            transit: Transit::of(flight),
            content: Content::Packet(&flight.packet),
            loss: None,
        }
    }

    /// Returns the message that an entry is about; `None` if the journal has dropped the entry, or it tells of no message's content.
    pub(super) fn logged(journal: &'a Journal, number: u64) -> Option<Self> {
        let entry = journal.get(number)?;
        Some(Self {
            entry: Some(number),
            transit: *entry.what.transit()?,
            content: Content::of(entry, journal.note(number))?,
            loss: entry.what.loss(),
        })
    }
}

impl<'a> Burst<'a> {
    /// Returns a burst of one message.
    fn of(first: Sent<'a>) -> Self {
        Self {
            number: first.entry.unwrap_or(IN_FLIGHT + first.transit.number),
            at: first.transit.sent_at,
            content: first.content,
            to: vec![first.transit.to],
            messages: vec![first.transit.number],
            losses: Vec::from_iter(first.loss),
        }
    }

    /// Adds a message of the same content. A receiver counts only once, although the network may have copied its message.
    fn add(&mut self, message: Sent<'_>) {
        if !self.to.contains(&message.transit.to) {
            self.to.push(message.transit.to);
            self.messages.push(message.transit.number);
            self.losses.extend(message.loss);
        }
    }
}

/// Groups the messages of one instant by their content, and returns the groups latest first.
pub(super) fn bursts<'a>(messages: impl Iterator<Item = Sent<'a>>) -> Vec<Burst<'a>> {
    let mut bursts: Vec<Burst<'a>> = Vec::new();
    for message in messages {
        let same_content = bursts
            .iter()
            .position(|burst| burst.content.key() == message.content.key());
        match same_content {
            Some(index) => bursts[index].add(message),
            None => bursts.push(Burst::of(message)),
        }
    }
    bursts.reverse();
    bursts
}
