//! The node beside the editor: what it remembers, what it knows and why, and its log.

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use crate::analysis::card_log::LogLine;
use crate::analysis::highlight::Pointed;
use crate::analysis::snapshot::{NodeView, Status};
use crate::analysis::why::Answer;
use crate::base::english::counted;
use crate::components::cards::card::open_menu_below;
use crate::components::cards::card::table::BooksTable;
use crate::components::inspector::why::answer_section;
use crate::components::question::{RequestButton, card_answer};
use crate::components::widgets::controls::{paragraph, table_row};
use crate::components::widgets::handlers::{open_message_action, store_on_click};
use crate::components::widgets::icons::status_word;
use crate::components::widgets::keys::key_of;
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::toolbar::Toolbar;
use crate::draw::people::colour_class;
use crate::page::action::Action;
use crate::page::cards::contents::{CardView, TABLE_ROWS_MAX};
use crate::page::write::memory::{MapTable, Memory};

#[derive(PartialEq, Properties)]
pub(crate) struct NodePanelProps {
    pub(crate) dispatch: Callback<Action>,
    pub(crate) node: Rc<NodeView>,
    /// Its card, which also has the nodes that it has not heard of.
    pub(crate) card: Rc<CardView>,
    /// The fields of its script in full.
    pub(crate) memory: Rc<Memory>,
    /// The answer to why the node knows something, or does not, if that was asked.
    pub(crate) why_answer: Option<Rc<Answer>>,
    /// A favourite that the user has typed and not set yet.
    pub(crate) typed_title: Option<String>,
}

/// The two contents of the panel.
#[derive(Clone, Copy, PartialEq)]
enum NodeTab {
    Memory,
    Log,
}

/// The panel.
#[component]
pub(crate) fn NodePanel(props: &NodePanelProps) -> Html {
    let dispatch = &props.dispatch;
    let node = &props.node;
    let current_tab = use_state_eq(|| NodeTab::Memory);
    let shows_log = *current_tab == NodeTab::Log;
    let shows_long_values = use_state_eq(|| false);
    let scroll_area = use_node_ref();
    use_scroll_to_answer(props, &scroll_area, current_tab.setter());

    let card = &props.card;
    let row_of_node = card.table.iter().find(|row| row.person.id == node.id);
    let colour = row_of_node
        .and_then(|row| row.person.colour)
        .map(colour_class);
    let Memory { values, tables } = &*props.memory;
    let has_maps = !tables.is_empty();

    html! {
        <section
            class={classes!("node-pane", colour, has_maps.then_some("has-maps"))}
            aria-label={format!("Node {}", node.name)}
        >
            { top_bar(dispatch, node, &current_tab) }
            <div
                class="node-scroll"
                ref={scroll_area}
                tabindex="0"
                role="group"
                aria-label={if shows_log { "Log, latest first" } else { "Memory" }}
            >
                if let Some(node_answer) = &card.answer {
                    <RequestButton {dispatch} node_name={Rc::clone(&node.name)} />
                    { card_answer(node_answer, has_maps && !shows_log) }
                }
                if shows_log {
                    <ol class="node-log">{ for card.log.iter().map(|line| log_line(dispatch, line)) }</ol>
                    if card.log.is_empty() { { paragraph("note", "Nothing has happened here yet.") } }
                } else {
                    if !values.is_empty() { { foldable_variables(node, values, card.has_books, &shows_long_values) } }
                    if let Some(why_answer) = &props.why_answer { { answer_section(dispatch, why_answer) } }
                    <>{ for tables.iter().map(map_table) }</>
                    if let Some((title, version)) = &card.overwritten_favourite { { overwritten_note(title, *version) } }
                    if card.has_books { { known_books(props, card) } }
                }
            </div>
        </section>
    }
}

/// Opens the tab Memory and scrolls to its top when "Why?" is asked about another cell. The answer is above the table, which may be long.
#[hook]
fn use_scroll_to_answer(
    props: &NodePanelProps,
    scroll_area: &NodeRef,
    tab_setter: UseStateSetter<NodeTab>,
) {
    let why_cell = props
        .why_answer
        .as_ref()
        .map(|answer| (answer.node, answer.origin));
    let scroll_area = scroll_area.clone();
    use_effect_with(why_cell, move |why_cell| {
        if why_cell.is_some()
            && let Some(area) = scroll_area.cast::<Element>()
        {
            tab_setter.set(NodeTab::Memory);
            area.set_scroll_top(0);
        }
    });
}

/// The top of the panel: the node's name, the two tabs, and the button that opens its menu.
fn top_bar(
    dispatch: &Callback<Action>,
    node: &NodeView,
    current_tab: &UseStateHandle<NodeTab>,
) -> Html {
    let id = node.id;

    html! {
        <Toolbar class="node-top" label="Node">
            <h2>
                <span class="avatar" aria-hidden="true" />
                <span class="name" translate="no">{ &*node.name }</span>
                <span class="port" translate="no">{ format!(":{}", node.port) }</span>
                if node.status != Status::Up { <span class="status-word">{ status_word(node.status) }</span> }
            </h2>
            <div class="views">
                { tab_button("Memory", NodeTab::Memory, current_tab) }
                { tab_button("Log", NodeTab::Log, current_tab) }
            </div>
            <button
                type="button"
                class="quiet wordless"
                aria-haspopup="true"
                aria-label={format!("More for {}", node.name)}
                onclick={dispatch.reform(move |event: MouseEvent| open_menu_below(&event, id))}
            >
                { icon(lucide::ELLIPSIS) }
            </button>
        </Toolbar>
    }
}

/// The button that opens a tab.
fn tab_button(label: &'static str, tab: NodeTab, current_tab: &UseStateHandle<NodeTab>) -> Html {
    let is_open = **current_tab == tab;
    html! {
        <button
            type="button"
            class="segment"
            aria-pressed={is_open.to_string()}
            onclick={store_on_click(current_tab, tab)}
        >
            { label }
        </button>
    }
}

/// The note that gives a node's real favourite when its script has put something else into its own row.
fn overwritten_note(title: &str, version: u64) -> Html {
    html! {
        <p class="note overwritten">
            { "Its own row is overwritten: its favourite is " }
            <span translate="no">{ format!("{title} (v{version})") }</span>
            { "." }
        </p>
    }
}

/// The table of the favourites that a node knows, with the number of rows that it leaves out.
fn known_books(props: &NodePanelProps, card: &CardView) -> Html {
    let NodePanelProps { dispatch, node, .. } = props;
    let rows: Vec<_> = card.table.iter().take(TABLE_ROWS_MAX).cloned().collect();
    let unlisted_count = card.more_books + card.table.len() - rows.len();

    html! {
        <div class="node-table">
            <div>
                <BooksTable
                    {dispatch}
                    holder={node.id}
                    holder_name={Rc::clone(&node.name)}
                    {rows}
                    has_why_buttons=true
                    typed_title={props.typed_title.clone()}
                    has_tab_stop=true
                    holder_status={node.status}
                />
                if unlisted_count > 0 { { paragraph("note", format!("and {unlisted_count} more")) } }
            </div>
        </div>
    }
}

/// The variables of a node's script, with a button that unfolds long values. Without `has_books`, those for books are left out.
fn foldable_variables(
    node: &NodeView,
    values: &[(String, String)],
    has_books: bool,
    shows_long_values: &UseStateHandle<bool>,
) -> Html {
    // The heading has the port.
    let variables = values
        .iter()
        .filter(|(name, _)| name != "port" && (has_books || name != "books" && name != "seen"));
    let rows = variables.map(|(name, value)| {
        table_row(
            "",
            format!("this.{name}"),
            [("value", value.clone().into())],
        )
    });
    html! {
        <div class={classes!("node-variables", shows_long_values.then_some("long-values"))}>
            <table class="variables" aria-label={format!("What {} remembers", node.name)}>
                <tbody>{ for rows }</tbody>
            </table>
            <button
                type="button"
                class="quiet wordless"
                title="Long values"
                aria-label="Long values"
                aria-expanded={shows_long_values.to_string()}
                onclick={store_on_click(shows_long_values, !**shows_long_values)}
            >
                { icon(lucide::CHEVRON_RIGHT) }
            </button>
        </div>
    }
}

/// A map of a node's script, which can be folded.
fn map_table(table: &MapTable) -> Html {
    let name = format!("this.{}", table.name);
    let rows = table.rows.iter().map(|(key, cells)| {
        let cells = cells.iter().map(|cell| html! { <td>{ cell }</td> });
        html! { <tr><th scope="row">{ key }</th>{ for cells }</tr> }
    });
    let headings = table
        .columns
        .iter()
        .map(|column| html! { <th scope="col">{ column }</th> });
    let unlisted_count = table.key_count - table.rows.len();
    html! {
        <details class="node-map" open=true>
            <summary>
                <code translate="no">{ &name }</code>
                { format!(" has {}", counted(table.key_count as u64, "key")) }
            </summary>
            <table aria-label={name.clone()} translate="no">
                if !table.columns.is_empty() { <thead><tr><td />{ for headings }</tr></thead> }
                <tbody>{ for rows }</tbody>
            </table>
            if unlisted_count > 0 { { paragraph("note", format!("and {unlisted_count} more")) } }
        </details>
    }
}

/// A line of the log, which opens its message. By its `data-point`, a click also marks the code that ran.
fn log_line(dispatch: &Callback<Action>, line: &LogLine) -> Html {
    let pointed = Pointed::Entry(line.number);
    let numbers = line.messages.clone();
    let onclick = (!numbers.is_empty()).then(|| {
        dispatch.reform(move |event: MouseEvent| open_message_action(&event, numbers.clone()))
    });
    html! {
        <li key={key_of(line.id())} data-point={pointed.to_string()}>
            <button type="button" class={classes!("quiet", line.is_print.then_some("printed"))} {onclick}>
                { &line.sentence }
                if let Some(fate) = &line.fate {
                    <span class="fate" title="Only the network knows this. The node does not.">
                        { format!("network: {fate}") }
                    </span>
                }
            </button>
        </li>
    }
}
