//! The field in which a node's favourite is edited.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::analysis::snapshot::Status;
use crate::base::text::is_blank;
use crate::components::widgets::handlers::{consume_event, field_value};
use crate::components::widgets::lucide::{self, icon};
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
    /// Is called when the focus leaves a field with a new title.
    #[prop_or_default]
    pub on_leave: Callback<()>,
    /// The draft that was typed earlier.
    #[prop_or_default]
    pub typed: Option<String>,
    /// Gets the text after each key, or `None` if that is no new title.
    #[prop_or_default]
    pub on_type: Callback<Option<String>>,
}

/// The field. The browser keeps its text, so no update of the room changes it.
#[component]
pub(crate) fn FavouriteField(props: &FavouriteFieldProps) -> Html {
    let form = use_node_ref();
    let input = use_title_input(props);

    let onsubmit = submit_title(props, &input);
    let onfocusout = close_on_focus_out(&form, &input, props);
    let onkeydown = cancel_on_escape(&props.on_cancel);
    let on_type = props.on_type.reform({
        let input = input.clone();
        move |()| input.new_title()
    });

    html! {
        <form class="favourite-field" ref={form} {onsubmit} {onfocusout} {onkeydown}>
            <input
                ref={input.element}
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

/// The input of the field, with the title that the node had when the field opened.
#[derive(Clone)]
struct TitleInput {
    element: NodeRef,
    first_title: AttrValue,
}

impl TitleInput {
    /// Returns the typed title; `None` if it is blank, or still the first title.
    fn new_title(&self) -> Option<String> {
        let text = field_value(&self.element);
        let title = text.trim();
        if title.chars().all(is_blank) || title == self.first_title.trim() {
            return None;
        }
        Some(title.to_owned())
    }
}

/// Returns the input, and fills it once: with the draft, or else with the node's title, which it selects.
#[hook]
fn use_title_input(props: &FavouriteFieldProps) -> TitleInput {
    let element = use_node_ref();
    let first_title = use_state(|| props.title.clone());
    let earlier = props.typed.clone();
    use_effect_with(
        (element.clone(), (*first_title).clone()),
        move |(element, title)| {
            let Some(input) = element.cast::<HtmlInputElement>() else {
                return;
            };
            input.set_value(earlier.as_deref().unwrap_or(title));
            // This cannot fail for an input.
            let _ = input.focus();
            if earlier.is_none() {
                input.select();
            }
        },
    );

    TitleInput {
        element,
        first_title: (*first_title).clone(),
    }
}

/// Returns a handler that sends the new title, or shows why the node cannot take it. Without a new title it cancels.
fn submit_title(props: &FavouriteFieldProps, input: &TitleInput) -> Callback<SubmitEvent> {
    let on_title = props.on_title.clone();
    let on_cancel = props.on_cancel.clone();
    let status = props.status;
    let input = input.clone();
    Callback::from(move |event: SubmitEvent| {
        event.prevent_default();
        let Some(title) = input.new_title() else {
            return on_cancel.emit(());
        };

        if let Some(problem) = problem(&title, status)
            && let Some(element) = input.element.cast::<HtmlInputElement>()
        {
            element.set_custom_validity(&problem);
            element.report_validity();
        } else {
            on_title.emit(Some(title));
        }
    })
}

/// Returns a handler that reports when the focus leaves the form. Without a new title it cancels.
fn close_on_focus_out(
    form: &NodeRef,
    input: &TitleInput,
    props: &FavouriteFieldProps,
) -> Callback<FocusEvent> {
    let form = form.clone();
    let input = input.clone();
    let on_cancel = props.on_cancel.clone();
    let on_leave = props.on_leave.clone();
    Callback::from(move |event: FocusEvent| {
        let next = event
            .related_target()
            .map(wasm_bindgen::JsCast::unchecked_into::<web_sys::Node>);
        let has_left = form.get().is_some_and(|form| !form.contains(next.as_ref()));
        if has_left && input.new_title().is_none() {
            on_cancel.emit(());
        } else if has_left {
            on_leave.emit(());
        }
    })
}

/// Returns a handler that cancels when Escape is pressed.
fn cancel_on_escape(on_cancel: &Callback<()>) -> Callback<KeyboardEvent> {
    let on_cancel = on_cancel.clone();
    Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            consume_event(&event);
            on_cancel.emit(());
        }
    })
}

/// Clears the problem that the input shows. The browser submits no form while it shows a problem, which may have gone since.
fn forget_problem(event: &Event) {
    event
        .target_unchecked_into::<HtmlInputElement>()
        .set_custom_validity("");
}

/// Keeps the focus in the input when a button is pressed. Safari gives a button no focus, so the field would close before the click ends.
fn keep_focus(event: MouseEvent) {
    event.prevent_default();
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
