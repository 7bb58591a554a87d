//! The faint lines of a small room in which all know all, and which therefore has no links of its own.

use super::following::UNFOLLOWED_MAX;
use crate::simulation::Simulation;

/// Returns the pairs of nodes, by index, between which nothing is cut; none in other rooms.
pub(crate) fn implied_links(run: &Simulation) -> Vec<(usize, usize)> {
    let (ids, links) = (run.members().ids(), &run.network().links);
    if !run.choice().knows_everybody() || ids.len() > UNFOLLOWED_MAX {
        return Vec::new();
    }
    let pairs = (0..ids.len()).flat_map(|b| (0..b).map(move |a| (a, b)));
    let is_open = |from: usize, to: usize| !links.is_cut(ids[from], ids[to]);
    pairs
        .filter(|&(a, b)| is_open(a, b) && is_open(b, a))
        .collect()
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
