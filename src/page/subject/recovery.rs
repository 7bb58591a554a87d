//! What has become of a room after a repair, under a membership protocol that may have dropped running nodes for good.

use std::collections::BTreeSet;

use crate::analysis::diagnosis::{Barrier, Remedy};
use crate::base::sort;
use crate::command::Command;
use crate::message::{Liveness, NodeId};
use crate::node::Node;
use crate::simulation::{Ran, Simulation, Status};

/// The most rounds and the most [work](Simulation::work) of a rehearsal. It runs between two frames.
const ROUNDS_MAX: usize = 40;
const WORK_MAX: u64 = 60_000;
/// The largest room that is examined. The number of opinions grows with the square of its size.
const NODES_MAX: usize = 100;
/// The most joins that are tried from one part.
const JOINS_MAX: usize = 3;
/// The most commands behind one button.
const REMEDY_MAX: usize = 200;

/// What the past faults have left.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Damage {
    /// Running nodes suspect other running nodes, or have declared them dead.
    Doubts,
    /// The same, and some have declared each other dead.
    MutualVerdicts,
    /// No link leads from some running nodes to the others.
    Parts,
}

/// Returns whether the room's recovery can be judged: its faults are over, and its nodes drop peers.
pub(crate) fn is_due(run: &Simulation) -> bool {
    let membership = run.choice().about_membership();
    let running = run.ids_where(|member| member.status == Status::Up);
    membership.is_about_members()
        && run.script().is_none()
        && run.settings().gossip().is_some()
        && running.len() > 1
        && run.members().len() <= NODES_MAX
        && run.network().links.is_whole()
        && run.network().holds().is_empty()
        && run.closed_by_loss().next().is_none()
        && run.schedules().all().is_empty()
        && run
            .members()
            .values()
            .all(|member| member.status != Status::Frozen)
}

pub(crate) fn damage(run: &Simulation) -> Option<Damage> {
    let running = run.ids_where(|member| member.status == Status::Up);
    let is_doubted = |node: &NodeId| {
        run.doubt_about(*node)
            .witnesses
            .iter()
            .any(|it| it.is != Liveness::Alive)
    };
    if run.detects_failures() && running.iter().any(is_doubted) {
        let all = verdicts(run);
        let is_mutual = all
            .iter()
            .any(|&(judge, judged)| all.contains(&(judged, judge)));
        return Some(if is_mutual {
            Damage::MutualVerdicts
        } else {
            Damage::Doubts
        });
    }
    let strangers =
        run.ids_where(|member| member.status == Status::Up && is_stranger(&member.node));
    (run.greatest_part() + strangers.len() < running.len()).then_some(Damage::Parts)
}

/// Returns whether a node has never heard of another. It has lost nothing, and only needs an introduction.
fn is_stranger(node: &Node) -> bool {
    node.peers().is_empty()
        && node.membership().spares().is_empty()
        && node.books().iter().next().is_none()
}

/// What a rehearsal has found about a room after a repair.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Outcome {
    /// It has no damage, and none comes back.
    Recovered,
    /// Its damage does not go away. The links or joins have ended it in another rehearsal; there are none if nothing did.
    Damaged(Damage, Vec<Remedy>),
}

impl Outcome {
    /// Returns `None` if the room is still changing, or if the rehearsal cannot tell.
    pub(super) fn of(run: &Simulation) -> Option<Self> {
        let end = rehearsed(run.clone())?;
        let Some(found) = damage(run) else {
            let is_whole =
                run.greatest_part() == run.ids_where(|member| member.status == Status::Up).len();
            return (is_whole && damage(&end).is_none()).then_some(Self::Recovered);
        };
        // Suspicions come and go. Only the same verdict, now and then, is one that stays.
        let lasts = match found {
            Damage::Doubts | Damage::MutualVerdicts => {
                let at_end = verdicts(&end);
                let stay = Vec::from_iter(
                    verdicts(run)
                        .into_iter()
                        .filter(|pair| at_end.contains(pair)),
                );
                // Those who go on calling each other may get through later than a rehearsal lasts.
                let is_silent = |&(judge, judged): &(NodeId, NodeId)| {
                    end.members()
                        .get(judge)
                        .is_some_and(|it| !end.contacts(it).contains(&judged))
                };
                stay.iter()
                    .any(|pair| found == Damage::Doubts || is_silent(pair))
            }
            Damage::Parts => damage(&end) == Some(found),
        };
        lasts.then(|| Self::Damaged(found, remedy(run, found).unwrap_or_default()))
    }
}

/// Returns the run after the rehearsal's rounds; `None` if those are too much work.
fn rehearsed(mut copy: Simulation) -> Option<Simulation> {
    let end = (0..ROUNDS_MAX).fold(copy.now(), |at, _| at + copy.round());
    (copy.run_until(end, WORK_MAX) == Ran::ToTheEnd).then_some(copy)
}

/// Returns the pairs of running nodes of which the first has declared the second dead.
fn verdicts(run: &Simulation) -> BTreeSet<(NodeId, NodeId)> {
    let mut pairs = BTreeSet::new();
    for node in run.ids_where(|member| member.status == Status::Up) {
        let witnesses = run.doubt_about(node).witnesses.into_iter();
        let convinced = witnesses.filter(|witness| witness.is == Liveness::Dead);
        pairs.extend(convinced.map(|witness| (witness.node, node)));
    }
    pairs
}

/// Returns the number of false verdicts, as far as a remedy could have a link for each pair.
pub(super) fn verdict_count(run: &Simulation) -> u64 {
    let is_examined = run.detects_failures() && run.members().len() <= NODES_MAX;
    if is_examined {
        verdicts(run).len().min(2 * REMEDY_MAX + 1) as u64
    } else {
        0
    }
}

/// Returns the steps that reunite a room that would stay apart, with a heal if it is split; `None` if it needs none, or none help.
pub(super) fn reunion(run: &Simulation) -> Option<Vec<Remedy>> {
    let mut healed = run.clone();
    let mut steps = Vec::new();
    if !run.network().links.is_whole() {
        healed.apply(&Command::HEAL).ok()?;
        steps.push(Remedy::Remove(Barrier::Cut));
    }
    if !is_due(&healed) || damage(&healed).is_none() {
        return None;
    }

    match Outcome::of(&healed)? {
        Outcome::Damaged(_, remedy) if !remedy.is_empty() => Some([steps, remedy].concat()),
        Outcome::Damaged(..) | Outcome::Recovered => None,
    }
}

/// Returns the links or joins that bring together those who have lost each other, if they end the damage on a copy of the run.
fn remedy(run: &Simulation, found: Damage) -> Option<Vec<Remedy>> {
    let attempts: Vec<Vec<Remedy>> = match found {
        Damage::Doubts | Damage::MutualVerdicts => {
            let pairs = sort::set_of(verdicts(run).into_iter().map(|(a, b)| (a.min(b), a.max(b))));
            vec![pairs.into_iter().map(|(a, b)| Remedy::Link(a, b)).collect()]
        }
        // A node with a full view may drop a new peer again, so that one join is not always enough.
        Damage::Parts => (1..=JOINS_MAX).map(|count| joins(run, count)).collect(),
    };
    attempts
        .into_iter()
        .find(|steps| steps.len() <= REMEDY_MAX && ends_damage(run, steps))
}

/// Lets up to so many nodes of each smaller part join the largest. Unlike a link by hand, a join keeps to the size of a view.
fn joins(run: &Simulation, count: usize) -> Vec<Remedy> {
    let parts = run.parts(|_, _| true);
    let pairs = parts[1..]
        .iter()
        .flat_map(|part| part.iter().zip(&parts[0]).take(count));
    pairs
        .map(|(node, introducer)| Remedy::Join(*node, *introducer))
        .collect()
}

fn ends_damage(run: &Simulation, steps: &[Remedy]) -> bool {
    let mut copy = run.clone();
    let mut commands = steps.iter().flat_map(|step| step.commands(run));
    commands.all(|command| copy.apply(&command).is_ok())
        && rehearsed(copy).is_some_and(|end| damage(&end).is_none())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::played;

    fn room(membership: &str, lines: &str) -> Simulation {
        let start = format!(
            "set gossip 1s; set topology complete; protocol mail over {membership}; new 4; run 100s"
        );
        played(&format!("{start}; {lines}").replace("; ", "\n"))
    }

    #[test]
    fn verdicts_that_pass_are_no_outcome_and_those_that_stay_are_mutual() {
        let split = "partition 8001,8002 | 8003,8004; run 60s; heal";
        let [phi, swim] = ["phi", "swim"].map(|membership| room(membership, split));
        assert_eq!(
            [damage(&phi), damage(&swim)],
            [Some(Damage::MutualVerdicts); 2]
        );
        assert_eq!(Outcome::of(&phi), None);
        assert!(matches!(Outcome::of(&swim), Some(Outcome::Damaged(_, links)) if links.len() == 4));
    }

    #[test]
    fn verdicts_do_not_stay_while_a_fault_is_left_or_a_node_still_calls() {
        for fault in ["loss 100%", "hold 8001 <-> 8002"] {
            assert!(!is_due(&room("swim", fault)), "{fault}");
        }
        let run = room(
            "memberlist reconnect 600000",
            "partition 8001,8002 | 8003,8004; run 90s; heal",
        );
        assert_eq!(
            (damage(&run), Outcome::of(&run)),
            (Some(Damage::MutualVerdicts), None)
        );
    }

    #[test]
    fn a_newcomer_who_knows_nobody_is_no_damage() {
        for membership in ["cyclon", "swim"] {
            let run = room(membership, "new jimmy; run 5s");
            assert_eq!(
                (damage(&run), Outcome::of(&run)),
                (None, None),
                "{membership}"
            );
        }
    }

    #[test]
    fn a_room_has_not_recovered_if_its_damage_comes_back() {
        let links = "link 8004 8001; link 8004 8002; link 8004 8003";
        let run = room(
            "heartbeat",
            &format!("kill 8004; run 30s; restart 8004; {links}; run 1s"),
        );
        assert_eq!((damage(&run), Outcome::of(&run)), (None, None));
    }

    #[test]
    fn parts_that_find_each_other_are_no_outcome() {
        let mut run = room("hyparview active 2", "new 4; run 30s");
        let name = |node| run.directory().by_name(node);
        let first = run.members().values().next().expect("a node");
        let unlinks = first
            .node
            .peers()
            .iter()
            .map(|peer| Command::Unlink(name(first.node.id()), name(*peer)));
        for command in Vec::from_iter(unlinks) {
            run.apply(&command).expect("they are linked");
        }
        assert_eq!(
            (damage(&run), Outcome::of(&run)),
            (Some(Damage::Parts), None)
        );
    }
}
