//! The traffic of a run as tables: by outcome, over time, by node and by link.

use yew::prelude::*;

use crate::base::english::counted;
use crate::base::sort;
use crate::base::time::SimTime;
use crate::components::widgets::controls::{cell, heads, press, row, small};
use crate::display::snapshot::{
    ACCOUNTS_MAX, Amount, LinkTraffic, NodeTraffic, TrafficView, bytes, seconds,
};
use crate::page::action::Action;

/// The sort orders of the table of nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Grouping {
    Name,
    Out,
    In,
    Gone,
}

const COLUMNS: [(Grouping, &str, &str); 4] = [
    (Grouping::Name, "Node", "Sort by name"),
    (Grouping::Out, "Sent", "Sort by messages sent"),
    (
        Grouping::In,
        "Incoming",
        "Sort by messages sent to the node",
    ),
    (
        Grouping::Gone,
        "Not delivered",
        "Sort by messages, to or from the node, that were not delivered",
    ),
];

/// Properties of [`BudgetView`].
#[derive(PartialEq, Properties)]
pub struct BudgetViewProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The traffic.
    pub budget: std::rc::Rc<TrafficView>,
}

/// The traffic of a run.
#[component]
pub fn BudgetView(props: &BudgetViewProps) -> Html {
    let by = use_state_eq(|| Grouping::Out);
    let budget = &*props.budget;
    let ends = budget.ends().into_iter().map(|(name, amount)| {
        let cells = [
            ("", amount.messages.to_string().into()),
            ("", bytes(amount.bytes).into()),
        ];
        row("", name, cells)
    });
    let mut nodes: Vec<&NodeTraffic> = budget.nodes.iter().collect();
    let gone = |node: &NodeTraffic| node.out.gone().messages + node.into.gone().messages;
    match *by {
        Grouping::Name => sort::sort_by(&mut nodes, |a, b| a.name.cmp(&b.name)),
        Grouping::Out => {
            sort::sort_by_key(&mut nodes, |node| std::cmp::Reverse(node.out.sent.bytes));
        }
        Grouping::In => {
            sort::sort_by_key(&mut nodes, |node| std::cmp::Reverse(node.into.sent.bytes));
        }
        Grouping::Gone => sort::sort_by_key(&mut nodes, |node| std::cmp::Reverse(gone(node))),
    }
    let columns = COLUMNS.map(|(column, label, title)| {
        let onclick = {
            let by = by.clone();
            Callback::from(move |_: MouseEvent| by.set(column))
        };
        let is_by = *by == column;
        let sort = match (is_by, column) {
            (false, _) => "none",
            (true, Grouping::Name) => "ascending",
            (true, _) => "descending",
        };
        html! {
            <th key={label} scope="col" aria-sort={sort}>
                <button type="button" class="why" {title} {onclick}>{ label }</button>
            </th>
        }
    });
    let hidden = budget.nodes_total - budget.nodes.len();
    html! {
        <details class="budget" id="budget">
            <summary>{ "Traffic: messages and bytes, by node and by link" }</summary>
            <table class="tally">
                <caption class="unseen">{ "All messages by outcome" }</caption>
                { heads("", &["Messages that were", "Number", "Bytes"]) }
                <tbody>{ for ends }</tbody>
            </table>
            { over_time(budget) }
            <h3>{ "By node" }</h3>
            <table class="tally budget-nodes">
                <caption class="unseen">{ "Sent and incoming messages and bytes of each node" }</caption>
                <thead><tr>{ for columns }</tr></thead>
                <tbody>{ for nodes.into_iter().map(|node| of_node(node, &props.dispatch)) }</tbody>
            </table>
            if hidden > 0 { { small("more", format!("and {} with less traffic", counted(hidden as u64, "node"))) } }
            <h3>{ format!("The busiest of {}", counted(budget.links_total as u64, "link")) }</h3>
            <table class="tally budget-links">
                <caption class="unseen">{ "The links that carried most bytes" }</caption>
                { heads("", &["Link", "Sent", "Delivered", "Not delivered", "Waiting"]) }
                <tbody>{ for budget.links.iter().map(link_row) }</tbody>
            </table>
            if budget.other_links.messages > 0 {
                { small("more", format!("and {} on other links: only the first {ACCOUNTS_MAX} links are counted \
                    individually", counted(budget.other_links.messages, "message"))) }
            }
            { small("note", "A message counts on the link it was sent on. Its bytes are those of its JSON.") }
        </details>
    }
}

/// Returns messages and bytes as one cell.
fn amount_cell(amount: Amount) -> (&'static str, AttrValue) {
    let text = format!("{} · {}", amount.messages, bytes(amount.bytes));
    ("", text.into())
}

fn of_node(node: &NodeTraffic, dispatch: &Callback<Action>) -> Html {
    let mut gone = node.out.gone();
    gone += node.into.gone();
    let select = press(dispatch, Action::Select(Some(node.id)));
    html! {
        <tr key={node.id.0}>
            <th scope="row"><button type="button" class="why" onclick={select}>{ &*node.name }</button></th>
            { for [amount_cell(node.out.sent), amount_cell(node.into.sent), amount_cell(gone)].map(cell) }
        </tr>
    }
}

fn link_row(link: &LinkTraffic) -> Html {
    let account = &link.account;
    let cells = [
        amount_cell(account.sent),
        amount_cell(account.delivered),
        amount_cell(account.gone()),
        ("", link.waiting.to_string().into()),
    ];
    row("", format!("{} → {}", link.from, link.to), cells)
}

fn over_time(budget: &TrafficView) -> Html {
    let most = budget.spans.iter().map(|span| span.bytes).max();
    let most = most.unwrap_or(0).max(1);
    let rows = budget.spans.iter().zip(0_u64..).map(|(span, place)| {
        let from = SimTime::from_micros(budget.span.as_micros() * place);
        let level = (span.bytes * 20).div_ceil(most);
        let cells = [span.sent, span.delivered, span.gone].map(|n| cell(("", n.to_string().into())));
        html! {
            <tr key={place}>
                <th scope="row">{ format!("from {}", seconds(from)) }</th>
                { for cells }
                <td>{ bytes(span.bytes) }<span class="bar" data-level={level.to_string()}><span /></span></td>
            </tr>
        }
    });
    html! {
        <>
            <h3>{ format!("Over time, by {}", budget.span) }</h3>
            <table class="tally budget-time">
                <caption class="unseen">{ "Messages sent, delivered and not delivered over time" }</caption>
                { heads("", &["When", "Sent", "Delivered", "Not delivered", "Bytes"]) }
                <tbody>{ for rows }</tbody>
            </table>
        </>
    }
}
