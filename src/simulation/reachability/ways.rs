//! The paths that news can take, and for each node the obstacle on its best path. This is the one definition of who can reach whom.
//!
//! The links that exist now determine which obstacle is named as the cause. Whether a node is certain to stay cut off depends on more: on
//! all the links that the protocols may still create, which they declare through `protocol/reach.rs`.
//!
//! Nodes are given by index, in order of creation.

use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::rc::Rc;

use super::barriers::Barrier;
use super::tellers::Tellers;
use crate::base::sort;
use crate::message::NodeId;
use crate::network::Loss;
use crate::protocol::{Membership, Peering, Routes};
use crate::simulation::{NodeEntry, Simulation, Status};

/// The costs of obstacles. A node that is down is simpler to mend than a closed link, and either is simpler than two obstacles.
const DOWN_COST: u32 = 2;
const CLOSED_COST: u32 = 3;

/// What keeps news from a running node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Block {
    /// Only these frozen or dead nodes would tell it.
    TellersDown(Rc<[NodeId]>),
    /// The way leads through one of these frozen or dead nodes.
    Behind(Rc<[NodeId]>),
    /// The way leads over a closed link.
    Closed(Barrier),
    /// The way needs replies over a closed link.
    NoReply(Barrier),
    /// No way leads there, whatever is mended.
    NoWay,
}

/// The links of a room.
pub(crate) struct Ways<'a> {
    run: &'a Simulation,
    is_up: Vec<bool>,
    /// The links of each node. Each is listed at both its ends.
    links: Vec<Vec<Link>>,
    /// Further links, which would take quadratic space to list.
    circles: Option<Circles>,
    /// A message is past the barrier of its link, so that barriers prove nothing yet.
    ignores_barriers: bool,
    /// Routes that a protocol uses only once count too.
    counts_welcomes: bool,
    /// News goes only from a node to its peers.
    only_to_peers: bool,
}

/// A link, as one of its ends sees it.
#[derive(Clone, Copy)]
struct Link {
    other: usize,
    knows: bool,
    is_known: bool,
}

/// Groups of nodes in which some know all the others.
struct Circles {
    of: Vec<Option<u32>>,
    knows_all: Vec<bool>,
    /// See [`Simulation::alike_in_barriers`].
    alike: Vec<usize>,
}

/// The best way to a node.
#[derive(Clone, Copy, Default)]
struct Way {
    cost: u32,
    hops: u32,
    /// Its first obstacle.
    hurdle: Option<Hurdle>,
}

#[derive(Clone, Copy)]
enum Hurdle {
    Down(usize),
    Closed(Barrier),
    NoReply(Barrier),
}

#[derive(Clone, Copy, PartialEq)]
enum Direction {
    FromTellers,
    ToTellers,
}

impl Way {
    fn over(self, hurdle: Option<Hurdle>) -> Self {
        let cost = match hurdle {
            None => 0,
            Some(Hurdle::Down(_)) => DOWN_COST,
            Some(Hurdle::Closed(_) | Hurdle::NoReply(_)) => CLOSED_COST,
        };
        Self {
            cost: self.cost + cost,
            hurdle: self.hurdle.or(hurdle),
            ..self
        }
    }

    fn beats(self, other: Option<Self>) -> bool {
        other.is_none_or(|other| (self.cost, self.hops) < (other.cost, other.hops))
    }

    fn is_open(self) -> bool {
        self.hurdle.is_none()
    }
}

impl<'a> Ways<'a> {
    /// Returns the links between the nodes that are peers now.
    pub(crate) fn present(run: &'a Simulation) -> Self {
        Self::of_nodes_with(run, 1)
    }

    /// Returns the present links without those that only their other end knows of.
    pub(crate) fn to_peers(run: &'a Simulation) -> Self {
        Self {
            only_to_peers: true,
            ..Self::present(run)
        }
    }

    /// Returns those that are left in a round, if the membership protocol takes one from each node before news can use it.
    pub(crate) fn after_swaps(run: &'a Simulation) -> Option<Self> {
        (run.peering() == Peering::Swapping && !run.choice.about().rides_along)
            .then(|| Self::of_nodes_with(run, 2))
    }

    fn of_nodes_with(run: &'a Simulation, peers_min: usize) -> Self {
        let mut ways = Self {
            run,
            is_up: run
                .members
                .values()
                .map(|member| member.status == Status::Up)
                .collect(),
            links: vec![Vec::new(); run.members.len()],
            circles: None,
            ignores_barriers: false,
            counts_welcomes: false,
            only_to_peers: false,
        };
        if run.choice.knows_everybody() {
            ways.link_everyone();
            return ways;
        }

        for (id, member) in run
            .members
            .iter()
            .filter(|(_, member)| member.node.peers().len() >= peers_min)
        {
            for &peer in member.node.peers() {
                ways.link(id, peer, false);
            }
        }
        ways
    }

    /// Returns every link that the protocols may come to use without a command. A node that these do not reach is never reached.
    pub(crate) fn possible(run: &'a Simulation) -> Self {
        let mut ways = Self {
            counts_welcomes: true,
            ..Self::present(run)
        };
        for flight in run.arriving() {
            let Some(from) = flight.from else { continue };
            ways.ignores_barriers |= !run.can_cross(from, flight.to);
            // A former peer still gets its answer.
            if !run.can_tell(from, flight.to) && !run.can_tell(flight.to, from) {
                ways.link(from, flight.to, true);
            }
        }
        if run.choice.knows_everybody() || run.choice.about().writes_to_strangers {
            ways.link_everyone();
            return ways;
        }

        let peering = run.peering();
        if peering != Peering::Fixed {
            for (id, member) in run.members.iter() {
                for &contact in member.node.peers().iter().chain(&run.contacts(member)) {
                    ways.link(id, contact, true);
                }
            }
        }

        let learns = |member| {
            matches!(peering, Peering::Transitive | Peering::Swapping) || run.meets_origins(member)
        };
        let knows_all: Vec<bool> = run.members.values().map(learns).collect();
        if knows_all.contains(&true) {
            let islands = run.islands_among(ways.is_up.clone(), &mut run.arriving());
            let of = (0..knows_all.len()).map(|at| islands.of(at)).collect();
            ways.circles = Some(Circles {
                of,
                knows_all,
                alike: run.alike_in_barriers(),
            });
        }
        ways
    }

    fn link(&mut self, node: NodeId, peer: NodeId, is_mutual: bool) {
        if let (Some(node), Some(peer)) =
            (self.run.members.place(node), self.run.members.place(peer))
        {
            self.links[node].push(Link {
                other: peer,
                knows: true,
                is_known: is_mutual,
            });
            self.links[peer].push(Link {
                other: node,
                knows: is_mutual,
                is_known: true,
            });
        }
    }

    fn link_everyone(&mut self) {
        let count = self.is_up.len();
        self.circles = Some(Circles {
            of: vec![Some(0); count],
            knows_all: vec![true; count],
            alike: self.run.alike_in_barriers(),
        });
    }

    fn id(&self, at: usize) -> NodeId {
        self.run.members.ids()[at]
    }

    /// Continues a way over a link of the node `from`; `None` if the protocol sends no news there.
    fn cross(&self, way: Way, from: usize, link: Link, routes: Routes) -> Option<Way> {
        let is_pushed = routes.pushes && link.knows;
        let answers = routes.answers || routes.resends_after_restart && self.counts_welcomes;
        if !(is_pushed
            || routes.offers && link.knows
            || answers && link.is_known && !self.only_to_peers)
        {
            return None;
        }
        if self.ignores_barriers {
            return Some(way);
        }

        let from = self.id(from);
        let to = self.id(link.other);
        let hurdle = match self.run.barrier(from, to) {
            Some(barrier) => Some(Hurdle::Closed(barrier)),
            None if is_pushed => None,
            None => self.run.barrier(to, from).map(Hurdle::NoReply),
        };
        Some(way.over(hurdle))
    }

    /// Returns for each node the way with the fewest obstacles, and among those the shortest. This is Dijkstra's algorithm.
    #[inline(never)]
    fn search(&self, tellers: &Tellers, direction: Direction) -> Vec<Option<Way>> {
        let mut best: Vec<Option<Way>> = vec![None; self.is_up.len()];
        let mut queue = BinaryHeap::new();
        let leaving = |way: Way, at: usize| way.over((!self.is_up[at]).then_some(Hurdle::Down(at)));
        let entry = |way: Way, at: usize| Reverse((leaving(way, at).cost, way.hops, at));

        for (at, barrier) in tellers
            .nodes
            .iter()
            .map(|at| (*at, None))
            .chain(tellers.copies.iter().copied())
        {
            let way = Way::default().over(barrier.map(Hurdle::Closed));
            if way.beats(best[at]) {
                best[at] = Some(way);
                queue.push(entry(way, at));
            }
        }

        let mut kinds_tried = vec![Vec::new(); best.len()];
        while let Some(next @ Reverse((.., at))) = queue.pop() {
            let Some(way) = best[at].filter(|way| entry(*way, at) == next) else {
                continue;
            };
            let onward = Way {
                hops: way.hops + 1,
                ..leaving(way, at)
            };

            // Nodes of one kind reach the same others in their circle, so only the first of them has to try.
            let mut in_circle = Vec::new();
            if let Some(circles) = &self.circles {
                let kind = (circles.of[at], circles.knows_all[at], tellers.routes[at]);
                let tried = &mut kinds_tried[circles.alike[at]];
                if !tried.contains(&kind) {
                    tried.push(kind);
                    in_circle = circles.links_of(at);
                }
            }

            for &link in self.links[at].iter().chain(&in_circle) {
                let other = link.other;
                if !onward.beats(best[other]) {
                    continue;
                }
                let back = Link {
                    other: at,
                    knows: link.is_known,
                    is_known: link.knows,
                };
                let (from, link) = if direction == Direction::FromTellers {
                    (at, link)
                } else {
                    (other, back)
                };
                if let Some(way) = self
                    .cross(onward, from, link, tellers.routes[from])
                    .filter(|way| way.beats(best[other]))
                {
                    best[other] = Some(way);
                    queue.push(entry(way, other));
                }
            }
        }
        best
    }

    /// Returns the number of hops to each running node that news can reach.
    pub(crate) fn distances(&self, tellers: &Tellers) -> Vec<Option<u32>> {
        let ways = self
            .search(tellers, Direction::FromTellers)
            .into_iter()
            .zip(&self.is_up);
        ways.map(|(way, is_up)| Some(way.filter(|way| *is_up && way.is_open())?.hops))
            .collect()
    }

    /// Returns for each node whether its news can reach every running node. It may overlook some, if not all can.
    pub(crate) fn reaching_all(&self) -> Vec<bool> {
        let hub = Tellers::these(
            self.run,
            Vec::from_iter(self.is_up.iter().position(|is_up| *is_up)),
        );
        let is_hub = self
            .distances(&hub)
            .iter()
            .zip(&self.is_up)
            .all(|(hops, is_up)| hops.is_some() == *is_up);

        let ways = self
            .search(&hub, Direction::ToTellers)
            .into_iter()
            .zip(&self.is_up);
        ways.map(|(way, is_up)| is_hub && *is_up && way.is_some_and(Way::is_open))
            .collect()
    }

    /// Returns the longest distance between an origin and a node that its news can reach. In a large room it looks only from the nodes
    /// farthest from `origin`, which is where the longest ways begin.
    pub(crate) fn diameter(&self, origin: usize) -> u32 {
        /// About the most links that are followed.
        const STEPS_MAX: usize = 2_000_000;

        let from = |at| self.distances(&Tellers::these(self.run, vec![at]));
        let far = from(origin);
        let mut starts: Vec<usize> = (0..far.len()).filter(|at| self.is_up[*at]).collect();
        sort::sort_by_key(&mut starts, |at| Reverse(far[*at]));
        starts.truncate(
            STEPS_MAX
                / self
                    .links
                    .iter()
                    .map(|links| links.len() + 2)
                    .sum::<usize>(),
        );

        starts
            .into_iter()
            .flat_map(from)
            .chain(far)
            .flatten()
            .max()
            .unwrap_or(0)
    }

    /// Returns for each of some running nodes what keeps the news from it, by index. Those that are behind frozen or dead nodes share a
    /// list of these.
    pub(crate) fn blocks(&self, tellers: &Tellers, nodes: &[usize]) -> Vec<Option<Block>> {
        let ways = self.search(tellers, Direction::FromTellers);
        let mut blocks = vec![None; ways.len()];
        let mut down = None;
        for &at in nodes {
            blocks[at] = match ways[at] {
                None => Some(Block::NoWay),
                Some(way) => way.hurdle.map(|hurdle| match hurdle {
                    Hurdle::Down(_) => down
                        .get_or_insert_with(|| self.down_before(tellers, &ways, nodes))
                        .clone(),
                    Hurdle::Closed(barrier) => Block::Closed(barrier),
                    Hurdle::NoReply(barrier) => Block::NoReply(barrier),
                }),
            };
        }
        blocks
    }

    /// Returns the frozen and dead nodes that come first on the ways to some nodes, and all others that would open a way by running.
    fn down_before(&self, tellers: &Tellers, ways: &[Option<Way>], nodes: &[usize]) -> Block {
        let mut is_first = vec![false; ways.len()];
        let mut behind = Tellers {
            nodes: Vec::new(),
            copies: Vec::new(),
            routes: tellers.routes.clone(),
        };
        for &at in nodes {
            if let Some(Hurdle::Down(first)) = ways[at].and_then(|way| way.hurdle) {
                is_first[first] = true;
                behind.nodes.push(at);
            }
        }

        let onward = self.search(&behind, Direction::ToTellers);
        let is_between =
            |at: usize| ways[at].is_some_and(Way::is_open) && onward[at].is_some_and(Way::is_open);
        let down: Vec<usize> = (0..ways.len())
            .filter(|at| is_first[*at] || is_between(*at))
            .collect();
        let ids = down.iter().map(|at| self.id(*at)).collect();

        if tellers.nodes.iter().all(|at| !self.is_up[*at])
            && down.iter().all(|at| tellers.nodes.contains(at))
        {
            Block::TellersDown(ids)
        } else {
            Block::Behind(ids)
        }
    }

    /// Returns the teller that a new link to a node should start from, if possible a running one, and what would block that link.
    pub(crate) fn new_link(&self, tellers: &Tellers, to: usize) -> Option<(NodeId, Option<Block>)> {
        let from = *tellers.nodes.iter().min_by_key(|at| !self.is_up[**at])?;
        let teller = self.id(from);
        let node = self.id(to);
        // A membership protocol drops a peer that never replies.
        let needs_replies = !tellers.routes[from].pushes || self.run.peering() != Peering::Fixed;

        let block = if self.is_up[from] {
            let no_reply = self
                .run
                .barrier(node, teller)
                .filter(|_| needs_replies)
                .map(Block::NoReply);
            self.run
                .barrier(teller, node)
                .map(Block::Closed)
                .or(no_reply)
        } else {
            Some(Block::TellersDown(
                tellers.nodes.iter().map(|at| self.id(*at)).collect(),
            ))
        };
        Some((teller, block))
    }
}

impl Circles {
    fn links_of(&self, at: usize) -> Vec<Link> {
        let others = (0..self.of.len())
            .filter(|other| self.of[at].is_some() && self.of[*other] == self.of[at]);
        others
            .map(|other| Link {
                other,
                knows: self.knows_all[at],
                is_known: self.knows_all[other],
            })
            .collect()
    }
}

impl Simulation {
    /// Returns which nodes the membership protocol may still make peers.
    fn peering(&self) -> Peering {
        let is_introducing = || {
            self.arriving()
                .any(|flight| flight.packet.kind().protocol >= Membership::FIRST)
                || self.hopeful_joins().next().is_some()
        };
        match Membership::new(self.choice.numbers().1).peering() {
            Peering::Fixed if is_introducing() => Peering::Transitive,
            peering => peering,
        }
    }

    /// Returns whether a newcomer's request waits for its first round, in which it offers its introducer a swap.
    pub(crate) fn asks_to_join_in_rounds(&self) -> bool {
        self.peering() == Peering::Swapping
    }

    /// Returns whether a lost message would soon end a link.
    pub(crate) fn would_lose_link(&self, a: NodeId, b: NodeId) -> bool {
        let is_lossy = |from, to| self.network.links.ways(from, to).0 != Loss::NONE;
        (is_lossy(a, b) || is_lossy(b, a)) && self.peering() == Peering::Swapping
    }

    /// Returns whether a node may still make peers of the origins that it hears of.
    fn meets_origins(&self, member: &NodeEntry) -> bool {
        let has_room = member.node.peers().len() < self.settings().peers();
        member.status == Status::Up
            && self.choice.about().floods
            && self.choice.learns_peers()
            && has_room
    }

    /// Returns whether a running node may gain a peer without a command.
    pub(crate) fn may_gain_peers(&self) -> bool {
        self.peering() != Peering::Fixed
            || self
                .members
                .values()
                .any(|member| self.meets_origins(member))
    }
}
