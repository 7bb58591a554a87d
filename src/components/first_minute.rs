//! The caption of the first minute, with its steps and the field for a title.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::caption::{buttons, caption_with};
use crate::components::widgets::controls::send_on_click;
use crate::components::widgets::handlers::{
    field_value, send_on_first_click, send_on_submit, target_value,
};
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::sentence::sentence;
use crate::components::widgets::toolbar::Toolbar;
use crate::page::action::Action;
use crate::page::caption::Caption;
use crate::page::caption::parts::Steps;
use crate::page::first_minute::action::PathAction;
use crate::page::first_minute::path::{EXAMPLE_TITLE, Step};

/// The steps, as dots that begin them.
pub(crate) fn path_steps(
    dispatch: &Callback<Action>,
    current: Option<Step>,
    can_close: bool,
) -> Html {
    let steps = Step::ALL
        .into_iter()
        .zip(1..)
        .map(|(step, number): (Step, u8)| {
            html! {
                <button
                    type="button"
                    class="inline step-dot"
                    aria-label={format!("{number} {}", step.label())}
                    title={format!("Step {number} of 4: {}", step.label())}
                    aria-current={(Some(step) == current).then_some("step")}
                    onclick={send_on_click(dispatch, step.action())}
                />
            }
        });

    html! {
        <Toolbar class="path-steps" label="First minute">
            { for steps }
            if can_close {
                <button
                    type="button"
                    class="inline close"
                    aria-label="Close the four steps"
                    title="Close the four steps. Help brings them back"
                    onclick={send_on_click(dispatch, Action::Path(PathAction::Close))}
                >
                    { icon(lucide::X) }
                </button>
            }
        </Toolbar>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct PathCaptionProps {
    pub dispatch: Callback<Action>,
    pub caption: Caption,
    pub steps: Steps,
    /// The text that the field had when it was last seen.
    pub typed_title: String,
}

/// The caption on the path.
#[component]
pub(crate) fn PathCaption(props: &PathCaptionProps) -> Html {
    let dispatch = &props.dispatch;
    let Steps {
        current,
        request,
        skip_to,
    } = &props.steps;
    let input = use_node_ref();
    let title = props.typed_title.clone();
    // From then on the browser keeps the text, so that no late update overtakes a key.
    use_effect_with(input.clone(), move |input| {
        if let Some(input) = input.cast::<HtmlInputElement>() {
            input.set_value(&title);
        }
    });
    let oninput =
        dispatch.reform(|event: InputEvent| Action::Path(PathAction::Type(target_value(&event))));

    let next_steps = html! {
        if request.is_none() {
            { buttons(&props.dispatch, &props.caption) }
            if let Some(step) = skip_to {
                <button type="button" class="quiet skip-step" onclick={send_on_first_click(dispatch, step.action())}>
                    { "Skip" }
                </button>
            }
        }
    };
    let submit = props.caption.button.as_ref().filter(|_| request.is_some());

    let onsubmit = {
        let input = input.clone();
        send_on_submit(dispatch, move || {
            // A phone's keyboard would cover the room.
            if let Some(input) = input.cast::<HtmlInputElement>() {
                let _ = input.blur();
            }
            Action::Path(PathAction::Tell(field_value(&input)))
        })
    };

    html! {
        <>
            // A phone's header has no room for the name.
            <p class="site-name" translate="no" aria-hidden="true">{ "Watercooler" }</p>
            { caption_with(&props.dispatch, &props.caption, next_steps) }
            <form class="path-field" hidden={request.is_none()} {onsubmit}>
                <label for="path-title">{ sentence(request.as_deref().unwrap_or_default()) }</label>
                <input
                    ref={input}
                    {oninput}
                    id="path-title"
                    placeholder={EXAMPLE_TITLE}
                    autocomplete="off"
                    spellcheck="false"
                    enterkeyhint="send"
                    translate="no"
                />
                <button type="submit" class="primary">
                    <span>{ sentence(submit.map_or("", |button| &button.label)) }</span>
                </button>
            </form>
            { path_steps(dispatch, *current, true) }
        </>
    }
}
