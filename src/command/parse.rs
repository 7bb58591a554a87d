//! The parser of the command language.

use std::fmt;
use std::str::FromStr;

use super::lexer::{Placed, Token, lex, statement};
use super::{Command, CommandLine, GRAMMAR, Statement};
use crate::base::text::{nearest, printable};
use crate::message::{Place, SyntaxError};
use grammar::ELSEWHERE;
use reader::Reader;

pub(crate) mod grammar;
mod links;
mod names;
mod nemesis;
mod nodes;
mod reader;
mod statement;
pub(crate) mod sweep;
mod topology;

/// The maximum length of a line in bytes.
pub(crate) const LINE_BYTES_MAX: usize = 20_000;
/// The same for the command `script`: the longest script, with an escape for every character.
const SCRIPT_LINE_BYTES_MAX: usize = 130_000;

/// An error in a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ParseError {
    /// The first byte of the error, counted from the beginning of the line.
    pub start: usize,
    /// The byte after the error.
    pub end: usize,
    /// The position of the error for people, in lines and characters.
    pub place: Place,
    /// Whether the line is correct so far, but incomplete.
    pub is_unfinished: bool,
    /// The error and its correction, in one sentence without a full stop.
    pub sentence: String,
}

impl std::error::Error for ParseError {}

impl fmt::Display for ParseError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} ({})", self.sentence, self.place)
    }
}

/// A parsed line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Parsed {
    /// The content of the line.
    pub line: CommandLine,
    /// Notes about words that were ignored or corrected, one sentence each.
    pub notes: Vec<String>,
}

/// Returns the command in a line that the program has written itself; `None` for any other statement, and for a plan.
pub(crate) fn command_of(line: &str) -> Option<super::Command> {
    let line = parse(line).ok()??.line;
    match line.statement {
        super::Statement::Do(command) if line.at.is_none() => Some(command),
        _ => None,
    }
}

/// Parses a line with one command, such as `kill ada`.
impl FromStr for Command {
    type Err = String;

    fn from_str(line: &str) -> Result<Self, String> {
        let parsed = parse(line).map_err(|error| error.sentence)?;
        match parsed.map(|parsed| parsed.line) {
            Some(CommandLine {
                at: None,
                statement: Statement::Do(command),
            }) => Ok(command),
            _ => Err("write one command without a time, like kill ada".to_owned()),
        }
    }
}

/// Parses a line that a person wrote; `None` if it is empty or only a comment.
///
/// Accepts other common spellings, with a note that names the language's own.
///
/// # Errors
/// Returns the first error, with its position and a correction.
pub(crate) fn parse(line: &str) -> Result<Option<Parsed>, ParseError> {
    read(line, false)
}

/// Parses a line of a recording or a link strictly, without corrections.
///
/// # Errors
/// Returns the first error, with its position and a correction.
pub(crate) fn parse_recorded(line: &str) -> Result<Option<Parsed>, ParseError> {
    read(line, true)
}

fn read(line: &str, is_exact: bool) -> Result<Option<Parsed>, ParseError> {
    let end = line.trim_end().len();
    let to_parse_error = |error: SyntaxError| ParseError {
        start: error.start,
        end: error.end,
        place: Place::of(line, error.start),
        is_unfinished: error.start >= end || error.end >= end && error.is_unclosed,
        sentence: printable(&error.sentence).into_owned(),
    };
    let has_script = || line.split_whitespace().take(4).any(|word| word == "script");
    let bytes_max = if line.len() > LINE_BYTES_MAX && has_script() {
        SCRIPT_LINE_BYTES_MAX
    } else {
        LINE_BYTES_MAX
    };
    if line.len() > bytes_max {
        let limit = bytes_max / 1_000;
        let why = format!("the line is longer than {limit} kB, the limit");
        return Err(to_parse_error(SyntaxError::new(0, line.len(), why)));
    }
    let (tokens, notes) = lex(line, is_exact, is_keyword).map_err(|error| {
        // After a command of another tool, errors in the rest of the line do not matter.
        let word = line.split_whitespace().next().unwrap_or_default();
        match elsewhere(word).filter(|_| !is_exact) {
            Some(_) => to_parse_error(SyntaxError::new(0, word.len(), no_command(word))),
            None => to_parse_error(error),
        }
    })?;
    if !is_exact {
        let (length, next) = statement(line);
        let more = line[next..].trim_start();
        if !more.is_empty() && !more.starts_with('#') {
            let why = "enter one command at a time; the next one needs its own line";
            return Err(to_parse_error(SyntaxError::new(length, end, why)));
        }
    }
    // Documentation may show the whole command in quotes.
    if let [only] = &tokens[..]
        && let Token::Text(inner) = &only.token
        && !is_exact
        && inner.starts_with(char::is_alphabetic)
        && let Ok(Some(mut parsed)) = read(inner, is_exact)
    {
        let note = "the quotes around the command were left out";
        parsed.notes.push(note.to_owned());
        return Ok(Some(parsed));
    }
    // A line may end with a separator, as in a shell.
    let is_separator = |last: &Placed| matches!(last.word(), Some(";" | "&&" | "&"));
    let is_ended = !is_exact && tokens.last().is_some_and(is_separator);
    let mut reader = Reader {
        tokens: &tokens[..tokens.len() - usize::from(is_ended)],
        next: 0,
        end,
        notes,
        is_exact,
        depth: 0,
    };
    let line = reader.line().map_err(to_parse_error)?;
    Ok(line.map(|line| Parsed {
        line,
        notes: reader.notes,
    }))
}

fn verbs() -> impl Iterator<Item = &'static str> {
    GRAMMAR.iter().map(|form| form.verb)
}

fn usage(verb: &str) -> String {
    let forms = GRAMMAR.iter().filter(|form| form.verb == verb);
    forms
        .map(|form| form.usage)
        .collect::<Vec<_>>()
        .join(", or ")
}

fn range(min: u64, max: u64) -> String {
    if max == u64::MAX {
        return format!("{min} or more");
    }
    format!("{min} to {max}")
}

/// Returns the error for an unknown command, with the command that does the same here if there is one.
fn no_command(word: &str) -> String {
    match elsewhere(word) {
        Some(instead) => format!("there is no command {word}; {instead}"),
        None => unknown("command", word, verbs()),
    }
}

/// Returns this language's equivalent of another tool's command.
fn elsewhere(word: &str) -> Option<&'static str> {
    let lower = word.to_lowercase();
    let mut all = ELSEWHERE.iter();
    let meant = all.find(|(words, _)| words.contains(&lower.as_str()));
    meant.map(|(_, instead)| *instead)
}

/// Returns whether a line begins with a command, a misspelt command or a command of another tool.
pub(crate) fn begins_like_a_command(line: &str) -> bool {
    let word = line.split_whitespace().next().unwrap_or_default();
    // A word that ends in a comma belongs to a list of names.
    let is_near = || !word.ends_with(',') && nearest(word, verbs()).is_some();
    parse(line).is_ok() || elsewhere(word).is_some() || is_near()
}

/// Returns the error for an unknown word, with the most similar known one.
fn unknown(kind: &str, word: &str, known: impl Iterator<Item = &'static str>) -> String {
    match nearest(word, known) {
        Some(near) => format!("there is no {kind} {word}; did you mean {near}?"),
        None => format!("there is no {kind} {word}; try help"),
    }
}

/// Returns whether a word belongs to the language. Dashes before it are ignored, as in command-line options.
pub(super) fn is_keyword(word: &str) -> bool {
    let word = word.trim_start_matches('-').to_lowercase();
    word == "port" || GRAMMAR.iter().any(|form| form.verb == word)
}
