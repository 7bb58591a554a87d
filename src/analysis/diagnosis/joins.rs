//! Nodes that have not found each other: newcomers whose introducers have not answered, and clusters that have never formed.

use super::{Cause, Finding, Outlook, Remedy, Wording, is_quiet};
use crate::base::time::SimTime;
use crate::message::NodeId;
use crate::simulation::{Block, PendingJoin, Simulation, Status, Tellers, Ways};

/// The most requests that are examined. Each takes a search of the whole room.
const JOINS_MAX: usize = 16;

/// Returns whether a request has failed so far, and is not merely on its way.
fn has_failed(run: &Simulation, join: PendingJoin) -> bool {
    if run.status_of(join.introducer) != Some(Status::Up) {
        return true;
    }

    let waited = run
        .members()
        .get(join.newcomer)
        .map(|member| run.now().since(member.node.asked_to_join_at()));
    let is_overdue = waited > Some(run.round());
    if run.is_join_in_flight(join) {
        // What is in flight by now is a repeat.
        is_overdue && run.repeats_joins()
    } else {
        is_overdue || !run.asks_to_join_in_rounds()
    }
}

/// Returns by index the failed request that would have opened a way from the tellers to each node.
pub(super) fn in_the_way(
    run: &Simulation,
    ways: &Ways<'_>,
    tellers: &Tellers,
) -> Vec<Option<PendingJoin>> {
    let members = run.members();
    let mut found = vec![None; members.len()];
    let failed = Vec::from_iter(
        run.pending_joins()
            .take(JOINS_MAX)
            .filter(|join| has_failed(run, *join)),
    );
    if failed.is_empty() {
        return found;
    }

    let distances = ways.distances(tellers);
    let is_reached = |id| members.place(id).is_some_and(|at| distances[at].is_some());
    for join in failed {
        let far_end = if is_reached(join.newcomer) {
            join.introducer
        } else {
            join.newcomer
        };
        let Some(start) = members.place(far_end).filter(|_| !is_reached(far_end)) else {
            continue;
        };

        let beyond = ways.distances(&Tellers::these(run, vec![start]));
        for at in (0..found.len()).filter(|at| beyond[*at].is_some()) {
            found[at].get_or_insert(join);
        }
    }
    found
}

/// Returns the finding about the newest node that hears nothing from the room, because its request to join has failed.
pub(crate) fn stranded(run: &Simulation) -> Option<Finding> {
    let members = run.members();
    let pending = Vec::from_iter(run.pending_joins());
    let newest_first = pending.into_iter().rev().take(JOINS_MAX);
    let failed = Vec::from_iter(newest_first.filter(|join| has_failed(run, *join)));
    if failed.is_empty() {
        return None;
    }

    let ways = Ways::present(run);
    let is_left_out = |join: &PendingJoin| {
        let status = run.status_of(join.introducer);
        let teller = if status == Some(Status::Up) {
            Some(join.introducer)
        } else {
            other_introducer(run, *join)
        };
        let (Some(teller), Some(at)) = (
            teller.and_then(|id| members.place(id)),
            members.place(join.newcomer),
        ) else {
            return false;
        };
        match ways
            .blocks(&Tellers::these(run, vec![teller]), &[at])
            .swap_remove(at)
        {
            Some(Block::NoWay) => true,
            Some(Block::Behind(down)) => down.contains(&join.introducer),
            _ => false,
        }
    };
    let join = failed.into_iter().find(is_left_out)?;
    Some(Finding {
        cause: Cause::Unjoined(join),
        nodes: vec![join.newcomer],
        outlook: if run.repeats_joins() {
            Outlook::Open
        } else {
            Outlook::Stopped
        },
    })
}

/// Returns a running node through which a newcomer could join instead: if possible one that is in, and that messages can reach.
pub(super) fn other_introducer(run: &Simulation, join: PendingJoin) -> Option<NodeId> {
    let others = run
        .members()
        .iter()
        .filter(|(id, member)| member.status == Status::Up && *id != join.newcomer);
    let (best, _) = others.min_by_key(|(id, member)| {
        (
            member.node.awaited_introducer().is_some(),
            !run.can_cross(join.newcomer, *id),
            member.node.peers().is_empty(),
        )
    })?;
    Some(best)
}

/// Returns the number of running nodes in a node's list of members; `None` if it keeps no such list.
pub(super) fn known_others(run: &Simulation, node: NodeId) -> Option<usize> {
    let beliefs = run.members().get(node)?.node.membership().members()?.iter();
    Some(
        beliefs
            .filter(|belief| run.status_of(belief.said.about) == Some(Status::Up))
            .count(),
    )
}

pub(super) fn running_others(run: &Simulation) -> usize {
    run.members()
        .values()
        .filter(|member| member.status == Status::Up)
        .count()
        .saturating_sub(1)
}

/// A cluster whose nodes are meant to know all members, and have stopped learning of more.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Unformed {
    /// The node that knows the fewest.
    pub node: NodeId,
    /// The number of running nodes that it knows, and the number that there are besides it.
    known: usize,
    others: usize,
    pub remedy: Remedy,
}

impl Unformed {
    /// Returns `None` if every running node has heard of every other, or if the lists may still grow.
    pub(crate) fn of(run: &Simulation) -> Option<Self> {
        let running = || {
            run.members()
                .iter()
                .filter(|(_, member)| member.status == Status::Up)
        };
        let has_settled =
            running().all(|(_, member)| member.node.membership().has_stopped_introducing());
        if !has_settled || !is_quiet(run, SimTime::ZERO) {
            return None;
        }

        let counts = running().filter_map(|(id, _)| Some((known_others(run, id)?, id)));
        let (known, node) = counts.min()?;
        let others = running_others(run);
        // A node that knows nobody is a newcomer, which has a sentence of its own.
        (1..others).contains(&known).then_some(Self {
            node,
            known,
            others,
            remedy: Remedy::JoinAll,
        })
    }

    /// Returns it as a sentence, without its capital and its full stop.
    pub(crate) fn brief(self, wording: Wording<'_>) -> String {
        format!(
            "the cluster has not formed: {} knows only {} of the {} others",
            wording.name(self.node),
            self.known,
            self.others
        )
    }

    /// Returns the same with its reason.
    #[cfg(any(test, not(target_arch = "wasm32")))]
    fn sentence(self, wording: Wording<'_>) -> String {
        let protocol = wording.run.choice().about_membership().display_name();
        format!(
            "{}, because {protocol} spreads joins and changes, but not the peers that a node is given",
            self.brief(wording)
        )
    }
}

/// Returns the terminal's sentence about nodes that have not found each other, with its remedy.
#[cfg(any(test, not(target_arch = "wasm32")))]
pub(crate) fn advice(run: &Simulation) -> Option<String> {
    let wording = Wording::of(run);
    let (sentence, remedy) = match stranded(run) {
        Some(finding) => (
            wording.sentence(&finding, &finding.nodes),
            finding.remedy(run),
        ),
        None => {
            Unformed::of(run).map(|unformed| (unformed.sentence(wording), Some(unformed.remedy)))?
        }
    };
    Some(match remedy {
        Some(remedy) => format!("{sentence}; {}", remedy.advice(run)),
        None => sentence,
    })
}

#[cfg(test)]
mod tests;
