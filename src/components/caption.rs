//! The caption above the room: the state of the room, and buttons for the next step.

use yew::prelude::*;

use crate::components::widgets::fitted::Fitted;
use crate::components::widgets::handlers::send_on_first_click;
use crate::components::widgets::help::{has_manual, manual_link};
use crate::components::widgets::keys::renewed_with;
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::sentence::sentence;
use crate::components::widgets::toolbar::Toolbar;
use crate::page::action::Action;
use crate::page::caption::parts::{Kind, LineStyle, Look};
use crate::page::caption::{Button, Caption};

pub(crate) fn caption(dispatch: &Callback<Action>, caption: &Caption) -> Html {
    caption_with(dispatch, caption, buttons(dispatch, caption))
}

/// The caption's two buttons.
pub(crate) fn buttons(dispatch: &Callback<Action>, caption: &Caption) -> Html {
    let look = match caption.look {
        Look::Link => "inline",
        Look::Outlined => "",
        Look::Strong => "primary",
    };
    // The editor and a narrow frame have no space for a `task`.
    let task = (caption.kind != Kind::Work).then_some("task");
    let other_button = caption.other_button.clone().map(|Button { label, action }| {
        html! {
            <button type="button" class={classes!(task, "inline")} onclick={dispatch.reform(move |_| action.clone())}>
                { label }
            </button>
        }
    });

    html! {
        <>
            { for caption.button.iter().map(|button| first_button(dispatch, classes!(task, look), button)) }
            { for other_button }
        </>
    }
}

fn first_button(dispatch: &Callback<Action>, class: Classes, button: &Button) -> Html {
    renewed_with(
        "offer",
        html! {
            <button
                type="button"
                {class}
                data-place="next-step"
                onclick={send_on_first_click(dispatch, button.action.clone())}
            >
                <span>{ sentence(&button.label) }</span>
            </button>
        },
    )
}

/// The words of a caption, before some buttons.
pub(crate) fn caption_with(dispatch: &Callback<Action>, caption: &Caption, buttons: Html) -> Html {
    let notes =
        html! { <ul>{ for caption.notes.iter().map(|note| html! { <li>{ note }</li> }) }</ul> };
    // A row of its own would move the room down. Only the notes on a file can be too many for the caption's.
    let has_row_of_notes = caption.notes.len() > 1;

    html! {
        <div class="caption">
            <Fitted class="caption-text">
                <p>if !caption.lead.is_empty() { <strong>{ prose(&caption.lead) }</strong> }{ prose(&caption.rest()) }</p>
                if !caption.second_line.is_empty() { { second_line(dispatch, caption) } }
                if caption.notes.len() == 1 { { notes.clone() } }
            </Fitted>
            <Toolbar class="caption-buttons" label="What to do next">{ buttons }</Toolbar>
            if has_row_of_notes { { notes } }
        </div>
    }
}

/// The line that says what the page is. What follows its term's sentence is left out where space is short.
fn introduction(text: &str, term: &'static str) -> Html {
    let (before, after) = text
        .split_once(term)
        .expect("BUG: an introduction has its term");
    let (end, rest) = after.split_at(after.find(". ").map_or(after.len(), |stop| stop + 1));
    html! {
        <div class="caption-aside introduction">
            { before }
            if has_manual() { { manual_link("manual-gossip.html", term) } } else { { term } }
            { end }
            <span class="optional">{ rest }</span>
        </div>
    }
}

fn second_line(dispatch: &Callback<Action>, caption: &Caption) -> Html {
    let text = &caption.second_line;
    match caption.line_style.clone() {
        LineStyle::Plain => html! { <div class="caption-aside">{ prose(text) }</div> },
        LineStyle::Introduction(term) => introduction(text, term),
        LineStyle::Optional => {
            html! { <div class="caption-aside optional">{ prose(text) }</div> }
        }
        LineStyle::WithLink(Button { label, action }) => html! {
            <div class="greeting">
                { format!("{text} ") }
                <button type="button" class="inline" onclick={dispatch.reform(move |_| action.clone())}>
                    { label }
                    { icon(lucide::ARROW_RIGHT) }
                </button>
            </div>
        },
    }
}

fn prose(text: &str) -> Html {
    sentence(&bind_units_to_numbers(text))
}

/// Returns the text with a no-break space between each number and its unit.
pub(crate) fn bind_units_to_numbers(text: &str) -> String {
    let mut words = text.split(' ');
    let mut joined = words.next().unwrap_or_default().to_owned();
    for word in words {
        let is_unit = matches!(
            word.trim_end_matches([',', ';', '.', ':']),
            "s" | "ms" | "%" | "B" | "kB" | "MB"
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
