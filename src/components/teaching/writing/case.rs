//! The space-time diagram of a bug, with the numbers of its sentences above their events.

use std::rc::Rc;

use yew::prelude::*;

use crate::base::time::SimTime;
use crate::components::widgets::controls::press;
use crate::components::widgets::shapes::shapes;
use crate::components::widgets::size::use_size;
use crate::display::geometry::px;
use crate::display::lanes::drawing::{APART_PX, spread};
use crate::display::lanes::{MessageOutcome, Plan};
use crate::display::people::{colour_class, own_colour};
use crate::display::svg::Shape;
use crate::message::NodeId;
use crate::page::action::{Action, BugAction, WriteAction};
use crate::page::writing::bug_hunt::Case;

/// The height of the row of numbers and of the time axis, in CSS pixels.
const NUMBERS_PX: f64 = 34.0;
const TIMES_PX: f64 = 22.0;
/// The least and the greatest height of a lane, in CSS pixels.
const LANE_PX: (f64, f64) = (24.0, 140.0);

#[derive(PartialEq, Properties)]
pub(crate) struct CaseDiagramProps {
    pub(crate) dispatch: Callback<Action>,
    pub(crate) case: Rc<Case>,
    /// The time of the cursor.
    pub(crate) now: SimTime,
    /// The index of the sentence that the cursor has reached.
    pub(crate) current: Option<usize>,
    pub(crate) selected: Option<NodeId>,
    /// Whether its nodes are those of the room.
    pub(crate) can_select: bool,
}

#[component]
pub(crate) fn CaseDiagram(props: &CaseDiagramProps) -> Html {
    let (dispatch, case, lanes) = (&props.dispatch, &props.case, &props.case.lanes);
    let (room, scroll) = (use_node_ref(), use_node_ref());
    let ((width, _), (_, height)) = (use_size(&room), use_size(&scroll));
    let lane = (height - NUMBERS_PX - TIMES_PX) / lanes.lanes.len().max(1) as f64;
    let plan = Plan {
        width: (width - APART_PX).max(1.0),
        lane: lane.floor().clamp(LANE_PX.0, LANE_PX.1),
    };
    let bottom = plan.height(lanes);
    let x = |at| (lanes.x(at) * plan.across()).clamp(0.0, plan.width);
    let mut drawn = plan.shapes(lanes, None);
    drawn.extend(plan.times(lanes, bottom + 15.0));
    let now = x(props.now);
    drawn.push(Shape::line("lane-now", (now, -6.0), (now, bottom)));
    let mut ports = lanes
        .lanes
        .iter()
        .map(|lane| lane.id.and_then(NodeId::port));
    if let Some(lane) = ports.position(|port| port == Some(case.bug.port))
        && case.mended.is_none()
    {
        let middle = (x(case.bug.at), (lane as f64 + 0.5) * plan.lane);
        drawn.push(Shape::circle("lane-event", middle, 7.0));
    }
    let times: Vec<SimTime> = case.sentences().map(|(_, time)| time).collect();
    let places = spread(times.iter().map(|time| x(*time)).collect(), plan.width);
    let numbers = times
        .iter()
        .zip(places)
        .enumerate()
        .map(|(at, (time, place))| {
            let onclick = press(
                dispatch,
                Action::Write(WriteAction::Bugs(BugAction::Sentence(at))),
            );
            html! {
                <g class={classes!("order", (Some(at) == props.current).then_some("current"))} {onclick}>
                    <path d={format!("M{} -14L{} -4V{}", px(place), px(x(*time)), px(bottom))} />
                    <circle cx={px(place)} cy="-22" r="9.5" />
                    <text x={px(place)} y="-18">{ at + 1 }</text>
                </g>
            }
        });
    let names = lanes.lanes.iter().map(|lane| {
        let colour = lane.id.and_then(NodeId::port).map(own_colour);
        let name = html! { <span class={classes!("who", colour.map(colour_class))}>{ &*lane.name }</span> };
        html! {
            <li style={format!("height: {}px", px(plan.lane))}>
                if props.can_select {
                    <button
                        type="button"
                        class="quiet small"
                        aria-pressed={(lane.id == props.selected).to_string()}
                        onclick={press(dispatch, Action::Select(lane.id))}
                    >
                        { name }
                    </button>
                } else {
                    { name }
                }
            </li>
        }
    });
    let key = [
        (MessageOutcome::News, "news"),
        (MessageOutcome::Repeat, "repeat"),
        (MessageOutcome::Other, "other message"),
        (MessageOutcome::Lost, "lost"),
        (MessageOutcome::InFlight, "in flight"),
    ];
    let key = key
        .into_iter()
        .filter(|(fate, _)| lanes.lines.iter().any(|line| line.fate == *fate))
        .map(|(fate, meaning)| html! { <span class={classes!("lane-key", fate.name())}>{ meaning }</span> });
    html! {
        <div class="case-diagram">
            <div class="case-scroll" ref={scroll}>
                <ol style={format!("padding-top: {}px", px(NUMBERS_PX))}>{ for names }</ol>
                <div ref={room}>
                    if width > 0.0 {
                        <svg
                            width={px(width)}
                            height={px(bottom + NUMBERS_PX + TIMES_PX)}
                            role="img"
                            aria-label="Space-time diagram of the case. The numbered sentences say the same in words."
                        >
                            <g transform={format!("translate({} {})", px(APART_PX / 2.0), px(NUMBERS_PX))}>
                                <g>{ for numbers }</g>
                                { shapes(&drawn) }
                            </g>
                        </svg>
                    }
                </div>
            </div>
            <p class="case-key" aria-hidden="true">{ for key }</p>
        </div>
    }
}
