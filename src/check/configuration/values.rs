//! The value of a known setting as its system understands it, written with numbers and with the words of this file alone.

use super::keys::{Quirk, Role};
use super::{Found, Key, System};
use crate::check::amount::{Amount, write_time};
use crate::check::document::Form;

/// The units that a value keeps.
const UNITS: [&str; 4] = ["ms", "s", "m", "h"];

/// The stand-in for free text, such as a label.
pub(crate) const NOT_SHARED: &str = "not-shared";
pub(crate) const EMPTY: &str = "\"\"";
/// The stand-in for a value of a chart that is empty, and so leaves the default.
pub(crate) const LEFT_EMPTY: &str = "left-empty";

/// A value in plain form, and its amount. Reading that form gives the same again.
type Understood = Result<(String, Amount), Gap>;

/// The reason why a mention of a setting gave no value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Gap {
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

    fn of(plain: &str) -> Option<Self> {
        Some(Self::ALL.iter().find(|(_, word, _)| *word == plain)?.0)
    }

    pub(crate) fn word(self) -> &'static str {
        Self::ALL[self as usize].1
    }
}

/// The way in which a system writes a time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Notation {
    /// A number in the unit of the default.
    Bare,
    /// A text for Go's `ParseDuration`.
    #[default]
    GoText,
    /// The same, with days and weeks.
    LongGoText,
    /// A number with one unit, or milliseconds.
    Hocon,
    /// An expression in Go, where a number is nanoseconds.
    Go,
    Rust,
}

impl Found {
    /// Returns whether its value is one that the setting can have.
    pub(crate) fn is_understood(&self) -> bool {
        self.gap().is_none()
    }

    pub(crate) fn gap(&self) -> Option<Gap> {
        Gap::of(&self.plain)
    }

    /// Returns its value as it is written, if that is a number, a time or a known word. Any other text can be a secret.
    pub(crate) fn shown(&self) -> Option<&str> {
        (self.is_understood() && self.plain != NOT_SHARED).then_some(&self.written)
    }

    /// Returns its value as it was understood, like `700ms`, or the reason why it was not, like `a variable`.
    pub(crate) fn understood(&self) -> String {
        match (self.gap(), &self.value, &*self.plain) {
            (Some(gap), ..) => Gap::ALL[gap as usize].2.to_owned(),
            (_, Amount::Time(millis), _) => write_time(*millis),
            (_, Amount::Flag(_), _) => self.written.clone(),
            (.., NOT_SHARED) => "set".to_owned(),
            (.., EMPTY | LEFT_EMPTY) => "empty".to_owned(),
            (.., plain) => plain.to_owned(),
        }
    }
}

impl System {
    pub(crate) fn notation(&self, key: &Key) -> Notation {
        let bare = self.row(key).has(Quirk::Bare).then_some(Notation::Bare);
        bare.unwrap_or(self.info.notation)
    }

    pub(super) fn is_text(&self, key: &Key) -> bool {
        matches!(Amount::read(key.usual), Amount::Word(_)) && self.row(key).choices().is_empty()
    }

    pub(crate) fn understand(&self, key: &Key, written: &str, form: Form) -> Understood {
        use Amount::{Flag, Number, Time, Word};
        let row = self.row(key);
        let word = |word: &str| Ok((word.to_owned(), Word(word.trim_matches('"').to_owned())));
        let is_variable = is_variable(written, form) && !row.choices().contains(&written);
        let is_text = self.is_text(key);
        // A model has to know a text, and a rule only that there is one.
        let is_needed = !is_text || row.role == Role::Modelled;
        match written {
            _ if let Some(gap) = Gap::of(written) => return Err(gap),
            _ if let Some(meant) = self.vendor.read_word(key, written) => return word(meant),
            "" | "[]" if is_text => return word(EMPTY),
            _ if is_variable && is_needed => return Err(Gap::Variable),
            _ if is_text => return word(NOT_SHARED),
            LEFT_EMPTY => return word(LEFT_EMPTY),
            _ => {}
        }
        let takes_any = row.has(Quirk::TimeOrOff);
        let takes = |number: f64| number.fract() == 0.0 || row.has(Quirk::Fraction);
        let is_chosen = |choice: &&str| choice.eq_ignore_ascii_case(written);
        let chosen = row.choices().into_iter().find(is_chosen);
        let value = match (Amount::read(written), Amount::read(key.usual)) {
            (_, Word(_)) => return word(chosen.ok_or(Gap::Unreadable)?),
            (Flag(is_on), Flag(_)) => return Ok((is_on.to_string(), Flag(is_on))),
            (Number(number), Number(_)) if takes(number) => Number(number),
            (Flag(false), Time(usual)) if usual == 0.0 || takes_any => Time(0.0),
            (Time(millis), Flag(_) | Number(_)) if takes_any => Time(millis),
            (value, Time(_)) => Time(self.millis(key, &value, written, form)?),
            (value, Flag(_)) if takes_any => Time(self.millis(key, &value, written, form)?),
            _ => return Err(Gap::Unreadable),
        };
        let plain = match value {
            _ if !value.is_in_bounds() => return Err(Gap::Unreadable),
            Time(millis) => self.plain_time(key, written, millis, form),
            _ => value.number().unwrap_or_default().to_string(),
        };
        let is_wrong = row.has(Quirk::Lazy) && plain.parse::<u64>().is_err();
        (!is_wrong).then_some((plain, value)).ok_or(Gap::Unreadable)
    }

    /// Returns the time that the system makes of a value.
    fn millis(&self, key: &Key, value: &Amount, written: &str, form: Form) -> Result<f64, Gap> {
        let units = written.split(|c: char| c.is_ascii_digit() || c == '.');
        let units: Vec<&str> = units.filter(|unit| !unit.is_empty()).collect();
        let is_go = |unit: &&str| UNITS.contains(unit) || ["ns", "us", "µs"].contains(unit);
        let is_long_go = |unit: &&str| is_go(unit) || ["d", "w"].contains(unit);
        let is_hocon = matches!(units[..], [unit] if !["sec", "min", "w"].contains(&unit.trim()));
        use {Amount::*, Notation::*};
        match (value, self.notation(key)) {
            (Number(number), Bare) => Ok(number * key.unit()),
            (Number(0.0), _) => Ok(0.0),
            (Number(millis), Hocon) => Ok(*millis),
            (Number(nanos), Go) => Ok(nanos.round() / 1e6),
            (Time(millis), _) if form.is_code() => Ok(*millis),
            (Number(_), GoText | LongGoText) if !form.is_code() => Err(Gap::WrongUnit),
            (Time(_), GoText) if !units.iter().all(is_go) => Err(Gap::WrongUnit),
            (Time(_), LongGoText) if !units.iter().all(is_long_go) => Err(Gap::WrongUnit),
            (Time(_), Hocon) if !is_hocon => Err(Gap::Unreadable),
            (Time(millis), _) => Ok(*millis),
            _ => Err(Gap::Unreadable),
        }
    }

    /// Writes a time in the unit that it had, if possible, and without a rounding error.
    fn plain_time(&self, key: &Key, written: &str, millis: f64, form: Form) -> String {
        let is_number = matches!(Amount::read(written), Amount::Number(_));
        // A unit is a mistake only in a file.
        let is_duration = form.is_code() && self.info.notation == Notation::Rust;
        if self.notation(key) == Notation::Bare && (is_number || is_duration) {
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
    let is_name = written.contains(char::is_alphabetic) && !written.starts_with(char::is_numeric);
    let is_known = !matches!(Amount::read(written), Amount::Word(_));
    let marks = ["$", "{{", "<%", "%s", "%d", "%(", "#{"];
    marks.iter().any(|mark| written.contains(mark))
        || ["var.", "local."].iter().any(|it| written.starts_with(it))
        || form.is_code() && is_name && !is_known
}
