//! A lexer for the text of a script, which need not be valid Rhai.
//!
//! The code inside `${ }` has tokens like any other: `` `a ${x} b` `` is `` `a $``, `{`, `x`, `}` and `` b` ``. The first and the last part
//! of such a text count as brackets, so that the whole is one value.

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

/// The place of a token among the parts of a text in backquotes that has code inside.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum TextPart {
    First,
    Middle,
    Last,
}

/// A word, a number, a text in quotes or a part of one, or a sign.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Token<'a> {
    pub(crate) text: &'a str,
    /// Its offset in bytes.
    pub(crate) offset: usize,
    pub(crate) place: Place,
    /// The number of brackets around it.
    pub(crate) depth: usize,
    part: Option<TextPart>,
}

impl Token<'_> {
    /// Returns whether it can name a variable, a field or a function.
    pub(crate) fn is_name(&self) -> bool {
        self.part.is_none()
            && self.text.starts_with(is_word_char)
            && !self.is_number()
            && !KEYWORDS.contains(&self.text)
    }

    pub(crate) fn is_number(&self) -> bool {
        self.part.is_none() && self.text.starts_with(|c: char| c.is_ascii_digit())
    }

    /// Returns whether it is a whole text in quotes.
    pub(crate) fn is_quoted(&self) -> bool {
        self.part.is_none()
            && self.text.len() > 1
            && self
                .text
                .trim_start_matches('#')
                .starts_with(['"', '\'', '`'])
    }

    pub(crate) fn is_dot(&self) -> bool {
        matches!(self.text, "." | "?.")
    }

    pub(crate) fn is_opening_bracket(&self) -> bool {
        matches!(self.text, "(" | "[" | "{" | "#{") || self.part == Some(TextPart::First)
    }

    pub(crate) fn is_closing_bracket(&self) -> bool {
        matches!(self.text, ")" | "]" | "}") || self.part == Some(TextPart::Last)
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
        let mut offset = 0;
        let mut depth = 0_usize;
        let mut place = Place { line: 1, column: 1 };
        for (text, part) in pieces(source) {
            let mut token = Token {
                text,
                offset,
                place,
                depth,
                part,
            };
            depth = (depth + usize::from(token.is_opening_bracket()))
                .saturating_sub(token.is_closing_bracket().into());
            // A closing bracket is outside the brackets, like the opening one.
            token.depth = token.depth.min(depth);
            let is_comment = text.starts_with("//") || text.starts_with("/*");
            if part.is_none() && is_python_comment(text) {
                all.push(Token {
                    text: &text[..1],
                    ..token
                });
            } else if part.is_some() || !is_comment && !text.starts_with(char::is_whitespace) {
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

    /// Returns the tokens by which an error of a call is explained, given its place and those of the calls that have led there.
    ///
    /// Unless one of these is inside `${ }`, a text in backquotes is one token: its code must not change the words that a run logs.
    pub(super) fn around(source: &'a str, places: &[Place]) -> Self {
        let tokens = Self::new(source);
        let mut all = Vec::new();
        let mut index = 0;
        while let Some(&token) = tokens.all.get(index) {
            let end = tokens
                .index_after_group(index)
                .filter(|_| token.part == Some(TextPart::First));
            let end = end.unwrap_or(index + 1);
            if places
                .iter()
                .any(|place| (index + 1..end).contains(&tokens.index_at(*place)))
            {
                return tokens;
            }
            all.push(Token {
                text: tokens.source_text(index..end),
                part: None,
                ..token
            });
            index = end;
        }
        Self { source, all }
    }

    pub(super) fn source(&self) -> &'a str {
        self.source
    }

    /// Returns what follows a token in its line, with comments.
    pub(super) fn rest_of_line(&self, index: usize) -> &'a str {
        let token = self.all[index];
        self.source[token.offset + token.text.len()..]
            .lines()
            .next()
            .unwrap_or_default()
    }

    /// Returns whether a token is one of the braces of a `${ }`.
    pub(super) fn is_brace_in_text(&self, index: usize) -> bool {
        let part = |index: usize| self.all.get(index).and_then(|token| token.part);
        match self.text(index) {
            "{" => matches!(
                part(index.wrapping_sub(1)),
                Some(TextPart::First | TextPart::Middle)
            ),
            "}" => matches!(part(index + 1), Some(TextPart::Middle | TextPart::Last)),
            _ => false,
        }
    }

    /// Returns the bytes of all tokens together.
    pub(crate) fn total_bytes(&self) -> usize {
        self.all.iter().map(|token| token.text.len()).sum()
    }

    /// Returns whether a token is a fraction, like `0.5`, `1e3` or `2.`, or calls a built-in function that can make one of other values.
    pub(super) fn may_make_fraction(&self, index: usize) -> bool {
        let text = self.text(index);
        let next = self.text(index + 1);
        if self.all[index].is_number() {
            let is_whole = text.replace('_', "").parse::<u64>().is_ok()
                || matches!(text.get(..2), Some("0x" | "0o" | "0b"));
            return !is_whole
                || next == "." && !self.all.get(index + 2).is_some_and(Token::is_name);
        }

        const MAKERS: [&str; 4] = ["to_float", "float", "sqrt", "parse_json"];
        // `list.map("sqrt")` and `Fn(name)` call a function by its name.
        if self.all[index].is_quoted() {
            let name = text.trim_matches(['"', '`']);
            return MAKERS.contains(&name)
                || name == "random" && self.text(index.wrapping_sub(2)) == "Fn";
        }
        if text == "Fn" && next == "(" {
            return !self.all.get(index + 2).is_some_and(Token::is_quoted)
                || self.text(index + 3) != ")";
        }

        let makes_one = match text {
            "random" => self.text(index + 2) == ")",
            _ => MAKERS.contains(&text),
        };
        makes_one
            && next == "("
            && self
                .top_level_names("fn")
                .all(|function| function.text != text)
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
pub(super) fn normalize_invisible_chars(code: &str) -> String {
    let mut plain = String::with_capacity(code.len());
    for (piece, part) in pieces(code) {
        let first = piece.chars().next().unwrap_or_default();
        if part.is_some() || first.is_ascii() || !is_blank(first) && !is_joiner(first) {
            plain.push_str(piece);
        } else if first.is_whitespace() {
            plain.push(' ');
        }
    }
    plain
}

/// Splits a text into its tokens, comments and spaces.
fn pieces(source: &str) -> impl Iterator<Item = (&str, Option<TextPart>)> {
    // For each open brace, whether it is that of a `${`.
    let mut braces: Vec<bool> = Vec::new();
    let mut offset = 0;
    let mut previous_part = None;
    let mut resumes_text = false;
    std::iter::from_fn(move || {
        let rest = Some(&source[offset..]).filter(|rest| !rest.is_empty())?;
        let (length, part) = if resumes_text {
            let (length, has_code) = text_part_length(rest);
            (
                length,
                Some(if has_code {
                    TextPart::Middle
                } else {
                    TextPart::Last
                }),
            )
        } else if let Some(text) = rest.strip_prefix('`') {
            let (length, has_code) = text_part_length(text);
            (1 + length, has_code.then_some(TextPart::First))
        } else if opens_docstring(rest, &source[..offset])
            && let Some(length) = rest[3..].find(&rest[..3])
        {
            (length + 6, None)
        } else {
            (token_length(rest), None)
        };

        let piece = &rest[..length];
        if part.is_none() && matches!(piece, "{" | "#{") {
            braces.push(matches!(
                previous_part,
                Some(TextPart::First | TextPart::Middle)
            ));
        }
        resumes_text = part.is_none() && piece == "}" && braces.pop() == Some(true);
        offset += length;
        previous_part = part;
        Some((piece, part))
    })
}

/// Returns the length of a text in backquotes up to its end or to the `{` of a `${`, and whether it is the latter.
fn text_part_length(text: &str) -> (usize, bool) {
    for (offset, c) in text.char_indices() {
        let opens_code = text[offset..].starts_with("${") && !text[..offset].ends_with('\\');
        if c == '`' || opens_code {
            return (offset + 1, opens_code);
        }
    }
    (text.len(), false)
}

/// Returns whether a line begins with the three quotes of Python's documentation.
fn opens_docstring(rest: &str, before: &str) -> bool {
    (rest.starts_with("\"\"\"") || rest.starts_with("'''"))
        && before
            .rsplit('\n')
            .next()
            .is_some_and(|line| line.trim().is_empty())
}

/// Returns whether a comment of Python begins here. Its `#` is a token, and the rest of its line is not.
fn is_python_comment(rest: &str) -> bool {
    let after = rest
        .strip_prefix('#')
        .map(|it| it.trim_start_matches([' ', '\t']));
    after.is_some_and(|it| !it.starts_with('{')) && raw_text_length(rest).is_none()
}

/// Returns the length in bytes of the token, comment or space at the beginning of a text that is not empty.
fn token_length(rest: &str) -> usize {
    let line_length = || rest.find('\n').unwrap_or(rest.len());
    let word_length = |text: &str| text.find(|c| !is_word_char(c)).unwrap_or(text.len());
    let first = rest.chars().next().unwrap_or_default();
    match first {
        '/' if rest.starts_with("//") => line_length(),
        '/' if rest.starts_with("/*") => comment_length(rest),
        '#' if is_python_comment(rest) => line_length(),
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
        _ if first.is_whitespace()
            || matches!(first, '(' | ')' | '[' | ']' | '{' | '}' | ',' | ';') =>
        {
            first.len_utf8()
        }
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
    let mut length = 2;
    let mut depth = 1;
    while depth > 0 && length < rest.len() {
        (length, depth) = match rest.as_bytes()[length..] {
            [b'/', b'*', ..] => (length + 2, depth + 1),
            [b'*', b'/', ..] => (length + 2, depth - 1),
            _ => (length + 1, depth),
        };
    }
    length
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
