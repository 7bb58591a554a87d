//! Small drawings: node states and the logo.

use yew::prelude::*;

use crate::analysis::snapshot::Status;

/// Returns the word for a status. It is also a CSS class.
pub(crate) fn status_word(status: Status) -> &'static str {
    match status {
        Status::Up => "up",
        Status::Frozen => "frozen",
        Status::Dead => "dead",
    }
}

/// A node's status as a shape with a colour: a disc, two bars, a cross. Screen readers skip it, so callers have to give them the word.
pub(crate) fn status_icon(status: Status) -> Html {
    let shape = match status {
        Status::Up => html! { <circle cx="8" cy="8" r="5.5" /> },
        Status::Frozen => html! { <path d="M3 2.5h3.6v11H3zM9.4 2.5H13v11H9.4z" /> },
        Status::Dead => {
            html! { <path d="M3.8 1.8 8 6l4.2-4.2 2 2L10 8l4.2 4.2-2 2L8 10l-4.2 4.2-2-2L6 8 1.8 3.8z" /> }
        }
    };
    html! {
        <svg class={classes!("mark", status_word(status))} viewBox="0 0 16 16" aria-hidden="true" focusable="false">
            { shape }
        </svg>
    }
}

/// The logo: a drop.
pub(crate) fn logo() -> Html {
    html! {
        <svg class="logo" viewBox="0 0 24 24" aria-hidden="true" focusable="false">
            <path d="M12 22a7 7 0 0 0 7-7c0-2-1-3.9-3-5.5s-3.5-4-4-6.5c-.5 2.5-2 4.9-4 6.5S5 13 5 15a7 7 0 0 0 7 7" />
        </svg>
    }
}
