//! The subcommands of `watercooler`.

use std::path::Path;
use std::process::ExitCode;

use clap::FromArgMatches as _;
use clap::error::ErrorKind;

use super::arguments::{
    Arguments, GraphArguments, LabArguments, LinkArguments, RunArguments, SourceArguments,
    SweepArguments, Task, sentence,
};
use super::check::check;
use super::experiments::{RUNS_USUAL, list, runs};
use super::find_bug::{expectation, find_bug, judge};
use super::grade;
use super::graph::GraphFigures;
use super::help::{IN_A_ROOM, command, explain};
use super::input::{self, Source};
use super::output::{PROGRAM, finish, print, print_by, say};
use super::progress::Progress;
use super::rows::Format;
use super::run::{FinishedRun, Request, run, run_to_mistake};
use super::serve::serve;
use super::sweep::SweepTask;
use super::sweep_file::Results;
use super::sweep_table::SweepTable;
use super::{figures, prompt, summary, tables};
use crate::analysis::snapshot::traffic;
use crate::base::text::{nearest, printable};
use crate::command::parse;
use crate::command::parse::grammar::help;
use crate::experiments::lab::catalog::EXPERIMENTS;
use crate::experiments::lab::{PARAMETERS, Parameters, Trials, experiment};
use crate::runs::link::{Extent, Link};
use crate::runs::scenario::ScenarioFile;
use crate::search::NoBugExpectation;
use crate::teaching::lesson::is_lesson;

/// Runs the program `watercooler`.
pub(super) fn main(arguments: &[String]) -> ExitCode {
    if let Some(why) = for_a_room(arguments) {
        return finish(Err(why));
    }
    let whole = std::iter::once(PROGRAM).chain(arguments.iter().map(String::as_str));
    let matches = match command().try_get_matches_from(whole) {
        Ok(matches) => matches,
        Err(e) if matches!(e.kind(), ErrorKind::DisplayHelp | ErrorKind::DisplayVersion) => {
            print_by(|| e.print());
            if let Some(of_language) = arguments.first().and_then(|verb| help(Some(verb))) {
                print(&format!("{IN_A_ROOM}{of_language}"));
            }
            return finish(Ok(true));
        }
        Err(e) => return finish(Err(sentence(&e))),
    };
    let task = match Arguments::from_arg_matches(&matches) {
        Ok(arguments) => arguments.command,
        Err(e) => return finish(Err(sentence(&e))),
    };
    let parameters = matches
        .subcommand_matches("lab")
        .into_iter()
        .flat_map(|of_lab| {
            let value = |name| of_lab.get_one::<String>(name).cloned();
            PARAMETERS
                .iter()
                .filter_map(move |parameter| Some((parameter.name, value(parameter.name)?)))
        });
    let done = match task {
        None => prompt::open(&[]),
        Some(Task::Line(line)) if line.iter().any(|word| word == "--help" || word == "-h") => {
            explain(Some(&line[0].to_lowercase()))
        }
        Some(Task::Line(line)) => prompt::open(&line),
        Some(Task::Run(arguments)) => run_source(arguments),
        Some(Task::Sweep(arguments)) => sweep(&arguments),
        Some(Task::Lab(arguments)) => lab(&arguments, parameters),
        Some(Task::Graph(arguments)) => graph(&arguments),
        Some(Task::Check(arguments)) => check(&arguments),
        Some(Task::Grade(arguments)) => grade::all(&arguments),
        Some(Task::FindBug(arguments)) => find_bug(&arguments),
        Some(Task::Link(arguments)) => link(arguments),
        Some(Task::Serve { port }) => serve(port),
        Some(Task::Completions { shell }) => {
            let mut script = Vec::new();
            clap_complete::generate(shell, &mut command(), PROGRAM, &mut script);
            print(&String::from_utf8_lossy(&script));
            Ok(true)
        }
        Some(Task::Help { topic }) => explain(topic.as_deref()),
    };
    finish(done)
}

/// Returns the error about a line of the command language that begins like a subcommand, such as `run 5s`: without a room it means nothing.
fn for_a_room(arguments: &[String]) -> Option<String> {
    let [verb, first, ..] = arguments else {
        return None;
    };
    let is_both = ["run", "sweep", "link"].contains(&verb.as_str());
    let line = arguments.join(" ");
    if !is_both || Path::new(first).exists() || parse(&line).is_err() {
        return None;
    }
    let line = printable(&line);
    Some(match verb.as_str() {
        "sweep" => {
            format!("write this line into a scenario, and then watercooler sweep FILE: {line}")
        }
        _ => {
            format!("{line} needs a room with nodes: watercooler opens one, where you can type it")
        }
    })
}

/// Makes the run of a source. Returns it, and its expectation if it is to be judged as a search for bugs does.
fn finished(
    arguments: SourceArguments,
    no_log: bool,
    is_for_link: bool,
) -> Result<(FinishedRun, Option<NoBugExpectation>), String> {
    let changes = arguments.changes()?;
    let source = Source::find(&arguments.source, arguments.graph)?;
    let expected = if is_for_link || arguments.until.is_some() {
        None
    } else {
        expectation(&source)?
    };
    if is_for_link
        && let Source::File(file) = &source
        && let Ok(read) = file.text()
        && let Some(note) = left_out_of_link(&read.text)
    {
        say(note);
    }

    let run = if is_for_link { run } else { run_to_mistake };
    let ended = run(&Request {
        source,
        until: arguments.until,
        no_log,
        seed: arguments.seed,
        changes,
        is_to_converge: !is_for_link,
    })?;
    Ok((ended, expected))
}

/// Returns what the link to the run of a file does not have, and how to share that.
fn left_out_of_link(text: &str) -> Option<&'static str> {
    if is_lesson(text) {
        return Some(
            "this link has only the run, without its question; \
            for a link to the lesson or puzzle, open the file in the page and press Share",
        );
    }
    let has_sweep = ScenarioFile::parse(text).is_ok_and(|file| file.sweep.is_some());
    has_sweep.then_some(
        "this link has only the run, without the file's sweep; to share that, send the file",
    )
}

fn run_source(arguments: RunArguments) -> Result<bool, String> {
    let path = &arguments.source.source;
    let exercise = &arguments.exercise;
    if grade::is_submission(path) {
        return grade::one(path, exercise, arguments.json);
    }
    if exercise.rooms || exercise.exercise.is_some() {
        return Err("--rooms and --exercise judge a protocol; name a .rhai file".to_owned());
    }
    let (ended, expected) = finished(arguments.source, arguments.no_log, false)?;
    let format = Format::of(arguments.json);
    if arguments.timeline {
        tables::timeline(&ended.run, format);
    } else if arguments.log {
        let dropped = tables::log(&ended.run, format);
        if dropped > 0 {
            say(&format!(
                "the oldest {dropped} entries of the log were dropped"
            ));
        }
    } else if arguments.knowledge {
        tables::knowledge(&ended.run, format);
    } else if arguments.budget {
        print(&figures::traffic_table(&traffic(&ended.run)));
    } else if arguments.json {
        print(&figures::report(&ended));
    } else {
        print(&summary::text(&ended));
    }
    if let Some(expected) = expected.filter(|_| ended.skipped.is_empty())
        && !judge(&ended.run, expected)?
    {
        return Ok(false);
    }
    let is_right = ended.run.mistakes() == 0 && super::run::about_broken(&ended.run).is_empty();
    Ok(ended.skipped.is_empty() && is_right && !ended.run.has_overflowed())
}

fn link(arguments: LinkArguments) -> Result<bool, String> {
    let (ended, _) = finished(arguments.source, true, true)?;
    print(&(Link::to(&ended.run.recording(), Extent::Moment, None).encode() + "\n"));
    Ok(ended.skipped.is_empty())
}

fn sweep(arguments: &SweepArguments) -> Result<bool, String> {
    let sweeping = SweepTask::of(input::read(&arguments.file)?)?;
    let sheet = SweepTable::of(&sweeping.grid, Format::of(arguments.json))?;
    let runs = sweeping.runs_of(arguments.part.shard);
    let Some(path) = &arguments.output else {
        if print(&sheet.heading()) {
            return sweeping.run(runs, |grid, row| Ok(print(&sheet.row(grid, row))));
        }
        return Ok(true);
    };
    let count = runs.end - runs.start;
    let (mut results, missing) = Results::open(path, sheet, &sweeping, runs)?;
    let mut done = count
        - missing
            .iter()
            .map(|runs| runs.end - runs.start)
            .sum::<u64>();
    if missing.is_empty() {
        say(&format!("{path} already has all {count} runs"));
        return Ok(true);
    }
    let mut progress = Progress::new();
    let computed = sweeping.run(missing.into_iter().flatten(), |grid, row| {
        // The rows may go to the same terminal.
        progress.clear();
        let is_read = results.add(grid, row)?;
        done += 1;
        if is_read && done < count {
            progress.show(|| format!("{done} of {count} runs"));
        }
        Ok(is_read)
    });
    progress.clear();
    let is_whole = computed?;
    results.close()?;
    Ok(is_whole)
}

fn lab(
    arguments: &LabArguments,
    parameters: impl Iterator<Item = (&'static str, String)>,
) -> Result<bool, String> {
    let Some(name) = arguments
        .experiment
        .as_deref()
        .filter(|name| *name != "list")
    else {
        print(&list());
        return Ok(true);
    };
    let experiment = experiment(name).ok_or_else(|| {
        match nearest(name, EXPERIMENTS.iter().map(|experiment| experiment.name)) {
            Some(near) => format!("there is no experiment {name}; did you mean {near}?"),
            None => format!("there is no experiment {name}; watercooler lab lists them"),
        }
    })?;
    let mut settings = Parameters::of(experiment);
    for (name, value) in parameters {
        settings.set(name, &value)?;
    }
    let repeats = arguments.runs.as_deref().map_or(Ok(RUNS_USUAL), runs)?;
    let found = Trials::computed(experiment, settings, repeats)?;
    print(&match (arguments.json, arguments.csv) {
        (true, _) => found.json(),
        (_, true) => found.csv(),
        _ => found.words(),
    });
    Ok(true)
}

fn graph(arguments: &GraphArguments) -> Result<bool, String> {
    let figures = GraphFigures::of(&input::read(&arguments.file)?.graph()?);
    print(&if arguments.json {
        figures.json()
    } else {
        figures.text()
    });
    Ok(true)
}
