//! The messages in flight, in the order they were sent. The Log tab shows either these or the log.

use yew::prelude::*;

use super::panel::InspectorProps;
use crate::analysis::highlight::{Highlights, Pointed};
use crate::analysis::snapshot::{FlightRow, progress, seconds};
use crate::base::time::SimTime;
use crate::components::widgets::controls::{
    BAR_LEVEL_MAX, log_filter_field, named_table_head, paragraph, table_cell, toggle_button,
};
use crate::components::widgets::handlers::open_message_action;
use crate::page::action::Action;
use crate::page::inspector::action::{InspectorAction, Tab};

/// The columns of the table, each with its CSS class.
const COLUMNS: [(&str, &str); 5] = [
    ("number-column", "No."),
    ("ends-column", "From → to"),
    ("", "What"),
    ("ttl-column", "TTL"),
    ("effect-column", "Arrives"),
];

/// The button that switches from the `current_tab` list, the log or the messages in flight, to the other.
pub(super) fn in_flight_toggle(dispatch: &Callback<Action>, current_tab: Tab) -> Html {
    let is_on = current_tab == Tab::Flights;
    let other_tab = if is_on { Tab::Log } else { Tab::Flights };
    toggle_button(
        dispatch,
        "small",
        "In flight",
        is_on,
        Some(Action::Inspector(InspectorAction::Tab(other_tab))),
    )
}

/// The messages in flight.
pub(crate) fn in_flight_panel(props: &InspectorProps) -> Html {
    let dispatch = &props.dispatch;
    let rows = &props.view.flights;
    let total = props.view.flights_total;
    let now = props.snapshot.now;
    let list = if rows.is_empty() {
        match total {
            0 => paragraph("hint", "No messages in flight."),
            _ => paragraph("hint", "No message matches the filter."),
        }
    } else {
        html! {
            <table class="log flights">
                <caption class="unseen">{ "Messages in flight, oldest first" }</caption>
                { named_table_head(&COLUMNS) }
                <tbody>{ for rows.iter().map(|row| message_row(row, now, &props.lit, dispatch)) }</tbody>
            </table>
        }
    };
    html! {
        <>
            <div class="tools">
                { log_filter_field(dispatch, "flights-filter", "Filter the messages in flight", &props.view.filter.text) }
                <span class="total">{ format!("{total} in flight") }</span>
                { in_flight_toggle(dispatch, Tab::Flights) }
            </div>
            { list }
            if rows.len() < total && !rows.is_empty() {
                { paragraph("more", format!("The list shows {} of {total}.", rows.len())) }
            }
        </>
    }
}

/// The table row of a message, with a bar for its progress. A click opens it.
fn message_row(
    row: &FlightRow,
    now: SimTime,
    highlights: &Highlights,
    dispatch: &Callback<Action>,
) -> Html {
    let (arrival, bar_level) = match row.arrives_at {
        None => (row.rests.to_owned(), BAR_LEVEL_MAX),
        Some(time) => {
            let share = progress(row.sent_at, time, now);
            (seconds(time), (share * f64::from(BAR_LEVEL_MAX)) as u32)
        }
    };
    let ttl = row.ttl.map_or(String::new(), |ttl| ttl.to_string());
    let number = row.number;
    let route = format!("{} → {}", row.from, row.to);
    let cells = [("", route), ("said", row.said.clone()), ("number", ttl)];
    html! {
        <tr
            class={highlights.has_message(row.number).then_some("lit")}
            data-point={Pointed::Message(row.number).to_string()}
            onclick={dispatch.reform(move |event: MouseEvent| open_message_action(&event, vec![number]))}
        >
            <td class="number">
                <button type="button" class="why" aria-label={format!("Open message {}", row.number)}>
                    { row.number }
                </button>
            </td>
            { for cells.map(|(class, text)| table_cell((class, text.into()))) }
            <td class="at">{ arrival }<span class="bar" data-level={bar_level.to_string()}><span /></span></td>
        </tr>
    }
}
