//! Reads lists of links: two names in each line with or without a heading, adjacency lists, matrices,
//! and the formats of Cytoscape and Matrix Market. The whole text decides which it is; an ambiguous one
//! is refused with both readings.

use std::collections::BTreeSet;

use super::adjacency::{self, Lists, adjacency};
use super::builder::{GraphBuilder, Location, Read, refusal, refuse};
use super::cleaning::cleaned;
use super::fields::{is_data, is_number, is_whole};
use super::headed::ListHeading;
use super::heading;
use super::remarks::{apart, half_link, heading_of, is_shared};
use super::separator::Separator;
use super::table::{Record, Table, check_length};
use super::trim::trim;
use super::{matrix, members};

/// Reads a list and finds out its shape.
pub(super) fn read(text: &str, builder: &mut GraphBuilder) -> Read {
    check_length(text)?;
    if members::is_it(text) {
        return members::read(text, builder);
    }
    let (text, separator) = cleaned(text, builder);
    let mut table = table(&text, separator, builder)?;
    if table.len() == 0 {
        if text.trim().is_empty() {
            return Ok(());
        }
        let what = "every line is a comment: lines that begin with # or % are ignored";
        return refuse(Location::File, what);
    }
    if is_size(&table) {
        return coordinates(&table, builder);
    }
    if table.rows().all(|row| adjacency::colon(&row).is_some()) {
        return adjacency(&table, 0, builder);
    }
    if adjacency::is_in_blocks(&table) {
        return adjacency::blocks(&table, builder);
    }
    trim(&mut table, builder);
    if let Some(matrix) = matrix::find(&table)? {
        return matrix::read(&table, &matrix, builder);
    }
    if table.separator == Separator::Arrow {
        return chains(&table, builder);
    }
    if let Some(lists) = Lists::of(&table) {
        return lists.read(&table, builder);
    }
    if let Some(at) = interactions(&table) {
        return read_interactions(&table, at, builder);
    }
    if adjacency::is_heading(&table) {
        builder.note(heading_of(&table));
        return adjacency(&table, 1, builder);
    }
    if let Some(heading) = ListHeading::of(&table)? {
        return heading.read(&table, builder);
    }
    if is_alone(&table) {
        let why = "this name appears in no link, so it may be a title or a node; \
            put a # before a title, and move a node without links to the end";
        return refuse(table.row(0).line(), why);
    }
    without_heading(&table, builder)
}

/// Reads an adjacency list.
pub(super) fn read_adjacency(text: &str, builder: &mut GraphBuilder) -> Read {
    check_length(text)?;
    let (text, separator) = cleaned(text, builder);
    let table = table(&text, separator, builder)?;
    if adjacency::is_in_blocks(&table) {
        adjacency::blocks(&table, builder)
    } else {
        adjacency(&table, 0, builder)
    }
}

/// Reads the coordinate format of Matrix Market: the number of rows, columns and entries, then an entry
/// in each line.
pub(super) fn read_coordinates(text: &str, builder: &mut GraphBuilder) -> Read {
    let head = text.lines().next().unwrap_or_default().to_lowercase();
    if head.starts_with("%%matrixmarket") && !head.contains("coordinate") {
        let why = "this is a Matrix Market array; save it in the coordinate format";
        return refuse(Location::Line(1), why);
    }
    let table = table(text, Some(Separator::Blanks), builder)?;
    match table.len() {
        0 => Ok(()),
        _ => coordinates(&table, builder),
    }
}

/// Reads the simple interaction format of Cytoscape: a name, a kind of link, and the names it leads to.
pub(super) fn read_sif(text: &str, builder: &mut GraphBuilder) -> Read {
    let separator = if text.contains('\t') {
        Separator::Char('\t')
    } else {
        Separator::Blanks
    };
    let table = table(text, Some(separator), builder)?;
    for row in table.rows() {
        let a = row.node(0, builder)?;
        if row.len() == 2 {
            let what = "there are two words here; in SIF a line is a node, or a node, a kind of link and the nodes it leads to";
            return refuse(row.line(), what);
        }
        for at in 2..row.len() {
            let b = row.node(at, builder)?;
            builder.edge(a, b, row.place(at))?;
        }
    }
    let has_kinds = table.rows().any(|row| row.len() > 2);
    builder.note_if(has_kinds, "the kinds of links left out");
    Ok(())
}

fn table<'a>(
    text: &'a str,
    separator: Option<Separator>,
    builder: &mut GraphBuilder,
) -> Read<Table<'a>> {
    let table = Table::read(text, separator)?;
    builder.note_count(table.remarks, "line", "text after a # in {} left out");
    let note = "{} with a # before the first name read like the others";
    builder.note_count(table.tagged, "line", note);
    Ok(table)
}

// -- shapes --

/// Returns whether the first row holds the number of rows, columns and entries, and all others are
/// entries.
fn is_size(table: &Table<'_>) -> bool {
    let first = table.row(0);
    let entries = table.len() - 1;
    first.len() == 3
        && entries > 0
        && first.all().all(is_whole)
        && first.raw(2).parse() == Ok(entries)
        && table.below().all(|row| row.len() == 2)
}

fn coordinates(table: &Table<'_>, builder: &mut GraphBuilder) -> Read {
    let size = table.row(0);
    let count = |at: usize| {
        let what = "the first line should be three numbers: rows, columns and entries";
        let number = size.raw(at).parse::<usize>();
        number.map_err(|_| refusal(size.line(), what))
    };
    let nodes = count(0)?;
    let columns = count(1)?;
    if nodes != columns {
        let what = format!("this matrix has {nodes} rows and {columns} columns");
        let why = format!("{what}; a graph has as many rows as columns");
        return refuse(size.line(), why);
    }
    // A node without a link is not mentioned elsewhere.
    builder.numbered(nodes, size.line())?;
    for row in table.below() {
        let end = |at: usize| {
            let number = row.raw(at).parse().ok();
            let number = number.filter(|number| (1..=nodes).contains(number));
            number.map(|number| number - 1).ok_or_else(|| {
                let why = format!("there should be two numbers from 1 to {nodes} here");
                refusal(row.place(at), why)
            })
        };
        builder.edge(end(0)?, end(1)?, row.place(1))?;
    }
    let more = table.below().filter(|row| row.len() > 2).count();
    builder.note_count(more as u64, "link", "the weights of {} left out");
    Ok(())
}

/// Splits Cytoscape's name of a link, such as `ada (knows) tod`.
fn interaction(name: &str) -> Option<(&str, &str)> {
    let (a, rest) = name.split_once(" (")?;
    let (_, b) = rest.rsplit_once(") ")?;
    Some((a, b))
}

/// Returns the column with such names, if there is one.
fn interactions(table: &Table<'_>) -> Option<usize> {
    let is_name = |at: &usize| {
        let heading = table.row(0).raw(*at).to_lowercase();
        matches!(heading.as_str(), "name" | "shared name")
            && table.len() > 1
            && table.column(*at, 1).all(|cell| interaction(cell).is_some())
    };
    (0..table.row(0).len()).find(is_name)
}

fn read_interactions(table: &Table<'_>, at: usize, builder: &mut GraphBuilder) -> Read {
    for row in table.below() {
        if let Some((a, b)) = interaction(&row.field(at)) {
            let place = row.place(at);
            let a = builder.node(a, place)?;
            let b = builder.node(b, place)?;
            builder.edge(a, b, place)?;
        }
    }
    builder.note(heading_of(table));
    builder.note("the kinds of links left out");

    let headings = table.row(0);
    let others = (0..headings.len()).filter(|column| *column != at);
    let others: Vec<String> = others
        .map(|column| heading::shown(&headings.field(column)))
        .collect();
    builder.note_unused("column", &others);
    Ok(())
}

/// Returns whether the first row is the number of nodes, or of nodes and links, in the others.
fn is_count(table: &Table<'_>) -> bool {
    let first = table.row(0);
    let number = |at: usize| first.raw(at).parse::<usize>().ok();
    if table.len() < 3 || first.len() > 2 || !first.all().all(is_whole) {
        return false;
    }
    let is_links = number(first.len() - 1) == Some(table.len() - 1);
    let is_pair = |row: Record<'_>| row.len() >= 2 && row.all().take(2).all(is_whole);
    if first.len() == 2 && !is_links || !table.below().all(is_pair) {
        return false;
    }
    let nodes: BTreeSet<&str> = table.column(0, 1).chain(table.column(1, 1)).collect();
    number(0) == Some(nodes.len()) || first.len() == 1 && is_links
}

/// Reads rows like `ada -> tod -> flo`: each name is linked to the next.
fn chains(table: &Table<'_>, builder: &mut GraphBuilder) -> Read {
    for row in table.rows() {
        let mut before = row.node(0, builder)?;
        for at in 1..row.len() {
            let node = row.node(at, builder)?;
            builder.edge(before, node, row.place(at))?;
            before = node;
        }
    }
    Ok(())
}

// -- without a heading --

fn without_heading(table: &Table<'_>, builder: &mut GraphBuilder) -> Read {
    let first = table.row(0);
    if is_count(table) {
        let line = first.number;
        builder.note(format!("line {line} read as the number of nodes or links"));
        return pairs(table, 1, (0, 1), builder);
    }
    if has_numbered_columns(table) {
        builder.note(heading_of(table));
        return pairs(table, 1, (0, 1), builder);
    }
    let most = table.width();
    let is_heading = |head: &str| heading::is_data(head) || heading::is_certain(head);
    if most == 1 && table.len() > 1 && is_heading(first.raw(0)) {
        builder.note(heading_of(table));
        return pairs(table, 1, (0, 1), builder);
    }
    if most <= 2 {
        let is_numbers = |at: usize| table.column(at, 1).all(is_number);
        if table.len() > 1 && is_numbers(1) && !is_numbers(0) && !is_shared(table, 0, (0, 1)) {
            let why = "there are names in the first column and numbers in the second: this looks like a table of \
                nodes; open the table of links, or write source,target above it";
            return refuse(first.line(), why);
        }
        if may_be_heading(table) {
            let heading = match table.separator {
                Separator::Char(sign @ (',' | ';' | '|')) => format!("source{sign}target"),
                Separator::Char('\t') => "source and target, with a tab between them,".to_owned(),
                _ => "source target".to_owned(),
            };
            let what =
                "these two names appear in no other line, so they may be a heading or a link";
            let advice = format!("write {heading} in place of a heading, or above a link");
            return refuse(first.line(), format!("{what}; {advice}"));
        }
        return pairs(table, 0, (0, 1), builder);
    }
    let least = table.rows().map(|row| row.len()).min().unwrap_or(0);
    let is_even = least == most;
    // If spaces are the separator, a name with a space in it looks like two.
    let has_data = |row: Record<'_>| {
        row.len() > 2 && !row.all().all(is_whole) && is_data(row.raw(row.len() - 1))
    };
    if table.separator == Separator::Blanks && !is_even && table.rows().all(has_data) {
        let at = table.rows().find(|row| row.len() == most);
        return Err(apart(&at.unwrap_or(first), least, "in other lines"));
    }
    let is_name = |cell: &str| !is_data(cell);
    if is_even && is_numbering(table) && [1, 2].iter().all(|at| table.column(*at, 0).all(is_name)) {
        builder.note("the first column, of line numbers, left out");
        return pairs(table, 0, (1, 2), builder);
    }
    if !table.rows().any(|row| row.all().skip(2).any(is_name)) {
        if is_even || !table.rows().all(|row| row.all().all(is_whole)) {
            return pairs(table, 0, (0, 1), builder);
        }
        if most > 3 {
            return adjacency(table, 0, builder);
        }
        let at = table.rows().find(|row| row.len() != first.len());
        let why = "some lines have two numbers and some have three: an adjacency list, or a list of links with \
            weights? Call the file .adjlist if it is the first, or give every line a weight or none";
        return refuse(at.unwrap_or(first).line(), why);
    }
    if is_even && (2..most).any(|at| table.column(at, 0).all(is_data)) {
        let why = "there are more than two names in each line, and data; add a heading, like source,target,type,weight";
        return refuse(first.line(), why);
    }
    // Words that repeat and appear in one column only are kinds of links.
    let is_of_kinds = |at: &usize| {
        let kinds: BTreeSet<&str> = table.column(*at, 0).collect();
        let mut others = (0..3).filter(|i| i != at).flat_map(|i| table.column(i, 0));
        kinds.len() < table.len() && !others.any(|cell| kinds.contains(cell))
    };
    if is_even
        && most == 3
        && let Some(at) = [1, 2].into_iter().find(is_of_kinds)
    {
        let advice = match (at, table.separator) {
            (1, Separator::Blanks | Separator::Char('\t')) => {
                "If it is Cytoscape's SIF, call the file .sif"
            }
            (1, _) => "If it is the second, put a heading above it, like source,type,target",
            _ => "If it is the second, put a heading above it, like source,target,type",
        };
        let what = "there are three names in each line: an adjacency list, or two names and a kind of link?";
        let why = format!("{what} {advice}; if it is the first, call the file .adjlist");
        return refuse(first.line(), why);
    }
    if is_even && may_be_heading(table) {
        let why = "these names appear in no other line, so they may be a heading or a node with its neighbours; \
            in a heading name two columns source and target, or else call the file .adjlist";
        return refuse(first.line(), why);
    }
    adjacency(table, 0, builder)
}

/// Returns whether the first row numbers the columns, as pandas does if they have no names: `0,1` above two columns without numbers.
fn has_numbered_columns(table: &Table<'_>) -> bool {
    let first = table.row(0);
    let is_counting = first
        .all()
        .zip(0..)
        .all(|(cell, at)| cell.parse::<usize>() == Ok(at));
    let is_link = |row: Record<'_>| row.len() == first.len() && !row.all().take(2).any(is_number);
    is_counting && first.len() > 1 && table.len() > 1 && table.below().all(is_link)
}

/// Returns whether the first column numbers the rows.
fn is_numbering(table: &Table<'_>) -> bool {
    let mut numbers = table.column(0, 0).map(|cell| cell.parse::<usize>().ok());
    let first = numbers.next().flatten().filter(|first| *first < 2);
    table.len() > 1
        && first.is_some_and(|first| numbers.eq((first + 1..first + table.len()).map(Some)))
}

/// Returns whether the first row is the only one with a single name, and that name appears nowhere else.
fn is_alone(table: &Table<'_>) -> bool {
    let name = table.row(0).raw(0);
    let is_like = |row: Record<'_>| row.len() == 1 || row.all().any(|cell| cell == name);
    table.len() > 2 && table.row(0).len() == 1 && !is_data(name) && !table.below().any(is_like)
}

/// Returns whether the first row may be a heading in words that we do not know: they appear nowhere else, and are unlike the names below.
fn may_be_heading(table: &Table<'_>) -> bool {
    let stem = |name: &str| {
        name.trim_end_matches(|c: char| c.is_ascii_digit())
            .to_owned()
    };
    let first = table.row(0);
    let stems: BTreeSet<String> = first.all().map(stem).collect();
    let is_letter = |name: &str| name.len() == 1;
    let below = || table.below().flat_map(Record::all);
    // `n1` over `n2` is a name, but `host` over `host1` is not.
    let is_numbered = first.all().all(|name| stem(name) != name);
    let is_like = |cell: &str| {
        first.all().any(|name| name == cell) || is_numbered && stems.contains(&stem(cell))
    };
    table.len() > 2
        && first.len() > 1
        && heading::find(&table.commented).is_none()
        && !first.all().any(is_data)
        && !first.all().chain(below()).all(is_letter)
        && !below().any(is_like)
}

fn pairs(
    table: &Table<'_>,
    from: usize,
    (a, b): (usize, usize),
    builder: &mut GraphBuilder,
) -> Read {
    let mut more = 0;
    let mut has_name_above = false;
    for row in table.rows().skip(from) {
        if row.raw(a).is_empty() && row.len() > b {
            if has_name_above {
                return Err(half_link(&row, a));
            }
            row.node(b, builder)?;
            continue;
        }
        has_name_above = true;
        let from = row.node(a, builder)?;
        if row.len() > b {
            let to = row.node(b, builder)?;
            builder.edge(from, to, row.place(b))?;
        }
        more += u64::from(row.len() > b + 1);
    }
    let note = "extra columns in {}, such as a weight, left out";
    builder.note_count(more, "line", note);
    Ok(())
}
