//! The cure of a finding: its remedy, with all that it takes besides until its nodes have what they lack on a copy of the run.

use super::trials::{Outcome, Trials, WORK_MAX};
use super::{Awaited, Remedy, blame};
use crate::command::Command;
use crate::message::NodeId;
use crate::simulation::Simulation;

/// The most trials for one cure. Each that fails adds a step.
const TRIALS_MAX: usize = 8;

/// Returns the commands of a remedy.
type CarryOut = fn(Remedy, &Simulation) -> Vec<Command>;

/// Remedies that have ended a trouble together, on a copy of the run.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Cure {
    /// At least one.
    pub steps: Vec<Remedy>,
    /// The run accepts them in this order.
    pub commands: Vec<Command>,
}

impl Cure {
    /// Tries `steps`, and adds further ones until the nodes have what they await; `None` if none help, or if the copies cannot tell.
    pub(crate) fn of(
        run: &Simulation,
        nodes: &[NodeId],
        awaited: &Awaited,
        mut steps: Vec<Remedy>,
        carry_out: CarryOut,
    ) -> Option<Self> {
        let mut trials = Trials::new(run, awaited, WORK_MAX);
        for _ in 0..TRIALS_MAX {
            let commands = commands_of(run, &steps, carry_out)?;
            let outcome = trials.try_out(&commands, nodes)?;
            if outcome.left.is_empty() {
                return Some(Self { steps, commands });
            }
            let next = next_step(&outcome).filter(|next| !steps.contains(next))?;
            // One step for all faults reads better than one for each.
            if next.ends_fault() && steps.iter().any(|step| step.ends_fault()) {
                steps.retain(|step| !step.ends_fault());
                steps.insert(0, Remedy::EndFaults);
            } else if next.ends_fault() {
                steps.insert(0, next);
            } else {
                steps.push(next);
            }
        }
        None
    }
}

/// Returns `None` if the run refuses one of them.
fn commands_of(run: &Simulation, steps: &[Remedy], carry_out: CarryOut) -> Option<Vec<Command>> {
    let mut copy = run.clone();
    let mut all = Vec::new();
    for step in steps {
        for command in carry_out(*step, &copy) {
            copy.apply(&command).ok()?;
            all.push(command);
        }
    }
    Some(all)
}

/// Returns the remedy for the next obstacle, or else the end of the faults that are left.
fn next_step(
    Outcome {
        left,
        diagnosis,
        copy,
        ..
    }: &Outcome,
) -> Option<Remedy> {
    let mut findings = left.iter().filter_map(|node| diagnosis.of(*node));
    match findings.next() {
        Some(finding) => finding.remedy(copy),
        None => Some(blame::faults(copy).first()?.1),
    }
}

impl Remedy {
    fn ends_fault(self) -> bool {
        matches!(
            self,
            Self::Thaw(_) | Self::Restart(_) | Self::Remove(_) | Self::EndFaults
        )
    }
}
