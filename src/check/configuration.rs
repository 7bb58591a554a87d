//! A configuration as it was read: its system, its settings, and the facts that an answer depends on.
//!
//! Nothing here names a system: what differs between them comes through [`vendor::Vendor`].

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::Arc;

use crate::base::sort;
use crate::base::text::printable;
use crate::check::amount::Amount;
use crate::check::document::{Call, Document, Entry, Form, OtherCode};

pub(crate) use account::Doubt;
use facts::{STATED, Text};
pub(crate) use keys::Key;
pub(crate) use mistakes::Warning;
use mistakes::{BadValue, Severity};
use names::{Fit, Name, before};
pub(crate) use paste::Paste;
use values::{Gap, LEFT_EMPTY, Notation};
pub(crate) use vendor::System;

mod account;
pub(crate) mod facts;
pub(crate) mod keys;
pub(crate) mod mistakes;
pub(crate) mod names;
pub(crate) mod paste;
pub(crate) mod setup;
pub(crate) mod values;
pub(crate) mod vendor;

/// The most names of other settings that a report lists.
const LISTED_MAX: usize = 12;

/// A recognised setting.
#[derive(Clone, Debug)]
pub(crate) struct Found {
    /// The setting.
    pub key: &'static Key,
    /// Its name, with its section if it needs one.
    pub name: &'static str,
    /// Its value as it is written, without control characters and invisible ones. An output takes [`Self::shown`] instead.
    pub(crate) written: String,
    /// Its line, from 1.
    pub line: usize,
    /// Its name without its sections.
    pub(crate) leaf: &'static str,
    /// Its value as it is understood, without any text of the configuration.
    pub(crate) plain: String,
    pub(crate) value: Amount,
    /// Its place among the entries of the document; `None` if it is only mentioned.
    entry: Option<usize>,
}

/// A setting that looks like one about gossip, but is none.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Unknown {
    /// Its name; `None` if that may be a piece of a value.
    pub name: Option<String>,
    /// Its line, from 1.
    pub line: usize,
    /// A setting with a similar name.
    pub near: Option<&'static str>,
}

impl Unknown {
    /// Returns its name, or the words that stand for it in a sentence.
    pub(crate) fn label(&self) -> &str {
        self.name.as_deref().unwrap_or("a setting")
    }
}

/// A configuration that has been read.
#[derive(Debug)]
pub(crate) struct Configuration {
    /// The system that it configures.
    pub system: &'static System,
    /// The settings about gossip, in the order of the file.
    pub found: Vec<Found>,
    /// The settings that nobody knows.
    pub unknown: Vec<Unknown>,
    /// The names of the other settings, which do not concern gossip. None is a piece of a value.
    pub others: Vec<String>,
    /// The same with the names that were found inside values, which no output may have.
    all_others: BTreeSet<String>,
    other_code: Vec<OtherCode>,
    /// The [facts] that hold, each with its number if it has one.
    facts: BTreeMap<&'static str, Option<f64>>,
    /// Every place that sets or mentions a setting outside comments, in the order of the file.
    pub(crate) readings: Vec<Found>,
    /// The system that it could be instead.
    rival: Option<&'static System>,
    other_pool: Option<Box<Self>>,
    pub(super) document: Arc<Document>,
}

/// The system of a configuration.
#[derive(Clone, Copy)]
pub(super) struct Recognised<'a> {
    pub(super) system: &'static System,
    /// The name by which the user chose it.
    pub(super) chosen: Option<&'a str>,
    pub(super) is_doubtful: bool,
    /// Whether the text has the system's words only as data.
    pub(super) is_mention: bool,
    /// The system that it could be instead.
    pub(super) rival: Option<&'static System>,
}

impl Found {
    fn lacking(name: Name, line: usize, gap: Gap) -> Self {
        Self {
            key: name.key,
            name: name.whole,
            leaf: name.leaf,
            written: String::new(),
            line,
            plain: gap.word().to_owned(),
            value: Amount::Word(gap.word().to_owned()),
            entry: None,
        }
    }
}

impl Configuration {
    /// Reads the settings of one system, or of one pool.
    pub(super) fn of(document: &Arc<Document>, recognised: Recognised<'_>) -> Self {
        let mut config = Self {
            system: recognised.system,
            found: Vec::new(),
            unknown: Vec::new(),
            others: Vec::new(),
            all_others: BTreeSet::new(),
            other_code: Vec::new(),
            facts: BTreeMap::new(),
            readings: Vec::new(),
            rival: recognised.rival,
            other_pool: None,
            document: Arc::clone(document),
        };
        config.sort_entries(&document.entries);
        for key in &config.system.keys {
            let has_value = |it: &&Found| !matches!(it.gap(), Some(Gap::Unread | Gap::Misspelt));
            // The last value counts, as in most systems.
            let readings = config.readings_of(key).filter(has_value);
            let last = readings.max_by_key(|it| it.is_understood());
            config.found.extend(last.cloned());
        }
        sort::sort_by_key(&mut config.found, |found| found.line);
        config.facts = Text {
            config: &config,
            recognised,
        }
        .facts()
        .collect();
        config
    }

    /// Sorts the entries into readings, unknown settings and others.
    fn sort_entries(&mut self, entries: &[Entry]) {
        let system = self.system;
        let is_chart = self.document.is_chart || self.document.code.contains(".Values");
        let placed = |entry: &Entry| match system.matching(entry)? {
            (name, Fit::Exact) if !is_chart && self.is_too_deep(entry, name) => {
                Some((name, Fit::Misplaced))
            }
            found => Some(found),
        };
        let matches: Vec<_> = entries.iter().map(placed).collect();
        let all = || entries.iter().zip(&matches);
        let is_other = |entry: &Entry| !entry.is_section && !system.is_stated(entry);
        // Sections with other settings belong to a whole file, where no section may be left out.
        let others = all().filter(|(entry, found)| found.is_none() && is_other(entry));
        let whole = sort::set_of(others.map(|(entry, _)| entry.parent()));
        let is_whole = |entry: &Entry| whole.contains(entry.parent());
        // An alias of YAML repeats a setting in the right section.
        let exact = all().filter(|(_, found)| matches!(found, Some((_, Fit::Exact))));
        let exact = sort::set_of(exact.map(|(entry, _)| (entry.line, &entry.name)));
        for (at, (entry, found)) in all().enumerate() {
            match *found {
                Some((_, Fit::Misplaced)) if exact.contains(&(entry.line, &entry.name)) => {}
                Some((name, Fit::Partial)) if is_whole(entry) => self.add(at, name, Fit::Misplaced),
                Some((_, Fit::Foreign)) => self.add_other(entry, None),
                Some((name, fit)) => self.add(at, name, fit),
                None if is_other(entry) => self.add_other(entry, system.resembled(entry)),
                None => {}
            }
        }
        self.follow_program();
        let mut listed = BTreeSet::new();
        self.others.retain(|name| listed.insert(name.clone()));
        self.account(&matches);
    }

    /// Returns whether a setting has all its sections, but inside further ones in which the system does not look for it.
    fn is_too_deep(&self, entry: &Entry, name: Name) -> bool {
        let system = self.system;
        let Some(outer) = before(&entry.path, name.whole).filter(|it| it.ends_with('.')) else {
            return false;
        };
        // A program is followed to its library instead.
        let is_in_file = !entry.is_loose() && !entry.form.is_code() && !system.info.form.is_code();
        // In `LOCAL_CONFIG={…}`, the variable looks like a section.
        let last = outer.rsplit('.').nth(1).unwrap_or_default();
        let is_variable = last.contains('_') && !last.contains(char::is_lowercase);
        let is_wrapped = self.document.is_deployment && !entry.is_embedded || is_variable;
        // A chart has the values of another under the name of that.
        let first = outer.split('.').next().unwrap_or_default();
        let is_of_chart =
            entry.form == Form::Yaml && self.document.is_parsed && system.info.is_called(first);
        is_in_file && !is_wrapped && !is_of_chart && !system.vendor.reads_inside(name, outer)
    }

    /// Finds what is not understood in a program, and sorts the calls that are no known settings into unknown settings and others.
    fn follow_program(&mut self) {
        let system = self.system;
        let document = Arc::clone(&self.document);
        let counts = |it: &&Found| it.is_understood() && self.role(it.key) != keys::Role::Harmless;
        let values = self
            .readings
            .iter()
            .filter(counts)
            .filter_map(|it| self.entry_of(it));
        let is_of_program = |it: &&Entry| it.form.is_code() || system.info.form == Form::Code;
        let values = Vec::from_iter(values.filter(is_of_program));
        let is_rust = system.info.notation == Notation::Rust;
        let (other_code, mut calls) = system
            .info
            .handover
            .follow(&document.code, &values, is_rust);
        self.other_code = other_code;

        calls.extend(system.vendor.setters(&document.code));
        let mut seen = BTreeSet::new();
        for Call { name, line } in calls {
            if system.names().any(|it| it.leaf == name) || !seen.insert(name) {
                continue;
            }
            let shown = self.is_shown_in_code(name, line).then(|| name.to_owned());
            if system.is_harmless(name) {
                self.all_others.insert(name.to_owned());
                self.others.extend(shown);
            } else {
                self.all_others.remove(name);
                self.others.retain(|other| other != name);
                self.unknown.push(Unknown {
                    name: shown,
                    line,
                    near: None,
                });
            }
        }
    }

    /// Returns whether an output may have a name: it is a key of the document itself, or stands in the tables of the system.
    fn is_shown(&self, name: &str) -> bool {
        self.document.has_key(name) || self.system.lists(name)
    }

    /// Returns the same for a name like `a.b::c` in that line of a program.
    fn is_shown_in_code(&self, name: &str, line: usize) -> bool {
        let mut words = name.split(['.', ':']).filter(|word| !word.is_empty());
        self.is_shown(name)
            || words.all(|word| self.document.has_identifier(word, line) || self.system.lists(word))
    }

    /// Returns both pools of a product as one configuration. The first one leads, unless only the second has settings.
    pub(super) fn with_pool(mut self, mut other: Self, is_first: bool, is_chosen: bool) -> Self {
        let is_member = self.is_in_pool() || other.is_in_pool();
        let is_swapped = if is_first {
            self.readings.is_empty() && other.is_configured(is_member)
        } else {
            other.is_configured(is_member) || !self.is_configured(is_member)
        };
        if is_swapped && !is_chosen {
            std::mem::swap(&mut self, &mut other);
        }
        if other.is_configured(is_member) || other.is_in_pool() {
            let entries = other.readings.iter().filter_map(|it| other.entry_of(it));
            let names = sort::set_of(entries.map(|entry| &*entry.name));
            self.others.retain(|name| !names.contains(&**name));
            self.all_others.retain(|name| !names.contains(&**name));
            // One agent runs both pools.
            self.facts.append(&mut other.facts);
            other.facts.clone_from(&self.facts);
            self.other_pool = Some(Box::new(other));
        }
        self
    }

    fn is_in_pool(&self) -> bool {
        self.system.vendor.is_in_pool(self)
    }

    /// Returns whether the text has settings that are clearly those of this pool. If it says which pools it joins, no default counts.
    fn is_configured(&self, is_member: bool) -> bool {
        let code = self.document.code.to_lowercase().replace(['_', '-'], "");
        let is_in_section = |name: Name| code.contains(&name.sections().replace('_', ""));
        let counts = |it: &Found| !is_member || it.value != Amount::read(self.default_of(it.key));
        let is_read = |name: &Name| self.readings_of(name.key).any(counts);
        self.system.names().filter(is_read).any(is_in_section)
    }

    fn add(&mut self, at: usize, name: Name, fit: Fit) {
        let entry = &self.document.entries[at];
        let is_text = self.system.is_text(name.key);
        // A chart leaves out what is empty in its values.
        let is_unset = self.document.is_chart && entry.form == Form::Yaml && entry.is_empty();
        let unset = (is_unset && !is_text).then_some(LEFT_EMPTY);
        let written = unset.unwrap_or(&entry.value);
        let value = self.system.understand(name.key, written, entry.form);
        let value = match fit {
            Fit::Misplaced => Err(Gap::Misplaced),
            Fit::Misspelt => Err(Gap::Misspelt),
            _ if entry.is_conditional && !is_text => value.and(Err(Gap::Conditional)),
            _ => value,
        };
        let gap = *value.as_ref().err().unwrap_or(&Gap::Unread);
        let mut found = Found::lacking(name, entry.line, gap);
        if let Ok(value) = value {
            (found.plain, found.value) = value;
        }
        found.written = printable(&entry.value).into_owned();
        found.entry = Some(at);
        self.readings.push(found);
    }

    /// Adds a setting that the system's table does not have; `near` is one with a similar name.
    fn add_other(&mut self, entry: &Entry, near: Option<Name>) {
        let name = printable(&entry.name).into_owned();
        let line = entry.line;
        // The mention of a fixed setting is a doubt of its own.
        let is_fixed = self.system.ending(&name).is_some_and(|it| it.key.is_fixed);
        let is_open = !is_fixed && !entry.is_empty();
        let in_section = self.system.in_section(entry).filter(|_| is_open);
        let is_harmless = in_section.map(|path| self.system.is_harmless(path));
        let is_command = entry.form == Form::Spaced && self.system.info.form != Form::Spaced;
        let is_field = entry.form == Form::Code && entry.name.contains('.');
        // A key that begins with the name of the system is a setting, also as the argument of a call.
        let is_property = entry
            .name
            .split_once('.')
            .is_some_and(|(first, _)| first.eq_ignore_ascii_case(self.system.info.name));
        let is_statement = is_command
            || matches!(entry.form, Form::Call | Form::Constant) && !is_property
            || entry.value.contains('(') && !is_field;
        let shown = self.is_shown(&name).then(|| name.clone());
        if !is_harmless.unwrap_or(near.is_none()) {
            let misspelt = near.map(|near| Found::lacking(near, line, Gap::Misspelt));
            self.readings.extend(misspelt);
            let near = near.map(|near| near.leaf);
            self.unknown.push(Unknown {
                name: shown,
                line,
                near,
            });
        } else if !(is_statement || is_field && self.system.ending(&name).is_some()) {
            self.others.extend(shown);
            self.all_others.insert(name);
        }
    }

    /// Returns itself, and the other pool if the file has settings of both. Each has its own values, doubts and mistakes.
    pub(crate) fn pools(&self) -> impl Iterator<Item = &Self> {
        std::iter::once(self).chain(self.other_pool.as_deref())
    }

    pub(crate) fn keys(&self) -> impl Iterator<Item = &'static Key> + use<> {
        self.system.keys.iter()
    }

    /// Returns the [setting](System::setting) of its system with that name or concept.
    pub(crate) fn setting(&self, name: &str) -> Option<&'static Key> {
        self.system.setting(name)
    }

    pub(crate) fn role(&self, key: &Key) -> keys::Role {
        self.system.row(key).role
    }

    /// Returns the settings that its model reads.
    pub(crate) fn modelled(&self) -> impl Iterator<Item = &'static Key> {
        self.keys()
            .filter(|key| self.role(key) == keys::Role::Modelled)
    }

    fn readings_of(&self, key: &Key) -> impl DoubleEndedIterator<Item = &Found> + Clone {
        self.readings.iter().filter(move |it| it.key == key)
    }

    pub(super) fn entry_of(&self, found: &Found) -> Option<&Entry> {
        self.document.entries.get(found.entry?)
    }

    /// Returns everything that the answer depends on, as names from our tables with plain values. A configuration with these
    /// settings alone gets the same answer.
    pub(crate) fn essentials(&self) -> Vec<(String, String)> {
        let mut all = Vec::new();
        for pool in self.pools() {
            let keys = pool.keys();
            let mut decisive: Vec<&Found> = keys.flat_map(|key| pool.decisive(key)).collect();
            sort::sort_by_key(&mut decisive, |found| found.line);
            let setting = |found: &Found| (found.name.to_owned(), found.plain.clone());
            all.extend(decisive.into_iter().map(setting));
        }
        for (name, number) in &self.facts {
            let value = number.map_or(true.to_string(), |number| number.to_string());
            all.push((format!("{STATED}{name}"), value));
        }
        all
    }

    /// Returns what the configuration says about a setting, if it mentions it.
    pub(crate) fn value_of(&self, key: &Key) -> Option<&Found> {
        self.found.iter().find(|found| found.key == key)
    }

    /// Returns the same for the setting with that name or concept.
    pub(crate) fn found_as(&self, name: &str) -> Option<&Found> {
        self.value_of(self.setting(name)?)
    }

    /// Returns the value in effect: the user's if the system takes it, otherwise the [default](Self::default_amount).
    pub(crate) fn amount(&self, name: &str) -> Amount {
        let found = self.found_as(name).filter(|it| self.takes(it));
        found.map_or_else(|| self.default_amount(name), |found| found.value.clone())
    }

    /// Returns whether the system runs with a value, and not with its default.
    fn takes(&self, found: &Found) -> bool {
        let is_zero = found.value.number() == Some(0.0);
        let skips = matches!(self.system.info.bad_value, BadValue::Skipped(_));
        let is_unset = found.plain == LEFT_EMPTY
            || is_zero && self.system.row(found.key).has(keys::Quirk::ZeroIsDefault)
            || skips && self.is_malformed(found);
        found.is_understood() && !is_unset
    }

    /// Returns whether the system runs with a time or a number of the text, or with a profile of these that the text chooses.
    pub(crate) fn sets_a_timer(&self) -> bool {
        let mut found = self.modelled().filter_map(|key| self.value_of(key));
        found.any(|it| self.takes(it) && it.value.number().is_some())
            || self.amount("profile") != self.default_amount("profile")
    }

    /// Returns whether a setting has that value in plain form.
    pub(crate) fn is(&self, name: &str, plain: &str) -> bool {
        self.found_as(name).is_some_and(|it| it.plain == plain)
    }

    /// Returns the default in the chosen profile; an empty word if the system has no such setting.
    pub(crate) fn default_amount(&self, name: &str) -> Amount {
        let key = self.setting(name);
        Amount::read(key.map_or("", |key| self.default_of(key)))
    }

    /// Returns the default in the chosen profile, as the table of the system writes it.
    pub(crate) fn default_of(&self, key: &Key) -> &'static str {
        self.system.row(key).default_in(self.profile())
    }

    /// Returns the same with a time in the unit in which values are shown.
    pub(crate) fn shown_default(&self, key: &Key) -> String {
        match Amount::read(self.default_of(key)) {
            time @ Amount::Time(_) => time.to_string(),
            _ => self.default_of(key).to_owned(),
        }
    }

    /// Returns the name of the set of defaults; empty if the system has only one.
    pub(crate) fn profile(&self) -> &str {
        match self.found_as("profile").filter(|it| self.takes(it)) {
            Some(found) => &found.plain,
            None => self.system.vendor.profile(self),
        }
    }

    /// Returns the names of the settings that are not about gossip, up to a dozen.
    pub(crate) fn listed_others(&self) -> String {
        match self.others.split_at_checked(LISTED_MAX) {
            Some((some, more @ [_, ..])) => format!("{} and {} more", some.join(", "), more.len()),
            _ => self.others.join(", "),
        }
    }

    /// Returns a value as it was understood, and says so if no figure or rule depends on it.
    pub(crate) fn shown_value(&self, found: &Found) -> String {
        let is_used = matches!(
            self.role(found.key),
            keys::Role::Modelled | keys::Role::Judged
        );
        found.understood() + if is_used { "" } else { " (not simulated)" }
    }

    /// Returns what a name that the table lacks is. A compiler has checked the spelling in a program.
    pub(crate) fn shown_unknown(&self, unknown: &Unknown) -> String {
        match unknown.near {
            Some(near) => format!("unknown; did you mean {near}?"),
            None if self.document.is_code => "not modelled".to_owned(),
            None => "unknown".to_owned(),
        }
    }
}

impl fmt::Display for Configuration {
    /// Formats what was read: a line for each mention of a setting, and the known mistakes. `{:#}` leaves out meanings, defaults,
    /// and the mentions without a value.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let is_brief = f.alternate();
        writeln!(f, "{}", self.system.vendor.title(self))?;
        for pool in self.pools() {
            for found in pool.mentions() {
                let line = found.line;
                let name = found.name;
                let value = pool.shown_value(found);
                let is = found.key.is();
                let usual = pool.shown_default(found.key);
                match (found.is_understood(), is_brief) {
                    (true, true) => writeln!(f, "  line {line}: {name} {value}")?,
                    (true, false) => {
                        writeln!(f, "  line {line}: {name} {value}: {is}; usually {usual}")?;
                    }
                    (false, true) => {}
                    (false, false) => writeln!(
                        f,
                        "  line {line}: {name} is not read: {}",
                        found.understood()
                    )?,
                }
            }
            for unknown in pool.unknown.iter().filter(|_| !is_brief) {
                let line = unknown.line;
                let name = unknown.label();
                writeln!(
                    f,
                    "  line {line}: {name} is {}",
                    pool.shown_unknown(unknown)
                )?;
            }
        }
        if !self.others.is_empty() {
            writeln!(
                f,
                "  other settings, not modelled: {}",
                self.listed_others()
            )?;
        }
        for mistake in self.pools().flat_map(Self::mistakes) {
            let kind = match mistake.severity {
                Severity::Caution => "Caution",
                Severity::Unsettled => continue,
                Severity::Failure | Severity::Refusal => "Error",
            };
            let Warning { sentence, source } = mistake.warning;
            write!(f, "\n{kind}: {sentence}.\n  {source}\n")?;
        }
        Ok(())
    }
}
