//! The part of each journal entry that enters the fingerprint. Recordings depend on these numbers: only add new ones.

use crate::base::rng::{Fingerprint, mix};
use crate::base::time::SimTime;
use crate::journal::{EventKind, Intervention, ScheduleResult};
use crate::message::{Message, NodeId, Packet};
use crate::node::{Forwarding, Verdict};
use crate::protocol::Reason;

/// Adds an entry to the fingerprint: its time, node and kind, and the numbers that distinguish it from similar entries.
pub(super) fn fingerprint_entry(
    fingerprint: &mut Fingerprint,
    at: SimTime,
    id: NodeId,
    what: &EventKind,
) {
    let (kind, a, b) = match what {
        EventKind::Heard {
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
        EventKind::Gossiped { message, to } => (2, message.version, to.len() as u64),
        EventKind::Asked { introducer } => (3, u64::from(introducer.0), 0),
        EventKind::Answered {
            transit,
            peers,
            books,
        } => (
            4,
            transit.number,
            u64::from(*peers) << 32 | u64::from(*books),
        ),
        EventKind::Introduced { transit, learned } => (5, transit.number, learned.len() as u64),
        EventKind::Picked { book, version } => (6, u64::from(book.0), *version),
        EventKind::Linked(peer) => (7, u64::from(peer.0), 0),
        EventKind::Unlinked(peer) => (8, u64::from(peer.0), 0),
        EventKind::Waits(transit, _) => (9, transit.number, 0),
        EventKind::Lost(transit, _) => (10, transit.number, 0),
        EventKind::Dead(transit, _) => (11, transit.number, 0),
        EventKind::Dropped(transit, _) => (12, transit.number, 0),
        EventKind::Created => (13, 0, 0),
        EventKind::Killed { waiting } => (14, u64::from(*waiting), 0),
        EventKind::Left { waiting, was_up } => (21, u64::from(*waiting), u64::from(*was_up)),
        EventKind::Restarted { memory } => (15, *memory as u64, 0),
        EventKind::Frozen => (16, 0, 0),
        EventKind::Thawed { waiting } => (17, u64::from(*waiting), 0),
        EventKind::Cut(transit, _) => (18, transit.number, 0),
        EventKind::Duplicated { transit, of, .. } => (19, transit.number, *of),
        EventKind::Crowded(transit, _) => (30, transit.number, 0),
        EventKind::Touched(transit, said, touch) => {
            let (how, more) = match touch {
                Intervention::Dropped => (0, 0),
                Intervention::Delivered => (1, 0),
                Intervention::Delayed(span) => (2, span.as_micros()),
                Intervention::Held => (3, 0),
                Intervention::Released => (4, 0),
                Intervention::Redirected(before) => (5, u64::from(before.0)),
                Intervention::Edited(_) => (6, fingerprint_rumors(said)),
                Intervention::Swapped(other) => (7, *other),
            };
            (20, transit.number << 3 | how, more)
        }
        EventKind::StandsInLine(transit, _) => (41, transit.number, 0),
        EventKind::Read(transit, _) => (50, transit.number, 0),
        EventKind::Unread(transit, _) => (51, transit.number, 0),
        EventKind::Stopped(message) => (52, u64::from(message.origin.0), message.version),
        EventKind::Believes { about, is, because } => {
            let by = match because {
                Reason::Given | Reason::Answer => 0,
                Reason::Word => 1,
                Reason::Silence => 2,
                Reason::Told(by) => u64::from(by.0) << 2 | 3,
            };
            (53, u64::from(about.0) << 2 | *is as u64, by)
        }
        EventKind::Noted { text, place } => {
            let hash = text.bytes().fold(0, |sum, byte| mix(sum ^ u64::from(byte)));
            let line = place.map_or(0, |place| place.line as u64);
            (54, hash, line)
        }
        EventKind::Scheduled(deed) => {
            let how = match deed.how {
                ScheduleResult::Done => 0,
                ScheduleResult::Undone => 1,
                ScheduleResult::Refused(_) => 2,
            };
            (40, u64::from(deed.schedule) << 2 | how, 0)
        }
        // The command was added to the fingerprint when it was recorded.
        EventKind::Commanded(_) => return,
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
    onward: &Forwarding,
) {
    let verdict = match verdict {
        Verdict::New { .. } => 0,
        Verdict::Stale { .. } => 1,
        Verdict::Duplicate => 2,
        Verdict::Forged { .. } => 3,
    };
    let to = match onward {
        Forwarding::Forwarded(to) => to.len() as u64,
        Forwarding::Expired | Forwarding::NobodyElse | Forwarding::Kept => 0,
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
