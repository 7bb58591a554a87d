//! The program `lab`: experiments and sweeps with the options and the output of the first release.

use std::process::ExitCode;

use serde_json::{Number, Value};

use super::experiments::{RUNS_USUAL, list, runs};
use super::input;
use super::output::{finish, print};
use super::sweep::{Shard, SweepTask};
use crate::base::csv;
use crate::experiments::lab::{Parameters, Trials, experiment};
use crate::experiments::sweep::Grid;

const PROGRAM: &str = "lab";

const USAGE: &str = "usage: lab EXPERIMENT [--NAME VALUE]... [--runs R] [--json | --csv], lab sweep FILE [--shard I/N] \
    [--json | --csv], or lab list";

/// The output format.
#[derive(Clone, Copy, PartialEq)]
enum Form {
    Words,
    Json,
    Csv,
}

/// Runs the program.
pub(super) fn main(arguments: &[String]) -> ExitCode {
    let done = match arguments.split_first() {
        Some((verb, rest)) if verb == "sweep" => sweep(rest),
        _ => answer(arguments).map(|text| {
            print(&text);
        }),
    };
    finish(PROGRAM, done.map(|()| true))
}

/// Makes the runs of a file's sweep, or one shard of them, and prints one row per run, in order.
fn sweep(arguments: &[String]) -> Result<(), String> {
    let mut file = None;
    let mut shard = Shard::WHOLE;
    let mut form = Form::Csv;
    let mut arguments = arguments.iter();
    while let Some(argument) = arguments.next() {
        let (name, inline) = match argument.split_once('=') {
            Some((name, value)) if name.starts_with("--") => (name, Some(value)),
            _ => (argument.as_str(), None),
        };
        match name {
            "--csv" => form = Form::Csv,
            "--json" => form = Form::Json,
            "--shard" => {
                let value = inline.or_else(|| arguments.next().map(String::as_str));
                let value = value.unwrap_or_default();
                shard = value.parse().map_err(|_| {
                    format!("--shard takes a value like 2/8, the second of eight, not {value}")
                })?;
            }
            _ if name.starts_with('-') => return Err(format!("{name} is no option; {USAGE}")),
            _ if file.is_none() => file = Some(argument),
            _ => return Err(format!("{argument} is one file too many; {USAGE}")),
        }
    }
    let file = file.ok_or_else(|| format!("a sweep needs a file; {USAGE}"))?;
    let sweeping = SweepTask::of(PROGRAM, input::read(file)?)?;
    let heading: Vec<String> = sweeping.grid.heading().map(str::to_owned).collect();
    if print(&line(&heading, form)) {
        let print_row = |grid: &Grid, row: &_| Ok(print(&line(&grid.cells(row), form)));
        sweeping.run(sweeping.runs_of(shard), print_row)?;
    }
    Ok(())
}

/// Formats a row as CSV, or as a JSON array with numbers, strings and null for an empty cell.
fn line(cells: &[String], form: Form) -> String {
    if form != Form::Json {
        return csv::row(cells);
    }
    let value = |cell: &String| match cell.parse::<Number>() {
        Ok(number) => Value::Number(number),
        Err(_) if cell.is_empty() => Value::Null,
        Err(_) => Value::from(cell.as_str()),
    };
    format!("{}\n", Value::Array(cells.iter().map(value).collect()))
}

fn answer(arguments: &[String]) -> Result<String, String> {
    let Some((name, rest)) = arguments.split_first() else {
        return Err(USAGE.to_owned());
    };
    if ["-h", "--help", "help"].contains(&&**name) {
        return Ok(format!("{USAGE}\n"));
    }
    if name == "list" {
        return Ok(list());
    }
    let experiment = experiment(name)
        .ok_or_else(|| format!("there is no experiment {name}; lab list shows them all"))?;
    let mut settings = Parameters::of(experiment);
    let mut repeats = RUNS_USUAL;
    let mut form = Form::Words;
    let mut rest = rest.iter();
    while let Some(argument) = rest.next() {
        let Some(option) = argument.strip_prefix("--") else {
            return Err(format!("{argument} is no option; {USAGE}"));
        };
        let (name, inline) = match option.split_once('=') {
            Some((name, value)) => (name, Some(value)),
            None => (option, None),
        };
        match name {
            "json" => form = Form::Json,
            "csv" => form = Form::Csv,
            _ => {
                let value = inline.or_else(|| rest.next().map(String::as_str));
                let value = value.ok_or_else(|| format!("--{name} needs a value"))?;
                match name {
                    "runs" => repeats = runs(value)?,
                    _ => settings.set(name, value)?,
                }
            }
        }
    }
    let found = Trials::computed(experiment, settings, repeats)?;
    Ok(match form {
        Form::Words => found.words(),
        Form::Json => format!("{}\n", found.json()),
        Form::Csv => found.csv(),
    })
}
