//! A run for programs: it obeys lines of the command language and answers by name.

use std::ops::Deref;

use crate::analysis::narration::Narrator;
use crate::base::english::grouped;
use crate::base::rng::Seed;
use crate::command::{Command, Moment};
use crate::message::NodeId;
use crate::protocol::script::Budget;
use crate::protocol::{CustomProtocol, ProtocolConfig};
use crate::runs::scenario::ScenarioFile;
use crate::runs::scheduled_run::{ScenarioError, ScheduledRun};
use crate::simulation::recording::{Recording, RecordingError};
use crate::simulation::{Simulation, Status};

/// A room of nodes that gossip about their favourite books.
///
/// It gives access to everything about its [`Simulation`]. A clone is independent: what happens in one does not affect the other.
#[derive(Clone, Debug)]
pub struct Room {
    pub(crate) simulation: Simulation,
}

impl Deref for Room {
    type Target = Simulation;

    fn deref(&self) -> &Simulation {
        &self.simulation
    }
}

impl Room {
    /// Returns an empty room. Equal seeds and equal commands give equal runs.
    #[must_use]
    pub fn new(seed: u64) -> Self {
        Self {
            simulation: Simulation::new(Seed(seed)),
        }
    }

    /// Returns it with a protocol that all nodes use from now on, as after the command `protocol custom NAME`.
    ///
    /// # Panics
    /// If the room has so many commands that it accepts no more.
    #[must_use]
    pub fn with_protocol(self, protocol: impl CustomProtocol + 'static) -> Self {
        let choice = ProtocolConfig::custom(&protocol).over_that_of(self.choice());
        let mut simulation = self.simulation.with_protocol(protocol);
        let done = simulation.apply(&Command::Protocol(choice));
        done.expect("the recording has room for a command");
        Self { simulation }
    }

    /// Carries out lines of the command language, like those of a scenario file: commands, and `run` for letting time pass.
    ///
    /// # Errors
    /// Returns the first line that fails, with the reason. The lines before it have been carried out. It is also an error if the
    /// timers of a protocol have kept time from passing, so that one was dropped.
    pub fn tell(&mut self, lines: &str) -> Result<(), ScenarioError> {
        let script = ScenarioFile::parse(lines)?;
        if let Some(seed) = script.seed.filter(|seed| *seed != self.seed()) {
            let sentence = format!("the room has seed {}, not {seed}", self.seed());
            return Err(ScenarioError { line: 0, sentence });
        }
        if let Some((line, _)) = script.sweep {
            let sentence = "a sweep needs many rooms; use watercooler sweep".to_owned();
            return Err(ScenarioError { line, sentence });
        }
        let simulation = std::mem::replace(&mut self.simulation, Simulation::new(Seed(0)));
        let dropped_before = simulation.protocol_status().latest_dropped_timer;
        let mut run = ScheduledRun::with_steps(simulation, script.steps.into());
        let done = run.finish();
        self.simulation = run.simulation;
        let Some((node, at)) = self
            .protocol_status()
            .latest_dropped_timer
            .filter(|dropped| Some(*dropped) != dropped_before)
        else {
            return done;
        };
        let node = self.directory().label(node);
        let most = grouped(Budget::TIMER_FIRINGS_PER_INSTANT_MAX.into());
        let sentence = format!(
            "at {at}, {most} timers of {node} fired while no time passed, and the next was dropped; set longer timers"
        );
        Err(ScenarioError { line: 0, sentence })
    }

    /// Lets time pass: for a span like `10s`, or `until converged`.
    ///
    /// # Errors
    /// Returns the reason if that is no time, or if the condition cannot be met.
    pub fn run(&mut self, time: &str) -> Result<(), ScenarioError> {
        self.tell(&format!("run {time}"))
    }

    /// Returns the room as it was at an earlier time, like `2.5s`. This room stays as it is.
    ///
    /// # Errors
    /// Returns the reason if that is no time, or if it has not come yet.
    pub fn at(&self, time: &str) -> Result<Self, RecordingError> {
        let end = Moment::parse(time).map_err(RecordingError)?;
        if end.at > self.now() {
            return Err(RecordingError(format!(
                "the room has reached {}, and not yet {time}",
                self.now()
            )));
        }
        let recording = self.recording();
        self.replay(&Recording { end, ..recording })
    }

    /// Returns the run of a recording, with this room's protocol if the recording needs it.
    ///
    /// # Errors
    /// Returns one sentence if it needs another protocol.
    pub fn replay(&self, recording: &Recording) -> Result<Self, RecordingError> {
        let simulation = self.replay_with(recording)?;
        Ok(Self { simulation })
    }

    /// Returns the names of the nodes, in order of creation.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        let ids = self.members().ids().iter();
        ids.filter_map(|id| self.directory().name(*id).map(|name| &**name))
    }

    /// Returns whether a node is up, frozen or dead; `None` if there is no such node.
    #[must_use]
    pub fn status(&self, name: &str) -> Option<Status> {
        Some(self.members().get(self.directory().named(name)?)?.status)
    }

    /// Returns the peers of a node; none if there is no such node.
    #[must_use]
    pub fn peers(&self, name: &str) -> &[NodeId] {
        let id = self.directory().named(name);
        let member = id.and_then(|id| self.members().get(id));
        member.map_or(&[], |member| member.node.peers())
    }

    /// Returns the favourite book of the node `of` as the node `name` knows it; `None` if it does not know it, or if there is no such
    /// node.
    #[must_use]
    pub fn knows(&self, name: &str, of: &str) -> Option<&str> {
        let id = |name| self.directory().named(name);
        let book = self.members().get(id(name)?)?.node.row(id(of)?)?.book;
        Some(self.directory().title(book))
    }

    /// Returns a node's copy of the room's [protocol](Self::with_protocol), by its name or port; `None` if there is no such node, or if
    /// it does not run a protocol of that type.
    #[must_use]
    pub fn state<P: CustomProtocol + 'static>(&self, name: &str) -> Option<&P> {
        let by_port = || Some(self.directory().at_port(name.parse().ok()?));
        let named = |name| self.directory().named(name);
        self.state_of(
            named(name)
                .or(named(&name.to_lowercase()))
                .or_else(by_port)?,
        )
    }

    /// Returns the names of the nodes that are not dead, each with its copy of the room's [protocol](Self::with_protocol).
    pub fn states<P: CustomProtocol + 'static>(&self) -> impl Iterator<Item = (&str, &P)> {
        let members = self.members().iter();
        let alive = members.filter(|(_, member)| member.status != Status::Dead);
        alive.filter_map(|(id, _)| Some((&**self.directory().name(id)?, self.state_of(id)?)))
    }

    fn state_of<P: 'static>(&self, id: NodeId) -> Option<&P> {
        let custom = self
            .members()
            .get(id)?
            .node
            .dissemination()
            .custom_protocol()?;
        custom.protocol_as_any().downcast_ref()
    }

    /// Returns the log: a sentence for each event, in order. Long runs drop the oldest.
    pub fn log(&self) -> impl Iterator<Item = String> {
        let narrator = Narrator {
            directory: self.directory(),
        };
        self.journal()
            .entries()
            .map(move |entry| narrator.timed(entry))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_exercise_goes_from_the_first_node_to_agreement() -> Result<(), ScenarioError> {
        let mut room = Room::new(81);
        room.tell("watercooler new jimmy:81 book gatsby\nnew tod:82 book dune join 81\nnew sally:83 book emma join 82")?;
        room.run("until converged")?;
        assert_eq!(room.knows("jimmy", "sally"), Some("emma"));

        room.tell("freeze sally\nbook jimmy ulysses")?;
        room.run("10s")?;
        assert_eq!(
            [room.knows("tod", "jimmy"), room.knows("sally", "jimmy")],
            [Some("ulysses"), Some("gatsby")]
        );

        room.tell("thaw sally")?;
        room.run("until converged")?;
        for name in ["jimmy", "tod", "sally"] {
            let table = ["jimmy", "tod", "sally"].map(|origin| room.knows(name, origin));
            assert_eq!(table, ["ulysses", "dune", "emma"].map(Some), "{name}");
        }
        Ok(())
    }
}
