//! What sets a room apart while its favourites spread: a liar, cuts, losses, or long ways.

use super::facts::Facts;
use crate::command::Lie;
use crate::network::{Latency, Loss};
use crate::page::subject::following::UNFOLLOWED_MAX;
use crate::simulation::{Simulation, Status, Ways};

/// The fewest hops across a small room that are worth a sentence.
const FAR_HOPS: u32 = 6;

/// Returns a sentence about what sets this room apart; `None` for a plain room.
pub(super) fn peculiarity(facts: &Facts<'_>) -> Option<String> {
    let run = facts.run;
    liar(facts)
        .or_else(|| losses(run))
        .or_else(|| distance(run))
}

/// Returns why the agreement of the nodes will not last: somebody lies, or people keep picking new favourites.
pub(super) fn unrest(facts: &Facts<'_>) -> Option<String> {
    let repick = facts.run.settings().repick();
    liar(facts).or_else(|| repick.map(|_| "People keep picking new favourites.".to_owned()))
}

fn liar(facts: &Facts<'_>) -> Option<String> {
    facts.run.members().iter().find_map(|(id, member)| {
        let lie = member.health.faults().lie?;
        let forges = member.status == Status::Up && lie != Lie::Ttl;
        forges.then(|| format!("{} {}.", facts.name(id), lie.meaning()))
    })
}

/// Says whether the network is cut or healed just now, in a room whose schedule cuts it now and then.
pub(super) fn scheduled_cuts(run: &Simulation) -> Option<String> {
    if run.schedules().all().is_empty() {
        None
    } else if !run.network().links.layers().is_empty() {
        Some("While the network is cut, news cannot cross.".to_owned())
    } else {
        let has_healed = run.network().tally().cut > 0 && run.network().links.is_whole();
        has_healed.then(|| "The network has healed, and news can cross again.".to_owned())
    }
}

fn losses(run: &Simulation) -> Option<String> {
    let loss = same_on_all_links(run, |(loss, _)| loss).filter(|loss| *loss != Loss::NONE)?;
    let (Loss::Each(share) | Loss::Burst { share, .. }) = loss;
    Some(format!("The network loses {share} of the messages."))
}

/// Says how far news has to travel, in a small room that is many hops across.
fn distance(run: &Simulation) -> Option<String> {
    let Latency::Constant(span) = same_on_all_links(run, |(_, latency)| latency)? else {
        return None;
    };

    let hops = Ways::present(run).diameter(0);
    (hops >= FAR_HOPS).then(|| {
        format!(
            "News needs {hops} hops from end to end, and each takes {} s.",
            span.as_micros() as f64 / 1e6
        )
    })
}

/// Returns a property that all links of a small room share.
fn same_on_all_links<'a, T: PartialEq>(
    run: &'a Simulation,
    read: fn((Loss, &'a Latency)) -> T,
) -> Option<T> {
    let ids = Some(run.members().ids()).filter(|ids| ids.len() <= UNFOLLOWED_MAX)?;
    let pairs = ids
        .iter()
        .flat_map(|from| ids.iter().map(move |to| (*from, *to)));
    let mut values = pairs.map(|(from, to)| read(run.network().links.ways(from, to)));

    let first = values.next()?;
    values.all(|value| value == first).then_some(first)
}
