//! The value of a known setting as it is understood, written with numbers and with the words of this file alone.

use super::{Amount, Found, Key, write_time};

/// The words that settings choose from. A setting has the list that contains its default.
const CHOICES: [&[&str]; 2] = [&["lan", "wan", "local"], &["deadline", "phi-accrual"]];
/// The units that a value keeps; it may have none.
const UNITS: [&str; 5] = ["", "ms", "s", "m", "h"];

/// The stand-in for a value that is not what its setting needs.
const UNREADABLE: &str = "unreadable";
/// The stand-in for free text, such as a label.
const NOT_SHARED: &str = "not-shared";
/// An empty value.
pub(super) const EMPTY: &str = "\"\"";

impl Key {
    /// Returns the words that it chooses from; none if it takes other values.
    pub(crate) fn choices(&self) -> &'static [&'static str] {
        let own = CHOICES.into_iter().find(|all| all.contains(&self.usual));
        own.unwrap_or_default()
    }

    /// Returns a value in plain form. Reading that form gives the same amount, and the same form again.
    pub(super) fn understand(&self, written: &str) -> String {
        use Amount::{Flag, Number, Time, Word};
        if written.is_empty() {
            return EMPTY.to_owned();
        }
        let value = Amount::read_like(written, self.usual);
        let usual = Amount::read(self.usual);
        let is_other_kind = std::mem::discriminant(&value) != std::mem::discriminant(&usual);
        let word = match (&value, usual) {
            (_, Word(_)) if self.choices().is_empty() => NOT_SHARED,
            (_, Word(_)) => {
                let mut all = self.choices().iter();
                let chosen = all.find(|word| word.eq_ignore_ascii_case(written));
                chosen.unwrap_or(&UNREADABLE)
            }
            _ if !value.is_in_bounds() || is_other_kind && self.concept.is_some() => UNREADABLE,
            (Word(_), _) => UNREADABLE,
            (Flag(is_on), _) => return is_on.to_string(),
            (Number(number), _) => return number.to_string(),
            (Time(millis), _) => return self.plain_time(written, *millis),
        };
        word.to_owned()
    }

    /// Writes a time in the unit that it had, if possible, and without a rounding error.
    fn plain_time(&self, written: &str, millis: f64) -> String {
        let in_unit = |unit| {
            let number: f64 = written.strip_suffix(unit)?.parse().ok()?;
            Some(format!("{number}{unit}"))
        };
        let is_exact = |form: &String| Amount::read_like(form, self.usual) == Amount::Time(millis);
        let forms = UNITS.into_iter().filter_map(in_unit);
        let exact = forms.chain([write_time(millis)]).find(is_exact);
        exact.unwrap_or_else(|| format!("{millis}ms"))
    }
}

impl Found {
    /// Returns whether its value is one that the setting can have.
    pub(crate) fn is_understood(&self) -> bool {
        self.plain != UNREADABLE
    }
}
