//! The experiments of the lab: their list, and their results over many runs.

use serde_json::{Map, Number, Value, json};

use super::output::VERSION;
use super::parallel;
use super::rows::{Cell, Format};
use crate::base::stats::Estimate;
use crate::experiments::lab::catalog::EXPERIMENTS;
use crate::experiments::lab::{Experiment, PARAMETERS, Parameters, Trials, measure_called};

/// The number of runs of an experiment, unless the user chooses another.
pub(super) const RUNS_USUAL: u64 = 200;
/// The maximum number of runs of an experiment.
const RUNS_MAX: u64 = 1_000_000;

/// Reads the number of runs.
///
/// # Errors
/// One sentence if it is no number or out of bounds.
pub(super) fn runs(text: &str) -> Result<u64, String> {
    let number = text.parse().ok();
    let runs = number.filter(|runs| (1..=RUNS_MAX).contains(runs));
    runs.ok_or_else(|| format!("runs is a whole number from 1 to {RUNS_MAX}, not {text}"))
}

/// Returns the experiments with their parameters, as text.
pub(super) fn list() -> String {
    let mut text = String::new();
    for experiment in EXPERIMENTS {
        text += &format!("{:<26}{}\n", experiment.name, experiment.is);
        let settings = Parameters::of(experiment);
        let defaults: Vec<String> = settings
            .iter()
            .map(|(name, value)| format!("--{name} {value}"))
            .collect();
        text += &format!("{:<26}{}\n", "", defaults.join(" "));
    }
    text += "\nParameters:\n";
    for parameter in PARAMETERS {
        text += &format!("  --{:<14}{}\n", parameter.name, parameter.is);
    }
    text + &format!(
        "  --runs          number of runs, each with its own seed; default {RUNS_USUAL}\n"
    )
}

impl Trials {
    /// Repeats an experiment on all cores. The result does not depend on the distribution of the work.
    ///
    /// # Errors
    /// One sentence if the settings do not fit together, or need more messages than the simulator can hold.
    pub(super) fn computed(
        experiment: &'static Experiment,
        settings: Parameters,
        runs: u64,
    ) -> Result<Self, String> {
        let start = Self::new(experiment, settings.clone());
        let one = |nth| start.begin(nth)?.finish();
        let mut series = Self::new(experiment, settings);
        parallel::in_order(
            0..runs,
            || &one,
            |outcome| {
                series.add(&outcome?);
                Ok(true)
            },
        )?;
        Ok(series)
    }

    /// Returns the results as a line of JSON. The seed is text, because many programs round large numbers.
    pub(super) fn json(&self) -> String {
        let of = |name: &str, value: &str| match value.parse::<Number>() {
            Ok(number) if name != "seed" => Value::Number(number),
            _ => Value::from(value),
        };
        let settings = self.settings.iter();
        let parameters: Map<String, Value> = settings
            .map(|(name, value)| (name.to_owned(), of(name, value)))
            .collect();
        let metric = |found: &Estimate| json!({ "mean": found.mean, "sd": found.deviation() });
        let metrics: Map<String, Value> = self
            .measured()
            .map(|(name, found)| (name.to_owned(), metric(found)))
            .collect();
        let all = json!({
            "experiment": self.experiment.name,
            "parameters": parameters,
            "runs": self.runs,
            "metrics": metrics,
            "violations": self.violations,
            "version": VERSION,
        });
        format!("{all}\n")
    }

    /// Returns the results as CSV with the parameters and the version, a row for each measure.
    pub(super) fn csv(&self) -> String {
        let parameters = self.settings.iter().map(|(name, _)| name);
        let measured = ["metric", "mean", "sd", "runs", "violations", "version"];
        let columns: Vec<&str> = ["experiment"]
            .into_iter()
            .chain(parameters)
            .chain(measured)
            .collect();
        let text = |text: &str| Cell::Text(text.to_owned());
        let mut sheet = Format::Csv.heading(&columns);
        for (name, found) in self.measured() {
            let mut cells = vec![text(self.experiment.name)];
            cells.extend(self.settings.iter().map(|(_, value)| text(value)));
            cells.extend([
                text(name),
                Cell::Number(found.mean.to_string()),
                Cell::Number(found.deviation().to_string()),
                Cell::whole(self.runs),
                Cell::whole(self.violations),
                text(VERSION),
            ]);
            sheet += &Format::Csv.row(&columns, &cells);
        }
        sheet
    }

    /// Returns the results as a table with explanations.
    pub(super) fn words(&self) -> String {
        let mut text = format!(
            "{}: {}\n{}, {} runs\n\n",
            self.experiment.name,
            self.experiment.is,
            self.settings_text(),
            self.runs
        );
        for (name, found) in self.measured() {
            let is = measure_called(name).is;
            text += &format!(
                "{name:<18}{:>10.4} +- {:<8.4}{is}\n",
                found.mean,
                found.error()
            );
        }
        text + &match self.violations {
            0 => "all invariants held in every run\n".to_owned(),
            n => format!("{n} violations of invariants\n"),
        }
    }
}
