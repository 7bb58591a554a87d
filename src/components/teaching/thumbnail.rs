//! The small picture on a lesson's tile: its people, links and walls, without words.

use yew::prelude::*;

use super::figure::colours;
use crate::display::geometry::{Size, distance, px, segment};
use crate::display::layout::figure::{Placing, Widths, place};
use crate::page::lesson::figure::Figure;
use crate::page::lesson::thumbnail::thumbnail;
use crate::teaching::lesson::named;

/// The size at which the picture is laid out. The style sheet shrinks it.
const SIZE: Size = (320.0, 260.0);
/// The smallest and the largest radius of a person at that size.
const RADII: (f64, f64) = (7.0, 15.0);

#[derive(PartialEq, Properties)]
pub(super) struct ThumbnailProps {
    /// The name of a built-in lesson.
    pub slug: &'static str,
}

/// The picture. As a component of its own it plays its lesson only once.
#[component]
pub(super) fn Thumbnail(props: &ThumbnailProps) -> Html {
    let figure = named(props.slug).and_then(|(series, at)| thumbnail(&series[at].lesson()));
    figure.as_ref().map(drawing).unwrap_or_default()
}

fn drawing(figure: &Figure) -> Html {
    let without_words = Widths {
        names: vec![(0.0, false); figure.people.len()],
        note: 0.0,
    };
    let placing = place(&figure.plan, &without_words, SIZE, 1.0);
    let lines = figure.links.iter().map(|link| {
        let (from, to) = (placing.spot(link.ends.0), placing.spot(link.ends.1));
        html! { <path class={link.stroke.class()} d={segment((from.x, from.y), (to.x, to.y))} /> }
    });
    let walls = placing
        .seating
        .walls()
        .into_iter()
        .filter(|_| figure.has_walls);
    let walls =
        walls.map(|(from, to)| html! { <path d={segment((from.x, from.y), (to.x, to.y))} /> });
    let radius = px(radius(&placing));
    let people = figure.people.iter().enumerate().map(|(at, person)| {
        let (spot, class) = (
            placing.spot(at),
            classes!("figure-body", person.tone.class()),
        );
        html! { <circle {class} cx={px(spot.x)} cy={px(spot.y)} r={radius.clone()} /> }
    });
    html! {
        <svg
            class="thumbnail"
            viewBox={format!("0 0 {} {}", SIZE.0, SIZE.1)}
            style={colours(figure)}
            aria-hidden="true"
        >
            <g class="figure-lines">{ for lines }</g>
            <g class="figure-wall">{ for walls }</g>
            { for people }
        </svg>
    }
}

/// Returns the radius at which the two nearest people do not touch.
fn radius(placing: &Placing) -> f64 {
    let count = placing.sizes.len();
    let pairs = (0..count).flat_map(|a| (0..a).map(move |b| (a, b)));
    let nearest = pairs
        .map(|(a, b)| distance(placing.spot(a), placing.spot(b)))
        .fold(f64::MAX, f64::min);
    (nearest * 0.42).clamp(RADII.0, RADII.1)
}
