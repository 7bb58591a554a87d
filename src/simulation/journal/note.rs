//! Notes on the arrivals in a full journal: what the log of a card needs beyond an entry. They are no part of the fingerprint.

use crate::message::{Kind, Packet, distinct_books};

/// A note on the arrival of a message.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Note {
    /// The packet, which not every entry has.
    Packet(Outline),
    /// The receiver's guess afterwards.
    Guess(f32),
    /// The packet has accused the receiver, which has objected with this incarnation.
    Objection(u32),
    /// The packet has changed the receiver's replica, but not its table. A set then has this many books.
    Merged(Option<u32>),
}

/// What the items of a packet are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Items {
    Books,
    Versions,
    Peers,
    Nodes,
}

/// A packet without its contents.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Outline {
    pub kind: Kind,
    /// `None` if it has no list.
    pub items: Option<Items>,
    pub count: u32,
}

impl Outline {
    pub(crate) fn of(packet: &Packet) -> Self {
        let (items, count) = match packet {
            Packet::Rumors(kind, all) if kind.carries_set() => {
                (Some(Items::Books), distinct_books(all).len())
            }
            Packet::Rumor(..) | Packet::Rumors(..) | Packet::Custom(..) => {
                (Some(Items::Books), packet.rumors().len())
            }
            Packet::Versions(_, all) => (Some(Items::Versions), all.len()),
            Packet::Peers(_, all) => (Some(Items::Peers), all.len()),
            Packet::Opinions(_, _, all) => (Some(Items::Nodes), all.len()),
            Packet::Mass(..) | Packet::Request(..) => (None, 0),
        };
        Self {
            kind: packet.kind(),
            items,
            count: u32::try_from(count).unwrap_or(u32::MAX),
        }
    }
}
