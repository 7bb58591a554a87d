//! The picture of a crowd: every person as a dot, and the route of the news to the selected one.

use std::rc::Rc;

use wasm_bindgen::{Clamped, JsCast};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, ImageData};
use yew::prelude::*;

use crate::base::english::grouped;
use crate::components::widgets::handlers::{consume_event, state_setter};
use crate::draw::crowd::Crowd;
use crate::draw::crowd::rings::{Rings, SIDE};
use crate::draw::geometry::{px, segment};
use crate::experiments::crowd::{CrowdSpread, DEAD};

/// The most people who may have heard in a round that is drawn with a circle, and with lines from the senders.
const SPARSE_ROUND_HEARD_MAX: u32 = 1_000;
/// The smallest radius of the circle around a person on the route of the news, in pixels of the picture.
const MARKER_RADIUS_MIN: f64 = 7.0;
/// The most people whose names are all shown.
const ALL_NAMES_POPULATION_MAX: usize = 10;
/// The most rings that have a label.
const ROUND_LABELS_MAX: usize = 5;

#[derive(PartialEq, Properties)]
pub(super) struct CrowdPictureProps {
    pub(super) spread: Rc<CrowdSpread>,
    pub(super) round: usize,
    /// The number of nodes that had heard after each round.
    pub(super) heard_by_round: Vec<u32>,
    pub(super) is_dark: bool,
    /// The index of the selected person.
    pub(super) selected: Option<usize>,
    pub(super) on_select: Callback<usize>,
}

impl CrowdPictureProps {
    /// Returns the last round in which anyone heard.
    fn last_round(&self) -> usize {
        self.heard_by_round.len() - 1
    }
}

/// The picture. A click or the arrow keys select a person.
#[component]
pub(super) fn CrowdPicture(props: &CrowdPictureProps) -> Html {
    let spread = &props.spread;
    let last_round = props.last_round();
    let canvas = use_node_ref();
    let hovered = use_state_eq(|| None::<usize>);
    let rings = use_memo(Rc::clone(spread), |spread| {
        Rings::new(&spread.rounds, &spread.from, last_round)
    });
    use_painted_dots(&canvas, props, &rings);
    let sender_lines = use_sender_lines(props, &rings);

    let onpointermove = state_setter(&hovered).reform({
        let rings = Rc::clone(&rings);
        move |event: PointerEvent| node_at_pointer(&rings, last_round, &event)
    });
    let onpointerleave = state_setter(&hovered).reform(|_: PointerEvent| None);
    let onclick = select_on_click(props, &rings, *hovered);
    let onkeydown = select_on_key(props, &rings, &hovered);

    // The pointer may still be on a node of the room that was shown before.
    let highlighted = hovered
        .filter(|node| *node < rings.dots.len())
        .or(props.selected);
    let route = highlighted.map(|node| spread.way(node)).unwrap_or_default();
    let population = grouped(rings.dots.len() as u64);

    html! {
        <div
            class="crowd-picture"
            tabindex="0"
            role="group"
            aria-label={format!("{population} people as dots; Down goes to someone they told, Up to their teller, Left and \
                Right along the round")}
            {onkeydown}
        >
            { lines_layer(props, &rings, &sender_lines) }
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
            { route_layer(&rings, &route) }
            <div aria-hidden="true">
                { round_labels(&rings, props.round, last_round) }
                { name_labels(spread, &rings, highlighted) }
            </div>
        </div>
    }
}

/// Paints the dots onto the canvas whenever the room, the round or the theme changes.
#[hook]
fn use_painted_dots(canvas: &NodeRef, props: &CrowdPictureProps, rings: &Rc<Rings>) {
    let canvas = canvas.clone();
    let rings = Rc::clone(rings);
    let heard_by_round = props.heard_by_round.clone();
    use_effect_with(
        (Rc::clone(&props.spread), props.round, props.is_dark),
        move |(spread, current_round, is_dark)| {
            let colour_scale = colour_scale_for(spread, *current_round, &heard_by_round, *is_dark);
            let colour_of_round: Vec<_> = (0..=u8::MAX)
                .map(|round| colour_scale.colour(round))
                .collect();
            // Without a canvas, the page still has all numbers as text.
            let _ = put_pixels(
                &canvas,
                &rings.picture(|node| colour_of_round[usize::from(spread.rounds[node])]),
            );
        },
    );
}

/// Returns the SVG path of the lines from senders to the people they told, in the rounds in which few people had heard.
#[hook]
fn use_sender_lines(props: &CrowdPictureProps, rings: &Rings) -> Rc<AttrValue> {
    use_memo(
        (Rc::clone(&props.spread), props.round),
        |(spread, current_round)| {
            let sparse_round_count = props
                .heard_by_round
                .iter()
                .take(current_round + 1)
                .take_while(|count| **count <= SPARSE_ROUND_HEARD_MAX)
                .count();
            let nodes_with_lines =
                (0..rings.dots.len()).filter(|node| rings.dots[*node].ring < sparse_round_count);
            let sender_lines =
                nodes_with_lines.map(|node| line_between(rings, spread.from[node] as usize, node));
            AttrValue::from(sender_lines.collect::<String>())
        },
    )
}

/// Returns the person under the pointer. Nobody can be pointed at before the news has spread.
fn node_at_pointer(rings: &Rings, last_round: usize, event: &MouseEvent) -> Option<usize> {
    if last_round == 0 {
        return None;
    }

    let element: web_sys::Element = event.target_dyn_into()?;
    let scale = SIDE as f64 / f64::from(element.client_width().max(1));
    let x = f64::from(event.offset_x()) * scale;
    let y = f64::from(event.offset_y()) * scale;
    rings.at((x, y))
}

/// Returns a click handler that selects the person under the pointer.
fn select_on_click(
    props: &CrowdPictureProps,
    rings: &Rc<Rings>,
    hovered: Option<usize>,
) -> Callback<MouseEvent> {
    let on_select = props.on_select.clone();
    let last_round = props.last_round();
    let rings = Rc::clone(rings);
    Callback::from(move |event: MouseEvent| {
        // The person whose name is shown comes first, because a click has rounded coordinates.
        if let Some(node) = hovered.or_else(|| node_at_pointer(&rings, last_round, &event)) {
            on_select.emit(node);
        }
    })
}

/// Returns a handler that moves the selection with the arrow keys. Without a selection it starts from the origin.
fn select_on_key(
    props: &CrowdPictureProps,
    rings: &Rc<Rings>,
    hovered: &UseStateHandle<Option<usize>>,
) -> Callback<KeyboardEvent> {
    let on_select = props.on_select.clone();
    let selected = props.selected;
    let spread = Rc::clone(&props.spread);
    let rings = Rc::clone(rings);
    let hovered = hovered.clone();
    Callback::from(move |event: KeyboardEvent| {
        let current_node = selected.unwrap_or_else(|| origin_index(&spread));
        if let Some(target) = node_after_key(&spread, &rings, current_node, &event.key()) {
            consume_event(&event);
            hovered.set(None);
            on_select.emit(target);
        }
    })
}

/// Returns the person that a key leads to from `node`; `None` if the picture does not use that key.
fn node_after_key(spread: &CrowdSpread, rings: &Rings, node: usize, key: &str) -> Option<usize> {
    match key {
        "ArrowRight" => Some(rings.beside(node, true)),
        "ArrowLeft" => Some(rings.beside(node, false)),
        "ArrowDown" => Some(spread.told_by(node).first().copied().unwrap_or(node)),
        "ArrowUp" => Some(spread.from[node] as usize),
        "Enter" | " " => Some(node),
        _ => None,
    }
}

/// The layer below the dots: the circles of rounds, and the lines from the senders.
fn lines_layer(props: &CrowdPictureProps, rings: &Rings, sender_lines: &AttrValue) -> Html {
    let centre = SIDE as f64 / 2.0;
    // A round with few people gets a circle, because its dots alone do not look like a ring.
    let sparse_rounds = (1..=props.round.min(props.last_round()))
        .filter(|round| props.heard_by_round[*round] <= SPARSE_ROUND_HEARD_MAX);
    let ring_guides = sparse_rounds.map(
        |round| html! { <circle cx={px(centre)} cy={px(centre)} r={px(rings.radii[round])} /> },
    );

    html! {
        <svg class="crowd-lines" viewBox={view_box()} aria-hidden="true">
            { for ring_guides }
            <path d={sender_lines} />
        </svg>
    }
}

/// The layer above the dots: the route of the news, with a circle around each person on it.
fn route_layer(rings: &Rings, route: &[usize]) -> Html {
    let route_path: String = route
        .windows(2)
        .map(|hop| line_between(rings, hop[1], hop[0]))
        .collect();
    let route_markers = route.iter().map(|node| {
        let dot = rings.dots[*node];
        html! { <circle cx={px(dot.x)} cy={px(dot.y)} r={px(dot.radius.max(MARKER_RADIUS_MIN))} /> }
    });

    html! {
        <svg class="crowd-way" viewBox={view_box()} aria-hidden="true">
            <path class="halo" d={route_path.clone()} />
            <path d={route_path} />
            { for route_markers }
        </svg>
    }
}

/// Returns the `viewBox` of both layers, which gives them the coordinates of the canvas.
fn view_box() -> String {
    format!("0 0 {SIDE} {SIDE}")
}

/// Returns the SVG path of a line from one person's dot to another's.
fn line_between(rings: &Rings, from: usize, to: usize) -> String {
    let from = rings.dots[from];
    let to = rings.dots[to];
    segment((from.x, from.y), (to.x, to.y))
}

/// A text at a position in the picture.
fn label_at(class: &'static str, (x, y): (f64, f64), text: String) -> Html {
    let percent = |coordinate: f64| coordinate * 100.0 / SIDE as f64;
    let (left, top) = (percent(x), percent(y));
    // Near an edge, a label extends towards the middle.
    html! { <span {class} style={format!("left: {left:.1}%; top: {top:.1}%; --aside: -{left:.0}%")}>{ text }</span> }
}

/// The names of all people in a small room; in a large one those of the origin and of the `highlighted` person.
fn name_labels(spread: &CrowdSpread, rings: &Rings, highlighted: Option<usize>) -> Html {
    let mut nodes = if rings.dots.len() <= ALL_NAMES_POPULATION_MAX {
        (0..rings.dots.len()).collect()
    } else {
        vec![origin_index(spread)]
    };
    nodes.extend(highlighted.filter(|node| !nodes.contains(node)));
    let labels = nodes.into_iter().map(|node| {
        // The people have no names before the first run.
        let name = spread
            .person(node)
            .split(':')
            .next()
            .filter(|name| !name.is_empty());
        let dot = rings.dots[node];
        let below_dot = (dot.x, dot.y + dot.radius.max(MARKER_RADIUS_MIN));
        label_at("crowd-name", below_dot, name.unwrap_or("ada").to_owned())
    });
    labels.collect()
}

/// The numbers of the rounds so far, above their rings.
fn round_labels(rings: &Rings, current_round: usize, last_round: usize) -> Html {
    let centre = SIDE as f64 / 2.0;
    // Every round, or else the smallest multiple of five that leaves at most five labels.
    let step = if last_round <= ROUND_LABELS_MAX {
        1
    } else {
        last_round.div_ceil(5 * ROUND_LABELS_MAX) * 5
    };
    let rounds = (step..=current_round.min(last_round)).step_by(step);
    rounds
        .map(|round| {
            label_at(
                "crowd-round",
                (centre, centre - rings.radii[round]),
                format!("round {round}"),
            )
        })
        .collect()
}

/// Returns the node that had the news first.
fn origin_index(spread: &CrowdSpread) -> usize {
    let first = spread.rounds.iter().position(|round| *round == 0);
    first.unwrap_or_default()
}

/// Returns the colours of a room in a round.
pub(super) fn colour_scale_for<'a>(
    spread: &'a CrowdSpread,
    current_round: usize,
    heard_by_round: &'a [u32],
    is_dark: bool,
) -> Crowd<'a> {
    Crowd {
        rounds: &spread.rounds,
        dead: DEAD,
        heard: heard_by_round,
        now: current_round as u8,
        is_dark,
    }
}

/// Copies RGBA pixels onto the canvas.
fn put_pixels(canvas: &NodeRef, pixels: &[u8]) -> Option<()> {
    let context = canvas
        .cast::<HtmlCanvasElement>()?
        .get_context("2d")
        .ok()??;
    let context = context.dyn_into::<CanvasRenderingContext2d>().ok()?;
    let image = ImageData::new_with_u8_clamped_array(Clamped(pixels), SIDE as u32).ok()?;
    context.put_image_data(&image, 0.0, 0.0).ok()
}
