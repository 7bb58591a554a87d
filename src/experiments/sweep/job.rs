//! A sweep in progress, as a job whose pieces are runs.

use super::{Contrast, Effects, Gauge, Grid, GridPoint, RunResult, SAFE, SweptRun};
use crate::analysis::measures::MeasureId;
use crate::base::time_slice::WORK_PER_LOOK;
use crate::base::{csv, sort};
use crate::command::between;
use crate::experiments::faults::Faults;
use crate::runs::job::JobSpec;
use crate::runs::scenario::ScenarioFile;
use crate::runs::scheduled_run::ScenarioError;

/// A sweep in progress and its results so far.
#[derive(Debug)]
pub(crate) struct SweepJob {
    /// The grid.
    pub grid: Grid,
    /// The reason why it cannot go on, one sentence without a full stop.
    pub trouble: Option<String>,
    points: Vec<GridPoint>,
    effects: Effects,
    rows: Vec<RunResult>,
    /// The lasting faults of the room, once all runs are done and no setting is reliable.
    pub(crate) faults: Faults,
}

/// One run of every point after another, so that all points fill up together.
impl JobSpec for SweepJob {
    const KIND: &'static str = "sweep";
    type Piece = Result<SweptRun, ScenarioError>;
    /// The result of a run, or the reason why it failed.
    type Outcome = Result<RunResult, String>;

    fn order(&self) -> String {
        self.grid.file()
    }

    fn ordered(order: &str) -> Result<Self, String> {
        let grid = ScenarioFile::parse(order).and_then(|script| Grid::of(&script));
        grid.map(Self::of).map_err(|why| why.to_string())
    }

    fn needs(&self, number: u64) -> bool {
        number < self.grid.sweep.runs() && self.trouble.is_none()
    }

    fn begin(&self, number: u64) -> Self::Piece {
        let points = self.points.len() as u64;
        let seeds = u64::from(self.grid.sweep.seeds);
        self.grid.begin(number % points * seeds + number / points)
    }

    fn go_on(&self, run: &mut Self::Piece) -> Option<Self::Outcome> {
        let done = match run {
            Ok(run) => {
                let number = run.number;
                let done = run.advance(WORK_PER_LOOK);
                done.map_err(|why| self.grid.of_run_number(number, why))
            }
            Err(why) => Err(why.clone()),
        };
        // The line number is dropped: a worker reads the file in another form.
        done.map_err(|why| why.sentence).transpose()
    }

    fn take(&mut self, outcome: Self::Outcome) {
        match outcome {
            Ok(row) => {
                let (point, _) = self.grid.run(row.run);
                self.points[point as usize].add(&row);
                self.effects.add(&self.grid, &row);
                self.rows.push(row);

                let (done, all) = self.progress();
                if done == all && self.points.iter().all(|point| point.share().0 < SAFE) {
                    self.faults = self.grid.lasting_faults();
                }
            }
            Err(why) => self.trouble = Some(why),
        }
    }
}

impl SweepJob {
    /// Starts a sweep.
    #[must_use]
    pub(crate) fn of(grid: Grid) -> Self {
        let points = grid.sweep.points() as usize;
        Self {
            effects: Effects::of(&grid),
            grid,
            trouble: None,
            points: vec![GridPoint::default(); points],
            rows: Vec::new(),
            faults: Faults::default(),
        }
    }

    /// Returns the results of each point so far.
    pub(crate) fn points(&self) -> &[GridPoint] {
        &self.points
    }

    /// Returns the number of runs done, and the number of all.
    pub(crate) fn progress(&self) -> (u64, u64) {
        (self.rows.len() as u64, self.grid.sweep.runs())
    }

    /// Says that convergence does not separate the settings, if that is so, as a sentence without a full stop; only once all runs are done.
    pub(crate) fn why_no_contrast(&self) -> Option<String> {
        let mut contrast = Contrast::default();
        for point in &self.points {
            contrast.add(point.agreed(), point.runs);
        }
        let is_done = self.progress().0 == self.grid.sweep.runs();
        contrast.why_none(&self.grid.sweep).filter(|_| is_done)
    }

    /// Names each varied setting that had no effect, in a sentence without a full stop; only once all runs are done.
    pub(crate) fn without_effect(&self) -> Vec<String> {
        let (done, all) = self.progress();
        if done < all {
            return Vec::new();
        }
        self.effects.notes(&self.grid)
    }

    /// Returns the quantities that have a value at some point.
    pub(crate) fn gauges(&self) -> Vec<Gauge> {
        // Runs with a refused command are not counted. The page puts the later measures first, where they suit the room.
        let measures =
            (0..MeasureId::LastChange as usize).filter(|at| *at != MeasureId::Refused as usize);
        let has_value = |gauge: &Gauge| {
            let mut points = self.points.iter();
            points.any(|point| gauge.of(point).is_some())
        };
        let measures = measures.map(Gauge::Measure).filter(has_value);
        [Gauge::Share].into_iter().chain(measures).collect()
    }

    /// Returns the number of runs with a failed command.
    pub(crate) fn refused(&self) -> u64 {
        self.points.iter().map(|point| point.refused).sum()
    }

    /// Returns the two neighbouring values between which runs become safe or stop being safe: the first such pair, if a
    /// single setting is varied and all runs are done.
    pub(crate) fn limit(&self) -> Option<(&str, &str)> {
        let [axis] = &self.grid.sweep.axes[..] else {
            return None;
        };
        let is_safe = |point: &GridPoint| point.share().0 >= SAFE;
        let pairs = self.points.windows(2).zip(axis.values.windows(2));
        let mut differ = pairs.filter(|(points, _)| is_safe(&points[0]) != is_safe(&points[1]));
        let (_, values) = differ
            .next()
            .filter(|_| self.progress().0 == self.grid.sweep.runs())?;
        Some((&values[0].text, &values[1].text))
    }

    /// Returns a narrower sweep around the limit, in the syntax of `sweep`. Returns `None` if no value lies between, or
    /// if the confidence intervals on both sides overlap.
    pub(crate) fn closer(&self) -> Option<String> {
        let (one, other) = self.limit()?;
        let axis = self.grid.sweep.axes.first()?;
        let at = axis.values.iter().position(|value| value.text == one)?;
        let ranges = [at, at + 1].map(|at| self.points[at].share().1);
        let is_separated = ranges[0][1] < ranges[1][0] || ranges[1][1] < ranges[0][0];
        let range = between(one, other).filter(|_| is_separated)?;
        Some(format!(
            "{} {range}, seeds {}",
            axis.name, self.grid.sweep.seeds
        ))
    }

    /// Returns the finished runs as comma-separated values, one row each.
    pub(crate) fn table(&self) -> String {
        let mut rows = self.rows.clone();
        sort::sort_by_key(&mut rows, |row| row.run);
        let heading: Vec<&str> = self.grid.heading().collect();
        csv::table(&heading, rows.iter().map(|row| self.grid.cells(row)))
    }

    /// Returns a run of a point as a file: the first that did not converge, or else the first.
    pub(crate) fn one_of(&self, point: u64) -> String {
        let of_variant = || {
            self.rows
                .iter()
                .filter(|row| self.grid.run(row.run).0 == point)
        };
        let has_failed = |row: &&RunResult| row.values.value(MeasureId::Agreed).is_none();
        let row = of_variant().find(has_failed).or(of_variant().next());
        let first = point * u64::from(self.grid.sweep.seeds);
        let (_, seed) = self.grid.run(row.map_or(first, |row| row.run));
        let script = self.grid.script(point).unwrap_or_default().with_seed(seed);
        format!(
            "# One run of a sweep\n#\n# With {}.\n\nseed {}\n{}",
            self.grid.called(point),
            seed.0,
            script.lines()
        )
    }
}
