//! Finds and reads the submissions in a teacher's folders.

use std::collections::BTreeSet;
use std::fs;
use std::io::Read as _;
use std::path::{Path, PathBuf};

use crate::base::encoding;
use crate::base::english::{counted, listed};

/// The endings of files with a protocol. Some browsers and editors add the second.
const ENDINGS: [&str; 2] = [".rhai", ".rhai.txt"];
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
    /// The names of other files.
    others: Vec<String>,
    /// The folders that are being searched, so that a symbolic link cannot lead in a circle.
    above: BTreeSet<PathBuf>,
}

/// Returns whether a file's name is that of a protocol.
pub(in crate::terminal) fn is_protocol(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    ENDINGS.iter().any(|ending| name.ends_with(ending))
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
            .all(|one| one.file.is_err())
        {
            return Err(format!(
                "{name} has no .rhai file; unpack archives first, or name the files to grade"
            ));
        }
    }
    Ok(found)
}

impl Found {
    fn add(&mut self, name: &str, file: Result<PathBuf, String>) {
        let name = name.to_owned();
        self.submissions.push(Submission { name, file });
    }

    /// Adds the files in a folder, with `prefix` before their names.
    fn search(&mut self, folder: &Path, prefix: &str) -> std::io::Result<()> {
        let entries = fs::read_dir(folder)?.map(|entry| Ok(entry?.file_name()));
        let mut entries = entries.collect::<std::io::Result<Vec<_>>>()?;
        entries.sort_by_cached_key(|own| (own.to_ascii_lowercase(), own.clone()));
        let real = fs::canonicalize(folder)?;
        let is_top = self.above.is_empty();
        if !self.above.insert(real.clone()) {
            return Ok(());
        }
        for entry in entries {
            let (path, own) = (folder.join(&entry), entry.to_string_lossy());
            // Files of tools and operating systems, such as the copies that macOS puts into archives.
            if own.starts_with('.') || own == "__MACOSX" {
                continue;
            }
            let name = format!("{prefix}{own}");
            if path.is_dir() {
                let (name, before) = (name + "/", self.submissions.len());
                match self.search(&path, &name) {
                    Err(e) => self.add(&name, Err(format!("this folder cannot be read: {e}"))),
                    // It is probably a student's, who needs a row.
                    Ok(()) if is_top && self.submissions.len() == before => {
                        self.add(&name, Err("this folder has no .rhai file".to_owned()));
                    }
                    Ok(()) => {}
                }
            } else if !is_protocol(&own) {
                self.others.push(name);
            } else if path.is_file() {
                self.add(&name, Ok(path));
            } else {
                self.add(&name, Err("this is no ordinary file".to_owned()));
            }
        }
        self.above.remove(&real);
        Ok(())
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
    let is_text = |byte: &u8| !byte.is_ascii_control() || byte.is_ascii_whitespace();
    let text = encoding::text(&bytes).or_else(|why| {
        if bytes.iter().all(is_text) {
            // An accent in a comment, in an old encoding, costs no points.
            encoding::text(String::from_utf8_lossy(&bytes).as_bytes())
        } else {
            Err(why)
        }
    });
    Ok(text?.text)
}
