//! Topologies: the links between nodes that are created together, chosen with `set topology`.

use std::collections::BTreeSet;
use std::fmt;

use serde::{Deserialize, Serialize};

use crate::base::ratio::Ratio;
use crate::base::rng::{Draw, Purpose, Seed, Stream};

/// The maximum number of links between nodes created together: those of a thousand nodes that all know each other.
pub(crate) const LINKS_MAX: u64 = 500_000;
/// The maximum number of pairs of nodes for which a link is drawn at random: those of twenty thousand nodes.
pub(crate) const PAIRS_DRAWN_MAX: u64 = 200_000_000;

/// A topology. All links are bidirectional.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Topology {
    /// Each node is linked to the previous and the next one, and the last to the first.
    Ring,
    /// Each node is linked to the previous and the next one.
    Line,
    /// Every node is linked to the first one.
    Star,
    /// Every node is linked to every other.
    Complete,
    /// The default: a ring, so that the graph is connected, and from each node that many more links to random nodes, 1
    /// to 20.
    Random(u32),
    /// A binary tree, filled row by row: each node is linked to its parent and up to two children.
    Tree,
    /// A grid, as wide as it is high or one wider: each node is linked to its neighbours on the left and right, above
    /// and below.
    Grid,
    /// A grid in which each row and each column is closed to a ring.
    Torus,
    /// A random regular graph: each node is linked to that many random others, 1 to 40. If the
    /// number of link ends is odd, one node has a link less; in almost complete graphs a few nodes can have fewer. From
    /// degree 3 on it is almost always connected.
    Regular(u32),
    /// Each pair of nodes is linked with that probability (Erdős and Rényi 1959, Gilbert 1959). Below ln n / n the
    /// graph is usually disconnected.
    ErdosRenyi(Ratio),
    /// A ring in which each node is linked to its nearest neighbours, an even number from 2 to
    /// 40. Each link is moved to a random node with that probability (Watts and Strogatz 1998).
    WattsStrogatz(u32, Ratio),
    /// Nodes are added one after the other. Each makes that many links, 1 to 20, to earlier
    /// nodes, with a probability proportional to the links that they already have (Barabási and Albert 1999). The first
    /// few are all linked to each other.
    BarabasiAlbert(u32),
    /// A grid in three dimensions, as wide as it is deep and at most as high.
    Cube,
    /// A grid, and from each node one more link to a random node.
    Imperfect,
    /// Two complete halves with one link between them.
    Bridge,
}

impl Topology {
    /// The maximum number of additional links from each node of a random topology.
    pub(crate) const RANDOM_MAX: u32 = 20;

    /// The maximum degree of a regular topology.
    pub(crate) const REGULAR_MAX: u32 = 40;
    /// The maximum number of nearest neighbours in a Watts–Strogatz topology.
    pub(crate) const NEAREST_MAX: u32 = 40;

    /// The valid arguments of `set topology`.
    pub(crate) const FORMS: &'static str = "ring, line, star, complete, random K, tree, grid, torus, cube, imperfect, regular \
        K, er P, ws K P, ba M or bridge";

    /// The first words of these arguments.
    #[rustfmt::skip]
    pub(crate) const NAMES: [&'static str; 15] = [
        "ring", "line", "star", "complete", "random", "tree", "grid", "torus", "cube", "imperfect",
        "regular", "er", "ws", "ba", "bridge",
    ];

    /// Other names of the topologies, from books and other tools.
    #[rustfmt::skip]
    const ALIASES: [(&'static str, &'static str); 14] = [
        ("ring", "circle cycle loop circular"),
        ("line", "chain path linear bus"),
        ("star", "hub hubandspoke centralized centralised"),
        ("complete", "full fully fullyconnected fullmesh mesh clique alltoall all kn \
            completegraph fullnetwork everyone"),
        ("tree", "binary binarytree btree hierarchy"),
        ("grid", "2d 2dgrid grid2d lattice square matrix 2dmesh mesh2d"),
        ("torus", "2dtorus torus2d toroid toroidal donut"),
        ("cube", "3d 3dgrid grid3d cubic"),
        ("imperfect", "imp2d imperfect2d imperfectgrid imperfect2dgrid"),
        ("bridge", "barbell dumbbell twoclusters"),
        ("regular", "kregular randomregular"),
        ("er", "erdosrenyi erdősrényi gnp gilbert"),
        ("ws", "wattsstrogatz smallworld"),
        ("ba", "barabasialbert barabásialbert scalefree preferential powerlaw"),
    ];

    /// Returns the topology's own name for a name in lower case, or the word itself if it is unknown.
    pub(crate) fn called(word: &str) -> &str {
        let plain: String = word.chars().filter(|c| c.is_alphanumeric()).collect();
        let is_it = |(name, others): &&(&str, &str)| {
            *name == plain || others.split(' ').any(|other| other == plain)
        };
        let known = Self::ALIASES.iter().find(is_it);
        known.map_or(word, |(name, _)| name)
    }

    /// Checks the maximum number of peers of a node and the number of links among `n` nodes.
    ///
    /// # Errors
    /// Returns one sentence if there are more peers than `peers_max` or more links than [`LINKS_MAX`].
    pub(crate) fn check(
        self,
        n: u32,
        peers: u64,
        links: u64,
        peers_max: usize,
    ) -> Result<(), String> {
        let too_many = format!("{n} nodes in a {self} topology would");
        if peers > peers_max as u64 {
            return Err(format!(
                "{too_many} give one of them {peers} peers; the limit is {peers_max}"
            ));
        }
        if links > LINKS_MAX {
            return Err(format!(
                "{too_many} make {links} links; the limit is {LINKS_MAX}"
            ));
        }
        Ok(())
    }

    /// Checks the same limits before any link is made, if the result is certain by then. This refuses topologies that
    /// would use all memory.
    ///
    /// # Errors
    /// Returns the same as [`check`](Self::check), or one sentence if more than [`PAIRS_DRAWN_MAX`] pairs would need a
    /// random draw.
    pub(crate) fn check_beforehand(self, n: u32, peers_max: usize) -> Result<(), String> {
        let pairs = |n: u64| n * n.saturating_sub(1) / 2;
        let all = u64::from(n);
        let half = u64::from(n.div_ceil(2));
        let others = all.saturating_sub(1);
        let (peers, links) = match self {
            Self::Complete => (others, pairs(all)),
            Self::Star => (others, others),
            Self::Bridge => (half, pairs(half) + pairs(all - half) + 1),
            // Some links are drawn twice, but never as many as half of them.
            Self::Random(more) => (0, all * u64::from(more) / 2),
            Self::Regular(degree) => (0, all * u64::from(degree) / 2),
            Self::WattsStrogatz(nearest, _) => (0, all * u64::from(nearest / 2)),
            Self::BarabasiAlbert(each) => (0, all.saturating_sub(each.into()) * u64::from(each)),
            Self::ErdosRenyi(share) => {
                if pairs(all) > PAIRS_DRAWN_MAX && share != Ratio::NONE {
                    return Err(format!(
                        "{n} nodes in an {self} topology have {} possible links; the limit is {PAIRS_DRAWN_MAX}; \
                         regular K makes links for each node instead",
                        pairs(all)
                    ));
                }
                let expected = u128::from(pairs(all)) * u128::from(share.ppm()) / 1_000_000;
                (0, expected as u64 / 2)
            }
            Self::Ring
            | Self::Line
            | Self::Tree
            | Self::Grid
            | Self::Torus
            | Self::Cube
            | Self::Imperfect => (0, 0),
        };
        // For a few nodes, the estimates above may be too high.
        if all <= peers_max as u64 {
            Ok(())
        } else {
            self.check(n, peers, links, peers_max)
        }
    }

    /// Returns the links among `n` nodes numbered from 0, sorted and without duplicates, each with the smaller number
    /// first.
    ///
    /// `salt` gives each creation of nodes in a run its own random draws.
    pub(crate) fn links(self, n: u32, seed: Seed, salt: u64) -> Vec<(u32, u32)> {
        let mut links: Vec<(u32, u32)> = Vec::new();
        let mut link = |a: u32, b: u32| {
            if a != b {
                links.push((a.min(b), a.max(b)));
            }
        };
        let stream = Stream::new(seed, Purpose::Topology, salt);
        // The grid is at least as wide as it is high.
        let width = n.isqrt() + u32::from(n.isqrt().pow(2) < n);
        match self {
            Self::Ring => (0..n).for_each(|i| link(i, (i + 1) % n)),
            Self::Line => (1..n).for_each(|i| link(i - 1, i)),
            Self::Star => (1..n).for_each(|i| link(0, i)),
            Self::Complete => (0..n).for_each(|i| (i + 1..n).for_each(|j| link(i, j))),
            Self::Random(more) => {
                for i in 0..n {
                    link(i, (i + 1) % n);
                    for k in 0..more {
                        let draw = stream.draw(u64::from(i) << 8 | u64::from(k));
                        link(i, draw.below(n));
                    }
                }
            }
            Self::Tree => (1..n).for_each(|i| link((i - 1) / 2, i)),
            Self::Grid | Self::Torus => {
                for i in 0..n {
                    let (row, column) = (i / width, i % width);
                    if column + 1 < width && i + 1 < n {
                        link(i, i + 1);
                    } else if self == Self::Torus {
                        link(i, row * width);
                    }
                    if i + width < n {
                        link(i, i + width);
                    } else if self == Self::Torus {
                        link(i, column);
                    }
                }
            }
            Self::Cube => {
                // The side of the smallest cube with room for all nodes.
                let side = (1..).find(|side: &u32| side.pow(3) >= n).unwrap_or(1);
                for i in 0..n {
                    let (x, y) = (i % side, i / side % side);
                    let ahead = [(x + 1 < side, 1), (y + 1 < side, side), (true, side * side)];
                    for (_, step) in ahead.iter().filter(|(is_there, _)| *is_there) {
                        if i + step < n {
                            link(i, i + step);
                        }
                    }
                }
            }
            Self::Imperfect => {
                (0..n).for_each(|i| link(i, stream.draw(u64::from(i)).below(n)));
                links.extend(Self::Grid.links(n, seed, salt));
            }
            Self::Regular(degree) => links.extend(regular(n, degree, stream)),
            Self::ErdosRenyi(share) => {
                // In the order of the result, so that sorting is fast.
                let Some(last) = Draw::last_that_happens(share.ppm()) else {
                    return Vec::new();
                };
                for i in 0..n {
                    for j in i + 1..n {
                        let draw = stream.draw(u64::from(j) << 32 | u64::from(i));
                        if draw.bits() <= last {
                            link(i, j);
                        }
                    }
                }
            }
            Self::WattsStrogatz(nearest, share) => {
                links.extend(small_world(n, nearest, share, stream));
            }
            Self::BarabasiAlbert(each) => links.extend(preferential(n, each, stream)),
            Self::Bridge => {
                let half = n.div_ceil(2);
                (0..half).for_each(|i| (i + 1..half).for_each(|j| link(i, j)));
                (half..n).for_each(|i| (i + 1..n).for_each(|j| link(i, j)));
                if half > 0 && half < n {
                    link(half - 1, half);
                }
            }
        }
        links.sort_unstable();
        links.dedup();
        links
    }
}

/// The maximum number of draws for one link.
const TRIES_MAX: u64 = 200;

/// Returns the two ends of a link, the smaller number first.
fn pair(a: u32, b: u32) -> (u32, u32) {
    (a.min(b), a.max(b))
}

/// Returns a random regular graph: pairs random link ends. If a pair is no valid link or a duplicate, it exchanges ends
/// with a random other link.
fn regular(n: u32, degree: u32, stream: Stream) -> Vec<(u32, u32)> {
    let degree = degree.min(n.saturating_sub(1));
    let others = n.saturating_sub(1) - degree;
    if others < degree && (n * degree).is_multiple_of(2) {
        // In a dense graph few links are missing, so the missing ones are drawn instead.
        let left_out = regular(n, others, stream);
        let all = (0..n).flat_map(|i| (0..i).map(move |j| (j, i)));
        return all.filter(|link| !left_out.contains(link)).collect();
    }
    let ends: Vec<u32> = (0..n).flat_map(|i| (0..degree).map(move |_| i)).collect();
    let count = ends.len() as u64;
    let ends = stream.shuffled(0, ends);
    let mut links = Vec::new();
    let mut taken = BTreeSet::new();
    let mut wrong = Vec::new();
    // An odd end remains unused.
    for &[one, other] in ends.as_chunks().0 {
        let (a, b) = pair(one, other);
        if a != b && taken.insert((a, b)) {
            links.push((a, b));
        } else {
            wrong.push((a, b));
        }
    }
    for ((a, b), n) in wrong.into_iter().zip(0_u64..) {
        for attempt in 0..TRIES_MAX {
            let draw = stream.draw(count + n * TRIES_MAX + attempt);
            let most = u32::try_from(links.len()).unwrap_or(u32::MAX);
            let at = draw.below(most) as usize;
            let Some(&(c, d)) = links.get(at) else {
                break;
            };
            let (c, d) = if draw.bits() & 1 == 0 { (c, d) } else { (d, c) };
            let first = pair(a, c);
            let second = pair(b, d);
            let fits = a != c && b != d && first != second;
            if fits && !taken.contains(&first) && !taken.contains(&second) {
                taken.remove(&pair(c, d));
                taken.extend([first, second]);
                links[at] = first;
                links.push(second);
                break;
            }
        }
    }
    links
}

/// Returns a ring of nearest neighbours in which the far ends of some links are moved.
fn small_world(n: u32, nearest: u32, share: Ratio, stream: Stream) -> BTreeSet<(u32, u32)> {
    let lags = 1..=(nearest / 2).min(n.saturating_sub(1) / 2);
    let ring = lags
        .clone()
        .flat_map(|lag| (0..n).map(move |i| pair(i, (i + lag) % n)));
    let mut links: BTreeSet<(u32, u32)> = ring.collect();
    for lag in lags {
        for i in 0..n {
            let draws = (u64::from(i) << 8 | u64::from(lag)) << 16;
            let old = pair(i, (i + lag) % n);
            if !stream.draw(draws).happens(share.ppm()) || !links.contains(&old) {
                continue;
            }
            let new = (1..=TRIES_MAX)
                .map(|attempt| stream.draw(draws + attempt).below(n))
                .find(|&other| other != i && !links.contains(&pair(i, other)));
            if let Some(other) = new {
                links.remove(&old);
                links.insert(pair(i, other));
            }
        }
    }
    links
}

/// Returns a graph that grows node by node, with links preferably to nodes that have many.
fn preferential(n: u32, each: u32, stream: Stream) -> Vec<(u32, u32)> {
    let first = (each + 1).min(n);
    let mut links: Vec<(u32, u32)> = (0..first)
        .flat_map(|i| (0..i).map(move |j| (j, i)))
        .collect();
    // Each node occurs once for each of its links, so a uniform draw prefers nodes with many links.
    let mut ends: Vec<u32> = links.iter().flat_map(|&(a, b)| [a, b]).collect();
    for i in first..n {
        let mut known = BTreeSet::new();
        let most = u32::try_from(ends.len()).unwrap_or(u32::MAX);
        for attempt in 0..u64::from(each) * TRIES_MAX {
            if known.len() == each as usize {
                break;
            }
            let draw = stream.draw(u64::from(i) << 32 | attempt);
            known.insert(ends[draw.below(most) as usize]);
        }
        for other in known {
            links.push((other, i));
            ends.extend([other, i]);
        }
    }
    links
}

impl Default for Topology {
    fn default() -> Self {
        Self::Random(1)
    }
}

impl fmt::Display for Topology {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Ring => f.write_str("ring"),
            Self::Line => f.write_str("line"),
            Self::Star => f.write_str("star"),
            Self::Complete => f.write_str("complete"),
            Self::Random(more) => write!(f, "random {more}"),
            Self::Tree => f.write_str("tree"),
            Self::Cube => f.write_str("cube"),
            Self::Imperfect => f.write_str("imperfect"),
            Self::Grid => f.write_str("grid"),
            Self::Torus => f.write_str("torus"),
            Self::Regular(degree) => write!(f, "regular {degree}"),
            Self::ErdosRenyi(share) => write!(f, "er {share}"),
            Self::WattsStrogatz(nearest, share) => write!(f, "ws {nearest} {share}"),
            Self::BarabasiAlbert(each) => write!(f, "ba {each}"),
            Self::Bridge => f.write_str("bridge"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Topology::*;
    use super::*;

    fn links(topology: Topology, n: u32) -> Vec<(u32, u32)> {
        topology.links(n, Seed(1), 0)
    }

    /// Returns the links as text: `0-1 0-3`.
    fn written(topology: Topology, n: u32) -> String {
        let all = links(topology, n).into_iter();
        let all: Vec<String> = all.map(|(a, b)| format!("{a}-{b}")).collect();
        all.join(" ")
    }

    #[test]
    fn simple_topologies_have_the_right_links() {
        assert_eq!(written(Ring, 4), "0-1 0-3 1-2 2-3");
        assert_eq!(written(Line, 4), "0-1 1-2 2-3");
        assert_eq!(written(Star, 4), "0-1 0-2 0-3");
        assert_eq!(links(Complete, 4).len(), 6);
        for shape in [Ring, Line, Random(2)] {
            assert_eq!(links(shape, 0), []);
            assert_eq!(links(shape, 1), []);
            assert_eq!(links(shape, 2), [(0, 1)], "{shape}");
        }
    }

    #[test]
    fn only_topologies_that_are_too_large_are_refused_before_a_link_is_made() {
        let share = Ratio::from_ppm;
        let peers_max = 1_000;
        for (shape, n, why) in [
            (Complete, 100_000, "give one of them 99999 peers"),
            (Star, 100_000, "give one of them 99999 peers"),
            (Bridge, 100_000, "give one of them 50000 peers"),
            (Random(20), 100_000, "make 1000000 links"),
            (Regular(40), 100_000, "make 2000000 links"),
            (WattsStrogatz(40, HALF), 100_000, "make 2000000 links"),
            (BarabasiAlbert(20), 100_000, "make 1999600 links"),
            (
                ErdosRenyi(share(1)),
                100_000,
                "have 4999950000 possible links",
            ),
            (ErdosRenyi(HALF), 5_000, "make 3124375 links"),
        ] {
            let refused = shape.check_beforehand(n, peers_max).expect_err(why);
            assert!(refused.contains(why), "{refused}");
        }
        // Valid topologies pass, and those slightly above a limit are counted after they are made.
        for shape in every_topology() {
            for n in [0, 1, 2, 7, 1_001, 1_100] {
                let made = links(shape, n);
                let most = degrees(&made, n).into_iter().max().unwrap_or_default();
                let after = shape.check(n, most.into(), made.len() as u64, peers_max);
                let before = shape.check_beforehand(n, peers_max);
                assert!(
                    before.is_ok() || after.is_err(),
                    "{n} in {shape}: {before:?}"
                );
            }
        }
        for shape in [
            Ring,
            Line,
            Tree,
            Grid,
            Torus,
            Cube,
            Imperfect,
            Regular(5),
            ErdosRenyi(Ratio::NONE),
        ] {
            assert_eq!(
                shape.check_beforehand(100_000, peers_max),
                Ok(()),
                "{shape}"
            );
        }
    }

    #[test]
    fn a_random_topology_contains_the_ring_and_depends_on_the_seed() {
        let random = links(Random(2), 50);
        assert!(
            links(Ring, 50).iter().all(|link| random.contains(link)),
            "{random:?}"
        );
        assert!((100..=150).contains(&random.len()), "{}", random.len());
        assert_eq!(random, links(Random(2), 50));
        assert_ne!(random, Random(2).links(50, Seed(2), 0));
        assert_ne!(random, Random(2).links(50, Seed(1), 50));
    }

    fn degrees(links: &[(u32, u32)], n: u32) -> Vec<u32> {
        let mut degrees = vec![0; n as usize];
        for &(a, b) in links {
            degrees[a as usize] += 1;
            degrees[b as usize] += 1;
        }
        degrees
    }

    /// Returns the number of nodes that can be reached from the first one.
    fn reached(links: &[(u32, u32)], n: u32) -> usize {
        let mut known = vec![false; n as usize];
        known[0] = true;
        for _ in 0..n {
            for &(a, b) in links {
                let either = known[a as usize] || known[b as usize];
                known[a as usize] = either;
                known[b as usize] = either;
            }
        }
        known.into_iter().filter(|known| *known).count()
    }

    const HALF: Ratio = Ratio::from_ppm(500_000);

    fn every_topology() -> Vec<Topology> {
        vec![
            Ring,
            Line,
            Star,
            Complete,
            Random(2),
            Tree,
            Grid,
            Torus,
            Cube,
            Imperfect,
            Regular(3),
            Regular(4),
            ErdosRenyi(HALF),
            WattsStrogatz(4, Ratio::from_ppm(100_000)),
            BarabasiAlbert(2),
            Bridge,
        ]
    }

    #[test]
    fn links_are_unique_sorted_and_valid() {
        for shape in every_topology() {
            for n in [0, 1, 2, 3, 4, 5, 6, 7, 12, 50] {
                let links = links(shape, n);
                assert!(
                    links.windows(2).all(|w| w[0] < w[1]),
                    "{shape} of {n}: {links:?}"
                );
                assert!(
                    links.iter().all(|&(a, b)| a < b && b < n),
                    "{shape} of {n}: {links:?}"
                );
                assert_eq!(links, self::links(shape, n), "{shape} of {n}");
            }
            assert_eq!(links(shape, 1), [], "{shape}");
        }
    }

    #[test]
    fn fixed_topologies_have_the_right_links() {
        assert_eq!(written(Tree, 6), "0-1 0-2 1-3 1-4 2-5");
        assert_eq!(written(Grid, 5), "0-1 0-3 1-2 1-4 3-4");
        assert_eq!(written(Grid, 6), "0-1 0-3 1-2 1-4 2-5 3-4 4-5");
        assert_eq!(
            written(Cube, 8),
            "0-1 0-2 0-4 1-3 1-5 2-3 2-6 3-7 4-5 4-6 5-7 6-7"
        );
        assert_eq!(links(Cube, 27).len(), 54);
        let imperfect = links(Imperfect, 25);
        let grid = links(Grid, 25);
        assert!(grid.iter().all(|link| imperfect.contains(link)));
        assert!((50..=65).contains(&imperfect.len()), "{imperfect:?}");
        assert_eq!(written(Torus, 6), "0-1 0-2 0-3 1-2 1-4 2-5 3-4 3-5 4-5");
        assert_eq!(
            written(Bridge, 7),
            "0-1 0-2 0-3 1-2 1-3 2-3 3-4 4-5 4-6 5-6"
        );
        assert_eq!(degrees(&links(Torus, 25), 25), [4; 25]);
        assert_eq!(links(Grid, 100).len(), 180);
    }

    #[test]
    fn in_a_regular_topology_all_nodes_have_the_same_degree() {
        for (n, degree) in [(10, 3), (50, 4), (100, 5), (6, 5), (500, 20), (41, 40)] {
            let links = links(Regular(degree), n);
            let degrees = degrees(&links, n);
            let whole = vec![degree; n as usize];
            assert_eq!(degrees, whole, "{n} nodes of degree {degree}");
            assert_eq!(
                reached(&links, n),
                n as usize,
                "{n} of degree {degree} are not connected"
            );
        }
        let odd = degrees(&links(Regular(3), 11), 11);
        assert_eq!(odd.iter().sum::<u32>(), 32, "one has one less: {odd:?}");
        assert!(odd.iter().all(|d| (2..=3).contains(d)), "{odd:?}");
    }

    #[test]
    fn pairs_are_linked_with_the_given_probability() {
        let of = |percent: u32| links(ErdosRenyi(Ratio::from_ppm(percent * 10_000)), 200);
        assert_eq!((of(0).len(), of(100).len()), (0, 19_900));
        // 19,900 pairs: a standard deviation of 42 about 1,990.
        assert!((1_820..2_160).contains(&of(10).len()), "{}", of(10).len());
        assert!(
            of(5).iter().all(|link| of(10).contains(link)),
            "not a subset"
        );
    }

    #[test]
    fn a_small_world_is_a_ring_with_some_links_moved() {
        let of = |percent: u32, n| links(WattsStrogatz(4, Ratio::from_ppm(percent * 10_000)), n);
        assert_eq!(of(0, 6).len(), 12);
        assert_eq!(degrees(&of(0, 100), 100), [4; 100]);
        let ring = of(0, 100);
        for (percent, least, most) in [(10, 8, 35), (100, 170, 200)] {
            let moved = of(percent, 100);
            assert_eq!(moved.len(), 200, "a link is moved, not lost");
            let away = ring.iter().filter(|link| !moved.contains(link)).count();
            assert!((least..=most).contains(&away), "{away} moved at {percent}%");
        }
        assert_eq!(reached(&of(10, 100), 100), 100);
    }

    #[test]
    fn nodes_with_many_links_get_more_of_them() {
        let n = 1_000;
        let links = links(BarabasiAlbert(2), n);
        assert_eq!(links.len(), 3 + 2 * 997);
        assert_eq!(reached(&links, n), n as usize);
        let mut degrees = degrees(&links, n);
        assert!(degrees.iter().all(|d| *d >= 2), "a node made too few");
        degrees.sort_unstable();
        // The maximum degree grows like the square root of n, far above that of a random graph. Half of the nodes have
        // the minimum or one more.
        assert!((40..200).contains(&degrees[999]), "{}", degrees[999]);
        assert!(degrees[500] <= 3, "{}", degrees[500]);
        assert_eq!(written(BarabasiAlbert(3), 3), "0-1 0-2 1-2");
    }

    #[test]
    fn random_topologies_never_change_because_recordings_depend_on_them() {
        assert_eq!(
            written(Regular(3), 6),
            "0-2 0-3 0-4 1-2 1-3 1-5 2-5 3-4 4-5"
        );
        assert_eq!(written(ErdosRenyi(HALF), 5), "0-4 1-2 2-3 2-4 3-4");
        assert_eq!(
            written(WattsStrogatz(2, HALF), 6),
            "0-2 0-3 1-3 2-3 3-5 4-5"
        );
        assert_eq!(written(BarabasiAlbert(1), 6), "0-1 1-2 1-3 1-4 2-5");
    }
}
