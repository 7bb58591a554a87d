//! Recognises idioms of JavaScript and Python, and says how to write them in Rhai. `foreign_idioms.txt` is the table, and describes its
//! patterns.
//!
//! It is consulted only after Rhai has found a mistake, and only at its place, so a script may use these words as names.

use std::ops::Range;

use super::Mistake;
use super::tokens::{Token, Tokens};

const IDIOM_TABLE: &str = include_str!("foreign_idioms.txt");
/// The most tokens that an idiom may extend to either side of the mistake.
const TOKENS_AROUND_MISTAKE_MAX: usize = 60;
/// The most characters of a piece of the script that is repeated in a sentence.
const CAPTURE_CHARS_MAX: usize = 70;
/// The most characters of the whole idiom that are repeated.
const IDIOM_CHARS_MAX: usize = 90;

/// Returns the advice for the first idiom in these sections of the table that matches around the token with `mistake_index`.
pub(super) fn explain(
    tokens: &Tokens<'_>,
    mistake_index: usize,
    sections: &[&str],
) -> Option<Mistake> {
    tokens.all.get(mistake_index)?;
    let mut rows = sections.iter().flat_map(|section| section_rows(section));
    rows.find_map(|row| {
        let (row, remark) = row.split_once(" ## ").unwrap_or((row, ""));
        let (pattern, replacement) = row.split_once(" ==> ").unwrap_or((row, ""));
        let pattern = Tokens::new(pattern).all;
        (mistake_index.saturating_sub(TOKENS_AROUND_MISTAKE_MAX)..=mistake_index).find_map(
            |start| {
                let mut matcher = Matcher {
                    tokens,
                    mistake_index,
                    start,
                    captures: Vec::new(),
                };
                let end = matcher.match_from(&pattern, start)?;
                let advice = matcher.advice(end, replacement.trim(), remark);
                Some(Mistake::new(tokens.all[start].place, &advice))
            },
        )
    })
}

/// Returns the rows of a section.
fn section_rows(section: &str) -> impl Iterator<Item = &'static str> {
    let is_not_heading = move |line: &&str| line.strip_prefix("@ ") != Some(section);
    let lines = IDIOM_TABLE.lines().skip_while(is_not_heading).skip(1);
    let lines = lines.take_while(|line| !line.starts_with("@ "));
    lines.filter(|line| !line.is_empty())
}

/// An attempt to match a pattern from one token on.
struct Matcher<'a> {
    tokens: &'a Tokens<'a>,
    /// The index of the token at which Rhai has found the mistake.
    mistake_index: usize,
    /// The index of the first token of the match.
    start: usize,
    /// The elements of the pattern that have matched so far, each with its tokens.
    captures: Vec<(&'static str, Range<usize>)>,
}

impl Matcher<'_> {
    /// Matches the rest of a pattern from the token with `index` on, with backtracking. Returns the index after the match, which has to be
    /// beyond the mistake.
    fn match_from(&mut self, pattern: &[Token<'static>], index: usize) -> Option<usize> {
        let Some((element, rest)) = pattern.split_first() else {
            return (index > self.mistake_index).then_some(index);
        };
        let mut ends = self.possible_ends(element.text, index).into_iter();
        ends.find_map(|end| {
            let must_exclude_mistake =
                matches!(element.text, "$v" | "$w" | "$x" | "$y" | "$z" | "$r");
            if must_exclude_mistake && (index..end).contains(&self.mistake_index) {
                return None;
            }
            self.captures.push((element.text, index..end));
            let match_end = self.match_from(rest, end);
            if match_end.is_none() {
                self.captures.pop();
            }
            match_end
        })
    }

    /// Returns whether a token is the first of its line.
    fn begins_line(&self, index: usize) -> bool {
        let line_of = |index: usize| self.tokens.all.get(index).map(|token| token.place.line);
        line_of(index) != line_of(index.wrapping_sub(1))
    }

    /// Returns the indices at which one element of a pattern can end, the likeliest first. The table explains the placeholders.
    fn possible_ends(&self, element: &str, index: usize) -> Vec<usize> {
        if element == "$$" {
            return Vec::from_iter(self.begins_line(index).then_some(index));
        }
        let Some(token) = self
            .tokens
            .all
            .get(index)
            .filter(|token| self.can_include(token, index))
        else {
            return Vec::new();
        };
        let one_token_if = |is_match: bool| Vec::from_iter(is_match.then_some(index + 1));
        match element {
            "$a" | "$b" => one_token_if(token.is_name()),
            "$n" => one_token_if(token.is_number()),
            "$f" => one_token_if(token.is_number() && token.text.contains('.')),
            "$s" => one_token_if(token.is_quoted()),
            "$q" => one_token_if(token.is_quoted() && token.text.starts_with('\'')),
            "$u" | "$v" | "$w" => self.value_ends(index),
            "$e" | "$x" | "$y" | "$z" => self.expression_ends(index),
            "$r" | "$p" => self.token_run_ends(index).collect(),
            "$_" => {
                let ends_expression = token.is_closing_bracket() || matches!(token.text, ";" | ",");
                Vec::from_iter(ends_expression.then_some(index))
            }
            literal => one_token_if(token.text == literal),
        }
    }

    /// Returns whether a token can belong to the match. That does not begin at a field, and crosses lines only at a bracket or a comma.
    fn can_include(&self, token: &Token<'_>, index: usize) -> bool {
        let previous = self.tokens.text_before(index);
        if index == self.start {
            return !(token.is_name() && matches!(previous, "." | "?."));
        }
        !self.begins_line(index)
            || matches!(previous, "(" | "[" | "{" | "#{" | ",")
            || token.is_closing_bracket()
    }

    /// Returns the possible ends of a value like `a.b[1]`, the longest first. A match does not begin at the brackets of a call.
    fn value_ends(&self, index: usize) -> Vec<usize> {
        let previous = self.tokens.all[..index].last();
        let opens_call = self.tokens.all[index].is_opening_bracket()
            && previous.is_some_and(|previous| previous.is_name() || previous.is_closing_bracket());
        if opens_call && index == self.start {
            return Vec::new();
        }
        self.tokens.chain_ends(index).into_iter().rev().collect()
    }

    /// Returns the possible ends of any run of tokens, from the empty one up to the closing bracket or the end of the statement.
    fn token_run_ends(&self, index: usize) -> impl Iterator<Item = usize> {
        std::iter::successors(Some(index), |&end| {
            let token = self.tokens.all.get(end)?;
            let is_at_end = token.is_closing_bracket()
                || token.text == ";"
                || end > self.mistake_index + TOKENS_AROUND_MISTAKE_MAX;
            self.tokens.index_after_group(end).filter(|_| !is_at_end)
        })
    }

    /// Returns the possible ends of an expression, the shortest first. It ends at a comma or with its line at the latest.
    fn expression_ends(&self, index: usize) -> Vec<usize> {
        let is_inside = |end: &usize| {
            self.tokens.text(*end) != "," && (*end == index || !self.begins_line(*end))
        };
        // Each part ends where the next begins.
        let starts_of_parts = self.token_run_ends(index).take_while(is_inside);
        starts_of_parts
            .zip(self.token_run_ends(index).skip(1))
            .map(|(_, end)| end)
            .collect()
    }

    /// Returns the advice for a match that ends before the token `end`, from the templates in its row. Either may be empty.
    fn advice(&self, end: usize, replacement: &str, remark: &str) -> String {
        let (replacement, remark) = (self.fill_template(replacement), self.fill_template(remark));
        if replacement.is_empty() {
            return remark;
        }
        let mut written_code = self.tokens.source_text(self.start..end).to_owned();
        if written_code.contains('\n') {
            written_code = written_code
                .split_whitespace()
                .collect::<Vec<_>>()
                .join(" ");
        }
        if let Some((offset, _)) = written_code.char_indices().nth(IDIOM_CHARS_MAX) {
            written_code.replace_range(offset.., "…");
        }
        let sentence = format!("write {replacement} instead of {written_code}");
        if remark.is_empty() {
            sentence
        } else {
            format!("{remark}: {sentence}")
        }
    }

    /// Replaces the placeholders in a template by the pieces of the script that they have matched.
    fn fill_template(&self, template: &str) -> String {
        // A character that no script contains keeps the pieces from being taken for placeholders.
        let mut text = template.replace('$', "\0");
        for (element, range) in &self.captures {
            let Some(name) = element.strip_prefix('$') else {
                continue;
            };
            let captured_text = self.tokens.source_text(range.clone());
            let unquoted = captured_text
                .get(1..captured_text.len().saturating_sub(1))
                .unwrap_or_default();
            let captured_text = match name {
                "q" => format!("\"{}\"", unquoted.replace("\\'", "'").replace('"', "\\\"")),
                // Python's f"{x}" becomes `${x}`.
                "s" if text.contains("`\0s`") => unquoted.replace('{', "${"),
                _ if captured_text.contains('\n')
                    || captured_text.chars().count() > CAPTURE_CHARS_MAX =>
                {
                    "…".into()
                }
                _ => captured_text.to_owned(),
            };
            text = text.replace(&format!("\0{name}"), &captured_text);
        }
        text.replace('\0', "$")
    }
}

#[cfg(test)]
mod tests;
