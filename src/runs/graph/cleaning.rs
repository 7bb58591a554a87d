//! Removes what programs and web pages print around lists: brackets, bars and unusual quotes. Every
//! character keeps its place, so that errors name the right column.

use std::borrow::Cow;

use super::builder::GraphBuilder;
use super::fields::is_data;
use super::prose::{self, lines};
use super::separator::{Separator, arrow};

const BRACKETS: [(char, char); 3] = [('(', ')'), ('[', ']'), ('{', '}')];

fn opens(c: char) -> bool {
    BRACKETS.iter().any(|(open, _)| *open == c)
}

fn closes(c: char) -> bool {
    BRACKETS.iter().any(|(_, close)| *close == c)
}

/// A piece of the text, from one byte to another, and the sign that replaces it. Spaces fill the rest of its place.
type Piece = (usize, usize, &'static str);

/// Replaces pieces of the text.
fn replaced<'a>(text: Cow<'a, str>, pieces: &[Piece]) -> Cow<'a, str> {
    if pieces.is_empty() {
        return text;
    }
    let mut replaced = String::with_capacity(text.len());
    let mut at = 0;
    for &(start, end, sign) in pieces {
        replaced.push_str(&text[at..start]);
        replaced.push_str(sign);
        replaced.extend(std::iter::repeat_n(' ', end - start - sign.len()));
        at = end;
    }
    Cow::Owned(replaced + &text[at..])
}

/// Returns the cell borders of a Markdown table; `None` if it is none.
fn table(text: &str) -> Option<Vec<Piece>> {
    let is_of_rule = |c| matches!(c, '|' | '-' | ':' | ' ' | '+');
    let is_rule = |line: &str| line.contains("--") && line.chars().all(is_of_rule);
    let mut pieces = Vec::new();
    let mut has_rule = false;
    for line in lines(text) {
        let end = line.start + line.text.len();
        if is_rule(line.text) {
            has_rule = true;
            pieces.push((line.start, end, ""));
        } else if line.text.len() > 1 && line.text.starts_with('|') && line.text.ends_with('|') {
            pieces.extend([(line.start, line.start + 1, ""), (end - 1, end, "")]);
        } else {
            return None;
        }
    }
    has_rule.then_some(pieces)
}

/// Returns the brackets around every line or around the list after its name, and R's row and column
/// numbers.
fn all_brackets(text: &str) -> Option<Vec<Piece>> {
    let mut pieces = Vec::new();
    for line in lines(text) {
        let pairs = brackets(line.text)?.into_iter();
        pieces.extend(pairs.map(|(a, b, sign)| (line.start + a, line.start + b, sign)));
    }
    Some(pieces)
}

/// Returns the quotes around whole lines, which a spreadsheet writes if each line was in a single cell.
fn whole_lines(text: &str) -> Option<Vec<Piece>> {
    let mut pieces = Vec::new();
    for line in lines(text) {
        let inside = line.text.strip_prefix('"')?.strip_suffix('"')?;
        if inside.contains('"') || !inside.contains([',', ';', '\t']) {
            return None;
        }
        let end = line.start + line.text.len();
        pieces.extend([(line.start, line.start + 1, ""), (end - 1, end, "")]);
    }
    Some(pieces)
}

/// Returns other quotes around fields, to be replaced by straight ones, if there are no straight ones yet.
fn quotes(text: &str) -> Option<Vec<Piece>> {
    let is_some = |byte: u8| matches!(byte, b'\'' | b'`') || !byte.is_ascii();
    if text.contains('"') || !text.bytes().any(is_some) || !text.contains(is_quote) {
        return None;
    }
    let mut pieces = Vec::new();
    let is_edge =
        |c: Option<char>| c.is_none_or(|c| c.is_whitespace() || matches!(c, ',' | ';' | '|' | ':'));
    for line in lines(text) {
        let mut is_open = false;
        let mut before = None;
        let mut chars = line.text.char_indices().peekable();
        while let Some((at, c)) = chars.next() {
            let after = chars.peek().map(|(_, c)| *c);
            if is_quote(c) && is_edge(if is_open { after } else { before }) {
                is_open = !is_open;
                // The padding goes outside the quotes.
                let padding = if is_open { c.len_utf8() - 1 } else { 0 };
                let sign = &BEHIND_BLANKS[BEHIND_BLANKS.len() - 1 - padding..];
                let start = line.start + at;
                pieces.push((start, start + c.len_utf8(), sign));
            } else if !is_open && matches!(c, '“' | '”' | '„' | '«' | '»') {
                return None;
            }
            before = Some(c);
        }
        if is_open {
            return None;
        }
    }
    Some(pieces)
}

/// Returns the arrow before every list, to be replaced by a colon; `None` if there are single names behind all arrows.
fn arrows(text: &str) -> Option<Vec<Piece>> {
    let mut pieces = Vec::new();
    let mut has_list = false;
    for line in lines(text) {
        let (at, width) = arrow(line.text)?;
        let before = &line.text[..at];
        let after = &line.text[at + width..];
        if before.contains([',', ';', '\t', '"']) || arrow(after).is_some() {
            return None;
        }
        has_list |= after.contains([',', ';']);
        // The colon must follow the name directly.
        let name = line.start + before.trim_end().len();
        pieces.push((name, line.start + at + width, ":"));
    }
    has_list.then_some(pieces)
}

/// The commas and semicolons of other scripts.
pub(super) const COMMAS: [char; 5] = ['，', '、', '；', '،', '؛'];
/// The usual separators.
const SIGNS: [char; 5] = [',', ';', '\t', '|', '"'];

/// Returns the commas of other scripts, if there are no usual separators.
fn commas(text: &str) -> Option<Vec<Piece>> {
    if text.contains(SIGNS) || !lines(text).all(|line| line.text.contains(COMMAS)) {
        return None;
    }
    let piece = |(at, comma): (usize, &str)| (at, at + comma.len(), ",");
    Some(text.match_indices(COMMAS).map(piece).collect())
}

/// Returns a place for a comma in every wide gap if the names between them contain spaces: the text was aligned in
/// columns.
fn gaps(text: &str) -> Option<Vec<Piece>> {
    if text.contains(SIGNS) {
        return None;
    }
    let mut pieces = Vec::new();
    let mut width = None;
    let mut has_blanks = false;
    for line in lines(text) {
        let mut count = 0;
        let mut next = line.start;
        for field in line.text.split("  ") {
            let at = next;
            next += field.len() + 2;
            if field.trim().is_empty() {
                continue;
            }
            if count > 0 {
                pieces.push((at - 1, at, ","));
            }
            count += 1;
            if let Some((_, last)) = field.trim().rsplit_once(' ') {
                has_blanks = true;
                if is_data(last) {
                    return None;
                }
            }
        }
        if count < 2 || *width.get_or_insert(count) != count {
            return None;
        }
    }
    has_blanks.then_some(pieces)
}

/// A quote after as many spaces as the replaced character had more bytes.
const BEHIND_BLANKS: &str = "   \"";

fn is_quote(c: char) -> bool {
    matches!(
        c,
        '\'' | '“' | '”' | '„' | '‟' | '‘' | '’' | '‚' | '«' | '»' | '`'
    )
}

/// Finds the brackets of a line; `None` if it has none that can be removed.
fn brackets(line: &str) -> Option<Vec<Piece>> {
    let words = || line.split_whitespace();
    let is_place = |word: &str| {
        let is_of_place = |c: char| c.is_ascii_digit() || c == ',';
        let inner = word
            .strip_prefix('[')
            .and_then(|rest| rest.strip_suffix(']'));
        inner.is_some_and(|inner| inner.contains(',') && inner.chars().all(is_of_place))
    };
    let body = line.trim_end_matches([',', ';', '.', ' ']);
    let is_bracket = |c: char| opens(c) || closes(c) || c.is_whitespace();
    // Row and column numbers as R prints them.
    if words().all(|word| word.starts_with("[,") && is_place(word)) || body.chars().all(is_bracket)
    {
        return Some(vec![(0, line.len(), "")]);
    }
    let mut first = words().take(1);
    if let Some(first) = first.find(|word| word.ends_with(",]") && is_place(word)) {
        return Some(vec![(0, first.len(), "")]);
    }
    let inner = line.trim_start_matches(|c: char| opens(c) || c.is_whitespace());
    let begin = line.len() - inner.len();
    // A dictionary at the end keeps its braces.
    let is_own = |c: char| {
        let around = |&(open, close): &(char, char)| close == c && line[..begin].contains(open);
        c.is_whitespace() || begin == 0 && closes(c) || BRACKETS.iter().any(around)
    };
    let end = body.trim_end_matches(is_own).len();
    if end == body.len() {
        return None;
    }
    if begin > 0 {
        return Some(vec![(0, begin, ""), (end, line.len(), "")]);
    }
    // Brackets around the list after a name.
    let (_, rest) = line.split_once(':')?;
    let list = rest.trim_start().strip_prefix(opens)?;
    let list = line.len() - list.len();
    let mut pieces = vec![(list - 1, list, ""), (end.max(list), line.len(), "")];
    pieces.retain(|(a, b, _)| a < b);
    Some(pieces)
}

/// Returns a cleaned list, and its separator if the markup determines it.
pub(super) fn cleaned<'a>(
    text: &'a str,
    builder: &mut GraphBuilder,
) -> (Cow<'a, str>, Option<Separator>) {
    let (above, below) = prose::find(text);
    builder.note_lines(above.iter().map(|line| line.number), "a title", "titles");
    builder.note_lines(below.iter().map(|line| line.number), "a remark", "remarks");
    let around = above.iter().chain(&below);
    let around = around.map(|line| (line.start, line.start + line.text.len(), ""));
    let around: Vec<Piece> = around.collect();
    let mut cleaned = replaced(text.into(), &around);
    if let Some(borders) = table(&cleaned) {
        return (replaced(cleaned, &borders), Some(Separator::Char('|')));
    }
    for find in [all_brackets, whole_lines, quotes, arrows, commas, gaps] {
        let pieces = find(&cleaned).unwrap_or_default();
        cleaned = replaced(cleaned, &pieces);
    }
    (cleaned, None)
}
