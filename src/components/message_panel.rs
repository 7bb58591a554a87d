//! The panel of an opened message.

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use super::caption::bind_units_to_numbers;
use crate::analysis::snapshot::{Difference, Status};
use crate::command;
use crate::command::Command;
use crate::components::widgets::context::use_page;
use crate::components::widgets::controls::{
    button, paragraph, send_on_click, table_head, toggle_button,
};
use crate::components::widgets::copy::CopyButton;
use crate::components::widgets::floating::{
    InSight, focus_in_place, use_dismiss, use_focus_return, use_placement,
};
use crate::components::widgets::handlers::{send_on_first_click, target_value};
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::sentence::sentence;
use crate::page::action::Action;
use crate::page::message_panel::action::MessagePanelAction;
use crate::page::message_panel::view::{Field, MessageView};
use crate::page::things::reach::Anchor;

/// The most nodes in the list of other receivers; the command bar has no such limit.
const RECEIVERS_MAX: usize = 300;

#[derive(PartialEq, Properties)]
pub(crate) struct MessagePanelProps {
    pub dispatch: Callback<Action>,
    pub view: Rc<MessageView>,
    pub anchor: Anchor,
    /// The room takes the user's commands. In a lesson a message can only be read.
    pub has_actions: bool,
    /// The page has the Send tab.
    pub can_send: bool,
    pub does_time_wait: bool,
    pub copy_result: Option<Result<(), ()>>,
}

/// The panel. It takes the focus; Escape or a press elsewhere closes it.
#[component]
pub(crate) fn MessagePanel(props: &MessagePanelProps) -> Html {
    let root = use_node_ref();
    let dispatch = &props.dispatch;
    let view = &*props.view;
    use_placement(&root, &NodeRef::default(), props.anchor, InSight::default());
    use_dismiss(
        &root,
        true,
        dispatch.reform(|()| Action::Message(MessagePanelAction::Close)),
    );
    use_focus_return(&root);
    use_effect_with((root.clone(), props.anchor), |(root, _)| {
        if let Some(root) = root.cast::<Element>() {
            focus_in_place(&root);
        }
    });

    let on_message = |action| Action::Message(action);
    let copy_button = |(number, receiver): &(u64, Rc<str>)| {
        let action = on_message(MessagePanelAction::Copy(*number));
        toggle_button(
            dispatch,
            "small",
            receiver.to_string(),
            *number == view.number,
            Some(action),
        )
    };
    let intervention = |(label, action): &(&'static str, Action)| {
        html! {
            <button type="button" class="small" onclick={send_on_first_click(dispatch, action.clone())}>
                { *label }
            </button>
        }
    };
    let more = |count: usize| html! { if count > 0 { { paragraph("more", format!("and {count} more")) } } };
    let can_follow = view.exchange.is_some() || view.news.is_some();

    html! {
        <div class="message-panel" role="dialog" aria-labelledby="message-title" tabindex="-1" ref={root}>
            <div class="message-top">
                <h2 id="message-title"><span translate="no">{ &view.route }</span>{ format!(", {}", view.fate) }</h2>
                if props.does_time_wait { <span class="waiting">{ "Time waits" }</span> }
                <button
                    type="button"
                    class="quiet wordless"
                    aria-label="Close the message"
                    onclick={send_on_click(dispatch, Action::Message(MessagePanelAction::Close))}
                >
                    { icon(lucide::X) }
                </button>
            </div>
            if view.copies.len() > 1 {
                <p class="message-buttons" role="group" aria-label="Receiver">
                    { "The copy to" }
                    { for view.copies.iter().map(copy_button) }
                </p>
            }
            <table
                class="message-fields"
            >
                <caption class="unseen">{ "Its fields, and what each meant to the receiver" }</caption>
                <tbody>{ for view.fields.iter().map(field_row) }</tbody>
            </table>
            { more(view.unlisted_field_count) }
            <p>{ sentence(&bind_units_to_numbers(&view.sentences.join(" "))) }</p>
            if !view.changes.is_empty() {
                <table class="message-changes">
                    { table_head("", &["What", "Before", "After"]) }
                    <tbody>{ for view.changes.iter().map(change_row) }</tbody>
                </table>
            }
            { more(view.unlisted_change_count) }
            { for view.rules.iter().map(|rule| paragraph("message-rule", rule.clone())) }
            if props.has_actions && !view.interventions.is_empty() {
                <p class="message-buttons" role="group" aria-label="Intercept">
                    { for view.interventions.iter().map(intervention) }
                    <Redirect {dispatch} view={&props.view} />
                </p>
            }
            <p class="message-buttons">
                if props.has_actions && can_follow {
                    { button(dispatch, "", "Follow it", Action::Message(MessagePanelAction::Follow)) }
                }
                if let Some(wire) = &view.wire {
                    if props.can_send { { button(dispatch, "", "Edit and send", on_message(MessagePanelAction::Edit)) } }
                    <CopyButton
                        {dispatch}
                        class="quiet"
                        label="Copy JSON"
                        text={wire.over_lines()}
                        copy_result={props.copy_result}
                    />
                }
            </p>
        </div>
    }
}

fn field_row(field: &Field) -> Html {
    html! {
        <tr>
            <th scope="row" translate="no">{ &field.name }</th>
            <td
                class={classes!("value", (field.name == "uuid").then_some("uuid"))}
                translate="no"
                title={field.value.clone()}
            >
                { &field.value }
            </td>
            <td class="meaning">{ sentence(&bind_units_to_numbers(&field.meaning)) }</td>
        </tr>
    }
}

fn change_row(change: &Difference) -> Html {
    let value = |text: &str| html! { if text.is_empty() { { "none" } } else { <span translate="no">{ text }</span> } };
    html! {
        <tr class={change.is_change().then_some("changed")}>
            <th scope="row">{ sentence(&change.what) }</th>
            <td>{ value(&change.before) }</td>
            <td>{ value(&change.after) }</td>
        </tr>
    }
}

#[derive(PartialEq, Properties)]
struct RedirectProps {
    dispatch: Callback<Action>,
    view: Rc<MessageView>,
}

/// The list of the other nodes that a message in flight can be sent to.
#[component]
fn Redirect(RedirectProps { dispatch, view }: &RedirectProps) -> Html {
    let room = use_page();
    let nodes = room.snapshot.nodes.iter();
    let others = nodes.filter(|node| node.id != view.receiver && node.status != Status::Dead);
    let options = others.take(RECEIVERS_MAX).map(|node| {
        html! { <option translate="no" value={node.name.to_string()}>{ &*node.name }</option> }
    });

    let number = view.number;
    let onchange = dispatch.reform(move |event: Event| {
        let receiver = command::NodeRef::Name(target_value(&event));
        event
            .target_unchecked_into::<web_sys::HtmlSelectElement>()
            .set_value("");
        Command::message(number, command::MessageAction::Redirect(receiver)).into()
    });
    html! {
        <select aria-label="Redirect" {onchange}>
            <option value="" selected=true>{ "Redirect…" }</option>
            { for options }
        </select>
    }
}
