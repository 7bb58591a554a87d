//! The words and signs of a script's text, which need not be valid Rhai.

use std::ops::Range;

use crate::base::text::{is_blank, is_joiner};
use crate::message::Place;

/// The signs of several characters, in Rhai, JavaScript and Python; longer ones first.
const SIGNS: [&str; 25] = [
    "===", "!==", "...", "..=", "??=", "||=", "#{", "==", "!=", "<=", ">=", "=>", "->", "&&", "||",
    "??", "?.", "++", "--", "+=", "-=", "*=", "/=", "**", "..",
];
/// The words that are no values.
const KEYWORDS: [&str; 16] = [
    "if", "else", "for", "in", "while", "loop", "do", "let", "const", "fn", "return", "break",
    "continue", "switch", "try", "throw",
];

/// A word, a number, a text in quotes or a sign.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Token<'a> {
    pub(crate) text: &'a str,
    /// Its offset in bytes.
    pub(crate) at: usize,
    pub(crate) place: Place,
    /// The number of brackets around it.
    pub(crate) depth: usize,
}

impl Token<'_> {
    /// Returns whether it can name a variable, a field or a function.
    pub(crate) fn is_name(&self) -> bool {
        self.text.starts_with(is_of_word) && !self.is_number() && !KEYWORDS.contains(&self.text)
    }

    pub(crate) fn is_number(&self) -> bool {
        self.text.starts_with(|c: char| c.is_ascii_digit())
    }

    pub(crate) fn is_text(&self) -> bool {
        self.text.len() > 1 && self.text.starts_with(['"', '\'', '`'])
    }

    pub(crate) fn is_dot(&self) -> bool {
        matches!(self.text, "." | "?.")
    }

    pub(crate) fn opens(&self) -> bool {
        matches!(self.text, "(" | "[" | "{" | "#{")
    }

    pub(crate) fn closes(&self) -> bool {
        matches!(self.text, ")" | "]" | "}")
    }
}

fn is_of_word(c: char) -> bool {
    c.is_alphanumeric() || matches!(c, '_' | '$')
}

/// A text as tokens, without its comments.
#[derive(Debug)]
pub(crate) struct Tokens<'a> {
    source: &'a str,
    pub(crate) all: Vec<Token<'a>>,
}

impl<'a> Tokens<'a> {
    pub(crate) fn of(source: &'a str) -> Self {
        let mut all = Vec::new();
        let (mut at, mut depth, mut place) = (0, 0_usize, Place { line: 1, column: 1 });
        while at < source.len() {
            let text = &source[at..at + length(&source[at..])];
            let mut token = Token {
                text,
                at,
                place,
                depth,
            };
            depth = (depth + usize::from(token.opens())).saturating_sub(token.closes().into());
            token.depth = token.depth.min(depth);
            let is_comment = text.starts_with("//") || text.starts_with("/*");
            if !is_comment && !text.starts_with(char::is_whitespace) {
                all.push(token);
            }
            for c in text.chars() {
                place.line += usize::from(c == '\n');
                place.column = if c == '\n' { 1 } else { place.column + 1 };
            }
            at += text.len();
        }
        Self { source, all }
    }

    /// Returns the bytes of all tokens.
    pub(crate) fn bytes(&self) -> usize {
        self.all.iter().map(|token| token.text.len()).sum()
    }

    /// Returns the text of a token; nothing beyond either end.
    pub(crate) fn text(&self, index: usize) -> &'a str {
        self.all.get(index).map_or("", |token| token.text)
    }

    /// Returns the text of the token before that one.
    pub(crate) fn before(&self, index: usize) -> &'a str {
        self.text(index.wrapping_sub(1))
    }

    /// Returns some tokens as they are written.
    pub(crate) fn written(&self, range: Range<usize>) -> &'a str {
        match self.all.get(range) {
            Some([first, .., last]) => &self.source[first.at..last.at + last.text.len()],
            Some([only]) => only.text,
            _ => "",
        }
    }

    /// Returns the index of the last token that begins at a place or before it.
    pub(crate) fn at(&self, place: Place) -> usize {
        let is_reached = |token: &Token<'_>| {
            (token.place.line, token.place.column) <= (place.line, place.column)
        };
        self.all.partition_point(is_reached).saturating_sub(1)
    }

    /// Returns the indices at which these texts follow each other.
    pub(crate) fn find<'b>(&'b self, texts: &'b [&str]) -> impl Iterator<Item = usize> + 'b {
        let is_there = |start: &usize| {
            let mut texts = texts.iter().zip(*start..);
            texts.all(|(text, index)| self.text(index) == *text)
        };
        (0..self.all.len()).filter(is_there)
    }

    /// Returns the names that follow a word outside all brackets.
    pub(crate) fn declared(&self, word: &'static str) -> impl Iterator<Item = &Token<'a>> {
        let pairs = self.all.windows(2);
        let pairs = pairs.filter(move |pair| pair[0].text == word && pair[0].depth == 0);
        pairs.map(|pair| &pair[1]).filter(|name| name.is_name())
    }

    /// Returns the index after a token, or after the bracket that closes it.
    pub(crate) fn after(&self, index: usize) -> Option<usize> {
        let token = self.all.get(index)?;
        if !token.opens() {
            return Some(index + 1);
        }
        let mut later = self.all[index + 1..].iter();
        Some(index + 2 + later.position(|other| other.depth == token.depth)?)
    }

    /// Returns the index after each part of a value like `a.b[1].f()`.
    pub(crate) fn chain(&self, start: usize) -> Vec<usize> {
        let is_value = |token: &Token<'_>| {
            token.is_name()
                || token.is_number()
                || token.is_text()
                || token.opens() && token.text != "{"
        };
        let is_start = self.all.get(start).is_some_and(is_value);
        let first = self.after(start).filter(|_| is_start);
        let next = |end: &usize| match self.text(*end) {
            "." | "?." => Some(end + 2).filter(|end| *end <= self.all.len()),
            "(" | "[" => self.after(*end),
            _ => None,
        };
        std::iter::successors(first, next).collect()
    }
}

/// Returns code with ordinary spaces for all others, and without invisible characters. Comments and texts in quotes stay as they are.
pub(super) fn with_plain_spaces(mut code: &str) -> String {
    let mut plain = String::with_capacity(code.len());
    while let Some(first) = code.chars().next() {
        let (piece, rest) = code.split_at(length(code));
        if first.is_ascii() || !is_blank(first) && !is_joiner(first) {
            plain.push_str(piece);
        } else if first.is_whitespace() {
            plain.push(' ');
        }
        code = rest;
    }
    plain
}

/// Returns the bytes of the first token, comment or space of a text that is not empty.
fn length(rest: &str) -> usize {
    let line = || rest.find('\n').unwrap_or(rest.len());
    let word = |text: &str| text.find(|c| !is_of_word(c)).unwrap_or(text.len());
    let first = rest.chars().next().unwrap_or_default();
    match first {
        '/' if rest.starts_with("//") => line(),
        '/' if rest.starts_with("/*") => rest[2..].find("*/").map_or(rest.len(), |at| at + 4),
        '`' => rest[1..].find('`').map_or(rest.len(), |at| at + 2),
        '"' | '\'' => {
            let mut is_escaped = false;
            let end = rest[1..line()].find(|c| {
                let ends = !is_escaped && c == first;
                is_escaped = !is_escaped && c == '\\';
                ends
            });
            end.map_or(1, |at| at + 2)
        }
        '0'..='9' => {
            let whole = word(rest);
            let fraction = rest[whole..].strip_prefix('.');
            let fraction =
                fraction.filter(|digits| digits.starts_with(|c: char| c.is_ascii_digit()));
            whole + fraction.map_or(0, |digits| 1 + word(digits))
        }
        _ if is_of_word(first) => word(rest),
        _ if first.is_whitespace() => first.len_utf8(),
        _ => {
            let sign = SIGNS.iter().find(|sign| rest.starts_with(**sign));
            sign.map_or(first.len_utf8(), |sign| sign.len())
        }
    }
}
