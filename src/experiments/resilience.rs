//! The connectivity after a failure: in copies of a run, more and more of the nodes crash at once, and the largest component of the rest is
//! measured.
//!
//! The run itself is not changed. The result is a function of the run at that moment; it does not depend on the size of the time slices.

use crate::analysis::curves::band::{ResilienceCurve, ResiliencePoint};
use crate::base::sort;
use crate::base::time::Span;
use crate::base::time_slice::{WORK_PER_LOOK, in_slices};
use crate::experiments::lab::kill_percent;
use crate::message::NodeId;
use crate::simulation::{Ran, Simulation, Status};

/// The most nodes a run may have.
const NODES_MAX: usize = 1_000;
/// The fewest nodes: with fewer, 10% would be none.
const NODES_MIN: usize = 10;
/// The number of rounds in which the survivors can repair their views.
const ROUNDS: u64 = 10;

/// The copies of a run, and the results so far.
#[derive(Clone, Debug)]
pub(crate) struct Resilience {
    before: Simulation,
    /// The mean number of links of a node, in either direction.
    links: f64,
    /// The copy in progress, and the size of its largest component right after the failure.
    in_progress: Option<(Box<Simulation>, f64)>,
    done: Vec<ResiliencePoint>,
}

impl Resilience {
    /// Prepares the copies of a run; returns `None` if its nodes do not keep partial views, or if there are too many or too few.
    pub(crate) fn new(live: &Simulation) -> Option<Self> {
        let nodes = live.members().len();
        let is_fit = live.choice().about_membership().has_partial_views()
            && (NODES_MIN..=NODES_MAX).contains(&nodes);
        is_fit.then(|| Self {
            before: live.clone(),
            links: links(live),
            in_progress: None,
            done: Vec::new(),
        })
    }

    /// Returns whether all copies are done.
    pub(crate) fn is_over(&self) -> bool {
        self.done.len() == 9
    }

    /// Advances the copies until `is_late` returns true or all are done; returns whether all are done.
    pub(crate) fn work(&mut self, is_late: &dyn Fn() -> bool) -> bool {
        self.is_over() || in_slices(is_late, || self.slice()).is_some()
    }

    /// Advances the next copy; returns `Some` once all are done.
    fn slice(&mut self) -> Option<()> {
        let percent = 10 * (self.done.len() as u64 + 1);
        let (mut run, at_once) = self.in_progress.take().unwrap_or_else(|| {
            let mut run = self.before.clone();
            kill_percent(&mut run, percent);
            let at_once = largest_component(&run);
            (Box::new(run), at_once)
        });
        let rounds = Span::from_micros(self.before.round().as_micros() * ROUNDS);
        let end = self.before.now() + rounds;
        if run.run_until(end, WORK_PER_LOOK) == Ran::ToTheEnd {
            self.done.push(ResiliencePoint {
                percent,
                at_once,
                later: largest_component(&run),
            });
        } else {
            self.in_progress = Some((run, at_once));
        }
        self.is_over().then_some(())
    }

    /// Returns the results so far.
    pub(crate) fn aftermath(&self) -> ResilienceCurve {
        ResilienceCurve {
            at: self.before.now(),
            links: self.links,
            left: self.done.clone(),
        }
    }
}

/// Returns the share of the running nodes in the largest connected component.
fn largest_component(run: &Simulation) -> f64 {
    let up = run.members().values();
    let up = up.filter(|member| member.status == Status::Up).count();
    run.greatest_part() as f64 / up.max(1) as f64
}

/// Returns the mean number of neighbours of a running node, counting links in both directions.
fn links(run: &Simulation) -> f64 {
    let members = run.members();
    let is_up = |id: NodeId| {
        members
            .get(id)
            .is_some_and(|member| member.status == Status::Up)
    };
    let mut links = Vec::new();
    let up = members.iter().filter(|(id, _)| is_up(*id));
    let mut count = 0;
    for (id, member) in up {
        count += 1;
        let peers = member.node.peers().iter().filter(|peer| is_up(**peer));
        links.extend(peers.map(|peer| (id.min(*peer), id.max(*peer))));
    }
    sort::sort(&mut links);
    links.dedup();
    2.0 * links.len() as f64 / f64::from(count.max(1))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::sessions::finished;

    #[test]
    #[cfg_attr(feature = "quick-tests", ignore)]
    fn repaired_views_keep_a_larger_component_than_random_links() {
        let live = finished(
            "set topology regular 5\nset gossip 1s\nprotocol plumtree over hyparview\nnew 160\nrun 15s",
        );
        let before = live.fingerprint();
        let mut survival = Resilience::new(&live).expect("it has views");
        while !survival.work(&|| true) {}
        let after = survival.aftermath();
        assert_eq!((after.left.len(), after.at), (9, live.now()));
        assert!((4.0..=5.0).contains(&after.links), "{}", after.links);
        let half = &after.left[4];
        assert!(
            half.percent == 50 && half.later > 0.99 && half.at_once <= half.later,
            "{half:?}"
        );
        // Right after the failure, the result must match the theory of random graphs.
        for left in &after.left[..5] {
            let bound = after.bound(left.percent as f64 / 100.0);
            println!(
                "{}% crash: {:.3} connected, expected {bound:.3}",
                left.percent, left.at_once
            );
            assert!((left.at_once - bound).abs() < 0.12, "{left:?} and {bound}");
        }
        assert_eq!(live.fingerprint(), before, "the run must not change");
    }

    #[test]
    fn time_slices_do_not_change_the_result() {
        let live = finished(
            "set topology regular 5\nset gossip 1s\nprotocol mail over cyclon\nnew 20\nrun 5s",
        );
        let tried = |is_late: bool| {
            let mut survival = Resilience::new(&live).expect("it has views");
            while !survival.work(&|| is_late) {}
            survival.aftermath()
        };
        assert_eq!(tried(true), tried(false));
    }

    #[test]
    fn runs_without_partial_views_are_refused() {
        assert!(Resilience::new(&finished("new 20\nrun 1s")).is_none());
        assert!(Resilience::new(&finished("protocol mail over swim\nnew 20\nrun 1s")).is_none());
        assert!(Resilience::new(&finished("protocol mail over cyclon\nnew 4\nrun 1s")).is_none());
    }
}
