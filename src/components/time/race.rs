//! The two rooms of a race, and the chart of who has heard.

use std::rc::Rc;

use yew::prelude::*;

use crate::components::room::picture::{PictureFrame, PictureProps};
use crate::components::widgets::shapes::{shape_elements, view_box};
use crate::components::widgets::size::use_chart_size;
use crate::display::chart;
use crate::display::geometry::px;
use crate::display::layout::{Layout, PLANNED_MAX};
use crate::page::race::{Race, Runner};
use crate::page::room::following::UNFOLLOWED_MAX;
use crate::page::room_view::RoomView;

/// One room, below its title and its figures. Both rooms have the same seats, whatever their links.
pub(super) fn room(
    runner: &Runner,
    mut picture_props: PictureProps,
    playground: &RoomView,
) -> Html {
    let snapshot = &picture_props.snapshot;
    let messages = runner.messages();
    let count = snapshot.nodes.len();
    // Rows leave the discs larger than a ring.
    if count > PLANNED_MAX || count > UNFOLLOWED_MAX && snapshot.choice.knows_everybody() {
        picture_props.layout.get_or_insert(Layout::Grid);
    }

    let room_view = RoomView {
        followed_news: Some(Rc::clone(&runner.followed)),
        seats: playground.seats.clone(),
        has_books: true,
        ..RoomView::default()
    };
    html! {
        <>
            <p class="runner">
                <strong class="runner-title" title={runner.title.clone()}>{ &runner.title }</strong>
                <strong class="runner-count">{ runner.score() }</strong>
                <span class="runner-messages">{ messages }</span>
            </p>
            <PictureFrame {picture_props} room_view={Rc::new(room_view)} />
        </>
    }
}

/// Who is ahead, and what it has cost.
pub(super) fn verdict(race: &Race) -> Html {
    let [standing, cost] = race.verdict();
    html! { <p class="race-verdict"><strong>{ standing }</strong>{ " " }{ cost }</p> }
}

#[derive(PartialEq, Properties)]
pub(super) struct RaceChartProps {
    pub race: Rc<Race>,
}

/// The number who have heard in both runs, over time.
#[component]
pub(super) fn RaceChart(RaceChartProps { race }: &RaceChartProps) -> Html {
    let container = use_node_ref();
    let (size @ (width, height), scale) = use_chart_size(&container);
    let [a, b] = &race.sides;
    let shapes = chart::race::shapes(
        [&a.counts, &b.counts],
        (a.start.min(b.start), race.now),
        size,
    );
    let counts = race
        .sides
        .each_ref()
        .map(|runner| format!("{}: {}", runner.title, runner.score()));

    html! {
        <div class="race-chart">
            <p>{ "Have heard of " }<span translate="no">{ race.book() }</span></p>
            <div class="compare-chart" ref={container}>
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
            <small>
                { "Counted from the book's start until all have heard. Questions for news count as messages." }
            </small>
        </div>
    }
}
