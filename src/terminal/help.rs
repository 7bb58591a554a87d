//! The help for subcommands and for the command language.

use clap::{Arg, CommandFactory as _};

use super::arguments::Arguments;
use super::interactive_run::{PROMPT_HELP, PROMPT_VERBS};
use super::output::{print, print_by};
use crate::base::text::nearest;
use crate::command::GRAMMAR;
use crate::command::parse::grammar::help;
use crate::experiments::lab::{PARAMETERS, Parameter};
use crate::runs::scenario::SCENARIOS;

/// The heading between the help for a subcommand and that for the command of the same name.
pub(super) const IN_A_ROOM: &str = "\nIn a room and in scenarios:\n\n";

/// Returns the description of all arguments: `lab` has an option for each parameter, and `run` lists the built-in scenarios.
pub(super) fn command() -> clap::Command {
    let option = |parameter: &Parameter| {
        Arg::new(parameter.name)
            .long(parameter.name)
            .value_name("VALUE")
            .help(parameter.is)
            .help_heading("Parameters")
    };
    let slugs: Vec<&str> = SCENARIOS.iter().map(|scenario| scenario.slug).collect();
    let scenarios = format!("Built-in scenarios: {}", slugs.join(", "));
    Arguments::command()
        .mut_subcommand("lab", |lab| lab.args(PARAMETERS.iter().map(option)))
        .mut_subcommand("run", |run| {
            let help = run.get_after_help().cloned().unwrap_or_default();
            run.after_help(format!("{help}\n\n{scenarios}"))
        })
}

/// Explains a subcommand, a command of the language, or the whole language.
pub(super) fn explain(topic: Option<&str>) -> Result<bool, String> {
    let mut all = command();
    let Some(topic) = topic else {
        print_by(|| all.print_help());
        return Ok(true);
    };
    if ["language", "commands"].contains(&topic) {
        print(&help(None).unwrap_or_default());
        return Ok(true);
    }
    if PROMPT_VERBS.contains(&topic) {
        print(PROMPT_HELP);
        return Ok(true);
    }
    let of_language = help(Some(topic));
    all.build();
    let of_task = all
        .find_subcommand_mut(topic)
        .map(|task| task.render_help().to_string());
    let text = match (of_task, of_language) {
        (Some(task), Some(line)) => format!("{task}{IN_A_ROOM}{line}"),
        (Some(text), None) | (None, Some(text)) => text,
        (None, None) => {
            let near = nearest(topic, GRAMMAR.iter().map(|form| form.verb));
            return Err(match near {
                Some(near) => format!("there is no command {topic}; did you mean {near}?"),
                None => {
                    format!("there is no command {topic}; watercooler help language lists them")
                }
            });
        }
    };
    print(&text);
    Ok(true)
}
