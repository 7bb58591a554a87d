//! A fake browser around the real model: storage, history with a back-forward cache, a clock, frames and timers.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use crate::base::rng::{Seed, mix};
use crate::base::time::SimTime;
use crate::page::action::Action;
use crate::page::caption::{Caption, viewpoint_for_others};
use crate::page::command_bar::action::BarAction;
use crate::page::env::{Device, Effect, Env, Location, Visit};
use crate::page::feedback::echo::Echo;
use crate::page::keyboard::keys::Focus;
use crate::page::keyboard::{KeyMeaning, KeyPress};
use crate::page::model::opening::BeingOpened;
use crate::page::model::settling::forget_run_left_for_reload;
use crate::page::model::{Event, Model};
use crate::runs::job::AnyJob;
use crate::runs::link::Extent;
use crate::runs::loader::LoadedRun;
use crate::runs::scheduled_run::ScheduledRun;
use crate::runs::session::Session;
use crate::runs::storage::backend::Storage;
use crate::runs::storage::backend::tests::Memory;
use crate::simulation::Simulation;

pub(crate) const BASE: &str = "https://example.org/";
/// The time between two frames.
const FRAME_MS: f64 = 60.0;
/// Each look at the clock takes this long, so a frame has room for a fixed amount of work.
const LOOK_MS: f64 = 4.0;
/// More frames than any opening or seek of the tests needs.
const BUSY_FRAMES_MAX: usize = 5_000;
/// The longest time for which a page that moves or works may put off rendering.
const RENDERING_DELAY_MS_MAX: f64 = 1_500.0;

/// What the tabs of one browser share.
#[derive(Clone, Default)]
pub(crate) struct Browser {
    pub storage: Memory,
    draws: Rc<Cell<u64>>,
}

impl Browser {
    /// Opens a tab at an address, given from `?` or `#` on.
    pub(crate) fn open(&self, address: &str) -> Tab {
        let (query, hash) = address.split_at(address.find('#').unwrap_or(address.len()));
        let window = Rc::new(Window {
            browser: self.clone(),
            storage: Memory::default(),
            work_ms: Cell::new(0.0),
            history: RefCell::new(vec![entry(query, hash)]),
            at: Cell::new(0),
            visit: Cell::new(Visit::New),
        });

        let model = Model::new(window.clone());
        let mut tab = Tab {
            rendering: Rendering::of(&model),
            rendered_ms: 0.0,
            model,
            window,
            now_ms: 0.0,
            settles_ms: None,
        };
        tab.carry_out();
        tab.rest();
        tab
    }
}

/// What outlasts the pages of a tab.
struct Window {
    browser: Browser,
    storage: Memory,
    work_ms: Cell<f64>,
    history: RefCell<Vec<Location>>,
    /// The index of the current entry.
    at: Cell<usize>,
    visit: Cell<Visit>,
}

impl Env for Window {
    fn shared_storage(&self) -> Box<dyn Storage> {
        Box::new(self.browser.storage.clone())
    }

    fn tab_storage(&self) -> Box<dyn Storage> {
        Box::new(self.storage.clone())
    }

    fn now_ms(&self) -> Option<f64> {
        Some(self.work_ms.replace(self.work_ms.get() + LOOK_MS))
    }

    fn location(&self) -> Location {
        self.history.borrow()[self.at.get()].clone()
    }

    fn visit(&self) -> Visit {
        self.visit.get()
    }

    fn device(&self) -> Device {
        Device::default()
    }

    fn fresh_seed(&self) -> Option<Seed> {
        let draws = &self.browser.draws;
        Some(Seed(mix(draws.replace(draws.get() + 1) + 1) >> 32))
    }

    fn memory_bytes(&self) -> u64 {
        0
    }

    fn advance_job(&self, job: &mut dyn AnyJob, is_late: &dyn Fn() -> bool) {
        job.go_on(is_late);
    }
}

/// A sample of what the app takes from the model only when it is told to render.
#[derive(Debug, PartialEq)]
pub(super) struct Rendering {
    title: String,
    now: SimTime,
    caption: Caption,
    lesson: String,
    echo: Echo,
    asks_before_leaving: bool,
}

impl Rendering {
    pub(super) fn of(model: &Model) -> Self {
        Self {
            title: model.route.title(&model.session),
            now: model.snapshot.now,
            caption: model.caption(),
            lesson: model.features.lesson.view().text.clone(),
            echo: model.feedback.echo.clone(),
            asks_before_leaving: model.features.has_something_to_lose(),
        }
    }
}

pub(crate) struct Tab {
    pub model: Model,
    window: Rc<Window>,
    /// The time of the latest frame.
    pub now_ms: f64,
    settles_ms: Option<f64>,
    /// The latest rendering.
    pub(super) rendering: Rendering,
    rendered_ms: f64,
}

impl Tab {
    /// Opens the playground of a new browser, with a run as its room.
    pub(crate) fn with_room(run: Simulation) -> Self {
        let mut opened = LoadedRun::file("room.txt", "new 1").expect("a room");
        opened.beginning = ScheduledRun::of(run);

        let mut tab = Browser::default().open("?explore");
        tab.model.begin(Session::opened(opened));
        tab
    }

    /// Returns the address from `#` on.
    pub(super) fn query(&self) -> String {
        self.window.location().query
    }

    /// Opens another tab in the same browser.
    pub(super) fn open_other(&self, address: &str) -> Self {
        self.window.browser.open(address)
    }

    pub(crate) fn hash(&self) -> String {
        self.window.location().hash
    }

    pub(crate) fn send(&mut self, event: Event) {
        if self.model.update(event) {
            self.render();
        }
        self.carry_out();
    }

    fn render(&mut self) {
        self.rendering = Rendering::of(&self.model);
        self.rendered_ms = self.now_ms;
    }

    /// Returns whether a change may still wait for a later frame.
    pub(super) fn may_render_later(&mut self) -> bool {
        self.model.needs_frame() && self.now_ms - self.rendered_ms < RENDERING_DELAY_MS_MAX
    }

    /// Sends an action, and waits until the room has followed it.
    pub(crate) fn act(&mut self, action: impl Into<Action>) {
        self.send(Event::Act(action.into()));
        self.rest();
    }

    /// Returns the address that *Share* would show.
    pub(super) fn shared_address(&self, extent: Extent) -> String {
        let model = &self.model;
        let viewpoint = || model.with_facts(None, viewpoint_for_others);
        model
            .sharing()
            .data(extent, &model.env.location().base, viewpoint)
            .address
    }

    /// Presses a key that has an action, such as `PageDown`.
    pub(super) fn press(&mut self, key: &str) {
        let press = KeyPress {
            key: key.to_owned(),
            code: key.to_owned(),
            shift: false,
            control: false,
            meta: false,
            alt: false,
            alt_graph: false,
            focus: Focus::Page,
        };
        let Some(KeyMeaning::Act(action)) = self.model.keyboard().key(&press) else {
            panic!("{key} does nothing");
        };
        self.act(action);
    }

    /// Gives commands, and returns why they were refused, if they were.
    pub(crate) fn try_to_give(&mut self, lines: &str) -> Option<String> {
        self.act(Action::Bar(BarAction::Enter(lines.to_owned())));
        self.model.feedback.echo.refused().map(str::to_owned)
    }

    pub(crate) fn give(&mut self, lines: &str) {
        assert_eq!(self.try_to_give(lines), None);
    }

    pub(crate) fn frame(&mut self) {
        self.now_ms += FRAME_MS;
        if self.model.needs_frame() {
            self.send(Event::Frame(self.now_ms));
        }
        if self.settles_ms.take_if(|ms| *ms <= self.now_ms).is_some() {
            self.send(Event::Settle);
        }
    }

    pub(crate) fn wait(&mut self, ms: u64) {
        let until_ms = self.now_ms + ms as f64;
        while self.now_ms < until_ms {
            self.frame();
        }
    }

    /// Waits for an opening or a seek.
    fn rest(&mut self) {
        for _ in 0..BUSY_FRAMES_MAX {
            let session = &self.model.session;
            if !self
                .model
                .opening
                .as_ref()
                .is_some_and(BeingOpened::is_loading)
                && (!session.is_seeking() || session.asks())
            {
                return;
            }
            self.frame();
        }
        panic!("the page stays busy");
    }

    pub(crate) fn reload(&mut self) {
        self.begin_reload();
        self.rest();
    }

    /// Reloads the page, and does not wait for its run.
    pub(super) fn begin_reload(&mut self) {
        // The page ends before Yew would deliver a message.
        self.model.leave_run_for_reload();

        self.window.visit.set(Visit::Reload);
        self.model = Model::new(self.window.clone());
        self.settles_ms = None;
        self.render();
        self.carry_out();
    }

    /// Opens another page in this tab, and presses Back. The page waits in the back-forward cache meanwhile.
    pub(super) fn leave_and_return(&mut self) {
        // As the app's listeners report pagehide and visibilitychange.
        self.model.leave_run_for_reload();
        self.send(Event::Settle);
        self.window
            .history
            .borrow_mut()
            .truncate(self.window.at.get() + 1);

        // And then visibilitychange and pageshow.
        self.send(Event::Settle);
        forget_run_left_for_reload(&*self.model.env);
    }

    /// Presses Back, and returns whether there was an entry to go to.
    pub(crate) fn back(&mut self) -> bool {
        self.traverse(-1)
    }

    pub(crate) fn forward(&mut self) -> bool {
        self.traverse(1)
    }

    /// Returns the index of the entry at a distance from the current one, if there is one.
    pub(super) fn entry_at(&self, by: isize) -> Option<usize> {
        let to = self.window.at.get().checked_add_signed(by);
        to.filter(|to| *to < self.window.history.borrow().len())
    }

    fn traverse(&mut self, by: isize) -> bool {
        let Some(to) = self.entry_at(by) else {
            return false;
        };

        let old = self.window.location();
        self.window.at.set(to);
        let new = self.window.location();

        // As the app's listeners report popstate and hashchange.
        self.send(Event::Address(String::new()));
        if old.hash != new.hash {
            let is_link = old.query == new.query;
            self.send(Event::Address(if is_link {
                new.hash
            } else {
                String::new()
            }));
        }
        self.rest();
        true
    }

    fn carry_out(&mut self) {
        for effect in self.model.take_effects() {
            let window = Rc::clone(&self.window);
            let at = self.window.at.get();
            match effect {
                Effect::ReplaceLink(link) => window.history.borrow_mut()[at].hash = hash_of(&link),
                Effect::ReplaceQuery(query) => window.history.borrow_mut()[at].query = query,
                Effect::MarkEntry(room) => window.history.borrow_mut()[at].room = Some(room),
                Effect::PushEntry { query, link } => {
                    let mut history = window.history.borrow_mut();
                    history.truncate(at + 1);
                    history.push(entry(&query, &hash_of(&link)));
                    window.at.set(at + 1);
                }
                Effect::SettleAfter(ms) => {
                    self.settles_ms = ms.map(|ms| self.now_ms + f64::from(ms));
                }
                Effect::Download { name, .. } | Effect::DownloadPng { name, .. } => {
                    self.send(Event::Saved(name, Ok(())));
                }
                Effect::Copy(_) => self.send(Event::Copied(true)),
                Effect::Focus(_)
                | Effect::Restyle
                | Effect::AskForFile
                | Effect::LoadEditor
                | Effect::KeepForCrash(_)
                | Effect::Report { .. } => {}
            }
        }
    }
}

fn entry(query: &str, hash: &str) -> Location {
    Location {
        base: BASE.to_owned(),
        query: query.to_owned(),
        hash: hash.to_owned(),
        room: None,
    }
}

fn hash_of(link: &str) -> String {
    if link.is_empty() {
        String::new()
    } else {
        format!("#{link}")
    }
}
