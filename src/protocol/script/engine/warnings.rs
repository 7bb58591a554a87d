//! Code that runs, but hardly does what was meant.

use super::tokens::{Token, Tokens};
use super::{HOOKS, Mistake};
use crate::message::Place;

/// The fields of `this`, of a message and of a row of `this.books`.
const FIELDS: [&str; 11] = [
    "port", "peers", "books", "seen", "uuid", "address", "version", "ttl", "payload", "book",
    "kind",
];
/// The most warnings about a text.
const WARNINGS_MAX: usize = 10;
/// The lowest number that is taken for a port where it is compared.
const PORT_LEAST: u16 = 80;

/// Returns the warnings that the text of a script shows.
pub(super) fn of_text(tokens: &Tokens<'_>) -> Vec<Mistake> {
    if tokens.all.is_empty() {
        let sentence = "the script is empty; begin with a function, like fn on_timer() { … }";
        return vec![Mistake::new(Place { line: 1, column: 1 }, sentence)];
    }
    let all = tokens.all.iter().enumerate();
    let all = all.filter_map(|(at, token)| Some((token.place, of_token(tokens, at, token)?)));
    let all = all.take(WARNINGS_MAX);
    all.map(|(place, why)| Mistake::new(place, &why)).collect()
}

fn of_token(tokens: &Tokens<'_>, at: usize, token: &Token<'_>) -> Option<String> {
    let (text, before) = (token.text, tokens.before(at));
    let is_port = || text.parse().is_ok_and(|port: u16| port >= PORT_LEAST);
    match (tokens.before(at.wrapping_sub(1)), before, text) {
        ("port", ":", _) if is_port() => Some(format!(
            "ports are texts, like this.port: write \"{text}\" instead of {text}"
        )),
        ("port" | "from" | "peer", "==" | "!=", _) if is_port() => Some(format!(
            "ports are texts: write \"{text}\" instead of {text}"
        )),
        (_, "=" | ":" | "??" | "(" | "," | "return", "{") if tokens.text(at + 1) == "}" => {
            Some(EMPTY_MAP.to_owned())
        }
        (_, "fn", _) => {
            let hooks = HOOKS.iter().map(|(hook, _)| *hook).chain(["invariant"]);
            let has_question = tokens.find(&["const", "QUESTION"]).next().is_some();
            let hooks = hooks.chain(has_question.then_some(super::ON_REQUEST));
            let plain = text.to_lowercase().replace('_', "");
            let is_near =
                |hook: &&str| strsim::damerau_levenshtein(&plain, &hook.replace('_', "")) <= 1;
            let is_missing = |hook: &&str| tokens.find(&["fn", hook]).next().is_none();
            let hook = hooks.filter(is_near).find(is_missing)?;
            let is_called = tokens.all.iter().filter(|other| other.text.contains(text));
            (is_called.count() == 1)
                .then(|| format!("nothing calls this function: write {hook} instead of {text}"))
        }
        (_, ".", "for_each") if tokens.text(at + 2) == "|" => {
            let inner = &tokens.all[at..tokens.after(at + 1)?];
            let sentence = "the parameter of for_each is the position, not the item; write a loop, like for item in list { … }";
            inner
                .iter()
                .all(|other| other.text != "this")
                .then(|| sentence.to_owned())
        }
        (_, "let", _) if is_hidden_from_closure(tokens, at) => Some(format!(
            "in a closure {text} is the function of that name; give this variable another name"
        )),
        _ if token.is_name() && matches!(before, "{" | "}" | ";") => lost_change(tokens, at),
        _ if text.starts_with('"') && text.contains("${") => {
            Some("values are put only into texts in backquotes, like `version ${version}`".into())
        }
        _ => None,
    }
}

/// Returns the warning for a statement that changes a copy of a part of `this`, which nothing reads afterwards.
fn lost_change(tokens: &Tokens<'_>, at: usize) -> Option<String> {
    /// The most tokens between the copy and its change.
    const NEARBY: usize = 200;
    let (name, changed) = (tokens.text(at), tokens.chain(at).pop()?);
    let is_change = match tokens.text(changed) {
        "=" | "+=" | "-=" => changed > at + 1,
        _ => tokens.text(at + 1) == "." && tokens.text(at + 2) == "push",
    };
    if !is_change {
        return None;
    }
    // In a loop or a closure, earlier lines can see the change.
    let is_straight = |index: &usize| {
        !matches!(
            tokens.text(*index),
            "fn" | "for" | "while" | "loop" | "do" | "|"
        )
    };
    let earlier = (at.saturating_sub(NEARBY)..at).rev();
    let mut earlier = earlier.take_while(is_straight);
    let declared =
        earlier.find(|index| tokens.text(*index) == name && tokens.before(*index) == "let")?;
    let original = declared + 2..tokens.chain(declared + 2).pop()?;
    let is_whole = tokens.text(original.end) == ";";
    let original = tokens.written(original);
    if !is_whole || !original.starts_with("this.") || original.contains('(') {
        return None;
    }
    let depth = tokens.all[at].depth;
    let later = tokens.all[at..].iter();
    let later = later.skip_while(|later| later.depth >= depth && later.text != ";");
    let mut later = later.take_while(|later| later.depth > 0);
    let is_read = later.any(|later| {
        later.text == name || later.text.starts_with('`') && later.text.contains(name)
    });
    (!is_read).then(|| {
        format!("this changes only a copy; store it afterwards, with {original} = {name};")
    })
}

/// Returns whether the variable that a token declares has the name of a function, and is used by a closure nearby.
fn is_hidden_from_closure(tokens: &Tokens<'_>, at: usize) -> bool {
    /// The number of tokens that are looked at.
    const NEARBY: usize = 200;
    let (name, later) = (tokens.text(at), tokens.all[at..].iter().take(NEARBY));
    let mut closure_line = 0;
    let mut later = later.zip(at..).take_while(|(other, _)| other.text != "fn");
    let is_used = later.any(|(other, at)| {
        if other.text == "|" {
            closure_line = other.place.line;
        }
        let is_variable = tokens.before(at) != "." && tokens.text(at + 1) != "(";
        other.text == name && other.place.line == closure_line && is_variable
    });
    is_used
        && tokens
            .find(&["fn", name])
            .next()
            .is_some_and(|index| index < at)
}

/// The sentence for `{}`, which is an empty block.
pub(super) const EMPTY_MAP: &str = "a map begins with #{: write #{} instead of {}";

/// Something whose value is `()`.
#[derive(Clone, Debug)]
pub(super) enum Missing {
    Field(String),
    Variable(String),
    /// An item of a list or a map, or the result of a call.
    Other,
}

impl Missing {
    /// Returns the field that was probably meant.
    pub(super) fn meant<'a>(&self, tokens: &Tokens<'a>) -> Option<&'a str> {
        let Self::Field(name) = self else { return None };
        let is_set = |at: &usize| match tokens.text(at + 1) {
            "=" => tokens.before(*at) == ".",
            after => after == ":",
        };
        let set = (0..tokens.all.len()).filter(is_set);
        let known: Vec<&str> = set.map(|at| tokens.text(at)).chain(FIELDS).collect();
        match name.as_str() {
            _ if known.contains(&name.as_str()) => None,
            "length" | "size" | "len" => Some("len()"),
            "id" => Some("uuid"),
            _ => nearest(name, known.into_iter()),
        }
    }

    /// Returns the sentence for the operator or function that needs its value.
    pub(super) fn sentence(&self, user: &str, tokens: &Tokens<'_>) -> String {
        let subject = match self {
            Self::Field(name) => format!("the field {name} is missing"),
            Self::Variable(name) => format!("the variable {name} is nothing"),
            Self::Other => "there is nothing here".to_owned(),
        };
        let advice = match (self.meant(tokens), self) {
            (Some(meant), _) => format!("did you mean {meant}?"),
            (None, Self::Field(_)) => "set it first, or check with == ()".to_owned(),
            (None, _) => "check with == () first, or give a default with ??".to_owned(),
        };
        format!("{subject}, but {user} needs a value; {advice}")
    }
}

/// Returns the other name that is closest to a misspelt one, if any is close.
pub(super) fn nearest<'a>(name: &str, known: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    /// The length beyond which a name is not worth comparing.
    const NAME_BYTES_MAX: usize = 40;
    let plain = |name: &str| name.to_lowercase().replace('_', "");
    let (written, most) = (plain(name), 1 + usize::from(name.len() > 5));
    let known = known.filter(|other| *other != name && other.len() <= NAME_BYTES_MAX);
    let known = known.filter(|other| other.len().abs_diff(name.len()) <= 3);
    let known = known.map(|other| (strsim::damerau_levenshtein(&written, &plain(other)), other));
    let known = known.filter(|(distance, _)| *distance <= most && 2 * distance < name.len());
    known
        .min_by_key(|(distance, _)| *distance)
        .map(|nearest| nearest.1)
}
