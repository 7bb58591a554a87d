//! Configurations to start with.

use yew::prelude::*;

use crate::base::time::Span;
use crate::check::configuration::vendor::Example;
use crate::check::safety::{Conditions, Question};
use crate::check::systems::SYSTEMS;
use crate::components::widgets::controls::{button, send_on_click};
use crate::components::widgets::popover::Popover;
use crate::page::action::Action;
use crate::page::check::action::SafetyAction;

fn examples() -> impl Iterator<Item = &'static Example> {
    let systems = SYSTEMS.iter();
    systems.filter_map(|system| system.info.example.as_ref())
}

/// Returns the action that replaces the question, with all its circumstances, by an example.
fn example_action(example: &Example) -> Action {
    Action::Safety(SafetyAction::Begin(Question {
        text: example.text.to_owned(),
        system: None,
        given: Conditions {
            nodes: example.nodes,
            pause: Span::from_secs(example.pause),
            ..Conditions::default()
        },
    }))
}

/// The menu of examples. With `restore_action` it offers the user's own question again, which an example has replaced.
pub(super) fn examples_menu(dispatch: &Callback<Action>, restore_action: Option<Action>) -> Html {
    let buttons =
        examples().map(|example| button(dispatch, "", example.title, example_action(example)));
    let restore_button =
        restore_action.map(|action| button(dispatch, "", "Back to your own", action));
    html! {
        <Popover class="quiet at-end" title="Replace the configuration with an example" face={html! { "Examples" }}>
            { for buttons.chain(restore_button) }
        </Popover>
    }
}

/// Returns whether a text is that of an example.
pub(super) fn is_example(text: &str) -> bool {
    examples().any(|example| example.text == text)
}

/// The explanation and the examples, in place of an answer.
pub(super) fn empty_state(dispatch: &Callback<Action>) -> Html {
    let cards = examples().map(|example| {
        let onclick = send_on_click(dispatch, example_action(example));
        html! {
            <li>
                <button type="button" {onclick}>
                    <span><strong>{ example.title }</strong><small>{ example.about }</small></span>
                </button>
            </li>
        }
    });
    html! {
        <div class="check-invitation">
            <p class="check-verdict" aria-hidden="true">{ "Is my setting safe?" }</p>
            <p>
                { "Paste the configuration of a system that gossips, or drop its file here. You learn the longest \
                   pause that a node survives, how soon a crash is noticed, and what happens after a split. \
                   Nothing leaves this page." }
            </p>
            <h3>{ "Or start with an example" }</h3>
            <ul class="gallery">{ for cards }</ul>
        </div>
    }
}
