//! The comparison of published results with the lab's own: one table at a time, filled trial by trial.

use crate::base::stats::Estimate;
use crate::base::time_slice::WORK_PER_LOOK;
use crate::experiments::lab::LabRun;
use crate::experiments::lab::published::{Cell, Row, TABLES, Table};
use crate::experiments::lab::{Outcome, Parameters, Trials, experiment};
use crate::runs::job::JobSpec;

/// The number of trials per row.
pub(crate) const RUNS: u64 = 200;

/// A published table and our results for it.
#[derive(Debug)]
pub(crate) struct Papers {
    /// Its index in [`TABLES`].
    pub table: usize,
    rows: Vec<Trials>,
}

impl Papers {
    /// Starts the table with this index in [`TABLES`].
    #[must_use]
    pub(crate) fn of(table: usize) -> Self {
        let table = table.min(TABLES.len() - 1);
        let found = |row: &Row| {
            let experiment = experiment(TABLES[table].experiment);
            let experiment = experiment.expect("BUG: a table names an unknown experiment");
            let mut settings = Parameters::of(experiment);
            for (name, value) in row.set {
                let set = settings.set(name, value);
                set.expect("BUG: a table has an invalid parameter");
            }
            Trials::new(experiment, settings)
        };
        Self {
            table,
            rows: TABLES[table].rows.iter().map(found).collect(),
        }
    }

    /// Returns the published table.
    pub(crate) fn published(&self) -> &'static Table {
        &TABLES[self.table]
    }

    /// Returns the number of trials done, and the number of all.
    pub(crate) fn progress(&self) -> (u64, u64) {
        let done = self.rows.iter().map(|row| row.runs).sum();
        (done, RUNS * self.rows.len() as u64)
    }

    /// Returns the number of violated identities; anything but 0 is a bug in Watercooler.
    pub(crate) fn violations(&self) -> u64 {
        self.rows.iter().map(|row| row.violations).sum()
    }

    /// Returns our result for a cell of a row.
    pub(crate) fn found(&self, row: usize, cell: &Cell) -> Estimate {
        let mut measured = self.rows.get(row).into_iter().flat_map(Trials::measured);
        let found = measured.find(|(name, _)| *name == cell.measure);
        found.map(|(_, estimate)| *estimate).unwrap_or_default()
    }

    /// Returns the first trial of a row as a file in the command language; empty if there is no such row.
    pub(crate) fn script(&self, row: usize) -> String {
        let table = self.published();
        let Some(row) = self.rows.get(row) else {
            return String::new();
        };
        let lines = row.settings.lines(row.experiment).join("\n");
        format!(
            "# {}, one run\n#\n# {}\n# Set: {}.\n\nseed {}\n{lines}\n",
            table.title,
            table.is,
            row.settings_text(),
            row.settings.seed_of(0).0
        )
    }
}

/// One trial of every row after another, so that all rows fill up together.
impl JobSpec for Papers {
    const KIND: &'static str = "papers";
    type Piece = LabRun;
    /// The measured values, as the bits of each number because JSON would round it, and the number of violations.
    type Outcome = (Vec<u64>, u64);

    fn order(&self) -> String {
        self.table.to_string()
    }

    fn ordered(order: &str) -> Result<Self, String> {
        let table = order.parse().ok().filter(|table| *table < TABLES.len());
        table
            .map(Self::of)
            .ok_or_else(|| format!("there is no table {order}"))
    }

    fn needs(&self, number: u64) -> bool {
        number < self.progress().1
    }

    fn begin(&self, number: u64) -> LabRun {
        let rows = self.rows.len() as u64;
        let trial = self.rows[(number % rows) as usize].begin(number / rows);
        trial.expect("BUG: a table has settings that cannot be run")
    }

    fn go_on(&self, trial: &mut LabRun) -> Option<Self::Outcome> {
        let outcome = trial.advance(WORK_PER_LOOK)?;
        let measures = outcome.measures.into_iter().map(f64::to_bits);
        Some((measures.collect(), outcome.violations))
    }

    fn take(&mut self, (measures, violations): Self::Outcome) {
        // The first of the rows with the fewest trials.
        let Some(row) = self.rows.iter_mut().min_by_key(|row| row.runs) else {
            return;
        };
        let measures = measures.into_iter().map(f64::from_bits).collect();
        row.add(&Outcome {
            measures,
            violations,
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::runs::job::{AnyJob, Job};
    use crate::runs::scenario::ScenarioFile;
    use crate::test_support::sessions::slice;

    #[test]
    fn rows_fill_in_together_and_can_be_stopped_at_any_point() {
        let place = TABLES
            .iter()
            .position(|table| table.experiment == "infect-and-die");
        let mut papers = Job::of(Papers::of(place.expect("the table exists")));
        while papers.done() < 5 {
            slice(&mut papers);
        }
        let found = &papers.work;
        let rows = found.published().rows;
        let runs: Vec<u64> = rows
            .iter()
            .enumerate()
            .map(|(at, row)| found.found(at, &row.cells[0]).count)
            .collect();
        assert_eq!(runs, [3, 2]);
        assert_eq!((found.progress(), found.violations()), ((5, 2 * RUNS), 0));
        papers.is_running = false;
        papers.go_on(&|| false);
        assert_eq!(papers.done(), 5, "it went on");
    }

    #[test]
    fn one_run_of_every_row_can_be_opened() {
        for table in 0..TABLES.len() {
            let papers = Papers::of(table);
            for row in 0..papers.published().rows.len() {
                let text = papers.script(row);
                let script = ScenarioFile::parse(&text).expect(&text);
                assert!(script.title.ends_with(", one run"), "{}", script.title);
                assert!(script.seed.is_some() && script.notes.is_empty(), "{text}");
            }
        }
        assert_eq!(Papers::of(99).script(99), "");
    }
}
