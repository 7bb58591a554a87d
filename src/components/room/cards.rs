//! The cards of all nodes: full ones in small rooms; in large ones a few full cards above a tile for every node.

use std::ops::Range;
use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use super::card::{CardProps, NodeCard};
use super::context::RoomContext;
use super::node_actions::press_once;
use crate::base::english::grouped;
use crate::base::time::SimTime;
use crate::components::widgets::handlers::{send_some, store};
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::size::use_size;
use crate::display::geometry::pane::{Pane, Sizes};
use crate::display::geometry::{Density, FULL_CARDS_MAX, columns, full_columns};
use crate::display::highlight::Highlights;
use crate::display::people::colours;
use crate::display::snapshot::cards::{CardView, CardViews, PEERS, Person};
use crate::display::snapshot::{COLOURS_MAX, Snapshot};
use crate::message::NodeId;
use crate::page::action::{Action, RoomAction};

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
    /// The cards are narrower and leave out the ports, so that more of them fit on a projector.
    pub is_presenting: bool,
}

/// The most cards that are listed in a size that the user has chosen; the picture has all nodes.
const CARDS_MAX: usize = 300;

/// The lines of a table that does not fit, with the one that counts the other rows.
const EXCERPT_LINES: usize = 6;

/// The command that the free place gives.
const ADD: &str = "new 1";

/// What the cards of a room are made from.
struct Deck<'a> {
    props: &'a CardsProps,
    views: CardViews,
    room: RoomContext,
    colours: Vec<usize>,
    /// The indexes of the nodes whose cards are on the page.
    listed: Range<usize>,
    /// The index of the card at which the Tab key stops.
    stop: usize,
}

/// The cards.
#[component]
pub fn Cards(props: &CardsProps) -> Html {
    let place = use_node_ref();
    let (width, height) = use_size(&place);
    let nodes = &props.snapshot.nodes;
    let sizes = if props.is_presenting {
        Sizes::PROJECTOR
    } else {
        Sizes::DESK
    };
    let (width, pane_height) = (width / props.text, height / props.text);
    let is_mixed = props.density.is_none() && nodes.len() > FULL_CARDS_MAX;
    let pane = is_mixed.then(|| Pane::of(nodes.len(), width, pane_height, sizes));
    let top_row = use_state_eq(|| 0);
    let listed = match pane {
        Some(pane) => {
            let rows = pane.rows_around(nodes.len(), *top_row);
            rows.start * pane.tile_columns..nodes.len().min(rows.end * pane.tile_columns)
        }
        None => 0..nodes.len().min(CARDS_MAX),
    };
    let selected = listed
        .clone()
        .find(|at| Some(nodes[*at].id) == props.selected);
    let deck = Deck {
        props,
        views: use_context::<CardViews>().unwrap_or_default(),
        room: use_context::<RoomContext>().unwrap_or_default(),
        colours: colours(nodes.iter().map(|node| node.port)),
        stop: selected.unwrap_or(listed.start),
        listed,
    };
    let row_height = sizes.tile_height * props.text;
    let onscroll = pane.map(|_| {
        store(&top_row).reform(move |event: Event| {
            (f64::from(event.target_unchecked_into::<Element>().scroll_top()) / row_height) as usize
        })
    });
    let dispatch = props.dispatch.clone();
    use_effect_with(
        pane.map(|pane| pane.open).filter(|_| width > 0.0),
        move |open| {
            if let Some(open) = *open {
                dispatch.emit(Action::Room(RoomAction::FitCards(open)));
            }
        },
    );
    use_newcomer_in_view(&place, &props.snapshot);
    let density = props.density.unwrap_or(if is_mixed {
        Density::Tile
    } else {
        Density::Full
    });
    let columns = match density {
        Density::Full => full_columns(nodes.len(), width / sizes.card_scale),
        Density::Tile => sizes.tile_columns(width),
        Density::Compact | Density::Cell => columns(width / sizes.card_scale, density),
    };
    let followed = deck.room.followed.as_ref();
    let rumor = followed.map_or(String::new(), |it| {
        format!("--rumor: var(--person-{}); ", it.colour)
    });
    let style = format!(
        "{rumor}--pane-height: {height:.0}px; --rows: {}; --tile-rows: {}",
        deck.table_lines(),
        pane.map_or(0, |pane| pane.tile_rows)
    );
    html! {
        <div class={classes!("cards-room", is_mixed.then_some("mixed"), deck.parts())} {style} ref={place}>
            if width > 0.0 {
                if density == Density::Cell { { legend() } }
                if let Some(pane) = pane { { deck.open_cards(pane) } }
                { deck.list(density, columns, onscroll) }
            }
        </div>
    }
}

impl Deck<'_> {
    /// Returns the number of lines that each table has room for.
    fn table_lines(&self) -> usize {
        match self.props.snapshot.nodes.len() {
            count @ 0..=COLOURS_MAX => count,
            _ => EXCERPT_LINES,
        }
    }

    /// Returns the CSS classes for the parts that not all protocols have.
    fn parts(&self) -> Classes {
        let nodes = self.props.snapshot.nodes.iter().map(|node| node.id);
        let first = self
            .room
            .open
            .iter()
            .copied()
            .chain(nodes)
            .next()
            .and_then(|id| self.views.get(id));
        classes!(
            first
                .filter(|view| view.peers[0].label != PEERS)
                .map(|_| "grouped"),
            first
                .filter(|view| !view.facts.is_empty())
                .map(|_| "with-facts"),
        )
    }

    /// A card for every node. Arrow keys go from one to the next. A list that reports its scrolling keeps the space of those left out.
    fn list(&self, density: Density, columns: usize, onscroll: Option<Callback<Event>>) -> Html {
        let count = self.props.snapshot.nodes.len();
        let (above, below, is_scrolled) = (
            self.listed.start,
            count - self.listed.end,
            onscroll.is_some(),
        );
        let space = |cards: usize| {
            html! {
                <li class="unlisted" aria-hidden="true" style={format!("grid-row: span {}", cards.div_ceil(columns))} />
            }
        };
        let step = i32::try_from(columns).unwrap_or(1);
        let onkeydown = send_some(&self.props.dispatch, move |event: KeyboardEvent| {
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
        let has_free_cell = density == Density::Full && !count.is_multiple_of(columns);
        html! {
            <ul
                class={classes!("cards", density.name())}
                style={format!("--columns: {columns}")}
                aria-label={format!("Nodes: {count}")}
                {onkeydown}
                {onscroll}
            >
                if above > 0 { { space(above) } }
                <>{ for self.listed.clone().map(|at| self.card(at, density, false)) }</>
                if has_free_cell { { free_place(&self.props.dispatch) } }
                if below > 0 && is_scrolled {
                    { space(below) }
                } else if below > 0 {
                    <li class="unlisted">{ format!("and {} more: pick one in the picture", grouped(below as u64)) }</li>
                }
            </ul>
        }
    }

    /// The full cards of a large room.
    #[inline(never)]
    fn open_cards(&self, pane: Pane) -> Html {
        let nodes = &self.props.snapshot.nodes;
        let open = self.room.open.iter().take(pane.open);
        let open = open.filter_map(|id| nodes.iter().position(|node| node.id == *id));
        html! {
            <ul class="open-cards full" style={format!("--columns: {}", pane.card_columns)} aria-label="Open cards">
                { for open.map(|at| self.card(at, Density::Full, true)) }
            </ul>
        }
    }

    /// The card of the node at an index. It `is_extra` if the node also has a tile.
    fn card(&self, at: usize, density: Density, is_extra: bool) -> Html {
        let props = self.props;
        let node = &props.snapshot.nodes[at];
        let card = CardProps {
            dispatch: props.dispatch.clone(),
            node: Rc::clone(node),
            side: props.snapshot.sides.get(at).copied(),
            density,
            is_selected: Some(node.id) == props.selected,
            is_lit: props.lit.has_node(node.id),
            is_stop: is_extra || at == self.stop,
        };
        let view = (density == Density::Full).then(|| {
            let plain = || {
                Rc::new(CardView::of(
                    node,
                    &Person::all(&props.snapshot),
                    SimTime::ZERO,
                ))
            };
            self.views.get(node.id).map_or_else(plain, Rc::clone)
        });
        let audience = self.room.followed.as_ref().map(|it| &it.audience);
        html! {
            <NodeCard
                key={node.id.0}
                {card}
                {view}
                colour={self.colours[at]}
                table_lines={self.table_lines()}
                followed={audience.map(|audience| audience.news.origin)}
                shade={self.room.shade(at)}
                is_open={!is_extra && self.room.open.contains(&node.id)}
                {is_extra}
            />
        }
    }
}

/// Scrolls to the first node that a command has added, and back to the top in another room.
#[hook]
fn use_newcomer_in_view(place: &NodeRef, snapshot: &Rc<Snapshot>) {
    let before = use_mut_ref(|| Rc::clone(snapshot)).replace(Rc::clone(snapshot));
    let is_same_room = |at: usize| {
        snapshot
            .nodes
            .get(at)
            .is_some_and(|node| node.name == before.nodes[at].name)
    };
    let is_added = snapshot.commands_given > before.commands_given
        && snapshot.now >= before.now
        && before.nodes.len().checked_sub(1).is_some_and(is_same_room);
    let newcomer = snapshot
        .nodes
        .get(before.nodes.len())
        .filter(|_| is_added)
        .map(|node| node.id);
    let pane = place.clone();
    use_effect_with(snapshot.now == SimTime::ZERO, move |is_at_start| {
        if let Some(pane) = pane.cast::<Element>().filter(|_| *is_at_start) {
            list_in(&pane).set_scroll_top(0);
        }
    });
    let place = place.clone();
    use_effect_with(newcomer, move |newcomer| {
        if let Some((pane, id)) = place.cast::<Element>().zip(*newcomer) {
            // Its card is rendered after this component.
            gloo_timers::callback::Timeout::new(0, move || {
                scroll_to(&pane, id);
            })
            .forget();
        }
    });
}

/// Returns the element that scrolls the list of cards.
fn list_in(pane: &Element) -> Element {
    let tiles = pane.query_selector(".mixed > .cards").ok().flatten();
    tiles.unwrap_or_else(|| pane.clone())
}

/// Scrolls the list of cards, and nothing around it, until a newcomer's card is whole.
fn scroll_to(pane: &Element, id: NodeId) -> Option<()> {
    let list = list_in(pane);
    let Some(name) = pane.query_selector(&format!("#card-{}", id.0)).ok()? else {
        // Its tile comes when the list is scrolled to its end.
        list.set_scroll_top(list.scroll_height());
        return None;
    };
    let card = name.closest(".card").ok()??;
    let below = card.get_bounding_client_rect().bottom() - list.get_bounding_client_rect().bottom();
    if below > 0.0 {
        list.set_scroll_top(list.scroll_top() + below.ceil() as i32 + 3);
    }
    Some(())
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
