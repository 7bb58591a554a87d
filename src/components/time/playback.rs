//! The time controls: play, pause, steps and speed, the strip with the scrubber, and the clock, in one row.

use std::rc::Rc;

use yew::prelude::*;

use super::timeline::Timeline;
use crate::base::english::grouped;
use crate::base::time::{SimTime, tenths};
use crate::components::question::MeterOr;
use crate::components::room::meter::Meter;
use crate::components::widgets::controls::press;
use crate::components::widgets::handlers::{store_on_click, typed};
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::popover::Popover;
use crate::components::widgets::toolbar::Toolbar;
use crate::display::snapshot::{Snapshot, seconds};
use crate::history::playback::{REAL_TIME, SPEEDS};
use crate::history::timeline::Strip;
use crate::page::action::{Action, TimeAction};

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

    let speeds = SPEEDS[speed];
    let (badge, title) = if strip.is_live {
        ("LIVE", "This is the latest instant of the run")
    } else {
        (
            "REPLAY",
            "This is the run's past. A command given here starts a new run and keeps this one; End goes to the live edge",
        )
    };
    let steps = if *by_round { BY_ROUND } else { BY_EVENT };
    let unit = |label: &'static str, is_round: bool| {
        let is_on = *by_round == is_round;
        let onclick = store_on_click(&by_round, is_round);
        html! {
            <button
                type="button"
                class="segment"
                data-stays=""
                title={format!("Step by one {label}")}
                aria-pressed={is_on.to_string()}
                {onclick}
            >
                { label }
            </button>
        }
    };
    // While the strip is empty, these buttons have no use.
    let is_blank = strip.goes_to == SimTime::ZERO;
    let is_paused = !is_playing && !is_running;
    // What is not worth a look is still there for screen readers.
    let unless = |is_useful: bool| (!is_useful).then_some("unseen");
    html! {
        <section
            class={classes!("transport", is_paused.then_some("paused"), is_playing.then_some("playing"))}
            aria-label="Time"
        >
            <Toolbar class="buttons" label="Play and step">
                <button
                    type="button"
                    class="begin-again quiet wordless"
                    aria-label="Begin again"
                    disabled={is_blank && !strip.can_undo}
                    title="Start this run again. Undo brings it back"
                    onclick={press(dispatch, Action::Reset)}
                >
                    { icon(lucide::ROTATE_CCW) }
                </button>
                <button
                    type="button"
                    class="step quiet wordless"
                    aria-label={steps.back}
                    title={steps.back_keys}
                    disabled={is_blank}
                    onclick={press(dispatch, steps.backward)}
                >
                    { icon(lucide::STEP_BACK) }
                </button>
                <button
                    type="button"
                    class={classes!("play", props.is_primary.then_some("primary"))}
                    data-place="play"
                    aria-label={play}
                    title="Start or pause (space)"
                    onclick={press(dispatch, Action::Time(TimeAction::Toggle))}
                >
                    { icon(if is_paused { lucide::PLAY } else { lucide::PAUSE }) }
                    <span>{ play }</span>
                </button>
                <button
                    type="button"
                    class="step quiet wordless"
                    aria-label={steps.on}
                    title={steps.on_keys}
                    onclick={press(dispatch, steps.forward)}
                >
                    { icon(lucide::STEP_FORWARD) }
                </button>
                <Popover
                    class="upward quiet speed"
                    title="Speed, and the size of a step"
                    face={html! {
                        <><span class="unseen">{ "Speed " }</span><span class="pace">{ speeds.label }</span></>
                    }}
                >
                    <label class="group" for="speed">{ "Speed" }</label>
                    <input
                        id="speed"
                        type="range"
                        min="0"
                        max={(SPEEDS.len() - 1).to_string()}
                        step="1"
                        value={speed.to_string()}
                        aria-valuetext={speeds.spoken}
                        oninput={onspeed}
                        ondblclick={press(dispatch, Action::Time(TimeAction::Speed(REAL_TIME)))}
                        title="[ slower, ] faster, double-click for real time"
                    />
                    <p class="group">{ "Step by" }</p>
                    <div class="views" role="group" aria-label="Size of a step">
                        { unit("event", false) }
                        { unit("round", true) }
                    </div>
                </Popover>
            </Toolbar>
            <Timeline {dispatch} {strip} now={props.sought.unwrap_or(now)} seen={props.seen} />
            <div class="clock" aria-label="Clock" role="group">
                <span class="time" title={seconds(now)}>{ tenths(now) }</span>
                <div class="which">
                    if let Some(keeping) = &props.keeping {
                        <span title="This machine is too slow for the chosen speed">
                            { format!("actual {keeping}") }
                        </span>
                    }
                    <span
                        class={classes!("round", unless(*by_round))}
                    >
                        { format!("round {}", snapshot.round) }
                    </span>
                    <span class={classes!("run-name", unless(strip.run != FIRST_RUN))}>
                        { format!("run {}", strip.run) }
                    </span>
                    <span class={classes!("badge", badge.to_lowercase(), unless(!strip.is_live))} {title}>
                        { badge }
                    </span>
                </div>
            </div>
            <div class="standing">
                <p class="figures">
                    <MeterOr><Meter {snapshot} /></MeterOr>
                    <span class="sent-so-far" title={format!("{} in flight", snapshot.summary.in_flight)}>
                        <strong>{ grouped(snapshot.summary.sent) }</strong>
                        { if snapshot.summary.sent == 1 { " message" } else { " messages" } }
                    </span>
                </p>
            </div>
        </section>
    }
}

/// The name of the run that a session begins with.
const FIRST_RUN: &str = "A";
