//! Listeners for events of the window and the document.

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{DragEvent, HashChangeEvent, KeyboardEvent};
use yew::prelude::*;

use super::browser::window;
use super::{App, Msg, browser};
use crate::page::action::{Action, BarAction};

pub(super) fn listen(ctx: &Context<App>, is_embedded: bool) -> Vec<EventListener> {
    let link = ctx.link().clone();
    let keys = EventListener::new_with_options(
        &window(),
        "keydown",
        EventListenerOptions::enable_prevent_default(),
        move |event| {
            if let Some(event) = event.dyn_ref::<KeyboardEvent>() {
                link.send_message(Msg::Key(event.clone()));
            }
        },
    );
    // While an input method composes a character, it gets the keys, whatever has the focus.
    let composing = EventListener::new_with_options(
        &window(),
        "keydown",
        EventListenerOptions::run_in_capture_phase(),
        |event| {
            /// The key code of a key that an input method has handled.
            const TAKEN: u32 = 229;
            if let Some(event) = event.dyn_ref::<KeyboardEvent>()
                && (event.is_composing() || event.key_code() == TAKEN)
            {
                event.stop_immediate_propagation();
            }
        },
    );
    let mut listeners = vec![composing, keys];
    listeners.extend(listen_for_files(ctx));
    let link = ctx.link().clone();
    listeners.push(EventListener::new(&window(), "hashchange", move |event| {
        // The address may have been overwritten since.
        let address = event.unchecked_ref::<HashChangeEvent>().new_url();
        let hash = address.find('#').map_or("", |at| &address[at..]);
        link.send_message(Msg::Address(hash.to_owned()));
    }));
    if is_embedded {
        // From static/embed.js.
        let link = ctx.link().clone();
        listeners.push(EventListener::new(&window(), "told", move |event| {
            let told = js_sys::Reflect::get(event, &"detail".into());
            let commands = told.ok().and_then(|told| told.as_string());
            link.send_message(Msg::Act(Action::Bar(BarAction::Paste(
                commands.unwrap_or_default(),
            ))));
        }));
    }
    let link = ctx.link().clone();
    // The last chance to keep the run.
    listeners.push(EventListener::new(&window(), "pagehide", move |_| {
        link.send_message(Msg::Settle);
    }));
    for query in [
        "(prefers-reduced-motion: reduce)",
        "(prefers-color-scheme: dark)",
    ] {
        if let Ok(Some(list)) = window().match_media(query) {
            let link = ctx.link().clone();
            listeners.push(EventListener::new(&list, "change", move |_| {
                link.send_message(Msg::System);
            }));
        }
    }
    listeners
}

/// Accepts files dropped anywhere on the page.
fn listen_for_files(ctx: &Context<App>) -> [EventListener; 3] {
    let on = |event: &'static str, does: Box<dyn Fn(&DragEvent)>| {
        let options = EventListenerOptions::enable_prevent_default();
        EventListener::new_with_options(&window(), event, options, move |event| {
            if let Some(event) = event.dyn_ref::<DragEvent>() {
                does(event);
            }
        })
    };
    let mark = |is_over| browser::mark_root("data-drop", is_over);
    let has_file = |event: &DragEvent| {
        let types = event.data_transfer().map(|data| data.types());
        types.is_some_and(|types| types.includes(&"Files".into(), 0))
    };
    let link = ctx.link().clone();
    [
        on(
            "dragover",
            Box::new(move |event| {
                if has_file(event) {
                    event.prevent_default();
                    mark(true);
                }
            }),
        ),
        on(
            "dragleave",
            Box::new(move |event| {
                // Moving between elements also fires this event, with a related target.
                if event.related_target().is_none() {
                    mark(false);
                }
            }),
        ),
        on(
            "drop",
            Box::new(move |event| {
                let files = event.data_transfer().and_then(|data| data.files());
                if let Some(file) = files.and_then(|files| files.get(0)) {
                    event.prevent_default();
                    link.send_message(Msg::Picked(file));
                }
                mark(false);
            }),
        ),
    ]
}
