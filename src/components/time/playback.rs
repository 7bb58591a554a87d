//! The time controls: the strip with the scrubber, play, pause, steps, speed and clock. Their layout never changes.

use std::rc::Rc;

use yew::prelude::*;

use super::timeline::Timeline;
use crate::base::english::percent;
use crate::base::time::SimTime;
use crate::components::widgets::controls::press;
use crate::components::widgets::handlers::{
    on_submit, store_on_click, store_typed, typed, value_of,
};
use crate::components::widgets::icons::{icon, sign};
use crate::components::widgets::popover::Popover;
use crate::components::widgets::toolbar::Toolbar;
use crate::display::snapshot::{NodeView, Snapshot, seconds};
use crate::history::playback::{REAL_TIME, SPEEDS};
use crate::history::timeline::Strip;
use crate::page::action::{Action, TimeAction, Travel};

/// Properties of [`Transport`].
#[derive(PartialEq, Properties)]
pub struct TransportProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The run.
    pub snapshot: Rc<Snapshot>,
    /// The run from its beginning to its live edge.
    pub strip: Rc<Strip>,
    /// The current instant, which may be a little later than the snapshot's.
    pub now: SimTime,
    /// The target of the seek in progress. The scrubber shows it, because the user may still be dragging.
    pub sought: Option<SimTime>,
    /// The selected range of the run, if there is one.
    pub seen: Option<(SimTime, SimTime)>,
    /// The run is playing.
    pub is_playing: bool,
    /// The run is being simulated at full speed up to a condition or an instant.
    pub is_running: bool,
    /// The index of the speed among [`SPEEDS`].
    pub speed: usize,
    /// The actual speed, if the machine is too slow for the chosen one.
    pub keeping: Option<AttrValue>,
    /// The play button is the page's primary button.
    pub is_primary: bool,
}

/// The labels, tooltips and actions of the two step buttons.
struct Steps {
    back: &'static str,
    back_keys: &'static str,
    backward: Action,
    on: &'static str,
    on_keys: &'static str,
    forward: Action,
}

const BY_EVENT: Steps = Steps {
    back: "Step one event back",
    back_keys: "One event back (,)",
    backward: Action::Time(TimeAction::StepBack),
    on: "Step one event",
    on_keys: "One event forward (.)",
    forward: Action::Time(TimeAction::StepEvent),
};

const BY_ROUND: Steps = Steps {
    back: "Step one round back",
    back_keys: "One round back (<)",
    backward: Action::Time(TimeAction::RoundBack),
    on: "Step one round",
    on_keys: "One round forward (>)",
    forward: Action::Time(TimeAction::StepRound),
};

/// The time controls.
#[component]
pub fn Transport(props: &TransportProps) -> Html {
    let (dispatch, snapshot, strip) = (&props.dispatch, &props.snapshot, &props.strip);
    let (now, speed) = (props.now, props.speed);
    let (is_playing, is_running) = (props.is_playing, props.is_running);
    let by_round = use_state_eq(|| false);
    let only = |title: &'static str, label: &'static str, sign: &'static str, action: Action| {
        html! {
            <button type="button" {title} aria-label={label} onclick={press(dispatch, action)}>{ icon(sign) }</button>
        }
    };
    let play = match (is_playing, is_running) {
        (_, true) => "Stop",
        (true, false) => "Pause",
        (false, false) if now == SimTime::ZERO => "Start",
        (false, false) => "Play",
    };
    let onspeed = dispatch.reform(|event: InputEvent| {
        let speed = typed(&event).parse().unwrap_or(REAL_TIME);
        Action::Time(TimeAction::Speed(speed))
    });
    let share = snapshot.summary.coverage;
    let speeds = SPEEDS[speed];
    let (badge, title) = if strip.is_live {
        ("LIVE", "This is the latest instant of the run")
    } else {
        (
            "REPLAY",
            "This is the run's past. A command given here starts a new run and keeps this one; End goes to the live edge",
        )
    };
    let bookmark = if strip.has_bookmark {
        "Remove this bookmark"
    } else {
        "Bookmark this instant"
    };
    let steps = if *by_round { BY_ROUND } else { BY_EVENT };
    let unit = |label: &'static str, is_round: bool| {
        let is_on = *by_round == is_round;
        let onclick = store_on_click(&by_round, is_round);
        html! { <button type="button" class="segment" title={format!("Step by one {label}")} aria-pressed={is_on.to_string()} {onclick}>{ label }</button> }
    };
    // While the strip is empty, these buttons have no use.
    let is_blank = strip.goes_to == SimTime::ZERO;
    html! {
        <section class="transport" aria-label="Time">
            <div class="line-of-time">
                <Timeline {dispatch} {strip} now={props.sought.unwrap_or(now)} seen={props.seen} />
                <div class="where">
                    <div class="which" {title}>
                        <span class={classes!("badge", badge.to_lowercase())}>{ badge }</span>
                        <span class="run-name">{ format!("run {}", strip.run) }</span>
                    </div>
                    <Toolbar class={classes!("to-marks", is_blank.then_some("away"))} label="Along the strip">
                        { only("Go to the start of the run (Home)", "Go to the start", sign::START, Action::Time(TimeAction::Seek(SimTime::ZERO))) }
                        { only("Go to the previous mark on the strip (Shift + M)", "Go to the previous mark", sign::BACK_TO_MARK, Action::Time(TimeAction::Mark(Travel::Back))) }
                        { only("Go to the next mark on the strip (M)", "Go to the next mark", sign::TO_MARK, Action::Time(TimeAction::Mark(Travel::On))) }
                        { only("Go to the live edge (End)", "Go to the live edge", sign::LIVE, Action::Time(TimeAction::SeekLive)) }
                        { only("Set a bookmark here, or remove it (B)", bookmark, if strip.has_bookmark { sign::FLAG_DOWN } else { sign::FLAG }, Action::Time(TimeAction::Bookmark)) }
                    </Toolbar>
                </div>
            </div>
            <div class="controls">
            <Toolbar class="buttons" label="Play and step">
                // At the start of a new run this button is invisible, but keeps its space.
                <button type="button" class={classes!("step", is_blank.then_some("away"))} aria-label={steps.back} title={steps.back_keys} onclick={press(dispatch, steps.backward)}>
                    { icon(sign::STEP_BACK) }<span>{ "Back" }</span>
                </button>
                <button
                    type="button" class={classes!("play", props.is_primary.then_some("primary"))} data-place="play" aria-label={play}
                    title="Start or pause (space)" onclick={press(dispatch, Action::Time(TimeAction::Toggle))}
                >
                    { icon(if is_playing || is_running { sign::PAUSE } else { sign::PLAY }) }
                    <span>{ play }</span>
                </button>
                <button type="button" class="step" aria-label={steps.on} title={steps.on_keys} onclick={press(dispatch, steps.forward)}>
                    <span>{ "Step" }</span>{ icon(sign::STEP) }
                </button>
                <div class="unit" role="group" aria-label="Size of a step">
                    { unit("event", false) }{ unit("round", true) }
                </div>
                <Until {dispatch} nodes={snapshot.nodes.clone()} />
            </Toolbar>
            <div class="clock" aria-label="Clock" role="group">
                <span class="time">{ seconds(now) }</span>
                <span class="round">{ format!("round {}", snapshot.round) }</span>
            </div>
            <div class="agreement" title="The share of all pairs of a node and a favourite in which the node knows the newest version">
                <label for="agreement">{ "Agreement" }</label>
                <progress id="agreement" max="1000" value={((share * 1_000.0) as u32).to_string()}>{ percent(share) }</progress>
                <span class="share">{ percent(share) }</span>
            </div>
            <div class="messages" title="Messages sent so far, and messages in flight">
                <span>{ format!("{} sent", snapshot.summary.sent) }</span>
                <span>{ format!("{} in flight", snapshot.summary.in_flight) }</span>
            </div>
            <div class="speed">
                <label for="speed">{ "Speed" }</label>
                <input
                    id="speed" type="range" min="0" max={(SPEEDS.len() - 1).to_string()} step="1" value={speed.to_string()}
                    aria-valuetext={speeds.spoken} oninput={onspeed}
                    ondblclick={press(dispatch, Action::Time(TimeAction::Speed(REAL_TIME)))} title="[ slower, ] faster, double-click for real time"
                />
                <output for="speed">{ speeds.label }</output>
                if let Some(keeping) = &props.keeping {
                    <span class="keeping" title="This machine is too slow for the chosen speed">{ format!("actual {keeping}") }</span>
                }
            </div>
            </div>
        </section>
    }
}

/// Properties of [`Until`].
#[derive(PartialEq, Properties)]
struct UntilProps {
    dispatch: Callback<Action>,
    nodes: Vec<Rc<NodeView>>,
}

/// The menu of conditions up to which the run is simulated at full speed. Each sends a command.
#[component]
fn Until(props: &UntilProps) -> Html {
    let dispatch = &props.dispatch;
    let (who, whom) = (use_node_ref(), use_node_ref());
    // Stored here, because otherwise the next rendering of the menu would reset what the user is typing.
    let rounds = use_state_eq(|| "5".to_owned());
    let on_count = store_typed(&rounds);
    let until = |goal| press(dispatch, Action::Command(format!("run until {goal}")));
    let count = rounds.clone();
    let on_rounds = on_submit(dispatch, move || {
        Action::Command(format!("run {} rounds", *count))
    });
    let fields = [who.clone(), whom.clone()];
    let on_knows = on_submit(dispatch, move || {
        let [who, whom] = fields.each_ref().map(value_of);
        Action::Command(format!("run until {who} knows {whom}"))
    });
    let names = |chosen: usize| {
        props.nodes.iter().enumerate().map(move |(i, node)| {
            html! { <option key={i} value={node.port.to_string()} selected={i == chosen}>{ format!("{} :{}", node.name, node.port) }</option> }
        })
    };
    html! {
        <Popover class="upward until" title="Simulate at full speed until something happens" face={html! { { "Run until" } }}>
                <button type="button" onclick={until("converged")}>{ "All agree" }</button>
                <button type="button" onclick={until("loss")}>{ "A message is lost" }</button>
                <form onsubmit={on_rounds}>
                    <span>{ "After" }</span><input aria-label="How many rounds" class="number" type="number" min="1" max="1000000" value={(*rounds).clone()} oninput={on_count} required=true /><span>{ "rounds" }</span>
                    <button type="submit">{ "Run" }</button>
                </form>
                if props.nodes.len() > 1 {
                    <form onsubmit={on_knows}>
                        <label><span class="unseen">{ "Which node" }</span><select ref={who}>{ for names(0) }</select></label>
                        { " knows " }
                        <label><span class="unseen">{ "Whose favourite" }</span><select ref={whom}>{ for names(props.nodes.len() - 1) }</select></label>
                        <button type="submit">{ "Run" }</button>
                    </form>
                }
        </Popover>
    }
}
