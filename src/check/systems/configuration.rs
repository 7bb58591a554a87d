//! Reading configuration in any of its notations: HCL, JSON, YAML, HOCON, TOML, `redis.conf`, flags, and code in Go, Rust, Java and JavaScript.
//!
//! All of them are names with values in sections, so one tolerant reader suffices. Whatever it does not understand becomes a setting that
//! nobody asks for.

use std::collections::BTreeSet;
use std::fmt;

use super::entries::{Entry, entries};
use super::facts::{self, STATED, Source};
use super::{Amount, Doubt, Key, Mention, SYSTEMS, System, Warning};
use crate::base::text::{nearest, printable, quoted};

/// The largest configuration in bytes; far more than a file that people write.
const BYTES_MAX: usize = 1_000_000;

/// A recognised setting.
#[derive(Debug)]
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
    /// Whether it stands in the wrong section.
    pub(crate) is_misplaced: bool,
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
    pub(super) mentions: Vec<Mention>,
    pub(super) doubts: Vec<Doubt>,
    pub(super) other_pool: Option<Box<Self>>,
}

impl Configuration {
    /// Reads a configuration, of the `system` with that name if one is given.
    ///
    /// # Errors
    /// One sentence if it is too large, or if nothing in it tells what it configures.
    pub fn read(text: &str, system: Option<&str>) -> Result<Self, String> {
        if text.len() > BYTES_MAX {
            return Err(format!(
                "a configuration has at most {BYTES_MAX} bytes, not {}; paste only the part about gossip",
                text.len()
            ));
        }
        let entries = entries(text);
        let system = match system {
            Some(name) => named(name)?,
            None => recognised(text, &entries)?,
        };
        let mut read = Self {
            system,
            found: Vec::new(),
            unknown: Vec::new(),
            others: Vec::new(),
            facts: Vec::new(),
            mentions: Vec::new(),
            doubts: Vec::new(),
            other_pool: None,
        };
        for entry in &entries {
            read.add(entry);
        }
        let mut listed = BTreeSet::new();
        read.others.retain(|name| listed.insert(name.clone()));
        let source = Source {
            text,
            entries: &entries,
            found: &read.found,
        };
        read.facts = source.facts(system);
        Ok(read)
    }

    /// Returns everything that the answer depends on, as names from our tables with plain values. A configuration with these
    /// settings alone gets the same answer.
    pub(crate) fn essentials(&self) -> impl Iterator<Item = (String, String)> {
        let settings = self.found.iter();
        let settings = settings.map(|found| (found.name.to_owned(), found.plain.clone()));
        settings.chain(self.facts.iter().map(|(name, number)| {
            let value = number.map_or(true.to_string(), |number| number.to_string());
            (format!("{STATED}{name}"), value)
        }))
    }

    fn add(&mut self, entry: &Entry) {
        let (path, name, line) = (&entry.path, &entry.name, entry.line);
        if let Some((key, name, is_misplaced)) = self.system.key(path) {
            // The last value counts, as in most systems.
            self.found.retain(|found| !std::ptr::eq(found.key, key));
            let plain = key.understand(&entry.value);
            self.found.push(Found {
                key,
                name,
                written: printable(&entry.value).into_owned(),
                line,
                value: Amount::read_like(&plain, key.usual),
                plain,
                is_misplaced,
            });
            return;
        }
        if entry.is_call || facts::is_stated(self.system, entry) {
            return;
        }
        let names = || self.system.names().map(|(_, name)| name);
        // Short names resemble too much.
        let near = nearest(name, names().map(last_part).filter(|own| own.len() > 5));
        // A section that has other settings of this kind.
        let section = path.rsplit_once('.').map(|(section, _)| plain(section));
        let is_among = names().filter_map(|name| name.rsplit_once('.'));
        let mut is_among = is_among.map(|(own, _)| plain(own));
        let is_unknown = section
            .is_some_and(|section| is_among.any(|own| own == section && own.contains("gossip")));
        let name = printable(name).into_owned();
        if near.is_some() || is_unknown {
            self.unknown.push(Unknown { name, line, near });
        } else if !entry.value.contains('(') {
            self.others.push(name);
        }
    }

    /// Returns the key and the default of the system's setting with that meaning.
    pub(crate) fn usual(&self, concept: &str) -> Option<(&'static Key, Amount)> {
        let mut keys = self.system.keys.iter();
        let key = keys.find(|key| key.concept.is_some_and(|own| own.name == concept))?;
        Some((key, Amount::read(key.usual)))
    }

    /// Returns what the configuration says about a setting, if it mentions it.
    pub(crate) fn value_of(&self, key: &Key) -> Option<&Found> {
        self.found.iter().find(|found| std::ptr::eq(found.key, key))
    }
}

impl fmt::Display for Configuration {
    /// Formats what was read: a line for each setting, and the known mistakes.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{}", self.system.name)?;
        for found in &self.found {
            let (key, name, written) = (found.key, found.name, &found.written);
            writeln!(f, "  {name} {written}: {}; usually {}", key.is(), key.usual)?;
        }
        for Unknown { name, line, near } in &self.unknown {
            let near = near.map_or(String::new(), |near| format!("; did you mean {near}?"));
            writeln!(f, "  {name} (line {line}) is unknown{near}")?;
        }
        if !self.others.is_empty() {
            writeln!(f, "  not about gossip: {}", self.others.join(", "))?;
        }
        for Warning { sentence, source } in self.warnings() {
            write!(f, "\nMistake: {sentence}.\n  {source}\n")?;
        }
        Ok(())
    }
}

impl System {
    /// Returns the settings that users can change, once for each of their names.
    fn names(&'static self) -> impl Iterator<Item = (&'static Key, &'static str)> {
        let keys = self.keys.iter().filter(|key| !key.is_fixed);
        keys.flat_map(|key| key.names.iter().map(move |name| (key, *name)))
    }

    /// Returns the setting with that path, its name, and whether it stands in the wrong section.
    fn key(&'static self, path: &str) -> Option<(&'static Key, &'static str, bool)> {
        let whole = format!(".{}", plain(path));
        let is_it = |(_, name): &(_, &str)| whole.ends_with(&format!(".{}", plain(name)));
        if let Some((key, name)) = self.names().find(is_it) {
            return Some((key, name, false));
        }
        // `client.heartbeat_grace` instead of `server.heartbeat_grace`.
        self.names().find_map(|(key, name)| {
            let (_, name) = name.split_once('.')?;
            (name.contains('_') && plain(name) == last_part(&whole)).then_some((key, name, true))
        })
    }
}

/// Returns a name without its sections.
fn last_part(path: &str) -> &str {
    path.rsplit('.').next().unwrap_or(path)
}

/// Returns a name without the characters that systems write differently.
fn plain(name: &str) -> String {
    name.replace(['-', '_'], "").to_lowercase()
}

/// Returns the system with that name, or that part of it.
fn named(name: &str) -> Result<&'static System, String> {
    let wanted = plain(name);
    let is_it = |system: &&System| {
        let own = plain(system.name);
        own == wanted || own.split([',', ' ', '(', ')']).any(|part| part == wanted)
    };
    SYSTEMS.iter().find(is_it).ok_or_else(|| {
        let all: Vec<&str> = SYSTEMS.iter().map(|system| system.name).collect();
        let (name, all) = (quoted(name), all.join("; "));
        format!("there is no system {name}; there are {all}")
    })
}

/// Returns the system that a configuration belongs to.
fn recognised(text: &str, entries: &[Entry]) -> Result<&'static System, String> {
    let has = |mark: &str| {
        let is_inside = |c: char| c.is_alphanumeric() || c == '_';
        let is_word = mark.ends_with(char::is_alphanumeric);
        text.match_indices(mark).any(|(at, _)| {
            let (before, after) = (&text[..at], &text[at + mark.len()..]);
            !(before.ends_with(is_inside) || is_word && after.starts_with(is_inside))
        })
    };
    let score = |system: &'static System| {
        let marks = system.marks.iter().filter(|mark| has(mark)).count();
        let keys = entries.iter().filter_map(|entry| system.key(&entry.path));
        let keys = keys.map(|(.., is_misplaced)| if is_misplaced { 2 } else { 3 });
        2 * marks + keys.sum::<usize>()
    };
    let all = SYSTEMS.iter().map(|system| (score(system), system));
    // The first one of equals.
    match all.rev().max_by_key(|(score, _)| *score) {
        Some((1.., system)) => Ok(system),
        _ => Err("nothing in it tells which system it configures; paste more of it, or choose the system".to_owned()),
    }
}
