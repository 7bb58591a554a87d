//! The command line: the program `watercooler`.

use std::process::ExitCode;

mod arguments;
mod check;
mod experiments;
mod figures;
mod find_bug;
mod grade;
mod graph;
mod help;
mod input;
mod interactive_run;
mod knowledge_table;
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
pub(crate) fn command() -> ExitCode {
    let arguments: Vec<String> = std::env::args_os()
        .skip(1)
        .map(|argument| argument.to_string_lossy().into_owned())
        .collect();
    subcommands::main(&arguments)
}
