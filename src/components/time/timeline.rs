//! The strip with the scrubber: the run from its beginning to its live edge, its commands, and the current instant.

use std::rc::Rc;

use yew::prelude::*;

use crate::base::time::{SimTime, tenths};
use crate::components::widgets::controls::press;
use crate::components::widgets::handlers::typed;
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::size::use_size;
use crate::components::widgets::toolbar::Toolbar;
use crate::history::runs::MarkKind;
use crate::history::timeline::{Strip, curve, next_of, stops, stretch};
use crate::page::action::{Action, TimeAction};

/// The number of steps of the scrubber; the last is the live edge.
const PLACES: u64 = 1_000;
/// The width of a stop, in CSS pixels: a touch target.
const STOP_PX: f64 = 26.0;

/// Properties of [`Timeline`].
#[derive(PartialEq, Properties)]
pub struct TimelineProps {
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
pub fn Timeline(props: &TimelineProps) -> Html {
    let (dispatch, strip, now) = (&props.dispatch, &props.strip, props.now);
    let live_at = strip.live_at.max(now);
    // Planned commands are to the right of the live edge.
    let goes_to = strip.goes_to.max(live_at);
    let whole = goes_to.as_micros();
    // Rounded to the nearest step, so that the scrubber stays where it was put. Only the end itself is the last step.
    let place = if (strip.is_live && now >= goes_to) || whole == 0 {
        PLACES
    } else {
        let nearest = (now.as_micros() as f64 / whole as f64 * PLACES as f64).round() as u64;
        nearest.min(PLACES - 1)
    };
    let oninput = dispatch.reform(
        move |event: InputEvent| match typed(&event).parse::<u64>() {
            Ok(place) if place < PLACES => Action::Time(TimeAction::Seek(SimTime::from_micros(
                whole / PLACES * place + whole % PLACES * place / PLACES,
            ))),
            _ if goes_to > live_at => Action::Time(TimeAction::Seek(goes_to)),
            _ => Action::Time(TimeAction::SeekLive),
        },
    );
    let spoken = if strip.is_live && goes_to > now {
        format!("{} of {}, live", tenths(now), tenths(goes_to))
    } else if strip.is_live {
        format!("{}, live", tenths(now))
    } else {
        format!("{} of {}", tenths(now), tenths(goes_to))
    };
    html! {
        <div class="timeline">
            <Stops {dispatch} {strip} now={if strip.is_live { live_at } else { now }} seen={props.seen} />
            <input
                id="scrubber"
                type="range"
                style={format!("--place: {place}")}
                min="0"
                max={PLACES.to_string()}
                step="1"
                value={place.to_string()}
                disabled={whole == 0}
                aria-label="Time in the run"
                aria-valuetext={spoken}
                {oninput}
                title="Drag to move through time. A command given in the past starts a new run and keeps this one."
            />
        </div>
    }
}

/// Properties of [`Stops`].
#[derive(PartialEq, Properties)]
struct StopsProps {
    dispatch: Callback<Action>,
    strip: Rc<Strip>,
    now: SimTime,
    seen: Option<(SimTime, SimTime)>,
}

/// The strip: the run's commands as stops, with the coverage curve behind them.
#[component]
fn Stops(props: &StopsProps) -> Html {
    let (dispatch, strip, now) = (&props.dispatch, &props.strip, props.now);
    let room = use_node_ref();
    let (width, _) = use_size(&room);
    let places = (width / STOP_PX).max(1.0) as usize;
    let stops = use_memo((Rc::clone(strip), places), |(strip, places)| {
        stops(&strip.marks, strip.goes_to, *places)
    });
    let line = use_memo(
        (Rc::clone(&strip.points), strip.live_at, strip.goes_to),
        |(points, live_at, until)| curve(points, *live_at, *until),
    );
    let share = |at: SimTime| at.as_micros() as f64 / strip.goes_to.as_micros().max(1) as f64;
    // Before anything was computed, past and future look the same.
    let is_split = strip.goes_to > strip.live_at;
    let buttons = stops.iter().enumerate().map(|(i, stop)| {
        let is_here = stop.ats.contains(&now);
        html! {
            <button
                key={i}
                type="button"
                class={classes!("stop", mark_class(stop.kind), is_here.then_some("here"), stop.is_to_come.then_some("to-come"))}
                style={format!("--at: {:.4}", share(stop.ats[0]))}
                title={stop.what.clone()}
                aria-label={stop.what.clone()}
                onclick={press(dispatch, Action::Time(TimeAction::Seek(next_of(stop, now))))}
            >
                { icon(mark_icon(stop.kind)) }
                if stop.ats.len() > 1 { <span class="how-many" aria-hidden="true">{ stop.ats.len() }</span> }
            </button>
        }
    });
    let stretch = props.seen.and_then(|seen| stretch(seen, strip.goes_to));
    let stretch = stretch.map(|(from, wide)| {
        html! { <span class="stretch" style={format!("--from: {from:.4}; --wide: {wide:.4}")} aria-hidden="true" /> }
    });
    html! {
        <div class="strip" ref={room}>
            { for stretch }
            if is_split {
                <span class="to-come-from" style={format!("--from: {:.4}", share(strip.live_at))} aria-hidden="true" />
            }
            <svg
                class="curve"
                viewBox="0 0 1000 1000"
                preserveAspectRatio="none"
                aria-hidden="true"
                focusable="false"
            >
                <polygon points={area(&line)} />
            </svg>
            <Toolbar class="stops" label="Commands on the strip">{ for buttons }</Toolbar>
        </div>
    }
}

/// Closes a curve along the bottom of the strip.
fn area(line: &str) -> String {
    let x = |point: Option<&str>| Some(point?.split_once(',')?.0.to_owned());
    let mut points = line.split_whitespace();
    match x(points.clone().next()).zip(x(points.next_back())) {
        Some((first, last)) => format!("{first},1000 {line} {last},1000"),
        None => String::new(),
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
        MarkKind::Thaw => lucide::FLAME,
        MarkKind::Restart => lucide::ROTATE_CCW,
        MarkKind::Spawn => lucide::PLUS,
        MarkKind::Command => lucide::TERMINAL,
    }
}
