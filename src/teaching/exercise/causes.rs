//! Finds in the log of a room why a node lacks a favourite, where the script is to blame.

use crate::base::time::seconds;
use crate::journal::EventKind;
use crate::message::{Message, NodeId};
use crate::protocol::{Forwarding, Verdict};
use crate::simulation::Simulation;

/// The rounds without a message after which a node has fallen silent.
const SILENT_ROUNDS_MAX: u64 = 3;

/// Returns why a node does not know the newest favourite of `origin`, in whole sentences. `None` if the log does not tell.
///
/// `is_forwarded` says that news travels only by forwarding, so that what its origin does not send cannot arrive.
pub(super) fn cause(
    run: &Simulation,
    node: NodeId,
    origin: NodeId,
    is_forwarded: bool,
) -> Option<String> {
    if run.network().tally().sent == 0 {
        return Some("Nobody sent any message. Does on_timer call send?".to_owned());
    }
    let (book, version) = run.favourite_of(origin)?;
    let is_newest_favourite = |message: &Message| {
        (message.origin, message.version, message.book) == (origin, version, book)
    };
    let lacks_favourite = |peer: &NodeId| !run.holds_newest(*peer, origin);
    let (mut sent_ids, mut last_sent, mut expired) = (Vec::new(), None, None);
    let mut has_sent_others = false;
    for (_, entry) in run.journal().latest_first() {
        match &entry.what {
            EventKind::Heard {
                message,
                verdict,
                onward,
                ..
            } if is_newest_favourite(message) => {
                if entry.node == node && *verdict != Verdict::Duplicate {
                    return Some(format!(
                        "It received that favourite at {}, but this.books does not have its book and version now. \
                         Look at how on_message updates the row.",
                        seconds(entry.at)
                    ));
                }
                let member = run.members().get(entry.node);
                if *onward == Forwarding::Expired
                    && member.is_some_and(|member| member.node.peers().iter().any(lacks_favourite))
                {
                    expired = Some(entry.node);
                }
            }
            EventKind::Gossiped { message, .. } if is_newest_favourite(message) => {
                sent_ids.push(message.uuid);
                last_sent.get_or_insert(entry.at);
            }
            EventKind::Gossiped { .. } if entry.node == origin => has_sent_others = true,
            _ => {}
        }
    }
    if !is_forwarded || run.journal().dropped() > 0 {
        return None;
    }
    let name = |id| run.directory().label(id);
    if let Some(last) = expired {
        let last = name(last);
        return Some(format!(
            "Its TTL ran out at {last}. Start with a higher one."
        ));
    }
    let origin = name(origin);
    let silence_max = SILENT_ROUNDS_MAX * run.round().as_micros();
    if let Some(at) = last_sent.filter(|at| run.now().since(*at).as_micros() > silence_max) {
        return Some(format!(
            "The last time that {origin} sent it was at {}. Send it in every round, however long the room runs.",
            seconds(at)
        ));
    }
    match sent_ids.as_slice() {
        [] if !has_sent_others => Some(format!(
            "It was never sent: {origin} has been silent. Send it in every round, to everyone in this.peers."
        )),
        [] => Some(format!(
            "It was never sent: {origin} has version {version}. Send the book and version in this.books[this.port]."
        )),
        [first, rest @ ..] if !rest.is_empty() && rest.iter().all(|id| id == first) => {
            Some(format!(
                "Everyone ignored the repeats, because {origin} sent it under the same ID each time. Make a new message in each round."
            ))
        }
        _ => None,
    }
}
