//! The arrow between the prose and the commands of a line in a lesson or an exercise, as people type it.

use crate::command::{Statement, parse, statements};

/// The arrows before commands. Word processors replace the first with the others.
const ARROWS: [&str; 7] = ["->", "-->", "=>", "→", "⇒", "–>", "⟶"];

/// Splits a line like `Stop him -> kill bob` into its prose and its commands.
///
/// An arrow other than `->` and `-->` counts only before a command, because a sentence may have one too: `ada → bob`.
pub(super) fn split_at_arrow(text: &str) -> Option<(&str, &str)> {
    text.char_indices().find_map(|(offset, _)| {
        let arrow = ARROWS
            .into_iter()
            .find(|arrow| text[offset..].starts_with(arrow))?;
        let prose = &text[..offset];
        let after_arrow = &text[offset + arrow.len()..];
        (arrow.ends_with("->") || begins_with_command(after_arrow)).then_some((prose, after_arrow))
    })
}

/// Returns whether the first statement of a text is a [`Statement::Do`], which changes the room.
fn begins_with_command(text: &str) -> bool {
    let first_statement = statements(text)
        .next()
        .and_then(|piece| parse(piece.text).ok()?);
    first_statement.is_some_and(|parsed| matches!(parsed.line.statement, Statement::Do(_)))
}
