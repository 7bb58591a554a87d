//! The rules of forwarding, checked on the messages of a running room.
//!
//! A node passes a message on when it first arrives, once, to each peer but the sender, and changes nothing but the TTL, which falls by
//! one. It tells only its peers, and passes on nothing that came with TTL 1.
//! It may leave out the origin, and drop its own messages and outdated ones.

use std::collections::BTreeMap;

use uuid::Uuid;

use crate::journal::{EventKind, Transit};
use crate::message::{Message, NodeId};
use crate::network::Flight;
use crate::protocol::Forwarding;
use crate::simulation::Simulation;

/// A broken rule.
pub(super) struct Breach {
    pub(super) node: NodeId,
    /// What the node did: a sentence that begins after its name.
    pub(super) what: String,
}

impl Breach {
    /// Returns the breach of a node that has sent a message to one that is not its peer.
    pub(super) fn of_stranger(run: &Simulation, node: NodeId, to: NodeId) -> Self {
        let to = run.directory().label(to);
        Self {
            node,
            what: format!("sent a message to {to}, who is not its peer. Tell only this.peers"),
        }
    }
}

/// What the nodes of a room have received and passed on.
#[derive(Debug, Default)]
pub(super) struct Observer {
    /// The rumors that have been sent and have not arrived, by their numbers.
    rumors: BTreeMap<u64, Message>,
    /// The IDs that each node has received, and the number of the copy that it passed on.
    received: BTreeMap<(NodeId, Uuid), Option<u64>>,
    /// The number of the latest message that it has looked at.
    latest: u64,
    /// How many messages and log entries it has looked at.
    sent: u64,
    entries: u64,
}

impl Observer {
    /// Looks at what has happened since the last call, which is at most one event: a message may end in the next.
    pub(super) fn check_latest_event(&mut self, run: &Simulation) -> Result<(), Breach> {
        let sent = run.network().tally().sent;
        if std::mem::replace(&mut self.sent, sent) < sent {
            let latest = self.latest;
            let flights = run.network().flights_unsorted();
            for flight in flights.filter(|flight| flight.number > latest) {
                self.latest = self.latest.max(flight.number);
                self.check_sending(flight, run)?;
            }
        }
        let length = run.journal().length();
        let numbers = std::mem::replace(&mut self.entries, length)..length;
        for entry in numbers.filter_map(|number| run.journal().get(number)) {
            if let EventKind::Heard {
                transit, onward, ..
            } = &entry.what
                && let Some(message) = self.rumors.remove(&transit.number)
            {
                self.check_arrival(transit, &message, onward, run)?;
            }
        }
        Ok(())
    }

    /// Checks that a node may send this message.
    fn check_sending(&mut self, flight: &Flight, run: &Simulation) -> Result<(), Breach> {
        let Some(&message) = flight.packet.rumor() else {
            return Ok(());
        };
        self.rumors.insert(flight.number, message);
        let Some(node) = flight.from else {
            return Ok(());
        };
        if !run.can_tell(node, flight.to) {
            return Err(Breach::of_stranger(run, node, flight.to));
        }
        let breach = |what: &str| {
            let origin = run.directory().label(message.origin);
            let what = format!("passed on a message about {origin} {what}");
            Err(Breach { node, what })
        };
        let key = (node, message.uuid);
        let arrived = self.rumors.get(&flight.parent);
        let Some(arrived) = arrived.filter(|arrived| arrived.uuid == message.uuid) else {
            return if self.received.contains_key(&key) && node != message.origin {
                breach("that it had received earlier. Pass each ID on only once, when it arrives")
            } else {
                Ok(())
            };
        };
        let copy = self.received.entry(key).or_default();
        if *copy.get_or_insert(flight.parent) != flight.parent {
            return breach("a second time. Pass each ID on only once, and remember every ID");
        }
        if arrived.ttl <= 1 {
            return breach(&format!(
                "that came with TTL {}. Such a message goes no further",
                arrived.ttl
            ));
        }
        if message.ttl != arrived.ttl - 1 {
            return breach(&format!(
                "with TTL {}, and it came with TTL {}. The TTL falls by one",
                message.ttl, arrived.ttl
            ));
        }
        let ttl = arrived.ttl;
        if (Message { ttl, ..message }) == *arrived {
            Ok(())
        } else {
            breach("with another port, version or payload. Only the TTL changes")
        }
    }

    /// Checks to whom a node has passed on a message that has arrived.
    fn check_arrival(
        &mut self,
        transit: &Transit,
        message: &Message,
        onward: &Forwarding,
        run: &Simulation,
    ) -> Result<(), Breach> {
        let node = transit.to;
        let told: &[NodeId] = match onward {
            Forwarding::Forwarded(to) => to,
            _ => &[],
        };
        let key = (node, message.uuid);
        let is_due = !told.is_empty() || !self.received.contains_key(&key);
        self.received.entry(key).or_default();
        let name = |id| run.directory().label(id);
        let breach = |what: &str, whom: NodeId, rule: &str| {
            let (origin, whom) = (name(message.origin), name(whom));
            let what = format!("{what} a message about {origin} to {whom}{rule}");
            Err(Breach { node, what })
        };
        for (index, peer) in told.iter().enumerate() {
            if Some(*peer) == transit.from {
                return breach(
                    "sent",
                    *peer,
                    ", where it came from. Tell every peer but that one",
                );
            }
            if told[..index].contains(peer) {
                return breach("sent", *peer, " twice. One copy for each peer is enough");
            }
        }
        let Some(member) = run.members().get(node).filter(|_| is_due) else {
            return Ok(());
        };
        let known = member.node.books().get(message.origin);
        let is_outdated = known.is_some_and(|row| row.version > message.version);
        if message.ttl <= 1 || message.origin == node || is_outdated {
            return Ok(());
        }
        let is_missed = |peer: &&NodeId| {
            Some(**peer) != transit.from && **peer != message.origin && !told.contains(peer)
        };
        match member.node.peers().iter().find(is_missed) {
            None => Ok(()),
            Some(peer) if told.is_empty() => breach(
                "did not pass on",
                *peer,
                ", or to anyone. Pass on each new ID at once and under that ID, even if its news is known",
            ),
            Some(peer) => breach(
                "did not pass on",
                *peer,
                ". Tell every peer but the one it came from",
            ),
        }
    }
}
