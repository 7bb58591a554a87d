//! The file with the results of a sweep, which can be continued.

use std::collections::BTreeMap;
use std::fs::{self, File, OpenOptions, TryLockError};
use std::io::{self, BufRead as _, BufReader, Read as _, Write as _};
use std::ops::Range;

use super::output::{is_closed_pipe, say};
use super::sweep::SweepTask;
use super::sweep_table::SweepTable;
use crate::base::rng::Fingerprint;
use crate::experiments::sweep::{Grid, RunResult};

/// The most bytes that are read of a line. Rows are far shorter, so a file with such a line is another kind of file.
const LINE_MAX: u64 = 1 << 20;

/// An open file for results. No other sweep can write to it until it is dropped or the program ends in any way.
pub(super) struct Results<'a> {
    path: &'a str,
    file: File,
    /// Whether it is a pipe, a terminal or a device, which is only written.
    is_stream: bool,
    sheet: SweepTable,
}

/// The content of a file of results.
#[derive(Default)]
struct Content {
    /// The rows, by their beginnings. A sweep may list a value twice.
    rows: BTreeMap<String, Vec<Row>>,
    /// The bytes up to the end of the last whole row.
    length: u64,
    /// The row at which the sweep was interrupted.
    rest: String,
    /// Its table, if an earlier release wrote it.
    earlier: Option<SweepTable>,
    /// The measures of the runs that another release has computed. [`Self::missing`] moves them here from the rows.
    of_other_release: BTreeMap<u64, Fingerprint>,
}

/// The fingerprints of a row.
struct Row {
    /// See [`SweepTable::is_end`].
    end: Fingerprint,
    /// Its measures, if another release has computed them.
    of_other_release: Option<Fingerprint>,
}

impl<'a> Results<'a> {
    /// Opens the file, and returns the runs that are missing in it.
    ///
    /// # Errors
    /// One sentence if it cannot be written, is in use, or has other content; then it stays as it is.
    pub(super) fn open(
        path: &'a str,
        sheet: SweepTable,
        task: &SweepTask,
        runs: Range<u64>,
    ) -> Result<(Self, Vec<Range<u64>>), String> {
        let is_stream = fs::metadata(path).is_ok_and(|found| !found.is_file());
        let mut options = OpenOptions::new();
        options.read(!is_stream).append(true).create(true);
        let file = options.open(path).map_err(|e| cannot(path, &e))?;
        let refused = |why| format!("{path} {why}; name another file");
        let mut content = Content::default();
        if !is_stream {
            lock(path, &file)?;
            content = Content::read(&file, &sheet).map_err(refused)?;
        }
        let earlier = content.earlier.take();

        let sheet = earlier.unwrap_or(sheet);
        let missing = content.missing(&sheet, &task.grid, runs).map_err(refused)?;
        // A release may simulate or measure a run differently, and only the run itself can tell.
        let stored = &content.of_other_release;
        if !stored.is_empty() {
            say(&format!(
                "{path} has rows of another release; computing them again, to compare"
            ));
        }
        task.compute(stored.keys().copied(), |result| {
            let line = sheet.row(&task.grid, result);
            let measures = sheet.split(&line).map(|row| row.measures);
            if measures == stored.get(&result.run).copied() {
                Ok(true)
            } else {
                Err(refused("has other results than this release computes"))
            }
        })?;
        if !is_stream {
            file.set_len(content.length).map_err(|e| cannot(path, &e))?;
        }
        let mut results = Self {
            path,
            file,
            is_stream,
            sheet,
        };
        if content.length == 0 {
            results.write(&results.sheet.heading())?;
        }
        Ok((results, missing))
    }

    /// Writes a result at once, so that an interruption loses none; returns false if the reader has closed the pipe.
    ///
    /// # Errors
    /// One sentence if it cannot be written.
    pub(super) fn add(&mut self, grid: &Grid, row: &RunResult) -> Result<bool, String> {
        self.write(&self.sheet.row(grid, row))
    }

    /// Waits until the rows are stored: a file server may report a full disk only then.
    ///
    /// # Errors
    /// One sentence if they cannot be stored.
    pub(super) fn close(self) -> Result<(), String> {
        if self.is_stream {
            Ok(())
        } else {
            self.file.sync_data().map_err(|e| cannot(self.path, &e))
        }
    }

    fn write(&mut self, text: &str) -> Result<bool, String> {
        match self.file.write_all(text.as_bytes()) {
            Ok(()) => Ok(true),
            Err(e) if is_closed_pipe(&e) => Ok(false),
            Err(e) if self.is_stream => Err(cannot(self.path, &e)),
            Err(e) => Err(cannot(self.path, &e) + "; the same command goes on from here"),
        }
    }
}

fn cannot(path: &str, error: &io::Error) -> String {
    format!("{path} cannot be written: {error}")
}

/// Keeps other sweeps from writing to the file. The system removes the lock when the file is closed.
fn lock(path: &str, file: &File) -> Result<(), String> {
    match file.try_lock() {
        Ok(()) => Ok(()),
        Err(TryLockError::WouldBlock) => Err(format!(
            "another sweep is writing to {path}; wait until it ends, or name another file"
        )),
        // Some file systems of clusters have no locks.
        Err(TryLockError::Error(e)) => {
            let advice = "let no other sweep write to it";
            say(&format!("{path} cannot be locked: {e}; {advice}"));
            Ok(())
        }
    }
}

/// The reason for refusing a file that is no table with the columns of the sweep.
const OTHER_CONTENT: &str = "has other content than the results of this sweep";

impl Content {
    /// Reads a file. One without a whole row counts as empty.
    fn read(file: &File, sheet: &SweepTable) -> Result<Self, &'static str> {
        let mut reader = BufReader::new(file);
        let mut next = || {
            let mut line = String::new();
            match reader.by_ref().take(LINE_MAX).read_line(&mut line) {
                Ok(length) if (length as u64) < LINE_MAX => Ok(line),
                _ => Err(OTHER_CONTENT),
            }
        };
        let mut line = next()?;
        if !line.is_empty() && line.starts_with('{') != sheet.heading().is_empty() {
            return Err(OTHER_CONTENT);
        }
        let mut content = Self {
            earlier: sheet.earlier(&line),
            ..Self::default()
        };
        let sheet = content.earlier.as_ref().unwrap_or(sheet);
        let heading = sheet.heading();
        if !heading.is_empty() {
            if !heading.starts_with(&line) {
                return Err(OTHER_CONTENT);
            }
            content.length = line.len() as u64;
            line = next()?;
        }
        while line.ends_with('\n') {
            let row = sheet.split(&line).ok_or(OTHER_CONTENT)?;
            content
                .rows
                .entry(row.beginning.to_owned())
                .or_default()
                .push(Row {
                    end: row.end,
                    of_other_release: (!row.is_of_this_release).then_some(row.measures),
                });
            content.length += line.len() as u64;
            line = next()?;
        }
        if content.rows.is_empty() {
            content = Self::default();
        }
        content.rest = line;
        Ok(content)
    }

    /// Takes out the rows of these runs, in whatever order they are, and returns the runs without a row.
    fn missing(
        &mut self,
        sheet: &SweepTable,
        grid: &Grid,
        mut runs: Range<u64>,
    ) -> Result<Vec<Range<u64>>, &'static str> {
        let mut missing: Vec<Range<u64>> = Vec::new();
        let mut left: usize = self.rows.values().map(Vec::len).sum();
        while left > 0 {
            let run = runs
                .next()
                .ok_or("has runs that are not part of this sweep")?;
            let rows = self.rows.get_mut(&sheet.beginning(grid, run));
            match (rows.and_then(Vec::pop), missing.last_mut()) {
                (Some(row), _) if sheet.is_end(grid, run, row.end) => {
                    let measures = row.of_other_release.map(|measures| (run, measures));
                    self.of_other_release.extend(measures);
                    left -= 1;
                }
                (Some(_), _) => return Err("has the results of another scenario or version"),
                (None, Some(last)) if last.end == run => last.end += 1,
                (None, _) => missing.push(run..run + 1),
            }
        }
        missing.extend((!runs.is_empty()).then_some(runs));
        let is_interrupted = |run| {
            let beginning = sheet.beginning(grid, run);
            beginning.starts_with(&self.rest) || self.rest.starts_with(&beginning)
        };
        if self.rest.is_empty() || missing.iter().cloned().flatten().any(is_interrupted) {
            Ok(missing)
        } else {
            Err(OTHER_CONTENT)
        }
    }
}
