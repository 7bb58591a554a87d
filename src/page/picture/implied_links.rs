//! Links that only say that all know all. They are faint lines in a small room, also beside a tree or a mesh.

use crate::analysis::snapshot::LinkMark;
use crate::page::subject::following::UNFOLLOWED_MAX;
use crate::simulation::Simulation;

/// Returns the pairs of nodes, by index, between which nothing is cut; none in other rooms.
pub(crate) fn implied_links(run: &Simulation) -> Vec<(usize, usize)> {
    let ids = run.members().ids();
    let links = &run.network().links;
    if !run.choice().knows_everybody() || ids.len() > UNFOLLOWED_MAX {
        return Vec::new();
    }
    let pairs = (0..ids.len()).flat_map(|b| (0..b).map(move |a| (a, b)));
    let is_open = |from: usize, to: usize| !links.is_cut(ids[from], ids[to]);
    pairs
        .filter(|&(a, b)| is_open(a, b) && is_open(b, a))
        .collect()
}

/// Returns a test for the links, by index, that are only faint lines: those without a use or a fault, if all nodes are linked and some
/// links have a use.
pub(crate) fn is_implied(nodes: usize, links: usize, marks: &[LinkMark]) -> impl Fn(usize) -> bool {
    let has_implied = 2 * links + nodes == nodes * nodes && marks.iter().any(LinkMark::is_of_use);
    let says_more =
        |mark: &LinkMark| mark.is_of_use() || mark.is_cut() || mark.is_held() || mark.is_slow();
    move |link| {
        has_implied
            && !marks
                .binary_search_by_key(&link, |mark| mark.link)
                .is_ok_and(|at| says_more(&marks[at]))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::played;

    #[test]
    fn a_node_that_is_cut_off_has_no_lines() {
        let lines = |then: &str| {
            implied_links(&played(&format!(
                "protocol mail over everyone\nnew 3\n{then}"
            )))
        };
        assert_eq!(lines(""), [(0, 1), (0, 2), (1, 2)]);
        assert_eq!(lines("isolate 8002"), [(0, 2)]);
        assert_eq!(lines("new 10"), []);
    }
}
