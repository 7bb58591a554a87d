//! The values of scripts: ports, numbers and maps, their sizes, and how they are shown.

use std::cmp::Ordering;

use rhai::{Dynamic, FnPtr, Map};
use serde_json::Value;

use super::json::{AsJson, Purpose, exactly_whole, parse_lossy};

use crate::base::heap::RC_OVERHEAD;
use crate::base::text::{printable, quoted};
use crate::message::NodeId;

/// Returns a node as a value of a script: the text of its port, or `()` if it has none.
pub(crate) fn port_text(node: NodeId) -> Dynamic {
    node.port()
        .map_or(Dynamic::UNIT, |port| port.to_string().into())
}

/// Returns the port in a value, which may be a text or a number.
pub(crate) fn port_of(value: &Dynamic) -> Option<u16> {
    match value.as_int() {
        Ok(port) => u16::try_from(port).ok(),
        Err(_) => value.as_immutable_string_ref().ok()?.parse().ok(),
    }
}

/// Returns a number as a value of a script, which is at most `i64::MAX`.
pub(crate) fn integer(value: u64) -> Dynamic {
    i64::try_from(value).unwrap_or(i64::MAX).into()
}

/// Returns the whole number that a value is, or equals as `2.0` does.
pub(super) fn whole_number(value: &Dynamic) -> Option<i64> {
    value
        .as_int()
        .ok()
        .or_else(|| exactly_whole(value.as_float().ok()?))
}

/// Returns a value as a fraction, if it is any number.
pub(super) fn any_number(value: &Dynamic) -> Option<f64> {
    value
        .as_float()
        .or_else(|_| value.as_int().map(|number| number as f64))
        .ok()
}

/// Returns the order of two numbers of any kind; `None` for other values and NaN.
pub(super) fn compare_numbers(left: &Dynamic, right: &Dynamic) -> Option<Ordering> {
    match (whole_number(left), whole_number(right)) {
        (Some(left), Some(right)) => Some(left.cmp(&right)),
        _ => any_number(left)?.partial_cmp(&any_number(right)?),
    }
}

/// Returns a map with these fields.
pub(super) fn map_of<'a>(fields: impl IntoIterator<Item = (&'a str, Dynamic)>) -> Dynamic {
    let fields = fields.into_iter().map(|(key, value)| (key.into(), value));
    fields.collect::<Map>().into()
}

/// Returns about how many bytes a value occupies outside itself.
pub(super) fn heap_bytes(value: &Dynamic) -> usize {
    /// The bytes of an entry of a map, including its share of the unused capacity.
    const ENTRY_BYTES: usize = 64;
    if let Ok(list) = value.as_array_ref() {
        list.iter()
            .map(|item| size_of::<Dynamic>() + heap_bytes(item))
            .sum()
    } else if let Ok(map) = value.as_map_ref() {
        let entries = map.iter();
        entries
            .map(|(key, item)| ENTRY_BYTES + key.len() + heap_bytes(item))
            .sum()
    } else if let Some(pointer) = value.read_lock::<FnPtr>() {
        pointer
            .iter_curry()
            .map(|item| ENTRY_BYTES + heap_bytes(item))
            .sum()
    } else {
        value
            .as_immutable_string_ref()
            .map_or(0, |text| RC_OVERHEAD + text.len())
    }
}

/// Returns a value as JSON.
pub(crate) fn to_json(value: &Dynamic) -> Value {
    serde_json::to_value(AsJson::new(value)).unwrap_or_default()
}

/// Returns JSON as a value of a script.
pub(crate) fn from_json(json: &Value) -> Dynamic {
    parse_lossy(json.to_string().as_bytes())
}

/// Returns a value as JSON in which `2.0` is `2`, so that equal values have equal JSON.
pub(super) fn comparable_json(value: &Dynamic) -> Value {
    serde_json::to_value(AsJson::for_purpose(value, Purpose::Compare)).unwrap_or_default()
}

/// Returns a value as JSON in one line, or `nothing` for `()`.
pub(crate) fn json_text(value: &Dynamic) -> String {
    if value.is_unit() {
        "nothing".to_owned()
    } else {
        to_json(value).to_string()
    }
}

/// Returns a short form of a value for an error message, or `nothing` for `()`.
pub(super) fn describe_for_error(value: &Dynamic) -> String {
    const CHARS_MAX: usize = 40;
    if value.is_unit() {
        "nothing".to_owned()
    } else {
        brief(&to_json(value), CHARS_MAX)
    }
}

/// Returns a value in a notation close to Rhai's, shortened to about `chars_max` characters: the first entries of a map,
/// and the last items of a list, which are the latest.
pub(crate) fn brief(value: &Value, chars_max: usize) -> String {
    /// Takes texts until no characters are left, and ends with the number of those that are left out.
    fn texts_that_fit(
        candidates: impl ExactSizeIterator<Item = String>,
        mut chars_left: usize,
    ) -> Vec<String> {
        let count = candidates.len();
        let has_space_left = |text: &String| {
            let has_space = chars_left > 0;
            chars_left = chars_left.saturating_sub(text.chars().count() + ", ".len());
            has_space
        };
        let mut texts: Vec<String> = candidates.take_while(has_space_left).collect();
        if texts.len() < count {
            texts.push(format!("… {} more", count - texts.len()));
        }
        texts
    }
    match value {
        Value::Null => "()".to_owned(),
        Value::String(text) => quoted(text),
        Value::Array(list) => {
            let mut items = texts_that_fit(
                list.iter().rev().map(|item| brief(item, chars_max / 2)),
                chars_max,
            );
            items.reverse();
            format!("[{}]", items.join(", "))
        }
        Value::Object(map) if map.is_empty() => "#{}".to_owned(),
        Value::Object(map) => {
            let brief_entry = |(key, item): (&String, _)| {
                format!("{}: {}", printable(key), brief(item, chars_max / 2))
            };
            let entries = texts_that_fit(map.iter().map(brief_entry), chars_max);
            format!("#{{ {} }}", entries.join(", "))
        }
        Value::Bool(_) | Value::Number(_) => value.to_string(),
    }
}

/// Returns the fields of a node's `state` for display, as names and shortened values.
pub(crate) fn brief_fields(state: &Value) -> Vec<(String, String)> {
    /// The length of a value, in characters.
    const VALUE_CHARS_MAX: usize = 200;
    let fields = state.as_object().into_iter().flatten();
    fields
        .map(|(name, value)| (printable(name).into_owned(), brief(value, VALUE_CHARS_MAX)))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn values_are_readable_and_short() {
        for (value, chars_max, expected) in [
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
            assert_eq!(brief(&value, chars_max), expected);
        }
        let deep = (0..60).fold(json!("x".repeat(500)), |inner, _| json!([1, inner]));
        assert!(brief(&deep, 200).chars().count() < 1_000);
    }
}
