//! Notes, refusals and checks that lists with and without a heading share.

use std::collections::BTreeSet;

use super::builder::{GraphBuilder, Refusal, refusal};
use super::naming::first_of;
use super::table::{Record, Table};

/// Returns the note that the first row was read as a heading.
pub(super) fn heading_of(table: &Table<'_>) -> String {
    format!("line {} read as a heading", table.row(0).number)
}

/// Notes the lines, each with its only node, whose first name is missing: merged cells of a spreadsheet look like that.
pub(super) fn note_half(half: &[(usize, usize)], builder: &mut GraphBuilder) {
    let what = match half {
        [] => return,
        [(line, node)] => {
            let alone = match builder.degrees[*node] {
                0 => ", who is linked to nobody",
                _ => "",
            };
            format!("line {line} names only {}{alone}", builder.labels[*node])
        }
        _ => {
            let lines: Vec<usize> = half.iter().map(|(line, _)| *line).collect();
            format!("lines {} name only one node each", first_of(&lines))
        }
    };
    let advice = "if the blank means the name above, fill it in";
    builder.note(format!("{what}; {advice}"));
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
