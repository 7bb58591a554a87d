//! What stands beside the picture of an exchange: two tables, the nodes' sets, or the chart of their guesses.

use yew::prelude::*;

use crate::analysis::exchange::inset::{ComparedRow, Inset, Owner, SetRow};
use crate::components::question::AnswerChart;
use crate::draw::people::colour_class;

pub(super) fn view(inset: &Inset, text: f64) -> Html {
    match inset {
        Inset::Tables(owners, rows) => tables(owners, rows),
        Inset::Sets(owners, rows) => sets(owners, rows),
        Inset::Guesses => html! { <AnswerChart {text} /> },
    }
}

fn heading(scope: &'static str, (name, colour): &Owner) -> Html {
    html! { <th {scope} class={colour_class(*colour)}>{ name }</th> }
}

fn tables([left, right]: &[Owner; 2], rows: &[ComparedRow]) -> Html {
    let row = |row: &ComparedRow| {
        let cell = |side: usize| {
            let text = if row.cells[side].is_empty() {
                "–"
            } else {
                &row.cells[side]
            };
            html! { <td class={(row.behind == Some(side)).then_some("behind")}>{ text }</td> }
        };
        let (sign, meaning) = match row.copied_to {
            None if row.behind.is_some() => ("≠", "differs"),
            None => ("=", "the same"),
            Some(0) => ("←", "copied to the left"),
            Some(_) => ("→", "copied to the right"),
        };
        html! {
            <tr class={classes!(colour_class(row.about.1), row.copied_to.and(Some("travelled")))}>
                { heading("row", &row.about) }
                { cell(0) }
                <td class="sign" aria-label={meaning}>{ sign }</td>
                { cell(1) }
            </tr>
        }
    };
    html! {
        <table class="compared">
            <caption>{ "Their tables now; other calls change them too. An arrow: this call copied that row." }</caption>
            <thead><tr><td />{ heading("col", left) }<td />{ heading("col", right) }</tr></thead>
            <tbody>{ for rows.iter().map(row) }</tbody>
        </table>
    }
}

fn sets(owners: &[Owner], rows: &[SetRow]) -> Html {
    let row = |row: &SetRow| {
        let cell = |is_in: &bool| {
            html! {
                <td class={(!is_in).then_some("lacking")} aria-label={if *is_in { "has it" } else { "lacks it" }}>
                    { if *is_in { "✓" } else { "" } }
                </td>
            }
        };
        html! { <tr><th scope="row">{ &row.item }</th>{ for row.is_in.iter().map(cell) }</tr> }
    };
    html! {
        <table class="sets">
            <caption>{ "Their sets now. Dashed: it lacks this one." }</caption>
            <thead><tr><td />{ for owners.iter().map(|owner| heading("col", owner)) }</tr></thead>
            <tbody>{ for rows.iter().map(row) }</tbody>
        </table>
    }
}
