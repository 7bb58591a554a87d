//! The model's way to the browser: what it reads there, and what it asks the app to do.

use std::rc::Rc;

use crate::base::rng::Seed;
use crate::runs::job::AnyJob;
use crate::runs::storage::backend::Storage;

/// What the model needs an answer to at once. The app implements it with the browser, and tests with a fake one.
pub(crate) trait Env {
    /// Returns the storage of all tabs.
    fn shared_storage(&self) -> Box<dyn Storage>;

    /// Returns the storage of this tab, which survives a reload.
    fn tab_storage(&self) -> Box<dyn Storage>;

    /// Returns the time in milliseconds, if there is a clock. It decides how much is computed in a frame, and never changes a run.
    fn now_ms(&self) -> Option<f64>;

    /// Returns the address. It does not have the effects that are still to be carried out.
    fn location(&self) -> Location;

    fn visit(&self) -> Visit;

    fn device(&self) -> Device;

    /// Draws a random seed, if the browser has random numbers.
    fn fresh_seed(&self) -> Option<Seed>;

    /// Returns the memory of the page in bytes.
    fn memory_bytes(&self) -> u64;

    /// Advances a job: in workers, or here until `is_late` returns true.
    fn advance_job(&self, job: &mut dyn AnyJob, is_late: &dyn Fn() -> bool);
}

/// An entry in the browser's history.
#[derive(Clone, Debug, Default)]
pub(crate) struct Location {
    /// The address up to `?` or `#`.
    pub base: String,
    /// The part from `?` up to `#`; empty if there is none.
    pub query: String,
    /// The part from `#` on; empty if there is none.
    pub hash: String,
    /// The number that [`Effect::MarkEntry`] has given the entry.
    pub room: Option<u32>,
}

/// How the page was loaded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Visit {
    New,
    Reload,
    /// The user has asked for a clean start after a crash.
    Clean,
}

/// The settings of the user's system, and where the page is shown.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Device {
    pub prefers_dark: bool,
    pub prefers_stillness: bool,
    pub is_in_frame: bool,
    /// The width and height of the window, in CSS pixels.
    pub window: (f64, f64),
}

/// Something that the app does in the browser, after the model has taken an event.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Effect {
    /// Moves the focus to the element with this id, once it is drawn.
    Focus(String),
    /// Applies the model's appearance.
    Restyle,
    /// Writes a link into the address; an empty one removes the link.
    ReplaceLink(String),
    /// Writes a query into the address, which keeps its link.
    ReplaceQuery(String),
    /// Adds an entry to the browser's history, and scrolls to the top.
    PushEntry {
        query: String,
        link: String,
    },
    /// Gives the current entry the number of its room.
    MarkEntry(u32),
    /// Sends `Event::Settle` after so many milliseconds, or never. It replaces the earlier timer.
    SettleAfter(Option<u32>),
    /// Answered by `Event::Saved`.
    Download {
        name: String,
        media_type: &'static str,
        text: String,
    },
    /// Draws an SVG at a size in pixels. Answered by `Event::Saved`.
    DownloadPng {
        name: String,
        svg: String,
        size: (f64, f64),
    },
    /// Answered by `Event::Copied`.
    Copy(String),
    /// Answered by `Event::Read`, if the user picks a file.
    AskForFile,
    LoadEditor,
    /// Leaves a link to the run for the message that shows if the program stops.
    KeepForCrash(String),
    /// Tells the page around an embedded one the state of the run.
    Report {
        time_us: u64,
        agreement: f64,
        messages: u64,
    },
}

/// Measures the computing time of a frame.
#[derive(Clone)]
pub(crate) struct Stopwatch {
    env: Rc<dyn Env>,
    start_ms: f64,
}

impl Stopwatch {
    pub(crate) fn start(env: &Rc<dyn Env>) -> Self {
        Self {
            env: Rc::clone(env),
            start_ms: env.now_ms().unwrap_or(0.0),
        }
    }

    pub(crate) fn is_over(&self, ms: f64) -> bool {
        // Without a clock a frame does a single slice of work.
        self.env
            .now_ms()
            .is_none_or(|now_ms| now_ms - self.start_ms >= ms)
    }
}
