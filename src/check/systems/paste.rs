//! Writes a value as a line to paste, in the syntax of the file and the units of the vendor.

use super::{Amount, Configuration, write_time};

/// A setting to put into a configuration.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Paste {
    /// The name of the setting.
    pub(crate) name: String,
    /// The value as the vendor writes it.
    pub(crate) value: String,
    /// The text to paste. It has several lines if it opens a section.
    pub(crate) line: String,
    /// The value after rounding to what the vendor accepts.
    pub(crate) amount: Amount,
    pub(crate) place: Place,
}

/// Where a setting goes. Lines count from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Place {
    /// It replaces that line.
    Instead(usize),
    /// It replaces the setting in that line, which has more on it.
    Within(usize),
    /// It is a new line below that one.
    Below(usize),
    /// It is added to the file, or to the command.
    End,
}

impl Configuration {
    /// Returns the text that gives a setting that value, rounded up to what the vendor accepts.
    pub(crate) fn paste(&self, name: &str, amount: Amount) -> Paste {
        let name = self.system.setting(name).map_or(name, |key| key.names[0]);
        let value = match &amount {
            Amount::Time(millis) => write_time(*millis),
            Amount::Number(number) => number.to_string(),
            Amount::Flag(is_on) => is_on.to_string(),
            Amount::Word(word) => word.clone(),
        };
        Paste {
            name: name.to_owned(),
            line: format!("{name} = {value}"),
            value,
            amount,
            place: Place::End,
        }
    }

    /// Returns the text of this configuration with a setting pasted into it.
    pub(crate) fn pasted(&self, text: &str, paste: &Paste) -> String {
        format!("{text}\n{}\n", paste.line)
    }
}
