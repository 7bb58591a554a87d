//! Mistakes and warnings in the format of the editor's attribute `marks`, with the changes that *Apply* and *Apply all* make.

use std::cell::RefCell;

use serde_json::{Value, json};

use crate::protocol::script::{Diagnostic, TextEdit, all_safe_changes, has_safe_advice};

/// The marks that were made for one version of the code. The page asks for them whenever it draws.
#[derive(Debug, Default)]
pub(super) struct Messages {
    known: RefCell<Vec<(Diagnostic, bool, Value)>>,
}

impl Messages {
    /// Returns the mark of an `error` or a `warning` in the code. Only the first may offer *Apply all*.
    pub(super) fn mark(
        &self,
        kind: &str,
        mistake: &Diagnostic,
        is_first: bool,
        code: &str,
    ) -> Value {
        let mut known = self.known.borrow_mut();
        let index = known
            .iter()
            .position(|(other, was_first, _)| (other, *was_first) == (mistake, is_first))
            .unwrap_or(known.len());
        if index == known.len() {
            // The editor has only this kind of line break.
            let mark = new_mark(mistake, is_first, &code.replace("\r\n", "\n"));
            known.push((mistake.clone(), is_first, mark));
        }

        let mut mark = known[index].2.clone();
        mark["kind"] = kind.into();
        mark
    }
}

fn new_mark(mistake: &Diagnostic, is_first: bool, code: &str) -> Value {
    let mut mark = json!({ "line": mistake.place.line, "column": mistake.place.column, "text": mistake.sentence });
    let advice = mistake.advice(code);
    if is_first && has_safe_advice(code, (!advice.changes.is_empty()).then_some(mistake)) {
        mark["more"] = true.into();
    }
    if !advice.parts.is_empty() {
        mark["parts"] = advice.parts.into();
        mark["changes"] = series(&advice.changes);
    }
    mark
}

/// Returns the changes of *Apply all* for the text in the editor, in the format of its attribute `changes`.
pub(crate) fn all_changes(text: &str) -> String {
    series(&all_safe_changes(text)).to_string()
}

fn series(changes: &[TextEdit]) -> Value {
    let to_json = |it: &TextEdit| json!({ "from": it.utf16_offset, "old": it.old, "insert": it.new, "note": it.is_note });
    changes.iter().map(to_json).collect()
}
