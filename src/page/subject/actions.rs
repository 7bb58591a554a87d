//! The commands of a run that the caption may tell of, and who has given them.

use crate::command::Command;
use crate::display::caption::{CommandSource, YOU};
use crate::history::runs::History;
use crate::recording::TimedCommand;
use crate::simulation::Simulation;

#[derive(Clone, Copy)]
pub(crate) struct Actions<'a> {
    pub run: &'a Simulation,
    /// The number of commands that have set the room up.
    pub set_up: usize,
    /// The index of the first command that is told. Earlier ones have set the room up, or came before the visitor chose the subject.
    pub told_from: usize,
    pub source: CommandSource<'a>,
}

impl<'a> Actions<'a> {
    pub(crate) fn of(history: &'a History, source: CommandSource<'a>) -> Self {
        let set_up = history.beginning().commands().len();
        Self {
            run: history.simulation(),
            set_up,
            told_from: set_up,
            source,
        }
    }

    /// Returns the same without the commands before an index.
    pub(crate) fn since(self, index: usize) -> Self {
        Self {
            told_from: self.told_from.max(index),
            ..self
        }
    }

    /// Returns the commands that are told, in order.
    pub(crate) fn told(self) -> &'a [TimedCommand] {
        self.run
            .commands()
            .get(self.told_from..)
            .unwrap_or_default()
    }

    pub(crate) fn last(self) -> Option<&'a TimedCommand> {
        self.told().last()
    }

    pub(crate) fn is_by_visitor(self, index: usize) -> bool {
        (self.source)(index) == YOU
    }

    /// Returns those of the told commands that the visitor has given.
    pub(crate) fn of_visitor(self) -> impl Iterator<Item = &'a TimedCommand> {
        let indexed = (self.told_from..).zip(self.told());
        indexed.filter_map(move |(index, given)| self.is_by_visitor(index).then_some(given))
    }

    pub(crate) fn has_visitor_acted(self) -> bool {
        self.of_visitor().next().is_some()
    }

    /// Returns the last command, if the visitor has given it.
    pub(crate) fn last_of_visitor(self) -> Option<&'a TimedCommand> {
        self.last()
            .filter(|_| self.is_by_visitor(self.run.commands().len() - 1))
    }

    /// Returns the number of nodes that were added last, if all commands since have only brought them into the room.
    pub(crate) fn newcomer_count(self) -> Option<u32> {
        let instant = self.last()?.moment.at;
        let of_instant = self
            .told()
            .iter()
            .rev()
            .take_while(|given| given.moment.at == instant);
        let mut latest_first = of_instant.map(|given| &given.command).peekable();

        // These are the commands of `joining::welcome`.
        let newest = self.run.members().ids().last().copied();
        latest_first.next_if(
            |command| matches!(command, Command::Link(node, _) if self.run.meant(node) == newest),
        );
        if latest_first
            .next_if(|command| matches!(command, Command::Join { .. }))
            .is_some()
        {
            latest_first.next_if(|command| matches!(command, Command::Set(_)));
            latest_first.next_if(|command| matches!(command, Command::Partition(_)))?;
        }
        match latest_first.next()? {
            Command::New { .. } => Some(1),
            Command::NewMany { count, .. } => Some(*count),
            _ => None,
        }
    }
}
