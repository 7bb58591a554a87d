//! Turns what blocks the ways to nodes into causes.

use super::{Cause, is_quiet};
use crate::simulation::{Block, Simulation, Tellers, Ways};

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

/// Returns by index why the tellers do not reach each of some running nodes, if they do not.
pub(super) fn causes(run: &Simulation, tellers: &Tellers, nodes: &[usize]) -> Vec<Option<Cause>> {
    let ways = Ways::present(run);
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
            blocks[at] = possible[at].take().or(Some(Block::NoWay));
        }
    }

    // A membership protocol that chooses the peers has had its time to link them.
    let has_chosen = run.choice().about_membership().writes_to_strangers
        && !run.choice().about().is_custom
        && run.settings().gossip().is_some()
        && is_quiet(run, run.coverage().progressed_at());
    let without_way = |at: usize| {
        let (teller, block) = ways.new_link(tellers, at)?;
        match block {
            Some(block) => Cause::of(block),
            None if has_chosen && is_acquainted[at] => Some(Cause::NoLastingWay(teller)),
            None => Some(Cause::NoWay(teller)),
        }
    };
    blocks
        .into_iter()
        .enumerate()
        .map(|(at, block)| Cause::of(block?).or_else(|| without_way(at)))
        .collect()
}
