//! The small picture on a lesson's tile: its people, links and walls, without words.

use yew::prelude::*;

use super::figure::colour_style;
use crate::display::geometry::{distance, px, segment};
use crate::display::layout::figure::{Placing, Widths, place};
use crate::page::lesson::figure::Figure;
use crate::page::lesson::thumbnail::thumbnail;
use crate::teaching::lesson::find_built_in;

/// The size at which the picture is laid out. The style sheet shrinks it.
const WIDTH: f64 = 320.0;
const HEIGHT: f64 = 260.0;
/// The smallest and the largest radius of a person at that size.
const RADIUS_MIN: f64 = 7.0;
const RADIUS_MAX: f64 = 15.0;

#[derive(PartialEq, Properties)]
pub(super) struct ThumbnailProps {
    /// The name of a built-in lesson.
    pub slug: &'static str,
}

/// The picture. Making it simulates the lesson, so it is a component, which does that only once.
#[component]
pub(super) fn Thumbnail(props: &ThumbnailProps) -> Html {
    let figure =
        find_built_in(props.slug).and_then(|(series, index)| thumbnail(&series[index].lesson()));
    figure.as_ref().map(thumbnail_svg).unwrap_or_default()
}

fn thumbnail_svg(figure: &Figure) -> Html {
    let zero_text_widths = Widths {
        names: vec![(0.0, false); figure.people.len()],
        note: 0.0,
    };
    let placing = place(&figure.plan, &zero_text_widths, (WIDTH, HEIGHT), 1.0);
    let lines = figure.links.iter().map(|link| {
        let (from, to) = link.ends;
        let (from, to) = (placing.spot(from), placing.spot(to));
        html! { <path class={link.stroke.class()} d={segment((from.x, from.y), (to.x, to.y))} /> }
    });
    let walls = placing
        .seating
        .walls()
        .into_iter()
        .filter(|_| figure.has_walls);
    let walls =
        walls.map(|(from, to)| html! { <path d={segment((from.x, from.y), (to.x, to.y))} /> });
    let radius = px(person_radius(&placing));
    let people = figure.people.iter().enumerate().map(|(index, person)| {
        let spot = placing.spot(index);
        let class = classes!("figure-body", person.tone.class());
        html! { <circle {class} cx={px(spot.x)} cy={px(spot.y)} r={radius.clone()} /> }
    });
    html! {
        <svg
            class="thumbnail"
            viewBox={format!("0 0 {WIDTH} {HEIGHT}")}
            style={colour_style(figure)}
            aria-hidden="true"
        >
            <g class="figure-lines">{ for lines }</g>
            <g class="figure-wall">{ for walls }</g>
            { for people }
        </svg>
    }
}

/// Returns a radius that leaves a gap between the two nearest people, within the limits.
fn person_radius(placing: &Placing) -> f64 {
    let count = placing.sizes.len();
    let pairs = (0..count).flat_map(|a| (0..a).map(move |b| (a, b)));
    let smallest_distance = pairs
        .map(|(a, b)| distance(placing.spot(a), placing.spot(b)))
        .fold(f64::MAX, f64::min);
    (smallest_distance * 0.42).clamp(RADIUS_MIN, RADIUS_MAX)
}
