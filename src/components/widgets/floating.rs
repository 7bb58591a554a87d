//! Hooks of panels that float above the page: their place, their focus, and the ways to dismiss them.

use std::cell::OnceCell;
use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Element, FocusOptions, HtmlElement, Node};
use yew::prelude::*;

use super::size::may_move_focus;
use crate::draw::geometry::{Area, Size, Spot, px};
use crate::message::NodeId;
use crate::page::things::reach::{Anchor, within_window};

/// While `is_open`, calls `on_dismiss` for a press outside of `root`, and for Escape anywhere.
#[hook]
pub(crate) fn use_dismiss(root: &NodeRef, is_open: bool, on_dismiss: Callback<()>) {
    let root = root.clone();
    use_effect_with(is_open, move |is_open| {
        let document = web_sys::window().and_then(|window| window.document());
        let listeners = document.filter(|_| *is_open).map(|document| {
            let on_escape = on_dismiss.clone();
            let pointer_listener = EventListener::new(&document, "pointerdown", move |event| {
                let target = event
                    .target()
                    .and_then(|target| target.dyn_into::<Node>().ok());
                if root
                    .cast::<Node>()
                    .is_some_and(|root| !root.contains(target.as_ref()))
                {
                    on_dismiss.emit(());
                }
            });
            let key_listener = EventListener::new(&document, "keydown", move |event| {
                let key = event.dyn_ref::<KeyboardEvent>().map(KeyboardEvent::key);
                if key.as_deref() == Some("Escape") {
                    on_escape.emit(());
                }
            });
            [pointer_listener, key_listener]
        });
        move || drop(listeners)
    });
}

/// The things that a panel should not cover.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct InSight {
    pub people: Vec<Area>,
    /// The node whose card shows what the panel's actions do.
    pub card: Option<NodeId>,
}

/// Returns the area of a node's card in the window.
fn card_area(page: &Element, node: NodeId) -> Option<Area> {
    let name = page.query_selector(&format!("#card-{}", node.0)).ok()??;
    let card = name.closest(".card").ok()??.get_bounding_client_rect();
    Some(Area {
        left: card.left(),
        top: card.top(),
        width: card.width(),
        height: card.height(),
    })
}

/// Keeps a panel beside its anchor and clear of some people, also while the page scrolls. Both are relative to `origin`, or else to
/// the window.
#[hook]
pub(crate) fn use_placement(panel: &NodeRef, origin: &NodeRef, anchor: Anchor, clear_of: InSight) {
    let panel = panel.clone();
    let origin = origin.clone();
    let first_size = use_memo(anchor, |_| OnceCell::new());
    // A new neighbour must not move the panel under the pointer.
    let clear_of = use_memo(anchor, |_| clear_of);
    use_effect(move || {
        place(&panel, &origin, anchor, &clear_of, &first_size);

        let listeners = ["scroll", "resize"].map(|name| {
            let panel = panel.clone();
            let origin = origin.clone();
            let options = EventListenerOptions::run_in_capture_phase();
            let window = web_sys::window()?;
            let clear_of = Rc::clone(&clear_of);
            let first_size = Rc::clone(&first_size);
            Some(EventListener::new_with_options(
                &window,
                name,
                options,
                move |_| {
                    place(&panel, &origin, anchor, &clear_of, &first_size);
                },
            ))
        });
        move || drop(listeners)
    });
}

/// Places a panel as if it had its first size, so that its upper rows stay under the pointer when it grows.
fn place(
    panel: &NodeRef,
    origin: &NodeRef,
    anchor: Anchor,
    clear_of: &InSight,
    first_size: &OnceCell<Size>,
) -> Option<()> {
    let panel = panel.cast::<Element>()?;
    let page = panel.owner_document()?.document_element()?;
    let window = (page.client_width().into(), page.client_height().into());

    // Some browsers fix it to a container and not to the window, so its origin is measured.
    panel.remove_attribute("style").ok()?;
    let unmoved = panel.get_bounding_client_rect();
    let origin = origin
        .cast::<Element>()
        .map(|origin| origin.get_bounding_client_rect());
    let (left, top) = origin.map_or((0.0, 0.0), |origin| (origin.left(), origin.top()));

    let at = Spot::at(left + anchor.at.x, top + anchor.at.y);
    let size = (unmoved.width(), unmoved.height());
    let in_window = |area: &Area| Area {
        left: left + area.left,
        top: top + area.top,
        ..*area
    };
    let people = clear_of.people.iter().map(in_window);
    let card = clear_of.card.and_then(|node| card_area(&page, node));
    let people: Vec<Area> = people.chain(card).collect();

    let corner =
        Anchor { at, ..anchor }.place_clear_of(&people, *first_size.get_or_init(|| size), window);
    let corner = within_window(corner, size, window);
    let style = format!(
        "left: {}px; top: {}px",
        px(corner.x - unmoved.left()),
        px(corner.y - unmoved.top())
    );
    panel.set_attribute("style", &style).ok()
}

/// Gives the focus back when a panel closes, unless something else has taken it.
#[hook]
pub(crate) fn use_focus_return(panel: &NodeRef) {
    let focused = || web_sys::window()?.document()?.active_element();
    let opener = use_state(focused);
    let panel = panel.clone();

    use_effect_with((), move |()| {
        let panel = panel.get();
        move || {
            let is_inside = |element: &Element| {
                panel
                    .as_ref()
                    .is_some_and(|panel| panel.contains(Some(element)))
            };
            if let Some(opener) = &*opener
                && focused()
                    .is_none_or(|element| element.tag_name() == "BODY" || is_inside(&element))
            {
                focus_in_place(opener);
            }
        }
    });
}

/// Gives the focus to the first element that matches a selector, of HTML or SVG.
pub(crate) fn focus_first(within: &NodeRef, selector: &str) -> Option<()> {
    let within = within.cast::<Element>().filter(|_| may_move_focus())?;
    let element = within.query_selector(selector).ok()??;
    element.unchecked_into::<HtmlElement>().focus().ok()
}

/// Gives an element the focus, without scrolling to it.
pub(crate) fn focus_in_place(element: &Element) {
    if !may_move_focus() {
        return;
    }
    let options = FocusOptions::new();
    options.set_prevent_scroll(true);
    // An element that cannot take the focus leaves it where it is.
    let _ = element
        .unchecked_ref::<HtmlElement>()
        .focus_with_options(&options);
}
