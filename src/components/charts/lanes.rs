//! The Messages view: the space-time diagram, its tools, and the same as a table.

use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Element, WheelEvent};
use yew::prelude::*;

use crate::base::time::tenths;
use crate::components::inspector::context::PageContext;
use crate::components::inspector::log::range_chip;
use crate::components::widgets::controls::{
    button, choice, heads, index_of, press, save_picture, small, toggle,
};
use crate::components::widgets::handlers::{has_modifier, on_key, store};
use crate::components::widgets::icons::{status_mark, word};
use crate::components::widgets::popover::Popover;
use crate::components::widgets::shapes::shapes;
use crate::components::widgets::size::use_size;
use crate::components::widgets::toolbar::Toolbar;
use crate::display::geometry::px;
use crate::display::highlight::{Highlights, Pointed};
use crate::display::lanes::{
    Aspect, EventStep, LaneOrder, LaneSeat, Lanes, MessageOutcome, Plan, Range, SPANS, TOLD_MAX,
    Zoom, followed,
};
use crate::display::people::{Colours, colour_class};
use crate::display::snapshot::seconds;
use crate::display::svg::Shape;
use crate::message::NodeId;
use crate::page::action::{Action, Figure, LanesAction, TimeAction};

/// The smallest height of a lane, in CSS pixels: a touch target.
const LANE_PX: f64 = 24.0;
/// The largest.
const LANE_MAX_PX: f64 = 64.0;
/// The height of the time axis, in CSS pixels.
const TIMES_PX: f64 = 26.0;
/// The distance at which a pointer hits a line, in CSS pixels.
const NEAR_PX: f64 = 9.0;
/// The distance that turns a click into a drag, in CSS pixels.
const DRAG_PX: f64 = 4.0;

/// Properties of [`LanesView`].
#[derive(PartialEq, Properties)]
pub struct LanesViewProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The diagram.
    pub lanes: Rc<Lanes>,
    /// The index among [`SPANS`] of the time on display, unless a range is selected.
    pub span: usize,
    /// The selected range of the run.
    pub range: Option<Range>,
    /// The user's arrangement of the diagram.
    pub aspect: Rc<Aspect>,
    /// The traced rumor; all others fade.
    pub following: Option<u64>,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The highlighted nodes and messages.
    pub lit: Rc<Highlights>,
}

/// The Messages view.
#[component]
pub fn LanesView(props: &LanesViewProps) -> Html {
    let (dispatch, lanes, lit) = (&props.dispatch, &props.lanes, &props.lit);
    html! {
        <div class="lanes-room">
            <Toolbar class="matrix-top" label="Messages">
                { rumor_choice(props) }
                <Popover class="lane-menu" title="Time, order, events and exports" face={html! { { "Tools" } }}>
                    <div data-stays="">{ time_tools(props) }{ event_tools(props) }{ lane_tools(props) }</div>
                    { export_tools(props) }
                </Popover>
                { for props.range.map(|range| range_chip(dispatch, range)) }
                { legend(lanes) }
            </Toolbar>
            <div class="lanes-words">
                <p class="lanes-note" role="note">{ note(lanes, props.following) }</p>
                <p id="lane-event" title={lanes.event.as_ref().map(|event| seconds(event.at))}>
                    { for lanes.event.iter().map(|event| format!("{}: {}", tenths(event.at), event.sentence)) }
                </p>
            </div>
            if props.aspect.is_table {
                { table(dispatch, lanes, lit) }
            } else {
                <Drawing {dispatch} {lanes} following={props.following} selected={props.selected} {lit} />
            }
        </div>
    }
}

/// Returns the progress of the followed rumor, or else how to read the diagram, and what is not drawn.
fn note(lanes: &Lanes, following: Option<u64>) -> String {
    let left_out = lanes.left_out();
    match following.and_then(|rumor| followed(lanes, rumor)) {
        Some(progress) => format!("{progress} {left_out}").trim_end().to_owned(),
        None if left_out.is_empty() => {
            "A line has the colour of the person whose news it carries. \
            Click it to follow that rumor."
                .to_owned()
        }
        None => left_out,
    }
}

/// The kinds of lines that are on the screen. Those that come and go are first, where they move no others.
fn legend(lanes: &Lanes) -> Html {
    let keys = [
        (MessageOutcome::InFlight, "in flight"),
        (MessageOutcome::Lost, "lost"),
        (MessageOutcome::Other, "without news"),
        (MessageOutcome::Repeat, "repeat"),
        (MessageOutcome::News, "news"),
    ];
    let present = keys
        .into_iter()
        .filter(|(fate, _)| lanes.lines.iter().any(|line| line.fate == *fate));
    let keys = present.map(|(fate, meaning)| html! { <span class={classes!("lane-key", fate.name())}>{ meaning }</span> });
    html! { <p class="matrix-legend" aria-hidden="true">{ for keys }</p> }
}

/// The select for the rumor to follow.
fn rumor_choice(props: &LanesViewProps) -> Html {
    let lanes = Rc::clone(&props.lanes);
    let rumors = lanes.rumors.iter().map(|(_, words)| words.clone().into());
    let options = std::iter::once("no rumor".into()).chain(rumors).collect();
    let chosen = lanes
        .rumors
        .iter()
        .position(|(key, _)| Some(*key) == props.following);
    let on_choice = props.dispatch.reform(move |at: usize| {
        let rumor = at.checked_sub(1).and_then(|at| lanes.rumors.get(at));
        Action::Follow(rumor.map(|(key, _)| *key))
    });
    choice(
        "lane-rumor",
        "field follow",
        "Follow",
        options,
        chosen.map_or(0, |at| at + 1),
        on_choice,
    )
}

/// The tools that choose the time on display.
fn time_tools(props: &LanesViewProps) -> Html {
    let dispatch = &props.dispatch;
    let mut spans: Vec<AttrValue> = SPANS.map(|(_, words)| words.into()).to_vec();
    spans.extend(props.range.map(|_| "a selected range".into()));
    let shown = props.range.map_or(props.span, |_| SPANS.len());
    let zoom = [
        ("+", "Zoom in (+)", Zoom::In(None)),
        ("−", "Zoom out (-)", Zoom::Out(None)),
        ("Fit", "Fit: the whole run (0)", Zoom::Fit),
        ("◂", "Earlier (Shift + ←)", Zoom::Earlier),
        ("▸", "Later (Shift + →)", Zoom::Later),
    ];
    let zoom =
        zoom.map(|(sign, words, zoom)| sign_button(dispatch, sign, words, LanesAction::Zoom(zoom)));
    html! {
        <>
            { choice("lane-span", "field", "Shows", spans, shown, dispatch.reform(Action::LaneSpan)) }
            <div class="field" role="group" aria-label="Visible time"><span>{ "Zoom" }</span>{ for zoom }</div>
        </>
    }
}

/// The tools that step through the events of the selected node, or of all nodes.
fn event_tools(props: &LanesViewProps) -> Html {
    let (dispatch, is_synced) = (&props.dispatch, props.aspect.leads);
    let steps = [
        ("|‹", "First event (Home)", EventStep::First),
        ("‹", "Previous event (←)", EventStep::Previous),
        ("›", "Next event (→)", EventStep::Next),
        ("›|", "Last event (End)", EventStep::Last),
    ];
    let steps = steps
        .map(|(sign, words, step)| sign_button(dispatch, sign, words, LanesAction::Step(step)));
    html! {
        <div class="field" role="group" aria-label="Events">
            <span>{ "Events" }</span>
            { for steps }
            { toggle(dispatch, "small", "Sync time", is_synced, Some(Action::Lanes(LanesAction::Leads(!is_synced)))) }
        </div>
    }
}

/// The tools that order the lanes, and move that of the selected node.
fn lane_tools(props: &LanesViewProps) -> Html {
    let (dispatch, arrangement) = (&props.dispatch, &props.aspect.arrangement);
    let orders = LaneOrder::ALL.map(|order| order.label().into()).to_vec();
    let order = index_of(LaneOrder::ALL, arrangement.order);
    let on_order =
        dispatch.reform(|at: usize| Action::Lanes(LanesAction::Order(LaneOrder::ALL[at])));
    let seats = [
        (LaneSeat::Pinned, "Pin on top"),
        (LaneSeat::Merged, "Merge with others"),
        (LaneSeat::Hidden, "Hide"),
    ];
    let moves = props.selected.into_iter().flat_map(|node| {
        seats.map(|(seat, label)| {
            let is_there = arrangement.seat(node) == Some(seat);
            let action = LanesAction::Seat(node, (!is_there).then_some(seat));
            toggle(
                dispatch,
                "small",
                label,
                is_there,
                Some(Action::Lanes(action)),
            )
        })
    });
    let (hidden, merged) = (props.lanes.hidden, arrangement.count(LaneSeat::Merged));
    let take_back = |label: String, seat| {
        button(
            dispatch,
            "small",
            label,
            Action::Lanes(LanesAction::TakeBack(seat)),
        )
    };
    html! {
        <>
            { choice("lane-order", "field", "Order", orders, order, on_order) }
            <div class="field" role="group" aria-label="Lanes">
                <span>{ "Lane" }</span>
                if props.selected.is_none() { { small("note", "Click a name to pin or hide it.") } }
                { for moves }
                if hidden > 0 { { take_back(format!("Show {hidden} hidden"), LaneSeat::Hidden) } }
                if merged > 0 { { take_back(format!("Unmerge {merged}"), LaneSeat::Merged) } }
            </div>
        </>
    }
}

/// The buttons that show the diagram as a table, and save it as a file.
fn export_tools(props: &LanesViewProps) -> Html {
    let (dispatch, is_table) = (&props.dispatch, props.aspect.is_table);
    html! {
        <div class="lane-exports">
            { toggle(dispatch, "small", "As a table", is_table, Some(Action::Lanes(LanesAction::Table(!is_table)))) }
            { save_picture(dispatch, Figure::Lanes) }
        </div>
    }
}

/// A button with a sign on it; its words are the tooltip and the accessible name.
fn sign_button(
    dispatch: &Callback<Action>,
    sign: &'static str,
    words: &'static str,
    action: LanesAction,
) -> Html {
    html! {
        <button
            key={words}
            type="button"
            class="mark-button"
            title={words}
            aria-label={words}
            onclick={press(dispatch, Action::Lanes(action))}
        >
            <span aria-hidden="true">{ sign }</span>
        </button>
    }
}

/// The diagram's events as sentences.
fn table(dispatch: &Callback<Action>, lanes: &Lanes, lit: &Highlights) -> Html {
    let rows = lanes.told.iter().map(|event| {
        let is_lit = event.message.is_some_and(|number| lit.has_message(number));
        let is_here = lanes.event.as_ref().map(|here| here.number) == Some(event.number);
        let go = Action::Lanes(LanesAction::Event(Some(event.number)));
        html! {
            <tr
                class={classes!(is_lit.then_some("lit"), is_here.then_some("selected"))}
                data-point={Pointed::Entry(event.number).to_string()}
                onclick={press(dispatch, go)}
            >
                <td class="at" title={seconds(event.at)}>{ tenths(event.at) }</td>
                <td class="told">{ &event.sentence }</td>
            </tr>
        }
    });
    let caption = format!(
        "What happened from {} to {}, latest first",
        tenths(lanes.from),
        tenths(lanes.until.min(lanes.now).max(lanes.from))
    );
    html! {
        <div class="lanes-scroll lanes-table" tabindex="0" role="region" aria-label="The diagram as a table">
            <div>
                <table class="log">
                    <caption>{ caption }</caption>
                    { heads("", &["Time", "What"]) }
                    <tbody>{ for rows }</tbody>
                </table>
                if lanes.told.len() == TOLD_MAX {
                    <p class="more">
                        { format!("These are the latest {TOLD_MAX}. For earlier ones, show less time or save the log as text.") }
                    </p>
                }
            </div>
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct DrawingProps {
    dispatch: Callback<Action>,
    lanes: Rc<Lanes>,
    following: Option<u64>,
    selected: Option<NodeId>,
    lit: Rc<Highlights>,
}

/// The lanes and the lines. Each kind of line is a single path, so thousands of lines need a handful of elements.
#[component]
fn Drawing(props: &DrawingProps) -> Html {
    let (dispatch, lanes, lit) = (&props.dispatch, &props.lanes, &props.lit);
    let (following, selected) = (props.following, props.selected);
    let (room, scroll) = (use_node_ref(), use_node_ref());
    let (width, _) = use_size(&room);
    let (_, height) = use_size(&scroll);
    let count = lanes.lanes.len().max(1) as f64;
    let plan = Plan {
        width: (width - 1.0).max(1.0),
        lane: ((height - TIMES_PX) / count)
            .floor()
            .clamp(LANE_PX, LANE_MAX_PX),
    };
    {
        let (dispatch, lanes, room) = (dispatch.clone(), Rc::clone(lanes), room.clone());
        let on_wheel = move |event: WheelEvent| {
            let left = room
                .cast::<Element>()
                .map(|room| room.get_bounding_client_rect().left());
            let x = f64::from(event.client_x()) - left.unwrap_or(0.0);
            let at = Some(lanes.at(x / plan.across()));
            let zoom = if event.delta_y() < 0.0 {
                Zoom::In(at)
            } else {
                Zoom::Out(at)
            };
            dispatch.emit(Action::Lanes(LanesAction::Zoom(zoom)));
        };
        use_wheel(&scroll, Callback::from(on_wheel));
    }
    let rumor_colours = use_context::<PageContext>()
        .map(|page| page.rumor_colours)
        .unwrap_or_default();
    let drawn = use_memo(
        (Rc::clone(lanes), plan, following, Rc::clone(&rumor_colours)),
        |_| {
            let messages = plan.messages(lanes, following, &|line| rumor_colours.of_line(line));
            let messages = messages.into_iter().map(|messages| {
            html! { <g class={messages.colour.map(colour_class)}>{ shapes(&[messages.path]) }</g> }
        });
            html! { <>{ shapes(&plan.background(lanes)) }{ for messages }</> }
        },
    );
    let at_pointer = {
        let lanes = Rc::clone(lanes);
        move |event: &MouseEvent| {
            let place = (
                f64::from(event.offset_x()) / plan.across(),
                f64::from(event.offset_y()) / plan.lane - 0.5,
            );
            let near = lanes.nearest(place, (plan.across(), plan.lane), NEAR_PX);
            near.copied()
        }
    };
    let onclick = {
        let (dispatch, at_pointer) = (dispatch.clone(), at_pointer.clone());
        Callback::from(move |event: MouseEvent| {
            let near = at_pointer(&event);
            dispatch.emit(Action::Follow(near.and_then(|line| line.rumor)));
            let entry = near.and_then(|line| line.entry);
            dispatch.emit(Action::Lanes(LanesAction::Event(entry)));
        })
    };
    let onpointermove = dispatch.reform(move |event: PointerEvent| {
        Action::Point(at_pointer(&event).map(|line| Pointed::Message(line.number)))
    });
    let colours = use_context::<Colours>().unwrap_or_default();
    let names = lanes.lanes.iter().map(|of| {
        let style = format!("height: {}px", px(plan.lane));
        let Some(id) = of.id else {
            return html! { <li key="others" class="others" {style}><span class="lane-name">{ &*of.name }</span></li> };
        };
        let is_selected = selected == Some(id);
        let class = classes!(
            word(of.status),
            colours.class(id),
            is_selected.then_some("selected"),
            lit.has_node(id).then_some("lit"),
        );
        html! {
            <li key={id.0} {style} {class} data-point={Pointed::Node(id).to_string()}>
                <button
                    type="button"
                    class="lane-name"
                    title={of.name.to_string()}
                    aria-pressed={is_selected.to_string()}
                    onclick={press(dispatch, Action::Select(Some(id)))}
                >
                    { status_mark(of.status) }
                    <span>{ &*of.name }</span>
                    if of.is_pinned {
                        <span class="pinned" title="pinned on top">
                            { "↑" }
                            <span class="unseen">{ " pinned" }</span>
                        </span>
                    }
                </button>
            </li>
        }
    });
    let marks = plan.marks(lanes, &|number| lit.has_message(number));
    html! {
        <div class="lanes-scroll" ref={scroll}>
            <div class="lanes-corner" />
            <Axis {dispatch} {lanes} width={plan.width} />
            <ol class="lane-names">{ for names }</ol>
            <div
                class="lanes-drawing"
                ref={room}
                data-point="own"
                tabindex="0"
                role="group"
                onkeydown={on_diagram_key(dispatch, lanes, selected)}
                aria-label="Space-time diagram: left and right step through events, up and down through lanes"
                aria-describedby="lane-event"
            >
                if width > 0.0 {
                    <svg
                        width={px(width)}
                        height={px(plan.height(lanes))}
                        role="img"
                        {onclick}
                        {onpointermove}
                        aria-label={format!("Space-time diagram: {} lanes, {} messages, from {} to {}. \
                            The table says the same in \
                            words.", lanes.lanes.len(), lanes.messages, tenths(lanes.from), tenths(lanes.until))}
                    >
                        { (*drawn).clone() }
                        <g class="lane-marks">{ shapes(&marks) }</g>
                    </svg>
                }
            </div>
        </div>
    }
}

/// Handles keys while the diagram has the focus.
fn on_diagram_key(
    dispatch: &Callback<Action>,
    lanes: &Rc<Lanes>,
    selected: Option<NodeId>,
) -> Callback<KeyboardEvent> {
    let lanes = Rc::clone(lanes);
    on_key(dispatch, move |event| {
        if has_modifier(event) {
            return None;
        }
        let nodes: Vec<NodeId> = lanes.lanes.iter().filter_map(|lane| lane.id).collect();
        let here = nodes.iter().position(|id| Some(*id) == selected);
        let lane = |at: Option<usize>| {
            let id = at.and_then(|at| nodes.get(at)).copied();
            Action::Select(id.or(selected))
        };
        let zoom = |zoom| Action::Lanes(LanesAction::Zoom(zoom));
        let step = |step| Action::Lanes(LanesAction::Step(step));
        Some(match event.key().as_str() {
            "ArrowLeft" if event.shift_key() => zoom(Zoom::Earlier),
            "ArrowRight" if event.shift_key() => zoom(Zoom::Later),
            "ArrowLeft" => step(EventStep::Previous),
            "ArrowRight" => step(EventStep::Next),
            "Home" => step(EventStep::First),
            "End" => step(EventStep::Last),
            "ArrowUp" => lane(here.map_or(Some(0), |at| at.checked_sub(1))),
            "ArrowDown" => lane(here.map_or(Some(0), |at| Some(at + 1))),
            "+" | "=" => zoom(Zoom::In(None)),
            "-" | "_" => zoom(Zoom::Out(None)),
            "0" => zoom(Zoom::Fit),
            _ => return None,
        })
    })
}

/// Makes Ctrl + wheel, which is also what a touchpad sends for a pinch, zoom around the pointer. Without Ctrl, the wheel scrolls.
#[hook]
fn use_wheel(scroll: &NodeRef, on_wheel: Callback<WheelEvent>) {
    use_effect_with((scroll.clone(), on_wheel), |(scroll, on_wheel)| {
        let listener = scroll.cast::<Element>().map(|element| {
            let on_wheel = on_wheel.clone();
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&element, "wheel", options, move |event| {
                if let Some(event) = event.dyn_ref::<WheelEvent>().filter(|e| e.ctrl_key()) {
                    event.prevent_default();
                    on_wheel.emit(event.clone());
                }
            })
        });
        move || drop(listener)
    });
}

#[derive(PartialEq, Properties)]
struct AxisProps {
    dispatch: Callback<Action>,
    lanes: Rc<Lanes>,
    width: f64,
}

/// The time axis. A click goes to that instant, a drag selects a range.
#[component]
fn Axis(props: &AxisProps) -> Html {
    let (dispatch, lanes, width) = (&props.dispatch, &props.lanes, props.width);
    // The start and the end of the drag.
    let drag = use_state_eq(|| None::<(f64, f64)>);
    let plan = Plan {
        width,
        lane: TIMES_PX,
    };
    let onpointerdown = {
        let drag = drag.clone();
        Callback::from(move |event: PointerEvent| {
            if event.button() != 0 {
                return;
            }
            if let Some(axis) = event.target_dyn_into::<Element>() {
                // Without capture, a drag ends at the edge of the axis.
                let _ = axis.set_pointer_capture(event.pointer_id());
            }
            let x = f64::from(event.offset_x());
            drag.set(Some((x, x)));
        })
    };
    let onpointermove = {
        let drag = drag.clone();
        Callback::from(move |event: PointerEvent| {
            if let Some((from, _)) = *drag {
                drag.set(Some((from, f64::from(event.offset_x()))));
            }
        })
    };
    let onpointerup = {
        let (drag, dispatch, lanes) = (drag.clone(), dispatch.clone(), Rc::clone(lanes));
        Callback::from(move |event: PointerEvent| {
            let Some((from, _)) = *drag else { return };
            drag.set(None);
            let to = f64::from(event.offset_x());
            let at = |x: f64| lanes.at(x / plan.across());
            dispatch.emit(if (from - to).abs() < DRAG_PX {
                Action::Time(TimeAction::Seek(at(to)))
            } else {
                Action::Range(Some((at(from.min(to)), at(from.max(to)))))
            });
        })
    };
    let onpointercancel = store(&drag).reform(|_: PointerEvent| None);
    let mut drawn = plan.times(lanes, 17.0);
    if let Some((from, to)) = *drag {
        let size = ((from - to).abs(), TIMES_PX);
        drawn.insert(0, Shape::rect("dragged", (from.min(to), 0.0), size));
    }
    html! {
        <svg
            class="lanes-axis"
            width={px(width.max(1.0))}
            height={px(TIMES_PX)}
            aria-hidden="true"
            focusable="false"
            {onpointerdown}
            {onpointermove}
            {onpointerup}
            {onpointercancel}
        >
            <title>{ "Click to go there, drag to select a range" }</title>
            { shapes(&drawn) }
        </svg>
    }
}
