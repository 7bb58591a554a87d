//! The Compare view: two runs at the same instant, their agreement in one chart, and their differences in words.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::analysis::measures::Values;
use crate::base::time::tenths;
use crate::components::charts::measure_table::measure_table;
use crate::components::inspector::history::{RunsMenu, VARIATIONS, variations};
use crate::components::room::picture::Picture;
use crate::components::widgets::controls::{button, choice, small};
use crate::components::widgets::handlers::{on_submit, value_of};
use crate::components::widgets::shapes::shapes;
use crate::components::widgets::size::use_size;
use crate::display::animation::Animation;
use crate::display::chart::pair;
use crate::display::geometry::px;
use crate::display::highlight::Highlights;
use crate::display::layout::Layout;
use crate::display::snapshot::Snapshot;
use crate::history::comparison::Comparison;
use crate::history::runs::RunId;
use crate::message::NodeId;
use crate::page::action::{Action, RunAction, Side, TimeAction};

/// Properties of [`CompareView`].
#[derive(PartialEq, Properties)]
pub struct CompareViewProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The comparison, in words and lines.
    pub comparison: Rc<Comparison>,
    /// The error in the line that was typed here; empty if there is none.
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
}

/// The Compare view.
#[component]
pub fn CompareView(props: &CompareViewProps) -> Html {
    let (dispatch, comparison, refused) = (&props.dispatch, &props.comparison, &props.refused);
    let (current, other) = comparison.places;
    let picture = |(snapshot, moving): &(Rc<Snapshot>, Animation), side: Side| {
        html! {
            <Picture
                {dispatch}
                {snapshot}
                moving={moving.clone()}
                selected={props.selected}
                lit={&props.lit}
                layout={props.layout}
                text={props.text}
                is_still={props.is_still}
                is_dark={props.is_dark}
                side={side}
            />
        }
    };
    let name = |at: usize| comparison.lines.get(at).map_or("", |line| &line.name);
    let sentences = comparison.sentences.iter().map(|sentence| {
        html! { <p key={&**sentence} title={sentence.clone()}>{ sentence }</p> }
    });
    // Agreement says nothing about failure detection.
    let (lines, measures) = (&comparison.lines, &comparison.measures);
    let has_detector = measures.iter().any(Values::has_failure_detection);
    let names: Vec<String> = lines.iter().map(|it| format!("Run {}", it.name)).collect();
    let measures = measure_table(&names, measures);
    html! {
        <div class="compare-room">
            if !refused.is_empty() { <p id="compare-refused" class="refused">{ refused }</p> }
            <div class="compare-sides">
                { head(dispatch, comparison, Side::Current, Some(current)) }
                <div class="compare-picture" role="group" aria-label={format!("Run {}", name(0))}>
                    { picture(&props.current, Side::Current) }
                </div>
                { head(dispatch, comparison, Side::Other, other) }
                if let Some(other) = &props.other {
                    // This picture takes no input: commands act on the current run.
                    <div
                        class="compare-picture"
                        role="img"
                        aria-label={format!("Picture of run {}; the text below describes it", name(1))}
                    >
                        <div class="compare-still" inert=true>{ picture(other, Side::Other) }</div>
                    </div>
                } else {
                    { suggestions(dispatch) }
                }
            </div>
            if props.other.is_some() {
                <div class="compare-below">
                    if has_detector { { measures.clone() } } else { <Chart {dispatch} {comparison} text={props.text} /> }
                    <div class="compare-words" role="group" aria-label="What differs">
                        { for sentences }
                        if let Some(at) = comparison.parted_at {
                            { button(dispatch, "small", format!("Go to {}", tenths(at)), Action::Time(TimeAction::Seek(at))) }
                        }
                        if !has_detector {
                            <details class="chart-more"><summary>{ "All measures" }</summary>{ measures }</details>
                        }
                    </div>
                </div>
            }
        </div>
    }
}

/// The place of the other run while there is none: suggested settings for it.
fn suggestions(dispatch: &Callback<Action>) -> Html {
    html! {
        <div class="compare-invitation">
            { small("", "Compare this run with the same run under another setting: same seed, same commands, same \
                clock. Type a setting above, or choose one.") }
            { variations(dispatch, Side::Other) }
        </div>
    }
}

/// The controls above a picture: the choice of its run, and the field for another setting.
fn head(
    dispatch: &Callback<Action>,
    comparison: &Comparison,
    side: Side,
    place: Option<usize>,
) -> Html {
    let (current, _) = comparison.places;
    // The current run cannot be compared with itself.
    let offered = comparison.runs.iter().enumerate();
    let offered = offered.filter(|(at, _)| side == Side::Current || *at != current);
    let chosen = offered.clone().position(|(at, _)| Some(at) == place);
    let offered = offered.map(|(_, (id, label))| (*id, AttrValue::from(label.clone())));
    let (ids, labels): (Vec<_>, Vec<_>) = offered.unzip();
    let on_choice = dispatch.reform(move |at: usize| match (side, ids.get(at)) {
        (Side::Current, Some(id)) => Action::Runs(RunAction::Switch(*id)),
        (Side::Other, Some(id)) => Action::Runs(RunAction::Compare(*id)),
        (_, None) => Action::Refuse("that run was deleted".to_owned()),
    });
    let (id, label) = match side {
        Side::Current => ("compare-current", "This run"),
        Side::Other => ("compare-other", "Against"),
    };
    let run = place.and_then(|at| comparison.runs.get(at));
    let run = run.map(|(id, _)| *id);
    html! {
        <div class="compare-head">
            if let Some(chosen) = chosen { { choice(id, "field", label, labels, chosen, on_choice) } }
            if side == Side::Current && chosen.is_none() {
                <p class="compare-alone">{ "This run" }</p>
            } else {
                <SettingField {dispatch} {side} {run} is_alone={chosen.is_none()} />
            }
            if side == Side::Current {
                <RunsMenu {dispatch} />
            }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct SettingFieldProps {
    dispatch: Callback<Action>,
    side: Side,
    run: Option<RunId>,
    is_alone: bool,
}

/// The field for the setting that a restarted run is to have. It keeps a refused line, and is cleared when another run is chosen.
#[component]
fn SettingField(props: &SettingFieldProps) -> Html {
    let side = props.side;
    let field = use_node_ref();
    use_effect_with((field.clone(), props.run), |(field, _)| {
        if let Some(field) = field.cast::<HtmlInputElement>() {
            field.set_value("");
        }
    });
    let input = field.clone();
    let onsubmit = on_submit(&props.dispatch, move || {
        Action::Runs(RunAction::Vary(side, value_of(&input)))
    });
    let (id, example, does) = match side {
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
    let label = if props.is_alone {
        "Compare it with"
    } else {
        "or with"
    };
    let list = format!("{id}-list");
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
                list={list.clone()}
                title="Any setting or command, like loss 30%, set topology ring or at 5s kill ada. Separate several with ;"
            />
            <datalist id={list}>{ for VARIATIONS.map(|line| html! { <option value={line} /> }) }</datalist>
            <button type="submit" title={does}>{ "Try" }</button>
        </form>
    }
}

#[derive(PartialEq, Properties)]
struct ChartProps {
    dispatch: Callback<Action>,
    comparison: Rc<Comparison>,
    text: f64,
}

/// The agreement in both runs over time.
#[component]
fn Chart(props: &ChartProps) -> Html {
    let (dispatch, comparison, text) = (&props.dispatch, &props.comparison, props.text);
    let room = use_node_ref();
    let (width, height) = use_size(&room);
    let (plot, drawn) = pair(&comparison.lines, (width, height), text, comparison.until);
    let now = plot.cursor("cursor now", comparison.now);
    let onclick = dispatch.reform(move |event: MouseEvent| {
        Action::Time(TimeAction::Seek(plot.instant(f64::from(event.offset_x()))))
    });
    html! {
        <div class="compare-chart" ref={room}>
            if width > 0.0 && height > 0.0 {
                <svg
                    class="chart-drawing"
                    width={px(width)}
                    height={px(height)}
                    role="img"
                    aria-label={comparison.in_words()}
                    {onclick}
                >
                    <rect class="ground" width={px(width)} height={px(height)} />
                    { shapes(&drawn) }
                    { for now.map(|now| shapes(&[now])) }
                </svg>
            }
        </div>
    }
}
