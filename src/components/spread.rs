//! The Spread view: how many have heard of the followed book, and what that has cost. Without one book, it has the charts of all news
//! and of the protocol, with one crosshair through them.

use std::rc::Rc;

use yew::prelude::*;

use super::side_views::{REPLAYING, foot, menu_switch, panel, table_region};
use crate::analysis::curves::Curves;
use crate::analysis::highlight::{Highlights, Pointed};
use crate::base::time::{SimTime, Span};
use crate::components::question::NumericAnswers;
use crate::components::widgets::controls::{
    button, paragraph, save_picture_buttons, send_on_click,
};
use crate::components::widgets::handlers::{consume_event, send_if_some, state_setter};
use crate::components::widgets::keys::key_of;
use crate::components::widgets::shapes::{shape_elements, view_box};
use crate::components::widgets::size::use_chart_size;
use crate::draw::geometry::px;
use crate::draw::svg::Shape;
use crate::experiments::seeds::RUNS;
use crate::message::NodeId;
use crate::page::action::{Action, SelectAction};
use crate::page::chart::{self, Chart};
use crate::page::share::action::{FileKind, ShareAction, Sheet};
use crate::page::side_views::room_facts::RoomFacts;
use crate::page::spread::action::SpreadAction;
use crate::page::spread::book_curve::BookCurve;
use crate::page::spread::{SeedRunsStatus, SpreadView};
use crate::page::time::action::TimeAction;
use bill::bill_panel;
use book::BookChart;
use measure_table::measure_table;
use tables::chart_table;

mod bill;
mod book;
pub(crate) mod measure_table;
mod tables;

/// The heights of the charts, in CSS pixels.
const TALL_CHART_PX: f64 = 176.0;
const MEDIUM_CHART_PX: f64 = 128.0;
const SHORT_CHART_PX: f64 = 104.0;
/// The number of steps in which the arrow keys move the crosshair across the charts.
const ARROW_KEY_STEPS: u64 = 100;
/// The number of steps in which Page Up and Page Down do.
const PAGE_KEY_STEPS: u64 = 10;

#[derive(PartialEq, Properties)]
pub(crate) struct SpreadProps {
    pub dispatch: Callback<Action>,
    pub view: SpreadView,
    /// The progress of the replay that finds the rumor's beginning, if one is needed.
    pub replay_percent: Option<u64>,
    /// A part of the followed book's spread is still being read from a replay.
    pub is_replaying: bool,
    pub now: SimTime,
    pub selected: Option<NodeId>,
    pub lit: Rc<Highlights>,
    pub room: RoomFacts,
}

/// The Spread view.
#[component]
pub(crate) fn Spread(props: &SpreadProps) -> Html {
    let SpreadProps { view, room, .. } = props;
    let curves = &view.curves;
    let crosshair = use_state_eq(|| None::<SimTime>);
    let shows_tables = use_state_eq(|| false);
    let shows_all_charts = use_state_eq(|| false);

    // Until a book's first rumor has been found, `curves` is about all news.
    let is_awaited = view.curve.is_some() && curves.rumor.is_none();
    let charts = if is_awaited {
        Vec::new()
    } else {
        available_charts(curves, room)
    };
    let controls = html! {
        <>
            if !props.is_replaying { { replay_progress(props.replay_percent) } }
            if !room.lacks_books && !is_awaited { { seeds_controls(&props.dispatch, &props.view.seeds) } }
        </>
    };
    let menu = html! {
        <>
            if is_awaited {
                { paragraph("group", "Tables and exports follow once the book's first message has been found.") }
            } else {
                if view.curve.is_some() { { menu_switch("All charts", &shows_all_charts) } }
                { menu_switch("As tables", &shows_tables) }
            }
            { for charts.iter().map(|chart| export_row(props, *chart)) }
        </>
    };

    if let Some(curve) = view
        .curve
        .as_ref()
        .filter(|_| is_awaited || !*shows_all_charts && !*shows_tables)
    {
        let keys = Some(chart::keys(curves)).filter(|keys| keys.len() > 1 && !is_awaited);
        let has_fallen = curve
            .counts
            .windows(2)
            .any(|pair| pair[1].heard < pair[0].heard);
        let title = if has_fallen {
            "How many have it"
        } else {
            "How many have heard"
        };
        let comparisons = keys.as_ref().map(|_| Rc::clone(curves));
        return html! {
            <>
                <div class="view-pair">
                    { panel("", title, controls, book_chart(props, curve, comparisons)) }
                    { bill_panel(view.bill.as_deref(), &room.colours) }
                </div>
                { foot(legend(&keys.unwrap_or_default()), menu) }
            </>
        };
    }

    let body = all_charts(props, &charts, &crosshair, *shows_tables);
    html! { <>{ panel("", "How fast, and at what cost", controls, body) }{ foot(Html::default(), menu) }</> }
}

/// The curve of the followed book, with the notes below it.
fn book_chart(props: &SpreadProps, curve: &Rc<BookCurve>, comparisons: Option<Rc<Curves>>) -> Html {
    let band = comparisons.as_ref().and_then(|curves| curves.band.as_ref());
    let seeds_note = band
        .filter(|band| !band.notes.is_empty())
        .map(|band| format!("Of the other seeds: {}.", band.notes));
    let luck = band
        .filter(|_| props.view.seeds == SeedRunsStatus::Done)
        .map(|band| curve.luck_in_words(band) + " ");
    let theory_note = comparisons.as_deref().map(theory_note);
    html! {
        <>
            <BookChart
                dispatch={&props.dispatch}
                {curve}
                {comparisons}
                now={Some(props.now).filter(|now| *now < curve.known_until)}
            />
            <p class="view-note">
                { for luck }
                { if props.is_replaying { REPLAYING } else { &props.view.missing } }
                { " " }
                { for seeds_note }
            </p>
            { for theory_note }
        </>
    }
}

/// The reason for the curve of theory, if there is such a curve.
fn theory_note(curves: &Curves) -> Html {
    let prediction = curves
        .prediction
        .as_ref()
        .filter(|prediction| !prediction.curve.is_empty());
    prediction.map_or_else(Html::default, |prediction| {
        paragraph("why-theory", prediction.why.clone())
    })
}

/// Returns the charts that have data, in their order on the page. Failure detection comes first; only some protocols have it.
fn available_charts(curves: &Curves, room: &RoomFacts) -> Vec<Chart> {
    let all = [
        (Chart::Detection, curves.detection.is_some()),
        (Chart::Doubt, curves.doubt.is_some()),
        (Chart::Alarms, curves.alarms.is_some()),
        (Chart::Aftermath, curves.aftermath.is_some()),
        (Chart::Share, !room.lacks_books),
        // That chart sorts messages by their books.
        (Chart::Messages, !room.is_about_answers),
        (Chart::Costs, !curves.costs.is_empty()),
        (Chart::Accusers, !curves.accusers.nodes.is_empty()),
        (Chart::InDegree, !curves.known_by.nodes.is_empty()),
        (Chart::Load, true),
    ];
    all.into_iter()
        .filter_map(|(chart, has_data)| has_data.then_some(chart))
        .collect()
}

/// The charts over time, and beside them those by node.
fn all_charts(
    props: &SpreadProps,
    charts: &[Chart],
    crosshair: &UseStateHandle<Option<SimTime>>,
    shows_tables: bool,
) -> Html {
    let SpreadProps {
        dispatch,
        view,
        room,
        ..
    } = props;
    let curves = &view.curves;
    let on_crosshair = state_setter(crosshair);
    let time = crosshair
        .unwrap_or(props.now)
        .clamp(curves.from, curves.until.max(curves.from));
    let is_by_node = |chart: &&Chart| chart::kinds::counted(curves, **chart).is_some();
    let is_aside =
        |chart: &&Chart| is_by_node(chart) && !(room.is_about_answers && **chart == Chart::Load);
    let figure = |&chart: &Chart| {
        let height = match chart {
            Chart::Detection | Chart::Aftermath | Chart::Share => TALL_CHART_PX,
            Chart::Doubt => MEDIUM_CHART_PX,
            _ => SHORT_CHART_PX,
        };
        html! {
            <div key={key_of(chart as usize)}>
                if is_by_node(&&chart) {
                    <NodeChart {dispatch} {curves} {chart} selected={props.selected} highlights={&props.lit} />
                } else {
                    <TimeChart
                        {dispatch}
                        {curves}
                        {chart}
                        {height}
                        now={props.now}
                        crosshair={**crosshair}
                        on_crosshair={&on_crosshair}
                    />
                }
                if shows_tables {
                    { table_region(format!("{}, as a table", chart::kinds::caption(curves, chart).title), chart_table(curves, chart)) }
                }
            </div>
        }
    };

    html! {
        <div class="view-scroll" tabindex="0" role="region" aria-label="Charts">
            <NumericAnswers />
            if curves.rumor.is_some() {
                <p class="view-note">
                    <strong>
                        { if view.curve.is_some() { "Only the waves that brought news." } else { "Only one wave." } }
                    </strong>
                    { " Unlike the meter, these charts count a node from its first copy on, even an old or altered one." }
                </p>
            }
            if !room.lacks_books {
                { crosshair_slider(dispatch, (curves.from, curves.until), time, curves.reading(time), &on_crosshair) }
            }
            <div class="charts">
                <div class="charts-time">{ for charts.iter().filter(|chart| !is_aside(chart)).map(figure) }</div>
                <div class="charts-side">
                    { theory_note(curves) }
                    <>{ for charts.iter().filter(is_aside).map(figure) }</>
                    if let Some(measures) = curves.measures.filter(|_| !room.lacks_books) {
                        <figure class="chart">
                            <figcaption><h3>{ "Measures" }</h3></figcaption>
                            { measure_table(&["This run".to_owned()], &[measures]) }
                        </figure>
                    }
                </div>
            </div>
        </div>
    }
}

/// The buttons that save a chart's data or its picture.
fn export_row(props: &SpreadProps, chart: Chart) -> Html {
    let title = chart::kinds::caption(&props.view.curves, chart).title;
    html! {
        <div class="view-exports" role="group" aria-label={title}>
            <p>{ title }</p>
            { button(&props.dispatch, "small", "Save as CSV", Action::Share(ShareAction::Download(FileKind::Table(chart)))) }
            { save_picture_buttons(&props.dispatch, Sheet::Chart(chart)) }
        </div>
    }
}

fn legend(keys: &[(&'static str, String)]) -> Html {
    keys.iter()
        .map(
            |(class, label)| html! { <span class={classes!("chart-key", *class)}>{ label }</span> },
        )
        .collect()
}

/// The progress of finding the rumor's beginning, if that is going on.
pub(crate) fn replay_progress(replay_percent: Option<u64>) -> Html {
    match replay_percent {
        None => Html::default(),
        Some(percent) => html! {
            <span class="note retelling" title="The log no longer has it, so the run is replayed.">
                { format!("Finding the rumor's beginning: {percent}%") }
            </span>
        },
    }
}

/// The button that runs other seeds, and their progress.
fn seeds_controls(dispatch: &Callback<Action>, status: &SeedRunsStatus) -> Html {
    let run_button = |label: String, should_run| {
        button(
            dispatch,
            "small",
            label,
            Action::Spread(SpreadAction::OtherSeeds(should_run)),
        )
    };
    let progress = |done: u64| {
        html! {
            <>
                <progress
                    class="seeds-progress"
                    max={RUNS.to_string()}
                    value={done.to_string()}
                    aria-label="Runs with other seeds"
                />
                <span class="note">{ format!("{done} of {RUNS} runs") }</span>
            </>
        }
    };
    let content = match status {
        SeedRunsStatus::None => run_button(format!("Was it luck? {RUNS} runs"), true),
        SeedRunsStatus::Going(done) => {
            html! { <>{ run_button("Stop".to_owned(), false) }{ progress(*done) }</> }
        }
        SeedRunsStatus::Stopped(done) => {
            html! { <>{ run_button("Go on".to_owned(), true) }{ progress(*done) }</> }
        }
        SeedRunsStatus::Done => run_button("Hide the other seeds".to_owned(), false),
        SeedRunsStatus::Refused(reason) => {
            html! { <span class="note">{ format!("Other seeds cannot be compared: {reason}.") }</span> }
        }
    };
    html! { <div class="seeds-part" role="group" aria-label="Other seeds">{ content }</div> }
}

/// The values at the crosshair. The element is also a slider: arrow keys move the crosshair, and Enter seeks to it.
fn crosshair_slider(
    dispatch: &Callback<Action>,
    (from, until): (SimTime, SimTime),
    time: SimTime,
    reading_text: String,
    on_crosshair: &Callback<Option<SimTime>>,
) -> Html {
    let onkeydown = {
        let dispatch = dispatch.clone();
        let on_crosshair = on_crosshair.clone();

        Callback::from(move |event: KeyboardEvent| {
            let duration_us = until.since(from).as_micros();
            let arrow_step_us = (duration_us / ARROW_KEY_STEPS).max(1);
            let page_step_us = (duration_us / PAGE_KEY_STEPS).max(1);
            let target = match event.key().as_str() {
                "ArrowRight" | "ArrowUp" => time + Span::from_micros(arrow_step_us),
                "ArrowLeft" | "ArrowDown" => time - Span::from_micros(arrow_step_us),
                "PageUp" => time + Span::from_micros(page_step_us),
                "PageDown" => time - Span::from_micros(page_step_us),
                "Home" => from,
                "End" => until,
                "Enter" => {
                    consume_event(&event);
                    dispatch.emit(Action::Time(TimeAction::Seek(time)));
                    return;
                }
                "Escape" => {
                    on_crosshair.emit(None);
                    return;
                }
                _ => return,
            };
            consume_event(&event);
            on_crosshair.emit(Some(target.clamp(from, until)));
        })
    };
    html! {
        <p
            id="crosshair"
            class="reading"
            role="slider"
            tabindex="0"
            aria-label="Instant in the charts"
            aria-valuemin={from.as_micros().to_string()}
            aria-valuemax={until.as_micros().to_string()}
            aria-valuenow={time.as_micros().to_string()}
            aria-valuetext={reading_text.clone()}
            title="Arrow keys move the crosshair, Enter goes there"
            {onkeydown}
        >
            { reading_text }
        </p>
    }
}

#[derive(PartialEq, Properties)]
struct TimeChartProps {
    dispatch: Callback<Action>,
    curves: Rc<Curves>,
    chart: Chart,
    height: f64,
    now: SimTime,
    /// The time at the crosshair, if it is shown.
    crosshair: Option<SimTime>,
    on_crosshair: Callback<Option<SimTime>>,
}

/// A chart whose horizontal axis is time.
#[component]
fn TimeChart(props: &TimeChartProps) -> Html {
    let dispatch = &props.dispatch;
    let curves = &props.curves;
    let on_crosshair = &props.on_crosshair;
    let chart = props.chart;
    let height = props.height;
    let container = use_node_ref();
    let ((width, _), scale) = use_chart_size(&container);
    let size = (width, height);
    let plot_and_drawing = use_memo((Rc::clone(curves), chart, size), |_| {
        let (plot, chart_shapes) = chart::drawn(curves, chart, size, 0.0);
        (plot, shape_elements(&chart_shapes))
    });
    let (plot, drawing) = (*plot_and_drawing).clone();
    // Two charts have another kind of time on their axis, so a click cannot go there.
    let has_run_time_axis = !matches!(chart, Chart::Detection | Chart::Aftermath);
    let cursor =
        |class, time: Option<SimTime>| plot.cursor(class, time.filter(|_| has_run_time_axis)?);
    let now_cursor = cursor("cursor now", Some(props.now));
    let crosshair_cursor = cursor("cursor cross", props.crosshair);
    let cursors: Vec<Shape> = now_cursor.into_iter().chain(crosshair_cursor).collect();
    let onpointermove = on_crosshair.reform(move |event: PointerEvent| {
        has_run_time_axis.then(|| plot.instant(f64::from(event.offset_x()) / scale))
    });
    let onpointerleave = on_crosshair.reform(|_: PointerEvent| None);
    let onclick = send_if_some(dispatch, move |event: MouseEvent| {
        let time = plot.instant(f64::from(event.offset_x()) / scale);
        has_run_time_axis.then_some(Action::Time(TimeAction::Seek(time)))
    });
    let caption = chart::kinds::caption(curves, chart);
    let band = curves.band.as_ref();
    let band_with_notes = band.filter(|band| chart == Chart::Share && !band.notes.is_empty());
    html! {
        <figure class="chart">
            { chart_heading(&caption) }
            <div class="chart-room" ref={container} style={format!("height: {}px", px(height * scale))}>
                if width > 0.0 {
                    <svg
                        class="chart-drawing scaled"
                        width={px(width * scale)}
                        height={px(height * scale)}
                        viewBox={view_box((width, height))}
                        role="img"
                        aria-label={caption.said}
                        {onpointermove}
                        {onpointerleave}
                        {onclick}
                    >
                        // Makes the space between the lines react to the pointer, too.
                        <rect class="ground" width={px(width)} height={px(height)} />
                        { drawing }
                        { shape_elements(&cursors) }
                    </svg>
                }
            </div>
            if let Some(band) = band_with_notes { { paragraph("note", format!("Of the other seeds: {}.", band.notes)) } }
            if !caption.explained.is_empty() { { paragraph("note", caption.explained) } }
        </figure>
    }
}

/// A chart's title and legend.
fn chart_heading(caption: &chart::Caption) -> Html {
    html! {
        <figcaption>
            <h3>{ caption.title }</h3>
            { legend(&caption.keys) }
            if !caption.note.is_empty() { <span class="note">{ &caption.note }</span> }
        </figcaption>
    }
}

#[derive(PartialEq, Properties)]
struct NodeChartProps {
    dispatch: Callback<Action>,
    curves: Rc<Curves>,
    chart: Chart,
    selected: Option<NodeId>,
    highlights: Rc<Highlights>,
}

/// A bar chart with a bar for each node.
#[component]
fn NodeChart(props: &NodeChartProps) -> Html {
    let dispatch = &props.dispatch;
    let curves = &props.curves;
    let chart = props.chart;
    let container = use_node_ref();
    let ((width, _), scale) = use_chart_size(&container);
    let Some((ranking, labels)) = chart::kinds::counted(curves, chart) else {
        return Html::default();
    };
    let drawing = chart::ranking(ranking, width, 0.0);
    let caption = chart::kinds::caption(curves, chart);
    let part_labels = labels.parts;
    let rows = drawing.rows.iter().zip(&ranking.nodes).map(|(&(y, height), node)| {
            let is_highlighted =
                props.highlights.has_node(node.id) || props.selected == Some(node.id);
            let counts = part_labels.iter().zip(node.parts).map(|(part, count)| format!("{part} {count}"));
            let counts: Vec<String> = counts.collect();
            html! {
                <rect
                    key={key_of(node.id)}
                    class={classes!("load-row", is_highlighted.then_some("lit"))}
                    data-point={Pointed::Node(node.id).to_string()}
                    x="0.5"
                    y={px(y)}
                    width={px((width - 1.0).max(0.0))}
                    height={px(height)}
                    onclick={send_on_click(dispatch, Action::Select(SelectAction::Node(Some(node.id))))}
                >
                    <title>{ format!("{}: {}", node.name, counts.join(", ")) }</title>
                </rect>
            }
        });
    html! {
        <figure class="chart">
            { chart_heading(&caption) }
            <div class="chart-room" ref={container} style={format!("height: {}px", px(drawing.height * scale))}>
                if width > 0.0 {
                    <svg
                        class="chart-drawing scaled"
                        width={px(width * scale)}
                        height={px(drawing.height * scale)}
                        viewBox={view_box((width, drawing.height))}
                        role="img"
                        aria-label={caption.said}
                    >
                        { shape_elements(&drawing.shapes) }
                        { for rows }
                    </svg>
                }
            </div>
            if !caption.explained.is_empty() { { paragraph("note", caption.explained) } }
        </figure>
    }
}
