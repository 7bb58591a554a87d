//! A configuration as it was read: its system, its settings, and the facts that an answer depends on.

use std::collections::BTreeSet;
use std::fmt;
use std::sync::Arc;

use super::entries::{Document, ENTRIES_MAX, Entry, Form};
use super::facts::{self, STATED, Source};
use super::names::{Fit, Name};
use super::recognition::{Recognised, named, recognise};
use super::values::Gap;
use super::{Amount, Key, Mention, State, System, Warning};
use crate::base::english::grouped;
use crate::base::text::printable;

/// The largest configuration in bytes; far more than a file that people write.
const BYTES_MAX: usize = 1_000_000;
/// The most names of other settings that a report lists.
const LISTED_MAX: usize = 12;

/// A recognised setting.
#[derive(Clone, Debug)]
pub struct Found {
    /// The setting.
    pub key: &'static Key,
    /// Its name, with its section if it needs one.
    pub name: &'static str,
    /// Its value as it is written, without control characters and invisible ones.
    pub written: String,
    /// Its line, from 1.
    pub line: usize,
    /// Its value as it is understood, without any text of the configuration.
    pub(crate) plain: String,
    pub(crate) value: Amount,
    /// Its place among the entries of the document; `None` if it is only mentioned.
    pub(super) entry: Option<usize>,
}

/// A setting that looks like one about gossip, but is none.
#[derive(Debug, PartialEq, Eq)]
pub struct Unknown {
    /// Its name.
    pub name: String,
    /// Its line, from 1.
    pub line: usize,
    /// A setting with a similar name.
    pub near: Option<&'static str>,
}

/// A configuration that has been read.
#[derive(Debug)]
pub struct Configuration {
    /// The system that it configures.
    pub system: &'static System,
    /// The settings about gossip, in the order of the file.
    pub found: Vec<Found>,
    /// The settings that nobody knows.
    pub unknown: Vec<Unknown>,
    /// The names of the other settings, which do not concern gossip.
    pub others: Vec<String>,
    /// The [facts] that hold, each with its number if it has one.
    pub(super) facts: Vec<(&'static str, Option<f64>)>,
    /// Every place that sets or mentions a setting outside comments, in the order of the file.
    pub(super) readings: Vec<Found>,
    pub(super) mentions: Vec<Mention>,
    /// The system that it could be instead.
    pub(super) rival: Option<&'static System>,
    pub(super) other_pool: Option<Box<Self>>,
    pub(super) document: Arc<Document>,
}

impl Found {
    /// Returns a setting without a value.
    pub(super) fn lacking(name: Name, line: usize, gap: Gap) -> Self {
        Self {
            key: name.key,
            name: name.whole,
            written: String::new(),
            line,
            plain: gap.word().to_owned(),
            value: Amount::Word(gap.word().to_owned()),
            entry: None,
        }
    }
}

impl Configuration {
    /// Reads a configuration, of the `system` with that name if one is given.
    ///
    /// # Errors
    /// One sentence if it is too large, or if nothing in it tells what it configures.
    pub fn read(text: &str, system: Option<&str>) -> Result<Self, String> {
        const ADVICE: &str = "paste only the part about gossip";
        if text.len() > BYTES_MAX {
            let bytes = text.len();
            return Err(format!(
                "a configuration has at most {BYTES_MAX} bytes, not {bytes}; {ADVICE}"
            ));
        }
        let chosen = system.map(named).transpose()?;
        let document = Document::read(text).map(Arc::new).ok_or_else(|| {
            let most = grouped(ENTRIES_MAX as u64);
            format!("a configuration has at most {most} settings, counting repeated ones; {ADVICE}")
        })?;
        let recognised = recognise(&document, chosen)?;
        let pool = |own| {
            Self::of(
                &document,
                Recognised {
                    system: own,
                    ..recognised
                },
                system,
            )
        };
        let mut read = pool(recognised.system);
        let pools = ["Consul", "Consul (WAN)"];
        let Some(own) = pools.iter().position(|name| *name == read.system.name) else {
            return Ok(read);
        };
        let mut other = pool(named(pools[1 - own])?);
        // The LAN pool comes first, unless only the other has settings.
        let is_swapped = match own {
            0 => read.readings.is_empty() && other.is_configured(),
            _ => other.is_configured() || !read.is_configured(),
        };
        if is_swapped && chosen.is_none() {
            std::mem::swap(&mut read, &mut other);
        }
        if other.is_configured() {
            let names: BTreeSet<&str> = other
                .readings
                .iter()
                .filter_map(|own| Some(&*document.entries[own.entry?].name))
                .collect();
            read.others.retain(|name| !names.contains(&**name));
            // One agent runs both pools.
            other.facts.retain(|fact| !read.facts.contains(fact));
            read.facts.append(&mut other.facts);
            crate::base::sort::sort_by_key(&mut read.facts, |(name, _)| *name);
            other.facts.clone_from(&read.facts);
            read.other_pool = Some(Box::new(other));
        }
        Ok(read)
    }

    /// Reads the settings of one system, or of one pool.
    fn of(document: &Arc<Document>, recognised: Recognised, chosen: Option<&str>) -> Self {
        let system = recognised.system;
        let mut read = Self {
            system,
            found: Vec::new(),
            unknown: Vec::new(),
            others: Vec::new(),
            facts: Vec::new(),
            readings: Vec::new(),
            mentions: Vec::new(),
            rival: recognised.rival,
            other_pool: None,
            document: Arc::clone(document),
        };
        let entries = &document.entries;
        let matches: Vec<_> = entries.iter().map(|entry| system.matching(entry)).collect();
        let all = || entries.iter().zip(&matches);
        let is_other = |entry: &Entry| !entry.is_section && !facts::is_stated(system, entry);
        // Sections with other settings belong to a whole file, where no section may be left out.
        let others = all().filter(|(entry, found)| found.is_none() && is_other(entry));
        let whole: BTreeSet<&str> = others.map(|(entry, _)| entry.parent()).collect();
        // An alias of YAML repeats a setting in the right section.
        let exact = all().filter(|(_, found)| matches!(found, Some((_, Fit::Exact))));
        let exact: BTreeSet<_> = exact.map(|(entry, _)| (entry.line, &entry.name)).collect();
        for (at, (entry, found)) in all().enumerate() {
            match *found {
                Some((_, Fit::Misplaced)) if exact.contains(&(entry.line, &entry.name)) => {}
                Some((name, Fit::Partial)) if whole.contains(entry.parent()) => {
                    read.add(at, name, Fit::Misplaced);
                }
                Some((_, Fit::Foreign)) => read.others.push(printable(&entry.name).into_owned()),
                Some((name, fit)) => read.add(at, name, fit),
                None if is_other(entry) => read.add_other(entry),
                None => {}
            }
        }
        let mut listed = BTreeSet::new();
        read.others.retain(|name| listed.insert(name.clone()));
        read.account(&matches);
        for key in &system.keys {
            let has_value = |own: &&Found| !matches!(own.gap(), Some(Gap::Unread | Gap::Misspelt));
            // The last value counts, as in most systems.
            let last = read
                .readings_of(key)
                .filter(has_value)
                .max_by_key(|own| own.is_understood());
            read.found.extend(last.cloned());
        }
        crate::base::sort::sort_by_key(&mut read.found, |found| found.line);
        read.facts = Source {
            read: &read,
            chosen,
            is_doubtful: recognised.is_doubtful && (chosen.is_none() || read.readings.is_empty()),
        }
        .facts();
        read
    }

    /// Returns whether the text has settings that are clearly those of this pool.
    fn is_configured(&self) -> bool {
        let code = self.document.code.to_lowercase().replace(['_', '-'], "");
        self.system.names().any(|name| {
            self.readings_of(name.key).next().is_some()
                && code.contains(&name.sections().replace('_', ""))
        })
    }

    fn add(&mut self, at: usize, name: Name, fit: Fit) {
        let entry = &self.document.entries[at];
        let value = self.system.understand(name.key, &entry.value, entry.form);
        let is_text = matches!(value, Ok((_, Amount::Word(_)))) && name.key.choices().is_empty();
        let value = match fit {
            Fit::Misplaced => Err(Gap::Misplaced),
            Fit::Misspelt => Err(Gap::Misspelt),
            _ if entry.is_conditional && !is_text => value.and(Err(Gap::Conditional)),
            _ => value,
        };
        let mut found = Found::lacking(
            name,
            entry.line,
            *value.as_ref().err().unwrap_or(&Gap::Unread),
        );
        if let Ok(value) = value {
            (found.plain, found.value) = value;
        }
        (found.written, found.entry) = (printable(&entry.value).into_owned(), Some(at));
        self.readings.push(found);
    }

    /// Adds a setting that the system's table does not have.
    fn add_other(&mut self, entry: &Entry) {
        let (name, line) = (printable(&entry.name).into_owned(), entry.line);
        let near = self.system.resembled(entry);
        // The table has all settings of Consul's sections about gossip.
        let is_own = |own: Name| {
            own.sections().starts_with("gossip_") && entry.parent().ends_with(own.sections())
        };
        if near.is_some() || self.system.names().any(is_own) {
            self.readings
                .extend(near.map(|near| Found::lacking(near, line, Gap::Misspelt)));
            let near = near.map(|near| near.leaf);
            self.unknown.push(Unknown { name, line, near });
        } else if !matches!(entry.form, Form::Call | Form::Constant) && !entry.value.contains('(') {
            self.others.push(name);
        }
    }

    pub(super) fn readings_of(&self, key: &Key) -> impl DoubleEndedIterator<Item = &Found> + Clone {
        self.readings
            .iter()
            .filter(move |own| std::ptr::eq(own.key, key))
    }

    /// Returns everything that the answer depends on, as names from our tables with plain values. A configuration with these
    /// settings alone gets the same answer.
    pub(crate) fn essentials(&self) -> impl Iterator<Item = (String, String)> {
        let mut all = Vec::new();
        for pool in std::iter::once(self).chain(self.other_pool()) {
            let mut own: Vec<&Found> = pool
                .system
                .keys
                .iter()
                .flat_map(|key| pool.telling(key))
                .collect();
            crate::base::sort::sort_by_key(&mut own, |found| found.line);
            all.extend(
                own.iter()
                    .map(|found| (found.name.to_owned(), found.plain.clone())),
            );
        }
        all.into_iter()
            .chain(self.facts.iter().map(|(name, number)| {
                let value = number.map_or(true.to_string(), |number| number.to_string());
                (format!("{STATED}{name}"), value)
            }))
    }

    /// Returns what the configuration says about a setting, if it mentions it.
    pub(crate) fn value_of(&self, key: &Key) -> Option<&Found> {
        self.found.iter().find(|found| std::ptr::eq(found.key, key))
    }
}

impl fmt::Display for Configuration {
    /// Formats what was read: a line for each mention of a setting, and the known mistakes.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.profile() {
            "mimir" => writeln!(f, "Mimir")?,
            "tempo" => writeln!(f, "Tempo")?,
            _ => writeln!(f, "{}", self.system.name)?,
        }
        let pools = || std::iter::once(self).chain(self.other_pool());
        for pool in pools() {
            for Mention {
                line,
                name,
                state,
                understood,
            } in pool.mentions()
            {
                let key = pool.system.setting(name).ok_or(fmt::Error)?;
                match state {
                    State::Read => {
                        let (is, usual) = (key.is(), pool.default_of(key));
                        writeln!(
                            f,
                            "  line {line}: {name} {understood}: {is}; usually {usual}"
                        )?;
                    }
                    State::Unread => {
                        writeln!(f, "  line {line}: {name} is not read: {understood}")?;
                    }
                    State::InComment => writeln!(f, "  line {line}: {name} is in a comment")?,
                }
            }
            for Unknown { name, line, near } in &pool.unknown {
                let near = near.map_or(String::new(), |near| format!("; did you mean {near}?"));
                writeln!(f, "  line {line}: {name} is unknown{near}")?;
            }
        }
        if !self.others.is_empty() {
            let (listed, more) = self.others.split_at(self.others.len().min(LISTED_MAX));
            let more = if more.is_empty() {
                String::new()
            } else {
                format!(" and {} more", more.len())
            };
            writeln!(f, "  not about gossip: {}{more}", listed.join(", "))?;
        }
        for pool in pools() {
            let cautions = pool.cautions();
            for warning in pool.warnings() {
                let kind = if cautions.contains(&warning) {
                    "Caution"
                } else {
                    "Mistake"
                };
                let Warning { sentence, source } = warning;
                write!(f, "\n{kind}: {sentence}.\n  {source}\n")?;
            }
        }
        Ok(())
    }
}
