//! The program `headless`: runs with the options and the output of the first release.

use std::process::ExitCode;

use super::figures::{json, table, traffic_table};
use super::input::{self, Source};
use super::output::{finish, print};
use super::run::{Request, run};
use crate::base::rng::Seed;
use crate::command::{Command, Moment, Setting, Statement, Variation, parse};
use crate::display::snapshot::traffic;
use crate::scenario::link::{Extent, Link};

const PROGRAM: &str = "headless";

const USAGE: &str = "usage: headless FILE [--graph] [--seed N] [--set NAME=VALUE]... [--until TIME] [--no-log] [--json \
    | --print-link | --budget], or --link LINK in place of FILE";

/// The options.
#[derive(Default)]
struct Options {
    file: String,
    /// Whether to read the file as a graph, whatever its name.
    is_graph: bool,
    link: Option<String>,
    until: Option<Moment>,
    print_link: bool,
    budget: bool,
    no_log: bool,
    seed: Option<Seed>,
    settings: Vec<Setting>,
    json: bool,
}

/// Runs the program.
pub(super) fn main(arguments: &[String]) -> ExitCode {
    if arguments.iter().any(|a| a == "--help" || a == "-h") {
        print(&format!("{USAGE}\n"));
        return finish(PROGRAM, Ok(true));
    }
    finish(PROGRAM, options(arguments).and_then(answer))
}

/// Makes the run and prints the result; returns whether every planned command took effect.
fn answer(options: Options) -> Result<bool, String> {
    let set = |setting| Variation::Command(Command::Set(setting));
    let source = match options.link {
        Some(link) => Source::Link(link),
        None => {
            let mut file = input::read(&options.file)?;
            file.is_graph = options.is_graph;
            Source::File(file)
        }
    };
    let ended = run(&Request {
        program: PROGRAM,
        source,
        until: options.until,
        no_log: options.no_log,
        seed: options.seed,
        changes: options.settings.into_iter().map(set).collect(),
        is_to_converge: false,
    })?;
    print(&if options.print_link {
        Link::to(&ended.run.recording(), Extent::Moment, None).encode() + "\n"
    } else if options.json {
        json(&ended)
    } else if options.budget {
        traffic_table(&traffic(&ended.run))
    } else {
        table(&ended.run.summary())
    });
    Ok(ended.skipped.is_empty())
}

fn options(arguments: &[String]) -> Result<Options, String> {
    let mut options = Options::default();
    let mut arguments = arguments.iter();
    while let Some(argument) = arguments.next() {
        let (name, inline) = match argument.split_once('=') {
            Some((name, value)) if name.starts_with("--") => (name, Some(value.to_owned())),
            _ => (argument.as_str(), None),
        };
        let mut value = |example: &str| {
            inline
                .clone()
                .or_else(|| arguments.next().cloned())
                .ok_or_else(|| format!("{name} needs a value, like {name} {example}"))
        };
        match name {
            "--json" if inline.is_none() => options.json = true,
            "--graph" if inline.is_none() => options.is_graph = true,
            "--print-link" if inline.is_none() => options.print_link = true,
            "--budget" if inline.is_none() => options.budget = true,
            "--no-log" if inline.is_none() => options.no_log = true,
            "--link" => options.link = Some(value("w3.…")?),
            "--until" => {
                let text = value("2.5s")?;
                let moment = Moment::parse(&text).map_err(|e| format!("--until {text}: {e}"))?;
                options.until = Some(moment);
            }
            "--seed" => {
                let text = value("42")?;
                let seed = text.parse().map_err(|_| {
                    format!(
                        "--seed {text} should be a whole number from 0 to {}",
                        u64::MAX
                    )
                })?;
                options.seed = Some(Seed(seed));
            }
            "--set" => options.settings.push(setting(&value("gossip=2s")?)?),
            _ if name.starts_with('-') => {
                return Err(format!("there is no option {argument}; {USAGE}"));
            }
            _ if options.file.is_empty() => options.file.clone_from(argument),
            _ => return Err(format!("{argument} is one file too many; {USAGE}")),
        }
    }
    match (&options.link, options.file.is_empty()) {
        (None, true) => return Err(format!("name a scenario file; {USAGE}")),
        (Some(_), false) => return Err("give a file or a link, not both".to_owned()),
        (Some(_), true) if options.seed.is_some() || !options.settings.is_empty() => {
            return Err(
                "a link contains its seed and settings; leave --seed and --set out".to_owned(),
            );
        }
        _ => {}
    }
    let forms = [
        (options.json, "--json"),
        (options.print_link, "--print-link"),
        (options.budget, "--budget"),
    ];
    let mut asked = forms.iter().filter(|(is_asked, _)| *is_asked);
    if let (Some((_, one)), Some((_, other))) = (asked.next(), asked.next()) {
        return Err(format!(
            "{one} and {other} print different things; leave one out"
        ));
    }
    Ok(options)
}

/// Reads the value of `--set`.
fn setting(text: &str) -> Result<Setting, String> {
    let Some((name, value)) = text.split_once('=') else {
        return Err(format!("--set {text} should be like --set gossip=2s"));
    };
    let command = format!("set {name} {value}");
    let parsed = parse(&command).map_err(|e| format!("--set {text}: {}", e.sentence))?;
    match parsed.map(|parsed| parsed.line.statement) {
        Some(Statement::Do(Command::Set(setting))) => Ok(setting),
        _ => Err(format!("--set {text} should be like --set gossip=2s")),
    }
}
