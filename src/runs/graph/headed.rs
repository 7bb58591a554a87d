//! Reads lists of links with a heading that names the columns of their ends.

use std::collections::BTreeSet;

use super::adjacency;
use super::builder::{GraphBuilder, Read, refuse};
use super::fields::{is_data, is_number, is_whole};
use super::heading::{self, Ends};
use super::remarks::{apart, half_link, heading_of, is_shared};
use super::separator::Separator;
use super::table::{Record, Table};

pub(super) struct ListHeading {
    headings: Vec<String>,
    ends: Ends,
    /// Whether it is the first row; otherwise it is the comment before that.
    is_row: bool,
    /// The number of fields that rows have more than the heading: R's row names have no heading.
    shift: usize,
    /// Whether the ends were found by elimination.
    is_guess: bool,
}

impl ListHeading {
    /// Returns the heading, if there is one; an error if it does not name the ends of links.
    pub(super) fn of(table: &Table<'_>) -> Read<Option<Self>> {
        let first = table.row(0);
        if !is_headed(table) {
            let headings = table.commented.clone();
            let is_heading = headings.len() > 2 && headings.len() == first.len();
            let ends = heading::find(&headings).filter(|_| is_heading);
            return Ok(ends.map(|ends| Self {
                headings,
                ends,
                is_row: false,
                shift: 0,
                is_guess: false,
            }));
        }
        let headings = first.texts();
        let known = heading::find(&headings);
        let shift = usize::from(has_row_names(table, known.map(|ends| ends.ids.1)));
        let longest = table.below().max_by_key(Record::len);
        if table.separator == Separator::Blanks
            && let Some(row) = longest.filter(|row| row.len() > first.len() + shift)
            && !table.below().all(|other| other.len() == row.len())
        {
            return Err(apart(&row, first.len(), "in the heading"));
        }
        let mut left: Vec<usize> = (0..headings.len())
            .filter(|&at| !headings[at].is_empty() && !heading::is_data(&headings[at]))
            .collect();
        if left.len() > 2 {
            left.retain(|at| !table.column(at + shift, 1).all(is_data));
        }
        let guess = || {
            let [a, b] = left[..] else { return None };
            let ids = (a, b);
            let names = None;
            could_be_ends(table, (a + shift, b + shift)).then_some(Ends { ids, names })
        };
        let Some(ends) = known.or_else(guess) else {
            let shown = headings.iter().filter(|heading| !heading.is_empty());
            let shown: Vec<&str> = shown.map(String::as_str).take(5).collect();
            let what = match left.len() {
                0..3 => "this looks like a table of nodes; open the table of links, or",
                _ => "please",
            };
            let why = format!(
                "no columns found for the two ends of a link ({}): {what} name two of them source and target",
                shown.join(", ")
            );
            return refuse(first.line(), why);
        };
        Ok(Some(Self {
            headings,
            ends,
            is_row: true,
            shift,
            is_guess: known.is_none(),
        }))
    }

    /// Reads the rows below the heading.
    pub(super) fn read(&self, table: &Table<'_>, builder: &mut GraphBuilder) -> Read {
        let a = self.ends.ids.0 + self.shift;
        let b = self.ends.ids.1 + self.shift;
        let from = usize::from(self.is_row);
        let mut empty = 0;
        let mut again = 0;
        let mut has_name_above = false;
        let parted = match self.ends.names {
            None => adjacency::parted(table, from, (a, b)),
            Some(_) => None,
        };
        let is_type = |heading: &String| matches!(&*heading.to_lowercase(), "type" | "directed");
        let kind = self.headings.iter().position(is_type);
        for row in table.rows().skip(from) {
            // Tables may have been appended to each other.
            if from > 0 && row.all().eq(table.row(0).all()) {
                again += 1;
                continue;
            }
            let mut end = |at: usize, name: Option<usize>| -> Read<Vec<usize>> {
                let cell = row.field(at);
                let names: Vec<&str> = match parted {
                    Some(separator) => adjacency::names_in(&cell, separator).collect(),
                    None if cell.trim().is_empty() => Vec::new(),
                    None => vec![&cell],
                };
                let nodes = names.iter().map(|name| builder.node(name, row.place(at)));
                let nodes = nodes.collect::<Read<Vec<usize>>>()?;
                if let (Some(name), Some(node)) = (name, nodes.first()) {
                    builder.call(*node, &row.field(name + self.shift));
                }
                Ok(nodes)
            };
            let from = end(a, self.ends.names.map(|(a, _)| a))?;
            let to = end(b, self.ends.names.map(|(_, b)| b))?;
            // If one side is empty, the other is a node without a link.
            empty += u64::from(from.is_empty() && to.is_empty());
            if from.is_empty() && !to.is_empty() && has_name_above {
                return Err(half_link(&row, a));
            }
            has_name_above |= !from.is_empty();
            for &from in &from {
                for &to in &to {
                    builder.edge(from, to, row.place(b))?;
                }
            }
            let says = kind.map_or("", |at| row.raw(at + self.shift));
            builder.is_directed |= matches!(&*says.to_lowercase(), "directed" | "true");
        }
        builder.note_if(self.is_row, &heading_of(table));
        if self.is_guess {
            let (a, b) = self.ends.ids;
            let a = &self.headings[a];
            let b = &self.headings[b];
            let note = format!("the columns {a} and {b} read as the two ends of each link");
            builder.note(note);
        }
        builder.note_count(empty, "line", "{} without a name left out");
        builder.note_count(again, "line", "the repeated heading left out of {}");
        let note = "several names in one field read as several links";
        builder.note_if(parted.is_some(), note);
        self.note_columns(builder);
        Ok(())
    }

    /// Notes the columns that were left out.
    fn note_columns(&self, builder: &mut GraphBuilder) {
        let (a, b) = self.ends.ids;
        let (c, d) = self.ends.names.unwrap_or((a, b));
        let left = (0..self.headings.len()).filter(|at| ![a, b, c, d].contains(at));
        let mut left: Vec<String> = left.map(|at| heading::shown(&self.headings[at])).collect();
        if self.shift > 0 {
            left.insert(0, heading::shown(""));
        }
        builder.note_unused("column", &left);
    }
}

/// Returns whether the first row cannot be a link.
fn is_headed(table: &Table<'_>) -> bool {
    let first = table.row(0);
    let headings = first.texts();
    if let Some(Ends { ids: (a, b), .. }) = heading::find(&headings) {
        // Single letters may be names.
        let is_short = |at: usize| headings[at].chars().count() < 2;
        let is_certain = |at: usize| heading::is_certain(&headings[at]);
        let may_be_names = || is_short(a) && is_short(b) || heading::recurs(table, (a, b));
        if is_certain(a) && is_certain(b) || !may_be_names() {
            return true;
        }
    }
    if table.len() < 2 || first.len() < 2 {
        return false;
    }
    // A name with a space in it has a word more.
    if table.separator == Separator::Blanks && table.below().all(|row| row.len() < first.len()) {
        return false;
    }
    let width = first.len().min(heading::COLUMNS_MAX);
    // A column of numbers or dates under a word.
    let is_over_data = |at: usize| {
        !is_data(first.raw(at))
            && table.column(at, 1).all(is_data)
            && table.column(at, 1).any(|cell| !cell.is_empty())
    };
    if is_over_data(0) && is_over_data(1) || (2..width).any(is_over_data) {
        return true;
    }
    // An empty cell above a column of names, as R writes it.
    if first.len() > 2 && first.raw(0).is_empty() && !table.column(0, 1).any(str::is_empty) {
        return true;
    }
    // A word that appears further down too is a name.
    let heads = first.all().take(width);
    let mut heads: BTreeSet<&str> = heads.filter(|head| heading::is_data(head)).collect();
    if !heads.is_empty() {
        for cell in table.below().flat_map(Record::all) {
            heads.remove(cell);
        }
    }
    let is_data = |at: usize| heads.contains(first.raw(at));
    match width {
        2 => is_data(0) && is_data(1),
        _ => (2..width).any(is_data) || is_data(0) && first.raw(0).len() < 5,
    }
}

/// Returns whether all rows have one field more than the heading because R writes row names first; `end`
/// is the column of the second end, if it is known.
fn has_row_names(table: &Table<'_>, end: Option<usize>) -> bool {
    let width = table.row(0).len();
    let names: BTreeSet<&str> = table.column(0, 1).collect();
    // A weight without a heading is an additional field too.
    let is_weight =
        |at: usize| table.column(at, 1).all(is_number) && !table.column(at, 1).all(is_whole);
    table.len() > 1
        && table.below().all(|row| row.len() == width + 1)
        && names.len() == table.len() - 1
        && end.is_none_or(|end| !is_weight(end + 1))
}

/// Returns whether two columns could be the ends of links: both hold names or whole numbers, of which some appear in both.
/// Otherwise the second may be an attribute of the first, like the zone of a host.
fn could_be_ends(table: &Table<'_>, (a, b): (usize, usize)) -> bool {
    let is_of_data = |at: usize| table.column(at, 1).all(is_data);
    let is_measured = |cell: &str| is_number(cell) && !is_whole(cell);
    match (is_of_data(a), is_of_data(b)) {
        (false, false) => {
            is_shared(table, 1, (a, b)) || adjacency::parted(table, 1, (a, b)).is_some()
        }
        (true, true) => {
            let mut cells = table.column(a, 1).chain(table.column(b, 1));
            !cells.any(is_measured) && is_shared(table, 1, (a, b))
        }
        _ => false,
    }
}
