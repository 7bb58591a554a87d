//! `watercooler check`: whether the settings of a configuration are safe.

use std::io::IsTerminal as _;

use super::arguments::CheckArguments;
use super::input;
use super::knowledge_table::Screen;
use super::output::{print, print_coloured};
use super::parallel;
use super::progress::Progress;
use crate::base::text::printable;
use crate::check::answer::Verdict;
use crate::check::safety::{Conditions, LINK, Question, SafetyCheck};
use crate::check::systems::Configuration;
use crate::runs::job::{AnyJob as _, Job, JobRunner as _};

mod json;
mod text;

/// Checks a configuration and prints the answer, or prints a link to the question. Returns whether the timers fit; for a link, true.
///
/// # Errors
/// One sentence if it cannot be read, or if there is no verdict.
pub(super) fn check(arguments: &CheckArguments) -> Result<bool, String> {
    // The name of the file can contain any character.
    check_file(arguments).map_err(|why| printable(&why).into_owned())
}

fn check_file(arguments: &CheckArguments) -> Result<bool, String> {
    let given = Conditions {
        nodes: arguments.nodes.unwrap_or(Conditions::ANY_SIZE),
        latency: arguments.latency,
        loss: arguments.loss,
        pause: arguments.pause,
        rejoin: arguments.rejoin,
    };
    arguments.nodes.map_or(given.sized(), |_| given).check()?;
    let file = input::read_alone(&arguments.file)?;
    let text = file.text()?.text;
    let of_file = |why: String| format!("{}: {why}", file.name);
    let configuration = Configuration::read(&text, arguments.system.as_deref()).map_err(of_file)?;
    if given.rejoin.is_some() && configuration.system.asked_rejoin().is_none() {
        let system = configuration.system.name;
        return Err(of_file(format!(
            "--rejoin is only for memberlist in Go, and this configures {system}; leave it out"
        )));
    }
    if arguments.link {
        let system = arguments.system.clone();
        let question = Question {
            text,
            system,
            given,
        };
        print(&format!(
            "{LINK}{}\n",
            question.link_within(arguments.detect_within)
        ));
        return Ok(true);
    }
    if !arguments.json {
        print(&if arguments.details {
            configuration.to_string()
        } else {
            format!("{configuration:#}")
        });
    }
    let safety = SafetyCheck::plan(&configuration, given, arguments.detect_within)?;
    let safety = run(safety)?;
    let answer = safety.report();
    let is_open = !matches!(answer.verdict, Verdict::Safe | Verdict::Unsafe);
    if arguments.json {
        print(&format!(
            "{}\n",
            json::report(&configuration, &safety, &answer)
        ));
    } else {
        print(&text::report(&answer, safety.given, arguments.details));
        // On a screen, the error below is the last line.
        if !is_open || !std::io::stdout().is_terminal() {
            print_coloured(&text::verdict(&answer, Screen::found()));
        }
    }
    if is_open {
        Err(of_file(
            answer.conclusion().trim_end_matches('.').to_owned(),
        ))
    } else {
        Ok(answer.verdict == Verdict::Safe)
    }
}

/// Computes the runs of a check on all cores, and shows the user's own figures as soon as they are there.
fn run(safety: SafetyCheck) -> Result<SafetyCheck, String> {
    let mut job = Job::of(safety.clone());
    let mut progress = Progress::new();
    // The runs so far decide whether more are needed for advice.
    while !job.is_over() {
        let (done, needed) = job.work.report().progress;
        progress.show(|| text::progress(&job.work.report()));
        parallel::in_order(
            done..needed,
            || |number| safety.make(number),
            |outcome| {
                job.bring(job.done(), &outcome)?;
                progress.show(|| text::progress(&job.work.report()));
                Ok(!job.is_over())
            },
        )?;
    }
    progress.clear();
    Ok(job.work)
}

#[cfg(test)]
mod tests;
