//! A button that opens a small panel below it, for things that are rarely needed.
//!
//! The panel closes and returns the focus with Escape, when the focus leaves it, after a click elsewhere, and after a click on a button
//! in it, unless that button or a part around it has `data-stays`. Its content exists only while it is open.

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, Node, SubmitEvent};
use yew::prelude::*;

use super::disclosure::use_disclosure;
use super::handlers::consume;

/// Properties of [`Popover`].
#[derive(PartialEq, Properties)]
pub struct PopoverProps {
    /// Its CSS classes.
    #[prop_or_default]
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
pub fn Popover(props: &PopoverProps) -> Html {
    let root = use_node_ref();
    let disclosure = use_disclosure(&root);
    let is_open = disclosure.is_open;
    let close = move || disclosure.close.emit(());
    // A `summary` can take the focus.
    let leave = {
        let (root, close) = (root.clone(), close.clone());
        move || {
            close();
            let root = root.cast::<Element>();
            if let Some(Ok(Some(summary))) = root.map(|root| root.query_selector("summary")) {
                let _ = summary.unchecked_into::<HtmlElement>().focus();
            }
        }
    };
    // Closes the panel on a click elsewhere, and on Escape anywhere.
    {
        let (root, close) = (root.clone(), close.clone());
        use_effect_with(is_open, move |is_open| {
            let document = web_sys::window().and_then(|window| window.document());
            let listeners = document.filter(|_| *is_open).map(|document| {
                let escape = close.clone();
                let beside = move |event: &Event| {
                    let at = event.target().and_then(|at| at.dyn_into::<Node>().ok());
                    let root = root.cast::<Node>();
                    if root.is_some_and(|root| !root.contains(at.as_ref())) {
                        close();
                    }
                };
                [
                    EventListener::new(&document, "pointerdown", beside),
                    EventListener::new(&document, "keydown", move |event| {
                        let key = event.dyn_ref::<KeyboardEvent>().map(KeyboardEvent::key);
                        if key.as_deref() == Some("Escape") {
                            escape();
                        }
                    }),
                ]
            });
            move || drop(listeners)
        });
    }
    let onkeydown = {
        let (root, leave) = (root.clone(), leave.clone());
        Callback::from(move |event: KeyboardEvent| {
            if is_open && move_focus(&root, &event).is_some() {
                consume(&event);
            }
            if event.key() == "Escape" && is_open {
                event.stop_propagation();
                leave();
            }
        })
    };
    let onfocusout = {
        let (root, close) = (root.clone(), close.clone());
        Callback::from(move |event: FocusEvent| {
            let to = event.related_target();
            let to = to.and_then(|to| to.dyn_into::<Node>().ok());
            // A click on something that takes no focus leaves it open: it may be in the panel itself.
            if let (Some(root), Some(to)) = (root.cast::<Node>(), to)
                && !root.contains(Some(&to))
            {
                close();
            }
        })
    };
    // A form closes it only when it is submitted: a click on its button may reveal a missing field.
    let onclick = {
        let leave = leave.clone();
        Callback::from(move |event: MouseEvent| {
            if is_within(&event, "button[type=button]") && !is_within(&event, "[data-stays]") {
                leave();
            }
        })
    };
    let onsubmit = Callback::from(move |event: SubmitEvent| {
        if !is_within(&event, "[data-stays]") {
            leave();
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
            if is_open { <div class="popover-panel" {onclick} {onsubmit}>{ props.children.clone() }</div> }
        </details>
    }
}

/// Returns whether the target of an event, or an element around it, matches a selector.
fn is_within(event: &Event, selector: &str) -> bool {
    let target = event.target_dyn_into::<Element>();
    target.is_some_and(|target| matches!(target.closest(selector), Ok(Some(_))))
}

/// Moves the focus from a button to the next or the previous one with the vertical arrow keys; `None` for other keys and controls.
fn move_focus(root: &NodeRef, event: &KeyboardEvent) -> Option<()> {
    let is_back = match &*event.key() {
        "ArrowDown" => false,
        "ArrowUp" => true,
        _ => return None,
    };
    let from = event.target_dyn_into::<HtmlElement>()?;
    let all = root
        .cast::<Element>()?
        .query_selector_all("summary, button:enabled")
        .ok()?;
    let all = (0..all.length()).filter_map(|at| all.get(at)?.dyn_into::<HtmlElement>().ok());
    let shown: Vec<_> = all.filter(|button| button.offset_width() > 0).collect();
    let at = shown.iter().position(|button| *button == from)?;
    let step = if is_back { shown.len() - 1 } else { 1 };
    shown[(at + step) % shown.len()].focus().ok()
}
