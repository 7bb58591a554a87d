//! Finds and reads the submissions in a teacher's folders and zip archives.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::Read as _;
use std::path::{Path, PathBuf};

use super::report::is_grades;
use crate::base::encoding;
use crate::base::english::{counted, listed};
use crate::base::text::printable;
use crate::runs::loader::{is_script, is_script_name};
use crate::teaching::exercise::is_exercise;
use crate::teaching::homework::course_site::{
    GRADESCOPE_METADATA, canvas_student, is_canvas_class, is_gradescope_folder, is_index,
    marked_student,
};
use crate::teaching::homework::files::{
    SizeLimit, bytes_to_read, is_archive, is_system_file, is_system_folder, receipt_stem,
    unpacked_with,
};
use crate::terminal::input::name_guess;

/// The endings of files that a teacher or a learning platform keeps beside the submissions.
const BOOKKEEPING: [&str; 8] = ["csv", "tsv", "xlsx", "ods", "json", "log", "ini", "db"];
/// The most bytes that are read. A script is far shorter.
const LIMIT: SizeLimit = SizeLimit {
    bytes_max: 1_000_000,
    refusal: "is larger than 1 MB, and a script has a few kB",
};
/// The most files that are named in the note about those left out.
const NAMED_MAX: usize = 5;

/// A row of the grades.
pub(super) struct Submission {
    /// Its path; within the folder or the archive, if only one was given.
    pub(super) name: String,
    source: Source,
    /// What else is in its folder, without a row: the same student's other files, or the rest of a section with only this script.
    pub(super) ungraded_beside: Vec<String>,
}

/// What was found in the folders.
#[derive(Default)]
pub(super) struct Found {
    /// The submissions, by name within each folder.
    pub(super) submissions: Vec<Submission>,
    /// The names of the files without a row.
    others: Vec<String>,
    /// The folders that are being searched, so that a symbolic link cannot lead in a circle.
    above: BTreeSet<PathBuf>,
}

/// Finds the protocols in folders and archives, at any depth. A path that is another file is a protocol, whatever its name.
///
/// # Errors
/// One sentence if a path cannot be read, or a folder has no protocol.
pub(super) fn find(paths: &[PathBuf]) -> Result<Found, String> {
    let mut found = Found::default();
    for path in paths {
        let name = path.to_string_lossy();
        let cannot = |e| format!("{name} cannot be read: {e}; check its name");
        let is_folder = fs::metadata(path).map_err(cannot)?.is_dir();
        let source = Source::of(Entry {
            name: name.to_string(),
            path: path.clone(),
        });
        if !is_folder && !is_archive(&name) {
            if !source.is_special()
                && !is_script_name(&name)
                && source.text().is_ok_and(|text| is_exercise(&text))
            {
                found.add_missing(
                    &name,
                    "this is an exercise; write --exercise before its name",
                );
                continue;
            }

            found.add(&name, source);
            continue;
        }

        let prefix = match paths.len() {
            1 => String::new(),
            _ => format!("{}/", name.trim_end_matches('/')),
        };
        let before = found.submissions.len();
        found
            .search(source, &prefix, true)
            .map_err(|why| format!("{name}: {why}"))?;
        let rows = &found.submissions[before..];
        if !rows.iter().any(Submission::has_file) {
            for row in rows {
                if let Source::Unreadable(why) = &row.source {
                    return Err(format!(
                        "{name}: {}: {why}",
                        printable(&row.name[prefix.len()..])
                    ));
                }
            }
            return Err(format!(
                "{name} has no .rhai file; unpack archives other than .zip first, or name the files to grade"
            ));
        }
    }
    Ok(found)
}

/// A file or a folder in a folder.
pub(super) struct Entry {
    pub(super) name: String,
    pub(super) path: PathBuf,
}

/// A file or a folder without a script.
struct Blank {
    /// The number of rows before it.
    position: usize,
    name: String,
    kind: Kind,
}

/// Where the content of a file or a folder is.
enum Source {
    Disk(PathBuf),
    /// A file from an archive.
    Bytes(Vec<u8>),
    /// An archive, or a folder in one.
    Unpacked(BTreeMap<String, Self>),
    /// It cannot be unpacked, for this reason.
    Unreadable(String),
    /// There is none, for this reason.
    Missing(String),
    /// The student has handed in different scripts.
    Ambiguous,
}

/// What a file in a teacher's folder is.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Folder,
    Archive,
    /// Its name says that it is a script.
    Script,
    /// Only its text says so.
    MisnamedScript,
    /// What Blackboard adds to each student's files.
    Receipt,
    /// The exercise, a list of students, earlier grades, or the like.
    Teachers,
    /// Perhaps a submission in a form that cannot be graded.
    Unknown,
}

/// Returns the entries of a folder by name.
pub(super) fn entries(folder: &Path) -> std::io::Result<Vec<Entry>> {
    let mut entries = Vec::new();
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        let name = path
            .file_name()
            .unwrap_or_default()
            .to_string_lossy()
            .into_owned();
        entries.push(Entry { name, path });
    }
    entries.sort_by_cached_key(|entry| (entry.name.to_ascii_lowercase(), entry.path.clone()));
    Ok(entries)
}

/// Returns as much of a file as marking needs.
pub(super) fn bytes_of(Entry { name, path }: &Entry) -> Option<Vec<u8>> {
    // Reading a pipe would wait for ever.
    if !path.is_file() {
        return None;
    }

    let mut bytes = Vec::new();
    fs::File::open(path)
        .ok()?
        .take(bytes_to_read(name) as u64)
        .read_to_end(&mut bytes)
        .ok()?;
    Some(bytes)
}

/// Returns the part of a name that one student's files share: the stem of one of the `receipts`, or else the name without its ending.
fn author<'a>(name: &'a str, receipts: &[&str]) -> &'a str {
    let receipt = receipts
        .iter()
        .find(|stem| name.starts_with(**stem))
        .map(|stem| stem.len());
    let end = receipt
        .or(name.to_ascii_lowercase().find(".rhai"))
        .or(name.rfind('.'));
    &name[..end.unwrap_or(name.len())]
}

/// Takes the texts that only quote code for other files, if their folder has a single script: they are that student's reports.
fn set_reports_aside(files: &mut [(String, Kind)], sources: &[Source]) {
    let mut scripts = 0;
    let mut reports = Vec::new();
    for ((_, kind), source) in files.iter_mut().zip(sources) {
        match kind {
            Kind::MisnamedScript if source.text().is_ok_and(|text| only_quotes_code(&text)) => {
                reports.push(kind);
            }
            Kind::Script | Kind::MisnamedScript => scripts += 1,
            _ => {}
        }
    }

    if scripts == 1 {
        for kind in reports {
            *kind = Kind::Unknown;
        }
    }
}

/// Returns whether a text has prose, and defines functions only in blocks that are indented, or marked as in Markdown, LaTeX or HTML.
fn only_quotes_code(text: &str) -> bool {
    const BEGINNINGS: [&str; 6] = [
        "```",
        "~~~",
        "\\begin{verbatim",
        "\\begin{lstlisting",
        "\\begin{minted",
        "<pre",
    ];
    const ENDS: [&str; 4] = ["```", "~~~", "\\end{", "</pre>"];

    let mut is_in_block = false;
    let mut has_prose = false;
    for whole in text.lines().filter(|line| !line.trim().is_empty()) {
        let line = whole.trim();
        if is_in_block {
            is_in_block = !ENDS.iter().any(|end| line.contains(end));
        } else if BEGINNINGS.iter().any(|it| line.starts_with(it)) {
            is_in_block = true;
        } else if whole.starts_with("    ") || whole.starts_with('\t') {
            continue;
        } else if line.starts_with("fn ") {
            return false;
        } else {
            // A script may indent its functions, but its other lines are code or comments.
            has_prose |= !line.contains([';', '{', '}']) && !line.starts_with(['/', '*']);
        }
    }
    has_prose
}

/// Joins the rows of a folder that a course site has named after the same student. Their names begin with `prefix`.
fn one_row_each(rows: Vec<Submission>, prefix: &str, is_gradescope: bool) -> Vec<Submission> {
    let item_of = |row: &Submission| {
        row.name[prefix.len()..]
            .split('/')
            .next()
            .unwrap_or_default()
            .to_owned()
    };

    let items = Vec::from_iter(rows.iter().map(item_of));
    let is_canvas = is_canvas_class(&items);

    let mut groups: Vec<(String, Vec<Submission>)> = Vec::new();
    let mut index_of = BTreeMap::new();
    for row in rows {
        let item = item_of(&row);
        let student = match marked_student(&item) {
            Some(student) => Some(student.to_owned()),
            None if is_gradescope && is_gradescope_folder(&item) => Some(item),
            None => canvas_student(&item).filter(|_| is_canvas),
        };
        let index = student.clone().map_or(groups.len(), |it| {
            *index_of.entry(it).or_insert(groups.len())
        });
        match groups.get_mut(index) {
            Some((_, group)) => group.push(row),
            None => groups.push((
                format!("{prefix}{}", student.unwrap_or_default()),
                vec![row],
            )),
        }
    }
    groups
        .into_iter()
        .map(|(student, rows)| Submission::joined(student, rows))
        .collect()
}

impl Source {
    fn of(entry: Entry) -> Self {
        if is_archive(&entry.name) && !entry.path.is_dir() {
            Self::of_archive(&entry)
        } else {
            Self::Disk(entry.path)
        }
    }

    /// Unpacks an archive.
    fn of_archive(entry: &Entry) -> Self {
        let mut archive = Self::Unpacked(BTreeMap::new());
        for file in unpacked_with(&entry.name, bytes_of(entry), LIMIT) {
            let source = match file.content {
                _ if file.name.ends_with('/') => None,
                Ok(bytes) => Some(Self::Bytes(bytes)),
                Err(why) => Some(Self::Unreadable(format!("this file {why}"))),
            };
            let names = file.name[entry.name.len()..]
                .split('/')
                .filter(|name| !["", "."].contains(name));
            archive.insert(names, source);
        }
        archive
    }

    /// Puts a file, or else a folder, at the path of some names below this folder. Of two with one path, the later gets a number.
    fn insert<'a>(&mut self, names: impl Iterator<Item = &'a str>, file: Option<Self>) {
        let mut place = self;
        let mut names = names.peekable();
        while let Some(name) = names.next() {
            let Self::Unpacked(folder) = place else {
                return;
            };
            let is_free = |name: &String| match folder.get(name) {
                Some(Self::Unpacked(_)) => names.peek().is_some() || file.is_none(),
                other => other.is_none(),
            };
            // Counting up from 2 for thousands of equal names would take minutes.
            let numbers = (2..10).chain(folder.len()..);
            let mut spellings = std::iter::once(name.to_owned())
                .chain(numbers.map(|number| format!("({number}) {name}")));
            let name = spellings.find(is_free).unwrap_or_default();
            place = folder
                .entry(name)
                .or_insert(Self::Unpacked(BTreeMap::new()));
        }
        if let Some(file) = file {
            *place = file;
        }
    }

    fn text(&self) -> Result<String, String> {
        Ok(self.decoded()?.text)
    }

    fn decoded(&self) -> Result<encoding::Text, String> {
        match self {
            Self::Disk(path) => decoded(path),
            Self::Bytes(bytes) => encoding::text(bytes),
            Self::Unpacked(_) => Err("this is a folder".to_owned()),
            Self::Ambiguous => Err(
                "this student has handed in different scripts; name the one to grade".to_owned(),
            ),
            Self::Missing(why) | Self::Unreadable(why) => Err(why.clone()),
        }
    }

    /// Returns whether it is a pipe or the like. Reading that would wait for ever.
    fn is_special(&self) -> bool {
        matches!(self, Self::Disk(path) if !path.is_file())
    }

    fn kind(&self, name: &str) -> Kind {
        let ending = Path::new(name).extension().unwrap_or_default();
        let is_bookkeeping = BOOKKEEPING
            .iter()
            .any(|known| ending.eq_ignore_ascii_case(known))
            || author(name, &[]).eq_ignore_ascii_case("readme")
            || is_index(name);

        match self {
            Self::Disk(path) if path.is_dir() => Kind::Folder,
            _ if is_archive(name) => Kind::Archive,
            Self::Unpacked(_) => Kind::Folder,
            _ if is_script_name(name) => Kind::Script,
            _ if receipt_stem(name).is_some() => Kind::Receipt,
            _ if is_bookkeeping || self.is_special() => Kind::Teachers,
            _ => match self.text() {
                Ok(text) if is_exercise(&text) || is_grades(&text) => Kind::Teachers,
                Ok(text) if is_script(name, &text) => Kind::MisnamedScript,
                _ => Kind::Unknown,
            },
        }
    }
}

impl Found {
    fn add(&mut self, name: &str, source: Source) {
        let name = name.to_owned();
        self.submissions.push(Submission {
            name,
            source,
            ungraded_beside: Vec::new(),
        });
    }

    fn add_missing(&mut self, name: &str, why: &str) {
        self.add(name, Source::Missing(why.to_owned()));
    }

    /// Returns whether a folder is a symbolic link to one that is being searched.
    fn is_above(&self, folder: &Source) -> bool {
        matches!(folder, Source::Disk(path) if fs::canonicalize(path).is_ok_and(|real| self.above.contains(&real)))
    }

    /// Adds the files in a folder or an archive, with `prefix` before their names. In that of a whole class, each name is a student's.
    fn search(&mut self, folder: Source, prefix: &str, is_of_class: bool) -> Result<(), String> {
        let cannot = |e| format!("this folder cannot be read: {e}");
        match folder {
            Source::Disk(path) => {
                let entries = entries(&path).map_err(cannot)?;
                let real = fs::canonicalize(&path).map_err(cannot)?;
                self.above.insert(real.clone());
                let items = entries
                    .into_iter()
                    .map(|entry| (entry.name.clone(), Source::of(entry)))
                    .collect();
                self.add_all(items, prefix, is_of_class);
                self.above.remove(&real);
            }
            Source::Unpacked(items) => {
                let mut items = Vec::from_iter(items);
                items.sort_by_cached_key(|(name, _)| name.to_ascii_lowercase());
                self.add_all(items, prefix, is_of_class);
            }
            Source::Bytes(_) | Source::Ambiguous => {
                return Err("this is no folder".to_owned());
            }
            Source::Missing(why) | Source::Unreadable(why) => return Err(why),
        }
        Ok(())
    }

    fn add_all(&mut self, items: Vec<(String, Source)>, prefix: &str, is_of_class: bool) {
        let mut files = Vec::new();
        let mut sources = Vec::new();
        for (name, source) in items {
            let kind = source.kind(&name);
            let is_of_system = if kind == Kind::Folder {
                is_system_folder(&name)
            } else {
                is_system_file(&name)
            };
            if !is_of_system {
                files.push((name, kind));
                sources.push(source);
            }
        }

        if !is_of_class {
            set_reports_aside(&mut files, &sources);
        }

        let receipts = Vec::from_iter(files.iter().filter_map(|(name, _)| receipt_stem(name)));
        let authors_of = |is_wanted: fn(Kind) -> bool| {
            let wanted = files.iter().filter(|(_, kind)| is_wanted(*kind));
            BTreeSet::from_iter(wanted.map(|(name, _)| author(name, &receipts)))
        };
        let authors = authors_of(|kind| kind == Kind::Script);
        let with_files = authors_of(|kind| kind != Kind::Receipt);
        let is_only_one = files
            .iter()
            .filter(|(_, kind)| *kind != Kind::Teachers)
            .count()
            == 1;

        // A student's folder from a course site is no section.
        let is_of_student = marked_student(prefix).is_some();

        let first_row = self.submissions.len();
        let mut blanks = Vec::new();
        let mut submitters = BTreeSet::new();
        for ((file, kind), source) in files.iter().zip(sources) {
            let name = format!("{prefix}{file}");
            let author = author(file, &receipts);
            let is_beside_script = authors.contains(author) || is_of_student && !authors.is_empty();
            let position = self.submissions.len();
            match kind {
                Kind::Archive | Kind::MisnamedScript | Kind::Unknown if is_beside_script => {
                    self.others.push(name);
                }
                Kind::Folder if self.is_above(&source) => self.others.push(name + "/"),
                Kind::Teachers => self.others.push(name),
                Kind::Archive if let Source::Unreadable(_) = source => self.add(&name, source),
                Kind::Folder | Kind::Archive => {
                    let name = name + "/";
                    // A class may be wrapped in a folder or an archive that is alone in its place.
                    match self.search(source, &name, is_of_class && is_only_one) {
                        Err(why) => self.add_missing(&name, &why),
                        Ok(()) if self.submissions.len() == position => blanks.push(Blank {
                            position,
                            name,
                            kind: *kind,
                        }),
                        Ok(()) => {}
                    }
                }
                Kind::Script if source.is_special() => {
                    self.add_missing(&name, "this is no ordinary file");
                }
                Kind::Script | Kind::MisnamedScript => self.add(&name, source),
                Kind::Receipt if with_files.contains(author) => {}
                Kind::Receipt => {
                    self.add_missing(&name, "this receipt has no file beside it; read it");
                }
                Kind::Unknown => blanks.push(Blank {
                    position,
                    name,
                    kind: *kind,
                }),
            }
            if self.submissions.len() > position {
                submitters.insert(if *kind == Kind::Folder {
                    file.as_str()
                } else {
                    author
                });
            }
        }

        // A folder with several submissions may be a section of the class.
        let may_be_students = !is_of_student && (is_of_class || submitters.len() > 1);
        if !may_be_students
            && !submitters.is_empty()
            && let Some(row) = self.submissions.last_mut()
        {
            row.ungraded_beside
                .extend(blanks.iter().map(|blank| blank.name.clone()));
        }
        self.add_blanks(blanks, may_be_students);

        let is_gradescope = files.iter().any(|(name, _)| name == GRADESCOPE_METADATA);
        let rows = self.submissions.split_off(first_row);
        self.submissions
            .extend(one_row_each(rows, prefix, is_gradescope));
    }

    /// Gives each a row if they may be students, and else notes files and empty folders as left out.
    fn add_blanks(&mut self, blanks: Vec<Blank>, may_be_students: bool) {
        for (
            added,
            Blank {
                position,
                name,
                kind,
            },
        ) in blanks.into_iter().enumerate()
        {
            let is_file = kind == Kind::Unknown;
            if may_be_students {
                let why = if is_file {
                    "this is no .rhai file"
                } else {
                    "this folder has no .rhai file"
                };
                let source = Source::Missing(why.to_owned());
                self.submissions.insert(
                    position + added,
                    Submission {
                        name,
                        source,
                        ungraded_beside: Vec::new(),
                    },
                );
            } else if is_file || !self.others.iter().any(|other| other.starts_with(&name)) {
                self.others.push(name);
            }
        }
    }

    /// Returns the sentence about the files that are left out, if there are any.
    pub(super) fn note(&self) -> Option<String> {
        let count = self.others.len();
        let mut names = self.others[..count.min(NAMED_MAX)].to_vec();
        if count > NAMED_MAX {
            names.push(format!("{} more", count - NAMED_MAX));
        }
        let files = counted(count as u64, "file");
        (count > 0).then(|| format!("left out {files} without .rhai: {}", listed(&names)))
    }
}

impl Submission {
    /// Returns the one row for a student's rows: that of the script. Nothing says which of two different scripts counts, so neither does.
    fn joined(student: String, mut rows: Vec<Self>) -> Self {
        if rows.len() == 1 {
            return rows.remove(0);
        }

        let rank = |row: &Self| match &row.source {
            Source::Missing(_) => 0,
            _ if is_script_name(&row.name) => 2,
            _ => 1,
        };
        let highest = rows.iter().map(rank).max();
        let is_best = |row: &Self| Some(rank(row)) == highest;
        let first = rows.iter().position(is_best).unwrap_or_default();
        let code = rows[first].source.text().ok();

        let mut joined = if rows
            .iter()
            .any(|row| is_best(row) && row.source.text().ok() != code)
        {
            Self {
                name: student,
                source: Source::Ambiguous,
                ungraded_beside: Vec::new(),
            }
        } else {
            rows.remove(first)
        };
        for row in rows {
            joined.ungraded_beside.push(row.name);
            joined.ungraded_beside.extend(row.ungraded_beside);
        }
        joined
    }

    fn has_file(&self) -> bool {
        matches!(
            self.source,
            Source::Disk(_) | Source::Bytes(_) | Source::Ambiguous
        )
    }

    /// Returns its code, or why it has none.
    pub(super) fn code(&self) -> Result<String, String> {
        let read = self.source.decoded()?;
        name_guess(&self.name, &read);
        Ok(read.text)
    }
}

/// Reads the code of a protocol.
///
/// # Errors
/// One sentence, without the file's name.
pub(super) fn read(path: &Path) -> Result<String, String> {
    Ok(decoded(path)?.text)
}

/// Reads a file as [`read`] does, and tells its encoding too.
pub(super) fn decoded(path: &Path) -> Result<encoding::Text, String> {
    let mut bytes = Vec::new();
    fs::File::open(path)
        .and_then(|file| {
            file.take(LIMIT.bytes_max as u64 + 1)
                .read_to_end(&mut bytes)
        })
        .map_err(|e| format!("this file cannot be read: {e}"))?;
    if bytes.len() > LIMIT.bytes_max {
        return Err(format!("this file {}", LIMIT.refusal));
    }
    encoding::text(&bytes)
}
