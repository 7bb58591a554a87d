//! The commands of a run in a form that another run can repeat.

use serde::{Deserialize, Serialize};

use crate::base::rng::Seed;
use crate::base::time::SimTime;
use crate::command::{Command, Moment, Setting};
use crate::message::NodeId;
use crate::simulation::Simulation;
use crate::simulation::journal::EventKind;
use crate::simulation::recording::{Recording, TimedCommand};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Timetable {
    pub seed: Seed,
    #[serde(with = "crate::simulation::recording::as_lines")]
    pub commands: Vec<TimedCommand>,
    /// The messages that commands name by their numbers. In another run, the same numbers are other messages.
    messages: Vec<NamedMessage>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct NamedMessage {
    number: u64,
    from: Option<NodeId>,
    to: NodeId,
}

impl Timetable {
    pub(crate) fn new(seed: Seed, commands: Vec<TimedCommand>) -> Self {
        Self {
            seed,
            commands,
            messages: Vec::new(),
        }
    }

    /// Returns the timetable of a recording. `live` is its run, whose log says on which links the named messages were.
    pub(crate) fn of(recording: Recording, live: &Simulation) -> Self {
        let names_messages = recording
            .commands
            .iter()
            .any(|given| matches!(given.command, Command::Message { .. }));
        let entries = live.journal().latest_first().take_while(|_| names_messages);
        let messages = entries.filter_map(|(_, entry)| match &entry.what {
            EventKind::Touched(transit, ..) => Some(NamedMessage {
                number: transit.number,
                from: transit.from,
                to: transit.to,
            }),
            _ => None,
        });
        Self {
            messages: messages.collect(),
            ..Self::new(recording.seed, recording.commands)
        }
    }

    /// Returns it with another seed. The nodes keep their names, because commands may use them.
    pub(crate) fn with_seed(&self, seed: Seed) -> Self {
        let mut other = Self {
            seed,
            ..self.clone()
        };
        other.drop_unknown_messages();
        // A `set names` of the timetable's own comes later, and so still counts.
        let command = Command::Set(Setting::Names(Some(self.seed)));
        other.commands.insert(
            0,
            TimedCommand {
                moment: Moment::START,
                command,
            },
        );
        other
    }

    /// Returns its room after the commands up to an instant, without the time between them.
    pub(crate) fn without_time(&self, until: SimTime) -> Simulation {
        let mut room = Simulation::new(self.seed);
        for given in self
            .commands
            .iter()
            .take_while(|given| given.moment.at <= until)
        {
            // The real run would refuse it too.
            let _ = room.apply(&given.command);
        }
        room
    }

    /// Leaves out the commands on messages whose links the log no longer had, and returns them. No other run can repeat those.
    pub(crate) fn drop_unknown_messages(&mut self) -> Vec<TimedCommand> {
        let messages = &self.messages;
        let is_known = |number| messages.iter().any(|it| it.number == number);
        let is_unknown = |given: &mut TimedCommand| matches!(given.command, Command::Message { number, .. } if !is_known(number));
        self.commands.extract_if(.., is_unknown).collect()
    }

    /// Returns a command as a run has to get it. One on a single message gets the message on the same link whose number is nearest;
    /// `None` if that link has no message.
    pub(super) fn aimed(&self, command: &Command, run: &Simulation) -> Option<Command> {
        let Command::Message { number, action } = command else {
            return Some(command.clone());
        };
        let links = Vec::from_iter(
            self.messages
                .iter()
                .filter(|it| it.number == *number)
                .map(|it| (it.from, it.to)),
        );
        if links.is_empty() {
            return Some(command.clone());
        }
        let flights = run.network().flights_unsorted();
        let numbers = flights
            .filter(|flight| links.contains(&(flight.from, flight.to)))
            .map(|flight| flight.number);
        let nearest = numbers.min_by_key(|other| (other.abs_diff(*number), *other))?;
        Some(Command::message(nearest, action.clone()))
    }
}
