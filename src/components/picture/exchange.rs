//! The parts of the picture that belong to an exchange: its arrows, labels and marks. The caption says the same in words.

use std::rc::Rc;

use yew::prelude::*;

use super::names::clipped_at;
use crate::analysis::exchange::drawing::{Drawing, Kind, Label};
use crate::analysis::exchange::view::{ArrowView, Dial, Emphasis, ExchangeView};
use crate::base::time::SimTime;
use crate::components::widgets::person::outline;
use crate::components::widgets::shapes::{line_path, view_box};
use crate::draw::bodies::{Bodies, OUTLINE_PX};
use crate::draw::geometry::{Area, Seating, Size, Spot, distance, px, segment};
use crate::draw::layout::figure::Way;
use crate::page::picture::animation::Animation;

/// Half the size of an arrow's head and of a cross, in CSS pixels.
const ARM_PX: f64 = 5.0;

/// The links that an exchange has changed, and those to spares. They lie below the nodes.
pub(super) fn links(exchange: &ExchangeView, seating: &Seating) -> Html {
    let changed = |wanted: bool| {
        exchange
            .changed_links
            .iter()
            .filter(move |link| link.2 == wanted)
            .map(|&(a, b, _)| (a, b))
    };
    html! {
        <g aria-hidden="true">
            { line_path("to-spares", exchange.spares.iter().copied(), seating) }
            { line_path("link-gained", changed(true), seating) }
            { line_path("link-lost", changed(false), seating) }
        </g>
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct ExchangeLayerProps {
    pub exchange: Rc<ExchangeView>,
    pub seating: Rc<Bodies>,
    /// The areas of the nodes' names.
    pub names: Vec<Area>,
    pub size: Size,
    pub text: f64,
    pub moving: Animation,
    /// Arrows have their whole length at once.
    pub is_still: bool,
}

/// The arrows, rings and labels.
#[component]
pub(super) fn ExchangeLayer(props: &ExchangeLayerProps) -> Html {
    let exchange = &props.exchange;
    let seating = &props.seating;
    let Drawing { lines, labels } = Drawing::of(
        exchange,
        seating,
        props.names.clone(),
        props.size,
        props.text,
    );
    let rings = exchange.gauges.iter().filter_map(|gauge| {
        let seat = seating.seats.get(gauge.node)?;
        let Dial::Ring(share) = gauge.dial else {
            return None;
        };
        let size @ (width, height) = seating.size(gauge.node);
        let length = 2.0 * (width - height) + std::f64::consts::PI * (height + 2.0 * OUTLINE_PX);
        Some(html! {
            <g class="gauge-ring" transform={format!("translate({} {})", px(seat.place.x), px(seat.place.y))}>
                { outline("scale", size, OUTLINE_PX) }
                <g stroke-dasharray={format!("{} {}", px(share * length), px(length))}>
                    { outline("", size, OUTLINE_PX) }
                </g>
            </g>
        })
    });
    html! {
        <svg class="exchange layer" viewBox={view_box(props.size)} aria-hidden="true">
            { for rings }
            <g style={clipped_at(&props.names, props.size)}>
                <Arrows {exchange} {lines} moving={props.moving.clone()} is_still={props.is_still} />
            </g>
            { for labels.iter().map(label) }
        </svg>
    }
}

fn emphasis_class(emphasis: Emphasis) -> &'static str {
    match emphasis {
        Emphasis::Latest => "latest",
        Emphasis::Main => "main-way",
        Emphasis::Side => "side-way",
    }
}

fn label(
    Label {
        area,
        number,
        words,
        kind,
        ..
    }: &Label,
) -> Html {
    let (class, bar) = match *kind {
        Kind::Step(emphasis) => (emphasis_class(emphasis), None),
        Kind::Gauge(Dial::Bar(share)) => (
            if share < 1.0 {
                "gauge"
            } else {
                "gauge reached"
            },
            Some(share),
        ),
        Kind::Gauge(Dial::Ring(_)) => ("gauge", None),
        Kind::Gauge(Dial::Plain) => ("gauge plain", None),
    };
    // A rule's number has a ring, as in the list of rules. Otherwise it would read as a quantity.
    let is_ringed = number.len() == 1 && !words.is_empty();
    let middle = area.height / 2.0;
    let words_at = (area.width + if is_ringed { 1.4 * middle } else { 0.0 }) / 2.0;
    let line = area.height - 5.0;
    let left = 7.0;
    let right = area.width - 7.0;
    html! {
        <g class={classes!("label", class)} transform={format!("translate({} {})", px(area.left), px(area.top))}>
            <rect width={px(area.width)} height={px(area.height)} rx="4" />
            if is_ringed {
                <circle cx={px(middle)} cy={px(middle)} r={px(middle * 0.75)} />
                <text class="by" x={px(middle)} y={px(middle)} dy="0.35em">{ number }</text>
            }
            <text
                x={px(words_at)}
                y={px(middle - bar.map_or(0.0, |_| 3.0))}
                dy="0.35em"
            >
                if !is_ringed { <tspan class="by">{ number }</tspan> }
                { if number.is_empty() || words.is_empty() { "" } else { " " } }
                { words }
            </text>
            if let Some(share) = bar {
                <path class="scale" d={segment((left, line), (right, line))} />
                <path class="level" d={segment((left, line), (left + (right - left) * share, line))} />
                <path class="threshold" d={segment((right, line - 4.0), (right, line + 4.0))} />
            }
        </g>
    }
}

#[derive(PartialEq, Properties)]
struct ArrowsProps {
    exchange: Rc<ExchangeView>,
    lines: Vec<Way>,
    moving: Animation,
    is_still: bool,
}

/// The arrows, which grow from frame to frame.
#[component]
fn Arrows(props: &ArrowsProps) -> Html {
    let update = use_force_update();
    let is_growing = !props.is_still && !props.exchange.is_over;
    use_effect_with(
        (props.moving.clone(), is_growing),
        move |(moving, is_growing)| {
            let subscription = is_growing.then(|| moving.watch(move |_| update.force_update()));
            move || drop(subscription)
        },
    );
    let now = props.exchange.now.max(props.moving.frame().now);
    let arrows = props.exchange.arrows.iter().zip(&props.lines);
    html! { { for arrows.map(|(view, line)| arrow(view, *line, now, props.is_still)) } }
}

/// An arrow as far as its message has come, on a faint line to its receiver. One that has ended early has a cross for a head.
fn arrow(view: &ArrowView, way: Way, now: SimTime, is_still: bool) -> Html {
    let is_lost = view.is_lost(now);
    // A head that touched the sender would seem to point at it.
    let share = if is_still && !is_lost {
        1.0
    } else {
        view.progress(now).max(0.25)
    };
    // The control points of the parts before and after the tip. The line between them has the direction of the head.
    let from = way.from.towards(way.via, share);
    let to = way.via.towards(way.to, share);
    let tip = way.at(share);
    let curve = |a: Spot, b: Spot, c: Spot| {
        format!(
            "M{} {}Q{} {} {} {}",
            px(a.x),
            px(a.y),
            px(b.x),
            px(b.y),
            px(c.x),
            px(c.y)
        )
    };
    let length = distance(from, to).max(1e-9);
    let (x, y) = (
        (to.x - from.x) / length * ARM_PX,
        (to.y - from.y) / length * ARM_PX,
    );
    let head = if is_lost {
        let stroke = |down: f64| {
            segment(
                (tip.x - ARM_PX, tip.y - down),
                (tip.x + ARM_PX, tip.y + down),
            )
        };
        stroke(ARM_PX) + &stroke(-ARM_PX)
    } else {
        let corner = |side: f64| {
            format!(
                "{} {}",
                px(tip.x - 2.0 * x - side * y),
                px(tip.y - 2.0 * y + side * x)
            )
        };
        format!(
            "M{} {}L{}L{}Z",
            px(tip.x),
            px(tip.y),
            corner(0.8),
            corner(-0.8)
        )
    };
    html! {
        <g class={classes!("arrow", emphasis_class(view.emphasis))}>
            <path class="ahead" d={curve(tip, to, way.to)} />
            <path d={curve(way.from, from, Spot::at(tip.x - x, tip.y - y))} />
            <path class={if is_lost { "cross" } else { "head" }} d={head} />
        </g>
    }
}
