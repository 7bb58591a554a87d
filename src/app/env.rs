//! The browser, as the model reads it: storage, clock, address, entropy and workers.

use std::cell::RefCell;

use js_sys::Reflect;
use wasm_bindgen::JsCast;

use super::browser::{self, window};
use super::workers::WorkerPool;
use crate::base::rng::Seed;
use crate::components::widgets::size::is_in_frame;
use crate::page::env::{Device, Env, Location, Visit};
use crate::runs::job::AnyJob;
use crate::runs::storage::backend::{Refusal, Storage};

pub(super) struct BrowserEnv {
    clock: Option<web_sys::Performance>,
    pub(super) workers: RefCell<WorkerPool>,
}

impl BrowserEnv {
    pub(super) fn new() -> Self {
        Self {
            clock: window().performance(),
            workers: RefCell::default(),
        }
    }
}

impl Env for BrowserEnv {
    fn shared_storage(&self) -> Box<dyn Storage> {
        Box::new(Area::Shared)
    }

    fn tab_storage(&self) -> Box<dyn Storage> {
        Box::new(Area::Tab)
    }

    #[expect(
        clippy::disallowed_methods,
        reason = "how much is computed before the next frame is drawn never changes a run"
    )]
    fn now_ms(&self) -> Option<f64> {
        Some(self.clock.as_ref()?.now())
    }

    fn location(&self) -> Location {
        let state = window().history().and_then(|history| history.state());
        Location {
            base: browser::address(),
            query: browser::query(),
            hash: window().location().hash().unwrap_or_default(),
            room: state
                .ok()
                .and_then(|state| state.as_f64())
                .map(|number| number as u32),
        }
    }

    fn visit(&self) -> Visit {
        if starts_clean() {
            return Visit::Clean;
        }

        let entry = self
            .clock
            .as_ref()
            .map(|clock| clock.get_entries_by_type("navigation").get(0));
        let kind = entry.and_then(|entry| Reflect::get(&entry, &"type".into()).ok());
        if kind.is_some_and(|kind| kind == "reload") {
            Visit::Reload
        } else {
            Visit::New
        }
    }

    fn device(&self) -> Device {
        let [width, height] =
            [window().inner_width(), window().inner_height()].map(|length| length.ok()?.as_f64());
        Device {
            window: width.zip(height).unwrap_or_default(),
            prefers_dark: prefers("(prefers-color-scheme: dark)"),
            prefers_stillness: prefers("(prefers-reduced-motion: reduce)"),
            is_in_frame: is_in_frame(),
        }
    }

    fn fresh_seed(&self) -> Option<Seed> {
        let mut bytes = [0; 4];
        getrandom::fill(&mut bytes).ok()?;
        Some(Seed(u64::from(u32::from_le_bytes(bytes))))
    }

    /// The module's memory never shrinks.
    fn memory_bytes(&self) -> u64 {
        let memory: js_sys::WebAssembly::Memory = wasm_bindgen::memory().unchecked_into();
        let buffer: js_sys::ArrayBuffer = memory.buffer().unchecked_into();
        buffer.byte_length().into()
    }

    fn advance_job(&self, job: &mut dyn AnyJob, is_late: &dyn Fn() -> bool) {
        self.workers.borrow_mut().advance(job, is_late);
    }
}

/// Returns whether a media query matches.
fn prefers(query: &str) -> bool {
    let list = window().match_media(query).ok().flatten();
    list.is_some_and(|list| list.matches())
}

/// Returns whether the user asked for a clean start, as static/stopped.js reports.
fn starts_clean() -> bool {
    let outside = Reflect::get(&window(), &"watercooler".into());
    let is_clean = outside.and_then(|outside| Reflect::get(&outside, &"isClean".into()));
    is_clean.is_ok_and(|is_clean| is_clean.is_truthy())
}

/// A part of the browser's storage; the page also works without it.
#[derive(Clone, Copy)]
enum Area {
    /// The storage of all tabs.
    Shared,
    /// The storage of this tab, which survives a reload.
    Tab,
}

impl Area {
    fn open(self) -> Result<web_sys::Storage, Refusal> {
        let storage = match self {
            Self::Shared => window().local_storage(),
            Self::Tab => window().session_storage(),
        };
        storage.ok().flatten().ok_or(Refusal::Denied)
    }
}

impl Storage for Area {
    fn get(&self, key: &str) -> Option<String> {
        self.open().ok()?.get_item(key).ok()?
    }

    fn keys(&self, prefix: &str) -> Result<Vec<String>, Refusal> {
        let storage = self.open()?;
        let keys = (0..storage.length().unwrap_or(0)).filter_map(|at| storage.key(at).ok()?);
        Ok(keys.filter(|key| key.starts_with(prefix)).collect())
    }

    fn set(&self, key: &str, text: &str) -> Result<(), Refusal> {
        self.open()?.set_item(key, text).map_err(|_| Refusal::Full)
    }

    fn remove(&self, key: &str) {
        if let Ok(storage) = self.open() {
            // A failure shows up at the next attempt.
            let _ = storage.remove_item(key);
        }
    }
}
