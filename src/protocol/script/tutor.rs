//! The tutor: says what is wrong with a script and how to mend it. It reads the script's text and Rhai's errors, and never runs anything.
//!
//! The sentence of an error in a call goes into the log, and so into the fingerprint of the run. Such a sentence keeps its words;
//! anything new is [added](super::Diagnostic::add) to it.

pub(crate) use foreign_idioms::{TextEdit, all_safe_changes, has_safe_advice};
pub(super) use mistakes::{
    explain_parse_error, explain_runtime_error, introducer_clause, top_level_variable_mistake,
    unknown_functions,
};
pub(super) use warnings::{LIKELY_PORT_MIN, MissingValue, closest_spelling, static_warnings};

mod foreign_idioms;
mod lost_changes;
mod mistakes;
mod warnings;
