//! The messages in a lesson's picture. They are drawn in every frame, without the rest of the page.

use std::rc::Rc;

use yew::prelude::*;

use super::{book_offset, clamp_tag_centre, tag, tag_size};
use crate::analysis::snapshot::Dot;
use crate::analysis::snapshot::titles::Titles;
use crate::draw::geometry::{Size, Spot, distance, put_place, px, segment};
use crate::draw::layout::figure::{Placing, Way};
use crate::page::figure::{Figure, MESSAGES, message_class};
use crate::page::picture::animation::Animation;
use crate::protocol::PacketMark;

/// The curve of each link, with the indexes of its two people; sorted by those.
pub(super) type LinkCurves = Vec<((usize, usize), Way)>;

/// The most messages that have tails and titles.
const DETAILED_MESSAGES_MAX: usize = 60;
/// The length of a message's tail, relative to the font size.
const TAIL_LENGTH_EM: f64 = 2.2;
/// The most messages with the same title: the others are plain marks.
const SAME_TITLE_MAX: usize = 4;

#[derive(PartialEq, Properties)]
pub(super) struct FigureMessagesProps {
    pub figure: Rc<Figure>,
    pub placing: Rc<Placing>,
    pub picture_size: Size,
    pub link_curves: Rc<LinkCurves>,
    /// The centre and the size of the speech bubble.
    pub bubble_box: Option<(Spot, Size)>,
    pub animation: Option<Animation>,
    pub is_motion_reduced: bool,
}

/// The messages: a shape for each, and tails and titles while they are few.
#[component]
pub(super) fn FigureMessages(props: &FigureMessagesProps) -> Html {
    let redraw = use_force_update();
    use_effect_with(props.animation.clone(), move |animation| {
        let animation = animation.as_ref();
        let subscription =
            animation.map(|animation| animation.watch(move |_| redraw.force_update()));
        move || drop(subscription)
    });
    let figure = &props.figure;
    let placing = &props.placing;
    let font_size = props.placing.font;
    let animation = props.animation.clone().unwrap_or_default();
    let frame = animation.frame();
    let titles = animation.titles();
    let messages = messages_to_draw(figure, &frame.dots, &titles);
    let is_detailed = messages.len() <= DETAILED_MESSAGES_MAX;
    let radius = font_size * if is_detailed { 0.36 } else { 0.22 };
    let mut paths_by_kind = MESSAGES.map(|_| String::new());
    let mut tails = String::new();
    let mut title_tags = TitleTags::new(figure, placing, props.picture_size);
    title_tags.occupied_boxes.extend(props.bubble_box);
    // Without a wall, a title right beside a cross would be taken for that of the lost message.
    let cross_size = radius * if figure.has_walls { 2.0 } else { 8.0 };
    let crosses = messages
        .iter()
        .filter(|(dot, _)| dot.is_lost && is_detailed);
    title_tags.occupied_boxes.extend(
        crosses.map(|(dot, _)| (Track::of(props, dot).position(), (cross_size, cross_size))),
    );

    for (dot, title) in messages {
        let track = Track::of(props, dot);
        let position = track.position();
        if is_detailed {
            let tail_px = if figure.is_close_up {
                track.length
            } else {
                TAIL_LENGTH_EM * font_size
            };
            let tail_end = track.point_behind(tail_px);
            tails += &segment((tail_end.x, tail_end.y), (position.x, position.y));
            // Only at a wall does it matter which news was lost.
            if let Some(title) = title.filter(|_| !dot.is_lost || figure.has_walls) {
                title_tags.add_if_fits(title, dot, &track, radius);
            }
        }
        let class = message_class(dot);
        if let Some(kind_index) = MESSAGES
            .iter()
            .position(|(kind_class, _)| *kind_class == class)
        {
            append_mark(&mut paths_by_kind[kind_index], dot, position, radius);
        }
    }
    let paths = MESSAGES.iter().zip(paths_by_kind);
    html! {
        <g class={classes!("figure-messages", (!is_detailed).then_some("crowded"))} data-moving="">
            <path class="figure-tails" d={tails} />
            { for paths.map(|((class, _), path)| html! { <path class={*class} d={path} /> }) }
            { for title_tags.tags }
        </g>
    }
}

/// Returns the messages to draw, each with its book's title if it has one: first those that the figure keeps on display after their
/// flight, then those in flight.
fn messages_to_draw<'a>(
    figure: &'a Figure,
    dots: &'a [Dot],
    titles: &'a Titles,
) -> Vec<(&'a Dot, Option<&'a str>)> {
    let is_kept = |dot: &Dot| {
        figure
            .traces
            .iter()
            .any(|(kept, _)| kept.number == dot.number)
    };
    let title_of = |dot: &Dot| {
        titles
            .iter()
            .find(|(number, _)| *number == dot.number)
            .map(|(_, title)| &**title)
    };
    let kept = figure
        .traces
        .iter()
        .map(|(dot, title)| (dot, Some(&**title)));
    let in_flight = dots.iter().filter(|dot| figure.shows(dot) && !is_kept(dot));
    kept.chain(in_flight.map(|dot| (dot, title_of(dot))))
        .collect()
}

/// The tags with book titles that fit into the picture.
struct TitleTags<'a> {
    placing: &'a Placing,
    picture_size: Size,
    tags: Vec<Html>,
    titles: Vec<&'a str>,
    /// No title is left out: one that is in the way steps aside.
    takes_all: bool,
    /// The centres and sizes of these tags, of those below people, of the speech bubble and of crosses.
    occupied_boxes: Vec<(Spot, Size)>,
}

impl<'a> TitleTags<'a> {
    fn new(figure: &Figure, placing: &'a Placing, picture_size: Size) -> Self {
        Self {
            placing,
            picture_size,
            tags: Vec::new(),
            titles: Vec::new(),
            takes_all: figure.is_close_up,
            occupied_boxes: book_tag_boxes(figure, placing),
        }
    }

    /// Adds the title of a message with this radius, unless it is there often enough, or would cover a person, a cross or a tag.
    fn add_if_fits(&mut self, title: &'a str, dot: &Dot, track: &Track, radius: f64) {
        let same_titles = self.titles.iter().filter(|earlier| **earlier == title);
        if !self.takes_all && same_titles.count() >= SAME_TITLE_MAX {
            return;
        }
        let font_size = self.placing.font;
        let size @ (width, height) = tag_size(title, font_size);
        // The title of a lost message stands before its cross.
        let centre = if dot.is_lost {
            // It moves back by half its extent along the track: its width on a horizontal one, its height on a vertical one.
            let horizontal_share =
                (track.point_behind(font_size).x - track.position().x).abs() / font_size;
            track.point_behind((height + (width - height) * horizontal_share) / 2.0 + radius * 2.0)
        } else if self.takes_all {
            let inside = clamp_tag_centre(track.position(), title, font_size, self.picture_size);
            let others = self.occupied_boxes.iter();
            others.fold(inside, |centre, other| {
                stepped_aside((centre, size), *other)
            })
        } else {
            track.position()
        };
        let overlaps = |&(other_centre, (other_width, other_height)): &(Spot, Size)| {
            (other_centre.x - centre.x).abs() * 2.0 < other_width + width
                && (other_centre.y - centre.y).abs() * 2.0 < other_height + height
        };
        let covers_person = |index| self.placing.touches(index, centre, size);
        let is_in_the_way = self.occupied_boxes.iter().any(overlaps)
            || (0..self.placing.sizes.len()).any(covers_person);
        if is_in_the_way && !self.takes_all {
            return;
        }
        let class = if dot.is_lost {
            "figure-lost"
        } else if dot.mark == PacketMark::News {
            "figure-news"
        } else {
            "figure-note"
        };
        self.tags.push(tag(class, title, centre, font_size));
        self.occupied_boxes.push((centre, size));
        self.titles.push(title);
    }
}

/// Returns the centre of a tag that has moved up or down, out of the way of another. It begins to yield before they touch, so that it
/// glides.
fn stepped_aside(
    (centre, (width, height)): (Spot, Size),
    (other, (other_width, other_height)): (Spot, Size),
) -> Spot {
    let gap_beside = (centre.x - other.x).abs() - width.midpoint(other_width);
    let nearness = (1.0 - gap_beside / height).clamp(0.0, 1.0);
    let below = centre.y - other.y;
    let overlap = (height.midpoint(other_height) - below.abs()).max(0.0);
    Spot::at(centre.x, centre.y + (nearness * overlap).copysign(below))
}

/// Returns the centres and sizes of the book tags below people.
fn book_tag_boxes(figure: &Figure, placing: &Placing) -> Vec<(Spot, Size)> {
    let people = figure.people.iter().enumerate();
    let tags = people.filter_map(|(index, person)| {
        let book = person.book.as_ref().filter(|_| placing.has_notes)?;
        let spot = placing.spot(index);
        let offset = book_offset(placing, index);
        Some((
            Spot::at(spot.x, spot.y + offset),
            tag_size(book, placing.font),
        ))
    });
    tags.collect()
}

/// The curve that a message follows, and how far it has come.
struct Track {
    curve: Way,
    /// The distance between the curve's ends, in CSS pixels.
    length: f64,
    /// The fraction of the curve at which it leaves its sender.
    start_progress: f64,
    /// The fraction of the curve at which the message is.
    progress: f64,
}

impl Track {
    /// Returns the track of a message. A wall stops it.
    fn of(props: &FigureMessagesProps, dot: &Dot) -> Self {
        /// The progress at which messages that do not move are drawn.
        const STILL_PROGRESS: f64 = 0.4;
        /// The distance from a wall at which a message stops, relative to the font size.
        const WALL_GAP_EM: f64 = 1.3;
        let placing = &props.placing;
        let ends = (dot.from.min(dot.to), dot.from.max(dot.to));
        let mut curve = placing.straight(dot.from, dot.to);
        if let Ok(index) = props
            .link_curves
            .binary_search_by_key(&ends, |(link_ends, _)| *link_ends)
        {
            let (_, link_curve) = props.link_curves[index];
            curve.via = link_curve.via;
        }
        let length = distance(curve.from, curve.to).max(1.0);
        let (start_progress, end_progress) = placing.open_part(curve, (dot.from, dot.to));
        let flight_progress = if props.is_motion_reduced && !dot.is_lost {
            STILL_PROGRESS
        } else {
            dot.progress
        };
        let unhindered_progress =
            start_progress + (end_progress - start_progress) * flight_progress;
        let wall_progress = placing
            .seating
            .wall_between(curve.from, curve.to)
            .filter(|_| props.figure.has_walls);
        let progress = match wall_progress
            .map(|wall_progress| wall_progress - WALL_GAP_EM * placing.font / length)
        {
            Some(stop) if dot.is_lost => stop,
            Some(stop) => stop.min(unhindered_progress),
            None => unhindered_progress,
        };
        Self {
            curve,
            length,
            start_progress,
            progress,
        }
    }

    fn position(&self) -> Spot {
        self.curve.at(self.progress)
    }

    /// Returns the point this far behind the message, but not behind its sender's edge.
    fn point_behind(&self, distance_px: f64) -> Spot {
        self.curve
            .at((self.progress - distance_px / self.length)
                .max(self.start_progress.min(self.progress)))
    }
}

/// Appends the shape of a message to a path.
fn append_mark(path: &mut String, dot: &Dot, Spot { x, y }: Spot, radius: f64) {
    let mut append_points = |points: [(f64, f64); 4], commands: &str| {
        for ((dx, dy), command) in points.into_iter().zip(commands.chars()) {
            put_place(path, command, (x + dx * radius, y + dy * radius));
        }
    };
    match dot.mark {
        _ if dot.is_lost => {
            return append_points([(-1.0, -1.0), (1.0, 1.0), (1.0, -1.0), (-1.0, 1.0)], "MLML");
        }
        PacketMark::Question => {
            append_points([(-0.9, -0.9), (0.9, -0.9), (0.9, 0.9), (-0.9, 0.9)], "MLLL");
        }
        PacketMark::Answer => append_points(
            [(0.0, -1.25), (1.25, 0.0), (0.0, 1.25), (-1.25, 0.0)],
            "MLLL",
        ),
        PacketMark::News => {
            put_place(path, 'M', (x - radius, y));
            let r = px(radius);
            let diameter = px(2.0 * radius);
            *path += &format!("a{r} {r} 0 1 0 {diameter} 0a{r} {r} 0 1 0 -{diameter} 0");
        }
    }
    path.push('z');
}
