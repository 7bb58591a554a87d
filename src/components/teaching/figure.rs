//! The picture of a lesson: people with their names, lines, walls and messages, and its legend.

use std::rc::Rc;

use yew::prelude::*;

use crate::components::widgets::lucide;
use crate::components::widgets::size::use_size;
use crate::display::animation::Animation;
use crate::display::geometry::{Size, Spot, px};
use crate::display::layout::figure::{NOTE, Placing, Way, place, width_of};
use crate::display::people::colour_class;
use crate::page::lesson::figure::{Figure, Person, Tone, short};

use messages::{Messages, Ways};

mod messages;

#[derive(PartialEq, Properties)]
pub(super) struct LessonPictureProps {
    pub figure: Rc<Figure>,
    pub moving: Animation,
    /// Messages do not move.
    pub is_still: bool,
    /// The text size; 1 is the default.
    pub text: f64,
}

/// The picture, as large as the space allows, with its legend.
#[component]
pub(super) fn LessonPicture(props: &LessonPictureProps) -> Html {
    let (room, figure) = (use_node_ref(), &props.figure);
    let size = use_size(&room);
    html! {
        <div class="figure" style={colours(figure)}>
            <div class="figure-room" ref={room}>
                if size.0 > 0.0 && size.1 > 0.0 {
                    <Drawing {figure} {size} text={props.text} moving={props.moving.clone()} is_still={props.is_still} />
                }
            </div>
            { legend(figure) }
        </div>
    }
}

/// Returns the style that gives the news the colour of its origin, and other books one that differs from it.
pub(super) fn colours(figure: &Figure) -> String {
    /// The colours that are near orange.
    const WARM: [usize; 4] = [1, 6, 7, 10];
    let news = figure.about.map_or(0, |at| figure.people[at].colour);
    let other = usize::from(!WARM.contains(&news));
    format!("--news: var(--person-{news}); --other: var(--person-{other})")
}

/// The legend.
pub(super) fn legend(figure: &Figure) -> Html {
    let keys = figure.keys.iter();
    let keys = keys.map(|(class, words)| html! { <li class={*class}>{ words }</li> });
    html! { <ul class="figure-keys" aria-hidden="true">{ for keys }</ul> }
}

#[derive(PartialEq, Properties)]
pub(super) struct DrawingProps {
    pub figure: Rc<Figure>,
    pub size: Size,
    #[prop_or(1.0)]
    pub text: f64,
    #[prop_or_default]
    pub moving: Option<Animation>,
    #[prop_or_default]
    pub is_still: bool,
}

/// The picture at a given size.
#[component]
pub(super) fn Drawing(props: &DrawingProps) -> Html {
    let (figure, size) = (&props.figure, props.size);
    let inputs = (figure.plan.clone(), figure.widths(), size, props.text);
    let placing = use_memo(inputs, |(plan, widths, size, text)| {
        place(plan, widths, *size, *text)
    });
    let ends: Vec<(usize, usize)> = figure.links.iter().map(|link| link.ends).collect();
    let ways: Rc<Ways> = use_memo(
        (Rc::clone(&placing), ends, size),
        |(placing, ends, size)| {
            let way = |&(a, b): &(usize, usize)| ((a, b), placing.way(a, b, *size));
            ends.iter().map(way).collect()
        },
    );
    let font = placing.font;
    let lines = figure.links.iter().zip(ways.iter()).map(|(link, (_, way))| {
        html! { <path key={link.ends.0 << 16 | link.ends.1} class={link.stroke.class()} d={curve(*way)} /> }
    });
    let headings = placing.headings.iter().map(|(spot, heading)| {
        html! { <text class="figure-heading" x={px(spot.x)} y={px(spot.y)}>{ heading }</text> }
    });
    let walls = placing.seating.walls().into_iter();
    let walls = walls.filter(|_| figure.has_walls).map(|it| wall(it, font));
    let people = figure.people.iter().enumerate();
    let delivered = figure.delivered.as_ref().map(|(at, content)| {
        let (spot, reach) = (placing.spot(*at), placing.sizes[*at].1 / 2.0);
        // Towards the middle, where there is room.
        let way = if spot.y > size.1 / 2.0 { -1.0 } else { 1.0 };
        let (tip, base) = (spot.y + way * reach, spot.y + way * (reach + 0.9 * font));
        let d = format!(
            "M{} {}l{} {}h{}z",
            px(spot.x),
            px(tip),
            px(-0.5 * font),
            px(base - tip + way),
            px(font)
        );
        let centre = Spot::at(spot.x, base + way * NOTE.0 * font / 2.0);
        html! {
            <g class="figure-delivered">
                <path {d} />
                { tag("", content, centre_inside(centre, content, font, size), font) }
            </g>
        }
    });
    html! {
        <svg
            class="figure-drawing"
            viewBox={format!("0 0 {} {}", px(size.0), px(size.1))}
            role="img"
            aria-label={figure.words()}
            style={format!("font-size: {}px", px(font))}
        >
            <g>{ for headings }</g>
            <g class="figure-lines">{ for lines }</g>
            <g>{ for walls }</g>
            <Messages {figure} placing={&placing} {ways} moving={props.moving.clone()} is_still={props.is_still} />
            <g>{ for people.clone().map(|(at, it)| person(it, at, &placing)) }</g>
            <g>{ for people.filter_map(|(at, it)| fault(it, at, &placing, size)) }</g>
            { for delivered }
        </svg>
    }
}

/// Returns the SVG path of a line.
fn curve(Way { from, via, to }: Way) -> String {
    let [from, via, to] = [from, via, to].map(|spot| format!("{} {}", px(spot.x), px(spot.y)));
    format!("M{from}Q{via} {to}")
}

/// A wall of two rows of bricks.
fn wall((from, to): (Spot, Spot), font: f64) -> Html {
    let half = font * 0.35;
    let (x, y) = if from.x == to.x {
        (half, 0.0)
    } else {
        (0.0, half)
    };
    let row = |side: f64| {
        let end = |it: Spot| format!("{} {}", px(it.x + side * x), px(it.y + side * y));
        html! { <path d={format!("M{}L{}", end(from), end(to))} /> }
    };
    html! { <g class="figure-wall">{ row(-1.0) }{ row(1.0) }</g> }
}

/// A box with round ends around the origin.
fn rounded(class: &'static str, (width, height): Size, radius: f64) -> Html {
    html! {
        <rect {class} x={px(-width / 2.0)} y={px(-height / 2.0)} width={px(width)} height={px(height)} rx={px(radius)} />
    }
}

/// Returns the size of a [`tag`].
fn tag_size(text: &str, font: f64) -> Size {
    let wide = (width_of(text) * NOTE.1 + 1.0).max(NOTE.0);
    (wide * font, NOTE.0 * font)
}

/// A short text in a box.
fn tag(class: &'static str, text: &str, centre: Spot, font: f64) -> Html {
    let size = tag_size(text, font);
    html! {
        <g class={classes!("figure-tag", class)} transform={format!("translate({} {})", px(centre.x), px(centre.y))}>
            { rounded("", size, size.1 / 6.0) }
            <text>{ text }</text>
        </g>
    }
}

/// Returns the nearest centre at which a tag is within the picture.
fn centre_inside(centre: Spot, text: &str, font: f64, size: Size) -> Spot {
    let half = (tag_size(text, font).0 / 2.0).min(size.0 / 2.0);
    Spot::at(centre.x.clamp(half, size.0 - half), centre.y)
}

/// Returns the distance from a person's centre down to that of their book.
fn book_below(placing: &Placing, at: usize) -> f64 {
    placing.sizes[at].1 / 2.0 + (0.3 + NOTE.0 / 2.0) * placing.font
}

/// A person with their name, their state and their book.
fn person(person: &Person, at: usize, placing: &Placing) -> Html {
    let (spot, size, font) = (placing.spot(at), placing.sizes[at], placing.font);
    // Its corners tell this tone from a full one without colour.
    let round = if person.tone == Tone::Other {
        0.24
    } else {
        0.5
    };
    let has_name = placing.has_names || person.is_marked;
    let name = if has_name {
        short(&person.name)
    } else if size.0 >= 1.5 * font {
        person.abbreviation.clone()
    } else {
        String::new()
    };
    let ring = (size.0 + font * 0.55, size.1 + font * 0.55);
    let below = Spot::at(0.0, book_below(placing, at));
    let class = classes!(
        "figure-person",
        person.tone.class(),
        colour_class(person.colour),
        person.is_marked.then_some("marked")
    );
    html! {
        <g key={&*person.name} {class} style={format!("transform: translate({}px, {}px)", px(spot.x), px(spot.y))}>
            <title>{ format!("{} {}", person.name, person.state) }</title>
            if person.is_marked { { rounded("figure-ring", ring, ring.1 * round + 1.0) } }
            { rounded("figure-body", size, size.1 * round) }
            <text class={(!has_name).then_some("abbreviated")}>{ name }</text>
            if person.tone == Tone::Frozen { { snowflake(size, font) } }
            if let Some(book) = person.book.as_ref().filter(|_| placing.has_notes) {
                { tag("figure-book", book, below, font) }
            }
        </g>
    }
}

/// The badge at the upper right of a frozen person of that size.
fn snowflake((width, height): Size, font: f64) -> Html {
    /// The size of an icon's drawing.
    const ICON: f64 = 24.0;
    let (x, y) = (width / 2.0 - height * 0.1, -height * 0.4);
    let scale = font.min(height * 0.6) / ICON;
    html! {
        <g
            class="figure-snowflake"
            transform={format!("translate({} {}) scale({scale:.2}) translate(-12 -12)", px(x), px(y))}
        >
            <circle cx="12" cy="12" r="15" />
            <path d={lucide::SNOWFLAKE} />
        </g>
    }
}

/// The note on a person's faults.
fn fault(person: &Person, at: usize, placing: &Placing, size: Size) -> Option<Html> {
    let (text, spot, font) = (person.fault.as_ref()?, placing.spot(at), placing.font);
    let away = placing.sizes[at].1 / 2.0 + (0.45 + NOTE.0 / 2.0) * font;
    let has_book = placing.has_notes && person.book.is_some();
    let is_below = !has_book && spot.y + away + font < size.1;
    let centre = Spot::at(spot.x, spot.y + if is_below { away } else { -away });
    Some(tag(
        "figure-fault",
        text,
        centre_inside(centre, text, font, size),
        font,
    ))
}
