//! The part of each journal entry that enters the fingerprint. Recordings depend on these numbers: only add new ones.
//!
//! An entry is reduced to a number for its kind and two details. Shifts pack several values into one detail. Nothing unpacks them, so it
//! does no harm if a large value overlaps its neighbour.

use crate::base::rng::{Fingerprint, mix};
use crate::base::time::SimTime;
use crate::message::{Message, NodeId, Packet};
use crate::node::{Forwarding, Verdict};
use crate::protocol::Reason;
use crate::simulation::journal::{EventKind, Intervention, ScheduleResult};

/// Adds an entry to the fingerprint: its time, node and kind, and the numbers that distinguish it from similar entries.
pub(super) fn fingerprint_entry(
    fingerprint: &mut Fingerprint,
    at: SimTime,
    id: NodeId,
    event_kind: &EventKind,
) {
    let (kind, first_detail, second_detail) = match event_kind {
        EventKind::Heard {
            transit,
            message,
            verdict,
            onward,
            ..
        } => {
            fingerprint_heard(
                fingerprint,
                at,
                id,
                transit.number,
                message,
                *verdict,
                onward,
            );
            return;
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
        EventKind::Touched(transit, said, intervention) => {
            let (code, detail) = intervention_code_and_detail(intervention, said);
            (20, transit.number << 3 | code, detail)
        }
        EventKind::StandsInLine(transit, _) => (41, transit.number, 0),
        EventKind::Read(transit, _) => (50, transit.number, 0),
        EventKind::Unread(transit, _) => (51, transit.number, 0),
        EventKind::Stopped(message) => (52, u64::from(message.origin.0), message.version),
        EventKind::Believes { about, is, because } => (
            53,
            u64::from(about.0) << 2 | *is as u64,
            reason_code(*because),
        ),
        // An error counts by its place, so that its words may change.
        EventKind::Noted {
            place: Some(place), ..
        } => (54, place.column as u64, place.line as u64),
        EventKind::Noted { text, place: None } => (54, hash_text(text), 0),
        EventKind::Scheduled(action) => {
            let code = schedule_result_code(&action.how);
            (40, u64::from(action.schedule) << 2 | code, 0)
        }
        // The command was added to the fingerprint when it was recorded.
        EventKind::Commanded(_) => return,
    };
    add(fingerprint, at, id, kind, first_detail, second_detail);
}

/// Adds the arrival of a rumor in message `number` to the fingerprint. This is the most frequent event, so a caller need not build
/// its entry first.
#[inline(always)]
pub(super) fn fingerprint_heard(
    fingerprint: &mut Fingerprint,
    at: SimTime,
    id: NodeId,
    number: u64,
    message: &Message,
    verdict: Verdict,
    onward: &Forwarding,
) {
    const KIND: u64 = 1;

    let receivers = match onward {
        Forwarding::Forwarded(to) => to.len() as u64,
        Forwarding::Expired | Forwarding::NobodyElse | Forwarding::Kept => 0,
    };
    let journey = number << 16 | receivers;
    let facts =
        u64::from(message.book.0) << 32 | u64::from(message.ttl) << 2 | verdict_code(verdict);
    let content = message.version << 32 ^ facts;

    fingerprint.add(message.key());
    add(fingerprint, at, id, KIND, journey, content);
}

/// Adds the four words that every entry has. The node and the kind share one word, so `kind` is below 256.
#[inline(always)]
fn add(
    fingerprint: &mut Fingerprint,
    at: SimTime,
    id: NodeId,
    kind: u64,
    first_detail: u64,
    second_detail: u64,
) {
    fingerprint.add(at.as_micros());
    fingerprint.add(u64::from(id.0) << 8 | kind);
    fingerprint.add(first_detail);
    fingerprint.add(second_detail);
}

/// Returns the code of a verdict, in two bits.
#[inline(always)]
fn verdict_code(verdict: Verdict) -> u64 {
    match verdict {
        Verdict::New { .. } => 0,
        Verdict::Stale { .. } => 1,
        Verdict::Duplicate => 2,
        Verdict::Forged { .. } => 3,
    }
}

/// Returns the code of an intervention in a message, in three bits, and the number that says most about it.
#[inline(always)]
fn intervention_code_and_detail(intervention: &Intervention, said: &Packet) -> (u64, u64) {
    match intervention {
        Intervention::Dropped => (0, 0),
        Intervention::Delivered => (1, 0),
        Intervention::Delayed(span) => (2, span.as_micros()),
        Intervention::Held => (3, 0),
        Intervention::Released => (4, 0),
        Intervention::Redirected(before) => (5, u64::from(before.0)),
        Intervention::Edited(_) => (6, fingerprint_rumors(said)),
        Intervention::Swapped(other) => (7, *other),
    }
}

/// Returns the code of the reason for a belief, in two bits. If another node told it, that node is in the bits above.
#[inline(always)]
fn reason_code(reason: Reason) -> u64 {
    match reason {
        Reason::Given | Reason::Answer => 0,
        Reason::Word => 1,
        Reason::Silence => 2,
        Reason::Told(by) => u64::from(by.0) << 2 | 3,
    }
}

/// Returns the code of the result of a scheduled command, in two bits.
#[inline(always)]
fn schedule_result_code(result: &ScheduleResult) -> u64 {
    match result {
        ScheduleResult::Done => 0,
        ScheduleResult::Undone => 1,
        ScheduleResult::Refused(_) => 2,
    }
}

/// Returns a hash of a text that a script has printed.
#[inline(always)]
fn hash_text(text: &str) -> u64 {
    text.bytes()
        .fold(0, |hash, byte| mix(hash ^ u64::from(byte)))
}

/// Returns a hash of the content of an edited message.
pub(super) fn fingerprint_rumors(said: &Packet) -> u64 {
    let words = said.rumors().iter().flat_map(|message| {
        let (high, low) = message.uuid.as_u64_pair();
        let origin_and_book = u64::from(message.origin.0) << 32 | u64::from(message.book.0);
        [
            high,
            low,
            message.version,
            origin_and_book,
            u64::from(message.ttl),
        ]
    });
    words.fold(0, |hash, word| mix(hash ^ word))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::rng::Seed;
    use crate::message::Place;

    #[test]
    fn an_error_counts_by_its_place_and_a_print_by_its_words() {
        let of = |text: &str, place: Option<(usize, usize)>| {
            let noted = EventKind::Noted {
                text: text.into(),
                place: place.map(|(line, column)| Place { line, column }),
            };
            let mut fingerprint = Fingerprint::new(Seed(1));
            fingerprint_entry(&mut fingerprint, SimTime::ZERO, NodeId(1), &noted);
            fingerprint
        };
        assert_eq!(of("a", Some((1, 2))), of("b", Some((1, 2))));
        assert_ne!(of("a", Some((1, 2))), of("a", Some((1, 3))));
        assert_ne!(of("a", Some((1, 2))), of("a", Some((2, 2))));
        assert_ne!(of("a", None), of("b", None));
    }
}
