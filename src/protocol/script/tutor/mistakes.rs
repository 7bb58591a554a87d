//! Turns Rhai's errors into plain sentences. Each begins with an English word, because the page capitalises the first letter, which would
//! change code.

use std::collections::BTreeSet;

use rhai::{EvalAltResult, LexError, ParseError, ParseErrorType};

use super::foreign_idioms;
use super::lost_changes::{enclosing_bracket, is_changed, is_field, sets_field};
use super::warnings::{EMPTY_BLOCK_SENTENCE, MissingValue, STATIC_WARNINGS_MAX, closest_spelling};
use crate::message::Place;
use crate::protocol::script::language::{
    BUILT_IN_FIELDS, CALL_DEPTH_MAX, CLOSURE_PREFIX, FRACTION_FUNCTIONS, STEPS_MAX,
};
use crate::protocol::script::mistake::{Diagnostic, to_place};
use crate::protocol::script::tokens::Tokens;

/// Rhai's name for each type, and the words for it in our sentences.
const TYPE_WORDS: [(&str, &str); 14] = [
    ("()", "nothing"),
    ("i64", "a number"),
    ("f64", "a fraction"),
    ("string", "a text"),
    (TEXT_TYPE_IN_SIGNATURE, "a text"),
    ("map", "a map"),
    ("array", "a list"),
    ("bool", "true or false"),
    ("Fn", "a function"),
    ("char", "a letter"),
    ("range", RANGE_WORDS),
    ("range=", RANGE_WORDS),
    ("core::ops::range::Range<i64>", RANGE_WORDS),
    ("core::ops::range::RangeInclusive<i64>", RANGE_WORDS),
];
const RANGE_WORDS: &str = "a range";
/// Rhai's name for the type of a text in the signature of a function.
const TEXT_TYPE_IN_SIGNATURE: &str = "&str | ImmutableString | String";
/// An example of a call for each function of a node.
const CALL_EXAMPLES: [&str; 8] = [
    "send(peer, m)",
    "wake(500, \"ping\")",
    "random(6)",
    "random_peers(3)",
    "random_peer()",
    "new_id()",
    "now()",
    "shuffle(list)",
];

/// The words before a `(` that Rhai handles without a function.
const KEYWORD_FUNCTIONS: [&str; 9] = [
    "Fn",
    "call",
    "curry",
    "type_of",
    "is_def_fn",
    "is_def_var",
    "is_shared",
    "catch",
    "until",
];
const NUMBER_AS_KEY_SENTENCE: &str =
    "ports and other keys of a map are texts: write \"8001\", or `${number}`";

/// Returns a warning for the first call of each function that does not exist.
pub(in crate::protocol::script) fn unknown_functions(
    tokens: &Tokens<'_>,
    built_in_function_names: &BTreeSet<String>,
) -> Vec<Diagnostic> {
    let is_called = |index: &usize| tokens.text(index + 1) == "(" && tokens.all[*index].is_name();
    let calls = (0..tokens.all.len()).filter(is_called);
    let definitions = calls.clone().filter(|index| tokens.all[*index].depth == 0);
    let mut known: Vec<&str> = definitions
        .map(|index| tokens.text(index))
        .chain(KEYWORD_FUNCTIONS)
        .chain(FRACTION_FUNCTIONS)
        .collect();

    let warnings = calls.filter_map(|index| {
        let name = tokens.text(index);
        let is_method = is_field(tokens, index);
        // A field can hold a closure.
        if built_in_function_names.contains(name)
            || known.contains(&name)
            || is_method && sets_field(tokens, name)
        {
            return None;
        }
        known.push(name);

        let site = ErrorSite::new(tokens, tokens.all[index].place);
        let call = UnresolvedCall {
            name,
            argument_types: Vec::new(),
            is_method,
            is_operator: false,
        };
        let advice = site
            .explain_wrong_call_form(&call)
            .or_else(|| site.explain_foreign_idiom(&["call array", "call map"]));
        Some(advice.unwrap_or_else(|| {
            site.mistake(&site.unknown_function_sentence(&call, built_in_function_names))
        }))
    });
    warnings.take(STATIC_WARNINGS_MAX).collect()
}

/// Returns the words for one of Rhai's types, or its name if it has none.
fn type_in_words(name: &str) -> &str {
    let entry = TYPE_WORDS
        .iter()
        .find(|(rhai_name, _)| *rhai_name == name.trim());
    entry.map_or(name, |(_, words)| words)
}

/// The place of an error among the tokens of a script.
struct ErrorSite<'a> {
    tokens: &'a Tokens<'a>,
    place: Place,
    /// The index of the token there.
    token_index: usize,
}

/// A call or an operator for which Rhai has found no function.
struct UnresolvedCall<'a> {
    name: &'a str,
    /// Rhai's names for the types of the arguments, beginning with the value that a method belongs to.
    argument_types: Vec<&'a str>,
    is_method: bool,
    is_operator: bool,
}

impl UnresolvedCall<'_> {
    /// Returns the type of the first argument; empty if there is none.
    fn first_type(&self) -> &str {
        self.argument_types.first().copied().unwrap_or_default()
    }
}

const FRACTION_SENTENCE: &str =
    "this needs a whole number, but has got a fraction; put to_int(…) around the fraction";
/// The methods of lists whose numbers are positions or lengths.
const METHODS_WITH_POSITIONS: [&str; 8] = [
    "get", "set", "insert", "remove", "extract", "truncate", "chop", "splice",
];

/// A call of one of the script's functions.
#[derive(Clone, Copy)]
struct CallSite<'a> {
    function: &'a str,
    place: Place,
}

/// Returns the mistake for the error of a call. `fallback_place` is used if the error has none, and `warnings` are those of the call.
pub(in crate::protocol::script) fn explain_runtime_error(
    error: &EvalAltResult,
    fallback_place: Place,
    source: &str,
    built_in_function_names: &BTreeSet<String>,
    warnings: &[Diagnostic],
) -> Diagnostic {
    use EvalAltResult as Error;
    // Rhai wraps an error once for each function that it leaves.
    let mut error = error;
    let mut error_place = fallback_place;
    let mut calls = Vec::new();
    loop {
        // The position in the error of a limit is not where the call stood.
        if !error.position().is_none() && !error.unwrap_inner().is_system_exception() {
            error_place = to_place(error.position());
        }
        let Error::ErrorInFunctionCall(function, _, inner, _) = error else {
            break;
        };
        calls.push(CallSite {
            function,
            place: error_place,
        });
        error = inner;
    }
    let places = Vec::from_iter(calls.iter().map(|call| call.place).chain([error_place]));
    let tokens = Tokens::around(source, &places);
    let site = ErrorSite::new(&tokens, error_place);
    // Rhai gives the names of types and fields only as parts of its messages.
    let explanation = match error {
        Error::ErrorUnboundThis(_) => Some(site.explain_unbound_this(&calls)),
        Error::ErrorVariableNotFound(name, _) => Some(site.explain_unknown_variable(name)),
        Error::ErrorFunctionNotFound(signature, _) => {
            Some(site.explain_unknown_function(signature, built_in_function_names, warnings))
        }
        Error::ErrorDotExpr(message, _) => {
            site.explain_field_access(message, built_in_function_names)
        }
        Error::ErrorIndexingType(type_name, _) if type_name.starts_with("()") => {
            Some(site.explain_index_into_nothing())
        }
        Error::ErrorMismatchDataType(expected, actual, _) if expected == "bool" => {
            let misspelt_field_mistake = site
                .explain_misspelt_field("a condition")
                .filter(|_| actual == "()");
            misspelt_field_mistake.or_else(|| {
                site.explain_foreign_idiom(&[
                    "default",
                    &format!("condition {actual}"),
                    "condition",
                ])
            })
        }
        Error::ErrorMismatchDataType(expected, actual, _)
            if expected == "i64" && type_in_words(actual) == RANGE_WORDS =>
        {
            site.explain_foreign_idiom(&["range"])
        }
        Error::ErrorAssignmentToConstant(..) | Error::ErrorNonPureMethodCallOnConstant(..) => {
            site.explain_changed_constant()
        }
        Error::ErrorMismatchDataType(expected, actual, _)
            if expected == "i64" && actual == "f64" =>
        {
            Some(site.mistake(FRACTION_SENTENCE))
        }
        Error::ErrorTooManyOperations(_) => site.explain_costly_function(),
        Error::ErrorFor(_) => site
            .explain_misspelt_field("for")
            .or_else(|| site.explain_foreign_idiom(&["loop"])),
        _ => None,
    };
    explanation.unwrap_or_else(|| site.mistake(&runtime_error_sentence(error)))
}

impl<'a> ErrorSite<'a> {
    fn new(tokens: &'a Tokens<'a>, place: Place) -> Self {
        let token_index = tokens.index_at(place);
        Self {
            tokens,
            place,
            token_index,
        }
    }

    /// Returns a mistake at this place.
    fn mistake(&self, sentence: &str) -> Diagnostic {
        Diagnostic::new(self.place, sentence)
    }

    /// Explains the code here if it is JavaScript or Python, by these sections of the table of [`foreign_idioms`].
    fn explain_foreign_idiom(&self, sections: &[&str]) -> Option<Diagnostic> {
        foreign_idioms::explain(self.tokens, self.token_index, sections)
    }

    /// Returns the index of the `fn` of the function here.
    fn function_start(&self) -> Option<usize> {
        (0..=self.token_index).rfind(|index| self.tokens.text(*index) == "fn")
    }

    /// Explains a change in this line to a constant of the same function, which JavaScript allows for its parts.
    fn explain_changed_constant(&self) -> Option<Diagnostic> {
        let tokens = self.tokens;
        let start = self.function_start()?;
        let line =
            (start..tokens.all.len()).filter(|it| tokens.all[*it].place.line == self.place.line);
        line.filter(|it| !is_field(tokens, *it) && is_changed(tokens, *it))
            .find_map(|name| {
                let keyword = (start..name.checked_sub(1)?).rfind(|it| {
                    tokens.text(*it) == "const" && tokens.text(it + 1) == tokens.text(name)
                })?;
                foreign_idioms::explain(tokens, keyword, &["constant"])
            })
    }

    /// Explains that a call has taken too many steps, in a script whose loops all end.
    fn explain_costly_function(&self) -> Option<Diagnostic> {
        if self
            .tokens
            .all
            .iter()
            .any(|token| matches!(token.text, "loop" | "while" | "until"))
        {
            return None;
        }
        let function = self.tokens.text(self.function_start()? + 1);
        Some(self.mistake(&format!(
            "stopped after {STEPS_MAX} steps of one call, in {function}; go through fewer items, or compare lists with - and update()"
        )))
    }

    /// Explains a key in `#{ … }` or `{ … }` that is more than a name or a plain text.
    fn explain_computed_key(&self) -> Option<Diagnostic> {
        let tokens = self.tokens;
        let index = self.token_index;
        let depth = tokens.all.get(index)?.depth;
        let opening = enclosing_bracket(tokens, index)?;
        let is_sign = |it: &usize, signs: &[&str]| {
            tokens.all[*it].depth <= depth && signs.contains(&tokens.text(*it))
        };
        let start = (opening + 1..index)
            .rfind(|it| is_sign(it, &[","]))
            .unwrap_or(opening)
            + 1;
        let end = (start..tokens.all.len()).find(|it| is_sign(it, &[":", ",", "}"]))?;

        let is_map = tokens.text(opening) == "#{"
            || foreign_idioms::is_literal_brace(tokens, opening) && tokens.text(end) == ":";
        let is_computed = tokens.text(start).starts_with(['`', '[', '('])
            || matches!(tokens.text(start + 1), "." | "[" | "(" | "+");
        if !is_map || !is_computed || index > end {
            return None;
        }

        let key = tokens.source_text(start..end);
        let sentence = if tokens.text(end) == ":" {
            let key = key
                .strip_prefix('[')
                .and_then(|key| key.strip_suffix(']'))
                .unwrap_or(key);
            format!(
                "a key in #{{ }} is a fixed name; set this one afterwards, like let map = #{{}}; map[{key}] = …;"
            )
        } else {
            format!("each field needs a name, like #{{ name: {key} }}")
        };
        Some(Diagnostic::new(tokens.all[start].place, &sentence))
    }

    /// Explains `value.field` for a value that has no fields. Rhai's `message` names the field and the type, each in single quotes.
    fn explain_field_access(
        &self,
        message: &str,
        built_in_function_names: &BTreeSet<String>,
    ) -> Option<Diagnostic> {
        let mut quoted_parts = message.split('\'').skip(1).step_by(2);
        if message.contains("type '()'") {
            let field = quoted_parts.next().unwrap_or_default();
            return Some(
                self.explain_missing_value(self.token_index.wrapping_sub(2), &format!(".{field}")),
            );
        }

        let idiom = self.explain_foreign_idiom(&["certain", "call"]);
        let Some((field, type_name)) = quoted_parts.next().zip(quoted_parts.last()) else {
            return idiom;
        };

        let plain = self.mistake(&if built_in_function_names.contains(field) {
            format!("write .{field}() instead of .{field}")
        } else {
            format!(
                "this is {}, which has no field {field}",
                type_in_words(type_name)
            )
        });
        // A number has no length under any name.
        let has_no_length = matches!(
            (field, type_name),
            ("size" | "length", "i64" | "f64" | "bool")
        );
        Some(idiom.filter(|_| !has_no_length).unwrap_or(plain))
    }

    /// Explains `value[…]` for a value that is `()`. Rhai reports it either at the end of the value or inside the brackets.
    fn explain_index_into_nothing(&self) -> Diagnostic {
        let tokens = self.tokens;
        let index = self.token_index;
        let is_at_value = tokens.text(index + 1) == "[" && tokens.text_before(index) != "[";
        let bracket_index = (0..=index).rfind(|earlier| tokens.text(*earlier) == "[");
        let value_end = bracket_index
            .filter(|_| !is_at_value)
            .map_or(index, |bracket| bracket.wrapping_sub(1));
        self.explain_missing_value(value_end, "[…]")
    }

    /// Returns the place of the `{}` in `name = {}`, which is an empty block and so `()`, if it sets the value whose
    /// last token is at `last_index`.
    fn empty_block_assignment_place(&self, last_index: usize) -> Option<Place> {
        let tokens = self.tokens;
        let is_field = |index: usize| matches!(tokens.text_before(index), "." | "?.");
        let function_start =
            |index: usize| (0..index).rfind(|earlier| tokens.text(*earlier) == "fn");
        let is_in_scope = |index: usize| {
            tokens.all[index].depth == 0 || function_start(index) == function_start(last_index)
        };
        let is_same_value = |index: &usize| match self.missing_value(last_index) {
            MissingValue::Field(_) => is_field(*index),
            MissingValue::Variable(_) => !is_field(*index) && is_in_scope(*index),
            MissingValue::Other => true,
        };
        let name_index = tokens
            .find_all(&[tokens.text(last_index), "=", "{", "}"])
            .find(is_same_value)?;
        Some(tokens.all[name_index + 2].place)
    }

    /// Returns how to name a value that is `()`, given the index of its last token.
    fn missing_value(&self, last_index: usize) -> MissingValue {
        let tokens = self.tokens;
        match tokens.all.get(last_index).filter(|token| token.is_name()) {
            Some(field) if last_index > 0 && tokens.all[last_index - 1].is_dot() => {
                MissingValue::Field(field.text.to_owned())
            }
            Some(variable) => MissingValue::Variable(variable.text.to_owned()),
            None => MissingValue::Other,
        }
    }

    /// Explains that an operation has got `()` from the value that ends with the token at `last_index`.
    fn explain_missing_value(&self, last_index: usize, operation: &str) -> Diagnostic {
        let tokens = self.tokens;
        if let Some(place) = self.empty_block_assignment_place(last_index) {
            return Diagnostic::new(place, EMPTY_BLOCK_SENTENCE);
        }
        let missing = self.missing_value(last_index);
        let place = match missing {
            MissingValue::Other => self.place,
            _ => tokens.all[last_index].place,
        };
        missing.diagnostic(place, operation, tokens)
    }

    /// Returns the index of the last token of a chain like `a.b[1]`, given that of its first token or of a dot in it.
    fn last_index_of_value(&self, mut index: usize) -> usize {
        index += usize::from(matches!(self.tokens.text(index), "." | "?."));
        self.tokens
            .chain_ends(index)
            .pop()
            .map_or(index, |end| end - 1)
    }

    /// Explains the value here if it ends with a misspelt field.
    fn explain_misspelt_field(&self, operation: &str) -> Option<Diagnostic> {
        let last_index = self.last_index_of_value(self.token_index);
        self.missing_value(last_index)
            .suggested_replacement(self.tokens)?;
        Some(self.explain_missing_value(last_index, operation))
    }

    /// Explains `this` in a function that one of the `calls` has called without it. The innermost is the last.
    fn explain_unbound_this(&self, calls: &[CallSite<'_>]) -> Diagnostic {
        let advice = calls.iter().rev().find_map(|call| {
            let site = Self::new(self.tokens, call.place);
            let is_own = self
                .tokens
                .top_level_names("fn")
                .any(|it| it.text == call.function);
            (is_own && self.tokens.text(site.token_index) == call.function)
                .then(|| site.explain_foreign_idiom(&["this"]))?
        });

        let sentence = if calls
            .last()
            .is_some_and(|call| call.function.starts_with(CLOSURE_PREFIX))
        {
            "a closure in this place cannot see this: write let me = this; before it, and me inside it"
        } else {
            "only a function that is called like this.name(…) can use this"
        };
        advice.unwrap_or_else(|| self.mistake(sentence))
    }

    /// Explains a name that is no variable, with a guess at what was meant.
    fn explain_unknown_variable(&self, name: &str) -> Diagnostic {
        let tokens = self.tokens;
        let index = self.token_index;
        let is_top_level = tokens.all.get(index).is_some_and(|token| token.depth == 0);
        let is_field =
            || BUILT_IN_FIELDS.contains(&name) || tokens.find_all(&["this", ".", name]).count() > 0;
        if let Some(top_level_variable) = tokens
            .top_level_names("let")
            .find(|token| token.text == name)
        {
            return top_level_variable_mistake(name, top_level_variable.place);
        }
        if let Some(mistake) = self.explain_foreign_idiom(&["variable"]) {
            return mistake;
        }
        let is_declared_earlier = || {
            (self.function_start().unwrap_or_default()..index)
                .any(|it| tokens.text(it) == name && tokens.text_before(it) == "let")
        };
        let advice = match tokens.text(index + 1) {
            _ if is_declared_earlier() => {
                format!(
                    " here, because it ends with its block; write let {name} = (); before that block, and {name} = inside it"
                )
            }
            "=" if is_top_level => format!(": write const {name} = instead of {name} ="),
            "=" if is_field() => {
                format!("; did you mean this.{name}? For a new variable, begin with let")
            }
            _ if is_field() => format!("; did you mean this.{name}?"),
            "=" => format!(": write let {name} = instead of {name} ="),
            _ if let Some(call) = CALL_EXAMPLES
                .iter()
                .find(|call| call.split('(').next() == Some(name)) =>
            {
                format!(": that is a function, so write {call}")
            }
            _ if tokens.top_level_names("fn").any(|token| token.text == name) => {
                format!(" yet: write Fn(\"{name}\") instead of {name}")
            }
            _ => {
                let earlier_indices = (0..index.min(tokens.all.len())).rev();
                let variable_indices = earlier_indices.filter(|earlier| {
                    tokens.all[*earlier].is_name() && tokens.text_before(*earlier) != "."
                });
                let suggestion =
                    closest_spelling(name, variable_indices.map(|earlier| tokens.text(earlier)));
                suggestion.map_or(String::new(), |suggestion| {
                    format!("; did you mean {suggestion}?")
                })
            }
        };
        self.mistake(&format!("there is no variable {name}{advice}"))
    }

    /// Explains a call or an operator that Rhai has no function for. `signature` is like `send (i64, map)`.
    fn explain_unknown_function(
        &self,
        signature: &str,
        built_in_function_names: &BTreeSet<String>,
        warnings: &[Diagnostic],
    ) -> Diagnostic {
        let call = self.read_unresolved_call(signature);
        let mistake = self
            .explain_unit_argument(&call, warnings)
            .or_else(|| self.explain_wrong_call_form(&call))
            .unwrap_or_else(|| {
                self.mistake(&self.unknown_function_sentence(&call, built_in_function_names))
            });

        let takes_position =
            call.first_type() == "array" && METHODS_WITH_POSITIONS.contains(&call.name);
        if takes_position && call.argument_types.contains(&"f64") {
            return self.mistake(FRACTION_SENTENCE);
        }
        mistake
    }

    /// Reads the call here from the signature in Rhai's error.
    fn read_unresolved_call<'s>(&self, signature: &'s str) -> UnresolvedCall<'s> {
        let (name, types) = signature.split_once(" (").unwrap_or((signature, ")"));
        let types = types.strip_suffix(')').unwrap_or(types).split(", ");
        UnresolvedCall {
            name,
            argument_types: types.filter(|type_name| !type_name.is_empty()).collect(),
            is_method: matches!(self.tokens.text_before(self.token_index), "." | "?."),
            is_operator: !name.starts_with(|c: char| c.is_alphabetic() || c == '_'),
        }
    }

    /// Explains a call if one of these is `()`: an operand, the value that it is a method of, or the list after `in`.
    fn explain_unit_argument(
        &self,
        call: &UnresolvedCall<'_>,
        warnings: &[Diagnostic],
    ) -> Option<Diagnostic> {
        let index = self.token_index;
        let name = call.name;
        let token_text = self.tokens.text(index);
        let is_first_argument_unit = call.first_type() == "()";
        if call.is_operator && name != "!" && call.argument_types.contains(&"()") {
            // A probe's warning on this line names the operand best, unless Rhai got here through another operator, like `+=`.
            let warning = warnings
                .iter()
                .rfind(|warning| warning.place.line == self.place.line);
            return Some(
                match warning.filter(|_| token_text == name || !is_first_argument_unit) {
                    Some(warning) => warning.clone(),
                    None if is_first_argument_unit => {
                        self.explain_missing_value(index.wrapping_sub(1), token_text)
                    }
                    None => {
                        self.explain_missing_value(self.last_index_of_value(index + 1), token_text)
                    }
                },
            );
        }
        // The value of a method ends before the dot, two tokens back.
        if is_first_argument_unit && call.is_method {
            return Some(self.explain_missing_value(index.wrapping_sub(2), &format!(".{name}")));
        }
        if is_first_argument_unit && name == "contains" && matches!(token_text, "in" | "!") {
            let container_index = index + 1 + usize::from(token_text == "!");
            return Some(
                self.explain_missing_value(self.last_index_of_value(container_index), "in"),
            );
        }
        None
    }

    /// Explains a call that has to be written differently: with other arguments, as in Rhai, or with `.call` for a closure.
    fn explain_wrong_call_form(&self, call: &UnresolvedCall<'_>) -> Option<Diagnostic> {
        let tokens = self.tokens;
        let name = call.name;
        if let Some(keyword_index) = tokens.find_all(&["fn", name, "("]).next() {
            let parameters = tokens.all[keyword_index + 3..]
                .iter()
                .take_while(|it| it.text != ")")
                .filter(|it| it.is_name());
            let has_extra_argument = parameters.count() + 1 == call.argument_types.len();
            if let Some(mistake) = self
                .explain_foreign_idiom(&["this as argument"])
                .filter(|_| has_extra_argument)
            {
                return Some(mistake);
            }
            let signature_text = tokens.source_text(
                keyword_index + 1
                    ..tokens
                        .index_after_group(keyword_index + 2)
                        .unwrap_or_default(),
            );
            return Some(self.mistake(&format!(
                "call this function with all its values and no more: {signature_text}"
            )));
        }
        let receiver_type = match call.first_type() {
            TEXT_TYPE_IN_SIGNATURE => "string",
            type_name => type_name,
        };
        if call.argument_types.starts_with(&["map", "i64"])
            && matches!(
                name,
                "contains" | "has" | "includes" | "get" | "set" | "remove"
            )
        {
            return Some(self.mistake(NUMBER_AS_KEY_SENTENCE));
        }
        self.explain_foreign_idiom(&["certain", &format!("call {receiver_type}"), "call"])
            .or_else(|| {
                let is_closure =
                    tokens.find_all(&[name, "=", "|"]).next().is_some() && !call.is_method;
                is_closure.then(|| self.mistake(&format!("write {name}.call( instead of {name}(")))
            })
    }

    /// Says that no function has that name or takes those arguments, with an example or the nearest name.
    fn unknown_function_sentence(
        &self,
        call: &UnresolvedCall<'_>,
        built_in_function_names: &BTreeSet<String>,
    ) -> String {
        let tokens = self.tokens;
        let name = call.name;
        let is_on_this = call.is_method && tokens.text(self.token_index.wrapping_sub(2)) == "this";
        let types = call.argument_types.iter().skip(is_on_this.into());
        let types: Vec<&str> = types.map(|type_name| type_in_words(type_name)).collect();
        let argument_words = match types[..] {
            [] => "nothing".to_owned(),
            _ => types.join(" and "),
        };
        let script_functions = tokens.top_level_names("fn").map(|function| function.text);
        let all_functions =
            script_functions.chain(built_in_function_names.iter().map(String::as_str));
        let example = CALL_EXAMPLES
            .iter()
            .find(|example| example.split('(').next() == Some(name));
        match example {
            _ if name.starts_with(CLOSURE_PREFIX) => {
                format!("this closure has another number of parameters: it gets {argument_words}")
            }
            _ if call.is_operator && !types.is_empty() => {
                format!("the sign {name} does not work with {argument_words}")
            }
            Some(example) => format!("call {name} like {example}, not with {argument_words}"),
            None if built_in_function_names.contains(name)
                || FRACTION_FUNCTIONS.contains(&name) =>
            {
                format!("there is no function {name} that takes {argument_words}")
            }
            None => match closest_spelling(name, all_functions) {
                Some(suggestion) => {
                    format!("there is no function {name}; did you mean {suggestion}?")
                }
                None => format!("there is no function {name}"),
            },
        }
    }
}

/// Returns who has sent a message that `on_message` has failed on and what to do about it, unless the script knows that format.
pub(in crate::protocol::script) fn introducer_clause(
    tokens: &Tokens<'_>,
    introducer: &str,
) -> Option<String> {
    let m = tokens.text(tokens.find_all(&["fn", "on_message", "("]).next()? + 3);
    let knows_format = tokens
        .all
        .iter()
        .any(|token| token.text.trim_matches('"') == "payload");
    (!knows_format).then(|| {
        format!(
            "but your script did not send this message: {introducer} did, as the introducer, which gives a newcomer each book; \
             to take those, begin on_message with if {m}.payload != () {{ this.books[{m}.port] = #{{ book: {m}.payload, version: \
             {m}.version }}; return; }}, or avoid them by adding nodes with link, not join"
        )
    })
}

/// Returns the mistake of a variable outside all functions.
pub(in crate::protocol::script) fn top_level_variable_mistake(
    name: &str,
    place: Place,
) -> Diagnostic {
    let advice = format!("set this.{name} in on_start instead, or write const if it never changes");
    Diagnostic::new(place, &format!("functions cannot see {name}; {advice}"))
}

/// Returns the sentence for an error of a call, without looking at the script.
fn runtime_error_sentence(error: &EvalAltResult) -> String {
    use EvalAltResult as Error;
    match error {
        Error::ErrorParsing(kind, _) => parse_error_sentence(kind),
        Error::ErrorMismatchDataType(expected, actual, _) if expected == "i64" && actual == "string" => {
            "a list is looked up by number, a map #{} by any value".to_owned()
        }
        Error::ErrorMismatchDataType(expected, actual, _) if expected == "string" && actual == "i64" => {
            NUMBER_AS_KEY_SENTENCE.to_owned()
        }
        Error::ErrorMismatchDataType(expected, actual, _)
        | Error::ErrorMismatchOutputType(expected, actual, _) => {
            format!("this needs {}, but is {}", type_in_words(expected), type_in_words(actual))
        }
        Error::ErrorIndexingType(type_name, _) => {
            let type_words = type_in_words(type_name.split(' ').next().unwrap_or_default());
            format!("only a list, a map or a text can be looked into, and this is {type_words}")
        }
        Error::ErrorArrayBounds(length, index, _) => {
            format!("there is no item {index}: the list has {length}, and the first is number 0")
        }
        Error::ErrorFor(_) => "a for loop needs a list or a range, like this.peers".to_owned(),
        Error::ErrorDataRace(..) => {
            "a closure uses a variable while a method of that variable runs; copy it with let first"
                .to_owned()
        }
        Error::ErrorAssignmentToConstant(..) | Error::ErrorNonPureMethodCallOnConstant(..) => {
            "this changes what can only be read: a constant, the state in invariant, or in a closure the state and the \
             list that it goes through; a for loop can change those"
                .to_owned()
        }
        Error::ErrorTooManyOperations(_) => {
            format!("stopped after {STEPS_MAX} steps; is there a loop that never ends?")
        }
        Error::ErrorStackOverflow(_) => {
            format!(
                "functions call each other more than {CALL_DEPTH_MAX} deep; does one call itself without end?"
            )
        }
        Error::ErrorRuntime(thrown, _) => thrown.to_string(),
        unexplained => {
            let text = unexplained.to_string();
            let text = text.split(" (line ").next().unwrap_or_default();
            lowercase_first(text)
        }
    }
}

fn lowercase_first(text: &str) -> String {
    let mut rest = text.chars();
    let first = rest.next().map(|first| first.to_ascii_lowercase());
    first.into_iter().chain(rest).collect()
}

/// Returns the mistake for an error of the parser.
pub(in crate::protocol::script) fn explain_parse_error(
    error: &ParseError,
    tokens: &Tokens<'_>,
) -> Diagnostic {
    let mut site = ErrorSite::new(tokens, to_place(error.position()));
    let missing_token = match error.err_type() {
        ParseErrorType::MissingToken(token, _) => token.as_str(),
        _ => "",
    };
    let sections: &[&str] = match error.err_type() {
        ParseErrorType::MismatchedType(..) => &["syntax", "default"],
        _ if missing_token == ":" => &["syntax", "colon"],
        _ if tokens.text(site.token_index) == "," => &["syntax", "certain"],
        _ => &["syntax"],
    };
    if let Some(mistake) = site
        .explain_foreign_idiom(sections)
        .or_else(|| site.explain_computed_key())
    {
        return mistake;
    }
    if let ParseErrorType::AssignmentToConstant(_) = error.err_type()
        && let Some(mistake) = site.explain_changed_constant()
    {
        return mistake;
    }
    if let ParseErrorType::VariableUndefined(name) = error.err_type() {
        return site.explain_unknown_variable(name);
    }
    // Rhai notices a missing sign at the next token, which may be many lines later.
    let is_at_token = tokens.all.get(site.token_index).map(|token| token.place) == Some(site.place);
    let previous_index = if is_at_token {
        site.token_index.wrapping_sub(1)
    } else {
        site.token_index
    };
    if let Some(previous) = tokens.all.get(previous_index)
        && previous.place.line < site.place.line
        && (!missing_token.is_empty() || !is_at_token)
    {
        site.place = previous.place;
        site.place.column += previous.text.chars().count();
        let sections = [
            "division",
            if missing_token == ";" {
                "semicolon"
            } else {
                ""
            },
        ];
        if let Some(mut mistake) = foreign_idioms::explain(tokens, previous_index, &sections) {
            mistake.place = site.place;
            return mistake;
        }
    }
    site.mistake(&parse_error_sentence(match missing_token {
        ";" if !is_at_token => &ParseErrorType::UnexpectedEOF,
        _ => error.err_type(),
    }))
}

/// Returns the sentence for an error of the parser, without looking at the script.
fn parse_error_sentence(error: &ParseErrorType) -> String {
    use ParseErrorType as Error;
    match error {
        Error::UnexpectedEOF => "the script ends too early; is a } missing?".to_owned(),
        Error::MissingToken(token, _) if token == ";" => {
            "a ; is missing at the end of this statement".to_owned()
        }
        Error::MissingToken(token, _) if token == "{" => {
            "a { is missing: a block is always in braces, like if done { return; }".to_owned()
        }
        Error::MissingToken(token, context) if token == "in" => {
            format!("the word in is missing {context}")
        }
        Error::MissingToken(token, context) => format!("a {token} is missing {context}"),
        Error::WrongFnDefinition => {
            "a function cannot be inside another; is a } missing before it?".to_owned()
        }
        Error::ExprTooDeep => "this is nested too deep; use more lines".to_owned(),
        Error::Reserved(word) if word.starts_with(char::is_alphabetic) => {
            format!("the word {word} belongs to the language; choose another name")
        }
        Error::Reserved(sign) => format!("the sign {sign} has no meaning here"),
        Error::AssignmentToConstant(name) if !name.is_empty() => {
            format!("the constant {name} cannot change: write let {name} instead of const {name}")
        }
        Error::FnDuplicatedDefinition(name, _) => format!("there are two functions {name}"),
        Error::BadInput(LexError::UnexpectedInput(text)) if text.trim().is_empty() => {
            "this is a special space, as from a web page or a PDF; replace each with a plain one"
                .to_owned()
        }
        Error::LiteralTooLarge(..) => "this string or list is too long".to_owned(),
        unexplained => lowercase_first(&unexplained.to_string()),
    }
}
