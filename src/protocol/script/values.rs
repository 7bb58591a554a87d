//! The values of scripts: ports, numbers and maps, their sizes, and how they are shown.

use rhai::{Dynamic, FnPtr, Map};
use serde_json::Value;

use super::json::Json;

use crate::base::heap::RC_OVERHEAD;
use crate::base::text::{printable, quoted};
use crate::message::NodeId;

/// Returns a node as scripts write it: the text of its port.
pub fn port_text(node: NodeId) -> Dynamic {
    node.port()
        .map_or(Dynamic::UNIT, |port| port.to_string().into())
}

/// Returns the port in a value, which may be a text or a number.
pub fn port_of(value: &Dynamic) -> Option<u16> {
    match value.as_int() {
        Ok(port) => u16::try_from(port).ok(),
        Err(_) => value.as_immutable_string_ref().ok()?.parse().ok(),
    }
}

/// Returns a count as a number of the script.
pub fn integer(value: u64) -> Dynamic {
    i64::try_from(value).unwrap_or(i64::MAX).into()
}

/// Returns a map with these fields.
pub(super) fn map_of<'a>(fields: impl IntoIterator<Item = (&'a str, Dynamic)>) -> Dynamic {
    let fields = fields.into_iter().map(|(key, value)| (key.into(), value));
    fields.collect::<Map>().into()
}

/// Returns about how many bytes a value occupies outside itself.
pub(super) fn heap_bytes(value: &Dynamic) -> usize {
    /// Keys and values in a map, with its unused places.
    const ENTRY: usize = 64;
    if let Ok(all) = value.as_array_ref() {
        all.iter()
            .map(|one| size_of::<Dynamic>() + heap_bytes(one))
            .sum()
    } else if let Ok(map) = value.as_map_ref() {
        let entries = map.iter();
        entries
            .map(|(key, one)| ENTRY + key.len() + heap_bytes(one))
            .sum()
    } else if let Some(pointer) = value.read_lock::<FnPtr>() {
        pointer
            .iter_curry()
            .map(|one| ENTRY + heap_bytes(one))
            .sum()
    } else {
        value
            .as_immutable_string_ref()
            .map_or(0, |text| RC_OVERHEAD + text.len())
    }
}

/// Returns a value as JSON.
#[must_use]
pub fn to_json(value: &Dynamic) -> Value {
    serde_json::to_value(Json::of(value)).unwrap_or_default()
}

/// Returns a value as text, in one line.
#[must_use]
pub fn written(value: &Dynamic) -> String {
    if value.is_unit() {
        "nothing".to_owned()
    } else {
        to_json(value).to_string()
    }
}

/// Returns a value for a sentence.
pub(super) fn described(value: &Dynamic) -> String {
    if value.is_unit() {
        "nothing".to_owned()
    } else {
        brief(&to_json(value), 40)
    }
}

/// Returns a value as a script would write it, shortened to about `most` characters: the first entries of a map, and the last items of a
/// list, which are the latest.
#[must_use]
pub fn brief(value: &Value, most: usize) -> String {
    /// Takes texts until the space is full, and then counts the others.
    fn texts_that_fit(all: impl ExactSizeIterator<Item = String>, mut most: usize) -> Vec<String> {
        let count = all.len();
        let fits = |text: &String| {
            let fits = most > 0;
            most = most.saturating_sub(text.chars().count() + 2);
            fits
        };
        let mut texts: Vec<String> = all.take_while(fits).collect();
        if texts.len() < count {
            texts.push(format!("… {} more", count - texts.len()));
        }
        texts
    }
    match value {
        Value::Null => "()".to_owned(),
        Value::String(text) => quoted(text),
        Value::Array(all) => {
            let mut items = texts_that_fit(all.iter().rev().map(|one| brief(one, most / 2)), most);
            items.reverse();
            format!("[{}]", items.join(", "))
        }
        Value::Object(map) if map.is_empty() => "#{}".to_owned(),
        Value::Object(map) => {
            let entry =
                |(key, one): (&String, _)| format!("{}: {}", printable(key), brief(one, most / 2));
            let entries = texts_that_fit(map.iter().map(entry), most);
            format!("#{{ {} }}", entries.join(", "))
        }
        Value::Bool(_) | Value::Number(_) => value.to_string(),
    }
}

/// Returns the variables of a node as names and shortened values.
#[must_use]
pub fn variables(state: &Value) -> Vec<(String, String)> {
    /// The length of a value, in characters.
    const VALUE_CHARS: usize = 200;
    let all = state.as_object().into_iter().flatten();
    all.map(|(name, value)| (printable(name).into_owned(), brief(value, VALUE_CHARS)))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn values_are_readable_and_short() {
        for (value, most, says) in [
            (json!(null), 9, "()"),
            (json!("Dune"), 9, "\"Dune\""),
            (json!([]), 9, "[]"),
            (json!({}), 9, "#{}"),
            (json!([1, 2, 3]), 99, "[1, 2, 3]"),
            (json!([1, 2, 3, 4, 5, 6]), 6, "[… 4 more, 5, 6]"),
            (
                json!({"8001": {"book": "Dune", "version": 3}}),
                99,
                "#{ 8001: #{ book: \"Dune\", version: 3 } }",
            ),
            (json!({"a": 1, "b": 2, "c": 3}), 5, "#{ a: 1, … 2 more }"),
        ] {
            assert_eq!(brief(&value, most), says);
        }
        let deep = (0..60).fold(json!("x".repeat(500)), |inner, _| json!([1, inner]));
        assert!(brief(&deep, 200).chars().count() < 1_000);
    }
}
