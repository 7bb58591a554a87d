//! The rule behind a harm in a chart, if it is not the one that is asked about: a timeout, the TTL, or options for another size.

use super::questions::Variant;
use super::results::Results;
use crate::analysis::measures::own::Focus;
use crate::base::english::{counted, listed};
use crate::base::time::SimTime;
use crate::experiments::what_if::Plan;
use crate::page::remake::begin_again::fitted_config;
use crate::page::remake::replay::Change;
use crate::page::room::rehearsal::Rehearsal;
use crate::page::rules::rule_numbers::span_in_words;
use crate::protocol::guide::impatient;
use crate::protocol::safeguard::Quantity;
use crate::simulation::Simulation;

/// Says which rule it is, for the first room with a harm that has one. Each column of the results has a variant and a plan.
pub(super) fn circumstance(
    variants: &[&Variant],
    plans: &[Plan],
    results: &Results,
) -> Option<String> {
    let [own, asked] = results.compared;
    [asked, own]
        .into_iter()
        .chain(0..variants.len())
        .find_map(|column| {
            let has = |harm| results.figure(harm, column).is_some_and(|runs| runs > 0.0);
            let room = || plans[column].room.without_time(SimTime::MAX);
            let rule = if has(Quantity::FalseVerdict) {
                timeout(&room())
            } else if has(Quantity::Shortfall) {
                ttl(&room())
            } else {
                return None;
            };
            let rule = rule.or_else(|| {
                outgrown_options(&room(), &variants[column].change).filter(|_| column == own)
            })?;
            let variant = variants[column];
            Some(match variant.change {
                Change::Without(_) | Change::Add(_) | Change::Run(_) if column == own => {
                    format!("As it is, {rule}.")
                }
                _ => format!("{}, {rule}.", variant.condition()),
            })
        })
}

fn timeout(room: &Simulation) -> Option<String> {
    let latency = room.links_by_hand().latency().usual_most();
    let (_, patience) = impatient(room.choice(), room.round(), latency)?;
    let [patience, round_trip] = [patience, latency + latency].map(span_in_words);
    Some(format!(
        "a node waits {patience} for an answer that takes up to {round_trip}"
    ))
}

fn ttl(room: &Simulation) -> Option<String> {
    Rehearsal::of(room).lacking_ttl()?;
    Some(format!(
        "the TTL stops a book after {}",
        counted(room.settings().ttl().into(), "hop")
    ))
}

/// In a race, the rival gets the options that suit the size of the room. The room's own protocol may have others.
fn outgrown_options(room: &Simulation, change: &Change) -> Option<String> {
    let Change::Protocol(entry) = change else {
        return None;
    };
    let count = room.members().len();
    let [ours, fitted] = [*room.choice(), fitted_config(*entry, count)];
    let options = entry
        .about
        .options
        .iter()
        .enumerate()
        .filter_map(|(index, option)| {
            let usual = fitted.option(entry.layer, index);
            (usual != ours.option(entry.layer, index)).then(|| format!("“{}”", option.write(usual)))
        });
    let options = Vec::from_iter(options);
    (!options.is_empty()).then(|| {
        format!(
            "your room lacks {}, which {count} nodes usually get",
            listed(&options)
        )
    })
}

/// Says what the cost of a flood depends on, if one takes part in a race.
pub(super) fn links_of_flood(variants: &[&Variant], focus: Focus) -> Option<String> {
    let floods = |variant: &&Variant| matches!(variant.change, Change::Protocol(entry) if entry.about.floods);
    (matches!(focus, Focus::Book(_)) && variants.iter().any(floods))
        .then(|| "A flood crosses every link, so it is cheap only on few links.".to_owned())
}
