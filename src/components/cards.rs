//! The cards of all nodes: full ones in small rooms; in large ones a few full cards above a tile for every node.

use std::ops::Range;
use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use super::cards::card::{RoomCard, is_small};
use crate::analysis::highlight::Highlights;
use crate::analysis::joining::add_node_command;
use crate::analysis::snapshot::Snapshot;
use crate::base::english::grouped;
use crate::base::names::PEOPLE;
use crate::components::widgets::controls::send_on_click;
use crate::components::widgets::handlers::{send_if_some, state_setter};
use crate::components::widgets::keys::key_of;
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::popover::is_within;
use crate::components::widgets::size::{use_size, use_style_flag};
use crate::draw::geometry::cards::columns;
use crate::draw::geometry::{Density, FULL_CARDS_MAX};
use crate::draw::people::colours;
use crate::message::NodeId;
use crate::page::action::{Action, SelectAction};
use crate::page::cards::action::CardsAction;
use crate::page::cards::contents::{CARDS_MAX, CardView, CardViews};
use crate::page::cards::geometry::card::{CardLines, CardNeeds};
use crate::page::cards::geometry::pane::{Grid, Pane, Priority, Screen, Tiles};
use crate::page::cards::geometry::table::TableNeeds;
use crate::page::cards::{CardsView, NamedCard};
use crate::page::room::view::RoomView;
use scrolling::{
    OutOfSight, use_cards_in_sight, use_keep_pressed_card, use_scroll_to_named,
    use_scroll_to_top_at_start,
};

pub(crate) mod card;
mod scrolling;

#[derive(PartialEq, Properties)]
pub(crate) struct CardsProps {
    pub dispatch: Callback<Action>,
    pub view: CardsView,
    /// The run at the current instant.
    pub snapshot: Rc<Snapshot>,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The factor by which the text is scaled; 1 is the default size.
    pub text: f64,
    /// The highlighted nodes and messages.
    pub lit: Rc<Highlights>,
    /// The cards are narrower and lower, so that more of them fit on a projector.
    pub is_presenting: bool,
    pub room: Rc<RoomView>,
}

/// The padding of the pane on two sides of its cards, together, in CSS pixels.
const PANE_PADDING_PX: f64 = 6.0;

/// The data from which the cards of a room are built.
struct CardBuilder<'a> {
    props: &'a CardsProps,

    /// The colour of each node.
    colour_indexes: Vec<usize>,
    /// The indexes of the nodes whose cards are on the page.
    rendered_range: Range<usize>,
    /// The index of the card at which the Tab key stops.
    tab_stop_index: usize,
    /// What each full card has room for.
    lines: CardLines,
    /// The cells in the rows of full cards.
    cell_count: usize,
}

/// Where a card stands.
#[derive(Clone, Copy, PartialEq)]
enum Placement {
    /// In the list of all nodes.
    List,
    /// Among the full cards of a large room, whose nodes are also in the list.
    AboveTiles,
}

/// The cards of all nodes, arranged for the size of their pane.
#[component]
pub(crate) fn Cards(props: &CardsProps) -> Html {
    let container = use_node_ref();
    let (width, height) = use_size(&container);
    let room = &props.room;
    let nodes = &props.snapshot.nodes;

    let screen = match use_style_flag(&container, (width, height), "--is-phone") {
        true => Screen::Phone,
        false if props.is_presenting => Screen::Projector,
        false => Screen::Desk,
    };
    let pane = Pane {
        screen,
        size: (width - PANE_PADDING_PX, height - PANE_PADDING_PX),
        text: props.text,
    };
    let needs = needs_of(props);
    let has_tiles =
        props.view.density.is_none() && (nodes.len() > FULL_CARDS_MAX || room.is_puzzle());
    let density = props.view.density.unwrap_or(if has_tiles {
        Density::Tile
    } else {
        Density::Full
    });
    let (grid, tiles) = arrange(pane, needs, has_tiles, room);
    let columns = match density {
        Density::Full => grid.columns,
        Density::Tile => tiles.columns,
        Density::Compact | Density::Cell => columns(pane.size.0 / props.text, density),
    };

    let top_row = use_state_eq(|| 0);
    let onscroll = has_tiles.then(|| {
        state_setter(&top_row).reform(move |event: Event| {
            let scrolled = event.target_unchecked_into::<Element>().scroll_top();
            (f64::from(scrolled) / tiles.row_height) as usize
        })
    });
    let rendered_range = if has_tiles {
        tiles.around(nodes.len(), *top_row)
    } else {
        0..nodes.len().min(CARDS_MAX)
    };
    let selected_index = rendered_range
        .clone()
        .find(|index| Some(nodes[*index].id) == props.selected);
    let listed_full_card_count = if density == Density::Full {
        rendered_range.len()
    } else {
        0
    };

    let is_measured = pane.size.0 > 0.0;
    let fitting_count = (has_tiles && is_measured).then_some(tiles.full_card_count);
    use_report_of_fit(&props.dispatch, fitting_count);
    use_scroll_to_top_at_start(&container, props.snapshot.now);
    let selected_card = props.selected.map(|node| NamedCard { node, command: 0 });
    use_scroll_to_named(
        &container,
        props.view.named_card.or(selected_card),
        &props.snapshot,
    );
    let onclick = use_keep_pressed_card(&container, props.view.has_unfolded_tables);
    let in_sight = use_cards_in_sight(
        &container,
        &props.dispatch,
        listed_full_card_count,
        &grid,
        height,
    );

    let style = style_of(&grid, tiles, props.text, room.news_colour());
    let is_following = room.followed_news.is_some();
    let builder = CardBuilder {
        props,
        colour_indexes: colours(nodes.iter().map(|node| node.port)),
        tab_stop_index: selected_index.unwrap_or(rendered_range.start),
        rendered_range,
        lines: grid.lines,
        cell_count: grid.cell_count(nodes.len(), pane.size.1),
    };
    html! {
        <div
            class={classes!("cards-room", has_tiles.then_some("mixed"), is_following.then_some("follows-book"))}
            {style}
            {onclick}
            ref={&container}
        >
            if is_measured {
                if density == Density::Cell { { cells_legend() } }
                if has_tiles { { builder.full_cards(tiles.full_card_count, grid.columns) } }
                if tiles.rows > 0 { { builder.list(density, columns, onscroll) } }
                if listed_full_card_count > 0 && grid.scrolls && pane.screen != Screen::Phone {
                    <OutOfSight
                        {container}
                        above={in_sight.start}
                        below={listed_full_card_count.saturating_sub(in_sight.end)}
                    />
                }
            }
        </div>
    }
}

/// Tells the model how many full cards fit above the tiles, whenever that changes. The model chooses which nodes get them.
#[hook]
fn use_report_of_fit(dispatch: &Callback<Action>, full_card_count: Option<usize>) {
    let dispatch = dispatch.clone();
    use_effect_with(full_card_count, move |count| {
        if let Some(count) = *count {
            dispatch.emit(Action::Cards(CardsAction::Fit(count)));
        }
    });
}

/// Returns the grid of the full cards, and the list of tiles. With `has_tiles` both share the pane; otherwise only one of them is shown.
fn arrange(pane: Pane, needs: CardNeeds, has_tiles: bool, room: &RoomView) -> (Grid, Tiles) {
    if has_tiles {
        // A puzzle has to fit the window, so its cards shrink and its tiles stay in sight.
        let priority = if room.is_puzzle() {
            Priority::Tiles
        } else {
            Priority::Cards
        };
        return pane.cards_above_tiles(needs, priority);
    }
    let grid = pane.grid(needs.node_count.min(CARDS_MAX), needs);
    (grid, pane.tiles(needs))
}

/// Returns the layout as properties for the style sheet.
fn style_of(grid: &Grid, tiles: Tiles, text: f64, news_colour: Option<usize>) -> String {
    let sizes = grid.sizes;
    let row = if grid.lines.has_headings {
        sizes.roomy_row
    } else {
        sizes.line
    };
    let lengths = [
        // Rounding must not make the pane scroll.
        ("card-height", grid.card.1 - 0.02),
        ("card-name", sizes.name_font),
        ("card-text", sizes.font),
        ("card-edge", sizes.edge),
        ("card-top", sizes.head),
        ("card-line", sizes.line),
        ("table-row", row),
        ("tile-row", tiles.row_height),
        ("tile-gap", tiles.gap),
        ("tiles-height", tiles.list_height()),
    ];

    let mut properties = vec![
        format!("--rows: {}", grid.lines.table),
        format!("--answer-lines: {}", grid.lines.answer),
    ];
    // In rem, because paper has its own size of type.
    properties.extend(lengths.map(|(name, px)| format!("--{name}: {:.5}rem", px / (16.0 * text))));
    properties.extend(news_colour.map(|colour| format!("--rumor: var(--person-{colour})")));
    properties.join("; ")
}

/// Returns what the full cards of a room need space for.
fn needs_of(props: &CardsProps) -> CardNeeds {
    let CardsProps { snapshot, room, .. } = props;
    let cards = &props.view.contents;
    let node_count = snapshot.nodes.len();
    let table_rows = if cards.contents().all(|content| content.has_books) {
        node_count.max(longest(cards, |content| content.table.len()))
    } else {
        0
    };

    // The built-in names repeat after so many nodes, and measuring all nodes of a large room would take too long.
    let nodes = snapshot.nodes.iter().take(PEOPLE.len());
    let nodes = nodes.map(|node| (&*node.name, node.port, &*node.favourite));
    let has_opinions = cards.contents().any(|content| content.keeps_watch);
    CardNeeds {
        node_count,
        table_rows,
        table: TableNeeds::of(
            nodes,
            has_opinions || cards.contents().any(|content| content.has_marks),
        ),
        answer_lines: longest(cards, CardView::answer_lines),
        has_subject_row: room.followed_news.is_some() || has_opinions,
        has_facts: cards.contents().any(|content| !content.facts.is_empty()),
        is_unfolded: props.view.has_unfolded_tables,
    }
}

/// Returns the greatest value of `length` among the full cards; 0 if there are none.
fn longest(cards: &CardViews, length: fn(&CardView) -> usize) -> usize {
    let lengths = cards.contents().map(|content| length(content));
    lengths.max().unwrap_or(0)
}

impl CardBuilder<'_> {
    /// A card for every listed node; arrow keys go from one to the next. With `onscroll` the list is virtualised: spacers take the place
    /// of the cards that are out of view.
    fn list(&self, density: Density, columns: usize, onscroll: Option<Callback<Event>>) -> Html {
        let count = self.props.snapshot.nodes.len();
        let skipped_above = self.rendered_range.start;
        let skipped_below = count - self.rendered_range.end;
        let is_virtualised = onscroll.is_some();
        let onkeydown = walk_on_arrow_keys(&self.props.dispatch, columns);
        let room = &self.props.room;
        let has_spare_cell = density == Density::Full
            && self.cell_count > count
            && room.is_interactive
            && !room.is_in_frame;
        html! {
            <ul
                class={classes!("cards", density.name())}
                style={format!("--columns: {columns}")}
                aria-label={format!("Nodes: {count}")}
                {onkeydown}
                {onscroll}
            >
                if skipped_above > 0 { { spacer(skipped_above, columns) } }
                <>{ for self.rendered_range.clone().map(|index| self.card(index, density, Placement::List)) }</>
                if has_spare_cell { { self.spare_cell() } }
                if skipped_below > 0 && is_virtualised {
                    { spacer(skipped_below, columns) }
                } else if skipped_below > 0 {
                    <li class="unlisted">
                        { format!("and {} more: pick one in the picture", grouped(skipped_below as u64)) }
                    </li>
                }
            </ul>
        }
    }

    /// The cell where the next card will be.
    fn spare_cell(&self) -> Html {
        let onclick = send_on_click(
            &self.props.dispatch,
            Action::from(add_node_command(&self.props.snapshot)),
        );
        // The keyboard has the same button in the toolbar.
        html! {
            <li class="free-place">
                <button type="button" class="quiet" tabindex="-1" aria-label="Add node here" {onclick}>
                    { icon(lucide::PLUS) }
                    { "Add node" }
                </button>
            </li>
        }
    }

    /// The full cards of a large room.
    fn full_cards(&self, count: usize, columns: usize) -> Html {
        let nodes = &self.props.snapshot.nodes;
        let ids = self.props.view.full_card_nodes.iter().take(count);
        let indexes = ids.filter_map(|id| nodes.iter().position(|node| node.id == *id));
        html! {
            <ul class="open-cards full" style={format!("--columns: {columns}")} aria-label="Open cards">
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
            .props
            .view
            .contents
            .card(node.id)
            .filter(|_| density == Density::Full);
        // A card that was not updated keeps its properties, and is not rendered again.
        let node = full_card.map_or(node, |card| &card.node);
        let content = full_card.map(|card| Rc::clone(&card.content));
        // Tiles and cells show no traffic, so a message is no reason to render hundreds of them again.
        let node = if is_small(density) {
            Rc::new(node.without_traffic())
        } else {
            Rc::clone(node)
        };

        html! {
            <RoomCard
                key={key_of(node.id)}
                dispatch={&props.dispatch}
                node={&node}
                side={props.snapshot.sides.get(index).copied()}
                {density}
                is_selected={Some(node.id) == props.selected}
                is_lit={props.lit.has_node(node.id)}
                is_tab_stop={has_tile || index == self.tab_stop_index}
                {content}
                colour_index={self.colour_indexes[index]}
                lines={if density == Density::Full { self.lines } else { CardLines::ALL }}
                is_playing={full_card.is_some() && self.props.view.contents.is_playing}
                shared_rows={(density == Density::Full).then(|| Rc::clone(&self.props.view.shared_rows))}
                open_message={self.props.room.open_message.filter(|_| density == Density::Full)}
                shade={self.props.room.shade(index)}
                has_full_card={!has_tile && self.props.view.full_card_nodes.contains(&node.id)}
                {has_tile}
                is_in_puzzle={props.room.is_puzzle()}
                has_inspector={props.room.has_inspector}
                round_share={props.view.round_bars.of_node(node.id).filter(|_| density == Density::Full).map(|bar| bar.share)}
                typed_title={props.view.typed_title(&node)}
            />
        }
    }
}

/// An empty element that is as high as this many cards.
fn spacer(card_count: usize, columns: usize) -> Html {
    html! {
        <li class="unlisted" aria-hidden="true" style={format!("grid-row: span {}", card_count.div_ceil(columns))} />
    }
}

/// Returns the handler by which an arrow key goes to the neighbouring card in a grid.
fn walk_on_arrow_keys(dispatch: &Callback<Action>, columns: usize) -> Callback<KeyboardEvent> {
    let row_step = i32::try_from(columns).unwrap_or(1);
    send_if_some(dispatch, move |event: KeyboardEvent| {
        // In a form, arrow keys move the cursor.
        if is_within(&event, "form") {
            return None;
        }
        let offset = match event.key().as_str() {
            "ArrowRight" => 1,
            "ArrowLeft" => -1,
            "ArrowDown" => row_step,
            "ArrowUp" => -row_step,
            _ => return None,
        };
        event.prevent_default();
        Some(Action::Select(SelectAction::Walk(offset)))
    })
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
