//! The Send tab: a handwritten message, its effect on a node as a preview, and its delivery.

use std::iter::once;
use std::rc::Rc;

use yew::prelude::*;

use super::panel::InspectorProps;
use crate::base::time::SimTime;
use crate::components::widgets::controls::{choice, heads, index_of, press, row, small};
use crate::components::widgets::handlers::{send_some, typed};
use crate::display::snapshot::{Preview, seconds};
use crate::message::HOME;
use crate::page::action::{Action, DraftAction};

/// The most unchanged rows in the comparison.
const SAME_MAX: usize = 8;

/// The Send tab.
pub fn send_panel(props: &InspectorProps) -> Html {
    let (dispatch, nodes, draft) = (&props.dispatch, &props.snapshot.nodes, &props.draft);
    let oninput =
        dispatch.reform(|event: InputEvent| Action::Draft(DraftAction::Write(typed(&event))));
    // In both selects, the first option is no node.
    let ids: Vec<_> = once(None)
        .chain(nodes.iter().map(|node| Some(node.id)))
        .collect();
    let chosen = index_of(&ids, &props.selected);
    let about = index_of(&ids, &draft.about);
    let names = nodes
        .iter()
        .map(|node| format!("{}:{}", node.name, node.port).into());
    let names = once("choose a node".into()).chain(names).collect();
    let addresses = nodes
        .iter()
        .map(|node| format!("{}, at {HOME}:{}", node.name, node.port).into());
    let addresses = once("someone else".into()).chain(addresses).collect();
    let id_at = move |at: usize| ids.get(at).copied().flatten();
    let origin_at = id_at.clone();
    let on_about = send_some(dispatch, move |at| {
        Some(Action::Draft(DraftAction::About(origin_at(at)?)))
    });
    let on_choice = dispatch.reform(move |at| Action::Draft(DraftAction::To(id_at(at))));
    let node = props.selected_node();
    let deliver = node.map_or("Deliver".to_owned(), |node| {
        format!("Deliver to {}", node.name)
    });
    let outcome = match &draft.outcome {
        None => Html::default(),
        Some(Err(why)) => small("refused", why.clone()),
        Some(Ok(rehearsal)) => outcome(rehearsal, &draft.notes, draft.delivered.as_ref()),
    };
    html! {
        <>
            <h2>{ "Write a message" }</h2>
            { choice("send-node", "field column", "Deliver to", names, chosen, on_choice) }
            { choice("send-about", "field column", "Origin", addresses, about, on_about) }
            <label class="field column">
                <span>{ "The message, as JSON" }</span>
                <textarea
                    id="send-text"
                    rows="9"
                    spellcheck="false"
                    autocomplete="off"
                    value={draft.text.clone()}
                    {oninput}
                    aria-describedby="send-outcome"
                />
            </label>
            <p>
                <button
                    class="primary"
                    disabled={!matches!(draft.outcome, Some(Ok(_)))}
                    onclick={press(dispatch, Action::Draft(DraftAction::Deliver))}
                >
                    { deliver }
                </button>
            </p>
            <div id="send-outcome">{ outcome }</div>
        </>
    }
}

/// The preview; after the delivery its actual effect, and that of delivering it again.
fn outcome(
    rehearsal: &Preview,
    notes: &[String],
    delivered: Option<&(SimTime, Rc<Preview>)>,
) -> Html {
    let notes = notes
        .iter()
        .map(|note| small("note", format!("Note: {note}.")));
    let name = &rehearsal.before.name;
    let Some((at, happened)) = delivered else {
        let caption = format!("{name} before and after; not delivered yet");
        return html! {
            <>{ for notes }{ small("reason", rehearsal.reason.clone()) }{ before_and_after(rehearsal, caption) }</>
        };
    };
    let caption = format!("{name} before and after; delivered at {}", seconds(*at));
    let again = rehearsal
        .reason
        .replacen("If you deliver it,", "If you deliver it again,", 1);
    html! {
        <>
            { for notes }
            { small("reason", happened.reason.clone()) }
            { before_and_after(happened, caption) }
            { small("note", again) }
        </>
    }
}

/// A node before and after, side by side.
fn before_and_after(rehearsal: &Preview, caption: String) -> Html {
    let changes = rehearsal.changes();
    let same = changes.iter().filter(|change| !change.is_change()).count();
    let mut left = SAME_MAX;
    let mut is_shown = |is_change: bool| {
        left = left.saturating_sub(usize::from(!is_change));
        is_change || left > 0
    };
    let rows = changes
        .iter()
        .filter(|change| is_shown(change.is_change()))
        .map(|change| {
            let (class, mark) = if change.is_change() {
                ("changed", " (changed)")
            } else {
                ("", "")
            };
            let cells = [&change.before, &change.after].map(|text| ("", dash(text).into()));
            row(class, format!("{}{mark}", change.what), cells)
        });
    html! {
        <>
            <table class="compare">
                <caption>{ caption }</caption>
                { heads("", &["What", "Before", "After"]) }
                <tbody>{ for rows }</tbody>
            </table>
            if same >= SAME_MAX { { small("more", format!("and {} more without a change", same - (SAME_MAX - 1))) } }
        </>
    }
}

fn dash(text: &str) -> String {
    if text.is_empty() { "nothing" } else { text }.to_owned()
}
