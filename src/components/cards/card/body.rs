//! The parts of a full card: its table of books, its peers and its log.

use std::rc::Rc;

use yew::prelude::*;

use super::log::{CardLog, stop_scroll_key_propagation};
use super::table::BooksTable;
use super::{RoomCardProps, name_with_left_mark, status_line, waiting_text};
use crate::analysis::snapshot::{NodeView, Status};
use crate::components::question::{RequestButton, card_answer};
use crate::components::widgets::controls::{send_on_click, tab_index};
use crate::components::widgets::icons::status_word;
use crate::draw::geometry::width_of;
use crate::draw::people::colour_class;
use crate::message::NodeId;
use crate::page::action::Action;
use crate::page::cards::action::CardsAction;
use crate::page::cards::contents::{CardView, PEERS, PeerGroup, Person, TABLE_ROWS_MAX, TableRow};
use crate::page::cards::excerpt::{Excerpt, named_peer_count};
use crate::page::cards::geometry::card::{CardLines, StatusPlace};
use crate::page::cards::geometry::table::TableColumns;
use crate::page::inspector::action::InspectorAction;

/// The parts of a full card. The card's height is fixed, so the log gets the lines that the other parts leave.
pub(super) fn full_body(props: &RoomCardProps, content: &CardView, is_hovered: bool) -> Html {
    let dispatch = &props.dispatch;
    let node = &props.node;
    let has_tab_stops = props.is_tab_stop || is_hovered;
    let lines = props.lines;

    let has_status = node.status != Status::Up || !node.health.signs.is_empty();
    let status_place = has_status.then(|| lines.status_place());
    let mut log_lines = lines.log - usize::from(status_place == Some(StatusPlace::Log));
    // Without an answer, as on a dead node's card, the log gets the answer's lines.
    if content.answer.is_none() {
        log_lines += lines.answer;
    }
    let has_facts =
        !content.facts.is_empty() && CardLines::has_room_for_facts(log_lines, props.has_tile);
    log_lines -= usize::from(has_facts);

    let has_table = content.has_books && lines.table > 0;

    html! {
        <>
            if let Some(answer) = content.answer.as_ref().filter(|_| !lines.hides_answer()) {
                <RequestButton {dispatch} node_name={Rc::clone(&node.name)} />
                { card_answer(answer, content.has_books) }
            }
            if status_place == Some(StatusPlace::Headings) {
                { status_line(node) }
            }
            if has_table {
                <ShortenedTable
                    {dispatch}
                    holder={node.id}
                    holder_name={Rc::clone(&node.name)}
                    rows={&content.table}
                    unlisted_count={content.more_books}
                    lines_max={lines.table}
                    // In a puzzle, this line is the only way to see the other rows.
                    has_line_for_rest={lines.has_line_for_rest || props.is_in_puzzle}
                    is_unfolded={lines.is_unfolded}
                    columns={lines.columns}
                    shared_rows={props.shared_rows.clone().unwrap_or_default()}
                    {has_tab_stops}
                    is_own_book_tab_stop={props.is_tab_stop}
                    holder_status={node.status}
                    typed_title={props.typed_title.clone()}
                    can_edit={!props.is_in_puzzle}
                    has_failure_detector={content.keeps_watch}
                    has_marks={content.has_marks}
                />
            }
            if lines.has_peers {
                { peers_line(props, content, status_place == Some(StatusPlace::BesidePeers)) }
            }
            if status_place == Some(StatusPlace::Log) { { status_line(node) } }
            if has_facts { { facts_line(&content.facts) } }
            <CardLog
                {dispatch}
                holder_name={Rc::clone(&node.name)}
                lines={content.log.clone()}
                visible_count={log_lines}
                line_width={lines.line_width}
                news_line={content.news_line}
                is_playing={props.is_playing}
                {is_hovered}
                open_message={props.open_message}
                is_tab_stop={has_tab_stops}
            />
        </>
    }
}

/// The line of peers. With `has_status`, the peers are followed by the node's status. It ends with the way to the node's whole log.
fn peers_line(props: &RoomCardProps, content: &CardView, has_status: bool) -> Html {
    /// The gap before the status, relative to the size of the letters.
    const GAP: f64 = 0.5;
    /// The same for the width of the button.
    const LOG_BUTTON: f64 = 3.0;
    let has_log_button = props.has_inspector && !has_status;
    let node = &props.node;
    let status = has_status.then(|| brief_status(node));
    let status_width = status.as_ref().map_or(0.0, |status| GAP + width_of(status));

    html! {
        <p class="peers">
            <Peers
                groups={content.peers.clone()}
                knows_everybody={node.knows_everybody}
                width={props.lines.line_width - if has_log_button { LOG_BUTTON } else { status_width }}
            />
            if let Some(status) = status { <span class="status-word" title={waiting_text(node)}>{ status }</span> }
            // The keyboard has Inspect in the card's menu.
            if has_log_button {
                <button
                    type="button"
                    class="whole-log inline"
                    tabindex="-1"
                    title={format!("The card has the newest event and the latest changes. Open the whole log of {}", node.name)}
                    onclick={send_on_click(&props.dispatch, Action::Inspector(InspectorAction::OpenLog(node.id)))}
                >
                    { "Log" }
                </button>
            }
        </p>
    }
}

/// Returns a node's status, or else its first fault, in a word.
fn brief_status(node: &NodeView) -> &'static str {
    match node.health.signs.first() {
        Some(fault) if node.status == Status::Up => fault.word,
        _ => status_word(node.status),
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

#[derive(PartialEq, Properties)]
struct ShortenedTableProps {
    dispatch: Callback<Action>,
    /// The node whose table it is.
    holder: NodeId,
    holder_name: Rc<str>,
    rows: Rc<Vec<TableRow>>,
    /// The number of books that have no row.
    unlisted_count: usize,
    /// The number of lines that fit.
    lines_max: usize,
    /// If it is shortened, the last of them is about the other rows.
    has_line_for_rest: bool,
    /// The user has asked for all rows.
    is_unfolded: bool,
    columns: TableColumns,
    shared_rows: Rc<Vec<NodeId>>,
    /// The Tab key may stop in it.
    has_tab_stops: bool,
    is_own_book_tab_stop: bool,
    holder_status: Status,
    typed_title: Option<String>,
    /// A click on the node's own favourite edits it.
    can_edit: bool,
    /// A failure detector runs.
    has_failure_detector: bool,
    has_marks: bool,
}

/// The rows of the table that fit. If there are more, its last line says how those stand, and unfolds the tables of all cards.
#[component]
fn ShortenedTable(props: &ShortenedTableProps) -> Html {
    let is_unfolded = props.is_unfolded;
    let is_shortened = props.rows.len() > props.lines_max && !is_unfolded;
    let has_toggle = is_unfolded || is_shortened && props.has_line_for_rest;
    let row_lines = props.lines_max - usize::from(has_toggle);

    let (rows, toggle_label): (Vec<TableRow>, _) = if is_shortened {
        let excerpt = Excerpt::of(&props.rows, props.holder, &props.shared_rows, row_lines);
        (excerpt.rows.into_iter().cloned().collect(), excerpt.rest)
    } else {
        let rows = props.rows.iter().take(TABLE_ROWS_MAX);
        (rows.cloned().collect(), "Show fewer rows".to_owned())
    };
    // Rows beyond `TABLE_ROWS_MAX` are counted with the books that the view has left out.
    let truncated_row_count = if is_shortened {
        0
    } else {
        props.rows.len() - rows.len()
    };
    let unlisted_count = props.unlisted_count + truncated_row_count;
    let can_scroll = rows.len() > row_lines || unlisted_count > 0;
    // With a single row, a button that edits the favourite would be too close to the toggle, so there is none.
    // The node's menu has the same action.
    let can_edit = props.can_edit && (row_lines > 1 || !has_toggle);
    let toggle = Action::Cards(CardsAction::UnfoldTables(!is_unfolded));
    html! {
        <>
            <div
                class={classes!("card-table", "scrolls", has_toggle.then_some("long"), is_shortened.then_some("shortened"))}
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
                    columns={props.columns}
                    has_tab_stop={props.is_own_book_tab_stop}
                    holder_status={props.holder_status}
                    typed_title={props.typed_title.clone()}
                    {can_edit}
                    has_failure_detector={props.has_failure_detector}
                    has_marks={props.has_marks}
                />
                if unlisted_count > 0 { <p class="more">{ format!("and {unlisted_count} more") }</p> }
            </div>
            if has_toggle {
                <button
                    type="button"
                    class="other-rows inline"
                    tabindex={tab_index(props.has_tab_stops)}
                    aria-expanded={is_unfolded.to_string()}
                    title={(!is_unfolded).then(|| format!("{toggle_label}. Click for whole tables on all cards."))}
                    onclick={send_on_click(&props.dispatch, toggle)}
                >
                    <span>{ toggle_label }</span>
                </button>
            }
        </>
    }
}

#[derive(PartialEq, Properties)]
struct PeersProps {
    groups: Vec<PeerGroup>,
    knows_everybody: bool,
    /// The width that they have, relative to the size of their letters.
    width: f64,
}

/// The peers: the first group by name as far as it fits, the others by their size. Pointing shows all names and ports.
#[component]
fn Peers(props: &PeersProps) -> Html {
    let groups = props.groups.iter().enumerate();
    groups
        .map(|(index, group)| peer_group(props, group, index == 0))
        .collect()
}

/// A group of peers with its label. Only the first group of a line has names; the peers that are not named are counted.
fn peer_group(props: &PeersProps, group: &PeerGroup, is_first: bool) -> Html {
    let named_count = if is_first {
        named_peer_count(&props.groups, props.width)
    } else {
        0
    };
    let (named, unnamed) = group.people.split_at(named_count);
    let rest_count = unnamed.len() + group.more;
    let mut tooltip_names: Vec<String> = unnamed.iter().map(name_and_port).collect();
    if group.more > 0 {
        tooltip_names.push("…".to_owned());
    }

    html! {
        <>
            <span class="peers-title" data-group={group.label.to_lowercase()}>{ &group.label }</span>
            if props.knows_everybody && group.label == PEERS {
                <span>{ "everyone" }</span>
            } else if group.people.is_empty() {
                <span>{ "none" }</span>
            } else {
                { for named.iter().map(peer_name) }
                if rest_count > 0 {
                    <span class="other-peers" title={tooltip_names.join(", ")}>
                        { format!("{}{rest_count}", if named.is_empty() { "" } else { "+" }) }
                    </span>
                }
            }
        </>
    }
}

/// A peer's name in its colour, with its port as a tooltip.
fn peer_name(person: &Person) -> Html {
    html! {
        <span class={classes!("who", person.colour.map(colour_class))} translate="no" title={name_and_port(person)}>
            { name_with_left_mark(&person.name, person.has_left) }
        </span>
    }
}

fn name_and_port(person: &Person) -> String {
    match person.port {
        Some(port) => format!("{} :{port}", person.name),
        None => person.name.to_string(),
    }
}
