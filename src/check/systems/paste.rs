//! Writes a value as a line to paste, in the syntax of the file and the units of the vendor.

use std::ops::Range;

use super::entries::{CONSTRUCTORS, Entry, Form};
use super::names::{Name, leaf};
use super::values::{Gap, Notation, RESOLVER};
use super::{Amount, Configuration, Key, write_time};

mod additions;

/// The longest line that is given whole.
const LINE_MAX: usize = 100;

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
    /// The changes to the text: one for each place that has the setting.
    edits: Vec<Edit>,
}

/// A change to one line.
#[derive(Clone, Debug, PartialEq)]
struct Edit {
    line: usize,
    /// The text that is replaced; empty for new lines above that one, or at the end if there is none.
    old: String,
    /// Which one of several such texts in the line it is, from 0; `None` if there is no other.
    nth: Option<usize>,
    new: String,
}

impl Edit {
    /// Returns the change that adds lines above that one.
    fn above(line: usize, new: String) -> Self {
        let (old, nth) = (String::new(), None);
        Self {
            line,
            old,
            nth,
            new,
        }
    }

    /// Returns the change that replaces a `part` of the `text` of a line.
    fn replacing(line: usize, text: &str, part: Range<usize>, new: String) -> Self {
        let old = text.get(part.clone()).unwrap_or_default();
        let places = || text.match_indices(old).map(|(at, _)| at);
        let nth = places().take_while(|at| *at < part.start).count();
        let nth = places().nth(1).map(|_| nth);
        Self {
            line,
            old: old.to_owned(),
            nth,
            new,
        }
    }
}

impl Paste {
    /// Returns the text that it replaces within a line, and its number from 0 if the line has that text more than once.
    pub(crate) fn replaced(&self) -> Option<(&str, Option<usize>)> {
        let edit = self.edits.last()?;
        matches!(self.place, Place::Within(_)).then_some((&*edit.old, edit.nth))
    }

    /// Returns what to do with it, without a capital. The replaced text follows, if there is one, and then the text to paste.
    pub(crate) fn instruction(&self) -> String {
        let which = match self.replaced().and_then(|(_, nth)| nth) {
            None => String::new(),
            Some(0) => " the first".to_owned(),
            Some(1) => " the second".to_owned(),
            Some(nth) => format!(" occurrence {} of", nth + 1),
        };
        match self.place {
            Place::Instead(line) => format!("change line {line} to"),
            Place::Within(line) => format!("in line {line}, replace{which}"),
            Place::Below(line) => format!("below line {line}, add"),
            Place::End => "add".to_owned(),
        }
    }
}

/// The text that is shown, its place, and the change that it stands for.
type Change = (String, Place, Edit);

/// Where a setting goes. Lines count from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Place {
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
        let key = self
            .system
            .setting(name)
            .expect("BUG: advice is about a known setting");
        let amount = self.accepted(key, amount);
        let value = self.written(key, &amount);
        let own = self
            .readings_of(key)
            .filter(|own| matches!(own.gap(), None | Some(Gap::Unreadable | Gap::WrongUnit)));
        let entries = own.filter_map(|own| self.document.entries.get(own.entry?));
        let lines: Vec<&str> = self.document.text.lines().collect();
        let changes = entries
            .take(LINE_MAX)
            .filter_map(|entry| self.replacement(&lines, key, entry, &value));
        let mut changes: Vec<Change> = changes.collect();
        let whole = match self.value_of(key) {
            _ if key.names[0] == "gossip_interval" && !self.has_fact("is-a-program") => {
                "gossip_interval_ms"
            }
            Some(found) => found.name,
            None => key.names[0],
        };
        let (line, place, last) = changes.pop().unwrap_or_else(|| {
            self.addition(
                &lines,
                Name {
                    key,
                    whole,
                    leaf: leaf(whole),
                },
                &value,
            )
        });
        Paste {
            name: whole.to_owned(),
            value,
            line,
            amount,
            place,
            edits: changes
                .into_iter()
                .map(|(.., edit)| edit)
                .chain([last])
                .collect(),
        }
    }

    /// Returns the text of this configuration with a setting pasted into it.
    #[cfg(any(test, all(target_arch = "wasm32", feature = "ui")))]
    pub(crate) fn pasted(&self, text: &str, paste: &Paste) -> String {
        let mut lines: Vec<String> = text.lines().map(|line| format!("{line}\n")).collect();
        for Edit {
            line,
            old,
            nth,
            new,
        } in &paste.edits
        {
            match lines.get_mut(line - 1) {
                Some(own) if old.is_empty() => *own = format!("{new}\n{own}"),
                Some(own) => {
                    let place = own.match_indices(&**old).nth(nth.unwrap_or(0));
                    if let Some(at) = place.map(|(at, _)| at) {
                        own.replace_range(at..at + old.len(), new);
                    }
                }
                None => lines.push(format!("{new}\n")),
            }
        }
        lines.concat()
    }

    /// Rounds a value up to what the vendor accepts.
    fn accepted(&self, key: &Key, amount: Amount) -> Amount {
        let (least, most) = self.bounds(key.names[0]);
        let bounded = |number: f64| {
            number
                .max(least.unwrap_or(0.0))
                .min(most.unwrap_or(f64::MAX))
        };
        // What is a rounding error above a whole number is that number.
        let up = |number: f64| (number - 1e-6).ceil().abs();
        let has_fraction = self.system.has_trait(key, "fraction");
        match amount {
            Amount::Time(millis)
                if self.system.notation(key) == Notation::Bare && !has_fraction =>
            {
                Amount::Time(bounded(up(millis / key.unit()) * key.unit()))
            }
            Amount::Time(millis) => Amount::Time(bounded(up(millis))),
            Amount::Number(number) if has_fraction => {
                Amount::Number(bounded(up(number * 100.0) / 100.0))
            }
            Amount::Number(number) => Amount::Number(bounded(up(number))),
            other => other,
        }
    }

    /// Returns whether the settings are those of a program in Rust.
    fn is_rust(&self) -> bool {
        self.system.is_in_rust()
            && (!self.system.name.starts_with("Quickwit") || self.has_fact("is-a-program"))
    }

    /// Writes a value as the vendor does.
    pub(super) fn written(&self, key: &Key, amount: &Amount) -> String {
        let in_units = |millis: f64, [seconds, rest]: [&str; 2]| {
            if millis % 1e3 == 0.0 {
                seconds.replace('#', &(millis / 1e3).to_string())
            } else {
                rest.replace('#', &millis.to_string())
            }
        };
        let notation = if self.is_rust() {
            Notation::Rust
        } else {
            self.system.notation(key)
        };
        match (amount, notation) {
            (Amount::Time(millis), Notation::Bare) => (millis / key.unit()).to_string(),
            (Amount::Time(millis), Notation::Go) => {
                in_units(*millis, ["# * time.Second", "# * time.Millisecond"])
            }
            (Amount::Time(millis), Notation::Rust) => in_units(
                *millis,
                ["Duration::from_secs(#)", "Duration::from_millis(#)"],
            ),
            (Amount::Time(millis), _) if millis % 1e3 == 0.0 && *millis > 0.0 => {
                write_time(*millis)
            }
            (Amount::Time(millis), _) => in_units(*millis, ["#s", "#ms"]),
            (Amount::Number(number), Notation::Rust)
                if self.system.has_trait(key, "fraction") && number.fract() == 0.0 =>
            {
                format!("{number}.0")
            }
            (Amount::Number(number), _) if self.system.name.starts_with("foca") => {
                format!("NonZero::new({number}).unwrap()")
            }
            (Amount::Number(number), _) => number.to_string(),
            (Amount::Flag(is_on), _) => is_on.to_string(),
            (Amount::Word(word), _) if word.ends_with(RESOLVER) => {
                let package = if self.root() == "pekko" {
                    "org.apache.pekko"
                } else {
                    "akka"
                };
                format!("{package}.cluster.sbr.{RESOLVER}")
            }
            (Amount::Word(word), _) => word.clone(),
        }
    }

    /// Returns the outermost section of Akka or Pekko.
    fn root(&self) -> &'static str {
        if self.document.code.contains("pekko") {
            "pekko"
        } else {
            "akka"
        }
    }

    /// Returns the change that gives an entry another value.
    fn replacement(&self, lines: &[&str], key: &Key, entry: &Entry, value: &str) -> Option<Change> {
        let line = *lines.get(entry.value_line - 1)?;
        let constructor = |profile: &str| {
            CONSTRUCTORS
                .iter()
                .find(|(_, own)| *own == profile)
                .map(|(name, _)| *name)
        };
        let (old, new) = match entry.form {
            Form::Code if key.names[0] == "profile" => {
                (constructor(&entry.value)?, constructor(value)?.to_owned())
            }
            Form::Code if entry.value == "None" => ("None", periodic(key, value)),
            _ => (&*entry.value, value.to_owned()),
        };
        let name = name_in(line, entry).filter(|_| entry.line == entry.value_line);
        let mut after = name.map_or(0, |at| at + entry.name.len());
        // `a.B, a.C = 1, 2`
        let names = line
            .split_once('=')
            .map(|(names, _)| names)
            .filter(|names| {
                entry.form == Form::Code
                    && names.contains(',')
                    && after <= names.len()
                    && name.is_some()
            });
        if let Some(names) = names {
            let earlier = line[names.len()..]
                .split_inclusive(',')
                .take(line[..after].matches(',').count());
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
        let new = if is_quoted {
            new
        } else {
            self.quoted(entry.form, &new)
        };
        let first = name.map_or(start, |at| match entry.form {
            Form::Json => line[..at].trim_end_matches('"').len(),
            _ => line[..at].trim_end_matches(['-', 'D']).len(),
        });
        let is_inside =
            line[first..start].matches('"').count() % 2 == 1 || line[..start].ends_with('\'');
        let last = line.ceil_char_boundary(end + usize::from(is_quoted && is_inside));
        let is_alone = names.is_some() || self.is_alone(entry) && line.len() <= LINE_MAX;
        let (first, last, place) = if is_alone {
            (0, line.len(), Place::Instead(entry.value_line))
        } else {
            (first, last, Place::Within(entry.value_line))
        };
        let new = format!("{}{new}{}", &line[first..start], &line[end..last]);
        let edit = Edit::replacing(entry.value_line, line, first..last, new.clone());
        Some((new, place, edit))
    }

    /// Returns whether no other setting shares the line of an entry.
    fn is_alone(&self, entry: &Entry) -> bool {
        let mut others = self
            .document
            .entries
            .iter()
            .filter(|own| own.line == entry.value_line);
        others.all(|own| {
            own.name == entry.name || own.form == Form::Call || own.form == Form::Constant
        })
    }

    /// Puts quotes around a value if its syntax needs them.
    fn quoted(&self, form: Form, value: &str) -> String {
        let is_text = value.parse::<f64>().is_err() && value.parse::<bool>().is_err();
        let needs_quotes = match form {
            Form::Json => true,
            Form::Assigned if self.system.name.starts_with("Akka") => value.ends_with(RESOLVER),
            Form::Assigned => !value.contains([' ', '(']) && self.system.name != "Hazelcast",
            _ => false,
        };
        if is_text && needs_quotes {
            format!("\"{value}\"")
        } else {
            value.to_owned()
        }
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
    // Both pools of Consul can be in one line.
    let section = entry.parent().rsplit('.').next().unwrap_or_default();
    let from = line.find(section).unwrap_or_default();
    let mut places = line
        .match_indices(&entry.name)
        .map(|(at, _)| at)
        .filter(is_whole);
    places
        .clone()
        .find(|at| *at >= from)
        .or_else(|| places.next())
}

/// Returns the value of one of foca's periodic tasks; any other value stays as it is.
fn periodic(key: &Key, value: &str) -> String {
    if key.names[0].starts_with("periodic_") {
        format!(
            "Some(PeriodicParams {{ frequency: {value}, num_members: NonZero::new(2).unwrap() }})"
        )
    } else {
        value.to_owned()
    }
}
