//! The command line: the programs `watercooler`, `headless` and `lab`.

use std::process::ExitCode;

mod arguments;
mod check;
mod experiments;
mod figures;
mod find_bug;
mod grade;
mod graph;
mod headless;
mod help;
mod input;
mod interactive_run;
mod knowledge_table;
mod lab;
mod output;
mod parallel;
mod progress;
mod prompt;
mod puzzle;
mod rows;
mod run;
mod serve;
mod subcommands;
mod summary;
mod sweep;
mod sweep_file;
mod sweep_table;
mod tables;

/// Runs the program `watercooler`.
pub fn command() -> ExitCode {
    subcommands::main(&arguments())
}

/// Runs the program `headless`: a run with the options and the output of the first release.
pub fn headless() -> ExitCode {
    headless::main(&arguments())
}

/// Runs the program `lab`: experiments and sweeps with the options and the output of the first release.
pub fn lab() -> ExitCode {
    lab::main(&arguments())
}

fn arguments() -> Vec<String> {
    let arguments = std::env::args_os().skip(1);
    arguments
        .map(|argument| argument.to_string_lossy().into_owned())
        .collect()
}
