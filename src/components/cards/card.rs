//! A node as a card, in four sizes. `body` puts the parts of a full card together: the `table` of books, the peers and the `log`.

use std::rc::Rc;

use yew::prelude::*;

use crate::analysis::highlight::Pointed;
use crate::analysis::snapshot::{NodeView, Status};
use crate::base::english::{counted, plural};
use crate::components::things::action_panel::icon_path;
use crate::components::widgets::controls::{BAR_LEVEL_MAX, send_on_click, tab_index};
use crate::components::widgets::handlers::{
    context_menu_action, send_if_some, send_on_first_click,
};
use crate::components::widgets::icons::{status_icon, status_word};
use crate::components::widgets::keys::renewed_with;
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::popover::is_within;
use crate::draw::geometry::{Density, width_of};
use crate::draw::people::colour_class;
use crate::message::NodeId;
use crate::page::action::{Action, MenuAt, SelectAction};
use crate::page::cards::contents::CardView;
use crate::page::cards::geometry::card::CardLines;
use crate::page::picture::shade::Shade;
use crate::page::things::person::status_actions;
use crate::page::things::{Effect, Icon, ThingAction};

mod body;
mod log;

pub(crate) mod table;

/// Properties of [`RoomCard`].
#[derive(PartialEq, Properties)]
pub(crate) struct RoomCardProps {
    pub dispatch: Callback<Action>,
    pub node: Rc<NodeView>,
    /// The node's side of the partition.
    pub side: Option<u32>,
    /// The card's size: full, compact, tile or cell.
    pub density: Density,
    pub is_selected: bool,
    /// The pointer is on this node somewhere else on the page.
    pub is_lit: bool,
    /// The Tab key stops at this card. In a list only one card is a stop; arrow keys go to the others.
    pub is_tab_stop: bool,
    /// The content of a full card; `None` in the smaller sizes.
    pub content: Option<Rc<CardView>>,
    /// The index of the node's colour.
    pub colour_index: usize,
    /// What a full card has room for.
    pub lines: CardLines,
    /// Time is passing.
    pub is_playing: bool,
    /// The nodes whose rows it shows below its own if its table is not whole.
    pub shared_rows: Option<Rc<Vec<NodeId>>>,
    /// The number of the message that is open.
    pub open_message: Option<u64>,
    /// What the node's colour stands for: the person, the followed news, or its answer.
    pub shade: Shade,
    /// It is a tile, and the node also has a full card.
    pub has_full_card: bool,
    /// It is the full card of a node that also has a tile. The tile has the element id.
    pub has_tile: bool,

    pub is_in_puzzle: bool,
    /// The page has an inspector, for the node's whole log.
    pub has_inspector: bool,
    /// The share of its round that has passed; `None` if it has no bar.
    pub round_share: Option<f64>,
    /// A favourite that the user has typed and not set yet.
    pub typed_title: Option<String>,
}

/// A node's card: a head with its name and buttons, and a body that depends on the card's size.
#[component]
pub(crate) fn RoomCard(props: &RoomCardProps) -> Html {
    let node = &props.node;
    let id = node.id;

    // Only the scrolling parts of one or two cards are Tab stops, so that the Tab key need not go through those of all cards.
    let is_hovered = use_state_eq(|| false);
    let is_full = props.density == Density::Full;
    let onpointerenter = is_full.then(|| track_hover(is_hovered.setter(), true));
    let onpointerleave = is_full.then(|| track_hover(is_hovered.setter(), false));

    // A field keeps the browser's menu, with Paste.
    let oncontextmenu = send_if_some(&props.dispatch, move |event: MouseEvent| {
        (!is_within(&event, "input")).then(|| context_menu_action(&event, id))
    });

    let body = match (props.density, &props.content) {
        (Density::Full, Some(full_content)) => body::full_body(props, full_content, *is_hovered),
        (Density::Compact, _) => {
            html! { <>{ favourite_line(node) }{ knowledge_line(node) }{ body::facts_line(&compact_facts(node)) }</> }
        }
        _ => Html::default(),
    };
    let class = card_classes(props);
    html! {
        <li {class} {oncontextmenu} {onpointerenter} {onpointerleave} data-point={Pointed::Node(id).to_string()}>
            { head(props) }
            { body }
        </li>
    }
}

/// Returns the handler for a pointer that enters a card, or leaves it.
fn track_hover(is_hovered: UseStateSetter<bool>, is_entering: bool) -> Callback<PointerEvent> {
    // A finger leaves after each touch, so a touched card counts as hovered from then on.
    Callback::from(move |event: PointerEvent| {
        is_hovered.set(is_entering || event.pointer_type() == "touch");
    })
}

/// Returns whether a card of this size is only one button, without a body or actions.
pub(super) fn is_small(density: Density) -> bool {
    matches!(density, Density::Cell | Density::Tile)
}

/// Returns the CSS classes for a card's size, state and colour.
fn card_classes(props: &RoomCardProps) -> Classes {
    let node = &props.node;
    let knows_all = node.knows == node.of && node.status != Status::Dead;
    classes!(
        "card",
        props.density.name(),
        status_word(node.status),
        colour_class(props.colour_index),
        props.is_selected.then_some("selected"),
        props.is_lit.then_some("lit"),
        knows_all.then_some("complete"),
        props
            .side
            .filter(|_| is_small(props.density))
            .map(side_class),
        props.has_full_card.then_some("open"),
        (!props.lines.has_headings).then_some("no-headings"),
        props.lines.has_short_answer.then_some("short-answer"),
        props.shade.class(),
    )
}

/// The head of a card: the name, which selects the node, and the buttons that freeze it, kill it and open its menu. A full card's
/// head also has the bar of the node's round.
fn head(props: &RoomCardProps) -> Html {
    let node = &props.node;
    let id = node.id;
    let tabindex = tab_index(props.is_tab_stop);
    let description = accessible_name(node, props.side, props.shade);

    // The name is always the same element, so that it keeps the focus when the size changes.
    html! {
        <div class="card-top">
            <button
                id={(!props.has_tile).then(|| format!("card-{}", id.0))}
                class="card-name"
                {tabindex}
                title={description.clone()}
                onclick={send_on_click(&props.dispatch, Action::Select(SelectAction::Node(Some(id))))}
                aria-pressed={props.is_selected.to_string()}
                aria-label={(props.density == Density::Cell).then_some(description)}
            >
                { name_button_content(props) }
            </button>
            if !is_small(props.density) {
                <span class="signs">
                    { for status_actions(node).into_iter().filter_map(|action| status_button(props, action)) }
                    <button
                        class="quiet dots"
                        {tabindex}
                        aria-haspopup="true"
                        aria-label={format!("More for {}", node.name)}
                        onclick={props.dispatch.reform(move |event: MouseEvent| open_menu_below(&event, id))}
                    />
                </span>
            }
            if let Some(share) = props.round_share {
                <span class="round-bar" title="The node gossips each time this bar is full" aria-hidden="true">
                    <span style={format!("scale: {share:.3} 1")} />
                </span>
            }
        </div>
    }
}

/// The button for *Freeze*, *Thaw*, *Kill* or *Restart*: a word on a full card, and an icon on a compact one.
fn status_button(props: &RoomCardProps, action: ThingAction) -> Option<Html> {
    let Effect::Send(command) = action.effect else {
        return None;
    };
    let label = format!("{} {}", action.label, props.node.name);
    let (class, content) = if props.density == Density::Full {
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

    // The second click of a double click would land on the opposite action, so only the first counts.
    let button = html! {
        <button
            {class}
            data-place={place}
            tabindex={tab_index(props.is_tab_stop)}
            aria-label={label.clone()}
            title={label}
            onclick={send_on_first_click(&props.dispatch, command)}
        >
            { content }
        </button>
    };
    Some(renewed_with(&action.label, button))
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
pub(crate) fn side_class(side: u32) -> String {
    /// The number of sides with a colour of their own.
    const SIDE_COLOUR_COUNT: u32 = 8;
    format!("side-{}", side % SIDE_COLOUR_COUNT)
}

/// The content of the button that selects the node: as much of its name and state as the size allows.
fn name_button_content(props: &RoomCardProps) -> Html {
    let node = &props.node;
    let side = props.side;
    let lines = props.lines;

    // Without a line about the table's other rows, the head says how many favourites the node knows, in place of its port.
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
    match props.density {
        Density::Cell => html! {
            <span class="cell-fill" data-level={knowledge_level(node)}>
                { status_icon(node.status) }
                { fault_mark(node, FaultStyle::Symbol) }
            </span>
        },
        Density::Tile => html! {
            <>
                if node.status == Status::Up { { tile_dot(node, props.shade) } } else { { status_icon(node.status) } }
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

/// The dot of a tile. It shows how much the node knows, unless the class of a shade gives it another meaning.
fn tile_dot(node: &NodeView, shade: Shade) -> Html {
    let shows_level = shade.class().is_none();
    let style = shows_level.then(|| format!("--level: {}", knowledge_level(node)));
    html! { <span class="tile-dot" {style} /> }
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
            counted(node.peer_count as u64, "peer")
        }
    });
    vec![
        waiting_or_peers,
        format!("↑{} ↓{}", node.sent, node.delivered),
    ]
}

/// Returns a node's name, marked if it has left.
pub(crate) fn name_with_left_mark(name: &str, has_left: bool) -> String {
    let left_suffix = if has_left { " (left)" } else { "" };
    format!("{name}{left_suffix}")
}

/// Returns the action that opens the node's menu below the clicked button.
pub(crate) fn open_menu_below(event: &MouseEvent, node: NodeId) -> Action {
    let button: web_sys::Element = event.target_unchecked_into();
    let bounds = button.get_bounding_client_rect();
    Action::Select(SelectAction::Menu(Some(MenuAt {
        node,
        x: bounds.left(),
        y: bounds.bottom(),
    })))
}
