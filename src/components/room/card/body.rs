//! The parts of a full card: its table of books, its peers and its log.

use std::rc::Rc;

use yew::prelude::*;

use super::table::BooksTable;
use super::{RoomCardProps, name_with_left_mark};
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

/// The parts of a full card. If the card `has_tab_stops`, the Tab key stops at those that scroll. `status_line` stands above the log.
pub(super) fn full_body(
    props: &RoomCardProps,
    content: &CardView,
    status_line: Html,
    has_tab_stops: bool,
) -> Html {
    let (dispatch, node) = (&props.card_props.dispatch, &props.card_props.node);

    let onkeydown = Callback::from(stop_scroll_key_propagation);
    let name = &node.name;
    // Each group's title takes the space of a peer. The first title is always there.
    let slots_per_group = content.peers.iter().map(|group| group.people.len() + 1);
    let has_many_peers = slots_per_group.sum::<usize>() > UNSCROLLED_PEERS_MAX + 1;
    let log_items = content.log.iter().map(|line| {
        // A message that is received and passed on is one entry, but has two lines.
        let key = line.number * 2 + u64::from(line.is_outgoing);
        html! { <LogItem {key} {line} /> }
    });
    html! {
        <>
            if content.answer.is_some() { <RequestButton {dispatch} node_name={Rc::clone(name)} /> }
            { for content.answer.iter().map(|answer| card_answer(answer, content.has_books)) }
            if content.has_books {
                <CollapsibleBooksTable
                    {dispatch}
                    holder={node.id}
                    holder_name={Rc::clone(name)}
                    rows={&content.table}
                    unlisted_count={content.more_books}
                    lines_max={props.table_lines_max}
                    followed_origin={props.followed_origin}
                    {has_tab_stops}
                    has_failure_detector={content.keeps_watch}
                />
            }
            <div
                class="peers scrolls"
                role="group"
                aria-label={format!("Peers of {name}")}
                tabindex={tab_index(has_tab_stops && has_many_peers)}
                onkeydown={&onkeydown}
            >
                { for content.peers.iter().map(|group| peer_group(group, node.knows_everybody)) }
            </div>
            { facts_line(&content.facts) }
            <div class="card-events">
                { status_line }
                <ol
                    class="card-log scrolls"
                    aria-label={format!("Log of {name}, latest first")}
                    tabindex={tab_index(has_tab_stops)}
                    onclick={send_on_click(dispatch, Action::Room(RoomAction::FollowPointed))}
                    {onkeydown}
                >
                    { for log_items }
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
fn stop_scroll_key_propagation(event: KeyboardEvent) {
    if ["ArrowUp", "ArrowDown", "PageUp", "PageDown", "Home", "End"].contains(&&*event.key()) {
        event.stop_propagation();
    }
}

#[derive(PartialEq, Properties)]
struct CollapsibleBooksTableProps {
    dispatch: Callback<Action>,
    /// The node whose table it is.
    holder: NodeId,
    holder_name: Rc<str>,
    rows: Rc<Vec<TableRow>>,
    /// The number of books that have no row.
    unlisted_count: usize,
    /// The number of lines that fit.
    lines_max: usize,
    /// The origin of the followed news.
    followed_origin: Option<NodeId>,
    /// The Tab key may stop in it.
    has_tab_stops: bool,
    /// A failure detector runs.
    has_failure_detector: bool,
}

/// The table of books. If it does not fit, its last line counts the other rows, and switches to the whole table, which scrolls.
#[component]
fn CollapsibleBooksTable(props: &CollapsibleBooksTableProps) -> Html {
    let is_expanded = use_state_eq(|| false);
    let lines_max = props.lines_max.max(TABLE_LINES_MIN);
    let overflows = props.rows.len() > lines_max;
    let (rows, toggle_label): (Vec<TableRow>, _) = if overflows && !*is_expanded {
        let pinned: Vec<NodeId> = std::iter::once(props.holder)
            .chain(props.followed_origin)
            .collect();
        // The button takes the last line.
        let excerpt = Excerpt::of(&props.rows, &pinned, lines_max - 1);
        (excerpt.rows.into_iter().cloned().collect(), excerpt.rest)
    } else {
        (
            props.rows.iter().take(TABLE_ROWS_MAX).cloned().collect(),
            "Show only the news".to_owned(),
        )
    };
    // Rows beyond `TABLE_ROWS_MAX` are counted with the books that the view has left out.
    let truncated_row_count = if *is_expanded {
        props.rows.len() - rows.len()
    } else {
        0
    };
    let unlisted_count = props.unlisted_count + truncated_row_count;
    let can_scroll = overflows && *is_expanded || unlisted_count > 0;
    html! {
        <>
            <div
                class={classes!("card-table", "scrolls", overflows.then_some("long"))}
                role="group"
                aria-label={format!("Table of {}", props.holder_name)}
                tabindex={tab_index(props.has_tab_stops && can_scroll)}
                onkeydown={stop_scroll_key_propagation}
            >
                <BooksTable
                    dispatch={&props.dispatch}
                    holder={props.holder}
                    holder_name={Rc::clone(&props.holder_name)}
                    {rows}
                    has_failure_detector={props.has_failure_detector}
                />
                if unlisted_count > 0 { <p class="more">{ format!("and {unlisted_count} more") }</p> }
            </div>
            if overflows {
                <button
                    type="button"
                    class="other-rows inline"
                    tabindex={tab_index(props.has_tab_stops)}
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
                { name_with_left_mark(&person.name, person.has_left) }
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
