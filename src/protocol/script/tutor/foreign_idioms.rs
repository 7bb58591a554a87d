//! Recognises idioms of JavaScript and Python, and says how to write them in Rhai. `foreign_idioms.txt` is the table, and describes its
//! patterns.
//!
//! Except for the section `certain`, it is consulted only at the place of a mistake, so a script may use these words as names.

use std::sync::LazyLock;

use crate::protocol::script::mistake::Mistake;
use crate::protocol::script::tokens::Tokens;
use matcher::Match;

mod advice;
mod conditions;
mod matcher;
mod replacement;
mod table;

/// Returns the advice for the first idiom in these sections of the table that matches around the token with `mistake_index`.
pub(super) fn explain(
    tokens: &Tokens<'_>,
    mistake_index: usize,
    sections: &[&str],
) -> Option<Mistake> {
    Some(Match::around(tokens, mistake_index, sections)?.mistake())
}

/// Returns the warning for an idiom that begins at a token, and compiles but cannot do what was meant.
pub(super) fn certain_slip(tokens: &Tokens<'_>, start: usize) -> Option<String> {
    static ROWS: LazyLock<Vec<&table::Row>> = LazyLock::new(|| table::section("certain").collect());
    let found = ROWS
        .iter()
        .find_map(|row| Match::at(tokens, row, start, None))?;
    Some(found.mistake().sentence)
}

#[cfg(test)]
mod tests;
