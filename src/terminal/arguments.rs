//! The arguments of `watercooler`, and its error messages about them.

use std::path::PathBuf;

use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{Args, Parser, Subcommand};

use super::sweep::Shard;
use crate::base::rng::Seed;
use crate::base::text::{nearest, printable};
use crate::base::time::{SimTime, Span};
use crate::check::safety::Rejoin;
use crate::check::systems::SYSTEMS;
use crate::command::parse::sweep::variation;
use crate::command::{GRAMMAR, Moment, Variation};
use crate::search::{DEFAULT_RUNS, Faults, RUNS_MAX};

/// Simulates gossip protocols: run a scenario, or open a room and break it.
#[derive(Parser)]
#[command(
    name = "watercooler",
    version,
    disable_help_subcommand = true,
    allow_external_subcommands = true,
    override_usage = "watercooler [COMMAND]\n       watercooler [LINE]",
    after_help = "Without a command, it opens a room where you type lines of the command language. \
        A LINE is given first. A script can come from a pipe.\n
Examples:
  watercooler new jimmy:81         open a room with one node, and go on from there
  watercooler run first-rumor      run a built-in scenario
  echo \"new 12; run 5s\" | watercooler\n
The command language: watercooler help language"
)]
pub(super) struct Arguments {
    #[command(subcommand)]
    pub(super) command: Option<Task>,
}

/// A subcommand.
#[derive(Subcommand)]
pub(super) enum Task {
    /// Run a scenario, a graph or a link, and print the results
    Run(RunArguments),
    /// Run a scenario with many settings and seeds, on all cores
    Sweep(SweepArguments),
    /// Repeat an experiment from a paper, or list the experiments
    Lab(LabArguments),
    /// Print a graph's size, its parts and its weak points
    Graph(GraphArguments),
    /// Tell whether the gossip settings of a configuration are safe
    Check(CheckArguments),
    /// Grade a folder of protocols that students wrote
    Grade(GradeArguments),
    /// Search for a small run in which a protocol fails, on all cores, and explain it
    FindBug(FindBugArguments),
    /// Print a link that opens a run on the page
    Link(LinkArguments),
    /// Serve the page on this machine, if this build contains it
    #[command(after_help = "Example:
  watercooler serve --port 8081")]
    Serve {
        /// The port; 0 for any free one
        #[arg(long, value_name = "NUMBER", default_value = "8080")]
        port: u16,
    },
    /// Print the completions of a shell
    #[command(after_help = "Example:
  watercooler completions bash > ~/.local/share/bash-completion/completions/watercooler")]
    Completions {
        /// The shell
        shell: clap_complete::Shell,
    },
    /// Explain a command, or the command language
    Help {
        /// A command, a line's first word such as new, or language
        topic: Option<String>,
    },
    /// A line of the command language.
    #[command(external_subcommand)]
    Line(Vec<String>),
}

/// A run to make.
#[derive(Args)]
pub(super) struct SourceArguments {
    /// A scenario, a graph or a recording; a link; the name of a built-in scenario; or - for standard input
    #[arg(value_name = "FILE|LINK|-")]
    pub(super) source: String,
    /// Read the file as a graph, whatever its name
    #[arg(long)]
    pub(super) graph: bool,
    /// Use another seed
    #[arg(long, value_name = "NUMBER", value_parser = seed)]
    pub(super) seed: Option<Seed>,
    /// Change a setting, the links, the number of nodes or the protocol: gossip=1s, loss=20%, n=50, fanout=3
    #[arg(long = "set", value_name = "NAME=VALUE")]
    pub(super) changes: Vec<String>,
    /// End the run at this time, such as 2.5s
    #[arg(long, value_name = "TIME", value_parser = Moment::parse)]
    pub(super) until: Option<Moment>,
}

/// The arguments of `run`.
#[derive(Args)]
#[command(
    after_help = "Exit status: 0 if all commands took effect, 1 if a planned command was refused or had no effect, 2 after an error.\n
Examples:
  watercooler run first-rumor
  watercooler run friends.csv --set loss=20%
  watercooler run scenario.txt --timeline > coverage.csv
  watercooler run scenario.txt --json --seed 7
  watercooler run mine.rhai            check a protocol that you wrote; the status is 1 if it fails
  watercooler run mine.rhai --rooms    judge any protocol by the rooms alone"
)]
pub(super) struct RunArguments {
    #[command(flatten)]
    pub(super) source: SourceArguments,
    /// Print JSON: an object, or one a line with --timeline, --log and --knowledge
    #[arg(long)]
    pub(super) json: bool,
    /// Print the coverage and the messages over time
    #[arg(long, group = "table")]
    pub(super) timeline: bool,
    /// Print every event
    #[arg(long, group = "table", conflicts_with = "no_log")]
    pub(super) log: bool,
    /// Print which favourites each node knows at the end
    #[arg(long, group = "table")]
    pub(super) knowledge: bool,
    /// Print the traffic by interval, node and link
    #[arg(long, group = "table", conflicts_with = "json")]
    pub(super) budget: bool,
    /// Keep no log, so that up to 100,000 nodes are possible
    #[arg(long)]
    pub(super) no_log: bool,
    #[command(flatten)]
    pub(super) exercise: ExerciseArguments,
}

/// What protocols are graded by.
#[derive(Args)]
pub(super) struct ExerciseArguments {
    /// Judge a protocol by the exercise's rooms alone, without its checks and its rules of forwarding
    #[arg(long)]
    pub(super) rooms: bool,
    /// Judge a protocol by a challenge (counter, broadcast, alive, mean), or by the file of your own exercise
    #[arg(long, value_name = "NAME|FILE")]
    pub(super) exercise: Option<String>,
}

/// The arguments of `grade`.
#[derive(Args)]
#[command(
    after_help = "Each .rhai file in the folder and its subfolders is a submission, and gets a point for each step that it passes.\n
Exit status: 0 if all submissions have full points, 1 if not, 2 after an error.\n
Examples:
  watercooler grade submissions
  watercooler grade submissions --output grades.csv --page http://localhost:8080/
  watercooler grade submissions --exercise week-3.txt --csv
  watercooler grade submissions --homework \"?lesson=bridge,narrow&homework=week-3\"
  watercooler run submissions/ada.rhai    every check of one submission"
)]
pub(super) struct GradeArguments {
    /// Folders or zip archives with submissions, or single files
    #[arg(value_name = "FOLDER", required = true)]
    pub(super) folders: Vec<PathBuf>,
    #[command(flatten)]
    pub(super) exercise: ExerciseArguments,
    /// Mark the puzzles of a homework instead of protocols; put its link in quotes
    #[arg(long, value_name = "LINK", conflicts_with_all = ["exercise", "rooms", "json", "page"])]
    pub(super) homework: Option<String>,
    /// Also write the CSV to a file; only earlier grades with the same columns are replaced
    #[arg(long, short, value_name = "FILE")]
    pub(super) output: Option<String>,
    /// Print CSV instead of the table: the points, the first hint, and a link to the first run that failed
    #[arg(long, conflicts_with = "json")]
    pub(super) csv: bool,
    /// Print a JSON object for each submission instead, with every check and room
    #[arg(long)]
    pub(super) json: bool,
    /// The address of the page, with which links begin
    #[arg(long, value_name = "ADDRESS")]
    pub(super) page: Option<String>,
}

/// The arguments of `sweep`.
#[derive(Args)]
#[command(
    after_help = "The file needs a line such as: sweep loss 0%..50% by 10%, seeds 50\n
Examples:
  watercooler sweep scenario.txt > runs.csv
  watercooler sweep scenario.txt --output runs.csv    again after an interruption, it goes on where it stopped
  watercooler sweep scenario.txt --shard 2/8"
)]
pub(super) struct SweepArguments {
    /// A scenario with a sweep line, or - for standard input
    #[arg(value_name = "FILE|-")]
    pub(super) file: String,
    /// Write the rows to a file; if it already has some of them, only the others are computed
    #[arg(long, short, value_name = "FILE")]
    pub(super) output: Option<String>,
    /// Write a JSON object for each run instead of CSV
    #[arg(long)]
    pub(super) json: bool,
    #[command(flatten)]
    pub(super) part: Part,
}

/// The option that divides runs among machines.
#[derive(Args)]
pub(super) struct Part {
    /// Compute only this part of the runs: 2/8 is the second of eight
    #[arg(
        long,
        value_name = "I/N",
        default_value = "1/1",
        hide_default_value = true
    )]
    pub(super) shard: Shard,
}

/// The arguments of `lab`. Each parameter of the experiments is an option too.
#[derive(Args)]
#[command(after_help = "Examples:
  watercooler lab
  watercooler lab demers-table-1 --k 2 --runs 500
  watercooler lab rumor --n 200 --json")]
pub(super) struct LabArguments {
    /// The experiment; without it, all are listed
    pub(super) experiment: Option<String>,
    /// The number of runs, each with its own seed [default: 200]
    #[arg(long, value_name = "NUMBER")]
    pub(super) runs: Option<String>,
    /// Print a JSON object
    #[arg(long)]
    pub(super) json: bool,
    /// Print CSV, a row for each measure
    #[arg(long, conflicts_with = "json")]
    pub(super) csv: bool,
}

/// The arguments of `graph`.
#[derive(Args)]
#[command(
    after_help = "It reads edge lists, matrices, DOT, GraphML, GEXF, GML, Pajek, SIF, Matrix Market and JSON.\n
Examples:
  watercooler graph friends.csv
  watercooler run friends.csv      gossip on this graph"
)]
pub(super) struct GraphArguments {
    /// A graph, or - for standard input
    #[arg(value_name = "FILE|-")]
    pub(super) file: String,
    /// Print a JSON object
    #[arg(long)]
    pub(super) json: bool,
}

/// Returns the first paragraph of the help of `check`.
fn known_systems() -> String {
    let firsts = SYSTEMS.chunk_by(|one, other| one.info.is_same_product(&other.info));
    let names: Vec<&str> = firsts.map(|kin| kin[0].name).collect();
    let lines: Vec<String> = names.chunks(7).map(|line| line.join("; ")).collect();
    format!("It knows {}.", lines.join(";\n"))
}

/// The arguments of `check`.
#[derive(Args)]
#[command(
    after_help = known_systems() + "\n
Exit status: 0 for \"The timers fit\", 1 for \"Not safe\", 2 for \"Cannot tell\" or after an error.
Whether the nodes start and find each other is not tried.
With --link nothing is simulated, and 0 only means that the link was printed.\n
Examples:
  watercooler check consul.hcl --nodes 50 --loss 1%
  watercooler check akka.conf --pause 10s --json
  watercooler check redis.conf --detect-within 10s
  watercooler check main.go --rejoin 30s
  watercooler check flags.txt --system alertmanager
  watercooler check consul.hcl --link    put the link after the # of the page's address"
)]
pub(super) struct CheckArguments {
    /// A configuration, or a piece of it: HCL, JSON, YAML, HOCON, TOML, flags or code; - for standard input
    #[arg(value_name = "FILE|-")]
    pub(super) file: String,
    /// The system, if the file does not tell
    #[arg(long, value_name = "NAME")]
    pub(super) system: Option<String>,
    /// The number of nodes, from 2 to 5000; without it the figures are those of 20, and 3 have to get the same verdict
    #[arg(long, value_name = "NUMBER")]
    pub(super) nodes: Option<u32>,
    /// The time that a message takes on average
    #[arg(long, value_name = "TIME", default_value = "1ms", value_parser = span)]
    pub(super) latency: Span,
    /// The share of messages that are lost, like 0.5%; 1 is 1% too
    #[arg(long, value_name = "PERCENT", default_value = "0%", value_parser = share)]
    pub(super) loss: u32,
    /// The longest pause of a node, such as a garbage collection
    #[arg(long, value_name = "TIME", default_value = "2s", value_parser = span)]
    pub(super) pause: Span,
    /// For memberlist in Go: how often your program calls Join with its seed nodes again, which decides whether a split heals
    #[arg(long, value_name = "TIME|never", value_parser = Rejoin::parse)]
    pub(super) rejoin: Option<Rejoin>,
    /// Also require that nine of ten crashes are noticed within this time, and get advice for it
    #[arg(long, value_name = "TIME", value_parser = span, conflicts_with = "link")]
    pub(super) detect_within: Option<Span>,
    /// Print a link to this question instead: it has the values of the gossip settings, and no text of the file
    #[arg(long, conflicts_with = "json")]
    pub(super) link: bool,
    /// Also print what each setting means, the risk by length of pause, the bytes sent, and how each figure was made
    #[arg(long, conflicts_with = "link")]
    pub(super) details: bool,
    /// Print a JSON object
    #[arg(long)]
    pub(super) json: bool,
}

/// The arguments of `find-bug`.
#[derive(Args)]
#[command(
    after_help = "A bug is: connected nodes that never agree, a node that goes back to an older version, messages that \
        multiply or never end,
an error of the script, or a broken fn invariant().\n
Exit status: 0 if no bug was found, 1 if one was, 2 after an error or if it cannot tell.\n
Examples:
  watercooler find-bug mine.rhai
  watercooler find-bug mine.rhai --faults loss,partition --runs 10000
  watercooler find-bug scenario.txt --json"
)]
pub(super) struct FindBugArguments {
    /// A script, or a scenario whose protocol and settings are used; - for standard input
    #[arg(value_name = "FILE|-")]
    pub(super) file: String,
    /// The kinds of faults: loss, duplicate, reorder, partition, freeze, restart, amnesia, crash, join, lag; all; none
    /// [default: the first six, or those that suit the script's QUESTION]
    #[arg(long, value_name = "LIST", value_parser = Faults::parse)]
    pub(super) faults: Option<Faults>,
    /// Make it a bug if a node is still wrong so long after the last fault or request
    #[arg(long, value_name = "TIME", value_parser = span)]
    pub(super) within: Option<Span>,
    /// The most runs
    #[arg(long, value_name = "NUMBER", default_value_t = DEFAULT_RUNS, value_parser = runs)]
    pub(super) runs: u64,
    /// The nodes of the largest room [default: 24, 10 for "members" and "leader", or as many as the scenario has]
    #[arg(long, value_name = "NUMBER", value_parser = room_size)]
    pub(super) nodes: Option<u32>,
    /// Give every room the scenario's set topology, instead of trying several
    #[arg(long)]
    pub(super) keep_topology: bool,
    /// The seed from which the rooms are drawn
    #[arg(long, value_name = "NUMBER", default_value = "1", value_parser = seed)]
    pub(super) seed: Seed,
    #[command(flatten)]
    pub(super) part: Part,
    /// Print a JSON object
    #[arg(long)]
    pub(super) json: bool,
}

/// The arguments of `link`.
#[derive(Args)]
#[command(after_help = "Put the link after the # of the page's address.\n
Examples:
  watercooler link scenario.txt
  watercooler link scenario.txt --until 0s    open it at the start")]
pub(super) struct LinkArguments {
    #[command(flatten)]
    pub(super) source: SourceArguments,
}

fn span(text: &str) -> Result<Span, String> {
    Moment::parse(text).map(|moment| moment.at.since(SimTime::ZERO))
}

/// Reads a percentage as parts per million.
fn share(text: &str) -> Result<u32, String> {
    let number = text.trim_end_matches('%').parse::<f64>().ok();
    // Our own CSV and JSON write 40% as 0.4.
    if let Some(bare) = number.filter(|it| 0.0 < *it && *it < 1.0 && !text.ends_with('%')) {
        let percent = (bare * 1e6).round() / 1e4;
        return Err(format!(
            "it can mean two shares; write {bare}% or {percent}%"
        ));
    }
    let share = number.filter(|percent| (0.0..=100.0).contains(percent));
    let share = share.map(|percent| (percent * 1e4).round() as u32);
    share.ok_or_else(|| "write it like 1%, from 0% to 100%".to_owned())
}

fn runs(text: &str) -> Result<u64, String> {
    let runs = text
        .parse()
        .ok()
        .filter(|runs| (1..=RUNS_MAX).contains(runs));
    runs.ok_or_else(|| format!("it is a whole number from 1 to {RUNS_MAX}"))
}

fn room_size(text: &str) -> Result<u32, String> {
    let most = crate::search::NODES_MAX;
    let nodes = text.parse().ok().filter(|nodes| (2..=most).contains(nodes));
    nodes.ok_or_else(|| format!("it is a whole number from 2 to {most}"))
}

fn seed(text: &str) -> Result<Seed, String> {
    let most = u64::MAX;
    let number = text.parse();
    let wrong = |_| format!("the seed is a whole number from 0 to {most}");
    number.map(Seed).map_err(wrong)
}

impl SourceArguments {
    /// Reads the values of `--set`.
    ///
    /// # Errors
    /// One sentence if there is no such name or value.
    pub(super) fn changes(&self) -> Result<Vec<Variation>, String> {
        let read = |text: &String| {
            let change = match text.split_once('=') {
                Some((name, value)) => variation(name.trim(), value.trim()),
                None => Err("write it like gossip=2s or loss=20%".to_owned()),
            };
            change.map_err(|why| printable(&format!("--set {text}: {why}")).into_owned())
        };
        self.changes.iter().map(read).collect()
    }
}

/// Returns the error about the arguments in one sentence: what is wrong, and what to try.
pub(super) fn sentence(error: &clap::Error) -> String {
    let texts = |kind| match error.get(kind) {
        Some(ContextValue::String(text)) => vec![text.clone()],
        Some(ContextValue::Strings(texts)) => texts.clone(),
        _ => Vec::new(),
    };
    let text = |kind| texts(kind).into_iter().next();
    let argument = text(ContextKind::InvalidArg).unwrap_or_default();
    // `--seed NUMBER` for `--seed <NUMBER>`, and FILE for `<FILE|LINK|->`.
    let plain = |argument: &str| {
        let argument = argument.replace(['<', '>', '[', ']', '.'], "");
        argument.split('|').next().unwrap_or_default().to_owned()
    };
    let name = argument.split(' ').next().unwrap_or_default();
    let value = text(ContextKind::InvalidValue).unwrap_or_default();
    let near = text(ContextKind::SuggestedArg).or_else(|| text(ContextKind::SuggestedValue));
    let near = near.map(|near| format!("; did you mean {near}?"));
    let sentence = match error.kind() {
        ErrorKind::UnknownArgument if argument.starts_with('-') => {
            let near = near.unwrap_or_else(|| "; --help lists the options".to_owned());
            format!("there is no option {argument}{near}")
        }
        ErrorKind::UnknownArgument => format!("{argument} is one argument too many"),
        ErrorKind::MissingRequiredArgument => {
            let missing: Vec<String> = texts(ContextKind::InvalidArg)
                .iter()
                .map(|argument| plain(argument))
                .collect();
            format!("{} is missing; --help has examples", missing.join(" "))
        }
        ErrorKind::ArgumentConflict => {
            let other = text(ContextKind::PriorArg).unwrap_or_default();
            format!(
                "{name} and {} do not go together; leave one out",
                plain(&other)
            )
        }
        ErrorKind::InvalidValue if value.is_empty() => {
            format!("{name} needs a value: {}", plain(&argument))
        }
        ErrorKind::InvalidValue => {
            let known = texts(ContextKind::ValidValue).join(", ");
            let near = near.unwrap_or_default();
            format!("{value} is none of {known}{near}")
        }
        ErrorKind::ValueValidation => {
            let why = std::error::Error::source(error).map(ToString::to_string);
            format!("{name} {value}: {}", why.unwrap_or_default())
        }
        _ => {
            let all = error.to_string();
            let first = all.lines().next().unwrap_or_default();
            first.trim_start_matches("error: ").to_owned()
        }
    };
    printable(&sentence).into_owned()
}

/// The names of the subcommands.
const TASKS: [&str; 11] = [
    "check",
    "grade",
    "run",
    "sweep",
    "lab",
    "graph",
    "find-bug",
    "link",
    "serve",
    "completions",
    "help",
];

/// Returns the error about a first word that is neither a subcommand nor a command of the language, if there is something to suggest.
pub(super) fn unknown(word: &str) -> Option<String> {
    let word = printable(word);
    let verbs = || GRAMMAR.iter().map(|form| form.verb);
    if verbs().any(|verb| verb == word) {
        return None;
    }
    if std::path::Path::new(&*word).is_file() {
        let argument = if word.contains(' ') {
            format!("\"{word}\"")
        } else {
            word.to_string()
        };
        return Some(format!(
            "{word} is a file; watercooler run {argument} runs it"
        ));
    }
    let near = nearest(&word, TASKS.into_iter().chain(verbs()))?;
    Some(format!("there is no command {word}; did you mean {near}?"))
}
