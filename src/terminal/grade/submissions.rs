//! Finds and reads the submissions in a teacher's folders.

use std::collections::BTreeSet;
use std::fs;
use std::io::Read as _;
use std::path::{Path, PathBuf};

use super::report::is_grades;
use crate::base::encoding;
use crate::base::english::{counted, listed};
use crate::scenario::loader::{is_script, is_script_name};
use crate::teaching::exercise::is_exercise;
use crate::teaching::homework::files::is_system_file;

/// The endings of files that a teacher or a learning platform keeps beside the submissions.
const BOOKKEEPING: [&str; 8] = ["csv", "tsv", "xlsx", "ods", "json", "log", "ini", "db"];
/// The most bytes that are read. A script is far shorter.
const FILE_BYTES_MAX: u64 = 1_000_000;
/// The most files that are named in the note about those left out.
const NAMED_MAX: usize = 5;

/// A row of the grades.
pub(super) struct Submission {
    /// Its path; within the folder, if only one was given.
    pub(super) name: String,
    /// Its file, or why it has none.
    file: Result<PathBuf, String>,
}

/// What was found in the folders.
#[derive(Default)]
pub(super) struct Found {
    /// The submissions, by name within each folder.
    pub(super) submissions: Vec<Submission>,
    /// The paths of all files, with those that are no submissions.
    pub(super) paths: Vec<PathBuf>,
    /// The names of the files without a row.
    others: Vec<String>,
    /// The folders that are being searched, so that a symbolic link cannot lead in a circle.
    above: BTreeSet<PathBuf>,
}

/// Finds the protocols in folders and their subfolders. A path that is a file is a protocol, whatever its name.
///
/// # Errors
/// One sentence if a path cannot be read, or a folder has no protocol.
pub(super) fn find(paths: &[PathBuf]) -> Result<Found, String> {
    let mut found = Found::default();
    for path in paths {
        let name = path.to_string_lossy();
        let cannot = |e| format!("{name} cannot be read: {e}; check its name");
        if !fs::metadata(path).map_err(cannot)?.is_dir() {
            found.add(&name, Ok(path.clone()));
            found.paths.push(path.clone());
            continue;
        }
        let prefix = match paths.len() {
            1 => String::new(),
            _ => format!("{}/", name.trim_end_matches('/')),
        };
        let before = found.submissions.len();
        found.search(path, &prefix).map_err(cannot)?;
        if found.submissions[before..]
            .iter()
            .all(|submission| submission.file.is_err())
        {
            return Err(format!(
                "{name} has no .rhai file; unpack archives first, or name the files to grade"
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

/// What a file in a teacher's folder is.
enum Kind {
    /// Its name says that it is a script.
    Script,
    /// Only its text says so.
    MisnamedScript,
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

impl Entry {
    /// Returns its name up to `.rhai`, or else without its ending.
    fn stem(&self) -> &str {
        let end = self.name.to_ascii_lowercase().find(".rhai");
        &self.name[..end
            .or_else(|| self.name.rfind('.'))
            .unwrap_or(self.name.len())]
    }

    fn kind(&self) -> Kind {
        if is_script_name(&self.name) {
            return Kind::Script;
        }
        let ending = self.path.extension().unwrap_or_default();
        let is_bookkeeping = BOOKKEEPING
            .iter()
            .any(|known| ending.eq_ignore_ascii_case(known));
        // Reading a pipe would wait for ever.
        if is_bookkeeping || self.stem().eq_ignore_ascii_case("readme") || !self.path.is_file() {
            return Kind::Teachers;
        }
        match read(&self.path) {
            Ok(text) if is_exercise(&text) || is_grades(&text) => Kind::Teachers,
            Ok(text) if is_script(&self.name, &text) => Kind::MisnamedScript,
            _ => Kind::Unknown,
        }
    }
}

impl Found {
    fn add(&mut self, name: &str, file: Result<PathBuf, String>) {
        let name = name.to_owned();
        self.submissions.push(Submission { name, file });
    }

    /// Adds the files in a folder, with `prefix` before their names.
    fn search(&mut self, folder: &Path, prefix: &str) -> std::io::Result<()> {
        let mut entries = entries(folder)?;
        entries.retain(|entry| !is_system_file(&entry.name));
        let real = fs::canonicalize(folder)?;
        let is_top = self.above.is_empty();
        if !self.above.insert(real.clone()) {
            return Ok(());
        }
        let scripts = entries.iter().filter(|entry| is_script_name(&entry.name));
        let authors: BTreeSet<&str> = scripts.map(Entry::stem).collect();
        for entry in &entries {
            let (name, path) = (format!("{prefix}{}", entry.name), entry.path.clone());
            if path.is_dir() {
                self.search_subfolder(&path, &(name + "/"), is_top);
                continue;
            }
            self.paths.push(path.clone());
            // In the top folder each name is a student's. A subfolder belongs to one student.
            let is_beside_script = authors.contains(entry.stem()) || !is_top && !authors.is_empty();
            match entry.kind() {
                Kind::Script if path.is_file() => self.add(&name, Ok(path)),
                Kind::Script => self.add(&name, Err("this is no ordinary file".to_owned())),
                Kind::MisnamedScript if !is_beside_script => self.add(&name, Ok(path)),
                Kind::Unknown if is_top && !is_beside_script => {
                    self.add(&name, Err("this is no .rhai file".to_owned()));
                }
                Kind::MisnamedScript | Kind::Unknown | Kind::Teachers => self.others.push(name),
            }
        }
        self.above.remove(&real);
        Ok(())
    }

    /// Adds the files in a subfolder. One that `needs_row` is probably a student's, and gets a row even without a submission.
    fn search_subfolder(&mut self, folder: &Path, name: &str, needs_row: bool) {
        let before = self.submissions.len();
        match self.search(folder, name) {
            Err(e) => self.add(name, Err(format!("this folder cannot be read: {e}"))),
            Ok(()) if needs_row && self.submissions.len() == before => {
                self.add(name, Err("this folder has no .rhai file".to_owned()));
            }
            Ok(()) => {}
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
    /// Returns its code, or why it has none.
    pub(super) fn code(&self) -> Result<String, String> {
        read(self.file.as_ref()?)
    }
}

/// Reads the code of a protocol.
///
/// # Errors
/// One sentence, without the file's name.
pub(super) fn read(path: &Path) -> Result<String, String> {
    let mut bytes = Vec::new();
    fs::File::open(path)
        .and_then(|file| file.take(FILE_BYTES_MAX + 1).read_to_end(&mut bytes))
        .map_err(|e| format!("this file cannot be read: {e}"))?;
    if bytes.len() as u64 > FILE_BYTES_MAX {
        return Err("this file is larger than 1 MB, and a script has a few kB".to_owned());
    }
    Ok(encoding::text(&bytes)?.text)
}
