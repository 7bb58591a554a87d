//! The size of an element on the screen, kept up to date, and whether a frame bounds the page.

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, HtmlElement, ResizeObserver};
use yew::prelude::*;

use crate::draw::geometry::Size;

/// Returns the width and height of the element behind `element_ref`, in CSS pixels; zero until it is on the screen.
#[hook]
pub(crate) fn use_size(element_ref: &NodeRef) -> Size {
    let size = use_state_eq(|| (0.0, 0.0));
    {
        let size = size.clone();
        use_effect_with(element_ref.clone(), move |element_ref| {
            let observation = element_ref.cast::<Element>().and_then(|element| {
                let observed_element = element.clone();
                let measure = move || {
                    size.set((
                        f64::from(observed_element.client_width()),
                        f64::from(observed_element.client_height()),
                    ));
                };
                measure();
                let closure = Closure::<dyn Fn()>::new(measure);
                let observer = ResizeObserver::new(closure.as_ref().unchecked_ref()).ok()?;
                observer.observe(&element);
                // The closure has to live as long as the observer calls it.
                Some((observer, closure))
            });
            move || {
                if let Some((observer, _closure)) = observation {
                    observer.disconnect();
                }
            }
        });
    }
    *size
}

/// Returns whether the style sheet sets a custom property on an element. It alone knows the layout, so it is asked at each new `size`.
#[hook]
pub(crate) fn use_style_flag(element_ref: &NodeRef, size: Size, property: &'static str) -> bool {
    let is_set = use_memo((element_ref.clone(), size), |(element_ref, _)| {
        let style = web_sys::window()?
            .get_computed_style(&element_ref.cast()?)
            .ok()??;
        Some(!style.get_property_value(property).ok()?.is_empty())
    });
    *is_set == Some(true)
}

/// Returns the size of a chart in its own coordinates, and the factor by which it grows with the page's type.
#[hook]
pub(crate) fn use_chart_size(element_ref: &NodeRef) -> (Size, f64) {
    /// The least width that leaves room for a curve beside the labels.
    const WIDTH_MIN: f64 = 200.0;

    let (width, height) = use_size(element_ref);
    let scale = type_scale().unwrap_or(1.0).min(width / WIDTH_MIN).max(1.0);
    ((width / scale, height / scale), scale)
}

/// Returns the factor by which the page's type is scaled.
pub(crate) fn type_scale() -> Option<f64> {
    let root = web_sys::window()?.document()?.document_element()?;
    root.dyn_ref::<HtmlElement>()?
        .style()
        .get_property_value("--scale")
        .ok()?
        .parse()
        .ok()
}

/// Returns whether the page may move the focus by itself. In a frame that the user is not working in, that would take the keyboard from
/// the page around it, and scroll that page.
pub(crate) fn may_move_focus() -> bool {
    let document = web_sys::window().and_then(|window| window.document());
    !is_in_frame() || document.is_some_and(|document| document.has_focus() == Ok(true))
}

/// Returns whether the page is in a frame of another page.
pub(crate) fn is_in_frame() -> bool {
    web_sys::window()
        .is_some_and(|window| matches!(window.parent(), Ok(Some(parent)) if parent != window))
}
