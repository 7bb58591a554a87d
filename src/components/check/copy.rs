//! A button that copies a text, and says whether it could.

use yew::prelude::*;

use crate::components::widgets::lucide::{self, icon};
use crate::page::action::Action;

#[derive(PartialEq, Properties)]
pub(super) struct CopyButtonProps {
    pub(super) dispatch: Callback<Action>,
    #[prop_or_default]
    pub(super) class: &'static str,
    pub(super) label: &'static str,
    pub(super) text: AttrValue,
    /// The result of the page's last copying.
    pub(super) copied: Option<Result<(), ()>>,
}

#[component]
pub(super) fn CopyButton(props: &CopyButtonProps) -> Html {
    // The text that this button copied last, until it loses the focus.
    let sent = use_state_eq(|| None);
    let onclick = props.dispatch.reform({
        let (sent, text) = (sent.clone(), props.text.clone());
        move |_| {
            sent.set(Some(text.clone()));
            Action::Copy(text.to_string())
        }
    });
    let (path, label) = match props.copied.filter(|_| sent.as_ref() == Some(&props.text)) {
        None => (lucide::COPY, props.label),
        Some(Ok(())) => (lucide::CHECK, "Copied"),
        Some(Err(())) => (lucide::COPY, "Copying is blocked"),
    };
    let onblur = Callback::from(move |_| sent.set(None));
    html! {
        <button type="button" class={props.class} {onclick} {onblur}>
            { icon(path) }
            <span aria-live="polite">{ label }</span>
        </button>
    }
}
