//! Matches the names in a text with the settings of a system. Files, flags, environment variables and Helm values spell one name in
//! different ways, so names are compared by their letters and digits.

use super::entries::{Entry, Form, is_variable_name};
use super::{Key, System};

/// The words with which environment variables and Ansible roles begin the name of a setting, beside the names of systems.
const PREFIXES: [&str; 4] = ["qw", "cfg", "conf", "config"];
/// Names that are too common to count as a mention.
const COMMON: [&str; 4] = ["profile", "label", "Label", "Join"];

/// How the name of an entry fits a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fit {
    Exact,
    /// Its outer sections are missing, as in a fragment of a file.
    Partial,
    /// It stands in another section.
    Misplaced,
    /// It has dashes for underscores, or the reverse.
    Misspelt,
    /// It is the setting of another component, such as the ring of the distributors.
    Foreign,
}

/// A setting under one of its names.
#[derive(Clone, Copy, Debug)]
pub(super) struct Name {
    pub(super) key: &'static Key,
    /// The name with its sections.
    pub(super) whole: &'static str,
    /// The name without them.
    pub(super) leaf: &'static str,
}

/// Returns a name in the table of systems without its sections.
pub(super) fn leaf(whole: &str) -> &str {
    let has_dots = whole.starts_with("hazelcast.") || whole.ends_with(".enabled");
    let parts = if has_dots {
        whole.split_once('.')
    } else {
        whole.rsplit_once('.')
    };
    parts.map_or(whole, |(_, leaf)| leaf)
}

impl Name {
    /// Returns its sections, separated by dots.
    pub(super) fn sections(self) -> &'static str {
        self.whole[..self.whole.len() - self.leaf.len()].trim_end_matches('.')
    }

    /// Returns whether it has several words, so that hardly anything else is called so.
    pub(super) fn is_distinct(self) -> bool {
        let later = &self.leaf[1..];
        later.contains(['_', '-', '.']) || later.contains(char::is_uppercase)
    }
}

/// Returns what stands before a name at the end of a text, if the name begins a word there.
pub(super) fn before<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    // Nearly all texts end with another letter.
    if text.bytes().last().is_none_or(|last| {
        last.is_ascii_alphanumeric()
            && !name
                .bytes()
                .last()
                .is_some_and(|own| own.eq_ignore_ascii_case(&last))
    }) {
        return None;
    }
    let is_kept = |c: &u8| !b"._-".contains(c);
    let mut own = text.bytes().enumerate().rev().filter(|(_, c)| is_kept(c));
    let mut start = text.len();
    for wanted in name.bytes().rev().filter(is_kept) {
        (start, _) = own
            .next()
            .filter(|(_, c)| c.eq_ignore_ascii_case(&wanted))?;
    }
    let (rest, found) = text.split_at_checked(start)?;
    let is_camel = rest.ends_with(char::is_lowercase) && found.starts_with(char::is_uppercase);
    (is_camel || !rest.ends_with(char::is_alphanumeric)).then_some(rest)
}

/// Returns whether a path has a section or a word with that name.
fn has_part(path: &str, name: &str) -> bool {
    let mut ends = path
        .match_indices(['.', '_', '-'])
        .map(|(at, _)| at)
        .chain([path.len()]);
    ends.any(|end| before(&path[..end], name).is_some())
}

impl System {
    /// Returns its settings, once for each of their names.
    pub(super) fn names(&'static self) -> impl Iterator<Item = Name> {
        self.spellings.iter().map(|(at, whole, leaf)| Name {
            key: &self.keys[*at],
            whole,
            leaf,
        })
    }

    /// Returns the setting with the longest name that a text ends with.
    pub(super) fn ending(&'static self, text: &str) -> Option<Name> {
        let is_it = |name: &Name| {
            if name.is_distinct() {
                before(text, name.leaf).is_some()
            } else {
                text.rsplit('.').next() == Some(name.leaf)
                    || before(text, name.whole).is_some() && name.whole != name.leaf
            }
        };
        self.names()
            .filter(is_it)
            .min_by_key(|name| std::cmp::Reverse(name.leaf.len()))
    }

    /// Returns the settings that a line mentions, once for each mention.
    pub(super) fn mentioned(&'static self, line: &str) -> Vec<Name> {
        let words = line.split(|c: char| !c.is_alphanumeric() && !"._-".contains(c));
        let in_word = |word: &str| {
            let word = &word[..word.floor_char_boundary(200)];
            // `config.probe_rtt.as_secs`, `NODE_TIMEOUT_MS`
            let dots = word.rmatch_indices('.').map(|(at, _)| &word[..at]);
            let units = ["ms", "millis", "seconds", "secs"]
                .into_iter()
                .filter_map(|unit| before(word, unit));
            let ends = std::iter::once(word).chain(units).chain(dots.take(3));
            let is_mention = |name: &Name| {
                !COMMON.contains(&name.leaf) && (name.leaf.len() > 1 || word.len() > 1)
            };
            ends.filter_map(|end| self.ending(end)).find(is_mention)
        };
        words
            .filter(|word| !word.is_empty())
            .filter_map(in_word)
            .collect()
    }

    /// Returns the setting that an entry sets.
    pub(super) fn matching(&'static self, entry: &Entry) -> Option<(Name, Fit)> {
        let is_loose =
            matches!(entry.form, Form::Flag | Form::Environment) || is_variable_name(&entry.name);
        let path = if is_loose || entry.form.is_code() {
            &entry.name
        } else {
            &entry.path
        };
        let longest = self
            .ending(path)
            .filter(|_| !entry.is_section && entry.form != Form::Constant)?;
        // Two settings of Akka differ only in their sections.
        let same = self
            .names()
            .filter(|name| name.leaf == longest.leaf && before(path, name.whole).is_some());
        let exact = same.max_by_key(|name| name.whole.len());
        let name = exact.unwrap_or(longest);
        let rest = before(path, name.leaf)?;
        let has_sections = exact.is_some() && name.whole != name.leaf;
        // The timeout beside a lifecycler's ring does not decide who gets writes.
        let is_beside_ring =
            name.leaf == "heartbeat_timeout" && before(rest, "lifecycler").is_some();
        if is_beside_ring || !has_sections && self.foreign.iter().any(|own| has_part(rest, own)) {
            return Some((name, Fit::Foreign));
        }
        let is_prefix = |word: &str| !word.is_empty() && before(rest, word).is_some();
        let has_prefix = self
            .name
            .split([',', ' ', '(', ')'])
            .chain(PREFIXES)
            .any(is_prefix);
        let is_whole = rest.is_empty() || rest.ends_with('.');
        let is_code = entry.form.is_code();
        if name.key.is_fixed
            || is_code && !path.ends_with(name.leaf)
            || !has_sections && !is_whole && (!has_prefix || is_code)
        {
            return None;
        }
        let own = entry.name.rsplit('.').next().unwrap_or_default();
        let is_swapped = own != name.leaf && own.replace('-', "_") == name.leaf.replace('-', "_");
        let fit = match exact {
            // Helm values have flags as keys.
            _ if is_swapped && !is_loose && (own == entry.name || entry.form != Form::Yaml) => {
                Fit::Misspelt
            }
            Some(_) => Fit::Exact,
            None if !is_whole => Fit::Exact,
            // Loki's chart fills the section from `memberlistConfig` or `extraMemberlistConfig`.
            None if before(rest, "memberlistConfig").is_some() => Fit::Exact,
            None if rest.is_empty() || before(name.sections(), rest).is_some() => Fit::Partial,
            None if name.is_distinct() => Fit::Misplaced,
            None => Fit::Foreign,
        };
        Some((name, fit))
    }

    /// Returns the setting that an unknown entry was probably meant to be.
    pub(super) fn resembled(&'static self, entry: &Entry) -> Option<Name> {
        let own = entry
            .name
            .rsplit('.')
            .next()
            .filter(|_| !entry.form.is_code())?;
        let distance = |name: &Name| {
            let (own, leaf) = if name.leaf.contains('.') {
                (&*entry.name, name.whole)
            } else {
                (own, name.leaf)
            };
            // `connect_timeout` is another word than `reconnect_timeout`.
            let is_near = leaf.len() >= 10
                && leaf.len().abs_diff(own.len()) <= 2
                && own.bytes().next() == leaf.bytes().next();
            let plain = |text: &str| text.replace('-', "_").to_lowercase();
            is_near.then(|| strsim::osa_distance(&plain(own), &plain(leaf)))
        };
        let mut names = self.names().filter(|name| !name.key.is_fixed);
        let near = names.find(|name| matches!(distance(name), Some(1..=2)));
        near.filter(|_| !self.foreign.iter().any(|own| has_part(&entry.path, own)))
    }
}
