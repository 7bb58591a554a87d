//! The cuts of a run by their causes, which decide how a link is healed.

use crate::message::NodeId;
use crate::network::Cuts;
use crate::simulation::Simulation;

/// The most cuts that are drawn without a link.
const IMPLIED_MAX: usize = 100;

/// The cuts of a run.
#[derive(Debug, Default, PartialEq)]
pub(crate) struct CutLinks {
    pub by_hand: Cuts,
    by_schedule: Vec<(u32, Cuts)>,
    /// The pairs with a cut of their own and no link, by index: everyone knows everyone, or the two are no peers.
    pub implied: Vec<(usize, usize)>,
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
            by_schedule: links.layers().to_vec(),
            implied: pairs
                .filter_map(|&(a, b)| members.place(a).zip(members.place(b)))
                .take(IMPLIED_MAX)
                .collect(),
        }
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
