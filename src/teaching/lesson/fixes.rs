//! Reads the fixes of a lesson (`# fix:`): changes to choose from after the run has gone wrong, of which one works.
//!
//! In a [`Lesson`], their labels are the guesses and their runs are the things to try. The one that works is the first thing to try,
//! as in a real failure without a choice.

use super::{Lesson, Problem, Stop, Try, lines_with_keys, read_try_button};
use crate::teaching::arrow::split_at_arrow;

/// The names of the fixes of a lesson, which has no more than these.
pub(crate) const FIX_LETTERS: [char; 4] = ['A', 'B', 'C', 'D'];

/// Returns whether a lesson has fixes. In one that has things to try, or no results, `# fix:` is an ordinary comment.
pub(super) fn has_fixes(text: &str) -> bool {
    let has_any = |keys| lines_with_keys(text, keys).next().is_some();
    has_any(&["fix"]) && has_any(&["after"]) && !has_any(&["try", "go on"])
}

/// Returns a label without the stars around it; `None` if it has none.
fn without_stars(label: &str) -> Option<&str> {
    label.strip_prefix('*')?.strip_suffix('*')
}

impl Lesson {
    /// Returns whether its question comes after its captions, and asks for one of several fixes.
    pub(crate) fn has_fixes(&self) -> bool {
        has_fixes(&self.text)
    }

    /// Returns its fixes or its things to try, in the order of its file.
    pub(crate) fn tries_as_written(&self) -> Vec<Try> {
        let mut tries = self.tries.clone();
        if self.has_fixes() && self.right < tries.len() {
            tries.rotate_right(self.right);
        }
        tries
    }

    /// Adds a fix, like `*Remember for longer* -> set forget 20s`. Its label keeps its stars until all fixes are read.
    pub(super) fn add_fix(&mut self, text: &str) -> Result<(), String> {
        if self.tries.len() == FIX_LETTERS.len() {
            return Err(format!(
                "a lesson has at most {} fixes; remove this one",
                FIX_LETTERS.len()
            ));
        }

        let (label, _) =
            split_at_arrow(text).ok_or("a fix ends in -> and a command, like -> set ttl 4")?;
        let mut order = read_try_button(text)?;
        label
            .trim()
            .trim_end_matches('.')
            .clone_into(&mut order.label);

        self.tries.push(Try {
            order,
            begins_again: true,
            result: Stop::default(),
        });
        Ok(())
    }

    /// Turns the fixes that were added into the guesses. Returns the problem if they offer no choice with one right answer.
    pub(super) fn finish_fixes(&mut self) -> Option<Problem> {
        let mut starred = Vec::new();
        for (index, fix) in self.tries.iter_mut().enumerate() {
            if let Some(label) = without_stars(&fix.order.label) {
                fix.order.label = label.to_owned();
                starred.push(index);
            }
        }

        self.guesses = self
            .tries
            .iter()
            .map(|fix| fix.order.label.clone())
            .collect();
        self.right = starred.first().copied().unwrap_or_default();
        self.tries.rotate_left(self.right);

        let lines: Vec<usize> = lines_with_keys(&self.text, &["fix"])
            .map(|(line, _)| line)
            .collect();
        let sentence = match (lines.len(), starred.len()) {
            // A fix that cannot be read has its own problem.
            (written, _) if written > self.tries.len() => return None,
            (1, _) => "one fix is no choice; add another # fix:, or write # try:",
            (_, 1) => return None,
            _ => "exactly one fix has stars around it, like # fix: *Go further* -> set ttl 4",
        };
        Some(Problem {
            line: *lines.last()?,
            sentence: sentence.to_owned(),
        })
    }
}

#[cfg(test)]
mod tests;
