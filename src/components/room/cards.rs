//! The cards of all nodes, as large as the space allows.

use std::rc::Rc;

use yew::prelude::*;

use super::card::Card;
use crate::components::widgets::handlers::send_some;
use crate::components::widgets::size::use_size;
use crate::display::geometry::{Density, columns, density, px, tight_rows};
use crate::display::highlight::Highlights;
use crate::display::snapshot::Snapshot;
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
    /// Shows as many cards as possible without scrolling, as on a projector.
    pub is_presenting: bool,
}

/// The most cards that are drawn; larger rooms are for the picture and the inspector.
const CARDS_MAX: usize = 1_000;

/// The padding around the cards, in CSS pixels.
const ROOM_PX: f64 = 3.0;

/// The cards.
#[component]
pub fn Cards(props: &CardsProps) -> Html {
    let place = use_node_ref();
    let (width, height) = use_size(&place);
    let nodes = &props.snapshot.nodes;
    let fitting = density(nodes.len(), width, height, props.text);
    let density = props.density.unwrap_or(fitting);
    let columns = i32::try_from(columns(width / props.text, density)).unwrap_or(1);
    let row = (props.is_presenting && density == Density::Tile)
        .then(|| tight_rows(nodes.len(), width, height - 2.0 * ROOM_PX, props.text))
        .flatten();
    let class = classes!("cards", density.name(), row.is_some().then_some("tight"));
    let style = row.map(|row| format!("grid-auto-rows: {}px", px(row)));
    let onkeydown = send_some(&props.dispatch, move |event: KeyboardEvent| {
        let by = match event.key().as_str() {
            "ArrowRight" => 1,
            "ArrowLeft" => -1,
            "ArrowDown" => columns,
            "ArrowUp" => -columns,
            _ => return None,
        };
        event.prevent_default();
        Some(Action::Walk(by))
    });
    let is_one_selected = nodes.iter().any(|node| Some(node.id) == props.selected);
    let cards = nodes.iter().take(CARDS_MAX).enumerate().map(|(i, node)| {
        let is_selected = Some(node.id) == props.selected;
        html! {
            <Card
                key={node.id.0}
                dispatch={&props.dispatch}
                node={Rc::clone(node)}
                side={props.snapshot.sides.get(i).copied()}
                {density}
                {is_selected}
                is_lit={props.lit.has_node(node.id)}
                is_stop={is_selected || (!is_one_selected && i == 0)}
            />
        }
    });
    html! {
        <div class="cards-room" ref={place}>
            if width > 0.0 {
                if density == Density::Cell { { legend() } }
                <ul {class} {style} aria-label={format!("Nodes: {}", nodes.len())} {onkeydown}>
                    { for cards }
                </ul>
            }
            if nodes.len() > CARDS_MAX {
                <p class="more">{ format!("and {} more", nodes.len() - CARDS_MAX) }</p>
            }
        </div>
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
        html! { <span><span class="cell-fill" data-level={level}></span>{ knows }</span> }
    });
    html! {
        <p class="cells-legend" aria-hidden="true">{ "Each square is a node. Its colour shows how much it knows:" }{ for squares }{ "Point at one for its name." }</p>
    }
}
