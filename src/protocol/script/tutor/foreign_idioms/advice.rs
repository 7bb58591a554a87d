//! What the editor shows with a mistake: which of its words are code, and the changes that *Apply* and *Apply all* make.

use std::collections::BTreeSet;
use std::ops::Range;

use super::change::TextEdit;
use super::conditions::holds;
use super::matcher::Match;
use super::notes;
use super::replacement::Purpose;
use super::structure::{begins_line, line_start};
use super::table::{INDENTED_BLOCK, ROWS, Row};
use crate::protocol::script::language::SOURCE_BYTES_MAX;
use crate::protocol::script::mistake::Diagnostic;
use crate::protocol::script::tokens::{Token, Tokens};
use crate::protocol::script::tutor::lost_changes::is_field;

/// The most places that one row changes at a time.
const PLACES_MAX: usize = 200;
/// The most changes after which *Apply all* goes on.
const CHANGES_MAX: usize = 2_000;

/// A mistake as the editor shows it.
#[derive(Default)]
pub(crate) struct Advice {
    /// Its sentence: prose and code in turn, prose first. It is empty unless the mistake is about an idiom.
    pub(crate) parts: Vec<String>,
    /// One change for each place, or none if there is no safe replacement. Each applies to the result of those before it.
    pub(crate) changes: Vec<TextEdit>,
}

impl Diagnostic {
    /// Returns how the editor shows it in the script with that text.
    pub(crate) fn advice(&self, source: &str) -> Advice {
        if source.len() > SOURCE_BYTES_MAX {
            return Advice::default();
        }
        let tokens = Tokens::new(source);
        let mut advice = Advice::default();
        let found = self.idiom.as_ref().and_then(|it| {
            Match::at(
                &tokens,
                &ROWS[it.row_index],
                tokens.index_at(it.start),
                None,
            )
        });
        if let Some(found) = &found {
            advice.parts = found.sentence_parts();
        }

        if let Some(found) = found.filter(Match::is_safe) {
            let mut starts = Vec::from_iter(
                safe_places(&tokens, found.row, &possible_rows(&tokens))
                    .filter(|it| *it != found.start),
            );
            starts.insert(starts.partition_point(|it| *it < found.start), found.start);
            let mut text = source.to_owned();
            advice.changes = change(&mut text, found.row, &starts);
            advice.changes.extend(notes::add(source, &mut text));
        }
        advice
    }
}

/// Returns whether *Apply all* would change a script in more ways than the *Apply* of a mistake.
pub(crate) fn has_safe_advice(source: &str, beside: Option<&Diagnostic>) -> bool {
    let applied_row = beside
        .and_then(|it| it.idiom.as_ref())
        .map(|it| it.row_index);
    source.len() <= SOURCE_BYTES_MAX
        && next_places(source, 0, |row| Some(row.index) != applied_row).is_some()
}

/// Returns the changes that follow all safe advice for a script, also beyond a mistake that has none.
pub(crate) fn all_safe_changes(source: &str) -> Vec<TextEdit> {
    if source.len() > SOURCE_BYTES_MAX {
        return Vec::new();
    }

    let mut text = source.to_owned();
    // What `append` means depends on the signs of Python that the other rows remove.
    let mut changes = follow_rows(&mut text, |row| row.guards.contains(&"item"));
    while text.len() <= SOURCE_BYTES_MAX && changes.len() < CHANGES_MAX {
        // The headings of functions wait for all else, because they show which language is meant.
        let mut round = follow_rows(&mut text, |row| !row.guards.contains(&"heading"));
        if round.is_empty() {
            round = follow_rows(&mut text, |row| row.guards.contains(&"heading"));
        }
        if round.is_empty() {
            break;
        }
        changes.extend(round);
    }
    changes.extend(notes::add(source, &mut text));
    changes
}

/// Follows some rows once each, in all their safe places.
fn follow_rows(text: &mut String, is_due: impl Fn(&Row) -> bool) -> Vec<TextEdit> {
    let mut changes = Vec::new();
    let mut first_row = 0;
    while let Some((row, starts)) = next_places(text, first_row, &is_due) {
        changes.extend(change(text, row, &starts));
        first_row = row.index + 1;
    }
    changes
}

/// Returns the first of some rows from an index on that has safe places in a script, and those.
fn next_places(
    source: &str,
    first_row: usize,
    is_due: impl Fn(&Row) -> bool,
) -> Option<(&'static Row, Vec<usize>)> {
    let tokens = Tokens::new(source);
    let rows = possible_rows(&tokens);
    let due_rows = rows
        .iter()
        .filter(|row| row.index >= first_row && row.is_safe && is_due(row));
    due_rows
        .map(|row| (*row, Vec::from_iter(safe_places(&tokens, row, &rows))))
        .find(|(_, starts)| !starts.is_empty())
}

/// Returns the rows whose words all occur in a script.
fn possible_rows(tokens: &Tokens<'_>) -> Vec<&'static Row> {
    let texts = BTreeSet::from_iter(tokens.all.iter().map(|it| it.text));
    let occurs = |alternatives: &Vec<&str>| alternatives.iter().any(|it| texts.contains(it));
    ROWS.iter()
        .filter(|row| row.words.iter().all(occurs))
        .collect()
}

/// Returns the indices of the tokens at which a row is safe, and comes before those of its rivals that match too.
fn safe_places<'a>(
    tokens: &'a Tokens<'a>,
    row: &'static Row,
    rivals: &'a [&'static Row],
) -> impl Iterator<Item = usize> + 'a {
    let matches =
        (0..tokens.all.len()).filter_map(move |start| Match::at(tokens, row, start, None));
    matches
        .filter(|it| it.is_safe() && is_first_choice(it, rivals))
        .map(|it| it.start)
        .take(PLACES_MAX)
}

/// Returns whether a match is no key of a map, and a mistake at its first fixed token would get the same row.
fn is_first_choice(found: &Match<'_>, rivals: &[&'static Row]) -> bool {
    let tokens = found.tokens;
    let start = found.start;
    let row = found.row;
    if row.pattern[0].starts_with(char::is_alphabetic) && is_field(tokens, start) {
        return false;
    }
    let is_anchor = |element: &str| !element.starts_with(['$', '%']) || element == "$q";
    let Some((_, anchor)) = found
        .captures
        .iter()
        .find(|(element, _)| is_anchor(element))
    else {
        return true;
    };

    let starts = line_start(tokens, start)..=anchor.start;
    let mut rivals = rivals
        .iter()
        .filter(|it| it.index < row.index && ["syntax", row.section].contains(&it.section));
    !rivals.any(|rival| {
        starts
            .clone()
            .any(|start| Match::at(tokens, rival, start, Some(anchor.start)).is_some())
    })
}

/// Replaces a row's idiom at some tokens. It goes backwards, so that inner idioms come before outer ones, and indices stay valid.
fn change(text: &mut String, row: &'static Row, starts: &[usize]) -> Vec<TextEdit> {
    let mut changes = Vec::new();
    for &start in starts.iter().rev() {
        let tokens = Tokens::new(text);
        let Some((range, new)) =
            Match::at(&tokens, row, start, None).and_then(|it| replacement(&it))
        else {
            continue;
        };
        changes.push(TextEdit {
            #[cfg(all(test, not(target_arch = "wasm32")))]
            row_index: row.index,
            ..TextEdit::make(text, range, new)
        });
    }
    changes
}

/// Returns the bytes to replace, and their new text.
fn replacement(found: &Match<'_>) -> Option<(Range<usize>, String)> {
    let tokens = found.tokens;
    let source = found.tokens.source();
    let end_of = |index: usize| tokens.all[index].offset + tokens.text(index).len();
    let start = tokens.all[found.start].offset;
    let end = end_of(found.end - 1);
    let new = found.fill(found.row.replacement, Purpose::Code);

    // The fields of a map keep their lines.
    if new
        .split_whitespace()
        .eq(format!("#{}", &source[start..end]).split_whitespace())
        || found.row.guards == ["keys"] && tokens.text(found.start) == "{"
    {
        return Some((start..start + 1, "#{".to_owned()));
    }
    // After a value, two slashes would look like Python's division.
    if found.row.guards == ["comment"]
        && !begins_line(tokens, found.start)
        && holds("unfinished", tokens, found.start, found.start)
    {
        let statement_end = end_of(found.start - 1);
        return Some((
            statement_end..end,
            format!(";{}{new}", &source[statement_end..start]),
        ));
    }
    // A loop needs no semicolon.
    if !found.loop_body().is_empty() && tokens.text(found.end) == ";" {
        return Some((start..end_of(found.end), new));
    }
    let Some(heading) = new.strip_suffix(INDENTED_BLOCK) else {
        return Some((start..end, new));
    };

    let body = found.indented_body()?;
    let block_end = end_of(body.end - 1) + tokens.rest_of_line(body.end - 1).len();
    let first = tokens.all[line_start(tokens, found.start)];
    let indentation =
        &source[source[..first.offset].trim_end_matches([' ', '\t']).len()..first.offset];
    let block = format!("{heading}{}\n{indentation}}}", &source[end..block_end]);

    let is_next_branch = |next: &&Token<'_>| {
        matches!(next.text, "else" | "elif")
            && next.place.column == first.place.column
            && source[block_end..next.offset].trim().is_empty()
    };
    Some(match tokens.all.get(body.end).filter(is_next_branch) {
        Some(next) => (start..next.offset, block + " "),
        None => (start..block_end, block),
    })
}
