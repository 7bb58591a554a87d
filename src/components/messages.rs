//! The Messages view: the space-time diagram, its tools, and the same as a table.

use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Element, WheelEvent};
use yew::prelude::*;

use super::side_views::{REPLAYING, foot, panel, pill, ways_to_look};
use crate::analysis::highlight::{Highlights, Pointed};
use crate::analysis::lanes::subject::SUBJECT;
use crate::analysis::lanes::{
    EventStep, Lanes, MessageLine, MessageOutcome, Plan, Range, TOLD_MAX, Zoom, followed,
};
use crate::analysis::snapshot::seconds;
use crate::base::english::counted;
use crate::base::time::tenths;
use crate::components::inspector::log::range_chip;
use crate::components::widgets::controls::{named_table_head, send_on_click};
use crate::components::widgets::handlers::{has_shortcut_modifier, send_on_key, state_setter};
use crate::components::widgets::keys::key_of;
use crate::components::widgets::shapes::shape_elements;
use crate::components::widgets::size::{type_scale, use_size};
use crate::draw::geometry::px;
use crate::draw::people::colour_class;
use crate::draw::svg::Shape;
use crate::message::NodeId;
use crate::page::action::{Action, SelectAction, View};
use crate::page::messages::MessagesView;
use crate::page::messages::action::MessagesAction;
use crate::page::side_views::room_facts::RoomFacts;
use crate::page::time::action::TimeAction;

mod tools;
pub(crate) mod tree;

/// The smallest height of a lane, and of one whose name is a button, in CSS pixels. The diagram's arrow keys select any lane.
const LANE_HEIGHT_MIN_PX: f64 = 14.0;
const TOUCH_TARGET_PX: f64 = 24.0;
/// The largest height of a lane, in CSS pixels.
const LANE_HEIGHT_MAX_PX: f64 = 120.0;
/// The height of the time axis, in CSS pixels.
const AXIS_HEIGHT_PX: f64 = 26.0;
/// The baseline of the labels on the time axis, in CSS pixels from its top.
const AXIS_BASELINE_PX: f64 = 17.0;
/// The distance at which a pointer hits a line, in CSS pixels.
const HIT_DISTANCE_PX: f64 = 9.0;
/// The distance that turns a click into a drag, in CSS pixels.
const DRAG_THRESHOLD_PX: f64 = 4.0;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct MessagesProps {
    pub dispatch: Callback<Action>,
    pub view: MessagesView,
    pub range: Option<Range>,
    pub selected: Option<NodeId>,
    pub lit: Rc<Highlights>,
    pub room: RoomFacts,
    /// A part of the followed book's spread is still being read from a replay.
    pub is_replaying: bool,
}

/// The Messages view.
#[component]
pub(crate) fn Messages(props: &MessagesProps) -> Html {
    let dispatch = &props.dispatch;
    let lanes = &props.view.lanes;
    let highlights = &props.lit;
    let controls = html! {
        <>
            <p id="lane-event" title={lanes.event.as_ref().map(|event| event.timed.clone())}>
                { for lanes.event.iter().map(|event| format!("{}: {}", tenths(event.at), event.sentence)) }
            </p>
            { for props.range.map(|range| range_chip(dispatch, range)) }
            if !props.room.lacks_books { { ways_to_look(dispatch, View::Lanes) } }
        </>
    };
    let note = diagram_note(props);
    let body = html! {
        <>
            if props.view.aspect.is_table {
                { events_table(dispatch, lanes, highlights) }
            } else {
                <Diagram ..props.clone() />
            }
            if !note.is_empty() {
                <p class="view-note" role="note">{ note }</p>
            }
        </>
    };

    let class = (props.view.following == Some(SUBJECT)).then_some("of-subject");
    html! { <>{ panel(class, "Who told whom, and when", controls, body) }{ foot(legend(props), tools::menu(props)) }</> }
}

/// Returns the progress of a followed wave or the meaning of the colours, and what is not drawn.
fn diagram_note(props: &MessagesProps) -> String {
    let lanes = &props.view.lanes;
    let omissions = &props.view.annotations.omissions;
    let lead = match props.view.following {
        Some(SUBJECT) if props.is_replaying => REPLAYING.to_owned(),
        Some(SUBJECT) => omissions.clone(),
        Some(rumor) => followed(lanes, rumor).unwrap_or_default(),
        None if lanes.lines.iter().any(|line| line.rumor.is_some()) => {
            format!("An arrow has the colour of the person whose book it carries. {omissions}")
        }
        None => omissions.clone(),
    };
    format!("{lead} {}", lanes.left_out()).trim().to_owned()
}

/// The legend of the marks on the screen. Those that come and go are first, where they do not move the others.
fn legend(props: &MessagesProps) -> Html {
    let is_faded =
        |line: &&MessageLine| props.view.following.is_some() && line.rumor != props.view.following;
    let lines = || props.view.lanes.lines.iter().filter(|line| !is_faded(line));
    let of_fate = |fate: MessageOutcome, meaning| {
        (fate.name(), meaning, lines().any(|line| line.fate == fate))
    };
    let other = if props.room.is_about_answers || props.view.following.is_some() {
        "arrived"
    } else {
        "without a book"
    };
    let keys = [
        of_fate(MessageOutcome::InFlight, "not read yet"),
        (
            "unread",
            "waits there",
            lines().any(|line| line.landed_at < line.until),
        ),
        (
            "faded",
            "other talk",
            props.view.lanes.lines.iter().any(|line| is_faded(&line)),
        ),
        of_fate(MessageOutcome::Lost, "never arrived"),
        of_fate(MessageOutcome::Other, other),
        of_fate(MessageOutcome::Repeat, "no news"),
        of_fate(MessageOutcome::News, "news"),
        ("has-it", "has it", props.view.annotations.has_holdings()),
    ];

    let present = keys
        .into_iter()
        .filter(|(.., is_present)| *is_present && !props.view.aspect.is_table);
    present.map(|(class, meaning, _)| html! { <span class={classes!("lane-key", class)}>{ meaning }</span> }).collect()
}

/// The diagram's events as sentences.
fn events_table(dispatch: &Callback<Action>, lanes: &Lanes, highlights: &Highlights) -> Html {
    let rows = lanes.told.iter().map(|event| {
        let is_highlighted = event
            .message
            .is_some_and(|number| highlights.has_message(number));
        let is_current = lanes.event.as_ref().map(|current| current.number) == Some(event.number);
        let select_event = Action::Messages(MessagesAction::Event(Some(event.number)));
        html! {
            <tr
                class={classes!(is_highlighted.then_some("lit"), is_current.then_some("selected"))}
                data-point={Pointed::Entry(event.number).to_string()}
                onclick={send_on_click(dispatch, select_event)}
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
                    { named_table_head(&[("time-column", "Time"), ("", "What")]) }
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

/// The lanes and the lines. Each kind of line is a single path, so thousands of lines need a handful of elements.
#[component]
fn Diagram(props: &MessagesProps) -> Html {
    let dispatch = &props.dispatch;
    let lanes = &props.view.lanes;
    let highlights = &props.lit;
    let followed_rumor = props.view.following;
    let selected = props.selected;
    let drawing_area = use_node_ref();
    let scroll_area = use_node_ref();
    let (width, _) = use_size(&drawing_area);
    let (_, height) = use_size(&scroll_area);
    let MessagesView {
        rumor_colours,
        annotations,
        ..
    } = &props.view;
    let text = type_scale().unwrap_or(1.0);
    let fitting_height = (height - AXIS_HEIGHT_PX - 2.0).max(1.0) / lanes.lanes.len().max(1) as f64;
    let geometry = Plan {
        width: (width - 1.0).max(1.0),
        lane: if annotations.is_crowd {
            fitting_height
        } else {
            fitting_height
                .floor()
                .clamp(LANE_HEIGHT_MIN_PX * text, LANE_HEIGHT_MAX_PX * text)
        },
    };
    use_ctrl_wheel(
        &scroll_area,
        on_zoom_wheel(dispatch, lanes, &drawing_area, geometry),
    );

    let drawing = use_memo(
        (
            Rc::clone(lanes),
            geometry,
            followed_rumor,
            Rc::clone(rumor_colours),
            Rc::clone(annotations),
        ),
        |_| {
            let messages =
                geometry.messages(lanes, followed_rumor, &|line| rumor_colours.of_line(line));
            let messages = messages.into_iter().map(|colour_group| {
            html! { <g class={colour_group.colour.map(colour_class)}>{ shape_elements(&[colour_group.path]) }</g> }
        });
            html! {
                <>
                    { shape_elements(&[annotations.bars(lanes, geometry)]) }
                    { shape_elements(&geometry.background(lanes)) }
                    <g>{ for messages }</g>
                    { shape_elements(&annotations.words(lanes, geometry, text)) }
                </>
            }
        },
    );
    let line_at_pointer = {
        let lanes = Rc::clone(lanes);
        move |event: &MouseEvent| {
            let position = (
                f64::from(event.offset_x()) / geometry.px_per_thousandth(),
                f64::from(event.offset_y()) / geometry.lane - 0.5,
            );
            let nearest_line = lanes.nearest(
                position,
                (geometry.px_per_thousandth(), geometry.lane),
                HIT_DISTANCE_PX,
            );
            nearest_line.copied()
        }
    };
    let onclick = {
        let dispatch = dispatch.clone();
        let line_at_pointer = line_at_pointer.clone();
        Callback::from(move |event: MouseEvent| {
            let nearest_line = line_at_pointer(&event);
            let rumor = nearest_line.and_then(|line| line.rumor);
            if rumor != Some(SUBJECT) {
                dispatch.emit(Action::FollowWave(rumor));
            }
            let entry_number = nearest_line.and_then(|line| line.entry);
            dispatch.emit(Action::Messages(MessagesAction::Event(entry_number)));
        })
    };
    let onpointermove = dispatch.reform(move |event: PointerEvent| {
        Action::Select(SelectAction::Point(
            line_at_pointer(&event).map(|line| Pointed::Message(line.number)),
        ))
    });
    let names = lane_names(props, geometry.lane);
    let marks = geometry.marks(lanes, &|number| highlights.has_message(number));
    html! {
        <div class="lanes-scroll" ref={scroll_area}>
            <div class="lanes-corner" />
            <TimeAxis {dispatch} {lanes} width={geometry.width} />
            { names }
            <div
                class="lanes-drawing"
                ref={drawing_area}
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
                        height={px(geometry.height(lanes))}
                        role="img"
                        {onclick}
                        {onpointermove}
                        aria-label={format!("Space-time diagram: {} lanes, {} messages, from {} to {}. \
                            The table says the same in \
                            words.", lanes.lanes.len(), lanes.messages, tenths(lanes.from), tenths(lanes.until))}
                    >
                        { (*drawing).clone() }
                        <g class="lane-marks">{ shape_elements(&marks) }</g>
                    </svg>
                }
            </div>
        </div>
    }
}

/// The names beside the lanes. A click on one selects its node.
fn lane_names(props: &MessagesProps, lane_height: f64) -> Html {
    if props.view.annotations.is_crowd {
        let nodes = counted(props.view.lanes.lanes.len() as u64, "node");
        return html! {
            <div class="crowd-axis">
                <p>{ "first to hear" }</p>
                <p>{ nodes }{ ", a thin lane each" }</p>
                <p>{ "last, or not yet" }</p>
            </div>
        };
    }

    let names = props.view.lanes.lanes.iter().enumerate().map(|(index, lane)| {
        let style = format!("--row: {}px", px(lane_height));
        let Some(id) = lane.id else {
            return html! {
                <li key={key_of(lane.id)} class="others" {style}><span class="lane-name">{ &*lane.name }</span></li>
            };
        };
        let is_selected = props.selected == Some(id);
        let is_button = lane_height >= TOUCH_TARGET_PX;
        let class = classes!(
            props.room.colours.class(id),
            is_selected.then_some("selected"),
            props.lit.has_node(id).then_some("lit"),
        );
        html! {
            <li key={key_of(lane.id)} {style} {class} data-point={Pointed::Node(id).to_string()}>
                <@{if is_button { "button" } else { "span" }}
                    type={is_button.then_some("button")}
                    class="lane-name"
                    title={lane.name.to_string()}
                    aria-pressed={is_button.then(|| is_selected.to_string())}
                    onclick={send_on_click(&props.dispatch, Action::Select(SelectAction::Node(Some(id))))}
                >
                    { pill(&lane.name, lane.status, props.room.hearers.contains(&id)) }
                    if lane.is_pinned {
                        <span class="pinned" title="pinned on top">
                            { "↑" }
                            <span class="unseen">{ " pinned" }</span>
                        </span>
                    }
                </@>
                <span class="unseen">{ props.view.annotations.description(lane, index) }</span>
            </li>
        }
    });
    html! { <ol class="lane-names">{ for names }</ol> }
}

/// Returns a wheel handler that zooms the time axis around the pointer.
fn on_zoom_wheel(
    dispatch: &Callback<Action>,
    lanes: &Rc<Lanes>,
    drawing_area: &NodeRef,
    geometry: Plan,
) -> Callback<WheelEvent> {
    let lanes = Rc::clone(lanes);
    let drawing_area = drawing_area.clone();
    dispatch.reform(move |event: WheelEvent| {
        let left = drawing_area
            .cast::<Element>()
            .map(|drawing_area| drawing_area.get_bounding_client_rect().left());
        let x = f64::from(event.client_x()) - left.unwrap_or(0.0);
        let time = Some(lanes.at(x / geometry.px_per_thousandth()));
        let zoom = if event.delta_y() < 0.0 {
            Zoom::In(time)
        } else {
            Zoom::Out(time)
        };
        Action::Messages(MessagesAction::Zoom(zoom))
    })
}

/// Handles keys while the diagram has the focus.
fn on_diagram_key(
    dispatch: &Callback<Action>,
    lanes: &Rc<Lanes>,
    selected: Option<NodeId>,
) -> Callback<KeyboardEvent> {
    let lanes = Rc::clone(lanes);
    send_on_key(dispatch, move |event| {
        if has_shortcut_modifier(event) {
            return None;
        }
        let nodes: Vec<NodeId> = lanes.lanes.iter().filter_map(|lane| lane.id).collect();
        let selected_index = nodes.iter().position(|id| Some(*id) == selected);
        let select_lane = |index: Option<usize>| {
            let id = index.and_then(|index| nodes.get(index)).copied();
            Action::Select(SelectAction::Node(id.or(selected)))
        };
        let zoom = |zoom| Action::Messages(MessagesAction::Zoom(zoom));
        let step = |step| Action::Messages(MessagesAction::Step(step));
        Some(match event.key().as_str() {
            "ArrowLeft" if event.shift_key() => zoom(Zoom::Earlier),
            "ArrowRight" if event.shift_key() => zoom(Zoom::Later),
            "ArrowLeft" => step(EventStep::Previous),
            "ArrowRight" => step(EventStep::Next),
            "Home" => step(EventStep::First),
            "End" => step(EventStep::Last),
            "ArrowUp" => select_lane(selected_index.map_or(Some(0), |index| index.checked_sub(1))),
            "ArrowDown" => select_lane(selected_index.map_or(Some(0), |index| Some(index + 1))),
            "+" | "=" => zoom(Zoom::In(None)),
            "-" | "_" => zoom(Zoom::Out(None)),
            "0" => zoom(Zoom::Fit),
            _ => return None,
        })
    })
}

/// Calls `on_wheel` for Ctrl + wheel, which is also what a touchpad sends for a pinch. Without Ctrl, the wheel scrolls.
#[hook]
fn use_ctrl_wheel(scroll_area: &NodeRef, on_wheel: Callback<WheelEvent>) {
    use_effect_with(
        (scroll_area.clone(), on_wheel),
        |(scroll_area, on_wheel)| {
            let listener = scroll_area.cast::<Element>().map(|element| {
                let on_wheel = on_wheel.clone();
                let options = EventListenerOptions::enable_prevent_default();
                EventListener::new_with_options(&element, "wheel", options, move |event| {
                    if let Some(event) = event
                        .dyn_ref::<WheelEvent>()
                        .filter(|event| event.ctrl_key())
                    {
                        event.prevent_default();
                        on_wheel.emit(event.clone());
                    }
                })
            });
            move || drop(listener)
        },
    );
}

#[derive(PartialEq, Properties)]
struct TimeAxisProps {
    dispatch: Callback<Action>,
    lanes: Rc<Lanes>,
    width: f64,
}

/// The time axis. A click goes to that instant, a drag selects a range.
#[component]
fn TimeAxis(props: &TimeAxisProps) -> Html {
    let dispatch = &props.dispatch;
    let lanes = &props.lanes;
    let width = props.width;
    // The start and the end of the drag.
    let drag = use_state_eq(|| None::<(f64, f64)>);
    let geometry = Plan {
        width,
        lane: AXIS_HEIGHT_PX,
    };
    let onpointerdown = {
        let drag = drag.clone();
        Callback::from(move |event: PointerEvent| {
            if event.button() != 0 {
                return;
            }
            if let Some(axis) = event.target_dyn_into::<Element>() {
                // The capture lets a drag go on beyond the axis. If it fails, the drag ends at the edge.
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
        let drag = drag.clone();
        let dispatch = dispatch.clone();
        let lanes = Rc::clone(lanes);
        Callback::from(move |event: PointerEvent| {
            let Some((from, _)) = *drag else { return };
            drag.set(None);
            let to = f64::from(event.offset_x());
            let time_at = |x: f64| lanes.at(x / geometry.px_per_thousandth());
            dispatch.emit(if (from - to).abs() < DRAG_THRESHOLD_PX {
                Action::Time(TimeAction::Seek(time_at(to)))
            } else {
                Action::Select(SelectAction::Range(Some((
                    time_at(from.min(to)),
                    time_at(from.max(to)),
                ))))
            });
        })
    };
    let onpointercancel = state_setter(&drag).reform(|_: PointerEvent| None);
    let mut axis_shapes = geometry.time_labels(lanes, AXIS_BASELINE_PX);
    if let Some((from, to)) = *drag {
        let size = ((from - to).abs(), AXIS_HEIGHT_PX);
        axis_shapes.insert(0, Shape::rect("dragged", (from.min(to), 0.0), size));
    }
    html! {
        <svg
            class="lanes-axis"
            width={px(width.max(1.0))}
            height={px(AXIS_HEIGHT_PX)}
            aria-hidden="true"
            focusable="false"
            {onpointerdown}
            {onpointermove}
            {onpointerup}
            {onpointercancel}
        >
            <title>{ "Click to go there, drag to select a range" }</title>
            { shape_elements(&axis_shapes) }
        </svg>
    }
}
