//! The field in which the recipient of a link to the crowd spreads a book of their own.

use yew::prelude::*;

use crate::components::widgets::handlers::{field_value, send_on_submit};
use crate::message::PAYLOAD_CHARS_MAX;
use crate::page::action::Action;
use crate::page::first_minute::action::PathAction;
use crate::page::first_minute::path::EXAMPLE_TITLE;

#[derive(PartialEq, Properties)]
pub(super) struct OwnBookFormProps {
    pub dispatch: Callback<Action>,
}

#[component]
pub(super) fn OwnBookForm(props: &OwnBookFormProps) -> Html {
    let input = use_node_ref();
    let field = input.clone();
    let onsubmit = send_on_submit(&props.dispatch, move || {
        Action::Path(PathAction::Tell(field_value(&field)))
    });
    html! {
        <form class="own-book" {onsubmit}>
            <label for="own-book">{ "Your favourite book" }</label>
            <input
                ref={input}
                id="own-book"
                placeholder={EXAMPLE_TITLE}
                maxlength={PAYLOAD_CHARS_MAX.to_string()}
                autocomplete="off"
                spellcheck="false"
                enterkeyhint="send"
                translate="no"
            />
            <button type="submit">{ "Spread it" }</button>
        </form>
    }
}
