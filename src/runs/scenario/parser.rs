//! The parser of files in the command language, time-sliced.

use super::{FILE_BYTES_MAX, STEPS_MAX, ScenarioFile, note_corrections};
use crate::base::text::{is_blank, printable};
use crate::command::{ParseError, Piece, Statement, first_statement, parse, parse_recorded};
use crate::message::Place;
use crate::runs::scheduled_run::{ScenarioAction, ScenarioError, Step};
use crate::simulation::recording::EXACT;

/// A file that is being parsed, time-sliced.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ScenarioParser {
    text: String,
    /// The number of bytes parsed.
    read: usize,
    /// The line and the column at which the rest begins.
    line: usize,
    column: usize,
    work: u64,
    /// Whether the rest follows the line [`EXACT`].
    is_exact: bool,
    pub(super) script: ScenarioFile,
}

/// The work of parsing a line with a command, and the number of bytes that cost one more unit of work.
const WORK_PER_LINE: u64 = 8;
const BYTES_PER_WORK: usize = 32;

impl ScenarioParser {
    /// Starts parsing a file.
    ///
    /// # Errors
    /// If it is too long.
    pub(crate) fn new(text: String) -> Result<Self, ScenarioError> {
        if text.len() > FILE_BYTES_MAX {
            let limit = FILE_BYTES_MAX / 1_000_000;
            let sentence = format!("the file is larger than {limit} MB, the limit");
            return Err(ScenarioError { line: 0, sentence });
        }
        // Some editors put a byte order mark before the text.
        let said = text.trim_start_matches('\u{feff}');
        let (title, story) = heading(said);
        Ok(Self {
            read: text.len() - said.len(),
            line: 1,
            column: 0,
            work: 0,
            is_exact: false,
            script: ScenarioFile {
                title,
                story,
                ..ScenarioFile::default()
            },
            text,
        })
    }

    /// Parses until about `work_max` work is done; returns whether the whole file is parsed.
    ///
    /// # Errors
    /// The first invalid line, and why.
    pub(crate) fn advance(&mut self, work_max: u64) -> Result<bool, ScenarioError> {
        let enough = self.work.saturating_add(work_max);
        while self.read < self.text.len() {
            if self.work >= enough {
                return Ok(false);
            }
            let rest = &self.text[self.read..];
            let first = first_statement(rest, self.line, self.column);
            let Some((piece, (length, line, column))) = first else {
                return Ok(true);
            };
            let steps = self.script.steps.len();
            self.is_exact = self.is_exact || piece.text.trim_end() == EXACT;
            self.script.read_line(&piece, self.is_exact)?;
            self.read += length;
            self.line = line;
            self.column = column;
            let is_found = self.script.steps.len() > steps;
            self.work += u64::from(is_found) * WORK_PER_LINE + (1 + length / BYTES_PER_WORK) as u64;
        }
        Ok(true)
    }

    /// Parses the rest of the file and returns the script.
    ///
    /// # Errors
    /// The first invalid line, and why.
    pub(crate) fn finish(mut self) -> Result<ScenarioFile, ScenarioError> {
        while !self.advance(u64::MAX)? {}
        Ok(self.script)
    }

    /// Returns the parsed share of the text in percent.
    pub(crate) fn percent(&self) -> u64 {
        (self.read * 100 / self.text.len().max(1)) as u64
    }

    /// Returns the work done so far.
    pub(crate) fn work(&self) -> u64 {
        self.work
    }

    /// Takes out what has been parsed.
    pub(crate) fn script(&mut self) -> ScenarioFile {
        std::mem::take(&mut self.script)
    }
}

impl ScenarioFile {
    /// Parses a line and adds it to the script. `is_exact`: the line was written by `written`, unless it was edited since.
    fn read_line(&mut self, piece: &Piece<'_>, is_exact: bool) -> Result<(), ScenarioError> {
        let Piece { text, line, column } = *piece;
        if text.trim().is_empty() {
            return Ok(());
        }
        let wrong = |sentence: String| ScenarioError { line, sentence };
        let located = |e: ParseError| {
            let place = Place {
                line: 1,
                column: e.place.column + if e.place.line == 1 { column } else { 0 },
            };
            ScenarioError {
                line: line + e.place.line - 1,
                sentence: format!("{} ({place})", e.sentence),
            }
        };
        let as_recorded = is_exact.then(|| parse_recorded(text).ok()).flatten();
        let parsed = as_recorded.map_or_else(|| parse(text), Ok);
        let Some(parsed) = parsed.map_err(located)? else {
            return Ok(());
        };
        let notes = parsed.notes.into_iter();
        self.notes
            .extend(notes.map(|note| format!("line {line}: {note}")));
        let at = parsed.line.at;
        let action = match parsed.line.statement {
            Statement::Do(command) => {
                note_corrections(&mut self.notes, &command);
                ScenarioAction::Do(command)
            }
            Statement::Run(until) if at.is_none() => ScenarioAction::Run(until),
            Statement::Run(_) => {
                return Err(wrong(
                    "a run line cannot have a time; write run 5s".to_owned(),
                ));
            }
            Statement::Seed(seed) => {
                if self.seed.is_some() || !self.steps.is_empty() || at.is_some() {
                    let sentence = "the seed comes once, before everything else, without a time";
                    return Err(wrong(sentence.to_owned()));
                }
                self.seed = Some(seed);
                return Ok(());
            }
            Statement::Sweep(sweep) => {
                let is_late = |step: &Step| matches!(step.action, ScenarioAction::Run(_));
                if self.sweep.is_some() || at.is_some() || self.steps.iter().any(is_late) {
                    let sentence = "a sweep comes once, before the first run, without a time";
                    return Err(wrong(sentence.to_owned()));
                }
                self.sweep = Some((line, sweep));
                return Ok(());
            }
            Statement::Help(_) => {
                return Err(wrong(
                    "help is for the command bar, not for a file".to_owned(),
                ));
            }
        };
        if self.steps.len() >= STEPS_MAX {
            return Err(wrong(format!(
                "the file has more than {STEPS_MAX} lines with a command, twice as many as a run can record"
            )));
        }
        self.steps.push(Step { line, at, action });
        Ok(())
    }
}

/// Returns the lines of the comment at the top. Empty lines may stand before its first word.
pub(super) fn comment(text: &str) -> impl Iterator<Item = String> {
    let lines = text
        .lines()
        .take_while(|line| *line != EXACT)
        .map(|line| line.trim_matches(is_blank))
        .skip_while(|line| matches!(*line, "" | "#"))
        .map_while(|line| line.strip_prefix('#'));
    lines.map(|line| printable(line).trim().to_owned()).fuse()
}

/// Returns the title and the story in the comment at the top.
pub(super) fn heading(text: &str) -> (String, Vec<String>) {
    let mut lines = comment(text);
    let title = lines.next().unwrap_or_default();
    let mut story = vec![String::new()];
    for line in lines {
        let paragraph = story.last_mut().expect("there is always one");
        match line.as_str() {
            "" if paragraph.is_empty() => {}
            "" => story.push(String::new()),
            _ if paragraph.is_empty() => paragraph.push_str(&line),
            _ => {
                paragraph.push(' ');
                paragraph.push_str(&line);
            }
        }
    }
    story.retain(|paragraph| !paragraph.is_empty());
    (title, story)
}
