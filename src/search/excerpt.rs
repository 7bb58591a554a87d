//! A script's data as it would be written in Rhai, cut to the parts that matter.

use serde_json::Value;

use super::witness::has_mark;
use crate::base::sort;
use crate::base::text::quoted;
use crate::protocol::script::Write;

/// The most bytes that data may have as JSON in order to be shown whole.
const WHOLE_JSON_BYTES_MAX: usize = 50;
/// The most entries of longer data, which halves with each level.
const ENTRIES_MAX: usize = 6;
/// The most characters of a text.
const TEXT_CHARS_MAX: usize = 24;
/// The most characters of a key in a path.
const KEY_CHARS_MAX: usize = 12;
/// The most characters of a value in a sentence.
const VALUE_CHARS_MAX: usize = 48;

fn is_identifier(key: &str) -> bool {
    key.starts_with(|c: char| c.is_ascii_alphabetic())
        && key.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
}

/// Returns `this.members["8001"].beat`.
pub(super) fn path_text(root: &str, path: &[String]) -> String {
    path.iter().fold(root.to_owned(), |text, key| {
        if is_identifier(key) {
            format!("{text}.{key}")
        } else {
            format!("{text}[{}]", quoted(&shortened(key, KEY_CHARS_MAX)))
        }
    })
}

/// Returns a text of at most so many characters, which ends with `…` if it was longer.
pub(super) fn shortened(text: &str, chars_max: usize) -> String {
    if text.chars().count() <= chars_max {
        return text.to_owned();
    }
    text.chars().take(chars_max - 1).chain(['…']).collect()
}

/// Returns data as a literal. Of long data it keeps the parts that have the mark, or else those that one of the `others` lacks.
pub(super) fn excerpt(data: &Value, others: &[&Value], mark: &str) -> String {
    excerpt_of_entries(data, others, mark, ENTRIES_MAX)
}

fn excerpt_of_entries(data: &Value, others: &[&Value], mark: &str, entries_max: usize) -> String {
    let entries: Vec<(Option<&str>, &Value)> = match data {
        Value::Null => return "()".to_owned(),
        Value::Bool(_) | Value::Number(_) => return data.to_string(),
        Value::String(text) => return quoted(&shortened(text, TEXT_CHARS_MAX)),
        Value::Array(items) => items.iter().map(|item| (None, item)).collect(),
        Value::Object(fields) => fields.iter().map(|(key, it)| (Some(&**key), it)).collect(),
    };
    let mut indices = Vec::from_iter(0..entries.len());
    if data.to_string().len() > WHOLE_JSON_BYTES_MAX {
        let is_marked =
            |index: usize| has_mark(entries[index].0.unwrap_or(""), entries[index].1, mark);
        let differs = |index: usize| {
            others.iter().any(|other| match entries[index] {
                (Some(key), value) => other[key] != *value,
                (None, item) => !other.as_array().is_some_and(|items| items.contains(item)),
            })
        };
        // The fields of a record belong together.
        let is_record = entries
            .iter()
            .all(|(key, _)| key.is_some_and(is_identifier));
        if !is_record && indices.iter().any(|index| is_marked(*index)) {
            indices.retain(|index| is_marked(*index));
        } else if !is_record && indices.iter().any(|index| differs(*index)) {
            indices.retain(|index| differs(*index));
        }
        sort::sort_by_key(&mut indices, |index| (!is_marked(*index), !differs(*index)));
        indices.truncate(entries_max);
        sort::sort(&mut indices);
    }
    let entry_text = |index: &usize| {
        let (key, value) = entries[*index];
        let parts = Vec::from_iter(others.iter().filter_map(|other| Some(&other[key?])));
        let text = excerpt_of_entries(value, &parts, mark, entries_max / 2);
        match key {
            Some(key) if is_identifier(key) => format!("{key}: {text}"),
            Some(key) => format!("{}: {text}", quoted(key)),
            None => text,
        }
    };
    let mut texts = Vec::from_iter(indices.iter().map(entry_text));
    texts.extend((indices.len() < entries.len()).then(|| "…".to_owned()));
    match data {
        Value::Array(_) => format!("[{}]", texts.join(", ")),
        _ if texts.is_empty() => "#{}".to_owned(),
        _ => format!("#{{ {} }}", texts.join(", ")),
    }
}

/// Returns a value for a sentence, cut to the parts in which it differs from another.
pub(super) fn value_text(value: &Value, other: &Value) -> String {
    shortened(&excerpt(value, &[other], ""), VALUE_CHARS_MAX)
}

/// Returns `writes 0 into this.count`, with a sign around each piece of code.
pub(super) fn write_phrase(write: &Write, sign: &str) -> String {
    let path = path_text("this", &write.path);
    match &write.after {
        Value::Null => format!("removes {sign}{path}{sign}"),
        value => format!(
            "writes {sign}{}{sign} into {sign}{path}{sign}",
            value_text(value, &write.before)
        ),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn long_data_is_cut_to_the_mark_and_to_what_differs() {
        let long = Value::from_iter(100..130);
        let shorter = Value::from_iter(100..129);
        assert_eq!(excerpt(&long, &[&shorter], "104"), "[104, …]");
        assert_eq!(excerpt(&long, &[&shorter], ""), "[129, …]");
        assert_eq!(
            excerpt(&json!({"kind": "all", "values": long}), &[], "120"),
            "#{ kind: \"all\", values: [120, …] }"
        );
        assert_eq!(
            excerpt(&json!({"0": 2, "a": null}), &[&json!({"0": 2})], ""),
            "#{ \"0\": 2, a: () }"
        );
        let deep = (0..60).fold(json!("x".repeat(500)), |inner, _| json!([1, inner]));
        assert_eq!(excerpt(&deep, &[], ""), "[1, [1, [1, …]]]");
    }
}
