//! Sentences for Rhai's errors.

use rhai::{EvalAltResult, ParseError, ParseErrorType};

use super::{DEPTH_MAX, ITEMS_MAX, Mistake, STEPS_MAX, TEXT_MAX, place};
use crate::base::text::printable;
use crate::message::Place;

/// The most characters of a mistake. A script can throw a text of any length.
const SENTENCE_CHARS: usize = 300;
/// Names of types in the engine's messages, and ours.
const TYPES: [(&str, &str); 7] = [
    ("()", "nothing"),
    ("i64", "a number"),
    ("string", "a text"),
    ("&str | ImmutableString | String", "a text"),
    ("map", "a map"),
    ("array", "a list"),
    ("bool", "true or false"),
];

fn kind(name: &str) -> &str {
    let known = TYPES.iter().find(|(theirs, _)| *theirs == name.trim());
    known.map_or(name, |(_, ours)| ours)
}

/// The fields of `this` that every node has.
const FIELDS: [&str; 4] = ["port", "peers", "books", "seen"];

fn unknown(name: &str) -> String {
    match FIELDS.contains(&name) {
        true => format!("there is no variable {name}; did you mean this.{name}?"),
        false => format!("there is no variable {name}"),
    }
}

impl Mistake {
    /// Returns a mistake with a short sentence in one line: texts of scripts may contain anything.
    pub(super) fn new(place: Place, sentence: &str) -> Self {
        let short: String = sentence.chars().take(SENTENCE_CHARS).collect();
        let sentence = printable(&short).trim().trim_end_matches('.').to_owned();
        let sentence = match sentence.is_empty() {
            true => "the script stopped with throw".to_owned(),
            false => sentence,
        };
        Self { place, sentence }
    }

    pub(super) fn of(error: &EvalAltResult) -> Self {
        if let EvalAltResult::ErrorInFunctionCall(_, _, inner, outer) = error {
            let mut inner = Self::of(inner);
            if inner.place.line == 0 {
                inner.place = place(*outer);
            }
            return inner;
        }
        let position = error.position();
        let mut own = Self::new(place(position), &sentence(error));
        if position.is_none() {
            own.place = Place { line: 0, column: 1 };
        }
        own
    }
}

pub(super) fn sentence(error: &EvalAltResult) -> String {
    use EvalAltResult as Error;
    match error {
        Error::ErrorParsing(kind, _) => unreadable_sentence(kind),
        Error::ErrorVariableNotFound(name, _) => unknown(name),
        Error::ErrorFunctionNotFound(signature, _) => {
            let (name, given) = signature.split_once(" (").unwrap_or((signature, ")"));
            let given = given.strip_suffix(')').unwrap_or(given);
            let given = given.split(", ").map(kind);
            let given = given.filter(|kind| !kind.is_empty()).collect::<Vec<_>>();
            match given[..] {
                [one, other] if !name.starts_with(char::is_alphabetic) => {
                    format!("{name} does not work with {one} and {other}")
                }
                [] => format!("there is no function {name}()"),
                _ => format!(
                    "there is no function {name} that takes {}",
                    given.join(" and ")
                ),
            }
        }
        Error::ErrorDotExpr(text, _) if text.contains("type '()'") => {
            let name = text.split('\'').nth(1).unwrap_or_default();
            format!("there is nothing here that could have {name}; check with == () first")
        }
        Error::ErrorIndexingType(what, _) if what.starts_with("()") => {
            "there is nothing here to look into; check with == () first".to_owned()
        }
        Error::ErrorMismatchDataType(wanted, is, _) if wanted == "i64" && is == "string" => {
            "a list is looked up by number, a map #{} by any value".to_owned()
        }
        Error::ErrorMismatchDataType(wanted, is, _)
        | Error::ErrorMismatchOutputType(wanted, is, _) => {
            format!("this needs {}, but is {}", kind(wanted), kind(is))
        }
        Error::ErrorArrayBounds(length, index, _) => {
            format!("there is no item {index}: the list has {length}, and the first is number 0")
        }
        Error::ErrorUnboundThis(_) => {
            "this is unknown here; call the function as this.name(…)".to_owned()
        }
        Error::ErrorFor(_) => "for needs a list, like this.peers".to_owned(),
        Error::ErrorTooManyOperations(_) => {
            format!("stopped after {STEPS_MAX} steps; is there a loop that never ends?")
        }
        Error::ErrorStackOverflow(_) => {
            format!(
                "functions call each other more than {DEPTH_MAX} deep; does one call itself without end?"
            )
        }
        Error::ErrorDataTooLarge(..) => {
            let text = TEXT_MAX / 1_000;
            format!(
                "this node remembers too much: at most {ITEMS_MAX} items or {text} kB of text; forget old ones"
            )
        }
        Error::ErrorRuntime(what, _) => what.to_string(),
        other => {
            let text = other.to_string();
            let text = text.split(" (line ").next().unwrap_or_default();
            first_small(text)
        }
    }
}

fn first_small(text: &str) -> String {
    let mut rest = text.chars();
    let first = rest.next().map(|first| first.to_ascii_lowercase());
    first.into_iter().chain(rest).collect()
}

pub(super) fn unreadable(error: &ParseError) -> Mistake {
    let sentence = unreadable_sentence(error.err_type());
    Mistake::new(place(error.position()), &sentence)
}

fn unreadable_sentence(error: &ParseErrorType) -> String {
    match error {
        ParseErrorType::UnexpectedEOF => "the script ends too early; is a } missing?".to_owned(),
        ParseErrorType::MissingToken(token, why) => format!("{token} is missing {why}"),
        ParseErrorType::VariableUndefined(name) => unknown(name),
        ParseErrorType::ExprTooDeep => "this is nested too deep; use more lines".to_owned(),
        ParseErrorType::Reserved(word) => {
            format!("{word} is a word of the language; choose another name")
        }
        ParseErrorType::FnDuplicatedDefinition(name, _) => {
            format!("there are two functions {name}")
        }
        ParseErrorType::LiteralTooLarge(..) => "this text or list is too long".to_owned(),
        other => first_small(&other.to_string()),
    }
}
