//! The reason why news has stopped spreading although some nodes lack it.

use std::collections::VecDeque;

use crate::message::NodeId;
use crate::network::Loss;
use crate::simulation::{Goal, NodeEntry, Obstacle, Simulation, Status};

/// The number of rounds without any progress after which a run counts as stuck.
const ROUNDS: u64 = 3;
/// The loss from which a link counts as the reason, in parts per million.
const HEAVY_LOSS_PPM: u32 = 500_000;

/// Returns the reason and a command that helps, in a sentence without a full stop; `None` if news spreads, or the reason is not known.
#[must_use]
pub fn stuck(run: &Simulation) -> Option<String> {
    obstacle(run).map(|obstacle| obstacle.sentence)
}

/// Returns the same with the command.
pub(crate) fn obstacle(run: &Simulation) -> Option<Obstacle> {
    let coverage = run.coverage();
    let still = run.now().since(coverage.progressed_at());
    let is_still = still.as_micros() >= ROUNDS * run.round().as_micros();
    let tells = run.tells_favourites();
    if !tells || coverage.is_complete() || !is_still || !run.schedules().all().is_empty() {
        return None;
    }
    run.obstacle(Goal::Agreement)
        .or_else(|| spent_ttl(run))
        .or_else(|| heavy_loss(run))
}

/// Returns the pairs (node, origin) of running nodes where the node lacks the origin's newest favourite.
pub(crate) fn missing(run: &Simulation) -> impl Iterator<Item = (NodeId, NodeId)> {
    let up = || {
        let is_up = |(_, member): &(NodeId, &NodeEntry)| member.status == Status::Up;
        run.members().iter().filter(is_up).map(|(id, _)| id)
    };
    let coverage = run.coverage();
    let unheard = up().filter(|origin| coverage.holders(*origin) < coverage.up());
    unheard.flat_map(move |origin| {
        let nodes = up().filter(move |node| !run.holds_newest(*node, origin));
        nodes.map(move |node| (node, origin))
    })
}

/// Explains that a message is forwarded too few times to reach a node.
fn spent_ttl(run: &Simulation) -> Option<Obstacle> {
    if !run.choice().about().floods {
        return None;
    }
    let ttl = u32::from(run.settings().ttl());
    let (_, origin) = missing(run).next()?;
    let distances = distances(run, origin)?;
    let ids = run.members().ids().iter().zip(&distances);
    let (links, node) = ids.filter_map(|(id, links)| Some(((*links)?, *id))).max()?;
    if links <= ttl {
        return None;
    }
    let name = |id| run.directory().label(id);
    let why = format!(
        "{} is {links} links away from {}, and the TTL lets messages cross only {ttl}",
        name(node),
        name(origin)
    );
    Some(Obstacle::removed_by(
        &why,
        &format!("set ttl {links}"),
        "lets them go on",
    ))
}

/// Returns the smallest number of links from one node to each other one, by place; `None` where no way leads.
fn distances(run: &Simulation, from: NodeId) -> Option<Vec<Option<u32>>> {
    let members = run.members();
    let mut far = vec![None; members.len()];
    far[members.place(from)?] = Some(0);
    let mut next = VecDeque::from([from]);
    while let Some(id) = next.pop_front() {
        let links = far[members.place(id)?]?;
        for &peer in members.get(id)?.node.peers() {
            let is_up = |member: &NodeEntry| member.status == Status::Up;
            let place = members
                .place(peer)
                .filter(|_| members.get(peer).is_some_and(is_up));
            if let Some(far) = place.map(|place| &mut far[place])
                && far.is_none()
            {
                *far = Some(links + 1);
                next.push_back(peer);
            }
        }
    }
    Some(far)
}

/// Explains that most messages to a node are lost.
fn heavy_loss(run: &Simulation) -> Option<Obstacle> {
    let links = &run.network().links;
    let loss = |from, to| match links.ways(from, to).0 {
        Loss::Each(ratio) => ratio.ppm(),
        Loss::Burst { share, .. } => share.ppm(),
    };
    let (node, _) = missing(run).next()?;
    let others = run.members().iter().map(|(id, _)| id);
    let least = others
        .filter(|id| *id != node)
        .map(|id| loss(id, node))
        .min()?;
    (least >= HEAVY_LOSS_PPM).then(|| {
        let why = format!(
            "{}% of the messages to {} are lost",
            least / 10_000,
            run.directory().label(node)
        );
        Obstacle::removed_by(&why, "loss 0%", "lets them through")
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::played;

    #[test]
    fn the_reason_is_named_once_nothing_has_arrived_for_three_rounds() {
        let row = "set gossip 1s\nset peers 0\nlatency 50ms\nset topology line\n";
        for (lines, says) in [
            ("set ttl 2\nnew 5\nrun 9s", "4 links away from"),
            ("set ttl 2\nnew 5\nrun 2s", ""),
            ("set ttl 9\nnew 5\nrun 9s", ""),
            (
                "new 5\ncut 8001 <-> 8002\nrun 9s",
                "a cut is in the way; heal repairs it",
            ),
            (
                "new 5\nfreeze 8005\nrun 9s",
                "is frozen and learns nothing; thaw",
            ),
            ("new 5\nloss 100%\nrun 9s", "loss 0% lets them through"),
        ] {
            let told = stuck(&played(&format!("{row}{lines}"))).unwrap_or_default();
            assert!(
                told.contains(says) && told.is_empty() == says.is_empty(),
                "{lines}: {told}"
            );
        }
    }
}
