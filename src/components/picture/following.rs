//! The parts of the picture that belong to followed news: the wait of its owner, and where it stops.

use yew::prelude::*;

use super::names::clipped_at;
use crate::analysis::diagnosis::Cause;
use crate::components::widgets::shapes::view_box;
use crate::draw::bodies::Bodies;
use crate::draw::geometry::{Area, HALO, Size, Spot, distance, on_circle, px, segment};
use crate::draw::labels::Placer;
use crate::page::room::view::RoomView;
use crate::page::subject::prospect::Stop;

/// The area within which the TTL lets news travel.
pub(super) fn ttl_reach((wide, high): Size, size @ (width, height): Size) -> Html {
    html! {
        <svg class="ttl-reach layer" viewBox={view_box(size)} aria-hidden="true">
            <ellipse cx={px(width / 2.0)} cy={px(height / 2.0)} rx={px(wide)} ry={px(high)} />
        </svg>
    }
}

/// The label on the border of that area: at the top, or wherever it covers no name.
pub(super) fn ttl_label(
    (wide, high): Size,
    (width, height): Size,
    text: f64,
    names: &[Area],
) -> Html {
    let spots = [0.0, 0.5, 0.08, -0.08, 0.42, 0.58].map(|turn| {
        let (x, y) = on_circle(turn, 1.0);
        Spot::at(width / 2.0 + x * wide, height / 2.0 + y * high)
    });
    let free = Placer::avoiding(names.to_vec()).free_centre(spots, (130.0 * text, 22.0 * text));
    let Spot { x, y } = free.unwrap_or(spots[0]);
    html! {
        <p class="ttl-label" aria-hidden="true" style={format!("left: {}px; top: {}px", px(x), px(y))}>
            { "the TTL ends here" }
        </p>
    }
}

/// The label beside the dot of a book's owner while the book waits for a round. It takes the nearest place that covers no name.
pub(super) fn countdown_label(
    room: &RoomView,
    seating: &Bodies,
    size: Size,
    text: f64,
    names: &[Area],
) -> Option<Html> {
    let countdown = room.countdown.clone()?;
    let owner = room.followed_news.as_ref()?.audience.origin;
    let dot = seating.seats.get(owner)?.place;
    let label = (104.0 * text, 22.0 * text);
    let aside = HALO * seating.disc() + label.0 / 2.0;
    let above = HALO * seating.disc() + label.1 / 2.0;

    let offsets = [
        (0.0, -above),
        (aside, 0.0),
        (-aside, 0.0),
        (0.0, above),
        (0.0, -above - label.1),
        (0.0, above + label.1),
    ];
    let bounds = Area::of(size).shrunk(label.0 / 2.0, label.1 / 2.0);
    let spots = offsets.map(|(x, y)| Spot::at(dot.x + x, dot.y + y));
    let inside = spots.into_iter().filter(|spot| bounds.has(*spot));
    let Spot { x, y } = Placer::avoiding(names.to_vec()).free_centre(inside, label)?;

    let style = format!("left: {}px; top: {}px", px(x), px(y));
    Some(html! { <p class="countdown" aria-hidden="true" {style}>{ countdown }</p> })
}

/// Returns the class and the legend's label of the marks of a stop.
pub(super) fn stop_key(stop: &Stop) -> (&'static str, &'static str) {
    match stop.cause() {
        Cause::Lost(_) => ("key-cross", "lost"),
        Cause::TtlRanOut { .. } => ("key-end", "the TTL ends here"),
        _ => ("key-end", "no way on"),
    }
}

/// The links on which news has ended, each drawn part of the way: up to a cross where a copy was lost, or else up to a bar. Neither
/// lies under a name, if the link has room.
pub(super) fn stop_marks(stop: &Stop, seating: &Bodies, size: Size, names: &[Area]) -> Html {
    /// Half the size of a mark, in CSS pixels.
    const ARM_PX: f64 = 5.0;
    let is_lost = matches!(stop.cause(), Cause::Lost(_));
    let placer = Placer::avoiding(names.to_vec());
    let mut lines = String::new();
    let mut marks = String::new();
    for (from, to) in stop
        .ends
        .iter()
        .filter_map(|&(from, to)| seating.between(from, to))
    {
        let spots = [0.7, 0.5, 0.3, 0.1].map(|share| from.towards(to, share));
        let end = placer
            .free_centre(spots, (2.0 * ARM_PX, 2.0 * ARM_PX))
            .unwrap_or(spots[0]);
        let length = distance(from, to).max(1e-9);
        let (x, y) = (
            (to.x - from.x) / length * ARM_PX,
            (to.y - from.y) / length * ARM_PX,
        );
        let through_end =
            |(x, y): (f64, f64)| segment((end.x - x, end.y - y), (end.x + x, end.y + y));
        lines += &segment((from.x, from.y), (end.x, end.y));
        marks += &if is_lost {
            through_end((ARM_PX, ARM_PX)) + &through_end((ARM_PX, -ARM_PX))
        } else {
            through_end((-y, x))
        };
    }
    html! {
        <svg
            class={classes!("stop-marks", "layer", is_lost.then_some("lost"))}
            viewBox={view_box(size)}
            aria-hidden="true"
        >
            <g style={clipped_at(names, size)}><path class="way" d={lines} /><path d={marks} /></g>
        </svg>
    }
}
