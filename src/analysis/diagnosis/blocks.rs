//! Turns what blocks the ways to nodes into causes.

use super::{Cause, is_quiet, joins, scripts};
use crate::message::{Liveness, NodeId};
use crate::simulation::{Block, Simulation, Status, Tellers, Ways};

impl Cause {
    /// Returns the cause that names a block; `None` if there is no way to be blocked.
    pub(super) fn of(block: Block) -> Option<Self> {
        match block {
            Block::TellersDown(down) => Some(Self::TellersDown(down)),
            Block::Behind(down) => Some(Self::Behind(down)),
            Block::Closed(barrier) => Some(Self::CutOff(barrier)),
            Block::NoReply(barrier) => Some(Self::NoReply(barrier)),
            Block::NoWay => None,
        }
    }
}

/// Returns the links that news takes now. A script may answer a node that is not its peer; once news stands still, that is not counted on.
pub(super) fn usual_ways(run: &Simulation) -> Ways<'_> {
    if run.choice().about().is_custom
        && !run.may_gain_peers()
        && is_quiet(run, run.coverage().progressed_at())
    {
        Ways::to_peers(run)
    } else {
        Ways::present(run)
    }
}

/// Returns by index why the tellers do not reach each of some running nodes, if they do not.
pub(super) fn causes(run: &Simulation, tellers: &Tellers, nodes: &[usize]) -> Vec<Option<Cause>> {
    let ways = usual_ways(run);
    let mut blocks = ways.blocks(tellers, nodes);

    // Nodes may have dropped a peer because of an obstacle, and take it back when that is gone.
    let unlinked: Vec<usize> = nodes
        .iter()
        .copied()
        .filter(|at| blocks[*at] == Some(Block::NoWay))
        .collect();
    let mut is_acquainted = vec![false; blocks.len()];
    if !unlinked.is_empty() {
        let mut possible = Ways::possible(run).blocks(tellers, &unlinked);
        for at in unlinked {
            is_acquainted[at] = possible[at].is_none();
            // The old list of a dead node is no way to somebody whom the living have given up.
            let is_stale = |block: &Block| {
                matches!(block, Block::Behind(down) if down.iter().all(|id| run.status_of(*id) == Some(Status::Dead)))
                    && is_given_up(run, run.members().ids()[at])
            };
            blocks[at] = possible[at]
                .take()
                .filter(|block| !is_stale(block))
                .or(Some(Block::NoWay));
        }
    }

    let failed_joins = joins::in_the_way(run, &ways, tellers);
    let without_way = |at: usize| {
        let (teller, block) = ways.new_link(tellers, at)?;
        let would_drop = is_acquainted[at] || run.would_lose_link(teller, run.members().ids()[at]);
        match block {
            Some(block) => Cause::of(block),
            None if let Some(join) = failed_joins[at] => Some(Cause::Unjoined(join)),
            None if would_drop && has_membership_settled(run) => Some(Cause::NoLastingWay(teller)),
            None => Some(Cause::NoWay(teller)),
        }
    };
    let cause = |(at, (block, unanswered)): (usize, (Option<Block>, Option<Cause>))| match block {
        Some(Block::Behind(down)) if down.iter().all(|node| is_dropped(run, *node)) => {
            without_way(at)
        }
        Some(block) => Cause::of(block).or_else(|| without_way(at)),
        None => unanswered,
    };
    blocks
        .into_iter()
        .zip(scripts::unanswered(run, tellers, nodes))
        .enumerate()
        .map(cause)
        .collect()
}

/// Returns whether a node is dead, and the membership protocol has removed all links to it. Only its own old links would be a way.
fn is_dropped(run: &Simulation, node: NodeId) -> bool {
    let mut running = run
        .ids_where(|member| member.status == Status::Up)
        .into_iter();
    run.status_of(node) == Some(Status::Dead)
        && has_membership_settled(run)
        && !running.any(|id| run.can_tell(id, node))
}

/// Returns whether a running node has declared this one dead.
fn is_given_up(run: &Simulation, node: NodeId) -> bool {
    let running = run
        .members()
        .values()
        .filter(|member| member.status == Status::Up);
    let mut beliefs = running.filter_map(|member| member.node.membership().members()?.get(node));
    beliefs.any(|belief| belief.said.is == Liveness::Dead)
}

/// Returns whether a membership protocol chooses the links that news takes, and has had time to find better ones.
pub(super) fn has_membership_settled(run: &Simulation) -> bool {
    run.choice().about_membership().writes_to_strangers
        && !run.choice().about().is_custom
        && run.settings().gossip().is_some()
        && is_quiet(run, run.coverage().progressed_at())
}
