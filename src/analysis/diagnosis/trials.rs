//! Trials on copies of a run: whether some commands bring nodes what they are waiting for.

use super::joins::{known_others, running_others};
use super::obstacles::obstacles;
use super::{Diagnosis, Lack, Outlook, diagnose};
use crate::command::{Command, NodeRef, Target};
use crate::message::{Liveness, NodeId};
use crate::protocol::Question;
use crate::simulation::question::Doubt;
use crate::simulation::{Ran, Simulation};

/// The most [work](Simulation::work) of all copies together. They run between two frames.
pub(super) const WORK_MAX: u64 = 200_000;
/// The rounds for which a copy is watched. Some protocols call a lost member only every 30 rounds.
const ROUNDS_MAX: u64 = 60;
/// The rounds after which a copy is diagnosed again, so that a hopeless one ends early.
const ROUNDS_PER_DIAGNOSIS: u64 = 4;

/// What some nodes are waiting for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Awaited {
    /// The newest favourite of a node.
    BookOf(NodeId),
    /// The favourite that a node has not picked yet.
    NextBookOf(NodeId),
    /// The end of a doubt, in one of those who have it.
    Trust(Doubt),
    /// An average may be spoilt for good, so there it is enough that all agree.
    RightAnswer(Question),
    /// The answer to a request to join.
    Welcome,
    /// A list of members that has all running nodes.
    Members,
}

impl Awaited {
    /// Gives a copy of the run the command that sends the awaited news. Most news is under way already, and needs none.
    pub(crate) fn start(&self, copy: &mut Simulation) {
        if let Self::NextBookOf(origin) = self
            && let Some(port) = origin.port()
        {
            let target = Target::Node(NodeRef::Port(port));
            // Only a node that does not run would refuse it, and then nothing spreads.
            let _ = copy.apply(&Command::Book {
                target,
                title: "Rehearsal".to_owned(),
            });
        }
    }

    /// Returns those of some nodes that are still waiting.
    fn lacking(&self, run: &Simulation, mut nodes: Vec<NodeId>) -> Vec<NodeId> {
        match self {
            Self::BookOf(origin) | Self::NextBookOf(origin) => {
                nodes.retain(|node| !run.holds_newest(*node, *origin));
            }
            Self::Trust(doubt) if has_waned(run, doubt) => nodes.clear(),
            Self::Trust(_) => {}
            Self::RightAnswer(question) => {
                let poll = run.poll(*question);
                let is_right = |node| poll.reply(node).is_some_and(|reply| reply.is_right);
                nodes.retain(|node| !poll.is_false_agreement() && !is_right(*node));
            }
            Self::Members => {
                nodes.retain(|node| known_others(run, *node) < Some(running_others(run)));
            }
            Self::Welcome => {
                nodes.retain(|node| run.pending_joins().any(|join| join.newcomer == *node));
            }
        }
        nodes
    }

    /// Returns those of some waiting nodes that more time may not help.
    fn hindered(
        &self,
        run: &Simulation,
        diagnosis: &Diagnosis,
        mut nodes: Vec<NodeId>,
    ) -> Vec<NodeId> {
        match self {
            Self::BookOf(_) | Self::NextBookOf(_) => {
                nodes.retain(|node| is_hopeless(diagnosis, *node));
            }
            Self::RightAnswer(question) => {
                let blocked = obstacles(run, &run.poll(*question))
                    .map(|it| it.diagnosis)
                    .unwrap_or_default();
                nodes.retain(|node| blocked.of(*node).is_some());
            }
            // One complete list shows that all running nodes have joined.
            Self::Members => nodes.clear(),
            Self::Trust(_) | Self::Welcome => {}
        }
        nodes
    }

    /// Returns why nodes still lack it, if a diagnosis can tell.
    fn diagnosis(&self, run: &Simulation) -> Diagnosis {
        match self {
            Self::BookOf(origin) | Self::NextBookOf(origin) => diagnose(run, Lack::Rumor(*origin)),
            Self::Trust(_) | Self::RightAnswer(_) | Self::Welcome | Self::Members => {
                Diagnosis::default()
            }
        }
    }
}

/// Returns whether one of those who had a doubt takes its subject for alive again.
fn has_waned(run: &Simulation, doubt: &Doubt) -> bool {
    let mut doubters = doubt.witnesses.iter().filter(|it| it.is != Liveness::Alive);
    doubters.any(|doubter| {
        let view = run
            .members()
            .get(doubter.node)
            .and_then(|member| member.node.membership().members());
        view.is_some_and(|view| view.thinks(doubt.about, Liveness::Alive))
    })
}

fn is_hopeless(diagnosis: &Diagnosis, node: NodeId) -> bool {
    diagnosis
        .of(node)
        .is_some_and(|finding| finding.outlook != Outlook::Open)
}

/// The copies of one run, with their common budget.
pub(super) struct Trials<'a> {
    pub run: &'a Simulation,
    awaited: &'a Awaited,
    work_left: u64,
}

/// What some commands have done for some nodes.
pub(super) struct Outcome {
    pub helped: Vec<NodeId>,
    pub left: Vec<NodeId>,
    /// The last diagnosis of the copy.
    pub diagnosis: Diagnosis,
    /// The copy, at the end of the trial.
    pub copy: Simulation,
}

impl<'a> Trials<'a> {
    pub(super) fn new(run: &'a Simulation, awaited: &'a Awaited, work: u64) -> Self {
        Self {
            run,
            awaited,
            work_left: work,
        }
    }

    /// Gives commands to a copy of the run, and watches some nodes; `None` if the budget runs out before they have helped any.
    pub(super) fn try_out(&mut self, commands: &[Command], nodes: &[NodeId]) -> Option<Outcome> {
        // A copy costs about as much as one event for each node.
        self.work_left = self
            .work_left
            .checked_sub(self.run.members().len() as u64)?;
        let mut copy = self.run.clone();
        // A command that the copy refuses has nothing to end.
        for command in commands {
            let _ = copy.apply(command);
        }
        self.awaited.start(&mut copy);

        let mut diagnosis = Diagnosis::default();
        let mut left = nodes.to_vec();
        for round in 1..=ROUNDS_MAX {
            let work_before = copy.work();
            let ran = copy.run_until(copy.now() + copy.round(), self.work_left);
            self.work_left = self.work_left.saturating_sub(copy.work() - work_before);
            left = self.awaited.lacking(&copy, left);
            if ran != Ran::ToTheEnd {
                if left.len() == nodes.len() {
                    return None;
                }
                // In a large room, the first nodes that they help stand for all others that have no obstacle left.
                diagnosis = self.awaited.diagnosis(&copy);
                left = self.awaited.hindered(&copy, &diagnosis, left);
                break;
            }
            if left.is_empty() {
                break;
            }

            if round % ROUNDS_PER_DIAGNOSIS == 0 {
                diagnosis = self.awaited.diagnosis(&copy);
                if left.iter().all(|node| is_hopeless(&diagnosis, *node)) {
                    break;
                }
            }
        }

        let helped = Vec::from_iter(nodes.iter().copied().filter(|node| !left.contains(node)));
        Some(Outcome {
            helped,
            left,
            diagnosis,
            copy,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::played;

    #[test]
    fn a_trial_that_ends_early_does_not_count_a_node_behind_another_obstacle_as_helped() {
        let run = played(
            "set gossip 1s\nprotocol anti-entropy over everyone\nnew 40\nfreeze 8001\nisolate 8040\nrun 1s",
        );
        let (awaited, all) = (
            Awaited::BookOf(NodeId(8001)),
            Vec::from_iter((8002..=8040).map(NodeId)),
        );
        let thaw = "thaw 8001".parse().unwrap();
        let outcome = Trials::new(&run, &awaited, 400)
            .try_out(&[thaw], &all)
            .expect("it has helped some");
        assert!(
            !outcome
                .helped
                .iter()
                .all(|node| outcome.copy.holds_newest(*node, NodeId(8001))),
            "it has ended early"
        );
        assert_eq!(outcome.left, [NodeId(8040)]);
    }

    #[test]
    fn a_trial_that_ends_early_does_not_count_a_blocked_node_as_having_the_right_answer() {
        let run = played(
            "set gossip 1s\nprotocol crdt over everyone\nnew 40\nrun 30s\nisolate 8040\nbook 8001 Rare\nfreeze 8001\nrun 5s",
        );
        let (awaited, all) = (
            Awaited::RightAnswer(run.news_question()),
            Vec::from_iter((8002..=8040).map(NodeId)),
        );
        let thaw = "thaw 8001".parse().unwrap();
        let outcome = Trials::new(&run, &awaited, 400)
            .try_out(&[thaw], &all)
            .expect("it has helped some");
        assert!(
            awaited.lacking(&outcome.copy, all).len() > 1,
            "it has ended early"
        );
        assert_eq!(outcome.left, [NodeId(8040)]);
    }
}
