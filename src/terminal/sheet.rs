//! The results of a sweep as a table that other programs can plot, and that can be continued in its file.

use std::fs::{File, OpenOptions};
use std::io::{BufRead as _, BufReader, Write as _};
use std::ops::Range;

use super::figures::settings;
use super::output::VERSION;
use super::rows::{Cell, Format, parts};
use super::sweeps::Sweeping;
use crate::base::ppm::Ratio;
use crate::base::time::Span;
use crate::command::Axis;
use crate::session::sweep::{Grid, RunResult};

/// The columns and the format of the results.
pub(super) struct Sheet {
    format: Format,
    columns: Vec<String>,
    /// The kinds of values of the varied settings.
    kinds: Vec<Kind>,
    /// The settings that do not vary.
    fixed: Vec<(String, String)>,
}

/// The kind of the values in a column.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Kind {
    /// Whole numbers.
    Whole,
    /// Shares, written from 0 to 1.
    Share,
    /// Times, written in seconds.
    Seconds,
    /// Anything else.
    Text,
}

impl Kind {
    /// Returns the kind that fits all values of an axis.
    fn of(axis: &Axis) -> Self {
        let all = [Self::Whole, Self::Share, Self::Seconds];
        let fits = |kind: &Self| {
            let mut values = axis.values.iter();
            values.all(|value| kind.number(&value.text).is_some())
        };
        all.into_iter().find(fits).unwrap_or(Self::Text)
    }

    fn number(self, text: &str) -> Option<String> {
        match self {
            Self::Whole => Some(text.parse::<u64>().ok()?.to_string()),
            Self::Share => Some(parts(Ratio::parse(text).ok()?.ppm().into())),
            Self::Seconds => Some(parts(Span::parse(text).ok()?.as_micros())),
            Self::Text => None,
        }
    }
}

impl Sheet {
    /// Returns the table of a sweep.
    ///
    /// # Errors
    /// One sentence if the file cannot be set up.
    pub(super) fn of(grid: &Grid, format: Format) -> Result<Self, String> {
        let axes = &grid.sweep().axes;
        let kinds: Vec<Kind> = axes.iter().map(Kind::of).collect();
        let varied = axes.iter().zip(&kinds).map(|(axis, kind)| match kind {
            Kind::Seconds => format!("{}_s", axis.name),
            _ => axis.name.to_owned(),
        });
        let measured = grid.heading().skip(axes.len()).map(str::to_owned);
        let about = ["version", "settings"].map(str::to_owned);
        let mut room = grid
            .script(0)?
            .begin(None, &[])
            .map_err(|e| e.to_string())?;
        room.set_up().map_err(|e| e.to_string())?;
        let is_fixed = |(name, _): &(String, String)| axes.iter().all(|axis| axis.name != name);
        let fixed = settings(&room.simulation).into_iter().filter(is_fixed);
        Ok(Self {
            format,
            columns: varied.chain(measured).chain(about).collect(),
            kinds,
            fixed: fixed.collect(),
        })
    }

    /// Returns the heading; nothing for JSON.
    pub(super) fn heading(&self) -> String {
        self.format.heading(&self.columns)
    }

    /// Returns the row of a result.
    pub(super) fn row(&self, grid: &Grid, row: &RunResult) -> String {
        let mut cells = self.parameters(grid, row.run);
        let measured = row.values.iter();
        cells.extend(measured.map(|(measure, value)| Cell::measured(measure, value)));
        cells.extend(self.about());
        self.format.row(&self.columns, &cells)
    }

    /// Returns the cells with the varied settings and the seed of a run.
    fn parameters(&self, grid: &Grid, run: u64) -> Vec<Cell> {
        let (point, seed) = grid.run(run);
        let values = grid.values(point).zip(&self.kinds);
        let varied = values.map(|(text, kind)| match kind.number(text) {
            Some(number) => Cell::Number(number),
            None => Cell::Text(text.to_owned()),
        });
        varied.chain([Cell::Text(seed.0.to_string())]).collect()
    }

    /// Returns the cells that are the same in all rows.
    fn about(&self) -> [Cell; 2] {
        [
            Cell::Text(VERSION.to_owned()),
            Cell::Pairs(self.fixed.clone()),
        ]
    }

    /// Returns the beginning and the end of a run's row, which do not depend on its result.
    fn frame(&self, grid: &Grid, run: u64) -> (String, String) {
        let (begin, end) = self.format.ends();
        let parameters = self
            .format
            .cells(&self.columns, &self.parameters(grid, run));
        let about = self.about();
        let last = &self.columns[self.columns.len() - about.len()..];
        let about = self.format.cells(last, &about);
        (format!("{begin}{parameters},"), format!(",{about}{end}"))
    }

    /// Opens the file for the results, and returns the runs that are missing in it.
    ///
    /// # Errors
    /// One sentence if it cannot be written, or has other content; then it stays as it is.
    pub(super) fn open(
        &self,
        path: &str,
        sweeping: &Sweeping,
        runs: Range<u64>,
    ) -> Result<(File, Range<u64>), String> {
        let cannot = |e: std::io::Error| format!("{path} cannot be written: {e}");
        let mut options = OpenOptions::new();
        options.read(true).append(true).create(true);
        let mut file = options.open(path).map_err(cannot)?;
        let heading = self.heading();
        let other = || {
            format!("{path} has other content than the results of this sweep; name another file")
        };
        let mut reader = BufReader::new(&file);
        let (mut whole, mut next, mut line) = (0, runs.start, String::new());
        let mut is_heading = !heading.is_empty();
        while reader.read_line(&mut line).map_err(|_| other())? > 0 && line.ends_with('\n') {
            if is_heading {
                if line != heading {
                    return Err(other());
                }
                is_heading = false;
            } else {
                let (begin, end) = self.frame(&sweeping.grid, next);
                if next >= runs.end || !line.starts_with(&begin) || !line.ends_with(&end) {
                    return Err(other());
                }
                next += 1;
            }
            whole += line.len() as u64;
            line.clear();
        }
        // The rest is the row at which it was interrupted.
        let is_ours = line.is_empty()
            || if is_heading {
                heading.starts_with(&line)
            } else {
                let (begin, _) = self.frame(&sweeping.grid, next);
                next < runs.end && (begin.starts_with(&line) || line.starts_with(&begin))
            };
        if !is_ours {
            return Err(other());
        }
        file.set_len(whole).map_err(cannot)?;
        if is_heading {
            file.write_all(heading.as_bytes()).map_err(cannot)?;
        }
        Ok((file, next..runs.end))
    }
}

/// Writes a result to its file at once, so that an interruption loses none.
///
/// # Errors
/// One sentence if it cannot be written.
pub(super) fn save(file: &mut File, path: &str, row: &str) -> Result<(), String> {
    let written = file.write_all(row.as_bytes());
    written
        .map_err(|e| format!("{path} cannot be written: {e}; the same command goes on from here"))
}
