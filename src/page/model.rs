//! The model of the page: all its state, and all its decisions.
//!
//! It takes an [`Event`], reads the browser only through [`Env`], and returns [`Effect`]s for the app to carry out. Every change to the
//! run is a line of the command language, which `commands.rs` carries out.

use std::rc::Rc;

use self::changes::Change;
use crate::analysis::snapshot::{Snapshot, Snapshotter};
use crate::page::action::{Action, Place};
use crate::page::env::{Effect, Env, Stopwatch, Visit};
use crate::page::mode::Mode;
use crate::page::picture::animation::Animation;
use crate::page::route::{Address, Route, without_viewpoint};
use crate::page::screens::Screens;
use crate::page::subject::viewpoint::Viewpoint;
use crate::runs::link::{Extent, Link};
use crate::runs::session::Session;
use crate::runs::timeline::Strip;
use crate::teaching::lesson::link::is_link_to_lessons;

use parked_run::ParkedRun;
use state::{
    Appearance, BarState, InspectorState, Knowledge, LaneState, Pace, Selection, SendState, Stage,
    Texts,
};

mod actions;
mod appearance;
mod caption;
mod changes;
mod charts;
mod commands;
mod exchange;
mod first_minute;
mod followed_book;
mod frames;
mod jobs;
pub(crate) mod keyboard;
mod lesson_plans;
mod lessons;
mod message;
mod navigation;
mod node_form;
mod opening;
pub(crate) mod overlays;
mod parked_run;
mod puzzles;
mod refresh;
mod remote;
mod requests;
mod routing;
mod rules;
mod run_notes;
mod runs;
mod settling;
mod sharing;
pub(crate) mod state;
mod stored_runs;
mod story;
mod texts;
mod time_machine;
mod undo;
mod views;
mod what_if;
mod writing;

/// The span of time that the space-time diagram shows at first, as an index of [`SPANS`](crate::analysis::lanes::SPANS).
const FIRST_LANE_SPAN: usize = 2;

/// Something that has happened to the page.
#[derive(Debug)]
pub(crate) enum Event {
    Act(Action),
    /// An animation frame, with its time in milliseconds. While the model [is busy](Model::is_busy), the app may send more.
    Frame(f64),
    /// The system's theme or its reduced-motion setting changed, or another tab has stored a win.
    System,
    /// A file of that name was read, or the reason why not.
    Read(String, Result<Vec<u8>, String>),
    /// A file of that name was saved, or the reason why not.
    Saved(String, Result<(), String>),
    /// Whether copying to the clipboard succeeded.
    Copied(bool),
    /// The address changed: its part from `#` on, or nothing if the browser went to another entry of its history.
    Address(String),
    /// Nothing has changed for a while, or the page is about to be hidden.
    Settle,
}

/// The page.
pub(crate) struct Model {
    pub env: Rc<dyn Env>,
    /// What the app has yet to carry out, in order.
    effects: Vec<Effect>,

    // What is on the screen.
    pub route: Route,
    pub mode: Mode,
    pub overlays: overlays::Overlays,
    pub appearance: Appearance,
    navigation: navigation::Navigation,
    /// The link last read from or written to the address.
    address_link: String,

    // The screens with a state of their own.
    pub screens: Screens,

    // The run, and where it comes from.
    pub session: Session,
    /// The run is the one that greets a visitor at the bare address.
    is_greeting: bool,
    /// The file or link that is being opened.
    opening: Option<opening::BeingOpened>,
    /// The playground as it was before the open lesson, or before a plan's protocol.
    interrupted: Option<Box<ParkedRun>>,
    /// The rooms to which *Undo* and *Redo* lead, and those of them that are still in memory.
    rooms: run_notes::Rooms,
    replaced: undo::ReplacedRuns,
    /// The room that flooding gets back when it is chosen again.
    flooding_room: Option<crate::page::remake::begin_again::FloodingRoom>,
    stored_runs: stored_runs::StoredRuns,
    run_notes: run_notes::RunNotes,
    /// The label of the button that opens the run that was stored last.
    pub last_run_offer: Option<String>,

    // What is shown of the run.
    pub snapshotter: Snapshotter,
    pub snapshot: Rc<Snapshot>,
    pub strip: Rc<Strip>,
    pub animation: Animation,
    pace: Pace,
    pub stage: Stage,
    pub selection: Selection,
    pub story: story::StoryState,
    pub texts: Texts,
    pub bar: BarState,
    pub inspector: InspectorState,
    pub send_panel: SendState,
    pub knowledge: Knowledge,
    pub lanes: LaneState,
    pub charts: charts::ChartState,
    pub book: followed_book::FollowedBook,
    pub what_if: what_if::WhatIfState,
}

/// Returns the scenario that the page begins with: the one that the address names, or else the first.
fn first_session(named: Option<usize>) -> Session {
    Session::scenario(named.unwrap_or(0), None).expect("a test sets every built-in scenario up")
}

impl Model {
    /// Returns the page as it opens at the browser's address.
    pub(crate) fn new(env: Rc<dyn Env>) -> Self {
        let location = env.location();
        let address = Address::read(&location.query);
        let session = first_session(address.scenario);
        let mut display = appearance::stored_display(&*env.shared_storage());
        display.theme = address.mode.theme.unwrap_or(display.theme);

        let mut model = Self {
            effects: Vec::new(),
            route: Place::Playground.into(),
            mode: address.mode,
            overlays: overlays::Overlays::default(),
            appearance: Appearance {
                display,
                ..Appearance::default()
            },
            navigation: navigation::Navigation::new(&*env),
            address_link: String::new(),
            screens: Screens::new(&*env),
            snapshot: Snapshotter::default().snapshot(session.run()),
            session,
            is_greeting: false,
            opening: None,
            interrupted: None,
            rooms: run_notes::Rooms::default(),
            replaced: undo::ReplacedRuns::default(),
            flooding_room: None,
            stored_runs: stored_runs::StoredRuns::new(&*env),
            run_notes: run_notes::RunNotes::read(&*env.tab_storage()),
            last_run_offer: None,
            snapshotter: Snapshotter::default(),
            strip: Rc::default(),
            animation: Animation::default(),
            pace: Pace::new(Stopwatch::start(&env), frames::REFRESH_MS),
            stage: Stage::default(),
            selection: Selection::default(),
            story: story::StoryState::default(),
            texts: Texts::default(),
            bar: BarState::default(),
            inspector: InspectorState::default(),
            send_panel: SendState::default(),
            knowledge: Knowledge::default(),
            lanes: LaneState {
                span: FIRST_LANE_SPAN,
                ..LaneState::default()
            },
            charts: charts::ChartState::default(),
            book: followed_book::FollowedBook::default(),
            what_if: what_if::WhatIfState::default(),
            env,
        };
        model.start(address, location.hash);
        model
    }

    /// Shows the first session, and then opens what the address names. `hash` is the address from `#` on.
    fn start(&mut self, address: Address, hash: String) {
        let hash = self.hash_left_for_reload().unwrap_or(hash);
        self.list_stored_runs();
        if !self.mode.is_embedded && self.env.visit() != Visit::Clean {
            self.rooms = self.run_notes.rooms_behind();
        }
        self.arrive();
        self.address_link = self.session.link(Extent::Moment, None);
        if let Some(view) = self.mode.view {
            self.show_view(view);
            self.changed(Change::Run);
        }

        let mut query = self.env.location().query;
        if let Some(seen) = &address.seen {
            let gained = Link::gained_commands(&hash);
            self.navigation.viewpoint_of_link =
                Viewpoint::decode(seen).map(|it| it.with_longer_set_up(gained));
            query = without_viewpoint(&query);
            self.effects.push(Effect::ReplaceQuery(query.clone()));
        }

        self.open_first_address(address, &hash);
        self.follow_change();
        self.effects
            .push(Effect::KeepForCrash(self.address_link.clone()));

        self.note_entry(query);
        self.open_waiting_link();
    }

    /// Opens what the address names at the start, and plays the room if it is to play. At the bare address it also offers the last
    /// run and the first minute's path. A clean start, after a crash, recalls no earlier run.
    fn open_first_address(&mut self, address: Address, hash: &str) {
        let mode = self.mode;
        let is_clean_start = self.env.visit() == Visit::Clean;
        if !is_clean_start {
            self.recall_waiting_link(&address.route, hash);
        }

        // A link to a run or to a scenario is not the place to offer another run.
        if !mode.is_embedded
            && hash.is_empty()
            && address.scenario.is_none()
            && !is_clean_start
            && self.navigation.waiting_link.is_none()
        {
            self.offer_last_run();
            self.changed(Change::Status);
        }

        // The screen changes before the link is opened, because leaving the room would stop the link's seek to its moment.
        let place = address.route.place();
        if !place.has_room() {
            self.go(place);
        }
        // This is asked before a link is opened. Only the first run is played below; any other is played once its link has been opened.
        let is_first_run = self.leads_to_first_run(hash.trim_start_matches('#'));
        self.open_link_and_route(address, hash);

        self.apply_display();
        let has_waiting_link = self.navigation.waiting_link.is_some();
        self.is_greeting = hash.is_empty() && !mode.is_set && !is_clean_start && !has_waiting_link;
        if self.is_greeting {
            self.offer_path();
        }
        if is_first_run && !is_clean_start && !has_waiting_link && !self.route.is_guided() {
            self.recall_fresh_run();
        }
        // The path brings its own caption and picture, and a paused room has no next frame to show them.
        if self.story.path.is_some() {
            self.changed(Change::Run);
        }

        self.play_at_start(mode.is_playing && is_first_run);
    }

    /// Takes the link to the playground's run from the tab's notes, if the first address has none. The address of a lesson has no such
    /// link, and neither has that of a very long run. [`open_waiting_link`](Self::open_waiting_link) opens it later.
    fn recall_waiting_link(&mut self, route: &Route, hash: &str) {
        let is_link_to_lesson_file = is_link_to_lessons(hash.trim_start_matches('#'));
        if !hash.is_empty() && !is_link_to_lesson_file {
            return;
        }

        let note = self.run_notes.of_room(self.navigation.room);
        let link = note.map(|note| note.run.link);
        self.navigation.waiting_link = link.filter(|link| {
            is_link_to_lesson_file || route.is_guided() || !self.leads_to_first_run(link)
        });
    }

    /// Returns whether a link leads to the run that the page begins with. That holds only until another link is opened.
    fn leads_to_first_run(&self, link: &str) -> bool {
        link.is_empty() || link == self.address_link
    }

    /// Opens the link in the first address, and then the screen that its query names. If the link or an option is refused, that
    /// refusal stays in the command bar, whatever the screen reports.
    fn open_link_and_route(&mut self, mut address: Address, hash: &str) {
        self.open_address(hash, true);
        for note in &address.notes {
            self.add_note(note);
        }

        let echo_before = self.bar.echo.clone();
        address.route = address.route.after_link(&self.route);
        self.open_route(address);
        if echo_before.refused().is_some() {
            self.bar.echo = echo_before;
        }
    }

    /// Starts playback when the page opens with a room in sight, if the run greets the visitor or the address asks for it.
    fn play_at_start(&mut self, is_asked_for: bool) {
        // A visitor must have time to read what went wrong.
        let greets =
            self.is_greeting && !self.appearance.is_still && self.bar.echo.refused().is_none();
        let is_room_in_sight = self.place().has_room() || self.route.has_lesson();
        if (greets || is_asked_for) && is_room_in_sight {
            self.play();
            self.changed(Change::Run);
        }
    }

    /// Handles an event, and then updates the browser's history and schedules [`Event::Settle`] if needed. Returns whether to render.
    pub(crate) fn update(&mut self, event: Event) -> bool {
        let is_from_clock = matches!(event, Event::Frame(_) | Event::Settle);
        if !is_from_clock {
            // This measures the time since the user's last action.
            self.pace.asked = Stopwatch::start(&self.env);
        }

        let has_changed = self.handle(event);
        if has_changed {
            self.follow_change();
        }

        self.add_entry();
        self.note_presenting();
        self.open_waiting_link();

        let is_mere_playback = is_from_clock && self.session.is_moving();
        if has_changed && !is_mere_playback {
            self.schedule_settling();
        }
        has_changed
    }

    /// Returns what the app has to carry out since the last call.
    pub(crate) fn take_effects(&mut self) -> Vec<Effect> {
        std::mem::take(&mut self.effects)
    }

    /// Passes an event to the method that takes it. Returns whether the page has changed.
    fn handle(&mut self, event: Event) -> bool {
        match event {
            Event::Frame(now_ms) => return self.on_frame(now_ms),
            Event::Settle => return self.settle(),
            Event::Act(action) => return self.take_action(action),
            Event::System => self.apply_display(),
            Event::Read(name, bytes) => self.open_file(&name, &bytes),
            Event::Saved(name, outcome) => self.saved(&name, outcome),
            Event::Copied(is_copied) => self.report_copied(is_copied),
            Event::Address(hash) => self.follow_address(&hash),
        }
        true
    }

    /// Tells the user whether a text has reached the clipboard.
    fn report_copied(&mut self, is_copied: bool) {
        self.overlays.shared.copied = Some(if is_copied { Ok(()) } else { Err(()) });
        self.with_screens(|screens, cx| screens.write.note_copied(is_copied, cx));
    }

    /// Lets the editor and screen readers follow what has changed.
    fn follow_change(&mut self) {
        if self.place() == Place::Write {
            self.follow_room();
        }
        self.announce_lesson();
    }

    /// Returns whether a draft or a win would be lost with the page.
    pub(crate) fn has_something_to_lose(&self) -> bool {
        self.screens.write.drafts.unsaved_names().is_some() || self.screens.homework.has_win_to_lose
    }

    /// Returns whether the screen offers the inspector. Only the playground does, unless it is embedded.
    pub(crate) fn has_inspector(&self) -> bool {
        !self.mode.is_embedded && self.place() == Place::Playground
    }

    /// Returns whether the playground is presented, with only what a class has to see. Plans and frames keep their own controls.
    pub(crate) fn is_on_stage(&self) -> bool {
        let has_room = self.route == Place::Playground.into() || self.route.showcase().is_some();
        self.mode.is_presenting && !self.mode.is_embedded && has_room
    }
}

#[cfg(test)]
pub(crate) mod tests;
