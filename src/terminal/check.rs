//! `watercooler check`: whether the settings of a configuration are safe.

use serde_json::{Map, Value, json};

use super::arguments::CheckArguments;
use super::input;
use super::output::{VERSION, print};
use super::parallel;
use super::progress::Progress;
use crate::base::stats::Interval;
use crate::base::text::printable;
use crate::check::safety::{Conditions, Figures, LINK, Question, SafetyCheck};
use crate::check::systems::Configuration;
use crate::experiments::job::{AnyJob as _, Job, JobRunner as _};

/// Checks a configuration and prints the answer, or prints a link to the question. Returns whether it is safe and has no known mistake;
/// for a link, true.
///
/// # Errors
/// One sentence if it cannot be read, if the simulation cannot have its settings, or if the runs give no answer.
pub(super) fn check(program: &'static str, arguments: &CheckArguments) -> Result<bool, String> {
    // The name of the file can contain any character.
    check_file(program, arguments).map_err(|why| printable(&why).into_owned())
}

fn check_file(program: &'static str, arguments: &CheckArguments) -> Result<bool, String> {
    let file = input::read(&arguments.file)?;
    let text = file.text()?.text;
    let of_file = |why: String| format!("{}: {why}", file.name);
    let configuration = Configuration::read(&text, arguments.system.as_deref()).map_err(of_file)?;
    let warnings = configuration.warnings();
    let given = Conditions {
        nodes: arguments.nodes,
        latency: arguments.latency,
        loss: arguments.loss,
        pause: arguments.pause,
    };
    if arguments.link {
        given.check()?;
        let system = arguments.system.clone();
        let question = Question {
            text,
            system,
            given,
        };
        print(&format!("{LINK}{}\n", question.link()));
        return SafetyCheck::new(&configuration, given)
            .map(|_| true)
            .map_err(of_file);
    }
    if !arguments.json {
        print(&configuration.to_string());
    }
    // Without runs nothing is known to be safe, whatever the mistakes.
    let safety = SafetyCheck::new(&configuration, given).map_err(|why| {
        if arguments.json {
            print(&format!("{}\n", reading(&configuration)));
        }
        of_file(why)
    })?;
    let runs = safety.runs();
    let mut job = Job::of(safety.clone());
    let mut progress = Progress::new(program);
    // The runs of the configuration come first, so that its figures are there soon.
    parallel::in_order(
        0..runs,
        || |number| safety.make(number),
        |outcome| {
            job.bring(job.done(), &outcome)?;
            progress.show(|| format!("{} of {runs} runs", job.done()));
            Ok(!job.is_over())
        },
    )?;
    progress.clear();
    let safety = &job.work;
    print(&match arguments.json {
        true => format!("{}\n", report(&configuration, safety)),
        false => answer(safety),
    });
    match safety.why_unanswered() {
        Some(why) => Err(of_file(why)),
        None => Ok(warnings.is_empty() && safety.figures(0).is_safe()),
    }
}

fn answer(safety: &SafetyCheck) -> String {
    let Conditions {
        nodes,
        latency,
        loss,
        ..
    } = safety.given;
    let loss = f64::from(loss) / 1e4;
    let mut text =
        format!("\nSimulated with {nodes} nodes, {latency} between them and {loss}% loss:\n");
    text.extend(
        safety
            .answer()
            .iter()
            .map(|sentence| format!("{sentence}\n")),
    );
    if safety.points.len() > 1 && !safety.is_abandoned() {
        text.push('\n');
        let mut row = |value: &str, [first, second, third]: [&str; 3]| {
            text += &format!("{value:<24}{first:>20}{second:>14}   {third}\n");
        };
        row(&safety.varied, safety.columns());
        for point in safety.in_order() {
            let own = if point == 0 { " (yours)" } else { "" };
            let value = format!("{}{own}", safety.points[point].value);
            row(&value, safety.cells(point).each_ref().map(String::as_str));
        }
    }
    text + "\nNot covered: other loads and versions than the model has, and failures other than crashes and pauses.\n"
}

/// Returns what was read from a configuration, and the known mistakes.
fn reading(configuration: &Configuration) -> Value {
    let recognised = configuration.found.iter().map(|found| {
        let concept = found.key.concept.map(|concept| concept.name);
        json!({ "name": found.name, "value": found.written, "line": found.line, "default": found.key.usual, "concept": concept, "is": found.key.is() })
    });
    let unknown = configuration.unknown.iter();
    let unknown = unknown
        .map(|unknown| json!({ "name": unknown.name, "line": unknown.line, "near": unknown.near }));
    let warnings = configuration.warnings().into_iter();
    let warnings =
        warnings.map(|warning| json!({ "warning": warning.sentence, "source": warning.source }));
    json!({
        "version": VERSION,
        "system": configuration.system.name,
        "recognised": recognised.collect::<Vec<_>>(),
        "unknown": unknown.collect::<Vec<_>>(),
        "others": configuration.others,
        "warnings": warnings.collect::<Vec<_>>(),
    })
}

/// Returns the same with the results of the runs.
fn report(configuration: &Configuration, safety: &SafetyCheck) -> Value {
    let interval = |of: &Interval| json!({ "median": of.middle, "low": of.low, "high": of.high });
    let figures = |figures: &Figures| {
        let estimates = figures.estimates.iter();
        let mut all: Map<String, Value> = estimates
            .map(|(name, of)| ((*name).to_owned(), interval(of)))
            .collect();
        let bytes = safety.bytes(figures).as_ref().map(interval);
        all.extend([
            ("bytes_per_node_s".to_owned(), json!(bytes)),
            ("runs".to_owned(), json!(figures.runs)),
        ]);
        all
    };
    let values = (0..safety.points.len()).map(|point| {
        let mut of_value = figures(&safety.figures(point));
        of_value.insert("value".to_owned(), json!(safety.points[point].value));
        of_value
    });
    let mut whole = reading(configuration);
    whole["given"] = json!(safety.given);
    whole["is_safe"] = json!(safety.figures(0).is_safe());
    whole["varied"] = json!(safety.varied);
    whole["values"] = json!(values.collect::<Vec<_>>());
    if let Some(whole) = whole.as_object_mut() {
        whole.extend(figures(&safety.figures(0)));
    }
    whole
}
