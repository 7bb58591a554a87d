//! The messages of a room with a question: whether they go only to peers, and how many there are for each request.

use std::collections::BTreeMap;

use super::forwarding::Breach;
use crate::base::english::percent;
use crate::base::text::quoted;
use crate::message::Packet;
use crate::simulation::Simulation;

/// The messages that the nodes have sent.
#[derive(Debug, Default)]
pub(super) struct Traffic {
    /// The number of the latest message that it has looked at, and the number of all that were sent then.
    latest: u64,
    sent: u64,
    by_kind: BTreeMap<String, u64>,
}

impl Traffic {
    /// Looks at the messages of the latest event. Returns one that went to a node that is no peer of its sender.
    pub(super) fn observe(&mut self, run: &Simulation) -> Option<Breach> {
        let sent = run.network().tally().sent;
        if std::mem::replace(&mut self.sent, sent) == sent {
            return None;
        }
        let (latest, mut breach) = (self.latest, None);
        for flight in run
            .network()
            .flights_unsorted()
            .filter(|flight| flight.number > latest)
        {
            self.latest = self.latest.max(flight.number);
            if let Packet::Custom(_, packet) = &flight.packet {
                *self.by_kind.entry(packet.name.clone()).or_default() += 1;
            }
            if let Some(node) = flight
                .from
                .filter(|from| breach.is_none() && !run.can_tell(*from, flight.to))
            {
                breach = Some(Breach::of_stranger(run, node, flight.to));
            }
        }
        breach
    }

    /// Returns a sentence with the share of the most frequent kind, if there are several.
    pub(super) fn most_frequent(&self) -> Option<String> {
        let (kind, count) = self
            .by_kind
            .iter()
            .max_by_key(|(_, count)| **count)
            .filter(|_| self.by_kind.len() > 1)?;
        let share = *count as f64 / self.by_kind.values().sum::<u64>() as f64;
        Some(format!("{} of them are {}.", percent(share), quoted(kind)))
    }
}
