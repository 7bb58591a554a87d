//! The home page's headline, and the caption that leads through the first minute.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::caption::{caption_with, offer_button, other_offer_button};
use crate::components::widgets::controls::send_on_click;
use crate::components::widgets::handlers::{
    field_value, send_on_first_click, send_on_submit, target_value,
};
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::sentence::sentence;
use crate::components::widgets::toolbar::Toolbar;
use crate::page::action::{Action, PathAction, RoomAction};
use crate::page::notices::Words;
use crate::page::story::Story;
use crate::page::story::path::{EXAMPLE_TITLE, Step, action};

pub(crate) fn headline() -> Html {
    html! {
        <div class="headline">
            <p class="narrow-only" translate="no" aria-hidden="true">{ "Watercooler" }</p>
            <h2>{ "Nobody is in charge. Everyone finds out." }</h2>
            <p>
                { "These computers tell their neighbours their favourite books. That is a gossip protocol." }
                <span class="off-narrow">{ " Each card shows what one of them believes." }</span>
            </p>
        </div>
    }
}

/// The steps, as buttons that begin them.
pub(crate) fn path_steps(dispatch: &Callback<Action>, current: Step, can_close: bool) -> Html {
    let steps = Step::ALL
        .into_iter()
        .zip(1..)
        .map(|(step, number): (Step, u8)| {
            html! {
                <button
                    type="button"
                    class="inline"
                    aria-current={(step == current).then_some("step")}
                    onclick={send_on_click(dispatch, step.action())}
                >
                    { format!("{number} {}", step.label()) }
                </button>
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
                    onclick={send_on_click(dispatch, action(PathAction::Close))}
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
    pub step: Step,
    pub words: Words,
    pub story: Story,
    /// The text that the field had when it was last seen.
    pub typed_title: String,
}

/// The caption on the path.
#[component]
pub(crate) fn PathCaption(props: &PathCaptionProps) -> Html {
    let (dispatch, offer) = (&props.dispatch, props.story.offer.as_ref());
    let (input, title) = (use_node_ref(), props.typed_title.clone());
    // From then on the browser keeps the text, so that no late update overtakes a key.
    use_effect_with(input.clone(), move |input| {
        if let Some(input) = input.cast::<HtmlInputElement>() {
            input.set_value(&title);
        }
    });
    let oninput =
        dispatch.reform(|event: InputEvent| action(PathAction::Type(target_value(&event))));

    let question = offer.filter(|offer| {
        matches!(
            offer.action,
            Action::Room(RoomAction::Path(PathAction::Tell(_)))
        )
    });
    let onward = props.step.next().action();
    let is_done = props.step == Step::Crowd || offer.is_some_and(|offer| offer.action == onward);
    let next_steps = html! {
        if question.is_none() {
            { for offer.map(|offer| offer_button(dispatch, "primary", offer)) }
            { for other_offer_button(dispatch, &props.story) }
            if !is_done {
                <button type="button" class="quiet skip-step" onclick={send_on_first_click(dispatch, onward)}>
                    { "Skip" }
                </button>
            }
        }
    };

    let onsubmit = {
        let input = input.clone();
        send_on_submit(dispatch, move || {
            // A phone's keyboard would cover the room.
            if let Some(input) = input.cast::<HtmlInputElement>() {
                let _ = input.blur();
            }
            action(PathAction::Tell(field_value(&input)))
        })
    };

    html! {
        <>
            { path_steps(dispatch, props.step, true) }
            { caption_with(dispatch, &props.words, &props.story, next_steps) }
            <form class="path-field" hidden={question.is_none()} {onsubmit}>
                // Otherwise the sentence above is about the field.
                if !props.story.is_attempt { <label for="path-title">{ "Your favourite book" }</label> }
                <input
                    ref={input}
                    {oninput}
                    id="path-title"
                    aria-label="Your favourite book"
                    placeholder={EXAMPLE_TITLE}
                    autocomplete="off"
                    spellcheck="false"
                    enterkeyhint="send"
                    translate="no"
                />
                <button type="submit" class="primary">
                    <span>{ sentence(question.map_or("", |offer| &offer.label)) }</span>
                </button>
            </form>
        </>
    }
}
