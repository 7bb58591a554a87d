//! The state of a `details` element whose content exists only while it is open.

use web_sys::HtmlDetailsElement;
use yew::prelude::*;

/// The state, and the listeners that keep it up to date.
pub(crate) struct Disclosure {
    pub(crate) is_open: bool,
    /// For the `summary`. It updates the state early: the browser reports a toggle late, possibly after the next key, and Tab would then
    /// skip the content.
    pub(crate) onclick: Callback<MouseEvent>,
    /// For the `details`, which can also be opened and closed without a click.
    pub(crate) ontoggle: Callback<Event>,
    /// Closes it.
    pub(crate) close: Callback<()>,
}

/// Returns the state of the element behind `details`.
#[hook]
pub(crate) fn use_disclosure(details: &NodeRef) -> Disclosure {
    let open_state = use_state_eq(|| false);
    let is_open = *open_state;
    let details = details.clone();
    let details_to_close = details.clone();
    // Copies the element's state, or the opposite if a click is about to toggle it.
    let sync_state = Callback::from(move |will_toggle: bool| {
        if let Some(details) = details.cast::<HtmlDetailsElement>() {
            open_state.set(details.open() != will_toggle);
        }
    });
    Disclosure {
        is_open,
        onclick: sync_state.reform(|_| true),
        ontoggle: sync_state.reform(|_| false),
        close: sync_state.reform(move |()| {
            if let Some(details) = details_to_close.cast::<HtmlDetailsElement>() {
                details.set_open(false);
            }
            // Nothing is about to toggle it.
            false
        }),
    }
}
