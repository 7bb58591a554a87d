//! The parts of a full card: its table of books, its peers and its log.

use std::rc::Rc;

use yew::prelude::*;

use super::table::BooksTable;
use super::{NodeCardProps, display_name};
use crate::components::question::{RequestButton, card_answer};
use crate::components::widgets::controls::{send_on_click, tab_index};
use crate::components::widgets::handlers::store_on_click;
use crate::display::excerpt::Excerpt;
use crate::display::highlight::Pointed;
use crate::display::people::colour_class;
use crate::message::NodeId;
use crate::page::action::{Action, RoomAction};

use crate::display::snapshot::cards::{
    CardView, LogLine, PEERS, PeerGroup, Person, TABLE_ROWS_MAX, TableRow,
};

/// The fewest lines of a table: one row, and the button that shows the others.
const TABLE_LINES_MIN: usize = 2;

/// The most peers that need no scrolling.
const UNSCROLLED_PEERS_MAX: usize = 2;

/// The parts of a full card. If the card `is_active`, the Tab key stops at those that scroll. `state_line` stands above the log.
pub(super) fn full_body(
    props: &NodeCardProps,
    view: &CardView,
    state_line: Html,
    is_active: bool,
) -> Html {
    let (dispatch, node) = (&props.card.dispatch, &props.card.node);

    let onkeydown = Callback::from(keep_scrolling_keys);
    let name = &node.name;
    // Each group's title takes as much space as a peer.
    let group_sizes = view.peers.iter().map(|group| group.people.len() + 1);
    let has_many_peers = group_sizes.sum::<usize>() > UNSCROLLED_PEERS_MAX + 1;
    let lines = view.log.iter().map(|line| {
        let key = line.number * 2 + u64::from(line.is_outgoing);
        html! { <LogItem {key} {line} /> }
    });
    html! {
        <>
            if view.answer.is_some() { <RequestButton {dispatch} name={Rc::clone(name)} /> }
            { for view.answer.iter().map(|answer| card_answer(answer, view.has_books)) }
            if view.has_books {
                <CardTable
                    {dispatch}
                    holder={node.id}
                    name={Rc::clone(name)}
                    rows={&view.table}
                    unlisted={view.more_books}
                    lines_max={props.table_lines}
                    followed_origin={props.followed_origin}
                    {is_active}
                    has_failure_detector={view.keeps_watch}
                />
            }
            <div
                class="peers scrolls"
                role="group"
                aria-label={format!("Peers of {name}")}
                tabindex={tab_index(is_active && has_many_peers)}
                onkeydown={&onkeydown}
            >
                { for view.peers.iter().map(|group| peer_group(group, node.knows_everybody)) }
            </div>
            { facts_line(&view.facts) }
            <div class="card-events">
                { state_line }
                <ol
                    class="card-log scrolls"
                    aria-label={format!("Log of {name}, latest first")}
                    tabindex={tab_index(is_active)}
                    onclick={send_on_click(dispatch, Action::Room(RoomAction::FollowPointed))}
                    {onkeydown}
                >
                    { for lines }
                </ol>
            </div>
        </>
    }
}

/// A line with as many facts as fit whole; the style sheet hides the others.
pub(super) fn facts_line(facts: &[String]) -> Html {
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
    /// The node whose table it is.
    holder: NodeId,
    name: Rc<str>,
    rows: Rc<Vec<TableRow>>,
    /// The number of books that have no row.
    unlisted: usize,
    /// The number of lines that fit.
    lines_max: usize,
    /// The origin of the followed news.
    followed_origin: Option<NodeId>,
    /// The Tab key may stop in it.
    is_active: bool,
    /// A failure detector runs.
    has_failure_detector: bool,
}

/// The table of books. If it does not fit, its last line counts the other rows, and switches to the whole table, which scrolls.
#[component]
fn CardTable(props: &CardTableProps) -> Html {
    let is_expanded = use_state_eq(|| false);
    let line_count = props.lines_max.max(TABLE_LINES_MIN);
    let is_long = props.rows.len() > line_count;
    let (rows, toggle_label): (Vec<TableRow>, _) = if is_long && !*is_expanded {
        let pinned: Vec<NodeId> = std::iter::once(props.holder)
            .chain(props.followed_origin)
            .collect();
        // The button takes the last line.
        let excerpt = Excerpt::of(&props.rows, &pinned, line_count - 1);
        (excerpt.rows.into_iter().cloned().collect(), excerpt.rest)
    } else {
        (
            props.rows.iter().take(TABLE_ROWS_MAX).cloned().collect(),
            "Show only the news".to_owned(),
        )
    };
    let cut_off = if *is_expanded {
        props.rows.len() - rows.len()
    } else {
        0
    };
    let unlisted = props.unlisted + cut_off;
    let can_scroll = is_long && *is_expanded || unlisted > 0;
    html! {
        <>
            <div
                class={classes!("card-table", "scrolls", is_long.then_some("long"))}
                role="group"
                aria-label={format!("Table of {}", props.name)}
                tabindex={tab_index(props.is_active && can_scroll)}
                onkeydown={keep_scrolling_keys}
            >
                <BooksTable
                    dispatch={&props.dispatch}
                    holder={props.holder}
                    name={Rc::clone(&props.name)}
                    {rows}
                    has_failure_detector={props.has_failure_detector}
                />
                if unlisted > 0 { <p class="more">{ format!("and {unlisted} more") }</p> }
            </div>
            if is_long {
                <button
                    type="button"
                    class="other-rows inline"
                    tabindex={tab_index(props.is_active)}
                    aria-expanded={is_expanded.to_string()}
                    onclick={store_on_click(&is_expanded, !*is_expanded)}
                >
                    { toggle_label }
                </button>
            }
        </>
    }
}

/// The number of peers that fit into one line of a card.
const PEERS_IN_A_LINE: usize = 2;

/// A line with the title of a group of peers, and their names.
fn peer_group(group: &PeerGroup, knows_everybody: bool) -> Html {
    let peer_name = |person: &Person| {
        html! {
            <span class={classes!("who", person.colour.map(colour_class))}>
                { display_name(&person.name, person.has_left) }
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
                { for group.people.iter().map(peer_name) }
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
struct LogItemProps {
    line: Rc<LogLine>,
}

/// A line of the log. It is a component so that only new lines are rendered.
#[component]
fn LogItem(LogItemProps { line }: &LogItemProps) -> Html {
    let tenths = line.at.as_micros() / 100_000;
    let (arrow, direction) = if line.is_outgoing {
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
                    <span class="unseen">{ direction }</span>
                    { format!("{}{colon}", line.partner) }
                }
                { &line.content }
            </span>
            <span class="outcome">{ &line.outcome }</span>
        </li>
    }
}
