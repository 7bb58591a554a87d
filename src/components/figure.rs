//! The picture of a lesson or of a close-up: people with their names, lines, walls and messages, and its legend.

use std::rc::Rc;

use yew::prelude::*;

use crate::analysis::snapshot::Status;
use crate::components::widgets::keys::key_of;
use crate::components::widgets::person::{body, rounded_rect};
use crate::components::widgets::sentence::sentence;
use crate::components::widgets::shapes::view_box;
use crate::components::widgets::size::use_size;
use crate::draw::geometry::{Size, Spot, px, width_of};
use crate::draw::layout::figure::{Placing, TAG_FONT_EM, TAG_HEIGHT_EM, Way, place};
use crate::draw::people::colour_class;
use crate::page::figure::{Figure, Person, Target, Tone, short};
use crate::page::picture::animation::Animation;

use messages::{FigureMessages, LinkCurves};
use targets::targets;

mod messages;
mod targets;

#[derive(PartialEq, Properties)]
pub(super) struct FigurePictureProps {
    pub figure: Rc<Figure>,
    pub animation: Animation,
    /// Messages do not move.
    pub is_motion_reduced: bool,
    /// The text size; 1 is the default.
    pub text_scale: f64,
    /// Makes its people and links buttons.
    #[prop_or_default]
    pub on_press: Option<Callback<Target>>,
}

/// The picture, as large as the space allows, with its legend.
#[component]
pub(super) fn FigurePicture(props: &FigurePictureProps) -> Html {
    let container = use_node_ref();
    let figure = &props.figure;
    let size @ (width, height) = use_size(&container);
    html! {
        <div class="figure" style={colour_style(figure)}>
            <div class="figure-room" ref={container}>
                if width > 0.0 && height > 0.0 {
                    <FigureDrawing
                        {figure}
                        {size}
                        text_scale={props.text_scale}
                        animation={props.animation.clone()}
                        is_motion_reduced={props.is_motion_reduced}
                        on_press={props.on_press.clone()}
                    />
                }
            </div>
            { legend(figure) }
            <ul class="unseen" aria-label="The people in the picture">
                { for (0..figure.people.len()).map(|index| html! { <li>{ sentence(&figure.person_in_words(index)) }</li> }) }
            </ul>
        </div>
    }
}

/// Returns the style that gives the news the colour of its origin, and other books one that differs from it.
pub(super) fn colour_style(figure: &Figure) -> String {
    /// The colours that are near orange.
    const WARM_COLOURS: [usize; 3] = [1, 6, 7];
    let news_colour = figure.about.map_or(0, |index| figure.people[index].colour);
    // Orange, which is colour 1, unless the news is near that; then blue, which is colour 0.
    let other_colour = usize::from(!WARM_COLOURS.contains(&news_colour));
    format!("--news: var(--person-{news_colour}); --other: var(--person-{other_colour})")
}

/// The legend of a lesson's picture.
pub(super) fn legend(figure: &Figure) -> Html {
    let keys = figure.keys.iter();
    let keys = keys.map(|(class, label)| html! { <li class={*class}>{ sentence(label) }</li> });
    html! { <ul class="figure-keys" aria-hidden="true">{ for keys }</ul> }
}

#[derive(PartialEq, Properties)]
pub(super) struct FigureDrawingProps {
    pub figure: Rc<Figure>,
    pub size: Size,
    #[prop_or(1.0)]
    pub text_scale: f64,
    #[prop_or_default]
    pub animation: Option<Animation>,
    #[prop_or_default]
    pub is_motion_reduced: bool,
    #[prop_or_default]
    pub on_press: Option<Callback<Target>>,
}

/// The picture at a given size.
#[component]
pub(super) fn FigureDrawing(props: &FigureDrawingProps) -> Html {
    let figure = &props.figure;
    let size = props.size;
    let inputs = (figure.plan.clone(), figure.widths(), size, props.text_scale);
    let placing = use_memo(inputs, |(plan, widths, size, text_scale)| {
        place(plan, widths, *size, *text_scale)
    });
    let ends: Vec<(usize, usize)> = figure.links.iter().map(|link| link.ends).collect();
    let link_curves: Rc<LinkCurves> = use_memo(
        (Rc::clone(&placing), ends, size),
        |(placing, ends, size)| {
            let curve_of = |&(a, b): &(usize, usize)| ((a, b), placing.way(a, b, *size));
            ends.iter().map(curve_of).collect()
        },
    );
    let font_size = placing.font;
    let lines = figure.links.iter().zip(link_curves.iter()).map(|(link, (_, curve))| {
        // The key packs both indexes into one number.
        let (from, to) = link.ends;
        html! { <path key={key_of(from << 16 | to)} class={link.stroke.class()} d={curve_path(*curve)} /> }
    });
    let headings = placing.headings.iter().map(|(spot, heading)| {
        html! { <text class="figure-heading" x={px(spot.x)} y={px(spot.y)}>{ heading }</text> }
    });
    let walls = placing.seating.walls().into_iter();
    let walls = walls
        .filter(|_| figure.has_walls)
        .map(|ends| brick_wall(ends, font_size));
    let people = figure.people.iter().enumerate();
    let (bubble, bubble_box) = figure
        .delivered
        .as_ref()
        .map(|(index, content)| delivery_bubble(content, *index, &placing, size))
        .unzip();
    let buttons = props
        .on_press
        .as_ref()
        .map(|on_press| targets(figure, &placing, &link_curves, on_press));
    html! {
        <>
            <svg
                class="figure-drawing"
                viewBox={view_box(size)}
                role="img"
                aria-label={figure.words()}
                style={format!("font-size: {}px", px(font_size))}
            >
                <g>{ for headings }</g>
                <g class="figure-lines">{ for lines }</g>
                <g>{ for walls }</g>
                <FigureMessages
                    {figure}
                    placing={&placing}
                    picture_size={size}
                    {link_curves}
                    {bubble_box}
                    animation={props.animation.clone()}
                    is_motion_reduced={props.is_motion_reduced}
                />
                <g>{ for people.clone().map(|(index, person)| person_shape(person, index, &placing)) }</g>
                <g>{ for people.filter_map(|(index, person)| fault_tag(person, index, &placing, size)) }</g>
                { for bubble }
            </svg>
            { for buttons }
        </>
    }
}

/// A speech bubble with the content of the message that the person at an index has just received, and its centre and size.
fn delivery_bubble(
    content: &str,
    index: usize,
    placing: &Placing,
    picture_size @ (picture_width, picture_height): Size,
) -> (Html, (Spot, Size)) {
    let spot = placing.spot(index);
    let font_size = placing.font;
    let half_height = person_half_height(placing, index);
    // Towards the middle, where there is room: -1 is up, 1 is down.
    let direction = if spot.y > picture_height / 2.0 {
        -1.0
    } else {
        1.0
    };
    let tip_y = spot.y + direction * half_height;
    let base_y = spot.y + direction * (half_height + 0.9 * font_size);
    // The tail reaches one pixel into the box, so that no gap shows.
    let tail_path = format!(
        "M{} {}l{} {}h{}z",
        px(spot.x),
        px(tip_y),
        px(-0.5 * font_size),
        px(base_y - tip_y + direction),
        px(font_size)
    );
    // The neighbours on a ring are further out.
    let leeway = (tag_size(content, font_size).0 / 2.0 - font_size).max(0.0);
    let x = (picture_width / 2.0).clamp(spot.x - leeway, spot.x + leeway);
    let centre = Spot::at(x, base_y + direction * TAG_HEIGHT_EM * font_size / 2.0);
    let centre = clamp_tag_centre(centre, content, font_size, picture_size);

    let bubble = html! { <g class="figure-delivered"><path d={tail_path} />{ tag("", content, centre, font_size) }</g> };
    (bubble, (centre, tag_size(content, font_size)))
}

/// Returns half the height of the person at an index.
fn person_half_height(placing: &Placing, index: usize) -> f64 {
    let (_, height) = placing.sizes[index];
    height / 2.0
}

/// Returns the SVG path of a line.
fn curve_path(Way { from, via, to }: Way) -> String {
    let [from, via, to] = [from, via, to].map(|spot| format!("{} {}", px(spot.x), px(spot.y)));
    format!("M{from}Q{via} {to}")
}

/// A wall of two rows of bricks.
fn brick_wall((from, to): (Spot, Spot), font_size: f64) -> Html {
    let half_thickness = font_size * 0.35;
    let (offset_x, offset_y) = if from.x == to.x {
        (half_thickness, 0.0)
    } else {
        (0.0, half_thickness)
    };
    let row = |sign: f64| {
        let end = |spot: Spot| {
            format!(
                "{} {}",
                px(spot.x + sign * offset_x),
                px(spot.y + sign * offset_y)
            )
        };
        html! { <path d={format!("M{}L{}", end(from), end(to))} /> }
    };
    html! { <g class="figure-wall">{ row(-1.0) }{ row(1.0) }</g> }
}

/// Returns the size of a [`tag`].
fn tag_size(text: &str, font_size: f64) -> Size {
    let width_em = (width_of(text) * TAG_FONT_EM + 1.0).max(TAG_HEIGHT_EM);
    (width_em * font_size, TAG_HEIGHT_EM * font_size)
}

/// A short text in a box.
fn tag(class: &'static str, text: &str, centre: Spot, font_size: f64) -> Html {
    let size @ (_, height) = tag_size(text, font_size);
    html! {
        <g class={classes!("figure-tag", class)} transform={format!("translate({} {})", px(centre.x), px(centre.y))}>
            { rounded_rect("", size, height / 6.0) }
            <text>{ text }</text>
        </g>
    }
}

/// Moves the centre of a tag sideways until the tag is within the picture.
fn clamp_tag_centre(centre: Spot, text: &str, font_size: f64, (picture_width, _): Size) -> Spot {
    let (tag_width, _) = tag_size(text, font_size);
    let half_width = (tag_width / 2.0).min(picture_width / 2.0);
    Spot::at(
        centre.x.clamp(half_width, picture_width - half_width),
        centre.y,
    )
}

/// Returns the distance from a person's centre down to the centre of their book's tag.
fn book_offset(placing: &Placing, index: usize) -> f64 {
    person_half_height(placing, index) + (0.3 + TAG_HEIGHT_EM / 2.0) * placing.font
}

/// A person with their name, their state and their book.
fn person_shape(person: &Person, index: usize, placing: &Placing) -> Html {
    let spot = placing.spot(index);
    let font_size = placing.font;
    let size @ (width, height) = placing.sizes[index];
    // Squarer corners set this tone apart without the help of colour.
    let corner_ratio = if person.tone == Tone::Other {
        0.24
    } else {
        0.5
    };
    let shows_name = placing.has_names || person.is_marked;
    let name = if shows_name {
        short(&person.name)
    } else if width >= 1.5 * font_size {
        person.abbreviation.clone()
    } else {
        String::new()
    };
    let ring_size @ (_, ring_height) = (width + font_size * 0.55, height + font_size * 0.55);
    let book_centre = Spot::at(0.0, book_offset(placing, index));
    let class = classes!(
        "figure-person",
        person.tone.class(),
        colour_class(person.colour),
        person.is_marked.then_some("marked"),
        (!shows_name).then_some("abbreviated")
    );
    let status = match person.tone {
        Tone::Frozen => Status::Frozen,
        Tone::Dead => Status::Dead,
        _ => Status::Up,
    };
    html! {
        <g key={key_of(person.id)} {class} style={format!("transform: translate({}px, {}px)", px(spot.x), px(spot.y))}>
            <title>{ format!("{} {}", person.name, person.state) }</title>
            if person.is_marked { { rounded_rect("figure-ring", ring_size, ring_height * corner_ratio + 1.0) } }
            { body(size, corner_ratio, &name, status) }
            if let Some(book) = person.book.as_ref().filter(|_| placing.has_notes) {
                { tag("figure-book", book, book_centre, font_size) }
            }
        </g>
    }
}

/// The tag with a person's faults or remark: below them if there is room, or else above. In a crowded column it is on their left.
fn fault_tag(
    person: &Person,
    index: usize,
    placing: &Placing,
    picture_size @ (_, picture_height): Size,
) -> Option<Html> {
    let (class, text) = match person.remark.as_deref() {
        Some(remark) => ("figure-remark", remark),
        None => ("figure-fault", person.fault.as_deref()?),
    };
    let spot = placing.spot(index);
    let font_size = placing.font;
    let offset = person_half_height(placing, index) + (0.45 + TAG_HEIGHT_EM / 2.0) * font_size;
    let has_book = placing.has_notes && person.book.is_some();
    // Close to somebody else, it would seem to be theirs.
    let is_near_other = |y: f64| {
        let (width, height) = tag_size(text, font_size);
        (0..placing.sizes.len()).any(|other| {
            other != index
                && placing.touches(
                    other,
                    Spot::at(spot.x, y),
                    (width, height + 2.0 * font_size),
                )
        })
    };
    let beside = Spot::at(
        spot.x - placing.sizes[index].0.midpoint(tag_size(text, font_size).0) - 0.45 * font_size,
        spot.y,
    );
    if !placing.headings.is_empty()
        && is_near_other(spot.y + offset)
        && beside == clamp_tag_centre(beside, text, font_size, picture_size)
        && !(0..placing.sizes.len())
            .any(|other| placing.touches(other, beside, tag_size(text, font_size)))
    {
        return Some(tag(class, text, beside, font_size));
    }

    let is_below = !has_book && spot.y + offset + font_size < picture_height;
    let centre = Spot::at(spot.x, spot.y + if is_below { offset } else { -offset });
    Some(tag(
        class,
        text,
        clamp_tag_centre(centre, text, font_size, picture_size),
        font_size,
    ))
}
