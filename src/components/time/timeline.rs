//! The strip with the scrubber: the run from its beginning to its live edge, its commands, and the current instant.

use std::rc::Rc;

use yew::prelude::*;

use crate::base::time::{SimTime, clock_label};
use crate::components::widgets::controls::send_on_click;
use crate::components::widgets::handlers::target_value;
use crate::components::widgets::keys::key_of;
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::size::use_size;
use crate::components::widgets::toolbar::Toolbar;
use crate::page::action::Action;
use crate::page::time::action::TimeAction;
use crate::runs::history::MarkKind;
use crate::runs::timeline::{Strip, next_of, stops, stretch};

/// The number of steps of the scrubber; the last is the end of the strip.
const SCRUBBER_STEPS: u64 = 1_000;
/// The gap between two markers, in CSS pixels. Each is the button for the events at one point, and as wide as the strip is high.
const MARKER_GAP_PX: f64 = 2.0;
/// Another page's styles may make the strip far higher than a marker.
const MARKER_WIDTH_MAX_PX: f64 = 64.0;

/// Properties of [`Timeline`].
#[derive(PartialEq, Properties)]
pub(crate) struct TimelineProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The strip's data.
    pub strip: Rc<Strip>,
    /// The current instant, which may be a little later than the strip's.
    pub now: SimTime,
    /// The selected range of the run, if there is one.
    pub seen: Option<(SimTime, SimTime)>,
}

/// The strip and the scrubber.
#[component]
pub(crate) fn Timeline(props: &TimelineProps) -> Html {
    let dispatch = &props.dispatch;
    let strip = &props.strip;
    let now = props.now;
    let live_at = strip.live_at.max(now);
    // Planned commands are to the right of the live edge.
    let end = strip.goes_to.max(live_at);
    let end_us = end.as_micros();
    // Rounded to the nearest step, so that the scrubber stays where it was put. Only the end itself is the last step.
    let scrubber_position = if (strip.is_live && now >= end) || end_us == 0 {
        SCRUBBER_STEPS
    } else {
        let nearest =
            (now.as_micros() as f64 / end_us as f64 * SCRUBBER_STEPS as f64).round() as u64;
        nearest.min(SCRUBBER_STEPS - 1)
    };
    // Whole steps and the remainder are scaled apart, so that the product cannot overflow.
    let time_at = move |scrubber_position: u64| {
        SimTime::from_micros(
            end_us / SCRUBBER_STEPS * scrubber_position
                + end_us % SCRUBBER_STEPS * scrubber_position / SCRUBBER_STEPS,
        )
    };
    let oninput =
        dispatch.reform(
            move |event: InputEvent| match target_value(&event).parse::<u64>() {
                Ok(scrubber_position) if scrubber_position < SCRUBBER_STEPS => {
                    Action::Time(TimeAction::Seek(time_at(scrubber_position)))
                }
                _ if end > live_at => Action::Time(TimeAction::Seek(end)),
                _ => Action::Time(TimeAction::SeekLive),
            },
        );
    let spoken_time = if strip.is_live && end > now {
        format!("{} of {}, live", clock_label(now), clock_label(end))
    } else if strip.is_live {
        format!("{}, live", clock_label(now))
    } else {
        format!("{} of {}", clock_label(now), clock_label(end))
    };
    html! {
        <div class="timeline">
            <MarkerStrip {dispatch} {strip} now={if strip.is_live { live_at } else { now }} range={props.seen} />
            <input
                id="scrubber"
                type="range"
                style={format!("--place: {scrubber_position}")}
                min="0"
                max={SCRUBBER_STEPS.to_string()}
                step="1"
                value={scrubber_position.to_string()}
                disabled={end_us == 0}
                aria-label="Time in the run"
                aria-valuetext={spoken_time}
                {oninput}
                title="Drag to move through time. A command given in the past starts a new run and keeps this one."
            />
        </div>
    }
}

/// Properties of [`MarkerStrip`].
#[derive(PartialEq, Properties)]
struct MarkerStripProps {
    dispatch: Callback<Action>,
    strip: Rc<Strip>,
    now: SimTime,
    range: Option<(SimTime, SimTime)>,
}

/// The strip: markers for the run's commands, forks, bookmarks and violations.
#[component]
fn MarkerStrip(props: &MarkerStripProps) -> Html {
    let dispatch = &props.dispatch;
    let strip = &props.strip;
    let now = props.now;
    let container = use_node_ref();
    let (width, height) = use_size(&container);
    let marker_count_max =
        (width / (height.min(MARKER_WIDTH_MAX_PX) + MARKER_GAP_PX)).max(1.0) as usize;
    let markers = use_memo(
        (Rc::clone(strip), marker_count_max),
        |(strip, marker_count_max)| stops(&strip.marks, strip.goes_to, *marker_count_max),
    );
    let fraction_of =
        |time: SimTime| time.as_micros() as f64 / strip.goes_to.as_micros().max(1) as f64;
    // The part of the strip that has not been simulated yet is shaded, if there is one.
    let has_future = strip.goes_to > strip.live_at;
    let buttons = markers.iter().enumerate().map(|(index, marker)| {
        let is_current = marker.ats.contains(&now);
        html! {
            <button
                key={key_of(index)}
                type="button"
                class={classes!("stop", mark_class(marker.kind), is_current.then_some("here"), marker.is_to_come.then_some("to-come"))}
                style={format!("--at: {:.4}", fraction_of(marker.ats[0]))}
                title={marker.what.clone()}
                aria-label={marker.what.clone()}
                onclick={send_on_click(dispatch, Action::Time(TimeAction::Seek(next_of(marker, now))))}
            >
                { icon(mark_icon(marker.kind)) }
            </button>
        }
    });
    let range_offset_and_width = props.range.and_then(|range| stretch(range, strip.goes_to));
    let range_highlight = range_offset_and_width.map(|(from, width)| {
        html! { <span class="stretch" style={format!("--from: {from:.4}; --wide: {width:.4}")} aria-hidden="true" /> }
    });
    html! {
        <div class="strip" ref={container}>
            { for range_highlight }
            if has_future {
                <span
                    class="to-come-from"
                    style={format!("--from: {:.4}", fraction_of(strip.live_at))}
                    aria-hidden="true"
                />
            }
            <Toolbar
                class="stops"
                label="Commands on the timeline"
            >
                { for buttons }
            </Toolbar>
        </div>
    }
}

/// Returns the CSS class of a mark.
fn mark_class(kind: MarkKind) -> &'static str {
    match kind {
        MarkKind::Violation => "violation",
        MarkKind::Bookmark => "bookmark",
        MarkKind::Fork => "fork",
        MarkKind::Kill => "kill",
        MarkKind::Cut => "cut",
        MarkKind::Heal => "heal",
        MarkKind::Freeze => "freeze",
        MarkKind::Thaw => "thaw",
        MarkKind::Restart => "restart",
        MarkKind::Spawn => "spawn",
        MarkKind::Command => "given",
    }
}

/// Returns the icon of a mark.
fn mark_icon(kind: MarkKind) -> &'static str {
    match kind {
        MarkKind::Violation => lucide::TRIANGLE_ALERT,
        MarkKind::Bookmark => lucide::BOOKMARK,
        MarkKind::Fork => lucide::GIT_FORK,
        MarkKind::Kill => lucide::X,
        MarkKind::Cut => lucide::SCISSORS,
        MarkKind::Heal => lucide::LINK,
        MarkKind::Freeze => lucide::SNOWFLAKE,
        MarkKind::Thaw => lucide::PLAY,
        MarkKind::Restart => lucide::ROTATE_CCW,
        MarkKind::Spawn => lucide::PLUS,
        MarkKind::Command => lucide::TERMINAL,
    }
}
