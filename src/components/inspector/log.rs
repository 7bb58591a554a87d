//! The Log tab: events, latest first, with a filter and a pause, and never more rows than the page can handle.

use yew::prelude::*;

use super::in_flight::in_flight_toggle;
use super::node::node_panel;
use super::panel::InspectorProps;
use crate::analysis::highlight::{Highlights, Pointed};
use crate::analysis::snapshot::{LogRow, seconds};
use crate::base::time::{SimTime, tenths};
use crate::components::widgets::controls::{
    button, log_filter_field, named_table_head, paragraph, send_on_click, table_cell, toggle_button,
};
use crate::components::widgets::handlers::open_message_action;
use crate::components::widgets::toolbar::Toolbar;
use crate::page::action::{Action, SelectAction};
use crate::page::inspector::action::{InspectorAction, LogAction, Tab};
use crate::page::share::action::{FileKind, ShareAction};

/// The columns of the table, each with its CSS class.
const COLUMNS: [(&str, &str); 5] = [
    ("time-column", "Time"),
    ("ends-column", "From → to"),
    ("", "What"),
    ("ttl-column", "TTL"),
    ("effect-column", "Effect"),
];

/// The log. Above it stand the answer to "Why?", and the facts about the selected node if the log is limited to that.
pub(crate) fn log_panel(props: &InspectorProps) -> Html {
    let dispatch = &props.dispatch;
    let panel = &props.view;
    let is_paused = props.view.filter.before.is_some();
    let is_log_of_selected = props.view.is_log_of_selected;
    let selected_node = props.selected_node();
    let scope_label = selected_node.map_or(String::new(), |node| format!("Only {}", node.name));
    let toggle_pause = Action::Inspector(InspectorAction::Log(LogAction::Hold(!is_paused)));
    let pause_label = match panel.log_held_back {
        0 => "Hold".to_owned(),
        new_count => format!("Hold ({new_count} new)"),
    };
    let rows = panel
        .log
        .iter()
        .map(|row| entry_row(row, &props.lit, dispatch));
    let toggle_scope_action = selected_node.map(|_| {
        Action::Inspector(InspectorAction::Log(LogAction::OfSelected(
            !is_log_of_selected,
        )))
    });
    let node_detail = panel.detail.as_deref().filter(|_| is_log_of_selected);
    let empty_hint = match props.range {
        _ if !props.view.filter.text.is_empty() => "Nothing here matches the filter.",
        Some(_) => "Nothing happened in that time.",
        None => "Nothing has happened yet.",
    };
    html! {
        <>
            { node_panel(dispatch, node_detail, props.answer.as_deref()) }
            <Toolbar class="tools" label="Log">
                { log_filter_field(dispatch, "log-filter", "Filter the log", &props.view.filter.text) }
                if selected_node.is_some() {
                    { toggle_button(dispatch, "small", scope_label, is_log_of_selected, toggle_scope_action) }
                }
                { for props.range.map(|range| range_chip(dispatch, range)) }
                <span
                    title="Keep the log as it is while you read"
                >
                    { toggle_button(dispatch, "small", pause_label, is_paused, Some(toggle_pause)) }
                </span>
                { in_flight_toggle(dispatch, Tab::Log) }
            </Toolbar>
            { paragraph("note", "This is the network's log. A node does not learn which messages are lost.") }
            <div class="rows" role="log" aria-live="off" aria-label="Log">
                <table class="log">
                    <caption class="unseen">{ "What happened, latest first" }</caption>
                    { named_table_head(&COLUMNS) }
                    <tbody>{ for rows }</tbody>
                </table>
            </div>
            if panel.log.is_empty() {
                { paragraph("hint", empty_hint) }
            } else {
                <p class="more">
                    if panel.log_has_more {
                        { button(dispatch, "small", "Show older", Action::Inspector(InspectorAction::Log(LogAction::More))) }
                    }
                    { " " }
                    { button(dispatch, "small", "Save as text", Action::Share(ShareAction::Download(FileKind::Story))) }
                    if panel.log_dropped > 0 {
                        { format!(" The oldest {} entries were dropped.", panel.log_dropped) }
                    }
                </p>
            }
        </>
    }
}

/// A chip with the selected range of the run; a click removes the limit.
pub(crate) fn range_chip(dispatch: &Callback<Action>, (from, until): (SimTime, SimTime)) -> Html {
    // Tenths would not tell the ends of a short range apart.
    let format_time = if tenths(from) == tenths(until) {
        seconds
    } else {
        tenths
    };
    html! {
        <button
            type="button"
            class="chip range"
            title="Show the whole run again"
            onclick={send_on_click(dispatch, Action::Select(SelectAction::Range(None)))}
        >
            { format!("{} – {}", format_time(from), format_time(until)) }
            <span aria-hidden="true">{ " ✕" }</span>
            <span class="unseen">{ ": show the whole run again" }</span>
        </button>
    }
}

/// The table row of a log entry. A click opens its message.
fn entry_row(row: &LogRow, highlights: &Highlights, dispatch: &Callback<Action>) -> Html {
    let is_highlighted = row
        .message
        .is_some_and(|number| highlights.has_message(number));
    let parties = if row.to.is_empty() {
        row.from.to_string()
    } else {
        format!("{} → {}", row.from, row.to)
    };
    let ttl = row.ttl.map_or(String::new(), |ttl| ttl.to_string());
    let cells = [
        ("", parties),
        ("said", row.said.clone()),
        ("number", ttl),
        ("effect", row.effect.clone()),
    ];
    // No keys: while time passes every row changes anyway, and changing text is cheaper than moving rows.
    html! {
        <tr
            class={classes!(format!("tone-{}", row.tone.name()), is_highlighted.then_some("lit"))}
            title={row.sentence.clone()}
            data-point={Pointed::Entry(row.number).to_string()}
            onclick={row.message.map(|number| dispatch.reform(move |event: MouseEvent| open_message_action(&event, vec![number])))}
        >
            <td class="at">
                if let Some(number) = row.message {
                    <button
                        type="button"
                        class="why"
                        aria-label={format!("{}: open message {number}", seconds(row.at))}
                    >
                        { seconds(row.at) }
                    </button>
                } else {
                    { seconds(row.at) }
                }
            </td>
            { for cells.map(|(class, text)| table_cell((class, text.into()))) }
        </tr>
    }
}
