//! The picture of a crowd: every person as a dot, and the way of the news to a chosen one.

use std::rc::Rc;

use wasm_bindgen::{Clamped, JsCast};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, ImageData};
use yew::prelude::*;

use crate::base::english::grouped;
use crate::components::widgets::handlers::{consume, store};
use crate::display::crowd::Crowd;
use crate::display::crowd::rings::{Rings, SIDE};
use crate::display::geometry::{px, segment};
use crate::experiments::crowd::{CrowdSpread, DEAD};

/// Lines to the tellers are drawn for the rounds in which at most so many have heard.
const LINES_MAX: u32 = 1_000;
/// The most people whose names are all shown.
const NAMED_MAX: usize = 10;
/// The most rings that are all labelled; of more, every fifth is.
const LABELLED_MAX: usize = 5;

#[derive(PartialEq, Properties)]
pub(super) struct PictureProps {
    pub(super) outcome: Rc<CrowdSpread>,
    /// The round.
    pub(super) now: usize,
    /// The number of nodes that had heard after each round.
    pub(super) heard: Vec<u32>,
    pub(super) is_dark: bool,
    pub(super) chosen: Option<usize>,
    pub(super) on_choice: Callback<usize>,
}

/// The picture. A click or the arrow keys choose a person.
#[component]
pub(super) fn Picture(props: &PictureProps) -> Html {
    let (outcome, chosen, now, heard) = (&props.outcome, props.chosen, props.now, &props.heard);
    let canvas = use_node_ref();
    let pointed = use_state_eq(|| None);
    let last = heard.len() - 1;
    let rings = use_memo(Rc::clone(outcome), |outcome| {
        Rings::new(&outcome.rounds, &outcome.from, last)
    });
    {
        let (canvas, rings, heard) = (canvas.clone(), Rc::clone(&rings), heard.clone());
        use_effect_with(
            (Rc::clone(outcome), now, props.is_dark),
            move |(outcome, now, is_dark)| {
                let crowd = colours(outcome, *now, &heard, *is_dark);
                let of_round: Vec<_> = (0..=u8::MAX).map(|round| crowd.colour(round)).collect();
                // Without a canvas, the page still has all numbers as text.
                let _ = paint(
                    &canvas,
                    &rings.picture(|node| of_round[usize::from(outcome.rounds[node])]),
                );
            },
        );
    }
    let under = {
        let rings = Rc::clone(&rings);
        move |event: &MouseEvent| {
            let element: web_sys::Element = event.target_dyn_into()?;
            let scale = SIDE as f64 / f64::from(element.client_width().max(1));
            let at = |offset: i32| f64::from(offset) * scale;
            rings
                .at((at(event.offset_x()), at(event.offset_y())))
                .filter(|_| last > 0)
        }
    };
    let onpointermove = {
        let under = under.clone();
        store(&pointed).reform(move |event: PointerEvent| under(&event))
    };
    let onpointerleave = store(&pointed).reform(|_: PointerEvent| None);
    let onclick = {
        let (on_choice, pointed) = (props.on_choice.clone(), *pointed);
        move |event: MouseEvent| {
            // The one that is named: a click has rounded coordinates.
            if let Some(node) = pointed.or_else(|| under(&event)) {
                on_choice.emit(node);
            }
        }
    };
    let onkeydown = {
        let (on_choice, pointed) = (props.on_choice.clone(), pointed.clone());
        let (outcome, rings) = (Rc::clone(outcome), Rc::clone(&rings));
        move |event: KeyboardEvent| {
            let at = chosen.unwrap_or_else(|| origin(&outcome));
            let to = match &*event.key() {
                "ArrowRight" => rings.beside(at, true),
                "ArrowLeft" => rings.beside(at, false),
                "ArrowDown" => outcome.told_by(at).first().copied().unwrap_or(at),
                "ArrowUp" => outcome.from[at] as usize,
                "Enter" | " " => at,
                _ => return,
            };
            consume(&event);
            pointed.set(None);
            on_choice.emit(to);
        }
    };
    let place = |node: usize| (rings.dots[node].x, rings.dots[node].y);
    let lines = use_memo((Rc::clone(outcome), now), |(outcome, now)| {
        let rounds = heard
            .iter()
            .take(now + 1)
            .take_while(|heard| **heard <= LINES_MAX)
            .count();
        let told = (0..rings.dots.len()).filter(|node| rings.dots[*node].ring < rounds);
        let lines = told.map(|node| segment(place(outcome.from[node] as usize), place(node)));
        AttrValue::from(lines.collect::<String>())
    });
    // The pointer may still be on a node of the room that was shown before.
    let marked = pointed.filter(|node| *node < rings.dots.len()).or(chosen);
    let way = marked.map(|node| outcome.way(node)).unwrap_or_default();
    let path: String = way
        .windows(2)
        .map(|step| segment(place(step[1]), place(step[0])))
        .collect();
    let stops = way.iter().map(|node| {
        let dot = rings.dots[*node];
        html! { <circle cx={px(dot.x)} cy={px(dot.y)} r={px(dot.radius.max(7.0))} /> }
    });
    let label = |class: &'static str, (x, y): (f64, f64), text: String| {
        let part = |at: f64| at * 100.0 / SIDE as f64;
        let (left, top) = (part(x), part(y));
        // Near an edge, a label extends towards the middle.
        html! { <span {class} style={format!("left: {left:.1}%; top: {top:.1}%; --aside: -{left:.0}%")}>{ text }</span> }
    };
    let mut named = vec![origin(outcome)];
    if rings.dots.len() <= NAMED_MAX {
        named = (0..rings.dots.len()).collect();
    }
    named.extend(marked.filter(|node| !named.contains(node)));
    let names = named.into_iter().map(|node| {
        // The people have no names before the first run.
        let name = outcome
            .person(node)
            .split(':')
            .next()
            .filter(|name| !name.is_empty());
        let dot = rings.dots[node];
        label(
            "crowd-name",
            (dot.x, dot.y + dot.radius.max(7.0)),
            name.unwrap_or("ada").to_owned(),
        )
    });
    let centre = SIDE as f64 / 2.0;
    let step = if last <= LABELLED_MAX {
        1
    } else {
        last.div_ceil(25) * 5
    };
    let labelled = || (step..=now.min(last)).step_by(step);
    let rounds = labelled().map(|round| {
        label(
            "crowd-round",
            (centre, centre - rings.radii[round]),
            format!("round {round}"),
        )
    });
    // Few people do not make a ring by themselves.
    let guides = (1..=now.min(last)).filter(|round| heard[*round] <= LINES_MAX);
    let guides = guides.map(
        |round| html! { <circle cx={px(centre)} cy={px(centre)} r={px(rings.radii[round])} /> },
    );
    let (people, frame) = (
        grouped(rings.dots.len() as u64),
        format!("0 0 {SIDE} {SIDE}"),
    );
    html! {
        <div
            class="crowd-picture"
            tabindex="0"
            role="group"
            aria-label={format!("{people} people as dots; Down goes to someone they told, Up to their teller, Left and \
                Right along the round")}
            {onkeydown}
        >
            <svg class="crowd-lines" viewBox={frame.clone()} aria-hidden="true">{ for guides }<path d={&*lines} /></svg>
            <canvas
                ref={canvas}
                width={SIDE.to_string()}
                height={SIDE.to_string()}
                {onclick}
                {onpointermove}
                {onpointerleave}
                role="img"
                aria-label="Ada is in the middle, each ring is a round, and those who never heard are at the rim"
            />
            <svg class="crowd-way" viewBox={frame} aria-hidden="true">
                <path class="halo" d={path.clone()} />
                <path d={path} />
                { for stops }
            </svg>
            <div aria-hidden="true">{ for rounds }{ for names }</div>
        </div>
    }
}

/// Returns the node that had the news first.
fn origin(outcome: &CrowdSpread) -> usize {
    let first = outcome.rounds.iter().position(|round| *round == 0);
    first.unwrap_or_default()
}

/// Returns the colours of a room in a round.
pub(super) fn colours<'a>(
    outcome: &'a CrowdSpread,
    now: usize,
    heard: &'a [u32],
    is_dark: bool,
) -> Crowd<'a> {
    Crowd {
        rounds: &outcome.rounds,
        dead: DEAD,
        heard,
        now: now as u8,
        is_dark,
    }
}

fn paint(canvas: &NodeRef, pixels: &[u8]) -> Option<()> {
    let context = canvas
        .cast::<HtmlCanvasElement>()?
        .get_context("2d")
        .ok()??;
    let context = context.dyn_into::<CanvasRenderingContext2d>().ok()?;
    let image = ImageData::new_with_u8_clamped_array(Clamped(pixels), SIDE as u32).ok()?;
    context.put_image_data(&image, 0.0, 0.0).ok()
}
