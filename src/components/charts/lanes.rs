//! The Messages view: the space-time diagram, its tools, and the same as a table.

use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Element, WheelEvent};
use yew::prelude::*;

use crate::base::time::tenths;
use crate::components::chart_context::ChartContext;
use crate::components::inspector::log::range_chip;
use crate::components::widgets::controls::{
    button, index_or_zero, labelled_select, named_table_head, paragraph, save_picture_buttons,
    send_on_click, toggle_button,
};
use crate::components::widgets::handlers::{has_shortcut_modifier, send_on_key, state_setter};
use crate::components::widgets::icons::{status_icon, status_word};
use crate::components::widgets::keys::key_of;
use crate::components::widgets::popover::Popover;
use crate::components::widgets::shapes::shape_elements;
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
const LANE_HEIGHT_MIN_PX: f64 = 24.0;
/// The largest height of a lane, in CSS pixels.
const LANE_HEIGHT_MAX_PX: f64 = 64.0;
/// The height of the time axis, in CSS pixels.
const AXIS_HEIGHT_PX: f64 = 26.0;
/// The baseline of the labels on the time axis, in CSS pixels from its top.
const AXIS_BASELINE_PX: f64 = 17.0;
/// The distance at which a pointer hits a line, in CSS pixels.
const HIT_DISTANCE_PX: f64 = 9.0;
/// The distance that turns a click into a drag, in CSS pixels.
const DRAG_THRESHOLD_PX: f64 = 4.0;

/// Properties of [`LanesView`].
#[derive(PartialEq, Properties)]
pub struct LanesViewProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The diagram.
    pub lanes: Rc<Lanes>,
    /// The duration on display, as an index into [`SPANS`], unless a range is selected.
    pub span: usize,
    /// The selected range of the run.
    pub range: Option<Range>,
    /// The user's arrangement of the diagram.
    pub aspect: Rc<Aspect>,
    /// The id of the rumor that the user follows; all others fade.
    pub following: Option<u64>,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The highlighted nodes and messages.
    pub lit: Rc<Highlights>,
}

/// The Messages view.
#[component]
pub fn LanesView(props: &LanesViewProps) -> Html {
    let dispatch = &props.dispatch;
    let lanes = &props.lanes;
    let highlights = &props.lit;
    let has_books = use_context::<ChartContext>().is_none_or(|charts| !charts.is_about_answers);
    html! {
        <div class="lanes-room">
            <Toolbar class="matrix-top" label="Messages">
                if has_books { { rumor_select(props) } }
                <Popover class="lane-menu" title="Time, order, events and exports" face={html! { { "Tools" } }}>
                    <div data-stays="">{ time_tools(props) }{ event_tools(props) }{ lane_tools(props) }</div>
                    { export_tools(props) }
                </Popover>
                { for props.range.map(|range| range_chip(dispatch, range)) }
                { legend(lanes, has_books) }
            </Toolbar>
            <div class="lanes-words">
                <p class="lanes-note" role="note">{ diagram_note(lanes, props.following, has_books) }</p>
                <p id="lane-event" title={lanes.event.as_ref().map(|event| seconds(event.at))}>
                    { for lanes.event.iter().map(|event| format!("{}: {}", tenths(event.at), event.sentence)) }
                </p>
            </div>
            if props.aspect.is_table {
                { events_table(dispatch, lanes, highlights) }
            } else {
                <Diagram {dispatch} {lanes} followed_rumor={props.following} selected={props.selected} {highlights} />
            }
        </div>
    }
}

/// Returns the progress of the followed rumor, or else how to read the diagram, and what is not drawn.
fn diagram_note(lanes: &Lanes, followed_rumor: Option<u64>, has_books: bool) -> String {
    let omissions = lanes.left_out();
    match followed_rumor.and_then(|rumor| followed(lanes, rumor)) {
        Some(progress) => format!("{progress} {omissions}").trim_end().to_owned(),
        None if omissions.is_empty() && !has_books => {
            "Each line is a message from one node to another.".to_owned()
        }
        None if omissions.is_empty() => {
            "A line has the colour of the person whose news it carries; a table without news is grey. \
            Click it to follow that rumor."
                .to_owned()
        }
        None if has_books => format!("These are the messages of all books. {omissions}"),
None => omissions,
    }
}

/// The legend of the kinds of lines on the screen. Kinds that come and go are first, where they do not move the others.
fn legend(lanes: &Lanes, has_books: bool) -> Html {
    let other = if has_books {
        "without a book"
    } else {
        "arrived"
    };
    let entries = [
        (MessageOutcome::InFlight, "in flight"),
        (MessageOutcome::Lost, "lost"),
        (MessageOutcome::Other, other),
        (MessageOutcome::Repeat, "repeat"),
        (MessageOutcome::News, "news"),
    ];
    let present = entries
        .into_iter()
        .filter(|(outcome, _)| lanes.lines.iter().any(|line| line.fate == *outcome));
    let entries = present.map(|(outcome, meaning)| {
        html! { <span class={classes!("lane-key", outcome.name())}>{ meaning }</span> }
    });
    html! { <p class="matrix-legend" aria-hidden="true">{ for entries }</p> }
}

/// The select for the rumor to follow.
fn rumor_select(props: &LanesViewProps) -> Html {
    let lanes = Rc::clone(&props.lanes);
    let rumors = lanes.rumors.iter().map(|(_, label)| label.clone().into());
    let options = std::iter::once("all books".into()).chain(rumors).collect();
    let followed_index = lanes
        .rumors
        .iter()
        .position(|(id, _)| Some(*id) == props.following);
    let on_choice = props.dispatch.reform(move |index: usize| {
        let rumor = index
            .checked_sub(1)
            .and_then(|index| lanes.rumors.get(index));
        Action::Follow(rumor.map(|(id, _)| *id))
    });
    labelled_select(
        "lane-rumor",
        "field follow",
        "Follow",
        options,
        followed_index.map_or(0, |index| index + 1),
        on_choice,
    )
}

/// The tools that choose the time on display.
fn time_tools(props: &LanesViewProps) -> Html {
    let dispatch = &props.dispatch;
    let mut span_labels: Vec<AttrValue> = SPANS.map(|(_, label)| label.into()).to_vec();
    span_labels.extend(props.range.map(|_| "a selected range".into()));
    let selected_index = props.range.map_or(props.span, |_| SPANS.len());
    let zoom_actions = [
        ("+", "Zoom in (+)", Zoom::In(None)),
        ("−", "Zoom out (-)", Zoom::Out(None)),
        ("Fit", "Fit: the whole run (0)", Zoom::Fit),
        ("◂", "Earlier (Shift + ←)", Zoom::Earlier),
        ("▸", "Later (Shift + →)", Zoom::Later),
    ];
    let zoom_buttons = zoom_actions.map(|(symbol, label, zoom)| {
        symbol_button(dispatch, symbol, label, LanesAction::Zoom(zoom))
    });
    html! {
        <>
            { labelled_select("lane-span", "field", "Shows", span_labels, selected_index, dispatch.reform(Action::LaneSpan)) }
            <div class="field" role="group" aria-label="Visible time"><span>{ "Zoom" }</span>{ for zoom_buttons }</div>
        </>
    }
}

/// The tools that step through the events of the selected node, or of all nodes.
fn event_tools(props: &LanesViewProps) -> Html {
    let dispatch = &props.dispatch;
    let is_synced = props.aspect.leads;
    let steps = [
        ("|‹", "First event (Home)", EventStep::First),
        ("‹", "Previous event (←)", EventStep::Previous),
        ("›", "Next event (→)", EventStep::Next),
        ("›|", "Last event (End)", EventStep::Last),
    ];
    let step_buttons = steps.map(|(symbol, label, step)| {
        symbol_button(dispatch, symbol, label, LanesAction::Step(step))
    });
    html! {
        <div class="field" role="group" aria-label="Events">
            <span>{ "Events" }</span>
            { for step_buttons }
            { toggle_button(dispatch, "small", "Sync time", is_synced, Some(Action::Lanes(LanesAction::Leads(!is_synced)))) }
        </div>
    }
}

/// The tools that order the lanes, and move that of the selected node.
fn lane_tools(props: &LanesViewProps) -> Html {
    let dispatch = &props.dispatch;
    let arrangement = &props.aspect.arrangement;
    let order_labels = LaneOrder::ALL.map(|order| order.label().into()).to_vec();
    let order_index = index_or_zero(LaneOrder::ALL, arrangement.order);
    let on_order =
        dispatch.reform(|index: usize| Action::Lanes(LanesAction::Order(LaneOrder::ALL[index])));
    let placements = [
        (LaneSeat::Pinned, "Pin on top"),
        (LaneSeat::Merged, "Merge with others"),
        (LaneSeat::Hidden, "Hide"),
    ];
    let placement_toggles = props.selected.into_iter().flat_map(|node| {
        placements.map(|(placement, label)| {
            let is_active = arrangement.seat(node) == Some(placement);
            let action = LanesAction::Seat(node, (!is_active).then_some(placement));
            toggle_button(
                dispatch,
                "small",
                label,
                is_active,
                Some(Action::Lanes(action)),
            )
        })
    });
    let hidden_count = props.lanes.hidden;
    let merged_count = arrangement.count(LaneSeat::Merged);
    let restore_button = |label: String, placement| {
        button(
            dispatch,
            "small",
            label,
            Action::Lanes(LanesAction::TakeBack(placement)),
        )
    };
    html! {
        <>
            { labelled_select("lane-order", "field", "Order", order_labels, order_index, on_order) }
            <div class="field" role="group" aria-label="Lanes">
                <span>{ "Lane" }</span>
                if props.selected.is_none() { { paragraph("note", "Click a name to pin or hide it.") } }
                { for placement_toggles }
                if hidden_count > 0 { { restore_button(format!("Show {hidden_count} hidden"), LaneSeat::Hidden) } }
                if merged_count > 0 { { restore_button(format!("Unmerge {merged_count}"), LaneSeat::Merged) } }
            </div>
        </>
    }
}

/// The buttons that show the diagram as a table, and save it as a file.
fn export_tools(props: &LanesViewProps) -> Html {
    let dispatch = &props.dispatch;
    let is_table = props.aspect.is_table;
    html! {
        <div class="lane-exports">
            { toggle_button(dispatch, "small", "As a table", is_table, Some(Action::Lanes(LanesAction::Table(!is_table)))) }
            { save_picture_buttons(dispatch, Figure::Lanes) }
        </div>
    }
}

/// A button that shows a symbol; `label` is its tooltip and accessible name.
fn symbol_button(
    dispatch: &Callback<Action>,
    symbol: &'static str,
    label: &'static str,
    action: LanesAction,
) -> Html {
    html! {
        <button
            type="button"
            class="mark-button"
            title={label}
            aria-label={label}
            onclick={send_on_click(dispatch, Action::Lanes(action))}
        >
            <span aria-hidden="true">{ symbol }</span>
        </button>
    }
}

/// The diagram's events as sentences.
fn events_table(dispatch: &Callback<Action>, lanes: &Lanes, highlights: &Highlights) -> Html {
    let rows = lanes.told.iter().map(|event| {
        let is_highlighted = event
            .message
            .is_some_and(|number| highlights.has_message(number));
        let is_current = lanes.event.as_ref().map(|current| current.number) == Some(event.number);
        let select_event = Action::Lanes(LanesAction::Event(Some(event.number)));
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

#[derive(PartialEq, Properties)]
struct DiagramProps {
    dispatch: Callback<Action>,
    lanes: Rc<Lanes>,
    followed_rumor: Option<u64>,
    selected: Option<NodeId>,
    highlights: Rc<Highlights>,
}

/// The lanes and the lines. Each kind of line is a single path, so thousands of lines need a handful of elements.
#[component]
fn Diagram(props: &DiagramProps) -> Html {
    let dispatch = &props.dispatch;
    let lanes = &props.lanes;
    let highlights = &props.highlights;
    let followed_rumor = props.followed_rumor;
    let selected = props.selected;
    let drawing_area = use_node_ref();
    let scroll_area = use_node_ref();
    let (width, _) = use_size(&drawing_area);
    let (_, height) = use_size(&scroll_area);
    let lane_count = lanes.lanes.len().max(1) as f64;
    let geometry = Plan {
        width: (width - 1.0).max(1.0),
        lane: ((height - AXIS_HEIGHT_PX) / lane_count)
            .floor()
            .clamp(LANE_HEIGHT_MIN_PX, LANE_HEIGHT_MAX_PX),
    };
    use_ctrl_wheel(
        &scroll_area,
        on_zoom_wheel(dispatch, lanes, &drawing_area, geometry),
    );
    let rumor_colours = use_context::<ChartContext>()
        .unwrap_or_default()
        .rumor_colours;
    let drawing = use_memo(
        (
            Rc::clone(lanes),
            geometry,
            followed_rumor,
            Rc::clone(&rumor_colours),
        ),
        |_| {
            let messages =
                geometry.messages(lanes, followed_rumor, &|line| rumor_colours.of_line(line));
            let messages = messages.into_iter().map(|colour_group| {
            html! { <g class={colour_group.colour.map(colour_class)}>{ shape_elements(&[colour_group.path]) }</g> }
        });
            html! { <>{ shape_elements(&geometry.background(lanes)) }{ for messages }</> }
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
            dispatch.emit(Action::Follow(nearest_line.and_then(|line| line.rumor)));
            let entry_number = nearest_line.and_then(|line| line.entry);
            dispatch.emit(Action::Lanes(LanesAction::Event(entry_number)));
        })
    };
    let onpointermove = dispatch.reform(move |event: PointerEvent| {
        Action::Point(line_at_pointer(&event).map(|line| Pointed::Message(line.number)))
    });
    let colours = use_context::<ChartContext>().unwrap_or_default().colours;
    let names = lane_names(props, geometry.lane, &colours);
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
fn lane_names(props: &DiagramProps, lane_height: f64, colours: &Colours) -> Html {
    let names = props.lanes.lanes.iter().map(|lane| {
        let style = format!("height: {}px", px(lane_height));
        let Some(id) = lane.id else {
            return html! {
                <li key={key_of(lane.id)} class="others" {style}><span class="lane-name">{ &*lane.name }</span></li>
            };
        };
        let is_selected = props.selected == Some(id);
        let class = classes!(
            status_word(lane.status),
            colours.class(id),
            is_selected.then_some("selected"),
            props.highlights.has_node(id).then_some("lit"),
        );
        html! {
            <li key={key_of(lane.id)} {style} {class} data-point={Pointed::Node(id).to_string()}>
                <button
                    type="button"
                    class="lane-name"
                    translate="no"
                    title={lane.name.to_string()}
                    aria-pressed={is_selected.to_string()}
                    onclick={send_on_click(&props.dispatch, Action::Select(Some(id)))}
                >
                    { status_icon(lane.status) }
                    <span>{ &*lane.name }</span>
                    if lane.is_pinned {
                        <span class="pinned" title="pinned on top">
                            { "↑" }
                            <span class="unseen">{ " pinned" }</span>
                        </span>
                    }
                </button>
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
        Action::Lanes(LanesAction::Zoom(zoom))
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
                Action::Range(Some((time_at(from.min(to)), time_at(from.max(to)))))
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
