//! Parses JSON and similar text into values, with a note of each deviation from JSON.

use super::roles::role;
use super::{ParseResult, SyntaxError, fail};
use crate::base::text::{is_invisible, printable, quoted, strip_invisible};
use crate::message::JSON_BYTES_MAX;

/// The maximum nesting depth of lists and objects.
const DEPTH_MAX: u32 = 16;

// Deviations from JSON, as words for a note.
pub(super) const NO_BRACES: &str = "no braces around it";
pub(super) const OTHER_QUOTES: &str = "other quotes than \"";
const OTHER_COLONS: &str = "other signs for a colon";
const CURLY_QUOTES: &str = "curly quotes";
const SPARE_COMMAS: &str = "a comma too many";
const PYTHON: &str = "words of Python";
const INVISIBLE_CHARACTERS: &str = "invisible characters";

#[derive(Clone, Debug)]
pub(super) enum Value {
    Text(String),
    /// A value without quotes: a number, null, or a text.
    Bare(String),
    List(Vec<WrittenValue>),
    Object(Vec<WrittenField>),
}

#[derive(Clone, Debug)]
pub(super) struct WrittenValue {
    pub(super) value: Value,
    pub(super) start: usize,
    pub(super) end: usize,
}

#[derive(Clone, Debug)]
pub(super) struct WrittenField {
    pub(super) name: String,
    pub(super) start: usize,
    pub(super) node: WrittenValue,
}

/// Returns the closing quotes for an opening quote, and the deviation from JSON if it is one.
fn closing(opening: char) -> Option<(&'static str, Option<&'static str>)> {
    Some(match opening {
        '"' => ("\"", None),
        '\'' => ("'", Some("single quotes")),
        '“' | '”' | '„' | '‟' => ("“”„‟", Some(CURLY_QUOTES)),
        '‘' | '’' | '‚' | '‛' => ("‘’‚‛", Some(CURLY_QUOTES)),
        '«' | '»' => ("«»", Some(OTHER_QUOTES)),
        '`' | '´' => ("`´", Some(OTHER_QUOTES)),
        '＂' => ("＂", Some(OTHER_QUOTES)),
        '「' => ("」", Some(OTHER_QUOTES)),
        '『' => ("』", Some(OTHER_QUOTES)),
        '《' => ("》", Some(OTHER_QUOTES)),
        '〈' => ("〉", Some(OTHER_QUOTES)),
        '‹' => ("›", Some(OTHER_QUOTES)),
        _ => return None,
    })
}

pub(super) fn is_quote(c: char) -> bool {
    closing(c).is_some()
}

fn is_separator(c: char) -> bool {
    matches!(c, ',' | ';' | '，' | '、')
}

fn is_colon(c: char) -> bool {
    matches!(c, ':' | '=' | '：')
}

/// Parses a text in any kind of quotes at the start of `rest`. Returns its value and its length in bytes, including the
/// quotes.
///
/// # Errors
/// Returns the wrong part of `rest`, and the reason.
pub(crate) fn quoted_text(rest: &str) -> ParseResult<(String, usize)> {
    let mut chars = rest.char_indices();
    let Some((closers, _)) = chars.next().and_then(|(_, c)| closing(c)) else {
        return fail(0, 0, "this should be a text in quotes");
    };
    let mut content = String::new();
    let mut before = ' ';
    while let Some((i, c)) = chars.next() {
        let end = i + c.len_utf8();
        if closers.contains(c) {
            let after = rest[end..].chars().next().unwrap_or(' ');
            let is_within = before.is_alphanumeric() && after.is_alphanumeric();
            // These may be apostrophes.
            if !(is_within && matches!(c, '\'' | '‘' | '’')) {
                return Ok((content, end));
            }
        }
        before = c;
        match c {
            '\n' => break,
            '\\' => {
                let Some((j, c)) = chars.next() else { break };
                let end = j + c.len_utf8();
                let plain = match c {
                    'n' => Some('\n'),
                    'r' => Some('\r'),
                    't' => Some('\t'),
                    'b' => Some('\u{8}'),
                    'f' => Some('\u{c}'),
                    'u' => escape(&rest[end..]).map(|(unit, length)| {
                        chars.nth(length - 1);
                        unit
                    }),
                    _ => Some(c).filter(|c| matches!(c, '/' | '\\') || is_quote(*c)),
                };
                content.push(plain.ok_or_else(|| {
                    let sign = printable(&rest[i..end]);
                    let advice = "write a backslash as \\\\ and a quote as \\\"";
                    let why = format!("{sign} is not a valid escape; {advice}");
                    SyntaxError::new(i, end, why)
                })?);
            }
            c => content.push(c),
        }
    }
    let line = rest.lines().next().unwrap_or_default();
    Err(SyntaxError::unclosed(
        0,
        line.len(),
        "a closing quote is missing",
    ))
}

/// Parses the digits after `\u`. Returns the character and the number of bytes read, which are all ASCII.
fn escape(rest: &str) -> Option<(char, usize)> {
    let hex = |at: usize| {
        let digits = rest.get(at..at + 4)?;
        let is_hex = digits.bytes().all(|b| b.is_ascii_hexdigit());
        is_hex.then(|| u16::from_str_radix(digits, 16).ok())?
    };
    let first = hex(0)?;
    if let Some(c) = char::from_u32(first.into()) {
        return Some((c, 4));
    }
    let second = rest.get(4..6).filter(|sign| *sign == "\\u").and(hex(6))?;
    let mut pair = char::decode_utf16([first, second]);
    Some((pair.next()?.ok()?, 10))
}

/// Returns the length of the message that begins with the brace at the start; `None` if it has no end.
pub(crate) fn extent(text: &str) -> Option<usize> {
    let mut depth = 0_u32;
    let mut at = 0;
    let mut before = ' ';
    while let Some(c) = text[at..].chars().next() {
        if at > JSON_BYTES_MAX {
            return None;
        }
        let rest = &text[at..];
        let length = match c {
            '}' if depth == 1 => return Some(at + 1),
            '{' | '}' => {
                depth = if c == '{' { depth + 1 } else { depth - 1 };
                1
            }
            _ if !before.is_alphanumeric() && is_quote(c) => match quoted_text(rest) {
                Ok((_, length)) => length,
                Err(error) => error.end.max(c.len_utf8()),
            },
            _ => comment(rest)
                .filter(|_| is_boundary(before))
                .unwrap_or(c.len_utf8()),
        };
        before = text[at..at + length].chars().next_back().unwrap_or(' ');
        at += length;
    }
    None
}

/// Returns whether a comment may begin after a character.
fn is_boundary(before: char) -> bool {
    before.is_whitespace() || ",;{}[]\"'”’".contains(before)
}

/// Returns the length of the comment at the start, if there is one.
fn comment(rest: &str) -> Option<usize> {
    if rest.starts_with("/*") {
        return Some(rest.find("*/").map_or(rest.len(), |i| i + 2));
    }
    let is_line = rest.starts_with('#') || rest.starts_with("//");
    is_line.then(|| rest.find('\n').unwrap_or(rest.len()))
}

pub(super) struct Cursor<'a> {
    pub(super) text: &'a str,
    pub(super) at: usize,
    pub(super) deviations: Vec<&'static str>,
    /// Whether nothing may be reinterpreted, because the text is a recording.
    is_exact: bool,
}

impl<'a> Cursor<'a> {
    pub(super) fn new(text: &'a str, at: usize, is_exact: bool) -> Self {
        Self {
            text,
            at,
            deviations: Vec::new(),
            is_exact,
        }
    }

    pub(super) fn rest(&self) -> &'a str {
        &self.text[self.at..]
    }

    pub(super) fn peek(&self) -> Option<char> {
        self.rest().chars().next()
    }

    pub(super) fn deviation(&mut self, deviation: &'static str) {
        if !self.deviations.contains(&deviation) {
            self.deviations.push(deviation);
        }
    }

    /// Skips whitespace, invisible characters and comments.
    pub(super) fn skip(&mut self) {
        while let Some(c) = self.peek() {
            let length = if c.is_whitespace() || c == '\u{feff}' && self.at == 0 {
                c.len_utf8()
            } else if is_invisible(c) {
                self.deviation(INVISIBLE_CHARACTERS);
                c.len_utf8()
            } else if let Some(length) = comment(self.rest()) {
                self.deviation("comments");
                length
            } else {
                break;
            };
            self.at += length;
        }
    }

    /// Parses fields up to the closing brace, or to the end of the text if no brace was opened.
    pub(super) fn object(
        &mut self,
        opened: Option<usize>,
        depth: u32,
    ) -> ParseResult<Vec<WrittenField>> {
        if depth > DEPTH_MAX {
            return fail(self.at, self.at, "it is nested too deeply for a message");
        }
        let mut fields = Vec::new();
        let mut is_separated = true;
        loop {
            self.skip();
            let Some(c) = self.peek() else {
                let Some(start) = opened else { break };
                let why = "the message begins here and has no end; its closing } is missing";
                return Err(SyntaxError::unclosed(start, self.text.len(), why));
            };
            if c == '}' && opened.is_some() {
                self.at += 1;
                break;
            }
            if is_separator(c) {
                if is_separated {
                    self.deviation(SPARE_COMMAS);
                }
                if c != ',' {
                    self.deviation(OTHER_COLONS);
                }
                self.at += c.len_utf8();
            } else {
                if !is_separated {
                    self.deviation("commas missing");
                }
                fields.push(self.field(depth)?);
            }
            is_separated = is_separator(c);
        }
        if is_separated && !fields.is_empty() {
            self.deviation(SPARE_COMMAS);
        }
        Ok(fields)
    }

    /// Returns whether a field of a message begins at an offset.
    pub(super) fn has_field_at(&self, at: usize) -> bool {
        let mut ahead = Self::new(self.text, at, self.is_exact);
        ahead.skip();
        let field = ahead.field(0);
        field.is_ok_and(|field| role(&field.name).is_some())
    }

    fn field(&mut self, depth: u32) -> ParseResult<WrittenField> {
        let start = self.at;
        // A symbol in Ruby.
        if self.rest().starts_with(':') && self.rest()[1..].starts_with(char::is_alphabetic) {
            self.at += 1;
        }
        let name = if self.peek().is_some_and(is_quote) {
            self.text()?
        } else {
            self.bare_name()?
        };
        let name_end = self.at;
        self.skip();
        let Some(colon) = self.peek().filter(|c| is_colon(*c)) else {
            let name = quoted(&name);
            let why = format!("a colon and a value are missing after {name}, like \"ttl\": 4");
            return fail(start, name_end, why);
        };
        if colon != ':' {
            self.deviation(OTHER_COLONS);
        }
        self.at += colon.len_utf8();
        if colon == '=' && self.peek() == Some('>') {
            self.at += 1;
        }
        self.skip();
        let is_end = |c| is_separator(c) || matches!(c, '}' | ']');
        if self.peek().is_none_or(is_end) {
            let why = format!("{} has no value; write one after the colon", quoted(&name));
            return fail(start, self.at, why);
        }
        let node = self.node(depth)?;
        // A method call on the value.
        let is_of_call = |c: char| c.is_alphanumeric() || c == '_';
        while let Some(call) = self.rest().strip_prefix('.')
            && let Some(length) = call.find("()")
            && call[..length].chars().all(is_of_call)
        {
            self.at += length + 3;
        }
        Ok(WrittenField { name, start, node })
    }

    /// Parses a field name without quotes.
    fn bare_name(&mut self) -> ParseResult<String> {
        let rest = self.rest();
        let is_part = |c: char| c.is_alphanumeric() || matches!(c, '_' | '-' | '.' | ' ' | '$');
        let length = rest.find(|c| !is_part(c)).unwrap_or(rest.len());
        let name = rest[..length].trim_end();
        if name.is_empty() || !rest[length..].trim_start().starts_with(is_colon) {
            let line = rest.lines().next().unwrap_or_default().trim_end();
            let word = line.split([' ', ',', '}', '{']).next().unwrap_or_default();
            let first = rest.chars().next().map_or(0, char::len_utf8);
            let length = word.len().max(first);
            let shown = quoted(&rest[..length]);
            let why = match word {
                "…" | "..." => "the dots leave something out; write it in full".to_owned(),
                _ => format!("{shown} should be a field and its value, like \"ttl\": 4"),
            };
            return fail(self.at, self.at + length, why);
        }
        self.at += name.len();
        self.deviation("names without quotes");
        Ok(name.to_owned())
    }

    pub(super) fn node(&mut self, depth: u32) -> ParseResult<WrittenValue> {
        let start = self.at;
        let value = match self.peek() {
            Some('(') if let Some(nodes) = self.pair(depth) => Value::List(nodes),
            Some('{') => {
                self.at += 1;
                Value::Object(self.object(Some(start), depth + 1)?)
            }
            Some('[') => {
                self.at += 1;
                Value::List(self.list(start, ']', depth + 1)?)
            }
            Some(c) if is_quote(c) => Value::Text(self.text()?),
            _ => self.bare()?,
        };
        let end = self.at;
        Ok(WrittenValue { value, start, end })
    }

    /// Parses a Python tuple, if there is one: `('127.0.0.1', 8001)`. A single text in parentheses is a text.
    fn pair(&mut self, depth: u32) -> Option<Vec<WrittenValue>> {
        if self.is_exact {
            return None;
        }
        let mut ahead = Self::new(self.text, self.at + 1, false);
        ahead.deviations = self.deviations.clone();
        let nodes = ahead.list(self.at, ')', depth + 1).ok();
        let nodes = nodes.filter(|nodes| nodes.len() > 1)?;
        ahead.deviation(PYTHON);
        *self = ahead;
        Some(nodes)
    }

    /// Parses a list up to the closing bracket.
    fn list(&mut self, start: usize, close: char, depth: u32) -> ParseResult<Vec<WrittenValue>> {
        if depth > DEPTH_MAX {
            return fail(start, start + 1, "it is nested too deeply for a message");
        }
        let mut nodes = Vec::new();
        loop {
            self.skip();
            match self.peek() {
                None => {
                    return Err(SyntaxError::unclosed(
                        start,
                        self.text.len(),
                        "its closing ] is missing",
                    ));
                }
                Some(c) if c == close => {
                    self.at += 1;
                    return Ok(nodes);
                }
                Some('}') => return fail(self.at, self.at + 1, "a ] is missing before this"),
                Some(c) if is_separator(c) => self.at += c.len_utf8(),
                Some(_) => nodes.push(self.node(depth)?),
            }
        }
    }

    fn text(&mut self) -> ParseResult<String> {
        let at = self.at;
        let (content, length) = quoted_text(self.rest()).map_err(|error| error.shifted(at))?;
        if let Some((_, Some(deviation))) = self.peek().and_then(closing) {
            self.deviation(deviation);
        }
        let written = &self.text[at..at + length];
        self.at += length;
        // Only literal invisible characters are removed: an escape was written on purpose.
        if self.is_exact || strip_invisible(written) == written {
            return Ok(content);
        }
        self.deviation(INVISIBLE_CHARACTERS);
        Ok(strip_invisible(&content).into_owned())
    }

    /// Parses a function call like `UUID('a1')`, whose name has `length` bytes. Returns `None` if it is a text with
    /// parentheses in it.
    fn call(&mut self, length: usize) -> ParseResult<Option<String>> {
        let start = self.at;
        let rest = self.rest();
        let inside = &rest[length + 1..];
        if inside.starts_with(is_quote)
            && let Ok((content, width)) = quoted_text(inside)
            && inside[width..].starts_with(')')
        {
            self.at += length + width + 2;
            self.deviation("calls of a program");
            return Ok(Some(content));
        }
        let end = rest.find(|c| is_separator(c) || matches!(c, '}' | '\n'));
        let written = rest[..end.unwrap_or(rest.len())].trim_end();
        if !written.contains("()") {
            return Ok(None);
        }
        let call = quoted(written);
        let why = format!("{call} is computed by a program; write its result");
        fail(start, start + written.len(), why)
    }

    /// Parses a value without quotes, up to the first character that cannot belong to it.
    fn bare(&mut self) -> ParseResult<Value> {
        let rest = self.rest();
        // After a colon a parenthesis belongs to a text.
        let is_of_list = self.text[..self.at].trim_end().ends_with([',', '(']);
        // The end of the value, without the spaces after it.
        let mut end = 0;
        for (length, c) in rest.char_indices() {
            let is_after_blank = length > end;
            if is_separator(c) || matches!(c, '}' | ']' | '\n') || c == ')' && is_of_list {
                break;
            }
            if is_after_blank && (c == '"' || starts_field_or_comment(&rest[length..])) {
                break;
            }
            if c == '('
                && length > 0
                && !is_after_blank
                && !self.is_exact
                && let Some(content) = self.call(length)?
            {
                return Ok(Value::Text(content));
            }
            // In Python some texts have a prefix letter before the quote.
            if length == 1 && is_quote(c) && rest.starts_with(['u', 'b', 'r', 'f']) {
                self.at += 1;
                self.deviation(PYTHON);
                return Ok(Value::Text(self.text()?));
            }
            if !c.is_whitespace() {
                end = length + c.len_utf8();
            }
        }
        if end == 0 {
            return fail(self.at, self.at, "a value is missing here");
        }
        self.at += end;
        let word = strip_invisible(&rest[..end]).into_owned();
        if matches!(word.as_str(), "True" | "False" | "None") {
            self.deviation(PYTHON);
        }
        Ok(Value::Bare(word))
    }
}

/// Returns whether a comment or another field begins here, after a value without quotes.
fn starts_field_or_comment(rest: &str) -> bool {
    let is_part = |c: char| c.is_alphanumeric() || matches!(c, '_' | '-');
    let word = rest.find(|c| !is_part(c)).unwrap_or(0);
    let after = rest[word..].trim_start_matches(' ');
    comment(rest).is_some() || word > 0 && after.starts_with(is_colon)
}
