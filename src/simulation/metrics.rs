//! Measurements of a run: coverage, latency and usefulness of messages.
//!
//! [`Coverage`] is updated event by event, not recomputed.

use std::rc::Rc;

use crate::base::time::{SimTime, Span};
use crate::message::NodeId;
use crate::message::node_map::NodeMap;
use crate::node::{Forwarding, Verdict};

use append_list::AppendList;
pub use traffic::Traffic;
pub(crate) use traffic::TrafficSeries;

mod append_list;
mod traffic;

/// The nodes that know each newest favourite, counted over the nodes that are up, frozen ones included.
///
/// A node knows a newest favourite if both version and book match, so a forged row does not count.
#[derive(Clone, Debug, Default)]
pub struct Coverage {
    origins: NodeMap<Origin>,
    up: u32,
    /// Pairs of an up node and an up origin where the node knows the origin's newest favourite.
    pairs: u64,
    converged_at: Option<SimTime>,
    /// The time at which a node last learned a newest favourite, or at which coverage last ceased to be complete.
    progressed_at: SimTime,
    /// The number of times that a node gossiped its own favourite.
    rumors: u64,
}

#[derive(Clone, Copy, Debug, Default)]
struct Origin {
    is_up: bool,
    /// The number of up nodes that know its newest favourite, itself included.
    holders: u32,
    telling: OriginProgress,
}

/// The progress of an origin in spreading its newest favourite.
#[derive(Clone, Copy, Debug, Default)]
enum OriginProgress {
    /// Not gossiped yet.
    #[default]
    NotYet,
    /// Gossiped since that time, and not known to all nodes yet.
    Since(SimTime),
    /// Known to all nodes, after that time.
    Took(Span),
}

impl Coverage {
    /// Adds a node that is up. `holders` is the number of up nodes, itself included, that know its newest favourite;
    /// `knows` are the other origins whose newest favourites it knows.
    pub fn came_up(&mut self, id: NodeId, holders: u32, knows: impl Iterator<Item = NodeId>) {
        if self.origins.get(id).is_none() {
            self.origins.add(id, Origin::default());
        }
        self.up += 1;
        if let Some(origin) = self.origins.get_mut(id) {
            origin.is_up = true;
            origin.holders = holders;
        }
        self.pairs += u64::from(holders);
        for origin in knows {
            self.add_holder(origin);
        }
    }

    /// Removes a node that is no longer up, given the other origins whose newest favourites it knew.
    pub fn went_down(&mut self, id: NodeId, knew: impl Iterator<Item = NodeId>) {
        self.up -= 1;
        if let Some(origin) = self.origins.get_mut(id) {
            origin.is_up = false;
            self.pairs -= u64::from(origin.holders);
            origin.holders = 0;
        }
        for other in knew {
            if let Some(origin) = self.origins.get_mut(other).filter(|origin| origin.is_up) {
                origin.holders -= 1;
                self.pairs -= 1;
            }
        }
    }

    fn add_holder(&mut self, origin: NodeId) -> Option<&mut Origin> {
        let origin = self.origins.get_mut(origin)?;
        if !origin.is_up {
            return None;
        }
        origin.holders += 1;
        self.pairs += 1;
        Some(origin)
    }

    /// Records that an up node has learned an origin's newest favourite.
    pub fn learned(&mut self, origin: NodeId, now: SimTime) {
        self.progressed_at = now;
        let up = self.up;
        if let Some(origin) = self.add_holder(origin)
            && origin.holders == up
            && let OriginProgress::Since(began) = origin.telling
        {
            origin.telling = OriginProgress::Took(now.since(began));
        }
    }

    /// Records that a node has a new favourite, which it has not gossiped yet.
    pub fn picked(&mut self, id: NodeId) {
        if let Some(origin) = self.origins.get_mut(id) {
            origin.telling = OriginProgress::NotYet;
        }
    }

    /// Records that a node gossips its own favourite, for the first time or again.
    pub fn told(&mut self, id: NodeId, now: SimTime) {
        self.rumors += 1;
        self.sent_if(id, now, || true);
    }

    /// Starts the clock of a node's favourite, if it has not started and a message of that node `carries_it`.
    pub(crate) fn sent_if(&mut self, id: NodeId, now: SimTime, carries_it: impl FnOnce() -> bool) {
        if let Some(origin) = self.origins.get_mut(id)
            && let OriginProgress::NotYet = origin.telling
            && carries_it()
        {
            origin.telling = OriginProgress::Since(now);
        }
    }

    /// Returns the number of times that a node gossiped its own favourite.
    #[must_use]
    pub fn rumors(&self) -> u64 {
        self.rumors
    }

    /// Returns the median and the maximum time from the first gossip of a newest favourite until all up nodes knew it,
    /// over the favourites that all know.
    #[must_use]
    pub fn latency(&self) -> Option<(Span, Span)> {
        let took = |origin: &Origin| match origin.telling {
            OriginProgress::Took(span) if origin.is_up => Some(span),
            OriginProgress::Took(_) | OriginProgress::Since(_) | OriginProgress::NotYet => None,
        };
        let mut all: Vec<Span> = self.origins.values().filter_map(took).collect();
        let most = all.iter().copied().max()?;
        let middle = (all.len() - 1) / 2;
        Some((*all.select_nth_unstable(middle).1, most))
    }

    /// Sets the number of up nodes that know an up origin's newest favourite.
    pub fn recounted(&mut self, id: NodeId, holders: u32) {
        if let Some(origin) = self.origins.get_mut(id).filter(|origin| origin.is_up) {
            self.pairs = self.pairs - u64::from(origin.holders) + u64::from(holders);
            origin.holders = holders;
        }
    }

    /// Sets, for every node, the number of up nodes that know its newest favourite, itself included; `None` if the node
    /// is not up.
    pub fn counted(&mut self, all: impl Iterator<Item = (NodeId, Option<u32>)>) {
        self.up = 0;
        self.pairs = 0;
        for (id, holders) in all {
            if self.origins.get(id).is_none() {
                self.origins.add(id, Origin::default());
            }
            if let Some(origin) = self.origins.get_mut(id) {
                origin.is_up = holders.is_some();
                origin.holders = holders.unwrap_or(0);
            }
            self.up += u32::from(holders.is_some());
            self.pairs += u64::from(holders.unwrap_or(0));
        }
    }

    /// Updates the time of convergence after a change.
    pub fn settle(&mut self, now: SimTime) {
        if !self.is_complete() {
            if self.converged_at.take().is_some() {
                self.progressed_at = now;
            }
        } else if self.converged_at.is_none() {
            self.converged_at = Some(now);
        }
    }

    /// Returns whether every up node knows the newest favourite of every up origin; false without nodes.
    #[must_use]
    pub fn is_complete(&self) -> bool {
        self.up > 0 && self.pairs == self.possible()
    }

    fn possible(&self) -> u64 {
        u64::from(self.up) * u64::from(self.up)
    }

    /// Returns the number of pairs (node, origin) where the node knows the newest favourite, and of all pairs.
    #[must_use]
    pub fn pairs(&self) -> (u64, u64) {
        (self.pairs, self.possible())
    }

    /// Returns the coverage, 0 to 1; 0 without nodes.
    #[must_use]
    pub fn share(&self) -> f64 {
        match self.pairs() {
            (_, 0) => 0.0,
            (pairs, possible) => pairs as f64 / possible as f64,
        }
    }

    /// Returns the coverage in parts per million, rounded down.
    #[must_use]
    pub fn share_ppm(&self) -> u32 {
        let share = (self.pairs * 1_000_000)
            .checked_div(self.possible())
            .unwrap_or(0);
        u32::try_from(share).unwrap_or(1_000_000)
    }

    /// Returns the number of up nodes that know the newest favourite of an origin, itself included.
    #[must_use]
    pub fn holders(&self, origin: NodeId) -> u32 {
        self.origins.get(origin).map_or(0, |origin| origin.holders)
    }

    /// Returns the number of up nodes.
    #[must_use]
    pub fn up(&self) -> u32 {
        self.up
    }

    /// Returns the time at which a node last learned a newest favourite, or at which coverage last ceased to be complete.
    #[must_use]
    pub fn progressed_at(&self) -> SimTime {
        self.progressed_at
    }

    /// Returns the time since which coverage has been complete; `None` if it is not.
    #[must_use]
    pub fn converged_at(&self) -> Option<SimTime> {
        self.converged_at
    }
}

/// The state of a run at one instant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Point {
    /// The time.
    pub at: SimTime,
    /// Coverage, in parts per million.
    pub coverage_ppm: u32,
    /// Messages sent so far.
    pub sent: u64,
    /// Delivered rumors so far that were news.
    pub new: u64,
    /// Delivered rumors so far that were not news.
    pub repeats: u64,
    /// Undelivered messages so far: lost, cut, dropped, or sent to a dead node.
    pub lost: u64,
}

/// The history of a run as a bounded number of points. The longer the run, the further they are apart.
#[derive(Clone, Debug)]
pub(crate) struct Series {
    /// In order of time.
    points: AppendList<Point>,
    /// The shortest time between two points.
    every: Span,
    next_at: SimTime,
}

/// Returns the coverage over time. The first value holds from the beginning: nodes know their own favourites before the first event.
pub(crate) fn coverage_steps(points: &[Point]) -> Vec<(SimTime, u32)> {
    let mut steps: Vec<_> = points.iter().map(|it| (it.at, it.coverage_ppm)).collect();
    if let Some((first, _)) = steps.first_mut() {
        *first = SimTime::ZERO;
    }
    steps
}

/// The most points in a series.
pub(crate) const POINTS_MAX: usize = 400;

impl Default for Series {
    fn default() -> Self {
        Self {
            points: AppendList::default(),
            every: Span::from_millis(10),
            next_at: SimTime::ZERO,
        }
    }
}

impl Series {
    /// Returns the time from which the next point is due.
    pub(crate) fn next_at(&self) -> SimTime {
        self.next_at
    }

    /// Returns whether the next point is due.
    pub(crate) fn is_due(&self, now: SimTime) -> bool {
        now >= self.next_at
    }

    /// Adds a point. When the series is full, every second point is removed, and the interval doubles.
    pub(crate) fn note(&mut self, point: Point) {
        self.points.push(point);
        if self.points.len() >= POINTS_MAX {
            self.points.halve(0);
            self.every = self.every + self.every;
        }
        self.next_at = self.points.last().map_or(point.at, |last| last.at) + self.every;
    }

    /// Returns the points so far, in order of time.
    pub(crate) fn points(&self) -> Rc<Vec<Point>> {
        self.points.all()
    }
}

/// The usefulness of the rumors that arrived.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Usefulness {
    /// The rumor was news to the node.
    pub new: u64,
    /// The node had not seen the message, but knew its news already.
    pub stale: u64,
    /// The node had seen the message before.
    pub duplicates: u64,
    /// The rumor falsely named its receiver as the origin.
    pub forged: u64,
    /// The rumor was no duplicate, but could not be forwarded because its TTL had run out.
    pub expired: u64,
}

impl Usefulness {
    /// Counts one arrival.
    pub(crate) fn count(&mut self, verdict: Verdict, onward: &Forwarding) {
        match verdict {
            Verdict::New { .. } => self.new += 1,
            Verdict::Stale { .. } => self.stale += 1,
            Verdict::Duplicate => self.duplicates += 1,
            Verdict::Forged { .. } => self.forged += 1,
        }
        self.expired += u64::from(*onward == Forwarding::Expired);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const A: NodeId = NodeId(81);
    const B: NodeId = NodeId(82);
    const C: NodeId = NodeId(83);

    #[test]
    fn pairs_are_counted_as_nodes_come_learn_and_go() {
        let mut coverage = Coverage::default();
        assert_eq!((coverage.share(), coverage.is_complete()), (0.0, false));
        coverage.came_up(A, 1, std::iter::empty());
        coverage.settle(SimTime::from_micros(1));
        assert_eq!(coverage.converged_at(), Some(SimTime::from_micros(1)));
        coverage.came_up(B, 1, std::iter::empty());
        coverage.settle(SimTime::from_micros(2));
        assert_eq!((coverage.pairs(), coverage.converged_at()), ((2, 4), None));
        coverage.learned(A, SimTime::from_micros(3));
        coverage.learned(B, SimTime::from_micros(3));
        coverage.settle(SimTime::from_micros(3));
        assert_eq!(coverage.converged_at(), Some(SimTime::from_micros(3)));
        coverage.settle(SimTime::from_micros(9));
        assert_eq!(
            coverage.converged_at(),
            Some(SimTime::from_micros(3)),
            "it moved"
        );
        coverage.recounted(A, 1);
        assert_eq!(coverage.pairs(), (3, 4));
        coverage.went_down(B, std::iter::empty());
        assert_eq!((coverage.pairs(), coverage.holders(B)), ((1, 1), 0));
        coverage.came_up(B, 2, [A].into_iter());
        assert_eq!((coverage.pairs(), coverage.up()), ((4, 4), 2));
    }

    #[test]
    fn latency_counts_from_the_first_gossip_until_all_know() {
        let at = SimTime::from_micros;
        let mut coverage = Coverage::default();
        for id in [A, B, C] {
            coverage.came_up(id, 1, std::iter::empty());
        }
        coverage.told(A, at(10));
        coverage.learned(A, at(20));
        assert_eq!((coverage.rumors(), coverage.latency()), (1, None));
        // Gossiped again before all nodes knew it: this does not restart the clock.
        coverage.told(A, at(25));
        coverage.learned(A, at(30));
        let span = Span::from_micros;
        assert_eq!(coverage.latency(), Some((span(20), span(20))));
        for (id, first, last) in [(B, 40, 45), (C, 50, 80)] {
            coverage.told(id, at(first));
            coverage.learned(id, at(last));
            coverage.learned(id, at(last));
        }
        assert_eq!(coverage.latency(), Some((span(20), span(30))));
        // A newer favourite starts a new measurement.
        coverage.picked(A);
        coverage.recounted(A, 1);
        assert_eq!(coverage.latency(), Some((span(5), span(30))));
        assert_eq!(coverage.rumors(), 4);
    }

    #[test]
    fn a_series_is_bounded_and_its_points_stay_in_order() {
        let mut series = Series::default();
        for micros in 0..2_000_000 {
            let at = SimTime::from_micros(micros * 10);
            if series.is_due(at) {
                series.note(Point {
                    at,
                    coverage_ppm: 0,
                    sent: micros,
                    new: 0,
                    repeats: 0,
                    lost: 0,
                });
            }
        }
        let points = series.points();
        assert!(
            (POINTS_MAX / 2 - 1..POINTS_MAX).contains(&points.len()),
            "{}",
            points.len()
        );
        assert_eq!(points[0].at, SimTime::ZERO);
        let gaps: Vec<u64> = points
            .windows(2)
            .map(|w| w[1].at.since(w[0].at).as_micros())
            .collect();
        assert!(gaps.iter().all(|gap| *gap == gaps[0]), "{gaps:?}");
    }

    #[test]
    fn unknown_and_dead_nodes_do_not_count() {
        let mut coverage = Coverage::default();
        coverage.came_up(A, 1, [NodeId(99)].into_iter());
        coverage.learned(NodeId(70_000), SimTime::ZERO);
        assert_eq!(coverage.pairs(), (1, 1));
        coverage.went_down(A, std::iter::empty());
        coverage.learned(A, SimTime::ZERO);
        assert_eq!((coverage.pairs(), coverage.is_complete()), ((0, 0), false));
    }
}
