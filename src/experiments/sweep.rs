//! Parameter sweeps: one file run at every point of a grid, each with many seeds, and the results.
//!
//! A run is a function of the file, its point and its seed, so the result does not depend on where or in which order runs are computed.

use serde::{Deserialize, Serialize};

use crate::analysis::detection::Absences;
use crate::analysis::measures::MeasureId;
use crate::analysis::measures::{self, Unit, Values};
use crate::base::rng::Seed;
use crate::base::time::{SimTime, Span};
use crate::command::{Command, Moment, Scope, Statement, Sweep, Until, Variation};
use crate::experiments::faults::Faults;
use crate::network::LinkSetting;
use crate::runs::scenario::{SEED, ScenarioFile};
use crate::runs::scheduled_run::{ScenarioAction, ScenarioError, ScheduledRun, Step};
use crate::simulation::recording::{Recording, TimedCommand};

pub(crate) use effects::Effects;
pub(crate) use job::SweepJob;
pub(crate) use results::{Contrast, Gauge, GridPoint};

mod conclusion;
mod effects;
mod job;
mod results;

/// The share of converged runs from which on a setting counts as safe.
pub(crate) const SAFE: f64 = 0.99;
/// The longest that a `run until` of a sweep waits.
pub(crate) const PATIENCE: Span = Span::from_secs(600);

/// The number of rounds that a run continues after its last timed command, so that the command can take effect.
const ROUNDS_AFTER: u64 = 10;
/// The most work between two looks at the log; its entries fit into the log.
const WORK_PER_READING: u64 = 20_000;

/// The most runs of a sweep in a page.
pub(crate) const RUNS_HERE: u64 = 100_000;

/// A file and the grid of its variations.
#[derive(Clone, Debug)]
pub(crate) struct Grid {
    script: ScenarioFile,
    sweep: Sweep,
    seed: Seed,
}

/// The result of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct RunResult {
    /// The number of the run in the grid.
    pub run: u64,
    /// The time at which everyone agreed, if the run ended that way.
    pub agreed_at: Option<SimTime>,
    /// The number of messages sent.
    pub messages: u64,
    /// Their bytes.
    pub bytes: u64,
    /// The coverage at the end, in parts per million.
    pub coverage_ppm: u32,
    /// All its measures, these four included.
    pub values: Values,
}

impl RunResult {
    fn new(run: u64, values: Values) -> Self {
        let count = |measure| values.value(measure).unwrap_or(0);
        Self {
            run,
            agreed_at: values.value(MeasureId::Agreed).map(SimTime::from_micros),
            messages: count(MeasureId::Messages),
            bytes: count(MeasureId::Bytes),
            coverage_ppm: count(MeasureId::Coverage) as u32,
            values,
        }
    }
}

/// A run of a sweep in progress.
#[derive(Debug)]
pub(crate) struct SweptRun {
    number: u64,
    scheduled: ScheduledRun,
    absences: Absences,
    /// The time of the last timed command, and the condition of the last `run` line; `None` once the run has been extended beyond both.
    last: Option<(SimTime, Until)>,
}

impl Grid {
    /// Returns the grid that a file defines.
    ///
    /// # Errors
    /// If it defines none, never lets time pass, or cannot be varied that way.
    pub(crate) fn of(script: &ScenarioFile) -> Result<Self, ScenarioError> {
        let wrong = |line, sentence: &str| ScenarioError {
            line,
            sentence: sentence.to_owned(),
        };
        let Some((line, sweep)) = script.sweep.clone() else {
            let why = "there is no sweep in it; write one before its run, like sweep loss 0%..50% by 10%, seeds 50";
            return Err(wrong(0, why));
        };
        let runs = |step: &Step| matches!(step.action, ScenarioAction::Run(_));
        if !script.steps.iter().any(runs) {
            let why = "the file lets no time pass; end it with run until converged";
            return Err(wrong(line, why));
        }
        let grid = Self {
            seed: script.seed.unwrap_or(SEED),
            script: script.clone(),
            sweep,
        };
        grid.check(0)?;
        Ok(grid)
    }

    /// Returns the sweep of a recording, with one `run` after another at the end.
    pub(crate) fn with_runs(
        recording: Recording,
        sweep: Sweep,
        runs: Vec<Until>,
    ) -> Result<Self, String> {
        if sweep.runs() > RUNS_HERE {
            return Err(format!(
                "these are {} runs, and a page computes at most {RUNS_HERE}; for more, use watercooler sweep in a terminal",
                sweep.runs()
            ));
        }
        if sweep.axes.iter().any(|axis| axis.name == "n") && !can_vary_size(&recording.commands) {
            let why = "n cannot be varied in this room, because no single command made its nodes; start afresh with one like new 50";
            return Err(why.to_owned());
        }
        let mut steps = Vec::new();
        let mut last = Moment::START;
        for given in recording.commands {
            // A command about a single message has no meaning in another run.
            if matches!(given.command, Command::Message { .. }) {
                continue;
            }
            let moment = Moment::end_of(given.moment.at);
            steps.push(Step {
                at: (moment.at > SimTime::ZERO).then_some(moment),
                ..Step::added(ScenarioAction::Do(given.command))
            });
            last = moment;
        }
        let waits = last.at > SimTime::ZERO && !matches!(runs[..], [Until::To(_)]);
        let runs = waits.then_some(Until::To(last)).into_iter().chain(runs);
        steps.extend(runs.map(|until| Step::added(ScenarioAction::Run(until))));
        let script = ScenarioFile {
            seed: Some(recording.seed),
            steps,
            sweep: Some((0, sweep)),
            ..ScenarioFile::default()
        };
        Self::of(&script).map_err(|why| why.sentence)
    }

    /// Checks that the file can be varied to a point.
    ///
    /// # Errors
    /// The line of the sweep, and the problem at that point.
    pub(crate) fn check(&self, point: u64) -> Result<(), ScenarioError> {
        let line = self.script.sweep.as_ref().map_or(0, |(line, _)| *line);
        let wrong = |why| ScenarioError {
            line,
            sentence: format!("{}: {why}", self.called(point)),
        };
        self.script(point).map(drop).map_err(wrong)
    }

    /// Returns the grid as a file that defines it.
    pub(crate) fn file(&self) -> String {
        let heading = [
            Statement::Seed(self.seed),
            Statement::Sweep(self.sweep.clone()),
        ];
        let heading = heading.map(|statement| format!("{statement}\n"));
        heading.concat() + &self.script.lines()
    }

    /// Returns the varied settings and the number of seeds.
    pub(crate) fn sweep(&self) -> &Sweep {
        &self.sweep
    }

    /// Returns the values at a point, in the order of the varied settings.
    pub(crate) fn values(&self, point: u64) -> impl Iterator<Item = &str> {
        self.places(point)
            .map(|(axis, at)| self.sweep.axes[axis].values[at].text.as_str())
    }

    /// Returns what a point changes in the file.
    pub(crate) fn variations(&self, point: u64) -> impl Iterator<Item = &Variation> {
        self.places(point)
            .map(|(axis, at)| &self.sweep.axes[axis].values[at].change)
    }

    /// Returns the index of each setting and of its value at a point; the last setting changes fastest.
    fn places(&self, point: u64) -> impl Iterator<Item = (usize, usize)> {
        let axes = self.sweep.axes.iter().enumerate();
        axes.map(move |(place, axis)| {
            let later = self.sweep.axes[place + 1..].iter();
            let faster: u64 = later.map(|axis| axis.values.len() as u64).product();
            let at = point / faster % axis.values.len() as u64;
            (place, at as usize)
        })
    }

    /// Returns a point in words: `loss 10%, fanout 2`.
    pub(crate) fn called(&self, point: u64) -> String {
        let axes = self.sweep.axes.iter().zip(self.values(point));
        let said: Vec<String> = axes
            .map(|(axis, value)| format!("{} {value}", axis.name))
            .collect();
        said.join(", ")
    }

    /// Returns the point and the seed of a run. All points use the same seeds, which makes them comparable.
    pub(crate) fn run(&self, number: u64) -> (u64, Seed) {
        let seeds = u64::from(self.sweep.seeds);
        (number / seeds, self.seed.nth(number % seeds))
    }

    /// Returns the file as varied at a point.
    ///
    /// # Errors
    /// One sentence if it cannot be varied that way.
    pub(crate) fn script(&self, point: u64) -> Result<ScenarioFile, String> {
        let mut script = self.script.clone();
        script.sweep = None;
        script.change_all(self.variations(point))?;
        script.conflict().map_or(Ok(script), Err)
    }

    /// Starts a run.
    ///
    /// # Errors
    /// If the file cannot be varied that way; see [`check`](Self::check).
    pub(crate) fn begin(&self, number: u64) -> Result<SweptRun, ScenarioError> {
        let (point, seed) = self.run(number);
        self.check(point)?;
        let script = self.script(point).unwrap_or_default().with_seed(seed);
        let mut scheduled = script.begin(None, &[])?;
        scheduled.simulation.measure_only();
        let planned = script.steps.iter().filter_map(|step| step.at);
        let planned = planned.map(|moment| moment.at).max();
        let planned = planned.filter(|at| *at > SimTime::ZERO);
        let mut runs = script.steps.iter().filter_map(|step| match &step.action {
            ScenarioAction::Run(until) => Some(until.clone()),
            ScenarioAction::Do(_) => None,
        });
        Ok(SweptRun {
            number,
            scheduled,
            absences: Absences::default(),
            last: planned.zip(runs.next_back()),
        })
    }

    /// Computes a whole run.
    ///
    /// # Errors
    /// The line that failed, with the point and the seed.
    #[cfg_attr(target_arch = "wasm32", allow(dead_code, reason = "for the terminal"))]
    pub(crate) fn made(&self, number: u64) -> Result<RunResult, ScenarioError> {
        let mut trial = self.begin(number)?;
        loop {
            if let Some(row) = trial
                .advance(WORK_PER_READING)
                .map_err(|why| self.of_run_number(number, why))?
            {
                return Ok(row);
            }
        }
    }

    /// Adds the point and the seed of the run to an error.
    fn of_run_number(&self, number: u64, why: ScenarioError) -> ScenarioError {
        let (point, seed) = self.run(number);
        ScenarioError {
            line: why.line,
            sentence: format!(
                "{}, with {} and seed {}",
                why.sentence,
                self.called(point),
                seed.0
            ),
        }
    }

    /// Returns the faults that remain at the end of every run.
    pub(crate) fn lasting_faults(&self) -> Faults {
        let is_varied = |command: &Command| {
            matches!(
                command,
                Command::Links(LinkSetting::Loss(_), Scope::Everywhere)
            ) && self.sweep.axes.iter().any(|axis| axis.name == "loss")
        };
        let Ok(run) = self.script.begin(None, &[]) else {
            return Faults::default();
        };

        let commands = if run.is_open_ended() {
            // After a wait for a condition, a line may come before or after one with `at`.
            if run.commands_left().any(|(at, _)| at.is_some()) {
                return Faults::default();
            }
            Vec::from_iter(run.commands_left().map(|(_, command)| command))
        } else {
            Vec::from_iter(run.to_come().into_iter().map(|(_, command)| command))
        };
        Faults::lasting(
            self.seed,
            commands.into_iter().filter(|command| !is_varied(command)),
        )
    }

    /// Returns the names of the columns.
    fn heading(&self) -> impl Iterator<Item = &'static str> {
        let axes = self.sweep.axes.iter().map(|axis| axis.name);
        let measures = measures::in_output().map(|measure| measure.name);
        axes.chain(["seed"]).chain(measures)
    }

    /// Formats a result, column by column.
    fn cells(&self, row: &RunResult) -> Vec<String> {
        let (point, seed) = self.run(row.run);
        let mut cells: Vec<String> = self.values(point).map(str::to_owned).collect();
        cells.push(seed.0.to_string());
        let written = row.values.all().map(|(measure, value)| match value {
            None => String::new(),
            Some(value) if measure.unit == Unit::Count => value.to_string(),
            Some(value) => format!("{}.{:06}", value / 1_000_000, value % 1_000_000),
        });
        cells.extend(written);
        cells
    }
}

/// Returns whether a sweep can vary the number of nodes in a room with these commands.
pub(crate) fn can_vary_size(commands: &[TimedCommand]) -> bool {
    let crowds = commands
        .iter()
        .filter(|given| matches!(given.command, Command::NewMany { .. }));
    crowds.count() == 1
}

impl SweptRun {
    /// Advances the run by about `work_max` work, at most [`ENTRIES_MAX`](crate::simulation::journal::ENTRIES_MAX).
    /// Returns its result once it is over.
    ///
    /// # Errors
    /// The first line that cannot be done, and why; an error of the file's script; or a limit of the simulator.
    pub(crate) fn advance(&mut self, work_max: u64) -> Result<Option<RunResult>, ScenarioError> {
        loop {
            let refused = self.scheduled.refused().len();
            let done = self.scheduled.finish_within(PATIENCE, work_max);
            self.absences.read(&self.scheduled.simulation);

            let run = &self.scheduled.simulation;
            let in_answer = run.answer_mistake().map(|finding| &finding.mistake);
            if let Some(error) = run.latest_error().or(in_answer) {
                let error = error.text_with_script_place();
                return Err(ScenarioError {
                    line: 0,
                    sentence: format!("the script has an error: {error}"),
                });
            }

            run.check_no_overflow()
                .map_err(|sentence| ScenarioError { line: 0, sentence })?;

            match done {
                Ok(false) => return Ok(None),
                Ok(true) if self.goes_on_after_last_command() => {}
                Ok(true) => break,
                // The run goes on without the failed command.
                Err(_) if self.scheduled.refused().len() > refused => {}
                Err(why) => return Err(why),
            }
        }
        let run = &self.scheduled.simulation;
        let refused = self.scheduled.refused().len();
        Ok(Some(RunResult::new(
            self.number,
            Values::of(run, &self.absences, Some(refused)),
        )))
    }

    /// Extends a finished run by some rounds after the last timed command, and then by the file's last condition once
    /// more; returns whether it does.
    /// A file that ends at a fixed time is extended only if a command is still to come.
    fn goes_on_after_last_command(&mut self) -> bool {
        let Some((last, until)) = self.last.take() else {
            return false;
        };
        let run = &self.scheduled.simulation;
        let rounds = run.round().as_micros().saturating_mul(ROUNDS_AFTER);
        let end = Moment::end_of(last + Span::from_micros(rounds));
        let is_timed = matches!(until, Until::For(_) | Until::Rounds(_) | Until::To(_));
        if end.at <= run.now() || is_timed && !self.scheduled.has_more() {
            return false;
        }
        let again = if is_timed { Until::To(end) } else { until };
        self.scheduled.extend([Until::To(end), again]);
        true
    }
}

#[cfg(test)]
mod tests;
