//! The faults that a room's commands leave behind, and the same room without them.

use crate::base::ratio::Ratio;
use crate::base::rng::Seed;
use crate::base::text::joined;
use crate::command::{Command, NodeFault};
use crate::network::{LinkSetting, Loss};
use crate::simulation::recording::Recording;
use crate::simulation::{Simulation, Status};

/// A kind of fault that can keep news from someone for good.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Fault {
    Split,
    Cut,
    Freeze,
    Hold,
    TotalLoss,
    Lie,
    Death,
}

impl Fault {
    /// Returns what it does to the room, and its name.
    fn words(self) -> (&'static str, &'static str) {
        match self {
            Self::Split => ("the room is split", "the split"),
            Self::Cut => ("a link is cut", "the cuts"),
            Self::Freeze => ("a node is frozen", "the freeze"),
            Self::Hold => ("messages are held", "the hold"),
            Self::TotalLoss => ("links lose every message", "that loss"),
            Self::Lie => ("a node lies", "the lies"),
            Self::Death => ("a node is dead", "the kills"),
        }
    }

    /// Returns whether a command begins or ends such a fault.
    fn is_subject_of(self, command: &Command) -> bool {
        match command {
            Command::Partition(_) | Command::Isolate(_) | Command::Cut(_) | Command::Heal(_) => {
                matches!(self, Self::Split | Self::Cut)
            }
            Command::Freeze(_) | Command::Thaw(_) => self == Self::Freeze,
            Command::Hold(_) | Command::Release(_) => self == Self::Hold,
            Command::Links(LinkSetting::Loss(Some(Loss::Each(Ratio::ALL))), _) => {
                self == Self::TotalLoss
            }
            Command::Fault(_, NodeFault::Lie(_)) => self == Self::Lie,
            Command::Kill(_) | Command::Restart { .. } => self == Self::Death,
            _ => false,
        }
    }
}

/// Some kinds of faults.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Faults(Vec<Fault>);

impl Faults {
    /// Returns the faults that remain after the last of these commands. The dead are seldom in the way, so they count only alone.
    pub(crate) fn lasting<'a>(seed: Seed, commands: impl Iterator<Item = &'a Command>) -> Self {
        let mut run = Simulation::new(seed);
        run.measure_only();

        let mut is_split = false;
        let mut lossy = Vec::new();
        for command in commands.filter(|command| run.apply(command).is_ok()) {
            match command {
                Command::Partition(_) | Command::Isolate(_) => is_split = true,
                Command::Heal(_) => is_split = false,
                Command::Links(LinkSetting::Loss(_), scope) => {
                    lossy.retain(|other| *other != scope);
                    lossy.extend(Fault::TotalLoss.is_subject_of(command).then_some(scope));
                }
                _ => {}
            }
        }

        let is_anyone = |status| run.members().values().any(|member| member.status == status);
        let has_liar = run
            .members()
            .values()
            .any(|member| member.health.manual_faults().lie.is_some());
        let found = [
            (!run.network().links.is_whole()).then_some(if is_split {
                Fault::Split
            } else {
                Fault::Cut
            }),
            is_anyone(Status::Frozen).then_some(Fault::Freeze),
            (!run.network().holds().is_empty()).then_some(Fault::Hold),
            (!lossy.is_empty()).then_some(Fault::TotalLoss),
            has_liar.then_some(Fault::Lie),
        ];

        let mut faults: Vec<Fault> = found.into_iter().flatten().collect();
        if faults.is_empty() && is_anyone(Status::Dead) {
            faults.push(Fault::Death);
        }
        Self(faults)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn add(&mut self, more: &Self) {
        self.0.extend(&more.0);
    }

    /// Describes the room: "the room is split and a node is frozen".
    pub(crate) fn state(&self) -> String {
        joined(
            &Vec::from_iter(self.0.iter().map(|fault| fault.words().0)),
            "and",
        )
    }

    /// Names them: "the split and the freeze".
    pub(crate) fn names(&self) -> String {
        joined(
            &Vec::from_iter(self.0.iter().map(|fault| fault.words().1)),
            "and",
        )
    }

    /// Returns a conclusion, followed by a sentence about the faults if there are any.
    pub(crate) fn added_to(&self, conclusion: &str) -> String {
        if self.is_empty() {
            return conclusion.to_owned();
        }

        format!("{conclusion} In every run, {} until the end.", self.state())
    }

    /// Returns a room in which such faults never happen.
    pub(crate) fn removed_from(&self, mut room: Recording) -> Recording {
        room.commands.retain(|given| {
            !self
                .0
                .iter()
                .any(|fault| fault.is_subject_of(&given.command))
        });
        room
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::played;

    #[test]
    fn a_lasting_fault_is_named_and_the_room_agrees_without_it() {
        for (lines, names) in [
            ("partition 8001..8002 | 8003..8004", "the split"),
            ("isolate 8002; freeze 8003", "the split and the freeze"),
            ("isolate 8002; heal; cut 8001 -> 8002", "the cuts"),
            ("hold 8001 -> 8002", "the hold"),
            ("loss 100% to 8003; kill 8004", "that loss"),
            ("kill 8002", "the kills"),
            ("freeze 8002; loss 100%; run 1s; thaw 8002; loss 5%", ""),
        ] {
            let run = played(&format!(
                "set gossip 1s\nset peers 0\nset topology line\nnew 4\nrun 5s\n{lines}\nbook 8001 Kim\nrun 20s"
            ));
            let faults = Faults::lasting(
                run.seed(),
                run.commands().iter().map(|given| &given.command),
            );
            assert_eq!(
                (&*faults.names(), run.agreed_at().is_some()),
                (names, names.is_empty()),
                "{lines}"
            );

            let without = Simulation::replay(&faults.removed_from(run.recording())).expect(lines);
            assert!(without.agreed_at().is_some(), "{lines}");
        }
    }
}
