//! The message about an idiom.

use super::matcher::Match;
use super::replacement::Purpose;
use crate::protocol::script::mistake::{Diagnostic, Idiom, continuation};

impl Match<'_> {
    pub(super) fn diagnostic(&self) -> Diagnostic {
        let start = self.tokens.all[self.start].place;
        let mut diagnostic =
            Diagnostic::new(start, &self.parts_of(&self.advice_template()).concat());
        diagnostic.idiom = Some(Box::new(Idiom {
            row_index: self.row.index,
            start,
        }));
        if let Some(addition) = self.added_template() {
            diagnostic.add(&self.parts_of(&addition).concat());
        }
        diagnostic
    }

    /// Returns the whole message: prose and code in turn, prose first.
    pub(super) fn sentence_parts(&self) -> Vec<String> {
        let template = self.advice_template();
        let addition = self.added_template().map(|it| continuation(&template, &it));
        self.parts_of(&(template + &addition.unwrap_or_default()))
    }

    /// Returns the part of the message that says what to write.
    fn advice_template(&self) -> String {
        let has_return = self.loop_body().any(|it| self.tokens.text(it) == "return");
        let remarks = [
            Some(self.row.remark).filter(|it| !it.is_empty()),
            has_return.then_some("a ‹return› inside has to become ‹continue›"),
            self.caution(),
        ];
        let remark = Vec::from_iter(remarks.into_iter().flatten()).join("; ");

        if self.row.replacement.is_empty() || remark.ends_with(['.', '?']) {
            return remark.trim_end_matches('.').to_owned();
        }
        let colon = if remark.is_empty() { "" } else { ": " };
        format!(
            "{remark}{colon}write ‹{}› instead of ‹$0›",
            self.row.replacement
        )
    }

    /// Returns the remarks that follow it.
    fn added_template(&self) -> Option<String> {
        let addition = Some(self.row.addition.to_owned()).filter(|it| !it.is_empty());
        addition
            .into_iter()
            .chain(self.doubt())
            .reduce(|first, second| format!("{first}; {second}"))
    }

    fn parts_of(&self, template: &str) -> Vec<String> {
        let parts = template.split(['‹', '›']);
        parts
            .map(|part| self.fill(part, Purpose::Sentence))
            .collect()
    }
}
