//! What a feature of the page is, what it is lent, and what it may ask for.
//!
//! A feature keeps its own state. It reads the run and the rest of a [`Cx`], and asks the root of the model for anything else.

use std::rc::Rc;

use crate::analysis::exchange::Target;
use crate::analysis::news::News;
use crate::analysis::snapshot::{Snapshot, Snapshotter};
use crate::base::rng::Seed;
use crate::base::time::{SimTime, Span};
use crate::command::{Command, CommandLine, Until};
use crate::message::NodeId;
use crate::page::action::{Action, Dialog, Place, View};
use crate::page::appearance::Appearance;
use crate::page::caption::Caption;
use crate::page::command_bar::input::Author;
use crate::page::env::{Effect, Env};
use crate::page::feedback::Feedback;
use crate::page::feedback::echo::Echo;
use crate::page::first_minute::walk::Walk;
use crate::page::lesson::request::LessonRequest;
use crate::page::mode::Mode;
use crate::page::picture::animation::Animation;
use crate::page::room::attempt::Attempt;
use crate::page::room::view::RoomView;
use crate::page::route::Route;
use crate::page::selection::Selection;
use crate::page::stage::Stage;
use crate::page::stored_runs::returning::Returning;
use crate::page::subject::following::Choice;
use crate::page::subject::story::Story;
use crate::page::time::landing::Landing;
use crate::page::undo::Undo;
use crate::page::write::step::WriteStep;
use crate::runs::loader::LoadedRun;
use crate::runs::session::Session;

/// A part of the page with a state of its own. `model/features.rs` lists them all.
pub(crate) trait Feature {
    /// Returns whether it is on the screen. Only then is it refreshed, and asked for work.
    fn is_in_sight(&self, cx: &Cx<'_>) -> bool;

    /// Returns the changes that it follows besides [`Changed::Run`].
    fn follows(&self) -> &'static [Changed] {
        &[]
    }

    /// Updates what it shows.
    fn refresh(&mut self, _changed: Changed, _cx: &mut Cx<'_>) {}

    /// Drops what it needs only while it is in sight.
    fn hide(&mut self) {}

    /// Drops what it has read of the run, which has jumped in time.
    fn forget_moment(&mut self) {}

    /// Drops what belongs to a run that has been replaced.
    fn forget_run(&mut self) {}

    /// Returns the long work that it has to do.
    fn offer_work(&mut self, _cx: &Cx<'_>) -> Option<Work> {
        None
    }

    /// Does some of that work, in the frame of this time. Returns whether there is a result to show at once.
    fn work(&mut self, _now_ms: f64, _is_late: &dyn Fn() -> bool, _cx: &mut Cx<'_>) -> bool {
        true
    }

    /// Shows the progress of that work, or its result.
    fn show_work(&mut self, _is_done: bool, _cx: &mut Cx<'_>) {}
}

/// Long work that a feature offers.
#[derive(Clone, Copy)]
pub(crate) struct Work {
    /// Its time per frame, in milliseconds.
    pub budget_ms: f64,
    /// It does not wait while the room plays.
    pub is_beside_playback: bool,
}

impl Work {
    /// Work without which the open view is incomplete.
    pub(crate) const FOR_VIEW: Self = Self {
        budget_ms: 12.0,
        is_beside_playback: true,
    };
    /// Work whose result the visitor waits for.
    pub(crate) const AWAITED: Self = Self {
        budget_ms: 12.0,
        is_beside_playback: false,
    };
    /// Work that may take minutes.
    pub(crate) const JOB: Self = Self {
        budget_ms: 9.0,
        is_beside_playback: false,
    };
    /// Work that adds to a view which can be read without it.
    pub(crate) const EXTRA: Self = Self {
        budget_ms: 5.0,
        is_beside_playback: false,
    };
}

/// What has changed, so that features have to follow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Changed {
    /// The run, the position in it, or the way of looking at it. Every feature in sight follows, so this one is never wrong.
    Run,
    /// Only the time between two snapshots.
    Clock,
    /// What the page is doing: playing, seeking or opening.
    Status,
    /// The selected node.
    Selection,
    /// A choice in the cards or in the inspector.
    Panel,
    /// The cell that *Why?* is asked about.
    Cell,
    /// The thing under the pointer, or the open message.
    Pointer,
    /// The form for a new node.
    Form,
    Dialog,
    /// The results of the charts' own runs.
    Charts,
    /// The question of *What if*, or its results.
    WhatIf,
}

/// What a feature is lent.
pub(crate) struct Cx<'a> {
    pub env: &'a Rc<dyn Env>,
    pub route: &'a Route,
    pub mode: Mode,
    pub appearance: &'a Appearance,
    pub stage: &'a Stage,
    pub dialog: Option<Dialog>,
    pub selection: &'a Selection,

    pub session: &'a Session,
    /// Commands wait for a `run` before them to end.
    pub has_waiting_commands: bool,
    pub undo: &'a Undo,
    pub snapshot: &'a Rc<Snapshot>,
    pub snapshotter: &'a Snapshotter,
    /// The real time of that snapshot, in milliseconds.
    pub now_ms: f64,
    pub animation: &'a Animation,

    pub story: &'a Story,

    pub caption: &'a Caption,
    pub feedback: &'a Feedback,
    /// What picture, cards, rules and meter share. A feature fills in its part, which those after it may read.
    pub room: &'a mut RoomView,

    /// The root grants them afterwards, in order.
    pub requests: Vec<Request>,
}

impl Cx<'_> {
    pub(crate) fn ask(&mut self, request: impl Into<Request>) {
        self.requests.push(request.into());
    }

    pub(crate) fn act(&mut self, action: Action) {
        self.ask(Request::Act(action));
    }

    pub(crate) fn go(&mut self, route: impl Into<Route>) {
        self.ask(Request::Go(route.into()));
    }

    pub(crate) fn show_view(&mut self, view: View) {
        self.ask(Request::ShowView(view));
    }

    pub(crate) fn changed(&mut self, changed: Changed) {
        self.ask(Request::Refresh(changed));
    }

    pub(crate) fn say(&mut self, text: impl Into<Rc<str>>) {
        self.ask(Request::Say(text.into()));
    }

    pub(crate) fn echo(&mut self, echo: Echo) {
        self.ask(Request::Echo(echo));
    }

    pub(crate) fn refuse(&mut self, why: String) {
        self.ask(Request::Refuse(why));
    }
}

/// What a feature asks of the root.
pub(crate) enum Request {
    /// Acts as if the user had.
    Act(Action),
    Effect(Effect),
    Refresh(Changed),

    Go(Route),
    /// Goes to a place with the room, and leaves the run paused.
    GoPaused(Place),
    /// Leaves a screen without a room.
    ShowRoom,
    ShowView(View),
    /// Closes the dialog in which something was chosen.
    CloseDialog,
    /// Selects a node or none, without a refresh.
    Select(Option<NodeId>),
    /// Selects no part of the run, without a refresh.
    ForgetRange,
    /// Follows an exchange, or that news if there is none.
    FollowExchange(Option<Target>, Option<News>),
    /// Makes this the subject, and tells of it.
    Choose(Choice),
    StopExchange,
    /// Makes a new caption for what the visitor has just chosen.
    TellChoice,

    /// Removes the first minute's path from all notes on runs.
    ForgetPaths,

    /// Opens the text of a scenario in the playground.
    OpenText(String),
    OpenRun(Box<LoadedRun>),
    OpenStored(Returning),
    /// Puts a session into the playground.
    Begin(Box<Session>),
    /// Does the same at once, and lets a room that was playing play on.
    Replace(Box<Session>),
    /// Restarts the scenario with this seed.
    Reseed(Seed),
    /// Leaves the lesson, if one is open, for the first scenario.
    LeaveLesson,

    /// Gives a command. Those that wait for a `run` stay in place.
    Give(Command),
    /// Gives commands as one action. *Undo* calls it by that name, or else by the commands.
    GiveAll(Vec<CommandLine>, Option<String>),
    /// Gives the commands of a text.
    Enter(String, Author),

    Play,
    /// Plays up to an instant.
    PlayTo(SimTime),
    Pause,
    /// Lets playback pass this time quickly.
    Hurry(Span),
    /// Lets playback that has waited go on without a leap.
    Resume,
    Seek(SimTime),
    /// Lets time pass at full speed.
    Run(Until),
    /// Goes on with the seek that the session has begun, for a time too short to notice.
    AdvanceSeek,
    /// Shows the run after a jump in time.
    Jump,

    /// Tells screen readers a text.
    Say(Rc<str>),
    /// Shows a message in the command bar.
    Echo(Echo),
    /// Appends a clause to that.
    AddToEcho(String),
    /// Lets a seek in progress show that message again at its end.
    KeepEcho,
    /// Shows the command that has worked last there.
    LastLine(Option<String>),
    /// Tells the user what was done.
    Confirm(String),
    /// Tells the user why something cannot be done.
    Refuse(String),
    /// Shows the sentence about an event in the caption, and says it.
    TellEvent(String),
    /// Stops showing whether a text was copied.
    ForgetCopying,
    /// Adds a note below the caption.
    AddNote(String),
    /// Does the same for a mistake in what was opened, which the command bar reports too.
    Report(String),
    RemoveNote(&'static str),

    /// Lets a feature go on, once its earlier requests are granted.
    Time(Landing),
    Room(Attempt),
    Path(Walk),
    Write(WriteStep),
    Lesson(LessonRequest),
}

impl Request {
    pub(crate) fn give_all(
        commands: impl IntoIterator<Item = Command>,
        meant: Option<String>,
    ) -> Self {
        Self::GiveAll(commands.into_iter().map(Into::into).collect(), meant)
    }
}

impl From<WriteStep> for Request {
    fn from(step: WriteStep) -> Self {
        Self::Write(step)
    }
}

impl From<LessonRequest> for Request {
    fn from(request: LessonRequest) -> Self {
        Self::Lesson(request)
    }
}

impl From<Effect> for Request {
    fn from(effect: Effect) -> Self {
        Self::Effect(effect)
    }
}
