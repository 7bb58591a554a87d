//! The chart of a lesson's race: how many have heard in both rooms, over time.

use std::rc::Rc;

use yew::prelude::*;

use crate::components::widgets::shapes::{shape_elements, view_box};
use crate::components::widgets::size::use_chart_size;
use crate::draw::geometry::px;
use crate::page::chart;
use crate::page::what_if::race::RaceCurves;

#[derive(PartialEq, Properties)]
pub(super) struct RaceChartProps {
    pub race: Rc<RaceCurves>,
    /// The titles of the two rooms.
    pub titles: [String; 2],
}

#[component]
pub(super) fn RaceChart(RaceChartProps { race, titles }: &RaceChartProps) -> Html {
    let container = use_node_ref();
    let (size @ (width, height), scale) = use_chart_size(&container);
    let [ours, theirs] = &race.counts;
    let start = ours
        .first()
        .into_iter()
        .chain(theirs.first())
        .map(|count| count.at)
        .min();
    let shapes = chart::race::shapes([ours, theirs], (start.unwrap_or(race.now), race.now), size);
    let counts = [0, 1].map(|side| {
        format!(
            "{}: {}",
            titles[side],
            race.counts[side].last().map_or(0, |count| count.heard)
        )
    });

    html! {
        <section class="what-if-panel race-chart" aria-label="Both rooms over time">
            <div class="what-if-chart-head">
                <h2>{ "Have heard of " }<span translate="no">{ &race.book }</span></h2>
                <p class="what-if-keys" aria-hidden="true">
                    <span>{ &titles[0] }</span>
                    <span class="changed">{ &titles[1] }</span>
                </p>
            </div>
            <div class="what-if-chart" ref={container}>
                if width > 0.0 && height > 0.0 {
                    <svg
                        class="chart-drawing scaled"
                        width={px(width * scale)}
                        height={px(height * scale)}
                        viewBox={view_box((width, height))}
                        role="img"
                        aria-label={counts.join(". ")}
                    >
                        { shape_elements(&shapes) }
                    </svg>
                }
            </div>
        </section>
    }
}
