//! The charts of *What if*: the danger and the price. Each value is a button, which opens one of its runs.

use std::rc::Rc;

use yew::prelude::*;

use crate::components::caption::bind_units_to_numbers;
use crate::page::what_if::action::WhatIfAction;
use crate::page::what_if::charts::{Chart, Column};
use crate::page::what_if::view::WhatIfView;

#[derive(PartialEq, Properties)]
pub(super) struct ChartsProps {
    pub act: Callback<WhatIfAction>,
    pub view: Rc<WhatIfView>,
}

#[component]
pub(super) fn Charts(ChartsProps { act, view }: &ChartsProps) -> Html {
    let charts = view.charts.iter().flatten().zip(["danger", "price"]);
    html! {
        <div class="what-if-charts">
            { for charts.map(|(one, class)| chart(act, one, class)) }
            if let Some((words, is_running)) = view.progress.clone().filter(|_| view.charts.is_none()) {
                <p class="what-if-progress">
                    <button type="button" class="small" onclick={act.reform(move |_| WhatIfAction::Run(!is_running))}>
                        { if is_running { "Stop" } else { "Go on" } }
                    </button>
                    <span>{ words }</span>
                </p>
            }
        </div>
    }
}

fn chart(act: &Callback<WhatIfAction>, chart: &Chart, class: &'static str) -> Html {
    html! {
        <section class={classes!("value-chart", class)} aria-label={chart.heading}>
            <header><h2>{ chart.heading }</h2>{ " " }<span class="what-if-note">{ &chart.title }</span></header>
            if !chart.columns.is_empty() {
                <div class="values">{ for chart.columns.iter().map(|one| column(act, one)) }</div>
            }
        </section>
    }
}

fn column(act: &Callback<WhatIfAction>, column: &Column) -> Html {
    let Column {
        label,
        figure,
        height,
        dots,
        is_compared,
        run,
    } = column;
    let run = *run;
    let onclick = act.filter_reform(move |_: MouseEvent| run.map(WhatIfAction::OpenRun));
    // Equal times stand side by side.
    let dot = |(nth, height): (usize, &f64)| {
        html! { <span class="value-dot" style={format!("--height:{height:.3};--aside:{}", nth * 7 % 20)} /> }
    };
    let top = dots.iter().copied().fold(*height, f64::max);
    html! {
        <button
            type="button"
            class={classes!("value", is_compared.then_some("compared"), (!dots.is_empty()).then_some("dotted"))}
            title="Open one of these runs"
            onclick={move |event| { onclick.emit(event); }}
        >
            <span class="value-plot">
                <span class="value-bar" style={format!("--height:{height:.3}")} />
                { for dots.iter().enumerate().map(dot) }
                <span class="value-figure" style={format!("--height:{top:.3}")}>{ bind_units_to_numbers(figure) }</span>
            </span>
            <span class="value-label"><span class="unseen">{ ": " }</span>{ bind_units_to_numbers(label) }</span>
        </button>
    }
}
