//! The small pictures on the tiles of lessons, puzzles and protocols: people, links, walls and messages, without words.

use yew::prelude::*;

use crate::analysis::snapshot::{Snapshot, Status};
use crate::components::figure::colour_style;
use crate::components::widgets::deferred::use_deferred;
use crate::draw::geometry::{Seat, Spot, distance, px, segment};
use crate::draw::layout::figure::{Widths, place};
use crate::draw::people::{colour_class, colours};
use crate::page::figure::Figure;
use crate::page::lesson::thumbnail::{PuzzleStill, still, thumbnail};
use crate::page::picture::seat_plan::SeatPlan;
use crate::runs::showcase::Showcase;
use crate::teaching::lesson::built_in::PUZZLES;
use crate::teaching::lesson::find_built_in;

/// The size at which the picture is laid out. The style sheet shrinks it.
const WIDTH: f64 = 320.0;
const HEIGHT: f64 = 260.0;
/// The smallest and the largest radius of a person at that size.
const RADIUS_MIN: f64 = 7.0;
const RADIUS_MAX: f64 = 15.0;
/// The most arrows of an exchange: more would hide the people.
const ARROWS_MAX: usize = 10;

#[derive(PartialEq, Properties)]
pub(super) struct ThumbnailProps {
    /// The name of a built-in lesson.
    pub slug: &'static str,
}

/// The picture of a lesson.
#[component]
pub(super) fn Thumbnail(props: &ThumbnailProps) -> Html {
    let slug = props.slug;
    use_deferred(("lesson", slug), move || lesson_svg(slug)).unwrap_or_else(placeholder)
}

/// An empty picture, which keeps the tile's size until its own has been simulated.
fn placeholder() -> Html {
    html! { <svg class="thumbnail" viewBox={format!("0 0 {WIDTH} {HEIGHT}")} aria-hidden="true" /> }
}

fn lesson_svg(slug: &str) -> Html {
    let figure = find_built_in(slug).and_then(|(series, index)| thumbnail(&series[index].lesson()));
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
        let from = placing.spot(from);
        let to = placing.spot(to);
        html! { <path class={link.stroke.class()} d={segment((from.x, from.y), (to.x, to.y))} /> }
    });
    let walls = placing
        .seating
        .walls()
        .into_iter()
        .filter(|_| figure.has_walls);
    let walls =
        walls.map(|(from, to)| html! { <path d={segment((from.x, from.y), (to.x, to.y))} /> });
    let radius = px(person_radius(&placing.seating.seats));
    let people = figure.people.iter().enumerate().map(|(index, person)| {
        let spot = placing.spot(index);
        let class = classes!("disc", person.tone.class());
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

/// The picture of the crowd: rings of people around the one who had the news first. Those at the rim have not heard.
pub(super) fn crowd_thumbnail() -> Html {
    const RINGS: u8 = 5;
    const RING_WIDTH: f64 = 25.0;

    let (x, y) = (px(WIDTH / 2.0), px(HEIGHT / 2.0));
    let rings = (1..=RINGS).map(|ring| {
        // The dashes are dots, and the path's length is their number.
        html! {
            <circle
                class={classes!("crowd-ring", (ring == RINGS).then_some("unheard"))}
                cx={x.clone()}
                cy={y.clone()}
                r={px(f64::from(ring) * RING_WIDTH)}
                pathLength={(u32::from(ring) * (5 + u32::from(ring))).to_string()}
                stroke-width={px(RING_WIDTH * 0.7 - 1.3 * f64::from(ring))}
            />
        }
    });

    html! {
        <svg class="thumbnail" viewBox={format!("0 0 {WIDTH} {HEIGHT}")} aria-hidden="true">
            <circle class="crowd-origin" cx={x.clone()} cy={y.clone()} r="10" />
            { for rings }
        </svg>
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct ProtocolThumbnailProps {
    pub showcase: Showcase,
}

/// The still of a protocol's scenario, with the arrows of its exchange. The people who take part have their colours.
#[component]
pub(super) fn ProtocolThumbnail(props: &ProtocolThumbnailProps) -> Html {
    let showcase = props.showcase;
    use_deferred(("protocol", showcase.scenario().slug), move || {
        protocol_svg(showcase)
    })
    .unwrap_or_else(placeholder)
}

fn protocol_svg(showcase: Showcase) -> Html {
    let Some((snapshot, exchange, plan)) = still(showcase) else {
        return Html::default();
    };
    let links: Vec<_> = snapshot.links.iter().map(|&(a, b, _)| (a, b)).collect();
    let arrows = exchange.arrows.iter().map(|arrow| {
        (
            (arrow.from, arrow.to),
            arrow.loss.is_some().then_some("is-lost"),
        )
    });

    room_svg(&snapshot, &plan, &links, arrows, |index| {
        exchange.nodes.contains(&index)
    })
}

#[derive(PartialEq, Properties)]
pub(super) struct PuzzleThumbnailProps {
    /// The index of a built-in puzzle.
    pub index: usize,
}

/// The room of a puzzle at its first turn. The people of its task have their colours.
#[component]
pub(super) fn PuzzleThumbnail(props: &PuzzleThumbnailProps) -> Html {
    let index = props.index;
    use_deferred(("puzzle", PUZZLES[index].slug), move || puzzle_svg(index))
        .unwrap_or_else(placeholder)
}

fn puzzle_svg(index: usize) -> Html {
    let Some(still) = PuzzleStill::of(&PUZZLES[index].lesson()) else {
        return Html::default();
    };
    let arrows = still.messages.iter().map(|ends| (*ends, None));
    let is_named = |index: usize| still.named.contains(&still.snapshot.nodes[index].id);

    room_svg(
        &still.snapshot,
        &still.seats,
        &still.links,
        arrows,
        is_named,
    )
}

/// A room with the seats of the playground. People are given by index, and an arrow may have a class.
fn room_svg(
    snapshot: &Snapshot,
    plan: &SeatPlan,
    links: &[(usize, usize)],
    arrows: impl Iterator<Item = ((usize, usize), Option<&'static str>)>,
    has_colour: impl Fn(usize) -> bool,
) -> Html {
    let ids: Vec<_> = snapshot.nodes.iter().map(|node| node.id).collect();
    let mut seats = plan
        .seated(&ids, (2.0 * WIDTH, 2.0 * HEIGHT), 1.0, false)
        .seats;
    stretch(&mut seats, WIDTH, |spot| &mut spot.x);
    stretch(&mut seats, HEIGHT, |spot| &mut spot.y);
    let radius = person_radius(&seats) * 1.15;

    let links: String = links
        .iter()
        .map(|&(a, b)| line(seats[a].place, seats[b].place))
        .collect();
    let arrows = arrows.take(ARROWS_MAX).map(|((from, to), class)| {
        let class = classes!("thumbnail-arrow", class);
        html! { <path {class} d={arrow_path(seats[from].place, seats[to].place, radius)} /> }
    });
    let colours = colours(snapshot.nodes.iter().map(|node| node.port));
    let people = seats.iter().enumerate().map(|(index, Seat { place, .. })| {
        let tone = if has_colour(index) {
            "is-acting"
        } else if snapshot.nodes[index].status == Status::Dead {
            "is-dead"
        } else {
            "is-plain"
        };
        let class = classes!("disc", tone, colour_class(colours[index]));
        html! { <circle {class} cx={px(place.x)} cy={px(place.y)} r={px(radius)} /> }
    });

    html! {
        <svg class="thumbnail" viewBox={format!("0 0 {WIDTH} {HEIGHT}")} aria-hidden="true">
            <g class="figure-lines"><path class="line-known" d={links} /></g>
            { for arrows }
            { for people }
        </svg>
    }
}

/// Spreads seats over a length along one axis, since no space is needed for names.
fn stretch(seats: &mut [Seat], length: f64, axis: fn(&mut Spot) -> &mut f64) {
    let values = seats.iter_mut().map(|seat| *axis(&mut seat.place));
    let (least, most) = values.fold((f64::MAX, f64::MIN), |(least, most), value| {
        (least.min(value), most.max(value))
    });
    let scale = ((length - 3.0 * RADIUS_MAX) / (most - least)).min(1.0);

    for seat in seats {
        let value = axis(&mut seat.place);
        *value = length / 2.0 + (*value - least.midpoint(most)) * scale;
    }
}

fn line(from: Spot, to: Spot) -> String {
    segment((from.x, from.y), (to.x, to.y))
}

/// Returns the path of an arrow between two people of this radius.
fn arrow_path(from: Spot, to: Spot, radius: f64) -> String {
    let share = radius / distance(from, to).max(1.0);
    let tip = to.towards(from, 1.3 * share);
    let base = to.towards(from, 2.3 * share);
    let barb = |side: f64| {
        line(
            tip,
            Spot::at(
                base.x + side * (tip.y - base.y),
                base.y - side * (tip.x - base.x),
            ),
        )
    };
    [line(from, tip), barb(0.6), barb(-0.6)].concat()
}

/// Returns a radius that leaves a gap between the two nearest people, within the limits.
fn person_radius(seats: &[Seat]) -> f64 {
    let count = seats.len();
    let pairs = (0..count).flat_map(|a| (0..a).map(move |b| (a, b)));
    let smallest_distance = pairs
        .map(|(a, b)| distance(seats[a].place, seats[b].place))
        .fold(f64::MAX, f64::min);
    (smallest_distance * 0.42).clamp(RADIUS_MIN, RADIUS_MAX)
}
