//! The messages in a lesson's picture. They are drawn in every frame, without the rest of the page.

use std::rc::Rc;

use yew::prelude::*;

use super::{book_below, tag, tag_size};
use crate::display::animation::Animation;
use crate::display::geometry::{Size, Spot, distance, put_place, px, segment};
use crate::display::layout::figure::{Placing, Way};
use crate::display::snapshot::Dot;
use crate::page::lesson::figure::{Figure, MESSAGES, message_class};
use crate::protocol::PacketMark;

/// The way of each line by its ends, in order.
pub(super) type Ways = Vec<((usize, usize), Way)>;

/// The most messages that have tails and titles.
const FEW: usize = 60;
/// The most messages with the same title: the others are plain marks.
const SAME_MAX: usize = 4;

#[derive(PartialEq, Properties)]
pub(super) struct MessagesProps {
    pub figure: Rc<Figure>,
    pub placing: Rc<Placing>,
    pub ways: Rc<Ways>,
    pub moving: Option<Animation>,
    pub is_still: bool,
}

#[component]
pub(super) fn Messages(props: &MessagesProps) -> Html {
    let redraw = use_force_update();
    use_effect_with(props.moving.clone(), move |moving| {
        let moving = moving.as_ref();
        let subscription = moving.map(|moving| moving.watch(move |_| redraw.force_update()));
        move || drop(subscription)
    });
    let (figure, placing, font) = (&props.figure, &props.placing, props.placing.font);
    let moving = props.moving.clone().unwrap_or_default();
    let (frame, titles) = (moving.frame(), moving.titles());
    let is_traced = |dot: &Dot| figure.traces.iter().any(|it| it.0.number == dot.number);
    let live = frame.dots.iter();
    let live = live.filter(|dot| figure.shows(dot) && !is_traced(dot));
    let title = |dot: &Dot| titles.iter().find(|it| it.0 == dot.number);
    let live = live.map(|dot| (dot, title(dot).map(|it| &*it.1)));
    let traces = figure.traces.iter().map(|it| (&it.0, Some(&*it.1)));
    let all: Vec<(&Dot, Option<&str>)> = traces.chain(live).collect();
    let are_few = all.len() <= FEW;
    let radius = font * if are_few { 0.36 } else { 0.22 };
    let (mut marks, mut tails) = (MESSAGES.map(|_| String::new()), String::new());
    let (mut tags, mut taken) = (Vec::new(), books(figure, placing));
    let mut written: Vec<&str> = Vec::new();
    for (dot, title) in all {
        let (spot, behind) = position(props, dot);
        let class = message_class(dot);
        if are_few {
            tails += &segment(
                (behind(2.2 * font).x, behind(2.2 * font).y),
                (spot.x, spot.y),
            );
        }
        // The title of a lost message stands before its cross.
        let is_rare = |title: &&str| written.iter().filter(|it| *it == title).count() < SAME_MAX;
        let titled = title.filter(|_| are_few).filter(is_rare).map(|title| {
            let size = tag_size(title, font);
            let level = (behind(font).x - spot.x).abs() / font;
            let back = (size.1 + (size.0 - size.1) * level) / 2.0 + radius * 1.5;
            (title, if dot.is_lost { behind(back) } else { spot }, size)
        });
        let titled = titled.filter(|&(_, centre, size)| {
            let overlaps = |(other, its): &(Spot, Size)| {
                (other.x - centre.x).abs() * 2.0 < its.0 + size.0
                    && (other.y - centre.y).abs() * 2.0 < its.1 + size.1
            };
            let covers = |at| placing.touches(at, centre, size);
            !taken.iter().any(overlaps) && !(0..placing.sizes.len()).any(covers)
        });
        if let Some((title, centre, size)) = titled {
            let is_news = dot.mark == PacketMark::News;
            let class = if is_news {
                "figure-news"
            } else {
                "figure-note"
            };
            tags.push(tag(class, title, centre, font));
            taken.push((centre, size));
            written.push(title);
        }
        if let Some(kind) = MESSAGES.iter().position(|kind| kind.0 == class) {
            append_mark(&mut marks[kind], dot, spot, radius);
        }
    }
    let marks = MESSAGES.iter().zip(marks);
    html! {
        <g class="figure-messages">
            <path class="figure-tails" d={tails} />
            { for marks.map(|((class, _), d)| html! { <path class={*class} {d} /> }) }
            { for tags }
        </g>
    }
}

/// Returns the centres and sizes of the notes below people.
fn books(figure: &Figure, placing: &Placing) -> Vec<(Spot, Size)> {
    let people = figure.people.iter().enumerate();
    let notes = people.filter_map(|(at, person)| {
        let book = person.book.as_ref().filter(|_| placing.has_notes)?;
        let (spot, below) = (placing.spot(at), book_below(placing, at));
        Some((
            Spot::at(spot.x, spot.y + below),
            tag_size(book, placing.font),
        ))
    });
    notes.collect()
}

/// Returns the position of a message, which a wall stops, and a function for the positions so many pixels behind it.
fn position(props: &MessagesProps, dot: &Dot) -> (Spot, impl Fn(f64) -> Spot + use<>) {
    let (placing, ends) = (&props.placing, (dot.from.min(dot.to), dot.from.max(dot.to)));
    let mut way = placing.straight(dot.from, dot.to);
    if let Ok(line) = props.ways.binary_search_by_key(&ends, |it| it.0) {
        way.via = props.ways[line].1.via;
    }
    let length = distance(way.from, way.to).max(1.0);
    let (start, end) = placing.open_part(way, (dot.from, dot.to));
    let progress = if props.is_still && !dot.is_lost {
        0.4
    } else {
        dot.progress
    };
    let share = start + (end - start) * progress;
    let wall = placing.seating.wall_between(way.from, way.to);
    let wall = wall.filter(|_| props.figure.has_walls);
    let share = match wall.map(|wall| wall - 1.3 * placing.font / length) {
        Some(wall) if dot.is_lost => wall,
        Some(wall) => wall.min(share),
        None => share,
    };
    let behind = move |pixels: f64| way.at((share - pixels / length).max(start.min(share)));
    (way.at(share), behind)
}

/// Appends the shape of a message to a path.
fn append_mark(path: &mut String, dot: &Dot, Spot { x, y }: Spot, radius: f64) {
    let mut corners = |corners: [(f64, f64); 4], letters: &str| {
        for ((dx, dy), letter) in corners.into_iter().zip(letters.chars()) {
            put_place(path, letter, (x + dx * radius, y + dy * radius));
        }
    };
    match dot.mark {
        _ if dot.is_lost => {
            return corners([(-1.0, -1.0), (1.0, 1.0), (1.0, -1.0), (-1.0, 1.0)], "MLML");
        }
        PacketMark::Question => {
            corners([(-0.9, -0.9), (0.9, -0.9), (0.9, 0.9), (-0.9, 0.9)], "MLLL");
        }
        PacketMark::Answer => corners(
            [(0.0, -1.25), (1.25, 0.0), (0.0, 1.25), (-1.25, 0.0)],
            "MLLL",
        ),
        PacketMark::News => {
            put_place(path, 'M', (x - radius, y));
            let (r, across) = (px(radius), px(2.0 * radius));
            *path += &format!("a{r} {r} 0 1 0 {across} 0a{r} {r} 0 1 0 -{across} 0");
        }
    }
    path.push('z');
}
