//! Reads adjacency matrices, with names across and down, on one side only, or without names.

use super::builder::{GraphBuilder, Read, refuse};
use super::fields::is_number;
use super::heading;
use super::table::Table;
use crate::base::sort;
use crate::base::text::printable;

/// The position of a matrix in a table.
#[derive(Debug)]
pub(super) struct SquareTable {
    /// The row and the column of its first number.
    begin: (usize, usize),
    /// The columns in the order of the rows.
    order: Vec<usize>,
    names: Names,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Names {
    Across,
    Down,
    None,
}

/// Returns whether a cell is a link; `None` if it is no matrix value.
fn cell(text: &str) -> Option<bool> {
    // A fast path: there may be millions of these.
    match text {
        "0" | "" => return Some(false),
        "1" => return Some(true),
        _ => {}
    }
    if is_number(text) {
        return Some(text.replace(',', ".").parse() != Ok(0.0));
    }
    match text.to_ascii_lowercase().as_str() {
        "-" | "." | "na" | "n/a" | "nan" | "inf" | "∞" | "false" | "no" => Some(false),
        "x" | "true" | "yes" => Some(true),
        _ => None,
    }
}

/// Returns the matrix in a table, if there is one.
///
/// # Errors
/// The table is a matrix but no graph: it is not square, has different names across and down, or
/// contains something other than numbers.
pub(super) fn find(table: &Table<'_>) -> Read<Option<SquareTable>> {
    let rows = table.len();
    let width = table.width();
    if rows < 3 || width < 3 {
        return Ok(None);
    }
    let first = table.row(0);
    let is_name = |text: &str| cell(text).is_none();
    let is_cells = |(row, column): (usize, usize)| {
        let mut rows = table.rows().skip(row);
        rows.all(|row| !row.all().skip(column).any(is_name))
    };
    // Names on both sides; the corner between them may be missing or contain anything but a number.
    let size = rows - 1;
    let has_names = !table.column(0, 1).any(str::is_empty);
    let has_corner = !is_number(first.raw(0)) || first.len() == size && width == rows;
    if has_corner && has_names && is_cells((1, 1)) {
        let corner = usize::from(first.len() > size || width == first.len());
        let across: Vec<&str> = first.all().skip(corner).collect();
        let places = sort::map_of(across.iter().copied().zip(0..));
        let order = table.column(0, 1).map(|name| places.get(name).copied());
        let order: Option<Vec<usize>> = order.collect();
        let is_square = across.len() == size && places.len() == size;
        if let Some(order) = order.filter(|order| is_square && is_permutation(order)) {
            return Ok(Some(SquareTable {
                begin: (1, 1),
                order,
                names: Names::Down,
            }));
        }
        let is_named = !table.column(0, 1).chain(across.clone()).any(is_number);
        if width > 3 && is_named && is_ones(table, 1, 1) {
            let what = if across.len() == size {
                "has different names across and down"
            } else {
                "is not square"
            };
            let advice = "it must have the same names across and down";
            let why = format!("this adjacency matrix {what}; {advice}");
            return refuse(first.line(), why);
        }
    }
    // Only a matrix has an empty corner and the same names across and down.
    let across = sort::set_of(first.all().skip(1));
    let is_named = |name: &str| across.contains(name);
    if has_names && first.raw(0).is_empty() && table.column(0, 1).all(is_named) {
        for row in table.below() {
            if let Some(at) = (1..row.len()).find(|at| is_name(row.raw(*at))) {
                let what = printable(row.raw(at));
                let why = format!("{what} is not a value of an adjacency matrix; write 0 or 1");
                return refuse(row.place(at), why);
            }
        }
    }
    let square = |begin: (usize, usize), names| {
        let size = rows - begin.0;
        let is_one = size >= 3
            && width == size + begin.1
            && is_cells(begin)
            && (is_ones(table, begin.0, begin.1) || is_symmetric(table, begin, size));
        is_one.then(|| SquareTable {
            begin,
            order: (0..size).collect(),
            names,
        })
    };
    let is_headed =
        first.all().all(is_name) && first.len() == width && heading::find(&first.texts()).is_none();
    let is_sided = table.column(0, 0).all(is_name);
    let matrix = square((0, 0), Names::None)
        .or_else(|| is_headed.then(|| square((1, 0), Names::Across))?)
        .or_else(|| is_sided.then(|| square((0, 1), Names::Down))?);
    if matrix.is_none() && width > 4 && is_cells((0, 0)) && is_ones(table, 0, 0) {
        let what = format!("this is a matrix of {rows} lines of {width} numbers");
        let why = format!("{what}; an adjacency matrix has as many lines as columns");
        return refuse(first.line(), why);
    }
    Ok(matrix)
}

/// Returns whether an order contains every index once.
fn is_permutation(order: &[usize]) -> bool {
    let mut indices = order.to_vec();
    sort::sort(&mut indices);
    indices.into_iter().eq(0..order.len())
}

/// Returns whether all numbers from that row and column on are 0 or 1, and some of each.
fn is_ones(table: &Table<'_>, from_row: usize, from_column: usize) -> bool {
    let mut seen = [false; 2];
    let all = table.rows().skip(from_row).all(|row| {
        row.all().skip(from_column).all(|text| {
            let is_one = cell(text) == Some(true);
            seen[usize::from(is_one)] = true;
            matches!(text, "0" | "1" | "")
                || !is_number(text)
                || text.replace(',', ".").parse() == Ok(f64::from(u8::from(is_one)))
        })
    });
    all && seen == [true; 2]
}

/// Returns whether a matrix is symmetric with an empty diagonal.
fn is_symmetric(table: &Table<'_>, begin: (usize, usize), size: usize) -> bool {
    let at = |i: usize, j: usize| table.row(i + begin.0).raw(j + begin.1);
    (0..size).all(|i| cell(at(i, i)) == Some(false) && (0..i).all(|j| at(i, j) == at(j, i)))
}

/// Reads a matrix.
pub(super) fn read(table: &Table<'_>, matrix: &SquareTable, builder: &mut GraphBuilder) -> Read {
    let (from_row, from) = matrix.begin;
    let size = matrix.order.len();
    let row = |i: usize| table.row(i + from_row);
    for i in 0..size {
        let (name, place) = match matrix.names {
            Names::Across => (table.row(0).field(i), table.row(0).place(i)),
            Names::Down => (row(i).field(0), row(i).place(0)),
            Names::None => ((i + 1).to_string().into(), row(i).line()),
        };
        if builder.node(&name, place)? != i {
            let why = format!("{name} appears twice among the names of this adjacency matrix");
            return refuse(place, why);
        }
    }
    let is_joined = |i: usize, j: usize| cell(row(i).raw(matrix.order[j] + from)) == Some(true);
    builder.is_directed = builder.matrix(size, |i| row(i).line(), is_joined)?;
    let note = "its nodes have no names and are numbered from 1";
    builder.note_if(matrix.names == Names::None, note);
    Ok(())
}
