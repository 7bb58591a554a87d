//! Tells the configuration of a system from a text that only mentions it, such as that of an exporter, a logger or a build.
//!
//! In a configuration the system's words are structure: a key, an image, a command or a call. Elsewhere they are data.

use crate::check::configuration::System;
use crate::check::configuration::names::{before, has_word};
use crate::check::document::{Document, Entry, Form};

/// The endings with which the name of an image, a program or a section still means the system itself.
const EDITIONS: [&str; 5] = ["-cluster", "-server", "-client", "-enterprise", "-stack"];
/// The words that can stand before the program in a command.
const LAUNCHERS: &str = "- $ exec sudo nohup command: args: ExecStart CMD ENTRYPOINT";

/// Returns whether a document has a key of a system, starts it, or calls it.
pub(super) fn configures(document: &Document, system: &System) -> bool {
    let entries = || document.entries.iter();
    let code = &document.code;
    let is_image = |entry: &&Entry| ["image", "repository"].contains(&&*entry.name);
    // Clients have the same variables, so an image says better what runs.
    let has_image = entries().any(|it| is_image(&it));
    let runs_image = code.contains("docker run") || code.contains("podman run");
    let mut images = entries().filter(is_image);
    images.any(|it| is_program(&it.value, system))
        || entries().any(|it| is_key(it, system) || !has_image && gives_peers(it, system))
        || code
            .lines()
            .any(|line| starts(line, runs_image, system) || calls(line, system))
}

/// Returns the marks that show a system clearly.
fn clear_marks(system: &System) -> impl Iterator<Item = &'static str> {
    let marks = system.info.marks.split(", ");
    marks.filter(|mark| !mark.starts_with('~'))
}

/// Returns the names of a system. Its other words choose a pool or a language.
fn names(system: &System) -> impl Iterator<Item = &'static str> {
    let product = system.name.split('(').next().unwrap_or_default();
    let words = system.info.words.split(' ');
    words.filter(move |word| {
        product
            .split([',', ' ', '-'])
            .any(|it| it.eq_ignore_ascii_case(word))
    })
}

fn is_name(word: &str, system: &System) -> bool {
    let mut editions = EDITIONS.iter();
    let word = editions
        .find_map(|it| word.strip_suffix(it))
        .unwrap_or(word);
    names(system).any(|name| name == word || name.strip_suffix("db") == Some(word))
}

/// Returns whether a path like `/usr/bin/NAME` or `vendor/NAME:5` ends with the system's name.
fn is_program(path: &str, system: &System) -> bool {
    let last = path.rsplit('/').next().unwrap_or_default();
    is_name(last.split([':', '@']).next().unwrap_or_default(), system)
}

/// Returns whether an entry stands in an outermost section with the system's name, or has one of its marks as its key. Deeper down, the
/// name is that of a logger or a dependency, and a weak mark is a common word.
fn is_key(entry: &Entry, system: &System) -> bool {
    let is_in_file = !entry.is_loose() && entry.form != Form::Spaced;
    let outermost = entry.path.split_once('.').map(|(outermost, _)| outermost);
    let is_mark = |mark: &'static str| {
        let key = mark.trim_matches(|c: char| !c.is_alphanumeric());
        let is_place =
            |rest: &str| rest.is_empty() || rest.ends_with('.') && !mark.starts_with(['~', '=']);
        before(&entry.path, key).is_some_and(is_place)
            && !names(system).any(|name| key.to_lowercase().contains(name))
    };
    is_in_file && outermost.is_some_and(|it| is_name(it, system))
        || system.info.marks.split(", ").any(is_mark)
}

/// Returns whether an entry is a variable of the system that names the peers of a node.
fn gives_peers(entry: &Entry, system: &System) -> bool {
    let mut peers = system.info.peers.split_whitespace();
    clear_marks(system).any(|mark| mark.ends_with('_') && entry.name.starts_with(mark))
        && peers.any(|word| entry.name.to_lowercase().contains(word))
}

/// Returns whether a line starts the system's program or its image.
fn starts(line: &str, runs_image: bool, system: &System) -> bool {
    let words = line.split(|c: char| c.is_whitespace() || "\"'=,[]".contains(c));
    let mut words = words.filter(|word| !word.is_empty());
    if runs_image || line.starts_with("FROM ") {
        return words.any(|word| is_program(word, system));
    }
    let program = words.find(|word| !LAUNCHERS.split(' ').any(|it| it == *word));
    let is_argument = |word: &str| word == "agent" || word.starts_with(['-', '/', '\\']);
    program.is_some_and(|it| !it.ends_with(':') && is_program(it, system))
        && words.next().is_some_and(is_argument)
}

/// Returns whether a line calls the system's library, or builds one of its types. Imports, stack traces and strings do neither.
fn calls(line: &str, system: &System) -> bool {
    let first = line.split_whitespace().next().unwrap_or_default();
    let mut parts = line
        .split(['"', '\''])
        .step_by(2)
        .flat_map(|it| it.split_inclusive(['(', '{']));
    let is_call = |part: &str| {
        let head = part.strip_suffix(['(', '{']).unwrap_or_default().trim_end();
        let name = head
            .rsplit(|c: char| !c.is_alphanumeric() && !"._:".contains(c))
            .next()
            .unwrap_or_default();
        let is_of_library = |mark: &str| has_word(name, mark.trim_end_matches('('));
        name.ends_with(char::is_alphanumeric) && clear_marks(system).any(is_of_library)
    };
    !["import", "use", "at"].contains(&first) && parts.any(is_call)
}
