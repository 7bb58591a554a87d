//! The parts of a full card: its table of books, its peers and its log.

use std::rc::Rc;

use yew::prelude::*;

use super::table::BooksTable;
use super::{NodeCardProps, who};
use crate::components::question::{RequestButton, answer};
use crate::components::widgets::controls::press;
use crate::components::widgets::handlers::store_on_click;
use crate::display::excerpt::Excerpt;
use crate::display::highlight::Pointed;
use crate::display::people::colour_class;
use crate::message::NodeId;
use crate::page::action::{Action, RoomAction};

use crate::display::snapshot::cards::{
    CardView, LogLine, PEERS, PeerGroup, Person, TABLE_ROWS_MAX, TableRow,
};

/// The most peers that need no scrolling.
const FEW_PEERS: usize = 2;

/// Returns the parts of a full card. The Tab key stops at those that scroll if the card `is_active`; `state` heads the log.
pub(super) fn body(props: &NodeCardProps, view: &CardView, state: Html, is_active: bool) -> Html {
    let (dispatch, node) = (&props.card.dispatch, &props.card.node);
    let stop = |scrolls: bool| if is_active && scrolls { "0" } else { "-1" };
    let onkeydown = Callback::from(keep_scrolling_keys);
    let name = &node.name;
    let peers = view.peers.iter().map(|group| group.people.len() + 1);
    let has_many_peers = peers.sum::<usize>() > FEW_PEERS + 1;
    let lines = view.log.iter().map(|line| {
        let key = line.number * 2 + u64::from(line.is_outgoing);
        html! { <Line {key} {line} /> }
    });
    html! {
        <>
            if view.answer.is_some() { <RequestButton {dispatch} name={Rc::clone(name)} /> }
            { for view.answer.iter().map(|it| answer(it, view.has_books)) }
            if view.has_books {
                <CardTable
                    {dispatch}
                    holder={node.id}
                    name={Rc::clone(name)}
                    rows={&view.table}
                    unlisted={view.more_books}
                    lines={props.table_lines}
                    followed={props.followed}
                    {is_active}
                    keeps_watch={view.keeps_watch}
                />
            }
            <div
                class="peers scrolls"
                role="group"
                aria-label={format!("Peers of {name}")}
                tabindex={stop(has_many_peers)}
                onkeydown={&onkeydown}
            >
                { for view.peers.iter().map(|group| peer_group(group, node.knows_everybody)) }
            </div>
            { facts(&view.facts) }
            <div class="card-events">
                { state }
                <ol
                    class="card-log scrolls"
                    aria-label={format!("Log of {name}, latest first")}
                    tabindex={stop(true)}
                    onclick={press(dispatch, Action::Room(RoomAction::FollowPointed))}
                    {onkeydown}
                >
                    { for lines }
                </ol>
            </div>
        </>
    }
}

/// A line with as many facts as fit whole; the style sheet hides the others.
pub(super) fn facts(facts: &[String]) -> Html {
    html! {
        if !facts.is_empty() {
            <p class="card-facts" title={facts.join(", ")}>
                { for facts.iter().map(|fact| html! { <span>{ fact }</span> }) }
            </p>
        }
    }
}

/// Keeps the keys that scroll a part from going to other cards, or moving the time.
#[expect(clippy::needless_pass_by_value, reason = "it is a callback")]
fn keep_scrolling_keys(event: KeyboardEvent) {
    if ["ArrowUp", "ArrowDown", "PageUp", "PageDown", "Home", "End"].contains(&&*event.key()) {
        event.stop_propagation();
    }
}

#[derive(PartialEq, Properties)]
struct CardTableProps {
    dispatch: Callback<Action>,
    holder: NodeId,
    name: Rc<str>,
    rows: Rc<Vec<TableRow>>,
    /// The number of books that have no row.
    unlisted: usize,
    /// The number of lines that fit.
    lines: usize,
    /// The origin of the followed news.
    followed: Option<NodeId>,
    is_active: bool,
    keeps_watch: bool,
}

/// The table of books. If it does not fit, its last line counts the other rows, and switches to the whole table, which scrolls.
#[component]
fn CardTable(props: &CardTableProps) -> Html {
    let is_whole = use_state_eq(|| false);
    let is_long = props.rows.len() > props.lines.max(2);
    let (rows, rest) = if is_long && !*is_whole {
        let pinned: Vec<NodeId> = std::iter::once(props.holder)
            .chain(props.followed)
            .collect();
        let excerpt = Excerpt::of(&props.rows, &pinned, props.lines.max(2) - 1);
        (excerpt.rows.into_iter().cloned().collect(), excerpt.rest)
    } else {
        (
            props.rows.iter().take(TABLE_ROWS_MAX).cloned().collect(),
            "Show only the news".to_owned(),
        )
    };
    let rows: Vec<TableRow> = rows;
    let unlisted = props.unlisted
        + if *is_whole {
            props.rows.len() - rows.len()
        } else {
            0
        };
    let stop = |is_stop: bool| {
        if props.is_active && is_stop {
            "0"
        } else {
            "-1"
        }
    };
    html! {
        <>
            <div
                class={classes!("card-table", "scrolls", is_long.then_some("long"))}
                role="group"
                aria-label={format!("Table of {}", props.name)}
                tabindex={stop(is_long && *is_whole || unlisted > 0)}
                onkeydown={keep_scrolling_keys}
            >
                <BooksTable
                    dispatch={&props.dispatch}
                    holder={props.holder}
                    name={Rc::clone(&props.name)}
                    {rows}
                    keeps_watch={props.keeps_watch}
                />
                if unlisted > 0 { <p class="more">{ format!("and {unlisted} more") }</p> }
            </div>
            if is_long {
                <button
                    type="button"
                    class="other-rows inline"
                    tabindex={stop(true)}
                    aria-expanded={is_whole.to_string()}
                    onclick={store_on_click(&is_whole, !*is_whole)}
                >
                    { rest }
                </button>
            }
        </>
    }
}

/// The number of peers that fit into one line of a card.
const PEERS_IN_A_LINE: usize = 2;

fn peer_group(group: &PeerGroup, knows_everybody: bool) -> Html {
    let peer = |person: &Person| {
        html! {
            <span class={classes!("who", person.colour.map(colour_class))}>
                { who(&person.name, person.has_left) }
                if let Some(port) = person.port { <span class="port">{ format!(" :{port}") }</span> }
            </span>
        }
    };
    // A long group may be cut off between two lines, and would look complete without its size.
    let size = group.people.len() + group.more;
    let title = if size > PEERS_IN_A_LINE && !knows_everybody {
        format!("{} ({size})", group.label)
    } else {
        group.label.to_string()
    };
    html! {
        <p data-group={group.label.to_lowercase()}>
            <span class="peers-title">{ title }</span>
            if knows_everybody && group.label == PEERS {
                <span>{ "everyone" }</span>
            } else {
                { for group.people.iter().map(peer) }
                if group.more > 0 {
                    <span>{ format!("+{}", group.more) }</span>
                } else if group.people.is_empty() {
                    <span>{ "none" }</span>
                }
            }
        </p>
    }
}

#[derive(PartialEq, Properties)]
struct LineProps {
    line: Rc<LogLine>,
}

/// A line of the log. It is a component so that only new lines are rendered.
#[component]
fn Line(LineProps { line }: &LineProps) -> Html {
    let tenths = line.at.as_micros() / 100_000;
    let (arrow, way) = if line.is_outgoing {
        ("→ ", "to ")
    } else {
        ("← ", "from ")
    };
    let colon = if line.content.is_empty() { "" } else { ": " };
    html! {
        <li
            class={format!("tone-{}", line.tone.name())}
            title={line.sentence.clone()}
            data-point={Pointed::Entry(line.number).to_string()}
        >
            <span class="at">{ format!("{}.{}", tenths / 10, tenths % 10) }</span>
            <span class="what">
                if !line.partner.is_empty() {
                    <span aria-hidden="true">{ arrow }</span>
                    <span class="unseen">{ way }</span>
                    { format!("{}{colon}", line.partner) }
                }
                { &line.content }
            </span>
            <span class="outcome">{ &line.outcome }</span>
        </li>
    }
}
