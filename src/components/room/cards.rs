//! The cards of all nodes: full ones in small rooms; in large ones a few full cards above a tile for every node.

use std::ops::Range;
use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use super::card::{CardProps, RoomCard};
use super::node_form::NodeForm;
use crate::base::english::grouped;
use crate::base::names::PEOPLE;
use crate::base::time::SimTime;
use crate::components::widgets::handlers::{send_if_some, state_setter};
use crate::components::widgets::keys::key_of;
use crate::components::widgets::popover::is_within;
use crate::components::widgets::size::use_size;
use crate::display::geometry::pane::{CardLines, CardNeeds, Pane, Sizes};
use crate::display::geometry::table::TableNeeds;
use crate::display::geometry::{Density, FULL_CARDS_MAX, GAP, columns};
use crate::display::highlight::Highlights;
use crate::display::people::colours;
use crate::display::snapshot::Snapshot;
use crate::display::snapshot::cards::{CardView, CardViews, Person};
use crate::message::NodeId;
use crate::page::action::{Action, RoomAction};
use crate::page::joining::Joining;
use crate::page::room_context::RoomContext;
use scrolling::{OutOfSight, use_cards_in_sight, use_scroll_to_named, use_scroll_to_top_at_start};

mod scrolling;

/// Properties of [`Cards`].
#[derive(PartialEq, Properties)]
pub struct CardsProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The run at the current instant.
    pub snapshot: Rc<Snapshot>,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The size of the cards; `None` chooses one that fits.
    pub density: Option<Density>,
    /// The factor by which the text is scaled; 1 is the default size.
    pub text: f64,
    /// The highlighted nodes and messages.
    pub lit: Rc<Highlights>,
    /// The cards are narrower and lower, so that more of them fit on a projector.
    pub is_presenting: bool,
}

/// The most cards that are listed in a size that the user has chosen; the picture has all nodes.
const CARDS_MAX: usize = 300;

/// The padding of the pane on two sides of its cards, together, in CSS pixels.
const PANE_PADDING_PX: f64 = 6.0;

/// The smallest cell that has room for the form for a new node, in CSS pixels at the default text size.
const FORM_PX: (f64, f64) = (200.0, 220.0);

/// The data from which the cards of a room are built.
struct CardBuilder<'a> {
    props: &'a CardsProps,
    card_contents: CardViews,
    context: RoomContext,
    /// The colour of each node.
    colour_indexes: Vec<usize>,
    /// The indexes of the nodes whose cards are on the page.
    rendered_range: Range<usize>,
    /// The index of the card at which the Tab key stops.
    tab_stop_index: usize,
    /// What each full card has room for.
    lines: CardLines,
    /// A free cell among full cards is large enough for the form.
    does_form_fit: bool,
}

/// Where a card stands.
#[derive(Clone, Copy, PartialEq)]
enum Placement {
    /// In the list of all nodes.
    List,
    /// Among the full cards of a large room, whose nodes are also in the list.
    AboveTiles,
}

/// The cards.
#[component]
pub fn Cards(props: &CardsProps) -> Html {
    let container = use_node_ref();
    let (width, height) = use_size(&container);
    let nodes = &props.snapshot.nodes;
    let sizes = if props.is_presenting {
        Sizes::PROJECTOR
    } else {
        Sizes::DESK
    };
    let (unscaled_width, unscaled_height) =
        ((width - PANE_PADDING_PX) / props.text, height / props.text);
    let context = use_context::<RoomContext>().unwrap_or_default();
    let has_tiles =
        props.density.is_none() && (nodes.len() > FULL_CARDS_MAX || context.shows_rules);
    let card_contents = use_context::<CardViews>().unwrap_or_default();
    let needs = needs_of(&props.snapshot, &card_contents);
    let tile_layout =
        has_tiles.then(|| Pane::of(nodes.len(), unscaled_width, unscaled_height, sizes, needs));
    let top_row = use_state_eq(|| 0);
    let rendered_range = match tile_layout {
        Some(tile_layout) => {
            let rows = tile_layout.rows_around(nodes.len(), *top_row);
            rows.start * tile_layout.tile_columns
                ..nodes.len().min(rows.end * tile_layout.tile_columns)
        }
        None => 0..nodes.len().min(CARDS_MAX),
    };
    let selected_index = rendered_range
        .clone()
        .find(|index| Some(nodes[*index].id) == props.selected);
    let density = props.density.unwrap_or(if has_tiles {
        Density::Tile
    } else {
        Density::Full
    });
    // Gaps and paddings do not grow with the text.
    let (inner_height, gap) = ((height - PANE_PADDING_PX) / props.text, GAP / props.text);
    let grid = sizes.grid(
        rendered_range.len(),
        (unscaled_width, inner_height),
        gap,
        needs,
    );
    let columns = match density {
        Density::Full => grid.columns,
        Density::Tile => sizes.tile_columns(unscaled_width, needs),
        Density::Compact | Density::Cell => columns(unscaled_width / sizes.card_scale, density),
    };

    // A puzzle needs its tiles in sight more than whole tables.
    let least_height = if context.allowed_actions.is_some() {
        0.0
    } else {
        sizes.least_height(needs)
    };
    let (card_columns, card_height) = tile_layout.map_or((columns, grid.height), |tile_layout| {
        let height = tile_layout
            .card_height(inner_height, sizes)
            .max(least_height);
        (tile_layout.card_columns, height)
    });
    let card_width = (unscaled_width + gap) / card_columns as f64 - gap;
    let zoom = if density == Density::Full {
        grid.zoom
    } else {
        1.0
    };
    let builder = CardBuilder {
        props,
        card_contents,
        context,
        colour_indexes: colours(nodes.iter().map(|node| node.port)),
        tab_stop_index: selected_index.unwrap_or(rendered_range.start),
        rendered_range,
        lines: sizes.lines(card_width / zoom, card_height / zoom, needs),
        does_form_fit: card_width >= FORM_PX.0 && card_height >= FORM_PX.1,
    };
    let tile_row_height = sizes.tile_height * props.text;
    let onscroll = tile_layout.map(|_| {
        state_setter(&top_row).reform(move |event: Event| {
            (f64::from(event.target_unchecked_into::<Element>().scroll_top()) / tile_row_height)
                as usize
        })
    });
    // The app chooses which nodes get full cards, so it has to know how many fit.
    let dispatch = props.dispatch.clone();
    use_effect_with(
        tile_layout
            .map(|tile_layout| tile_layout.full_card_count)
            .filter(|_| unscaled_width > 0.0),
        move |full_card_count| {
            if let Some(full_card_count) = *full_card_count {
                dispatch.emit(Action::Room(RoomAction::FitCards(full_card_count)));
            }
        },
    );
    use_scroll_to_top_at_start(&container, props.snapshot.now);
    use_scroll_to_named(&container, builder.context.named_card, &props.snapshot);
    let full_count = if density == Density::Full {
        builder.rendered_range.len()
    } else {
        0
    };
    let in_sight = use_cards_in_sight(&container, &props.dispatch, full_count, columns, height);
    let followed_colour_style = builder
        .context
        .news_colour()
        .map_or(String::new(), |colour| {
            format!("--rumor: var(--person-{colour}); ")
        });
    let style = format!(
        "{followed_colour_style}--zoom: {zoom}; --card-height: {:.2}px; --least-card-height: {:.2}px; --rows: {}; --tile-rows: {}",
        grid.height * props.text - 0.01,
        least_height * props.text,
        builder.lines.table,
        tile_layout.map_or(0, |tile_layout| tile_layout.tile_rows)
    );
    html! {
        <div class={classes!("cards-room", has_tiles.then_some("mixed"))} {style} ref={&container}>
            if unscaled_width > 0.0 {
                if density == Density::Cell { { cells_legend() } }
                if let Some(tile_layout) = tile_layout { { builder.full_cards(tile_layout) } }
                { builder.list(density, columns, onscroll) }
                if full_count > 0 && grid.scrolls {
                    <OutOfSight {container} above={in_sight.start} below={full_count.saturating_sub(in_sight.end)} />
                }
            }
        </div>
    }
}

/// Returns what the full cards of a room need space for.
fn needs_of(snapshot: &Snapshot, cards: &CardViews) -> CardNeeds {
    let node_count = snapshot.nodes.len();
    let longest = |length: fn(&CardView) -> usize| {
        cards
            .contents()
            .map(|content| length(content))
            .max()
            .unwrap_or(0)
    };
    let has_tables = cards.contents().all(|content| content.has_books);

    let rows = if has_tables {
        node_count.max(longest(|content| content.table.len()))
    } else {
        0
    };

    // So many have every built-in name.
    let nodes = snapshot.nodes.iter().take(PEOPLE.len());
    let nodes = nodes.map(|node| (&*node.name, node.port, &*node.favourite));
    let table = TableNeeds::of(nodes, cards.contents().any(|content| content.keeps_watch));
    CardNeeds::of(node_count, rows, longest(CardView::extra_lines), table)
}

impl CardBuilder<'_> {
    /// A card for every listed node; arrow keys go from one to the next. With `onscroll` the list is virtualised: spacers take the place
    /// of the cards that are out of view.
    fn list(&self, density: Density, columns: usize, onscroll: Option<Callback<Event>>) -> Html {
        let count = self.props.snapshot.nodes.len();
        let (skipped_above, skipped_below) =
            (self.rendered_range.start, count - self.rendered_range.end);
        let is_virtualised = onscroll.is_some();
        let spacer = |card_count: usize| {
            html! {
                <li
                    class="unlisted"
                    aria-hidden="true"
                    style={format!("grid-row: span {}", card_count.div_ceil(columns))}
                />
            }
        };
        let row_step = i32::try_from(columns).unwrap_or(1);
        let onkeydown = send_if_some(&self.props.dispatch, move |event: KeyboardEvent| {
            let offset = match event.key().as_str() {
                _ if is_within(&event, "form") => return None,
                "ArrowRight" => 1,
                "ArrowLeft" => -1,
                "ArrowDown" => row_step,
                "ArrowUp" => -row_step,
                _ => return None,
            };
            event.prevent_default();
            Some(Action::Walk(offset))
        });
        let has_form = density == Density::Full
            && (count == 1 || !count.is_multiple_of(columns))
            && self.does_form_fit
            && self.context.is_interactive;
        html! {
            <ul
                class={classes!("cards", density.name())}
                style={format!("--columns: {columns}")}
                aria-label={format!("Nodes: {count}")}
                {onkeydown}
                {onscroll}
            >
                if skipped_above > 0 { { spacer(skipped_above) } }
                <>{ for self.rendered_range.clone().map(|index| self.card(index, density, Placement::List)) }</>
                if has_form { <li class="free-place"><NodeForm dispatch={&self.props.dispatch} /></li> }
                if skipped_below > 0 && is_virtualised {
                    { spacer(skipped_below) }
                } else if skipped_below > 0 {
                    <li class="unlisted">
                        { format!("and {} more: pick one in the picture", grouped(skipped_below as u64)) }
                    </li>
                }
            </ul>
        }
    }

    /// The full cards of a large room.
    fn full_cards(&self, tile_layout: Pane) -> Html {
        let nodes = &self.props.snapshot.nodes;
        let ids = self
            .context
            .full_card_nodes
            .iter()
            .take(tile_layout.full_card_count);
        let indexes = ids.filter_map(|id| nodes.iter().position(|node| node.id == *id));
        html! {
            <ul
                class="open-cards full"
                style={format!("--columns: {}", tile_layout.card_columns)}
                aria-label="Open cards"
            >
                { for indexes.map(|index| self.card(index, Density::Full, Placement::AboveTiles)) }
            </ul>
        }
    }

    /// The card of the node at an index.
    fn card(&self, index: usize, density: Density, placement: Placement) -> Html {
        let has_tile = placement == Placement::AboveTiles;
        let props = self.props;
        let node = &props.snapshot.nodes[index];
        let full_card = self
            .card_contents
            .card(node.id)
            .filter(|_| density == Density::Full);
        // A card that was not updated keeps its properties, and is not rendered again.
        let node = full_card.map_or(node, |card| &card.node);
        let card_props = CardProps {
            dispatch: props.dispatch.clone(),
            node: Rc::clone(node),
            side: props.snapshot.sides.get(index).copied(),
            density,
            is_selected: Some(node.id) == props.selected,
            is_lit: props.lit.has_node(node.id),
            is_stop: has_tile || index == self.tab_stop_index,
        };
        let content = (density == Density::Full).then(|| {
            let fallback_content = || {
                Rc::new(CardView::of(
                    node,
                    &Person::all(&props.snapshot),
                    SimTime::ZERO,
                ))
            };
            full_card.map_or_else(fallback_content, |card| Rc::clone(&card.content))
        });
        let is_in_puzzle = self.context.allowed_actions.is_some();
        let join_command = if density == Density::Full && node.peer_count() == 0 && !is_in_puzzle {
            Joining::of(&props.snapshot).and_then(|joining| joining.command(node))
        } else {
            None
        };
        html! {
            <RoomCard
                key={key_of(node.id)}
                {card_props}
                {content}
                colour_index={self.colour_indexes[index]}
                lines={if density == Density::Full { self.lines } else { CardLines::ALL }}
                is_playing={full_card.is_some() && self.card_contents.is_playing}
                shared_rows={(density == Density::Full).then(|| Rc::clone(&self.context.shared_rows))}
                open_message={self.context.open_message.filter(|_| density == Density::Full)}
                shade={self.context.shade(index)}
                has_full_card={!has_tile && self.context.full_card_nodes.contains(&node.id)}
                {has_tile}
                {join_command}
                {is_in_puzzle}
            />
        }
    }
}

/// Explains the coloured squares that stand for nodes in large rooms.
fn cells_legend() -> Html {
    let squares = [
        ("0", "almost nothing"),
        ("10", "half"),
        ("20", "everything"),
    ];
    let squares = squares.map(|(level, meaning)| {
        html! { <span><span class="cell-fill" data-level={level} />{ meaning }</span> }
    });
    html! {
        <p class="cells-legend" aria-hidden="true">
            { "Each square is a node. Its colour shows how much it knows:" }
            { for squares }
            { "Point at one for its name." }
        </p>
    }
}
