//! The Node tab: everything the selected node knows, and its actions.

use std::rc::Rc;

use yew::prelude::*;

use super::node_faults::node_faults;
use super::why::answer;
use crate::analysis::why::Answer;
use crate::base::english::{capital, counted};
use crate::components::room::card::book_row;
use crate::components::room::node_actions;
use crate::components::room::peers::peers;
use crate::components::widgets::controls::{self, heads, press, small};
use crate::components::widgets::icons::{status_mark, word};
use crate::components::widgets::toolbar::Toolbar;
use crate::display::snapshot::{BookRow, NodeView, Status, seconds};
use crate::page::action::Action;

/// The most rows in the table; for larger rooms, the log's filter is better.
const ROWS_MAX: usize = 300;

/// The selected node; `None` if none is selected.
pub fn node_panel(
    dispatch: &Callback<Action>,
    node: Option<&NodeView>,
    room: &[Rc<NodeView>],
    asked: Option<&Answer>,
) -> Html {
    let Some(node) = node else {
        return small(
            "hint",
            "Select a node, by its card or in the picture, to see everything it knows.",
        );
    };
    let verbs = node_actions::all(node);
    let verbs = verbs.into_iter().map(|verb| {
        html! {
            <button
                key={verb.label}
                type="button"
                class="small"
                data-place={verb.place}
                onclick={node_actions::press_once(dispatch, verb.action)}
            >
                { verb.label }
            </button>
        }
    });
    let waits = |n: usize, how: &str, why: &str| {
        let end = if n == 1 { "s" } else { "" };
        let messages = counted(n as u64, "message");
        let sentence = format!("{messages} wait{end}{how} for {}: it is {why}.", node.name);
        (n > 0).then(|| small("waits", sentence))
    };
    let by = node.health.by;
    let by = by.map_or(String::new(), |number| format!(" by schedule {number}"));
    let waiting = waits(node.waiting, "", &format!("{}{by}", word(Status::Frozen)));
    let in_line = waits(node.health.in_line, " in line", "slow");
    let signs = node.health.signs.iter().map(|sign| {
        html! {
            <li key={sign.word}>
                <span class="sign-word">{ sign.word }</span>
                { format!(" {} {}.", node.name, sign.words) }
            </li>
        }
    });
    let more = node.books.len().saturating_sub(ROWS_MAX);
    let last = node.last.iter().map(|row| {
        html! { <li><span class="at">{ seconds(row.at) }</span>{ &row.sentence }</li> }
    });
    html! {
        <>
            <h2 class={classes!("node-title", word(node.status))}>
                { status_mark(node.status) }
                { &*node.name }
                <span class="port">{ format!(":{}", node.port) }</span>
                <span class="status-word">{ word(node.status) }</span>
            </h2>
            <Toolbar class="verbs" label={format!("Actions for {}", node.name)}>{ for verbs }</Toolbar>
            { for waiting }
            { for in_line }
            if node.waiting == 0 && !by.is_empty() { { small("waits", format!("It is {}{by}.", word(node.status))) } }
            if !node.health.signs.is_empty() { <ul class="signs-list" aria-label="Faults">{ for signs }</ul> }
            { for node.doubted.clone().map(|doubted| small("waits", doubted)) }
            { for asked.map(|asked| answer(dispatch, asked)) }
            <table class="books whole">
                <caption>{ format!("Knows the newest of {} of {}", node.knows, node.of) }</caption>
                { heads("", &["Node", "Port", "Book", "Version", "From"]) }
                <tbody>{ for node.books.iter().take(ROWS_MAX).map(|book| row(dispatch, node, book)) }</tbody>
            </table>
            if more > 0 { { small("more", format!("and {more} more")) } }
            if node.knows_everybody {
                <h3>{ "Peers: everyone in the room" }</h3>
            } else {
                <h3>{ format!("Peers: {}", node.peers.len()) }</h3>
                { peers(dispatch, node, room) }
            }
            { small("facts", facts(node)) }
            { variables(node) }
            <h3>
                { "Faults of this node" }
            </h3>
            { node_faults(dispatch, "node", node) }
            <h3>{ "Last messages" }</h3>
            <ol class="last-messages">{ for last }</ol>
        </>
    }
}

/// The variables of a node whose protocol is a script.
pub fn variables(node: &NodeView) -> Html {
    if node.variables.is_empty() {
        return Html::default();
    }
    let rows = node.variables.iter().map(|(name, value)| {
        let cells = [("value", value.clone().into())];
        controls::row("", format!("this.{name}"), cells)
    });
    html! {
        <table class="variables">
            <caption>{ format!("What {} remembers", node.name) }</caption>
            <tbody>{ for rows }</tbody>
        </table>
    }
}

fn facts(node: &NodeView) -> String {
    let mut text = format!(
        "Sent {}, received {}. Remembers {}",
        node.sent,
        node.delivered,
        counted(node.seen.0 as u64, "message")
    );
    if node.seen.1 > 0 {
        text.push_str(&format!(", has forgotten {}", node.seen.1));
    }
    text.push('.');
    for (what, fact) in &node.facts {
        text.push_str(&format!(" {}: {fact}.", capital(what)));
    }
    if let Some(city) = node.city {
        text.push_str(&format!(" It is in {city}."));
    }
    if node.incarnation > 0 {
        let times = counted(node.incarnation.into(), "time");
        text.push_str(&format!(" Restarted {times}."));
    }
    text
}

fn row(dispatch: &Callback<Action>, node: &NodeView, book: &BookRow) -> Html {
    let when = book.heard_at.map_or(String::new(), |at| {
        format!(
            "Heard at {}, after {}. ",
            seconds(at),
            counted(book.hops.into(), "hop")
        )
    });
    let port = ("number", book.port.to_string().into());
    let why = html! {
        <td class="heard">
            <button
                type="button"
                class="why"
                title={format!("{when}Why does {} know this?", node.name)}
                onclick={press(dispatch, Action::Ask(node.id, book.origin))}
            >
                { book.source.to_string() }
            </button>
        </td>
    };
    book_row(book, Some(port), why)
}
