//! A button that copies a text, and says whether it could.

use yew::prelude::*;

use crate::components::widgets::lucide::{self, icon};
use crate::page::action::Action;
use crate::page::share::action::ShareAction;

#[derive(PartialEq, Properties)]
pub(crate) struct CopyButtonProps {
    pub(crate) dispatch: Callback<Action>,
    #[prop_or_default]
    pub(crate) class: &'static str,
    pub(crate) label: &'static str,
    pub(crate) text: AttrValue,
    /// Whether the page's last copying worked; `None` before the first.
    pub(crate) copy_result: Option<Result<(), ()>>,
}

/// The button. After a click its label shows the result, until it loses the focus.
#[component]
pub(crate) fn CopyButton(props: &CopyButtonProps) -> Html {
    // The text that this button copied last, until it loses the focus.
    let copied_text = use_state_eq(|| None);
    let onclick = props.dispatch.reform({
        let copied_text = copied_text.clone();
        let text = props.text.clone();
        move |_| {
            copied_text.set(Some(text.clone()));
            Action::Share(ShareAction::Copy(text.to_string()))
        }
    });
    let (icon_path, label) = match props
        .copy_result
        .filter(|_| copied_text.as_ref() == Some(&props.text))
    {
        None => (lucide::COPY, props.label),
        Some(Ok(())) => (lucide::CHECK, "Copied"),
        Some(Err(())) => (lucide::COPY, "Copying is blocked"),
    };
    let onblur = Callback::from(move |_| copied_text.set(None));
    html! {
        <button type="button" class={props.class} {onclick} {onblur}>
            { icon(icon_path) }
            <span aria-live="polite">{ label }</span>
        </button>
    }
}
