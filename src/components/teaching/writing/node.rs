//! The node beside the editor: what it remembers, what it knows and why, and its log.

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use crate::analysis::why::Answer;
use crate::base::time::SimTime;
use crate::components::inspector::why::answer;
use crate::components::question::{RequestButton, answer as answer_to_question};
use crate::components::room::card::menu_below;
use crate::components::room::card::table::BooksTable;
use crate::components::widgets::controls::{row, small};
use crate::components::widgets::handlers::store_on_click;
use crate::components::widgets::icons::word;
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::toolbar::Toolbar;
use crate::display::highlight::Pointed;
use crate::display::people::{colour_class, initial};
use crate::display::snapshot::cards::{CardView, LogLine, TABLE_ROWS_MAX};
use crate::display::snapshot::{NodeView, Status};
use crate::page::action::Action;

#[derive(PartialEq, Properties)]
pub(crate) struct NodePanelProps {
    pub(crate) dispatch: Callback<Action>,
    pub(crate) node: Rc<NodeView>,
    /// Its card, which also has the nodes that it has not heard of.
    pub(crate) card: Option<Rc<CardView>>,
    pub(crate) answer: Option<Rc<Answer>>,
}

#[component]
pub(crate) fn NodePanel(props: &NodePanelProps) -> Html {
    let (dispatch, node) = (&props.dispatch, &props.node);
    let has_log = use_state_eq(|| false);
    let is_unfolded = use_state_eq(|| false);
    let scroll = use_node_ref();
    let question = props.answer.as_ref().map(|it| (it.node, it.origin));
    let (area, show_log) = (scroll.clone(), has_log.setter());
    // The answer is above the table, which may be long.
    use_effect_with(question, move |question| {
        if let Some(area) = area.cast::<Element>().filter(|_| question.is_some()) {
            show_log.set(false);
            area.set_scroll_top(0);
        }
    });
    let plain = || Rc::new(CardView::of(node, &[], SimTime::ZERO));
    let (id, card) = (node.id, props.card.clone().unwrap_or_else(plain));
    let its_row = card.table.iter().find(|row| row.person.id == id);
    let colour = its_row.and_then(|row| row.person.colour).map(colour_class);
    let rows: Vec<_> = card.table.iter().take(TABLE_ROWS_MAX).cloned().collect();
    let unlisted = card.more_books + card.table.len() - rows.len();
    // The heading has the port.
    let variables = node.variables.iter();
    let variables = variables.filter(|(name, _)| {
        name != "port" && (card.has_books || name != "books" && name != "seen")
    });
    let variables = variables.map(|(name, value)| {
        row(
            "",
            format!("this.{name}"),
            [("value", value.clone().into())],
        )
    });
    let part = |label: &'static str, is_log: bool| {
        let is_on = (*has_log == is_log).to_string();
        html! {
            <button type="button" class="segment" aria-pressed={is_on} onclick={store_on_click(&has_log, is_log)}>
                { label }
            </button>
        }
    };
    html! {
        <section class={classes!("node-pane", colour)} aria-label={format!("Node {}", node.name)}>
            <Toolbar class="node-top" label="Node">
                <h2>
                    <span class="avatar" aria-hidden="true" data-initial={initial(&node.name)} />
                    <span class="name">{ &*node.name }</span>
                    <span class="port">{ format!(":{}", node.port) }</span>
                    if node.status != Status::Up { <span class="status-word">{ word(node.status) }</span> }
                </h2>
                <div class="views">{ part("Memory", false) }{ part("Log", true) }</div>
                <button
                    type="button"
                    class="quiet wordless"
                    aria-haspopup="menu"
                    aria-label={format!("More for {}", node.name)}
                    onclick={dispatch.reform(move |event: MouseEvent| menu_below(&event, id))}
                >
                    { icon(lucide::ELLIPSIS) }
                </button>
            </Toolbar>
            if let Some(given) = &card.answer {
                <RequestButton {dispatch} name={Rc::clone(&node.name)} />
                { answer_to_question(given, false) }
            }
            <div
                class="node-scroll"
                ref={scroll}
                tabindex="0"
                role="group"
                aria-label={if *has_log { "Log, latest first" } else { "Memory" }}
            >
                if *has_log {
                    <ol class="node-log">{ for card.log.iter().map(Rc::as_ref).map(log_line) }</ol>
                    if card.log.is_empty() { { small("note", "Nothing has happened here yet.") } }
                } else {
                    if !node.variables.is_empty() {
                        <div class="node-variables">
                            <table class="variables" aria-label={format!("What {} remembers", node.name)}>
                                <tbody>{ for variables }</tbody>
                            </table>
                            <button
                                type="button"
                                class="quiet wordless"
                                title="Long values"
                                aria-label="Long values"
                                aria-expanded={is_unfolded.to_string()}
                                onclick={store_on_click(&is_unfolded, !*is_unfolded)}
                            >
                                { icon(lucide::CHEVRON_RIGHT) }
                            </button>
                        </div>
                    }
                    if let Some(asked) = &props.answer {
                        { answer(dispatch, asked) }
                    }
                    if card.has_books {
                        <div class="node-table">
                            <div>
                                <BooksTable {dispatch} holder={id} name={Rc::clone(&node.name)} {rows} has_why=true />
                                if unlisted > 0 { { small("note", format!("and {unlisted} more")) } }
                            </div>
                        </div>
                    }
                }
            </div>
        </section>
    }
}

/// A line of the log. A click on it, as on anything in the room, marks the code that ran for it.
fn log_line(line: &LogLine) -> Html {
    let pointed = Pointed::Entry(line.number);
    html! {
        <li key={line.number * 2 + u64::from(line.is_outgoing)} data-point={pointed.to_string()}>
            <button type="button" class="quiet">{ &line.sentence }</button>
        </li>
    }
}
