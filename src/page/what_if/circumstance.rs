//! The rule behind a harm in a chart, if it is not the one that is asked about: a timeout or the TTL.

use super::results::Results;
use crate::base::english::counted;
use crate::base::time::SimTime;
use crate::experiments::what_if::Plan;
use crate::page::remake::replay::Change;
use crate::page::rules::rule_numbers::span_in_words;
use crate::protocol::guide::impatient;
use crate::protocol::safeguard::Quantity;
use crate::protocol::settings::EXPIRE;

/// Returns it as a sentence. There is a plan for each column of the results.
pub(super) fn circumstance(plans: &[Plan], results: &Results, change: &Change) -> Option<String> {
    let rooms_with = |harm: Quantity| {
        let [own, asked] = results.compared;
        let columns = [asked, own].into_iter().chain(0..results.columns.len());
        columns
            .filter(move |column| results.figure(harm, *column).is_some_and(|runs| runs > 0.0))
            .map(|column| plans[column].room.without_time(SimTime::MAX))
    };

    let timeout = rooms_with(Quantity::FalseVerdict).find_map(|room| {
        let latency = room.links_by_hand().latency().usual_most();
        let (entry, patience) = impatient(room.choice(), room.round(), latency)?;
        let [patience, latency] = [patience, latency].map(span_in_words);
        Some(format!(
            "If {} waits {patience} for an answer, and a message takes up to {latency} each way, answers come too late.",
            entry.guide.title
        ))
    });
    let is_about_distance = matches!(
        change,
        Change::Size { .. } | Change::Crowd(_) | Change::Shape { .. }
    );
    timeout.or_else(|| {
        let room = rooms_with(Quantity::Shortfall)
            .next()
            .filter(|room| is_about_distance && room.choice().about().floods)?;
        let hops = counted(room.settings().ttl().into(), "hop");
        (!room.is_switched_off(EXPIRE))
            .then(|| format!("In each room, the TTL stops a book after {hops}."))
    })
}
