//! The marks of a homework, for the page and the terminal: each solution is played again in its student's room.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::course_site::{Sites, is_index, student_of_path};
use super::files::{GivenFile, is_archive, is_system_file, receipt_stem};
use super::hand_in::{HandIn, has_heading};
use super::{Homework, Student};
use crate::base::english::counted;
use crate::base::text::{joined, printable};
use crate::base::{csv, encoding, sort};
use crate::teaching::lesson::puzzle::game::{Game, Outcome};
use crate::teaching::lesson::puzzle::notation;
use crate::teaching::lesson::rooms::PuzzleRoom;

/// The headings of the CSV before those of the puzzles.
pub(crate) const FIRST_COLUMNS: [&str; 3] = ["student", "points", "of"];
/// Those with which the grades of scripts begin.
pub(crate) const COLUMNS_OF_SCRIPTS: [&str; 3] = ["submission", "points", "points_max"];

/// The result of one puzzle.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Mark {
    Missing,
    /// The moves win or do not, with the options of the address that shows them.
    Won(String),
    Lost(String),
    /// The moves cannot be made in the student's room, with the options of its address.
    Misfit(String),
}

impl Mark {
    fn of(room: PuzzleRoom, written: &str) -> Self {
        let start = Game::begin(&room.lesson()).expect("a test plays every room");
        let Some(moves) = notation::read(&start, written) else {
            return Self::Misfit(room.options());
        };

        let replay = format!("{}&moves={written}", room.options());
        if start.played_out(&moves).outcome() == Some(&Outcome::Won) {
            Self::Won(replay)
        } else {
            Self::Lost(replay)
        }
    }

    pub(crate) fn is_won(&self) -> bool {
        matches!(self, Self::Won(_))
    }

    pub(crate) fn words(&self) -> &'static str {
        match self {
            Self::Missing => "–",
            Self::Won(_) => "solved",
            Self::Lost(_) => "does not win",
            Self::Misfit(_) => "does not fit",
        }
    }
}

/// A marked file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Row {
    /// Empty in the row of a student with several files.
    pub file: String,
    pub student: Student,
    /// A mark for each puzzle of the homework.
    pub marks: Vec<Mark>,
    /// The puzzles in the file that the homework does not have.
    extras: Vec<&'static str>,
}

impl Row {
    pub(crate) fn points(&self) -> usize {
        self.marks.iter().filter(|mark| mark.is_won()).count()
    }
}

/// The students of all rows, by the [plain letters](Student::plain_letters) of their names.
type Spellings<'a> = BTreeMap<String, Vec<&'a Student>>;

/// Where a file comes from. Files share a row if this and the name in them agree.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Submission {
    /// The course site's id of the student.
    OnSite(String),
    Folder(String),
}

impl Submission {
    fn of(path: &str) -> Self {
        student_of_path(path).map_or_else(|| Self::Folder(folder_of(path).to_owned()), Self::OnSite)
    }
}

/// A file that was not marked.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Unmarked {
    file: String,
    why: String,
    kind: Kind,
    submission: Submission,
}

/// What an unmarked file seems to be.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    /// A homework file that cannot be marked, or an archive that may have one.
    Homework,
    /// Any other file that may be a student's.
    Wrong,
    /// Blackboard's receipt, or an index page.
    FromSite,
    /// Earlier marks, or a file of the operating system.
    Clutter,
}

impl Kind {
    fn of(path: &str, text: &str) -> Self {
        let name = &path[folder_of(path).len()..];
        let is_marks =
            csv::begins_with(text, &FIRST_COLUMNS) || csv::begins_with(text, &COLUMNS_OF_SCRIPTS);

        if has_heading(text) || is_archive(name) && !is_system_file(name) {
            Self::Homework
        } else if is_marks || is_system_file(name) {
            Self::Clutter
        } else if is_index(name) || receipt_stem(name).is_some() {
            Self::FromSite
        } else {
            Self::Wrong
        }
    }
}

impl Unmarked {
    fn note(&self) -> String {
        format!("Not marked: {} {}.", self.file, self.why)
    }
}

/// The marks of the files so far. Their order does not matter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Marks {
    pub homework: Homework,
    /// The files of each student's key and submission, the best first.
    by_student: BTreeMap<(String, Submission), Vec<Row>>,
    /// The submissions from a course site that have a row.
    marked_on_site: BTreeSet<Submission>,
    unmarked: BTreeSet<Unmarked>,
    /// The names of all files that may be a student's.
    names: BTreeSet<String>,
}

impl Marks {
    pub(crate) fn new(homework: Homework) -> Self {
        Self {
            homework,
            by_student: BTreeMap::new(),
            marked_on_site: BTreeSet::new(),
            unmarked: BTreeSet::new(),
            names: BTreeSet::new(),
        }
    }

    /// Marks a file. Adding it again changes nothing.
    pub(crate) fn add(&mut self, given: GivenFile) {
        let file = printable(&given.name).into_owned();
        let text = given.content.and_then(|bytes| text_of(&bytes));
        let kind = Kind::of(&file, text.as_ref().map_or("", |read| &read.text));
        let submission = Submission::of(&file);
        if matches!(kind, Kind::Homework | Kind::Wrong) {
            self.names.insert(file.clone());
        }

        let row = match text.and_then(|read| self.row_of(&file, &read)) {
            Ok(row) => row,
            Err(why) => {
                self.unmarked.insert(Unmarked {
                    file,
                    why,
                    kind,
                    submission,
                });
                return;
            }
        };

        if let Submission::OnSite(_) = submission {
            self.marked_on_site.insert(submission.clone());
        }
        let rows = self
            .by_student
            .entry((row.student.key.clone(), submission))
            .or_default();
        if !rows.contains(&row) {
            rows.push(row);
            sort::sort_by_key(rows, |row| (Reverse(row.points()), row.file.clone()));
        }
    }

    fn row_of(&self, file: &str, read: &encoding::Text) -> Result<Row, String> {
        let mut hand_in = HandIn::read(&read.text)?;
        if hand_in.homework != self.homework.name {
            return Err(format!("belongs to {}", hand_in.homework));
        }

        let mark = |room: PuzzleRoom| {
            hand_in
                .moves
                .remove(room.puzzle().slug)
                .map_or(Mark::Missing, |moves| Mark::of(room, &moves))
        };
        let marks: Vec<Mark> = self.homework.rooms(&hand_in.student).map(mark).collect();

        // The name picks the rooms, so a wrong guess makes right moves fail.
        let has_failed = marks
            .iter()
            .any(|it| matches!(it, Mark::Lost(_) | Mark::Misfit(_)));
        if let Some(guess) = read
            .guessed
            .filter(|_| has_failed && !hand_in.student.name.is_ascii())
        {
            return Err(format!(
                "is not in UTF-8, and its moves fail if its name is read as {guess}; ask for the file from Download to hand in"
            ));
        }
        Ok(Row {
            file: file.to_owned(),
            marks,
            student: hand_in.student,
            extras: hand_in.moves.into_keys().collect(),
        })
    }

    /// Returns a row for each student, by name.
    pub(crate) fn rows(&self) -> impl Iterator<Item = Row> {
        self.by_student.values().map(|rows| merged(rows))
    }

    /// Returns the number of students who have solved each puzzle.
    pub(crate) fn solved_by(&self) -> impl Iterator<Item = usize> {
        (0..self.homework.puzzles.len())
            .map(|puzzle| self.rows().filter(|row| row.marks[puzzle].is_won()).count())
    }

    /// Returns whether a file needs no look: it is no homework, and lies beside a student's. Alone, it may be all that a student gave.
    fn is_left_out(&self, unmarked: &Unmarked, sites: &Sites<'_>) -> bool {
        let beside = match (unmarked.kind, receipt_stem(&unmarked.file)) {
            (Kind::Homework, _) => return false,
            _ if self.marked_on_site.contains(&unmarked.submission)
                && sites.know(&unmarked.file) =>
            {
                return true;
            }
            (Kind::Wrong, _) => return false,
            (_, Some(stem)) => format!("{stem}_"),
            (_, None) => folder_of(&unmarked.file).to_owned(),
        };
        let mut later = self.names.range(beside.clone()..);
        later.next().is_some_and(|other| other.starts_with(&beside))
    }

    /// Returns the unmarked files that may be a student's.
    fn wrong_files(&self) -> impl Iterator<Item = &Unmarked> {
        let sites = self.sites();
        self.unmarked
            .iter()
            .filter(move |it| !self.is_left_out(it, &sites))
    }

    fn sites(&self) -> Sites<'_> {
        let unmarked = self.unmarked.iter().map(|it| &it.file);
        Sites::of(self.names.iter().chain(unmarked).map(String::as_str))
    }

    pub(crate) fn wrong_file_count(&self) -> usize {
        self.wrong_files().count()
    }

    /// Returns a sentence that counts the files from a course site that need no look, and their names; `None` if there are none.
    pub(crate) fn left_out(&self) -> Option<(String, Vec<&str>)> {
        let sites = self.sites();
        let all = self
            .unmarked
            .iter()
            .filter(|it| it.kind != Kind::Clutter && self.is_left_out(it, &sites));
        let names: Vec<&str> = all.map(|it| &*it.file).collect();
        let sentence = format!(
            "Left out {} from the course site: receipts, index pages and further files of marked students.",
            counted(names.len() as u64, "file")
        );
        (!names.is_empty()).then_some((sentence, names))
    }

    fn spellings(&self) -> Spellings<'_> {
        let mut spellings = Spellings::new();
        for student in self.by_student.values().map(|rows| &rows[0].student) {
            spellings
                .entry(student.plain_letters())
                .or_default()
                .push(student);
        }
        spellings
    }

    /// Returns the sentences about files that the teacher should look at.
    pub(crate) fn notes(&self) -> Vec<String> {
        let spellings = self.spellings();
        let of_students = self
            .by_student
            .iter()
            .flat_map(|((_, submission), rows)| notes_on(rows, submission, &spellings));
        self.wrong_files()
            .map(Unmarked::note)
            .chain(of_students)
            .collect()
    }

    /// Returns a row for each student, also if none of the files was marked. A file of an unknown student has its own row.
    pub(crate) fn csv(&self) -> String {
        let slugs: Vec<&str> = self
            .homework
            .puzzles
            .iter()
            .map(|room| room.puzzle().slug)
            .collect();
        let point = |mark: &Mark| match mark {
            Mark::Missing => String::new(),
            _ => u8::from(mark.is_won()).to_string(),
        };

        let mut unmarked: Vec<Vec<&Unmarked>> = Vec::new();
        let mut index_of = BTreeMap::new();
        let sites = self.sites();
        for wrong in self.wrong_files() {
            let index = match &wrong.submission {
                Submission::OnSite(_) if sites.know(&wrong.file) => {
                    *index_of.entry(&wrong.submission).or_insert(unmarked.len())
                }
                Submission::OnSite(_) | Submission::Folder(_) => unmarked.len(),
            };
            unmarked.resize(unmarked.len().max(index + 1), Vec::new());
            unmarked[index].push(wrong);
        }

        let spellings = self.spellings();
        let mut table = Vec::new();
        for ((_, submission), rows) in &self.by_student {
            let row = merged(rows);
            let mut notes = notes_on(rows, submission, &spellings);
            if let Some(index) = index_of.get(submission) {
                notes.extend(unmarked[*index].drain(..).map(Unmarked::note));
            }

            let mut cells = vec![
                row.student.name.clone(),
                row.points().to_string(),
                slugs.len().to_string(),
            ];
            cells.extend(row.marks.iter().map(point));
            cells.extend([row.file, notes.join(" ")]);
            table.push(cells);
        }
        for files in unmarked.iter().filter(|files| !files.is_empty()) {
            let notes = Vec::from_iter(files.iter().map(|it| it.note()));
            let mut cells = vec![String::new(); FIRST_COLUMNS.len() + slugs.len()];
            cells.extend([files[0].file.clone(), notes.join(" ")]);
            table.push(cells);
        }

        csv::table(
            &[&FIRST_COLUMNS[..], &slugs, &["file", "note"]].concat(),
            table.into_iter(),
        )
    }

    /// Returns the CSV as a file for a spreadsheet.
    pub(crate) fn csv_file(&self) -> String {
        csv::BYTE_ORDER_MARK.to_owned() + &self.csv()
    }
}

fn text_of(bytes: &[u8]) -> Result<encoding::Text, String> {
    if bytes.starts_with(b"PK\x03\x04") {
        return Err(
            "is an archive or an office document; ask for the file from Download to hand in"
                .to_owned(),
        );
    }

    encoding::text(bytes)
        .map_err(|_| "is no plain text; ask for the file from Download to hand in".to_owned())
}

/// Returns a path up to its last slash.
fn folder_of(path: &str) -> &str {
    path.trim_end_matches(|it| it != '/')
}

/// Returns a student's best file with the wins of the others, which may be from another device. Nothing shows which is the student's own.
fn merged(rows: &[Row]) -> Row {
    let mut best = rows[0].clone();
    if rows.len() > 1 {
        best.file.clear();
    }

    for (puzzle, mark) in best.marks.iter_mut().enumerate() {
        if let Some(winner) = rows.iter().find(|row| row.marks[puzzle].is_won()) {
            mark.clone_from(&winner.marks[puzzle]);
        }
    }
    best
}

/// Returns the sentences about one student's files.
fn notes_on(rows: &[Row], submission: &Submission, spellings: &Spellings<'_>) -> Vec<String> {
    let student = &rows[0].student;
    let alike = &spellings[&student.plain_letters()];
    let others = alike.iter().filter(|other| other.key != student.key);
    let mut notes = Vec::from_iter(others.map(|other| {
        format!(
            "{} may be the same student as {}, who has another row.",
            student.name, other.name
        )
    }));

    let row_count = alike.len() - notes.len();
    if row_count > 1 {
        notes.push(format!(
            "{} is the name in {row_count} submissions, which have a row each. Check who handed in {}.",
            student.name, rows[0].file
        ));
    }
    if rows.len() > 1 && matches!(submission, Submission::Folder(_)) {
        let files: Vec<String> = rows
            .iter()
            .map(|row| format!("{} ({} of {})", row.file, row.points(), row.marks.len()))
            .collect();
        notes.push(format!(
            "{} is the name in {} files: {}. A win in any of them counts. They may come from different people, so check who \
             handed in each.",
            rows[0].student.name,
            rows.len(),
            files.join(", ")
        ));
    }
    let has_failed = |mark: &Mark| matches!(mark, Mark::Lost(_) | Mark::Misfit(_));
    for row in rows.iter().filter(|row| row.marks.iter().any(has_failed)) {
        notes.push(format!(
            "{} has a line that does not win for the name {}. The page saves only wins, so a person or a program has changed the file; \
             ask for the original.",
            row.file, row.student.name
        ));
    }
    for row in rows.iter().filter(|row| !row.extras.is_empty()) {
        notes.push(format!(
            "{} also has moves for {}, which this link does not ask for.",
            row.file,
            joined(&row.extras, "and")
        ));
    }
    notes
}
