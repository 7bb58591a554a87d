//! Accounts for every mention of a known setting, and lists what forbids the answer "safe".

use std::collections::BTreeMap;

use super::names::{Fit, Name, leaf};
use super::values::{EMPTY, Gap, NOT_SHARED, Notation};
use super::{Amount, Configuration, Found, Key, facts, write_time};
use crate::base::sort;
use crate::base::text::joined;

/// A reason why a configuration cannot be called safe, whatever the model says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Doubt {
    /// The setting, if the doubt is about one.
    pub(crate) name: Option<String>,
    /// Its line, from 1.
    pub(crate) line: Option<usize>,
    /// What is in doubt and what to add, without a capital and a full stop.
    pub(crate) sentence: String,
}

/// A place where the text names a known setting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Mention {
    /// Its line, from 1.
    pub(crate) line: usize,
    /// The name of the setting in the table of systems.
    pub(crate) name: &'static str,
    pub(crate) state: State,
    /// The value as it was understood, like `700ms`, or why it was not read, like `a variable`. Empty in a comment.
    pub(crate) understood: String,
}

/// What became of a mention.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum State {
    Read,
    InComment,
    Unread,
}

impl Found {
    /// Returns its value as it was understood, or the reason why it was not.
    fn understood(&self) -> String {
        match (self.gap(), &self.value) {
            (Some(gap), _) => gap.reason().to_owned(),
            (_, Amount::Time(millis)) => write_time(*millis),
            _ if self.plain == NOT_SHARED => "set".to_owned(),
            _ if self.plain == EMPTY => "empty".to_owned(),
            _ => self.plain.clone(),
        }
    }
}

impl Configuration {
    /// Searches the text for the names of settings, whatever the parsers made of it. A name without an entry is unread.
    pub(super) fn account(&mut self, matches: &[Option<(Name, Fit)>]) {
        let (system, document) = (self.system, &self.document);
        let mut explained: BTreeMap<(usize, &str), usize> = BTreeMap::new();
        let mut counted = std::collections::BTreeSet::new();
        for (entry, found) in document.entries.iter().zip(matches) {
            // An alias of YAML repeats an entry in another section, but not its mention.
            let Some((name, _)) = found.filter(|_| counted.insert((entry.line, &entry.path)))
            else {
                continue;
            };
            // A constant or an anchor can have the name of its setting, in both lines.
            let is_named = entry.value_line != entry.line;
            *explained.entry((entry.line, name.leaf)).or_default() += 1 + usize::from(is_named);
            *explained.entry((entry.value_line, name.leaf)).or_default() += usize::from(is_named);
        }
        for gap in self.readings.iter().filter(|own| !own.is_understood()) {
            explained.insert((gap.line, leaf(gap.name)), usize::MAX);
        }
        let lines = (1..).zip(document.code.lines());
        for (line, text) in lines
            .filter(|(_, text)| !text.starts_with(facts::STATED) || text.split(' ').count() > 3)
        {
            for name in system.mentioned(text) {
                let left = explained.entry((line, name.leaf)).or_default();
                if *left == 0 {
                    self.readings.push(Found::lacking(name, line, Gap::Unread));
                }
                *left = left.wrapping_sub(1);
            }
        }
        sort::sort_by_key(&mut self.readings, |own| own.line);

        let read = self.readings.iter().map(|found| Mention {
            line: found.line,
            name: found.name,
            state: if found.is_understood() {
                State::Read
            } else {
                State::Unread
            },
            understood: found.understood(),
        });
        self.mentions = read.collect();
        for (line, comments) in &document.comments {
            // A single word is a name only in a setting, and not in a sentence.
            let is_setting = comments.iter().any(|comment| comment.contains('='));
            let names = comments
                .iter()
                .flat_map(|comment| system.mentioned(comment));
            self.mentions
                .extend(
                    names
                        .filter(|name| is_setting || name.is_distinct())
                        .map(|name| Mention {
                            line: *line,
                            name: name.whole,
                            state: State::InComment,
                            understood: String::new(),
                        }),
                );
        }
        sort::sort_by_key(&mut self.mentions, |own| own.line);
        self.mentions.dedup();
    }

    /// Returns the readings of a setting that the answer depends on, in their order: the first of each gap, the last value, and the
    /// first other value.
    pub(super) fn telling(&self, key: &Key) -> Vec<&Found> {
        let last = self.readings_of(key).rfind(|own| own.is_understood());
        let mut kept: Vec<&Found> = Vec::new();
        for own in self.readings_of(key) {
            let is_last = last.is_some_and(|last| std::ptr::eq(last, own));
            let is_new = !kept.iter().any(|other| other.gap() == own.gap());
            if is_last || is_new && last.is_none_or(|last| last.value != own.value) {
                kept.push(own);
            }
        }
        kept
    }

    /// Returns everything in the text that forbids the answer "safe".
    pub(crate) fn doubts(&self) -> Vec<Doubt> {
        let mut all = Vec::new();
        for key in &self.system.keys {
            let (gaps, values): (Vec<&Found>, Vec<&Found>) = self
                .telling(key)
                .into_iter()
                .partition(|own| !own.is_understood());
            let mut add = |found: &Found, sentence| {
                all.push(Doubt {
                    name: Some(found.name.to_owned()),
                    line: Some(found.line),
                    sentence,
                });
            };
            // That a name stands somewhere adds nothing to a better reason.
            let is_telling = |own: &&&Found| gaps.len() == 1 || own.gap() != Some(Gap::Unread);
            for found in gaps.iter().filter(is_telling) {
                add(found, self.explain(found, values.last().copied()));
            }
            match values[..] {
                [one, last] => {
                    let [first, second] =
                        [one, last].map(|own| format!("{} in line {}", own.plain, own.line));
                    add(
                        last,
                        format!(
                            "{} has two values, {first} and {second}; keep one, or check each by itself",
                            last.name
                        ),
                    );
                }
                [own]
                    if self.system.has_trait(key, "matters")
                        && own.value != self.default_amount(own.name) =>
                {
                    let (name, value, usual) = (own.name, own.understood(), self.default_of(key));
                    add(
                        own,
                        format!(
                            "{name} {value} changes the answer, but only its default {usual} is modelled; test it in a real cluster"
                        ),
                    );
                }
                _ => {}
            }
        }
        sort::sort_by_key(&mut all, |doubt| doubt.line);
        let whole = facts::doubts(self).map(|sentence| Doubt {
            name: None,
            line: None,
            sentence,
        });
        whole.chain(all).collect()
    }

    /// Returns why a reading has no value, and what to add.
    fn explain(&self, found: &Found, value: Option<&Found>) -> String {
        let (name, line, key) = (found.name, found.line, found.key);
        let example = self.written(key, &self.default_amount(name));
        match (found.gap().unwrap_or(Gap::Unread), value) {
            (Gap::Variable, Some(value)) => {
                format!(
                    "a variable in line {line} can replace {} for {name}; put in the value that it has in production",
                    value.understood()
                )
            }
            (Gap::Variable, None) => {
                format!("{name} in line {line} comes from a variable; put in its value")
            }
            (Gap::Conditional, _) => format!(
                "{name} in line {line} depends on a condition; keep only the branch that applies"
            ),
            (Gap::Misplaced, _) => {
                let sections = name
                    .strip_suffix(leaf(name))
                    .unwrap_or_default()
                    .trim_end_matches('.');
                format!(
                    "{} in line {line} is not in the section {sections}; move it there",
                    leaf(name)
                )
            }
            (Gap::Misspelt, _) => format!(
                "line {line} has a name close to {}; spell it so, or remove it",
                leaf(name)
            ),
            (Gap::Unread, _) if key.is_fixed => format!(
                "line {line} mentions {name}, which is fixed here; remove it, or choose another system"
            ),
            (Gap::Unread, _) => format!(
                "line {line} mentions {name}, but no value could be read there; write it as a plain setting, or remove the line"
            ),
            (Gap::Unreadable | Gap::WrongUnit, _) => {
                let needed = match Amount::read(key.usual) {
                    Amount::Time(_) if self.system.notation(key) == Notation::Bare => {
                        "a number".to_owned()
                    }
                    Amount::Time(_) => format!(
                        "a time from 0s to {}",
                        write_time(Amount::TIME_MAX.as_secs_f64() * 1e3)
                    ),
                    Amount::Number(_) if self.system.has_trait(key, "fraction") => {
                        "a number".to_owned()
                    }
                    Amount::Number(_) => format!("a whole number from 0 to {}", Amount::NUMBER_MAX),
                    Amount::Flag(_) => "true or false".to_owned(),
                    Amount::Word(_) => joined(key.choices(), "or"),
                };
                format!(
                    "the value of {name} cannot be read as {needed}; write it like {example} in line {line}"
                )
            }
        }
    }

    /// Returns whether the value in effect is beyond doubt: so are the system, the profile, and all mentions of the setting.
    pub(crate) fn is_certain(&self, name: &str) -> bool {
        let is_clear = |key: &Key| {
            matches!(self.telling(key)[..], [] | [_])
                && self.readings_of(key).all(Found::is_understood)
        };
        let is_clear = |name| self.system.setting(name).is_none_or(is_clear);
        let is_set = self
            .system
            .setting(name)
            .is_some_and(|key| self.value_of(key).is_some());
        is_clear(name)
            && !self.has_fact(facts::DOUBTFUL_SYSTEM)
            && (is_set || is_clear("profile") && facts::doubts(self).next().is_none())
    }

    /// Returns the mentions of this pool's settings, in the order of the text.
    pub(crate) fn mentions(&self) -> &[Mention] {
        &self.mentions
    }
}
