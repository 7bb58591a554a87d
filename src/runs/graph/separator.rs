//! Finds the separator of a list from all its lines.

use std::borrow::Cow;

use super::builder::{Location, Read, Refusal, refusal};

/// The separator between fields.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Separator {
    /// Tabs, semicolons, commas or vertical bars; names may contain spaces.
    Char(char),
    /// `->`, `--`, `<->` or another of [`ARROWS`].
    Arrow,
    /// Any number of spaces.
    #[default]
    Blanks,
}

impl Separator {
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Char('\t') => "tabs",
            Self::Char(';') => "semicolons",
            Self::Char(',') => "commas",
            Self::Char('|') => "vertical bars",
            Self::Char(_) => "the separator that line 1 names",
            Self::Arrow => "arrows",
            Self::Blanks => "spaces",
        }
    }
}

/// The characters that can separate fields, in order of preference: semicolons come before commas
/// because of decimal commas, tabs before both.
pub(super) const SEPARATORS: [char; 4] = ['\t', ';', ',', '|'];
/// Arrows in all common spellings.
const ARROWS: [&str; 14] = [
    "<-->", "<->", "-->", "<--", "---", "->", "<-", "--", "<=>", "=>", "→", "←", "↔", "⟶",
];

/// Finds the first arrow of a text and its width; at the same place the longest one.
pub(super) fn arrow(text: &str) -> Option<(usize, usize)> {
    let begins = |byte: &u8| matches!(byte, b'-' | b'<' | b'=' | 0xE2);
    let mut at = 0;
    while let Some(next) = text.as_bytes()[at..].iter().position(begins) {
        at += next;
        let rest = &text[at..];
        if let Some(arrow) = ARROWS.iter().find(|arrow| rest.starts_with(**arrow)) {
            return Some((at, arrow.len()));
        }
        at += 1;
    }
    // A dash belongs to a name unless it has spaces around it.
    let mut dashes = [" - ", " – ", " — "].into_iter();
    dashes.find_map(|dash| Some((text.find(dash)?, dash.len())))
}

/// Reads `sep=;`, a line that tells Excel the separator: returns that and the beginning of the next
/// line.
pub(super) fn named(text: &str) -> Option<(Separator, usize)> {
    let line = text.split('\n').next()?;
    let bare = line.trim_matches(['"', ' ']);
    let c = bare.get(..4).filter(|b| b.eq_ignore_ascii_case("sep="));
    let c = bare[c?.len()..].chars().next()?;
    let separator = match c {
        ' ' => Separator::Blanks,
        c if c.is_alphanumeric() => return None,
        c => Separator::Char(c),
    };
    Some((separator, (line.len() + 1).min(text.len())))
}

/// Returns whether a line is empty or a comment.
pub(super) fn is_comment(line: &str) -> bool {
    line.is_empty() || line.starts_with(['#', '%']) || line.starts_with("//")
}

/// Finds the separator from all lines of a text.
pub(super) fn found(text: &str) -> Read<Separator> {
    let mut with = [0_usize; 4];
    let mut with_arrow = 0;
    let mut with_blanks = 0;
    let mut lines = 0_usize;
    // If every line has a colon, spaces after it separate names only if nothing else does.
    let mut with_colon = 0;
    let mut behind_colon = 0;
    // The first line with each separator.
    let mut first = [usize::MAX; 4];
    for (number, whole) in (1..).zip(text.split('\n')) {
        if is_comment(whole.trim()) {
            continue;
        }
        lines += 1;
        // A trailing tab follows a field too.
        let bare = bare(whole.trim_matches([' ', '\r']));
        for (at, separator) in SEPARATORS.iter().enumerate() {
            if bare.contains(*separator) {
                with[at] += 1;
                first[at] = first[at].min(number);
            }
        }
        with_arrow += usize::from(arrow(&bare).is_some());
        with_blanks += usize::from(bare.split_whitespace().nth(1).is_some());
        if let Some((_, rest)) = bare.split_once(':') {
            with_colon += usize::from(rest.is_empty() || rest.starts_with(char::is_whitespace));
            behind_colon += usize::from(rest.split_whitespace().nth(1).is_some());
        }
    }
    if with_colon == lines {
        with_blanks = behind_colon;
    }
    if lines > 0 && with_arrow == lines && with == [0; 4] {
        return Ok(Separator::Arrow);
    }
    // A vertical bar may be part of a name; it separates fields only if nothing else does.
    if with[..3] != [0; 3] || with[3] != lines {
        with[3] = 0;
    }
    // Of equally frequent ones the first.
    let at = (0..4).rev().max_by_key(|at| with[*at]).unwrap_or(0);
    if with[at] > 0 && with[at] * 2 >= with_blanks {
        return Ok(Separator::Char(SEPARATORS[at]));
    }
    // Most lines are separated by spaces: then tabs count as spaces.
    match (1..3).find(|at| with[*at] > 0) {
        None => Ok(Separator::Blanks),
        Some(at) => {
            let here = Separator::Char(SEPARATORS[at]);
            Err(mixed(first[at], here, Separator::Blanks))
        }
    }
}

pub(super) fn mixed(line: usize, here: Separator, elsewhere: Separator) -> Refusal {
    let here = here.name();
    let elsewhere = elsewhere.name();
    let what = format!("there are {here} here, and {elsewhere} between the names elsewhere");
    let why = format!("{what}; use the same separator in all lines");
    refusal(Location::Line(line), why)
}

/// Returns a line without quoted text, text in braces and a trailing comment.
pub(super) fn bare(line: &str) -> Cow<'_, str> {
    let line = remark(line).map_or(line, |at| &line[..at]);
    if !line.contains(['"', '{']) {
        return line.into();
    }
    let mut bare = String::new();
    let mut before = ' ';
    let mut until = None;
    let mut chars = line.chars().peekable();
    while let Some(c) = chars.next() {
        match until {
            // Two quotes stand for one.
            Some('"') if c == '"' && chars.next_if_eq(&'"').is_some() => {}
            Some(end) if c == end => until = None,
            Some(_) => {}
            None if c == '"' && (before.is_whitespace() || SEPARATORS.contains(&before)) => {
                until = Some('"');
                // Marks the place of the quoted text.
                bare.push('_');
            }
            None if c == '{' => until = Some('}'),
            None => bare.push(c),
        }
        before = c;
    }
    bare.into()
}

/// Returns the beginning of a trailing comment: a `#` with spaces on both sides, outside quotes.
pub(super) fn remark(line: &str) -> Option<usize> {
    let bytes = line.as_bytes();
    let mut is_quoted = false;
    let is_blank = |at: usize| bytes.get(at).is_none_or(u8::is_ascii_whitespace);
    for (at, byte) in bytes.iter().enumerate() {
        match byte {
            b'"' => is_quoted = !is_quoted,
            b'#' if !is_quoted && at > 0 && is_blank(at - 1) && is_blank(at + 1) => {
                return Some(at - 1);
            }
            _ => {}
        }
    }
    None
}
