//! Notes, refusals and checks that lists with and without a heading share.

use std::collections::BTreeSet;

use super::builder::{Refusal, refusal};
use super::table::{Record, Table};

/// Returns the note that the first row was read as a heading.
pub(super) fn heading_of(table: &Table<'_>) -> String {
    format!("line {} read as a heading", table.row(0).number)
}

/// Refuses a line whose first name is missing below one that has it: merged cells of a spreadsheet look like that.
pub(super) fn half_link(row: &Record<'_>, at: usize) -> Refusal {
    let advice = "if the blank means the name above, fill it in; for a node without links, move its name into this column";
    refusal(
        row.place(at),
        format!("this link has only its second end; {advice}"),
    )
}

/// Refuses a line with more words than the others when spaces are the separator.
pub(super) fn apart(row: &Record<'_>, others: usize, place: &str) -> Refusal {
    let what = format!("there are {} words here and {others} {place}", row.len());
    let advice = "if names contain spaces, separate them with commas or tabs";
    refusal(row.line(), format!("{what}: {advice}"))
}

/// Returns whether a value appears in both columns.
pub(super) fn is_shared(table: &Table<'_>, from: usize, (a, b): (usize, usize)) -> bool {
    let sources: BTreeSet<&str> = table.column(a, from).collect();
    let mut others = table.column(b, from);
    others.any(|cell| !cell.is_empty() && sources.contains(cell))
}
