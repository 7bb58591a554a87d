//! The Spread view: coverage with theory and other seeds, messages, load, and one crosshair through all charts.

use std::rc::Rc;

use yew::prelude::*;

use super::as_table::ChartDataSection;
use super::measure_table::measure_table;
use crate::base::english::percent;
use crate::base::time::{SimTime, Span, seconds, tenths};
use crate::components::chart_context::ChartContext;
use crate::components::widgets::controls::{
    button, labelled_select, number_row, paragraph, save_picture_buttons, send_on_click, table_head,
};
use crate::components::widgets::handlers::{consume_event, send_if_some, state_setter};
use crate::components::widgets::keys::key_of;
use crate::components::widgets::shapes::{shape_elements, view_box};
use crate::components::widgets::size::use_chart_size;
use crate::components::widgets::toolbar::Toolbar;
use crate::display::chart::detection::{Table, alarms_table, detection_table, doubt_table};
use crate::display::chart::overlay::{aftermath_table, costs_table};
use crate::display::chart::{self, Chart};
use crate::display::curves::{Curves, Ranking};
use crate::display::geometry::px;
use crate::display::highlight::{Highlights, Pointed};
use crate::display::svg::Shape;
use crate::experiments::seeds::RUNS;
use crate::message::NodeId;
use crate::page::action::{Action, Figure, FileKind, TimeAction};
use crate::page::panels::SeedRunsStatus;

/// The heights of the charts, in CSS pixels.
const TALL_CHART_PX: f64 = 176.0;
const MEDIUM_CHART_PX: f64 = 128.0;
const SHORT_CHART_PX: f64 = 104.0;
/// The number of steps in which the arrow keys move the crosshair across the charts.
const ARROW_KEY_STEPS: u64 = 100;
/// The number of steps in which Page Up and Page Down do.
const PAGE_KEY_STEPS: u64 = 10;
/// The number of intervals into which the table of coverage divides the time.
const COVERAGE_INTERVALS: u64 = 20;
/// The most rows of a table with a row for each node.
const NODE_ROWS_MAX: usize = 100;

/// Properties of [`CurvesView`].
#[derive(PartialEq, Properties)]
pub struct CurvesViewProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The charts' data.
    pub curves: Rc<Curves>,
    /// The status of the runs with other seeds.
    pub seeds: SeedRunsStatus,
    /// The progress, in percent, of replaying the run to find the rumor's beginning; `None` if no replay is needed.
    pub retold: Option<u64>,
    /// The id of the rumor that the user follows.
    pub following: Option<u64>,
    /// The current instant.
    pub now: SimTime,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The highlighted nodes and messages.
    pub lit: Rc<Highlights>,
}

/// The select for the rumor on display. The `fixed_options` come first, then the `rumors`, as id and label. If `followed_rumor` is not
/// among the rumors, the fixed option at `fallback_index` is selected.
pub fn rumor_select(
    dispatch: &Callback<Action>,
    fixed_options: &[(&'static str, Action)],
    fallback_index: usize,
    rumors: &[(u64, String)],
    followed_rumor: Option<u64>,
) -> Html {
    let options = fixed_options.iter().map(|(label, _)| (*label).into());
    let options = options.chain(rumors.iter().map(|(_, label)| label.clone().into()));
    let selected_index = followed_rumor
        .and_then(|rumor| rumors.iter().position(|(id, _)| *id == rumor))
        .map_or(fallback_index, |index| index + fixed_options.len());
    let on_choice = {
        let actions: Vec<Action> = fixed_options
            .iter()
            .map(|(_, action)| action.clone())
            .collect();
        let rumor_ids: Vec<u64> = rumors.iter().map(|(rumor, _)| *rumor).collect();
        dispatch.reform(move |index: usize| match actions.get(index) {
            Some(action) => action.clone(),
            None => Action::Follow(rumor_ids.get(index - actions.len()).copied()),
        })
    };
    let options = options.collect();
    labelled_select(
        "rumor",
        "field follow",
        "Shows",
        options,
        selected_index,
        on_choice,
    )
}

/// The Spread view.
#[component]
pub fn CurvesView(props: &CurvesViewProps) -> Html {
    let dispatch = &props.dispatch;
    let curves = &props.curves;
    let now = &props.now;
    let crosshair = use_state_eq(|| None::<SimTime>);
    // A protocol that spreads no books has no charts about news; the stage adds the chart of its answers.
    let ChartContext {
        lacks_books,
        is_about_answers,
        ..
    } = use_context().unwrap_or_default();
    let spreads_books = !lacks_books;
    let crosshair_time = crosshair
        .unwrap_or(*now)
        .clamp(curves.from, curves.until.max(curves.from));
    let on_crosshair = state_setter(&crosshair);
    let fixed_options = [
        ("all news: agreement", Action::AllNews(true)),
        ("the rumor that spread last", Action::AllNews(false)),
    ];
    // The second fixed option if a single rumor is shown, the first for all news.
    let fallback_index = usize::from(curves.rumor.is_some());
    let theory_note = curves
        .prediction
        .as_ref()
        .map(|prediction| prediction.why.clone());

    let time_chart = |chart, height| {
        html! {
            <TimeChart
                {dispatch}
                {curves}
                {chart}
                {height}
                now={*now}
                crosshair={*crosshair}
                on_crosshair={on_crosshair.clone()}
            />
        }
    };
    let node_chart = |chart| {
        html! { <NodeChart {dispatch} {curves} {chart} selected={props.selected} highlights={&props.lit} /> }
    };
    html! {
        <div class="matrix-room curves-room">
            if spreads_books {
                <Toolbar class="matrix-top" label="Spread">
                    { rumor_select(dispatch, &fixed_options, fallback_index, &curves.rumors, props.following) }
                    { seeds_controls(dispatch, &props.seeds) }
                    { replay_progress(props.retold) }
                </Toolbar>
                { crosshair_slider(dispatch, curves, crosshair_time, &on_crosshair) }
            }
            <div
                class="charts"
            >
                <div class="charts-time">
                    // Failure detection comes first; only some protocols have it.
                    if curves.detection.is_some() { { time_chart(Chart::Detection, TALL_CHART_PX) } }
                    if curves.doubt.is_some() { { time_chart(Chart::Doubt, MEDIUM_CHART_PX) } }
                    if curves.alarms.is_some() { { time_chart(Chart::Alarms, SHORT_CHART_PX) } }
                    if curves.aftermath.is_some() { { time_chart(Chart::Aftermath, TALL_CHART_PX) } }
                    if spreads_books { { time_chart(Chart::Share, TALL_CHART_PX) } }
                    // That chart sorts messages by their books. Without books, the load takes its place.
                    if is_about_answers {
                        { node_chart(Chart::Load) }
                    } else {
                        { time_chart(Chart::Messages, SHORT_CHART_PX) }
                    }
                    if !curves.costs.is_empty() {
                        { time_chart(Chart::Costs, SHORT_CHART_PX) }
                    }
                </div>
                <div class="charts-side">
                    if let Some(theory_note) = theory_note { <p class="why-theory">{ theory_note }</p> }
                    if !curves.accusers.nodes.is_empty() { { node_chart(Chart::Accusers) } }
                    if !curves.known_by.nodes.is_empty() { { node_chart(Chart::InDegree) } }
                    if !is_about_answers { { node_chart(Chart::Load) } }
                    if let Some(measures) = curves.measures.filter(|_| spreads_books) {
                        <figure class="chart">
                            <figcaption><h2>{ "Measures" }</h2></figcaption>
                            { measure_table(&["This run".to_owned()], &[measures]) }
                        </figure>
                    }
                </div>
            </div>
        </div>
    }
}

/// The progress of finding the rumor's beginning, if that is going on.
pub fn replay_progress(replay_percent: Option<u64>) -> Html {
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
    let run_button =
        |label: String, should_run| button(dispatch, "small", label, Action::Seeds(should_run));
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
        SeedRunsStatus::None => run_button(format!("Compare with {RUNS} other seeds"), true),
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
    curves: &Rc<Curves>,
    time: SimTime,
    on_crosshair: &Callback<Option<SimTime>>,
) -> Html {
    let reading_text = curves.reading(time);
    let onkeydown = {
        let dispatch = dispatch.clone();
        let on_crosshair = on_crosshair.clone();
        let from = curves.from;
        let until = curves.until;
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
            aria-valuemin={curves.from.as_micros().to_string()}
            aria-valuemax={curves.until.as_micros().to_string()}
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
    let caption = chart::caption(curves, chart);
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
            { data_section(dispatch, chart, caption.title, curves) }
        </figure>
    }
}

/// A chart's title and legend.
fn chart_heading(caption: &chart::Caption) -> Html {
    let legend = caption.keys.iter().map(|(class, label)| {
        html! { <span class={classes!("chart-key", *class)}>{ label }</span> }
    });
    html! {
        <figcaption>
            <h2>{ caption.title }</h2>
            { for legend }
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
    let Some((ranking, labels)) = chart::counted(curves, chart) else {
        return Html::default();
    };
    let drawing = chart::ranking(ranking, width, 0.0);
    let caption = chart::caption(curves, chart);
    let part_labels = labels.parts;
    let rows = drawing
        .rows
        .iter()
        .zip(&ranking.nodes)
        .map(|(&(y, height), node)| {
            let is_highlighted =
                props.highlights.has_node(node.id) || props.selected == Some(node.id);
            let counts = part_labels
                .iter()
                .zip(node.parts)
                .map(|(part, count)| format!("{part} {count}"));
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
                    onclick={send_on_click(dispatch, Action::Select(Some(node.id)))}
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
            { data_section(dispatch, chart, caption.title, curves) }
        </figure>
    }
}

/// A chart's data as a table and as files.
fn data_section(
    dispatch: &Callback<Action>,
    chart: Chart,
    title: &str,
    curves: &Rc<Curves>,
) -> Html {
    let save_csv = Action::Download(FileKind::Table(chart));
    let save_buttons = html! {
        <>
            { button(dispatch, "small", "Save as CSV", save_csv) }
            { save_picture_buttons(dispatch, Figure::Chart(chart)) }
        </>
    };
    let curves = Rc::clone(curves);
    let table = Callback::from(move |()| chart_table(&curves, chart));
    html! { <ChartDataSection saves={save_buttons} label={format!("{title}, as a table")} {table} /> }
}

/// The table with a chart's data.
fn chart_table(curves: &Curves, chart: Chart) -> Html {
    match chart {
        Chart::Share => coverage_table(curves),
        Chart::Messages => messages_table(curves),
        Chart::Detection => plain_table(detection_table(curves)),
        Chart::Doubt => plain_table(doubt_table(curves)),
        Chart::Alarms => plain_table(alarms_table(curves)),
        Chart::Costs => plain_table(costs_table(curves)),
        Chart::Aftermath => plain_table(aftermath_table(curves)),
        Chart::Load | Chart::Accusers | Chart::InDegree => chart::counted(curves, chart)
            .map_or_else(Html::default, |(ranking, labels)| {
                node_table(ranking, labels.parts)
            }),
    }
}

/// Formats the instants of a table's rows with enough digits to tell them apart.
fn time_labels(instants: &[SimTime]) -> Vec<String> {
    for format in [tenths, seconds] {
        let labels: Vec<String> = instants.iter().copied().map(format).collect();
        if labels.windows(2).all(|pair| pair[0] != pair[1]) {
            return labels;
        }
    }
    instants.iter().map(SimTime::to_string).collect()
}

/// The coverage over time, beside theory and the quantiles of the other seeds.
fn coverage_table(curves: &Curves) -> Html {
    let duration_us = curves.until.since(curves.from).as_micros();
    let mut instants: Vec<SimTime> = (0..=COVERAGE_INTERVALS)
        .map(|step| curves.from + Span::from_micros(duration_us * step / COVERAGE_INTERVALS))
        .collect();
    instants.dedup();
    let labels = time_labels(&instants);
    let rows = instants.into_iter().zip(labels).map(|(time, label)| {
        let reading = curves.at(time);
        let share_of_ppm = |ppm: u32| f64::from(ppm) / 1e6;
        let quantile = |index: usize| reading.band.map(|band| share_of_ppm(band[index]));
        let shares = [reading.share.map(share_of_ppm), reading.theory];
        let shares = shares.into_iter().chain([0, 1, 2].map(quantile));
        let cells = shares.map(|share| share.map_or("-".to_owned(), percent));
        number_row(label, cells)
    });
    html! {
        <table class="numbers">
            { table_head("", &["At", "this run", "theory",  "seeds 5%", "50%", "95%"]) }
            <tbody>{ for rows }</tbody>
        </table>
    }
}

/// The number of messages over time, by outcome.
fn messages_table(curves: &Curves) -> Html {
    let starts: Vec<SimTime> = curves.bars.iter().map(|bar| bar.from).collect();
    let rows = curves
        .bars
        .iter()
        .zip(time_labels(&starts))
        .map(|(bar, label)| {
            let cells = [bar.news, bar.repeats, bar.lost].map(|count| count.to_string());
            number_row(label, cells)
        });
    html! {
        <table class="numbers">
            { table_head("", &["From", "news", "repeats", "lost"]) }
            <tbody>{ for rows }</tbody>
        </table>
    }
}

/// A row for each node, with a column for each part of its bar.
fn node_table(ranking: &Ranking, part_labels: &[&'static str]) -> Html {
    let rows = ranking.nodes.iter().take(NODE_ROWS_MAX).map(|node| {
        let numbers = node.parts.iter().take(part_labels.len());
        let name = format!("{}:{}", node.name, node.id.port().unwrap_or_default());
        number_row(name, numbers.map(u64::to_string))
    });
    let unlisted_count = ranking.nodes.len().saturating_sub(NODE_ROWS_MAX);
    let headers: Vec<&'static str> = ["Node"].iter().chain(part_labels).copied().collect();
    html! {
        <>
            <table class="numbers">{ table_head("", &headers) }<tbody>{ for rows }</tbody></table>
            if unlisted_count > 0 { { paragraph("note", format!("The CSV has {unlisted_count} more nodes.")) } }
        </>
    }
}

/// A table whose cells are formatted already; the first of each row is its header.
fn plain_table((headers, rows): Table) -> Html {
    let rows = rows.into_iter().map(|cells| {
        let mut cells = cells.into_iter();
        number_row(cells.next().unwrap_or_default(), cells)
    });
    html! { <table class="numbers">{ table_head("", headers) }<tbody>{ for rows }</tbody></table> }
}
