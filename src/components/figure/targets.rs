//! Invisible buttons over the people and links of a picture. They share one Tab stop.

use yew::prelude::*;

use super::messages::LinkCurves;
use crate::base::english::capital;
use crate::components::widgets::toolbar::Toolbar;
use crate::draw::geometry::{Size, Spot, distance, px};
use crate::draw::layout::figure::Placing;
use crate::page::figure::{Figure, Stroke, Target, Tone};

/// The thickness of a link's button, and the margin of a person's, in CSS pixels.
const REACH_PX: f64 = 16.0;

pub(super) fn targets(
    figure: &Figure,
    placing: &Placing,
    curves: &LinkCurves,
    on_press: &Callback<Target>,
) -> Html {
    let name = |index: usize| capital(&figure.people[index].name);
    let button = |target: Target, label: String, is_pressed: bool, style: String| {
        let class = if matches!(target, Target::Person(_)) {
            "on-person"
        } else {
            "on-link"
        };
        html! {
            <button
                type="button"
                {class}
                title={label.clone()}
                aria-label={label}
                aria-pressed={is_pressed.to_string()}
                {style}
                onclick={on_press.reform(move |_| target)}
            />
        }
    };

    let people = figure.people.iter().enumerate().map(|(index, person)| {
        let (width, height) = placing.sizes[index];
        let style = placed(
            placing.spot(index),
            (width + REACH_PX, height + REACH_PX),
            0.0,
        );
        button(
            Target::Person(index),
            format!("Kill {}", name(index)),
            person.tone == Tone::Dead,
            style,
        )
    });
    let links = figure.links.iter().zip(curves).map(|(link, (_, curve))| {
        let (a, b) = link.ends;
        let angle = (curve.to.y - curve.from.y).atan2(curve.to.x - curve.from.x);
        let style = placed(
            curve.at(0.5),
            (distance(curve.from, curve.to), REACH_PX),
            angle,
        );
        let label = format!("Cut the link between {} and {}", name(a), name(b));
        button(Target::Link(a, b), label, link.stroke == Stroke::Cut, style)
    });
    html! { <Toolbar class="figure-targets" label="Nodes and links">{ for people }{ for links }</Toolbar> }
}

/// Returns the style of a box around a centre, turned by an angle in radians.
fn placed(centre: Spot, (width, height): Size, angle: f64) -> String {
    let [left, top, width, height] = [
        centre.x - width / 2.0,
        centre.y - height / 2.0,
        width,
        height,
    ]
    .map(px);
    format!(
        "left: {left}px; top: {top}px; width: {width}px; height: {height}px; rotate: {angle:.3}rad"
    )
}
