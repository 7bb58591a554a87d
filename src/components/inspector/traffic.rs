//! The traffic of a run as tables: by outcome, over time, by node and by link.

use yew::prelude::*;

use crate::analysis::snapshot::traffic::{ACCOUNTS_MAX, LinkTraffic, NodeTraffic};
use crate::analysis::snapshot::{Amount, TrafficView, bytes, seconds};
use crate::base::english::counted;
use crate::base::sort;
use crate::base::time::SimTime;
use crate::components::widgets::controls::{
    BAR_LEVEL_MAX, paragraph, send_on_click, table_cell, table_head, table_row,
};
use crate::components::widgets::keys::key_of;
use crate::page::action::{Action, SelectAction};

/// The sort orders of the table of nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum SortOrder {
    Name,
    Sent,
    Incoming,
    Undelivered,
}

/// The columns of the table of nodes: the order that a click gives, the heading and the tooltip.
const COLUMNS: [(SortOrder, &str, &str); 4] = [
    (SortOrder::Name, "Node", "Sort by name"),
    (SortOrder::Sent, "Sent", "Sort by bytes sent"),
    (
        SortOrder::Incoming,
        "Incoming",
        "Sort by bytes sent to the node",
    ),
    (
        SortOrder::Undelivered,
        "Not delivered",
        "Sort by messages, to or from the node, that were not delivered",
    ),
];

/// Properties of [`TrafficTables`].
#[derive(PartialEq, Properties)]
pub(crate) struct TrafficTablesProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The traffic.
    pub budget: std::rc::Rc<TrafficView>,
}

/// The traffic of a run.
#[component]
pub(crate) fn TrafficTables(props: &TrafficTablesProps) -> Html {
    let sort_order = use_state_eq(|| SortOrder::Sent);
    let traffic = &*props.budget;
    let outcome_rows = traffic.ends().into_iter().map(|(name, amount)| {
        let cells = [
            ("", amount.messages.to_string().into()),
            ("", bytes(amount.bytes).into()),
        ];
        table_row("", name, cells)
    });
    let mut nodes: Vec<&NodeTraffic> = traffic.nodes.iter().collect();
    let undelivered_count =
        |node: &NodeTraffic| node.out.gone().messages + node.into.gone().messages;
    match *sort_order {
        SortOrder::Name => sort::sort_by(&mut nodes, |a, b| a.name.cmp(&b.name)),
        SortOrder::Sent => {
            sort::sort_by_key(&mut nodes, |node| std::cmp::Reverse(node.out.sent.bytes));
        }
        SortOrder::Incoming => {
            sort::sort_by_key(&mut nodes, |node| std::cmp::Reverse(node.into.sent.bytes));
        }
        SortOrder::Undelivered => {
            sort::sort_by_key(&mut nodes, |node| {
                std::cmp::Reverse(undelivered_count(node))
            });
        }
    }
    let column_headers = COLUMNS.map(|(column_order, label, title)| {
        let onclick = {
            let sort_order = sort_order.clone();
            Callback::from(move |_: MouseEvent| sort_order.set(column_order))
        };
        let is_sorted_by = *sort_order == column_order;
        let aria_sort = match (is_sorted_by, column_order) {
            (false, _) => "none",
            (true, SortOrder::Name) => "ascending",
            (true, _) => "descending",
        };
        html! {
            <th scope="col" aria-sort={aria_sort}>
                <button type="button" class="why" {title} {onclick}>{ label }</button>
            </th>
        }
    });
    let unlisted_count = traffic.nodes_total - traffic.nodes.len();
    html! {
        <details class="budget" id="budget">
            <summary>{ "Traffic: messages and bytes, by node and by link" }</summary>
            <table class="tally">
                <caption class="unseen">{ "All messages by outcome" }</caption>
                { table_head("", &["Messages that were", "Number", "Bytes"]) }
                <tbody>{ for outcome_rows }</tbody>
            </table>
            { traffic_over_time_table(traffic) }
            <h3>{ "By node" }</h3>
            <table class="tally budget-nodes">
                <caption class="unseen">{ "Sent and incoming messages and bytes of each node" }</caption>
                <thead><tr>{ for column_headers }</tr></thead>
                <tbody>{ for nodes.into_iter().map(|node| node_row(node, &props.dispatch)) }</tbody>
            </table>
            if unlisted_count > 0 {
                { paragraph("more", format!("and {} with less traffic", counted(unlisted_count as u64, "node"))) }
            }
            <h3>
                { format!("The busiest of {}", counted(traffic.links_total as u64, "link")) }
            </h3>
            <table class="tally budget-links">
                <caption class="unseen">{ "The links that carried most bytes" }</caption>
                { table_head("", &["Link", "Sent", "Delivered", "Not delivered", "Waiting"]) }
                <tbody>{ for traffic.links.iter().map(link_row) }</tbody>
            </table>
            if traffic.other_links.messages > 0 {
                { paragraph("more", format!("and {} on other links: only the first {ACCOUNTS_MAX} links are counted \
                    individually", counted(traffic.other_links.messages, "message"))) }
            }
            { paragraph("note", "A message counts on the link it was sent on. Its bytes are those of its JSON.") }
        </details>
    }
}

/// Returns a cell with messages and bytes: its CSS class, which is empty, and its text.
fn amount_cell(amount: Amount) -> (&'static str, AttrValue) {
    let text = format!("{} · {}", amount.messages, bytes(amount.bytes));
    ("", text.into())
}

/// The table row of a node. A click on its name selects it.
fn node_row(node: &NodeTraffic, dispatch: &Callback<Action>) -> Html {
    let mut undelivered = node.out.gone();
    undelivered += node.into.gone();
    let on_select = send_on_click(dispatch, Action::Select(SelectAction::Node(Some(node.id))));
    html! {
        <tr key={key_of(node.id)}>
            <th scope="row"><button type="button" class="why" onclick={on_select}>{ &*node.name }</button></th>
            { for [amount_cell(node.out.sent), amount_cell(node.into.sent), amount_cell(undelivered)].map(table_cell) }
        </tr>
    }
}

/// The table row of a link.
fn link_row(link: &LinkTraffic) -> Html {
    let account = &link.account;
    let cells = [
        amount_cell(account.sent),
        amount_cell(account.delivered),
        amount_cell(account.gone()),
        ("", link.waiting.to_string().into()),
    ];
    table_row("", format!("{} → {}", link.from, link.to), cells)
}

/// The table of traffic by period of time.
fn traffic_over_time_table(traffic: &TrafficView) -> Html {
    let highest_bytes = traffic.spans.iter().map(|period| period.bytes).max();
    let highest_bytes = highest_bytes.unwrap_or(0).max(1);
    let rows = traffic.spans.iter().zip(0_u64..).map(|(period, index)| {
        let from = SimTime::from_micros(traffic.span.as_micros() * index);
        let bar_level = (period.bytes * u64::from(BAR_LEVEL_MAX)).div_ceil(highest_bytes);
        let cells = [period.sent, period.delivered, period.gone].map(|count| table_cell(("", count.to_string().into())));
        html! {
            <tr key={key_of(index)}>
                <th scope="row">{ format!("from {}", seconds(from)) }</th>
                { for cells }
                <td>{ bytes(period.bytes) }<span class="bar" data-level={bar_level.to_string()}><span /></span></td>
            </tr>
        }
    });
    html! {
        <>
            <h3>{ format!("Over time, by {}", traffic.span) }</h3>
            <table class="tally budget-time">
                <caption class="unseen">{ "Messages sent, delivered and not delivered over time" }</caption>
                { table_head("", &["When", "Sent", "Delivered", "Not delivered", "Bytes"]) }
                <tbody>{ for rows }</tbody>
            </table>
        </>
    }
}
