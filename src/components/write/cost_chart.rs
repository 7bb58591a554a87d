//! The small chart of a solution's messages and time, beside the goal.

use yew::prelude::*;

use crate::draw::geometry::px;
use crate::page::write::report::CostChart;

/// The size of the drawing, and the edges of the plot in it.
const WIDTH: f64 = 260.0;
const HEIGHT: f64 = 132.0;
const PLOT_LEFT: f64 = 30.0;
const PLOT_RIGHT: f64 = 248.0;
const PLOT_TOP: f64 = 22.0;
const PLOT_BOTTOM: f64 = 102.0;

/// The chart: the goal is a rectangle at the origin, and the solution is a dot.
pub(super) fn cost_chart(chart: &CostChart) -> Html {
    let goal_messages = chart.messages as f64;
    let goal_seconds = chart.deadline.as_secs_f64();
    // Each axis ends at a whole multiple of the goal.
    let [messages_factor, time_factor] = chart.reach().map(|multiple| multiple as f64);
    let messages_max = messages_factor * goal_messages;
    let seconds_max = time_factor * goal_seconds;
    let x_of = |messages: f64| PLOT_LEFT + (PLOT_RIGHT - PLOT_LEFT) * messages / messages_max;
    let y_of = |seconds: f64| PLOT_BOTTOM - (PLOT_BOTTOM - PLOT_TOP) * seconds / seconds_max;
    let solution_cost = chart.cost.map(|cost| {
        (
            cost.messages_per_request as f64,
            cost.longest_delay.as_secs_f64(),
        )
    });
    let dot_label = solution_cost.map_or(String::new(), |(messages, seconds)| {
        format!("yours: {messages}, {seconds:.1} s")
    });
    let dot = solution_cost.map(|(messages, seconds)| {
        // The label stays inside the plot.
        let (anchor, label_offset_x) = if messages > messages_max / 2.0 {
            ("end", -8.0)
        } else {
            ("start", 8.0)
        };
        html! {
            <g class={classes!("yours", chart.is_met().then_some("met"))}>
                <circle cx={px(x_of(messages))} cy={px(y_of(seconds))} r="5" />
                <text
                    x={px(x_of(messages) + label_offset_x)}
                    y={px((y_of(seconds) - 3.0).clamp(PLOT_TOP + 6.0, PLOT_BOTTOM - 16.0))}
                    text-anchor={anchor}
                >
                    { &dot_label }
                </text>
            </g>
        }
    });
    let messages_tick = |messages: f64| {
        html! { <text x={px(x_of(messages))} y={px(PLOT_BOTTOM + 13.0)} text-anchor="middle">{ messages }</text> }
    };
    let time_tick = |seconds: f64| {
        html! {
            <text x={px(PLOT_LEFT - 4.0)} y={px(y_of(seconds) + 4.0)} text-anchor="end">
                { format!("{seconds} s") }
            </text>
        }
    };
    html! {
        <svg
            class="cost-chart"
            viewBox={format!("0 0 {WIDTH} {HEIGHT}")}
            role="img"
            aria-label={format!("The goal: fewer than {goal_messages} messages for each request, and at most \
                {goal_seconds} s. {dot_label}")}
        >
            <text y="11">{ "time until all know" }</text>
            <rect
                x={px(PLOT_LEFT)}
                y={px(y_of(goal_seconds))}
                width={px(x_of(goal_messages) - PLOT_LEFT)}
                height={px(PLOT_BOTTOM - y_of(goal_seconds))}
            />
            <text class="goal" x={px(PLOT_LEFT + 4.0)} y={px(PLOT_BOTTOM - 3.0)}>{ "goal" }</text>
            <path d={format!("M{PLOT_LEFT} {PLOT_TOP}V{PLOT_BOTTOM}H{PLOT_RIGHT}")} />
            { for [goal_messages, messages_max].map(messages_tick) }
            { for [goal_seconds, seconds_max].map(time_tick) }
            <text x={px(WIDTH)} y={px(HEIGHT - 3.0)} text-anchor="end">{ "messages for each request" }</text>
            { for dot }
        </svg>
    }
}
