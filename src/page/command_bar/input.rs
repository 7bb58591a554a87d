//! The click or the typed line whose commands are being given.

use std::collections::VecDeque;
use std::fmt;

use crate::base::text::printable;
use crate::base::time::clock_label;
use crate::command::parse::LINE_BYTES_MAX;
use crate::command::{
    Command, CommandLine, Moment, ParseError, Parsed, Statement, UsualLine, parse, statements,
};
use crate::draw::people::shortened;
use crate::runs::session::Session;
use crate::simulation::Simulation;

/// The click or the typed line whose commands are being given.
#[derive(Default)]
pub(crate) struct Input {
    /// Its name for *Undo*.
    pub label: String,
    /// Its name lists only the commands that were accepted, because *Undo* takes back no others.
    pub is_named_by_commands: bool,
    pub author: Author,
    /// One of its commands was accepted, so the others join that entry in the list of actions.
    pub is_listed: bool,
}

impl Input {
    /// The most characters of a name.
    const LABEL_CHARS_MAX: usize = 80;

    /// Returns an action that is named after what its author meant.
    pub(crate) fn named(meant: &str, author: Author) -> Self {
        let line = meant.trim().trim_start_matches("watercooler ");
        let label = if line.contains('\n') {
            "the pasted lines".to_owned()
        } else {
            shortened(&printable(line), Self::LABEL_CHARS_MAX)
        };
        Self {
            label,
            author,
            ..Self::default()
        }
    }

    /// Returns the action of a typed or pasted text.
    pub(crate) fn of_text(text: &str, author: Author) -> Self {
        let is_one_line = !text.trim().contains('\n');
        Self {
            is_named_by_commands: is_one_line && statements(text).nth(1).is_some(),
            ..Self::named(text, author)
        }
    }

    /// Gives or plans one of its commands. Returns what else the command bar has to say, as a clause that begins with a semicolon.
    pub(crate) fn give(
        &mut self,
        command: &Command,
        moment: Option<Moment>,
        session: &mut Session,
    ) -> Result<String, String> {
        let given_at = clock_label(session.run().now());
        let label = self.label_with(command, moment);
        let edit = session.history.edit_for(&label, command, moment);
        let fork_name = match moment {
            None => session.apply(command)?,
            Some(moment) => session.schedule(moment, command.clone())?,
        };
        let is_same_action = std::mem::replace(&mut self.is_listed, true);
        session.history.note_edit(edit, is_same_action);
        self.label = label;

        Ok(fork_name.map_or_else(String::new, |name| {
            format!("; this starts run {name} at {given_at}, and the old run is kept")
        }))
    }

    /// Returns its name once a further command of it is accepted.
    fn label_with(&self, command: &Command, moment: Option<Moment>) -> String {
        if !self.is_named_by_commands {
            return self.label.clone();
        }
        let mut label = String::new();
        if self.is_listed {
            label += &format!("{}; ", self.label);
        }
        label.extend(moment.map(|moment| format!("at {moment} ")));
        label += &command.to_string();
        shortened(&printable(&label), Self::LABEL_CHARS_MAX)
    }
}

/// A line that the model is to carry out.
pub(crate) enum Line {
    /// Text that a person has typed, or that a file holds.
    Typed(String),
    /// What the page gives for a button.
    Given(Box<CommandLine>),
}

/// A line in its usual form.
pub(crate) struct ReadLine {
    pub text: String,
    pub parsed: Result<Option<Parsed>, ParseError>,
    /// How to type it next time.
    pub advice: Option<String>,
}

impl Line {
    /// Returns the statements of a text, or the text itself if it has none.
    pub(crate) fn all_in(text: &str) -> VecDeque<Self> {
        let statements = statements(text).map(|piece| piece.text.trim().to_owned());
        let mut lines: VecDeque<Self> = statements
            .filter(|line| !line.is_empty() && !line.starts_with('#'))
            .map(Self::Typed)
            .collect();
        if lines.is_empty() {
            lines.push_back(Self::Typed(text.to_owned()));
        }
        lines
    }

    /// Returns it as the history of the command bar has it.
    pub(crate) fn as_typed(&self) -> String {
        match self {
            Self::Typed(text) => text.clone(),
            Self::Given(line) => format!("watercooler {line}"),
        }
    }

    /// Reads it for a run, or says why it cannot be understood there.
    pub(crate) fn read(self, run: &Simulation) -> Result<ReadLine, String> {
        let text = self.as_typed();
        // The parser has the limits for what a person types, and for a line that can be stored.
        if let Self::Given(line) = self
            && !matches!(
                line.statement,
                Statement::Do(Command::Book { .. } | Command::Script { .. } | Command::Send { .. })
            )
            && text.len() <= LINE_BYTES_MAX
        {
            let parsed = Ok(Some(Parsed {
                line: *line,
                notes: Vec::new(),
            }));
            debug_assert_eq!(parse(&text), parsed, "a run is stored as text");
            return Ok(ReadLine {
                text,
                parsed,
                advice: None,
            });
        }

        // This mends a loosely typed line, for example by putting a title in quotation marks.
        let UsualLine { line, advice } = run.usual_line(&text)?;
        Ok(ReadLine {
            parsed: parse(&line),
            text: line,
            advice,
        })
    }
}

impl fmt::Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Typed(text) => f.write_str(text),
            Self::Given(line) => line.fmt(f),
        }
    }
}

/// The source of commands.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Author {
    #[default]
    Visitor,
    /// A lesson, or the page around a frame. The command bar does not name their skipped lines.
    Program,
}
