//! Many trials of an experiment with the same settings, and their results so far.

use super::{Experiment, LabRun, Outcome, Parameters};
use crate::base::stats::Estimate;

/// A series of trials, each with a seed of its own.
#[derive(Debug)]
pub(crate) struct Trials {
    pub(crate) experiment: &'static Experiment,
    pub(crate) settings: Parameters,
    /// The number of trials done.
    pub(crate) runs: u64,
    /// The sum of their [violations](Outcome::violations).
    pub(crate) violations: u64,
    estimates: Vec<Estimate>,
}

impl Trials {
    pub(crate) fn new(experiment: &'static Experiment, settings: Parameters) -> Self {
        Self {
            experiment,
            settings,
            runs: 0,
            violations: 0,
            estimates: vec![Estimate::default(); experiment.measures.len()],
        }
    }

    /// Starts the `nth` trial.
    pub(crate) fn begin(&self, nth: u64) -> Result<LabRun, String> {
        LabRun::begin(self.experiment, &self.settings, self.settings.seed_of(nth))
    }

    /// Adds the outcome of the next trial. The order decides the last bits of the estimates.
    pub(crate) fn add(&mut self, outcome: &Outcome) {
        for (estimate, value) in self.estimates.iter_mut().zip(&outcome.measures) {
            estimate.add(*value);
        }
        self.runs += 1;
        self.violations += outcome.violations;
    }

    /// Returns the name and the estimate of each measure.
    pub(crate) fn measured(&self) -> impl Iterator<Item = (&'static str, &Estimate)> {
        let measures = self.experiment.measures.iter().copied();
        measures.zip(&self.estimates)
    }

    /// Returns the settings in words: `n 1000, k 2`.
    pub(crate) fn settings_text(&self) -> String {
        let settings = self.settings.iter();
        let words: Vec<_> = settings
            .map(|(name, value)| format!("{name} {value}"))
            .collect();
        words.join(", ")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_violations_of_all_trials_add_up() {
        let experiment = &crate::experiments::lab::catalog::EXPERIMENTS[0];
        let mut trials = Trials::new(experiment, Parameters::of(experiment));
        for violations in [2, 1, 0] {
            trials.add(&Outcome {
                measures: Vec::new(),
                violations,
            });
        }
        assert_eq!((trials.runs, trials.violations), (3, 3));
    }
}
