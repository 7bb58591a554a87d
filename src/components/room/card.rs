//! A node as a card, in four sizes.

use std::rc::Rc;

use yew::prelude::*;

use super::action_panel::icon_path;
use crate::base::english::{counted, plural};
use crate::base::time::SimTime;
use crate::components::widgets::controls::{
    BAR_LEVEL_MAX, send_on_click, table_row_with_last_cells,
};
use crate::components::widgets::handlers::{
    context_menu_action, send_if_some, send_on_first_click,
};
use crate::components::widgets::icons::{status_icon, status_word};
use crate::components::widgets::keys::renewed_with;
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::popover::is_within;
use crate::display::geometry::card::CardLines;
use crate::display::geometry::{Density, width_of};
use crate::display::highlight::Pointed;
use crate::display::people::{colour_class, own_colour};
use crate::display::snapshot::cards::CardView;
use crate::display::snapshot::{BookRow, NodeView, Status};
use crate::message::NodeId;
use crate::page::action::{Action, MenuAt};
use crate::page::room::shade::Shade;
use crate::page::things::person::status_actions;
use crate::page::things::{Effect, Icon};
use round_bar::RoundBar;

mod body;
mod log;
mod round_bar;
pub(crate) mod table;

/// Properties of [`Card`].
#[derive(Clone, PartialEq, Properties)]
pub struct CardProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The node.
    pub node: Rc<NodeView>,
    /// Its side of the partition.
    pub side: Option<u32>,
    /// The card's size: full, compact, tile or cell.
    pub density: Density,
    /// It is selected.
    pub is_selected: bool,
    /// It is highlighted.
    pub is_lit: bool,
    /// The card is a Tab stop. In a list only one is; arrow keys go to the others.
    pub is_stop: bool,
}

/// A card outside a room, which has only the data in the node's view.
#[component]
pub fn Card(props: &CardProps) -> Html {
    let view = CardView::of(&props.node, &[], SimTime::ZERO);
    html! { <RoomCard card_props={props.clone()} content={Rc::new(view)} colour_index={own_colour(props.node.port)} /> }
}

/// Properties of [`RoomCard`].
#[derive(PartialEq, Properties)]
pub(super) struct RoomCardProps {
    pub card_props: CardProps,
    /// The content of a full card; `None` in the smaller sizes.
    pub content: Option<Rc<CardView>>,
    /// The index of the node's colour.
    pub colour_index: usize,
    /// What a full card has room for.
    #[prop_or(CardLines::ALL)]
    pub lines: CardLines,
    /// Time is passing.
    #[prop_or_default]
    pub is_playing: bool,
    /// The nodes whose rows it shows below its own if its table is not whole.
    #[prop_or_default]
    pub shared_rows: Option<Rc<Vec<NodeId>>>,
    /// The number of the message that is open.
    #[prop_or_default]
    pub open_message: Option<u64>,
    /// What the node's colour stands for: the person, the followed news, or its answer.
    #[prop_or_default]
    pub shade: Shade,
    /// It is a tile, and the node also has a full card.
    #[prop_or_default]
    pub has_full_card: bool,
    /// It is the full card of a node that also has a tile. The tile has the element id.
    #[prop_or_default]
    pub has_tile: bool,
    /// The command that gives the node its first peer, if it knows nobody.
    #[prop_or_default]
    pub join_command: Option<String>,
    #[prop_or_default]
    pub is_in_puzzle: bool,
}

/// A card in a room.
#[component]
pub(super) fn RoomCard(props: &RoomCardProps) -> Html {
    let card_props = &props.card_props;
    let dispatch = &card_props.dispatch;
    let node = &card_props.node;
    let side = card_props.side;
    let density = card_props.density;
    let id = node.id;
    let is_small = matches!(density, Density::Cell | Density::Tile);
    // Only the scrolling parts of one or two cards are Tab stops, so that the Tab key need not go through those of all cards.
    let is_hovered = use_state_eq(|| false);
    let track_hover = |is_entering: bool| {
        let is_hovered = is_hovered.setter();
        // A finger leaves after each touch, so a touched card counts as hovered from then on.
        let update = move |event: PointerEvent| {
            is_hovered.set(is_entering || event.pointer_type() == "touch");
        };
        (density == Density::Full).then(|| Callback::from(update))
    };
    let onpointerenter = track_hover(true);
    let onpointerleave = track_hover(false);
    let class = classes!(
        "card",
        density.name(),
        status_word(node.status),
        colour_class(props.colour_index),
        card_props.is_selected.then_some("selected"),
        card_props.is_lit.then_some("lit"),
        (node.knows == node.of && node.status != Status::Dead).then_some("complete"),
        side.filter(|_| is_small).map(side_class),
        props.has_full_card.then_some("open"),
        (!props.lines.has_headings).then_some("no-headings"),
        props.lines.has_short_answer.then_some("short-answer"),
        props.shade.class(),
    );
    // A field keeps the browser's menu, with Paste.
    let oncontextmenu = send_if_some(dispatch, move |event: MouseEvent| {
        (!is_within(&event, "input")).then(|| context_menu_action(&event, id))
    });
    let on_select = send_on_click(dispatch, Action::Select(Some(id)));
    let tabindex = if card_props.is_stop { "0" } else { "-1" };
    let actions = if is_small {
        Vec::new()
    } else {
        status_actions(node)
    };
    let action_buttons = actions.into_iter().filter_map(|action| {
        let Effect::Send(sent) = action.effect else {
            return None;
        };
        let label = format!("{} {}", action.label, node.name);
        let (class, content) = if density == Density::Full {
            ("verb", html! { { action.label.clone() } })
        } else {
            ("quiet sign", icon(icon_path(action.icon)))
        };
        // The button that replaces a pressed one has the same place, and gets the focus.
        let place = if action.icon == Icon::Power {
            "kill"
        } else {
            "freeze"
        };
        Some(renewed_with(
            &action.label,
            html! {
                <button
                    {class}
                    data-place={place}
                    {tabindex}
                    aria-label={label.clone()}
                    title={label}
                    onclick={send_on_first_click(dispatch, sent)}
                >
                    { content }
                </button>
            },
        ))
    });
    let body = match (density, &props.content) {
        (Density::Full, Some(full_content)) => body::full_body(props, full_content, *is_hovered),
        (Density::Compact, _) => {
            html! { <>{ favourite_line(node) }{ knowledge_line(node) }{ body::facts_line(&compact_facts(node)) }</> }
        }
        _ => Html::default(),
    };
    // The name is always the same element, so that it keeps the focus when the size changes.
    html! {
        <li {class} {oncontextmenu} {onpointerenter} {onpointerleave} data-point={Pointed::Node(id).to_string()}>
            <div class="card-top">
                <button
                    id={(!props.has_tile).then(|| format!("card-{}", id.0))}
                    class="card-name"
                    {tabindex}
                    title={accessible_name(node, side, props.shade)}
                    onclick={on_select}
                    aria-pressed={card_props.is_selected.to_string()}
                    aria-label={(density == Density::Cell).then(|| accessible_name(node, side, props.shade))}
                >
                    { name_button_content(node, side, density, props.lines) }
                </button>
                if !is_small {
                    <span class="signs">
                        { for action_buttons }
                        <button
                            class="quiet dots"
                            {tabindex}
                            aria-haspopup="true"
                            aria-label={format!("More for {}", node.name)}
                            onclick={dispatch.reform(move |event: MouseEvent| open_menu_below(&event, id))}
                        />
                    </span>
                }
                if density == Density::Full {
                    <RoundBar node={id} />
                }
            </div>
            { body }
        </li>
    }
}

/// Returns the card's accessible name: everything that a sighted user sees at a glance.
fn accessible_name(node: &NodeView, side: Option<u32>, shade: Shade) -> String {
    let status = match node.status {
        Status::Up => String::new(),
        Status::Frozen | Status::Dead => format!(" {},", status_word(node.status)),
    };
    let faults = node.health.signs.iter();
    let faults: String = faults.map(|fault| format!(" {},", fault.word)).collect();
    let city = node
        .city
        .map_or(String::new(), |city| format!(" in {city},"));
    let side = side.map_or(String::new(), |side| format!(" on side {},", side + 1));
    let state = format!("{} :{},{city}{status}{faults}{side}", node.name, node.port);
    match shade {
        // The room is about answers, and may spread no books at all.
        Shade::Answer(_) => state.trim_end_matches(',').to_owned(),
        Shade::Person | Shade::Heard(_) => format!("{state} knows {} of {}", node.knows, node.of),
    }
}

/// Returns the CSS class for a side of a partition.
pub fn side_class(side: u32) -> String {
    /// The number of sides with a colour of their own.
    const SIDE_COLOUR_COUNT: u32 = 8;
    format!("side-{}", side % SIDE_COLOUR_COUNT)
}

/// The content of the button that selects the node: as much of its name and state as the size allows.
fn name_button_content(
    node: &NodeView,
    side: Option<u32>,
    density: Density,
    lines: CardLines,
) -> Html {
    let beside_name = if lines.has_line_for_rest {
        format!(":{}", node.port)
    } else {
        format!("{}/{}", node.knows, node.of)
    };
    let is_long = is_name_long(node, side.is_some(), lines);
    let side_tag = side.map(|side| {
        let number = side + 1;
        html! { <span class="side-tag" title={format!("on side {number} of the partition")}>{ number }</span> }
    });
    match density {
        Density::Cell => html! {
            <span class="cell-fill" data-level={knowledge_level(node)}>
                { status_icon(node.status) }
                { fault_mark(node, FaultStyle::Symbol) }
            </span>
        },
        Density::Tile => html! {
            <>
                if node.status == Status::Up {
                    <span class="tile-dot" style={format!("--level: {}", knowledge_level(node))} />
                } else {
                    { status_icon(node.status) }
                }
                <span class="tile-name" translate="no">{ &*node.name }</span>
                if node.status != Status::Up { <span class="unseen">{ status_word(node.status) }</span> }
                { fault_mark(node, FaultStyle::Symbol) }
                { for side_tag }
            </>
        },
        Density::Compact | Density::Full => html! {
            <>
                { avatar(node) }
                <span class={classes!("name", is_long.then_some("long"))} translate="no">{ &*node.name }</span>
                { for side_tag }
                <span class="port" translate="no">{ beside_name }</span>
            </>
        },
    }
}

/// Returns whether a name is too wide for one line of its card's head.
fn is_name_long(node: &NodeView, has_side_tag: bool, lines: CardLines) -> bool {
    /// The widths of a side's tag, and what the sign of a frozen or dead node takes, relative to the size of the name's letters.
    const SIDE_TAG: f64 = 1.3;
    const SIGN: f64 = 0.6;

    let mut width = width_of(&node.name);
    if has_side_tag {
        width += SIDE_TAG;
    }
    if node.status != Status::Up {
        width += SIGN;
    }
    width > lines.name_width
}

/// A dot in the node's colour, or the sign of its state.
fn avatar(node: &NodeView) -> Html {
    let icon_path = match node.status {
        Status::Up => None,
        Status::Frozen => Some(lucide::SNOWFLAKE),
        Status::Dead => Some(lucide::X),
    };
    html! { <span class="avatar" aria-hidden="true">{ for icon_path.map(icon) }</span> }
}

/// A line about a node's status and faults.
fn status_line(node: &NodeView) -> Html {
    html! {
        <p class="card-state">
            if node.status != Status::Up { <span class="status-word">{ status_word(node.status) }</span> }
            { fault_mark(node, FaultStyle::Words) }
            if let Some(waiting) = waiting_text(node) { <span class="waiting">{ waiting }</span> }
        </p>
    }
}

/// How a card shows that its node has faults.
#[derive(Clone, Copy, PartialEq)]
enum FaultStyle {
    /// The first fault by name, and the number of the others.
    Words,
    /// An exclamation mark, where words do not fit.
    Symbol,
}

/// The mark for a node's faults, if it has any. Its tooltip lists them all.
fn fault_mark(node: &NodeView, style: FaultStyle) -> Html {
    let faults = &node.health.signs;
    let Some(first) = faults.first() else {
        return Html::default();
    };
    let fault_names: Vec<&str> = faults.iter().map(|fault| fault.word).collect();
    let text = match faults.len() {
        _ if style == FaultStyle::Symbol => "!".to_owned(),
        1 => first.word.to_owned(),
        count => format!("{} +{}", first.word, count - 1),
    };
    html! { <span class="ailing" title={fault_names.join(", ")}>{ text }</span> }
}

/// Returns the share of all favourites that a node knows, from 0 to [`BAR_LEVEL_MAX`].
fn knowledge_level(node: &NodeView) -> String {
    let level = (node.knows * BAR_LEVEL_MAX).checked_div(node.of);
    level.unwrap_or(0).min(BAR_LEVEL_MAX).to_string()
}

/// The line with a node's favourite book and its version.
fn favourite_line(node: &NodeView) -> Html {
    html! {
        <p class="favourite" title={node.favourite.to_string()}>
            <span class="title" translate="no">{ &*node.favourite }</span>
            <span class="version">{ format!("v{}", node.version) }</span>
        </p>
    }
}

/// The line with a node's status and faults, and a bar for how many favourites it knows.
fn knowledge_line(node: &NodeView) -> Html {
    html! {
        <p class="knows">
            if node.status != Status::Up { <span class="status-word">{ status_word(node.status) }</span> }
            { fault_mark(node, FaultStyle::Words) }
            <span class="bar" data-level={knowledge_level(node)}><span /></span>
            <span class="count">
                if node.status == Status::Up { { "knows " } }
                { format!("{}/{}", node.knows, node.of) }
            </span>
        </p>
    }
}

/// Returns the number of messages that wait for a frozen or slow node, in words.
fn waiting_text(node: &NodeView) -> Option<String> {
    let waiting = (node.waiting + node.health.in_line) as u64;
    (waiting > 0).then(|| plural(waiting, "message waits", "messages wait"))
}

/// Returns the small print of a compact card: the facts from its protocols. Without any, it has its waiting messages or its peers, and
/// its traffic.
fn compact_facts(node: &NodeView) -> Vec<String> {
    if !node.facts.is_empty() {
        let facts = node.facts.iter();
        return facts
            .map(|(label, fact)| format!("{label} {fact}"))
            .collect();
    }
    let waiting_or_peers = waiting_text(node).unwrap_or_else(|| {
        if node.knows_everybody {
            "knows all".to_owned()
        } else {
            counted(node.peer_count() as u64, "peer")
        }
    });
    vec![
        waiting_or_peers,
        format!("↑{} ↓{}", node.sent, node.delivered),
    ]
}

/// A row of a table of books, with an optional cell after the name (CSS class and text), and further cells at its end.
pub fn book_row(
    book: &BookRow,
    second_cell: Option<(&'static str, AttrValue)>,
    last_cells: Html,
) -> Html {
    let class = match (book.is_fresh, book.newest) {
        (true, None) => "fresh",
        (true, Some(_)) => "fresh behind",
        (false, None) => "",
        (false, Some(_)) => "behind",
    };
    let title_cell = ("title", book.title.to_string().into());
    let version_cell = ("version", version_label(book).into());
    let cells = second_cell.into_iter().chain([title_cell, version_cell]);
    table_row_with_last_cells(
        class,
        name_with_left_mark(&book.label, book.has_left),
        cells,
        last_cells,
    )
}

/// Returns a node's name, marked if it has left.
pub fn name_with_left_mark(name: &str, has_left: bool) -> String {
    let left_suffix = if has_left { " (left)" } else { "" };
    format!("{name}{left_suffix}")
}

/// Returns a book's version, with the newest one if it is behind.
fn version_label(book: &BookRow) -> String {
    match book.newest {
        None => format!("v{}", book.version),
        Some(newest) => format!("v{} of {newest}", book.version),
    }
}

/// Returns the action that opens the node's menu below the clicked button.
#[must_use]
pub fn open_menu_below(event: &MouseEvent, node: NodeId) -> Action {
    let button: web_sys::Element = event.target_unchecked_into();
    let bounds = button.get_bounding_client_rect();
    Action::Menu(Some(MenuAt {
        node,
        x: bounds.left(),
        y: bounds.bottom(),
    }))
}
