//! A lexer for the text of a script, which need not be valid Rhai.

use std::ops::Range;

use crate::base::text::{is_blank, is_joiner};
use crate::message::Place;

mod extents;

/// The signs of several characters, in Rhai, JavaScript and Python; longer ones first.
const MULTI_CHAR_OPERATORS: [&str; 25] = [
    "===", "!==", "...", "..=", "??=", "||=", "#{", "==", "!=", "<=", ">=", "=>", "->", "&&", "||",
    "??", "?.", "++", "--", "+=", "-=", "*=", "/=", "**", "..",
];
/// The keywords that cannot name a value.
const KEYWORDS: [&str; 16] = [
    "if", "else", "for", "in", "while", "loop", "do", "let", "const", "fn", "return", "break",
    "continue", "switch", "try", "throw",
];

/// A word, a number, a text in quotes or a sign.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Token<'a> {
    pub(crate) text: &'a str,
    /// Its offset in bytes.
    pub(crate) offset: usize,
    pub(crate) place: Place,
    /// The number of brackets around it.
    pub(crate) depth: usize,
}

impl Token<'_> {
    /// Returns whether it can name a variable, a field or a function.
    pub(crate) fn is_name(&self) -> bool {
        self.text.starts_with(is_word_char) && !self.is_number() && !KEYWORDS.contains(&self.text)
    }

    pub(crate) fn is_number(&self) -> bool {
        self.text.starts_with(|c: char| c.is_ascii_digit())
    }

    /// Returns whether it is a text in quotes.
    pub(crate) fn is_quoted(&self) -> bool {
        self.text.len() > 1
            && self
                .text
                .trim_start_matches('#')
                .starts_with(['"', '\'', '`'])
    }

    pub(crate) fn is_dot(&self) -> bool {
        matches!(self.text, "." | "?.")
    }

    pub(crate) fn is_opening_bracket(&self) -> bool {
        matches!(self.text, "(" | "[" | "{" | "#{")
    }

    pub(crate) fn is_closing_bracket(&self) -> bool {
        matches!(self.text, ")" | "]" | "}")
    }
}

/// Returns whether a character can be part of a name or a number.
fn is_word_char(c: char) -> bool {
    c.is_alphanumeric() || matches!(c, '_' | '$')
}

/// The tokens of a text, without its comments and spaces.
#[derive(Debug)]
pub(crate) struct Tokens<'a> {
    source: &'a str,
    pub(crate) all: Vec<Token<'a>>,
}

impl<'a> Tokens<'a> {
    /// Splits a text into its tokens.
    pub(crate) fn new(source: &'a str) -> Self {
        let mut all = Vec::new();
        let (mut offset, mut depth, mut place) = (0, 0_usize, Place { line: 1, column: 1 });
        while offset < source.len() {
            let text = &source[offset..offset + token_length(&source[offset..])];
            let mut token = Token {
                text,
                offset,
                place,
                depth,
            };
            depth = (depth + usize::from(token.is_opening_bracket()))
                .saturating_sub(token.is_closing_bracket().into());
            // A closing bracket is outside the brackets, like the opening one.
            token.depth = token.depth.min(depth);
            let is_comment = text.starts_with("//") || text.starts_with("/*");
            if !is_comment && !text.starts_with(char::is_whitespace) {
                all.push(token);
            }
            for c in text.chars() {
                place.line += usize::from(c == '\n');
                place.column = if c == '\n' { 1 } else { place.column + 1 };
            }
            offset += text.len();
        }
        Self { source, all }
    }

    /// Returns the bytes of all tokens together.
    pub(crate) fn total_bytes(&self) -> usize {
        self.all.iter().map(|token| token.text.len()).sum()
    }

    /// Returns the text of a token; empty beyond either end.
    pub(crate) fn text(&self, index: usize) -> &'a str {
        self.all.get(index).map_or("", |token| token.text)
    }

    /// Returns the text of the token before that one; empty for the first.
    pub(crate) fn text_before(&self, index: usize) -> &'a str {
        self.text(index.wrapping_sub(1))
    }

    /// Returns the source text of a range of tokens, with the spaces and comments between them.
    pub(crate) fn source_text(&self, range: Range<usize>) -> &'a str {
        match self.all.get(range) {
            Some([first, .., last]) => &self.source[first.offset..last.offset + last.text.len()],
            Some([only]) => only.text,
            _ => "",
        }
    }

    /// Returns the index of the last token that begins at a place or before it.
    pub(crate) fn index_at(&self, place: Place) -> usize {
        let begins_by_place = |token: &Token<'_>| {
            (token.place.line, token.place.column) <= (place.line, place.column)
        };
        self.all.partition_point(begins_by_place).saturating_sub(1)
    }

    /// Returns each index at which a sequence of tokens with these texts begins.
    pub(crate) fn find_all<'b>(&'b self, texts: &'b [&str]) -> impl Iterator<Item = usize> + 'b {
        let matches_at = |start: &usize| {
            let mut texts = texts.iter().zip(*start..);
            texts.all(|(text, index)| self.text(index) == *text)
        };
        (0..self.all.len()).filter(matches_at)
    }

    /// Returns the tokens of the names that a keyword like `fn` or `const` declares outside all brackets.
    pub(crate) fn top_level_names(
        &self,
        keyword: &'static str,
    ) -> impl Iterator<Item = &Token<'a>> {
        let pairs = self.all.windows(2);
        let pairs = pairs.filter(move |pair| pair[0].text == keyword && pair[0].depth == 0);
        pairs.map(|pair| &pair[1]).filter(|name| name.is_name())
    }

    /// Returns the index after a token, or after its closing bracket if it opens one. `None` if that is missing.
    pub(crate) fn index_after_group(&self, index: usize) -> Option<usize> {
        let token = self.all.get(index)?;
        if !token.is_opening_bracket() {
            return Some(index + 1);
        }
        let mut later = self.all[index + 1..].iter();
        Some(index + 2 + later.position(|later_token| later_token.depth == token.depth)?)
    }

    /// Returns the index after each part of a value like `a.b[1].f()`.
    pub(crate) fn chain_ends(&self, start: usize) -> Vec<usize> {
        let begins_value = |token: &Token<'_>| {
            token.is_name()
                || token.is_number()
                || token.is_quoted()
                || token.is_opening_bracket() && token.text != "{"
        };
        let has_value = self.all.get(start).is_some_and(begins_value);
        let first_end = self.index_after_group(start).filter(|_| has_value);
        let next_end = |end: &usize| match self.text(*end) {
            "." | "?." => Some(end + 2).filter(|end| *end <= self.all.len()),
            "(" | "[" => self.index_after_group(*end),
            _ => None,
        };
        std::iter::successors(first_end, next_end).collect()
    }
}

/// Replaces Unicode spaces in code by ordinary ones, and removes invisible characters. Comments and texts in quotes stay as they are.
pub(super) fn normalize_invisible_chars(mut code: &str) -> String {
    let mut plain = String::with_capacity(code.len());
    while let Some(first) = code.chars().next() {
        let (piece, rest) = code.split_at(token_length(code));
        if first.is_ascii() || !is_blank(first) && !is_joiner(first) {
            plain.push_str(piece);
        } else if first.is_whitespace() {
            plain.push(' ');
        }
        code = rest;
    }
    plain
}

/// Returns the length in bytes of the token, comment or space at the beginning of a text that is not empty.
fn token_length(rest: &str) -> usize {
    let line_length = || rest.find('\n').unwrap_or(rest.len());
    let word_length = |text: &str| text.find(|c| !is_word_char(c)).unwrap_or(text.len());
    let first = rest.chars().next().unwrap_or_default();
    match first {
        '/' if rest.starts_with("//") => line_length(),
        '/' if rest.starts_with("/*") => comment_length(rest),
        '`' => template_length(rest),
        '#' if let Some(length) = raw_text_length(rest) => length,
        '"' | '\'' => {
            let mut is_escaped = false;
            let end = rest[1..].find(|c| {
                let is_end = !is_escaped && (c == first || c == '\n');
                is_escaped = if is_escaped { c == '\r' } else { c == '\\' };
                is_end
            });
            end.filter(|offset| rest[offset + 1..].starts_with(first))
                .map_or(1, |offset| offset + 2)
        }
        '0'..='9' => {
            let integer_length = word_length(rest);
            let fraction = rest[integer_length..].strip_prefix('.');
            let fraction =
                fraction.filter(|digits| digits.starts_with(|c: char| c.is_ascii_digit()));
            integer_length + fraction.map_or(0, |digits| 1 + word_length(digits))
        }
        _ if is_word_char(first) => word_length(rest),
        _ if first.is_whitespace() => first.len_utf8(),
        _ => {
            let operator = MULTI_CHAR_OPERATORS
                .iter()
                .find(|operator| rest.starts_with(**operator));
            operator.map_or(first.len_utf8(), |operator| operator.len())
        }
    }
}

/// Returns the length of a comment in `/* */`, which may contain others.
fn comment_length(rest: &str) -> usize {
    let (mut length, mut depth) = (2, 1);
    while depth > 0 && length < rest.len() {
        (length, depth) = match rest.as_bytes()[length..] {
            [b'/', b'*', ..] => (length + 2, depth + 1),
            [b'*', b'/', ..] => (length + 2, depth - 1),
            _ => (length + 1, depth),
        };
    }
    length
}

/// Returns the length of a text in backquotes, which may contain others inside `${ }`.
fn template_length(rest: &str) -> usize {
    let mut open = Vec::new();
    for (offset, c) in rest.char_indices() {
        match (open.last(), c) {
            (Some('`'), '`') | (Some('{'), '}') | (Some('"'), '"') => {
                open.pop();
            }
            (Some('`'), '{') if rest[..offset].ends_with('$') => open.push(c),
            (None | Some('{'), '`' | '{' | '"') => open.push(c),
            _ => {}
        }
        if open.is_empty() {
            return offset + 1;
        }
    }
    rest[1..].find('`').map_or(rest.len(), |offset| offset + 2)
}

/// Returns the length of a text like `#"a "b" c"#`, if one begins here.
fn raw_text_length(rest: &str) -> Option<usize> {
    /// The most signs before its quote.
    const HASHES_MAX: usize = 8;

    let hashes = &rest[..rest
        .bytes()
        .take(HASHES_MAX + 1)
        .position(|it| it != b'#')?];
    let text = rest[hashes.len()..].strip_prefix('"')?;
    Some(text.find(&format!("\"{hashes}"))? + 2 * (hashes.len() + 1))
}
