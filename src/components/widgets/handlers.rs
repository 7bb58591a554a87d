//! Event handlers and hooks that several components share.

use wasm_bindgen::JsValue;
use web_sys::{HtmlSelectElement, SubmitEvent};
use yew::prelude::*;

use crate::message::NodeId;
use crate::page::action::{Action, MenuAt, SelectAction};
use crate::page::message_panel::action::MessagePanelAction;

/// Returns a callback that stores its argument in a state.
pub(crate) fn state_setter<T: 'static>(state: &UseStateHandle<T>) -> Callback<T> {
    let state = state.clone();
    Callback::from(move |value| state.set(value))
}

/// Returns a click handler that stores `value` in a state.
pub(crate) fn store_on_click<T: Copy + 'static>(
    state: &UseStateHandle<T>,
    value: T,
) -> Callback<MouseEvent> {
    state_setter(state).reform(move |_| value)
}

/// Returns an input handler that stores the field's text in a state.
pub(crate) fn store_on_input(text: &UseStateHandle<String>) -> Callback<InputEvent> {
    state_setter(text).reform(|event: InputEvent| target_value(&event))
}

/// Returns a handler that sends the action that `action_for` returns for an event, if there is one.
pub(crate) fn send_if_some<E: 'static>(
    dispatch: &Callback<Action>,
    action_for: impl Fn(E) -> Option<Action> + 'static,
) -> Callback<E> {
    let dispatch = dispatch.clone();
    Callback::from(move |event| {
        if let Some(action) = action_for(event) {
            dispatch.emit(action);
        }
    })
}

/// Returns a click handler that ignores the second click of a double click. That would repeat the action, or undo it if the button has
/// turned into its opposite.
pub(crate) fn send_on_first_click<T: Clone + 'static>(
    callback: &Callback<T>,
    value: T,
) -> Callback<MouseEvent> {
    let callback = callback.clone();
    Callback::from(move |event: MouseEvent| {
        if event.detail() < 2 {
            callback.emit(value.clone());
        }
    })
}

/// Returns a handler that sends an action instead of submitting the form.
pub(crate) fn send_on_submit(
    dispatch: &Callback<Action>,
    make_action: impl Fn() -> Action + 'static,
) -> Callback<SubmitEvent> {
    dispatch.reform(move |event: SubmitEvent| {
        event.prevent_default();
        make_action()
    })
}

/// Returns a handler that sends an action for some keys, and consumes those.
pub(crate) fn send_on_key(
    dispatch: &Callback<Action>,
    action_for: impl Fn(&KeyboardEvent) -> Option<Action> + 'static,
) -> Callback<KeyboardEvent> {
    send_if_some(dispatch, move |event| {
        action_for(&event).inspect(|_| consume_event(&event))
    })
}

/// Returns a handler that selects a node with Enter or the space bar. The key goes on to the picture, which opens the actions.
pub(crate) fn select_node_on_key(
    dispatch: &Callback<Action>,
    node: NodeId,
) -> Callback<KeyboardEvent> {
    send_if_some(dispatch, move |event: KeyboardEvent| {
        matches!(&*event.key(), "Enter" | " ")
            .then_some(Action::Select(SelectAction::Node(Some(node))))
    })
}

/// Returns whether a press is a screen reader's "activate", for which Chromium presses at the window's corner and then clicks.
pub(crate) fn is_simulated(event: &MouseEvent) -> bool {
    (event.client_x(), event.client_y()) == (0, 0)
}

/// Keeps an event from the browser and from the page's shortcuts.
pub(crate) fn consume_event(event: &Event) {
    event.prevent_default();
    event.stop_propagation();
}

/// Returns whether Ctrl, Meta or Alt is down.
pub(crate) fn has_shortcut_modifier(event: &KeyboardEvent) -> bool {
    event.ctrl_key() || event.meta_key() || event.alt_key()
}

/// Returns the action that opens a node's menu at the pointer, instead of the browser's menu.
pub(crate) fn context_menu_action(event: &MouseEvent, node: NodeId) -> Action {
    event.prevent_default();
    let (x, y) = (event.client_x().into(), event.client_y().into());
    Action::Select(SelectAction::Menu(Some(MenuAt { node, x, y })))
}

/// Returns the action that opens the first of some messages at the line or the row that was pressed.
pub(crate) fn open_message_action(event: &Event, numbers: Vec<u64>) -> Action {
    let target: web_sys::Element = event.target_unchecked_into();
    let line = target
        .closest("li, tr")
        .ok()
        .flatten()
        .unwrap_or(target)
        .get_bounding_client_rect();

    let at = (
        line.left() + line.width() / 2.0,
        line.top() + line.height() / 2.0,
    );
    let at = (at.0 as i32, at.1 as i32);
    Action::Message(MessagePanelAction::Open {
        numbers,
        at,
        width: line.width() as u32,
    })
}

/// Returns the value of the input, text area or select that an event comes from.
pub(crate) fn target_value(event: &Event) -> String {
    value_property(&event.target().into())
}

/// Returns the value of an input or a select; empty if it is not on the page.
pub(crate) fn field_value(field: &NodeRef) -> String {
    value_property(&field.get().into())
}

/// Returns the property `value` of an element; empty if it has none.
fn value_property(field: &JsValue) -> String {
    let value = js_sys::Reflect::get(field, &"value".into()).ok();
    value
        .and_then(|value| value.as_string())
        .unwrap_or_default()
}

/// Returns the index of the chosen option of the select that an event comes from.
pub(crate) fn target_selected_index(event: &Event) -> usize {
    let select: HtmlSelectElement = event.target_unchecked_into();
    usize::try_from(select.selected_index()).unwrap_or(0)
}

/// Returns a reference for a select, and keeps that on `value`: after the first choice by a user, a select ignores the `selected`
/// attributes of its options.
#[hook]
pub(crate) fn use_select_synced_to(value: String) -> NodeRef {
    let select = use_node_ref();
    use_effect_with((select.clone(), value), move |(select, value)| {
        if let Some(select) = select.cast::<HtmlSelectElement>() {
            select.set_value(value);
        }
    });
    select
}
