//! The rules of forwarding, checked on the messages of a running room.
//!
//! A node passes a message on when it first arrives, once, to each peer but the sender, and changes nothing but the TTL, which falls by
//! one. It tells only its peers, and passes on nothing that came with TTL 1.
//! It may leave out the origin, and drop its own messages and outdated ones.

use std::collections::BTreeMap;

use uuid::Uuid;

use crate::message::{Message, NodeId};
use crate::network::Flight;
use crate::protocol::Forwarding;
use crate::simulation::Simulation;
use crate::simulation::journal::{EventKind, Transit};

/// A broken rule.
pub(super) struct RuleViolation {
    pub(super) node: NodeId,
    /// What the node did, and the rule: a sentence that begins after the node's name.
    pub(super) description: String,
}

impl RuleViolation {
    /// Returns the violation of a node that has sent a message to one that is not its peer.
    pub(super) fn sent_to_non_peer(run: &Simulation, node: NodeId, to: NodeId) -> Self {
        let to = run.directory().label(to);
        Self {
            node,
            description: format!(
                "sent a message to {to}, who is not its peer. Tell only this.peers"
            ),
        }
    }
}

/// Checks the rules of forwarding, event by event.
#[derive(Debug, Default)]
pub(super) struct ForwardingChecker {
    /// The rumors that have been sent and have not arrived, by their numbers.
    rumors_in_flight: BTreeMap<u64, Message>,
    /// The IDs that each node has received, each with the flight number of the copy that it passed on, if it did.
    received_ids: BTreeMap<(NodeId, Uuid), Option<u64>>,
    /// The flight number of the latest message that was checked.
    last_checked_flight_number: u64,
    /// The number of messages that had been sent at the last check.
    sent_count: u64,
    /// The number of log entries that were checked.
    checked_entry_count: u64,
}

impl ForwardingChecker {
    /// Checks what has happened since the last call. That must be at most one event, because the next may end a message's flight.
    pub(super) fn check_latest_event(&mut self, run: &Simulation) -> Result<(), RuleViolation> {
        let sent = run.network().tally().sent;
        if std::mem::replace(&mut self.sent_count, sent) < sent {
            let last_checked_number = self.last_checked_flight_number;
            let flights = run.network().flights_unsorted();
            for flight in flights.filter(|flight| flight.number > last_checked_number) {
                self.last_checked_flight_number =
                    self.last_checked_flight_number.max(flight.number);
                self.record_and_check_send(flight, run)?;
            }
        }
        let entry_count = run.journal().length();
        let new_entry_numbers =
            std::mem::replace(&mut self.checked_entry_count, entry_count)..entry_count;
        for entry in new_entry_numbers.filter_map(|number| run.journal().get(number)) {
            if let EventKind::Heard {
                transit,
                onward: forwarding,
                ..
            } = &entry.what
                && let Some(message) = self.rumors_in_flight.remove(&transit.number)
            {
                self.record_and_check_arrival(transit, &message, forwarding, run)?;
            }
        }
        Ok(())
    }

    /// Checks that a node may send this message.
    fn record_and_check_send(
        &mut self,
        flight: &Flight,
        run: &Simulation,
    ) -> Result<(), RuleViolation> {
        let Some(&message) = flight.packet.rumor() else {
            return Ok(());
        };
        self.rumors_in_flight.insert(flight.number, message);
        let Some(node) = flight.from else {
            return Ok(());
        };
        if !run.can_tell(node, flight.to) {
            return Err(RuleViolation::sent_to_non_peer(run, node, flight.to));
        }
        let violation = |detail: &str| {
            let origin = run.directory().label(message.origin);
            let description = format!("passed on a message about {origin} {detail}");
            Err(RuleViolation { node, description })
        };
        let key = (node, message.uuid);
        // The parent is the arrival that caused this message. Sends are checked before arrivals, so it is still in the map. Without
        // a parent of the same ID, the node has started the message, or repeats one.
        let incoming = self.rumors_in_flight.get(&flight.parent);
        let Some(incoming) = incoming.filter(|incoming| incoming.uuid == message.uuid) else {
            return if self.received_ids.contains_key(&key) && node != message.origin {
                violation(
                    "that it had received earlier. Pass each ID on only once, when it arrives",
                )
            } else {
                Ok(())
            };
        };
        let forwarded_flight_number = self.received_ids.entry(key).or_default();
        if *forwarded_flight_number.get_or_insert(flight.parent) != flight.parent {
            return violation("a second time. Pass each ID on only once, and remember every ID");
        }
        if incoming.ttl <= 1 {
            return violation(&format!(
                "that came with TTL {}. Such a message goes no further",
                incoming.ttl
            ));
        }
        if message.ttl != incoming.ttl - 1 {
            return violation(&format!(
                "with TTL {}, and it came with TTL {}. The TTL falls by one",
                message.ttl, incoming.ttl
            ));
        }
        let ttl = incoming.ttl;
        if (Message { ttl, ..message }) == *incoming {
            Ok(())
        } else {
            violation("with another port, version or payload. Only the TTL changes")
        }
    }

    /// Checks to whom a node has passed on a message that has arrived.
    fn record_and_check_arrival(
        &mut self,
        transit: &Transit,
        message: &Message,
        forwarding: &Forwarding,
        run: &Simulation,
    ) -> Result<(), RuleViolation> {
        let node = transit.to;
        let receivers: &[NodeId] = match forwarding {
            Forwarding::Forwarded(to) => to,
            _ => &[],
        };
        let key = (node, message.uuid);
        // The first copy has to be forwarded, and a node that forwards to anyone has to forward to all.
        let must_reach_all_peers = !receivers.is_empty() || !self.received_ids.contains_key(&key);
        self.received_ids.entry(key).or_default();
        let name_of = |id| run.directory().label(id);
        let violation = |verb: &str, receiver: NodeId, rule: &str| {
            let origin = name_of(message.origin);
            let receiver = name_of(receiver);
            let description = format!("{verb} a message about {origin} to {receiver}{rule}");
            Err(RuleViolation { node, description })
        };
        for (index, peer) in receivers.iter().enumerate() {
            if Some(*peer) == transit.from {
                return violation(
                    "sent",
                    *peer,
                    ", where it came from. Tell every peer but that one",
                );
            }
            if receivers[..index].contains(peer) {
                return violation("sent", *peer, " twice. One copy for each peer is enough");
            }
        }
        let Some(member) = run.members().get(node).filter(|_| must_reach_all_peers) else {
            return Ok(());
        };
        let known_favourite = member.node.books().get(message.origin);
        let is_outdated = known_favourite.is_some_and(|known| known.version > message.version);
        if message.ttl <= 1 || message.origin == node || is_outdated {
            return Ok(());
        }
        let is_missed = |peer: &&NodeId| {
            Some(**peer) != transit.from && **peer != message.origin && !receivers.contains(peer)
        };
        match member.node.peers().iter().find(is_missed) {
            None => Ok(()),
            Some(peer) if receivers.is_empty() => violation(
                "did not pass on",
                *peer,
                ", or to anyone. Pass on each new ID at once and under that ID, even if its news is known",
            ),
            Some(peer) => violation(
                "did not pass on",
                *peer,
                ". Tell every peer but the one it came from",
            ),
        }
    }
}
