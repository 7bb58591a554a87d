//! The Rhai that was meant by code in the style of JavaScript or Python. `habits.txt` is the table, and describes its patterns.
//!
//! It is consulted only after Rhai has found a mistake, and only at its place, so a script may use these words as names.

use std::ops::Range;

use super::tokens::{Token, Tokens};
use crate::message::Place;

const TABLE: &str = include_str!("habits.txt");
/// How many tokens a habit may reach to either side of the mistake.
const REACH: usize = 60;
/// The most characters of a piece of the script that is repeated in a sentence.
const PIECE_CHARS: usize = 70;

/// Returns the place and the sentence of the first habit in these sections that explains a mistake at a token.
pub(super) fn explain(
    tokens: &Tokens<'_>,
    mistake: usize,
    sections: &[&str],
) -> Option<(Place, String)> {
    tokens.all.get(mistake)?;
    let mut all = sections.iter().flat_map(|section| rows(section));
    all.find_map(|row| {
        let (row, remark) = row.split_once(" ## ").unwrap_or((row, ""));
        let (pattern, meant) = row.split_once(" ==> ").unwrap_or((row, ""));
        let pattern = Tokens::of(pattern).all;
        (mistake.saturating_sub(REACH)..=mistake).find_map(|start| {
            let mut found = Match {
                tokens,
                mistake,
                start,
                parts: Vec::new(),
            };
            let end = found.read(&pattern, start)?;
            Some(found.sentence(end, meant.trim(), remark))
        })
    })
}

/// Returns the rows of a section.
fn rows(section: &str) -> impl Iterator<Item = &'static str> {
    let is_other = move |line: &&str| line.strip_prefix("@ ") != Some(section);
    let lines = TABLE.lines().skip_while(is_other).skip(1);
    let lines = lines.take_while(|line| !line.starts_with("@ "));
    lines.filter(|line| !line.is_empty())
}

/// An attempt to match a pattern.
struct Match<'a> {
    tokens: &'a Tokens<'a>,
    mistake: usize,
    start: usize,
    /// The placeholders so far, and their tokens.
    parts: Vec<(&'static str, Range<usize>)>,
}

impl Match<'_> {
    /// Matches the rest of a pattern from a token on. Returns the index after its end.
    fn read(&mut self, pattern: &[Token<'static>], at: usize) -> Option<usize> {
        let Some((first, rest)) = pattern.split_first() else {
            return (at > self.mistake).then_some(at);
        };
        let mut ends = self.possible_ends(first.text, at).into_iter();
        ends.find_map(|end| {
            let hides = matches!(first.text, "$v" | "$w" | "$x" | "$y" | "$z" | "$r");
            if hides && (at..end).contains(&self.mistake) {
                return None;
            }
            self.parts.push((first.text, at..end));
            let whole = self.read(rest, end);
            if whole.is_none() {
                self.parts.pop();
            }
            whole
        })
    }

    /// Returns whether a token is the first of its line.
    fn begins_line(&self, at: usize) -> bool {
        let line = |at: usize| self.tokens.all.get(at).map(|token| token.place.line);
        line(at) != line(at.wrapping_sub(1))
    }

    /// Returns the indices at which one element of a pattern can end, the likeliest first.
    fn possible_ends(&self, element: &str, at: usize) -> Vec<usize> {
        let tokens = self.tokens;
        let only = |is: bool, end: usize| Vec::from_iter(is.then_some(end));
        if element == "$$" {
            return only(self.begins_line(at), at);
        }
        let Some(token) = tokens.all.get(at) else {
            return Vec::new();
        };
        let goes_on = matches!(tokens.before(at), "(" | "[" | "{" | "#{" | ",") || token.closes();
        let is_broken = if at == self.start {
            token.is_name() && matches!(tokens.before(at), "." | "?.")
        } else {
            self.begins_line(at) && !goes_on
        };
        match element {
            _ if is_broken => Vec::new(),
            "$a" | "$b" => only(token.is_name(), at + 1),
            "$n" => only(token.is_number(), at + 1),
            "$f" => only(token.is_number() && token.text.contains('.'), at + 1),
            "$s" => only(token.is_text(), at + 1),
            "$q" => only(token.is_text() && token.text.starts_with('\''), at + 1),
            "$u" | "$v" | "$w" => {
                let is_call = token.opens() && at > 0 && {
                    let before = tokens.all[at - 1];
                    before.is_name() || before.closes()
                };
                let ends = tokens.chain(at).into_iter().rev();
                ends.filter(|_| !is_call || at != self.start).collect()
            }
            "$e" | "$x" | "$y" | "$z" | "$r" | "$p" => {
                let is_list = matches!(element, "$r" | "$p");
                let next = |end: &usize| {
                    let token = tokens.all.get(*end)?;
                    let is_over =
                        token.closes() || token.text == ";" || *end > self.mistake + REACH;
                    let is_other = token.text == "," || *end > at && self.begins_line(*end);
                    let is_part = !is_over && (is_list || !is_other);
                    tokens.after(*end).filter(|_| is_part)
                };
                let ends = std::iter::successors(Some(at), next);
                ends.skip(usize::from(!is_list)).collect()
            }
            "$_" => {
                let is_end = token.closes() || matches!(token.text, ";" | ",");
                only(is_end, at)
            }
            word => only(token.text == word, at + 1),
        }
    }

    /// Returns the place of the match, and what to write in its place.
    fn sentence(&self, end: usize, meant: &str, remark: &str) -> (Place, String) {
        let place = self.tokens.all[self.start].place;
        let [mut meant, mut remark] = [meant, remark].map(str::to_owned);
        // A mark that no script contains keeps the pieces from being taken for placeholders.
        for text in [&mut meant, &mut remark] {
            *text = text.replace('$', "\0");
            for (name, range) in &self.parts {
                let Some(name) = name.strip_prefix('$') else {
                    continue;
                };
                let piece = self.tokens.written(range.clone());
                let inner = piece
                    .get(1..piece.len().saturating_sub(1))
                    .unwrap_or_default();
                let piece = match name {
                    "q" => format!("\"{}\"", inner.replace("\\'", "'").replace('"', "\\\"")),
                    "s" if text.contains("`\0s`") => inner.replace('{', "${"),
                    _ if piece.contains('\n') || piece.chars().count() > PIECE_CHARS => "…".into(),
                    _ => piece.to_owned(),
                };
                *text = text.replace(&format!("\0{name}"), &piece);
            }
            *text = text.replace('\0', "$");
        }
        if meant.is_empty() {
            return (place, remark);
        }
        let mut typed = self.tokens.written(self.start..end).to_owned();
        if typed.contains('\n') {
            typed = typed.split_whitespace().collect::<Vec<_>>().join(" ");
        }
        if let Some((cut, _)) = typed.char_indices().nth(PIECE_CHARS + 20) {
            typed.replace_range(cut.., "…");
        }
        let sentence = format!("write {meant} instead of {typed}");
        if remark.is_empty() {
            (place, sentence)
        } else {
            (place, format!("{remark}: {sentence}"))
        }
    }
}

#[cfg(test)]
mod tests;
