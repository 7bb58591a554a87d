//! Finds the varied settings that have no effect: with each of their values, every run has the same results.

use super::{Grid, RunResult};
use crate::base::rng::mix;
use crate::base::text::joined;
use crate::base::time::SimTime;
use crate::command::{Axis, Command, Setting, Variation};
use crate::runs::scheduled_run::{ScenarioAction, Step};

const REPLACED_BY_SCRIPT: &str = "your script spreads the news in every run, whatever the value of protocol; \
    for the results of those protocols, sweep them without the script";

/// What the runs so far show about each setting of a grid.
#[derive(Clone, Debug)]
pub(crate) struct Effects {
    /// For each value of each setting, a sum of hashes of its runs: their other settings, their seeds and their results.
    sums: Vec<Vec<u64>>,
}

impl Effects {
    pub(crate) fn of(grid: &Grid) -> Self {
        let axes = grid.sweep().axes.iter();
        let sums = axes.map(|axis| vec![0; axis.values.len()]).collect();
        Self { sums }
    }

    /// Adds a result. The order of the results does not matter.
    pub(crate) fn add(&mut self, grid: &Grid, row: &RunResult) {
        let (point, seed) = grid.run(row.run);
        let results = row.values.all().map(|(_, value)| value.unwrap_or(u64::MAX));
        let results = results.fold(mix(seed.0), |hash, value| mix(hash ^ value));

        for (axis, at) in grid.places(point) {
            let others = grid.places(point).filter(|(other, _)| *other != axis);
            let hash = others.fold(results, |hash, (_, at)| mix(hash ^ at as u64));
            self.sums[axis][at] = self.sums[axis][at].wrapping_add(hash);
        }
    }

    /// Returns a sentence without a full stop for each setting whose values have all had the same runs with the same results, and
    /// for protocols that a script replaces.
    pub(crate) fn notes(&self, grid: &Grid) -> Vec<String> {
        let is_idle =
            |sums: &[u64]| sums.len() > 1 && sums.iter().all(|sum| *sum != 0 && *sum == sums[0]);
        let axes = grid.sweep().axes.iter().zip(&self.sums);
        let noted = axes.filter(|(axis, sums)| is_idle(sums) || is_replaced_by_script(grid, axis));
        let notes = noted.map(|(axis, _)| {
            if is_replaced_by_script(grid, axis) {
                return REPLACED_BY_SCRIPT.to_owned();
            }

            let same = format!(
                "every value of {} gave the same results, run for run",
                axis.name
            );
            match ignoring(grid, axis)[..] {
                [] => format!(
                    "{same}, so it has no effect here; try other values, or vary something else"
                ),
                [protocol] => format!("{same}: {protocol} ignores it; vary something else"),
                ref all => format!(
                    "{same}: {} ignore it; vary something else",
                    joined(all, "and")
                ),
            }
        });
        notes.collect()
    }
}

/// Returns whether an axis varies the protocol, which comes first in each run, and a script follows before any time passes.
fn is_replaced_by_script(grid: &Grid, axis: &Axis) -> bool {
    let is_script = |step: &Step| matches!(step.action, ScenarioAction::Do(Command::Script { .. }));
    let steps = grid.script.steps.iter();
    let mut at_start = steps
        .take_while(|step| matches!(step.action, ScenarioAction::Do(_)))
        .filter(|step| step.at.is_none_or(|moment| moment.at == SimTime::ZERO));

    matches!(
        axis.values[0].change,
        Variation::Command(Command::Protocol(_))
    ) && at_start.any(is_script)
}

/// Returns the names of the protocols in a grid if they all ignore the setting of an axis; otherwise none.
fn ignoring(grid: &Grid, axis: &Axis) -> Vec<&'static str> {
    let Variation::Command(Command::Set(Setting::Number(setting, _))) = axis.values[0].change
    else {
        return Vec::new();
    };

    let first = grid.script(0).unwrap_or_default();
    let is_protocol = |step: &Step| matches!(step.action, ScenarioAction::Do(Command::Protocol(_)));
    // Of protocols that are chosen in a row, only the last one runs.
    let rows = first
        .steps
        .chunk_by(|a, b| is_protocol(a) && is_protocol(b) && a.at == b.at);
    let of_file = rows.filter_map(|row| match &row.last()?.action {
        ScenarioAction::Do(command) => Some(command),
        ScenarioAction::Run(_) => None,
    });
    let values = grid.sweep().axes.iter().flat_map(|axis| &axis.values);
    let varied = values.filter_map(|value| match &value.change {
        Variation::Command(command) => Some(command),
        Variation::Nodes(_) | Variation::Protocol(..) => None,
    });

    let mut names = Vec::new();
    for command in of_file.chain(varied) {
        match command {
            Command::Protocol(config) if !config.ignores(setting) => return Vec::new(),
            Command::Protocol(config) if !names.contains(&config.about().name) => {
                names.push(config.about().name);
            }
            _ => {}
        }
    }
    names
}
