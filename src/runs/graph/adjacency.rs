//! Reads adjacency lists: a name and its neighbours in each line, in columns, after a colon, or as a
//! list in the second column.

use std::collections::BTreeSet;

use super::builder::{GraphBuilder, Read};
use super::heading;
use super::remarks::heading_of;
use super::separator::Separator;
use super::table::{Record, Table};

/// Splits a row like `ada: tod flo` into the name before the colon and the rest of its field.
pub(super) fn colon<'a>(row: &Record<'a>) -> Option<(&'a str, &'a str)> {
    let (name, rest) = row.raw(0).split_once(':')?;
    let is_end = rest.is_empty() || rest.starts_with(char::is_whitespace);
    is_end.then_some((name, rest.trim()))
}

const ADJACENCY: &str =
    "read as an adjacency list: the first name in a line is linked to all others in it";

/// Reads every row as a name and its neighbours.
pub(super) fn adjacency(table: &Table<'_>, from: usize, builder: &mut GraphBuilder) -> Read {
    let has_colons = table.rows().all(|row| colon(&row).is_some());
    for row in table.rows().skip(from) {
        let (first, rest) = match colon(&row).filter(|_| has_colons) {
            Some((first, rest)) => (first.trim_matches([' ', '"']).into(), rest),
            None => (row.field(0), ""),
        };
        let a = builder.node(&first, row.place(0))?;
        if !rest.is_empty() {
            let b = builder.node(rest.trim_matches('"'), row.place(0))?;
            builder.neighbour(a, b, row.place(0))?;
        }
        // Short rows may be filled up with empty fields.
        for at in (1..row.len()).filter(|at| !row.raw(*at).is_empty()) {
            let b = row.node(at, builder)?;
            builder.neighbour(a, b, row.place(at))?;
        }
    }
    builder.note(ADJACENCY);
    Ok(())
}

/// Returns the text before the last field of a row: a name that may contain spaces.
fn before_last(row: &Record<'_>) -> String {
    let words: Vec<_> = (0..row.len() - 1).map(|at| row.field(at)).collect();
    words.join(" ")
}

/// Returns whether a table is an adjacency list with a line for every link, as NetworkX writes it: a
/// name and the number of its lines, each with a name and data in braces.
pub(super) fn is_in_blocks(table: &Table<'_>) -> bool {
    let last = |at: usize| {
        let row = table.row(at);
        row.raw(row.len() - 1)
    };
    let is_link = |at: usize| table.row(at).len() > 1 && last(at).starts_with('{');
    let mut at = 0;
    while at < table.len() {
        let count = last(at).parse().ok().filter(|_| table.row(at).len() > 1);
        let end = count.and_then(|count: usize| count.checked_add(at + 1));
        match end {
            Some(end) if end <= table.len() && (at + 1..end).all(is_link) => at = end,
            _ => return false,
        }
    }
    (0..table.len()).any(is_link)
}

/// Reads such a table.
pub(super) fn blocks(table: &Table<'_>, builder: &mut GraphBuilder) -> Read {
    let mut owner = 0;
    for row in table.rows() {
        let node = builder.node(&before_last(&row), row.place(0))?;
        if row.raw(row.len() - 1).starts_with('{') {
            builder.neighbour(owner, node, row.place(0))?;
        } else {
            owner = node;
        }
    }
    builder.note("read as an adjacency list with a line for every link");
    Ok(())
}

/// A table of two columns, the second of which holds lists.
pub(super) struct Lists {
    /// The number of heading rows.
    from: usize,
    /// The separator within a list.
    separator: char,
}

impl Lists {
    /// Returns the lists if the heading names them, or if all their names are in the first column.
    pub(super) fn of(table: &Table<'_>) -> Option<Self> {
        let Separator::Char(column_separator) = table.separator else {
            return None;
        };
        if table.width() > 2 {
            return None;
        }
        let has_word = heading::is_of_lists(&table.row(0).field(1));
        let with = |separator: char| {
            if !has_lists(table, usize::from(has_word), separator) {
                return None;
            }
            let from = if has_word && separator != ' ' {
                1
            } else {
                known(table, separator)?
            };
            Some(Self { from, separator })
        };
        let found = [',', ';', '|', ' '].into_iter().find_map(with);
        found.or(has_word.then_some(Self {
            from: 1,
            separator: column_separator,
        }))
    }

    pub(super) fn read(&self, table: &Table<'_>, builder: &mut GraphBuilder) -> Read {
        for row in table.rows().skip(self.from) {
            let a = row.node(0, builder)?;
            let list = row.field(1);
            for name in names_in(&list, self.separator) {
                let b = builder.node(name, row.place(1))?;
                builder.neighbour(a, b, row.place(1))?;
            }
        }
        builder.note_if(self.from > 0, &heading_of(table));
        builder.note(ADJACENCY);
        Ok(())
    }
}

/// Returns the names in a cell that holds a list.
pub(super) fn names_in(list: &str, separator: char) -> impl Iterator<Item = &str> {
    let names = list.split(separator).map(str::trim);
    names.filter(|name| !name.is_empty())
}

/// Returns whether a cell of the second column contains the separator.
fn has_lists(table: &Table<'_>, from: usize, separator: char) -> bool {
    let mut lists = table.column(1, from);
    lists.any(|list| list.trim().contains(separator))
}

/// Returns the separator within cells that hold several names: at least half of those names must also
/// have a cell of their own.
pub(super) fn parted(table: &Table<'_>, from: usize, (a, b): (usize, usize)) -> Option<char> {
    let cells = || table.column(a, from).chain(table.column(b, from));
    let is_list = |separator: &char| {
        let has_some = |cell: &&str| cell.contains(*separator);
        if !cells().any(|cell| has_some(&cell)) {
            return false;
        }
        let alone: BTreeSet<&str> = cells().filter(|cell| !has_some(cell)).collect();
        let lists = cells().filter(has_some);
        let names = lists.flat_map(|cell| names_in(cell, *separator));
        let (known, strange): (Vec<_>, Vec<_>) = names.partition(|name| alone.contains(name));
        !known.is_empty() && known.len() >= strange.len()
    };
    [',', ';', '|'].into_iter().find(is_list)
}

/// Returns the number of rows (0, or 1 for a heading) before those whose lists contain only names of the
/// first column.
fn known(table: &Table<'_>, separator: char) -> Option<usize> {
    let names: BTreeSet<&str> = table.column(0, 0).collect();
    let is_strange = |list: &str| names_in(list, separator).any(|name| !names.contains(name));
    let lists = (0..).zip(table.column(1, 0));
    let mut strange = lists.filter(|(_, list)| is_strange(list));
    match (strange.next(), strange.next()) {
        (None, _) => Some(0),
        (Some((0, _)), None) if has_lists(table, 1, separator) => Some(1),
        _ => None,
    }
}

/// Returns whether the first row is like `name, friend 1, friend 2`.
pub(super) fn is_heading(table: &Table<'_>) -> bool {
    let first = table.row(0);
    let numbered = |at: usize| {
        let heading = first.raw(at);
        let stem = heading.trim_end_matches(|c: char| c.is_ascii_digit());
        (stem.len() > 1 && heading[stem.len()..] == at.to_string()).then_some(stem)
    };
    let stem = numbered(1);
    let neighbours: BTreeSet<&str> = first.all().skip(1).collect();
    let mut below = table.below().flat_map(Record::all);
    first.len() > 2
        && stem.is_some()
        && heading::find(&first.texts()).is_none()
        && (2..first.len()).all(|at| numbered(at) == stem)
        && !below.any(|cell| neighbours.contains(cell))
}
