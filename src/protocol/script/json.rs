//! A script's values as JSON, written and read without a tree in between.

use std::fmt;

use rhai::{Array, Dynamic, ImmutableString, Map};
use serde::de::{Deserialize, Deserializer, MapAccess, SeqAccess, Visitor};
use serde::ser::{Error as _, Serialize, Serializer};

/// How deep lists and maps may be nested, because JSON is parsed only to a limited depth. Any deeper value is written as null.
const JSON_DEPTH_MAX: usize = 100;

/// Returns the whole number that a fraction equals, if there is one.
pub(super) fn exactly_whole(number: f64) -> Option<i64> {
    let is_in_range = (i64::MIN as f64..i64::MAX as f64).contains(&number);
    (is_in_range && number.fract() == 0.0).then_some(number as i64)
}

/// What JSON is written for. It decides about fractions.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Purpose {
    /// Infinity and NaN become texts.
    Show,
    /// Also, `2.0` becomes `2`.
    Compare,
    /// Infinity and NaN are refused; the error is their name.
    Send,
}

/// A script's value that can be serialized as JSON. Types that JSON lacks are written as texts.
pub(super) struct AsJson<'a> {
    value: &'a Dynamic,
    levels_left: usize,
    purpose: Purpose,
}

impl<'a> AsJson<'a> {
    pub(super) fn new(value: &'a Dynamic) -> Self {
        Self::for_purpose(value, Purpose::Show)
    }

    pub(super) fn for_purpose(value: &'a Dynamic, purpose: Purpose) -> Self {
        Self {
            value,
            levels_left: JSON_DEPTH_MAX,
            purpose,
        }
    }

    fn serialize_fraction<S: Serializer>(
        &self,
        number: f64,
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        if let Some(whole) = exactly_whole(number).filter(|_| self.purpose == Purpose::Compare) {
            return serializer.serialize_i64(whole);
        }
        if number.is_finite() {
            return serializer.serialize_f64(number);
        }

        let name = match number {
            f64::INFINITY => "infinity",
            f64::NEG_INFINITY => "-infinity",
            _ => "NaN",
        };
        if self.purpose == Purpose::Send {
            return Err(S::Error::custom(name));
        }
        serializer.serialize_str(name)
    }
}

impl Serialize for AsJson<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let value = self.value;
        let Some(levels_left) = self.levels_left.checked_sub(1) else {
            return serializer.serialize_unit();
        };
        let purpose = self.purpose;
        if let Some(text) = value.read_lock::<ImmutableString>() {
            serializer.serialize_str(&text)
        } else if let Some(map) = value.read_lock::<Map>() {
            serializer.collect_map(map.iter().map(|(key, value)| {
                (
                    key.as_str(),
                    AsJson {
                        value,
                        levels_left,
                        purpose,
                    },
                )
            }))
        } else if let Some(list) = value.read_lock::<Array>() {
            serializer.collect_seq(list.iter().map(|value| AsJson {
                value,
                levels_left,
                purpose,
            }))
        } else if let Ok(number) = value.as_int() {
            serializer.serialize_i64(number)
        } else if let Ok(number) = value.as_float() {
            self.serialize_fraction(number, serializer)
        } else if let Ok(boolean) = value.as_bool() {
            serializer.serialize_bool(boolean)
        } else if value.is_unit() {
            serializer.serialize_unit()
        } else {
            serializer.collect_str(value)
        }
    }
}

/// Parses JSON into a script's value; `()` if it is invalid. Whole numbers beyond `i64` become 0.
pub(super) fn parse_lossy(json: &[u8]) -> Dynamic {
    let parsed = str::from_utf8(json)
        .ok()
        .and_then(|json| serde_json::from_str(json).ok());
    parsed.map_or(Dynamic::UNIT, |ParsedValue(value)| value)
}

/// A script's value that is deserialized from JSON.
struct ParsedValue(Dynamic);

/// The key of a map. A short one needs no allocation.
struct MapKey(rhai::Identifier);

struct ValueVisitor;
struct KeyVisitor;

impl<'de> Deserialize<'de> for ParsedValue {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(ValueVisitor).map(Self)
    }
}

impl<'de> Deserialize<'de> for MapKey {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_str(KeyVisitor)
    }
}

impl Visitor<'_> for KeyVisitor {
    type Value = MapKey;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a key")
    }

    fn visit_str<E>(self, text: &str) -> Result<MapKey, E> {
        Ok(MapKey(text.into()))
    }
}

impl<'de> Visitor<'de> for ValueVisitor {
    type Value = Dynamic;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("any value")
    }

    fn visit_unit<E>(self) -> Result<Dynamic, E> {
        Ok(Dynamic::UNIT)
    }

    fn visit_bool<E>(self, boolean: bool) -> Result<Dynamic, E> {
        Ok(boolean.into())
    }

    fn visit_i64<E>(self, number: i64) -> Result<Dynamic, E> {
        Ok(number.into())
    }

    fn visit_u64<E>(self, number: u64) -> Result<Dynamic, E> {
        Ok(i64::try_from(number).unwrap_or_default().into())
    }

    fn visit_f64<E>(self, number: f64) -> Result<Dynamic, E> {
        Ok(number.into())
    }

    fn visit_str<E>(self, text: &str) -> Result<Dynamic, E> {
        Ok(text.into())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Dynamic, A::Error> {
        let mut list = Array::new();
        while let Some(ParsedValue(item)) = items.next_element()? {
            list.push(item);
        }
        Ok(Dynamic::from_array(list))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut entries: A) -> Result<Dynamic, A::Error> {
        let mut map = Map::new();
        while let Some((MapKey(key), ParsedValue(value))) = entries.next_entry()? {
            map.insert(key, value);
        }
        Ok(Dynamic::from_map(map))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fraction_arrives_with_every_bit() {
        let spread =
            (1..5_000_u64).map(|it| f64::from_bits(it.wrapping_mul(0x9E37_79B9_7F4A_7C15)));
        for number in spread
            .chain([2.0, -0.0, 5e-324, f64::MAX])
            .filter(|it| it.is_finite())
        {
            let json = serde_json::to_vec(&AsJson::for_purpose(&number.into(), Purpose::Send))
                .expect("finite");
            assert_eq!(
                parse_lossy(&json).as_float().map(f64::to_bits),
                Ok(number.to_bits())
            );
        }
    }

    #[test]
    fn json_is_read_and_written_again() {
        let round_trip = |json: &str| {
            serde_json::to_string(&AsJson::new(&parse_lossy(json.as_bytes()))).expect(json)
        };
        let every_type = r#"{"a\"\n":[null,true,-9223372036854775808,"é\u0001"],"b":{},"c":[]}"#;
        assert_eq!(round_trip(every_type), every_type);
        assert_eq!(round_trip("[0.5, 18446744073709551615]"), "[0.5,0]");
        assert_eq!(round_trip("[1,"), "null");
        let nested =
            |inner: &str, depth| format!("{}{inner}{}", "[".repeat(depth), "]".repeat(depth));
        assert_eq!(
            round_trip(&nested("1", JSON_DEPTH_MAX + 1)),
            nested("null", JSON_DEPTH_MAX)
        );
    }
}
