//! Writes a value as a line to paste, in the syntax of the file and the units of the vendor.

use std::ops::Range;

use super::keys::Quirk;
use super::names::Name;
use super::values::{Gap, Notation};
use super::{Configuration, Found, Key};
use crate::check::amount::{Amount, write_time};
use crate::check::document::{Entry, Form, HIDDEN, is_of_name};

pub(crate) use programs::Program;

mod additions;
mod programs;

/// The longest line that is given whole.
const LINE_MAX: usize = 100;
/// The most places in which one setting is replaced.
const CHANGES_MAX: usize = 100;
/// The words of a language that can stand around a setting.
const SYNTAX: &str = "property prop name key value const export ENV CONFIG SET";

/// A setting to put into a configuration.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Paste {
    pub(crate) name: String,
    /// The value as the vendor writes it.
    pub(crate) value: String,
    /// The text to paste. It has several lines if it opens a section.
    pub(crate) line: String,
    /// The value after rounding to what the vendor accepts.
    pub(crate) amount: Amount,
    pub(crate) place: Destination,
    /// The changes to the text: one for each place that has the setting.
    changes: Vec<Amendment>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Amendment {
    line: usize,
    /// The text that is replaced; empty for new lines above that one, or at the end if there is none.
    old: String,
    /// The same for an output, which has no piece of a value.
    pub(crate) shown_old: String,
    /// Which one of several such texts in the line it is, from 0; `None` if there is no other.
    pub(crate) nth: Option<usize>,
    new: String,
    /// The new text for an output.
    shown: String,
    place: Destination,
}

impl Amendment {
    fn new(place: Destination, line: usize, old: &str, new: String) -> Self {
        Self {
            line,
            old: old.to_owned(),
            shown_old: old.to_owned(),
            nth: None,
            shown: new.clone(),
            new,
            place,
        }
    }

    /// Returns it with a `stand_in` for a `part` of the configuration in all that an output has.
    fn hiding(mut self, part: &str, stand_in: &str) -> Self {
        if !part.is_empty() {
            // Without its quotes, a program does not compile until the string is filled in.
            let unquoted = stand_in.replace("\"…\"", "…").replace("`…`", "…");
            self.shown = self.shown.replace(part, &unquoted);
            self.shown_old = self.shown_old.replace(part, stand_in);
        }
        self
    }

    pub(crate) fn above(line: usize, new: String) -> Self {
        match line {
            2..usize::MAX => Self::new(Destination::Below(line - 1), line, "", new),
            _ => Self::new(Destination::End, line, "", new),
        }
    }

    pub(crate) fn at_end(new: String) -> Self {
        Self::above(usize::MAX, new)
    }

    /// Returns a change that replaces the whole `text` of a line.
    fn instead(line: usize, text: &str, new: String) -> Self {
        Self::new(Destination::Instead(line), line, text, new)
    }

    /// Returns a change that replaces a `part` of the `text` of a line.
    fn within(line: usize, text: &str, part: Range<usize>, new: String) -> Self {
        let old = text.get(part.clone()).unwrap_or_default();
        let places = || text.match_indices(old).map(|(at, _)| at);
        let nth = places().take_while(|at| *at < part.start).count();
        let mut change = Self::new(Destination::Within(line), line, old, new);
        change.nth = places().nth(1).map(|_| nth);
        change
    }

    /// Returns a change that puts something before and after such a part.
    fn around(line: usize, text: &str, part: Range<usize>, [start, end]: [&str; 2]) -> Self {
        let new = format!("{start}{}{end}", text.get(part.clone()).unwrap_or_default());
        Self::within(line, text, part, new)
    }
}

impl Paste {
    /// Returns its change, if that replaces a part of a line.
    pub(crate) fn replaced(&self) -> Option<&Amendment> {
        let last = self.changes.last();
        last.filter(|it| matches!(it.place, Destination::Within(_)))
    }

    /// Returns what to do with it, without a capital. The replaced text follows, if there is one, and then the text to paste.
    pub(crate) fn instruction(&self) -> String {
        let which = match self.replaced().and_then(|it| it.nth) {
            None => String::new(),
            Some(nth @ 0..2) => [" the first", " the second"][nth].to_owned(),
            Some(nth) => format!(" occurrence {} of", nth + 1),
        };
        match self.place {
            Destination::Instead(line) => format!("change line {line} to"),
            Destination::Within(line) => format!("in line {line}, replace{which}"),
            Destination::Below(line) => format!("below line {line}, add"),
            Destination::End => "add".to_owned(),
        }
    }
}

/// Where a setting goes. Lines count from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Destination {
    /// It replaces that line.
    Instead(usize),
    /// It replaces [a part](Paste::replaced) of that line.
    Within(usize),
    /// It is a new line below that one.
    Below(usize),
    /// It is added to the file, or to the command.
    End,
}

impl Configuration {
    /// Returns the text that gives a setting that value, rounded up to what the vendor accepts.
    pub(crate) fn paste(&self, name: &str, amount: Amount) -> Paste {
        let key = self.setting(name);
        let key = key.expect("BUG: advice is about a known setting");
        let amount = self.accepted(key, amount);
        let value = self.written(key, &amount);
        let lines: Vec<&str> = self.document.text.lines().collect();
        let is_replaced = |gap| matches!(gap, None | Some(Gap::Unreadable | Gap::WrongUnit));
        let readings = self.readings_of(key).filter(|it| is_replaced(it.gap()));
        let changes = readings.take(CHANGES_MAX);
        let changes = changes.filter_map(|it| self.replacement(&lines, it, &value));
        let mut changes: Vec<Amendment> = changes.collect();
        let spelling = self.system.vendor.spelling(self, key);
        let whole = self.value_of(key).map(|found| found.name).or(spelling);
        let whole = whole.unwrap_or(key.names[0]);
        let name = Name::new(key, whole, self.system.row(key).section);
        let last = changes
            .pop()
            .unwrap_or_else(|| self.addition(&lines, name, &value));
        Paste {
            name: whole.to_owned(),
            value,
            line: last.shown.clone(),
            amount,
            place: last.place,
            changes: changes.into_iter().chain([last]).collect(),
        }
    }

    /// Returns the text of this configuration with a setting pasted into it.
    #[cfg(any(test, all(target_arch = "wasm32", feature = "ui")))]
    pub(crate) fn pasted(&self, text: &str, paste: &Paste) -> String {
        let mut lines: Vec<String> = text.lines().map(|line| format!("{line}\n")).collect();
        for change in &paste.changes {
            let Amendment { old, nth, new, .. } = change;
            match lines.get_mut(change.line - 1) {
                Some(line) if old.is_empty() => *line = format!("{new}\n{line}"),
                Some(line) => {
                    if let Some((at, _)) = line.match_indices(&**old).nth(nth.unwrap_or(0)) {
                        line.replace_range(at..at + old.len(), new);
                    }
                }
                None => lines.push(format!("{new}\n")),
            }
        }
        lines.concat()
    }

    /// Rounds a value up to what the vendor accepts.
    fn accepted(&self, key: &Key, amount: Amount) -> Amount {
        let row = self.system.row(key);
        let [least, most] = row.bounds();
        // What is a rounding error above a whole number is that number.
        let up = |number: f64| (number - 1e-6).ceil().abs();
        let rounded = match (&amount, row.has(Quirk::Fraction)) {
            (Amount::Time(it), false) if row.has(Quirk::Bare) => up(it / key.unit()) * key.unit(),
            (Amount::Number(number), true) => up(number * 100.0) / 100.0,
            (Amount::Time(number) | Amount::Number(number), _) => up(*number),
            _ => return amount,
        };
        amount.with_number(rounded.max(least).min(most))
    }

    /// Returns whether the settings are those of a program in Rust.
    fn is_rust(&self) -> bool {
        self.system.info.notation == Notation::Rust && self.system.vendor.form(self) == Form::Code
    }

    /// Writes a value as the vendor does.
    pub(super) fn written(&self, key: &Key, amount: &Amount) -> String {
        if let Some(written) = self.system.vendor.write(self, amount) {
            return written;
        }
        let rust = self.is_rust().then_some(Notation::Rust);
        let notation = rust.unwrap_or(self.system.notation(key));
        let is_float = rust.is_some() && self.system.row(key).has(Quirk::Fraction);
        let millis = match *amount {
            Amount::Time(millis) => millis,
            Amount::Number(it) if is_float && it.fract() == 0.0 => return format!("{it}.0"),
            _ => return amount.to_string(),
        };
        let seconds = millis / 1e3;
        let is_whole = millis % 1e3 == 0.0;
        match notation {
            Notation::Bare => (millis / key.unit()).to_string(),
            Notation::Go if is_whole => format!("{seconds} * time.Second"),
            Notation::Go => format!("{millis} * time.Millisecond"),
            Notation::Rust if is_whole => format!("Duration::from_secs({seconds})"),
            Notation::Rust => format!("Duration::from_millis({millis})"),
            _ if is_whole => write_time(millis),
            _ => format!("{millis}ms"),
        }
    }

    /// Returns the change that gives a reading another value.
    fn replacement(&self, lines: &[&str], found: &Found, value: &str) -> Option<Amendment> {
        let key = found.key;
        let entry = self.entry_of(found)?;
        let line = *lines.get(entry.value_line - 1)?;
        let old = &*entry.value;
        let is_none = entry.form == Form::Code && old == "None";
        let new = is_none.then(|| self.system.vendor.expression(key, value));
        let new = new.unwrap_or(value.to_owned());
        let name = name_in(line, entry).filter(|_| entry.line == entry.value_line);
        let mut after = name.map_or(0, |at| at + entry.name.len());
        // `a.B, a.C = 1, 2`
        let (names, _) = line.split_once('=').unwrap_or_default();
        let is_among_names = name.is_some() && names.contains(',') && after <= names.len();
        let names = (entry.form == Form::Code && is_among_names).then_some(names);
        if let Some(names) = names {
            let nth = line[..after].matches(',').count();
            let earlier = line[names.len()..].split_inclusive(',').take(nth);
            after = names.len() + earlier.map(str::len).sum::<usize>();
        }
        // Without its name before it, a value is the last of its kind before a comment.
        let code = line.split(" #").next()?.split(" //").next()?;
        let start = match (name, old) {
            (_, "") => after + line[after..].find("\"\"")? + 1,
            (Some(_), _) => after + line[after..].find(old)?,
            (None, _) => code.rfind(old)?,
        };
        let end = start + old.len();
        let is_quoted = line[..start].ends_with(['"', '\'']);
        let quoted = self.quoted(entry.form, &new);
        let new = if is_quoted { new } else { quoted };
        let is_plain = |text: &str| self.has_only_names(text, entry);
        let name = name.filter(|at| is_plain(&line[*at..start]));
        let first = name.map_or(start, |at| match entry.form {
            Form::Json => line[..at].trim_end_matches('"').len(),
            _ => line[..at].trim_end_matches(['-', 'D']).len(),
        });
        let has_opener = line[first..start].matches('"').count() % 2 == 1;
        let is_inside = has_opener || line[..start].ends_with('\'');
        let has_closer = is_quoted && is_inside
            || entry.form == Form::Call && line[end..].starts_with(')') && name.is_some();
        let last = line.ceil_char_boundary(end + usize::from(has_closer));
        let is_short = names.is_some() || self.is_alone(entry) && line.len() <= LINE_MAX;
        if is_short && is_plain(&line[..start]) && is_plain(&line[end..]) {
            let new = [&line[..start], &new, &line[end..]].concat();
            return Some(Amendment::instead(entry.value_line, line, new));
        }
        let new = [&line[first..start], &new, &line[end..last]].concat();
        let mut change = Amendment::within(entry.value_line, line, first..last, new);
        // A time with a wrong unit was still read as a number or a time.
        if found.shown().is_none() && found.gap() != Some(Gap::WrongUnit) {
            change.shown_old = [&line[first..start], HIDDEN, &line[end..last]].concat();
        }
        Some(change)
    }

    /// Returns whether a part of the line of an entry has nothing but signs and names: no other value, and no comment.
    fn has_only_names(&self, part: &str, entry: &Entry) -> bool {
        let part = part.replace(&entry.name, " ");
        let mut words = part.split(|c| !is_of_name(c));
        words.all(|word| {
            let word = word.trim_start_matches("-D").trim_matches(['-', '.']);
            let is_code = entry.form.is_code() && self.is_shown_in_code(word, entry.value_line);
            word.is_empty()
                || is_code
                || self.is_shown(word)
                || SYNTAX.split(' ').any(|it| it == word)
        })
    }

    /// Returns whether no other setting shares the line of an entry.
    fn is_alone(&self, entry: &Entry) -> bool {
        let entries = self.document.entries.iter();
        let is_setting = |it: &Entry| {
            !matches!(it.form, Form::Call | Form::Constant) || self.system.matching(it).is_some()
        };
        let mut others = entries.filter(|it| it.line == entry.value_line);
        others.all(|it| it.name == entry.name || !is_setting(it))
    }

    /// Puts quotes around a value if its syntax needs them.
    fn quoted(&self, form: Form, value: &str) -> String {
        let is_text = value.parse::<f64>().is_err() && value.parse::<bool>().is_err();
        let is_hocon = self.system.info.notation == Notation::Hocon;
        let needs_quotes = match form {
            Form::Assigned if is_hocon => value.matches('.').count() > 1,
            Form::Assigned => !value.contains([' ', '(']),
            _ => form == Form::Json,
        };
        let quote = if is_text && needs_quotes { "\"" } else { "" };
        format!("{quote}{value}{quote}")
    }
}

/// Returns the place of an entry's name in its line.
fn name_in(line: &str, entry: &Entry) -> Option<usize> {
    let is_inside = |c: char| c.is_alphanumeric() || c == '_';
    let is_whole = |at: &usize| {
        let start = &line[..*at];
        (start.ends_with("-D") || !start.ends_with(is_inside))
            && !line[at + entry.name.len()..].starts_with(is_inside)
    };
    // Two pools can be in one line.
    let section = entry.parent().rsplit('.').next().unwrap_or_default();
    let from = line.find(section).unwrap_or_default();
    let places = || line.match_indices(&entry.name).map(|(at, _)| at);
    let later = places().filter(is_whole).find(|at| *at >= from);
    later.or_else(|| places().find(is_whole))
}

fn indentation(line: &str) -> &str {
    &line[..line.len() - line.trim_start().len()]
}
