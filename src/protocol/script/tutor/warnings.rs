//! Warnings about code that runs, but probably does not do what was meant; and the words for missing values and misspelt names, which
//! errors use too.

use super::foreign_idioms;
use super::lost_changes::{gets_other_items, lost_change_warning};
use crate::message::Place;
use crate::protocol::script::language::BUILT_IN_FIELDS;
use crate::protocol::script::language::{HOOKS, ON_REQUEST};
use crate::protocol::script::mistake::{Diagnostic, SCRIPT_START};
use crate::protocol::script::tokens::{Token, Tokens};

/// The fields of `this`, of a message and of a row of `this.books`.
const WELL_KNOWN_FIELD_NAMES: [&str; 11] = [
    "port", "peers", "books", "seen", "uuid", "address", "version", "ttl", "payload", "book",
    "kind",
];
/// The most warnings that are found without running a script.
pub(super) const STATIC_WARNINGS_MAX: usize = 10;
/// The lowest number that is taken for a port where it is compared.
pub(in crate::protocol::script) const LIKELY_PORT_MIN: u16 = 80;
/// The most tokens between the declaration of a variable and a use that gets a warning.
const NEARBY_TOKENS_MAX: usize = 200;

/// Returns the warnings that are found in the text of a script, without running it.
pub(in crate::protocol::script) fn static_warnings(tokens: &Tokens<'_>) -> Vec<Diagnostic> {
    if tokens.all.is_empty() {
        let sentence = "the script is empty; begin with a function, like fn on_timer() { … }";
        return vec![Diagnostic::new(SCRIPT_START, sentence)];
    }
    let mut warned_copies = Vec::new();
    let warnings = tokens.all.iter().enumerate().filter_map(|(index, token)| {
        let at_token = |sentence: String| Diagnostic::new(token.place, &sentence);
        warning_at(tokens, index, token)
            .map(at_token)
            .or_else(|| foreign_idioms::slip_at(tokens, index))
            .or_else(|| lost_change_warning(tokens, index, &mut warned_copies).map(at_token))
    });
    let notes = foreign_idioms::notes::warnings(tokens.source());
    warnings.chain(notes).take(STATIC_WARNINGS_MAX).collect()
}

/// Returns the sentence of the warning about the token with that index, if it gets one.
fn warning_at(tokens: &Tokens<'_>, index: usize, token: &Token<'_>) -> Option<String> {
    let text = token.text;
    let previous = tokens.text_before(index);
    let is_likely_port = || text.parse().is_ok_and(|port: u16| port >= LIKELY_PORT_MIN);
    match (tokens.text_before(index.wrapping_sub(1)), previous, text) {
        ("port", ":", _) if is_likely_port() => Some(format!(
            "ports are strings, like this.port: write \"{text}\" instead of {text}"
        )),
        ("port" | "from" | "peer", "==" | "!=", _) if is_likely_port() => Some(format!(
            "ports are strings: write \"{text}\" instead of {text}"
        )),
        ("this", ".", "peers") if gets_other_items(tokens, index) => Some(
            "a change to this.peers has no effect on the node's peers; keep a list of your own, like this.members".to_owned(),
        ),
        (_, _, "??") => loose_default_warning(tokens, index),
        (_, "fn", _) => misspelt_hook_warning(tokens, text),
        (_, ".", "for_each") if tokens.text(index + 2) == "|" => {
            let call_tokens = &tokens.all[index..tokens.index_after_group(index + 1)?];
            let sentence = "the parameter of for_each is the position, not the item; write a loop, like for item in list { … }";
            call_tokens
                .iter()
                .all(|inner_token| inner_token.text != "this")
                .then(|| sentence.to_owned())
        }
        (_, "let", _) if is_shadowed_in_closure(tokens, index) => Some(format!(
            "in a closure {text} is the function of that name; give this variable another name"
        )),
        _ if text.starts_with('"') && text.contains("${") => {
            Some("values are put only into strings in backquotes, like `version ${version}`".into())
        }
        _ => None,
    }
}

/// Returns the warning for a function that nothing calls, if its name is nearly that of a hook that the script lacks.
fn misspelt_hook_warning(tokens: &Tokens<'_>, function: &str) -> Option<String> {
    let hooks = HOOKS.iter().map(|(hook, _)| *hook).chain(["invariant"]);
    let has_question = tokens.find_all(&["const", "QUESTION"]).next().is_some();
    let hooks = hooks.chain(has_question.then_some(ON_REQUEST));
    let normalized_name = normalized(function);
    let is_near =
        |hook: &&str| strsim::damerau_levenshtein(&normalized_name, &normalized(hook)) <= 1;
    let is_missing = |hook: &&str| tokens.find_all(&["fn", hook]).next().is_none();
    let hook = hooks.filter(is_near).find(is_missing)?;
    let mentions = tokens
        .all
        .iter()
        .filter(|token| token.text.contains(function));
    (mentions.count() == 1)
        .then(|| format!("nothing calls this function: write {hook} instead of {function}"))
}

/// Returns the warning for a `??` that takes in a calculation, where it was probably meant for one operand.
fn loose_default_warning(tokens: &Tokens<'_>, index: usize) -> Option<String> {
    let is_arithmetic = |sign: &str| matches!(sign, "+" | "-" | "*" | "/" | "%");
    let start = (index.saturating_sub(NEARBY_TOKENS_MAX)..index)
        .find(|start| tokens.chain_ends(*start).last() == Some(&index))?;
    let default_start = index + 1 + usize::from(tokens.text(index + 1) == "-");
    let end = tokens.chain_ends(default_start).pop()?;

    // A default like `60 * 1000` or `now() + 500` may well be meant.
    let is_loose_after = match tokens.source_text(default_start..end) {
        "0" | "1" | "[]" | "#{}" => is_arithmetic(tokens.text(end)),
        _ => tokens.all[default_start].is_number() && matches!(tokens.text(end), "+" | "-"),
    };
    let sign = if is_loose_after {
        tokens.text(end)
    } else {
        tokens.text_before(start)
    };
    let code = tokens.source_text(start..end);
    is_arithmetic(sign)
        .then(|| format!("the sign {sign} is applied before ??: write ({code}) instead of {code}"))
}

/// Returns whether a closure nearby uses the declared variable, and gets a function of the same name in its place.
fn is_shadowed_in_closure(tokens: &Tokens<'_>, declaration_index: usize) -> bool {
    let name = tokens.text(declaration_index);
    let nearby = tokens.all[declaration_index..]
        .iter()
        .take(NEARBY_TOKENS_MAX)
        .zip(declaration_index..);
    let mut closure_line = 0;
    let is_used_in_closure =
        nearby
            .take_while(|(token, _)| token.text != "fn")
            .any(|(token, index)| {
                if token.text == "|" {
                    closure_line = token.place.line;
                }
                let is_variable = tokens.text_before(index) != "." && tokens.text(index + 1) != "(";
                token.text == name && token.place.line == closure_line && is_variable
            });
    is_used_in_closure
        && tokens
            .find_all(&["fn", name])
            .next()
            .is_some_and(|function_index| function_index < declaration_index)
}

/// The sentence for `{}`, which is an empty block.
pub(super) const EMPTY_BLOCK_SENTENCE: &str = "a map begins with #{: write #{} instead of {}";

/// How to name a value that is `()` in a sentence.
#[derive(Clone, Debug)]
pub(in crate::protocol::script) enum MissingValue {
    Field(String),
    Variable(String),
    /// An item of a list or a map, or the result of a call.
    Other,
}

impl MissingValue {
    /// Returns the field that was probably meant, if this is a misspelt one.
    pub(in crate::protocol::script) fn suggested_replacement<'a>(
        &self,
        tokens: &Tokens<'a>,
    ) -> Option<&'a str> {
        let Self::Field(name) = self else { return None };
        // `book` is a field of a row, but `this.book` is a slip for `this.books`.
        let is_unset_on_this = tokens.find_all(&["this", ".", name]).count() > 0
            && tokens.find_all(&["this", ".", name, "="]).count() == 0;
        if is_unset_on_this
            && let Some(field) = BUILT_IN_FIELDS
                .into_iter()
                .find(|field| field.strip_suffix('s') == Some(name))
        {
            return Some(field);
        }

        let is_assigned = |index: &usize| match tokens.text(index + 1) {
            "=" => tokens.text_before(*index) == ".",
            next => next == ":",
        };
        let assigned_indices = (0..tokens.all.len()).filter(is_assigned);
        let known_fields: Vec<&str> = assigned_indices
            .map(|index| tokens.text(index))
            .chain(WELL_KNOWN_FIELD_NAMES)
            .collect();
        match name.as_str() {
            _ if known_fields.contains(&name.as_str()) => None,
            "length" | "size" | "len" => Some("len()"),
            "id" => Some("uuid"),
            _ => closest_spelling(name, known_fields.into_iter()),
        }
    }

    /// Says that an operation needs this value, with advice.
    pub(in crate::protocol::script) fn diagnostic(
        &self,
        place: Place,
        operation: &str,
        tokens: &Tokens<'_>,
    ) -> Diagnostic {
        let subject = match self {
            Self::Field(name) => format!("the field {name} is missing"),
            Self::Variable(name) => format!("the variable {name} is nothing"),
            Self::Other => "there is nothing here".to_owned(),
        };
        let suggestion = self.suggested_replacement(tokens);
        let advice = match (suggestion, self) {
            (Some(suggestion), _) => format!("did you mean {suggestion}?"),
            (None, Self::Field(_)) => "set it first, or check with == ()".to_owned(),
            (None, _) => "check with == () first, or give a default with ??".to_owned(),
        };
        let need = format!("but {operation} needs a value; {advice}");

        // Reading a field gives `()` in both cases. A misspelt field is one that the script never sets.
        let may_hold_nothing = matches!(self, Self::Field(_)) && suggestion.is_none();
        let or = if may_hold_nothing { " or holds ()" } else { "" };
        Diagnostic::new(place, &format!("{subject}{or}, {need}"))
    }
}

/// Returns the candidate that is closest to a misspelt name, if any is close.
pub(in crate::protocol::script) fn closest_spelling<'a>(
    name: &str,
    candidates: impl Iterator<Item = &'a str>,
) -> Option<&'a str> {
    /// The length beyond which a name is not worth comparing.
    const NAME_BYTES_MAX: usize = 40;
    /// A name up to this length may have one typo, and a longer one two.
    const SHORT_NAME_BYTES: usize = 5;
    const LENGTH_DIFFERENCE_MAX: usize = 3;
    let normalized_name = normalized(name);
    let distance_max = 1 + usize::from(name.len() > SHORT_NAME_BYTES);
    let (_, closest) = candidates
        .filter(|candidate| *candidate != name && candidate.len() <= NAME_BYTES_MAX)
        .filter(|candidate| candidate.len().abs_diff(name.len()) <= LENGTH_DIFFERENCE_MAX)
        .map(|candidate| {
            (
                strsim::damerau_levenshtein(&normalized_name, &normalized(candidate)),
                candidate,
            )
        })
        .filter(|(distance, _)| *distance <= distance_max && 2 * distance < name.len())
        .min_by_key(|(distance, _)| *distance)?;
    Some(closest)
}

/// Returns a name in lower case and without underscores, so that `onTimer` equals `on_timer`.
fn normalized(name: &str) -> String {
    name.to_lowercase().replace('_', "")
}
