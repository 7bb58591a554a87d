//! The figures of a run: its summary, its settings and its traffic.

use std::fmt::Display;

use serde::Serialize;
use serde_json::{Value, json};

use super::output::VERSION;
use super::puzzle::PuzzleReport;
use super::rows::{self, Cell, Format};
use super::run::{FinishedRun, SkippedCommand};
use crate::analysis::question::script::describe;
use crate::analysis::snapshot::{Amount, TrafficView, bytes};
use crate::base::time::SimTime;
use crate::command::{Command, Scope, Setting};
use crate::protocol::script::{Diagnostic, Finding};
use crate::protocol::settings::RETRY_JOIN;
use crate::simulation::recording::TimedCommand;
use crate::simulation::{Simulation, Summary};

/// Returns the summary, the share of nodes that answer the room's question rightly, and the commands
/// that were not given or had no effect, as JSON.
pub(super) fn json(ended: &FinishedRun) -> String {
    #[derive(Serialize)]
    struct Report<'a> {
        #[serde(flatten)]
        summary: Summary,
        question: &'static str,
        right: Option<f64>,
        refused: &'a [SkippedCommand],
        stopped: Option<&'a str>,
        #[serde(skip_serializing_if = "Option::is_none")]
        script: Option<Value>,
        #[serde(skip_serializing_if = "Option::is_none")]
        puzzle: Option<&'a PuzzleReport>,
    }
    let poll = ended.run.poll(ended.run.question());
    let report = Report {
        summary: ended.run.summary(),
        question: poll.question.name(),
        right: poll.share(),
        refused: &ended.skipped,
        stopped: ended.stopped.as_deref(),
        script: ended.run.script().map(|_| script(&ended.run)),
        puzzle: ended.puzzle.as_ref(),
    };
    rows::json(&report) + "\n"
}

/// Returns the latest mistake, the warnings, the broken invariant and the findings about the answers of a run's script.
fn script(run: &Simulation) -> Value {
    let placed = |Diagnostic {
                      place, sentence, ..
                  }: &Diagnostic| json!({ "sentence": sentence, "line": place.line, "column": place.column });
    let found = |Finding { node, at, mistake }: &Finding| {
        let mut object = placed(mistake);
        object["node"] = run.directory().label(*node).to_string().into();
        object["at_us"] = at.as_micros().into();
        object
    };
    json!({
        "mistake": run.latest_error().map(placed),
        "warnings": run.script_warnings().iter().map(found).collect::<Value>(),
        "broken_invariant": run.broken_invariant().map(found),
        "answer_mistake": run.answer_mistake().map(found),
        "impossible_answer": run.first_bug().map(|(at, wrong)| json!({
            "sentence": describe(run, wrong),
            "node": &*run.directory().label(wrong.node),
            "at_us": at.as_micros(),
        })),
        "requests": run.requests().taken().len(),
    })
}

/// Returns the summary as JSON with the version, the settings and the measures, and with the seed as text, because many
/// programs round large numbers.
pub(super) fn report(ended: &FinishedRun) -> String {
    let run = &ended.run;
    let about = [Cell::Text(VERSION.to_owned()), Cell::Pairs(settings(run))];
    let about = Format::Json.cells(&["version", "settings"], &about);
    let seed = run.seed().0;
    let as_text = (format!("\"seed\":{seed},"), format!("\"seed\":\"{seed}\","));
    // The seed comes before any text of a user.
    let json = json(ended).replacen(&as_text.0, &as_text.1, 1);
    let json = json.trim_end().trim_start_matches('{');
    let json = json.strip_suffix('}').unwrap_or(json);
    let (names, cells): (Vec<&str>, Vec<Cell>) = ended
        .measures
        .all()
        .map(|(measure, value)| (measure.name, Cell::measured(measure, value)))
        .unzip();
    let measures = Format::Json.cells(&names, &cells);
    format!("{{{about},{json},\"measures\":{{{measures}}}}}\n")
}

/// Returns the settings of a run with their values: those of the nodes, the topology, the protocol, and those of all links.
pub(super) fn settings(run: &Simulation) -> Vec<(String, String)> {
    // The rows of a sweep are continued only under the same list, and those of a file that sets this have it.
    let sets_retry = |given: &TimedCommand| {
        matches!(given.command, Command::Set(Setting::Number(RETRY_JOIN, _)))
    };
    let named = run.commands().iter().any(sets_retry).then_some(RETRY_JOIN);
    let mut all: Vec<(String, String)> = run
        .settings()
        .listed_with(named)
        .into_iter()
        .map(|(name, value)| (name.to_owned(), value))
        .collect();
    all.push(("topology".to_owned(), run.topology_of_nodes().to_string()));
    all.push(("protocol".to_owned(), run.choice().to_string()));
    for given in run.commands() {
        if let Command::Links(setting, Scope::Everywhere) = &given.command {
            all.retain(|(name, _)| name != setting.verb());
            all.push((setting.verb().to_owned(), setting.value().to_string()));
        }
    }
    all
}

/// Formats the traffic accounting: the outcomes of all messages, and their number and bytes over time, by node and by link.
pub(super) fn traffic_table(budget: &TrafficView) -> String {
    let both = |amount: Amount| [amount.messages.to_string(), bytes(amount.bytes)];
    let with_bytes = |heads: [&'static str; 3]| heads.map(|head| [head, "bytes"]).concat();
    let mut text = row("", &["messages", "bytes"]);
    for (name, amount) in budget.ends() {
        text += &row(name, &both(amount));
    }
    text.push('\n');
    let by = format!("by {}, from", budget.span);
    text += &row(&by, &["sent", "delivered", "gone", "bytes"]);
    for (place, span) in (0_u64..).zip(&budget.spans) {
        let from = SimTime::from_micros(budget.span.as_micros() * place);
        let [sent, delivered, gone] = [span.sent, span.delivered, span.gone].map(|n| n.to_string());
        text += &row(
            &from.to_string(),
            &[sent, delivered, gone, bytes(span.bytes)],
        );
    }
    text.push('\n');
    text += &row("node", &with_bytes(["sent", "was sent", "gone"]));
    for node in &budget.nodes {
        let mut gone = node.out.gone();
        gone += node.into.gone();
        let cells = [node.out.sent, node.into.sent, gone].map(both);
        text += &row(&node.name, &cells.concat());
    }
    text.push('\n');
    let links = format!("busiest of {} links", budget.links_total);
    text += &row(&links, &with_bytes(["sent", "delivered", "gone"]));
    for link in &budget.links {
        let account = &link.account;
        let cells = [account.sent, account.delivered, account.gone()].map(both);
        text += &row(&format!("{} -> {}", link.from, link.to), &cells.concat());
    }
    text
}

/// Formats a row of the traffic accounting.
fn row(name: &str, cells: &[impl Display]) -> String {
    let cells: String = cells.iter().map(|cell| format!(" {cell:>9}")).collect();
    format!("{name:>30} {cells}\n")
}
