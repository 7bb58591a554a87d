//! A select whose options give commands.

use yew::prelude::*;

use crate::command::Command;
use crate::components::widgets::handlers::{send_if_some, target_value, use_select_synced_to};
use crate::page::action::Action;

#[derive(Clone, PartialEq)]
pub(super) struct CommandOption {
    /// The value, as the command writes it.
    pub value: String,
    pub label: &'static str,
    pub command: Command,
}

#[derive(PartialEq, Properties)]
pub(super) struct CommandSelectProps {
    pub dispatch: Callback<Action>,
    pub id: AttrValue,
    pub label: &'static str,
    pub options: Vec<CommandOption>,
    /// The current value. It gets an option of its own if none has it.
    pub value: String,
    #[prop_or_default]
    pub explanation: Option<&'static str>,
}

#[component]
pub(super) fn CommandSelect(props: &CommandSelectProps) -> Html {
    let CommandSelectProps {
        id,
        value,
        explanation,
        ..
    } = props;
    let select = use_select_synced_to(value.clone());
    let choices = props.options.clone();
    let onchange = send_if_some(&props.dispatch, move |event: Event| {
        let value = target_value(&event);
        let chosen = choices.iter().find(|option| option.value == value)?;
        Some(chosen.command.clone().into())
    });
    let is_listed = props.options.iter().any(|option| option.value == *value);
    let options = props.options.iter().map(|option| {
        html! { <option value={option.value.clone()} selected={option.value == *value}>{ option.label }</option> }
    });

    html! {
        <div class="fault">
            <label for={id} title={*explanation}>{ props.label }</label>
            <select
                {id}
                ref={select}
                {onchange}
                title={*explanation}
                aria-describedby={explanation.map(|_| format!("about-{id}"))}
            >
                if !is_listed { <option value={value.clone()} selected=true>{ value }</option> }
                { for options }
            </select>
            if let Some(explanation) = explanation {
                <span id={format!("about-{id}")} class="unseen">{ *explanation }</span>
            }
        </div>
    }
}
