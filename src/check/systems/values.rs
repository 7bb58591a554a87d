//! The value of a known setting as its system understands it, written with numbers and with the words of this file alone.

use super::entries::Form;
use super::{Amount, Found, Key, System, write_time};

/// The words that settings choose from. A setting has the list that contains its default.
const CHOICES: [&[&str]; 4] = [
    &["lan", "wan", "local"],
    &["deadline", "phi-accrual"],
    &["PhiAccrualFailureDetector", "DeadlineFailureDetector"],
    &[
        "keep-majority",
        "static-quorum",
        "keep-oldest",
        "down-all",
        "lease-majority",
    ],
];
/// The units that a value keeps.
const UNITS: [&str; 4] = ["ms", "s", "m", "h"];

/// The stand-in for free text, such as a label.
pub(super) const NOT_SHARED: &str = "not-shared";
/// An empty value.
pub(super) const EMPTY: &str = "\"\"";
/// Akka's own downing provider.
pub(super) const RESOLVER: &str = "SplitBrainResolverProvider";

/// The reason why a mention of a setting gave no value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Gap {
    Unreadable,
    /// A time that Go's `ParseDuration` refuses.
    WrongUnit,
    Variable,
    Conditional,
    Misplaced,
    Misspelt,
    /// The name stands in the text, but not as a setting.
    Unread,
}

impl Gap {
    /// Each gap, the word that stands in for its value, and its reason. The words are part of the format of links.
    const ALL: [(Self, &str, &str); 7] = [
        (Self::Unreadable, "unreadable", "not a valid value"),
        (Self::WrongUnit, "wrong-unit", "not a valid time"),
        (Self::Variable, "a-variable", "a variable"),
        (Self::Conditional, "conditional", "under a condition"),
        (Self::Misplaced, "misplaced", "in the wrong section"),
        (Self::Misspelt, "misspelt", "misspelt"),
        (Self::Unread, "unread", "no value found"),
    ];

    pub(super) fn of(plain: &str) -> Option<Self> {
        Self::ALL
            .iter()
            .find(|(_, word, _)| *word == plain)
            .map(|(gap, ..)| *gap)
    }

    pub(super) fn word(self) -> &'static str {
        Self::ALL[self as usize].1
    }

    pub(super) fn reason(self) -> &'static str {
        Self::ALL[self as usize].2
    }
}

/// The way in which a system writes a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Notation {
    /// A number in the unit of the default.
    Bare,
    /// A text for Go's `ParseDuration`.
    GoText,
    /// A number with one unit, or milliseconds.
    Hocon,
    /// An expression in Go, where a number is nanoseconds.
    Go,
    Rust,
}

impl Key {
    /// Returns the words that it chooses from; none if it takes other values.
    pub(crate) fn choices(&self) -> &'static [&'static str] {
        let own = CHOICES.into_iter().find(|all| all.contains(&self.usual));
        own.unwrap_or_default()
    }

    /// Returns the milliseconds in the unit of its default.
    pub(super) fn unit(&self) -> f64 {
        let unit = self
            .usual
            .trim_start_matches(|c: char| c.is_ascii_digit() || c == '.');
        Amount::read(&format!("1{unit}")).number().unwrap_or(1.0)
    }
}

impl Found {
    /// Returns whether its value is one that the setting can have.
    pub(crate) fn is_understood(&self) -> bool {
        self.gap().is_none()
    }

    pub(super) fn gap(&self) -> Option<Gap> {
        Gap::of(&self.plain)
    }
}

impl System {
    pub(super) fn notation(&self, key: &Key) -> Notation {
        match self.name {
            _ if self.has_trait(key, "bare") => Notation::Bare,
            "Akka, Pekko" => Notation::Hocon,
            "memberlist" | "gossipsub (Go)" => Notation::Go,
            _ if self.is_in_rust() => Notation::Rust,
            _ => Notation::GoText,
        }
    }

    pub(super) fn is_in_rust(&self) -> bool {
        let names = ["foca", "iroh", "Quickwit", "gossipsub (Rust)"];
        names.iter().any(|name| self.name.starts_with(name))
    }

    /// Returns a value in plain form, and its amount. Reading that form gives the same again.
    pub(super) fn understand(
        &self,
        key: &Key,
        written: &str,
        form: Form,
    ) -> Result<(String, Amount), Gap> {
        use Amount::{Flag, Number, Time, Word};
        let usual = Amount::read(key.usual);
        let word = |word: &str| Ok((word.to_owned(), Word(word.trim_matches('"').to_owned())));
        let is_provider = key.names[0].ends_with("downing-provider-class");
        let is_text = matches!(usual, Word(_)) && key.choices().is_empty();
        match written {
            _ if let Some(gap) = Gap::of(written) => return Err(gap),
            "" | "[]" if is_text => return word(EMPTY),
            _ if is_text && !is_provider => return word(NOT_SHARED),
            _ if is_variable(written, form) => return Err(Gap::Variable),
            _ if is_text && written.ends_with(RESOLVER) => return word(RESOLVER),
            _ if is_text && written.ends_with("NoDowning") => return word(EMPTY),
            _ if is_text => return word(NOT_SHARED),
            _ => {}
        }
        let value = Amount::read(written);
        let takes_any = self.has_trait(key, "any");
        let value = match (value, usual) {
            (_, Word(_)) => {
                let last = written.rsplit('.').next().unwrap_or_default();
                let chosen = key
                    .choices()
                    .iter()
                    .find(|own| own.eq_ignore_ascii_case(last));
                return word(chosen.ok_or(Gap::Unreadable)?);
            }
            (Flag(is_on), Flag(_)) => return Ok((is_on.to_string(), Flag(is_on))),
            (Number(number), Number(_))
                if number.fract() == 0.0 || self.has_trait(key, "fraction") =>
            {
                Number(number)
            }
            (Flag(false), Time(usual)) if usual == 0.0 || takes_any => {
                return Ok(("0ms".to_owned(), Time(0.0)));
            }
            (Time(millis), Flag(_) | Number(_)) if takes_any => Time(millis),
            (value, Time(_)) => Time(self.millis(key, &value, written, form)?),
            _ => return Err(Gap::Unreadable),
        };
        let plain = match value {
            _ if !value.is_in_bounds() => return Err(Gap::Unreadable),
            Time(millis) => self.plain_time(key, written, millis, form),
            _ => value.number().unwrap_or_default().to_string(),
        };
        Ok((plain, value))
    }

    /// Returns the time that the system makes of a value.
    fn millis(&self, key: &Key, value: &Amount, written: &str, form: Form) -> Result<f64, Gap> {
        let units = || {
            written
                .split(|c: char| c.is_ascii_digit() || c == '.')
                .filter(|own| !own.is_empty())
        };
        let is_go = || units().all(|unit| ["ns", "us", "µs", "ms", "s", "m", "h"].contains(&unit));
        let is_hocon = || {
            units().count() == 1 && !units().any(|own| ["sec", "min", "w"].contains(&own.trim()))
        };
        match (value, self.notation(key)) {
            (Amount::Number(number), Notation::Bare) => Ok(number * key.unit()),
            (Amount::Number(number), _) if *number == 0.0 => Ok(0.0),
            (Amount::Number(number), Notation::Hocon) => Ok(*number),
            (Amount::Number(number), Notation::Go) => Ok(number.round() / 1e6),
            (Amount::Number(_), Notation::GoText) if !form.is_code() => Err(Gap::WrongUnit),
            (Amount::Time(_), Notation::GoText) if !form.is_code() && !is_go() => {
                Err(Gap::WrongUnit)
            }
            (Amount::Time(_), Notation::Hocon) if !form.is_code() && !is_hocon() => {
                Err(Gap::Unreadable)
            }
            (Amount::Time(millis), _) => Ok(*millis),
            _ => Err(Gap::Unreadable),
        }
    }

    /// Writes a time in the unit that it had, if possible, and without a rounding error.
    fn plain_time(&self, key: &Key, written: &str, millis: f64, form: Form) -> String {
        let is_bare = self.notation(key) == Notation::Bare;
        // A unit is a mistake only in a file.
        if is_bare && matches!(Amount::read(written), Amount::Number(_))
            || is_bare && form.is_code() && self.is_in_rust()
        {
            return (millis / key.unit()).to_string();
        }
        let in_unit = |unit| {
            let number: f64 = written.strip_suffix(unit)?.parse().ok()?;
            Some(format!("{number}{unit}"))
        };
        let is_exact = |form: &String| Amount::read(form) == Amount::Time(millis);
        let forms = UNITS.into_iter().filter_map(in_unit);
        let exact = forms.chain([write_time(millis)]).find(is_exact);
        exact.unwrap_or_else(|| format!("{millis}ms"))
    }
}

/// Returns whether a value comes from somewhere else: the environment, a template, or a name in a program.
fn is_variable(written: &str, form: Form) -> bool {
    let is_name =
        written.contains(char::is_alphabetic) && !written.starts_with(|c: char| c.is_ascii_digit());
    let is_known = || {
        !matches!(Amount::read(written), Amount::Word(_))
            || CHOICES.iter().any(|all| all.contains(&written))
    };
    let marks = ["$", "{{", "<%", "%s", "%d", "%(", "#{"];
    marks.iter().any(|mark| written.contains(mark))
        || ["var.", "local."]
            .iter()
            .any(|start| written.starts_with(start))
        || form.is_code() && is_name && !is_known()
}
