//! Tries out on copies of a run whether the fault that a finding blames is really what keeps the news away.
//!
//! A diagnosis names the first obstacle on the best way. But a second obstacle may stand behind it, or the protocol may have given up
//! meanwhile. Then the end of that fault would not help.

use super::trials::{Trials, WORK_MAX};
use super::{Awaited, Barrier, Cause, Diagnosis, Finding, Outlook, Remedy};
use crate::base::sort;
use crate::command::Command;
use crate::message::NodeId;
use crate::simulation::{Simulation, Status};

/// The most [work](Simulation::work) of all copies for an answer that is renewed with every event of the run.
const BRIEF_WORK_MAX: u64 = 20_000;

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
pub(crate) fn verified(run: &Simulation, diagnosis: Diagnosis, awaited: &Awaited) -> Diagnosis {
    verified_within(WORK_MAX, run, diagnosis, awaited)
}

/// Returns the same as [`verified`], with a smaller budget.
pub(crate) fn briefly_verified(
    run: &Simulation,
    diagnosis: Diagnosis,
    awaited: &Awaited,
) -> Diagnosis {
    verified_within(BRIEF_WORK_MAX, run, diagnosis, awaited)
}

fn verified_within(
    work: u64,
    run: &Simulation,
    diagnosis: Diagnosis,
    awaited: &Awaited,
) -> Diagnosis {
    let mut trials = Trials::new(run, awaited, work);
    let (blaming, others): (Vec<Finding>, _) = diagnosis
        .findings
        .into_iter()
        .partition(|finding| finding.cause.blames_fault());
    let mut verified = Diagnosis { findings: others };
    for finding in blaming {
        for (cause, nodes) in trials.causes_of(&finding) {
            let cause = without_counted_losses(cause, &verified);
            verified.merge(Finding {
                cause,
                nodes,
                outlook: finding.outlook,
            });
        }
    }
    for finding in &mut verified.findings {
        sort::sort_by_key(&mut finding.nodes, |node| run.members().place(*node));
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

/// Returns a cause without the lost copies that a diagnosis has already. Every trial finds those of all nodes, and they must count once.
fn without_counted_losses(mut cause: Cause, diagnosis: &Diagnosis) -> Cause {
    for finding in &diagnosis.findings {
        if let (Cause::Lost(copies), Cause::Lost(counted)) = (&mut cause, &finding.cause) {
            copies.retain(|copy| !counted.contains(copy));
        }
    }
    cause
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

impl Trials<'_> {
    /// Returns the true causes of a finding that blames a fault, each with the nodes that it explains.
    fn causes_of(&mut self, finding: &Finding) -> Vec<(Cause, Vec<NodeId>)> {
        let suggested = finding.remedy(self.run);
        let mut candidates =
            Vec::from_iter(suggested.map(|remedy| (finding.cause.clone(), remedy)));
        candidates.extend(
            faults(self.run)
                .into_iter()
                .filter(|(_, remedy)| Some(*remedy) != suggested),
        );
        candidates.push((Cause::SeveralFaults, Remedy::EndFaults));

        let mut causes = Vec::new();
        let mut left = finding.nodes.clone();
        let mut tried = Vec::new();
        for (cause, remedy) in candidates {
            // A schedule would bring its fault back.
            let commands = [vec![Command::CALM], remedy.commands(self.run)].concat();
            let Some(outcome) = self.try_out(&commands, &left) else {
                causes.push((Cause::Untried, left));
                return causes;
            };
            if !outcome.helped.is_empty() {
                causes.push((cause.clone(), outcome.helped));
            }
            if outcome.left.is_empty() {
                return causes;
            }
            left = outcome.left;
            tried.push((cause, outcome.diagnosis));
        }

        let (_, after_all_faults) = tried.last().expect("the end of all faults was tried");
        causes.extend(left.into_iter().map(|node| {
            // On very slow links, it may be under way for longer than a trial lasts.
            let is_in_flight = |diagnosis: &Diagnosis| {
                let finding = diagnosis.of(node);
                finding.is_some_and(|it| it.cause == Cause::OnItsWay)
            };
            let cause = match tried.iter().find(|(_, after)| is_in_flight(after)) {
                Some((cause, _)) if is_in_flight(after_all_faults) => cause.clone(),
                _ => self.cause_beside_faults(after_all_faults, node),
            };
            (cause, vec![node])
        }));
        causes
    }

    /// Returns what keeps the news from a node even after all faults have ended. `diagnosis` is that of such a copy.
    fn cause_beside_faults(&self, diagnosis: &Diagnosis, node: NodeId) -> Cause {
        let Some(finding) = diagnosis.of(node) else {
            return Cause::TooLate;
        };
        match &finding.cause {
            // That has happened only on the copy.
            Cause::LostInterest { at, .. } if *at > self.run.now() => Cause::TooLate,
            // The node that the missing link would start from runs only on the copy.
            Cause::NoWay(from) | Cause::NoLastingWay(from)
                if self.run.status_of(*from) != Some(Status::Up) =>
            {
                Cause::TooLate
            }
            cause if cause.is_obstacle() && !cause.blames_fault() => cause.clone(),
            _ => Cause::TooLate,
        }
    }
}
