//! The caption below the picture: the state of the room, and buttons for the next step.

use yew::prelude::*;

use crate::components::widgets::controls::{button, send_on_click};
use crate::components::widgets::handlers::send_on_first_click;
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::sentence::sentence;
use crate::components::widgets::toolbar::Toolbar;
use crate::page::action::{Action, BarAction, LessonAction, TimeAction};
use crate::page::notices::Words;
use crate::page::story::{Offer, Story};

/// The caption, and a notice if something keeps news from spreading. `offer` is the label and the command of a thing to try.
pub fn caption(
    dispatch: &Callback<Action>,
    content: &Words,
    offer: Option<(&'static str, &'static str)>,
    notice: Option<&Words>,
) -> Html {
    // `Try` gives the command and starts the time, so that the effect is seen.
    let offer = offer.map(|(label, command)| Offer {
        label: format!("Try: {label}"),
        action: Action::Bar(BarAction::Try(command)),
    });
    story_caption(
        dispatch,
        content,
        &Story {
            offer,
            ..Story::default()
        },
        notice,
    )
}

/// The [`caption`] with a story's aside and its one thing to try. A story with a lead takes the place of the text; its lead is bold.
pub(crate) fn story_caption(
    dispatch: &Callback<Action>,
    content: &Words,
    story: &Story,
    notice: Option<&Words>,
) -> Html {
    let offer = story.offer.as_ref();
    let (lead, rest) = if story.lead.is_empty() {
        (String::new(), content.text.clone())
    } else {
        story.lead_and_rest()
    };
    // A notice has its own button, so the offer is hidden.
    let offer_button = offer
        .filter(|_| notice.is_none())
        .map(|Offer { label, action }| {
            html! {
                <button
                    key="task"
                    type="button"
                    class="task inline"
                    onclick={send_on_first_click(dispatch, action.clone())}
                >
                    <span>{ sentence(label) }</span>
                </button>
            }
        });
    html! {
        <>
            <div class="caption">
                <div class="caption-text">
                    <p>
                        if !lead.is_empty() { <strong>{ sentence(&bind_units_to_numbers(&lead)) }</strong> }
                        { sentence(&bind_units_to_numbers(&rest)) }
                    </p>
                    if !story.aside.is_empty() {
                        <div class="caption-aside">{ sentence(&bind_units_to_numbers(&story.aside)) }</div>
                    }
                    if !content.notes.is_empty() {
                        <ul>{ for content.notes.iter().map(|note| html! { <li>{ note }</li> }) }</ul>
                    }
                </div>
                <Toolbar class="caption-buttons" label="What to do next">
                    { for action_buttons(dispatch, content) }
                    { for offer_button }
                    if story.leads_to_puzzles {
                        { button(dispatch, "task inline", "Try the puzzles", Action::Lesson(LessonAction::Puzzle(0))) }
                    }
                </Toolbar>
            </div>
            if let Some(notice) = notice {
                <div class="notice" role="note">
                    <p role="alert">{ sentence(&bind_units_to_numbers(&notice.text)) }</p>
                    <div class="caption-buttons" translate="no">{ for action_buttons(dispatch, notice) }</div>
                </div>
            }
        </>
    }
}

/// The line that greets a visitor. It offers their stored run if there is a label for that, or else the first lesson.
pub(crate) fn greeting(dispatch: &Callback<Action>, stored_run_label: Option<&str>) -> Html {
    let (text, label, action) = match stored_run_label {
        Some(label) => ("Welcome back. ", label, Action::OpenKept),
        None => (
            "This is a gossip protocol. ",
            "Learn it in one minute",
            Action::Lesson(LessonAction::Open(0)),
        ),
    };
    html! {
        <p class="greeting">
            { text }
            <button type="button" class="inline" onclick={send_on_click(dispatch, action)}>
                { label.to_owned() }
                { icon(lucide::ARROW_RIGHT) }
            </button>
        </p>
    }
}

/// Returns the text with a no-break space between each number and its unit.
pub(crate) fn bind_units_to_numbers(text: &str) -> String {
    let mut words = text.split(' ');
    let mut joined = words.next().unwrap_or_default().to_owned();
    for word in words {
        let is_unit = matches!(
            word.trim_end_matches([',', ';', '.', ':']),
            "s" | "ms" | "%"
        );
        let follows_number = joined.ends_with(|last: char| last.is_ascii_digit());
        joined.push(if is_unit && follows_number {
            '\u{a0}'
        } else {
            ' '
        });
        joined.push_str(word);
    }
    joined
}

/// The buttons that belong to a caption or a notice.
fn action_buttons<'a>(
    dispatch: &'a Callback<Action>,
    content: &'a Words,
) -> impl Iterator<Item = Html> + 'a {
    let buttons = content.buttons.iter().enumerate();
    buttons.map(move |(index, (label, action))| {
        let class = (content.primary == Some(index)).then_some("primary");
        // Once it is pressed, the pause button takes its place.
        let focus_slot = (*action == Action::Time(TimeAction::Play)).then_some("play");
        html! {
            <button
                key={&**label}
                type="button"
                {class}
                data-place={focus_slot}
                onclick={send_on_click(dispatch, action.clone())}
            >
                { label }
            </button>
        }
    })
}
