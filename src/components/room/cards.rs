//! The cards of all nodes: full ones in small rooms, and in large ones tiles that open in place.

use std::rc::Rc;

use yew::prelude::*;

use super::card::{CardProps, NodeCard};
use super::node_actions::press_once;
use crate::base::time::SimTime;
use crate::components::widgets::handlers::send_some;
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::size::use_size;
use crate::display::geometry::{Density, GAP, columns, density, full_columns, px, tight_rows};
use crate::display::highlight::Highlights;
use crate::display::people::colours;
use crate::display::snapshot::cards::{CardView, CardViews, PEERS, Person};
use crate::display::snapshot::{COLOURS_MAX, Snapshot};
use crate::message::NodeId;
use crate::page::action::Action;

/// Properties of [`Cards`].
#[derive(PartialEq, Properties)]
pub struct CardsProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The run.
    pub snapshot: Rc<Snapshot>,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The size of the cards; `None` chooses one that fits.
    pub density: Option<Density>,
    /// The text size; 1 is the default.
    pub text: f64,
    /// The highlighted nodes and messages.
    pub lit: Rc<Highlights>,
    /// Shows as many tiles as possible without scrolling, as on a projector.
    pub is_presenting: bool,
}

/// The most cards that are drawn; larger rooms are for the picture and the inspector.
const CARDS_MAX: usize = 1_000;

/// The padding around the cards, in CSS pixels.
const ROOM_PX: f64 = 3.0;

/// The number of rows that a long table shows. The half row tells that it scrolls.
const LONG_TABLE: f64 = 7.5;

/// The height that an opened card wants, in CSS pixels at the default text size.
const OPENED_HEIGHT: f64 = 320.0;

/// The command that the free place gives.
const ADD: &str = "new 1";

/// The cards.
#[component]
pub fn Cards(props: &CardsProps) -> Html {
    let place = use_node_ref();
    let (width, height) = use_size(&place);
    let views = use_context::<CardViews>().unwrap_or_default();
    // A card is open only while it is selected, so that the arrow keys go through an even grid.
    let clicked = use_state_eq(|| None);
    let opened = clicked.filter(|id| Some(*id) == props.selected);
    let set_clicked = clicked.setter();
    let on_toggle = use_callback(opened, move |id: NodeId, opened| {
        set_clicked.set((*opened != Some(id)).then_some(id));
    });
    let nodes = &props.snapshot.nodes;
    let fitting = density(nodes.len(), width, height, props.text);
    let density = props.density.unwrap_or(fitting);
    let is_small = density <= Density::Tile;
    let columns = match density {
        Density::Full => full_columns(nodes.len(), width / props.text),
        _ => columns(width / props.text, density),
    };
    let row = (props.is_presenting && density == Density::Tile)
        .then(|| tight_rows(nodes.len(), width, height - 2.0 * ROOM_PX, props.text))
        .flatten();
    let first = nodes.first().and_then(|node| views.get(node.id));
    let class = classes!(
        "cards",
        density.name(),
        row.is_some().then_some("tight"),
        first
            .filter(|view| view.peers[0].label != PEERS)
            .map(|_| "grouped"),
        first
            .filter(|view| !view.facts.is_empty())
            .map(|_| "with-facts"),
    );
    let rows = match nodes.len() {
        count @ 0..=COLOURS_MAX => count as f64,
        _ => LONG_TABLE,
    };
    let mut style = format!("--columns: {columns}; --rows: {}", px(rows));
    if let Some(row) = row {
        style += &format!("; grid-auto-rows: {}px", px(row));
    }
    let step = i32::try_from(columns).unwrap_or(1);
    let onkeydown = send_some(&props.dispatch, move |event: KeyboardEvent| {
        let by = match event.key().as_str() {
            "ArrowRight" => 1,
            "ArrowLeft" => -1,
            "ArrowDown" => step,
            "ArrowUp" => -step,
            _ => return None,
        };
        event.prevent_default();
        Some(Action::Walk(by))
    });
    let is_one_selected = nodes.iter().any(|node| Some(node.id) == props.selected);
    let colours = colours(nodes.iter().map(|node| node.port));
    let room = std::cell::LazyCell::new(|| Person::all(&props.snapshot));
    let cards = nodes.iter().take(CARDS_MAX).enumerate().map(|(i, node)| {
        let is_selected = Some(node.id) == props.selected;
        let is_opened = is_small && Some(node.id) == opened;
        let card = CardProps {
            dispatch: props.dispatch.clone(),
            node: Rc::clone(node),
            side: props.snapshot.sides.get(i).copied(),
            density: if is_opened { Density::Full } else { density },
            is_selected,
            is_lit: props.lit.has_node(node.id),
            is_stop: is_selected || (!is_one_selected && i == 0),
        };
        let view = (card.density == Density::Full).then(|| {
            let plain = || Rc::new(CardView::of(node, &room, SimTime::ZERO));
            views.get(node.id).map_or_else(plain, Rc::clone)
        });
        let row = row.map_or(density.size().1, |row| row / props.text);
        let area = is_opened.then(|| opened_area(i, columns, (density.size().0, row)));
        html! {
            <NodeCard
                key={node.id.0}
                {card}
                {view}
                colour={colours[i]}
                on_toggle={is_small.then(|| on_toggle.clone())}
                {area}
            />
        }
    });
    let has_free_cell = density == Density::Full && !nodes.len().is_multiple_of(columns);
    html! {
        <div class="cards-room" ref={place}>
            if width > 0.0 {
                if density == Density::Cell { { legend() } }
                <ul {class} {style} aria-label={format!("Nodes: {}", nodes.len())} {onkeydown}>
                    <>{ for cards }</>
                    if has_free_cell { { free_place(&props.dispatch) } }
                </ul>
            }
            if nodes.len() > CARDS_MAX {
                <p class="more">{ format!("and {} more", nodes.len() - CARDS_MAX) }</p>
            }
        </div>
    }
}

/// Returns the CSS grid area of the card that opens at an index, among cells of a size: from its own cell on, as far as the row allows.
fn opened_area(at: usize, columns: usize, (width, height): (f64, f64)) -> AttrValue {
    let cells = |wanted: f64, cell: f64| ((wanted + GAP) / (cell + GAP)).ceil() as usize;
    let wide = cells(Density::Full.size().0, width).min(columns);
    let (row, column) = (at / columns + 1, (at % columns).min(columns - wide) + 1);
    let high = cells(OPENED_HEIGHT, height);
    format!("{row} / {column} / span {high} / span {wide}").into()
}

/// The button in the free cell after the last card.
fn free_place(dispatch: &Callback<Action>) -> Html {
    html! {
        <li class="free-place">
            <button type="button" onclick={press_once(dispatch, Action::Command(ADD.to_owned()))}>
                { icon(lucide::PLUS) }
                <strong>{ "Add a node" }</strong>
                <code>{ format!("watercooler {ADD}") }</code>
            </button>
        </li>
    }
}

/// Explains the coloured squares that stand for nodes in large rooms.
fn legend() -> Html {
    let squares = [
        ("0", "almost nothing"),
        ("10", "half"),
        ("20", "everything"),
    ];
    let squares = squares.map(|(level, knows)| {
        html! { <span><span class="cell-fill" data-level={level} />{ knows }</span> }
    });
    html! {
        <p class="cells-legend" aria-hidden="true">
            { "Each square is a node. Its colour shows how much it knows:" }
            { for squares }
            { "Point at one for its name." }
        </p>
    }
}
