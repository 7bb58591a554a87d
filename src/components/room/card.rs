//! A node as a card, in four sizes.

use std::rc::Rc;

use yew::prelude::*;

use super::node_actions;
use crate::analysis::narration::timed;
use crate::base::english::counted;
use crate::components::widgets::controls::{heads, press, row_with, small};
use crate::components::widgets::handlers::menu_at_pointer;
use crate::components::widgets::icons::{icon, status_mark, word};
use crate::display::geometry::Density;
use crate::display::highlight::Pointed;
use crate::display::snapshot::{BookRow, NodeView, Status, seconds};
use crate::page::action::{Action, MenuAt};
use crate::page::notices::side_letter;

/// Properties of [`Card`].
#[derive(PartialEq, Properties)]
pub struct CardProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The node.
    pub node: Rc<NodeView>,
    /// Its side of the partition.
    pub side: Option<u32>,
    /// The card's size.
    pub density: Density,
    /// It is selected.
    pub is_selected: bool,
    /// It is highlighted.
    pub is_lit: bool,
    /// The Tab key stops here. It does at one card only; arrow keys go to the others.
    pub is_stop: bool,
}

/// The most peers that a card names: they must fit on one line.
const PEERS_SHOWN: usize = 2;

/// The number of recent messages on a card.
const LOG_SHOWN: usize = 2;

/// A card.
#[component]
pub fn Card(props: &CardProps) -> Html {
    let (dispatch, node) = (&props.dispatch, &props.node);
    let (side, density, is_selected) = (props.side, props.density, props.is_selected);
    let id = node.id;
    let class = classes!(
        "card",
        density.name(),
        word(node.status),
        is_selected.then_some("selected"),
        props.is_lit.then_some("lit"),
        (node.knows == node.of && node.status != Status::Dead).then_some("complete"),
        side.map(side_class)
    );
    let oncontextmenu = dispatch.reform(move |event: MouseEvent| menu_at_pointer(&event, id));
    let select = press(dispatch, Action::Select(Some(id)));
    let tabindex = if props.is_stop { "0" } else { "-1" };
    let name = html! {
        <button
            id={format!("card-{}", id.0)} class="card-name" {tabindex}
            aria-pressed={is_selected.to_string()} aria-label={(density == Density::Cell).then(|| label(node, side))}
            title={label(node, side)}
            onclick={select}
        >
            { face(node, side, density) }
        </button>
    };
    let more = html! {
        <button
            class="quiet dots" {tabindex} aria-haspopup="menu" aria-label={format!("More for {}", node.name)}
            onclick={dispatch.reform(move |event: MouseEvent| menu_below(&event, id))}
        >{ "⋯" }</button>
    };
    let verbs = node_actions::frequent(node).into_iter().map(|verb| {
        let label = format!("{} {}", verb.label, node.name);
        let (class, face) = match density {
            Density::Full => ("quiet small verb", html! { { verb.label } }),
            Density::Cell | Density::Tile | Density::Compact => ("quiet sign", icon(verb.sign)),
        };
        html! {
            <button
                key={verb.label} {class} data-place={verb.place} {tabindex}
                aria-label={label.clone()} title={label}
                onclick={press(dispatch, verb.action)}
            >{ face }</button>
        }
    });
    let is_small = matches!(density, Density::Cell | Density::Tile);
    let body = match density {
        Density::Cell | Density::Tile => Html::default(),
        Density::Compact => html! { <>
            { favourite(node) }
            { knows(node) }
            if node.facts.is_empty() { { facts(node) } } else { { own_words(node) } }
        </> },
        Density::Full => html! { <>
            { knows(node) }
            { own_words(node) }
            { books(node) }
            { peers(node) }
            <ol class="card-log" aria-label="Last messages">
                { for node.last.iter().take(LOG_SHOWN).map(|row| html! {
                    <li class={format!("tone-{}", row.tone.name())} title={timed(row.at, &row.sentence)} data-point={Pointed::Entry(row.number).to_string()}>
                        <span class="at">{ seconds(row.at) }</span>{ row.short(&node.name) }
                    </li>
                }) }
            </ol>
        </> },
    };
    // The name is always the same element, so that it keeps the focus when the size changes.
    html! {
        <li {class} {oncontextmenu} data-point={Pointed::Node(id).to_string()}>
            <div class="card-top">
                { name }
                if !is_small { <span class="signs">{ more }{ for verbs }</span> }
            </div>
            { body }
        </li>
    }
}

/// Returns the card's accessible name: everything that a sighted user sees at a glance.
fn label(node: &NodeView, side: Option<u32>) -> String {
    let status = match node.status {
        Status::Up => String::new(),
        Status::Frozen | Status::Dead => format!(" {},", word(node.status)),
    };
    let signs = node.health.signs.iter();
    let signs: String = signs.map(|sign| format!(" {},", sign.word)).collect();
    let city = node
        .city
        .map_or(String::new(), |city| format!(" in {city},"));
    let side = side.map_or(String::new(), |side| {
        format!(" on side {},", side_letter(side))
    });
    format!(
        "{} :{},{city}{status}{signs}{side} knows {} of {}",
        node.name, node.port, node.knows, node.of
    )
}

/// Returns the CSS class for a side of a partition.
pub fn side_class(side: u32) -> String {
    /// The number of sides with a colour of their own.
    const COLOURED: u32 = 8;
    format!("side-{}", side % COLOURED)
}

fn face(node: &NodeView, side: Option<u32>, density: Density) -> Html {
    let tag = side.map(|side| {
        let letter = side_letter(side);
        html! { <span class="side-tag" title={format!("on side {letter} of the partition")}>{ letter }</span> }
    });
    match density {
        Density::Cell => html! {
            <span class="cell-fill" data-level={level(node)}>{ status_mark(node.status) }{ fault_mark(node, false) }</span>
        },
        Density::Tile => html! { <>
            <span class="tile-top"><span class="tile-name">{ &*node.name }</span>{ for tag }</span>
            <span class="tile-marks">{ status_mark(node.status) }{ fault_mark(node, false) }</span>
            <span class="tile-port">{ format!(":{}", node.port) }</span>
            if node.status != Status::Up { <span class="unseen">{ word(node.status) }</span> }
            <span class="tile-bar">
                <span class="bar" data-level={level(node)}><span></span></span>
                <span class="tile-count">{ format!("{}/{}", node.knows, node.of) }</span>
            </span>
        </> },
        Density::Compact | Density::Full => html! { <>
            { status_mark(node.status) }
            <span class="name">{ &*node.name }</span>
            <span class="port">{ format!(":{}", node.port) }</span>
            { for tag }
        </> },
    }
}

/// Returns the node's faults: the first in words and a count of the rest, or a mark where words do not fit.
fn fault_mark(node: &NodeView, has_words: bool) -> Html {
    let signs = &node.health.signs;
    let Some(first) = signs.first() else {
        return Html::default();
    };
    let words: Vec<&str> = signs.iter().map(|sign| sign.word).collect();
    let text = match signs.len() {
        _ if !has_words => "!".to_owned(),
        1 => first.word.to_owned(),
        n => format!("{} +{}", first.word, n - 1),
    };
    html! { <span class="ailing" title={words.join(", ")}>{ text }</span> }
}

/// Returns the share that a node knows, in twentieths: the style sheet has a bar for each.
fn level(node: &NodeView) -> String {
    let level = (node.knows * 20).checked_div(node.of);
    level.unwrap_or(0).min(20).to_string()
}

fn favourite(node: &NodeView) -> Html {
    html! {
        <p class="favourite" title={node.favourite.to_string()}>
            <span class="title">{ &*node.favourite }</span>
            <span class="version">{ format!("v{}", node.version) }</span>
        </p>
    }
}

fn knows(node: &NodeView) -> Html {
    html! {
        <p class="knows">
            if node.status != Status::Up { <span class="status-word">{ word(node.status) }</span> }
            { fault_mark(node, true) }
            <span class="bar" data-level={level(node)}><span></span></span>
            <span class="count">
                if node.status == Status::Up { { "knows " } }{ format!("{}/{}", node.knows, node.of) }
            </span>
        </p>
    }
}

/// Returns the number of messages that wait for a frozen or slow node, in words.
fn waits(node: &NodeView) -> Option<String> {
    match (node.waiting, node.health.in_line) {
        (0, 0) => None,
        (0, n) => Some(format!("{n} queued")),
        (n, _) => Some(format!("{n} wait")),
    }
}

/// Returns the small print: waiting messages or the number of peers, and the traffic.
fn facts(node: &NodeView) -> Html {
    let first = waits(node).unwrap_or_else(|| match node.knows_everybody {
        true => "knows all".to_owned(),
        false => counted(node.peer_count() as u64, "peer"),
    });
    let title = format!("{first}; sent {}, received {}", node.sent, node.delivered);
    let traffic = format!("↑{} ↓{}", node.sent, node.delivered);
    fact_line(title, [first, traffic].into_iter())
}

/// Returns the facts that the node's protocol adds.
fn own_words(node: &NodeView) -> Html {
    let facts = node.facts.iter();
    let facts: Vec<String> = facts.map(|(what, fact)| format!("{what} {fact}")).collect();
    match facts.is_empty() {
        true => Html::default(),
        false => fact_line(facts.join(", "), facts.into_iter()),
    }
}

/// A line with as many facts as fit whole; the style sheet hides the others.
fn fact_line(title: String, facts: impl Iterator<Item = String>) -> Html {
    html! { <p class="card-facts" {title}>{ for facts.map(|fact| html! { <span>{ fact }</span> }) }</p> }
}

fn books(node: &NodeView) -> Html {
    // The protocol's facts take the place of a row, and so does "+3 more".
    let rows = Density::Full.rows() - usize::from(!node.facts.is_empty());
    let (listed, more) = match node.books.len() + node.more_books {
        all if all <= rows => (all, 0),
        all => (rows - 1, all + 1 - rows),
    };
    let rows = node.books.iter().take(listed);
    let rows = rows.map(|book| book_row(book, None, Html::default()));
    html! { <>
        <table class="books">
            <caption class="unseen">{ format!("Books that {} knows", node.name) }</caption>
            { heads("unseen", &["Node", "Book", "Version"]) }
            <tbody>{ for rows }</tbody>
        </table>
        if more > 0 { { small("more", format!("+{more} more")) } }
    </> }
}

/// Returns a row of a table of books, with an extra cell after the name and one at the end if there are any.
pub fn book_row(book: &BookRow, second: Option<(&'static str, AttrValue)>, more: Html) -> Html {
    let class = match (book.is_fresh, book.newest) {
        (true, None) => "fresh",
        (true, Some(_)) => "fresh behind",
        (false, None) => "",
        (false, Some(_)) => "behind",
    };
    let title = ("title", book.title.to_string().into());
    let version = ("version", version(book).into());
    let cells = second.into_iter().chain([title, version]);
    row_with(class, who(&book.label, book.has_left), cells, more)
}

/// Returns a node's name, marked if it has left.
pub fn who(label: &str, has_left: bool) -> String {
    let left = if has_left { " (left)" } else { "" };
    format!("{label}{left}")
}

/// Returns a version, with the newest one if it is behind.
fn version(row: &BookRow) -> String {
    match row.newest {
        None => format!("v{}", row.version),
        Some(newest) => format!("v{} of {newest}", row.version),
    }
}

fn peers(node: &NodeView) -> Html {
    let waits = waits(node);
    let shown = match node.knows_everybody {
        true => 0,
        false => PEERS_SHOWN - usize::from(waits.is_some()),
    };
    let more = node.peer_count().saturating_sub(shown);
    html! {
        <p class="peers">
            <span class="peers-title">{ "peers" }</span>
            { for node.peers.iter().take(shown).map(|peer| html! { <span key={peer.id.0} class="chip">{ who(&peer.label, peer.has_left) }</span> }) }
            if more > 0 && !node.knows_everybody { <span class="chip rest">{ format!("+{more}") }</span> }
            if node.knows_everybody {
                <span class="chip">{ "everyone" }</span>
            } else if node.peer_count() == 0 {
                <span class="none">{ "none" }</span>
            }
            { for waits.map(|waits| html! { <span class="chip waiting">{ waits }</span> }) }
        </p>
    }
}

/// Opens the node's menu below the pressed button.
#[must_use]
pub fn menu_below(event: &MouseEvent, node: crate::message::NodeId) -> Action {
    let button: web_sys::Element = event.target_unchecked_into();
    let place = button.get_bounding_client_rect();
    Action::Menu(Some(MenuAt {
        node,
        x: place.left(),
        y: place.bottom(),
    }))
}
