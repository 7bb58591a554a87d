//! The page that compares the protocols with published results.

use yew::prelude::*;

use super::conclusion;
use crate::base::stats::Estimate;
use crate::components::widgets::controls::{
    button, labelled_select, paragraph, stop_or_continue_button,
};
use crate::components::widgets::keys::key_of;
use crate::experiments::lab::measure_called;
use crate::experiments::lab::published::{Cell, Row, TABLES};
use crate::experiments::papers::{Papers, RUNS};
use crate::page::action::Action;
use crate::page::experiments::action::PapersAction;
use crate::runs::job::Job;

/// The page: the choice of a published table, the progress, and our results beside the printed ones.
pub(crate) fn papers_page(dispatch: &Callback<Action>, job: &Job<Papers>) -> Html {
    let papers = &job.work;
    let table = papers.published();
    let titles = TABLES.iter().map(|table| table.title.into()).collect();
    let on_table = dispatch.reform(|table_index| Action::Papers(PapersAction::Choose(table_index)));
    let (done, total) = papers.progress();
    let first_row_cells = table.rows.first().map_or(&[][..], |row| row.cells);
    let headings = first_row_cells.iter().map(|cell| {
        let measure = measure_called(cell.measure);
        html! { <th scope="col" title={measure.is}>{ measure.brief }</th> }
    });
    let rows = table.rows.iter().enumerate().map(|(row_index, row)| {
        let cells = row.cells.iter();
        html! {
            <tr key={key_of(row_index)}>
                <th scope="row">
                    { setting_label(row) }
                    { button(dispatch, "", "Open one run", Action::Papers(PapersAction::Open(row_index))) }
                </th>
                { for cells.map(|cell| result_cell(cell, &papers.found(row_index, cell))) }
            </tr>
        }
    });
    html! {
        <div class="papers">
            { labelled_select("paper", "field column", "Experiment", titles, papers.table, on_table) }
            <p>{ table.is }</p>
            <p class="option">
                if done < total {
                    { stop_or_continue_button(dispatch, job.is_running, |should_run| Action::Papers(PapersAction::Run(should_run))) }
                }
                <span
                    role="status"
                >
                    { status_text(job, done, total) }
                </span>
            </p>
            { conclusion((done == total).then(|| conclusion_text(papers))) }
            <table>
                <thead><tr><th scope="col"><span class="unseen">{ "Setting" }</span></th>{ for headings }</tr></thead>
                <tbody>{ for rows }</tbody>
            </table>
            { paragraph("note", format!("Each row is the mean of {RUNS} runs of 1000 nodes, each with its own seed, using \
                the same protocols as your rooms. ± is the margin of error. A tick means that the mean agrees with an \
                exact model of the paper's setting, within that margin.")) }
        </div>
    }
}

/// Returns a sentence on how many of our results agree with the paper's exact model.
fn conclusion_text(papers: &Papers) -> String {
    let rows = papers.published().rows.iter().enumerate();
    let cells =
        rows.flat_map(|(row_index, row)| row.cells.iter().map(move |cell| (row_index, cell)));
    let total = cells.clone().count();
    match cells
        .filter(|(row_index, cell)| {
            papers.found(*row_index, cell).agrees(&cell.truth) == Some(true)
        })
        .count()
    {
        agreeing if agreeing == total => format!(
            "Our protocols behave as the paper's model predicts: {total} of {total} results agree with it."
        ),
        agreeing => format!(
            "Only {agreeing} of {total} results agree with the paper's model; the others have no tick."
        ),
    }
}

/// Returns the setting of a row: `k = 1`.
fn setting_label(row: &Row) -> String {
    let assignments = row
        .set
        .iter()
        .map(|(name, value)| match value.parse::<u32>() {
            Ok(_) => format!("{name} = {value}"),
            Err(_) => (*value).to_owned(),
        });
    let assignments: Vec<String> = assignments.collect();
    if assignments.is_empty() {
        "1000 nodes".to_owned()
    } else {
        assignments.join(", ")
    }
}

/// Returns a cell with our result, its verdict, and the printed result.
fn result_cell(cell: &Cell, estimate: &Estimate) -> Html {
    let (class, mark, verdict_text) = match estimate.agrees(&cell.truth) {
        None => ("early", "", "not enough runs yet"),
        Some(true) => ("agrees", "✓", "agrees"),
        Some(false) => ("differs", "✗", "differs"),
    };
    let tooltip = format!(
        "{verdict_text}; the exact value is {}",
        format_result(cell.truth.mean, cell)
    );
    html! {
        <td {class} title={tooltip}>
            if estimate.count > 0 {
                <strong>{ format_result(estimate.mean, cell) }</strong>
                { " " }
                <span aria-hidden="true">{ mark }</span>
                <span class="unseen">{ verdict_text }</span>
                <small>{ format!("± {}", format_result(estimate.error(), cell)) }</small>
            } else {
                <strong>{ "…" }</strong>
                <small>{ "not yet run" }</small>
            }
            if !cell.printed.is_empty() { <small>{ format!("paper: {}", cell.printed) }</small> }
        </td>
    }
}

/// Formats a number for a cell: the smaller the deviation of the cell's exact model, the more decimals.
fn format_result(number: f64, cell: &Cell) -> String {
    let decimals = match cell.truth.deviation {
        deviation if deviation > 0.5 => 2,
        deviation if deviation > 0.005 => 4,
        deviation if deviation > 0.0005 => 5,
        _ => 6,
    };
    format!("{number:.decimals$}")
}

/// Returns a sentence on how many runs are done, and whether any has found a bug in Watercooler.
fn status_text(job: &Job<Papers>, done: u64, total: u64) -> String {
    let bug_warning = match job.work.violations() {
        0 => "",
        _ => " A consistency check failed: this is a bug in Watercooler.",
    };
    if done == total {
        return format!("All {total} runs are done.{bug_warning}");
    }
    let time_left = time_left_clause(job.is_running, job.spent_ms, done, total);
    format!("{done} of {total} runs{time_left}.{bug_warning}")
}

/// Returns the estimated time until all runs are done, as a clause that begins with a comma. It is empty while the job is stopped, or too
/// few runs are done.
pub(super) fn time_left_clause(is_running: bool, spent_ms: f64, done: u64, total: u64) -> String {
    /// The fewest finished runs that an estimate is based on.
    const SAMPLES_MIN: u64 = 5;
    if !is_running || done < SAMPLES_MIN {
        return String::new();
    }
    let seconds_left = spent_ms / done as f64 * (total - done) as f64 / 1e3;
    if seconds_left < 90.0 {
        format!(", about {seconds_left:.0} s left")
    } else {
        format!(", about {:.0} minutes left", seconds_left / 60.0)
    }
}
