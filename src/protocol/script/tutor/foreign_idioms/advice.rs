//! What the editor shows with a mistake: which of its words are code, and the changes that mend all places of its kind.
//!
//! A [`Mistake`] is only a place and a sentence, in the API and in a run's log. So its row is found again, as the one that gives the same
//! mistake.

use std::ops::Range;

use super::conditions::{begins_line, line_start};
use super::matcher::Match;
use super::replacement::Purpose;
use super::table::{ROWS, Row};
use crate::protocol::script::tutor::lost_changes::{declares, is_field, sets_field};
use crate::protocol::script::tokens::Tokens;
use crate::protocol::script::language::SOURCE_BYTES_MAX;
use crate::protocol::script::mistake::Mistake;

/// The most places that are examined for one *Apply*.
const PLACES_MAX: usize = 200;
/// The end of a replacement that takes in the indented lines after the idiom.
const INDENTED_BLOCK: &str = " … }";

/// A mistake as the editor shows it.
pub(crate) struct Advice {
    /// Its sentence: prose and code in turn, prose first.
    pub(crate) parts: Vec<String>,
    /// One change for each place, or none if there is no safe replacement. Each applies to the result of those before it.
    pub(crate) changes: Vec<Change>,
}

/// A replacement in the text of a script.
pub(crate) struct Change {
    /// As JavaScript counts.
    pub(crate) utf16_offset: usize,
    pub(crate) old: String,
    pub(crate) new: String,
}

impl Mistake {
    /// Returns how the editor shows it in the script with that text, if it is about an idiom.
    pub(crate) fn advice(&self, source: &str) -> Option<Advice> {
        let tokens = (source.len() <= SOURCE_BYTES_MAX).then(|| Tokens::new(source))?;
        let found = self.idiom(&tokens)?;
        let changes = if found.is_safe() {
            change_all(&found, source)
        } else {
            Vec::new()
        };
        Some(Advice {
            parts: found.sentence_parts(),
            changes,
        })
    }

    /// Returns the idiom that it is about.
    pub(super) fn idiom<'a>(&self, tokens: &'a Tokens<'a>) -> Option<Match<'a>> {
        let start = tokens.index_at(self.place);
        let mut matches = ROWS
            .iter()
            .filter_map(|row| Match::at(tokens, row, start, None));
        matches.find(|found| found.mistake().sentence == self.sentence)
    }
}

/// Returns the changes for an idiom and the others of its kind. They go backwards, so that inner idioms come before outer ones.
fn change_all(first: &Match<'_>, source: &str) -> Vec<Change> {
    let mut starts = vec![first.start];
    if !uses_words_as_names(first.tokens, first.row) {
        let others = (0..first.tokens.all.len())
            .filter_map(|start| Match::at(first.tokens, first.row, start, None));
        let others = others.filter(|it| {
            it.start != first.start && it.captured_text("$o") == first.captured_text("$o")
        });
        starts.extend(
            others
                .take(PLACES_MAX)
                .filter(is_same_kind)
                .map(|it| it.start),
        );
        crate::base::sort::sort(&mut starts);
    }

    let (mut text, mut changes) = (source.to_owned(), Vec::new());
    for start in starts.into_iter().rev() {
        let tokens = Tokens::new(&text);
        let found = Match::at(&tokens, first.row, start, None).filter(Match::is_safe);
        if let Some((range, new)) = found.and_then(|found| replacement(&found, &text)) {
            let (utf16_offset, old) = (
                text[..range.start].encode_utf16().count(),
                text[range.clone()].to_owned(),
            );
            text.replace_range(range, &new);
            changes.push(Change {
                utf16_offset,
                old,
                new,
            });
        }
    }
    changes
}

/// Returns whether a script gives a word of a pattern a meaning of its own, as with `let self = this;`.
fn uses_words_as_names(tokens: &Tokens<'_>, row: &Row) -> bool {
    let previous_elements = std::iter::once(&"").chain(&row.pattern);
    row.pattern
        .iter()
        .zip(previous_elements)
        .any(|(element, previous)| {
            let mut words = element
                .split('¦')
                .filter(|word| word.starts_with(char::is_alphabetic));
            words.any(|word| declares(tokens, word) || *previous == "." && sets_field(tokens, word))
        })
}

/// Returns whether a match is in code, and a mistake at its first fixed token would get the same row.
fn is_same_kind(found: &Match<'_>) -> bool {
    let (tokens, start, row) = (found.tokens, found.start, found.row);
    let is_in_comment = (line_start(tokens, start)..start).any(|it| tokens.text(it) == "#");
    let is_key = row.pattern[0].starts_with(char::is_alphabetic) && is_field(tokens, start);

    let fixed = found
        .captures
        .iter()
        .find(|(element, _)| !element.starts_with(['$', '%']));
    let anchor = fixed.map_or(start, |(_, range)| range.start);
    !is_in_comment
        && !is_key
        && Match::around(tokens, anchor, &[row.section])
            .is_some_and(|it| it.row == row && it.start == start)
}

/// Returns the bytes to replace, and their new text.
fn replacement(found: &Match<'_>, source: &str) -> Option<(Range<usize>, String)> {
    let tokens = found.tokens;
    let start = tokens.all[found.start].offset;
    let end = start + tokens.source_text(found.start..found.end).len();
    let new = found.fill(found.row.replacement, Purpose::Code);

    // The fields of a map keep their lines.
    if new
        .split_whitespace()
        .eq(format!("#{}", &source[start..end]).split_whitespace())
    {
        return Some((start..start + 1, "#{".to_owned()));
    }
    let Some(heading) = new.strip_suffix(INDENTED_BLOCK) else {
        return Some((start..end, new));
    };

    let first = tokens.all[line_start(tokens, found.start)];
    let depth = tokens.all[found.start].depth;
    let is_inside = |index: &usize| {
        let token = tokens.all[*index];
        let is_indented = !begins_line(tokens, *index)
            || token.place.column > first.place.column
            || token.text == "#";
        token.depth > depth || token.depth == depth && (is_indented || token.is_closing_bracket())
    };
    let is_code = |index: &usize| tokens.text(line_start(tokens, *index)) != "#";
    let last = (found.end..tokens.all.len())
        .take_while(is_inside)
        .filter(is_code)
        .last()?;
    if !begins_line(tokens, last + 1) {
        return None;
    }

    let last_end = tokens.all[last].offset + tokens.text(last).len();
    let block_end = source[last_end..]
        .find('\n')
        .map_or(source.len(), |it| last_end + it);
    let indentation =
        &source[source[..first.offset].trim_end_matches([' ', '\t']).len()..first.offset];
    Some((
        start..block_end,
        format!("{heading}{}\n{indentation}}}", &source[end..block_end]),
    ))
}
