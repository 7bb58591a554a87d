//! The Spread view: coverage with theory and other seeds, messages, load, and one crosshair through all charts.

use std::rc::Rc;

use yew::prelude::*;

use super::as_table::AsTable;
use super::measure_table::measure_table;
use crate::base::english::percent;
use crate::base::time::tenths;
use crate::base::time::{SimTime, Span};
use crate::components::room::context::RoomContext;
use crate::components::widgets::controls::{
    button, choice, heads, number_row, press, save_picture, small,
};
use crate::components::widgets::handlers::{consume, send_some, store};
use crate::components::widgets::shapes::shapes;
use crate::components::widgets::size::use_size;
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

/// The height of the first chart, in CSS pixels.
const SHARE_PX: f64 = 176.0;
const MESSAGES_PX: f64 = 104.0;
const DOUBT_PX: f64 = 128.0;
/// The number of steps across the charts for the arrow keys, and for the page keys.
const STEPS: (u64, u64) = (100, 10);
/// The number of rows in the table of coverage, and the most in the table of load.
const SHARE_ROWS: u64 = 20;
const LOAD_ROWS_MAX: usize = 100;

/// The state of the runs with other seeds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Seeds {
    /// Not requested.
    #[default]
    None,
    /// Running; this many are done.
    Going(u64),
    /// Stopped after this many; they can continue.
    Stopped(u64),
    /// All done.
    Done,
    /// Not possible, with the reason.
    Refused(String),
}

/// Properties of [`CurvesView`].
#[derive(PartialEq, Properties)]
pub struct CurvesViewProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The charts' data.
    pub curves: Rc<Curves>,
    /// The state of the runs with other seeds.
    pub seeds: Seeds,
    /// The progress, in percent, of replaying the run to find the rumor's beginning; `None` if that is not needed.
    pub retold: Option<u64>,
    /// The traced rumor.
    pub following: Option<u64>,
    /// The current instant.
    pub now: SimTime,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The highlighted nodes and messages.
    pub lit: Rc<Highlights>,
}

/// Returns the select for the rumor on display: the first options are `fixed`, the others are rumors.
pub fn rumor_choice(
    dispatch: &Callback<Action>,
    fixed: &[(&'static str, Action)],
    is_fixed: usize,
    rumors: &[(u64, String)],
    following: Option<u64>,
) -> Html {
    let options = fixed.iter().map(|(words, _)| (*words).into());
    let options = options.chain(rumors.iter().map(|(_, words)| words.clone().into()));
    let chosen = following
        .and_then(|rumor| rumors.iter().position(|(other, _)| *other == rumor))
        .map_or(is_fixed, |place| place + fixed.len());
    let on_choice = {
        let actions: Vec<Action> = fixed.iter().map(|(_, action)| action.clone()).collect();
        let rumors: Vec<u64> = rumors.iter().map(|(rumor, _)| *rumor).collect();
        dispatch.reform(move |at: usize| match actions.get(at) {
            Some(action) => action.clone(),
            None => Action::Follow(rumors.get(at - actions.len()).copied()),
        })
    };
    let options = options.collect();
    choice("rumor", "field follow", "Shows", options, chosen, on_choice)
}

/// The Spread view.
#[component]
pub fn CurvesView(props: &CurvesViewProps) -> Html {
    let (dispatch, curves, now) = (&props.dispatch, &props.curves, &props.now);
    let cross = use_state_eq(|| None::<SimTime>);
    // Where no books are spread, the chart of the answers takes the place of those about news.
    let has_news = use_context::<RoomContext>().is_none_or(|room| room.has_books);
    let here = cross
        .unwrap_or(*now)
        .clamp(curves.from, curves.until.max(curves.from));
    let on_cross = store(&cross);
    let fixed = [
        ("all news: agreement", Action::AllNews(true)),
        ("the rumor with the latest news", Action::AllNews(false)),
    ];
    let is_rumor = usize::from(curves.rumor.is_some());
    let why = curves.prediction.as_ref().map(|it| it.why.clone());
    let about_serf = "Serf's published formula, with a round as the mean latency and the number of peers as the \
        fanout. It assumes random fanouts, and even then predicts about twice the real time.";
    let time_chart = |chart, height| {
        html! { <TimeChart {dispatch} {curves} {chart} {height} now={*now} cross={*cross} on_cross={on_cross.clone()} /> }
    };
    let node_chart = |chart| {
        html! { <NodeChart {dispatch} {curves} {chart} selected={props.selected} lit={&props.lit} /> }
    };
    html! {
        <div class="matrix-room curves-room">
            if has_news {
                <Toolbar class="matrix-top" label="Spread">
                    { rumor_choice(dispatch, &fixed, is_rumor, &curves.rumors, props.following) }
                    { seeds_part(dispatch, &props.seeds) }
                    { replay_progress(props.retold) }
                </Toolbar>
                { slider(dispatch, curves, here, &on_cross) }
            }
            <div
                class="charts"
            >
                <div class="charts-time">
                    // Failure detection comes first; only some protocols have it.
                    if curves.detection.is_some() { { time_chart(Chart::Detection, SHARE_PX) } }
                    if curves.doubt.is_some() { { time_chart(Chart::Doubt, DOUBT_PX) } }
                    if curves.alarms.is_some() { { time_chart(Chart::Alarms, MESSAGES_PX) } }
                    if curves.aftermath.is_some() { { time_chart(Chart::Aftermath, SHARE_PX) } }
                    if has_news { { time_chart(Chart::Share, SHARE_PX) } }
                    { time_chart(Chart::Messages, MESSAGES_PX) }
                    if !curves.costs.is_empty() { { time_chart(Chart::Costs, MESSAGES_PX) } }
                </div>
                <div class="charts-side">
                    if let Some(why) = why {
                        <p class="why-theory">{ why }</p>
                        <details class="chart-more">
                            <summary>{ "About Serf's formula" }</summary>
                            { small("note", about_serf) }
                        </details>
                    }
                    if !curves.accusers.nodes.is_empty() {
                        { node_chart(Chart::Accusers) }
                    }
                    if !curves.known_by.nodes.is_empty() { { node_chart(Chart::InDegree) } }
                    { node_chart(Chart::Load) }
                    if let Some(measures) = curves.measures.filter(|_| has_news) {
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
pub fn replay_progress(retold: Option<u64>) -> Html {
    match retold {
        None => Html::default(),
        Some(percent) => html! {
            <span class="note retelling" title="The log no longer has it, so the run is replayed while it is paused.">
                { format!("Finding the rumor's beginning: {percent}%") }
            </span>
        },
    }
}

/// The button that runs other seeds, and their progress.
fn seeds_part(dispatch: &Callback<Action>, seeds: &Seeds) -> Html {
    let ask = |label: String, on| button(dispatch, "small", label, Action::Seeds(on));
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
    let inner = match seeds {
        Seeds::None => ask(format!("Compare with {RUNS} other seeds"), true),
        Seeds::Going(done) => html! { <>{ ask("Stop".to_owned(), false) }{ progress(*done) }</> },
        Seeds::Stopped(done) => html! { <>{ ask("Go on".to_owned(), true) }{ progress(*done) }</> },
        Seeds::Done => ask("Hide the other seeds".to_owned(), false),
        Seeds::Refused(why) => {
            html! { <span class="note">{ format!("Other seeds cannot be compared: {why}.") }</span> }
        }
    };
    html! { <div class="seeds-part" role="group" aria-label="Other seeds">{ inner }</div> }
}

/// The readings at the crosshair, which is also a slider for the keyboard.
fn slider(
    dispatch: &Callback<Action>,
    curves: &Rc<Curves>,
    here: SimTime,
    on_cross: &Callback<Option<SimTime>>,
) -> Html {
    let reading = curves.reading(here);
    let onkeydown = {
        let (dispatch, on_cross) = (dispatch.clone(), on_cross.clone());
        let (from, until) = (curves.from, curves.until);
        Callback::from(move |event: KeyboardEvent| {
            let whole = until.since(from).as_micros();
            let (small, large) = ((whole / STEPS.0).max(1), (whole / STEPS.1).max(1));
            let to = match event.key().as_str() {
                "ArrowRight" | "ArrowUp" => here + Span::from_micros(small),
                "ArrowLeft" | "ArrowDown" => here - Span::from_micros(small),
                "PageUp" => here + Span::from_micros(large),
                "PageDown" => here - Span::from_micros(large),
                "Home" => from,
                "End" => until,
                "Enter" => {
                    consume(&event);
                    dispatch.emit(Action::Time(TimeAction::Seek(here)));
                    return;
                }
                "Escape" => {
                    on_cross.emit(None);
                    return;
                }
                _ => return,
            };
            consume(&event);
            on_cross.emit(Some(to.clamp(from, until)));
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
            aria-valuenow={here.as_micros().to_string()}
            aria-valuetext={reading.clone()}
            title="Arrow keys move the crosshair, Enter goes there"
            {onkeydown}
        >
            { reading }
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
    cross: Option<SimTime>,
    on_cross: Callback<Option<SimTime>>,
}

/// A chart whose horizontal axis is time.
#[component]
fn TimeChart(props: &TimeChartProps) -> Html {
    let (dispatch, curves, on_cross) = (&props.dispatch, &props.curves, &props.on_cross);
    let (chart, height) = (props.chart, props.height);
    let room = use_node_ref();
    let (width, _) = use_size(&room);
    let size = (width, height);
    let drawn = use_memo((Rc::clone(curves), chart, size), |_| {
        let (plot, drawn) = chart::drawn(curves, chart, size, 0.0);
        (plot, shapes(&drawn))
    });
    let plot = drawn.0;
    // Two charts have another kind of time on their axis, so a click cannot go there.
    let is_of_run = !matches!(chart, Chart::Detection | Chart::Aftermath);
    let cursor = |class, at: Option<SimTime>| plot.cursor(class, at.filter(|_| is_of_run)?);
    let now = cursor("cursor now", Some(props.now));
    let cross = cursor("cursor cross", props.cross);
    let cursors: Vec<Shape> = now.into_iter().chain(cross).collect();
    let onpointermove = on_cross.reform(move |event: PointerEvent| {
        is_of_run.then(|| plot.instant(f64::from(event.offset_x())))
    });
    let onpointerleave = on_cross.reform(|_: PointerEvent| None);
    let onclick = send_some(dispatch, move |event: MouseEvent| {
        let there = plot.instant(f64::from(event.offset_x()));
        is_of_run.then_some(Action::Time(TimeAction::Seek(there)))
    });
    let about = chart::caption(curves, chart);
    let band = curves.band.as_ref();
    let notes = band.filter(|band| chart == Chart::Share && !band.notes.is_empty());
    html! {
        <figure class="chart">
            { heading(&about) }
            <div class="chart-room" ref={room} style={format!("height: {}px", px(height))}>
                if width > 0.0 {
                    <svg
                        class="chart-drawing"
                        width={px(width)}
                        height={px(height)}
                        role="img"
                        aria-label={about.said}
                        {onpointermove}
                        {onpointerleave}
                        {onclick}
                    >
                        // Makes the space between the lines react to the pointer, too.
                        <rect class="ground" width={px(width)} height={px(height)} />
                        { drawn.1.clone() }
                        { shapes(&cursors) }
                    </svg>
                }
            </div>
            if let Some(band) = notes { { small("note", format!("Of the other seeds: {}.", band.notes)) } }
            if !about.explained.is_empty() { { small("note", about.explained) } }
            { table_and_files(dispatch, chart, about.title, curves) }
        </figure>
    }
}

/// A chart's title and key.
fn heading(about: &chart::Caption) -> Html {
    let keyed = about.keys.iter().map(|(class, words)| {
        html! { <span class={classes!("chart-key", *class)}>{ words }</span> }
    });
    html! {
        <figcaption>
            <h2>{ about.title }</h2>
            { for keyed }
            if !about.note.is_empty() { <span class="note">{ &about.note }</span> }
        </figcaption>
    }
}

#[derive(PartialEq, Properties)]
struct NodeChartProps {
    dispatch: Callback<Action>,
    curves: Rc<Curves>,
    chart: Chart,
    selected: Option<NodeId>,
    lit: Rc<Highlights>,
}

/// A bar chart with a bar for each node.
#[component]
fn NodeChart(props: &NodeChartProps) -> Html {
    let (dispatch, curves, chart) = (&props.dispatch, &props.curves, props.chart);
    let room = use_node_ref();
    let (width, _) = use_size(&room);
    let Some((ranking, counted)) = chart::counted(curves, chart) else {
        return Html::default();
    };
    let drawn = chart::ranking(ranking, width, 0.0);
    let about = chart::caption(curves, chart);
    let parts = counted.parts;
    let rows = drawn
        .rows
        .iter()
        .zip(&ranking.nodes)
        .map(|(&(y, height), node)| {
            let is_lit = props.lit.has_node(node.id) || props.selected == Some(node.id);
            let counts = parts
                .iter()
                .zip(node.parts)
                .map(|(part, count)| format!("{part} {count}"));
            let counts: Vec<String> = counts.collect();
            html! {
                <rect
                    key={node.id.0}
                    class={classes!("load-row", is_lit.then_some("lit"))}
                    data-point={Pointed::Node(node.id).to_string()}
                    x="0.5"
                    y={px(y)}
                    width={px((width - 1.0).max(0.0))}
                    height={px(height)}
                    onclick={press(dispatch, Action::Select(Some(node.id)))}
                >
                    <title>{ format!("{}: {}", node.name, counts.join(", ")) }</title>
                </rect>
            }
        });
    html! {
        <figure class="chart">
            { heading(&about) }
            <div class="chart-room" ref={room} style={format!("height: {}px", px(drawn.height))}>
                if width > 0.0 {
                    <svg
                        class="chart-drawing"
                        width={px(width)}
                        height={px(drawn.height)}
                        role="img"
                        aria-label={about.said}
                    >
                        { shapes(&drawn.shapes) }
                        { for rows }
                    </svg>
                }
            </div>
            if !about.explained.is_empty() { { small("note", about.explained) } }
            { table_and_files(dispatch, chart, about.title, curves) }
        </figure>
    }
}

/// A chart's data as a table and as files.
fn table_and_files(
    dispatch: &Callback<Action>,
    chart: Chart,
    title: &str,
    curves: &Rc<Curves>,
) -> Html {
    let csv = Action::Download(FileKind::Table(chart));
    let saves = html! {
        <>{ button(dispatch, "small", "Save as CSV", csv) }{ save_picture(dispatch, Figure::Chart(chart)) }</>
    };
    let curves = Rc::clone(curves);
    let table = Callback::from(move |()| table(&curves, chart));
    html! { <AsTable {saves} label={format!("{title}, as a table")} {table} /> }
}

fn table(curves: &Curves, chart: Chart) -> Html {
    match chart {
        Chart::Share => share_table(curves),
        Chart::Messages => messages_table(curves),
        Chart::Detection => plain_table(detection_table(curves)),
        Chart::Doubt => plain_table(doubt_table(curves)),
        Chart::Alarms => plain_table(alarms_table(curves)),
        Chart::Costs => plain_table(costs_table(curves)),
        Chart::Aftermath => plain_table(aftermath_table(curves)),
        Chart::Load | Chart::Accusers | Chart::InDegree => chart::counted(curves, chart)
            .map_or_else(Html::default, |(ranking, counted)| {
                node_table(ranking, counted.parts)
            }),
    }
}

/// Formats an instant with enough digits to tell the table's rows apart.
fn moment(curves: &Curves, at: SimTime) -> String {
    let is_short = curves.until.since(curves.from) < Span::from_millis(100);
    if is_short { at.to_string() } else { tenths(at) }
}

fn share_table(curves: &Curves) -> Html {
    let whole = curves.until.since(curves.from).as_micros();
    let mut instants: Vec<SimTime> = (0..=SHARE_ROWS)
        .map(|i| curves.from + Span::from_micros(whole * i / SHARE_ROWS))
        .collect();
    instants.dedup();
    let rows = instants.into_iter().map(|at| {
        let reading = curves.at(at);
        let ppm = |ppm: u32| f64::from(ppm) / 1e6;
        let band = |place: usize| reading.band.map(|band| ppm(band[place]));
        let shares = [reading.share.map(ppm), reading.theory, reading.serf];
        let shares = shares.into_iter().chain([0, 1, 2].map(band));
        let cells = shares.map(|share| share.map_or("-".to_owned(), percent));
        number_row(moment(curves, at), cells)
    });
    html! {
        <table class="numbers">
            { heads("", &["At", "this run", "theory", "Serf", "seeds 5%", "50%", "95%"]) }
            <tbody>{ for rows }</tbody>
        </table>
    }
}

fn messages_table(curves: &Curves) -> Html {
    let rows = curves.bars.iter().map(|bar| {
        let cells = [bar.news, bar.repeats, bar.lost].map(|n| n.to_string());
        number_row(moment(curves, bar.from), cells)
    });
    html! {
        <table class="numbers">{ heads("", &["From", "news", "repeats", "lost"]) }<tbody>{ for rows }</tbody></table>
    }
}

fn node_table(ranking: &Ranking, parts: &[&'static str]) -> Html {
    let rows = ranking.nodes.iter().take(LOAD_ROWS_MAX).map(|node| {
        let numbers = node.parts.iter().take(parts.len());
        let name = format!("{}:{}", node.name, node.id.port().unwrap_or_default());
        number_row(name, numbers.map(u64::to_string))
    });
    let left_out = ranking.nodes.len().saturating_sub(LOAD_ROWS_MAX);
    let all: Vec<&'static str> = ["Node"].iter().chain(parts).copied().collect();
    html! {
        <>
            <table class="numbers">{ heads("", &all) }<tbody>{ for rows }</tbody></table>
            if left_out > 0 { { small("note", format!("The CSV has {left_out} more nodes.")) } }
        </>
    }
}

fn plain_table((names, rows): Table) -> Html {
    let rows = rows.into_iter().map(|cells| {
        let mut cells = cells.into_iter();
        number_row(cells.next().unwrap_or_default(), cells)
    });
    html! { <table class="numbers">{ heads("", names) }<tbody>{ for rows }</tbody></table> }
}
