//! *What if* with a typed change: two runs at the same instant, their agreement in one chart, and their differences in words.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::race::{self, RaceChart};
use crate::analysis::measures::Values;
use crate::base::english::grouped;
use crate::base::time::clock_label;
use crate::components::inspector::history::{VARIATIONS, runs_menu, variation_buttons};
use crate::components::room::picture::{PictureFrame, PictureProps};
use crate::components::spread::measure_table::measure_table;
use crate::components::widgets::controls::{button, labelled_select, number_row, paragraph};
use crate::components::widgets::handlers::{field_value, send_on_submit};
use crate::components::widgets::shapes::{shape_elements, view_box};
use crate::components::widgets::size::use_chart_size;
use crate::display::animation::Animation;
use crate::display::chart::pair;
use crate::display::geometry::px;
use crate::display::highlight::Highlights;
use crate::display::layout::Layout;
use crate::display::snapshot::Snapshot;
use crate::history::comparison::{Comparison, message_counts};
use crate::history::runs::RunId;
use crate::message::NodeId;
use crate::page::action::{Action, BarAction, RunAction, Side, TimeAction, WhatIfAction};
use crate::page::panels::PanelData;
use crate::page::race::Race;
use crate::page::room::following::UNFOLLOWED_MAX;
use crate::page::room_view::RoomView;

#[derive(PartialEq, Properties)]
pub(crate) struct CompareViewProps {
    pub dispatch: Callback<Action>,
    /// The comparison, as sentences and as curves.
    pub comparison: Rc<Comparison>,
    /// The error in the setting that was typed into this view; empty if there is none.
    pub refused: AttrValue,
    /// The current run, and its moving messages.
    pub current: (Rc<Snapshot>, Animation),
    /// The other run, if there is one.
    pub other: Option<(Rc<Snapshot>, Animation)>,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The highlighted nodes and messages.
    pub lit: Rc<Highlights>,
    /// The pictures' layout; `None` chooses one that suits the room.
    pub layout: Option<Layout>,
    /// The text size; 1 is the default.
    pub text: f64,
    /// Messages are drawn without motion.
    pub is_still: bool,
    /// The dark theme is on.
    pub is_dark: bool,
    pub room: Rc<RoomView>,
    /// The data of the menu of all runs.
    pub runs: Option<PanelData>,
}

/// Two runs that were chosen by hand, side by side.
#[component]
pub(crate) fn CompareView(props: &CompareViewProps) -> Html {
    let error = &props.refused;
    let playground = &props.room;
    let race = playground.race.as_ref().filter(|_| props.other.is_some());
    let is_crowded = props.current.0.nodes.len() > UNFOLLOWED_MAX;

    html! {
        <div
            class={classes!("compare-room", race.map(|_| "race"), is_crowded.then_some("crowded"), props.other.as_ref().map(|_| "paired"))}
        >
            if !error.is_empty() { <p id="compare-refused" class="refused">{ error }</p> }
            { for race.map(|race| race::verdict(race)) }
            { both_sides(props, playground, race) }
            if props.other.is_some() { { differences(props, playground, race) } }
        </div>
    }
}

/// The two runs side by side, each with its controls above its picture.
fn both_sides(props: &CompareViewProps, playground: &RoomView, race: Option<&Rc<Race>>) -> Html {
    let dispatch = &props.dispatch;
    let comparison = &props.comparison;
    let (current_index, other_index) = comparison.places;
    let (current, current_animation) = &props.current;
    // The current run has the first curve, and the other run the second.
    let run_name = |index: usize| comparison.lines.get(index).map_or("", |line| &line.name);

    html! {
        <div class="compare-sides">
            { side_header(props, Side::Current, Some(current_index)) }
            <div class="compare-picture" role="group" aria-label={format!("Run {}", run_name(0))}>
                { picture(picture_props(props, current, current_animation, Side::Current), playground, race) }
            </div>
            { side_header(props, Side::Other, other_index) }
            if let Some((other, other_animation)) = &props.other {
                // This picture takes no input: commands act on the current run.
                <div
                    class="compare-picture"
                    role="img"
                    aria-label={format!("Picture of run {}; the text below describes it", run_name(1))}
                >
                    <div class="compare-still" inert=true>
                        { picture(picture_props(props, other, other_animation, Side::Other), playground, race) }
                    </div>
                </div>
            } else {
                { suggestions(dispatch) }
            }
            if let Some(race) = race { <RaceChart {race} /> }
        </div>
    }
}

/// Returns the properties of the picture of one run.
fn picture_props(
    props: &CompareViewProps,
    snapshot: &Rc<Snapshot>,
    animation: &Animation,
    side: Side,
) -> PictureProps {
    PictureProps {
        dispatch: props.dispatch.clone(),
        snapshot: Rc::clone(snapshot),
        moving: animation.clone(),
        selected: props.selected,
        lit: Rc::clone(&props.lit),
        layout: props.layout,
        text: props.text,
        is_still: props.is_still,
        is_dark: props.is_dark,
        side: Some(side),
    }
}

/// The picture of one run. In a race it is the room of that side's runner.
fn picture(picture_props: PictureProps, playground: &RoomView, race: Option<&Rc<Race>>) -> Html {
    if let Some(race) = race {
        let is_other = picture_props.side == Some(Side::Other);
        let runner = &race.sides[usize::from(is_other)];
        return race::room(runner, picture_props, playground);
    }

    // With a verdict for each node, even an empty one, the picture counts no books.
    let answer_count = if playground.is_run_about_answers(&picture_props.snapshot) {
        picture_props.snapshot.nodes.len()
    } else {
        0
    };
    let room_view = RoomView {
        verdicts: Rc::new(vec![None; answer_count]),
        ..RoomView::default()
    };
    html! { <PictureFrame {picture_props} room_view={Rc::new(room_view)} /> }
}

/// The differences between the two runs, below their pictures: as a chart or tables, and in words.
fn differences(props: &CompareViewProps, playground: &RoomView, race: Option<&Rc<Race>>) -> Html {
    let dispatch = &props.dispatch;
    let comparison = &props.comparison;
    let sentences = comparison.sentences.iter().map(|sentence| {
        html! { <p title={sentence.clone()}>{ sentence }</p> }
    });

    let lines = &comparison.lines;
    let measures = &comparison.measures;
    // The chart of agreement says nothing about failure detection, so the table takes its place then.
    let has_detector = measures.iter().any(Values::has_failure_detection);
    // Nor does it about guesses.
    let has_books = props.current.0.choice.about().tells_favourites;
    let names: Vec<String> = lines
        .iter()
        .map(|line| format!("Run {}", line.name))
        .collect();
    let measures_table = measure_table(&names, measures);
    let messages_table = props
        .other
        .as_ref()
        .map(|(other, _)| messages_table(&names, [&props.current.0, other], playground));

    html! {
        <div class="compare-below">
            if race.is_none() {
                <div>
                    if !playground.is_under_judge {
                        if has_detector {
                            { measures_table.clone() }
                        } else if has_books {
                            <AgreementChart {dispatch} {comparison} />
                        }
                    }
                    { for messages_table.clone() }
                </div>
            }
            <div
                class="compare-words"
                role="group"
                aria-label="What differs"
            >
                { for sentences }
                if let Some(time) = comparison.parted_at {
                    { button(dispatch, "small", format!("Go to {}", clock_label(time)), Action::Time(TimeAction::Seek(time))) }
                }
                if !playground.is_under_judge && (!has_detector || race.is_some()) {
                    <details class="chart-more">
                        <summary>{ "All measures" }</summary>
                        if race.is_some() { { for messages_table } }
                        { measures_table }
                    </details>
                }
            </div>
        </div>
    }
}

/// The messages of both runs, by what became of them.
fn messages_table(names: &[String], snapshots: [&Snapshot; 2], playground: &RoomView) -> Html {
    let is_about_answers = snapshots
        .iter()
        .all(|snapshot| playground.is_run_about_answers(snapshot));
    let runs = snapshots.map(|snapshot| message_counts(snapshot, is_about_answers));
    let headers = runs[0]
        .iter()
        .map(|column| html! { <th scope="col" title={column.meaning}>{ column.name }</th> });
    let rows = names.iter().zip(&runs).map(|(name, columns)| {
        number_row(
            name.clone(),
            columns.iter().map(|column| grouped(column.count)),
        )
    });

    html! {
        <table class="numbers compare-messages">
            <thead><tr><th scope="col">{ "Messages since 0 s" }</th>{ for headers }</tr></thead>
            <tbody>{ for rows }</tbody>
        </table>
    }
}

/// The suggested settings that stand in place of the other run while there is none.
fn suggestions(dispatch: &Callback<Action>) -> Html {
    html! {
        <div class="compare-invitation">
            { paragraph("", "Compare this run with the same run under another setting: same seed, same commands, same \
                clock. Type a setting above, or choose one.") }
            { variation_buttons(dispatch, Side::Other) }
        </div>
    }
}

/// The controls above a picture: the choice of its run, and the field for another setting.
fn side_header(props: &CompareViewProps, side: Side, run_index: Option<usize>) -> Html {
    let dispatch = &props.dispatch;
    let comparison = &props.comparison;
    let (current_index, _) = comparison.places;
    // The current run cannot be compared with itself.
    let options = comparison.runs.iter().enumerate();
    let options = options.filter(|(index, _)| side == Side::Current || *index != current_index);
    let selected_index = options
        .clone()
        .position(|(index, _)| Some(index) == run_index);
    let options = options.map(|(_, (id, label))| (*id, AttrValue::from(label.clone())));
    let (ids, labels): (Vec<_>, Vec<_>) = options.unzip();
    let on_choice = dispatch.reform(move |index: usize| match (side, ids.get(index)) {
        (Side::Current, Some(id)) => Action::Runs(RunAction::Switch(*id)),
        (Side::Other, Some(id)) => Action::Runs(RunAction::Compare(*id)),
        (_, None) => Action::Bar(BarAction::Refuse("that run was deleted".to_owned())),
    });
    let (select_id, label) = match side {
        Side::Current => ("compare-current", "This run"),
        Side::Other => ("compare-other", "Against"),
    };
    let run = run_index.and_then(|index| comparison.runs.get(index));
    let run_id = run.map(|(id, _)| *id);
    html! {
        <div class="compare-head">
            if let Some(selected_index) = selected_index {
                { labelled_select(select_id, "field", label, labels, selected_index, on_choice) }
            }
            if side == Side::Current && selected_index.is_none() {
                <p class="compare-alone">{ "This run" }</p>
            } else {
                <VariationForm {dispatch} {side} {run_id} has_no_other_run={selected_index.is_none()} />
            }
            if let Some(runs) = props.runs.as_ref().filter(|_| side == Side::Current) {
                { runs_menu(dispatch, runs) }
                <button
                    type="button"
                    class="quiet to-question"
                    onclick={props.dispatch.reform(|_| Action::WhatIf(WhatIfAction::Open))}
                >
                    { "Ask what if" }
                </button>
            }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct VariationFormProps {
    dispatch: Callback<Action>,
    side: Side,
    run_id: Option<RunId>,
    /// There is no other run yet.
    has_no_other_run: bool,
}

/// The field for the setting that a restarted run is to have. It keeps a refused line, and is cleared when another run is chosen.
#[component]
fn VariationForm(props: &VariationFormProps) -> Html {
    let side = props.side;
    let field = use_node_ref();
    use_effect_with((field.clone(), props.run_id), |(field, _)| {
        if let Some(field) = field.cast::<HtmlInputElement>() {
            field.set_value("");
        }
    });
    let input = field.clone();
    let onsubmit = send_on_submit(&props.dispatch, move || {
        Action::Runs(RunAction::Vary(side, field_value(&input)))
    });
    let (id, example, tooltip) = match side {
        Side::Current => (
            "under-current",
            "loss 10%",
            "Restart this run with this setting",
        ),
        Side::Other => (
            "under-other",
            "loss 30%",
            "Compare this run with the same run under this setting",
        ),
    };
    let label = if props.has_no_other_run {
        "Compare it with"
    } else {
        "or with"
    };
    let datalist_id = format!("{id}-list");
    html! {
        <form class="field under" {onsubmit}>
            <label for={id}>{ label }</label>
            <input
                ref={field}
                {id}
                type="text"
                placeholder={example}
                autocomplete="off"
                spellcheck="false"
                list={datalist_id.clone()}
                title="Any setting or command, like loss 30%, set topology ring or at 5s kill ada. Separate several with ;"
            />
            <datalist id={datalist_id}>{ for VARIATIONS.map(|setting| html! { <option value={setting} /> }) }</datalist>
            <button type="submit" title={tooltip}>{ "Try" }</button>
        </form>
    }
}

#[derive(PartialEq, Properties)]
struct AgreementChartProps {
    dispatch: Callback<Action>,
    comparison: Rc<Comparison>,
}

/// The agreement in both runs over time.
#[component]
fn AgreementChart(props: &AgreementChartProps) -> Html {
    let dispatch = &props.dispatch;
    let comparison = &props.comparison;
    let container = use_node_ref();
    let ((width, height), scale) = use_chart_size(&container);
    let (plot, chart_shapes) = pair(&comparison.lines, (width, height), 1.0, comparison.until);
    let now_cursor = plot.cursor("cursor now", comparison.now);
    let onclick = dispatch.reform(move |event: MouseEvent| {
        Action::Time(TimeAction::Seek(
            plot.instant(f64::from(event.offset_x()) / scale),
        ))
    });
    html! {
        <div class="compare-chart" ref={container}>
            if width > 0.0 && height > 0.0 {
                <svg
                    class="chart-drawing scaled"
                    width={px(width * scale)}
                    height={px(height * scale)}
                    viewBox={view_box((width, height))}
                    role="img"
                    aria-label={comparison.in_words()}
                    {onclick}
                >
                    <rect class="ground" width={px(width)} height={px(height)} />
                    { shape_elements(&chart_shapes) }
                    { for now_cursor.map(|now_cursor| shape_elements(&[now_cursor])) }
                </svg>
            }
        </div>
    }
}
