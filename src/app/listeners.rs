//! Listeners for events of the window and the document.

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{DragEvent, EventTarget, HashChangeEvent, KeyboardEvent};
use yew::prelude::*;

use super::browser::window;
use super::{Page, PageMsg, browser};
use crate::page::action::Action;
use crate::page::command_bar::action::BarAction;
use crate::page::homework::wins::is_of_win;
use crate::page::lesson::progress;
use crate::page::model::settling::forget_run_left_for_reload;
use crate::page::model::{self, Model};

pub(super) fn listen(ctx: &Context<Page>, is_embedded: bool) -> Vec<EventListener> {
    let link = ctx.link().clone();
    let options = EventListenerOptions::enable_prevent_default();
    let keys = EventListener::new_with_options(&window(), "keydown", options, move |event| {
        let Some(event) = event.dyn_ref::<KeyboardEvent>() else {
            return;
        };
        // Yew may put a message off until the browser has handled the key, which is too late to prevent that or to move the focus.
        let action = link.get_component().map(|app| app.take_key(event));
        match action {
            Some(Some(action)) => link.send_message(action),
            Some(None) => {}
            None => link.send_message(PageMsg::Key(event.clone())),
        }
    });
    // While an input method composes a character, it gets the keys, whatever has the focus.
    let options = EventListenerOptions::run_in_capture_phase();
    let composing = EventListener::new_with_options(&window(), "keydown", options, |event| {
        /// The key code of a key that an input method has handled.
        const TAKEN: u32 = 229;
        if let Some(event) = event.dyn_ref::<KeyboardEvent>()
            && (event.is_composing() || event.key_code() == TAKEN)
        {
            event.stop_immediate_propagation();
        }
    });
    // It has to see what is open before the key closes that.
    let link = ctx.link().clone();
    let escape = EventListener::new_with_options(&window(), "keydown", options, move |event| {
        let event = event
            .dyn_ref::<KeyboardEvent>()
            .filter(|event| event.key() == "Escape");
        if let Some(action) = event.and_then(|event| link.get_component()?.escape_from_stage(event))
        {
            link.send_message(action);
        }
    });
    let mut listeners = vec![composing, escape, keys];
    listeners.extend(listen_for_files(ctx));
    listeners.push(call_at_once(ctx, "pagehide", Model::leave_run_for_reload));
    listeners.push(call_at_once(ctx, "pageshow", |model| {
        forget_run_left_for_reload(&*model.env);
    }));
    listeners.push(listen_for_wins(ctx));
    let mut on = |target: &EventTarget, name: &'static str, message: fn(&Event) -> model::Event| {
        let link = ctx.link().clone();
        let send = move |event: &Event| link.send_message(message(event));
        listeners.push(EventListener::new(target, name, send));
    };
    on(&window(), "hashchange", |event| {
        // The address may have been overwritten since.
        let event = event.unchecked_ref::<HashChangeEvent>();
        let old = event.old_url();
        let new = event.new_url();
        let (page, hash) = new.split_at(new.find('#').unwrap_or(new.len()));
        // A step to another place keeps the run.
        let is_link = old.split('#').next() == Some(page);
        model::Event::Address(if is_link { hash } else { "" }.to_owned())
    });
    on(&window(), "popstate", |_| {
        model::Event::Address(String::new())
    });
    if is_embedded {
        // From static/embed.js.
        on(&window(), "told", |event| {
            let told = js_sys::Reflect::get(event, &"detail".into());
            let commands = told.ok().and_then(|told| told.as_string());
            model::Event::Act(Action::Bar(BarAction::FromFrame(
                commands.unwrap_or_default(),
            )))
        });
    }
    // The last chances to keep the run: a phone may end a hidden page without notice.
    on(&browser::document(), "visibilitychange", |_| {
        model::Event::Settle
    });
    on(&window(), "pagehide", |_| model::Event::Settle);
    on(&window(), "resize", |_| model::Event::System);
    for query in [
        "(prefers-reduced-motion: reduce)",
        "(prefers-color-scheme: dark)",
    ] {
        if let Ok(Some(list)) = window().match_media(query) {
            on(&list, "change", |_| model::Event::System);
        }
    }
    listeners
}

/// Calls the model during an event of the window. Yew may put a message off until the page has ended.
fn call_at_once(ctx: &Context<Page>, name: &'static str, call: fn(&Model)) -> EventListener {
    let link = ctx.link().clone();
    EventListener::new(&window(), name, move |_| {
        if let Some(app) = link.get_component() {
            call(&app.model);
        }
    })
}

/// Draws the page again when another tab has stored a win. Other keys are ignored, or two tabs would keep each other storing their runs.
fn listen_for_wins(ctx: &Context<Page>) -> EventListener {
    let link = ctx.link().clone();
    EventListener::new(&window(), "storage", move |event| {
        let key = js_sys::Reflect::get(event, &"key".into())
            .ok()
            .and_then(|key| key.as_string());
        if key.is_none_or(|key| is_of_win(&key) || key == progress::KEY) {
            link.send_message(model::Event::System);
        }
    })
}

/// Accepts files dropped anywhere on the page.
fn listen_for_files(ctx: &Context<Page>) -> [EventListener; 3] {
    let mark = |is_over| browser::mark_root("data-drop", is_over);
    let link = ctx.link().clone();
    let over = on_drag("dragover", move |event| {
        let types = event.data_transfer().map(|data| data.types());
        if types.is_some_and(|types| types.includes(&"Files".into(), 0)) {
            event.prevent_default();
            mark(true);
        }
    });
    let leave = on_drag("dragleave", move |event| {
        // Moving between elements also fires this event, with a related target.
        if event.related_target().is_none() {
            mark(false);
        }
    });
    let drop = on_drag("drop", move |event| {
        // A homework takes its files itself.
        if !event.default_prevented()
            && let Some(file) = event.data_transfer().and_then(|data| data.files()?.get(0))
        {
            event.prevent_default();
            link.send_message(PageMsg::Picked(file));
        }
        mark(false);
    });
    [over, leave, drop]
}

fn on_drag(name: &'static str, does: impl Fn(&DragEvent) + 'static) -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&window(), name, options, move |event| {
        if let Some(event) = event.dyn_ref::<DragEvent>() {
            does(event);
        }
    })
}
