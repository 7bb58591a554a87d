//! Matches the pattern of a row with the tokens of a script.

use std::ops::Range;

use super::conditions;
use super::structure::begins_line;
use super::table::{self, Row};
use crate::protocol::script::tokens::{Token, Tokens};

/// The most tokens by which an idiom may begin before the mistake.
const TOKENS_BEFORE_MISTAKE_MAX: usize = 60;
/// The most parts of a piece of the script that a placeholder matches. Anything in brackets is one part.
const PARTS_MAX: usize = 40;
/// The signs and words that bind less tightly than `||`.
const LOOSE_TOKENS: [&str; 12] = [
    "=", "+=", "-=", "=>", "|", "?", ":", "if", "else", "lambda", "return", "{",
];

/// Returns whether an element of a pattern is a placeholder, or has that text among its alternatives.
fn may_match(element: &str, text: &str) -> bool {
    element.starts_with('$') || element.split('¦').any(|it| it == text)
}

/// A place at which the pattern of a row matches.
pub(super) struct Match<'a> {
    pub(super) tokens: &'a Tokens<'a>,
    pub(super) row: &'static Row,
    pub(super) start: usize,
    /// The index after its last token.
    pub(super) end: usize,
    /// The elements of the pattern, each with its tokens.
    pub(super) captures: Vec<(&'static str, Range<usize>)>,
    /// The index of the token at which Rhai has found a mistake.
    mistake_index: Option<usize>,
}

impl<'a> Match<'a> {
    /// Matches a row from one token on, and beyond the mistake if there is one.
    pub(super) fn at(
        tokens: &'a Tokens<'a>,
        row: &'static Row,
        start: usize,
        mistake_index: Option<usize>,
    ) -> Option<Self> {
        // Most attempts end here, before any condition is tested.
        if row.begins_with_word && !row.words[0].contains(&tokens.text(start)) {
            return None;
        }

        let mut found = Self {
            tokens,
            row,
            start,
            end: start,
            captures: Vec::new(),
            mistake_index,
        };
        found.end = found.match_from(&row.pattern, start)?;
        Some(found)
    }

    /// Returns the match of the first row in these sections that includes a mistake.
    pub(super) fn around(
        tokens: &'a Tokens<'a>,
        mistake_index: usize,
        sections: &[&str],
    ) -> Option<Self> {
        tokens.all.get(mistake_index)?;
        let starts = mistake_index.saturating_sub(TOKENS_BEFORE_MISTAKE_MAX)..=mistake_index;
        let mut rows = sections.iter().flat_map(|section| table::section(section));
        rows.find_map(|row| {
            starts
                .clone()
                .find_map(|start| Self::at(tokens, row, start, Some(mistake_index)))
        })
    }

    /// Returns the tokens that a placeholder has matched.
    pub(super) fn capture(&self, placeholder: &str) -> Option<Range<usize>> {
        let (_, range) = self
            .captures
            .iter()
            .find(|(element, _)| *element == placeholder)?;
        Some(range.clone())
    }

    pub(super) fn captured_text(&self, placeholder: &str) -> Option<&'a str> {
        Some(self.tokens.source_text(self.capture(placeholder)?))
    }

    /// Matches the rest of a pattern from the token with `index` on, with backtracking. Returns the index after the match.
    fn match_from(&mut self, pattern: &[&'static str], index: usize) -> Option<usize> {
        let Some((&element, rest)) = pattern.split_first() else {
            return (Some(index) > self.mistake_index).then_some(index);
        };
        for end in self.possible_ends(element, index) {
            let has_mistake = self
                .mistake_index
                .is_some_and(|mistake| (index..end).contains(&mistake));
            let must_exclude_mistake = matches!(
                element,
                "$v" | "$w" | "$x" | "$y" | "$z" | "$r" | "$h" | "$j"
            );
            // A missing brace is noticed at the first token of the statement.
            let is_in_body = element == "$d" && self.mistake_index != Some(index);
            let differs = self
                .captured_text(element)
                .is_some_and(|earlier| earlier != self.tokens.source_text(index..end));
            if has_mistake && (must_exclude_mistake || is_in_body)
                || differs && element.starts_with('$')
            {
                continue;
            }

            self.captures.push((element, index..end));
            if let Some(match_end) = self.match_from(rest, end) {
                return Some(match_end);
            }
            self.captures.pop();
        }
        None
    }

    /// Returns the indices at which one element of a pattern can end, the likeliest first. The table explains the placeholders.
    fn possible_ends(&self, element: &str, index: usize) -> Vec<usize> {
        let tokens = self.tokens;
        if let Some(condition) = table::condition(element) {
            return Vec::from_iter(
                conditions::holds(condition, tokens, self.start, index).then_some(index),
            );
        }
        let Some(token) = tokens.all.get(index) else {
            return Vec::new();
        };
        if !may_match(element, token.text) || element != "$d" && !self.can_include(token, index) {
            return Vec::new();
        }

        let one_token_if = |is_match: bool| Vec::from_iter(is_match.then_some(index + 1));
        match element {
            "$a" | "$b" | "$c" => one_token_if(token.is_name()),
            "$n" => one_token_if(token.is_number()),
            "$i" => one_token_if(
                token.is_number() || token.is_name() && !token.text.contains(char::is_lowercase),
            ),
            "$s" => one_token_if(token.is_quoted()),
            "$q" => one_token_if(token.is_quoted() && token.text.starts_with('\'')),
            "$1" | "$2" => one_token_if(matches!(token.text, "<" | "<=" | ">" | ">=")),
            "$m" => Vec::from_iter(
                tokens
                    .index_after_group(index)
                    .filter(|_| matches!(token.text, "{" | "#{")),
            ),
            "$u" | "$v" | "$w" => self.value_ends(index),
            "$g" | "$3" | "$4" => Vec::from_iter(self.calculation_end(index)),
            "$e" | "$x" | "$y" | "$z" | "$d" => self.expression_ends(index, &["for"]),
            "$h" | "$j" => self.expression_ends(index, &LOOSE_TOKENS),
            "$r" | "$p" => self.part_ends(index).collect(),
            "$k" | "$l" => Vec::from_iter(
                self.part_ends(index)
                    .last()
                    .filter(|end| self.is_list(element, index..*end)),
            ),
            _ => one_token_if(true),
        }
    }

    /// Returns whether a token can belong to the match. That begins at a field only with `$t`, and crosses lines only at a bracket or a
    /// comma.
    fn can_include(&self, token: &Token<'_>, index: usize) -> bool {
        let previous = self.tokens.text_before(index);
        if index == self.start {
            return !(token.is_name() && matches!(previous, "." | "?."))
                || self.row.pattern[0] == "$t";
        }
        !begins_line(self.tokens, index)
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

    /// Returns the end of values with `+`, `-`, `*`, `/` or `%` between them.
    fn calculation_end(&self, index: usize) -> Option<usize> {
        let tokens = self.tokens;
        let value_end = |start: usize| {
            tokens
                .chain_ends(start + usize::from(tokens.text(start) == "-"))
                .pop()
        };
        let next_end = |end: &usize| {
            matches!(tokens.text(*end), "+" | "-" | "*" | "/" | "%").then(|| value_end(end + 1))?
        };
        std::iter::successors(value_end(index), next_end).last()
    }

    /// Returns the possible ends of any run of tokens, from the empty one up to the closing bracket or the end of the statement.
    fn part_ends(&self, index: usize) -> impl Iterator<Item = usize> {
        let ends = std::iter::successors(Some(index), |&end| {
            let token = self.tokens.all.get(end)?;
            self.tokens
                .index_after_group(end)
                .filter(|_| !token.is_closing_bracket() && token.text != ";")
        });
        ends.take(PARTS_MAX)
    }

    /// Returns the possible ends of an expression, the shortest first. It ends at one of the `stops`, a comma, a comment or with its line.
    fn expression_ends(&self, index: usize, stops: &[&str]) -> Vec<usize> {
        let is_inside = |start: &usize| {
            let text = self.tokens.text(*start);
            !matches!(text, "," | "#")
                && !stops.contains(&text)
                && (*start == index || !begins_line(self.tokens, *start))
        };
        // Each part ends where the next begins.
        let part_count = self.part_ends(index).take_while(is_inside).count();
        self.part_ends(index).skip(1).take(part_count).collect()
    }

    /// Returns whether some tokens are several arguments, for `$l`, or fields of which one is only a name, for `$k`.
    fn is_list(&self, placeholder: &str, range: Range<usize>) -> bool {
        let items = self.items(range);
        if placeholder == "$l" {
            return items.len() > 1;
        }
        items
            .iter()
            .any(|item| item.len() == 1 && self.tokens.all[item.start].is_name())
    }

    /// Splits some tokens at their commas.
    pub(super) fn items(&self, range: Range<usize>) -> Vec<Range<usize>> {
        let mut items = Vec::new();
        let mut start = range.start;
        for end in self
            .part_ends(start)
            .filter(|end| *end == range.end || self.tokens.text(*end) == ",")
        {
            items.extend((start < end).then_some(start..end));
            start = end + 1;
        }
        items
    }
}
