//! Tells the keys of a document from the pieces of its values. Any value can be a secret, so an output has only keys.
//!
//! The readers take values apart, because a command or a whole file can stand in one. A key in base64 then looks like `name=`.

use std::mem::replace;

use super::words::is_of_name;
use super::{Document, Entry, Form};

/// What an output has in place of a piece of a value.
pub(crate) const HIDDEN: &str = "…";
const QUOTES: [char; 3] = ['"', '\'', '`'];

/// The sign between a key and its value. Of those in a text, only the first in this order counts.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Separator {
    Colon,
    Equals,
    Space,
}

impl Document {
    /// Returns whether a name is a key of the document itself.
    pub(crate) fn has_key(&self, name: &str) -> bool {
        self.keys.contains(name)
    }

    /// Returns whether a word stands in that line, from 1, outside all strings and comments, and is no number.
    pub(crate) fn has_identifier(&self, word: &str, line: usize) -> bool {
        let line = line.checked_sub(1).and_then(|at| self.unquoted.get(at));
        let is_gap = |c: char| !c.is_alphanumeric() && c != '_';
        !word.starts_with(char::is_numeric)
            && line.is_some_and(|line| line.split(is_gap).any(|it| it == word))
    }

    pub(super) fn find_keys(&mut self) {
        // After a string that stays open, or the start of a heredoc, any line can be part of a value.
        let is_closed = |(line, open): &(String, Option<char>)| {
            let is_lifetime = self.is_code && *open == Some('\'');
            let is_shift = line.contains("<< ") || line.contains("<<:");
            (open.is_none() || is_lifetime) && (!line.contains("<<") || is_shift)
        };
        let lines = self.code.lines().map(without_strings).take_while(is_closed);
        self.unquoted = lines.map(|(line, _)| line).collect();

        let is_key = |entry: &&Entry| {
            let is_word = matches!(entry.form, Form::Flag | Form::Environment);
            // Broken JSON is often YAML, in which a value alone is a key without one.
            // YAML reads an unquoted password like `{a: b}` as a section.
            let is_in_secret = is_secret(entry.parent().rsplit('.').next().unwrap_or_default());
            !entry.is_embedded && !is_word && !entry.is_empty() && !is_in_secret
        };
        let names = if self.is_parsed {
            let entries = self.entries.iter().filter(is_key);
            entries.map(|entry| &*entry.name).collect()
        } else {
            self.keys_of_lines()
        };
        let plain = names.into_iter().filter(|it| it.chars().all(is_of_name));
        self.keys = plain.map(str::to_owned).collect();
    }

    /// Returns the keys of a text that no parser has accepted: the names that begin a line, the flags of a command, and properties.
    fn keys_of_lines(&self) -> Vec<&str> {
        let mut settings = Vec::new();
        let mut names = Vec::new();
        // The indentation of a key of YAML, whose value goes on in the lines that have more.
        let mut value_indent = None;
        let mut open_lists = 0;
        let mut last_word = "";
        let mut is_yaml = false;
        let mut is_name_alone = false;
        let mut section_indent = None;
        for (line, unquoted) in self.code.lines().zip(&self.unquoted) {
            let text = line.trim();
            let indent = line.len() - line.trim_start().len();
            if text.is_empty() || value_indent.is_some_and(|outer| indent > outer) {
                continue;
            }

            let follows_name = replace(&mut is_name_alone, text.chars().all(is_of_name));
            let is_in_value = open_lists > 0 || follows_name || last_word.ends_with('=');
            let is_continued = is_in_value || last_word.ends_with('\\');
            let element = text.trim_start_matches("- ");
            let setting = setting(element);
            value_indent = match setting {
                Some((_, Separator::Colon, value)) if !value.is_empty() => (!value
                    .ends_with(['{', '[', '(', ',']))
                .then_some(indent + text.len() - element.len()),
                None if element.starts_with(['|', '>']) => Some(indent),
                _ => None,
            };
            // A section of YAML holds keys of YAML, or else a text.
            section_indent = section_indent.filter(|outer| indent > *outer);
            let has_colon = setting.is_some_and(|(_, it, _)| it == Separator::Colon);
            let is_text = is_continued || element != text || section_indent.is_some() && !has_colon;
            settings.extend(setting.filter(|_| !is_text));
            section_indent = section_indent.or(text.ends_with(':').then_some(indent));

            // In YAML, a command is a value.
            is_yaml |= has_colon || element != text;
            let is_command =
                !is_yaml && !is_in_value && setting.is_none_or(|(_, it, _)| it == Separator::Space);
            for word in unquoted.split_whitespace() {
                let is_value = last_word.starts_with('-') && !last_word.contains('=');
                let flag = word.strip_prefix("--").filter(|_| is_command && !is_value);
                names.extend(flag.and_then(|it| it.split('=').next()));
                // The value of a flag can follow in the next line.
                if word != "\\" || !is_value {
                    last_word = word;
                }
            }
            let properties = text.split("Property(\"").skip(1).filter(|_| self.is_code);
            names.extend(properties.filter_map(|it| it.split('"').next()));

            open_lists += unquoted.matches('[').count();
            open_lists = open_lists.saturating_sub(unquoted.matches(']').count());
        }

        let usual = settings.iter().map(|(_, separator, _)| *separator).min();
        let counts =
            |separator| Some(separator) == usual || self.is_code && separator == Separator::Equals;
        settings.retain(|(_, separator, value)| {
            counts(*separator) && !value.trim_matches('=').is_empty()
        });
        names.extend(settings.into_iter().map(|(name, ..)| name));
        names
    }
}

/// Returns whether a key says that its value is a secret.
fn is_secret(key: &str) -> bool {
    let key = key.to_lowercase();
    ["password", "pass", "passphrase", "secret", "token"]
        .iter()
        .any(|word| key.ends_with(word))
}

/// Splits a line that begins with a name into that name, its separator and the rest.
fn setting(text: &str) -> Option<(&str, Separator, &str)> {
    let (name, rest) = match text.strip_prefix('"') {
        Some(rest) => rest.split_once('"')?,
        None => text.split_at(text.find(|c| !is_of_name(c))?),
    };
    let after = rest.trim_start();
    let is_quoted = text.starts_with('"');
    let (separator, value) = match after.split_at_checked(1) {
        Some((":", value)) if is_quoted || value.is_empty() || value.starts_with(' ') => {
            (Separator::Colon, value)
        }
        Some(("=", value)) => (Separator::Equals, value),
        _ if !is_quoted && after.len() < rest.len() => (Separator::Space, after),
        _ => return None,
    };
    name.starts_with(char::is_alphabetic)
        .then_some((name, separator, value.trim()))
}

/// Returns a line with [`HIDDEN`] for the content of each string, and the quote that is still open at its end.
fn without_strings(line: &str) -> (String, Option<char>) {
    let mut kept = String::new();
    let mut open = None;
    let mut is_escaped = false;
    for c in line.chars() {
        match open {
            None if QUOTES.contains(&c) => {
                open = Some(c);
                kept.push(c);
                kept += HIDDEN;
            }
            None => kept.push(c),
            Some(quote) if quote == c && !is_escaped => {
                open = None;
                kept.push(c);
            }
            Some(_) => {}
        }
        is_escaped = c == '\\' && !is_escaped;
    }
    (kept, open)
}

/// Returns a piece of a line of code without the content of its strings, and without its comment.
pub(crate) fn without_values(code: &str) -> String {
    let (mut kept, _) = without_strings(code);
    let comment = ["//", "/*", "# "]
        .into_iter()
        .filter_map(|it| kept.find(it))
        .min();
    if let Some(start) = comment {
        kept.truncate(kept[..start].trim_end().len());
    }
    kept
}
