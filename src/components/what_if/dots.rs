//! The chart of *What if*: a dot for each seed and value, which opens as its run.

use std::rc::Rc;

use yew::prelude::*;

use crate::base::english::counted;
use crate::components::widgets::handlers::target_selected_index;
use crate::components::widgets::shapes::{shape_elements, view_box};
use crate::components::widgets::size::use_chart_size;
use crate::draw::geometry::{Size, Spot, px};
use crate::page::chart::runs::{Marked, dots};
use crate::page::what_if::action::WhatIfAction;
use crate::page::what_if::luck::DotChart;
use crate::page::what_if::view::WhatIfView;

/// The distance within which a click hits a dot, in pixels.
const REACH_PX: f64 = 10.0;
/// The largest number that fits beside the axis.
const TICK_MAX: f64 = 50_000.0;

#[derive(PartialEq, Properties)]
pub(super) struct DotsProps {
    pub act: Callback<WhatIfAction>,
    pub view: Rc<WhatIfView>,
}

#[component]
pub(super) fn Dots(DotsProps { act, view }: &DotsProps) -> Html {
    let container = use_node_ref();
    let (size, scale) = use_chart_size(&container);
    let send = |action: WhatIfAction| act.reform(move |_: MouseEvent| action.clone());
    let chart = view.chart.as_ref();
    let axes = chart.iter().flat_map(|chart| {
        chart.axes.iter().map(|(axis, label)| {
            html! {
                <button
                    type="button"
                    class="segment"
                    aria-pressed={(*axis == chart.axis).to_string()}
                    onclick={send(WhatIfAction::Show(*axis))}
                >
                    { label }
                </button>
            }
        })
    });

    html! {
        <section class="what-if-panel what-if-dots" aria-label="Other seeds">
            <div class="what-if-chart-head">
                <h2>{ format!("{} other seeds each", view.seeds) }</h2>
                <p class="what-if-keys" aria-hidden="true">
                    <span>{ "your room" }</span>
                    <span class="changed">{ "what if" }</span>
                </p>
            </div>
            <div class="what-if-chart" ref={container}>
                if let Some(chart) = chart.filter(|_| size.0 > 0.0 && size.1 > 0.0) {
                    { drawing(act, chart, size, scale) }
                }
            </div>
            <div class="what-if-axes" role="group" aria-label="What the chart shows">{ for axes }</div>
            <div class="what-if-foot">
                if let Some((words, is_running)) = &view.progress {
                    <button type="button" class="small" onclick={send(WhatIfAction::Run(!is_running))}>
                        { if *is_running { "Stop" } else { "Go on" } }
                    </button>
                    <span>{ words }</span>
                } else if let Some(chart) = chart {
                    <RunMenu {act} chart={chart.clone()} />
                    if view.can_sweep {
                        <button type="button" class="inline" onclick={send(WhatIfAction::Sweep)}>
                            { "Sweep all values" }
                        </button>
                    }
                    if chart.uncounted > 0 {
                        <span>{ format!("{} had no result.", counted(chart.uncounted as u64, "run")) }</span>
                    }
                }
            </div>
        </section>
    }
}

fn drawing(act: &Callback<WhatIfAction>, chart: &DotChart, size: Size, scale: f64) -> Html {
    let heights = chart
        .columns
        .iter()
        .flat_map(|(_, dots)| dots)
        .map(|dot| dot.height);
    let highest = heights
        .chain(chart.marked.iter().flatten().map(|(_, height)| *height))
        .filter(|it| it.is_finite())
        .fold(0.0, f64::max);
    let (unit, title) = match highest {
        _ if highest > TICK_MAX * 1e3 => (1e6, format!("{}, in millions", chart.title)),
        _ if highest > TICK_MAX => (1e3, format!("{}, in thousands", chart.title)),
        _ => (1.0, chart.title.clone()),
    };

    let columns = chart.columns.iter().map(|(label, dots)| {
        (
            label.clone(),
            dots.iter().map(|dot| dot.height / unit).collect(),
        )
    });
    let classes = ["this-run", "this-run changed"];
    let marked = chart
        .marked
        .iter()
        .zip(classes)
        .filter_map(|(marked, class)| {
            marked.map(|(column, height)| Marked {
                column,
                result: height / unit,
                label: None,
                class,
            })
        });
    let (shapes, spots) = dots(
        &title,
        &Vec::from_iter(columns),
        &Vec::from_iter(marked),
        0.0,
        size,
    );

    let pieces = chart
        .columns
        .iter()
        .flat_map(|(_, dots)| dots)
        .map(|dot| dot.piece);
    let targets: Vec<(u64, Spot)> = pieces.zip(spots.into_iter().flatten()).collect();
    let act = act.clone();
    let onclick = move |event: MouseEvent| {
        let (x, y) = (
            f64::from(event.offset_x()) / scale,
            f64::from(event.offset_y()) / scale,
        );
        let distances = targets
            .iter()
            .map(|(piece, spot)| (*piece, (spot.x - x).abs().max((spot.y - y).abs())));
        let nearest = distances.min_by(|a, b| a.1.total_cmp(&b.1));
        if let Some((piece, _)) = nearest.filter(|(_, distance)| *distance <= REACH_PX) {
            act.emit(WhatIfAction::OpenDot(piece));
        }
    };
    html! {
        <svg
            class="chart-drawing scaled"
            width={px(size.0 * scale)}
            height={px(size.1 * scale)}
            viewBox={view_box(size)}
            role="img"
            aria-label={format!("{title}. The menu below lists every run.")}
            {onclick}
        >
            { shape_elements(&shapes) }
        </svg>
    }
}

#[derive(PartialEq, Properties)]
struct RunMenuProps {
    act: Callback<WhatIfAction>,
    chart: DotChart,
}

/// The dots as a menu, for a keyboard or a finger. A button opens the chosen run, because arrow keys may pass through all of them.
#[component]
fn RunMenu(RunMenuProps { act, chart }: &RunMenuProps) -> Html {
    let chosen = use_state_eq(|| 0);
    let piece = chart
        .columns
        .iter()
        .flat_map(|(_, dots)| dots)
        .nth(*chosen)
        .map(|dot| dot.piece);
    let groups = chart.columns.iter().map(|(label, dots)| {
        let options = (1..).zip(dots).map(|(number, dot)| {
            html! {
                <option selected={Some(dot.piece) == piece}>{ format!("{label}, run {number}: {}", dot.words) }</option>
            }
        });
        html! { <optgroup label={label.clone()}>{ for options }</optgroup> }
    });
    let onchange = move |event: Event| chosen.set(target_selected_index(&event));

    html! {
        if let Some(piece) = piece {
            <select aria-label="A run of the chart" {onchange}>{ for groups }</select>
            <button type="button" class="small" onclick={act.reform(move |_| WhatIfAction::OpenDot(piece))}>
                { "Open this run" }
            </button>
        }
    }
}
