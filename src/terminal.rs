//! The command line: the programs `watercooler`, `headless` and `lab`.

use std::process::ExitCode;

mod arguments;
mod checking;
mod experiments;
mod figures;
mod grading;
mod graph;
mod headless;
mod help;
mod input;
mod lab;
mod output;
mod picture;
mod progress;
mod prompt;
mod results;
mod room;
mod rows;
mod run;
mod serve;
mod sheet;
mod summary;
mod sweeps;
mod tables;
mod tasks;

/// Runs the program `watercooler`.
#[must_use]
pub fn command() -> ExitCode {
    tasks::main(&arguments())
}

/// Runs the program `headless`: a run with the options and the output of the first release.
#[must_use]
pub fn headless() -> ExitCode {
    headless::main(&arguments())
}

/// Runs the program `lab`: experiments and sweeps with the options and the output of the first release.
#[must_use]
pub fn lab() -> ExitCode {
    lab::main(&arguments())
}

fn arguments() -> Vec<String> {
    let arguments = std::env::args_os().skip(1);
    arguments
        .map(|argument| argument.to_string_lossy().into_owned())
        .collect()
}
