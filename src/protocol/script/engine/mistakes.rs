//! Sentences for Rhai's errors. Each begins with an English word, so that code keeps its case where it gets a capital letter.

use std::collections::BTreeSet;

use rhai::{EvalAltResult, LexError, ParseError, ParseErrorType};

use super::tokens::Tokens;
use super::warnings::{EMPTY_MAP, Missing, nearest};
use super::{CLOSURE, DEPTH_MAX, Mistake, STEPS_MAX, habits, place};
use crate::base::text::printable;
use crate::message::Place;
use crate::protocol::script::memory::GIVEN_FIELDS;

/// The most characters of a mistake. A script can throw a text of any length.
const SENTENCE_CHARS: usize = 300;
/// Names of types in the engine's messages, and ours.
const TYPES: [(&str, &str); 8] = [
    ("()", "nothing"),
    ("i64", "a number"),
    ("string", "a text"),
    (TEXT, "a text"),
    ("map", "a map"),
    ("array", "a list"),
    ("bool", "true or false"),
    ("Fn", "a function"),
];
/// The type of a text in the signature of a function.
const TEXT: &str = "&str | ImmutableString | String";
/// The functions of a node, as they are called.
const USES: [&str; 8] = [
    "send(peer, m)",
    "wake(500, \"ping\")",
    "random(6)",
    "random_peers(3)",
    "random_peer()",
    "new_id()",
    "now()",
    "shuffle(list)",
];

fn type_in_words(name: &str) -> &str {
    let known = TYPES.iter().find(|(theirs, _)| *theirs == name.trim());
    known.map_or(name, |(_, ours)| ours)
}

impl Mistake {
    /// Returns a mistake with a short sentence in one line: texts of scripts may contain anything.
    pub(in crate::protocol::script) fn new(place: Place, sentence: &str) -> Self {
        let short: String = sentence.chars().take(SENTENCE_CHARS).collect();
        let sentence = printable(&short).trim().trim_end_matches('.').to_owned();
        let sentence = if sentence.is_empty() {
            "the script stopped with throw".to_owned()
        } else {
            sentence
        };
        Self { place, sentence }
    }
}

/// The surroundings of an error in a script.
struct Scene<'a> {
    tokens: &'a Tokens<'a>,
    place: Place,
    /// The index of the token there.
    token_index: usize,
}

/// Returns the mistake for an error of a call. `latest` is its place if the error has none, and `warnings` are those of the call.
pub(super) fn explain_runtime_error(
    error: &EvalAltResult,
    latest: Place,
    tokens: &Tokens<'_>,
    functions: &BTreeSet<String>,
    warnings: &[Mistake],
) -> Mistake {
    use EvalAltResult as Error;
    let (mut error, mut error_place, mut caller) = (error, latest, None);
    loop {
        if !error.position().is_none() && !error.unwrap_inner().is_system_exception() {
            error_place = place(error.position());
        }
        let Error::ErrorInFunctionCall(name, _, inner, _) = error else {
            break;
        };
        (caller, error) = (Some((name.as_str(), error_place)), inner);
    }
    let scene = Scene::at(tokens, error_place);
    let explained = match error {
        Error::ErrorUnboundThis(_) => Some(scene.without_this(caller)),
        Error::ErrorVariableNotFound(name, _) => Some(scene.unknown_variable(name)),
        Error::ErrorFunctionNotFound(signature, _) => {
            Some(scene.unknown_function(signature, functions, warnings))
        }
        Error::ErrorDotExpr(text, _) if text.contains("type '()'") => {
            let field = text.split('\'').nth(1).unwrap_or_default();
            Some(
                scene
                    .missing_value_mistake(scene.token_index.wrapping_sub(2), &format!(".{field}")),
            )
        }
        Error::ErrorDotExpr(text, _) => scene.foreign_habit(&["call"]).or_else(|| {
            let mut quoted = text.split('\'').skip(1).step_by(2);
            let (field, of) = (quoted.next()?, type_in_words(quoted.last()?));
            Some(scene.mistake(&if functions.contains(field) {
                format!("write .{field}() instead of .{field}")
            } else {
                format!("this is {of}, which has no field {field}")
            }))
        }),
        Error::ErrorIndexingType(what, _) if what.starts_with("()") => {
            let bracket = (0..=scene.token_index).rfind(|at| tokens.text(*at) == "[");
            let is_next = tokens.text(scene.token_index + 1) == "["
                && tokens.before(scene.token_index) != "[";
            let before = bracket.filter(|_| !is_next).map(|at| at.wrapping_sub(1));
            Some(scene.missing_value_mistake(before.unwrap_or(scene.token_index), "[…]"))
        }
        Error::ErrorMismatchDataType(wanted, is, _) if wanted == "bool" => {
            let misspelt = scene.misspelt_field("a condition").filter(|_| is == "()");
            misspelt.or_else(|| {
                scene.foreign_habit(&["default", &format!("condition {is}"), "condition"])
            })
        }
        Error::ErrorFor(_) => scene
            .misspelt_field("for")
            .or_else(|| scene.foreign_habit(&["loop"])),
        _ => None,
    };
    explained.unwrap_or_else(|| scene.mistake(&runtime_error_sentence(error)))
}

impl<'a> Scene<'a> {
    fn at(tokens: &'a Tokens<'a>, place: Place) -> Self {
        let token_index = tokens.at(place);
        Self {
            tokens,
            place,
            token_index,
        }
    }

    fn mistake(&self, sentence: &str) -> Mistake {
        Mistake::new(self.place, sentence)
    }

    /// Returns the mistake if the code here is JavaScript or Python, by these sections of the table of habits.
    fn foreign_habit(&self, sections: &[&str]) -> Option<Mistake> {
        let (place, sentence) = habits::explain(self.tokens, self.token_index, sections)?;
        Some(Mistake::new(place, &sentence))
    }

    /// Returns the field or the variable whose name is the `last` token of a value that is `()`.
    fn missing_value(&self, last: usize) -> Missing {
        let tokens = self.tokens;
        match tokens.all.get(last).filter(|token| token.is_name()) {
            Some(field) if last > 0 && tokens.all[last - 1].is_dot() => {
                Missing::Field(field.text.to_owned())
            }
            Some(variable) => Missing::Variable(variable.text.to_owned()),
            None => Missing::Other,
        }
    }

    /// Returns the mistake that an operation has got `()` from the value that ends with the `last` token.
    fn missing_value_mistake(&self, last: usize, operation: &str) -> Mistake {
        let tokens = self.tokens;
        if let Some(at) = tokens.find(&[tokens.text(last), "=", "{", "}"]).next() {
            return Mistake::new(tokens.all[at + 2].place, EMPTY_MAP);
        }
        let missing = self.missing_value(last);
        let place = match missing {
            Missing::Other => self.place,
            _ => tokens.all[last].place,
        };
        Mistake::new(place, &missing.sentence(operation, tokens))
    }

    /// Returns the index of the last token of a chain like `a.b[1]`, given that of its first token or of a dot in it.
    fn end_of_value(&self, mut at: usize) -> usize {
        at += usize::from(matches!(self.tokens.text(at), "." | "?."));
        self.tokens.chain(at).pop().map_or(at, |end| end - 1)
    }

    /// Returns the mistake that the value here ends with a misspelt field.
    fn misspelt_field(&self, operation: &str) -> Option<Mistake> {
        let last = self.end_of_value(self.token_index);
        self.missing_value(last).meant(self.tokens)?;
        Some(self.missing_value_mistake(last, operation))
    }

    /// Explains `this` in a function that `caller` has called without it.
    fn without_this(&self, caller: Option<(&str, Place)>) -> Mistake {
        match caller {
            Some((name, _)) if name.starts_with(CLOSURE) => self
                .mistake("a closure in this place cannot see this: write let me = this; before it, and me inside it"),
            Some((name, place)) if self.tokens.text(self.tokens.at(place)) == name => {
                let why = format!("the function {name} uses this");
                Mistake::new(
                    place,
                    &format!("{why}: write this.{name}( instead of {name}("),
                )
            }
            _ => self.mistake("only a function that is called like this.name(…) can use this"),
        }
    }

    fn unknown_variable(&self, name: &str) -> Mistake {
        let (tokens, at) = (self.tokens, self.token_index);
        let is_outside = tokens.all.get(at).is_some_and(|token| token.depth == 0);
        let is_field =
            || GIVEN_FIELDS.contains(&name) || tokens.find(&["this", ".", name]).count() > 0;
        if let Some(outside) = tokens.declared("let").find(|token| token.text == name) {
            return outside_functions(name, outside.place);
        }
        let advice = match tokens.text(at + 1) {
            "=" if is_outside => format!(": write const {name} = instead of {name} ="),
            _ if is_field() => format!("; did you mean this.{name}?"),
            "=" => format!(": write let {name} = instead of {name} ="),
            _ if tokens.declared("fn").any(|token| token.text == name) => {
                format!(" yet: write Fn(\"{name}\") instead of {name}")
            }
            _ => {
                let names = (0..at.min(tokens.all.len())).rev();
                let names = names.filter(|at| tokens.all[*at].is_name());
                let names = names.filter(|at| tokens.before(*at) != ".");
                let meant = nearest(name, names.map(|at| tokens.text(at)));
                meant.map_or(String::new(), |meant| format!("; did you mean {meant}?"))
            }
        };
        self.mistake(&format!("there is no variable {name}{advice}"))
    }

    fn unknown_function(
        &self,
        signature: &str,
        functions: &BTreeSet<String>,
        warnings: &[Mistake],
    ) -> Mistake {
        let (tokens, at) = (self.tokens, self.token_index);
        let (name, given) = signature.split_once(" (").unwrap_or((signature, ")"));
        let given = given.strip_suffix(')').unwrap_or(given);
        let given: Vec<&str> = given
            .split(", ")
            .filter(|argument| !argument.is_empty())
            .collect();
        let first = given.first().copied().unwrap_or_default();
        let is_method = matches!(tokens.before(at), "." | "?.");
        let is_operator = !name.starts_with(|c: char| c.is_alphabetic() || c == '_');
        let written = tokens.text(at);
        if is_operator && name != "!" && given.contains(&"()") {
            let warning = warnings
                .iter()
                .rfind(|warning| warning.place.line == self.place.line);
            return match warning.filter(|_| written == name || first != "()") {
                Some(warning) => warning.clone(),
                None if first == "()" => self.missing_value_mistake(at.wrapping_sub(1), written),
                None => self.missing_value_mistake(self.end_of_value(at + 1), written),
            };
        }
        if first == "()" && is_method {
            return self.missing_value_mistake(at.wrapping_sub(2), &format!(".{name}"));
        }
        if first == "()" && name == "contains" && matches!(written, "in" | "!") {
            let start = at + 1 + usize::from(written == "!");
            return self.missing_value_mistake(self.end_of_value(start), "in");
        }
        if let Some(declared) = tokens.find(&["fn", name, "("]).next() {
            let head = tokens.written(declared + 1..tokens.after(declared + 2).unwrap_or_default());
            return self.mistake(&format!(
                "call this function with all its values and no more: {head}"
            ));
        }
        let of_type = format!("call {}", if first == TEXT { "string" } else { first });
        if let Some(habit) = self.foreign_habit(&[&of_type, "call"]) {
            return habit;
        }
        if tokens.find(&[name, "=", "|"]).next().is_some() && !is_method {
            return self.mistake(&format!("write {name}.call( instead of {name}("));
        }
        let is_on_this = is_method && tokens.text(at.wrapping_sub(2)) == "this";
        let given: Vec<&str> = given
            .into_iter()
            .skip(is_on_this.into())
            .map(type_in_words)
            .collect();
        let takes = match given[..] {
            [] => "nothing".to_owned(),
            _ => given.join(" and "),
        };
        let declared = tokens.declared("fn").map(|defined| defined.text);
        let known = declared.chain(functions.iter().map(String::as_str));
        let usage = USES
            .iter()
            .find(|usage| usage.split('(').next() == Some(name));
        self.mistake(&match (&given[..], usage) {
            _ if name.starts_with(CLOSURE) => {
                format!("this closure has another number of parameters: it gets {takes}")
            }
            ([_, ..], _) if is_operator => format!("the sign {name} does not work with {takes}"),
            (_, Some(usage)) => format!("call {name} like {usage}, not with {takes}"),
            _ if functions.contains(name) => {
                format!("there is no function {name} that takes {takes}")
            }
            _ => match nearest(name, known) {
                Some(meant) => format!("there is no function {name}; did you mean {meant}?"),
                None => format!("there is no function {name}"),
            },
        })
    }
}

/// Returns the mistake of a variable outside all functions.
pub(super) fn outside_functions(name: &str, place: Place) -> Mistake {
    let advice = format!("set this.{name} in on_start instead, or write const if it never changes");
    Mistake::new(place, &format!("functions cannot see {name}; {advice}"))
}

fn runtime_error_sentence(error: &EvalAltResult) -> String {
    use EvalAltResult as Error;
    match error {
        Error::ErrorParsing(kind, _) => parse_error_sentence(kind),
        Error::ErrorMismatchDataType(wanted, is, _) if wanted == "i64" && is == "string" => {
            "a list is looked up by number, a map #{} by any value".to_owned()
        }
        Error::ErrorMismatchDataType(wanted, is, _) if wanted == "string" && is == "i64" => {
            "ports and other keys of a map are texts: write \"8001\", or `${number}`".to_owned()
        }
        Error::ErrorMismatchDataType(wanted, is, _)
        | Error::ErrorMismatchOutputType(wanted, is, _) => {
            format!("this needs {}, but is {}", type_in_words(wanted), type_in_words(is))
        }
        Error::ErrorIndexingType(what, _) => {
            let what = type_in_words(what.split(' ').next().unwrap_or_default());
            format!("only a list, a map or a text can be looked into, and this is {what}")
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
                "functions call each other more than {DEPTH_MAX} deep; does one call itself without end?"
            )
        }
        Error::ErrorRuntime(what, _) => what.to_string(),
        other => {
            let text = other.to_string();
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
pub(super) fn explain_parse_error(error: &ParseError, tokens: &Tokens<'_>) -> Mistake {
    let mut scene = Scene::at(tokens, place(error.position()));
    let missing = match error.err_type() {
        ParseErrorType::MissingToken(token, _) => token.as_str(),
        _ => "",
    };
    let line = tokens
        .all
        .iter()
        .find(|token| token.place.line == scene.place.line);
    let is_outside = line.is_some_and(|first| first.depth == 0 && !first.closes());
    let sections: &[&str] = match error.err_type() {
        ParseErrorType::MismatchedType(..) => &["syntax", "default"],
        _ if missing == ":" => &["syntax", "colon"],
        _ if is_outside => &["outside", "syntax"],
        _ => &["syntax"],
    };
    if let Some(habit) = scene.foreign_habit(sections) {
        return habit;
    }
    if let ParseErrorType::VariableUndefined(name) = error.err_type() {
        return scene.unknown_variable(name);
    }
    // Rhai notices a missing sign at the next token, which may be many lines later.
    let is_at_token =
        tokens.all.get(scene.token_index).map(|token| token.place) == Some(scene.place);
    let previous = if is_at_token {
        scene.token_index.wrapping_sub(1)
    } else {
        scene.token_index
    };
    if let Some(previous) = tokens.all.get(previous)
        && previous.place.line < scene.place.line
        && (!missing.is_empty() || !is_at_token)
    {
        scene.place = previous.place;
        scene.place.column += previous.text.chars().count();
    }
    scene.mistake(&parse_error_sentence(match missing {
        ";" if !is_at_token => &ParseErrorType::UnexpectedEOF,
        _ => error.err_type(),
    }))
}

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
        Error::MissingToken(token, why) if token == "in" => format!("the word in is missing {why}"),
        Error::MissingToken(token, why) => format!("a {token} is missing {why}"),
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
        Error::LiteralTooLarge(..) => "this text or list is too long".to_owned(),
        other => lowercase_first(&other.to_string()),
    }
}
