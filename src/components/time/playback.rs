//! The time controls: play, pause, steps and speed, the strip with the scrubber, and the clock, in one row.

use std::rc::Rc;

use yew::prelude::*;

use super::timeline::Timeline;
use crate::analysis::snapshot::{Snapshot, seconds};
use crate::base::time::{MINUTES_FROM, SimTime, clock_label};
use crate::components::question::QuestionMeterOrChildren;
use crate::components::time::meter::{MessageMeter, SpreadMeter};
use crate::components::widgets::controls::send_on_click;
use crate::components::widgets::handlers::{store_on_click, target_value};
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::popover::Popover;
use crate::components::widgets::toolbar::Toolbar;
use crate::page::action::{Action, Travel};
use crate::page::room::view::RoomView;
use crate::page::time::action::TimeAction;
use crate::protocol::settings::GOSSIP;
use crate::runs::playback::{REAL_TIME, SPEEDS};
use crate::runs::timeline::Strip;

#[derive(PartialEq, Properties)]
pub(crate) struct TransportProps {
    pub dispatch: Callback<Action>,
    /// The run.
    pub snapshot: Rc<Snapshot>,
    /// The timeline of the run, from its beginning to the latest instant that has been simulated.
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
    pub room: Rc<RoomView>,
    /// The menu of what is followed.
    #[prop_or_default]
    pub children: Html,
}

/// The size of a step.
#[derive(Clone, Copy, PartialEq)]
enum StepUnit {
    Event,
    Round,
}

/// A button that steps through time.
struct StepButton {
    label: &'static str,
    tooltip: &'static str,
    action: TimeAction,
}

impl StepUnit {
    fn name(self) -> &'static str {
        match self {
            Self::Event => "event",
            Self::Round => "round",
        }
    }

    fn back_button(self) -> StepButton {
        match self {
            Self::Event => StepButton {
                label: "Step one event back",
                tooltip: "One event back (,)",
                action: TimeAction::StepBack,
            },
            Self::Round => StepButton {
                label: "Step one round back",
                tooltip: "One round back (<)",
                action: TimeAction::RoundBack,
            },
        }
    }

    fn forward_button(self) -> StepButton {
        match self {
            Self::Event => StepButton {
                label: "Step one event",
                tooltip: "One event forward (.)",
                action: TimeAction::StepEvent,
            },
            Self::Round => StepButton {
                label: "Step one round",
                tooltip: "One round forward (>)",
                action: TimeAction::StepRound,
            },
        }
    }
}

/// The playback controls, named after the transport bar of a media player.
#[component]
pub(crate) fn Transport(props: &TransportProps) -> Html {
    let dispatch = &props.dispatch;
    let snapshot = &props.snapshot;
    let strip = &props.strip;
    let now = props.now;
    let is_playing = props.is_playing;
    let is_fast_forwarding = props.is_running;
    let step_unit = use_state_eq(|| StepUnit::Event);
    let play_label = match (is_playing, is_fast_forwarding) {
        (_, true) => "Stop",
        (true, false) => "Pause",
        (false, false) if now == SimTime::ZERO => "Start",
        (false, false) => "Play",
    };
    let back = step_unit.back_button();
    let forward = step_unit.forward_button();
    // While the strip is empty, these buttons have no use.
    let is_strip_empty = strip.goes_to == SimTime::ZERO;
    let is_paused = !is_playing && !is_fast_forwarding;

    html! {
        <section
            class={classes!("transport", is_paused.then_some("paused"), is_playing.then_some("playing"))}
            aria-label="Time"
        >
            <Toolbar class="buttons" label="Play and step">
                <button
                    type="button"
                    class="rewind quiet wordless"
                    aria-label="Back to the start"
                    disabled={is_strip_empty}
                    title="Back to the start (Home). Play repeats your commands"
                    onclick={send_on_click(dispatch, Action::Time(TimeAction::Seek(SimTime::ZERO)))}
                >
                    { icon(lucide::ROTATE_CCW) }
                </button>
                <button
                    type="button"
                    class="step quiet wordless"
                    aria-label={back.label}
                    title={back.tooltip}
                    disabled={is_strip_empty}
                    onclick={send_on_click(dispatch, Action::Time(back.action))}
                >
                    { icon(lucide::STEP_BACK) }
                </button>
                <button
                    type="button"
                    class={classes!("play", props.is_primary.then_some("primary"))}
                    data-place="play"
                    aria-label={play_label}
                    title="Start or pause (space)"
                    onclick={send_on_click(dispatch, Action::Time(TimeAction::Toggle))}
                >
                    { icon(if is_paused { lucide::PLAY } else { lucide::PAUSE }) }
                    <span>{ play_label }</span>
                </button>
                <button
                    type="button"
                    class="step quiet wordless"
                    aria-label={forward.label}
                    title={forward.tooltip}
                    onclick={send_on_click(dispatch, Action::Time(forward.action))}
                >
                    { icon(lucide::STEP_FORWARD) }
                </button>
                { speed_menu(dispatch, props.speed, &step_unit) }
            </Toolbar>
            <Timeline {dispatch} {strip} now={props.sought.unwrap_or(now)} seen={props.seen} />
            { clock(props, *step_unit) }
            <div class="standing">
                { props.children.clone() }
                <p class="figures">
                    <QuestionMeterOrChildren><SpreadMeter {snapshot} room={&props.room} /></QuestionMeterOrChildren>
                    <MessageMeter {snapshot} room={&props.room} />
                </p>
            </div>
        </section>
    }
}

/// The menu with the slider for the speed, the size of a step, and the marks.
fn speed_menu(
    dispatch: &Callback<Action>,
    speed_index: usize,
    step_unit: &UseStateHandle<StepUnit>,
) -> Html {
    let speed = SPEEDS[speed_index];
    let oninput = dispatch.reform(|event: InputEvent| {
        Action::Time(TimeAction::Speed(
            target_value(&event).parse().unwrap_or(REAL_TIME),
        ))
    });
    let unit_button = |unit: StepUnit| {
        html! {
            <button
                type="button"
                class="segment"
                data-stays=""
                title={format!("Step by one {}", unit.name())}
                aria-pressed={(**step_unit == unit).to_string()}
                onclick={store_on_click(step_unit, unit)}
            >
                { unit.name() }
            </button>
        }
    };
    let time_button = |icon_path, label: &'static str, action| {
        let onclick = send_on_click(dispatch, Action::Time(action));
        html! { <button type="button" data-stays="" {onclick}>{ icon(icon_path) }{ label }</button> }
    };
    let button_content = html! { <><span class="unseen">{ "Speed " }</span><span class="pace">{ speed.label }</span></> };
    html! {
        <Popover class="upward quiet speed" title="Speed, steps and marks" face={button_content}>
            <label class="group" for="speed">{ "Speed" }</label>
            <input
                id="speed"
                type="range"
                min="0"
                max={(SPEEDS.len() - 1).to_string()}
                step="1"
                value={speed_index.to_string()}
                aria-valuetext={speed.spoken}
                {oninput}
                ondblclick={send_on_click(dispatch, Action::Time(TimeAction::Speed(REAL_TIME)))}
                title="[ slower, ] faster, double-click for real time"
            />
            <p class="group">{ "Step by" }</p>
            <div class="views" role="group" aria-label="Size of a step">
                { unit_button(StepUnit::Event) }
                { unit_button(StepUnit::Round) }
            </div>
            <p class="group">{ "Marks on the timeline" }</p>
            { time_button(lucide::BOOKMARK, "Bookmark", TimeAction::Bookmark) }
            { time_button(lucide::CHEVRON_LEFT, "Previous mark", TimeAction::Mark(Travel::Back)) }
            { time_button(lucide::CHEVRON_RIGHT, "Next mark", TimeAction::Mark(Travel::On)) }
        </Popover>
    }
}

/// The current time, and beside it the actual speed, the round, the name of the run, and whether this is its past.
fn clock(props: &TransportProps, step_unit: StepUnit) -> Html {
    let strip = &props.strip;
    let now = props.now;
    let (badge, title) = if strip.is_live {
        ("LIVE", "This is the latest instant of the run")
    } else {
        (
            "REPLAY",
            "This is the run's past. A command given here starts a new run and keeps this one; End goes to the live edge",
        )
    };
    // Details that say nothing new are hidden, but stay for screen readers.
    let hidden_unless = |is_useful: bool| (!is_useful).then_some("unseen");
    html! {
        <div class="clock" aria-label="Clock" role="group">
            <span
                class={classes!("time", (now.since(SimTime::ZERO) >= MINUTES_FROM).then_some("with-minutes"))}
                title={seconds(now)}
            >
                { clock_label(now) }
            </span>
            <div class="which">
                if let Some(actual_speed) = &props.keeping {
                    <span title="This machine is too slow for the chosen speed">
                        { format!("actual {actual_speed}") }
                    </span>
                }
                <span
                    class={classes!("round", hidden_unless(step_unit == StepUnit::Round))}
                >
                    if props.snapshot.settings.contains(&(GOSSIP.info().name, GOSSIP.info().write(0))) {
                        { "no rounds" }
                    } else {
                        { format!("round {}", props.snapshot.round) }
                    }
                </span>
                if !strip.run.is_empty() {
                    <span class={classes!("run-name", hidden_unless(strip.run != FIRST_RUN_NAME))}>
                        { format!("run {}", strip.run) }
                    </span>
                }
                <span
                    class={classes!("badge", badge.to_lowercase(), hidden_unless(!strip.is_live))}
                    {title}
                >
                    { badge }
                </span>
            </div>
        </div>
    }
}

/// The name of the run that a session begins with.
const FIRST_RUN_NAME: &str = "A";
