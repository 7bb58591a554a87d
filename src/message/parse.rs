//! A tolerant parser for messages as people write them: JSON, and text similar to JSON.
//!
//! It accepts names without quotes, single or curly quotes, missing or extra commas, comments, upper case, Python's
//! words, and whole `send` or `curl` lines. A note explains how such text was interpreted. Invalid text is refused with
//! its position, in bytes of the text.

use super::{JSON_BYTES_MAX, MessageError, ReadMessage};
use crate::base::text::quoted;

use cursor::{Cursor, NO_BRACES, OTHER_QUOTES, Value, WrittenField, WrittenValue, is_quote};
pub(crate) use cursor::{extent, quoted_text};
use fields::TakenFields;
use roles::role;

mod cursor;
mod fields;
mod roles;

/// An error in the text of a message or a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SyntaxError {
    /// The offset of the first wrong byte.
    pub(crate) start: usize,
    /// The offset after the last wrong byte.
    pub(crate) end: usize,
    pub(crate) sentence: String,
    /// Whether only a closing quote, brace or bracket is missing, so that more text can mend it.
    pub(crate) is_unclosed: bool,
}

impl SyntaxError {
    pub(crate) fn new(start: usize, end: usize, sentence: impl Into<String>) -> Self {
        Self {
            start,
            end,
            sentence: sentence.into(),
            is_unclosed: false,
        }
    }

    /// Returns the error of a quote, brace or bracket that is still open at the end of the text.
    pub(crate) fn unclosed(start: usize, end: usize, sentence: &str) -> Self {
        Self {
            is_unclosed: true,
            ..Self::new(start, end, sentence)
        }
    }

    /// Returns the same error in a longer text, in which its own text begins at `offset`.
    pub(crate) fn shifted(self, offset: usize) -> Self {
        Self {
            start: offset + self.start,
            end: offset + self.end,
            ..self
        }
    }
}

impl From<SyntaxError> for MessageError {
    fn from(
        SyntaxError {
            start,
            end,
            sentence,
            ..
        }: SyntaxError,
    ) -> Self {
        Self {
            start,
            end,
            sentence,
        }
    }
}

type ParseResult<T> = Result<T, SyntaxError>;

fn fail<T>(start: usize, end: usize, sentence: impl Into<String>) -> ParseResult<T> {
    Err(SyntaxError::new(start, end, sentence))
}

/// The number of known fields that identify a message.
const FIELDS_MIN: usize = 3;

const NO_OBJECT: &str = "a message is a JSON object: {\"uuid\": …, \"address\": …, \"port\": …, \"ttl\": …, \"payload\": …}";

const SECOND_MESSAGE: &str = "a second message begins here; send them one at a time";

const NO_MESSAGE: &str = "there is no message here; write one like {\"uuid\": \"a1\", \"address\": \"196.18.1.0\", \
    \"port\": \"80\", \"ttl\": 4, \"payload\": \"gatsby\"}";

/// Parses a message. With `is_exact` nothing is reinterpreted, as in a recording.
pub(crate) fn read_message(text: &str, is_exact: bool) -> ParseResult<ReadMessage> {
    if text.len() > JSON_BYTES_MAX {
        let limit = JSON_BYTES_MAX / 1_024;
        let why = format!("the message is longer than {limit} kB, the limit");
        return fail(0, text.len(), why);
    }
    let mut notes = Vec::new();
    let (mut fields, mut deviations) = fields(text, is_exact, &mut notes)?;
    while let Some((name, inner)) = wrapped(&fields)? {
        let name = quoted(name);
        notes.push(format!("the content of {name} was taken for the message"));
        fields = inner;
    }
    let mut taken = TakenFields::new(fields, text.len(), notes)?;
    let message = taken.message(is_exact)?;
    if taken.has_bare_texts {
        deviations.push("texts without quotes");
    }
    let mut notes = taken.notes;
    if !deviations.is_empty() {
        let deviations = deviations.join(", ");
        let note = format!("it is not quite JSON, but was read anyway: {deviations}");
        notes.insert(0, note);
    }
    Ok(ReadMessage { message, notes })
}

/// Returns the name and the fields of a nested message, because programs often wrap one in another object.
fn wrapped(fields: &[WrittenField]) -> ParseResult<Option<(&str, Vec<WrittenField>)>> {
    let known = |fields: &[WrittenField]| {
        let known = fields.iter().filter(|field| role(&field.name).is_some());
        known.count()
    };
    let known_fields = known(fields);
    let is_alone = fields.len() == 1;
    let mut messages = fields.iter().filter_map(|field| match &field.node.value {
        Value::Object(inner)
            if known_fields == 0 && is_alone
                || known_fields < FIELDS_MIN && known(inner) >= FIELDS_MIN =>
        {
            Some((field, inner))
        }
        _ => None,
    });
    let first = messages.next();
    if let Some((second, _)) = messages.next() {
        return fail(second.start, second.node.end, SECOND_MESSAGE);
    }
    Ok(first.map(|(field, inner)| (&*field.name, inner.clone())))
}

/// The fields of a message, and the deviations from JSON around them.
type FoundFields = (Vec<WrittenField>, Vec<&'static str>);

/// Finds the message in a text and parses its fields.
fn fields(text: &str, is_exact: bool, notes: &mut Vec<String>) -> ParseResult<FoundFields> {
    let mut cursor = Cursor::new(text, 0, is_exact);
    cursor.skip();
    let begin = cursor.at;
    let Some(first) = cursor.peek() else {
        return fail(0, text.len(), NO_MESSAGE);
    };
    // In PHP an array of fields has brackets.
    if first == '[' && !cursor.has_field_at(begin + 1) {
        let WrittenValue { value, end, .. } = cursor.node(0)?;
        let mut nodes = match value {
            Value::List(nodes) => nodes,
            _ => Vec::new(),
        };
        return match (nodes.pop().map(|node| node.value), nodes.len()) {
            (Some(Value::Object(fields)), 0) => {
                notes.push("the one message of the list was taken".to_owned());
                Ok((fields, cursor.deviations))
            }
            (Some(Value::Object(_)), more) => {
                let why = format!("these are {} messages; send them one at a time", more + 1);
                fail(begin, end, why)
            }
            _ => fail(begin, end, NO_OBJECT),
        };
    }
    if is_quote(first)
        && first != '`'
        && let Ok((content, length)) = quoted_text(cursor.rest())
        && content.trim_start().starts_with('{')
        && text[begin + length..].trim().is_empty()
    {
        // It is a text that contains JSON, as programs print it. Positions in it do not match the outer text.
        notes.push("the quotes around the whole message were left out".to_owned());
        return fields(&content, is_exact, notes).map_err(|error| SyntaxError {
            start: begin,
            end: begin + length,
            ..error
        });
    }
    if let Some(fields) = fields_from_arguments(text, begin) {
        cursor.deviation(NO_BRACES);
        let word = text[begin..].split_whitespace().next().unwrap_or_default();
        if !word.contains('=') {
            let word = quoted(word);
            notes.push(format!(
                "the text around the fields was left out: {word} and more"
            ));
        }
        return Ok((fields, cursor.deviations));
    }
    // A comment before the beginning may contain braces.
    let mut braces = text[begin..]
        .match_indices('{')
        .map(|(at, _)| begin + at)
        .peekable();
    let Some(&first_brace) = braces.peek() else {
        // The fields are inside the parentheses of a call, or without any.
        let (from, to) = call_arguments(text, begin).unwrap_or((begin, text.len()));
        cursor.text = &text[..to];
        cursor.at = from;
        if !cursor.has_field_at(from) {
            return fail(begin, text.trim_end().len(), NO_OBJECT);
        }
        cursor.deviation(NO_BRACES);
        let fields = cursor.object(None, 0)?;
        return Ok((fields, cursor.deviations));
    };
    // Other arguments of a program can contain braces too. The message begins at the first brace that is followed by a
    // message field.
    let message = braces.find(|at| *at == begin || cursor.has_field_at(at + 1));
    let at = message.unwrap_or(first_brace);
    braces_at(text, begin, at, is_exact, notes)
}

/// Parses the message that begins at a brace, and ignores the text around it.
fn braces_at(
    text: &str,
    begin: usize,
    at: usize,
    is_exact: bool,
    notes: &mut Vec<String>,
) -> ParseResult<FoundFields> {
    let before = text[begin..at].trim();
    if before.starts_with("curl") && before.contains('@') && !before.contains(" -d '") {
        let why = "the message is in a file that is not here; paste what it says";
        return fail(begin, at, why);
    }
    let mut left_out = |place: &str, text: &str| {
        if !text.is_empty() {
            let text = quoted(text);
            notes.push(format!("the text {place} the message was left out: {text}"));
        }
    };
    let before = before.trim_end_matches(['\'', '"', '$', '(']);
    left_out("before", before.trim_end());
    let mut plain = String::new();
    let mut cursor = Cursor::new(text, at + 1, is_exact);
    // Inside double quotes, shells escape each quote with a backslash, a grave accent or another quote.
    let begins = |sign: &&&str| text[at + 1..].trim_start().starts_with(**sign);
    if let Some(sign) = ["\\\"", "`\"", "\"\""].iter().find(begins) {
        let mut parts = text.split(sign);
        plain.push_str(parts.next().unwrap_or_default());
        // The replacement has the same length, so that positions stay valid.
        for (place, part) in parts.enumerate() {
            plain.push_str([" \"", "\" "][place % 2]);
            plain.push_str(part);
        }
        cursor.text = &plain;
        cursor.deviation(OTHER_QUOTES);
    }
    let fields = cursor.object(Some(at), 0)?;
    cursor.skip();
    let after = cursor.rest().trim();
    if let Some(second) = after.find('{') {
        let start = cursor.at + second;
        return fail(start, start + 1, SECOND_MESSAGE);
    }
    let after = after.trim_matches(['\'', '"', '`', ';', ')', ',', ' ', '\n']);
    left_out("after", after);
    Ok((fields, cursor.deviations))
}

/// Returns the start and the end of the arguments of a call like `Message(uuid='a1', ttl=4)`.
fn call_arguments(text: &str, begin: usize) -> Option<(usize, usize)> {
    let open = begin + text[begin..].find(['(', '['])?;
    let is_name = |c: char| c.is_alphanumeric() || matches!(c, '_' | '.' | ' ' | ':');
    let end = text.trim_end_matches([')', ']', ';', ',', ' ', '\n', '\r']);
    let end = end.len();
    let is_call =
        text[begin..open].chars().all(is_name) && end > open && end < text.trim_end().len();
    is_call.then_some((open + 1, end))
}

/// Parses fields that are separate arguments of a program like httpie or curl, or the fields of a form.
fn fields_from_arguments(text: &str, begin: usize) -> Option<Vec<WrittenField>> {
    const PROGRAMS: [&str; 6] = ["curl", "http", "https", "xh", "wget", "curlie"];
    let rest = &text[begin..];
    let bare = rest.trim_start_matches(['$', ' ']);
    let first = bare.split_whitespace().next()?;
    let is_form = first.contains('=') && first.contains('&');
    if !is_form && !PROGRAMS.contains(&first) || rest.contains('{') {
        return None;
    }
    let mut fields = Vec::new();
    let mut at = begin;
    let mut quote = None;
    let is_next = |i: usize| {
        let next = rest[i + 1..].split(['&', ' ']).next();
        next.is_some_and(|next| next.contains('='))
    };
    let mut ends = rest.char_indices().filter(|&(i, c)| {
        match quote {
            Some(opening) if c == opening => quote = None,
            None if matches!(c, '"' | '\'') => quote = Some(c),
            _ => {}
        }
        quote.is_none() && c.is_whitespace() || c == '&' && is_next(i)
    });
    while at < text.len() {
        let end = ends.next().map_or(text.len(), |(end, _)| begin + end);
        let is_encoded = text[..at].ends_with('&') || text[end..].starts_with('&');
        let word = text[at..end].trim_start_matches(['"', '\'']);
        let start = end - word.len();
        if let Some((name, value)) = word.split_once('=')
            && let name = name.trim_end_matches(':')
            && role(name).is_some()
        {
            let bare = value.trim_matches(['"', '\'']);
            let value = match (is_encoded, bare == value) {
                (true, _) => Value::Bare(decoded(bare)),
                (false, true) => Value::Bare(bare.to_owned()),
                (false, false) => Value::Text(bare.to_owned()),
            };
            let node = WrittenValue { value, start, end };
            let name = name.to_owned();
            fields.push(WrittenField { name, start, node });
        }
        at = end + 1;
    }
    (fields.len() >= FIELDS_MIN).then_some(fields)
}

/// Decodes a form value: `%20` and `+` are spaces.
fn decoded(text: &str) -> String {
    let spaced = text.replace('+', " ");
    percent_encoding::percent_decode_str(&spaced)
        .decode_utf8_lossy()
        .into_owned()
}
