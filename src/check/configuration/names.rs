//! Matches the names in a text with the settings of a system. Files, flags, environment variables and Helm values spell one name in
//! different ways, so names are compared by their letters and digits.

use super::{Key, System};
use crate::check::document::{Entry, Form};

/// The words with which environment variables and Ansible roles begin the name of a setting, beside the names of systems.
const PREFIXES: [&str; 3] = ["cfg", "conf", "config"];
/// Names that are too common to count as a mention.
const COMMON: [&str; 4] = ["profile", "label", "Label", "Join"];
/// The health checks of Kubernetes, whose settings end like those of probes.
const HEALTH_CHECKS: [&str; 5] = ["liveness", "readiness", "startup", "Liveness", "Readiness"];

/// How the name of an entry fits a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fit {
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
pub(crate) struct Name {
    pub(crate) key: &'static Key,
    /// The name with its sections.
    pub(crate) whole: &'static str,
    /// The name without them.
    pub(crate) leaf: &'static str,
}

impl Name {
    /// Returns a name in the `section` of its row. Any other name has the same leaf as the first,
    /// or else a section that ends at its first dot.
    pub(super) fn new(key: &'static Key, whole: &'static str, section: &str) -> Self {
        let inside = whole.strip_prefix(section).filter(|_| !section.is_empty());
        let first = key.names[0]
            .strip_prefix(section)
            .filter(|_| !section.is_empty());
        let shared =
            first.filter(|leaf| whole.strip_suffix(leaf).is_some_and(|it| it.ends_with('.')));
        let leaf = inside
            .or(shared)
            .or(whole.split_once('.').map(|(_, leaf)| leaf));
        let leaf = leaf.unwrap_or(whole);
        Self { key, whole, leaf }
    }

    /// Returns its sections, separated by dots.
    pub(crate) fn sections(self) -> &'static str {
        self.whole[..self.whole.len() - self.leaf.len()].trim_end_matches('.')
    }

    /// Returns its sections, and its name in the last one.
    pub(crate) fn path(self) -> Vec<&'static str> {
        let sections = self.sections().split_terminator('.');
        sections.chain([self.leaf]).collect()
    }

    /// Returns whether it has several words, so that hardly anything else is called so.
    pub(crate) fn is_distinct(self) -> bool {
        let later = &self.leaf[1..];
        later.contains(['_', '-', '.']) || later.contains(char::is_uppercase)
    }
}

/// Returns what stands before a name at the end of a text, if the name begins a word there.
pub(crate) fn before<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    // Nearly all texts end with another letter.
    let last = text.bytes().last()?;
    if last.is_ascii_alphanumeric() && !name.bytes().last()?.eq_ignore_ascii_case(&last) {
        return None;
    }
    let is_kept = |c: &u8| !b"._-".contains(c);
    let mut letters = text.bytes().enumerate().rev().filter(|(_, c)| is_kept(c));
    let mut start = text.len();
    for wanted in name.bytes().rev().filter(is_kept) {
        let (at, letter) = letters.next()?;
        start = letter.eq_ignore_ascii_case(&wanted).then_some(at)?;
    }
    let (rest, found) = text.split_at_checked(start)?;
    let is_camel = rest.ends_with(char::is_lowercase) && found.starts_with(char::is_uppercase);
    (is_camel || !rest.ends_with(char::is_alphanumeric)).then_some(rest)
}

/// Returns whether a text has a mark as a whole word.
pub(crate) fn has_word(text: &str, mark: &str) -> bool {
    let is_word = mark.ends_with(char::is_alphanumeric);
    let is_inside = |c: char| c.is_alphanumeric() || c == '_';
    text.match_indices(mark).any(|(at, _)| {
        let before = &text[..at];
        let after = &text[at + mark.len()..];
        !(before.ends_with(is_inside) && mark.starts_with(is_inside)
            || is_word && after.starts_with(is_inside))
    })
}

/// Returns whether a path has a section or a word with that name.
fn has_part(path: &str, name: &str) -> bool {
    let ends = path.match_indices(['.', '_', '-']).map(|(at, _)| at);
    let mut parts = ends.chain([path.len()]).map(|end| &path[..end]);
    parts.any(|part| before(part, name).is_some())
}

impl System {
    /// Returns whether a path is in the section of another component.
    fn is_foreign(&self, path: &str) -> bool {
        let mut sections = self.info.foreign.split_whitespace();
        sections.any(|section| has_part(path, section))
    }

    /// Returns the path of an entry within a section about the cluster, if it stands in one.
    pub(crate) fn in_section<'a>(&self, entry: &'a Entry) -> Option<&'a str> {
        let mut sections = self.info.sections.split_whitespace();
        let path = sections.find_map(|section| entry.after(section));
        path.filter(|_| !self.vendor.is_outside(entry))
    }

    /// Returns whether such a path has a name that is listed as harmless.
    pub(super) fn is_harmless(&self, path: &str) -> bool {
        let [path, listed] = [path, self.info.harmless].map(|it| it.replace('-', "_"));
        let has = |listed: &str| match listed.strip_suffix('*') {
            Some(start) => path.split('.').any(|name| name.starts_with(start)),
            None => path.split('.').any(|name| name == listed),
        };
        listed.split_whitespace().any(has)
    }

    /// Returns the setting with the longest name that a text ends with.
    pub(crate) fn ending(&'static self, text: &str) -> Option<Name> {
        let is_it = |name: &Name| match name.leaf {
            leaf if name.is_distinct() => before(text, leaf).is_some(),
            leaf if text.rsplit('.').next() == Some(leaf) => true,
            leaf => name.whole != leaf && before(text, name.whole).is_some(),
        };
        let all = self.names().filter(is_it);
        all.min_by_key(|name| std::cmp::Reverse(name.leaf.len()))
    }

    /// Returns the settings that a line mentions, once for each mention.
    pub(crate) fn mentioned(&'static self, line: &str) -> Vec<Name> {
        let words = line.split(|c: char| !c.is_alphanumeric() && !"._-".contains(c));
        let in_word = |word: &str| {
            let word = &word[..word.floor_char_boundary(200)];
            // `config.probe_rtt.as_secs`, `NODE_TIMEOUT_MS`
            let dots = word.rmatch_indices('.').map(|(at, _)| &word[..at]);
            let units = ["ms", "millis", "seconds", "secs"].map(|unit| before(word, unit));
            let ends = [word].into_iter().chain(units.into_iter().flatten());
            let mut names = ends.chain(dots.take(3)).filter_map(|end| self.ending(end));
            names.find(|it| !COMMON.contains(&it.leaf) && (it.leaf.len() > 1 || word.len() > 1))
        };
        let is_health_check = |word: &str| HEALTH_CHECKS.iter().any(|it| word.contains(it));
        let words = words.filter(|word| !word.is_empty() && !is_health_check(word));
        words.filter_map(in_word).collect()
    }

    /// Returns the setting that an entry sets.
    pub(crate) fn matching(&'static self, entry: &Entry) -> Option<(Name, Fit)> {
        let is_loose = entry.is_loose();
        let is_code = entry.form.is_code();
        let alone = (is_loose || is_code).then_some(&entry.name);
        let path = alone.unwrap_or(&entry.path);
        let is_setting = !entry.is_section && entry.form != Form::Constant;
        let longest = self.ending(path).filter(|_| is_setting)?;
        // Two settings can differ only in their sections.
        let is_same = |name: &Name| name.leaf == longest.leaf && before(path, name.whole).is_some();
        let exact = self.names().filter(is_same).max_by_key(|it| it.whole.len());
        let name = exact.unwrap_or(longest);
        let rest = before(path, name.leaf)?;
        let has_sections = exact.is_some() && name.whole != name.leaf;
        if !has_sections && self.is_foreign(path) {
            return Some((name, Fit::Foreign));
        }
        let mut prefixes = self.info.words.split(' ').chain(PREFIXES);
        let has_prefix = !is_code && prefixes.any(|word| before(rest, word).is_some());
        let is_whole = rest.is_empty() || rest.ends_with('.');
        let is_spelt = !is_code || path.ends_with(name.leaf);
        if name.key.is_fixed || !is_spelt || !(has_sections || is_whole || has_prefix) {
            return None;
        }
        // A chart fills a section from a value with another name.
        let is_filled = self.in_section(entry) == Some(name.leaf) && !name.sections().contains('.');
        let is_tail = before(name.sections(), rest.trim_end_matches('.')).is_some();
        let fit = match exact {
            _ if !is_loose && is_misspelt(entry, name) => Fit::Misspelt,
            Some(_) => Fit::Exact,
            None if !is_whole || is_filled => Fit::Exact,
            None if rest.is_empty() || is_tail => Fit::Partial,
            None if name.is_distinct() => Fit::Misplaced,
            None => Fit::Foreign,
        };
        Some((name, fit))
    }

    /// Returns the setting that an unknown entry was probably meant to be.
    pub(crate) fn resembled(&'static self, entry: &Entry) -> Option<Name> {
        let last = entry.name.rsplit('.').next()?;
        let is_near = |name: &Name| {
            let is_dotted = name.leaf.contains('.');
            let typed = if is_dotted { &entry.name } else { last };
            let known = if is_dotted { name.whole } else { name.leaf };
            let plain = |text: &str| text.replace('-', "_").to_lowercase();
            // `connect_timeout` is another word than `reconnect_timeout`.
            known.len() >= 10
                && known.len().abs_diff(typed.len()) <= 2
                && typed.bytes().next() == known.bytes().next()
                && (1..=2).contains(&strsim::osa_distance(&plain(typed), &plain(known)))
        };
        let near = self.names().filter(|name| !name.key.is_fixed).find(is_near);
        near.filter(|_| !entry.form.is_code() && !self.is_foreign(&entry.path))
    }
}

/// Returns whether a key in a file has the letters of a setting, but other dashes or underscores.
fn is_misspelt(entry: &Entry, name: Name) -> bool {
    let last = entry.name.rsplit('.').next().unwrap_or_default();
    let is_swapped = last.replace('-', "_") == name.leaf.replace('-', "_");
    let has_letters = last.replace(['-', '_'], "") == name.leaf.replace(['-', '_'], "");
    // Helm values have flags as keys, and links have the names of flags.
    let is_key = last == entry.name;
    last != name.leaf && (has_letters && is_key || is_swapped && entry.form != Form::Yaml)
}
