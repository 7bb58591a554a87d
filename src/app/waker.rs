//! Wakes the page for long work, without an animation frame or a timer. A hidden tab gets no frames, and its timers are slowed down.

use std::cell::Cell;
use std::pin::pin;
use std::rc::Rc;
use std::task::{self, Context};

use gloo_events::EventListener;
use js_sys::Promise;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;
use web_sys::{MessageChannel, MessagePort};

use super::browser::document;

/// Calls a function in a task of its own, once for all wishes that have come since the last call.
pub(super) struct Waker {
    port: MessagePort,
    is_due: Rc<Cell<bool>>,
    _listener: EventListener,
}

impl Waker {
    pub(super) fn new(call: impl Fn() + 'static) -> Self {
        let channel =
            MessageChannel::new().expect("every browser with WebAssembly has message channels");
        let is_due = Rc::new(Cell::new(false));
        let was_due = Rc::clone(&is_due);
        let _listener = EventListener::new(&channel.port1(), "message", move |_| {
            was_due.set(false);
            call();
            keep_yew_going();
        });
        channel.port1().start();
        Self {
            port: channel.port2(),
            is_due,
            _listener,
        }
    }

    pub(super) fn wake(&self) {
        if !self.is_due.replace(true) {
            // An empty message can always be sent.
            let _ = self.port.post_message(&JsValue::NULL);
        }
    }
}

/// Lets the browser draw and take input.
pub(super) async fn next_task() {
    let mut waker = None;
    let woken = Promise::new(&mut |done, _| {
        waker = Some(Waker::new(move || drop(done.call0(&JsValue::NULL))));
    });
    waker.iter().for_each(Waker::wake);
    // Nothing rejects this promise.
    let _ = JsFuture::from(woken).await;
}

/// Makes Yew deliver its messages at once in a hidden tab. After 16 ms of work it would otherwise wait for a timer.
fn keep_yew_going() {
    if document().hidden() {
        // One poll does the work. The future would end only with that timer, and two such futures keep waking each other.
        let _ = pin!(yew::scheduler::flush()).poll(&mut Context::from_waker(task::Waker::noop()));
    }
}
