//! A mistake in a script: a place and a sentence.

use std::fmt;

use rhai::Position;

use crate::base::text::printable;
use crate::message::Place;

/// The most characters of a mistake. A script can throw a text of any length.
const SENTENCE_CHARS_MAX: usize = 300;
/// The place of a mistake that concerns the whole script.
pub(super) const SCRIPT_START: Place = Place { line: 1, column: 1 };

/// A mistake in a script: what is wrong, in one sentence without a full stop, and where.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistake {
    /// The place in the script.
    pub place: Place,
    /// The sentence.
    pub sentence: String,
}

impl Mistake {
    /// Returns a mistake with a short sentence in one line: texts of scripts may contain anything. Only a bare `throw` has an empty
    /// sentence.
    pub(super) fn new(place: Place, sentence: &str) -> Self {
        let shortened: String = sentence.chars().take(SENTENCE_CHARS_MAX).collect();
        let sentence = printable(&shortened)
            .trim()
            .trim_end_matches('.')
            .to_owned();
        let sentence = if sentence.is_empty() {
            "the script stopped with throw".to_owned()
        } else {
            sentence
        };
        Self { place, sentence }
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

impl std::error::Error for Mistake {}

impl fmt::Display for Mistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Place { line, column } = self.place;
        write!(f, "{} (line {line}, column {column})", self.sentence)
    }
}

/// Converts a position of Rhai. An unknown position becomes the start of the script.
pub(super) fn to_place(position: Position) -> Place {
    Place {
        line: position.line().unwrap_or(1),
        column: position.position().unwrap_or(1),
    }
}
