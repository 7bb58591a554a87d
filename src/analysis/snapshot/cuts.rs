//! The cuts of a run by their causes, which decide how a link is healed.

use crate::message::NodeId;
use crate::network::Cuts;
use crate::simulation::{Barrier, Simulation};

/// The most cuts that are drawn without a link.
const IMPLIED_MAX: usize = 100;

/// The cuts of a run.
#[derive(Debug, Default, PartialEq)]
pub(crate) struct CutLinks {
    pub by_hand: Cuts,
    by_schedule: Vec<(u32, Cuts)>,
    /// The pairs with a cut of their own and no link, by index: everyone knows everyone, or the two are no peers.
    pub implied: Vec<(usize, usize)>,
    /// The ways to peers that lose every message, by index. Larger rooms draw no single links.
    lossy: Vec<(usize, usize)>,
}

impl CutLinks {
    pub(crate) fn of(run: &Simulation) -> Self {
        let links = &run.network().links;
        let members = run.members();
        let has_no_link =
            |a, b| run.choice().knows_everybody() || !run.can_tell(a, b) && !run.can_tell(b, a);
        let pairs = links
            .cuts
            .ways()
            .iter()
            .filter(|&&(from, to)| has_no_link(from, to))
            .filter(|&&(from, to)| from < to || !links.cuts.is_way_cut(to, from));

        Self {
            by_hand: links.cuts.clone(),
            lossy: ways_with_total_loss(run),
            by_schedule: links.layers().to_vec(),
            implied: pairs
                .filter_map(|&(a, b)| members.place(a).zip(members.place(b)))
                .take(IMPLIED_MAX)
                .collect(),
        }
    }

    /// Returns whether a link, given by the indexes of its ends, loses every message in at least one direction.
    pub(crate) fn loses_all(&self, a: usize, b: usize) -> bool {
        self.lossy.contains(&(a, b)) || self.lossy.contains(&(b, a))
    }

    /// Returns the number of a schedule that cuts a link in either direction.
    pub(crate) fn schedule_between(&self, a: NodeId, b: NodeId) -> Option<u32> {
        let (number, _) = self
            .by_schedule
            .iter()
            .find(|(_, cuts)| cuts.is_cut(a, b) || cuts.is_cut(b, a))?;
        Some(*number)
    }
}

fn ways_with_total_loss(run: &Simulation) -> Vec<(usize, usize)> {
    const NODES_MAX: usize = 100;

    let members = run.members();
    let mut ways = Vec::new();
    for (index, (id, member)) in members
        .iter()
        .enumerate()
        .filter(|_| members.len() <= NODES_MAX)
    {
        let peers = member.node.peers().iter();
        let unreached =
            peers.filter(|peer| matches!(run.barrier(id, **peer), Some(Barrier::Loss(_))));
        ways.extend(unreached.filter_map(|peer| Some((index, members.place(*peer)?))));
    }
    ways
}
