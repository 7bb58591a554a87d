//! Values of settings: times, numbers and words, in the notations of configuration files and programs.

use crate::base::time::Span;

/// The value of a setting.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Amount {
    /// A time in milliseconds.
    Time(f64),
    /// A number without a unit.
    Number(f64),
    /// Yes or no.
    Flag(bool),
    /// Anything else.
    Word(String),
}

/// Units, in milliseconds. The functions of Rust's `Duration` stand before their number.
const UNITS: [(&str, f64); 8] = [
    ("ns nanosecond nanoseconds from_nanos", 1e-6),
    ("us µs microsecond microseconds from_micros", 1e-3),
    ("ms millis millisecond milliseconds from_millis", 1.0),
    (
        "s sec second seconds from_secs from_secs_f32 from_secs_f64",
        1e3,
    ),
    ("m min minute minutes from_mins", 6e4),
    ("h hour hours from_hours", 3.6e6),
    ("d day days", 8.64e7),
    ("w week weeks", 6.048e8),
];

/// Words of programs that mean nothing here.
const IGNORED: &str = "time duration std core tokio some finiteduration ofseconds";

impl Amount {
    /// The longest time that a setting can have.
    pub(crate) const TIME_MAX: Span = Span::MAX;
    /// The largest number that a setting can have.
    pub(crate) const NUMBER_MAX: u32 = u32::MAX;

    /// Reads `1.5s`, `1h30m`, `2 * time.Second`, `Duration::from_secs(2)`, `true` or `4`. A text with a minus sign is a word.
    pub(crate) fn read(text: &str) -> Self {
        let text = text.trim().trim_matches(['"', '\'', '`']).trim();
        let word = || Self::Word(text.to_owned());
        match text.to_lowercase().as_str() {
            "true" | "yes" | "on" => return Self::Flag(true),
            "false" | "no" | "off" | "none" | "disabled" => return Self::Flag(false),
            _ if text.contains(['-', '−']) => return word(),
            _ => {}
        }
        let (mut sum, mut number, mut unit_before) = (0.0, None, None);
        let mut has_unit = false;
        for token in tokens(text) {
            let digits = token.replace('_', "");
            if let Ok(found) = digits.parse::<f64>() {
                match unit_before.take() {
                    Some(unit) => sum += found * unit,
                    // Two numbers without a unit between them are no amount.
                    None if number.is_some() => return word(),
                    None => number = Some(found),
                }
                continue;
            }
            let lower = token.to_lowercase();
            let is_among = |words: &str| words.split(' ').any(|word| word == lower);
            match UNITS.iter().find(|(names, _)| is_among(names)) {
                Some((_, unit)) if lower.starts_with("from_") => unit_before = Some(*unit),
                Some((_, unit)) => sum += number.take().unwrap_or(1.0) * unit,
                None if is_among(IGNORED) => continue,
                None => return word(),
            }
            has_unit = true;
        }
        match number {
            _ if has_unit => Self::Time(sum),
            Some(number) => Self::Number(number),
            None => word(),
        }
    }

    /// Reads a value whose unit is that of the default if it has none itself.
    pub(crate) fn read_like(text: &str, usual: &str) -> Self {
        let unit = usual.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.');
        match (Self::read(text), Self::read(usual)) {
            (Self::Number(number), Self::Time(_)) => Self::read(&format!("{number}{unit}")),
            (Self::Flag(false), Self::Time(_)) => Self::Time(0.0),
            (amount, _) => amount,
        }
    }

    /// Returns whether a setting can have it. Infinity and NaN are out of bounds.
    pub(crate) fn is_in_bounds(&self) -> bool {
        match self {
            Self::Time(millis) => *millis <= Self::TIME_MAX.as_secs_f64() * 1e3,
            Self::Number(number) => *number <= f64::from(Self::NUMBER_MAX),
            Self::Flag(_) | Self::Word(_) => true,
        }
    }

    /// Returns the number, a time in milliseconds.
    pub(crate) fn number(&self) -> Option<f64> {
        match self {
            Self::Time(number) | Self::Number(number) => Some(*number),
            Self::Flag(_) | Self::Word(_) => None,
        }
    }
}

/// Splits a text into numbers and words.
fn tokens(text: &str) -> impl Iterator<Item = &str> {
    let mut rest = text;
    std::iter::from_fn(move || {
        rest = rest.trim_start_matches(|c: char| !c.is_alphanumeric() && c != '_');
        let first = rest.chars().next()?;
        let is_number = first.is_ascii_digit();
        let is_part = |(at, c): (usize, char)| match is_number {
            true => c.is_ascii_digit() || ['.', '_'].contains(&c),
            // `h` in `1h30m`, but `from_secs_f64`.
            false => {
                c.is_alphabetic() || c == '_' || c.is_ascii_digit() && rest[..at].contains("_f")
            }
        };
        let end = rest.char_indices().find(|place| !is_part(*place));
        let end = end.map_or(rest.len(), |(at, _)| at);
        let (token, after) = rest.split_at(end);
        rest = after;
        Some(token.trim_end_matches('.'))
    })
}

/// Writes a time like `1.5s` or `200ms`.
pub(crate) fn write_time(millis: f64) -> String {
    match millis {
        millis if millis >= 3.6e6 && millis % 3.6e6 == 0.0 => format!("{}h", millis / 3.6e6),
        millis if millis >= 1e3 => format!("{}s", millis / 1e3),
        millis => format!("{millis}ms"),
    }
}
