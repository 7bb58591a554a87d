//! `grade --homework`: marks the files in a teacher's folders, as the page does.

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;

use unicode_width::UnicodeWidthStr as _;

use super::csv_file;
use super::submissions::{Entry, bytes_of, entries};
use crate::base::encoding;
use crate::teaching::homework::Homework;
use crate::teaching::homework::files::{is_system_folder, unpacked};
use crate::teaching::homework::marks::Marks;
use crate::terminal::arguments::GradeArguments;
use crate::terminal::input::name_guess;
use crate::terminal::output::print;

/// Prints the marks. Returns whether every file has full points, and none needs a look.
///
/// # Errors
/// One sentence if the link is wrong, there are no files, or the CSV file cannot be written.
pub(super) fn mark(link: &str, arguments: &GradeArguments) -> Result<bool, String> {
    let homework = Homework::of_address(link)?
        .ok_or("the link has no &homework=; copy it whole, and put it in quotes")?;

    let mut files = Vec::new();
    let mut visited = BTreeSet::new();
    for path in &arguments.folders {
        let name = path.to_string_lossy().trim_end_matches('/').to_owned();
        fs::metadata(path).map_err(|e| format!("{name} cannot be read: {e}; check its name"))?;
        collect(
            Entry {
                name,
                path: path.clone(),
            },
            &mut files,
            &mut visited,
        );
    }
    if files.is_empty() {
        return Err(
            "there are no files to mark; name the folder or the zip archive with the students' files".to_owned(),
        );
    }

    let mut marks = Marks::new(homework);
    for file in &files {
        for given in unpacked(&file.name, bytes_of(file)) {
            if let Ok(Ok(read)) = given.content.as_deref().map(encoding::text) {
                name_guess(&given.name, &read);
            }
            marks.add(given);
        }
    }

    let csv = marks.csv();
    if let Some(output) = &arguments.output {
        csv_file(output, csv.split_inclusive('\n').next().unwrap_or_default())?(&csv)?;
    }
    print(&if arguments.csv { csv } else { table(&marks) });

    let has_students = marks.rows().next().is_some();
    Ok(has_students
        && marks.notes().is_empty()
        && marks.rows().all(|row| row.points() == row.marks.len()))
}

/// Adds a file, or all files below a folder. A folder that cannot be read counts as such a file.
fn collect(entry: Entry, files: &mut Vec<Entry>, visited: &mut BTreeSet<PathBuf>) {
    // A symbolic link may lead in a circle.
    if fs::canonicalize(&entry.path).is_ok_and(|real| !visited.insert(real)) {
        return;
    }

    if let Ok(inner) = entries(&entry.path) {
        let is_wanted = |it: &Entry| !is_system_folder(&it.name) || it.path.is_file();
        for Entry { name, path } in inner.into_iter().filter(is_wanted) {
            collect(
                Entry {
                    name: format!("{}/{name}", entry.name),
                    path,
                },
                files,
                visited,
            );
        }
    } else {
        files.push(entry);
    }
}

/// Returns the table, with the notes below it.
fn table(marks: &Marks) -> String {
    let line = |first: &str, second: &str, others: Vec<String>| {
        [vec![first.to_owned(), second.to_owned()], others].concat()
    };
    let slugs = marks
        .homework
        .puzzles
        .iter()
        .map(|room| room.puzzle().slug.to_owned());

    let mut lines = vec![line("student", "points", slugs.collect())];
    for row in marks.rows() {
        let points = format!("{} of {}", row.points(), row.marks.len());
        lines.push(line(
            &row.student.name,
            &points,
            row.marks
                .iter()
                .map(|mark| mark.words().to_owned())
                .collect(),
        ));
    }
    lines.push(line(
        "solved by",
        "",
        marks.solved_by().map(|count| count.to_string()).collect(),
    ));

    let width_of = |column: usize| {
        lines
            .iter()
            .map(|cells| cells[column].width())
            .max()
            .unwrap_or(0)
    };
    let widths: Vec<usize> = (0..lines[0].len()).map(width_of).collect();

    let mut text = String::new();
    for cells in &lines {
        let padded: String = cells
            .iter()
            .zip(&widths)
            .map(|(cell, width)| cell.clone() + &" ".repeat(width + 2 - cell.width()))
            .collect();
        text += &format!("{}\n", padded.trim_end());
    }

    let mut notes = marks.notes();
    notes.extend(marks.left_out().map(|(sentence, _)| sentence));
    if !notes.is_empty() {
        text += &format!("\n{}\n", notes.join("\n"));
    }
    text
}
