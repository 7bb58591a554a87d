//! Notes on lines that look alike in Rhai and mean something else. *Apply* writes each as a comment above its line, and the comment is a
//! warning until it is deleted. So a note outlasts further changes, a reload and a saved file.

use std::collections::BTreeSet;
use std::ops::Range;

use super::change::TextEdit;
use super::matcher::Match;
use super::sharing::shared_change;
use super::structure::{function_body, functions, language_keyword};
use super::table;
use crate::message::Place;
use crate::protocol::script::mistake::Diagnostic;
use crate::protocol::script::tokens::Tokens;

/// The beginning of a note.
const MARKER: &str = "// Check the next line: ";
const SHARED_CHANGE: &str =
    "lists and maps are copied here, so this change shows under one name only";

/// Adds the notes for the functions that were translated between `original` and `text`. Returns the changes.
pub(super) fn add(original: &str, text: &mut String) -> Vec<TextEdit> {
    let mut changes = Vec::new();
    for (offset, remark) in find(original, text).into_iter().rev() {
        let (above, line) = text.split_at(offset);
        let note = format!("{MARKER}{}", remark.replace(['‹', '›'], ""));
        let mut comments = above
            .lines()
            .rev()
            .map(str::trim)
            .take_while(|it| it.starts_with("//"));
        if comments.any(|it| it == note) {
            continue;
        }

        let indentation = &line[..line.len() - line.trim_start().len()];
        let new = format!("{indentation}{note}\n");
        changes.push(TextEdit {
            is_note: true,
            ..TextEdit::make(text, offset..offset, new)
        });
    }
    changes
}

/// Returns a warning for each note in a script.
pub(in crate::protocol::script::tutor) fn warnings(
    source: &str,
) -> impl Iterator<Item = Diagnostic> {
    source.lines().zip(1..).filter_map(|(text, line)| {
        let remark = text.trim_start().strip_prefix(MARKER)?;
        let column = 1 + text.chars().take_while(|it| it.is_whitespace()).count();
        let sentence = format!("{remark}; when the next line is right, delete this comment");
        let mut note = Diagnostic::new(Place { line, column }, &sentence);
        note.is_note = true;
        Some(note)
    })
}

/// Returns each remark with the offset of its line.
fn find(original: &str, text: &str) -> BTreeSet<(usize, &'static str)> {
    let old = Tokens::new(original);
    let new = Tokens::new(text);
    let pairs = functions(&old).into_iter().zip(functions(&new));
    let translated =
        Vec::from_iter(pairs.filter(|(before, after)| is_translated(&old, before, &new, after)));

    // The table tells the language of a function by its keyword.
    let mut labelled = text.to_owned();
    for (before, after) in translated.iter().rev() {
        let keyword = new.all[after.start];
        labelled.replace_range(
            keyword.offset..keyword.offset + keyword.text.len(),
            language_keyword(&old, before.start),
        );
    }
    let labelled = Tokens::new(&labelled);

    let mut notes = BTreeSet::new();
    for (_, function) in translated {
        let body = function_body(&labelled, function.start);
        let differences = body.clone().filter_map(|index| {
            let row = table::section("differs")
                .find(|row| Match::at(&labelled, row, index, None).is_some())?;
            Some((index, row.remark))
        });
        let shared = shared_change(&labelled, &(function.start..body.end))
            .map(|index| (index, SHARED_CHANGE));
        notes.extend(
            differences
                .chain(shared)
                .map(|(index, remark)| (line_offset(&new, index), remark)),
        );
    }
    notes
}

/// Returns whether a function has changed by more than the one semicolon that anybody can forget.
fn is_translated(
    old: &Tokens<'_>,
    before: &Range<usize>,
    new: &Tokens<'_>,
    after: &Range<usize>,
) -> bool {
    let old_words = before
        .clone()
        .map(|it| old.text(it))
        .filter(|it| *it != ";");
    let new_words = after.clone().map(|it| new.text(it)).filter(|it| *it != ";");
    after.len() > before.len() + 1 || old_words.ne(new_words)
}

/// Returns the offset of the last line up to a token that does not begin inside a string.
fn line_offset(tokens: &Tokens<'_>, index: usize) -> usize {
    let offset = tokens.all.iter().take(index + 1).rev().find_map(|token| {
        let before = tokens.source()[..token.offset].trim_end_matches([' ', '\t']);
        before.ends_with('\n').then_some(before.len())
    });
    offset.unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::find;

    #[test]
    fn a_shift_gets_a_note_only_beside_other_arithmetic() {
        for (code, count) in [
            ("1 << n + 1", 1),
            ("n + 1 << 1", 1),
            ("n >> 1 * 2", 1),
            ("1 << n", 0),
            ("1 << (n + 1)", 0),
            ("1 < n + 1", 0),
        ] {
            let python = format!("def f(n):\n    return {code}\n");
            let rhai = format!("fn f(n) {{\n    return {code};\n}}\n");
            assert_eq!(find(&python, &rhai).len(), count, "{code}");
        }
    }
}
