//! The commands of a run that the caption may mention, and who has given them.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use crate::analysis::caption::YOU;
use crate::command::Command;
use crate::runs::history::History;
use crate::simulation::Simulation;
use crate::simulation::recording::TimedCommand;

/// The sources of commands beside [`YOU`], as the subject of a sentence.
const SENDER: &str = "Someone";
const SCENARIO: &str = "The scenario";

/// Who has given the commands that a run had when it was left or shared. A link does not tell that.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize)]
#[serde(default)]
pub(crate) struct Authorship {
    /// The number of all commands, and of those that have set the room up.
    pub(super) count: usize,
    pub(super) set_up: usize,
    /// The indexes of the visitor's commands, and of those of somebody who has shared the run. The others are the scenario's.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    own: Vec<(usize, usize)>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    shared: Vec<(usize, usize)>,
}

impl Authorship {
    pub(super) fn for_others(&self) -> Self {
        Self {
            own: Vec::new(),
            shared: [&self.shared[..], &self.own].concat(),
            ..*self
        }
    }

    /// Moves all indexes by some commands at the start of the run.
    pub(super) fn lengthen_set_up(&mut self, gained: usize) {
        let ranges = self.own.iter_mut().chain(&mut self.shared);
        let ends = ranges.flat_map(|(start, end)| [start, end]);
        for index in ends.chain([&mut self.count, &mut self.set_up]) {
            *index = index.saturating_add(gained);
        }
    }

    pub(super) fn has_visitors(&self) -> bool {
        !self.own.is_empty() || !self.shared.is_empty()
    }

    fn source(&self, index: usize) -> Option<&'static str> {
        let is_in = |ranges: &[(usize, usize)]| {
            ranges
                .iter()
                .any(|(start, end)| (*start..*end).contains(&index))
        };
        match index {
            _ if index >= self.count => None,
            _ if is_in(&self.own) => Some(YOU),
            _ if is_in(&self.shared) => Some(SENDER),
            _ => Some(SCENARIO),
        }
    }
}

#[derive(Clone, Copy)]
pub(crate) struct Actions<'a> {
    pub run: &'a Simulation,
    /// The number of commands that have set the room up.
    pub set_up: usize,
    /// The index of the first command that the caption may mention. Earlier ones have set the room up, or precede the subject.
    pub first_mentioned: usize,
    history: &'a History,
    authorship: Option<&'a Authorship>,
}

impl<'a> Actions<'a> {
    /// Returns the commands of the current run. `authorship` says who has given them, if the run came with a [viewpoint](super::viewpoint).
    pub(crate) fn of(history: &'a History, authorship: Option<&'a Authorship>) -> Self {
        let set_up = authorship.map_or(history.beginning().commands().len(), |it| it.set_up);
        Self {
            run: history.simulation(),
            set_up,
            first_mentioned: set_up,
            history,
            authorship,
        }
    }

    /// Returns the same for another state of the run.
    pub(crate) fn in_state(self, run: &'a Simulation) -> Self {
        Self { run, ..self }
    }

    /// Returns who has given the command with an index, as the subject of a sentence.
    pub(crate) fn source(self, index: usize) -> &'static str {
        let run = self.history.current();
        let usual = if run.is_by_scenario(index) {
            SCENARIO
        } else {
            run.command_source(index)
        };
        self.authorship
            .and_then(|it| it.source(index))
            .unwrap_or(usual)
    }

    pub(super) fn authorship(self) -> Authorship {
        let indexes = self.set_up..self.run.commands().len();
        let ranges_of = |source| ranges(indexes.clone(), |index| self.source(index) == source);
        Authorship {
            count: indexes.end,
            set_up: self.set_up,
            own: ranges_of(YOU),
            shared: ranges_of(SENDER),
        }
    }

    /// Returns the same without the commands before an index.
    pub(crate) fn since(self, index: usize) -> Self {
        Self {
            first_mentioned: self.first_mentioned.max(index),
            ..self
        }
    }

    /// Returns the commands that the caption may mention, in order.
    pub(crate) fn mentionable(self) -> &'a [TimedCommand] {
        self.run
            .commands()
            .get(self.first_mentioned..)
            .unwrap_or_default()
    }

    /// Returns the last command, which may be the visitor's or the scenario's.
    pub(crate) fn last(self) -> Option<&'a TimedCommand> {
        self.mentionable().last()
    }

    /// Returns whether this visitor has given a command, or one who has shared the run.
    pub(crate) fn is_by_visitor(self, index: usize) -> bool {
        [YOU, SENDER].contains(&self.source(index))
    }

    pub(crate) fn is_by_scenario(self, index: usize) -> bool {
        self.source(index) == SCENARIO
    }

    /// Returns those of the mentionable commands that the visitor has given.
    pub(crate) fn of_visitor(self) -> impl Iterator<Item = &'a TimedCommand> {
        let indexed = (self.first_mentioned..).zip(self.mentionable());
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

    /// Returns how many nodes the last action has added; `None` if it was another action.
    ///
    /// *Add node* gives several commands at one instant (`room/welcome.rs`), in this order: `new`; in a split room `partition`, perhaps
    /// `set`, and `join`; perhaps `link`. They count as one action.
    pub(crate) fn newcomer_count(self) -> Option<u32> {
        let instant = self.last()?.moment.at;
        let of_instant = self
            .mentionable()
            .iter()
            .rev()
            .take_while(|given| given.moment.at == instant);
        let mut latest_first = of_instant.map(|given| &given.command).peekable();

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

/// Returns the start and the end of each unbroken row of indexes with a property.
fn ranges(indexes: Range<usize>, has_property: impl Fn(usize) -> bool) -> Vec<(usize, usize)> {
    let mut ranges: Vec<(usize, usize)> = Vec::new();
    for index in indexes.filter(|index| has_property(*index)) {
        match ranges.last_mut() {
            Some((_, end)) if *end == index => *end += 1,
            _ => ranges.push((index, index + 1)),
        }
    }
    ranges
}
