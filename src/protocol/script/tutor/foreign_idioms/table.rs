//! The rows of `foreign_idioms.txt`.

use std::sync::LazyLock;

/// An idiom.
#[derive(Debug, PartialEq)]
pub(super) struct Row {
    pub(super) section: &'static str,
    pub(super) pattern: Vec<&'static str>,
    /// What was meant; may be empty.
    pub(super) replacement: &'static str,
    /// Whether the replacement keeps the meaning wherever the pattern matches.
    pub(super) is_safe: bool,
    /// May be empty.
    pub(super) remark: &'static str,
}

pub(super) static ROWS: LazyLock<Vec<Row>> = LazyLock::new(|| {
    let (mut rows, mut section) = (Vec::new(), "");
    for line in include_str!("../foreign_idioms.txt").lines() {
        if let Some(heading) = line.strip_prefix("@ ") {
            section = heading;
        } else if !line.is_empty() && !section.is_empty() {
            rows.push(Row::read(line, section));
        }
    }
    rows
});

impl Row {
    fn read(line: &'static str, section: &'static str) -> Self {
        let (line, remark) = line.split_once(" ## ").unwrap_or((line, ""));
        let safe = line.split_once(" ==> ");
        let (pattern, replacement) = safe.or(line.split_once(" ~~> ")).unwrap_or((line, ""));
        Self {
            section,
            pattern: pattern.split(' ').collect(),
            replacement,
            is_safe: safe.is_some(),
            remark,
        }
    }
}

pub(super) fn section(name: &str) -> impl Iterator<Item = &'static Row> {
    ROWS.iter().filter(move |row| row.section == name)
}
