//! The home page's headline, and the caption that leads through the first minute.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::caption::{SecondLine, caption_with, offer_button, other_offer_button};
use crate::components::widgets::controls::send_on_click;
use crate::components::widgets::handlers::{
    field_value, send_on_first_click, send_on_submit, target_value,
};
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::sentence::sentence;
use crate::components::widgets::toolbar::Toolbar;
use crate::page::action::{Action, PageAction, PathAction, RoomAction};
use crate::page::notices::Words;
use crate::page::story::Story;
use crate::page::story::path::{EXAMPLE_TITLE, Step, action};

const HEADLINE: &str = "Nobody is in charge. Everyone finds out.";

/// The steps, as buttons that begin them.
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
                    class="inline"
                    aria-current={(Some(step) == current).then_some("step")}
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
    pub act: Callback<PageAction>,
    pub step: Step,
    /// The visitor is doing something else, so the step is not marked, and there is nothing to skip.
    pub has_stepped_back: bool,
    pub words: Words,
    pub story: Story,
    pub second_line: Option<SecondLine>,
    /// The text that the field had when it was last seen.
    pub typed_title: String,
}

/// The caption on the path.
#[component]
pub(crate) fn PathCaption(props: &PathCaptionProps) -> Html {
    let dispatch = &props.act.reform(PageAction::from);
    let offer = props.story.offer.as_ref();
    let input = use_node_ref();
    let title = props.typed_title.clone();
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
            PageAction::Released(Action::Room(RoomAction::Path(PathAction::Tell(_))))
        )
    });
    let onward = props.step.next().action();
    let is_done = props.has_stepped_back
        || props.step == Step::Crowd
        || offer.is_some_and(|offer| offer.action == onward.clone().into());
    let offer_class = if props.story.is_offer_early {
        ""
    } else {
        "primary"
    };
    let next_steps = html! {
        if question.is_none() {
            { for offer.map(|offer| offer_button(&props.act, offer_class, offer)) }
            { for other_offer_button(&props.act, &props.story) }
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

    // Until the visitor does something, the request stands beside its field, and the headline has the caption.
    let headline = Story {
        lead: HEADLINE.to_owned(),
        ..Story::default()
    };
    let (story, request) = if question.is_some() && props.story.is_attempt {
        (&headline, props.story.lead.as_str())
    } else {
        (&props.story, "Your favourite book")
    };

    let second_line = match &props.second_line {
        Some(welcome @ SecondLine::WelcomeBack(_)) => Some(welcome),
        // It explains a room that tells of a book.
        _ => (props.step == Step::Spread && !props.has_stepped_back && props.story.topic.is_some())
            .then_some(&SecondLine::Introduction),
    };

    html! {
        <>
            // A phone's header has no room for the name.
            <p class="site-name" translate="no" aria-hidden="true">{ "Watercooler" }</p>
            { path_steps(dispatch, (!props.has_stepped_back).then_some(props.step), true) }
            { caption_with(dispatch, &props.words, story, second_line, next_steps) }
            <form class="path-field" hidden={question.is_none()} {onsubmit}>
                <label for="path-title">{ sentence(request) }</label>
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
                    <span>{ sentence(question.map_or("", |offer| &offer.label)) }</span>
                </button>
            </form>
        </>
    }
}
