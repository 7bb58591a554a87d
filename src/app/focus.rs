//! Keeps keyboard focus near its old place when the focused element disappears or is disabled.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Element, FocusOptions, HtmlElement};

use super::browser::{document, window};
use crate::components::widgets::handlers::is_simulated;
use crate::components::widgets::size::may_move_focus;

/// Elements that can be pressed: focus does not move to text fields.
const PRESSED: &str = "button:not([disabled]), summary, a[href]";

/// The attribute that identifies a button's place in a list, whatever its label.
const PLACE: &str = "data-place";
/// The attribute that names the place to which the focus goes from a button that has none.
const THEN: &str = "data-then";

/// The last focused element.
struct LastFocused {
    element: Element,
    /// The value of its place attribute.
    place: Option<String>,
    /// Its ancestors, the nearest first, each with the number of pressable elements before it.
    around: Vec<(Element, usize)>,
    /// Whether its focus ring was visible: if so, the new element is scrolled into view.
    is_seen: bool,
}

/// Moves the focus when its element is lost.
pub(super) struct FocusKeeper {
    last: Rc<RefCell<Option<LastFocused>>>,
    _listeners: [EventListener; 2],
}

impl FocusKeeper {
    /// Starts to follow the focus.
    pub(super) fn new() -> Self {
        let last: Rc<RefCell<Option<LastFocused>>> = Rc::default();
        let listen = |name: &'static str, note: fn(&web_sys::Event) -> Option<LastFocused>| {
            let last = Rc::clone(&last);
            let options = EventListenerOptions::run_in_capture_phase();
            EventListener::new_with_options(&window(), name, options, move |event| {
                last.replace(note(event));
            })
        };
        let _listeners = [
            listen("focusin", |event| {
                let element = event.target()?.dyn_into().ok()?;
                Some(note(element))
            }),
            // Clicking on the background removes the focus on purpose.
            listen("pointerdown", |event| {
                let element = event.target()?.dyn_into().ok()?;
                is_simulated(event.unchecked_ref()).then(|| note(element))
            }),
        ];
        Self { last, _listeners }
    }

    /// Moves the focus to the closest replacement if its element is gone.
    pub(super) fn keep(&self) {
        let is_lost = document().active_element().is_none_or(|element| {
            element.tag_name() == "BODY" || element.has_attribute("disabled")
        });
        if !is_lost || !may_move_focus() {
            return;
        }
        let Some(last) = self.last.take() else {
            return;
        };
        if last.element.is_connected() && !last.element.has_attribute("disabled") {
            // The user has moved it away.
            return;
        }
        let there = last
            .around
            .iter()
            .filter(|(around, _)| around.is_connected());
        let there: Vec<_> = there
            .map(|(around, before)| (pressed(around), *before))
            .collect();
        let in_place =
            |other: &&HtmlElement| last.place.is_some() && other.get_attribute(PLACE) == last.place;
        // An element with the same place attribute wins if it is unique on the page; otherwise the
        // nearest one.
        let mut all_of_place = there
            .last()
            .into_iter()
            .flat_map(|(all, _)| all.iter().filter(in_place));
        let only = all_of_place
            .next()
            .filter(|_| all_of_place.next().is_none());
        let near = || {
            there.iter().find_map(|(all, before)| {
                let of_place = all.iter().find(in_place);
                of_place.or(all.get(*before)).or(all.last())
            })
        };
        // The whole page has changed.
        let stage = || document().get_element_by_id("stage")?.dyn_into().ok();
        if let Some(other) = only.or_else(near).cloned().or_else(stage) {
            let options = FocusOptions::new();
            options.set_prevent_scroll(!last.is_seen);
            // Pressable elements can take the focus.
            let _ = other.focus_with_options(&options);
        }
    }
}

/// Returns the visible pressable elements within an element, in order.
fn pressed(within: &Element) -> Vec<HtmlElement> {
    let Ok(all) = within.query_selector_all(PRESSED) else {
        return Vec::new();
    };
    let all = (0..all.length()).filter_map(|at| all.get(at)?.dyn_into::<HtmlElement>().ok());
    all.filter(|element| element.offset_width() > 0).collect()
}

fn note(element: Element) -> LastFocused {
    /// The number of ancestors that count as near.
    const NEAR: usize = 5;
    let ancestors =
        std::iter::successors(element.parent_element(), |around| around.parent_element());
    let around = ancestors.take(NEAR).map(|around| {
        let all = pressed(&around);
        let is_it = |other: &HtmlElement| **other == element;
        let before = all.iter().position(is_it).unwrap_or(0);
        (around, before)
    });
    LastFocused {
        around: around.collect(),
        place: element.get_attribute(PLACE).or(element.get_attribute(THEN)),
        is_seen: element.matches(":focus-visible").unwrap_or(true),
        element,
    }
}
