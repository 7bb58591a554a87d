//! Sweeps on all cores: a row for each run, in order.

use std::ops::Range;
use std::str::FromStr;

use super::input::File;
use super::output::{print_notes, say};
use super::parallel;
use super::run::late_topology_note;
use crate::analysis::measures::MeasureId;
use crate::experiments::sweep::{Contrast, Effects, Grid, RunResult};
use crate::runs::loader::Content;
use crate::runs::scheduled_run::ScenarioError;

/// One of several equal parts of a sweep.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Shard {
    /// Its number, from 1.
    part: u64,
    /// The number of parts.
    parts: u64,
}

impl Shard {
    /// Returns its numbers among so many runs.
    pub(super) fn of(self, runs: u64) -> Range<u64> {
        let bound = |nth: u64| (u128::from(runs) * u128::from(nth) / u128::from(self.parts)) as u64;
        bound(self.part - 1)..bound(self.part)
    }
}

impl FromStr for Shard {
    type Err = String;

    /// Reads `2/8`.
    fn from_str(text: &str) -> Result<Self, String> {
        let parts = text.split_once('/');
        let parts = parts.and_then(|(part, parts)| {
            let part = part.parse().ok()?;
            let parts = parts.parse().ok()?;
            Some(Self { part, parts })
        });
        let is_valid = |shard: &Self| (1..=shard.parts).contains(&shard.part);
        parts
            .filter(is_valid)
            .ok_or_else(|| "write it like 2/8, the second of eight".to_owned())
    }
}

/// A sweep to run.
pub(super) struct SweepTask {
    file: File,
    /// Its runs.
    pub(super) grid: Grid,
}

impl SweepTask {
    /// Returns the sweep of a scenario file.
    ///
    /// # Errors
    /// One sentence if the file has none, or one that does not fit it.
    pub(super) fn of(file: File) -> Result<Self, String> {
        let (grid, notes) = grid(&file)?;
        print_notes(&file.name, &notes);

        // Reports a bad point before hours of work, not after.
        let mut points = 0..grid.sweep().points();
        let checked = points.try_for_each(|point| grid.check(point));
        checked.map_err(|why| format!("{}: {why}", file.name))?;
        Ok(Self { file, grid })
    }

    /// Returns the runs of a shard. They are contiguous, so that the outputs of all shards can be concatenated.
    pub(super) fn runs_of(&self, shard: Shard) -> Range<u64> {
        shard.of(self.grid.sweep().runs())
    }

    /// Computes runs on all cores and passes on their results in order, each as soon as it is finished. Ends early if `take` returns false.
    ///
    /// # Errors
    /// The first failure of a run or of `take`.
    pub(super) fn compute(
        &self,
        runs: impl Iterator<Item = u64> + Send,
        mut take: impl FnMut(&RunResult) -> Result<bool, String>,
    ) -> Result<(), String> {
        let file = &self.file;
        let worker = || {
            let grid = grid(file).map(|(grid, _)| grid);
            move |run| {
                let made = grid.as_ref().map_err(String::clone)?.made(run);
                made.map_err(|why| format!("{}: {why}", file.name))
            }
        };
        parallel::in_order(runs, worker, |row| take(&row?))
    }

    /// [Computes](Self::compute) runs, and prints notes on the results as a whole if these are all runs of the sweep. Returns whether no
    /// command was refused.
    ///
    /// # Errors
    /// The first failure of a run or of `take`.
    pub(super) fn run(
        &self,
        runs: impl Iterator<Item = u64> + Send,
        mut take: impl FnMut(&Grid, &RunResult) -> Result<bool, String>,
    ) -> Result<bool, String> {
        let mut count = 0_u64;
        let mut account = Totals::default();
        let mut effects = Effects::of(&self.grid);
        let mut is_read = true;
        self.compute(runs, |row| {
            count += 1;
            account.add(&self.grid, row);
            effects.add(&self.grid, row);
            is_read = take(&self.grid, row)?;
            Ok(is_read)
        })?;
        account.end_point();
        if account.refused > 0 {
            say(&format!(
                "a command was refused in {} of {count} runs, so their results may mislead; the column refused counts these commands",
                account.refused
            ));
        }
        let notes = effects.notes(&self.grid);
        // If nothing had any effect, more seeds or other measures do not help.
        let why = account.contrast.why_none(self.grid.sweep());
        let why = why.filter(|_| notes.len() < self.grid.sweep().axes.len());
        if is_read && count == self.grid.sweep().runs() {
            let faults = account
                .contrast
                .has_only_failures()
                .then(|| self.grid.lasting_faults());
            let fault = faults.filter(|faults| !faults.is_empty()).map(|faults| {
                format!(
                    "at the end of each run {}; try the file without {}",
                    faults.state(),
                    faults.names()
                )
            });
            for note in why.into_iter().chain(fault).chain(notes) {
                say(&note);
            }
        }
        Ok(account.refused == 0)
    }
}

/// Parses the sweep of a scenario file. Returns it with the notes on the file.
fn grid(file: &File) -> Result<(Grid, Vec<String>), String> {
    let name = &file.name;
    let of_file = |why: ScenarioError| format!("{name}: {why}");
    match file.content()? {
        Content::Script(reading, mut notes) => {
            let script = reading.finish().map_err(of_file)?;
            let grid = Grid::of(&script).map_err(of_file)?;

            notes.extend(script.notes);
            notes.extend(late_topology_note(&grid.script(0)?));
            Ok((grid, notes))
        }
        Content::Recording(..) => Err(format!(
            "{name} is a recording; a sweep is a line of a scenario"
        )),
    }
}

/// Totals over the rows of a sweep.
#[derive(Default)]
struct Totals {
    contrast: Contrast,
    /// The number of runs in which a command was refused.
    refused: u64,
    /// The current point, the number of its runs that reached agreement, and the number of its runs.
    point: (u64, u64, u64),
}

impl Totals {
    fn add(&mut self, grid: &Grid, row: &RunResult) {
        let (point, _) = grid.run(row.run);
        if point != self.point.0 {
            self.end_point();
            self.point.0 = point;
        }
        if row.values.value(MeasureId::Refused) > Some(0) {
            self.refused += 1;
            return;
        }
        self.point.1 += u64::from(row.values.value(MeasureId::Agreed).is_some());
        self.point.2 += 1;
    }

    fn end_point(&mut self) {
        let (point, agreed, runs) = self.point;
        self.contrast.add(agreed, runs);
        self.point = (point, 0, 0);
    }
}
