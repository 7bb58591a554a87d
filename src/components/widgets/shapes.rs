//! A picture's shapes as SVG elements.

use yew::prelude::*;

use crate::display::geometry::{Size, px};
use crate::display::svg::Shape;

/// The SVG elements of shapes, which are given from the back to the front.
pub fn shape_elements(shapes: &[Shape]) -> Html {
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
