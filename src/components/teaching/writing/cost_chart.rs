//! The small chart of a solution's messages and time, beside the goal.

use yew::prelude::*;

use crate::display::geometry::px;
use crate::page::writing::report::CostChart;

/// The size of the drawing, and the edges of the plot in it.
const WIDTH: f64 = 260.0;
const HEIGHT: f64 = 132.0;
const LEFT: f64 = 30.0;
const RIGHT: f64 = 248.0;
const TOP: f64 = 22.0;
const BOTTOM: f64 = 102.0;

pub(super) fn cost_chart(chart: &CostChart) -> Html {
    let (messages, seconds) = (chart.messages as f64, chart.deadline.as_secs_f64());
    let [across, up] = chart.reach().map(|goals| goals as f64);
    let x = |count: f64| LEFT + (RIGHT - LEFT) * count / (across * messages);
    let y = |time: f64| BOTTOM - (BOTTOM - TOP) * time / (up * seconds);
    let point = chart
        .cost
        .map(|cost| (cost.messages as f64, cost.slowest.as_secs_f64()));
    let yours = point.map_or(String::new(), |(count, time)| {
        format!("yours: {count}, {time:.1} s")
    });
    let dot = point.map(|(count, time)| {
        // The label stays inside the plot.
        let (anchor, gap) = if count > across * messages / 2.0 {
            ("end", -8.0)
        } else {
            ("start", 8.0)
        };
        html! {
            <g class={classes!("yours", chart.is_met().then_some("met"))}>
                <circle cx={px(x(count))} cy={px(y(time))} r="5" />
                <text
                    x={px(x(count) + gap)}
                    y={px((y(time) - 3.0).clamp(TOP + 6.0, BOTTOM - 16.0))}
                    text-anchor={anchor}
                >
                    { &yours }
                </text>
            </g>
        }
    });
    let count_tick = |count: f64| {
        html! { <text x={px(x(count))} y={px(BOTTOM + 13.0)} text-anchor="middle">{ count }</text> }
    };
    let time_tick = |time: f64| {
        html! { <text x={px(LEFT - 4.0)} y={px(y(time) + 4.0)} text-anchor="end">{ format!("{time} s") }</text> }
    };
    html! {
        <svg
            class="cost-chart"
            viewBox={format!("0 0 {WIDTH} {HEIGHT}")}
            role="img"
            aria-label={format!("The goal: fewer than {messages} messages for each request, and at most {seconds} s. {yours}")}
        >
            <text y="11">{ "time until all know" }</text>
            <rect x={px(LEFT)} y={px(y(seconds))} width={px(x(messages) - LEFT)} height={px(BOTTOM - y(seconds))} />
            <text class="goal" x={px(LEFT + 4.0)} y={px(BOTTOM - 3.0)}>{ "goal" }</text>
            <path d={format!("M{LEFT} {TOP}V{BOTTOM}H{RIGHT}")} />
            { for [messages, across * messages].map(count_tick) }
            { for [seconds, up * seconds].map(time_tick) }
            <text x={px(WIDTH)} y={px(HEIGHT - 3.0)} text-anchor="end">{ "messages for each request" }</text>
            { for dot }
        </svg>
    }
}
