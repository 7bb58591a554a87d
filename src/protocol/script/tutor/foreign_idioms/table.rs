//! The rows of `foreign_idioms.txt`.

use std::sync::LazyLock;

/// The end of a replacement that takes in the indented lines after the idiom.
pub(super) const INDENTED_BLOCK: &str = " … }";

/// An idiom.
#[derive(Debug)]
pub(super) struct Row {
    /// Its index in [`ROWS`].
    pub(super) index: usize,
    pub(super) section: &'static str,
    pub(super) pattern: Vec<&'static str>,
    /// The alternatives of each element that is a word or a sign.
    pub(super) words: Vec<Vec<&'static str>>,
    /// Whether the first of these is the first token of a match.
    pub(super) begins_with_word: bool,
    /// What was meant; may be empty.
    pub(super) replacement: &'static str,
    /// Whether the replacement keeps the meaning wherever the pattern matches and the guards hold.
    pub(super) is_safe: bool,
    pub(super) guards: Vec<&'static str>,
    /// May be empty.
    pub(super) remark: &'static str,
    /// A remark after the advice; may be empty.
    pub(super) addition: &'static str,
}

pub(super) static ROWS: LazyLock<Vec<Row>> = LazyLock::new(|| {
    let mut rows = Vec::new();
    let mut section = "";
    for line in include_str!("../foreign_idioms.txt").lines() {
        if let Some(heading) = line.strip_prefix("@ ") {
            section = heading;
        } else if !line.is_empty() && !section.is_empty() {
            rows.push(Row::read(line, section, rows.len()));
        }
    }
    rows
});

impl Row {
    fn read(line: &'static str, section: &'static str, index: usize) -> Self {
        let (line, addition) = line.split_once(" ALSO ").unwrap_or((line, ""));
        let (line, remark) = line.split_once(" ## ").unwrap_or((line, ""));
        let (line, guards) = line.split_once(" WHEN ").unwrap_or((line, ""));
        let safe = line.split_once(" ==> ");
        let (pattern, replacement) = safe.or(line.split_once(" ~~> ")).unwrap_or((line, ""));
        let pattern = Vec::from_iter(pattern.split(' '));
        let mut elements = pattern.iter().filter(|it| condition(it).is_none());
        let words = elements.clone().filter(|it| !it.starts_with('$'));
        Self {
            index,
            section,
            words: words.map(|it| it.split('¦').collect()).collect(),
            begins_with_word: elements.next().is_some_and(|it| !it.starts_with('$')),
            pattern,
            replacement,
            is_safe: safe.is_some(),
            guards: guards.split_whitespace().collect(),
            remark,
            addition,
        }
    }
}

pub(super) fn section(name: &str) -> impl Iterator<Item = &'static Row> {
    ROWS.iter().filter(move |row| row.section == name)
}

/// Returns the name of the condition that an element of a pattern is, if it is one.
pub(super) fn condition(element: &str) -> Option<&str> {
    element.strip_prefix('%').filter(|name| !name.is_empty())
}
