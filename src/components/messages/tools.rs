//! The menu of the Messages view.

use yew::prelude::*;

use super::MessagesProps;
use crate::analysis::lanes::{EventStep, LaneOrder, LaneSeat, SPANS, Zoom};
use crate::components::widgets::controls::{
    button, checkbox, index_or_zero, labelled_select, paragraph, save_picture_buttons,
    send_on_click, toggle_button,
};
use crate::page::action::Action;
use crate::page::messages::action::MessagesAction;
use crate::page::share::action::Sheet;

pub(super) fn menu(props: &MessagesProps) -> Html {
    let on_other_talk = props
        .dispatch
        .reform(|it| Action::Messages(MessagesAction::OtherTalk(it)));
    html! {
        <>
            <div data-stays="">
                if props.view.fits_subject.is_some() {
                    { checkbox("other-talk", "Show other talk too", props.view.has_other_talk, on_other_talk) }
                }
                { time_tools(props) }
                { event_tools(props) }
                { lane_tools(props) }
            </div>
            { export_tools(props) }
        </>
    }
}

/// The tools that choose the time on display.
fn time_tools(props: &MessagesProps) -> Html {
    let dispatch = &props.dispatch;
    let mut span_labels: Vec<AttrValue> = SPANS.map(|(_, label)| label.into()).to_vec();
    span_labels.extend(props.view.fits_subject.map(|_| "what is followed".into()));
    span_labels.extend(props.range.map(|_| "a selected range".into()));
    let selected_index = if props.range.is_some() || props.view.fits_subject == Some(true) {
        span_labels.len() - 1
    } else {
        props.view.span
    };
    let on_span = {
        let subject_index = props.view.fits_subject.map(|_| SPANS.len());
        dispatch.reform(move |index| {
            Action::Messages(if Some(index) == subject_index {
                MessagesAction::FitSubject
            } else {
                MessagesAction::Span(index)
            })
        })
    };
    let zoom_actions = [
        ("+", "Zoom in (+)", Zoom::In(None)),
        ("−", "Zoom out (-)", Zoom::Out(None)),
        ("Fit", "Fit: the whole run (0)", Zoom::Fit),
        ("◂", "Earlier (Shift + ←)", Zoom::Earlier),
        ("▸", "Later (Shift + →)", Zoom::Later),
    ];
    let zoom_buttons = zoom_actions.map(|(symbol, label, zoom)| {
        symbol_button(dispatch, symbol, label, MessagesAction::Zoom(zoom))
    });
    html! {
        <>
            { labelled_select("lane-span", "field", "Shows", span_labels, selected_index, on_span) }
            <div class="field" role="group" aria-label="Visible time"><span>{ "Zoom" }</span>{ for zoom_buttons }</div>
        </>
    }
}

/// The tools that step through the events of the selected node, or of all nodes.
fn event_tools(props: &MessagesProps) -> Html {
    let dispatch = &props.dispatch;
    let is_synced = props.view.aspect.leads;
    let steps = [
        ("|‹", "First event (Home)", EventStep::First),
        ("‹", "Previous event (←)", EventStep::Previous),
        ("›", "Next event (→)", EventStep::Next),
        ("›|", "Last event (End)", EventStep::Last),
    ];
    let step_buttons = steps.map(|(symbol, label, step)| {
        symbol_button(dispatch, symbol, label, MessagesAction::Step(step))
    });
    html! {
        <div class="field" role="group" aria-label="Events">
            <span>{ "Events" }</span>
            { for step_buttons }
            { toggle_button(dispatch, "small", "Sync time", is_synced, Some(Action::Messages(MessagesAction::Leads(!is_synced)))) }
        </div>
    }
}

/// The tools that order the lanes, and move that of the selected node.
fn lane_tools(props: &MessagesProps) -> Html {
    let dispatch = &props.dispatch;
    let arrangement = &props.view.aspect.arrangement;
    let order_labels = LaneOrder::ALL.map(|order| order.label().into()).to_vec();
    let order_index = index_or_zero(LaneOrder::ALL, arrangement.order);
    let on_order = dispatch
        .reform(|index: usize| Action::Messages(MessagesAction::Order(LaneOrder::ALL[index])));
    let placements = [
        (LaneSeat::Pinned, "Pin on top"),
        (LaneSeat::Merged, "Merge with others"),
        (LaneSeat::Hidden, "Hide"),
    ];
    let placement_toggles = props.selected.into_iter().flat_map(|node| {
        placements.map(|(placement, label)| {
            let is_active = arrangement.seat(node) == Some(placement);
            let action = MessagesAction::Seat(node, (!is_active).then_some(placement));
            toggle_button(
                dispatch,
                "small",
                label,
                is_active,
                Some(Action::Messages(action)),
            )
        })
    });
    let hidden_count = props.view.lanes.hidden;
    let merged_count = arrangement.count(LaneSeat::Merged);
    let restore_button = |label: String, placement| {
        button(
            dispatch,
            "small",
            label,
            Action::Messages(MessagesAction::TakeBack(placement)),
        )
    };
    html! {
        <>
            { labelled_select("lane-order", "field", "Order", order_labels, order_index, on_order) }
            <div class="field" role="group" aria-label="Lanes">
                <span>{ "Lane" }</span>
                if props.selected.is_none() { { paragraph("note", "Click a name to pin or hide it.") } }
                { for placement_toggles }
                if hidden_count > 0 { { restore_button(format!("Show {hidden_count} hidden"), LaneSeat::Hidden) } }
                if merged_count > 0 { { restore_button(format!("Unmerge {merged_count}"), LaneSeat::Merged) } }
            </div>
        </>
    }
}

/// The buttons that show the diagram as a table, and save it as a file.
fn export_tools(props: &MessagesProps) -> Html {
    let dispatch = &props.dispatch;
    let is_table = props.view.aspect.is_table;
    html! {
        <div class="view-exports">
            { toggle_button(dispatch, "small", "As a table", is_table, Some(Action::Messages(MessagesAction::Table(!is_table)))) }
            { save_picture_buttons(dispatch, Sheet::Lanes) }
        </div>
    }
}

/// A button that shows a symbol; `label` is its tooltip and accessible name.
fn symbol_button(
    dispatch: &Callback<Action>,
    symbol: &'static str,
    label: &'static str,
    action: MessagesAction,
) -> Html {
    html! {
        <button
            type="button"
            class="mark-button"
            title={label}
            aria-label={label}
            onclick={send_on_click(dispatch, Action::Messages(action))}
        >
            <span aria-hidden="true">{ symbol }</span>
        </button>
    }
}
