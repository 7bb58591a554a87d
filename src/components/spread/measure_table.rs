//! The measures of runs as a table.

use yew::prelude::*;

use crate::analysis::measures::{Values, rows};
use crate::components::widgets::controls::number_row;

/// The measures that at least one run has, with a column for each run.
pub(crate) fn measure_table(run_names: &[String], measures_per_run: &[Values]) -> Html {
    let column_headers = run_names.iter().map(|name| {
        html! { <th scope="col">{ name }</th> }
    });
    let rows = rows(measures_per_run).into_iter();
    let rows = rows.map(|(measure, cells)| number_row(measure.label, cells));
    html! {
        <div class="table-room" tabindex="0" role="region" aria-label="Measures">
            <table class="numbers">
                <thead><tr><td />{ for column_headers }</tr></thead>
                <tbody>{ for rows }</tbody>
            </table>
        </div>
    }
}
