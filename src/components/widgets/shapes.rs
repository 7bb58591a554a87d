//! A picture's shapes as SVG elements.

use yew::prelude::*;

use crate::draw::geometry::{Seating, Size, on_circle, px, segment};
use crate::draw::svg::Shape;

/// The SVG elements of shapes, which are given from the back to the front.
pub(crate) fn shape_elements(shapes: &[Shape]) -> Html {
    shapes.iter().map(shape_element).collect()
}

fn shape_element(shape: &Shape) -> Html {
    match *shape {
        Shape::Line {
            class,
            from: (x1, y1),
            to: (x2, y2),
        } => html! { <line {class} x1={px(x1)} y1={px(y1)} x2={px(x2)} y2={px(y2)} /> },
        Shape::Rect {
            class,
            at: (x, y),
            size: (width, height),
        } => {
            html! { <rect {class} x={px(x)} y={px(y)} width={px(width)} height={px(height)} /> }
        }
        Shape::Path { class, ref d } => html! { <path {class} d={d.clone()} /> },
        Shape::Text {
            class,
            at: (x, y),
            ref text,
        } => html! { <text {class} x={px(x)} y={px(y)}>{ text }</text> },
        Shape::Group {
            at: (x, y),
            ref shapes,
        } => html! {
            <g transform={format!("translate({} {})", px(x), px(y))}>{ for shapes.iter().map(shape_element) }</g>
        },
    }
}

/// Returns the `viewBox` of an SVG whose coordinates are CSS pixels.
pub(crate) fn view_box((width, height): Size) -> String {
    format!("0 0 {} {}", px(width), px(height))
}

/// One path with a line between each pair of nodes, given by their indexes.
pub(crate) fn line_path(
    class: &'static str,
    pairs: impl Iterator<Item = (usize, usize)>,
    seating: &Seating,
) -> Html {
    let position = |index: usize| {
        seating
            .seats
            .get(index)
            .map(|seat| (seat.place.x, seat.place.y))
    };
    let lines = pairs.filter_map(|(from, to)| Some(segment(position(from)?, position(to)?)));
    html! { <path {class} d={lines.collect::<String>()} /> }
}

/// Returns the path of an arc around the centre, from one fraction of a turn to another, clockwise from the top.
pub(crate) fn arc_path(radius: f64, from_turn: f64, to_turn: f64) -> String {
    // An SVG arc cannot end where it begins, so a full circle takes two.
    if to_turn - from_turn >= 0.9999 {
        return format!(
            "M0 {0}A{1} {1} 0 1 1 0 {1}A{1} {1} 0 1 1 0 {0}",
            px(-radius),
            px(radius)
        );
    }
    let point_at = |turn: f64| on_circle(turn, radius);
    let (x1, y1) = point_at(from_turn);
    let (x2, y2) = point_at(to_turn);
    let large_arc_flag = u8::from(to_turn - from_turn > 0.5);
    format!(
        "M{} {}A{r} {r} 0 {large_arc_flag} 1 {} {}",
        px(x1),
        px(y1),
        px(x2),
        px(y2),
        r = px(radius)
    )
}
