//! The caption above the room: the state of the room, and buttons for the next step.

use yew::prelude::*;

use crate::components::widgets::controls::send_on_click;
use crate::components::widgets::fitted::Fitted;
use crate::components::widgets::handlers::send_on_first_click;
use crate::components::widgets::help::{has_manual, manual_link};
use crate::components::widgets::keys::renewed_with;
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::sentence::sentence;
use crate::components::widgets::toolbar::Toolbar;
use crate::page::action::{Action, PageAction, TimeAction};
use crate::page::notices::Words;
use crate::page::story::{Offer, Story};

/// What a caption says below its story.
#[derive(Clone, PartialEq)]
pub(crate) enum SecondLine {
    /// What the room is about. A long story takes its place.
    Premise(String),
    /// The premise of the home page: what a gossip protocol is.
    Introduction,
    /// The label of the button that opens a visitor's stored run.
    WelcomeBack(String),
}

/// The caption, with a story's aside and its one thing to try.
pub(crate) fn story_caption(
    act: &Callback<PageAction>,
    content: &Words,
    story: &Story,
    second_line: Option<&SecondLine>,
) -> Html {
    let class = if story.is_trouble {
        "task primary"
    } else {
        "task inline"
    };
    let next_steps = html! {
        <>
            { for story.offer.iter().map(|offer| offer_button(act, class, offer)) }
            { for other_offer_button(act, story) }
        </>
    };
    let dispatch = act.reform(PageAction::from);
    caption_with(&dispatch, content, story, second_line, next_steps)
}

pub(super) fn other_offer_button(act: &Callback<PageAction>, story: &Story) -> Option<Html> {
    let Offer { label, action } = story.other_offer.clone()?;
    let onclick = act.reform(move |_| action.clone());
    Some(html! { <button type="button" class="task inline" {onclick}>{ label }</button> })
}

pub(super) fn offer_button(act: &Callback<PageAction>, class: &'static str, offer: &Offer) -> Html {
    // A command stays as it is typed.
    let is_command = matches!(&offer.action, PageAction::Released(Action::Command(line)) if *line == offer.label);
    renewed_with(
        "offer",
        html! {
            <button
                type="button"
                {class}
                data-place="next-step"
                translate={is_command.then_some("no")}
                onclick={send_on_first_click(act, offer.action.clone())}
            >
                <span>{ sentence(&offer.label) }</span>
            </button>
        },
    )
}

/// The words of a caption before its buttons. A story with a lead takes the place of the text; its lead is bold.
pub(super) fn caption_with(
    dispatch: &Callback<Action>,
    content: &Words,
    story: &Story,
    second_line: Option<&SecondLine>,
    next_steps: Html,
) -> Html {
    let (lead, rest) = story.in_caption(content);
    let (aside, is_optional) = match second_line {
        Some(SecondLine::Premise(premise)) if story.aside.is_empty() || story.aside == *premise => {
            (premise, true)
        }
        _ => (&story.aside, false),
    };

    let notes =
        html! { <ul>{ for content.notes.iter().map(|note| html! { <li>{ note }</li> }) }</ul> };
    // A row of its own would move the room down. Only the notes on a file can be too many for the caption's.
    let has_row_of_notes = content.notes.len() > 1;

    html! {
        <div class="caption">
            <Fitted class="caption-text">
                <p>
                    if !lead.is_empty() { <strong>{ sentence(&bind_units_to_numbers(&lead)) }</strong> }
                    { sentence(&bind_units_to_numbers(&rest)) }
                </p>
                if !aside.is_empty() {
                    <div class={classes!("caption-aside", is_optional.then_some("optional"))}>
                        { sentence(&bind_units_to_numbers(aside)) }
                    </div>
                } else if let Some(SecondLine::Introduction) = second_line {
                    { introduction() }
                }
                if content.notes.len() == 1 { { notes.clone() } }
                if let Some(SecondLine::WelcomeBack(label)) = second_line { { welcome_back(dispatch, label) } }
            </Fitted>
            <Toolbar class="caption-buttons" label="What to do next">
                { for action_buttons(dispatch, content) }
                { next_steps }
            </Toolbar>
            if has_row_of_notes { { notes } }
        </div>
    }
}

fn introduction() -> Html {
    const TERM: &str = "gossip protocol";
    html! {
        <div class="caption-aside optional">
            { "Computers tell their neighbours their favourite books: a " }
            if has_manual() { { manual_link("manual-gossip.html", TERM) } } else { { TERM } }
            { ". Each card shows what one believes." }
        </div>
    }
}

/// The line that offers a visitor their stored run.
fn welcome_back(dispatch: &Callback<Action>, label: &str) -> Html {
    html! {
        <div class="greeting">
            { "Welcome back. " }
            <button type="button" class="inline" onclick={send_on_click(dispatch, Action::OpenKept)}>
                { label.to_owned() }
                { icon(lucide::ARROW_RIGHT) }
            </button>
        </div>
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

/// The buttons that belong to a caption.
fn action_buttons<'a>(
    dispatch: &'a Callback<Action>,
    content: &'a Words,
) -> impl Iterator<Item = Html> + 'a {
    let buttons = content.buttons.iter().enumerate();
    buttons.map(move |(index, (label, action))| {
        let class = (content.primary == Some(index)).then_some("primary");
        // Once it is pressed, the pause button takes its place.
        let focus_slot = (*action == Action::Time(TimeAction::Play)).then_some("play");
        renewed_with(
            label,
            html! {
                <button
                    type="button"
                    {class}
                    data-place={focus_slot}
                    onclick={send_on_click(dispatch, action.clone())}
                >
                    { label }
                </button>
            },
        )
    })
}
