//! The space-time diagram of a bug, with the numbers of its sentences above their events.

use std::rc::Rc;

use yew::prelude::*;

use crate::analysis::lanes::drawing::{NUMBER_SPACING_PX, space_out};
use crate::analysis::lanes::{MessageOutcome, Plan};
use crate::base::time::SimTime;
use crate::components::widgets::controls::send_on_click;
use crate::components::widgets::shapes::shape_elements;
use crate::components::widgets::size::use_size;
use crate::draw::geometry::px;
use crate::draw::people::{colour_class, own_colour};
use crate::draw::svg::Shape;
use crate::message::NodeId;
use crate::page::action::{Action, SelectAction};
use crate::page::write::action::{BugAction, WriteAction};
use crate::page::write::bug_hunt::Case;

/// The height of the row of numbers, in CSS pixels.
const NUMBERS_HEIGHT_PX: f64 = 34.0;
/// The height of the time axis, and the baseline of its labels from its top.
const AXIS_HEIGHT_PX: f64 = 22.0;
const AXIS_BASELINE_PX: f64 = 15.0;
/// The smallest and the largest height of a lane, in CSS pixels.
const LANE_HEIGHT_MIN_PX: f64 = 24.0;
const LANE_HEIGHT_MAX_PX: f64 = 140.0;

#[derive(PartialEq, Properties)]
pub(crate) struct CaseDiagramProps {
    pub(crate) dispatch: Callback<Action>,
    pub(crate) case: Rc<Case>,
    /// The time of the cursor.
    pub(crate) now: SimTime,
    /// The index of the sentence that the cursor has reached.
    pub(crate) current_sentence_index: Option<usize>,
    pub(crate) selected: Option<NodeId>,
    /// The case's nodes are those of the room, so a click on a name selects one.
    pub(crate) can_select: bool,
}

/// The names beside the lanes, as buttons if their nodes can be selected.
fn lane_names(props: &CaseDiagramProps, lane_height: f64) -> Html {
    let names = props.case.lanes.lanes.iter().map(|lane| {
        let colour = lane.id.and_then(NodeId::port).map(own_colour);
        let name = html! {
            <span class={classes!("who", colour.map(colour_class))} translate="no">{ &*lane.name }</span>
        };
        html! {
            <li style={format!("height: {}px", px(lane_height))}>
                if props.can_select {
                    <button
                        type="button"
                        class="quiet small"
                        aria-pressed={(lane.id == props.selected).to_string()}
                        onclick={send_on_click(&props.dispatch, Action::Select(SelectAction::Node(lane.id)))}
                    >
                        { name }
                    </button>
                } else {
                    { name }
                }
            </li>
        }
    });
    html! { <ol style={format!("padding-top: {}px", px(NUMBERS_HEIGHT_PX))}>{ for names }</ol> }
}

/// The diagram. A click on a number goes to its sentence.
#[component]
pub(crate) fn CaseDiagram(props: &CaseDiagramProps) -> Html {
    let dispatch = &props.dispatch;
    let case = &props.case;
    let lanes = &props.case.lanes;
    let plot_area = use_node_ref();
    let scroll_area = use_node_ref();
    let (width, _) = use_size(&plot_area);
    let (_, height) = use_size(&scroll_area);
    let available_lane_height =
        (height - NUMBERS_HEIGHT_PX - AXIS_HEIGHT_PX) / lanes.lanes.len().max(1) as f64;
    let geometry = Plan {
        width: (width - NUMBER_SPACING_PX).max(1.0),
        lane: available_lane_height
            .floor()
            .clamp(LANE_HEIGHT_MIN_PX, LANE_HEIGHT_MAX_PX),
    };
    let bottom = geometry.height(lanes);
    let x_of = |time| (lanes.x(time) * geometry.px_per_thousandth()).clamp(0.0, geometry.width);
    let mut diagram_shapes = geometry.shapes(lanes, None);
    diagram_shapes.extend(geometry.time_labels(lanes, bottom + AXIS_BASELINE_PX));
    let now_x = x_of(props.now);
    diagram_shapes.push(Shape::line("lane-now", (now_x, -6.0), (now_x, bottom)));
    let mut ports = lanes
        .lanes
        .iter()
        .map(|lane| lane.id.and_then(NodeId::port));
    if let Some(lane_index) = ports.position(|port| port == Some(case.bug.port))
        && case.fixed_scenario.is_none()
    {
        let bug_position = (x_of(case.bug.at), (lane_index as f64 + 0.5) * geometry.lane);
        diagram_shapes.push(Shape::circle("lane-event", bug_position, 7.0));
    }
    let times: Vec<SimTime> = case.sentences().map(|(_, time)| time).collect();
    let number_xs = space_out(
        times.iter().map(|time| x_of(*time)).collect(),
        geometry.width,
    );
    let sentence_markers = times
        .iter()
        .zip(number_xs)
        .enumerate()
        .map(|(index, (time, number_x))| {
            let onclick = send_on_click(
                dispatch,
                Action::Write(WriteAction::Bugs(BugAction::Sentence(index))),
            );
            html! {
                <g
                    class={classes!("order", (Some(index) == props.current_sentence_index).then_some("current"))}
                    {onclick}
                >
                    <path d={format!("M{} -14L{} -4V{}", px(number_x), px(x_of(*time)), px(bottom))} />
                    <circle cx={px(number_x)} cy="-22" r="9.5" />
                    <text x={px(number_x)} y="-18">{ index + 1 }</text>
                </g>
            }
        });
    let legend = [
        (MessageOutcome::News, "news"),
        (MessageOutcome::Repeat, "repeat"),
        (MessageOutcome::Other, "other message"),
        (MessageOutcome::Lost, "lost"),
        (MessageOutcome::InFlight, "in flight"),
    ];
    let legend = legend
        .into_iter()
        .filter(|(outcome, _)| lanes.lines.iter().any(|line| line.fate == *outcome))
        .map(|(outcome, meaning)| html! { <span class={classes!("lane-key", outcome.name())}>{ meaning }</span> });
    html! {
        <div class="case-diagram">
            <div class="case-scroll" ref={scroll_area}>
                { lane_names(props, geometry.lane) }
                <div ref={plot_area}>
                    if width > 0.0 {
                        <svg
                            width={px(width)}
                            height={px(bottom + NUMBERS_HEIGHT_PX + AXIS_HEIGHT_PX)}
                            role="img"
                            aria-label="Space-time diagram of the case. The numbered sentences say the same in words."
                        >
                            <g
                                transform={format!("translate({} {})", px(NUMBER_SPACING_PX / 2.0), px(NUMBERS_HEIGHT_PX))}
                            >
                                <g>{ for sentence_markers }</g>
                                { shape_elements(&diagram_shapes) }
                            </g>
                        </svg>
                    }
                </div>
            </div>
            <p class="case-key" aria-hidden="true">{ for legend }</p>
        </div>
    }
}
