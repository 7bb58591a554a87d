//! The Send tab: a handwritten message, its effect on a node as a preview, and its delivery.

use std::iter::once;
use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use super::panel::InspectorProps;
use crate::analysis::snapshot::{Preview, seconds};
use crate::base::time::SimTime;
use crate::components::widgets::controls::{
    index_or_zero, labelled_select, paragraph, send_on_click, table_head, table_row,
};
use crate::components::widgets::handlers::{send_if_some, target_value};
use crate::message::HOME;
use crate::page::action::Action;
use crate::page::inspector::action::{DraftAction, InspectorAction};

/// The most unchanged rows in the comparison.
const UNCHANGED_ROWS_MAX: usize = 5;

/// The Send tab.
pub(crate) fn send_panel(props: &InspectorProps) -> Html {
    let dispatch = &props.dispatch;
    let nodes = &props.snapshot.nodes;
    let draft = &props.view.draft;
    let oninput = dispatch.reform(|event: InputEvent| {
        Action::Inspector(InspectorAction::Draft(DraftAction::Write(target_value(
            &event,
        ))))
    });
    // In both selects, the first option is no node.
    let ids: Vec<_> = once(None)
        .chain(nodes.iter().map(|node| Some(node.id)))
        .collect();
    let recipient_index = index_or_zero(&ids, &props.selected);
    let origin_index = index_or_zero(&ids, &draft.about);
    let recipient_options = nodes
        .iter()
        .map(|node| format!("{}:{}", node.name, node.port).into());
    let recipient_options = once("choose a node".into())
        .chain(recipient_options)
        .collect();
    let origin_options = nodes
        .iter()
        .map(|node| format!("{}, at {HOME}:{}", node.name, node.port).into());
    let origin_options = once("someone else".into()).chain(origin_options).collect();
    let id_at = move |index: usize| ids.get(index).copied().flatten();
    let origin_at = id_at.clone();
    let on_origin = send_if_some(dispatch, move |index| {
        Some(Action::Inspector(InspectorAction::Draft(
            DraftAction::About(origin_at(index)?),
        )))
    });
    let on_recipient = dispatch.reform(move |index| {
        Action::Inspector(InspectorAction::Draft(DraftAction::To(id_at(index))))
    });
    let recipient = props.selected_node();
    let deliver_label = recipient.map_or("Deliver".to_owned(), |node| {
        format!("Deliver to {}", node.name)
    });
    let outcome = match &draft.outcome {
        None => Html::default(),
        Some(Err(reason)) => paragraph("refused", reason.clone()),
        Some(Ok(preview)) => outcome_view(preview, &draft.notes, draft.delivered.as_ref()),
    };
    html! {
        <>
            <h2>{ "Write a message" }</h2>
            <div class="send-ends">
                { labelled_select("send-node", "field column", "Deliver to", recipient_options, recipient_index, on_recipient) }
                { labelled_select("send-about", "field column", "Origin", origin_options, origin_index, on_origin) }
            </div>
            <label class="field column">
                <span>{ "The message, as JSON" }</span>
                <textarea
                    id="send-text"
                    rows="8"
                    spellcheck="false"
                    autocomplete="off"
                    value={draft.text.clone()}
                    {oninput}
                    aria-describedby="send-outcome"
                />
            </label>
            <Delivery effect={draft.delivered.as_ref().map(|(_, effect)| Rc::clone(effect))}>
                <p>
                    <button
                        class="primary"
                        disabled={!matches!(draft.outcome, Some(Ok(_)))}
                        onclick={send_on_click(dispatch, Action::Inspector(InspectorAction::Draft(DraftAction::Deliver)))}
                    >
                        { deliver_label }
                    </button>
                </p>
                <div id="send-outcome">{ outcome }</div>
            </Delivery>
        </>
    }
}

#[derive(PartialEq, Properties)]
struct DeliveryProps {
    /// The effect of the latest delivery.
    effect: Option<Rc<Preview>>,
    children: Html,
}

/// The button and the outcome. Each delivery scrolls them to the top of the panel, so that the state transition is in sight.
#[component]
fn Delivery(props: &DeliveryProps) -> Html {
    let part = use_node_ref();
    let scrolled_part = part.clone();
    use_effect_with(props.effect.clone(), move |effect| {
        if let Some(part) = scrolled_part.cast::<Element>().filter(|_| effect.is_some())
            && let Ok(Some(panel)) = part.closest(".panel")
        {
            let distance_px =
                part.get_bounding_client_rect().top() - panel.get_bounding_client_rect().top();
            panel.set_scroll_top(panel.scroll_top() + distance_px as i32);
        }
    });
    html! { <div ref={part} class="delivery">{ props.children.clone() }</div> }
}

/// The preview of a message. Once it is delivered: what it did, and what delivering it again would do.
fn outcome_view(
    preview: &Preview,
    notes: &[String],
    delivery: Option<&(SimTime, Rc<Preview>)>,
) -> Html {
    let notes = notes
        .iter()
        .map(|note| paragraph("note", format!("Note: {note}.")));
    let name = &preview.name;
    let Some((time, effect)) = delivery else {
        let caption = format!("{name} before and after; not delivered yet");
        return html! {
            <>{ for notes }{ paragraph("reason", preview.reason.clone()) }{ before_and_after(preview, caption) }</>
        };
    };
    let caption = format!("{name} before and after; delivered at {}", seconds(*time));
    html! {
        <>
            { for notes }
            { paragraph("reason", effect.reason.clone()) }
            { before_and_after(effect, caption) }
            { paragraph("note", preview.reason.clone()) }
        </>
    }
}

/// A node before and after, side by side, the changes first.
fn before_and_after(preview: &Preview, caption: String) -> Html {
    let (changed, unchanged): (Vec<_>, Vec<_>) = preview
        .comparisons
        .iter()
        .partition(|comparison| comparison.is_change());
    let unlisted_count = unchanged.len().saturating_sub(UNCHANGED_ROWS_MAX);
    let rows = changed
        .into_iter()
        .chain(unchanged.into_iter().take(UNCHANGED_ROWS_MAX))
        .map(|comparison| {
            let (class, mark) = if comparison.is_change() {
                ("changed", " (changed)")
            } else {
                ("", "")
            };
            let cells =
                [&comparison.before, &comparison.after].map(|text| ("", or_nothing(text).into()));
            table_row(class, format!("{}{mark}", comparison.what), cells)
        });
    html! {
        <>
            <table class="compare">
                <caption>{ caption }</caption>
                { table_head("", &["What", "Before", "After"]) }
                <tbody>{ for rows }</tbody>
            </table>
            if unlisted_count > 0 { { paragraph("more", format!("and {unlisted_count} more without a change")) } }
        </>
    }
}

fn or_nothing(text: &str) -> String {
    if text.is_empty() { "nothing" } else { text }.to_owned()
}
