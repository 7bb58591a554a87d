//! Finds in the log of a room why a node lacks a favourite, where the script is to blame.

use uuid::Uuid;

use crate::base::time::{SimTime, seconds};
use crate::journal::EventKind;
use crate::message::{Message, NodeId};
use crate::protocol::{Forwarding, Verdict};
use crate::simulation::Simulation;

/// The rounds without a message after which a node has fallen silent.
const SILENT_ROUNDS: u64 = 3;

/// What the log says about an origin's newest favourite book, which a node lacks.
#[derive(Default)]
struct Evidence {
    /// The latest time at which the node received it, duplicates aside.
    received_at: Option<SimTime>,
    /// The first node at which its TTL ran out, although a peer of that node lacks it.
    ttl_expired_at_node: Option<NodeId>,
    /// The IDs under which the origin has sent it.
    sent_ids: Vec<Uuid>,
    /// The latest time at which the origin has sent it.
    last_sent_at: Option<SimTime>,
    /// Whether the origin has sent any other rumor.
    has_sent_other_rumors: bool,
}

/// Returns why a node does not know the newest favourite of `origin`, in whole sentences. `None` if the log does not show it.
///
/// If news `travels_only_by_forwarding`, then what its origin does not send cannot arrive.
pub(super) fn likely_cause(
    run: &Simulation,
    node: NodeId,
    origin: NodeId,
    travels_only_by_forwarding: bool,
) -> Option<String> {
    if run.network().tally().sent == 0 {
        return Some("Nobody sent any message. Does on_timer call send?".to_owned());
    }
    let evidence = Evidence::from_log(run, node, origin)?;
    if let Some(received_at) = evidence.received_at {
        return Some(format!(
            "It received that favourite at {}, but this.books does not have its book and version now. \
             Look at how on_message updates the row.",
            seconds(received_at)
        ));
    }
    // A log that has dropped entries cannot show that something was never sent.
    if !travels_only_by_forwarding || run.journal().dropped() > 0 {
        return None;
    }
    evidence.sending_hint(run, origin)
}

impl Evidence {
    /// Reads the log backwards, up to an arrival of the favourite at `node`. `None` if the origin has no favourite.
    fn from_log(run: &Simulation, node: NodeId, origin: NodeId) -> Option<Self> {
        let (book, version) = run.favourite_of(origin)?;
        let is_newest_favourite = |message: &Message| {
            (message.origin, message.version, message.book) == (origin, version, book)
        };
        let lacks_favourite = |peer: &NodeId| !run.holds_newest(*peer, origin);
        let mut evidence = Self::default();
        for (_, entry) in run.journal().latest_first() {
            match &entry.what {
                EventKind::Heard {
                    message,
                    verdict,
                    onward,
                    ..
                } if is_newest_favourite(message) => {
                    if entry.node == node && *verdict != Verdict::Duplicate {
                        evidence.received_at = Some(entry.at);
                        break;
                    }
                    let member = run.members().get(entry.node);
                    if *onward == Forwarding::Expired
                        && member
                            .is_some_and(|member| member.node.peers().iter().any(lacks_favourite))
                    {
                        evidence.ttl_expired_at_node = Some(entry.node);
                    }
                }
                EventKind::Gossiped { message, .. } if is_newest_favourite(message) => {
                    evidence.sent_ids.push(message.uuid);
                    evidence.last_sent_at.get_or_insert(entry.at);
                }
                EventKind::Gossiped { .. } if entry.node == origin => {
                    evidence.has_sent_other_rumors = true;
                }
                _ => {}
            }
        }
        Some(evidence)
    }

    /// Returns what is wrong with the way in which the favourite was sent or forwarded, if anything is.
    fn sending_hint(&self, run: &Simulation, origin: NodeId) -> Option<String> {
        if let Some(node) = self.ttl_expired_at_node {
            let name = run.directory().label(node);
            return Some(format!(
                "Its TTL ran out at {name}. Start with a higher one."
            ));
        }
        let (_, version) = run.favourite_of(origin)?;
        let origin_name = run.directory().label(origin);
        let silence_max_micros = SILENT_ROUNDS * run.round().as_micros();
        if let Some(sent_at) = self
            .last_sent_at
            .filter(|sent_at| run.now().since(*sent_at).as_micros() > silence_max_micros)
        {
            return Some(format!(
                "The last time that {origin_name} sent it was at {}. Send it in every round, however long the room runs.",
                seconds(sent_at)
            ));
        }
        match self.sent_ids.as_slice() {
            [] if !self.has_sent_other_rumors => Some(format!(
                "It was never sent: {origin_name} has been silent. Send it in every round, to everyone in this.peers."
            )),
            [] => Some(format!(
                "It was never sent: {origin_name} has version {version}. Send the book and version in this.books[this.port]."
            )),
            [first, rest @ ..] if !rest.is_empty() && rest.iter().all(|id| id == first) => {
                Some(format!(
                    "Everyone ignored the repeats, because {origin_name} sent it under the same ID each time. \
                     Make a new message in each round."
                ))
            }
            _ => None,
        }
    }
}
