//! Tries out on copies of a run whether the fault that a finding blames is really what keeps the news away.
//!
//! A diagnosis names the first obstacle on the best way. But a second obstacle may stand behind it, or the protocol may have given up
//! meanwhile. Then the end of that fault would not help.

use super::{Barrier, Cause, Diagnosis, Finding, Lack, Outlook, Remedy, diagnose};
use crate::command::{Command, NodeRef, Target, command_of, statements};
use crate::message::NodeId;
use crate::simulation::{Ran, Simulation, Status};

/// The most [work](Simulation::work) of all copies together. They run between two frames.
const WORK_MAX: u64 = 200_000;
/// The same for an answer that is renewed with every event of the run.
const BRIEF_WORK_MAX: u64 = 20_000;
/// The rounds for which a copy is watched. Some protocols call a lost member only every 30 rounds.
const ROUNDS_MAX: u64 = 60;
/// The rounds after which a copy is diagnosed again, so that a hopeless one ends early.
const ROUNDS_PER_DIAGNOSIS: u64 = 4;

/// What some nodes are waiting for.
pub(crate) trait Awaited {
    /// Gives a copy of the run the command that sends the awaited news. Most news is under way already, and needs none.
    fn start(&self, _: &mut Simulation) {}

    /// Returns whether one of the nodes has got it.
    fn has_come(&self, run: &Simulation, nodes: &[NodeId]) -> bool;

    /// Returns why a node still lacks it, if a diagnosis can tell.
    fn finding(&self, _: &Simulation, _: NodeId) -> Option<Finding> {
        None
    }
}

/// The newest favourite of a node.
pub(crate) struct BookOf(pub NodeId);

impl Awaited for BookOf {
    fn has_come(&self, run: &Simulation, nodes: &[NodeId]) -> bool {
        nodes.iter().any(|node| run.holds_newest(*node, self.0))
    }

    fn finding(&self, run: &Simulation, node: NodeId) -> Option<Finding> {
        diagnose(
            run,
            Lack::RumorAt {
                node,
                origin: self.0,
            },
        )
        .findings
        .pop()
    }
}

/// The favourite that a node has not picked yet.
pub(crate) struct NextBookOf(pub NodeId);

impl Awaited for NextBookOf {
    fn start(&self, copy: &mut Simulation) {
        if let Some(port) = self.0.port() {
            let target = Target::Node(NodeRef::Port(port));
            // Only a node that does not run would refuse it, and then nothing spreads.
            let _ = copy.apply(&Command::Book {
                target,
                title: "Rehearsal".to_owned(),
            });
        }
    }

    fn has_come(&self, run: &Simulation, nodes: &[NodeId]) -> bool {
        BookOf(self.0).has_come(run, nodes)
    }

    fn finding(&self, run: &Simulation, node: NodeId) -> Option<Finding> {
        BookOf(self.0).finding(run, node)
    }
}

impl Cause {
    /// Returns whether it says that a present fault stands between the news and a running node.
    pub(crate) fn blames_fault(&self) -> bool {
        matches!(
            self,
            Self::TellersDown(_)
                | Self::Behind(_)
                | Self::CutOff(_)
                | Self::NoReply(_)
                | Self::Unanswered(_)
        )
    }
}

/// Returns a diagnosis in which a fault is blamed only if its end helps.
pub(crate) fn verified(run: &Simulation, diagnosis: Diagnosis, awaited: &dyn Awaited) -> Diagnosis {
    verified_within(WORK_MAX, run, diagnosis, awaited)
}

/// Returns the same as [`verified`], with a smaller budget.
pub(crate) fn briefly_verified(
    run: &Simulation,
    diagnosis: Diagnosis,
    awaited: &dyn Awaited,
) -> Diagnosis {
    verified_within(BRIEF_WORK_MAX, run, diagnosis, awaited)
}

fn verified_within(
    work: u64,
    run: &Simulation,
    diagnosis: Diagnosis,
    awaited: &dyn Awaited,
) -> Diagnosis {
    let mut trials = Trials {
        run,
        awaited,
        work_left: work,
    };
    let mut verified = Diagnosis::default();
    for finding in diagnosis.findings {
        let cause = if finding.cause.blames_fault() {
            trials.cause_of(&finding).unwrap_or(Cause::Untried)
        } else {
            finding.cause
        };
        verified.merge(Finding { cause, ..finding });
    }
    verified.sort();

    // Waking a node does nothing for those that the protocol or a setting leaves out, so their cause comes first.
    let is_of_no_fault = |finding: &Finding| {
        let is_fault =
            matches!(finding.cause, Cause::Frozen | Cause::Dead) || finding.cause.blames_fault();
        !is_fault && finding.outlook != Outlook::Open
    };
    let begins_with_down = verified
        .findings
        .first()
        .is_some_and(|first| matches!(first.cause, Cause::Frozen | Cause::Dead));
    if begins_with_down && let Some(index) = verified.findings.iter().position(is_of_no_fault) {
        verified.findings[..=index].rotate_right(1);
    }
    verified
}

/// Returns each present fault as the cause that would blame it, with the remedy that ends it.
pub(super) fn faults(run: &Simulation) -> Vec<(Cause, Remedy)> {
    let network = run.network();
    let cut = (!network.links.is_whole()).then_some(Barrier::Cut);
    let holds = network
        .holds()
        .iter()
        .map(|(from, to)| Barrier::Hold(*from, *to));
    let barriers = cut
        .into_iter()
        .chain(holds)
        .chain(run.closed_by_loss().map(Barrier::Loss));

    let down = run.members().iter().filter_map(|(id, member)| {
        let remedy = match member.status {
            Status::Up => return None,
            Status::Frozen => Remedy::Thaw(Some(id)),
            Status::Dead => Remedy::Restart(Some(id)),
        };
        Some((Cause::Behind([id].into()), remedy))
    });
    Vec::from_iter(
        barriers
            .map(|barrier| (Cause::CutOff(barrier), Remedy::Remove(barrier)))
            .chain(down),
    )
}

/// The copies of one run, with their common budget.
struct Trials<'a> {
    run: &'a Simulation,
    awaited: &'a dyn Awaited,
    work_left: u64,
}

/// How a copy has ended.
enum Outcome {
    Helped,
    /// The cause that is left, if the diagnosis finds one.
    NotHelped(Option<Cause>),
}

impl Trials<'_> {
    /// Returns the true cause of a finding that blames a fault; `None` if the budget does not suffice to find it.
    fn cause_of(&mut self, finding: &Finding) -> Option<Cause> {
        let suggested = finding.remedy(self.run);
        if let Some(remedy) = suggested
            && let Outcome::Helped = self.try_out(remedy, &finding.nodes)?
        {
            return Some(finding.cause.clone());
        }

        let others = faults(self.run)
            .into_iter()
            .filter(|(_, remedy)| Some(*remedy) != suggested);
        for (cause, remedy) in others {
            if let Outcome::Helped = self.try_out(remedy, &finding.nodes)? {
                return Some(cause);
            }
        }
        Some(match self.try_out(Remedy::EndFaults, &finding.nodes)? {
            Outcome::Helped => Cause::SeveralFaults,
            Outcome::NotHelped(Some(cause)) if cause.is_obstacle() && !cause.blames_fault() => {
                cause
            }
            Outcome::NotHelped(_) => Cause::TooLate,
        })
    }

    /// Gives a remedy to a copy of the run, and watches some nodes; `None` if the budget runs out.
    fn try_out(&mut self, remedy: Remedy, nodes: &[NodeId]) -> Option<Outcome> {
        // A copy costs about as much as one event for each node.
        self.work_left = self
            .work_left
            .checked_sub(self.run.members().len() as u64)?;
        let mut copy = self.run.clone();
        // A schedule would bring its fault back. A command that the copy refuses has nothing to end.
        for piece in statements(&format!("calm; {}", remedy.line(self.run))) {
            let _ = command_of(piece.text).map(|command| copy.apply(&command));
        }
        self.awaited.start(&mut copy);

        let mut finding = None;
        for round in 1..=ROUNDS_MAX {
            let work_before = copy.work();
            let ran = copy.run_until(copy.now() + copy.round(), self.work_left);
            self.work_left = self.work_left.saturating_sub(copy.work() - work_before);
            if self.awaited.has_come(&copy, nodes) {
                return Some(Outcome::Helped);
            }
            if ran != Ran::ToTheEnd {
                return None;
            }

            if round % ROUNDS_PER_DIAGNOSIS == 0 {
                finding = self.awaited.finding(&copy, nodes[0]);
                if finding
                    .as_ref()
                    .is_some_and(|finding| finding.outlook != Outlook::Open)
                {
                    break;
                }
            }
        }
        Some(Outcome::NotHelped(finding.map(|finding| finding.cause)))
    }
}
