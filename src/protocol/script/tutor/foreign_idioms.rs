//! Recognises idioms of JavaScript and Python, and says how to write them in Rhai.
//!
//! `foreign_idioms.txt` is the table of idioms, and describes its own patterns. Most of its sections are consulted only at the place of an
//! error, so a script may use these words as names.
//!
//! When a script has an error, the matching row of the table is stored in the error's `Diagnostic` until the error is shown.
//! `foreign_idioms/guards.rs` decides whether the row's replacement is safe at that place in the script, and `foreign_idioms/advice.rs`
//! computes the edits for the buttons *Apply* and *Apply all*.
//!
//! The log of a run enters its fingerprint. So a run logs only the part of an error's sentence that the fingerprint depends on, and the
//! rest of the advice is only displayed.

use std::sync::LazyLock;

use crate::protocol::script::mistake::Diagnostic;
use crate::protocol::script::tokens::Tokens;
use matcher::Match;
use types::{Type, type_before};

pub(crate) use advice::{all_safe_changes, has_safe_advice};
pub(crate) use change::TextEdit;
pub(super) use structure::is_literal_brace;

mod advice;
mod change;
mod conditions;
mod guards;
mod matcher;
mod message;
pub(super) mod notes;
mod replacement;
mod sharing;
mod structure;
mod table;
mod types;

/// Returns the advice for the first idiom in these sections of the table that matches around the token with `mistake_index`.
pub(super) fn explain(
    tokens: &Tokens<'_>,
    mistake_index: usize,
    sections: &[&str],
) -> Option<Diagnostic> {
    let found = Match::around(tokens, mistake_index, sections)?;
    let precise = table::section("precise")
        .find_map(|row| Match::at(tokens, row, found.start, None).filter(Match::is_safe));
    Some(precise.unwrap_or(found).diagnostic())
}

/// Returns the warning for an idiom at a token that compiles, but probably does not do what was meant.
pub(super) fn slip_at(tokens: &Tokens<'_>, index: usize) -> Option<Diagnostic> {
    static ROWS: LazyLock<Vec<&table::Row>> = LazyLock::new(|| {
        ["certain", "division", "doubtful"]
            .into_iter()
            .flat_map(table::section)
            .collect()
    });

    // Python's `append` is Rhai's `push`, and Rhai's own gives no error if the item is a list.
    let is_append = tokens.text(index) == "append"
        && tokens.text_before(index) == "."
        && conditions::holds("builtin", tokens, index, index + 1)
        && type_before(tokens, index - 1) != Some(Type::Text);
    if is_append {
        return explain(tokens, index, &["call array"]);
    }
    Some(
        ROWS.iter()
            .find_map(|row| Match::at(tokens, row, index, None))?
            .diagnostic(),
    )
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod proofs_tests;
#[cfg(test)]
mod tests;
