//! The part of each journal entry that enters the fingerprint. Recordings depend on these numbers: only add new ones.

use crate::base::rng::{Fingerprint, mix};
use crate::base::time::SimTime;
use crate::journal::{Done, Touch, What};
use crate::message::{Message, NodeId, Packet};
use crate::node::{Onward, Verdict};
use crate::protocol::Grounds;

/// Adds an entry to the fingerprint: its time, node and kind, and the numbers that distinguish it from similar entries.
pub(super) fn fingerprint_entry(
    fingerprint: &mut Fingerprint,
    at: SimTime,
    id: NodeId,
    what: &What,
) {
    let (kind, a, b) = match what {
        What::Heard {
            transit,
            message,
            verdict,
            onward,
            ..
        } => {
            return fingerprint_heard(
                fingerprint,
                (at, id),
                transit.number,
                message,
                *verdict,
                onward,
            );
        }
        What::Gossiped { message, to } => (2, message.version, to.len() as u64),
        What::Asked { introducer } => (3, u64::from(introducer.0), 0),
        What::Answered {
            transit,
            peers,
            books,
        } => (
            4,
            transit.number,
            u64::from(*peers) << 32 | u64::from(*books),
        ),
        What::Introduced { transit, learned } => (5, transit.number, learned.len() as u64),
        What::Picked { book, version } => (6, u64::from(book.0), *version),
        What::Linked(peer) => (7, u64::from(peer.0), 0),
        What::Unlinked(peer) => (8, u64::from(peer.0), 0),
        What::Waits(transit, _) => (9, transit.number, 0),
        What::Lost(transit, _) => (10, transit.number, 0),
        What::Dead(transit, _) => (11, transit.number, 0),
        What::Dropped(transit, _) => (12, transit.number, 0),
        What::Created => (13, 0, 0),
        What::Killed { waiting } => (14, u64::from(*waiting), 0),
        What::Left { waiting, was_up } => (21, u64::from(*waiting), u64::from(*was_up)),
        What::Restarted { memory } => (15, *memory as u64, 0),
        What::Frozen => (16, 0, 0),
        What::Thawed { waiting } => (17, u64::from(*waiting), 0),
        What::Cut(transit, _) => (18, transit.number, 0),
        What::Duplicated { transit, of, .. } => (19, transit.number, *of),
        What::Crowded(transit, _) => (30, transit.number, 0),
        What::Touched(transit, said, touch) => {
            let (how, more) = match touch {
                Touch::Dropped => (0, 0),
                Touch::Delivered => (1, 0),
                Touch::Delayed(span) => (2, span.as_micros()),
                Touch::Held => (3, 0),
                Touch::Released => (4, 0),
                Touch::Redirected(before) => (5, u64::from(before.0)),
                Touch::Edited(_) => (6, fingerprint_rumors(said)),
                Touch::Swapped(other) => (7, *other),
            };
            (20, transit.number << 3 | how, more)
        }
        What::StandsInLine(transit, _) => (41, transit.number, 0),
        What::Read(transit, _) => (50, transit.number, 0),
        What::Unread(transit, _) => (51, transit.number, 0),
        What::Stopped(message) => (52, u64::from(message.origin.0), message.version),
        What::Believes { about, is, because } => {
            let by = match because {
                Grounds::Given => 0,
                Grounds::Word => 1,
                Grounds::Silence => 2,
                Grounds::Told(by) => u64::from(by.0) << 2 | 3,
            };
            (53, u64::from(about.0) << 2 | *is as u64, by)
        }
        What::Noted { text, place } => {
            let hash = text.bytes().fold(0, |sum, byte| mix(sum ^ u64::from(byte)));
            let line = place.map_or(0, |place| place.line as u64);
            (54, hash, line)
        }
        What::Scheduled(deed) => {
            let how = match deed.how {
                Done::Done => 0,
                Done::Undone => 1,
                Done::Refused(_) => 2,
            };
            (40, u64::from(deed.schedule) << 2 | how, 0)
        }
        // The command was added to the fingerprint when it was recorded.
        What::Commanded(_) => return,
    };
    add(fingerprint, (at, id), kind, a, b);
}

/// Adds the arrival of a rumor, the most frequent event, without the need for its entry.
#[inline(always)]
pub(super) fn fingerprint_heard(
    fingerprint: &mut Fingerprint,
    place: (SimTime, NodeId),
    number: u64,
    message: &Message,
    verdict: Verdict,
    onward: &Onward,
) {
    let verdict = match verdict {
        Verdict::New { .. } => 0,
        Verdict::Stale { .. } => 1,
        Verdict::Duplicate => 2,
        Verdict::Forged { .. } => 3,
    };
    let to = match onward {
        Onward::Forwarded(to) => to.len() as u64,
        Onward::Expired | Onward::NobodyElse | Onward::Kept => 0,
    };
    fingerprint.add(message.key());
    let facts = u64::from(message.book.0) << 32 | u64::from(message.ttl) << 2 | verdict;
    add(
        fingerprint,
        place,
        1,
        number << 16 | to,
        message.version << 32 ^ facts,
    );
}

#[inline(always)]
fn add(fingerprint: &mut Fingerprint, (at, id): (SimTime, NodeId), kind: u64, a: u64, b: u64) {
    fingerprint.add(at.as_micros());
    fingerprint.add(u64::from(id.0) << 8 | kind);
    fingerprint.add(a);
    fingerprint.add(b);
}

/// Returns a hash of the content of an edited message.
pub(super) fn fingerprint_rumors(said: &Packet) -> u64 {
    let words = said.rumors().iter().flat_map(|message| {
        let (high, low) = message.uuid.as_u64_pair();
        let who = u64::from(message.origin.0) << 32 | u64::from(message.book.0);
        [high, low, message.version, who, u64::from(message.ttl)]
    });
    words.fold(0, |sum, word| mix(sum ^ word))
}
