//! The root of the page's model: routing, the session, and the order in which the features follow a change.
//!
//! It takes an [`Event`], reads the browser only through [`Env`], and returns [`Effect`]s for the app to carry out. Each feature keeps its
//! own state; `features.rs` lists them, and `requests.rs` grants what they ask for.

use std::collections::VecDeque;
use std::rc::Rc;

use self::features::Features;
use self::navigation::Navigation;
use self::opening::BeingOpened;
use self::overlays::Overlays;
use self::settling::Settling;
use crate::analysis::snapshot::{Snapshot, Snapshotter};
use crate::base::english::capital;
use crate::page::action::{Action, Place};
use crate::page::appearance::Appearance;
use crate::page::caption::pace::Pacer;
use crate::page::command_bar::input::{Input, Line};
use crate::page::env::{Effect, Env, Stopwatch};
use crate::page::feedback::Feedback;
use crate::page::feedback::echo::Echo;
use crate::page::mode::Mode;
use crate::page::picture::animation::Animation;
use crate::page::room::view::RoomView;
use crate::page::route::{Address, Route};
use crate::page::selection::Selection;
use crate::page::share::files::saving_in_words;
use crate::page::stage::Stage;
use crate::page::subject::story::Story;
use crate::page::time::pace::Pace;
use crate::page::undo::Undo;
use crate::page::undo::notes::RunNotes;
use crate::page::undo::parked_run::ParkedRun;
use crate::runs::session::Session;

pub(crate) mod actions;
pub(crate) mod caption;
pub(crate) mod commands;
pub(crate) mod features;
pub(crate) mod files;
mod following;
pub(crate) mod frames;
pub(crate) mod lessons;
pub(crate) mod navigation;
pub(crate) mod opening;
pub(crate) mod overlays;
pub(crate) mod refresh;
pub(crate) mod requests;
pub(crate) mod routing;
pub(crate) mod runs;
pub(crate) mod settling;
pub(crate) mod start;
pub(crate) mod undo;
pub(crate) mod views;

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
    pub features: Features,

    // What is on the screen.
    pub route: Route,
    pub mode: Mode,
    pub stage: Stage,
    pub overlays: Overlays,
    pub appearance: Appearance,
    navigation: Navigation,
    settling: Settling,

    // The run, and where it comes from.
    pub session: Session,
    /// The run is the one that greets a visitor at the bare address.
    is_greeting: bool,
    /// The file or link that is being opened.
    opening: Option<BeingOpened>,
    /// The playground as it was before the open lesson, or before a plan's protocol.
    interrupted: Option<Box<ParkedRun>>,
    undo: Undo,
    run_notes: RunNotes,

    // What moves the run.
    /// The action whose commands are being given, and those that wait for a `run` before them to end.
    input: Input,
    queue: VecDeque<Line>,
    pace: Pace,
    /// The time since the last user action.
    asked: Stopwatch,
    /// Playback waits for a choice in the picture.
    is_waiting: bool,

    // What all features may read of the run.
    snapshotter: Snapshotter,
    pub snapshot: Rc<Snapshot>,
    pub animation: Animation,
    pub selection: Selection,
    pub story: Story,
    pub room: RoomView,
    pub pacer: Pacer,
    pub feedback: Feedback,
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

        let mut model = Self {
            effects: Vec::new(),
            navigation: Navigation::new(&*env),
            features: Features::new(&*env, address.mode),
            route: Place::Playground.into(),
            mode: address.mode,
            stage: Stage::default(),
            overlays: Overlays::default(),
            appearance: Appearance::new(&*env, address.mode.theme),
            settling: Settling::default(),
            snapshot: Snapshotter::default().snapshot(session.run()),
            session,
            is_greeting: false,
            opening: None,
            interrupted: None,
            undo: Undo::default(),
            run_notes: RunNotes::read(&*env.tab_storage()),
            input: Input::default(),
            queue: VecDeque::new(),
            pace: Pace::default(),
            asked: Stopwatch::start(&env),
            is_waiting: false,
            snapshotter: Snapshotter::default(),
            animation: Animation::default(),
            selection: Selection::default(),
            story: Story::default(),
            room: RoomView::default(),
            pacer: Pacer::default(),
            feedback: Feedback::default(),
            env,
        };
        model.start(address, location.hash);
        model
    }

    /// Handles an event, and then updates the browser's history and schedules [`Event::Settle`] if needed. Returns whether to render.
    pub(crate) fn update(&mut self, event: Event) -> bool {
        let is_from_clock = matches!(event, Event::Frame(_) | Event::Settle);
        if !is_from_clock {
            // This measures the time since the user's last action.
            self.asked = Stopwatch::start(&self.env);
        }

        let has_changed = self.handle(event);
        if has_changed {
            self.drop_commands_of_stopped_run();
            self.follow_change();
        }

        self.follow_route();
        self.open_waiting_link();

        let is_mere_playback = is_from_clock && self.session.is_moving();
        if has_changed && !is_mere_playback {
            let effect = self
                .settling
                .schedule(&self.session, self.opening.is_some());
            self.effects.extend(effect);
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
            Event::Saved(name, Ok(())) => {
                self.features.homework.note_saved(&name);
                let done = saving_in_words(&name, self.env.device().is_in_frame);
                self.say(format!("{}.", capital(&done)));
                self.feedback.echo = Echo::Done(done.into());
            }
            Event::Saved(_, Err(why)) => self.refuse(why),
            Event::Copied(is_copied) => {
                self.overlays.shared.copied = Some(if is_copied { Ok(()) } else { Err(()) });
                self.lend(|features, cx| features.write.note_copied(is_copied, cx));
            }
            Event::Address(hash) => self.follow_address(&hash),
        }
        true
    }

    /// Lets the editor and screen readers follow what has changed.
    fn follow_change(&mut self) {
        if self.route.place() == Place::Write {
            let is_opening = self.opening.is_some();
            self.lend(|features, cx| features.write.follow_room(is_opening, cx));
        }
        if self.route.has_lesson() {
            let shown = self.lend(|features, cx| features.lesson.texts(cx));
            if let Some(news) = self.feedback.announcer.news(shown) {
                self.feedback.spoken = news.into();
            }
        }
    }
}

#[cfg(test)]
pub(crate) mod tests;
