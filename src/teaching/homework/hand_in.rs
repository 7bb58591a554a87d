//! The file that a student hands in: the homework, the name and the moves, and no verdict.

use std::collections::BTreeMap;

use super::{NAME_CHARS_MAX, Student, slug};
use crate::base::text::{is_blank, quoted};
use crate::teaching::lesson::rooms::PuzzleRoom;

/// The first line, which the version follows, and the last, which shows that the file is whole.
const HEADING: &str = "Watercooler homework, version ";
const VERSION: &str = "1";
const END: &str = "end";
const LINE_ENDS_LOST: &str = "is damaged: its lines have run together or have other text in them; ask for it as an attachment";

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct HandIn {
    /// The name of the homework.
    pub homework: String,
    pub student: Student,
    /// The moves, by the name of their puzzle.
    pub moves: BTreeMap<&'static str, String>,
}

/// Returns whether a text is meant as a homework file, whole or not.
pub(super) fn has_heading(text: &str) -> bool {
    text.replace('\u{a0}', " ").contains(HEADING)
}

impl HandIn {
    pub(crate) fn file_name(&self) -> String {
        format!("{}-{}.txt", self.homework, slug(&self.student.name))
    }

    pub(crate) fn text(&self) -> String {
        let mut text = format!(
            "{HEADING}{VERSION}\nhomework: {}\nname: {}\n",
            self.homework, self.student.name
        );
        for (puzzle, moves) in &self.moves {
            text += &format!("{puzzle}: {moves}\n");
        }
        text + END + "\n"
    }

    /// Reads a file. A mail may stand around its lines, and quote them.
    ///
    /// # Errors
    /// What is wrong, as a sentence whose subject is the file's name and is left out.
    pub(crate) fn read(text: &str) -> Result<Self, String> {
        let lower = text.to_lowercase();
        if ["quoted-printable", "base64"]
            .iter()
            .any(|kind| lower.contains(&format!("content-transfer-encoding: {kind}")))
        {
            return Err(
                "is an encoded mail; open it, and save its attachment or its text".to_owned(),
            );
        }

        let text = text.replace("\r\n", "\n").replace('\u{a0}', " ");
        let lines = text.split(['\n', '\r']).map(|line| {
            line.trim_start_matches(|it| it == '>' || is_blank(it))
                .trim_end_matches(is_blank)
        });
        let mut lines = (1..).zip(lines).filter(|(_, line)| !line.is_empty());

        match lines.find_map(|(_, line)| line.strip_prefix(HEADING)) {
            None if has_heading(&text) => return Err(LINE_ENDS_LOST.to_owned()),
            None => {
                return Err(
                    "is no homework file; ask for the file from Download to hand in".to_owned(),
                );
            }
            Some(VERSION) => {}
            Some(other) if other.parse::<u32>().is_err() => return Err(LINE_ENDS_LOST.to_owned()),
            Some(other) => {
                return Err(format!(
                    "has version {}; mark it with a newer Watercooler",
                    quoted(other)
                ));
            }
        }
        if lines.clone().any(|(_, line)| line.starts_with(HEADING)) {
            return Err("has several homework files in it; save each by itself".to_owned());
        }

        Self::of_lines(lines).map_err(|why| format!("is damaged: {why}; ask for it again"))
    }

    /// Reads the numbered lines below the heading.
    fn of_lines<'a>(mut lines: impl Iterator<Item = (usize, &'a str)>) -> Result<Self, String> {
        let mut values = BTreeMap::new();
        loop {
            let (number, line) = lines.next().ok_or("its end is missing")?;
            if line == END {
                break;
            }

            let unreadable = || format!("line {number} cannot be read");
            let (key, value) = line.split_once(':').ok_or_else(unreadable)?;
            let key = match &*key.trim().to_lowercase() {
                "homework" => "homework",
                "name" => "name",
                other => {
                    PuzzleRoom::named(other)
                        .ok_or_else(unreadable)?
                        .puzzle()
                        .slug
                }
            };
            if value.trim().chars().count() > NAME_CHARS_MAX {
                return Err(format!("line {number} is too long"));
            }
            if values.insert(key, value.trim().to_owned()).is_some() {
                return Err(format!("line {number} repeats {key}"));
            }
        }

        // A student may have added a win from another device below the end. It is played again like any other.
        for (key, moves) in lines.filter_map(|(_, line)| line.split_once(':')) {
            if let Some(room) = PuzzleRoom::named(key).filter(|_| moves.len() <= NAME_CHARS_MAX) {
                values
                    .entry(room.puzzle().slug)
                    .or_insert(moves.trim().to_owned());
            }
        }

        Ok(Self {
            homework: slug(&values.remove("homework").ok_or("it names no homework")?),
            student: Student::named(&values.remove("name").unwrap_or_default())?,
            moves: values,
        })
    }
}
