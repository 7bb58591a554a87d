//! Reads flags and environment variables from the words of a command, which may be spread over lines or the elements of a list.

use std::mem::{replace, take};

use super::{Document, Entry, Form};
use crate::check::amount::is_time_unit;

/// The state between two words.
#[derive(Default)]
pub(super) struct Words {
    /// A setting whose value may follow.
    waiting: Option<Entry>,
    /// Whether a name follows, as after `ENV` and `CONFIG SET`.
    expects_name: bool,
}

pub(crate) fn is_of_name(c: char) -> bool {
    c.is_alphanumeric() || ['_', '-', '.'].contains(&c)
}

/// Returns whether a name looks like that of an environment variable.
pub(crate) fn is_variable_name(name: &str) -> bool {
    let is_upper = |part: &str| part.len() > 1 && part.bytes().all(|c| c.is_ascii_uppercase());
    let is_plain = name.bytes().all(|c| c.is_ascii_alphanumeric() || c == b'_');
    is_plain && name.split_once('_').is_some_and(|it| is_upper(it.0))
}

/// Returns whether the comma at that place is part of a number, as in `0,2s`.
pub(super) fn is_in_number(text: &str, at: usize) -> bool {
    let is_digit = |c: char| c.is_ascii_digit();
    text[..at].ends_with(is_digit) && text[at + 1..].starts_with(is_digit)
}

fn split(text: &str) -> impl Iterator<Item = &str> {
    let is_gap = |(at, c): &(usize, char)| {
        c.is_whitespace() || "\"'[]();\\".contains(*c) || *c == ',' && !is_in_number(text, *at)
    };
    let gaps = text.char_indices().filter(is_gap);
    let mut start = 0;
    let word = move |(at, c): (usize, char)| &text[replace(&mut start, at + c.len_utf8())..at];
    let words = gaps.chain([(text.len(), ' ')]).map(word);
    words.filter(|word| !["", "-"].contains(word))
}

/// Returns a flag without its dashes.
fn flag(word: &str) -> Option<&str> {
    let name = word.strip_prefix("--").or(word.strip_prefix("-D"));
    let name = name.or(word.strip_prefix('-').filter(|name| name.len() > 2));
    name.filter(|name| name.starts_with(char::is_alphabetic))
}

impl Words {
    /// Reads the words of a line. A program has no environment variables.
    pub(super) fn read(&mut self, into: &mut Document, text: &str, line: usize, is_code: bool) {
        let mut words = split(text).peekable();
        let mut inner = None;
        let mut needs_value = false;
        while let Some(word) = inner.take().or_else(|| words.next()) {
            let mut with_unit = |value: &str| match words.next_if(|next| is_time_unit(next)) {
                Some(unit) => format!("{value} {unit}"),
                None => value.to_owned(),
            };
            let is_setting = word.contains('=') && !word.starts_with("<%=");
            let is_value = !word.starts_with("--") && flag(word).is_none() && !is_setting;
            if is_value && let Some(waiting) = self.waiting.take() {
                let Entry { name, form, .. } = &waiting;
                let entry = Entry::new("", name, &with_unit(word), waiting.line, *form);
                into.add(entry.with_value_in(line));
                continue;
            }
            self.finish(into);
            let is_announced = take(&mut self.expects_name);
            let whole = flag(word).unwrap_or(word);
            let mut parts = whole.splitn(2, '=');
            let name = parts.next().unwrap_or_default();
            let value = parts.next();
            let form = match value {
                _ if flag(word).is_some() => Form::Flag,
                _ if is_code => continue,
                Some(_) if is_variable_name(name) => Form::Environment,
                None if is_announced => Form::Environment,
                _ => {
                    self.expects_name = ["ENV", "SET", "set"].contains(&word);
                    continue;
                }
            };
            needs_value = value.is_some();
            match value {
                None => self.waiting = Some(Entry::new("", name, "true", line, form)),
                Some("") => self.waiting = Some(Entry::new("", name, "", line, form)),
                Some(value) => {
                    into.add(Entry::new("", name, &with_unit(value), line, form));
                    // `JAVA_OPTS=-Dname=value`
                    inner = flag(value).and((form == Form::Environment).then_some(value));
                }
            }
        }
        if needs_value {
            self.finish(into);
        }
    }

    /// Ends a command.
    pub(super) fn finish(&mut self, into: &mut Document) {
        if let Some(waiting) = self.waiting.take() {
            into.add(waiting);
        }
    }
}

impl Document {
    /// Reads an element of a list, which can be a word of a command or a whole text.
    pub(super) fn element(&mut self, words: &mut Words, text: &str, origin: super::Origin) {
        let is_word = text.starts_with('-') || !text.contains([' ', '=']);
        if is_word && !text.contains(['\n', '{']) || text.starts_with('$') {
            words.read(self, text, origin.line(1), false);
        } else {
            words.finish(self);
            self.embedded(text, origin);
        }
    }
}
