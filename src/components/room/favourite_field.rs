//! The field in which a node's favourite is edited.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::base::text::is_blank;
use crate::components::widgets::handlers::{consume_event, field_value};
use crate::components::widgets::lucide::{self, icon};
use crate::display::snapshot::Status;
use crate::message::PAYLOAD_CHARS_MAX;

#[derive(PartialEq, Properties)]
pub(crate) struct FavouriteFieldProps {
    /// The name of the node.
    pub holder: AttrValue,
    pub title: AttrValue,
    #[prop_or(Status::Up)]
    pub status: Status,
    /// Gets the new title, or `None` for a random one.
    pub on_title: Callback<Option<String>>,
    pub on_cancel: Callback<()>,
    /// What was typed before the field went out of sight. It then comes back without the focus.
    #[prop_or_default]
    pub typed: Option<String>,
    /// Gets the text after each key, or `None` if that is no new title.
    #[prop_or_default]
    pub on_type: Callback<Option<String>>,
}

/// The field. The browser keeps its text, so no update of the room changes it. It stays open without the focus if the text was changed.
#[component]
pub(crate) fn FavouriteField(props: &FavouriteFieldProps) -> Html {
    let form = use_node_ref();
    let input = use_node_ref();
    let first_title = use_state(|| props.title.clone());
    let earlier = props.typed.clone();
    use_effect_with(
        (input.clone(), (*first_title).clone()),
        move |(input, title)| {
            let Some(input) = input.cast::<HtmlInputElement>() else {
                return;
            };
            input.set_value(earlier.as_deref().unwrap_or(title));
            if earlier.is_none() {
                // This cannot fail for an input.
                let _ = input.focus();
                input.select();
            }
        },
    );

    let typed = {
        let input = input.clone();
        move || {
            Some(field_value(&input).trim().to_owned())
                .filter(|text| !text.chars().all(is_blank) && *text != first_title.trim())
        }
    };
    let onsubmit = {
        let typed = typed.clone();
        let on_title = props.on_title.clone();
        let on_cancel = props.on_cancel.clone();
        let input = input.clone();
        let status = props.status;
        move |event: SubmitEvent| {
            event.prevent_default();
            let Some(title) = typed() else {
                return on_cancel.emit(());
            };

            match problem(&title, status).zip(input.cast::<HtmlInputElement>()) {
                Some((problem, input)) => {
                    input.set_custom_validity(&problem);
                    input.report_validity();
                }
                None => on_title.emit(Some(title)),
            }
        }
    };
    let on_type = props.on_type.reform({
        let typed = typed.clone();
        move |()| typed()
    });
    let onfocusout = {
        let form = form.clone();
        let on_cancel = props.on_cancel.clone();
        move |event: FocusEvent| {
            let next = event
                .related_target()
                .map(wasm_bindgen::JsCast::unchecked_into::<web_sys::Node>);
            let has_left = form.get().is_some_and(|form| !form.contains(next.as_ref()));
            if has_left && typed().is_none() {
                on_cancel.emit(());
            }
        }
    };
    let on_cancel = props.on_cancel.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            consume_event(&event);
            on_cancel.emit(());
        }
    };
    // The browser submits no form while it shows a problem, which may have gone since.
    let forget_problem = |event: &Event| {
        event
            .target_unchecked_into::<HtmlInputElement>()
            .set_custom_validity("");
    };
    // Safari gives a button no focus, so the field would close before the click ends.
    let keep_focus = |event: MouseEvent| event.prevent_default();

    html! {
        <form class="favourite-field" ref={form} {onsubmit} {onfocusout} {onkeydown}>
            <input
                ref={input}
                aria-label={format!("Favourite book of {}", props.holder)}
                autocomplete="off"
                spellcheck="false"
                enterkeyhint="send"
                translate="no"
                oninput={move |event: InputEvent| { forget_problem(&event); on_type.emit(()); }}
                onkeydown={move |event: KeyboardEvent| forget_problem(&event)}
                onblur={move |event: FocusEvent| forget_problem(&event)}
            />
            <button
                type="submit"
                class="quiet"
                title="Tell the room (Enter)"
                aria-label="Set this favourite"
                onmousedown={keep_focus}
            >
                { icon(lucide::CHECK) }
            </button>
            <button
                type="button"
                class="quiet"
                title="A random title"
                aria-label="A random title"
                onmousedown={keep_focus}
                onclick={props.on_title.reform(|_| None)}
            >
                { icon(lucide::DICES) }
            </button>
        </form>
    }
}

/// Returns why a node cannot take a title now. The field stays open then, and keeps it.
fn problem(title: &str, status: Status) -> Option<String> {
    let count = title.chars().count();
    match status {
        Status::Frozen => Some("This node is frozen; thaw it first.".to_owned()),
        Status::Dead => Some("This node is dead; restart it first.".to_owned()),
        Status::Up => (count > PAYLOAD_CHARS_MAX).then(|| {
            format!("The title is {count} characters long; the limit is {PAYLOAD_CHARS_MAX}.")
        }),
    }
}
