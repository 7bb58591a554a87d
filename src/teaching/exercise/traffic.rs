//! Watches the messages of a room: whether they go only to peers, and how many there are of each kind.

use std::collections::BTreeMap;

use super::forwarding::RuleViolation;
use crate::base::english::percent;
use crate::base::text::quoted;
use crate::message::Packet;
use crate::simulation::Simulation;

/// The messages that the nodes have sent.
#[derive(Debug, Default)]
pub(super) struct TrafficWatch {
    /// The flight number of the latest message that was counted.
    last_counted_flight_number: u64,
    /// The number of messages that had been sent at that time.
    sent_count: u64,
    /// The number of messages of each kind, apart from rumors.
    counts_by_kind: BTreeMap<String, u64>,
}

impl TrafficWatch {
    /// Counts the messages of the latest event. Returns a violation if one went to a node that is no peer of its sender.
    pub(super) fn count_and_find_non_peer_send(
        &mut self,
        run: &Simulation,
    ) -> Option<RuleViolation> {
        let sent = run.network().tally().sent;
        if std::mem::replace(&mut self.sent_count, sent) == sent {
            return None;
        }
        let last_counted_number = self.last_counted_flight_number;
        let mut violation = None;
        for flight in run
            .network()
            .flights_unsorted()
            .filter(|flight| flight.number > last_counted_number)
        {
            self.last_counted_flight_number = self.last_counted_flight_number.max(flight.number);
            if let Packet::Custom(_, packet) = &flight.packet {
                *self.counts_by_kind.entry(packet.label()).or_default() += 1;
            }
            if let Some(node) = flight
                .from
                .filter(|from| violation.is_none() && !run.can_tell(*from, flight.to))
            {
                violation = Some(RuleViolation::sent_to_non_peer(run, node, flight.to));
            }
        }
        violation
    }

    /// Returns a sentence with the share of the most frequent kind, if there are several.
    pub(super) fn most_frequent_kind_sentence(&self) -> Option<String> {
        let (kind, count) = self
            .counts_by_kind
            .iter()
            .max_by_key(|(_, count)| **count)
            .filter(|_| self.counts_by_kind.len() > 1)?;
        let share = *count as f64 / self.counts_by_kind.values().sum::<u64>() as f64;
        Some(format!("{} of them are {}.", percent(share), quoted(kind)))
    }
}
