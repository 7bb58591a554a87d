//! Removes the parts of a table that are not links: a title above the heading, a column of dates, sums.

use super::builder::GraphBuilder;
use super::fields::is_number;
use super::heading::{self, Ends};
use super::matrix;
use super::table::Table;

/// The number of lines in which a heading is searched for.
const TITLES_MAX: usize = 10;
/// Labels of sums.
#[rustfmt::skip]
const SUMS: [&str; 16] = [
    "total", "totals", "grand total", "sum", "summe", "gesamt", "insgesamt", "somme", "totale",
    "suma", "soma", "totaal", "итого", "合计", "合計", "σύνολο",
];

/// Removes what is meant for people who read the table, and notes it.
pub(super) fn trim(table: &mut Table<'_>, builder: &mut GraphBuilder) {
    titles(table, builder);
    dates(table, builder);
    sums(table, builder);
    table.drop_fractions();
}

/// Returns the columns of the two ends if the row is a heading that names them.
fn ends(table: &Table<'_>, at: usize) -> Option<Ends> {
    let headings = table.row(at).texts();
    let ends = heading::find(&headings)?;
    let (a, b) = ends.ids;
    (heading::is_certain(&headings[a]) && heading::is_certain(&headings[b])).then_some(ends)
}

/// Removes titles: lines above a heading or a matrix with fewer filled cells than that.
fn titles(table: &mut Table<'_>, builder: &mut GraphBuilder) {
    if table.len() < 2 || ends(table, 0).is_some() {
        return;
    }
    let filled = |at: usize| table.row(at).all().filter(|cell| !cell.is_empty()).count();
    let heading = (1..table.len().min(TITLES_MAX)).find(|&at| ends(table, at).is_some());
    let heading = heading.filter(|&at| (0..at).all(|above| filled(above) < filled(at)));
    let above = heading.or_else(|| {
        let is_titled = table.row(0).len() == 1 && table.len() > 3 && table.row(1).len() > 2;
        let is_matrix = || {
            let mut rest = table.clone();
            rest.keep(|at| at > 0, |_| true);
            matches!(matrix::find(&rest), Ok(Some(_)))
        };
        (is_titled && is_matrix()).then_some(1)
    });
    if let Some(above) = above {
        let lines = (0..above).map(|at| table.row(at).number);
        builder.note_lines(lines, "a title", "titles");
        table.keep(|at| at >= above, |_| true);
    }
}

/// Returns whether a field is a date, with or without a time, as forms and spreadsheets write them.
fn is_date(field: &str) -> bool {
    let numbers: Vec<&str> = field.split(|c: char| !c.is_ascii_digit()).collect();
    let [a, b, c, ..] = numbers[..] else {
        return false;
    };
    let signs: String = field.chars().filter(|c| !c.is_ascii_digit()).collect();
    let mut signs = signs.chars();
    let first = signs.next();
    let second = signs.next();
    let is_year = |part: &str| part.len() == 4;
    first == second
        && first.is_some_and(|sign| matches!(sign, '-' | '/' | '.'))
        && ![a, b, c].contains(&"")
        && (is_year(a) || is_year(c) || first != Some('-') && c.len() == 2)
        // An IP address has one separator more.
        && signs.next() != first
}

/// Removes dates from the first two columns of a table without a heading: forms record when they were
/// filled in.
fn dates(table: &mut Table<'_>, builder: &mut GraphBuilder) {
    if table.len() < 2 || table.width() < 3 || ends(table, 0).is_some() {
        return;
    }
    let is_of_dates = |at: &usize| table.column(*at, 1).all(is_date);
    let columns: Vec<usize> = (0..2).filter(is_of_dates).collect();
    if columns.is_empty() {
        return;
    }
    for &at in &columns {
        let heading = table.row(0).field(at);
        builder.note(if is_date(&heading) {
            "a column of dates left out".to_owned()
        } else {
            format!("the column {} left out", heading::shown(&heading))
        });
    }
    table.keep(|_| true, |at| !columns.contains(&at));
}

fn is_sum(field: &str) -> bool {
    let field = field.trim_end_matches(':').trim().to_lowercase();
    SUMS.contains(&field.as_str())
}

fn number(text: &str) -> f64 {
    text.replace(',', ".").parse().unwrap_or(0.0)
}

/// Removes a last row and a last column that contain sums.
fn sums(table: &mut Table<'_>, builder: &mut GraphBuilder) {
    let Some(last) = table.len().checked_sub(1).filter(|last| *last > 1) else {
        return;
    };
    let row = table.row(last);
    let is_like = |a: f64, b: f64| (a - b).abs() < 1e-6 * (1.0 + b.abs());
    let adds_up = |at: usize| {
        let cells = (1..last).map(|row| number(table.row(row).raw(at)));
        is_like(cells.sum(), number(row.raw(at)))
    };
    let is_line = is_sum(&row.field(0))
        && row.len() > 1
        && (1..row.len()).all(|at| row.raw(at).is_empty() || is_number(row.raw(at)) && adds_up(at));
    let end = table.row(0).len() - 1;
    let is_own = |row: usize| {
        let row = table.row(row);
        let cells = (1..end).map(|at| number(row.raw(at)));
        is_number(row.raw(end)) && is_like(cells.sum(), number(row.raw(end)))
    };
    let is_column = end > 2
        && ends(table, 0).is_none()
        && is_sum(&table.row(0).field(end))
        && (1..last).all(is_own);
    if is_line {
        builder.note(format!("line {}, a sum, left out", row.number));
    }
    builder.note_if(is_column, "the last column, of sums, left out");
    if is_line || is_column {
        table.keep(|at| !is_line || at < last, |at| !is_column || at != end);
    }
}
