//! The page that compares the protocols with published results.

use yew::prelude::*;

use super::conclusion;
use crate::base::stats::Estimate;
use crate::components::widgets::controls::{button, choice, small, stop_or_continue};
use crate::experiments::job::Job;
use crate::experiments::lab::measure_called;
use crate::experiments::lab::published::{Cell, Row, TABLES};
use crate::experiments::papers::{Papers, RUNS};
use crate::page::action::{Action, PapersAction};

/// The content of the page.
pub(crate) fn papers_page(dispatch: &Callback<Action>, job: &Job<Papers>) -> Html {
    let papers = &job.work;
    let table = papers.published();
    let titles = TABLES.iter().map(|table| table.title.into()).collect();
    let on_table = dispatch.reform(|table| Action::Papers(PapersAction::Choose(table)));
    let (done, whole) = papers.progress();
    let measures = table.rows.first().map_or(&[][..], |row| row.cells);
    let headings = measures.iter().map(|cell| {
        let measure = measure_called(cell.measure);
        html! { <th scope="col" title={measure.is}>{ measure.brief }</th> }
    });
    let rows = table.rows.iter().enumerate().map(|(at, row)| {
        let cells = row.cells.iter();
        html! {
            <tr key={at}>
                <th scope="row">
                    { setting(row) }
                    { button(dispatch, "", "Open one run", Action::Papers(PapersAction::Open(at))) }
                </th>
                { for cells.map(|cell| result_cell(cell, &papers.found(at, cell))) }
            </tr>
        }
    });
    html! {
        <div class="papers">
            { choice("paper", "field column", "Experiment", titles, papers.table, on_table) }
            <p>{ table.is }</p>
            <p class="option">
                if done < whole {
                    { stop_or_continue(dispatch, job.is_running, |goes| Action::Papers(PapersAction::Run(goes))) }
                }
                <span
                    role="status"
                >
                    { progress(job, done, whole) }
                </span>
            </p>
            { conclusion((done == whole).then(|| verdict(papers))) }
            <table>
                <thead><tr><th scope="col"><span class="unseen">{ "Setting" }</span></th>{ for headings }</tr></thead>
                <tbody>{ for rows }</tbody>
            </table>
            { small("note", format!("Each row is the mean of {RUNS} runs of 1000 nodes, each with its own seed, using \
                the same protocols as your rooms. ± is the margin of error. A tick means that the mean agrees with an \
                exact model of the paper's setting, within that margin.")) }
        </div>
    }
}

/// Says how many of our results agree with the exact model of the paper.
fn verdict(papers: &Papers) -> String {
    let rows = papers.published().rows.iter().enumerate();
    let cells = rows.flat_map(|(at, row)| row.cells.iter().map(move |cell| (at, cell)));
    let all = cells.clone().count();
    match cells
        .filter(|(at, cell)| papers.found(*at, cell).agrees(&cell.truth) == Some(true))
        .count()
    {
        agreeing if agreeing == all => format!(
            "Our protocols behave as the paper's model predicts: {all} of {all} results agree with it."
        ),
        agreeing => format!(
            "Only {agreeing} of {all} results agree with the paper's model; the others have no tick."
        ),
    }
}

/// Returns the setting of a row: `k = 1`.
fn setting(row: &Row) -> String {
    let set = row
        .set
        .iter()
        .map(|(name, value)| match value.parse::<u32>() {
            Ok(_) => format!("{name} = {value}"),
            Err(_) => (*value).to_owned(),
        });
    let set: Vec<String> = set.collect();
    if set.is_empty() {
        "1000 nodes".to_owned()
    } else {
        set.join(", ")
    }
}

/// Returns a cell with our result, its verdict, and the printed result.
fn result_cell(cell: &Cell, found: &Estimate) -> Html {
    let (class, mark, says) = match found.agrees(&cell.truth) {
        None => ("early", "", "not enough runs yet"),
        Some(true) => ("agrees", "✓", "agrees"),
        Some(false) => ("differs", "✗", "differs"),
    };
    let exact = format!(
        "{says}; the exact value is {}",
        digits(cell.truth.mean, cell)
    );
    html! {
        <td {class} title={exact}>
            if found.count > 0 {
                <strong>{ digits(found.mean, cell) }</strong>
                { " " }
                <span aria-hidden="true">{ mark }</span>
                <span class="unseen">{ says }</span>
                <small>{ format!("± {}", digits(found.error(), cell)) }</small>
            } else {
                <strong>{ "…" }</strong>
                <small>{ "not yet run" }</small>
            }
            if !cell.printed.is_empty() { <small>{ format!("paper: {}", cell.printed) }</small> }
        </td>
    }
}

/// Formats a number with as many digits as the mean of this many trials justifies.
fn digits(number: f64, cell: &Cell) -> String {
    let places = match cell.truth.deviation {
        wide if wide > 0.5 => 2,
        wide if wide > 0.005 => 4,
        wide if wide > 0.0005 => 5,
        _ => 6,
    };
    format!("{number:.places$}")
}

/// Says how many runs are done, and whether any has found a bug in Watercooler.
fn progress(job: &Job<Papers>, done: u64, whole: u64) -> String {
    let faults = match job.work.violations() {
        0 => "",
        _ => " A consistency check failed: this is a bug in Watercooler.",
    };
    if done == whole {
        return format!("All {whole} runs are done.{faults}");
    }
    let left = time_left(job.is_running, job.spent_ms, done, whole);
    format!("{done} of {whole} runs{left}.{faults}")
}

/// Returns the estimated time until all runs are done, to follow the count; empty while the job is stopped, or there are too few to tell.
pub(super) fn time_left(is_running: bool, spent_ms: f64, done: u64, whole: u64) -> String {
    const FEW: u64 = 5;
    let left = spent_ms / done.max(1) as f64 * (whole - done) as f64 / 1e3;
    match left {
        _ if !is_running || done < FEW => String::new(),
        left if left < 90.0 => format!(", about {left:.0} s left"),
        left => format!(", about {:.0} minutes left", left / 60.0),
    }
}
