//! A button that opens a small panel below it, for things that are rarely needed.
//!
//! The panel closes when the focus leaves it, and after a click elsewhere. It also returns the focus to its button with Escape, on a
//! submitted form, and after a click on a `type="button"` in it, unless that or a part around it has `data-stays`. Its content exists
//! only while it is open.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, Node, SubmitEvent};
use yew::prelude::*;

use super::disclosure::use_disclosure;
use super::floating::use_dismiss;
use super::handlers::consume_event;

/// Properties of [`Popover`].
#[derive(PartialEq, Properties)]
pub(crate) struct PopoverProps {
    /// Its CSS classes.
    pub class: Classes,
    /// The button's accessible name, if its content has none.
    #[prop_or_default]
    pub label: Option<AttrValue>,
    /// The button's tooltip.
    pub title: AttrValue,
    /// The button's content.
    pub face: Html,
    /// The panel's content.
    pub children: Html,
}

/// The button and its panel.
#[component]
pub(crate) fn Popover(props: &PopoverProps) -> Html {
    let root = use_node_ref();
    let disclosure = use_disclosure(&root);
    let is_open = disclosure.is_open;
    let on_close = disclosure.close.clone();
    let close = move || on_close.emit(());
    let close_and_refocus = {
        let root = root.clone();
        let close = close.clone();
        move || {
            close();
            let root = root.cast::<Element>();
            if let Some(Ok(Some(summary))) = root.map(|root| root.query_selector("summary")) {
                // This cannot fail for a `summary`.
                let _ = summary.unchecked_into::<HtmlElement>().focus();
            }
        }
    };
    use_dismiss(&root, is_open, disclosure.close.clone());
    let onkeydown = {
        let root = root.clone();
        let close_and_refocus = close_and_refocus.clone();
        Callback::from(move |event: KeyboardEvent| {
            if is_open && try_move_focus(&root, &event).is_some() {
                consume_event(&event);
            }
            // Unlike `use_dismiss`, this has the focus, and gives it back.
            if event.key() == "Escape" && is_open {
                event.stop_propagation();
                close_and_refocus();
            }
        })
    };
    let onfocusout = {
        let root = root.clone();
        let close = close.clone();
        Callback::from(move |event: FocusEvent| {
            let new_focus = event.related_target();
            let new_focus = new_focus.and_then(|new_focus| new_focus.dyn_into::<Node>().ok());
            // A click on something that takes no focus leaves it open: it may be in the panel itself.
            if let (Some(root), Some(new_focus)) = (root.cast::<Node>(), new_focus)
                && !root.contains(Some(&new_focus))
            {
                close();
            }
        })
    };
    // A form closes it only when it is submitted: a click on its button may reveal a missing field.
    let onclick = {
        let close_and_refocus = close_and_refocus.clone();
        Callback::from(move |event: MouseEvent| {
            if is_within(&event, "button[type=button]") && !is_within(&event, "[data-stays]") {
                close_and_refocus();
            }
        })
    };
    let onsubmit = Callback::from(move |event: SubmitEvent| {
        if !is_within(&event, "[data-stays]") {
            close_and_refocus();
        }
    });
    html! {
        <details
            class={classes!("popover", props.class.clone())}
            ref={root}
            {onkeydown}
            {onfocusout}
            ontoggle={disclosure.ontoggle}
        >
            <summary title={props.title.clone()} aria-label={props.label.clone()} onclick={disclosure.onclick}>
                { props.face.clone() }
            </summary>
            // In Safari a click focuses the nearest focusable element around a button. One outside the panel would close it.
            if is_open { <div class="popover-panel" tabindex="-1" {onclick} {onsubmit}>{ props.children.clone() }</div> }
        </details>
    }
}

/// Returns whether the target of an event, or an element around it, matches a selector.
pub(crate) fn is_within(event: &Event, selector: &str) -> bool {
    let target = event.target_dyn_into::<Element>();
    target.is_some_and(|target| matches!(target.closest(selector), Ok(Some(_))))
}

/// Moves the focus from a button to the next or the previous one with the vertical arrow keys; `None` for other keys and controls.
fn try_move_focus(root: &NodeRef, event: &KeyboardEvent) -> Option<()> {
    let is_backward = match &*event.key() {
        "ArrowDown" => false,
        "ArrowUp" => true,
        _ => return None,
    };
    move_focus(root, event, is_backward)
}

/// Moves the focus from the button that got a key to the next or the previous one within `root`.
pub(crate) fn move_focus(root: &NodeRef, event: &KeyboardEvent, is_backward: bool) -> Option<()> {
    let current = event.target_dyn_into::<HtmlElement>()?;
    let buttons = root
        .cast::<Element>()?
        .query_selector_all("summary, button:enabled")
        .ok()?;
    let buttons = (0..buttons.length())
        .filter_map(|index| buttons.get(index)?.dyn_into::<HtmlElement>().ok());
    let visible: Vec<_> = buttons.filter(|button| button.offset_width() > 0).collect();
    let index = visible.iter().position(|button| *button == current)?;
    let step = if is_backward { visible.len() - 1 } else { 1 };
    visible[(index + step) % visible.len()].focus().ok()
}
