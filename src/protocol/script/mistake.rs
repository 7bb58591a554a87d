//! An error or a warning in a script.

use std::fmt;

use rhai::Position;

use crate::base::english::capital;
use crate::base::text::printable;
use crate::message::Place;

/// The most characters of a mistake. A script can throw a text of any length.
const SENTENCE_CHARS_MAX: usize = 300;
/// The same for a clause that is added to it.
const CLAUSE_CHARS_MAX: usize = 500;
/// The place of a mistake that concerns the whole script.
pub(super) const SCRIPT_START: Place = Place { line: 1, column: 1 };

/// A mistake in a script: what is wrong and where, with what the tutor has found out about it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Diagnostic {
    pub(crate) place: Place,
    /// One sentence without a full stop.
    pub(crate) sentence: String,
    pub(super) idiom: Option<Box<Idiom>>,
    /// Whether it is a note of *Apply*, which only asks for a look at a line.
    pub(crate) is_note: bool,
}

/// An idiom of another language in a script.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Idiom {
    /// The index of its row in the tutor's table.
    pub(super) row_index: usize,
    /// The place of its first token.
    pub(super) start: Place,
}

impl Diagnostic {
    /// Returns one with a short sentence in one line: texts of scripts may contain anything. Only a bare `throw` has an empty sentence.
    pub(super) fn new(place: Place, sentence: &str) -> Self {
        let sentence = match one_line(sentence, SENTENCE_CHARS_MAX) {
            line if line.is_empty() => "the script stopped with throw".to_owned(),
            line => line,
        };
        Self::verbatim(place, sentence)
    }

    /// Returns one with a sentence that is known to be short and printable.
    pub(super) fn verbatim(place: Place, sentence: String) -> Self {
        Self {
            place,
            sentence,
            idiom: None,
            is_note: false,
        }
    }

    /// Adds a clause to the sentence.
    pub(super) fn add(&mut self, clause: &str) {
        self.sentence += &continuation(&self.sentence, &one_line(clause, CLAUSE_CHARS_MAX));
    }

    /// Returns the sentence with its line and column "of the script", for a script inside a file whose lines count differently.
    pub(crate) fn text_with_script_place(&self) -> String {
        let Place { line, column } = self.place;
        format!(
            "{} (line {line}, column {column} of the script)",
            self.sentence
        )
    }
}

impl fmt::Display for Diagnostic {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Place { line, column } = self.place;
        write!(f, "{} (line {line}, column {column})", self.sentence)
    }
}

fn one_line(text: &str, chars_max: usize) -> String {
    let shortened: String = text.chars().take(chars_max).collect();
    printable(&shortened)
        .trim()
        .trim_end_matches('.')
        .to_owned()
}

/// Returns a clause as it follows a sentence.
pub(super) fn continuation(sentence: &str, clause: &str) -> String {
    if sentence.ends_with('?') {
        format!(" {}", capital(clause))
    } else {
        format!("; {clause}")
    }
}

/// Converts a position of Rhai. An unknown position becomes the start of the script.
pub(super) fn to_place(position: Position) -> Place {
    Place {
        line: position.line().unwrap_or(1),
        column: position.position().unwrap_or(1),
    }
}
