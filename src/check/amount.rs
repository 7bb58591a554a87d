//! Values of settings: times, numbers and words, in the notations of configuration files and programs.

use crate::base::time::Span;

/// The value of a setting.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Amount {
    /// A time in milliseconds.
    Time(f64),
    /// A number without a unit.
    Number(f64),
    Flag(bool),
    Word(String),
}

/// The units of time in configuration files, the names that programs have for them, and their milliseconds.
#[rustfmt::skip]
const UNITS: [(&str, &str, f64); 8] = [
    ("ns nano nanos nanosecond nanoseconds", "Nanosecond from_nanos", 1e-6),
    ("us µs micro micros microsecond microseconds", "Microsecond from_micros", 1e-3),
    ("ms milli millis millisecond milliseconds", "Millisecond from_millis ofMillis", 1.0),
    ("s sec second seconds", "Second from_secs from_secs_f32 from_secs_f64 ofSeconds", 1e3),
    ("m min minute minutes", "Minute from_mins ofMinutes", 6e4),
    ("h hour hours", "Hour from_hours ofHours", 3.6e6),
    ("d day days", "", 8.64e7),
    ("w week weeks", "", 6.048e8),
];
/// What else can follow a number, and its factor.
const SUFFIXES: [(&str, f64); 4] = [
    ("u8 u16 u32 u64 usize f32 f64 L", 1.0),
    ("kb KB KiB", 1_024.0),
    ("mb MB MiB", 1_048_576.0),
    ("gb GB GiB", 1_073_741_824.0),
];
/// The functions of programs that return their argument, by the ends of their names.
const CONVERSIONS: &str = "Some time.Duration int int64 uint float64 valueOf toString NonZero::new NonZeroU8::new \
    NonZeroU32::new NonZeroUsize::new";
/// The longest value in bytes.
const BYTES_MAX: usize = 120;

fn is_among(word: &str, words: &str) -> bool {
    !word.is_empty() && words.split(' ').any(|listed| listed == word)
}

pub(crate) fn is_time_unit(word: &str) -> bool {
    UNITS.iter().any(|(names, ..)| is_among(word, names))
}

impl Amount {
    pub(crate) const TIME_MAX: Span = Span::MAX;
    pub(crate) const NUMBER_MAX: u32 = u32::MAX;

    /// Reads `1.5s`, `1h30m`, `2 * time.Second`, `Duration::from_secs(2)`, `true` or `4`. Whatever is not wholly understood is a word.
    pub(crate) fn read(text: &str) -> Self {
        let text = text.trim().trim_matches(['"', '\'', '`']).trim();
        match text.to_lowercase().as_str() {
            "true" | "yes" | "on" => return Self::Flag(true),
            "false" | "no" | "off" | "none" | "disabled" => return Self::Flag(false),
            _ => {}
        }
        let mut expression = Expression(text);
        let value = (text.len() <= BYTES_MAX).then(|| expression.sum());
        match value.flatten().filter(|_| expression.0.trim().is_empty()) {
            Some((number, 0)) => Self::Number(number),
            // No system is finer than a nanosecond, and `0.7s` is exactly `700ms`.
            Some((millis, 1)) => Self::Time((millis * 1e6).round() / 1e6),
            _ => Self::Word(text.to_owned()),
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

    /// Returns a time of that many milliseconds if it is a time, and otherwise that number.
    pub(crate) fn with_number(&self, number: f64) -> Self {
        match self {
            Self::Time(_) => Self::Time(number),
            _ => Self::Number(number),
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

impl std::fmt::Display for Amount {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Time(millis) => f.write_str(&write_time(*millis)),
            Self::Number(number) => number.fmt(f),
            Self::Flag(is_on) => is_on.fmt(f),
            Self::Word(word) => word.fmt(f),
        }
    }
}

/// The rest of an arithmetic expression. Its values are numbers with a power of milliseconds.
struct Expression<'a>(&'a str);

impl<'a> Expression<'a> {
    fn eat(&mut self, sign: &str) -> bool {
        let rest = self.0.trim_start().strip_prefix(sign);
        self.0 = rest.unwrap_or(self.0);
        rest.is_some()
    }

    fn take(&mut self, is_part: impl Fn(char) -> bool) -> &'a str {
        let text = self.0.trim_start();
        let (part, rest) = text.split_at(text.find(|c| !is_part(c)).unwrap_or(text.len()));
        self.0 = rest;
        part
    }

    fn sum(&mut self) -> Option<(f64, i32)> {
        let (mut sum, power) = self.product()?;
        while self.eat("+") {
            sum += self.product().filter(|(_, other)| *other == power)?.0;
        }
        Some((sum, power))
    }

    fn product(&mut self) -> Option<(f64, i32)> {
        let (mut value, mut power) = self.factor()?;
        loop {
            if self.eat("*") {
                let (factor, other) = self.factor()?;
                value *= factor;
                power += other;
            } else if self.eat("/") {
                value /= self.factor().filter(|(_, other)| *other == 0)?.0;
                // Programs round the quotient of whole numbers.
                (power == 1 || value.fract() == 0.0).then_some(())?;
            } else if self.eat("<<") {
                value *= 1_u64.checked_shl(self.factor()?.0 as u32)? as f64;
            } else {
                return Some((value, power));
            }
        }
    }

    fn factor(&mut self) -> Option<(f64, i32)> {
        let is_digit = |c: char| c.is_ascii_digit() || c == '.';
        if self.0.trim_start().starts_with(is_digit) {
            return self.number();
        }
        let name = self.take(|c| c.is_alphanumeric() || "_.:".contains(c));
        let last = name.rsplit(['.', ':']).next()?;
        let unit = UNITS.iter().find(|(_, names, _)| is_among(last, names));
        if !self.eat("(") {
            let (.., unit) = unit.filter(|_| name.starts_with("time."))?;
            return Some((*unit, 1));
        }
        let (value, power) = self.sum()?;
        self.eat(")").then_some(())?;
        if !self.eat(".unwrap()") && self.eat(".expect(") {
            self.0 = self.0.split_once("\")")?.1;
        }
        let conversions = CONVERSIONS.split(' ');
        let mut prefixes = conversions.filter_map(|it| name.strip_suffix(it));
        let converts = name.is_empty() || prefixes.any(|it| !it.ends_with(char::is_alphanumeric));
        match unit {
            Some((.., unit)) => Some((value * unit, power + 1)),
            None => converts.then_some((value, power)),
        }
    }

    /// Reads `4`, `1_000u64`, `3 seconds` or `1h30m`.
    fn number(&mut self) -> Option<(f64, i32)> {
        let digits = self.take(|c| c.is_ascii_digit() || "._".contains(c));
        let number: f64 = digits.replace('_', "").parse().ok()?;
        let before = self.0;
        let word = self.take(char::is_alphabetic);
        if let Some((.., unit)) = UNITS.iter().find(|(names, ..)| is_among(word, names)) {
            let has_rest = self.0.starts_with(|c: char| c.is_ascii_digit());
            let (rest, power) = if has_rest { self.number()? } else { (0.0, 1) };
            return (power == 1).then_some((number * unit + rest, 1));
        }
        self.0 = before;
        let word = self.take(char::is_alphanumeric);
        let suffix = SUFFIXES.iter().find(|(names, _)| is_among(word, names));
        let plain = word.is_empty().then_some(1.0);
        Some((number * suffix.map(|(_, factor)| *factor).or(plain)?, 0))
    }
}

/// Writes a time like `1.5s` or `200ms`.
pub(crate) fn write_time(millis: f64) -> String {
    match millis {
        millis if millis >= 3.6e6 && millis % 3.6e6 == 0.0 => format!("{}h", millis / 3.6e6),
        millis if millis >= 1e3 => format!("{}s", millis / 1e3),
        millis => format!("{millis}ms"),
    }
}
