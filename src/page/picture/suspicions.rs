//! The lines in the picture that show who doubts whom.

use crate::draw::geometry::FULL_CARDS_MAX;
use crate::message::Liveness;
use crate::simulation::Simulation;

/// One node's doubt about another. Nodes are given by index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Suspicion {
    pub from: usize,
    pub about: usize,
    /// It has declared the other dead.
    pub is_final: bool,
}

/// Returns the doubts about the node that the room's question is about; none in a room where so many lines would hide the rest.
pub(crate) fn suspicions(run: &Simulation) -> Vec<Suspicion> {
    let members = run.members();
    let Some(doubt) = (members.len() <= FULL_CARDS_MAX)
        .then(|| run.doubt())
        .flatten()
    else {
        return Vec::new();
    };
    let doubters = doubt
        .witnesses
        .iter()
        .filter(|witness| witness.is != Liveness::Alive);
    let lines = doubters.filter_map(|witness| {
        Some(Suspicion {
            from: members.place(witness.node)?,
            about: members.place(doubt.about)?,
            is_final: witness.is == Liveness::Dead,
        })
    });
    lines.collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::played;

    #[test]
    fn a_line_leads_from_each_doubter_to_the_silent_node() {
        let lines = |then: &str| {
            let room = "protocol mail over swim\nset gossip 1s\nlatency 50ms\nset topology complete\nnew 4\nrun 5s\nkill 8002";
            let lines = suspicions(&played(&format!("{room}\n{then}")));
            Vec::from_iter(
                lines
                    .iter()
                    .map(|line| (line.from, line.about, line.is_final)),
            )
        };
        assert_eq!(lines(""), []);
        assert!(lines("run 3s").iter().any(|(.., is_final)| !is_final));
        assert_eq!(lines("run 30s"), [(0, 1, true), (2, 1, true), (3, 1, true)]);
    }
}
