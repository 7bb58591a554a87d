//! Makes a run from a run. The new one keeps all of the old but one change, and names what it could not keep.
//!
//! [`replay`] keeps the timetable. [`begin_again`] starts at 0 s with the room as it is now, for another protocol.

use crate::base::english::listed;
use crate::base::text::printable;
use crate::base::time::{SimTime, Span};
use crate::command::{Command, Moment, Setting};
use crate::draw::people::shortened;
use crate::runs::history::{Edits, History};
use crate::runs::scenario::is_same_thing;
use crate::simulation::recording::{Recording, TimedCommand};

pub(crate) mod begin_again;
pub(crate) mod calm_copy;
pub(crate) mod replacing;
pub(crate) mod replay;

/// The most commands that a sentence names, and the most characters of each.
const NAMED_MAX: usize = 3;
const NAME_CHARS_MAX: usize = 60;

/// A run that is to replace the one that it was made from.
pub(crate) struct Remade {
    pub title: String,
    pub story: String,
    /// It opens at the recording's end.
    pub recording: Recording,
    /// The time in the old run that is 0 s in the new one; `None` for a replay.
    pub since: Option<Span>,
    /// The commands that it could not keep.
    pub left_out: Vec<Command>,
}

impl Remade {
    /// Returns who has given its commands in the old run, and the number of those that set the room up.
    pub(crate) fn authors(&self, old: &History) -> (Edits, usize) {
        let mut unclaimed = self.recording.commands.clone();
        let edits = old.authors().carried_over(|given| {
            let index = self.counterpart(given, &unclaimed)?;
            Some(unclaimed.remove(index))
        });
        let is_first = |given: &&TimedCommand| given.moment.at == SimTime::ZERO;
        (edits, unclaimed.iter().take_while(is_first).count())
    }

    /// Returns the index of what an old command has become: the same command at its time, or else one that sets the same thing then.
    fn counterpart(&self, old: &TimedCommand, new: &[TimedCommand]) -> Option<usize> {
        // What came before a new beginning is part of its set-up.
        if self
            .since
            .is_some_and(|since| old.moment.at <= SimTime::ZERO + since)
        {
            return None;
        }
        let at = old.moment.at - self.since.unwrap_or_default();
        let last_that = |is_it: &dyn Fn(&Command) -> bool| {
            new.iter()
                .rposition(|given| given.moment.at == at && is_it(&given.command))
        };
        last_that(&|command| *command == old.command)
            .or_else(|| last_that(&|command| is_variant(command, &old.command)))
    }
}

/// Returns whether a change may have put one command in the place of another.
fn is_variant(one: &Command, other: &Command) -> bool {
    use Command::{Message, NewMany};
    is_same_thing(one, other)
        || matches!(
            (one, other),
            (Message { .. }, Message { .. }) | (NewMany { .. }, NewMany { .. })
        )
}

/// Names some commands: `“kill ada” and “heal”`. Returns `None` if there are none.
pub(crate) fn named<'a>(commands: impl IntoIterator<Item = &'a Command>) -> Option<String> {
    let quoted = |command: &Command| {
        format!(
            "“{}”",
            shortened(&printable(&command.to_string()), NAME_CHARS_MAX)
        )
    };
    let mut commands = Vec::from_iter(commands);
    let mut names = Vec::new();
    if commands.len() > NAMED_MAX {
        let settings = commands.iter().filter_map(|command| match command {
            Command::Set(Setting::Number(setting, _)) => Some(setting.name()),
            _ => None,
        });
        let settings = Vec::from_iter(settings);
        names.extend(
            (!settings.is_empty()).then(|| format!("your settings ({})", settings.join(", "))),
        );
        commands.retain(|command| !matches!(command, Command::Set(Setting::Number(..))));
    }
    names.extend(commands.iter().copied().take(NAMED_MAX).map(quoted));
    names.extend(
        (commands.len() > NAMED_MAX).then(|| format!("{} more", commands.len() - NAMED_MAX)),
    );
    (!names.is_empty()).then(|| listed(&names))
}

fn at_start(command: Command) -> TimedCommand {
    TimedCommand {
        moment: Moment::START,
        command,
    }
}
