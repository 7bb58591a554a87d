//! Recognises a list of links by its content.

use std::collections::BTreeSet;

use super::cleaning::COMMAS;
use super::fields::{is_data, is_number};
use super::prose;
use super::separator::{arrow, remark};
use crate::command::GRAMMAR;

/// The number of lines that are examined, comments included.
const LINES_MAX: usize = 100;

/// Returns whether a text is a list, whatever its file name: no line of it could be a command.
pub(super) fn is_it(text: &str) -> bool {
    let end = text.match_indices('\n').nth(LINES_MAX);
    let text = &text[..end.map_or(text.len(), |(end, _)| end)];
    let (above, below) = prose::find(text);
    let is_prose = |number: usize| above.iter().chain(&below).any(|line| line.number == number);
    let lines = prose::lines(text).filter(|line| !is_prose(line.number));
    let lines =
        lines.map(|line| line.text[..remark(line.text).unwrap_or(line.text.len())].trim_end());
    let lines: Vec<&str> = lines.take(20).collect();
    let Some((first, others)) = lines.split_first() else {
        return false;
    };
    let start = first.trim_start_matches('"').to_ascii_lowercase();
    if start.starts_with("sep=") {
        return true;
    }
    let word = |line: &str| -> String {
        let line = line.trim_start_matches('"');
        let end = line.find(|c: char| c.is_whitespace() || matches!(c, ',' | ';' | '"'));
        line[..end.unwrap_or(line.len())].to_lowercase()
    };
    if lines.iter().any(|line| is_command(&word(line))) {
        return false;
    }
    // No command begins with a number or a quote.
    let is_pair = |line: &str| {
        is_number(&word(line)) && line.split([' ', ',', ';', '\t', '|']).nth(1).is_some()
    };
    if is_pair(first) || !others.is_empty() && others.iter().copied().all(is_pair) {
        return true;
    }
    let is_any = |is: &dyn Fn(&str) -> bool| lines.len() > 1 && lines.iter().copied().all(is);
    let is_two = |line: &str| {
        let mut words = line.split_whitespace().skip(1);
        let is_name = |word: &str| !word.ends_with(['.', ':', '!', '?']);
        words.next().is_some_and(is_name) && words.all(is_data)
    };
    [',', ';', '\t', '|'].iter().any(|c| is_any(&|line| line.contains(*c)))
        || is_any(&|line| line.contains(COMMAS))
        || is_any(&|line| line.contains("  "))
        || is_any(&|line| line.starts_with(['"', '(', '[', '|']))
        || is_any(&|line| word(line).ends_with(':'))
        || is_any(&|line| arrow(line).is_some())
        // Two words could be a misspelt command; three such lines are a list.
        || lines.len() > 2 && is_any(&is_two)
        // Every name has a line of its own: commands are not like that.
        || lines.len() > 2 && is_closed(&lines)
        // Names with a kind of link between them, which is ambiguous: the reader reports how.
        || lines.len() > 2 && is_kinds(&lines)
        // Rows of a matrix under the names across.
        || lines.len() > 3 && others.iter().copied().all(is_two)
}

/// Returns whether a text is in the Trivial Graph Format: nodes with labels, a line with only a `#`,
/// then pairs of those nodes.
pub(super) fn is_trivial(text: &str) -> bool {
    // Most files have no such line, which saves the full check.
    if !text.lines().any(|line| line.trim() == "#") {
        return false;
    }
    let lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
    let lines: Vec<&str> = lines.collect();
    let at = lines.iter().take_while(|line| **line != "#").count();
    let nodes = words_at(&lines[..at], 0);
    let edges = &lines[at + 1..];
    let is_edge = |line: &&str| {
        let mut words = line.split_whitespace();
        let mut is_node = || words.next().is_some_and(|word| nodes.contains(word));
        is_node() && is_node()
    };
    !nodes.iter().any(|node| node.starts_with('#'))
        && !edges.is_empty()
        && edges.iter().all(is_edge)
}

/// Returns the different words at an index of the lines.
fn words_at<'a>(lines: &[&'a str], at: usize) -> BTreeSet<&'a str> {
    let word = |line: &&'a str| line.split_whitespace().nth(at);
    lines.iter().filter_map(word).collect()
}

/// Returns whether all lines have several words, each of which also begins a line.
fn is_closed(lines: &[&str]) -> bool {
    let heads = words_at(lines, 0);
    let is_named = |line: &str| {
        let mut rest = line.split_whitespace().skip(1).peekable();
        rest.peek().is_some() && rest.all(|word| heads.contains(word))
    };
    lines.iter().copied().all(is_named)
}

/// Returns whether all lines have three words, with few different ones in the middle.
fn is_kinds(lines: &[&str]) -> bool {
    let is_three = |line: &str| {
        line.split_whitespace().count() == 3 && !line.ends_with(['.', ',', ':', '!', '?'])
    };
    words_at(lines, 1).len() * 2 <= lines.len() && lines.iter().copied().all(is_three)
}

/// Returns whether a word begins a command.
fn is_command(word: &str) -> bool {
    word == "watercooler" || GRAMMAR.iter().any(|form| form.verb == word)
}
